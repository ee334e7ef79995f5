//! A search under way or over, as signals: what was asked, how far it is, what came of it.

use std::sync::Arc;

use kafka_lab_checker::worst_case::{Answer, Ask, Asked, StopTold, Turned, Verdict};
use leptos::prelude::*;

use super::line::Line;
use web_platform::focus::focus_soon;

/// A handle that is copied freely.
#[derive(Clone, Copy, Default)]
pub(super) struct Search {
    /// What the form says.
    pub(super) asked: RwSignal<Asked>,
    /// What is being answered, or was.
    pub(super) answered: RwSignal<Option<Asked>>,
    pub(super) verdict: RwSignal<Option<Arc<Verdict>>>,
    /// None until it is known; then whether there is a way to stop the partition.
    pub(super) stop: RwSignal<Option<Option<Arc<StopTold>>>>,
    pub(super) turned: RwSignal<Vec<Turned>>,
    /// The answer takes the focus when it comes.
    pub(super) takes_focus: StoredValue<bool>,
    pub(super) line: Line,
}

impl Search {
    pub(super) fn new(asked: Asked) -> Search {
        Search { asked: RwSignal::new(asked), ..Search::default() }
    }

    /// A search is under way: the answer is not there yet.
    pub(super) fn is_searching(self) -> bool {
        self.line.is_working.get() && self.verdict.read().is_none()
    }

    /// Searches for the answer to what the form says.
    pub(super) fn begin(self) {
        let asked = self.asked.get_untracked();
        self.answered.set(Some(asked));
        self.verdict.set(None);
        self.stop.set(None);
        self.turned.set(Vec::new());
        self.line.took_ms.set(0.0);
        self.line.ask(Ask::Search(asked.pairs()), move |answer| self.take(answer));
    }

    /// Asks something else at once.
    pub(super) fn ask(self, asked: Asked) {
        self.asked.set(asked);
        self.takes_focus.set_value(true);
        self.begin();
        // What was pressed goes with the old answer.
        focus_soon(".checker-controls button");
    }

    /// Goes no further; what has been seen is said.
    pub(super) fn cancel(self) {
        self.line.ask(Ask::Cancel, move |answer| self.take(answer));
    }

    fn take(self, answer: Answer) {
        match answer {
            Answer::Verdict(verdict) => self.verdict.set(Some(Arc::from(verdict))),
            Answer::Stop(stop) => self.stop.set(Some(stop.map(Arc::from))),
            Answer::Turned(turned) => self.turned.update(|all| all.push(turned)),
            Answer::Looking(_) | Answer::Done | Answer::Row(_) => {}
        }
    }
}
