//! The log cleaner: of each key it leaves the latest record (Kafka: `Cleaner`, KIP-58, KIP-98, KIP-534).
//!
//! It goes over a log twice. First it notes where each key of the dirty part stands last. Then it writes the log anew,
//! from its beginning up to where the notes end, without what they make superfluous. Where the segments are, in memory
//! or in files, is for a [`SegmentStore`] to know; it hands out one batch at a time.

mod batch;
mod counts;
mod filter;
mod in_memory;
mod offset_map;

use litemap::LiteMap;

pub use batch::{Batch, EncodedBatch, Left, RecordsOf};
pub use counts::Counts;
pub use in_memory::{CleanerFault, LoggedSegment, clean_in_memory};
pub use offset_map::{MAP_ENTRY_BYTES, MapFull, OffsetMap};

use super::consume::aborted_between;
use crate::bytes::Problem;
use crate::ids::{Offset, ProducerId};
use crate::pairs::map_of;
use crate::rules::batch_retention::LastRecord;
use crate::rules::cleaned_transactions::{CleanedTransactions, DataFate};
use crate::rules::last_stable_offset::AbortedTxn;
use crate::rules::producer_state::ProducerState;
use crate::rules::record_retention::{RecordFacts, RecordRetention};
use crate::rules::segment_groups::{GroupLimits, SegmentSizes, group_segments};
use filter::{Filter, marker_kind};

/// What the partition knows last of each active producer.
pub type LastRecords = LiteMap<ProducerId, LastRecord>;

/// What is to be cleaned, and by which settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cleaning {
    pub first_dirty: Offset,
    /// Invariant: a segment begins here.
    pub upper_bound: Offset,
    pub now_ms: i64,
    /// `delete.retention.ms`.
    pub delete_retention_ms: i64,
    pub limits: GroupLimits,
    /// How many different keys the offset map takes.
    pub keys_max: usize,
}

/// A segment, and the entries of its transaction index.
#[derive(Clone, Debug)]
pub struct StoredSegment {
    pub sizes: SegmentSizes,
    pub aborted: Vec<AbortedTxn>,
}

/// Where segments are read and written.
pub trait SegmentStore {
    /// Why it can't go on.
    type Fault;
    type Batch: Batch;

    /// Goes to the beginning of a segment.
    ///
    /// # Errors
    /// It can't be read.
    fn open(&mut self, base: Offset) -> Result<(), Self::Fault>;

    /// The next batch of that segment, none at its end.
    ///
    /// # Errors
    /// There is no whole batch.
    fn next_batch(&mut self) -> Result<Option<Self::Batch>, Self::Fault>;

    /// What to say if the batch that was handed out last can't be understood.
    fn wrong(&self, problem: Problem) -> Self::Fault;

    /// Where each key of the dirty part stands last. For who wants to tell.
    fn mapped(&mut self, _map: &OffsetMap) {}

    /// A record of the batch that was handed out last does not stay. For who wants to tell.
    fn left_out(&mut self, _offset: Offset, _why: RecordRetention) {}

    /// Begins a cleaned segment.
    ///
    /// # Errors
    /// It can't be written.
    fn begin(&mut self, base: Offset) -> Result<(), Self::Fault>;

    /// Appends what is left of a batch to it; says how many bytes that are.
    ///
    /// # Errors
    /// It can't be written.
    fn append(&mut self, batch: &Self::Batch, left: Left) -> Result<u64, Self::Fault>;

    /// Ends it: it takes the place of these segments.
    ///
    /// # Errors
    /// It can't be written.
    fn finish(&mut self, replaced: &[StoredSegment], aborted: Vec<AbortedTxn>) -> Result<(), Self::Fault>;
}

/// What a cleaning came to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cleaned {
    /// Where the next cleaning begins.
    pub next_dirty: Offset,
    /// How many different keys there are in what was dirty.
    pub keys: usize,
    /// The offset map was full before all that could be cleaned had been read.
    pub map_was_full: bool,
    /// How many segments there were up to there, and how many they became.
    pub segments: (usize, usize),
    pub counts: Counts,
}

/// Cleans a log once. `segments` are all that it has, the active one last.
///
/// # Errors
/// The first thing that can't be read or written. Then the cleaned segments are not to be used.
pub fn clean<S: SegmentStore>(
    store: &mut S,
    segments: &[StoredSegment],
    last_records: &LastRecords,
    by: &Cleaning,
) -> Result<Cleaned, S::Fault> {
    clean_with(store, segments, last_records, by, None)
}

/// Given a mapped record and its delete horizon, says whether to keep it. `None` leaves that to Kafka's rule.
type KeepRecord<'a> = &'a dyn Fn(RecordFacts, Option<i64>) -> Option<bool>;

/// Like [`clean`], with a custom rule.
///
/// # Errors
/// The same as [`clean`].
pub fn clean_with<S: SegmentStore>(
    store: &mut S,
    segments: &[StoredSegment],
    last_records: &LastRecords,
    by: &Cleaning,
    keep: Option<KeepRecord<'_>>,
) -> Result<Cleaned, S::Fault> {
    let (map, map_was_full) = map_keys(store, segments, by)?;
    store.mapped(&map);
    // A log from outside can say any offset.
    let next_dirty = Offset(map.latest.0.saturating_add(1));
    let copied = segments.iter().take_while(|segment| segment.sizes.base < next_dirty).count();
    let sizes: Vec<_> = segments.iter().take(copied).map(|segment| segment.sizes).collect();
    let groups = group_segments(&sizes, by.upper_bound, by.limits);
    let mut filter = Filter {
        by,
        keep,
        map: &map,
        last_records,
        transactions: CleanedTransactions::default(),
        aborted: Vec::new(),
        left_out: Vec::new(),
        counts: Counts::default(),
    };
    let mut begin = 0;
    for count in &groups {
        clean_group(store, segments, begin..begin + count, &mut filter)?;
        begin += count;
    }
    Ok(Cleaned { next_dirty, keys: map.keys(), map_was_full, segments: (copied, groups.len()), counts: filter.counts })
}

/// Notes the last offset of each key from the first dirty offset on. Says whether the map became full on the way.
fn map_keys<S: SegmentStore>(
    store: &mut S,
    segments: &[StoredSegment],
    by: &Cleaning,
) -> Result<(OffsetMap, bool), S::Fault> {
    let mut map = OffsetMap::new(by.keys_max);
    let mut transactions = CleanedTransactions::default();
    let first = segments.partition_point(|segment| segment.sizes.base <= by.first_dirty).saturating_sub(1);
    transactions.expect(aborted_in(segments, first, by.first_dirty, by.upper_bound));
    for (number, segment) in segments.iter().enumerate().skip(first) {
        if segment.sizes.base >= by.upper_bound {
            break;
        }
        store.open(segment.sizes.base)?;
        while let Some(batch) = store.next_batch()? {
            match map_batch(&mut map, &mut transactions, by.first_dirty, &batch) {
                Ok(Ok(())) => {}
                Ok(Err(MapFull)) => return Ok((map, true)),
                Err(problem) => return Err(store.wrong(problem)),
            }
        }
        // Offsets that are missing at its end are done with too.
        map.latest = Offset(base_of(segments, number + 1).min(by.upper_bound).0.saturating_sub(1));
    }
    Ok((map, false))
}

fn map_batch(
    map: &mut OffsetMap,
    transactions: &mut CleanedTransactions,
    first_dirty: Offset,
    batch: &dyn Batch,
) -> Result<Result<(), MapFull>, Problem> {
    let header = batch.header();
    let (producer, last) = (header.producer_id, header.last_offset());
    if header.attributes.is_control() {
        transactions.marker(producer, marker_kind(batch)?, last);
    } else if transactions.data(producer, header.attributes.is_transactional(), last) == DataFate::Committed {
        for record in batch.records()? {
            let record = record?;
            if let Some(key) = record.key.filter(|_| record.offset >= first_dirty)
                && let Err(full) = map.put(&key, record.offset)
            {
                return Ok(Err(full));
            }
        }
    }
    if last >= first_dirty {
        map.latest = last;
    }
    Ok(Ok(()))
}

/// Writes a group of segments as one.
fn clean_group<S: SegmentStore>(
    store: &mut S,
    segments: &[StoredSegment],
    group: std::ops::Range<usize>,
    filter: &mut Filter<'_>,
) -> Result<(), S::Fault> {
    let replaced = segments.get(group.clone()).unwrap_or_default();
    store.begin(base_of(segments, group.start))?;
    for (number, segment) in group.clone().zip(replaced) {
        let base = segment.sizes.base;
        filter.transactions.expect(aborted_in(segments, number, base, base_of(segments, number + 1)));
        store.open(base)?;
        while let Some(batch) = store.next_batch()? {
            let cleaned = filter.clean(&batch).map_err(|problem| store.wrong(problem))?;
            filter.left_out.drain(..).for_each(|(offset, why)| store.left_out(offset, why));
            if let Some(left) = cleaned {
                filter.counts.written_bytes += store.append(&batch, left)?;
            }
        }
    }
    store.finish(replaced, std::mem::take(&mut filter.aborted))
}

/// Where a segment begins; behind the last one, no offset is too high.
fn base_of(segments: &[StoredSegment], number: usize) -> Offset {
    segments.get(number).map_or(Offset(i64::MAX), |segment| segment.sizes.base)
}

/// The aborted transactions that reach into a range, which begins in this segment.
fn aborted_in(segments: &[StoredSegment], number: usize, start: Offset, end: Offset) -> Vec<AbortedTxn> {
    aborted_between(segments.iter().skip(number).flat_map(|segment| &segment.aborted), start, end)
}

/// What the cleaner has to know of the producers (Kafka: `UnifiedLog.lastRecordsOfActiveProducers`).
#[must_use]
pub fn last_records(state: &ProducerState) -> LastRecords {
    let last = |(producer, entry): (&ProducerId, &crate::rules::producer_entry::ProducerEntry)| {
        let last_data_offset = entry.batches.back().map(|batch| batch.last_offset);
        (*producer, LastRecord { last_data_offset, epoch: entry.epoch })
    };
    map_of(state.producers.iter().map(last))
}

#[cfg(test)]
mod tests;
