//! The account of a served cluster, at a cost per batch instead of per record.
//!
//! It adds real clients' acknowledgements to the same [`Cluster`] logs that a [`Summarizer`](super::Summarizer) reads.
//! What those clients do with the records that they fetch is unknown.

mod losses;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::Range;
use std::sync::Arc;

use self::losses::Losses;
pub use self::losses::{Loss, RecordExcerpt};
use super::cluster::Cluster;
use super::finding::{Reason, Stamp};
use super::log::{EntryId, Granularity, Log, LogChange, OFFSET_MAX, batch_id, ids};
use super::{Cause, partition_of};
use crate::bytes::RecordBatch;
use crate::command::Acks;
use crate::event::{BrokerEvent, ControllerEvent, Event, EventKind, LogEvent, ReplicaEvent};
use crate::ids::{BrokerId, Offset, PartitionId, ProducerIndex, RecordId, Tick};
use crate::world::{StoredBatch, World};

/// How many retries that a leader has recognised can await their acknowledgement.
const DUPLICATES_MAX: usize = 1_024;

/// Who sent a batch.
#[derive(Clone, Debug)]
pub struct Writer {
    /// Reused once the client has gone.
    pub handle: ProducerIndex,
    pub name: Arc<str>,
    pub acks: Acks,
}

/// A successful answer for one batch, which has reached its producer.
#[derive(Debug)]
pub struct Acknowledgement<'a> {
    pub writer: Writer,
    pub partition: PartitionId,
    pub offsets: Range<Offset>,
    pub first_record: RecordId,
    /// What an external client sent. Its records get new ids with each retry.
    pub sent: Option<&'a RecordBatch>,
}

#[derive(Debug)]
struct Written {
    /// Without the records that were cleaned up.
    batch: Arc<StoredBatch>,
    first_record: Option<RecordId>,
    at: Stamp,
    writer: Option<Writer>,
    is_acknowledged: bool,
}

impl Written {
    fn acknowledged_records(&self) -> usize {
        if self.is_acknowledged { self.batch.names.len() } else { 0 }
    }

    fn is_answered_by(&self, ack: &Acknowledgement<'_>) -> bool {
        let sequence = |it: &RecordBatch| (it.producer_id, it.producer_epoch, it.base_sequence, it.last_offset_delta);
        let is_retry = |sent: &RecordBatch| sent.producer_id.0 >= 0 && sequence(sent) == sequence(&self.batch.batch);
        self.first_record == Some(ack.first_record) || ack.sent.is_some_and(is_retry)
    }

    fn report(&self, partition: PartitionId, reason: Reason, losses: &mut Losses) {
        if let Some(writer) = self.writer.as_ref().filter(|_| self.is_acknowledged) {
            losses.add(partition, writer, reason, self.batch.batch.records.iter().map(|it| (it.offset, Some(it))));
        }
    }
}

/// One partition's batches.
#[derive(Debug, Default)]
struct Batches {
    written: BTreeMap<EntryId, Written>,
    /// Those of `written` that the latest leader lacks.
    missing: BTreeMap<EntryId, Reason>,
    /// A batch before this offset may have been deleted or compacted away.
    cleaned_to: Offset,
    /// Includes the records that have settled.
    lost: usize,
}

impl Batches {
    fn follow(&mut self, partition: PartitionId, change: &LogChange, cluster: &Cluster) {
        for id in change.added.iter().filter(|id| self.missing.remove(id).is_some()) {
            self.lost -= self.written[id].acknowledged_records();
        }
        for (id, written) in change.lost.iter().filter_map(|id| self.written.get_key_value(id)) {
            // If its connection had closed by the append, only an idempotent retry can get it acknowledged.
            let acks = written.writer.as_ref().map_or(Acks::All, |writer| writer.acks);
            let reason = cluster.why_missing(partition, *id, acks).unwrap_or(Cause::Unexplained.at(written.at));
            self.missing.insert(*id, reason);
            self.lost += written.acknowledged_records();
        }
    }

    /// Forgets records before `end` that a broker has deleted or compacted, because they can no longer be lost.
    fn clean_up(&mut self, log: &mut Log, broker: BrokerId, end: Offset, is_gone: impl Fn(Offset) -> bool) {
        self.cleaned_to = self.cleaned_to.max(end);
        let (entries, mut emptied) = (log.replica(broker).entries.clone(), Vec::new());
        let held = self.written.iter_mut().filter(|(id, _)| entries.contains_key(id) && !self.missing.contains_key(id));
        for (id, written) in held.take_while(|(_, it)| it.batch.base_offset() < end) {
            let gone = written.batch.batch.records.iter().filter(|it| is_gone(it.offset)).count();
            if gone == written.batch.names.len() {
                emptied.push(*id);
            } else if gone > 0 {
                let StoredBatch { batch, names } = Arc::make_mut(&mut written.batch);
                let kept = batch.records.drain(..).zip(names.drain(..)).filter(|(it, _)| !is_gone(it.offset));
                (batch.records, *names) = kept.unzip();
            }
        }
        for id in emptied {
            self.written.remove(&id);
            log.entries.remove_mut(&id);
            log.replicas.iter_mut().for_each(|(_, replica)| _ = replica.entries.remove_mut(&id));
        }
    }

    /// Moves out the missing batches that no broker has any more.
    fn settle(&mut self, partition: PartitionId, log: &Log, losses: &mut Losses) {
        for (id, reason) in self.missing.extract_if(.., |id, _| !log.is_held(id)) {
            self.written.remove(&id).inspect(|written| written.report(partition, reason, losses));
        }
    }

    fn report(&self, partition: PartitionId, losses: &mut Losses) {
        self.missing.iter().for_each(|(id, reason)| self.written[id].report(partition, *reason, losses));
    }
}

#[derive(Debug, Default)]
pub struct Ledger {
    cluster: Cluster,
    partitions: BTreeMap<PartitionId, Batches>,
    /// Those that no election can undo.
    settled: Losses,
    lost_in_deleted_topics: usize,
    duplicates: VecDeque<(RecordId, Stamp)>,
    pub acknowledged: usize,
}

impl Ledger {
    pub fn new() -> Self {
        let mut ledger = Ledger::default();
        ledger.cluster.granularity = Granularity::Batch;
        ledger
    }

    pub fn push(&mut self, event: &Event, writer_of: impl Fn(RecordId) -> Option<Writer>) {
        let (id, at) = (partition_of(event), Stamp::from(event));
        self.forget_removed(event);
        let mut change = self.cluster.push(event);
        match event.kind {
            EventKind::Broker(BrokerEvent::DiskWiped { .. } | BrokerEvent::BrokerRemoved { .. }) => {
                self.partitions
                    .iter_mut()
                    .for_each(|(id, it)| it.settle(*id, self.cluster.log(*id), &mut self.settled));
            }
            _ if id.topic.is_internal() || self.cluster.is_in_deleted_log(event) => {}
            EventKind::Log(LogEvent::DuplicateFound { ref records, .. }) => {
                self.duplicates.truncate(DUPLICATES_MAX);
                records.iter().take(1).for_each(|first| self.duplicates.push_front((*first, at)));
            }
            EventKind::Log(LogEvent::BatchAppended { ref batch, .. }) if !batch.batch.attributes.is_control() => {
                let (first_record, batches) = (batch.names.first().copied(), self.partitions.entry(id).or_default());
                let writer = first_record.and_then(writer_of);
                let written = Written { batch: Arc::clone(batch), first_record, at, writer, is_acknowledged: false };
                batches.written.insert(batch_id(batch), written);
                // A deposed leader's batch is missing from the start.
                let change =
                    change.get_or_insert_with(|| LogChange { lost: vec![batch_id(batch)], ..LogChange::default() });
                batches.follow(id, change, &self.cluster);
            }
            EventKind::Replica(ReplicaEvent::BecameLeader { .. })
            | EventKind::Log(
                LogEvent::LogTruncated { .. }
                | LogEvent::ReplicaDeleted { .. }
                | LogEvent::LogStartMoved { .. }
                | LogEvent::SegmentsDeleted { .. },
            ) => {
                let batches = self.partitions.entry(id).or_default();
                change.inspect(|change| batches.follow(id, change, &self.cluster));
                batches.settle(id, self.cluster.log(id), &mut self.settled);
            }
            _ => {}
        }
    }

    /// Drops what retention, compaction or a topic's deletion removes, before the logs keep a note of it.
    fn forget_removed(&mut self, event: &Event) {
        if let EventKind::Controller(ControllerEvent::TopicDeleted { topic, .. }) = event.kind {
            for (id, batches) in self.partitions.extract_if(.., |id, _| id.topic == topic) {
                batches.report(id, &mut self.settled);
                self.lost_in_deleted_topics += batches.lost;
                self.cluster.partitions.remove(&id);
            }
        }
        let (id, is_deleted) = (partition_of(event), self.cluster.is_in_deleted_log(event));
        let mut clean_up = |broker, end, is_gone: &dyn Fn(Offset) -> bool| {
            let both = self.partitions.get_mut(&id).zip(self.cluster.partitions.get_mut(&id)).filter(|_| !is_deleted);
            both.into_iter()
                .for_each(|(batches, partition)| batches.clean_up(&mut partition.log, broker, end, is_gone));
        };
        match event.kind {
            EventKind::Log(
                LogEvent::LogStartMoved { broker, to, .. } | LogEvent::SegmentsDeleted { broker, to, .. },
            ) => {
                clean_up(broker, to, &|offset| offset < to);
            }
            EventKind::Log(LogEvent::LogCleaned { broker, ref cleaned }) => {
                let gone: BTreeSet<_> = cleaned.gone.iter().map(|it| it.offset).collect();
                gone.last().inspect(|last| clean_up(broker, last.plus(1), &|offset| gone.contains(&offset)));
            }
            _ => {}
        }
    }

    /// Returns how many records it covers, or 0 if they have been acknowledged before.
    pub fn acknowledge(&mut self, event: &Event, ack: &Acknowledgement<'_>) -> usize {
        let count = usize::try_from(ack.offsets.end.0 - ack.offsets.start.0).unwrap_or(0);
        if let Some(batches) = self.partitions.get_mut(&ack.partition) {
            let candidates = batches.written.range_mut(ids(ack.offsets.end.plus(-1)..ack.offsets.end));
            match candidates.rev().find(|(_, it)| it.is_answered_by(ack)) {
                Some((_, written)) if written.is_acknowledged => return 0,
                Some((id, written)) => {
                    written.is_acknowledged = true;
                    written.writer.get_or_insert_with(|| ack.writer.clone());
                    batches.lost += if batches.missing.contains_key(id) { written.acknowledged_records() } else { 0 };
                }
                None if ack.offsets.end > batches.cleaned_to => {
                    // No broker has it: it was truncated while the answer was on its way, or never written.
                    let mistaken = self.duplicates.iter().find(|(id, _)| *id == ack.first_record);
                    let entry = (ack.offsets.start, ack.first_record);
                    let reason = mistaken
                        .map(|(_, at)| Cause::MistakenForDuplicate.at(*at))
                        .or_else(|| self.cluster.why_missing(ack.partition, entry, ack.writer.acks))
                        .unwrap_or(Cause::Unexplained.at(event));
                    let offsets = (0..count).map(|index| (index, ack.offsets.start.plus(index as i64)));
                    let records = offsets.map(|(index, at)| (at, ack.sent.and_then(|it| it.records.get(index))));
                    self.settled.add(ack.partition, &ack.writer, reason, records);
                    batches.lost += count;
                }
                None => {}
            }
        }
        self.acknowledged += count;
        count
    }

    pub fn lost(&self) -> usize {
        self.lost_in_deleted_topics + self.partitions.values().map(|it| it.lost).sum::<usize>()
    }

    /// Oldest first.
    pub fn losses(&self, world: &World) -> Vec<Loss> {
        let mut losses = self.settled.clone();
        self.partitions.iter().for_each(|(id, batches)| batches.report(*id, &mut losses));
        for loss in losses.by_cause.iter_mut() {
            loss.finding.cause = loss.finding.cause.or_custom_rule(world);
        }
        losses.by_cause.sort_by_key(|loss| loss.finding.event);
        losses.by_cause
    }

    pub fn latest_leader(&self, partition: PartitionId) -> Option<BrokerId> {
        Some(self.cluster.log(partition).leader?.1)
    }

    pub fn lost_in(&self, partition: PartitionId) -> usize {
        self.partitions.get(&partition).map_or(0, |it| it.lost)
    }

    /// When and by whom the leader's first batch at or after this offset was written.
    pub fn origin(&self, partition: PartitionId, offset: Offset) -> Option<(Tick, Option<&Writer>)> {
        let (id, _) = self.cluster.log(partition).entries.range(ids(offset..OFFSET_MAX)).next()?;
        let written = self.partitions.get(&partition)?.written.get(id)?;
        Some((written.at.tick, written.writer.as_ref()))
    }

    /// How many batches it still holds.
    pub fn batch_count(&self) -> usize {
        self.partitions.iter().map(|(id, it)| it.written.len().max(self.cluster.log(*id).entries.size())).sum()
    }
}
