//! A terminal for the lab's own commands, which changes a lesson's run or records a new one.

pub mod prompt;

use kafka_lab_analysis::cast::Cast;
use kafka_lab_analysis::refusal::describe_refusal;
use kafka_lab_analysis::words::story;
use kafka_lab_shell::complete_command;
use kafka_lab_sim::command::{Command, Expected, HELP, Problem, Script};
use kafka_lab_sim::event::{ControllerEvent, EventKind};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::{Recording, World};
use leptos::prelude::*;
use web_drawing::sentence::with_identifiers;
use web_sys::KeyboardEvent;

use self::prompt::{Editor, Interpreter, Prompt};
use web_platform::signals::on_change;
use web_platform::words::terminal as words;
use web_playback::run::lab::Lab;

/// What was typed, and what came of it.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Said {
    line: String,
    answer: String,
    /// Where the line is wrong, in characters from 0.
    wrong_at: Option<usize>,
}

/// The run that a terminal controls.
#[derive(Clone, Copy, Debug)]
pub struct TerminalHost {
    /// The script, and the world that the next command would apply to.
    pub context: Callback<(), (Script, World)>,
    /// Carries out commands, or says why not.
    pub perform: Callback<Vec<Command>, Result<(), String>>,
    pub example: Signal<String>,
    /// Why `step` isn't available, if it isn't.
    pub no_steps: Option<&'static str>,
    /// Empties the terminal's history.
    pub clear: Trigger,
    /// The labels that may be typed for ids.
    pub cast: Signal<Cast>,
}

#[derive(Clone, Copy)]
struct Terminal {
    host: TerminalHost,
    said: RwSignal<Vec<Said>>,
}

#[component]
pub(crate) fn TerminalView(lab: Lab, what_comes: fn(Lab) -> Option<Command>) -> impl IntoView {
    let clear = Trigger::new();
    on_change(move || lab.root(), move |_| clear.notify());
    let context = Callback::new(move |()| {
        lab.finish_act();
        untrack(|| (lab.run().script(), lab.world()))
    });
    let perform = Callback::new(move |mut commands: Vec<Command>| {
        lab.can(&commands).map_err(|refusal| describe_refusal(&untrack(|| lab.world()), &commands, refusal))?;
        if !commands.iter().any(|command| matches!(command, Command::Wait { .. } | Command::Step { .. })) {
            commands.extend(what_comes(lab));
        }
        lab.act(&commands);
        Ok(())
    });
    let example = Signal::derive(move || {
        example(&lab.run()).or_else(|| example(&lab.lesson())).unwrap_or_else(|| words::WAIT.to_owned())
    });
    let host = TerminalHost {
        context,
        perform,
        example,
        no_steps: None,
        clear,
        cast: Signal::derive(move || lab.playback.cast()),
    };
    view! { <TerminalPanel host/> }
}

#[component]
pub fn TerminalPanel(host: TerminalHost) -> impl IntoView {
    let terminal = Terminal { host, said: RwSignal::new(Vec::new()) };
    let editor = Editor::new(terminal);
    Effect::new(move |_| {
        host.clear.track();
        terminal.said.set(Vec::new());
    });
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
            <Prompt editor sign=Signal::stored("> ") hint="terminal-help" placeholder=words::SHORT/>
            <p class="note terminal-help" id="terminal-help">{words::HELP}</p>
            <p class="note terminal-help-touch">
                {words::EXAMPLE} <code translate="no">{move || host.example.get()}</code>
            </p>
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
            <code translate="no">{format!("{}\n", said.line)} {points}</code>
            <span class="terminal-answer">{with_identifiers(&said.answer)}</span>
        </li>
    }
}

impl Interpreter for Terminal {
    /// A line that is wrong stays, so that it can be corrected.
    fn submit(&self, line: &str) -> bool {
        if line.trim().is_empty() {
            return true;
        }
        let line = &self.with_ids(line);
        let (answer, wrong_at) = self.execute(line);
        self.said.update(|said| said.push(Said { line: line.to_owned(), answer, wrong_at }));
        wrong_at.is_none()
    }

    fn history(&self) -> Vec<String> {
        self.said.read_untracked().iter().rev().map(|said| said.line.clone()).collect()
    }

    fn candidates(&self, line: &str) -> Vec<(String, String)> {
        let (_, world) = self.host.context.run(());
        let words = complete_command(&world, line.strip_prefix("help ").unwrap_or(line));
        words.into_iter().map(|word| (word, String::new())).collect()
    }

    fn on_key(&self, editor: Editor, event: &KeyboardEvent) -> bool {
        (event.key() == "Escape").then(|| editor.set("")).is_some()
    }
}

impl Terminal {
    /// A label can also be a word of the language, such as the program `orders`. Then the line stays as it was typed.
    fn with_ids(self, typed: &str) -> String {
        let translated = self.host.cast.get_untracked().to_ids(typed);
        let is_valid = |line: &str| {
            let (script, world) = self.host.context.run(());
            script.parse_insertion(world.names(), line).problems.iter().all(Problem::is_warning)
        };
        if translated != typed && !is_valid(&translated) && is_valid(typed) { typed.to_owned() } else { translated }
    }

    /// Returns the answer, and the column of the error if there is one.
    fn execute(self, line: &str) -> (String, Option<usize>) {
        let (script, world) = self.host.context.run(());
        let mut typed = line.split_whitespace();
        if typed.next() == Some("help") {
            return (help(typed.next(), &world, self.host.no_steps), None);
        }
        let parsed = script.parse_insertion(world.names(), line);
        if let Some(problem) = parsed.problems.iter().find(|problem| !problem.is_warning()) {
            return (said_of(problem), Some(usize::try_from(problem.column).unwrap_or(1).max(1) - 1));
        }
        if let Err(reason) = self.host.perform.run(parsed.script.commands().cloned().collect()) {
            return (reason, Some(0));
        }
        let done = needless_election(world, &parsed.script).unwrap_or_else(|| words::DONE.to_owned());
        let warnings = parsed.problems.iter().filter_map(Problem::advice);
        (warnings.fold(done, |answer, warning| format!("{answer}; {warning}")), None)
    }
}

/// An election that isn't needed succeeds, but "done" would suggest that leaders moved.
pub fn needless_election(mut world: World, typed: &Script) -> Option<String> {
    let mut recording = Recording::at_most(usize::MAX);
    world.execute(typed.commands().find(|it| matches!(it.unscoped(), Command::Elect(_)))?, &mut recording);
    let last = recording.events.last()?;
    matches!(last.kind, EventKind::Controller(ControllerEvent::ElectionNotNeeded { .. }))
        .then(|| story(last).to_string())
}

/// Describes one command with an example for this world, or lists them all.
pub fn help(command: Option<&str>, world: &World, no_steps: Option<&str>) -> String {
    let Some(word) = command else {
        return format!("{}\n{}", HELP.iter().map(|help| help.word).collect::<Vec<_>>().join(" "), words::MORE_HELP);
    };
    let Some(help) = HELP.iter().find(|help| help.word == word) else { return words::NO_COMMAND.to_owned() };
    let usage = match (word, no_steps) {
        ("cluster", _) if !world.brokers.is_empty() => words::HAS_CLUSTER.to_owned(),
        ("step", Some(reason)) => reason.to_owned(),
        _ => match kafka_lab_sim::examples::example(help, world) {
            lines if lines.contains('\n') => [words::EXAMPLE_LINES, &lines].concat(),
            line => [words::EXAMPLE, &line].concat(),
        },
    };
    format!("{}\n{usage}", help.says)
}

pub fn said_of(problem: &Problem) -> String {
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
