//! What the optional features do. An event with offsets is about its `Event::partition`.

use super::{
    AcknowledgeType, BatchRead, ClientOptions, DelayedFetch, Delivery, GroupName, GroupOverrides, HeldResponse,
    InFlightRecord, MemberId, PageCacheSettings, ReadReplica, RemoteSegment, RemoteStore, SessionKey, ShareConsumer,
    SharePartition, ShareSession, TierSettings,
};
use crate::client::ErrorCode;
use crate::command::ConsumerSettings;
use crate::ids::{
    BrokerId, ConsumerIndex, Endpoint, LeaderEpoch, MessageId, Offset, PartitionId, RecordId, Tick, TopicName,
};
use crate::state::Withheld;
use crate::state::admin::ConfigUpdate;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// The cluster has started with settings of these features.
    BrokersConfigured,
    /// A topic has a setting that no metadata record carries.
    TopicConfigured(ConfigUpdate),
    ClientConfigured(Endpoint, ClientOptions),
    /// A share group's topics have changed, so its members get new targets.
    Rebalanced(GroupName),
    Fetch(BrokerId, MessageId, FetchNote),
    Session(SessionKey, SessionNote),
    Heartbeat(GroupName, MemberId, HeartbeatNote),
    Client(ConsumerIndex, ClientNote),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum FetchNote {
    Delayed(DelayedFetch),
    Resumed,
    /// It fails in the same way as the last one.
    FailedAgain(Withheld),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[rustfmt::skip]
pub enum SessionNote {
    Stored(ShareSession),
    Closed,
    /// The leader answers a simulated consumer's fetch. `last` is the last partition that had records.
    RecordsSent { consumer: ConsumerIndex, request: MessageId, last: PartitionId, bytes: u64 },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[rustfmt::skip]
pub enum HeartbeatNote {
    /// It leaves the member's assignment as it is.
    Heard { expires: Option<Tick> },
    Missed { expires: Tick },
    Resubscribed { topics: Vec<String> },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[rustfmt::skip]
pub enum ClientNote {
    PollStarted { deadline: Option<Tick> },
    Marked(super::Acknowledge),
    Renewing,
    /// It has no records if the response was lost.
    FetchEnded { request: MessageId, records: Vec<Delivery> },
    /// The next poll returns the renewed records again.
    AcknowledgementConfirmed { request: MessageId, renewed: Vec<Delivery> },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[rustfmt::skip]
pub enum ShareEvent {
    Configured(GroupOverrides),
    /// Takes the place of `ConsumerAdded`.
    ConsumerStarted { consumer: ConsumerIndex, settings: Box<ConsumerSettings>, share: Box<ShareConsumer> },
    Joined { member: MemberId, topics: Vec<String>, rack: Option<String> },
    Assigned { member: MemberId, partitions: Vec<PartitionId>, expires: Option<Tick> },
    Left { member: MemberId, timed_out: bool },
    /// A leader has read the persisted state. If there was none, `share.auto.offset.reset` chose the offset.
    Loaded { broker: BrokerId, epoch: LeaderEpoch, start_offset: Offset, is_reset: bool },
    /// The only way in which records change their state. `window` is the one afterwards.
    RecordsChanged { broker: BrokerId, cause: ShareCause, records: Vec<RecordChange>, window: SharePartition },
    /// Takes the place of `RecordsRead`, once for each partition. Only a `poll` command returns no records.
    Polled { consumer: ConsumerIndex, records: Vec<Delivery> },
    /// Under `on.error=release`, the handler gives up on its first task.
    HandlerFailed { consumer: ConsumerIndex, offset: Offset },
    /// `kept` is what the consumer still holds once all of this commit's requests are sent.
    AcknowledgementSent {
        consumer: ConsumerIndex, broker: BrokerId, records: Vec<(Delivery, AcknowledgeType)>, kept: Vec<Delivery>,
    },
    AcknowledgementFailed { consumer: ConsumerIndex, request: MessageId, offsets: Vec<Offset>, error: ErrorCode },
    /// An operator has set the start offset, or deleted it.
    OffsetAltered { to: Option<Offset> },
    Deleted,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ShareCause {
    Acquired(MemberId),
    /// Accepted, released, rejected or renewed, as each record's state shows.
    Acknowledged(MemberId),
    LockExpired(MemberId),
    /// The member has closed, or its connection has.
    SessionClosed(MemberId),
    /// The broker no longer leads, or has no members left. Its locks are forgotten.
    Unloaded,
    /// Everything from here to the new start offset was deleted before the group finished it.
    LogStartMoved {
        from: Offset,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RecordChange {
    pub offset: Offset,
    /// `None` if the log doesn't have it.
    pub record: Option<RecordId>,
    pub after: InFlightRecord,
}

/// When total retention moves the log start offset, the event is the usual `SegmentsDeleted`, at the leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[rustfmt::skip]
pub enum TierEvent {
    Configured { topic: TopicName, settings: TierSettings },
    StoreChanged(RemoteStore),
    CopyStarted { broker: BrokerId, segment: RemoteSegment },
    Copied { broker: BrokerId, segment: RemoteSegment },
    /// Reported once for each outage. If the store is up, the broker no longer leads.
    CopyFailed { broker: BrokerId, segment: RemoteSegment, is_store_down: bool },
    /// The active segment is past local retention, so it is closed in order to be copied.
    Rolled { broker: BrokerId, base: Offset },
    /// `to` is the new local start offset.
    LocalDeleted { broker: BrokerId, files: Vec<Offset>, to: Offset, by_size: bool },
    RemoteDeleted { broker: BrokerId, segments: Vec<RemoteSegment> },
    /// `to` is exclusive.
    RemoteRead { broker: BrokerId, client: Endpoint, from: Offset, to: Offset, took_ms: i64 },
    /// Repeats aren't reported. If the store is up, it is slower than `remote.fetch.max.wait.ms`.
    RemoteReadFailed { broker: BrokerId, request: MessageId, offset: Offset, is_store_down: bool },
    /// `OFFSET_MOVED_TO_TIERED_STORAGE`. The follower can't go on while the store is down.
    OffsetMoved { leader: BrokerId, follower: BrokerId, request: MessageId, is_store_down: bool },
    /// The follower, whose log ended at `from`, starts again at the leader's local start offset.
    ReplicaRebuilt { broker: BrokerId, leader: BrokerId, from: Offset, to: Offset },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[rustfmt::skip]
pub enum ZoneEvent {
    /// The leader answers with a preferred read replica instead of records.
    Redirected { leader: BrokerId, request: MessageId, replica: BrokerId },
    ReplicaPreferred { consumer: ConsumerIndex, replica: ReadReplica },
    ReturnedToLeader { consumer: ConsumerIndex, from: BrokerId, why: ReturnCause },
}

/// Appends, truncations and deletions change a page cache too, without events of their own.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[rustfmt::skip]
pub enum CacheEvent {
    Configured(PageCacheSettings),
    /// One partition's batches in a fetch response. There is at least one.
    Read { client: Endpoint, batches: Vec<BatchRead> },
    /// By their last offsets. A `Flushed` comes first if any of them weren't on the disk.
    Evicted { batches: Vec<Offset> },
    ResponseHeld { request: MessageId, response: HeldResponse },
    ResponseReleased { request: MessageId },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReturnCause {
    /// `metadata.max.age.ms` has passed.
    Expired,
    NewLeader,
    Unreachable,
    Error(crate::state::ErrorCode),
}

impl ShareEvent {
    /// The share partition's start offset afterwards, for an event at its leader.
    #[must_use]
    pub fn start_offset(&self) -> Option<Offset> {
        match self {
            Self::Loaded { start_offset, .. } => Some(*start_offset),
            Self::RecordsChanged { window, .. } => Some(window.start_offset()),
            _ => None,
        }
    }
}
