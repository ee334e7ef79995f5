//! What cutting a log at an offset does (Kafka: `UnifiedLog.truncateTo`).
//!
//! A follower cuts what its leader does not have. Only whole batches can be cut away, so one that holds the offset goes
//! with all its records; the log end is the offset all the same.

use crate::ids::Offset;

/// How a log is cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Truncate {
    /// There is nothing at the offset or above.
    Nothing,
    /// Batches with records at the offset or above go.
    Cut,
    /// All that the log has lies above: it is emptied, and starts at the offset.
    StartOver,
}

/// Cuts a log whose first segment begins at `first_base`, so that it ends at `to`.
#[must_use]
pub fn truncate_to(to: Offset, first_base: Offset, log_end: Offset) -> Truncate {
    if to >= log_end {
        Truncate::Nothing
    } else if first_base > to {
        Truncate::StartOver
    } else {
        Truncate::Cut
    }
}

/// Where a log starts, up to where it is committed, and where it ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Marks {
    pub log_start: Offset,
    pub high_watermark: Offset,
    pub log_end: Offset,
}

/// The marks of a log that has been cut at `to`: none of them stays above it.
#[must_use]
pub fn marks_after(cut: Truncate, to: Offset, marks: Marks) -> Marks {
    match cut {
        Truncate::Nothing => marks,
        Truncate::Cut => {
            Marks { log_start: marks.log_start.min(to), high_watermark: marks.high_watermark.min(to), log_end: to }
        }
        Truncate::StartOver => Marks { log_start: to, high_watermark: to, log_end: to },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn above_inside_and_below_the_log() {
        let cut = |to| truncate_to(Offset(to), Offset(5), Offset(9));
        assert_eq!(
            [cut(9), cut(8), cut(5), cut(4)],
            [Truncate::Nothing, Truncate::Cut, Truncate::Cut, Truncate::StartOver]
        );
    }

    #[test]
    fn no_mark_stays_above_the_cut() {
        let marks =
            |start, mark, end| Marks { log_start: Offset(start), high_watermark: Offset(mark), log_end: Offset(end) };
        let cut = |cut, to| marks_after(cut, Offset(to), marks(2, 6, 9));
        assert_eq!(cut(Truncate::Nothing, 9), marks(2, 6, 9));
        assert_eq!(cut(Truncate::Cut, 7), marks(2, 6, 7));
        assert_eq!(cut(Truncate::Cut, 1), marks(1, 1, 1));
        assert_eq!(cut(Truncate::StartOver, 12), marks(12, 12, 12));
    }
}
