//! Which offsets have left each log, with the verdict of the rule that removed them.

use std::ops::Range;
use std::sync::Arc;

use rpds::QueueSync;

use crate::event::{ControllerEvent, Event, EventKind, LogEvent};
use crate::ids::{BrokerId, Offset, PartitionId, Tick};
use crate::rules::record_retention::RecordRetention;
use crate::rules::retention::Verdict;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Remover {
    Cleaner(RecordRetention),
    Retention(Verdict),
    LogStartMoved,
    Truncation,
}

#[derive(Clone, Debug)]
pub(super) struct Removal {
    partition: PartitionId,
    pub broker: BrokerId,
    offsets: Range<Offset>,
    pub by: Remover,
    pub at: Tick,
}

/// A fold over events, which keeps the most recent removals. The oldest is first.
#[derive(Clone, Debug, Default)]
pub struct Removals(QueueSync<Removal>);

impl Removals {
    const CAPACITY: usize = 10_000;

    #[must_use]
    pub fn of(events: &[Arc<Event>]) -> Self {
        let mut removals = Removals::default();
        events.iter().for_each(|event| removals.push(event));
        removals
    }

    pub(crate) fn push(&mut self, event: &Event) {
        let (partition, at) = (event.partition.unwrap_or(PartitionId::FIRST), event.tick);
        let mut add = |broker, offsets, by| {
            self.0.enqueue_mut(Removal { partition, broker, offsets, by, at });
            if self.0.len() > Self::CAPACITY {
                self.0.dequeue_mut();
            }
        };
        match event.kind {
            EventKind::Log(LogEvent::SegmentsDeleted { broker, to, why, .. }) => {
                add(broker, Offset::ZERO..to, Remover::Retention(why))
            }
            EventKind::Log(LogEvent::LogStartMoved { broker, from, to }) => {
                add(broker, from..to, Remover::LogStartMoved)
            }
            EventKind::Log(LogEvent::LogTruncated { broker, from, to, .. }) if to < from => {
                add(broker, to..from, Remover::Truncation)
            }
            EventKind::Log(LogEvent::LogCleaned { broker, ref cleaned }) => {
                for run in cleaned.gone.chunk_by(|one, next| one.why == next.why && one.offset.plus(1) == next.offset) {
                    add(broker, run[0].offset..run[0].offset.plus(run.len() as i64), Remover::Cleaner(run[0].why));
                }
            }
            EventKind::Controller(ControllerEvent::TopicDeleted { topic, .. }) => {
                self.0 = self.0.iter().filter(|removal| removal.partition.topic != topic).cloned().collect();
            }
            _ => {}
        }
    }

    /// The first cleanup on any broker, because a follower may only have copied its result.
    pub(super) fn cleanup(&self, partition: PartitionId, offset: Offset) -> Option<&Removal> {
        self.covering(partition, offset).find(|removal| removal.by != Remover::Truncation)
    }

    pub(super) fn truncation(&self, partition: PartitionId, broker: BrokerId, offset: Offset) -> Option<&Removal> {
        self.covering(partition, offset)
            .filter(|removal| (removal.by, removal.broker) == (Remover::Truncation, broker))
            .last()
    }

    fn covering(&self, partition: PartitionId, offset: Offset) -> impl Iterator<Item = &Removal> {
        self.0.iter().filter(move |removal| removal.partition == partition && removal.offsets.contains(&offset))
    }
}
