//! The batches that rows about producers describe. Their records are empty, because the rows only count them.

use super::fields::Fields;
use crate::ids::{ProducerIdAndEpoch, ProducerIndex, RecordId, Tick};
use crate::state::{PendingSend, StoredBatch};

/// More records than this in one batch make a row differ, rather than fill the memory.
const RECORDS_MOST: u32 = 100_000;

/// A batch with as many records as the step's `count` says, from a producer without an id.
pub(super) fn plain_batch(step: &mut Fields, timestamp: Tick) -> StoredBatch {
    let count: u32 = step.take("count");
    if !(1..=RECORDS_MOST).contains(&count) {
        step.fail("count", format!("1 to {RECORDS_MOST}"), count);
    }
    let name = |count| RecordId { producer: ProducerIndex(1), count };
    let send = |count| PendingSend { name: name(count), key: None, value: None, timestamp };
    StoredBatch::of_sends(&(1..=count.clamp(1, RECORDS_MOST)).map(send).collect::<Vec<_>>())
}

/// The same batch from an idempotent producer.
pub(super) fn numbered(
    batch: &StoredBatch,
    producer: ProducerIdAndEpoch,
    first: i32,
    transactional: bool,
) -> StoredBatch {
    let mut batch = batch.numbered(producer, first);
    if transactional {
        batch.batch.attributes = batch.batch.attributes.with_transactional();
    }
    batch
}
