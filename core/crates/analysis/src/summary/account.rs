//! The states that a record can be in, and how many records are in each.

use kafka_lab_sim::application::DatabaseName;
use kafka_lab_sim::features::{GroupName, ZoneBytes};

use crate::bytes::Compression;
use crate::ids::{GroupId, ProducerIndex, TopicName};

/// Where a record is for its producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum WriteState {
    Pending,
    InTransaction,
    Stored,
    Aborted,
    Interrupted,
    Failed,
    Lost,
}

/// Every record that a producer was given is in exactly one of these counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WriteCounts {
    /// In the producer's buffer, on the network, or waiting for an acknowledgement.
    pub pending: usize,
    /// In the log, in a transaction that hasn't ended.
    pub in_transaction: usize,
    /// In the leader's log, unless retention, compaction or a deletion has since removed it.
    pub stored: usize,
    /// Its transaction was aborted, or can no longer commit.
    pub aborted: usize,
    /// The write ended before anyone could rely on it, as when a handler crashes with its output still buffered.
    pub interrupted: usize,
    /// The application got an error.
    pub failed: usize,
    /// None of the above: the application got no error, and the leader doesn't have it.
    pub lost: usize,
}

impl WriteCounts {
    #[must_use]
    pub fn total(&self) -> usize {
        self.pending + self.in_transaction + self.stored + self.aborted + self.interrupted + self.failed + self.lost
    }

    pub(super) fn of(&mut self, state: WriteState) -> &mut usize {
        match state {
            WriteState::Pending => &mut self.pending,
            WriteState::InTransaction => &mut self.in_transaction,
            WriteState::Stored => &mut self.stored,
            WriteState::Aborted => &mut self.aborted,
            WriteState::Interrupted => &mut self.interrupted,
            WriteState::Failed => &mut self.failed,
            WriteState::Lost => &mut self.lost,
        }
    }
}

/// Where a record in a log is for a group.
#[derive(Clone, Copy, Debug)]
pub(super) enum ReadState {
    Waiting,
    InProgress,
    Processed,
    Exempt,
    Skipped(super::finding::Reason),
}

/// Every record that was stored in a group's partitions is in exactly one of these counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ReadCounts {
    /// The group can still read it.
    pub waiting: usize,
    /// It was polled, but its processing or its transaction's output isn't complete.
    pub in_progress: usize,
    /// At least once. For an external client, its offset was committed.
    pub processed: usize,
    /// It is older than the group's first position, aborted, compacted away, or passed by a seek.
    pub exempt: usize,
    /// None of the above: the group has moved past it, or it was deleted first.
    pub skipped: usize,
}

impl ReadCounts {
    #[must_use]
    pub fn total(&self) -> usize {
        self.waiting + self.in_progress + self.processed + self.exempt + self.skipped
    }

    pub(super) fn add(&mut self, state: ReadState) {
        *match state {
            ReadState::Waiting => &mut self.waiting,
            ReadState::InProgress => &mut self.in_progress,
            ReadState::Processed => &mut self.processed,
            ReadState::Exempt => &mut self.exempt,
            ReadState::Skipped(_) => &mut self.skipped,
        } += 1;
    }
}

/// Each record that a group has moved to a retry or dead-letter topic is in one of these counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SetAsideCounts {
    /// By whoever read it there.
    pub processed: usize,
    /// It is on its way to that topic, or to a reader of the retry topic.
    pub waiting: usize,
    /// It is in a retry topic, and no group is going to read it.
    pub unread: usize,
    pub dead_lettered: usize,
    /// The reader of that topic dropped it.
    pub skipped: usize,
    pub deleted: usize,
}

impl SetAsideCounts {
    #[must_use]
    pub fn total(&self) -> usize {
        self.processed + self.waiting + self.unread + self.dead_lettered + self.skipped + self.deleted
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServiceCounts {
    /// Those whose work it has done.
    pub records: usize,
    pub duplicates: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RowCounts {
    /// Including the duplicates.
    pub rows: usize,
    pub duplicates: usize,
    pub outbox: usize,
}

/// Each record that a filter, a branch, a lookup or a count has taken is in one of these, apart from `overcounts`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OperatorCounts {
    pub passed: usize,
    pub filtered: usize,
    pub counted: usize,
    /// Its window had closed.
    pub late: usize,
    /// A lookup found nothing for it.
    pub without_row: usize,
    /// It lacks a key or a value.
    pub ignored: usize,
    pub table_updates: usize,
    /// How often a record was added to a total that already had it.
    pub overcounts: usize,
}

/// Each record in a share group's partitions is in one of these counts, apart from `redelivered`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ShareCounts {
    pub accepted: usize,
    pub locked: usize,
    pub waiting: usize,
    pub rejected: usize,
    pub at_limit: usize,
    /// Before the group had finished it.
    pub deleted: usize,
    /// It is older than the group's start offset, aborted, or compacted away.
    pub exempt: usize,
    /// Deliveries after a record's first.
    pub redelivered: usize,
}

impl ShareCounts {
    pub(super) fn plus(self, other: Self) -> Self {
        ShareCounts {
            accepted: self.accepted + other.accepted,
            locked: self.locked + other.locked,
            waiting: self.waiting + other.waiting,
            rejected: self.rejected + other.rejected,
            at_limit: self.at_limit + other.at_limit,
            deleted: self.deleted + other.deleted,
            exempt: self.exempt + other.exempt,
            redelivered: self.redelivered + other.redelivered,
        }
    }
}

/// Where a tiered topic's records and markers are, going by its leaders' disks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TierCounts {
    pub only_remote: usize,
    pub both: usize,
    pub only_local: usize,
}

/// Where every record is, for its producer and for each group that subscribes to it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Account {
    pub producers: Vec<(ProducerIndex, WriteCounts)>,
    pub groups: Vec<(GroupId, ReadCounts)>,
    pub operators: Vec<(GroupId, OperatorCounts)>,
    pub databases: Vec<(DatabaseName, RowCounts)>,
    /// What became of those of a group's `processed` records that it only moved to another topic.
    pub set_aside: Vec<(GroupId, SetAsideCounts)>,
    pub services: Vec<(DatabaseName, ServiceCounts)>,
    pub shares: Vec<(GroupName, ShareCounts)>,
    pub tiers: Vec<(TopicName, TierCounts)>,
    /// How many different records each dead-letter topic has stored.
    pub dead_letters: Vec<(TopicName, usize)>,
    /// How many of a producer's records are further attempts at an earlier one.
    pub resent: Vec<(ProducerIndex, usize)>,
    /// The size of a producer's batches before and after compression.
    pub compression: Vec<(ProducerIndex, Compression, [u64; 2])>,
    /// Only if a client has a zone.
    pub cross_zone: Option<ZoneBytes>,
}
