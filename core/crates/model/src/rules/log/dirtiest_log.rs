//! Which log a cleaner takes next (Kafka: `LogCleanerManager.grabFilthiestCompactedLog`).
//!
//! A cleaning rewrites the clean part of a log too, so it has to be worth it: a log waits until more than
//! `min.cleanable.dirty.ratio` of it is dirty, or until something in it is older than `max.compaction.lag.ms`.

use crate::ids::Tick;
use std::cmp::Ordering;

/// `log.cleaner.backoff.ms`: a cleaner that has found nothing to do looks again after this long.
pub const CLEANER_BACKOFF_MS: i64 = 15_000;

/// The first look at `from` or later, of a cleaner that has had nothing to do since then.
#[must_use]
pub fn next_cleaner_look(since: Tick, from: Tick) -> Tick {
    let looks = (from.0 - since.0 + CLEANER_BACKOFF_MS - 1) / CLEANER_BACKOFF_MS;
    since.plus_ms(looks.max(0) * CLEANER_BACKOFF_MS)
}

/// What a cleaner knows of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DirtyLog {
    pub clean_bytes: u64,
    pub cleanable_bytes: u64,
    /// `min.cleanable.dirty.ratio`, in millionths.
    pub min_dirty_millionths: u32,
    /// By how much the oldest dirty segment is older than `max.compaction.lag.ms` allows.
    pub overdue_ms: i64,
}

/// Whether a log is cleaned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cleaning {
    /// More than `min.cleanable.dirty.ratio` of it is dirty.
    DirtyEnough,
    /// It is clean enough, but something in it has waited for longer than `max.compaction.lag.ms`.
    Overdue,
    /// It waits for more dirt.
    Waits,
}

const MILLION: u128 = 1_000_000;

/// Is the log worth cleaning? The dirty ratio has to exceed the minimum, not just reach it.
#[must_use]
pub fn judge_log(log: DirtyLog) -> Cleaning {
    let dirty = u128::from(log.cleanable_bytes) * MILLION;
    if dirty > u128::from(log.min_dirty_millionths) * total_bytes(log) {
        Cleaning::DirtyEnough
    } else if log.overdue_ms > 0 && log.cleanable_bytes > 0 {
        Cleaning::Overdue
    } else {
        Cleaning::Waits
    }
}

/// The number of the log that is cleaned next: of those that are worth it, the dirtiest.
#[must_use]
pub fn dirtiest_log(logs: &[DirtyLog]) -> Option<usize> {
    let worth = logs.iter().enumerate().filter(|(_, log)| judge_log(**log) != Cleaning::Waits);
    // The first of equals.
    worth.reduce(|one, other| if by_dirt(*one.1, *other.1).is_lt() { other } else { one }).map(|(number, _)| number)
}

fn by_dirt(one: DirtyLog, other: DirtyLog) -> Ordering {
    let dirt = |log: DirtyLog, beside: DirtyLog| u128::from(log.cleanable_bytes) * total_bytes(beside);
    dirt(one, other).cmp(&dirt(other, one))
}

fn total_bytes(log: DirtyLog) -> u128 {
    u128::from(log.clean_bytes) + u128::from(log.cleanable_bytes)
}

/// By how much a log is overdue. `first_timestamps_ms` are those of the first batches of its dirty segments, without
/// the active one (Kafka: `maxCompactionDelay`).
#[must_use]
pub fn overdue_ms(first_timestamps_ms: impl IntoIterator<Item = i64>, max_compaction_lag_ms: i64, now_ms: i64) -> i64 {
    let earliest_ms = first_timestamps_ms.into_iter().filter(|timestamp_ms| *timestamp_ms > 0).min();
    let due_ms = now_ms.saturating_sub(max_compaction_lag_ms.max(0));
    earliest_ms.map_or(0, |earliest_ms| due_ms.saturating_sub(earliest_ms).max(0))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(clean_bytes: u64, cleanable_bytes: u64) -> DirtyLog {
        DirtyLog { clean_bytes, cleanable_bytes, min_dirty_millionths: 500_000, overdue_ms: 0 }
    }

    #[test]
    fn a_cleaner_looks_every_fifteen_seconds() {
        let next = |from| next_cleaner_look(Tick(1_000), Tick(from)).0;
        assert_eq!([next(0), next(1_000), next(1_001), next(16_000)], [1_000, 1_000, 16_000, 16_000]);
    }

    #[test]
    fn just_the_ratio_is_not_enough() {
        assert_eq!(judge_log(log(200, 200)), Cleaning::Waits);
        assert_eq!(judge_log(log(200, 201)), Cleaning::DirtyEnough);
        assert_eq!(judge_log(log(0, 0)), Cleaning::Waits);
    }

    #[test]
    fn what_is_overdue_is_cleaned_if_there_is_anything_to_clean() {
        assert_eq!(judge_log(DirtyLog { overdue_ms: 1, ..log(900, 100) }), Cleaning::Overdue);
        assert_eq!(judge_log(DirtyLog { overdue_ms: 1, ..log(900, 0) }), Cleaning::Waits);
        assert_eq!(overdue_ms([-1, 3000, 2000], 500, 2500), 0, "at the limit it may still wait");
        assert_eq!(overdue_ms([-1, 3000, 2000], 500, 2510), 10);
        assert_eq!(overdue_ms([], 500, 2510), 0);
    }

    #[test]
    fn the_dirtiest_comes_first() {
        assert_eq!(dirtiest_log(&[log(300, 400), log(30, 60), log(10, 20), log(900, 100)]), Some(1));
        assert_eq!(dirtiest_log(&[log(300, 300), log(0, 0)]), None);
    }
}
