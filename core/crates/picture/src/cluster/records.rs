//! What is at each offset of a replica's log.

use super::{Cell, KeyHash, RecordKind};
use crate::bytes::Record;
use crate::ids::Offset;
use crate::queries::records_from;
use crate::world::{ReplicaLog, StoredBatch};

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
