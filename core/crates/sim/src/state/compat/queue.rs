//! A read-only copy of a producer's batches for one partition.

use crate::bytes::Record;
use crate::command::ProducerSettings;
use crate::ids::{MessageId, PartitionId, RecordId, Tick};
use crate::rules::producer_sequences::Sequences;
use crate::state::producer::UnsentBatches;
use crate::state::{Again, DrainedBatch, LeaderKnown, PendingSend, Producer, StoredBatch};
use litemap::LiteMap;
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::sync::{Arc, OnceLock};

/// What a producer has for one partition.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Queue {
    pub settings: ProducerSettings,
    /// The records that have never been sent, oldest first.
    pub open: UnsentRecords,
    pub flushing: bool,
    /// The batches in flight, by request.
    pub asked: LiteMap<MessageId, Sent>,
    /// The batches that will be retried, in order.
    pub again: Vec<Again>,
    pub leader: LeaderKnown,
    pub sequences: Sequences,
}

/// A batch in flight.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sent {
    /// When its request times out.
    pub give_up: Tick,
    pub batch: Arc<StoredBatch>,
    /// Failed attempts before this one.
    pub attempts: u32,
}

impl Producer {
    pub(crate) fn copy_queue(&self, partition: PartitionId, leader: LeaderKnown) -> Queue {
        let mut queue = Queue::new(self.settings, leader);
        queue.sequences = self.accumulator.sequences(partition);
        let Some(deque) = self.accumulator.deque(partition) else { return queue };
        (queue.open.batches, queue.flushing) = (Some(Arc::new(deque.unsent.clone())), deque.unsent.is_flushing);
        for (request, sent) in &deque.in_flight {
            let give_up = self.accumulator.in_flight.get(*request).map_or(Tick::ZERO, |request| request.timeout_at);
            queue
                .asked
                .insert(*request, Sent { give_up, batch: Arc::clone(&sent.batch), attempts: sent.failed_attempts });
        }
        let copy = |retry: &DrainedBatch| Again {
            batch: Arc::clone(&retry.batch),
            attempts: retry.failed_attempts,
            not_before: retry.backoff_until,
            tried: retry.failed_in,
        };
        queue.again = deque.retries.iter().map(copy).collect();
        queue
    }
}

impl Queue {
    /// An empty queue.
    #[must_use]
    pub fn new(settings: ProducerSettings, leader: LeaderKnown) -> Self {
        let (open, asked, again) = (UnsentRecords::default(), LiteMap::new(), Vec::new());
        Queue { settings, open, flushing: false, asked, again, leader, sequences: Sequences::default() }
    }

    /// The records that are unsent, in flight or waiting for a retry.
    pub fn records(&self) -> impl Iterator<Item = RecordId> {
        let drained = self.asked.values().map(|sent| &sent.batch).chain(self.again.iter().map(|again| &again.batch));
        let unsent = self.open.batches.iter().flat_map(|batches| batches.record_ids());
        unsent.chain(drained.flat_map(|batch| batch.names.iter().copied()))
    }

    /// The unsent batches, oldest first.
    pub fn open_batches(&self) -> impl Iterator<Item = &[PendingSend]> {
        let mut rest = self.open.as_slice();
        let batches = self.open.batches.iter().flat_map(|batches| batches.iter());
        batches.filter_map(move |batch| rest.split_off(..batch.records.len()))
    }
}

/// Reads as a `Vec<PendingSend>`, which is only built on first use, so that a long queue doesn't slow down snapshots.
#[derive(Debug, Default)]
pub struct UnsentRecords {
    batches: Option<Arc<UnsentBatches>>,
    records: OnceLock<Vec<PendingSend>>,
}

impl Deref for UnsentRecords {
    type Target = Vec<PendingSend>;

    fn deref(&self) -> &Vec<PendingSend> {
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let send = |(name, record): &(RecordId, Record)| PendingSend {
            name: *name,
            key: record.key.as_deref().map(text),
            value: record.value.as_deref().map(text),
            timestamp: Tick(record.timestamp_ms),
        };
        let batches = self.batches.iter().flat_map(|batches| batches.iter());
        self.records.get_or_init(|| batches.flat_map(|batch| &batch.records).map(send).collect())
    }
}

impl<'a> IntoIterator for &'a UnsentRecords {
    type Item = &'a PendingSend;
    type IntoIter = std::slice::Iter<'a, PendingSend>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl Clone for UnsentRecords {
    fn clone(&self) -> Self {
        UnsentRecords { batches: self.batches.clone(), records: OnceLock::new() }
    }
}

impl PartialEq for UnsentRecords {
    fn eq(&self, other: &Self) -> bool {
        self.batches == other.batches
    }
}

impl Eq for UnsentRecords {}

impl Hash for UnsentRecords {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.batches.hash(state);
    }
}
