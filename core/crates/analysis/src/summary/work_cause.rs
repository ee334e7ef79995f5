//! Causes in what a consumer's program was doing.

use kafka_lab_sim::application::{DatabaseName, Failure};

use super::Cause;
use super::finding::{Reason, Stamp};
use super::missed_polls::MissedPoll;
use crate::ids::{ConsumerIndex, Offset, PartitionId, TopicName};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorkCause {
    /// One attempt at one record took this long, or has so far.
    SlowRecord {
        consumer: ConsumerIndex,
        partition: PartitionId,
        offset: Offset,
        ms: i64,
        is_ongoing: bool,
    },
    /// The time between two polls went to this many records.
    LongPoll {
        consumer: ConsumerIndex,
        records: usize,
        ms: i64,
    },
    /// One topic's records took this much of the time, so another's waited.
    Starved {
        heavy: TopicName,
        starved: TopicName,
        ms: i64,
    },
    /// Its program, which polls by hand, didn't.
    NoPolls {
        consumer: ConsumerIndex,
        ms: i64,
        is_owner: bool,
    },
    /// It left its group, and its timeline has yet to say why, or has forgotten.
    MissedPoll(MissedPoll),
    /// Its program didn't poll, until it was removed from its group.
    StoppedPolling {
        consumer: ConsumerIndex,
        interval_ms: u32,
    },
    Paused {
        consumer: ConsumerIndex,
        is_ongoing: bool,
    },
    AwaitedDelay {
        consumer: ConsumerIndex,
        delay_ms: u32,
    },
    AwaitedOutput {
        consumer: ConsumerIndex,
    },
    AwaitedCommit {
        consumer: ConsumerIndex,
    },
    /// A rebalance waited for a member's next poll.
    AwaitedMember {
        consumer: ConsumerIndex,
        is_ongoing: bool,
    },
    /// A handler gave up on a record before its service was back. `outage_ms` counts from its first attempt.
    RetriesTooShort {
        service: DatabaseName,
        retries: u32,
        backoff_ms: u32,
        span_ms: i64,
        outage_ms: Option<i64>,
    },
    /// A service did a record's work twice.
    CalledAgain {
        consumer: ConsumerIndex,
        service: DatabaseName,
        after_timeout: bool,
    },
    /// `close()` auto-committed a poll that wasn't finished.
    CommittedOnClose {
        consumer: ConsumerIndex,
    },
    /// Auto-commit saved the position while workers still had the records before it.
    AutoCommitsForWorkers {
        consumer: ConsumerIndex,
    },
    CommitsHighest {
        consumer: ConsumerIndex,
    },
    /// Two workers had records with one key.
    WorkerOvertook {
        consumer: ConsumerIndex,
    },
    /// A handler moved records to a retry topic, where no group will read them.
    RetryTopicUnread {
        topic: TopicName,
        failure: Failure,
    },
    /// A record was deleted from the retry or dead-letter topic to which a handler had moved it.
    DeletedWhileSetAside {
        topic: TopicName,
    },
}

impl WorkCause {
    pub(super) fn at(self, at: Stamp) -> Reason {
        Cause::Work(self).at(at)
    }
}
