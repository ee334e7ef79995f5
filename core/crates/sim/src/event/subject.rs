//! What an event is about. "Who touched this last?" and "where do two runs first differ?" are asked by subject.

use super::{
    BrokerEvent, ClientEvent, ClusterEvent, ConsumerEvent, ControllerEvent, EventKind, GroupEvent, LogEvent,
    NetworkEvent, ProcessEvent, ReplicaEvent,
};
use crate::command::Link;
use crate::ids::{
    BrokerId, ConsumerIndex, ControllerId, Endpoint, GroupIndex, MessageId, ProducerIndex, RecordId, TransactionalId,
};
use crate::state::MetadataRecord;

/// A thing that events change. Its name is the same in every fork of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    Cluster,
    Network,
    /// The rule of what becomes of records that have been read.
    Storage,
    Link(Link),
    /// The records and the end of a broker's log.
    Log(BrokerId),
    HighWatermark(BrokerId),
    /// What the leader knows of a follower's log end.
    FollowerEnd(BrokerId),
    /// Requests that wait at a broker.
    Waiting(BrokerId),
    Fetcher(BrokerId),
    Producer(ProducerIndex),
    Record(RecordId),
    Message(MessageId),
    Position(ConsumerIndex),
    CommittedOffset(ConsumerIndex),
    /// A consumer's part in its group.
    Member(ConsumerIndex),
    /// A group, at its coordinator.
    Group(GroupIndex),
    /// A transactional id, at its coordinator.
    Transaction(TransactionalId),
    LogStart(BrokerId),
    /// The files of a broker's log.
    Segments(BrokerId),
    /// The table that a consumer's program keeps.
    Table(ConsumerIndex),
    /// Whether a process runs.
    Process(Endpoint),
    /// What is on a broker's disk for good.
    Disk(BrokerId),
    Clock(BrokerId),
    /// Whether a broker leads or follows, and in which epoch.
    Role(BrokerId),
    /// The in-sync replicas, as leader and controller have them.
    Isr,
    /// The partition as the controllers have it: leader, epochs, lists.
    Partition,
    /// A broker as the controllers have it.
    Registration(BrokerId),
    /// When the controller last heard of a broker.
    Session(BrokerId),
    MetadataCommit,
    /// A controller's part in the quorum.
    Quorum(ControllerId),
    /// What a broker believes of the cluster.
    Image(BrokerId),
    /// What a broker owes the controller.
    Duties(BrokerId),
    /// Whom a client takes for the leader.
    Leader(Endpoint),
    TopicSettings,
    CommitRule,
    TruncationRule,
}

impl Subject {
    /// Each partition has one of its own.
    #[must_use]
    pub fn is_of_partition(self) -> bool {
        match self {
            Subject::Log(_)
            | Subject::HighWatermark(_)
            | Subject::FollowerEnd(_)
            | Subject::Waiting(_)
            | Subject::Fetcher(_)
            | Subject::Position(_)
            | Subject::CommittedOffset(_)
            | Subject::LogStart(_)
            | Subject::Segments(_)
            | Subject::Disk(_)
            | Subject::Role(_)
            | Subject::Isr
            | Subject::Partition
            | Subject::Leader(_)
            | Subject::TopicSettings => true,
            Subject::Cluster
            | Subject::Network
            | Subject::Storage
            | Subject::Link(_)
            | Subject::Producer(_)
            | Subject::Record(_)
            | Subject::Message(_)
            | Subject::Table(_)
            | Subject::Member(_)
            | Subject::Group(_)
            | Subject::Transaction(_)
            | Subject::Process(_)
            | Subject::Clock(_)
            | Subject::Registration(_)
            | Subject::Session(_)
            | Subject::MetadataCommit
            | Subject::Quorum(_)
            | Subject::Image(_)
            | Subject::Duties(_)
            | Subject::CommitRule
            | Subject::TruncationRule => false,
        }
    }
}

impl EventKind {
    /// What this event changed, the most telling subject first; empty for what changes nothing.
    #[must_use]
    pub fn subjects(&self) -> Vec<Subject> {
        match self {
            EventKind::Commanded(_) | EventKind::Refused(_) | EventKind::TimePassed { .. } => Vec::new(),
            EventKind::Routine(event) => event.subjects(),
            EventKind::Cluster(event) => event.subjects(),
            EventKind::Network(event) => event.subjects(),
            EventKind::Process(event) => event.subjects(),
            EventKind::Broker(event) => event.subjects(),
            EventKind::Replica(event) => event.subjects(),
            EventKind::Log(event) => event.subjects(),
            EventKind::Controller(event) => event.subjects(),
            EventKind::Client(event) => event.subjects(),
            EventKind::Group(event) => event.subjects(),
            EventKind::Transaction(event) => event.subjects(),
            EventKind::Producer(producer, event) => event.subjects(*producer),
            EventKind::Consumer(consumer, event) => event.subjects(*consumer),
            EventKind::Share(..) | EventKind::Tier(_) | EventKind::Zone(_) | EventKind::Cache(..) => {
                self.feature_subjects()
            }
            EventKind::Fault(_) | EventKind::Noted(_) => Vec::new(),
        }
    }

    /// What this event was decided by, besides its trigger.
    #[must_use]
    pub fn decided_by(&self) -> Vec<Subject> {
        match self {
            EventKind::Log(LogEvent::BatchAppended { broker, .. } | LogEvent::BatchCopied { broker, .. }) => {
                vec![Subject::Log(*broker)]
            }
            EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { broker, ends, .. }) => {
                let followers = ends.iter().filter(|(id, _)| id != broker);
                [Subject::Log(*broker)].into_iter().chain(followers.map(|(id, _)| Subject::FollowerEnd(*id))).collect()
            }
            EventKind::Replica(ReplicaEvent::HighWatermarkLearned { broker, .. }) => {
                vec![Subject::Log(*broker), Subject::HighWatermark(*broker)]
            }
            EventKind::Network(
                NetworkEvent::MessageDelivered { message } | NetworkEvent::MessageDropped { message },
            ) => {
                vec![Subject::Message(message.id), Subject::Link(message.link()), Subject::Process(message.id.to)]
            }
            EventKind::Log(LogEvent::LogTruncated { broker, .. }) => {
                vec![Subject::Role(*broker), Subject::Log(*broker)]
            }
            EventKind::Replica(
                ReplicaEvent::BecameLeader { broker, .. } | ReplicaEvent::BecameFollower { broker, .. },
            ) => {
                vec![Subject::Image(*broker), Subject::Log(*broker)]
            }
            EventKind::Replica(ReplicaEvent::IsrProposed { .. } | ReplicaEvent::IsrCommitted { .. }) => {
                vec![Subject::Isr]
            }
            EventKind::Controller(ControllerEvent::MetadataAppended { record, .. }) => match &**record {
                MetadataRecord::BrokerRegistrationChange { broker, .. } => {
                    vec![Subject::Session(*broker), Subject::Registration(*broker)]
                }
                MetadataRecord::PartitionChange { .. } => vec![Subject::Partition],
                _ => Vec::new(),
            },
            EventKind::Broker(BrokerEvent::MetadataReplayed { .. })
            | EventKind::Controller(ControllerEvent::MetadataMarkLearned { .. }) => vec![Subject::MetadataCommit],
            EventKind::Controller(ControllerEvent::MetadataTruncated { controller, .. }) => {
                vec![Subject::Quorum(*controller)]
            }
            EventKind::Broker(BrokerEvent::LogDirFailed { .. })
            | EventKind::Process(ProcessEvent::StartFailed { .. })
            | EventKind::Cluster(ClusterEvent::InternalTopicMissing { .. }) => self.subjects(),
            EventKind::Client(ClientEvent::AddressUnreachable { broker, .. }) => {
                vec![Subject::Process((*broker).into())]
            }
            EventKind::Log(LogEvent::LogDeleted { .. }) => vec![Subject::MetadataCommit],
            EventKind::Group(GroupEvent::CoordinatorBelowMinIsr { .. }) => vec![Subject::Isr, Subject::TopicSettings],
            EventKind::Log(LogEvent::LogStartMoved { .. }) => vec![Subject::Storage],
            EventKind::Log(
                LogEvent::SegmentRolled { broker, .. }
                | LogEvent::SegmentsDeleted { broker, .. }
                | LogEvent::CleaningBegan { broker, .. }
                | LogEvent::LogCleaned { broker, .. },
            ) => {
                vec![Subject::Log(*broker), Subject::Segments(*broker), Subject::TopicSettings]
            }
            EventKind::Group(GroupEvent::OffsetExpired { .. } | GroupEvent::OffsetLoaded { .. }) => self.subjects(),
            EventKind::Consumer(consumer, event) => event.decided_by(*consumer),
            _ => Vec::new(),
        }
    }
}

impl ConsumerEvent {
    fn decided_by(&self, consumer: ConsumerIndex) -> Vec<Subject> {
        match self {
            Self::TruncationDetected { .. } | Self::RecordsRead { .. } => vec![Subject::Position(consumer)],
            Self::ConsumerRestarted { .. } => vec![Subject::CommittedOffset(consumer)],
            Self::PartitionAssigned { .. } | Self::PartitionRevoked { .. } | Self::CommitRefused { .. } => {
                vec![Subject::Member(consumer)]
            }
            Self::RowChanged { .. } => vec![Subject::Table(consumer)],
            Self::PositionReset { .. } => vec![Subject::LogStart(BrokerId(1)), Subject::HighWatermark(BrokerId(1))],
            _ => Vec::new(),
        }
    }
}
