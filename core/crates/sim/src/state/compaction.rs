//! What a broker's log cleaner knows of a replica, and what a cleaning leaves.

use crate::batch::StoredBatch;
use crate::ids::{Offset, RecordId, Tick};
use crate::rules::record_retention::RecordRetention;
use std::sync::Arc;

/// Kept with each replica.
#[derive(Clone, Debug, PartialEq, Eq, Default, Hash)]
pub struct Compaction {
    /// The log is clean below this, by `cleaner-offset-checkpoint`. None: it was never cleaned.
    pub clean_to: Option<Offset>,
    /// The cleaning that is under way.
    pub running: Option<Arc<RunningCleaning>>,
}

/// A cleaning that has noted where each key stands last, and is writing the log anew.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RunningCleaning {
    pub first_dirty: Offset,
    /// Nothing from here on is touched.
    pub upper_bound: Offset,
    pub until: Tick,
    /// The offset map: of each key in the dirty part, where its latest record is. Ascending.
    pub latest: Vec<Offset>,
    /// What the log will be. Nothing that is written meanwhile changes it.
    pub cleaned: Arc<CleanedLog>,
}

/// A log after a cleaning, from its beginning to where the next one will begin.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CleanedLog {
    pub next_dirty: Offset,
    /// How many segments were there.
    pub replaced: usize,
    pub segments: Vec<CleanedSegment>,
    pub gone: Vec<GoneRecord>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CleanedSegment {
    pub base: Offset,
    pub batches: Vec<Arc<StoredBatch>>,
}

/// A record that a cleaning has left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct GoneRecord {
    pub offset: Offset,
    pub record: RecordId,
    pub why: RecordRetention,
}

impl GoneRecord {
    /// The reason for a record of an aborted transaction, which never enters the offset map.
    pub const ABORTED: RecordRetention = RecordRetention::NotMapped;
}

impl Compaction {
    /// The log ends at `end` now. A cleaning that is under way is given up (`LogCleaner.abortAndPauseCleaning`).
    pub(crate) fn cut(&mut self, end: Offset) {
        self.running = None;
        self.clean_to = self.clean_to.map(|clean_to| clean_to.min(end));
    }
}
