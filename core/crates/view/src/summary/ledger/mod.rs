//! Which acknowledged records are lost, at a cost per batch instead of per record.
//!
//! It follows only logs and acknowledgements, so it suits real clients, whose state is unknown and whose traffic is
//! heavy. Causes come from the same [`Cluster`] as a [`Summarizer`](super::Summarizer)'s.

mod batches;
mod losses;

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;
use std::sync::Arc;

use kafka_lab_sim::features::{FeatureEvent, TierEvent};

use self::batches::{Batches, Written};
use self::losses::Losses;
pub use self::losses::{Loss, RecordExcerpt};
use super::cluster::Cluster;
use super::finding::Stamp;
use super::log::Removal;
use super::{Cause, partition_of};
use crate::bytes::RecordBatch;
use crate::command::Acks;
use crate::event::{ClusterEvent, Event, EventKind};
use crate::ids::{BrokerId, Endpoint, Offset, PartitionId, ProducerIndex, RecordId, Tick};
use crate::world::World;

/// How many retries that a leader has recognised can await their acknowledgement.
const DUPLICATES_MAX: usize = 1_024;

/// Who sent a batch.
#[derive(Clone, Debug)]
pub(crate) struct Writer {
    /// Reused once the client has gone.
    pub handle: ProducerIndex,
    pub name: Arc<str>,
    pub acks: Acks,
}

/// A successful answer for one batch, which has reached its producer.
#[derive(Debug)]
pub(crate) struct Acknowledgement<'a> {
    pub writer: Writer,
    pub partition: PartitionId,
    pub offsets: Range<Offset>,
    pub first_record: RecordId,
    /// What an external client sent. Its records get new ids with each retry.
    pub sent: Option<&'a RecordBatch>,
}

#[derive(Debug, Default)]
pub(crate) struct Ledger {
    /// Never sees a batch, so its logs stay empty.
    cluster: Cluster,
    partitions: BTreeMap<PartitionId, Batches>,
    /// Those that no election can undo.
    settled: Losses,
    lost_in_deleted_topics: usize,
    duplicates: VecDeque<(RecordId, Stamp)>,
    pub acknowledged: usize,
}

impl Ledger {
    pub(crate) fn push(&mut self, event: &Event, writer_of: impl Fn(RecordId) -> Option<Writer>) {
        let (id, at) = (partition_of(event), Stamp::from(event));
        let has_batch = matches!(event.kind, EventKind::BatchAppended { .. } | EventKind::BatchCopied { .. });
        let has_new_leader = !has_batch && self.cluster.push(event).is_some();
        match event.kind {
            EventKind::Crashed { at: Endpoint::Broker(broker), lost_power: true, .. } => {
                self.partitions.values_mut().for_each(|it| it.lose_power(broker, at));
            }
            EventKind::DiskWiped { broker } | EventKind::Cluster(ClusterEvent::BrokerRemoved { broker, .. }) => {
                for batches in self.partitions.values_mut() {
                    batches.truncate(broker, Offset::ZERO, (Removal::Erased, at));
                    batches.settle(&mut self.settled);
                }
            }
            EventKind::Cluster(ClusterEvent::TopicDeleted { topic, .. }) => {
                for (_, batches) in self.partitions.extract_if(.., |id, _| id.topic == topic) {
                    batches.report(&mut self.settled);
                    self.lost_in_deleted_topics += batches.lost;
                }
            }
            _ if id.topic.is_internal() || self.cluster.is_in_deleted_log(event) => {}
            EventKind::DuplicateFound { ref records, .. } => {
                self.duplicates.truncate(DUPLICATES_MAX);
                records.iter().take(1).for_each(|first| self.duplicates.push_front((*first, at)));
            }
            EventKind::BatchAppended { broker, ref batch } if !batch.batch.attributes.is_control() => {
                let written = Written::new(batch, broker, at, batch.names.first().copied().and_then(writer_of));
                self.partitions.entry(id).or_insert_with(|| Batches::new(id)).append(written, &self.cluster);
            }
            EventKind::BecameLeader { broker, ref leading } => {
                let batches = self.partitions.entry(id).or_insert_with(|| Batches::new(id));
                batches.recover(broker, leading.epoch_start);
                if has_new_leader {
                    batches.elect(broker, leading.epoch, &self.cluster);
                }
                batches.settle(&mut self.settled);
            }
            EventKind::BatchCopied { broker, ref batch } if let Some(batches) = self.partitions.get_mut(&id) => {
                batches.copy(broker, batch);
            }
            _ if let Some(&FeatureEvent::Tier(TierEvent::ReplicaRebuilt { broker, leader, to, .. })) =
                event.kind.feature() =>
            {
                self.partitions.get_mut(&id).into_iter().for_each(|batches| batches.adopt(broker, leader, to));
            }
            _ => self.push_removal(event),
        }
    }

    fn push_removal(&mut self, event: &Event) {
        let Some(batches) = self.partitions.get_mut(&partition_of(event)) else { return };
        match event.kind {
            EventKind::LogTruncated { broker, from, to, .. } => {
                batches.recover(broker, from);
                batches.truncate(broker, to, (Removal::Truncated, event.into()));
            }
            EventKind::ReplicaDeleted { broker } => {
                batches.truncate(broker, Offset::ZERO, (Removal::Erased, event.into()));
            }
            EventKind::LogStartMoved { broker, to, .. } | EventKind::SegmentsDeleted { broker, to, .. } => {
                batches.clean_up(broker, to, |offset| offset < to);
            }
            EventKind::LogCleaned { broker, ref cleaned } => {
                let mut gone: Vec<_> = cleaned.gone.iter().map(|it| it.offset).collect();
                gone.sort_unstable();
                let Some(last) = gone.last() else { return };
                batches.clean_up(broker, last.plus(1), |offset| gone.binary_search(&offset).is_ok());
            }
            _ => return,
        }
        batches.settle(&mut self.settled);
    }

    /// Returns how many records it covers, or 0 if they have been acknowledged before.
    pub(crate) fn acknowledge(&mut self, event: &Event, ack: &Acknowledgement<'_>) -> usize {
        let count = usize::try_from(ack.offsets.end.0 - ack.offsets.start.0).unwrap_or(0);
        if let Some(batches) = self.partitions.get_mut(&ack.partition) {
            match batches.acknowledge(ack) {
                Some(false) => return 0,
                None if ack.offsets.end > batches.cleaned_to => {
                    // No broker has it: it was truncated while the answer was on its way, or never written.
                    let mistaken = self.duplicates.iter().find(|(id, _)| *id == ack.first_record);
                    let reason = mistaken
                        .map(|(_, at)| Cause::MistakenForDuplicate.at(*at))
                        .or_else(|| self.cluster.why_leader_lacks(ack.partition, None, ack.writer.acks));
                    let offsets = (0..count).map(|index| (index, ack.offsets.start.plus(index as i64)));
                    let records = offsets.map(|(index, at)| (at, ack.sent.and_then(|it| it.records.get(index))));
                    self.settled.add(
                        ack.partition,
                        &ack.writer,
                        reason.unwrap_or(Cause::Unexplained.at(event)),
                        records,
                    );
                    batches.lost += count;
                }
                _ => {}
            }
        }
        self.acknowledged += count;
        count
    }

    pub(crate) fn lost(&self) -> usize {
        self.lost_in_deleted_topics + self.partitions.values().map(|it| it.lost).sum::<usize>()
    }

    /// Oldest first.
    pub(crate) fn losses(&self, world: &World) -> Vec<Loss> {
        let mut losses = self.settled.clone();
        self.partitions.values().for_each(|batches| batches.report(&mut losses));
        for loss in losses.by_cause.iter_mut() {
            loss.finding.cause = loss.finding.cause.or_custom_rule(world);
        }
        losses.by_cause.sort_by_key(|loss| loss.finding.event);
        losses.by_cause
    }

    pub(crate) fn latest_leader(&self, partition: PartitionId) -> Option<BrokerId> {
        Some(self.partitions.get(&partition)?.leader?.1)
    }

    pub(crate) fn lost_in(&self, partition: PartitionId) -> usize {
        self.partitions.get(&partition).map_or(0, |it| it.lost)
    }

    /// When and by whom the leader's first batch at or after this offset was written.
    pub(crate) fn origin(&self, partition: PartitionId, offset: Offset) -> Option<(Tick, Option<&Writer>)> {
        self.partitions.get(&partition)?.origin(offset)
    }

    #[cfg(test)]
    pub(crate) fn batch_count(&self) -> usize {
        self.partitions.values().map(|it| it.written.len()).sum()
    }
}
