//! A batch as the byte view shows it.

use std::sync::Arc;

use crate::bytes::{Field, HEADER_BYTES, fields};
use crate::world::{PartitionView, StoredBatch};

/// A batch's bytes as they are sent and stored, and its fields.
///
/// The app has no decompressor, so a compressed batch's records are read from the plain copy that the world keeps.
#[must_use]
pub fn open(view: PartitionView<'_>, batch: &Arc<StoredBatch>) -> (Vec<u8>, Vec<Field>) {
    let (bytes, plain) = (view.encode_batch(batch), batch.batch.encode());
    let mut all = fields(&bytes).fields;
    if bytes != plain {
        all.retain(|field| field.record.is_none());
        all.extend(fields(&plain).fields.into_iter().filter(|field| field.record.is_some()).map(|field| {
            let range = field.range.start - HEADER_BYTES..field.range.end - HEADER_BYTES;
            Field { range, in_unpacked: true, ..field }
        }));
    }
    (bytes, all)
}
