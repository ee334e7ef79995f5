//! Producers and consumers.

use super::asking::{Asked, Asking};
use super::batch::{PendingSend, StoredBatch};
use super::broker::Process;
use super::message::ErrorCode;
use super::transaction::Transacting;
use crate::command::{ConsumerSettings, ProducerSettings};
use crate::groups::member::Member;
use crate::ids::{
    BrokerId, ConsumerIndex, GroupId, LeaderEpoch, MessageId, Offset, ProducerIdAndEpoch, ProducerIndex, RecordId,
    Tick, TopicName,
};
use crate::rules::producer_sequences::Sequences;
use litemap::LiteMap;
use std::sync::Arc;

/// A producer, and its records for the partition that the world shows: `producer.open` are those.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Producer {
    pub id: ProducerIndex,
    /// Records given to `send()` so far.
    pub given: u32,
    #[cfg_attr(test, deprecated = "use `World::partition`")]
    pub queue: Queue,
    /// Of each topic with several partitions: where records without a key go now.
    pub sticky: LiteMap<TopicName, Sticky>,
    /// Its program has ended, and nothing was sent since. It may start again with other settings.
    pub ended: bool,
    /// Why its last records were given up, until it is given others or hears that some are stored.
    pub failed: Option<ErrorCode>,
    /// How many records it has given up on.
    pub given_up: usize,
    /// The last producer id that it was given, and its epoch. An idempotent producer has one from its start to its end.
    pub had: ProducerIdAndEpoch,
    /// Its part in transactions; none without a `transactional.id`.
    pub transacting: Option<Arc<Transacting>>,
}

/// The partition that a producer sticks to for records without a key (KIP-794).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Sticky {
    pub index: u16,
    /// How much has gone there since it was drawn.
    pub produced_bytes: u64,
    /// How often one was drawn.
    pub draws: u32,
}

/// What a producer has for one partition.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Queue {
    /// The producer's; the same for each partition.
    pub settings: ProducerSettings,
    /// The open batch of the partition.
    pub open: Vec<PendingSend>,
    pub flushing: bool,
    /// Requests that wait for an answer, with what they carry.
    pub asked: LiteMap<MessageId, Sent>,
    /// Batches that failed and are sent again, in the order in which they go.
    pub again: Vec<Again>,
    pub leader: LeaderKnown,
    /// How its batches are numbered, if it is idempotent.
    pub sequences: Sequences,
}

impl Queue {
    /// With nothing in it.
    #[must_use]
    pub fn new(settings: ProducerSettings, leader: LeaderKnown) -> Self {
        let (open, asked, again) = (Vec::new(), LiteMap::new(), Vec::new());
        Queue { settings, open, flushing: false, asked, again, leader, sequences: Sequences::default() }
    }
}

impl Queue {
    /// The records that the producer still keeps: not sent, sent again, or not answered.
    pub fn records(&self) -> impl Iterator<Item = RecordId> {
        let sent = self.asked.values().map(|sent| &sent.batch);
        let closed = sent.chain(self.again.iter().map(|again| &again.batch));
        let open = self.open.iter().map(|send| send.name);
        open.chain(closed.flat_map(|batch| batch.names.iter().copied()))
    }
}

/// A batch in flight.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sent {
    pub give_up: Tick,
    pub batch: Arc<StoredBatch>,
    /// How often it had failed before.
    pub attempts: u32,
}

/// A batch that failed, on its way into the log once more, if the first one is there already.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Again {
    pub batch: Arc<StoredBatch>,
    /// How often it has failed.
    pub attempts: u32,
    pub not_before: Tick,
    /// The leader epoch that its producer knew when it failed.
    pub tried: LeaderEpoch,
}

/// What a client knows of who leads the partition, and how it finds out. All but `leader`, `epoch` and `stale` is the
/// same for each partition: one request asks about all.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LeaderKnown {
    pub leader: Option<BrokerId>,
    pub epoch: LeaderEpoch,
    /// Its request for metadata, or how long it does not ask again.
    pub asks: Asking,
    /// Something went wrong: it asks before it does anything else.
    pub stale: bool,
    /// Which broker it asks next.
    pub next: BrokerId,
    /// How many answers in a row have told it nothing new, or not come: the longer it waits before it asks again.
    pub in_vain: u32,
    /// When it was last answered. After `metadata.max.age.ms` it asks unasked.
    pub answered: Tick,
}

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

impl LeaderKnown {
    /// The same of a partition of which the client has not heard.
    #[must_use]
    pub fn of_nobody(&self) -> LeaderKnown {
        LeaderKnown { leader: None, epoch: LeaderEpoch(-1), stale: false, ..*self }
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

/// A client's progress in refreshing its metadata: the part of [`LeaderKnown`] that all partitions share.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct MetadataRefresh {
    pub request: Asking,
    pub next_broker: BrokerId,
    pub failed_attempts: u32,
    pub last_response: Tick,
}

impl MetadataRefresh {
    pub(crate) const IDLE: Self = MetadataRefresh {
        request: Asking::Idle,
        next_broker: BrokerId(1),
        failed_attempts: 0,
        last_response: Tick::ZERO,
    };
}

impl LeaderKnown {
    /// Of a partition that the client hasn't heard of.
    pub(crate) const UNKNOWN: Self = LeaderKnown {
        leader: None,
        epoch: LeaderEpoch(-1),
        stale: false,
        asks: Asking::Idle,
        next: BrokerId(1),
        in_vain: 0,
        answered: Tick::ZERO,
    };

    pub(crate) fn refresh(&self) -> MetadataRefresh {
        MetadataRefresh {
            request: self.asks,
            next_broker: self.next,
            failed_attempts: self.in_vain,
            last_response: self.answered,
        }
    }

    pub(crate) fn with_refresh(self, refresh: MetadataRefresh) -> Self {
        let MetadataRefresh { request: asks, next_broker: next, failed_attempts: in_vain, last_response: answered } =
            refresh;
        LeaderKnown { asks, next, in_vain, answered, ..self }
    }
}
