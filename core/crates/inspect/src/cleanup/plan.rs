//! What can be cleaned of a partition: the rules, asked about the files.

use super::folder::Folder;
use super::partition::{Partition, segment_file};
use super::settings::Settings;
use super::stop::{Outcome, Stop};
use super::store::Files;
use crate::files::{ProducerSnapshot, TransactionIndex};
use crate::ids::Offset;
use crate::log::cleaner::{Cleaning, EncodedBatch, LastRecords, SegmentStore, StoredSegment, last_records};
use crate::log::{OFFSET_ENTRY_BYTES, OffsetIndex, TIME_ENTRY_BYTES, TimeIndex, logged_bytes, restored};
use crate::rules::cleanable_offsets::{
    CleaningBounds, FirstDirty, FirstUncleanable, SegmentAge, clean_and_cleanable_bytes, first_dirty,
    first_uncleanable, upper_bound,
};
use crate::rules::dirtiest_log::{DirtyLog, overdue_ms};
use crate::rules::last_stable_offset::last_stable_offset;
use crate::rules::producer_state::ProducerState;
use crate::rules::segment_groups::{GroupLimits, SegmentSizes};

/// What is to be done, and why no more.
#[derive(Debug)]
pub(super) struct Plan {
    pub(super) segments: Vec<StoredSegment>,
    pub(super) last_records: LastRecords,
    pub(super) first_dirty: FirstDirty,
    pub(super) first_uncleanable: FirstUncleanable,
    pub(super) log: DirtyLog,
    pub(super) cleaning: Cleaning,
}

impl Plan {
    pub(super) fn make(
        partition: &Partition,
        settings: &Settings,
        now_ms: i64,
        files: &mut Files<'_, impl Folder>,
    ) -> Outcome<Plan> {
        let of = |base: &Offset| stored(partition, *base, files.folder);
        let segments = partition.bases.iter().map(of).collect::<Outcome<Vec<_>>>()?;
        files.all_bytes = segments.last().map_or(0, |active| active.sizes.log_bytes);
        let (mut producers, log_end) = read_tail(partition, files)?;
        if let Some(limit_ms) = settings.producer_expiration_ms {
            producers.remove_expired(now_ms, limit_ms);
        }
        let high_watermark = partition.high_watermark.unwrap_or(log_end).min(log_end);
        producers.open.high_watermark_updated(high_watermark);
        let bounds = CleaningBounds {
            checkpoint: partition.cleaned.offset_of(&partition.topic, partition.number),
            log_start: partition.log_start,
            log_end,
            last_stable_offset: last_stable_offset(producers.open.first_unstable_offset(), high_watermark).offset(),
            min_compaction_lag_ms: settings.min_compaction_lag_ms,
            now_ms,
        };
        let ages = segments.iter().map(|segment| age(partition, segment, files)).collect::<Outcome<Vec<_>>>()?;
        let first_dirty = first_dirty(bounds);
        let first_uncleanable = first_uncleanable(&ages, first_dirty.offset(), bounds);
        let upper_bound = upper_bound(&ages, first_uncleanable.offset());
        let (clean_bytes, cleanable_bytes) = clean_and_cleanable_bytes(&ages, first_dirty.offset(), upper_bound);
        let first_timestamps_ms = first_timestamps(&ages, first_dirty.offset(), files)?;
        Ok(Plan {
            segments,
            last_records: last_records(&producers),
            first_dirty,
            first_uncleanable,
            log: DirtyLog {
                clean_bytes,
                cleanable_bytes,
                min_dirty_millionths: settings.min_dirty_millionths,
                overdue_ms: overdue_ms(first_timestamps_ms, settings.max_compaction_lag_ms, now_ms),
            },
            cleaning: Cleaning {
                first_dirty: first_dirty.offset(),
                upper_bound,
                now_ms,
                delete_retention_ms: settings.delete_retention_ms,
                limits: GroupLimits { segment_bytes: settings.segment_bytes, index_bytes: settings.index_bytes },
                keys_max: settings.keys_max,
            },
        })
    }
}

/// A whole file; nothing if there is none.
fn read(name: &str, partition: &Partition, folder: &mut impl Folder) -> Outcome<Vec<u8>> {
    if !partition.names.iter().any(|known| known == name) {
        return Ok(Vec::new());
    }
    let length = usize::try_from(folder.size_bytes(name)?).unwrap_or(usize::MAX);
    folder.read(name, 0, length)
}

/// What a segment takes. Room that an index has for later entries does not count.
fn stored(partition: &Partition, base: Offset, folder: &mut impl Folder) -> Outcome<StoredSegment> {
    let mut read = |ending| read(&segment_file(base, ending), partition, folder);
    let (offset_index, time_index, aborted) = (read("index")?, read("timeindex")?, read("txnindex")?);
    let entries = |count: usize, size: usize| (count * size) as u64;
    let offset_index = OffsetIndex::decode(base, &offset_index)
        .map_or(offset_index.len() as u64, |index| entries(index.entries().len(), OFFSET_ENTRY_BYTES));
    let time_index = TimeIndex::decode(base, &time_index)
        .map_or(time_index.len() as u64, |index| entries(index.entries().len(), TIME_ENTRY_BYTES));
    let aborted = TransactionIndex::decode(&aborted).map_err(|problem| {
        let what_to_do = "delete this segment's .index and start a broker on the folder to rebuild both files";
        Stop::file(folder.path(&segment_file(base, "txnindex")), format!("{problem}; {what_to_do}"))
    })?;
    Ok(StoredSegment {
        sizes: SegmentSizes {
            base,
            log_bytes: folder.size_bytes(&segment_file(base, "log"))?,
            offset_index_bytes: offset_index,
            time_index_bytes: time_index,
        },
        aborted: aborted.entries,
    })
}

/// What is known of the producers at the log end, and where that is: from the latest snapshot at or below the active
/// segment, and the batches behind it.
fn read_tail(partition: &Partition, files: &mut Files<'_, impl Folder>) -> Outcome<(ProducerState, Offset)> {
    let active = partition.bases.last().copied().unwrap_or_default();
    let snapshots = partition.snapshots.iter().rev().filter(|end| **end <= active);
    // One that can't be read counts for nothing: an earlier one will do, and so do the batches alone.
    let snapshot = snapshots.filter_map(|end| {
        let bytes = read(&segment_file(*end, "snapshot"), partition, files.folder).ok()?;
        Some((*end, restored(&ProducerSnapshot::decode(&bytes).ok()?)))
    });
    let (from, mut producers) = { snapshot }.next().unwrap_or_default();
    let first = partition.bases.partition_point(|base| *base <= from).saturating_sub(1);
    let mut log_end = active;
    for base in partition.bases.iter().skip(first) {
        files.open(*base)?;
        while let Some(EncodedBatch { header, bytes }) = files.next_batch()? {
            log_end = log_end.max(header.last_offset().plus(1));
            if header.base_offset >= from
                && let Some(logged) = logged_bytes(&header, &bytes).map_err(|problem| files.wrong(problem))?
            {
                producers.update(&logged);
            }
        }
    }
    Ok((producers, log_end))
}

/// The time index says how young a segment's records are. Without an entry in it, the batches do.
fn age(partition: &Partition, segment: &StoredSegment, files: &mut Files<'_, impl Folder>) -> Outcome<SegmentAge> {
    let (base, size_bytes) = (segment.sizes.base, segment.sizes.log_bytes);
    let entries = read(&segment_file(base, "timeindex"), partition, files.folder).unwrap_or_default();
    let mut largest_timestamp_ms = TimeIndex::decode(base, &entries).map_or(-1, |index| index.last().timestamp_ms);
    if largest_timestamp_ms < 0 && size_bytes > 0 {
        files.open(base)?;
        while let Some(EncodedBatch { header, .. }) = files.next_batch()? {
            largest_timestamp_ms = largest_timestamp_ms.max(header.max_timestamp_ms);
        }
    }
    if largest_timestamp_ms < 0 {
        largest_timestamp_ms = files.folder.modified_ms(&segment_file(base, "log"));
    }
    Ok(SegmentAge { base, size_bytes, largest_timestamp_ms })
}

/// Of the first batches of the dirty segments, without the active one.
fn first_timestamps(ages: &[SegmentAge], first_dirty: Offset, files: &mut Files<'_, impl Folder>) -> Outcome<Vec<i64>> {
    let closed = ages.len().saturating_sub(1);
    let first = ages.partition_point(|age| age.base <= first_dirty).saturating_sub(1);
    let mut timestamps_ms = Vec::new();
    for age in ages.iter().take(closed).skip(first) {
        files.open(age.base)?;
        timestamps_ms.extend(files.next_batch()?.map(|batch| batch.header.max_timestamp_ms));
    }
    Ok(timestamps_ms)
}
