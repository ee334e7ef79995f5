//! What can be asked of a run as a number, and goals over such numbers.
//!
//! Prose prints them, questions ask for them, challenges and proofs are judged by them. Nothing else judges: there is
//! no list of right answers, and any way that leads to the outcome counts.

mod clients;
mod cluster;
mod condition;
mod features;
mod groups;
pub mod orders;
mod partitions;
mod quantity;
pub mod reference;
mod replicas;
pub mod sends;
mod service;
mod tables;
#[cfg(test)]
mod tests;
pub(crate) mod transactions;
pub mod words;
pub mod work;

pub use clients::{OfClient, is_flushing};
pub use condition::{Comparison, Condition, Goal, GoalProblem, Outcome, Target};
pub use features::OfFeature;
pub use groups::OfGroup;
pub use quantity::{Fate, Quantity};
pub use replicas::OfReplicas;
pub use service::OfService;

use crate::event::{Event, EventKind};
use crate::ids::{PartitionId, Tick, TopicName};
use crate::summary::Summarizer;
use crate::timeline::{Moment, Run};
use crate::world::{PartitionView, World};
use std::sync::{Arc, OnceLock};

/// A moment of a run, to be read from.
#[derive(Clone, Debug)]
pub struct Sight {
    history: History,
    now: Tick,
    pub world: World,
    /// The partition after a quantity's `@`.
    scope: Option<PartitionId>,
    summarizer: Arc<OnceLock<Summarizer>>,
}

#[derive(Clone, Debug)]
enum History {
    Whole(Arc<Run>, Moment),
    /// A live run only keeps its latest events.
    Latest(Arc<Vec<Arc<Event>>>),
}

impl Sight {
    /// The moment, or the run's end if it lies beyond.
    #[must_use]
    pub fn new(run: &Arc<Run>, moment: Moment) -> Self {
        let moment = moment.min(run.len());
        let (history, world) = (History::Whole(Arc::clone(run), moment), run.world_at(moment));
        Sight { history, now: world.tick, world, scope: None, summarizer: Arc::default() }
    }

    /// The present of a live run, with its account and its latest events. A quantity only has a value there if it
    /// [`Quantity::is_live`].
    #[must_use]
    pub fn live(world: World, now: Tick, summarizer: Summarizer, latest: Arc<Vec<Arc<Event>>>) -> Self {
        Sight { history: History::Latest(latest), now, world, scope: None, summarizer: Arc::new(summarizer.into()) }
    }

    /// `None` for a live run.
    fn run(&self) -> Option<&Run> {
        if let History::Whole(run, _) = &self.history { Some(run) } else { None }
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
        match &self.history {
            History::Whole(run, moment) => run.events().get(..*moment).unwrap_or_default(),
            History::Latest(events) => events,
        }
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

impl Quantity {
    /// Whether a live run has it: it needs no more than the world, the account and the latest events.
    #[must_use]
    pub fn is_live(&self) -> bool {
        use OfFeature::{BelievedLeaders, CrossZoneReads, Done, DroppedLate, LocalStart};
        use Quantity::{Acknowledged, Committed, Down, End, Failed, HighWatermark, InHand, IsInSync, Isr, Lag, Leader};
        use Quantity::{LogEnd, LogStart, Lost, Partitions, Position, Read, Records, Rows, TakesWrites, Vanished};
        match self.unscoped() {
            LogStart(_) | HighWatermark(_) | LogEnd(_) | Records(_) | End(_) | Partitions => true,
            Quantity::Readable | Position(_) | Committed(_) | Read(_) | InHand(_) | Lag(_) | Rows(_) => true,
            Acknowledged | Lost | Failed | Vanished | IsInSync(_) | Isr | Leader | Down | TakesWrites => true,
            Quantity::OfClient(_) | Quantity::OfReplicas(_) | Quantity::OfService(_) => true,
            Quantity::OfFeature(BelievedLeaders | CrossZoneReads | Done(_) | DroppedLate | LocalStart(_)) => true,
            Quantity::OfGroup(of) => {
                matches!(of, OfGroup::Reader(_) | OfGroup::Owned(_) | OfGroup::Unread | OfGroup::Duplicated)
            }
            _ => false,
        }
    }
}
