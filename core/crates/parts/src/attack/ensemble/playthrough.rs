//! Plays a script on a learner's code in slices, and records the decisions of all ten parts.

use std::fmt;
use std::sync::Arc;

use kafka_lab_model::seam::{CodeError, Part, Question, Rules, SharedRules, Value};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;

use crate::Code;
use crate::attack::metered::Metered;
use crate::attack::trial::Trial;

pub struct Playthrough(Trial);

impl Playthrough {
    #[must_use]
    pub fn new(script: &Script, code: &Code) -> Self {
        Playthrough::with_hand(script, code, None)
    }

    pub(super) fn with_hand(script: &Script, code: &Code, hand: Option<SharedRules>) -> Self {
        let meter = Arc::new(Metered::new(code.clone()));
        let rules = Arc::new(AllParts { code: meter.clone(), hand });
        Playthrough(Trial::of_script(script, rules, meter))
    }

    /// Plays a slice, or returns the finished run.
    pub fn step(&mut self) -> Option<Arc<Run>> {
        self.0.step().cloned().map(Arc::new)
    }
}

impl fmt::Debug for Playthrough {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Playthrough").finish_non_exhaustive()
    }
}

/// A world only records the decisions that it asks for. Code gives Kafka's answer for any part that it lacks.
#[derive(Debug)]
struct AllParts {
    code: SharedRules,
    hand: Option<SharedRules>,
}

impl AllParts {
    fn rules_for(&self, question: &Question) -> &SharedRules {
        self.hand.as_ref().filter(|hand| hand.replaces(question.part())).unwrap_or(&self.code)
    }
}

impl Rules for AllParts {
    fn replaces(&self, _: Part) -> bool {
        true
    }

    fn call(&self, question: &Question) -> Result<Value, CodeError> {
        self.rules_for(question).call(question)
    }

    fn answer(&self, question: &Question) -> Result<Value, CodeError> {
        self.rules_for(question).answer(question)
    }
}
