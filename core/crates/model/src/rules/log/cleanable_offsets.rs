//! Which part of a log the cleaner may clean (Kafka: `LogCleanerManager.cleanableOffsets`, `LogToClean`).
//!
//! It goes on where the last cleaning ended. It never touches the active segment, a transaction whose fate is open, or
//! what is younger than `min.compaction.lag.ms`. And it cleans whole segments.

use crate::ids::Offset;

/// What is known of a segment before its batches are read. The last of a list is the active one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SegmentAge {
    pub base: Offset,
    pub size_bytes: u64,
    /// The largest timestamp of its records, in milliseconds. Of an empty segment, the time when its file was changed.
    pub largest_timestamp_ms: i64,
}

/// What bounds the part that may be cleaned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CleaningBounds {
    /// Where the last cleaning ended, by the `cleaner-offset-checkpoint`.
    pub checkpoint: Option<Offset>,
    pub log_start: Offset,
    pub log_end: Offset,
    pub last_stable_offset: Offset,
    /// `min.compaction.lag.ms`.
    pub min_compaction_lag_ms: i64,
    pub now_ms: i64,
}

/// Where the part begins that no cleaning has seen yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FirstDirty {
    /// Where the last cleaning ended.
    Checkpoint(Offset),
    /// The log has never been cleaned.
    LogStart(Offset),
    /// The checkpoint lies outside the log: everything counts as dirty again.
    InvalidCheckpoint(Offset),
}

/// Where the part begins that may not be cleaned yet, and why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FirstUncleanable {
    /// From here on transactions are open, or records not replicated.
    LastStableOffset(Offset),
    ActiveSegment(Offset),
    /// The first segment with a record that is younger than `min.compaction.lag.ms`.
    TooYoung(Offset),
    /// One of the above lies in the part that is clean already.
    NothingDirty(Offset),
}

impl FirstDirty {
    #[must_use]
    pub fn offset(self) -> Offset {
        match self {
            FirstDirty::Checkpoint(offset) | FirstDirty::LogStart(offset) | FirstDirty::InvalidCheckpoint(offset) => {
                offset
            }
        }
    }
}

impl FirstUncleanable {
    #[must_use]
    pub fn offset(self) -> Offset {
        match self {
            FirstUncleanable::LastStableOffset(offset)
            | FirstUncleanable::ActiveSegment(offset)
            | FirstUncleanable::TooYoung(offset)
            | FirstUncleanable::NothingDirty(offset) => offset,
        }
    }
}

/// Where does the dirty part begin?
#[must_use]
pub fn first_dirty(by: CleaningBounds) -> FirstDirty {
    match by.checkpoint {
        None => FirstDirty::LogStart(by.log_start),
        Some(offset) if offset < by.log_start || offset > by.log_end => FirstDirty::InvalidCheckpoint(by.log_start),
        Some(offset) => FirstDirty::Checkpoint(offset),
    }
}

/// Where does it end for now? The offset may lie inside a segment: see [`upper_bound`].
#[must_use]
pub fn first_uncleanable(segments: &[SegmentAge], first_dirty: Offset, by: CleaningBounds) -> FirstUncleanable {
    let active = segments.last().map_or(by.log_end, |active| active.base);
    let too_young = first_too_young(segments, first_dirty, by).unwrap_or(Offset(i64::MAX));
    let first = by.last_stable_offset.min(active).min(too_young);
    if first < first_dirty {
        FirstUncleanable::NothingDirty(first_dirty)
    } else if first == active {
        FirstUncleanable::ActiveSegment(active)
    } else if first == too_young {
        FirstUncleanable::TooYoung(too_young)
    } else {
        FirstUncleanable::LastStableOffset(first)
    }
}

/// A record of just the lag is old enough.
fn first_too_young(segments: &[SegmentAge], first_dirty: Offset, by: CleaningBounds) -> Option<Offset> {
    let (_, closed) = segments.split_last()?;
    let old_ms = by.now_ms.saturating_sub(by.min_compaction_lag_ms);
    let mut dirty = closed.iter().skip(holding(closed, first_dirty));
    let too_young = dirty.find(|segment| segment.largest_timestamp_ms > old_ms)?;
    (by.min_compaction_lag_ms > 0).then_some(too_young.base)
}

/// The end of a cleaning: a segment that holds something uncleanable is left alone.
#[must_use]
pub fn upper_bound(segments: &[SegmentAge], first_uncleanable: Offset) -> Offset {
    segments.get(holding(segments, first_uncleanable)).map_or(first_uncleanable, |segment| segment.base)
}

/// How many bytes are clean, and how many can be cleaned. A segment in which the dirty part begins counts as both.
#[must_use]
pub fn clean_and_cleanable_bytes(segments: &[SegmentAge], first_dirty: Offset, upper_bound: Offset) -> (u64, u64) {
    let clean = segments.iter().take_while(|segment| segment.base < first_dirty);
    let below = segments.iter().take_while(|segment| segment.base < upper_bound);
    let cleanable = below.skip(holding(segments, first_dirty)).filter(|_| first_dirty < upper_bound);
    (clean.map(|segment| segment.size_bytes).sum(), cleanable.map(|segment| segment.size_bytes).sum())
}

/// The number of the segment that an offset lies in; of the first if it lies before that.
fn holding(segments: &[SegmentAge], offset: Offset) -> usize {
    segments.partition_point(|segment| segment.base <= offset).saturating_sub(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Four segments of ten offsets and 100 bytes; each is written in one second.
    fn log() -> Vec<SegmentAge> {
        let segment = |number: i64| SegmentAge {
            base: Offset(number * 10),
            size_bytes: 100,
            largest_timestamp_ms: number * 1000,
        };
        (0..4).map(segment).collect()
    }

    fn bounds() -> CleaningBounds {
        CleaningBounds {
            checkpoint: None,
            log_start: Offset(0),
            log_end: Offset(38),
            last_stable_offset: Offset(38),
            min_compaction_lag_ms: 0,
            now_ms: 4000,
        }
    }

    #[test]
    fn a_cleaning_goes_on_where_the_last_one_ended() {
        let from = |offset| first_dirty(CleaningBounds { checkpoint: offset, log_start: Offset(5), ..bounds() });
        assert_eq!(from(None), FirstDirty::LogStart(Offset(5)));
        assert_eq!(from(Some(Offset(5))), FirstDirty::Checkpoint(Offset(5)));
        assert_eq!(from(Some(Offset(38))), FirstDirty::Checkpoint(Offset(38)));
        assert_eq!(from(Some(Offset(4))), FirstDirty::InvalidCheckpoint(Offset(5)));
        assert_eq!(from(Some(Offset(39))), FirstDirty::InvalidCheckpoint(Offset(5)));
    }

    #[test]
    fn the_active_segment_is_never_cleaned() {
        let first = first_uncleanable(&log(), Offset(0), bounds());
        assert_eq!(first, FirstUncleanable::ActiveSegment(Offset(30)));
    }

    #[test]
    fn an_open_transaction_ends_it_at_its_segment() {
        let by = CleaningBounds { last_stable_offset: Offset(25), ..bounds() };
        let first = first_uncleanable(&log(), Offset(0), by);
        assert_eq!(first, FirstUncleanable::LastStableOffset(Offset(25)));
        assert_eq!(upper_bound(&log(), first.offset()), Offset(20));
    }

    #[test]
    fn young_records_hold_their_segment_back() {
        let lag = |min_compaction_lag_ms| {
            first_uncleanable(&log(), Offset(0), CleaningBounds { min_compaction_lag_ms, ..bounds() })
        };
        assert_eq!(lag(3000), FirstUncleanable::TooYoung(Offset(20)), "1000 ms are 3000 ms ago");
        assert_eq!(lag(3001), FirstUncleanable::TooYoung(Offset(10)));
        assert_eq!(lag(2000), FirstUncleanable::ActiveSegment(Offset(30)));
        let clean = CleaningBounds { min_compaction_lag_ms: 9000, ..bounds() };
        assert_eq!(first_uncleanable(&log(), Offset(15), clean), FirstUncleanable::NothingDirty(Offset(15)));
    }

    #[test]
    fn what_can_t_be_cleaned_does_not_count() {
        assert_eq!(clean_and_cleanable_bytes(&log(), Offset(10), Offset(20)), (100, 100));
        assert_eq!(clean_and_cleanable_bytes(&log(), Offset(15), Offset(30)), (200, 200), "10 to 19 count twice");
        assert_eq!(clean_and_cleanable_bytes(&log(), Offset(20), Offset(20)), (200, 0));
        assert_eq!(clean_and_cleanable_bytes(&log(), Offset(25), Offset(20)), (300, 0));
    }
}
