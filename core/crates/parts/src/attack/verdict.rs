//! What an attack reports.

use super::judge::{Judge, START_MARK, Violation};
use kafka_lab_model::seam::{CodeError, Question};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::{Moment, Run};
use kafka_lab_sim::world::Decision;
use std::sync::Arc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// Never decreases.
    pub done: usize,
    pub total: usize,
    pub activity: String,
}

#[derive(Clone, Debug)]
pub enum Verdict {
    Refuted(Refutation),
    Passed(Pass),
    CannotRun(Failure),
}

/// A script on which the code breaks a promise, and Kafka's rule doesn't.
#[derive(Clone, Debug)]
pub struct Refutation {
    /// An index into [`super::promises`].
    pub promise: usize,
    /// What went wrong, in a sentence or two.
    pub harm: String,
    pub script: Script,
    /// The script, played with the code.
    pub run: Arc<Run>,
    /// Where to start playing: after the setup, but never after the decision.
    pub start: Moment,
    pub harm_moment: Moment,
    /// The call that led to the harm.
    pub decision: Option<Arc<Decision>>,
}

impl Refutation {
    pub(super) fn new(run: Run, Violation { promise, harm, moment, decision, .. }: Violation) -> Self {
        let is_to_blame = |decision: &Arc<Decision>| decision.moment <= moment && decision.differs();
        let decision = decision.or_else(|| run.end().decisions().into_iter().rfind(is_to_blame));
        let latest_start = decision.as_ref().map_or(moment, |decision| decision.moment);
        let start = run.moment_of_mark(START_MARK).unwrap_or(latest_start).min(latest_start);
        Refutation { promise, harm, script: run.script(), run: Arc::new(run), start, harm_moment: moment, decision }
    }
}

/// No promise was broken in what was tried. This isn't a proof.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pass {
    pub tried: Vec<String>,
    /// Suspect answers that no run could confirm.
    pub warnings: Vec<String>,
    pub difference: Option<Difference>,
}

/// A harmless way in which the code differs from Kafka's rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    pub summary: String,
    pub example: Arc<Decision>,
}

impl Difference {
    pub(super) fn find(judge: &dyn Judge, run: &Run) -> Option<Self> {
        let mut different = run.end().decisions().into_iter().filter(|call| call.answer.is_ok() && call.differs());
        different.find_map(|example| Some(Difference { summary: judge.difference(&example)?, example }))
    }
}

/// The code gave no usable answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    pub error: CodeError,
    /// The inputs that it failed on.
    pub question: Option<Question>,
}
