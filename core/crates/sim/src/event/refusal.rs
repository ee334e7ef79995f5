//! Commands that could not be done.

use crate::ids::{
    BrokerId, ConsumerIndex, ControllerId, Endpoint, MessageId, Offset, PartitionId, ProducerIndex, TopicName,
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
    Cluster(super::ClusterRefusal),
}
