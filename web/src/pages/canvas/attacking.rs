//! An attack on all promises of a design, as signals.

use std::cell::RefCell;
use std::sync::Arc;

use kafka_lab::design::{Attack, IsrSnapshot, Promise, SearchCache, Sizing, Verdict};
use leptos::prelude::*;

use crate::platform::slices::Slices;

thread_local!(pub(super) static SEARCHED: RefCell<SearchCache> = RefCell::default());

/// A handle that is copied freely.
#[derive(Clone, Copy, Default)]
pub(super) struct Attacking {
    /// What was attacked last.
    pub target: RwSignal<Option<Arc<Sizing>>>,
    /// So far, in the order of the promises.
    pub verdicts: RwSignal<Vec<(Promise, Verdict)>>,
    pub is_running: RwSignal<bool>,
    /// How many states the search that is under way has seen.
    pub states: RwSignal<usize>,
    slices: Slices,
}

impl Attacking {
    pub(super) fn begin(self, sizing: Arc<Sizing>, promises: Vec<Promise>, isr: Option<IsrSnapshot>) {
        self.target.set(Some(Arc::clone(&sizing)));
        self.verdicts.set(Vec::new());
        self.is_running.set(true);
        let target = Arc::clone(&sizing);
        let mut attacks =
            promises.into_iter().map(move |promise| (Attack::new(&sizing, &promise.check), promise)).peekable();
        self.slices.run(move || {
            let Some((attack, promise)) = attacks.peek_mut() else {
                self.is_running.set(false);
                return false;
            };
            self.states.set(attack.states());
            if let Some(verdict) = SEARCHED.with_borrow_mut(|searched| searched.work(attack)) {
                let verdict = match &isr {
                    Some(isr) => isr.qualify(&target.design, &promise.check, verdict),
                    None => verdict,
                };
                self.verdicts.update(|verdicts| verdicts.push((promise.clone(), verdict)));
                attacks.next();
            }
            true
        });
    }

    pub(super) fn stop(self) {
        self.slices.stop();
        self.is_running.set(false);
    }

    /// Of the promise in this place.
    pub(super) fn verdict(self, place: usize) -> Option<Verdict> {
        self.verdicts.with(|verdicts| verdicts.get(place).map(|(_, verdict)| verdict.clone()))
    }
}
