//! A batch on its way through the cleaner: as bytes, or as a world has it.

use bytes::Bytes;

use crate::bytes::{BatchHeader, Problem, Record, RecordBatch, Records};

/// The records of a batch, one after the other.
pub type RecordsOf<'a> = Box<dyn Iterator<Item = Result<Record, Problem>> + 'a>;

/// What the cleaner looks at.
pub trait Batch {
    fn header(&self) -> &BatchHeader;

    fn size_bytes(&self) -> u64;

    /// # Errors
    /// There is none that can be read.
    fn records(&self) -> Result<RecordsOf<'_>, Problem>;
}

/// What a cleaning leaves of a batch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Left {
    /// All of it.
    AsItWas,
    /// With fewer records, or with a delete horizon.
    Anew(RecordBatch),
}

/// A batch as its bytes.
#[derive(Clone, Debug)]
pub struct EncodedBatch {
    pub header: BatchHeader,
    pub bytes: Bytes,
}

impl Batch for EncodedBatch {
    fn header(&self) -> &BatchHeader {
        &self.header
    }

    fn size_bytes(&self) -> u64 {
        self.bytes.len() as u64
    }

    fn records(&self) -> Result<RecordsOf<'_>, Problem> {
        Ok(Box::new(Records::new(&self.header, &self.bytes)?))
    }
}

impl EncodedBatch {
    /// The batch as it will stand in the log.
    ///
    /// # Errors
    /// Its compression is not known.
    pub fn left(&self, left: &Left) -> Result<EncodedBatch, Problem> {
        let Left::Anew(batch) = left else { return Ok(self.clone()) };
        let bytes = packed(batch)?;
        Ok(EncodedBatch { header: BatchHeader::decode(&bytes)?, bytes: Bytes::from(bytes) })
    }
}

#[cfg(feature = "codecs")]
fn packed(batch: &RecordBatch) -> Result<Vec<u8>, Problem> {
    batch.encode_packed().map_err(|fault| Problem::new(crate::bytes::HEADER_BYTES, fault))
}

/// Without the codecs, only a batch that needs no compression can be written.
#[cfg(not(feature = "codecs"))]
fn packed(batch: &RecordBatch) -> Result<Vec<u8>, Problem> {
    use crate::bytes::{Compression, Fault, HEADER_BYTES};
    let compression = batch.attributes.compression().map_err(|fault| Problem::new(HEADER_BYTES, fault))?;
    if compression != Compression::None && !batch.records.is_empty() {
        return Err(Problem::new(HEADER_BYTES, Fault::CodecLeftOut { compression }));
    }
    Ok(batch.encode())
}
