//! How exercises report their results. Outside an embed nobody listens, and these calls do nothing.

use std::cell::Cell;

use leptos::prelude::*;
use serde::Serialize;

/// A challenge's goal was reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct ChallengeResult {
    /// The reader has now found every way that the challenge asks for.
    pub(crate) solved: bool,
    /// The lab played its own solution.
    pub(crate) shown: bool,
    pub(crate) moves: usize,
    pub(crate) par: Option<u32>,
}

#[derive(Clone, Debug)]
pub(crate) enum ExerciseResult {
    Challenge(ChallengeResult),
    /// The reader's code for this function has survived its attack.
    Part {
        function: String,
    },
}

thread_local! {
    // Not a context, because a result can arrive in a timer, which has no reactive owner.
    static LISTENER: Cell<Option<Callback<ExerciseResult>>> = const { Cell::new(None) };
}

/// Listens until the current component is gone.
pub(crate) fn listen(listener: Callback<ExerciseResult>) {
    LISTENER.set(Some(listener));
}

pub(crate) fn report(result: ExerciseResult) {
    if let Some(listener) = LISTENER.get() {
        untrack(|| listener.try_run(result));
    }
}
