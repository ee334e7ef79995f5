//! Consumers.

use super::asking::Asked;
use super::batch::StoredBatch;
use super::broker::Process;
use super::client_metadata::LeaderKnown;
use crate::command::ConsumerSettings;
use crate::groups::member::Member;
use crate::ids::{ConsumerIndex, GroupId, LeaderEpoch, MessageId, Offset, Tick};
use litemap::LiteMap;
use std::sync::Arc;

/// A consumer, and its place in the partition that the world shows: `consumer.position` is there.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Consumer {
    pub id: ConsumerIndex,
    pub settings: ConsumerSettings,
    #[cfg_attr(test, deprecated = "use `World::partition`")]
    pub place: Place,
    /// What its program has folded so far; in memory, so a restart empties it.
    pub table: LiteMap<String, i64>,
    /// The last record that it has folded.
    pub folded: Option<Folded>,
    /// Records that polls have returned so far.
    pub read: u64,
    /// The program works on what the last poll returned.
    pub busy_until: Tick,
    /// When it last committed by itself, or began.
    pub auto_committed: Tick,
    /// It stopped: there was no offset to read from, and `auto.offset.reset` is `none`.
    pub stopped: Option<NoOffset>,
    /// Its part in a group; none if it is one of its own.
    pub membership: Option<Arc<GroupMembership>>,
}

/// A consumer as a member of a group: a process that can end and stand still.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct GroupMembership {
    pub process: Process,
    pub member: Member,
    /// Its request to the coordinator that waits for an answer.
    pub asked: Option<Asked>,
}

impl Consumer {
    /// Whose offsets it commits.
    #[must_use]
    pub fn group(&self) -> GroupId {
        self.settings.member.map_or(GroupId::Alone(self.id), |member| GroupId::Named(member.group))
    }

    /// Whether its program runs. One that is no member always does.
    #[must_use]
    pub fn process(&self) -> Process {
        self.membership.as_ref().map_or(Process::Up, |membership| membership.process)
    }
}

/// Why a consumer has no offset to read from. Names are Kafka's exceptions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum NoOffset {
    /// `NoOffsetForPartitionException`: nothing was committed.
    NeverCommitted,
    /// `OffsetOutOfRangeException`.
    OutOfRange,
}

/// Where a consumer is in one partition.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Place {
    /// It reads this partition.
    pub assigned: bool,
    /// The next offset that `poll()` returns.
    pub position: Offset,
    /// Fetched and not yet returned.
    pub buffer: Vec<Arc<StoredBatch>>,
    pub fetch: Option<Asked>,
    /// The offset of its last fetch.
    pub last_asked: Option<Offset>,
    pub commit: Option<Asked>,
    pub leader: LeaderKnown,
    /// The epoch of the last record it has read; none before the first.
    pub position_epoch: Option<LeaderEpoch>,
    /// The leader is new: where its epoch ended must be asked before the next fetch (KIP-320).
    pub validates: bool,
    /// What the consumer was last told of its committed offset.
    pub confirmed: Option<Offset>,
    /// An open transaction may still change the offset to begin at, so it waits (`require_stable`).
    pub unstable: bool,
}

impl Place {
    /// At the beginning of a partition that it does not read.
    #[must_use]
    pub fn new(leader: LeaderKnown) -> Self {
        Place {
            assigned: false,
            position: Offset::ZERO,
            buffer: Vec::new(),
            fetch: None,
            last_asked: None,
            commit: None,
            leader,
            position_epoch: None,
            validates: false,
            confirmed: None,
            unstable: false,
        }
    }

    /// Whether something was fetched that was not returned yet.
    #[must_use]
    pub fn has_records(&self) -> bool {
        self.buffer.iter().any(|batch| batch.last_offset() >= self.position)
    }

    /// Its requests that wait for an answer.
    pub fn asked(&self) -> impl Iterator<Item = Asked> {
        self.fetch.into_iter().chain(self.commit)
    }

    /// Whether one of them is this.
    #[must_use]
    pub fn awaits(&self, request: MessageId) -> bool {
        self.asked().any(|asked| asked.request == request)
    }
}

/// A record that a program has looked at, and what it did to the table.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Folded {
    pub offset: Offset,
    pub key: String,
    /// False if the program left the table as it was.
    pub changed: bool,
}
