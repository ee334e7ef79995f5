//! A log in memory, and its cleaning.

use bytes::Bytes;

use super::{Cleaned, Cleaning, EncodedBatch, LastRecords, Left, SegmentStore, StoredSegment, clean};
use crate::bytes::Problem;
use crate::ids::Offset;
use crate::log::scan::Scan;
use crate::log::{AppendRefused, OFFSET_ENTRY_BYTES, Segment, SegmentConfig, TIME_ENTRY_BYTES};
use crate::rules::last_stable_offset::AbortedTxn;
use crate::rules::segment_groups::SegmentSizes;

/// A segment with the entries of its transaction index.
#[derive(Clone, Debug)]
pub struct LoggedSegment {
    pub segment: Segment,
    pub aborted: Vec<AbortedTxn>,
}

/// Why a log in memory was not cleaned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CleanerFault {
    /// A batch can't be read: its place in the segment.
    Batch { segment: Offset, problem: Problem },
    /// A cleaned batch does not fit into its segment.
    Refused(AppendRefused),
}

impl LoggedSegment {
    #[must_use]
    pub fn new(base: Offset, config: SegmentConfig) -> LoggedSegment {
        LoggedSegment { segment: Segment::new(base, config), aborted: Vec::new() }
    }

    fn stored(&self) -> StoredSegment {
        let sizes = SegmentSizes {
            base: self.segment.base_offset(),
            log_bytes: self.segment.size_bytes() as u64,
            offset_index_bytes: (self.segment.offset_index().entries().len() * OFFSET_ENTRY_BYTES) as u64,
            time_index_bytes: (self.segment.time_index().entries().len() * TIME_ENTRY_BYTES) as u64,
        };
        StoredSegment { sizes, aborted: self.aborted.clone() }
    }
}

/// Cleans a log once. Its last segment is the active one.
///
/// # Errors
/// The first thing that is wrong with the log. Then it has not changed.
pub fn clean_in_memory(
    log: &mut Vec<LoggedSegment>,
    config: SegmentConfig,
    last_records: &LastRecords,
    by: &Cleaning,
) -> Result<Cleaned, CleanerFault> {
    let stored: Vec<_> = log.iter().map(LoggedSegment::stored).collect();
    let mut store = Store { log, config, reading: None, cleaned: Vec::new() };
    let cleaned = clean(&mut store, &stored, last_records, by)?;
    let segments = store.cleaned;
    log.splice(..cleaned.segments.0, segments);
    Ok(cleaned)
}

struct Store<'a> {
    log: &'a [LoggedSegment],
    config: SegmentConfig,
    reading: Option<(Offset, Scan<'a>)>,
    cleaned: Vec<LoggedSegment>,
}

impl SegmentStore for Store<'_> {
    type Fault = CleanerFault;
    type Batch = EncodedBatch;

    fn open(&mut self, base: Offset) -> Result<(), CleanerFault> {
        let found = self.log.iter().find(|logged| logged.segment.base_offset() == base);
        self.reading = found.map(|logged| (base, Scan::new(logged.segment.file(), 0)));
        Ok(())
    }

    fn next_batch(&mut self) -> Result<Option<EncodedBatch>, CleanerFault> {
        let Some((segment, scan)) = &mut self.reading else { return Ok(None) };
        let batch = scan.next().transpose().map_err(|problem| CleanerFault::Batch { segment: *segment, problem })?;
        Ok(batch
            .map(|batch| EncodedBatch { header: batch.header, bytes: Bytes::copy_from_slice(scan.bytes_of(&batch)) }))
    }

    fn wrong(&self, problem: Problem) -> CleanerFault {
        CleanerFault::Batch { segment: self.reading.as_ref().map_or(Offset::ZERO, |(segment, _)| *segment), problem }
    }

    fn begin(&mut self, base: Offset) -> Result<(), CleanerFault> {
        self.cleaned.push(LoggedSegment::new(base, self.config));
        Ok(())
    }

    fn append(&mut self, batch: &EncodedBatch, left: Left) -> Result<u64, CleanerFault> {
        let left = batch.left(&left).map_err(|problem| self.wrong(problem))?;
        if let Some(cleaned) = self.cleaned.last_mut() {
            cleaned.segment.append_encoded(&left.header, &left.bytes).map_err(CleanerFault::Refused)?;
        }
        Ok(left.bytes.len() as u64)
    }

    fn finish(&mut self, _: &[StoredSegment], aborted: Vec<AbortedTxn>) -> Result<(), CleanerFault> {
        if let Some(cleaned) = self.cleaned.last_mut() {
            cleaned.segment.close();
            cleaned.aborted = aborted;
        }
        Ok(())
    }
}
