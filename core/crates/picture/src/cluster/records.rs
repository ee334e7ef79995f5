//! What is at each offset of a replica's log.

use super::{Cell, KeyHash};
use crate::bytes::Record;
use crate::ids::Offset;
use crate::queries::{is_abort_marker, records_from};
use crate::world::{ReplicaLog, StoredBatch};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum RecordKind {
    Plain,
    InOpenTransaction,
    InCommittedTransaction,
    Aborted,
    CommitMarker,
    AbortMarker,
}

impl RecordKind {
    pub(crate) fn of(log: &ReplicaLog, stored: &StoredBatch) -> Self {
        let (attributes, producer) = (stored.batch.attributes, stored.batch.producer_id);
        if !attributes.is_transactional() {
            return RecordKind::Plain;
        }
        let mut later = log.batches_from(stored.base_offset());
        let marker = later.find(|it| it.batch.attributes.is_control() && it.batch.producer_id == producer);
        match (marker.map(|marker| is_abort_marker(marker)), attributes.is_control()) {
            (None, _) => RecordKind::InOpenTransaction,
            (Some(false), false) => RecordKind::InCommittedTransaction,
            (Some(true), false) => RecordKind::Aborted,
            (Some(false), true) => RecordKind::CommitMarker,
            (Some(true), true) => RecordKind::AbortMarker,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Slot {
    Record(Record, RecordKind),
    Deleted,
    Compacted,
    NotWritten,
}

impl Slot {
    #[must_use]
    pub fn read(log: &ReplicaLog, offset: Offset) -> Slot {
        match records_from(log, offset).next() {
            _ if offset < log.log_start => Slot::Deleted,
            _ if offset >= log.log_end() => Slot::NotWritten,
            Some((batch, record)) if record.offset == offset => {
                Slot::Record(record.clone(), RecordKind::of(log, batch))
            }
            _ => Slot::Compacted,
        }
    }
}

impl Cell {
    pub(super) fn new(log: &ReplicaLog, batch: &StoredBatch, record: &Record, diverged: bool) -> Self {
        Cell { offset: record.offset.0, key: KeyHash::of(record), kind: RecordKind::of(log, batch), diverged }
    }
}

#[must_use]
pub fn log_size_bytes(log: &ReplicaLog) -> u64 {
    log.segments.iter().map(|segment| segment.size_bytes).sum()
}
