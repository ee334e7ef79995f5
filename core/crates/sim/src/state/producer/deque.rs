//! A producer's incomplete batches for one partition.

use super::batch::{DrainedBatch, ProducerBatch, retry_at};
use crate::bytes::Record;
use crate::ids::{BrokerId, LeaderEpoch, MessageId, RecordId, Tick};
use crate::rules::linger::{OpenBatch, Ready, batch_is_ready};
use crate::rules::producer_sequences::Sequences;
use litemap::LiteMap;
use rpds::QueueSync;

/// Batches that have never been sent, oldest first. Cloning takes constant time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct UnsentBatches {
    closed: QueueSync<ProducerBatch>,
    /// Invariant: `None` only if `closed` is empty.
    open: Option<ProducerBatch>,
    /// `flush()` was called, and the queue hasn't been empty since.
    pub is_flushing: bool,
}

impl UnsentBatches {
    pub(crate) fn first(&self) -> Option<&ProducerBatch> {
        self.closed.peek().or(self.open.as_ref())
    }

    pub(crate) fn last(&self) -> Option<&ProducerBatch> {
        self.open.as_ref()
    }

    pub(crate) fn len(&self) -> usize {
        self.closed.len() + usize::from(self.open.is_some())
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &ProducerBatch> {
        self.closed.iter().chain(&self.open)
    }

    pub(crate) fn record_ids(&self) -> impl Iterator<Item = RecordId> {
        self.iter().flat_map(ProducerBatch::record_ids)
    }

    /// Returns the bytes that it had to allocate.
    pub(super) fn append(&mut self, id: RecordId, record: Record, batch_size_bytes: u32, now: Tick) -> u32 {
        if let Some(open) = self.open.as_mut().filter(|open| open.has_room_for(&record)) {
            open.append(id, record);
            return 0;
        }
        if let Some(full) = self.open.take() {
            self.closed.enqueue_mut(full);
        }
        self.open.insert(ProducerBatch::new(id, record, batch_size_bytes, now)).buffer_bytes
    }

    pub(super) fn pop(&mut self) -> Option<ProducerBatch> {
        let first = self.first().cloned();
        if !self.closed.dequeue_mut() {
            (self.open, self.is_flushing) = (None, false);
        }
        first
    }

    /// Whether the oldest batch is ready, and why.
    pub(crate) fn readiness(&self, linger_ms: u32, now: Tick) -> Option<Ready> {
        let first = self.first()?;
        let batch = OpenBatch {
            size_bytes: first.size_bytes,
            is_closed: !self.closed.is_empty(),
            waited_ms: now.0 - first.created.0,
            flushing: self.is_flushing,
        };
        Some(batch_is_ready(batch, first.buffer_bytes, linger_ms))
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct BatchDeque {
    pub in_flight: LiteMap<MessageId, DrainedBatch>,
    /// These go before anything in `unsent`.
    pub retries: Vec<DrainedBatch>,
    pub unsent: UnsentBatches,
    /// From the producer's metadata; `None` while the leader is unknown or in doubt.
    pub(super) leader: Option<BrokerId>,
    pub(super) leader_epoch: LeaderEpoch,
}

impl BatchDeque {
    pub(super) fn new(leader: Option<BrokerId>, leader_epoch: LeaderEpoch) -> Self {
        BatchDeque {
            in_flight: LiteMap::new(),
            retries: Vec::new(),
            unsent: UnsentBatches::default(),
            leader,
            leader_epoch,
        }
    }

    pub(crate) fn drained(&self) -> impl Iterator<Item = &DrainedBatch> {
        self.in_flight.values().chain(&self.retries)
    }

    pub(super) fn drained_mut(&mut self) -> impl Iterator<Item = &mut DrainedBatch> {
        self.in_flight.iter_mut().map(|(_, batch)| batch).chain(&mut self.retries)
    }

    /// When its oldest batch was created, or `None` if it has none.
    pub(super) fn oldest(&self) -> Option<Tick> {
        self.drained().map(|batch| batch.created).chain(self.unsent.first().map(|batch| batch.created)).min()
    }

    /// When the next batch has lingered or backed off for long enough.
    pub(crate) fn ready_at(&self, linger_ms: u32) -> Option<Tick> {
        if let Some(retry) = self.retries.first() {
            return Some(retry_at(retry.backoff_until, retry.failed_in, self.leader_epoch));
        }
        let created = self.unsent.first()?.created;
        Some(match self.unsent.readiness(linger_ms, created)? {
            Ready::NotFor(ms) => created.plus_ms(ms),
            Ready::Full | Ready::Flushed | Ready::Lingered => created,
        })
    }

    /// Whether the next batch must wait for earlier ones (`RecordAccumulator.shouldStopDrainBatchesForPartition`).
    pub(super) fn awaits_earlier_sequence(&self, sequences: &Sequences) -> bool {
        sequences.is_idempotent()
            && match self.retries.first() {
                Some(retry) => self.in_flight.values().any(|sent| sent.sequence() < retry.sequence()),
                None => !sequences.may_send_next(!self.in_flight.is_empty()),
            }
    }

    /// Puts a batch back in sequence order, or at the front if it has no sequence.
    pub(super) fn reenqueue(&mut self, batch: DrainedBatch) {
        let index = self.retries.partition_point(|other| other.sequence() < batch.sequence());
        self.retries.insert(index, batch);
    }

    /// Removes the drained batch with these records, and returns it with its request if it was in flight.
    pub(super) fn take_drained(&mut self, records: &[RecordId]) -> Option<(DrainedBatch, Option<MessageId>)> {
        let matches = |batch: &DrainedBatch| batch.batch.names.first() == records.first();
        if let Some(index) = self.retries.iter().position(matches) {
            return Some((self.retries.remove(index), None));
        }
        let request = *self.in_flight.iter().find(|(_, batch)| matches(batch))?.0;
        Some((self.in_flight.remove(&request)?, Some(request)))
    }
}
