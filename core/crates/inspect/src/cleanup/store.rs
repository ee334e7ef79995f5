//! Segments as files: those of the folder are read, the cleaned ones written into the new one.

use super::batches::Batches;
use super::folder::Folder;
use super::partition::segment_file;
use super::stop::{Outcome, Stop};
use crate::bytes::Problem;
use crate::files::TransactionIndex;
use crate::ids::Offset;
use crate::log::cleaner::{EncodedBatch, Left, SegmentStore, StoredSegment};
use crate::log::{SegmentConfig, SegmentIndexes};
use crate::rules::last_stable_offset::AbortedTxn;

/// A folder's segments.
#[derive(Debug)]
pub(super) struct Files<'a, F> {
    pub(super) folder: &'a mut F,
    /// False if nothing is to be written.
    pub(super) writes: bool,
    pub(super) config: SegmentConfig,
    pub(super) read_bytes: u64,
    /// About as many as will be read.
    pub(super) all_bytes: u64,
    /// Where cleaned segments begin.
    pub(super) bases: Vec<Offset>,
    reading: Option<Batches>,
    /// The indexes of the cleaned segment.
    writing: Option<SegmentIndexes>,
}

impl<'a, F: Folder> Files<'a, F> {
    pub(super) fn new(folder: &'a mut F, writes: bool, config: SegmentConfig) -> Files<'a, F> {
        Files { folder, writes, config, read_bytes: 0, all_bytes: 0, bases: Vec::new(), reading: None, writing: None }
    }
}

impl<F: Folder> SegmentStore for Files<'_, F> {
    type Fault = Stop;
    type Batch = EncodedBatch;

    fn open(&mut self, base: Offset) -> Outcome<()> {
        self.reading = Some(Batches::open(self.folder, &segment_file(base, "log"))?);
        Ok(())
    }

    fn next_batch(&mut self) -> Outcome<Option<EncodedBatch>> {
        let Some(reading) = &mut self.reading else { return Ok(None) };
        let batch = reading.next(self.folder)?;
        self.read_bytes += batch.as_ref().map_or(0, |batch| batch.bytes.len() as u64);
        self.folder.tell(self.read_bytes, self.all_bytes);
        Ok(batch)
    }

    fn wrong(&self, problem: Problem) -> Stop {
        match &self.reading {
            Some(reading) => reading.wrong(problem),
            None => Stop::file(self.folder.path(""), problem),
        }
    }

    fn begin(&mut self, base: Offset) -> Outcome<()> {
        self.bases.push(base);
        if self.writes {
            self.folder.create(&segment_file(base, "log"))?;
            self.writing = Some(SegmentIndexes::new(base, self.config));
        }
        Ok(())
    }

    fn append(&mut self, batch: &EncodedBatch, left: Left) -> Outcome<u64> {
        let left = batch.left(&left).map_err(|problem| self.wrong(problem))?;
        let size_bytes = left.bytes.len();
        let Some(writing) = &mut self.writing else { return Ok(size_bytes as u64) };
        if writing.append(&left.header, size_bytes).is_err() {
            let (last, base) = (left.header.last_offset(), writing.base_offset());
            let problem =
                format!("offset {last}: found it out of range for its segment, which starts at offset {base}");
            return Err(match &self.reading {
                Some(reading) => reading.damaged(problem),
                None => Stop::file(self.folder.path(&segment_file(base, "log")), problem),
            });
        }
        self.folder.write(&left.bytes)?;
        Ok(size_bytes as u64)
    }

    fn finish(&mut self, replaced: &[StoredSegment], aborted: Vec<AbortedTxn>) -> Outcome<()> {
        let Some(mut indexes) = self.writing.take() else { return Ok(()) };
        // By this time Kafka judges how old an empty segment is, so it keeps that of the last one that went in.
        let last = replaced.last().map(|last| segment_file(last.sizes.base, "log"));
        self.folder.finish(last.as_deref())?;
        indexes.close();
        let base = indexes.base_offset();
        let mut write = |ending, bytes: &[u8]| {
            self.folder.create(&segment_file(base, ending))?;
            self.folder.write(bytes)?;
            self.folder.finish(None)
        };
        write("index", &indexes.offset_index().encode())?;
        write("timeindex", &indexes.time_index().encode())?;
        if !aborted.is_empty() {
            write("txnindex", &TransactionIndex { entries: aborted }.encode())?;
        }
        Ok(())
    }
}
