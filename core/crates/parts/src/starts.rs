//! The versions that a learner starts from. `starts/` has all of them, in a folder for each scene.

use crate::Part;

/// The version that the part's scene opens with.
#[must_use]
pub fn naive_version(part: Part) -> &'static str {
    match part {
        Part::ApplyRecord => include_str!("../starts/02/last.rhai"),
        Part::SegmentsToDelete => include_str!("../starts/02a/first.rhai"),
        Part::PartitionForKey => include_str!("../starts/03/remainder.rhai"),
        Part::HighWatermark => include_str!("../starts/04/leader.rhai"),
        Part::ChooseLeader => include_str!("../starts/04a/live.rhai"),
        Part::HandleWrite => include_str!("../starts/05/at-once.rhai"),
        Part::KeepRecord => include_str!("../starts/05a/values.rhai"),
        Part::TruncateTo => include_str!("../starts/06/high-watermark.rhai"),
        Part::AssignPartitions => include_str!("../starts/07/range.rhai"),
        Part::CheckBatch => include_str!("../starts/08/append.rhai"),
    }
}
