//! Commands that could not be done.

use crate::application::ApplicationRefusal;
use crate::client::ConnectionError;
use crate::command::Link;
use crate::features::{FaultRefusal, FeatureRefusal, TierProblem};
use crate::ids::{
    BrokerId, ConsumerIndex, ControllerId, Endpoint, MessageId, MessageKind, Offset, PartitionId, ProducerIndex, Tick,
    TopicName,
};
use crate::state::NoOffset;
use crate::transactions::ProducerStep;

/// Why a command could not be done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// `cluster` must come first.
    NoCluster,
    /// There is a cluster already.
    ClusterExists,
    NoSuchBroker(BrokerId),
    NoSuchProducer(ProducerIndex),
    NoSuchConsumer(ConsumerIndex),
    NoSuchPartition(PartitionId),
    NoSuchTopic(TopicName),
    /// Every replica of a partition is on another broker, and there are only so many.
    TooFewBrokers(u8),
    /// No broker could lead it.
    AllFenced,
    /// What only a leader does, nobody can do now.
    NobodyLeads,
    /// Kafka deletes no records on request where `cleanup.policy` doesn't have `delete`.
    NotDeleted,
    /// What is not committed can't be deleted; the mark is there.
    AboveHighWatermark(Offset),
    /// A topic never gets fewer partitions, or as many as it has.
    NoFewerPartitions(u16),
    /// It has no offset to read from, until it is given one.
    ConsumerStopped(ConsumerIndex, NoOffset),
    /// It is a group of its own, so nothing depends on how it ends.
    NoMember(ConsumerIndex),
    /// A group needs `__consumer_offsets`.
    NoCoordinator,
    /// It has no `transactional.id`.
    NotTransactional(ProducerIndex),
    /// A transactional id needs `__transaction_state`.
    NoTransactions,
    /// A transactional producer can't do that now.
    NotNow(ProducerIndex, ProducerStep),
    ProducerExists(ProducerIndex),
    ConsumerExists(ConsumerIndex),
    /// The leader does not fetch from itself.
    LeaderDoesNotFetch(BrokerId),
    /// It has asked and waits for the answer.
    AlreadyAsked(MessageId),
    /// The message was delivered, was dropped, or was never sent.
    NotOnTheWay(MessageId),
    /// There is no controller to do it, or none that leads.
    NoController,
    NoSuchController(ControllerId),
    /// It is down, or it stands still.
    NotRunning(Endpoint),
    /// It runs.
    Running(Endpoint),
    /// Only a leader can do that.
    DoesNotLead(BrokerId),
    /// It has been told of no leader to fetch from.
    HasNoLeader(BrokerId),
    /// What was flushed can't be lost, and what is not there can't be kept.
    CannotKeep {
        flushed: Offset,
        log_end: Offset,
    },
    /// It is registered.
    IsRegistered(BrokerId),
    /// The election would change nothing.
    NothingToElect,
    /// The partition is on these brokers, in this order, already.
    NothingToReassign,
    /// It counts as dead already.
    IsFenced(BrokerId),
    /// The world has stood still since the last command and nothing will become due.
    NothingDue,
    /// The consumer has no partition to commit an offset for.
    NoAssignment(ConsumerIndex),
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
    NoTopics,
    /// The command could mean `count` topics. A refusal is `Copy`, so it only has the first few.
    AmbiguousTopic {
        topics: [Option<TopicName>; 3],
        count: usize,
        partition: Option<u16>,
    },
    /// The command is for one partition, and the topic has `count`.
    AmbiguousPartition {
        topic: TopicName,
        count: usize,
    },
    Connection(ConnectionError),
    Application(ApplicationRefusal),
    Feature(FeatureRefusal),
    Fault(FaultRefusal),
    /// A broker keeps its `node.id` while an external client is connected.
    NodeIdInUse(BrokerId),
    /// It is negative, or too far ahead.
    InvalidTimestamp(Tick),
    /// The consumer isn't assigned this partition, or any.
    NotAssigned(ConsumerIndex, Option<PartitionId>),
    /// The link has no message of this kind.
    NothingInFlight {
        kind: MessageKind,
        link: Link,
    },
}

impl From<FeatureRefusal> for Refusal {
    fn from(refusal: FeatureRefusal) -> Self {
        Refusal::Feature(refusal)
    }
}

impl From<FaultRefusal> for Refusal {
    fn from(refusal: FaultRefusal) -> Self {
        Refusal::Fault(refusal)
    }
}

impl From<TierProblem> for Refusal {
    fn from(problem: TierProblem) -> Self {
        FeatureRefusal::Tiering(problem).into()
    }
}
