//! A batch in a world: Kafka's batch, and the names of the records in it.

use crate::bytes::{Bytes, Compression, HEADER_BYTES, Record, RecordBatch, compress};
use crate::ids::{LeaderEpoch, Offset, RecordId, Tick};

/// Immutable once it is in a log; shared by every replica, every snapshot and every message that carries it.
///
/// Invariant: `names.len() == batch.records.len()`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StoredBatch {
    pub batch: RecordBatch,
    /// Which record of which producer each is; not part of the bytes.
    pub names: Vec<RecordId>,
}

impl StoredBatch {
    #[must_use]
    pub fn base_offset(&self) -> Offset {
        self.batch.base_offset
    }

    #[must_use]
    pub fn last_offset(&self) -> Offset {
        self.batch.last_offset()
    }

    #[must_use]
    pub fn next_offset(&self) -> Offset {
        self.batch.next_offset()
    }

    pub(crate) fn size_bytes(&self, compressed: Option<&Bytes>) -> u64 {
        compressed.map_or_else(|| self.batch.encoded_len(), |records| HEADER_BYTES + records.len()) as u64
    }

    /// Its records, compressed as its attributes say. `None` if it has none, or the engine can't write that codec.
    pub(crate) fn compress(&self) -> Option<Bytes> {
        let compression = self.batch.attributes.compression().ok().filter(|it| *it != Compression::None)?;
        let plain = self.batch.encode();
        compress(compression, plain.get(HEADER_BYTES..).filter(|records| !records.is_empty())?).map(Bytes::from)
    }

    /// Its first and last record, which tell it from the parts that it may be split into.
    pub(crate) fn record_span(&self) -> Option<(RecordId, RecordId)> {
        self.names.first().copied().zip(self.names.last().copied())
    }

    /// Estimated from constants, so that it is the same on every machine.
    pub(crate) fn memory_bytes(&self, compressed: Option<&Bytes>) -> u64 {
        const BATCH: usize = 500;
        const RECORD: usize = 280;
        const HEADER: usize = 64;
        let len = |bytes: &Option<Bytes>| bytes.as_ref().map_or(0, Bytes::len);
        let records = self.batch.records.iter().map(|record| {
            let headers = record.headers.iter().map(|header| HEADER + header.key.len() + len(&header.value));
            RECORD + len(&record.key) + len(&record.value) + headers.sum::<usize>()
        });
        (BATCH + records.sum::<usize>() + compressed.map_or(0, Bytes::len)) as u64
    }

    /// Which record stands there.
    #[must_use]
    pub fn name_at(&self, offset: Offset) -> Option<RecordId> {
        let place = self.batch.records.iter().position(|record| record.offset == offset)?;
        self.names.get(place).copied()
    }

    #[must_use]
    pub fn leader_epoch(&self) -> LeaderEpoch {
        self.batch.partition_leader_epoch
    }
}

/// A record on its way into a batch.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PendingSend {
    pub name: RecordId,
    pub key: Option<String>,
    pub value: Option<String>,
    /// CreateTime: the tick of the `send()`, unless the application chose another.
    pub timestamp: Tick,
}

/// A record as its producer serialises it: text as UTF-8.
pub(crate) fn record(offset: Offset, send: &PendingSend) -> Record {
    let bytes = |text: &Option<String>| text.as_ref().map(|text| text.clone().into_bytes().into());
    Record {
        offset,
        timestamp_ms: send.timestamp.0,
        key: bytes(&send.key),
        value: bytes(&send.value),
        headers: Vec::new(),
        attributes: 0,
    }
}

impl StoredBatch {
    /// A batch as a producer makes it: its offsets begin at 0, the leader will give it others.
    #[must_use]
    pub fn of_sends(sends: &[PendingSend]) -> StoredBatch {
        let records = (0i64..).zip(sends).map(|(offset, send)| record(Offset(offset), send)).collect();
        let names = sends.iter().map(|send| send.name).collect();
        StoredBatch { batch: crate::bytes::RecordBatch::of_records(records), names }
    }

    /// The same records where the leader puts them.
    #[must_use]
    pub fn placed(&self, base: Offset, epoch: LeaderEpoch) -> StoredBatch {
        let mut placed = self.clone();
        let by = base.0 - self.base_offset().0;
        placed.batch.base_offset = base;
        placed.batch.partition_leader_epoch = epoch;
        for record in &mut placed.batch.records {
            record.offset = record.offset.plus(by);
        }
        placed
    }

    pub fn offsets_and_names(&self) -> impl Iterator<Item = (Offset, RecordId)> {
        self.batch.records.iter().map(|record| record.offset).zip(self.names.iter().copied())
    }

    /// CreateTime of the first record.
    #[must_use]
    pub fn created(&self) -> Tick {
        Tick(self.batch.base_timestamp_ms)
    }
}
