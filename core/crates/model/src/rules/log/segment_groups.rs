//! Which segments a cleaning merges into one (Kafka: `Cleaner.groupSegmentsBySize`).
//!
//! Cleaned segments get smaller, and a log of many small ones would have many open files. So neighbours become one as
//! long as all of them would fit, by what they take before the cleaning.

use crate::ids::Offset;

/// What a segment takes on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SegmentSizes {
    pub base: Offset,
    pub log_bytes: u64,
    pub offset_index_bytes: u64,
    pub time_index_bytes: u64,
}

/// How large a segment may become.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GroupLimits {
    /// `segment.bytes`.
    pub segment_bytes: u64,
    /// `segment.index.bytes`.
    pub index_bytes: u64,
}

/// Whether a segment is merged with the group before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Merge {
    Joins,
    /// Together they could be larger than `segment.bytes`.
    LogFull,
    /// One of the indexes could be larger than `segment.index.bytes`.
    IndexFull,
    /// An index can say offsets up to 2³¹ − 1 above the segment's base.
    OffsetsTooFar,
}

/// Does the next segment, which holds offsets up to `last`, fit behind the group? Of a group the sizes are sums.
#[must_use]
pub fn judge_merge(group: SegmentSizes, next: SegmentSizes, last: Offset, limits: GroupLimits) -> Merge {
    let both = joined(group, next);
    if both.log_bytes > limits.segment_bytes {
        Merge::LogFull
    } else if both.offset_index_bytes.max(both.time_index_bytes) > limits.index_bytes {
        Merge::IndexFull
    } else if next.log_bytes > 0 && last.0.saturating_sub(group.base.0) > i32::MAX.into() {
        Merge::OffsetsTooFar
    } else {
        Merge::Joins
    }
}

fn joined(group: SegmentSizes, next: SegmentSizes) -> SegmentSizes {
    SegmentSizes {
        base: group.base,
        log_bytes: group.log_bytes.saturating_add(next.log_bytes),
        offset_index_bytes: group.offset_index_bytes.saturating_add(next.offset_index_bytes),
        time_index_bytes: group.time_index_bytes.saturating_add(next.time_index_bytes),
    }
}

/// How many segments each group has. `end` is the upper bound of the cleaning.
#[must_use]
pub fn group_segments(segments: &[SegmentSizes], end: Offset, limits: GroupLimits) -> Vec<usize> {
    let mut groups = Vec::new();
    let mut group: Option<SegmentSizes> = None;
    let ends = segments.iter().skip(1).map(|next| next.base).chain([end]);
    for (segment, end) in segments.iter().zip(ends) {
        let last = Offset(end.0.saturating_sub(1));
        match (group, groups.last_mut()) {
            (Some(before), Some(count)) if judge_merge(before, *segment, last, limits) == Merge::Joins => {
                group = Some(joined(before, *segment));
                *count += 1;
            }
            _ => {
                group = Some(*segment);
                groups.push(1);
            }
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    const LIMITS: GroupLimits = GroupLimits { segment_bytes: 100, index_bytes: 24 };

    fn segment(base: i64, log_bytes: u64) -> SegmentSizes {
        SegmentSizes { base: Offset(base), log_bytes, offset_index_bytes: 8, time_index_bytes: 0 }
    }

    fn groups(segments: &[SegmentSizes]) -> Vec<usize> {
        group_segments(segments, Offset(1 << 40), LIMITS)
    }

    #[test]
    fn neighbours_are_merged_while_they_fit() {
        let far = Offset(1 << 33);
        assert_eq!(groups(&[]), [0; 0]);
        assert_eq!(group_segments(&[segment(0, 500)], far, LIMITS), [1], "one that is too large stays as it is");
        let sizes = |sizes: [u64; 4]| {
            let segments: Vec<_> = (0..).zip(sizes).map(|(base, bytes)| segment(base, bytes)).collect();
            group_segments(&segments, Offset(4), LIMITS)
        };
        assert_eq!(sizes([50, 50, 1, 99]), [2, 2]);
        assert_eq!(sizes([50, 51, 49, 1]), [1, 2, 1]);
        assert_eq!(sizes([0, 0, 0, 0]), [3, 1], "three entries of 8 bytes fit into an index of 24");
    }

    #[test]
    fn offsets_must_fit_into_the_index() {
        let most = i64::from(i32::MAX);
        let apart = |end: i64| group_segments(&[segment(0, 1), segment(9, 1)], Offset(end), LIMITS);
        assert_eq!(apart(most + 1), [2]);
        assert_eq!(apart(most + 2), [1, 1]);
        assert_eq!(groups(&[segment(0, 1), segment(9, 0)]), [2], "an empty one has no offsets");
    }
}
