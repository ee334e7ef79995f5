//! Which segments of a tiered log are copied, and which leave the broker's disk (KIP-405; Kafka: `RemoteLogManager`,
//! `UnifiedLog.deletableSegments`).

use super::retention::{Retention, SegmentFacts, segments_to_delete};
use crate::ids::Offset;

/// The first segment with records that the store lacks, if it is closed and all of it is stable.
#[must_use]
pub fn segment_to_copy(segments: &[SegmentFacts], copied_end: Offset, last_stable_offset: Offset) -> Option<usize> {
    let next = segments.iter().position(|segment| segment.end > copied_end)?;
    (!segments[next].is_active && segments[next].end <= last_stable_offset).then_some(next)
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LocalCleanup {
    /// How many of the oldest segments go.
    pub deleted: usize,
    /// The active segment has expired, and is closed so that it can be copied.
    pub rolls: bool,
}

/// `by` has the local limits. However old a segment is, it stays until it has been copied.
#[must_use]
pub fn local_cleanup(segments: &[SegmentFacts], by: Retention, copied_end: Offset) -> LocalCleanup {
    let expired = &segments[..segments_to_delete(segments, by)];
    let deleted = expired.iter().take_while(|segment| segment.end <= copied_end.max(by.log_start)).count();
    LocalCleanup { deleted, rolls: expired.get(deleted).is_some_and(|segment| segment.is_active) }
}
