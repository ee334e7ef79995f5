//! Which of the two designs the learner takes, and why. Every defended choice is kept.

use kafka_lab_design::topology::{Neighbour, Rival, Standing};
use leptos::prelude::*;

use super::{Statement, words};
use crate::attack_words::SHOW_MODEL_ANSWER;
use web_platform::storage::checksum;

/// Goes before a rival's subject, so the reasons outlive a change to its value.
const SETTING_REASONS: &str = "answer.choice.";
/// Goes before the checksum of a pair of designs. The first line is the choice, and the rest are its reasons.
const DEFENDED: &str = "answer.defended.";

fn split(entry: &str) -> (String, String) {
    let (choice, reasons) = entry.split_once('\n').unwrap_or((entry, ""));
    (choice.to_owned(), reasons.to_owned())
}

impl Statement {
    fn field(self) -> String {
        match self.neighbour() {
            Some(neighbour) => format!("{DEFENDED}{}", checksum(&neighbour.pair())),
            None => format!("{SETTING_REASONS}{}", self.rival().map_or("", |rival| rival.subject)),
        }
    }

    /// Whether the learner has taken the neighbour or kept their own design, once they have said.
    fn is_taken(self) -> Option<bool> {
        let (neighbour, (choice, _)) = (self.neighbour()?, split(&self.board.written(&self.field())));
        [true, false].into_iter().find(|it| neighbour.choice(*it) == choice)
    }

    /// For whichever design the learner has taken.
    pub(crate) fn reasons(self) -> String {
        let entry = self.board.written(&self.field());
        if self.neighbour().is_some() { split(&entry).1 } else { entry }
    }

    /// The reasons, for the record of a design that the learner may have decided against.
    pub(crate) fn decision(self) -> String {
        match self.neighbour().filter(|_| self.is_taken() == Some(true)) {
            Some(neighbour) => words::switches(&neighbour.name, &self.reasons()),
            None => self.reasons(),
        }
    }

    /// Every choice with its reasons, except for [`Statement::decision`].
    pub(crate) fn other_defences(self) -> Vec<(String, String)> {
        let shown = self.has_predicted().then(|| self.field());
        let others = |prefix: &'static str| {
            let (all, shown) = (self.board.written_under(prefix), shown.clone());
            all.into_iter().filter(move |(rest, _)| Some(format!("{prefix}{rest}")) != shown)
        };
        let defended = others(DEFENDED).map(|(_, entry)| split(&entry)).map(|(it, why)| (words::why(&it), why));
        let settings = others(SETTING_REASONS).map(|(subject, why)| (words::why_setting(&subject), why));
        defended.chain(settings).filter(|(_, why)| !why.trim().is_empty()).collect()
    }

    pub(super) fn defence(self, rival: &Rival) -> AnyView {
        match untrack(|| self.neighbour()) {
            Some(neighbour) => self.choice(neighbour),
            None => self.reasons_box(words::reasons(&rival.values), String::new()),
        }
    }

    /// `prefix` is stored before what is typed.
    fn reasons_box(self, question: String, prefix: String) -> AnyView {
        let write = move |event| self.board.write(&self.field(), &format!("{prefix}{}", event_target_value(&event)));
        view! {
            <label>{question}<textarea rows="3" prop:value=move || self.reasons() on:input=write></textarea></label>
        }
        .into_any()
    }

    fn choice(self, neighbour: Neighbour) -> AnyView {
        let is_taken = Memo::new(move |_| self.is_taken());
        let button = |takes: bool| {
            let choice = neighbour.choice(takes);
            let take = move |_| self.board.write(&self.field(), &format!("{choice}\n{}", self.reasons()));
            view! {
                <button class="button" type="button" aria-pressed=move || (is_taken.get() == Some(takes)).to_string()
                    on:click=take>{words::take(neighbour.names(takes)[0], takes)}</button>
            }
        };
        let buttons = [false, true].map(button);
        let defence = move || is_taken.get().map(|is_taken| untrack(|| self.reasons_and_model(&neighbour, is_taken)));
        view! {
            <div class="rival-options" role="group" aria-label=words::TAKE><b>{words::TAKE}</b>{buttons}</div>
            {defence}
        }
        .into_any()
    }

    fn reasons_and_model(self, neighbour: &Neighbour, is_taken: bool) -> AnyView {
        let question = words::reasons(&neighbour.names(is_taken).map(str::to_owned));
        let model = Standing::of(&self.board.system.get()).map(|own| neighbour.model_answer(&own, is_taken));
        let has_no_reasons = move || self.reasons().trim().is_empty();
        let adopt = is_taken.then(|| neighbour.clone()).map(|neighbour| {
            view! {
                <button class="button" type="button" hidden=move || has_no_reasons()
                    on:click=move |_| self.adopt(&neighbour)>{words::ADOPT}</button>
            }
        });
        view! {
            {self.reasons_box(question, neighbour.choice(is_taken) + "\n")}
            <details class="model-answer" hidden=move || has_no_reasons()>
                <summary>{SHOW_MODEL_ANSWER}</summary><p>{model}</p>
            </details>
            {adopt}
        }
        .into_any()
    }
}
