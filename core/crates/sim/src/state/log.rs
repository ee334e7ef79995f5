//! A replica's log.

use super::compaction::CleanedLog;
use super::log_index::IndexCache;
use super::segments::Segments;
use crate::batch::StoredBatch;
use crate::bytes::Bytes;
use crate::client::Batch;
use crate::ids::Offset;
use rpds::RedBlackTreeMapSync as Shared;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// A replica's log in memory: batches that are never changed, shared between replicas and snapshots.
/// A copy of the log shares all of it, so that a snapshot costs the same however long the log is.
#[derive(Clone, Debug, PartialEq, Eq, Default, Hash)]
pub struct ReplicaLog {
    /// By last offset.
    pub(crate) batches: Shared<Offset, Arc<StoredBatch>>,
    pub log_start: Offset,
    pub segments: Segments,
    /// The gap to leave before the next batch.
    pub(crate) skipped_offsets: i64,
    /// The records of compressed batches as their producers sent them, by last offset.
    pub(crate) compressed: Shared<Offset, Bytes>,
    /// An estimate of the memory that the batches take.
    pub(crate) memory_bytes: u64,
    pub(super) index: IndexCache,
    sizes: BatchSizes,
}

/// The sizes of large batches, by last offset. Otherwise every fetch would measure each record several times.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct BatchSizes(Shared<Offset, u64>);

impl BatchSizes {
    const RECORDS_MIN: usize = 16;
}

/// They follow from the batches.
impl Hash for BatchSizes {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl ReplicaLog {
    /// The first offset that is not in the log.
    #[must_use]
    pub fn log_end(&self) -> Offset {
        self.batches.last().map_or(self.log_start, |(last, _)| last.plus(1))
    }

    /// All batches, ascending.
    pub fn batches(&self) -> impl Iterator<Item = &Arc<StoredBatch>> {
        self.batches.values()
    }

    /// The batches from the one that holds `from` on (or the next one, in a gap), ascending.
    pub fn batches_from(&self, from: Offset) -> impl Iterator<Item = &Arc<StoredBatch>> {
        self.batches.range(from..).map(|(_, batch)| batch)
    }

    /// The batches from `from` on that end below `end`, with at most about `most_records` records:
    /// the first batch always comes whole.
    #[must_use]
    pub fn read(&self, from: Offset, end: Offset, most_records: u32) -> Vec<Arc<StoredBatch>> {
        let mut records = 0;
        let mut read = Vec::new();
        for batch in self.batches_from(from).take_while(|batch| batch.next_offset() <= end) {
            let more = batch.names.len();
            if !read.is_empty() && records + more > usize::try_from(most_records).unwrap_or(usize::MAX) {
                break;
            }
            records += more;
            read.push(Arc::clone(batch));
        }
        read
    }

    /// Records below `to` are no longer read, and batches that lie wholly below are not kept here. Their file stays
    /// until retention takes it. A log that ended before `to` begins anew there.
    pub(crate) fn start_at(&mut self, to: Offset) {
        if to > self.log_end() {
            self.segments.delete_below(to);
        }
        self.log_start = to;
        while let Some(last) = self.batches.first().map(|(last, _)| *last).filter(|last| *last < to) {
            self.remove(last);
        }
    }

    /// Where the log ends if it is cut at `at`: a batch that reaches there goes whole.
    ///
    /// A broker's log would go on at `at` all the same, with a hole before it (`LocalLog.truncateTo`). It comes to that
    /// only where two logs were cut or counted by other rules than Kafka's.
    pub(crate) fn end_if_cut(&self, at: Offset) -> Offset {
        let holds = self.batches_from(at).next().filter(|batch| batch.base_offset() < at);
        holds.map_or(at, |batch| batch.base_offset().max(self.log_start))
    }

    /// Nothing at `end` or above is left; a batch that reaches there goes whole.
    pub(crate) fn truncate(&mut self, end: Offset) {
        while let Some(last) = self.batches.last().map(|(last, _)| *last).filter(|last| *last >= end) {
            self.remove(last);
        }
        let mut segments = std::mem::take(&mut self.segments);
        segments.cut(end, self);
        self.segments = segments;
    }

    /// What was cleaned takes the place of the segments that it was made of.
    pub(crate) fn replace(&mut self, cleaned: &CleanedLog) {
        let end = self.segments.iter().nth(cleaned.replaced).map_or_else(|| self.log_end(), |segment| segment.base);
        let before = self.clone();
        before.batches.range(..end).for_each(|(last, _)| self.remove(*last));
        for batch in cleaned.segments.iter().flat_map(|segment| &segment.batches) {
            self.insert(batch, before.recompressed(batch));
        }
        let mut segments = std::mem::take(&mut self.segments);
        segments.replace(cleaned, self);
        self.segments = segments;
    }

    /// `None` unless this log has the batch, and it is still as its producer compressed it.
    pub(crate) fn compressed_records(&self, batch: &StoredBatch) -> Option<&Bytes> {
        let is_same = |own: &Arc<StoredBatch>| std::ptr::eq(&**own, batch) || **own == *batch;
        let last = batch.last_offset();
        self.compressed.get(&last).filter(|_| self.batches.get(&last).is_some_and(is_same))
    }

    /// The compressed records of a batch that the cleaner has kept or rewritten.
    pub(crate) fn recompressed(&self, batch: &StoredBatch) -> Option<Bytes> {
        self.compressed_records(batch).cloned().or_else(|| batch.compress())
    }

    /// One of its batches, as an external client gets it.
    pub(crate) fn client_batch(&self, batch: &Arc<StoredBatch>) -> Batch {
        Batch { stored: Arc::clone(batch), compressed: self.compressed_records(batch).cloned() }
    }

    /// The size of one of its batches, on disk and on the wire.
    #[must_use]
    pub fn size_bytes(&self, batch: &StoredBatch) -> u64 {
        let last = batch.last_offset();
        let known =
            self.sizes.0.get(&last).filter(|_| self.batches.get(&last).is_some_and(|own| std::ptr::eq(&**own, batch)));
        known.copied().unwrap_or_else(|| batch.size_bytes(self.compressed_records(batch)))
    }

    pub(crate) fn push(&mut self, batch: &Arc<StoredBatch>, compressed: Option<Bytes>) {
        self.skipped_offsets = 0;
        self.insert(batch, compressed);
        self.segments.write(batch, self.size_bytes(batch));
    }

    fn insert(&mut self, batch: &Arc<StoredBatch>, compressed: Option<Bytes>) {
        self.memory_bytes += batch.memory_bytes(compressed.as_ref());
        self.batches.insert_mut(batch.last_offset(), Arc::clone(batch));
        if batch.names.len() >= BatchSizes::RECORDS_MIN {
            self.sizes.0.insert_mut(batch.last_offset(), batch.size_bytes(compressed.as_ref()));
        }
        if let Some(compressed) = compressed {
            self.compressed.insert_mut(batch.last_offset(), compressed);
        }
    }

    fn remove(&mut self, last: Offset) {
        self.index = IndexCache::default();
        self.memory_bytes -= self.batches.get(&last).map_or(0, |batch| batch.memory_bytes(self.compressed.get(&last)));
        self.batches.remove_mut(&last);
        self.compressed.remove_mut(&last);
        self.sizes.0.remove_mut(&last);
    }

    /// Accounts for records that aren't stored.
    pub(crate) fn skip(&mut self, records: u64, bytes: u64) {
        self.skipped_offsets = self.skipped_offsets.saturating_add_unsigned(records);
        self.segments.active.size_bytes += bytes;
    }
}
