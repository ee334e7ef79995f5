//! How a world asks custom rules for decisions, and keeps track of them.
//!
//! Decisions are history, not events, so a custom rule that agrees with Kafka's gives exactly the same run. Each
//! `custom_*` function returns `None` where Kafka's rule applies.
//!
//! If custom code fails, the current handler finishes with Kafka's rule, and then the run stops.

mod clients;
mod replication;
mod retention;

use super::{PartitionView, World};
use crate::ids::{Endpoint, PartitionId, Tick};
use crate::seam::{CodeError, Part, Question, SharedRules, Value};
use rpds::ListSync;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// Further decisions are only counted.
const DECISIONS_MAX: usize = 200_000;

/// One call of a custom rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// The number of events before it. Its effect, if any, comes later in the same handler.
    pub moment: usize,
    pub tick: Tick,
    pub partition: PartitionId,
    pub by: Endpoint,
    pub question: Question,
    pub answer: Result<Value, CodeError>,
}

impl Decision {
    /// Whether Kafka would have done something else.
    #[must_use]
    pub fn differs(&self) -> bool {
        !self.answer.as_ref().is_ok_and(|answer| !self.question.differs_from_kafka(answer))
    }
}

#[derive(Debug)]
pub(super) struct Seam {
    rules: SharedRules,
    /// Handlers decide while they borrow the world immutably. Each copy of a world has its own log.
    log: Mutex<DecisionLog>,
}

#[derive(Clone, Debug, Default)]
struct DecisionLog {
    newest_first: ListSync<Arc<Decision>>,
    counts: [u64; Part::ALL.len()],
    failed: Option<Arc<Decision>>,
}

impl Seam {
    fn log(&self) -> MutexGuard<'_, DecisionLog> {
        self.log.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Clone for Seam {
    fn clone(&self) -> Self {
        Seam { rules: Arc::clone(&self.rules), log: Mutex::new(self.log().clone()) }
    }
}

/// Ignores the log, because replaying events repeats no decisions.
impl PartialEq for Seam {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.rules, &other.rules)
    }
}

impl Eq for Seam {}

// Rules are pure functions, so they don't take these traits away from `World`.
impl UnwindSafe for Seam {}
impl RefUnwindSafe for Seam {}

impl World {
    /// A world that asks these rules for the decisions that they replace.
    #[must_use]
    pub fn with_rules(mut self, rules: SharedRules) -> Self {
        self.history.seam = Some(Box::new(Seam { rules, log: Mutex::default() }));
        self
    }

    /// A world with the same custom rules as another, if that has any.
    pub(crate) fn with_rules_of(self, other: &World) -> Self {
        other.rules().cloned().into_iter().fold(self, World::with_rules)
    }

    #[must_use]
    pub fn rules(&self) -> Option<&SharedRules> {
        self.history.seam.as_ref().map(|seam| &seam.rules)
    }

    #[must_use]
    pub fn replaces(&self, part: Part) -> bool {
        self.rules().is_some_and(|rules| rules.replaces(part))
    }

    /// The calls of custom rules, oldest first. Only a run's end has all of them, and a live world keeps none.
    #[must_use]
    pub fn decisions(&self) -> Vec<Arc<Decision>> {
        let Some(seam) = &self.history.seam else { return Vec::new() };
        let mut decisions: Vec<_> = seam.log().newest_first.iter().cloned().collect();
        decisions.reverse();
        decisions
    }

    #[must_use]
    pub fn last_decision(&self) -> Option<Arc<Decision>> {
        self.history.seam.as_ref()?.log().newest_first.first().cloned()
    }

    #[must_use]
    pub fn decision_count(&self, part: Part) -> u64 {
        self.history.seam.as_ref().map_or(0, |seam| seam.log().counts[part as usize])
    }

    /// The call that gave no usable answer. Its handler finished by Kafka's rules, and then time stopped.
    #[must_use]
    pub fn failed_decision(&self) -> Option<Arc<Decision>> {
        self.history.seam.as_ref()?.log().failed.clone()
    }
}

impl PartitionView<'_> {
    /// Whether a custom rule makes this decision here. Internal topics always follow Kafka's rules.
    pub(super) fn is_custom(&self, part: Part) -> bool {
        self.world.replaces(part) && !self.id.topic.is_internal() && self.world.failed_decision().is_none()
    }

    /// Asks the custom rule, and logs its decision.
    pub(super) fn decide(&self, by: Endpoint, question: Question) -> Option<Value> {
        let (world, part) = (self.world, question.part());
        let seam = world.history.seam.as_ref().filter(|_| self.is_custom(part))?;
        let (moment, answer) = (world.event_count(), seam.rules.answer(&question));
        let value = answer.as_ref().ok().cloned();
        let decision = Arc::new(Decision { moment, tick: world.tick, partition: self.id, by, question, answer });
        let mut log = seam.log();
        log.counts[part as usize] += 1;
        log.failed = value.is_none().then(|| Arc::clone(&decision));
        if !world.history.is_live && log.newest_first.len() < DECISIONS_MAX {
            log.newest_first.push_front_mut(decision);
        }
        value
    }
}
