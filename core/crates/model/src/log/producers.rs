//! What the batches of a log say of their producers, and what a snapshot keeps of it (Kafka: `ProducerStateManager`).

use super::logged_batch;
#[cfg(feature = "codecs")]
use crate::bytes::{BatchHeader, Bytes, Records, sequence_before};
use crate::bytes::{NO_SEQUENCE, Problem, RecordBatch};
use crate::files::{ProducerSnapshot, SnapshotEntry};
use crate::ids::{Offset, ProducerId};
use crate::rules::producer_entry::{CachedBatch, ProducerEntry};
use crate::rules::producer_state::{LoggedBatch, ProducerState};

/// An offset that is none.
const NO_OFFSET: Offset = Offset(-1);

/// The same of a batch's bytes. Of its records, at most the first is read.
///
/// # Errors
/// As there, or that record can't be read.
#[cfg(feature = "codecs")]
pub fn logged_bytes(header: &BatchHeader, bytes: &Bytes) -> Result<Option<LoggedBatch>, Problem> {
    let marker = match header.attributes.is_control() {
        true => Records::new(header, bytes)?.next().transpose()?,
        false => None,
    };
    logged_batch(&RecordBatch {
        base_offset: header.base_offset,
        attributes: header.attributes,
        last_offset_delta: header.last_offset_delta,
        max_timestamp_ms: header.max_timestamp_ms,
        producer_id: header.producer_id,
        producer_epoch: header.producer_epoch,
        base_sequence: header.base_sequence,
        ..RecordBatch::of_records(marker.into_iter().collect())
    })
}

/// The snapshot of what is known of the producers, in the order of their ids.
pub(super) fn snapshot(state: &ProducerState) -> ProducerSnapshot {
    ProducerSnapshot { entries: state.producers.iter().map(|(id, entry)| snapshot_entry(*id, entry)).collect() }
}

/// What is known of the producers where a snapshot was taken.
#[cfg(feature = "codecs")]
pub fn restored(snapshot: &ProducerSnapshot) -> ProducerState {
    let mut state = ProducerState::default();
    for entry in &snapshot.entries {
        let txn_first_offset = Some(entry.current_txn_first_offset).filter(|first| *first > NO_OFFSET);
        txn_first_offset.into_iter().for_each(|first| state.open.begin(first, entry.producer));
        let last_batch = (entry.last_offset > NO_OFFSET).then(|| CachedBatch {
            first_sequence: sequence_before(entry.last_sequence, entry.offset_delta),
            last_sequence: entry.last_sequence,
            first_offset: entry.last_offset.plus(-i64::from(entry.offset_delta)),
            last_offset: entry.last_offset,
        });
        let producer = ProducerEntry {
            epoch: entry.epoch,
            coordinator_epoch: entry.coordinator_epoch,
            last_timestamp_ms: entry.timestamp_ms,
            txn_first_offset,
            batches: last_batch.into_iter().collect(),
        };
        state.producers.insert(entry.producer, producer);
    }
    state
}

/// A producer as a snapshot has it: of its batches only the last one (Kafka: `ProducerStateManager.writeSnapshot`).
fn snapshot_entry(producer: ProducerId, entry: &ProducerEntry) -> SnapshotEntry {
    let last = entry.batches.back();
    SnapshotEntry {
        producer,
        epoch: entry.epoch,
        last_sequence: last.map_or(NO_SEQUENCE, |batch| batch.last_sequence),
        last_offset: last.map_or(NO_OFFSET, |batch| batch.last_offset),
        offset_delta: last.map_or(0, offset_delta),
        timestamp_ms: entry.last_timestamp_ms,
        coordinator_epoch: entry.coordinator_epoch,
        current_txn_first_offset: entry.txn_first_offset.unwrap_or(NO_OFFSET),
    }
}

/// A batch spans fewer than 2³¹ offsets: it would not have been appended otherwise.
fn offset_delta(batch: &CachedBatch) -> i32 {
    i32::try_from(batch.last_offset.0 - batch.first_offset.0).unwrap_or(i32::MAX)
}

#[cfg(all(test, feature = "codecs"))]
mod tests {
    use super::*;
    use crate::ids::ProducerEpoch;

    #[test]
    fn a_snapshot_that_was_read_is_written_again() {
        let entry = SnapshotEntry {
            producer: ProducerId(7),
            epoch: ProducerEpoch(2),
            last_sequence: 1,
            last_offset: Offset(42),
            offset_delta: 3,
            timestamp_ms: 5000,
            coordinator_epoch: 4,
            current_txn_first_offset: Offset(39),
        };
        let after_a_marker = SnapshotEntry {
            producer: ProducerId(8),
            last_sequence: NO_SEQUENCE,
            last_offset: NO_OFFSET,
            offset_delta: 0,
            current_txn_first_offset: NO_OFFSET,
            ..entry
        };
        let read = ProducerSnapshot { entries: vec![entry, after_a_marker] };
        let state = restored(&read);
        assert_eq!(snapshot(&state), read);
        assert_eq!(state.open.first_unstable_offset(), Some(Offset(39)));
        assert_eq!(state.producers[&ProducerId(7)].batches[0].first_sequence, i32::MAX - 1);
    }
}
