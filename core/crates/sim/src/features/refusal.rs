//! Why a statement about one of the optional features is refused.

use super::TierProblem;
use crate::ids::ConsumerIndex;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FeatureRefusal {
    Tiering(TierProblem),
    LockDurationOutOfBounds,
    /// A consumer tried to join a share group.
    IsShareGroup,
    /// A share consumer tried to join a consumer group.
    IsConsumerGroup,
    Consumer(ConsumerIndex, ShareProblem),
}

/// Why a consumer can't do what was asked of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShareProblem {
    NotShareConsumer,
    NotExplicit,
    /// `on.error=release` needs a share consumer with explicit acknowledgements.
    CannotRelease,
    NoPosition,
    NoOffsets,
    UnacknowledgedRecords,
    NoSuchRecord,
    AmbiguousOffset,
}
