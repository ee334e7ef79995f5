//! One partition's batches, and the brokers that have each of them.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::{Acknowledgement, Losses, Writer};
use crate::bytes::RecordBatch;
use crate::command::Acks;
use crate::ids::{BrokerId, BrokerSet, LeaderEpoch, Offset, PartitionId, RecordId, Tick};
use crate::summary::Cause;
use crate::summary::cluster::Cluster;
use crate::summary::finding::{Reason, Stamp};
use crate::summary::log::Removal;
use crate::world::StoredBatch;

/// A batch's last offset and epoch, neither of which compaction changes.
type BatchId = (Offset, LeaderEpoch);

fn id_of(batch: &StoredBatch) -> BatchId {
    (batch.last_offset(), batch.leader_epoch())
}

fn first_id_at(offset: Offset) -> BatchId {
    (offset, LeaderEpoch(i32::MIN))
}

#[derive(Debug)]
pub(super) struct Written {
    /// Without the records that were cleaned up.
    batch: Arc<StoredBatch>,
    first_record: Option<RecordId>,
    at: Stamp,
    writer: Option<Writer>,
    is_acknowledged: bool,
    holders: BrokerSet,
    removals: Vec<(BrokerId, (Removal, Stamp))>,
}

impl Written {
    pub(super) fn new(batch: &Arc<StoredBatch>, leader: BrokerId, at: Stamp, writer: Option<Writer>) -> Self {
        Written {
            batch: Arc::clone(batch),
            first_record: batch.names.first().copied(),
            at,
            writer,
            is_acknowledged: false,
            holders: BrokerSet::EMPTY.with(leader),
            removals: Vec::new(),
        }
    }

    fn acknowledged_records(&self) -> usize {
        if self.is_acknowledged { self.batch.names.len() } else { 0 }
    }

    fn is_retried_by(&self, sent: &RecordBatch) -> bool {
        let sequence = |it: &RecordBatch| (it.producer_id, it.producer_epoch, it.base_sequence, it.last_offset_delta);
        sent.producer_id.0 >= 0 && sequence(sent) == sequence(&self.batch.batch)
    }

    fn why_missing(&self, partition: PartitionId, leader: BrokerId, cluster: &Cluster) -> Reason {
        let removal = self.removals.iter().find(|(broker, _)| *broker == leader).map(|(_, removal)| *removal);
        // If its connection had closed by the append, only an idempotent retry can get it acknowledged.
        let acks = self.writer.as_ref().map_or(Acks::All, |writer| writer.acks);
        cluster.why_leader_lacks(partition, removal, acks).unwrap_or(Cause::Unexplained.at(self.at))
    }

    fn report(&self, partition: PartitionId, reason: Reason, losses: &mut Losses) {
        if let Some(writer) = self.writer.as_ref().filter(|_| self.is_acknowledged) {
            losses.add(partition, writer, reason, self.batch.batch.records.iter().map(|it| (it.offset, Some(it))));
        }
    }
}

#[derive(Debug)]
pub(super) struct Batches {
    partition: PartitionId,
    pub written: BTreeMap<BatchId, Written>,
    /// Those of `written` that the latest leader lacks.
    missing: BTreeMap<BatchId, Reason>,
    /// A cluster's first leaders start without an event.
    pub leader: Option<(LeaderEpoch, BrokerId)>,
    /// A crash event doesn't say how much of each log survived. The replica's next event does.
    power_losses: BTreeMap<BrokerId, Stamp>,
    /// A batch before this offset may have been deleted or compacted away.
    pub cleaned_to: Offset,
    /// Includes the records that have settled.
    pub lost: usize,
}

impl Batches {
    pub(super) fn new(partition: PartitionId) -> Self {
        let (written, missing, power_losses) = Default::default();
        Batches { partition, written, missing, leader: None, power_losses, cleaned_to: Offset::ZERO, lost: 0 }
    }

    pub(super) fn append(&mut self, written: Written, cluster: &Cluster) {
        let id = id_of(&written.batch);
        // A deposed leader's batch is missing from the start.
        if let Some((_, leader)) = self.leader.filter(|(epoch, _)| id.1 < *epoch) {
            self.missing.insert(id, written.why_missing(self.partition, leader, cluster));
        }
        self.written.insert(id, written);
    }

    pub(super) fn copy(&mut self, follower: BrokerId, batch: &StoredBatch) {
        self.recover(follower, batch.base_offset());
        if let Some(written) = self.written.get_mut(&id_of(batch)) {
            written.holders.insert(follower);
            written.removals.retain(|(broker, _)| *broker != follower);
        }
    }

    /// A follower starts again at `end`, and can serve the leader's earlier batches from the remote store.
    pub(super) fn adopt(&mut self, follower: BrokerId, leader: BrokerId, end: Offset) {
        self.power_losses.remove(&follower);
        for (_, written) in self.written.range_mut(..first_id_at(end)).filter(|(_, it)| it.holders.contains(leader)) {
            written.holders.insert(follower);
            written.removals.retain(|(broker, _)| *broker != follower);
        }
    }

    /// Whether this is the batch's first acknowledgement. `None` if there is no such batch.
    pub(super) fn acknowledge(&mut self, ack: &Acknowledgement<'_>) -> Option<bool> {
        let candidates = self.written.range_mut(first_id_at(ack.offsets.end.plus(-1))..first_id_at(ack.offsets.end));
        let (id, written) = candidates.rev().find(|(_, it)| {
            it.first_record == Some(ack.first_record) || ack.sent.is_some_and(|sent| it.is_retried_by(sent))
        })?;
        let is_first = !std::mem::replace(&mut written.is_acknowledged, true);
        written.writer.get_or_insert_with(|| ack.writer.clone());
        if is_first && self.missing.contains_key(id) {
            self.lost += written.acknowledged_records();
        }
        Some(is_first)
    }

    pub(super) fn elect(&mut self, leader: BrokerId, epoch: LeaderEpoch, cluster: &Cluster) {
        self.leader = Some((epoch, leader));
        for (id, written) in &self.written {
            if written.holders.contains(leader) {
                self.lost -= self.missing.remove(id).map_or(0, |_| written.acknowledged_records());
            } else if !self.missing.contains_key(id) {
                self.missing.insert(*id, written.why_missing(self.partition, leader, cluster));
                self.lost += written.acknowledged_records();
            }
        }
    }

    pub(super) fn lose_power(&mut self, broker: BrokerId, at: Stamp) {
        self.power_losses.entry(broker).or_insert(at);
    }

    /// Applies a pending power loss, now that the log is known to end here.
    pub(super) fn recover(&mut self, broker: BrokerId, end: Offset) {
        if let Some(at) = self.power_losses.remove(&broker) {
            self.truncate(broker, end, (Removal::PowerLoss, at));
        }
    }

    pub(super) fn truncate(&mut self, broker: BrokerId, end: Offset, removal: (Removal, Stamp)) {
        for (_, written) in self.written.range_mut(first_id_at(end)..).filter(|(_, it)| it.holders.contains(broker)) {
            written.holders.remove(broker);
            written.removals.push((broker, removal));
        }
    }

    /// Forgets records before `end` that a broker has deleted or compacted, because they can no longer be lost.
    pub(super) fn clean_up(&mut self, broker: BrokerId, end: Offset, is_gone: impl Fn(Offset) -> bool) {
        self.cleaned_to = self.cleaned_to.max(end);
        let held = self.written.iter_mut().filter(|(_, it)| it.holders.contains(broker));
        let mut emptied = Vec::new();
        for (id, written) in held.take_while(|(_, it)| it.batch.base_offset() < end) {
            let gone = written.batch.batch.records.iter().filter(|it| is_gone(it.offset)).count();
            match (gone == written.batch.names.len(), self.missing.contains_key(id)) {
                (true, true) => written.holders.remove(broker),
                (true, false) => emptied.push(*id),
                (false, false) if gone > 0 => {
                    let StoredBatch { batch, names } = Arc::make_mut(&mut written.batch);
                    let kept = batch.records.drain(..).zip(names.drain(..)).filter(|(it, _)| !is_gone(it.offset));
                    (batch.records, *names) = kept.unzip();
                }
                _ => {}
            }
        }
        emptied.iter().for_each(|id| _ = self.written.remove(id));
    }

    /// Moves out the missing batches that no broker has any more.
    pub(super) fn settle(&mut self, losses: &mut Losses) {
        self.missing.retain(|id, reason| {
            let Some(written) = self.written.get(id).filter(|it| it.holders.is_empty()) else { return true };
            written.report(self.partition, *reason, losses);
            self.written.remove(id);
            false
        });
    }

    pub(super) fn report(&self, losses: &mut Losses) {
        self.missing.iter().for_each(|(id, reason)| self.written[id].report(self.partition, *reason, losses));
    }

    pub(super) fn origin(&self, offset: Offset) -> Option<(Tick, Option<&Writer>)> {
        let (_, written) = self.written.range(first_id_at(offset)..).find(|(id, _)| !self.missing.contains_key(id))?;
        Some((written.at.tick, written.writer.as_ref()))
    }
}
