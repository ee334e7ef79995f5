//! A producer's batch, before and after it is first sent (Kafka: `ProducerBatch`).

use crate::bytes::{HEADER_BYTES, Record, RecordBatch, sequence_after, varint::varint_len};
use crate::ids::{LeaderEpoch, Offset, ProducerIdAndEpoch, RecordId, Tick};
use crate::rules::linger::write_limit;
use crate::state::StoredBatch;
use rpds::VectorSync;
use std::sync::Arc;

/// `DefaultRecord.MAX_RECORD_OVERHEAD`.
const MAX_RECORD_OVERHEAD: usize = 21;

fn clamp(bytes: usize) -> u32 {
    u32::try_from(bytes).unwrap_or(u32::MAX)
}

/// An upper bound for a batch with just this record (`AbstractRecords.estimateSizeInBytesUpperBound`).
pub(crate) fn max_batch_bytes(key_len: Option<usize>, value_len: Option<usize>) -> u32 {
    let field = |len: Option<usize>| len.map_or(1, |len| varint_len(i32::try_from(len).unwrap_or(i32::MAX)) + len);
    let header_count = 1;
    clamp(HEADER_BYTES + MAX_RECORD_OVERHEAD + field(key_len) + field(value_len) + header_count)
}

fn max_bytes_of(record: &Record) -> u32 {
    max_batch_bytes(record.key.as_deref().map(<[u8]>::len), record.value.as_deref().map(<[u8]>::len))
}

/// A batch that hasn't been sent. It is never empty.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ProducerBatch {
    pub records: VectorSync<(RecordId, Record)>,
    pub created: Tick,
    pub size_bytes: u32,
    /// What it takes from `buffer.memory`, however little it holds.
    pub buffer_bytes: u32,
}

impl ProducerBatch {
    pub(super) fn new(id: RecordId, first: Record, batch_size_bytes: u32, created: Tick) -> Self {
        let mut batch = ProducerBatch {
            records: VectorSync::new_sync(),
            created,
            size_bytes: clamp(HEADER_BYTES),
            buffer_bytes: write_limit(batch_size_bytes, max_bytes_of(&first)),
        };
        batch.append(id, first);
        batch
    }

    fn next_offset(&self) -> Offset {
        Offset(clamp(self.records.len()).into())
    }

    fn size_with(&self, record: &Record) -> u32 {
        let record = Record { offset: self.next_offset(), ..record.clone() };
        let base_timestamp_ms = self.records.first().map_or(record.timestamp_ms, |(_, first)| first.timestamp_ms);
        self.size_bytes.saturating_add(clamp(record.encoded_len_in_batch(Offset::ZERO, base_timestamp_ms)))
    }

    pub(crate) fn has_room_for(&self, record: &Record) -> bool {
        self.size_with(record) <= self.buffer_bytes
    }

    pub(crate) fn is_full(&self) -> bool {
        self.size_bytes >= self.buffer_bytes
    }

    pub(super) fn append(&mut self, id: RecordId, record: Record) {
        self.size_bytes = self.size_with(&record);
        self.records.push_back_mut((id, Record { offset: self.next_offset(), ..record }));
    }

    pub(crate) fn record_ids(&self) -> impl Iterator<Item = RecordId> {
        self.records.iter().map(|(id, _)| *id)
    }

    pub(super) fn build(&self) -> StoredBatch {
        let mut records = Vec::with_capacity(self.records.len());
        let mut names = Vec::with_capacity(self.records.len());
        for (id, record) in &self.records {
            names.push(*id);
            records.push(record.clone());
        }
        StoredBatch { batch: RecordBatch::of_records(records), names }
    }
}

/// A batch that is in flight or waiting to be resent.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct DrainedBatch {
    pub batch: Arc<StoredBatch>,
    pub created: Tick,
    /// `None` for a part of a split batch, which is allocated outside the pool.
    pub buffer_bytes: Option<u32>,
    pub failed_attempts: u32,
    pub backoff_until: Tick,
    /// The leader epoch that the producer knew at the last failure.
    pub failed_in: LeaderEpoch,
    /// It was renumbered after it was last sent, so the response is about its old sequence.
    pub is_renumbered: bool,
}

/// A batch that will be retried.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Again {
    pub batch: Arc<StoredBatch>,
    /// Failed attempts so far.
    pub attempts: u32,
    pub not_before: Tick,
    /// The leader epoch that the producer knew when it failed.
    pub tried: LeaderEpoch,
}

/// A retry skips its backoff if the leader has changed (KIP-951).
pub(crate) fn retry_at(backoff_until: Tick, failed_in: LeaderEpoch, current: LeaderEpoch) -> Tick {
    if current > failed_in { Tick::ZERO } else { backoff_until }
}

impl DrainedBatch {
    pub(super) fn new(batch: Arc<StoredBatch>, created: Tick, buffer_bytes: Option<u32>) -> Self {
        let (backoff_until, failed_in) = (Tick::ZERO, LeaderEpoch(-1));
        DrainedBatch {
            batch,
            created,
            buffer_bytes,
            failed_attempts: 0,
            backoff_until,
            failed_in,
            is_renumbered: false,
        }
    }

    pub(crate) fn sequence(&self) -> i32 {
        self.batch.batch.base_sequence
    }

    pub(super) fn renumber(&mut self, identity: ProducerIdAndEpoch, sequence: i32) {
        self.batch = Arc::new(self.batch.numbered(identity, sequence));
        self.is_renumbered = true;
    }

    /// Splits it to `batch.size` the first time, and in half after that (`RecordAccumulator.splitAndReenqueue`).
    pub(crate) fn split(&self, batch_size_bytes: u32) -> Vec<Arc<StoredBatch>> {
        let StoredBatch { batch: whole, names } = &*self.batch;
        let target_bytes = match self.buffer_bytes {
            Some(_) => batch_size_bytes,
            None => whole.records.iter().map(max_bytes_of).fold(clamp(whole.encoded_len() / 2), u32::max),
        };
        let mut parts: Vec<ProducerBatch> = Vec::new();
        for (id, record) in names.iter().zip(&whole.records) {
            match parts.last_mut().filter(|last| last.has_room_for(record)) {
                Some(last) => last.append(*id, record.clone()),
                None => parts.push(ProducerBatch::new(*id, record.clone(), target_bytes, self.created)),
            }
        }
        let mut sequence = whole.base_sequence;
        let build = |part: &ProducerBatch| {
            let mut part = part.build().numbered(self.batch.identity(), sequence);
            part.batch.attributes = whole.attributes;
            if sequence >= 0 {
                sequence = sequence_after(part.batch.last_sequence(), 1);
            }
            Arc::new(part)
        };
        parts.iter().map(build).collect()
    }
}

impl StoredBatch {
    pub(crate) fn identity(&self) -> ProducerIdAndEpoch {
        ProducerIdAndEpoch { id: self.batch.producer_id, epoch: self.batch.producer_epoch }
    }

    pub fn numbered(&self, producer: ProducerIdAndEpoch, first: i32) -> StoredBatch {
        let mut numbered = self.clone();
        (numbered.batch.producer_id, numbered.batch.producer_epoch) = (producer.id, producer.epoch);
        numbered.batch.base_sequence = first;
        numbered
    }
}
