//! The settings of a consumer, with their parsing, printing and reference rows.

mod membership;
pub(super) mod options;
pub(super) mod parse;
mod print;

pub use membership::{GroupProtocol, Membership, RemoteAssignor, Strategies};

use crate::rules::fold::Program;

/// The consumer's settings that the world models, with Kafka's defaults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ConsumerSettings {
    pub polls: Polls,
    /// Where to begin without a committed offset, or outside the log.
    pub auto_offset_reset: OffsetReset,
    /// How many records one poll returns at most.
    pub max_poll_records: u32,
    /// How long the program works on each record before it polls again. Not a setting of Kafka's.
    pub work_ms: u32,
    /// What it folds the records into, if it does.
    pub program: Option<Program>,
    /// It reads the partitions that it was given (`assign()`), not the whole topic.
    pub assigned: bool,
    /// `auto.commit.interval.ms`, if `enable.auto.commit` is on. Here it is off unless it is chosen.
    pub auto_commit_ms: Option<u32>,
    /// `isolation.level` is `read_committed`.
    pub reads_committed: bool,
    /// None: it is a group of its own, and reads everything.
    pub member: Option<Membership>,
}

impl ConsumerSettings {
    /// How it joins its group. With `assign()` it only commits there.
    #[must_use]
    pub fn subscription(&self) -> Option<Membership> {
        self.member.filter(|_| !self.assigned)
    }
}

/// The default of `auto.commit.interval.ms`.
pub const AUTO_COMMIT_MS: u32 = 5_000;

impl Default for ConsumerSettings {
    fn default() -> Self {
        ConsumerSettings {
            polls: Polls::InALoop,
            auto_offset_reset: OffsetReset::Latest,
            max_poll_records: 500,
            work_ms: 0,
            program: None,
            assigned: false,
            auto_commit_ms: None,
            reads_committed: false,
            member: None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Polls {
    InALoop,
    ByHand,
}

/// `auto.offset.reset`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum OffsetReset {
    Earliest,
    Latest,
    /// The consumer stops with an error.
    None,
    /// The first record that is no older than this, in milliseconds (KIP-1106).
    ByDuration(u64),
}
