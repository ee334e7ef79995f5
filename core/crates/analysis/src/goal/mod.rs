//! What can be asked of a run as a number, and goals over such numbers.
//!
//! Prose prints them, questions ask for them, challenges and proofs are judged by them. Nothing else judges: there is
//! no list of right answers, and any way that leads to the outcome counts.

mod cluster;
mod condition;
mod features;
mod groups;
mod partitions;
mod quantity;
pub mod reference;
mod tables;
#[cfg(test)]
mod tests;
pub(crate) mod transactions;
pub mod words;
pub mod work;

pub use condition::{Comparison, Condition, Goal, GoalProblem, Outcome, Target};
pub use features::OfFeature;
pub use groups::OfGroup;
pub use quantity::{Fate, Quantity};

use crate::event::{Event, EventKind};
use crate::ids::{PartitionId, TopicName};
use crate::summary::Summarizer;
use crate::timeline::{Moment, Run};
use crate::world::{PartitionView, World};
use std::sync::{Arc, OnceLock};

/// A moment of a run, to be read from.
#[derive(Clone, Debug)]
pub struct Sight {
    run: Arc<Run>,
    moment: Moment,
    pub world: World,
    /// The partition after a quantity's `@`.
    scope: Option<PartitionId>,
    summarizer: Arc<OnceLock<Summarizer>>,
}

impl Sight {
    /// The moment, or the run's end if it lies beyond.
    #[must_use]
    pub fn new(run: &Arc<Run>, moment: Moment) -> Self {
        let moment = moment.min(run.len());
        Sight { run: Arc::clone(run), moment, world: run.world_at(moment), scope: None, summarizer: Arc::default() }
    }

    /// The partition that quantities are read from.
    fn partition(&self) -> PartitionView<'_> {
        match self.scope {
            Some(id) => self.world.partition(id),
            // No topic has this partition, so whatever is read from it is undefined.
            None if self.world.infers_topics() && self.world.user_topics().len() != 1 => {
                self.world.partition(PartitionId { index: u16::MAX, ..PartitionId::FIRST })
            }
            None => self.world.default_partition(),
        }
    }

    /// A bare number is parsed as a partition of `t1`. Without `t1`, it is one of the only topic, if there is one.
    fn resolve(&self, id: PartitionId) -> Option<PartitionId> {
        if id.topic != TopicName::FIRST || !self.world.infers_topics() {
            return Some(id);
        }
        match self.world.user_topics()[..] {
            [topic] => Some(PartitionId { topic, ..id }),
            ref topics => topics.contains(&id.topic).then_some(id),
        }
    }

    /// The same moment, for reading from another partition. `None` if it doesn't exist.
    fn scoped(&self, id: PartitionId) -> Option<Sight> {
        let id = self.resolve(id).filter(|id| self.world.partitions_of_users().contains(id))?;
        Some(Sight { scope: Some(id), ..self.clone() })
    }

    /// The events that have happened.
    fn happened(&self) -> &[Arc<Event>] {
        self.run.events().get(..self.moment).unwrap_or_default()
    }

    /// How many of the events so far match.
    fn count(&self, matches: impl Fn(&EventKind) -> bool) -> usize {
        self.happened().iter().filter(|event| matches(&event.kind)).count()
    }

    /// The account that the summary and the cluster view's counters read too.
    fn summarizer(&self) -> &Summarizer {
        self.summarizer.get_or_init(|| Summarizer::with_history(self.happened()))
    }
}
