//! A record batch in a request or a response.

use super::{ApiResult, ErrorCode};
use crate::batch::StoredBatch;
use crate::bytes::{Bytes, Compression, Fault, HEADER_BYTES, Problem, RecordBatch};
use std::sync::Arc;

/// Decoded before it enters the engine, which therefore never decompresses.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Batch {
    pub(crate) stored: Arc<StoredBatch>,
    pub(crate) compressed: Option<Bytes>,
}

impl Batch {
    /// # Errors
    /// If the bytes aren't exactly one valid batch, or it is compressed and the build has no codecs.
    pub fn decode(bytes: &[u8]) -> Result<Batch, Problem> {
        Batch::decode_within(bytes, &mut { u64::MAX })
    }

    /// Decodes one partition's records in a produce request, whose batches share a memory budget.
    ///
    /// # Errors
    /// What a broker answers for that partition.
    pub fn decode_produced(bytes: &[u8], budget_bytes: &mut u64) -> ApiResult<Batch> {
        let too_large =
            ErrorCode::MessageTooLarge.with_message("the records take too much memory once they are unpacked");
        if *budget_bytes == 0 {
            return Err(too_large);
        }
        Batch::decode_within(bytes, budget_bytes).map_err(|problem| match problem.fault {
            Fault::UnpacksTooFar { .. } => too_large,
            Fault::Crc { .. } => ErrorCode::CorruptMessage.into(),
            _ => ErrorCode::InvalidRecord.with_message("a partition takes exactly one valid batch of format 2"),
        })
    }

    /// A batch without records, which every leader refuses with `INVALID_RECORD`.
    #[must_use]
    pub fn empty() -> Batch {
        let batch = RecordBatch::of_records(Vec::new());
        Batch { stored: Arc::new(StoredBatch { batch, names: Vec::new() }), compressed: None }
    }

    fn decode_within(bytes: &[u8], budget_bytes: &mut u64) -> Result<Batch, Problem> {
        // A copy, so that the log doesn't keep a whole receive buffer alive.
        let bytes = Bytes::copy_from_slice(bytes);
        let batch = RecordBatch::decode_within(&bytes, budget_bytes)?;
        let compressed = (batch.attributes.compression() != Ok(Compression::None)).then(|| bytes.slice(HEADER_BYTES..));
        Ok(Batch { stored: Arc::new(StoredBatch { batch, names: Vec::new() }), compressed })
    }

    #[must_use]
    pub fn decoded(&self) -> &RecordBatch {
        &self.stored.batch
    }

    /// Compressed records are the producer's own bytes. If the cleaner rewrites a batch, only gzip and LZ4 are kept.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        match &self.compressed {
            Some(records) => self.decoded().encode_with_records(records),
            None => self.decoded().encode(),
        }
    }
}
