//! What the three features do. An event with offsets is about its `Event::partition`.

use super::{
    AcknowledgeType, Delivery, FeatureState, GroupName, InFlightRecord, MemberId, ReadReplica, RemoteSegment,
    RemoteStore, Settings,
};
use crate::client::{Erased, Errors};
use crate::event::{EventKind, RoutineEvent, Subject};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, Offset, PartitionId, RecordId, TopicName};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum FeatureEvent {
    Share(GroupName, ShareEvent),
    Tier(TierEvent),
    Zone(ZoneEvent),
    /// Bookkeeping: a broker or client notes something that changes no outcome by itself.
    Noted(Note),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    Settings,
    /// A fetch begins or ends its wait.
    Fetch(BrokerId),
    Session(BrokerId),
    Heartbeat(Endpoint),
    Client(ConsumerIndex),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[rustfmt::skip]
pub enum ShareEvent {
    Configured(Settings),
    /// Takes the place of `ConsumerAdded`.
    ConsumerStarted { consumer: ConsumerIndex, settings: Box<crate::command::ConsumerSettings> },
    Joined { member: MemberId },
    Assigned { member: MemberId, partitions: Vec<PartitionId> },
    Left { member: MemberId, timed_out: bool },
    /// A leader has read the persisted state. If there was none, `share.auto.offset.reset` chose the offset.
    Loaded { broker: BrokerId, start_offset: Offset, is_reset: bool },
    /// The only way in which records change their state. `start_offset` is the one afterwards.
    RecordsChanged { broker: BrokerId, cause: ShareCause, records: Vec<RecordChange>, start_offset: Offset },
    /// Takes the place of `RecordsRead`, once for each partition. Only a `poll` command returns no records.
    Polled { consumer: ConsumerIndex, records: Vec<Delivery> },
    /// Under `on.error=release`, the handler gives up on its first task.
    HandlerFailed { consumer: ConsumerIndex, offset: Offset },
    AcknowledgementSent { consumer: ConsumerIndex, broker: BrokerId, records: Vec<(Offset, AcknowledgeType)> },
    AcknowledgementFailed { consumer: ConsumerIndex, offsets: Vec<Offset>, error: Errors },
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
    Configured { topic: TopicName, settings: Settings },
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
    RemoteReadFailed { broker: BrokerId, client: Endpoint, offset: Offset, is_store_down: bool },
    /// `OFFSET_MOVED_TO_TIERED_STORAGE`. The follower can't go on while the store is down.
    OffsetMoved { leader: BrokerId, follower: BrokerId, is_store_down: bool },
    /// The follower, whose log ended at `from`, starts again at the leader's local start offset.
    ReplicaRebuilt { broker: BrokerId, leader: BrokerId, from: Offset, to: Offset },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[rustfmt::skip]
pub enum ZoneEvent {
    /// The leader answers with a preferred read replica instead of records.
    Redirected { leader: BrokerId, client: Endpoint, replica: BrokerId },
    ReplicaPreferred { consumer: ConsumerIndex, replica: ReadReplica },
    ReturnedToLeader { consumer: ConsumerIndex, from: BrokerId, why: ReturnCause },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReturnCause {
    /// `metadata.max.age.ms` has passed.
    Expired,
    NewLeader,
    Unreachable,
    Error(crate::state::ErrorCode),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FeatureRefusal {
    /// See [`install`](super::install).
    NotInstalled,
    /// Says what is wrong, as a clause.
    Invalid(&'static str),
    /// The same, to follow the consumer's name.
    Consumer(ConsumerIndex, &'static str),
}

/// An event with the state that it leads to.
#[derive(Debug, PartialEq, Eq)]
pub struct FeatureUpdate {
    pub event: Erased<FeatureEvent>,
    pub state: Erased<FeatureState>,
    pub(crate) subjects: Vec<Subject>,
    pub(crate) is_bookkeeping: bool,
}

impl EventKind {
    #[doc(hidden)]
    #[must_use]
    pub fn feature(&self) -> Option<&FeatureEvent> {
        if let EventKind::Routine(RoutineEvent::Feature(update)) = self { Some(&update.event) } else { None }
    }
}

impl FeatureEvent {
    /// The broker or client at which it happens.
    #[must_use]
    pub fn actor(&self) -> Option<Endpoint> {
        use {ShareEvent as S, TierEvent as T, ZoneEvent as Z};
        match self {
            Self::Share(_, S::Joined { member } | S::Assigned { member, .. } | S::Left { member, .. }) => {
                Some(member.client)
            }
            Self::Share(
                _,
                S::ConsumerStarted { consumer, .. }
                | S::Polled { consumer, .. }
                | S::HandlerFailed { consumer, .. }
                | S::AcknowledgementSent { consumer, .. }
                | S::AcknowledgementFailed { consumer, .. },
            )
            | Self::Zone(Z::ReplicaPreferred { consumer, .. } | Z::ReturnedToLeader { consumer, .. }) => {
                Some((*consumer).into())
            }
            Self::Share(_, S::Loaded { broker, .. } | S::RecordsChanged { broker, .. })
            | Self::Zone(Z::Redirected { leader: broker, .. })
            | Self::Tier(
                T::CopyStarted { broker, .. }
                | T::Copied { broker, .. }
                | T::CopyFailed { broker, .. }
                | T::Rolled { broker, .. }
                | T::LocalDeleted { broker, .. }
                | T::RemoteDeleted { broker, .. }
                | T::RemoteRead { broker, .. }
                | T::RemoteReadFailed { broker, .. }
                | T::OffsetMoved { leader: broker, .. }
                | T::ReplicaRebuilt { broker, .. },
            ) => Some((*broker).into()),
            Self::Share(_, S::Configured(_) | S::OffsetAltered { .. } | S::Deleted)
            | Self::Tier(T::Configured { .. } | T::StoreChanged(_))
            | Self::Noted(_) => None,
        }
    }

    pub(crate) fn subjects(&self) -> Vec<Subject> {
        use ShareEvent::{Assigned, ConsumerStarted, Joined, Left};
        match (self, self.actor()) {
            (Self::Tier(TierEvent::ReplicaRebuilt { broker, .. }), _) => {
                vec![Subject::Log(*broker), Subject::Segments(*broker), Subject::HighWatermark(*broker)]
            }
            (Self::Tier(_), Some(Endpoint::Broker(id))) => vec![Subject::Segments(id)],
            (_, Some(Endpoint::Broker(id))) => vec![Subject::Waiting(id)],
            (
                Self::Share(_, ConsumerStarted { .. } | Joined { .. } | Assigned { .. } | Left { .. }),
                Some(Endpoint::Consumer(id)),
            ) => vec![Subject::Member(id)],
            (_, Some(Endpoint::Consumer(id))) => vec![Subject::Position(id)],
            _ => Vec::new(),
        }
    }

    /// How many records it lists.
    pub(crate) fn record_count(&self) -> usize {
        match self {
            Self::Share(_, ShareEvent::RecordsChanged { records, .. }) => records.len(),
            Self::Share(_, ShareEvent::Polled { records, .. }) => records.len(),
            _ => 0,
        }
    }

    pub(crate) fn is_bookkeeping(&self) -> bool {
        match self {
            Self::Share(_, ShareEvent::RecordsChanged { cause, records, .. }) => {
                records.is_empty() && *cause == ShareCause::Unloaded
            }
            _ => matches!(self, Self::Noted(_)),
        }
    }
}

impl From<FeatureRefusal> for crate::event::Refusal {
    fn from(refusal: FeatureRefusal) -> Self {
        crate::event::ClusterRefusal::Feature(refusal).into()
    }
}
