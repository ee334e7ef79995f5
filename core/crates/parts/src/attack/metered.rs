//! Keeps slices short when the learner's code is slow.
//!
//! The engine can't pause inside a script line. So once a slice has used up its budget, Kafka's rule answers the
//! remaining new questions and the slice is discarded. Answers are cached, so the next attempt gets further.

use super::Failure;
use crate::Code;
use kafka_lab_model::seam::{CodeError, Part, Question, Rules, SharedRules, Value};
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// No new call starts after this many interpreter operations in one slice.
pub(super) const SLICE_OPERATIONS: u64 = 10_000;

#[derive(Debug)]
pub(super) struct Metered {
    code: Code,
    state: Mutex<State>,
}

#[derive(Debug, Default)]
struct State {
    /// Unlike the code's own cache, this never evicts, which guarantees progress.
    answers: BTreeMap<Question, Result<Value, CodeError>>,
    failure: Option<Failure>,
    /// The operation count at which the current slice ends.
    deadline: Option<u64>,
    is_interrupted: bool,
}

impl Metered {
    pub(super) fn new(code: Code) -> Self {
        Metered { code, state: Mutex::default() }
    }

    pub(super) fn unmetered(&self) -> SharedRules {
        self.code.rules()
    }

    /// The first call that gave no usable answer.
    pub(super) fn failure(&self) -> Option<Failure> {
        self.state().failure.clone()
    }

    /// Returns the result of `work`, unless it ran out of budget.
    pub(super) fn within_budget<T>(&self, work: impl FnOnce() -> T) -> Option<T> {
        self.state().deadline = Some(self.code.operations() + SLICE_OPERATIONS);
        let result = work();
        let mut state = self.state();
        state.deadline = None;
        (!std::mem::take(&mut state.is_interrupted)).then_some(result)
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Rules for Metered {
    fn replaces(&self, part: Part) -> bool {
        self.code.replaces(part)
    }

    fn source(&self) -> &str {
        self.code.source()
    }

    fn call(&self, question: &Question) -> Result<Value, CodeError> {
        self.code.call(question)
    }

    fn answer(&self, question: &Question) -> Result<Value, CodeError> {
        let mut state = self.state();
        if let Some(answer) = state.answers.get(question) {
            return answer.clone();
        }
        if state.deadline.is_some_and(|deadline| self.code.operations() >= deadline) {
            state.is_interrupted = true;
            return Ok(question.kafka_answer());
        }
        let answer = self.code.answer(question);
        if let (Err(error), None) = (&answer, &state.failure) {
            state.failure = Some(Failure { error: error.clone(), question: Some(question.clone()) });
        }
        state.answers.insert(question.clone(), answer.clone());
        answer
    }
}
