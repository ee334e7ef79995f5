//! The learner blames a setting by selecting it on the drawing, or asks for a hint. Either way, the lab tries values.

use kafka_lab::design::{Diagnosis, Fix, Knob, Part};
use leptos::prelude::*;

use super::attack_words as words;
use super::attacking::{Cause, SEARCHED};
use super::board::Board;
use super::picture::id_of;
use crate::platform::focus::focus_soon;
use crate::platform::slices::Slices;

/// A handle that is copied freely. Promises go by their index.
#[derive(Clone, Copy, Default)]
pub(super) struct Blaming {
    /// While this is set, selecting a setting blames it for this promise.
    pub asked: RwSignal<Option<usize>>,
    /// The promise for which values are being tried.
    pub trying: RwSignal<Option<usize>>,
    /// The last setting that was blamed in vain.
    cleared: RwSignal<Option<String>>,
    slices: Slices,
}

impl Blaming {
    pub(super) fn stop(self) {
        self.slices.stop();
        self.asked.set(None);
        self.trying.set(None);
        self.cleared.set(None);
    }

    fn run(self, promise: usize, mut diagnosis: Diagnosis, on_done: impl Fn(Option<Fix>) + 'static) {
        self.trying.set(Some(promise));
        self.slices.run(move || {
            let Some(fix) = SEARCHED.with_borrow_mut(|cache| diagnosis.work(cache)) else { return true };
            self.trying.set(None);
            on_done(fix);
            false
        });
    }
}

impl Board {
    pub(super) fn ask_for_cause(self, promise: usize) {
        self.close();
        self.blaming.stop();
        self.blaming.asked.set(Some(promise));
        self.opener.set_value(format!("guess-{promise}"));
        focus_soon(".canvas-guess");
    }

    /// What a click on a setting, or on the thing that it shapes, does.
    pub(super) fn select(self, part: Part, knob: Knob) {
        let Some(promise) = self.blaming.asked.get_untracked() else {
            return self.open_knob(part, knob, id_of(part, knob));
        };
        let Some(case) = self.attacking.case(promise) else { return };
        let setting = super::words::setting(&case.sizing.design, part, knob);
        self.blaming.run(promise, Diagnosis::guess(case, part, knob), move |fix| match fix {
            Some(fix) => self.explain(promise, words::confirmed(&fix), Some(fix), id_of(part, knob)),
            None => self.blaming.cleared.set(Some(setting.clone())),
        });
    }

    pub(super) fn hint(self, promise: usize) {
        let opener = format!("blame-{promise}");
        if let Some(Cause { says, fix, .. }) = untrack(|| self.attacking.cause(promise)) {
            return self.show_cause(Cause { promise, fix, says }, opener);
        }
        let Some(case) = self.attacking.case(promise) else { return };
        let diagnosis = Diagnosis::hint(case, &self.opened.read_value().brief.solutions());
        self.blaming.run(promise, diagnosis, move |fix| {
            self.explain(promise, fix.as_ref().map_or(words::NO_HINT.to_owned(), words::hint), fix, opener.clone());
        });
    }

    fn explain(self, promise: usize, mut says: String, fix: Option<Fix>, opener: String) {
        let Some(case) = self.attacking.case(promise) else { return };
        if case.finding.is_migration() {
            says = format!("{says} {}", words::RELAUNCH);
        }
        self.attacking.explained.write().push(case.finding.verdict.says);
        self.show_cause(Cause { promise, fix, says }, opener);
    }

    fn show_cause(self, cause: Cause, opener: String) {
        self.blaming.stop();
        match cause.fix.as_ref().and_then(|fix| fix.changes.first()) {
            Some(change) => self.open_knob(change.part, change.knob, opener),
            None => focus_soon(format!("#{opener}")),
        }
        self.attacking.causes.update(|causes| {
            causes.retain(|other| other.promise != cause.promise);
            causes.push(cause);
        });
    }

    /// Why this setting was found to break promises in the last attack, unless it has been changed since.
    pub(super) fn blame(self, part: Part, knob: Knob) -> Vec<String> {
        let now = self.sizing.get().design.get(part, knob);
        let is_unchanged = self.attacking.target.get().is_some_and(|it| it.sizing.design.get(part, knob) == now);
        let names_it = |fix: &Fix| fix.changes.iter().any(|change| (change.part, change.knob) == (part, knob));
        let causes = self.attacking.causes.get().into_iter();
        let causes = causes.filter(|cause| is_unchanged && cause.fix.as_ref().is_some_and(names_it));
        let lines = |cause: Cause| Some([self.attacking.verdict(cause.promise)?.says, cause.says]);
        causes.filter_map(lines).flatten().collect()
    }

    /// Whether the reason for this promise's verdict may be shown. The reader's own system isn't a quiz.
    pub(super) fn is_revealed(self, promise: usize) -> bool {
        self.opened.read_value().name() == super::address::OWN
            || self.attacking.verdict(promise).is_some_and(|it| self.attacking.explained.read().contains(&it.says))
    }
}

/// The question, which stays in view above the drawing.
#[component]
pub(super) fn Guess(board: Board, promise: usize) -> impl IntoView {
    let Blaming { trying, cleared, .. } = board.blaming;
    let says = board.promises.read_untracked().get(promise).map(|promise| promise.says.clone());
    let feedback = move || match trying.get() {
        Some(_) => Some(words::CHECKING.to_owned()),
        None => cleared.get().map(|setting| words::cleared(&setting)),
    };
    view! {
        <div class="canvas-guess" role="group" aria-labelledby="guess-question" tabindex="-1">
            <p id="guess-question"><b>{words::select_cause(promise + 1)}</b> " " {says}</p>
            <p class="canvas-row">
                <button class="canvas-link" type="button" on:click=move |_| board.hint(promise)>{words::SKIP}</button>
                <button class="canvas-link" type="button" on:click=move |_| board.close()>{words::CANCEL}</button>
            </p>
            <p role="status">{move || feedback()}</p>
        </div>
    }
}
