//! When a coordinator forgets a committed offset (Kafka: `OffsetExpirationConditionImpl`, `offsets.retention.minutes`).
//!
//! A group that works keeps its offsets, however old they are. Once nobody is in it any more, they have seven days. A
//! consumer that was told its partitions (`assign()`) is in no group, so there the last commit counts.

use crate::ids::Tick;
use crate::rules::regular_check::next_check;

/// `offsets.retention.minutes`.
pub const OFFSETS_RETENTION_MS: i64 = 604_800_000;
/// `offsets.retention.check.interval.ms`.
pub const OFFSETS_CHECK_INTERVAL_MS: i64 = 600_000;

/// Whose offset it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OffsetOwner {
    /// A group with a member that polls.
    Group,
    /// A group whose last member left then.
    EmptyGroup { since: Tick },
    /// A consumer that was told its partitions.
    Assigned,
}

/// From when on the offset may be forgotten; never, as long as its group works.
#[must_use]
pub fn offset_expires_at(owner: OffsetOwner, committed: Tick) -> Option<Tick> {
    offset_expires_after(owner, committed, OFFSETS_RETENTION_MS)
}

/// [`offset_expires_at`] with a custom `offsets.retention.minutes`.
#[must_use]
pub fn offset_expires_after(owner: OffsetOwner, committed: Tick, retention_ms: i64) -> Option<Tick> {
    match owner {
        OffsetOwner::Group => None,
        OffsetOwner::EmptyGroup { since } => Some(since.plus_ms(retention_ms)),
        OffsetOwner::Assigned => Some(committed.plus_ms(retention_ms)),
    }
}

/// The first look at `from` or later, of a coordinator that has looked every ten minutes since then.
#[must_use]
pub fn next_expiry_check(since: Tick, from: Tick) -> Tick {
    next_check(since, OFFSETS_CHECK_INTERVAL_MS, from)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_group_that_works_keeps_its_offsets() {
        let week = OFFSETS_RETENTION_MS;
        assert_eq!(offset_expires_at(OffsetOwner::Group, Tick(5)), None);
        assert_eq!(offset_expires_at(OffsetOwner::EmptyGroup { since: Tick(9) }, Tick(5)), Some(Tick(week + 9)));
        assert_eq!(offset_expires_at(OffsetOwner::Assigned, Tick(5)), Some(Tick(week + 5)));
    }

    #[test]
    fn a_coordinator_looks_every_ten_minutes() {
        let next = |from| next_expiry_check(Tick(1_000), Tick(from)).0;
        assert_eq!([next(0), next(601_000), next(601_001)], [601_000, 601_000, 1_201_000]);
    }
}
