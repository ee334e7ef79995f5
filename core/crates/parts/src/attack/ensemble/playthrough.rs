//! Plays a scenario on a learner's code in slices, and records the decisions of all ten parts.

use std::fmt;
use std::sync::Arc;

use kafka_lab_model::seam::{CodeError, Part, Question, Rules, Value};
use kafka_lab_sim::scenario::Scenario;
use kafka_lab_sim::timeline::Run;

use crate::Code;
use crate::attack::metered::Metered;
use crate::attack::trial::Trial;

pub struct Playthrough(Trial);

impl Playthrough {
    #[must_use]
    pub fn new(scenario: &Scenario, code: &Code) -> Self {
        let meter = Arc::new(Metered::new(code.clone()));
        Playthrough(Trial::of_scenario(scenario, Arc::new(AllParts(Arc::clone(&meter))), meter))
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
struct AllParts(Arc<Metered>);

impl Rules for AllParts {
    fn replaces(&self, _: Part) -> bool {
        true
    }

    fn call(&self, question: &Question) -> Result<Value, CodeError> {
        self.0.call(question)
    }

    fn answer(&self, question: &Question) -> Result<Value, CodeError> {
        self.0.answer(question)
    }
}
