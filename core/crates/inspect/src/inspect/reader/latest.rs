//! A segment's largest timestamp, and whose record that is: retention by time goes by it.

use crate::bytes::Bytes;

use super::batch::{Batch, FileRecord};
use crate::bytes::Passing;
use crate::frame::CellKind;
use crate::ids::{Offset, ProducerId};

/// The record with a segment's largest timestamp.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Latest {
    /// As the batch's header says: Kafka looks at no record for it.
    pub(super) time_ms: i64,
    pub(super) offset: Offset,
    pub(super) key: Option<Bytes>,
    pub(super) producer: Option<ProducerId>,
    /// It ends a transaction: its time is the broker's.
    pub(super) is_marker: bool,
    is_found: bool,
}

impl Latest {
    /// None if the batch has no timestamp.
    pub(super) fn of(batch: &Batch) -> Option<Latest> {
        let time_ms = batch.summary.timestamp_ms;
        let offset = batch.summary.last;
        let producer = batch.producer();
        (time_ms >= 0).then_some(Latest { time_ms, offset, key: None, producer, is_marker: false, is_found: false })
    }

    pub(super) fn is_after(&self, other: &Latest) -> bool {
        self.time_ms > other.time_ms
    }

    /// The same of a record that is only seen in passing.
    pub(super) fn pass(&mut self, record: &Passing<'_>) {
        if !self.is_found && record.timestamp_ms == self.time_ms {
            (self.offset, self.is_found) = (Offset(record.offset), true);
            self.key = record.key().map(|key| Bytes::copy_from_slice(beginning(key)));
        }
    }

    /// The first record that has the time is the one.
    pub(super) fn see(&mut self, record: FileRecord) {
        if !self.is_found && record.timestamp_ms == self.time_ms {
            (self.offset, self.is_found) = (record.offset, true);
            self.is_marker = matches!(record.kind, CellKind::CommitMarker | CellKind::AbortMarker);
            if !matches!(record.kind, CellKind::Record | CellKind::Tombstone) {
                return;
            }
            // Of a whole batch's bytes, only these are kept.
            self.key = record.key.map(|key| Bytes::copy_from_slice(beginning(&key)));
        }
    }
}

/// More of a key is not shown.
const KEY_BYTES_MAX: usize = 320;

/// The beginning of a long key, and no half letter at its end.
pub(super) fn beginning(key: &[u8]) -> &[u8] {
    let part = key.get(..KEY_BYTES_MAX).unwrap_or(key);
    match std::str::from_utf8(part) {
        Err(error) if error.error_len().is_none() => part.get(..error.valid_up_to()).unwrap_or(part),
        _ => part,
    }
}
