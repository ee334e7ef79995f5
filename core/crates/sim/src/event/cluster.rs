//! Events and refusals of cluster operations: adding and removing brokers, deleting topics, full disks and expiry.

use super::{EventKind, Refusal, Subject};
use crate::application::ApplicationRefusal;
use crate::client::{ConnectionError, NodeIds};
use crate::command::{ElectionType, Link};
use crate::host::Address;
use crate::ids::{
    BrokerId, ConsumerIndex, ControllerId, Endpoint, GroupId, MessageKind, Offset, PartitionId, Rack, Tick, TopicName,
    TransactionalId,
};
use crate::state::TopicId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ClusterEvent {
    /// A machine with an empty disk. `starts` counts the starts of earlier machines with the same id.
    BrokerAdded {
        broker: BrokerId,
        rack: Option<Rack>,
        starts: u32,
    },
    /// The machine and its disk are gone. It is still assigned `replicas` partitions, `offline` of them leaderless.
    BrokerRemoved {
        broker: BrokerId,
        replicas: usize,
        offline: usize,
    },
    DiskFilled {
        broker: BrokerId,
    },
    DiskFreed {
        broker: BrokerId,
    },
    /// An append found the disk full. The broker halts at the end of the step.
    LogDirFailed {
        broker: BrokerId,
    },
    /// The broker exited during startup because its disk is full.
    StartFailed {
        broker: BrokerId,
    },
    /// The quorum has committed the deletion. A later topic with this name gets `next_id`.
    TopicDeleted {
        controller: ControllerId,
        topic: TopicName,
        next_id: TopicId,
    },
    /// A broker has learned of the deletion, and removes its replica of this partition.
    LogDeleted {
        broker: BrokerId,
    },
    /// A client's metadata for this partition catches up with a deletion.
    TopicIdLearned {
        client: Endpoint,
        topic_id: TopicId,
        forgets_leader: bool,
        needs_refresh: bool,
    },
    /// A client needs an internal topic that has too few brokers to be created. Reported once.
    InternalTopicMissing {
        topic: TopicName,
        replication_factor: u8,
        brokers: usize,
    },
    /// A coordinator can't write to this partition of its internal topic. Reported once for each ISR.
    CoordinatorBelowMinIsr {
        broker: BrokerId,
        topic: TopicName,
        isr: usize,
        min_isr: usize,
    },
    TransactionalIdExpired {
        broker: BrokerId,
        id: TransactionalId,
        expiration_ms: u32,
    },
    /// Takes the place of [`EventKind::Commanded`] for a line that isn't a command. `word` is its first word.
    #[doc(hidden)]
    StatementStarted {
        word: &'static str,
    },
    /// Every partition of the topic already has the leader that this election is for.
    #[doc(hidden)]
    ElectionNotNeeded {
        topic: TopicName,
        kind: ElectionType,
    },
    #[doc(hidden)]
    NodeIdsSet(NodeIds),
    /// The broker won't fetch this partition until it restarts.
    #[doc(hidden)]
    ReplicaStalled {
        broker: BrokerId,
    },
    /// [`EventKind::OffsetCommitted`] for a commit that no simulated consumer made.
    #[doc(hidden)]
    GroupOffsetCommitted {
        broker: BrokerId,
        group: GroupId,
        offset: Offset,
    },
    #[doc(hidden)]
    AddressConfigured {
        broker: BrokerId,
        address: Address,
    },
    /// A client finds nothing at the address that the broker advertises.
    #[doc(hidden)]
    AddressUnreachable {
        client: Endpoint,
        broker: BrokerId,
        address: Address,
    },
    #[doc(hidden)]
    DiskResized {
        broker: BrokerId,
        bytes: u64,
    },
}

impl ClusterEvent {
    pub(super) fn subjects(self) -> Vec<Subject> {
        match self {
            Self::BrokerAdded { broker, .. }
            | Self::BrokerRemoved { broker, .. }
            | Self::DiskFilled { broker }
            | Self::DiskResized { broker, .. }
            | Self::AddressConfigured { broker, .. }
            | Self::DiskFreed { broker }
            | Self::LogDirFailed { broker }
            | Self::StartFailed { broker } => vec![Subject::Process(broker.into())],
            Self::TopicIdLearned { client, .. } | Self::AddressUnreachable { client, .. } => {
                vec![Subject::Leader(client)]
            }
            Self::ReplicaStalled { broker } => vec![Subject::Role(broker)],
            Self::TopicDeleted { .. } => vec![Subject::MetadataCommit, Subject::Partition],
            Self::LogDeleted { broker } => vec![Subject::Log(broker), Subject::Role(broker), Subject::Disk(broker)],
            Self::InternalTopicMissing { .. } | Self::NodeIdsSet(_) => vec![Subject::Cluster],
            Self::CoordinatorBelowMinIsr { broker, .. } => vec![Subject::Waiting(broker)],
            Self::TransactionalIdExpired { id, .. } => vec![Subject::Transaction(id)],
            Self::GroupOffsetCommitted { group: GroupId::Named(group), .. } => vec![Subject::Group(group)],
            Self::GroupOffsetCommitted { .. } | Self::StatementStarted { .. } | Self::ElectionNotNeeded { .. } => {
                Vec::new()
            }
        }
    }

    pub(super) fn decided_by(self) -> Vec<Subject> {
        match self {
            Self::LogDirFailed { .. } | Self::StartFailed { .. } | Self::InternalTopicMissing { .. } => self.subjects(),
            Self::AddressUnreachable { broker, .. } => vec![Subject::Process(broker.into())],
            Self::LogDeleted { .. } => vec![Subject::MetadataCommit],
            Self::CoordinatorBelowMinIsr { .. } => vec![Subject::Isr, Subject::TopicSettings],
            _ => Vec::new(),
        }
    }
}

impl From<ClusterEvent> for EventKind {
    fn from(event: ClusterEvent) -> Self {
        EventKind::Cluster(event)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ClusterRefusal {
    BrokerExists(BrokerId),
    TooManyBrokers,
    LastBroker(BrokerId),
    /// The broker exists, but the controller doesn't know it yet.
    NotRegistered(BrokerId),
    /// A topic has more replicas than there are brokers to spread them over.
    TooFewTargets {
        topic: TopicName,
        replication_factor: u8,
    },
    AlreadySpread,
    /// Deleting an internal topic isn't simulated.
    InternalTopic(TopicName),
    DiskAlreadyFull(BrokerId),
    DiskNotFull(BrokerId),
    /// The command needs a topic, and there is none.
    #[doc(hidden)]
    NoTopics,
    /// The command could mean `count` topics. A refusal is `Copy`, so it only has the first few.
    #[doc(hidden)]
    AmbiguousTopic {
        topics: [Option<TopicName>; 3],
        count: usize,
        partition: Option<u16>,
    },
    /// The command is for one partition, and the topic has `count`.
    #[doc(hidden)]
    AmbiguousPartition {
        topic: TopicName,
        count: usize,
    },
    #[doc(hidden)]
    Connection(ConnectionError),
    #[doc(hidden)]
    Application(ApplicationRefusal),
    #[doc(hidden)]
    Feature(crate::features::FeatureRefusal),
    #[doc(hidden)]
    Fault(crate::features::FaultRefusal),
    /// A broker keeps its `node.id` while an external client is connected.
    #[doc(hidden)]
    NodeIdInUse(BrokerId),
    /// It is negative, or too far ahead.
    #[doc(hidden)]
    InvalidTimestamp(Tick),
    /// The consumer isn't assigned this partition, or any.
    #[doc(hidden)]
    NotAssigned(ConsumerIndex, Option<PartitionId>),
    /// The link has no message of this kind.
    #[doc(hidden)]
    NothingInFlight {
        kind: MessageKind,
        link: Link,
    },
}

impl From<ClusterRefusal> for Refusal {
    fn from(refusal: ClusterRefusal) -> Self {
        Refusal::Cluster(refusal)
    }
}
