//! What a batch says of its producer (Kafka: `ProducerAppendInfo.append`).

use crate::bytes::{ControlRecord, Problem, RecordBatch};
use crate::rules::producer_entry::ProducerBatch;
use crate::rules::producer_state::{Content, LoggedBatch};

/// What the partition remembers of it; nothing if it has no producer id.
///
/// # Errors
/// A control batch does not begin with a record that can be read as one.
pub fn logged_batch(batch: &RecordBatch) -> Result<Option<LoggedBatch>, Problem> {
    if batch.producer_id.0 < 0 {
        return Ok(None);
    }
    let marker = batch.records.first().filter(|_| batch.attributes.is_control());
    let (timestamp_ms, content) = match marker {
        Some(record) => {
            let (coordinator_epoch, aborts) = match ControlRecord::decode(record)? {
                ControlRecord::Abort { coordinator_epoch } => (coordinator_epoch, true),
                ControlRecord::Commit { coordinator_epoch } => (coordinator_epoch, false),
                _ => return Ok(None),
            };
            (record.timestamp_ms, Content::Marker { epoch: batch.producer_epoch, coordinator_epoch, aborts })
        }
        None if batch.attributes.is_control() => return Ok(None),
        None => {
            let data = ProducerBatch {
                epoch: batch.producer_epoch,
                first_sequence: batch.base_sequence,
                last_sequence: batch.last_sequence(),
                transactional: batch.attributes.is_transactional(),
            };
            (batch.max_timestamp_ms, Content::Data(data))
        }
    };
    let (producer, first_offset, last_offset) = (batch.producer_id, batch.base_offset, batch.last_offset());
    Ok(Some(LoggedBatch { producer, first_offset, last_offset, timestamp_ms, content }))
}
