//! What each consumer was doing, at every moment of a run. Findings read it, and pictures draw it.
//!
//! The world folds it from its events (`world/consumer/timeline.rs`). It decides nothing, and is no part of a world's
//! hash. A world that doesn't keep its events keeps only the latest spans of each list.

mod spans;

pub use spans::{SPANS_KEPT, SpanList, TimeSpan};

use crate::application::{Failure, HandlerSettings};
use crate::command::ConsumerSettings;
use crate::ids::{GroupId, Offset, PartitionId, RecordId, Tick, TopicName};
use crate::state::PauseReason;
use rpds::RedBlackTreeMapSync;
use std::ops::Range;
use std::sync::Arc;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ConsumerTimeline {
    pub poll_loop: SpanList<ConsumerActivity>,
    /// A lane for each worker that its handler has had.
    pub workers: Vec<SpanList<ConsumerActivity>>,
    pub polls: SpanList<PollState>,
    /// What it takes itself to own. A member that has been removed only finds out at its next poll.
    pub claims: RedBlackTreeMapSync<PartitionId, SpanList<Option<Claim>>>,
    /// These two are moments, and don't last.
    pub failures: SpanList<FailedAttempt>,
    pub turns: SpanList<(GroupId, Turn)>,
    pub setups: SpanList<Setup>,
    /// While it is frozen, the work that its poll loop has left, and how long each record takes.
    pub(crate) suspended: Vec<(ConsumerActivity, i64)>,
}

/// A record in a consumer's hands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeldRecord {
    pub partition: PartitionId,
    pub offset: Offset,
    pub id: RecordId,
    /// Before this attempt.
    pub failed_attempts: u32,
}

/// The one thing that a lane is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConsumerActivity {
    /// It is waiting for records: the loop inside `poll()`, and a worker at its queue.
    Waiting,
    Working(HeldRecord),
    /// It is waiting to retry the record. If it `is_polling`, it has paused only that partition.
    Backoff {
        record: HeldRecord,
        is_polling: bool,
    },
    /// It is waiting for the record to be `delay.ms` old.
    Delayed(HeldRecord),
    /// It is waiting for its producer.
    Writing,
    Committing,
    Rejoining,
    /// Its program doesn't call `poll()`, because it polls by hand or has had a fatal error.
    NotPolling,
    Frozen,
    Down {
        is_clean: bool,
    },
}

impl ConsumerActivity {
    #[must_use]
    pub fn record(self) -> Option<HeldRecord> {
        match self {
            Self::Working(record) | Self::Backoff { record, .. } | Self::Delayed(record) => Some(record),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PollState {
    /// An idle loop calls `poll()` again at once, so it counts as inside it.
    Inside,
    /// A poll has returned. Each span is the gap until the next, which `max.poll.interval.ms` limits.
    Returned,
    /// There is no process.
    Ended,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Claim {
    pub group: GroupId,
    pub paused: Option<PauseReason>,
    pub is_frozen: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailedAttempt {
    pub partition: PartitionId,
    pub offset: Offset,
    pub failure: Failure,
}

/// What became of a consumer, as a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    Starts,
    Stops,
    Crashes,
    Freezes,
    Resumes,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setup {
    pub group: GroupId,
    pub topic: TopicName,
    pub settings: ConsumerSettings,
    pub handler: Option<Arc<HandlerSettings>>,
}

impl ConsumerTimeline {
    /// The lanes that work on records at this time.
    #[must_use]
    pub fn work_lanes(&self, time: Tick) -> &[SpanList<ConsumerActivity>] {
        let pool = self.setups.at(time).and_then(|setup| setup.value.handler?.pool);
        match pool {
            Some(pool) => &self.workers[..pool.workers.into()],
            None => std::slice::from_ref(&self.poll_loop),
        }
    }

    /// The times between two polls.
    pub fn poll_gaps(&self, window: Range<Tick>) -> impl Iterator<Item = TimeSpan<PollState>> {
        self.polls.spans(window).filter(|span| span.value == PollState::Returned)
    }

    /// The last failure of this record until then.
    #[must_use]
    pub fn last_failure(&self, record: HeldRecord, window: Range<Tick>) -> Option<TimeSpan<FailedAttempt>> {
        self.failures
            .entries(window)
            .rfind(|it| (it.value.partition, it.value.offset) == (record.partition, record.offset))
    }
}
