//! How exercises report their results. Outside an embed nobody listens, and these calls do nothing.

use std::cell::Cell;

use leptos::prelude::*;
use serde::Serialize;

/// A challenge's goal was reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct ChallengeResult {
    /// The reader has now found every way that the challenge asks for.
    pub solved: bool,
    /// The lab played its own solution.
    pub shown: bool,
    pub moves: usize,
    pub par: Option<u32>,
}

#[derive(Clone, Debug)]
pub enum ExerciseResult {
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
pub fn listen(listener: Callback<ExerciseResult>) {
    LISTENER.set(Some(listener));
}

pub fn report(result: ExerciseResult) {
    if let Some(listener) = LISTENER.get() {
        untrack(|| listener.try_run(result));
    }
}
