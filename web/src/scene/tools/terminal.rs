//! The command language by hand: a line, what came of it, and how it may go on.

use kafka_lab::command::{Command, Expected, Known, Problem, complete_with_names};
use kafka_lab::timeline::{BranchId, Run};
use kafka_lab::words::refused;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, KeyboardEvent};

use super::acting::what_comes;
use crate::scene::run::lab::Lab;
use crate::words::terminal as words;

/// What was typed, and what came of it.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Said {
    line: String,
    answer: String,
    /// Where the line is wrong, in characters from 0.
    wrong_at: Option<usize>,
}

#[derive(Clone, Copy)]
struct Terminal {
    lab: Lab,
    line: RwSignal<String>,
    said: RwSignal<Vec<Said>>,
    /// How the line may go on; shown when there is more than one way.
    ways: RwSignal<Vec<String>>,
    /// How many lines back in what was typed; 0 is the line that is being typed.
    back: RwSignal<usize>,
}

#[component]
pub(in crate::scene) fn TerminalView(lab: Lab) -> impl IntoView {
    let terminal = Terminal {
        lab,
        line: RwSignal::new(String::new()),
        said: RwSignal::new(Vec::new()),
        ways: RwSignal::new(Vec::new()),
        back: RwSignal::new(0),
    };
    // What was said of another run is no help here.
    Effect::new(move |before: Option<BranchId>| {
        let root = lab.root();
        if before.is_some_and(|before| before != root) {
            terminal.said.set(Vec::new());
            terminal.back.set(0);
        }
        root
    });
    let write = move |event| {
        terminal.line.set(event_target_value(&event));
        terminal.ways.set(Vec::new());
    };
    let fitting = move || {
        let sent = example(&lab.run()).or_else(|| example(&lab.lesson()));
        sent.unwrap_or_else(|| words::WAIT.to_owned())
    };
    let ways = move || terminal.ways.get().into_iter().map(|way| view! { <code>{way} " "</code> }).collect_view();
    view! {
        <div class="terminal">
            // So that keys can scroll it.
            <div class="terminal-log" role="log" aria-label=words::LOG
                tabindex=move || (!terminal.said.with(Vec::is_empty)).then_some("0")>
                <ol class="terminal-said">
                    <For each=move || terminal.said.get().into_iter().enumerate() key=|(place, _)| *place let:said>
                        <Entry said=said.1/>
                    </For>
                </ol>
            </div>
            <p class="terminal-typed">
                <span class="terminal-prompt" aria-hidden="true">">"</span>
                <input class="terminal-line" type="text" placeholder=words::SHORT aria-label=words::LABEL
                    aria-describedby="terminal-help"
                    autocapitalize="off" autocomplete="off" spellcheck="false"
                    prop:value=move || terminal.line.get() on:input=write
                    on:keydown=move |event| terminal.key(&event)/>
            </p>
            <p class="terminal-ways" role="status">{move || ways()}</p>
            <p class="note terminal-help" id="terminal-help">{words::HELP}</p>
            <p class="note terminal-help-touch">{words::EXAMPLE} <code>{fitting}</code></p>
        </div>
    }
}

/// A command that fits the run: the last record that was sent in it.
fn example(run: &Run) -> Option<String> {
    let script = run.script();
    let sent = script.commands().filter(|command| matches!(command, Command::Send { .. })).last();
    sent.map(|command| run.end().names().resolve(command))
}

/// The line, and under it what came of it; a sign points at what is wrong.
#[component]
fn Entry(said: Said) -> impl IntoView {
    let points = said.wrong_at.map(|at| {
        view! { <span class="terminal-points" aria-hidden="true">{format!("{}^\n", " ".repeat(at))}</span> }
    });
    let class = if said.wrong_at.is_some() { "terminal-entry wrong" } else { "terminal-entry" };
    view! {
        <li class=class>
            <code>{format!("{}\n", said.line)} {points}</code>
            <span class="terminal-answer">{said.answer}</span>
        </li>
    }
}

impl Terminal {
    fn key(self, event: &KeyboardEvent) {
        // What is typed here plays nothing.
        event.stop_propagation();
        let done = match event.key().as_str() {
            "Enter" => {
                self.enter();
                true
            }
            "Tab" if !event.shift_key() => self.complete(),
            "ArrowUp" => self.recall(1),
            "ArrowDown" => self.recall(-1),
            "Escape" => {
                self.ways.set(Vec::new());
                self.line.set(String::new());
                true
            }
            _ => false,
        };
        if done {
            event.prevent_default();
            let field = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
            request_animation_frame(move || to_the_end(field));
        }
    }

    /// Carries the line out. A line that is wrong stays, so that it can be mended.
    fn enter(self) {
        let line = self.line.get_untracked();
        if line.trim().is_empty() {
            return;
        }
        self.lab.finish_act();
        let (run, world) = untrack(|| (self.lab.run(), self.lab.world()));
        let parsed = run.script().parse_insertion(world.names(), &line);
        let error = parsed.problems.iter().find(|problem| !problem.is_warning());
        let commands: Vec<Command> = parsed.script.commands().cloned().collect();
        let (answer, wrong_at) = match (error, self.lab.can_all(&commands)) {
            (Some(problem), _) => (said_of(problem), Some(usize::try_from(problem.column).unwrap_or(1).max(1) - 1)),
            (None, Err(refusal)) => {
                let mut names = world.names().clone();
                for command in &commands {
                    if let Command::Name { id, name } = command {
                        names.insert(*id, name);
                    }
                }
                (names.resolve(refused(refusal)), Some(0))
            }
            (None, Ok(())) => {
                let takes_time = |command: &Command| matches!(command, Command::Wait { .. } | Command::Step { .. });
                let comes = (!commands.iter().any(takes_time)).then(|| what_comes(self.lab)).flatten();
                self.lab.act(&commands.into_iter().chain(comes).collect::<Vec<_>>());
                let warnings = parsed.problems.iter().filter_map(Problem::advice);
                (warnings.fold(words::DONE.to_owned(), |answer, warning| format!("{answer}; {warning}")), None)
            }
        };
        if wrong_at.is_none() {
            self.line.set(String::new());
        }
        self.said.update(|said| said.push(Said { line, answer, wrong_at }));
        self.back.set(0);
        self.ways.set(Vec::new());
    }

    /// Adds what all ways of going on have in common, and lists them if there are several. False if there is none.
    fn complete(self) -> bool {
        let line = self.line.get_untracked();
        if line.is_empty() {
            return false;
        }
        let ways = complete_with_names(&line, &self.known(), &self.lab.playback.frame().get_untracked().names);
        let Some(first) = ways.first() else { return false };
        let common = ways.iter().fold(first.as_str(), |common, way| in_common(common, way));
        let begun = line.rsplit_once(' ').map_or(0, |(before, _)| before.len() + 1);
        let goes_on = ways.len() == 1 && !common.ends_with(['=', '-']);
        self.line.set(format!("{}{common}{}", &line[..begun], if goes_on { " " } else { "" }));
        self.ways.set(if ways.len() > 1 { ways } else { Vec::new() });
        true
    }

    fn known(self) -> Known {
        let frame = self.lab.playback.frame().get_untracked();
        // A stage that shows groups leaves the producers out.
        let world = untrack(|| self.lab.world());
        let producers = world.producers.keys().map(ToString::to_string);
        Known {
            clients: producers.chain(world.consumers.keys().map(ToString::to_string)).collect(),
            messages: frame.messages.iter().map(|message| message.id.to_string()).collect(),
        }
    }

    /// Further back in what was typed, or on again.
    fn recall(self, by: isize) -> bool {
        let said = self.said.get_untracked();
        let back = self.back.get_untracked().saturating_add_signed(by).min(said.len());
        self.back.set(back);
        let line = said.len().checked_sub(back).and_then(|at| said.get(at)).map(|said| said.line.clone());
        self.line.set(line.unwrap_or_default());
        true
    }
}

fn said_of(problem: &Problem) -> String {
    if let Some(advice) = problem.advice() {
        return format!("{} {}: {advice}", words::COLUMN, problem.column);
    }
    if problem.expected == Expected::CommandWord {
        return words::NO_COMMAND.to_owned();
    }
    let found = match problem.found.as_str() {
        "" => words::ENDS.to_owned(),
        found => format!("{} \u{201c}{found}\u{201d}", words::FOUND),
    };
    format!("{} {}: {found}; {} {}", words::COLUMN, problem.column, words::EXPECTED, problem.expected)
}

/// The beginning that two words share.
fn in_common<'a>(one: &'a str, other: &str) -> &'a str {
    let same = one.char_indices().zip(other.chars()).take_while(|((_, a), b)| a == b);
    let end = same.last().map_or(0, |((at, letter), _)| at + letter.len_utf8());
    &one[..end]
}

fn to_the_end(field: Option<HtmlInputElement>) {
    if let Some(field) = field {
        let end = u32::try_from(field.value().chars().count()).ok();
        // Where the cursor can't be set it stays where the browser puts it.
        let _ = field.set_selection_start(end);
        let _ = field.set_selection_end(end);
    }
}
