//! Keeps the running count of skipped records, by judging only those that an event can have changed.

use super::journeys::Input;
use super::log::OFFSET_MAX;
use super::{Summarizer, partition_of};
use crate::event::{
    ConsumerEvent, ControllerEvent, Event, EventKind, GroupEvent, LogEvent, ProcessEvent, ProducerEvent,
};
use crate::ids::{GroupId, Offset, PartitionId};

impl Summarizer {
    pub fn skipped_by(&self, group: GroupId) -> usize {
        self.consumers.groups.get(&group).map_or(0, super::group::Group::skipped)
    }

    pub(super) fn count_skipped(&mut self, event: &Event) {
        while let Some(input) = self.producers.newly_discarded.pop() {
            let Input::Record(_, partition, offset, _) = input else { continue };
            self.consumers.has_discarded_output = true;
            self.recount(partition, Some(offset), Some(offset.plus(1)));
        }
        let unread_before = match &event.kind {
            EventKind::Producer(_, ProducerEvent::ProducerTurned { .. })
                if std::mem::take(&mut self.transactions.outputs.has_new_discards) =>
            {
                self.consumers.has_discarded_output = true;
                return self.recount_scripted_transactions();
            }
            EventKind::Controller(ControllerEvent::TopicDeleted { .. }) => return self.recount_all(Some(OFFSET_MAX)),
            EventKind::Process(ProcessEvent::Crashed { .. }) | EventKind::Consumer(_, ConsumerEvent::Closed) => {
                return self.recount_all(None);
            }
            EventKind::Log(LogEvent::SegmentsDeleted { to, .. } | LogEvent::LogStartMoved { to, .. }) => Some(*to),
            EventKind::Log(LogEvent::LogCleaned { cleaned, .. }) => Some(cleaned.next_dirty),
            EventKind::Consumer(_, ConsumerEvent::RecordsRead { .. })
            | EventKind::Group(GroupEvent::OffsetCommitted { .. } | GroupEvent::OffsetLoaded { .. })
            | EventKind::Consumer(
                _,
                ConsumerEvent::PartitionAssigned { .. }
                | ConsumerEvent::PartitionRevoked { .. }
                | ConsumerEvent::PositionReset { .. }
                | ConsumerEvent::PositionSought { .. }
                | ConsumerEvent::ConsumerRestarted { .. }
                | ConsumerEvent::ConsumerAdded { .. }
                | ConsumerEvent::Created(_)
                | ConsumerEvent::AwaitsReset(_)
                | ConsumerEvent::Handler(_)
                | ConsumerEvent::CommitQueued(_)
                | ConsumerEvent::CommitAbandoned(_)
                | ConsumerEvent::Closing,
            ) => None,
            _ => return,
        };
        self.recount(partition_of(event), None, unread_before);
    }

    /// A script doesn't say which input led to which output, so an abort can affect any of its group's records.
    fn recount_scripted_transactions(&mut self) {
        for application in self.consumers.applications.values().filter(|application| application.handler.is_none()) {
            let group = self.consumers.groups.get_mut(&application.group());
            for (_, progress) in group
                .filter(|group| !group.transactional_ids.is_empty())
                .into_iter()
                .flat_map(|group| group.progress.iter_mut())
            {
                progress.touch(Offset::ZERO..OFFSET_MAX);
            }
        }
        self.recount_all(None);
    }

    fn recount_all(&mut self, end: Option<Offset>) {
        for partition in Vec::from_iter(self.cluster.partitions.keys().copied()) {
            self.recount(partition, None, end);
        }
    }

    /// Given an `end`, it also judges the records before that, from `start` or else from the first unread one.
    fn recount(&mut self, partition: PartitionId, start: Option<Offset>, end: Option<Offset>) {
        for (_, group) in self.consumers.groups.iter_mut() {
            let Some(progress) = group.progress.get_mut(&partition) else { continue };
            if let Some(end) = end {
                progress.touch(start.unwrap_or(progress.frontier)..end);
            }
            if progress.unchecked.is_some() {
                group.recount(partition, self.cluster.log(partition), (&self.transactions.outputs, &self.producers));
            }
        }
    }
}
