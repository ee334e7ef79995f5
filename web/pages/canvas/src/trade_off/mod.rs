//! The trade-off: the learner predicts what one choice buys and costs, watches both designs run, and gives reasons.

mod duel;
mod view;
#[path = "../../../../content/trade_off.rs"]
pub(crate) mod words;

use std::cmp::Ordering;
use std::sync::Arc;
use std::task::Poll;

use kafka_lab_design::topology::{Aspect, Rival, RivalSearch, System};
use leptos::prelude::*;

use super::attacking::SEARCHED;
use super::board::Board;
use web_platform::slices::Slices;

/// A number that is no longer read, the rival's question and the two aspects, a line each.
const STORED_AS: &str = "answer.trade-off";
pub(crate) const CLAIMS: [Ordering; 2] = [Ordering::Greater, Ordering::Less];

/// The search for the current design's rivals, which the guide and the panels share.
#[derive(Clone, Copy, Default)]
pub(super) struct Rivals {
    search: StoredValue<Option<(Arc<System>, RivalSearch)>>,
    /// The one that is shown comes last.
    found: RwSignal<Vec<Arc<Rival>>>,
    is_ready: RwSignal<bool>,
    slices: Slices,
}

impl Rivals {
    /// After the last one, it starts over.
    fn find_next(self) {
        self.is_ready.set(false);
        self.slices.run(move || {
            let work = |(_, search): &mut (_, RivalSearch)| SEARCHED.with_borrow_mut(|cache| search.work(cache));
            let Some(Poll::Ready(rival)) = self.search.write_value().as_mut().map(work) else { return true };
            self.found.update(|found| {
                let next = rival.map(Arc::new).or_else(|| (!found.is_empty()).then(|| found.remove(0)));
                found.extend(next);
            });
            self.is_ready.set(true);
            false
        });
    }
}

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub(super) struct Statement {
    board: Board,
    /// By claim.
    aspects: Memo<[Option<Aspect>; 2]>,
}

impl Statement {
    /// It searches once the design's own attack has ended.
    pub(super) fn new(board: Board) -> Statement {
        let line = move |index| board.written(STORED_AS).lines().nth(index).unwrap_or_default().to_owned();
        let rivals = board.rivals;
        Effect::new(move |_| {
            let system = board.system.get();
            if rivals.search.read_value().as_ref().is_some_and(|(searched, _)| *searched == system) {
                return;
            }
            rivals.slices.stop();
            rivals.search.set_value(None);
            rivals.found.set(Vec::new());
            rivals.is_ready.set(false);
            if board.score().is_some() {
                let search = untrack(|| RivalSearch::new(Arc::clone(&system), board.promises.get(), line(1)));
                rivals.search.set_value(Some((system, search)));
                rivals.find_next();
            }
        });
        let aspects = Memo::new(move |_| {
            let is_current = rivals.found.read().last().is_some_and(|rival| rival.question() == line(1));
            [2, 3].map(|index| Aspect::ALL.into_iter().find(|it| is_current && it.word() == line(index)))
        });
        Statement { board, aspects }
    }

    pub(super) fn is_ready(self) -> bool {
        self.board.rivals.is_ready.get()
    }

    pub(super) fn rival(self) -> Option<Arc<Rival>> {
        self.board.rivals.found.read().last().cloned()
    }

    pub(super) fn has_predicted(self) -> bool {
        self.aspects.get().iter().all(Option::is_some)
    }

    /// They go with their kind of choice, so they outlive a change to its value.
    fn reasons_field(self) -> String {
        format!("answer.choice.{}", self.rival().map_or("", |rival| rival.subject))
    }

    pub(super) fn reasons(self) -> String {
        self.board.written(&self.reasons_field())
    }

    fn predict(self, aspects: [Option<Aspect>; 2]) {
        let Some(rival) = untrack(|| self.rival()) else { return };
        let aspects = aspects.map(|it| it.map_or("", Aspect::word)).join("\n");
        self.board.write(STORED_AS, &format!("0\n{}\n{aspects}", rival.question()));
    }
}
