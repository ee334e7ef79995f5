//! Every kind of event, by subject.

use super::{
    BrokerEvent, ClientEvent, ClusterEvent, ConsumerEvent, ControllerEvent, GroupEvent, LogEvent, NetworkEvent,
    ProcessEvent, ProducerEvent, Refusal, ReplicaEvent, RoutineEvent, TransactionEvent,
};
use crate::command::Command;
use crate::features::{CacheEvent, FaultEvent, GroupName, Note, ShareEvent, TierEvent, ZoneEvent};
use crate::ids::{BrokerId, ConsumerIndex, ProducerIndex};
use std::mem::discriminant;

#[derive(Debug, PartialEq, Eq)]
pub enum EventKind {
    /// A script or a person asked for this. Changes nothing by itself.
    Commanded(Command),
    /// The command before could not be done; nothing changed.
    Refused(Refusal),
    /// Nothing happened until now.
    TimePassed {
        ms: i64,
    },
    Routine(RoutineEvent),

    Cluster(ClusterEvent),
    Network(NetworkEvent),
    Process(ProcessEvent),
    Controller(ControllerEvent),
    Broker(BrokerEvent),
    Replica(ReplicaEvent),
    Log(LogEvent),
    Group(GroupEvent),
    Transaction(TransactionEvent),
    Client(ClientEvent),
    Producer(ProducerIndex, ProducerEvent),
    Consumer(ConsumerIndex, ConsumerEvent),

    Share(GroupName, ShareEvent),
    Tier(TierEvent),
    Zone(ZoneEvent),
    Cache(BrokerId, CacheEvent),
    Fault(FaultEvent),
    /// Bookkeeping of those features: a broker or client notes something that changes no outcome by itself.
    Noted(Note),
}

impl EventKind {
    /// Whether both are the same variant of the same subject, whatever they carry.
    #[must_use]
    pub fn is_same_variant(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Routine(one), Self::Routine(other)) => discriminant(one) == discriminant(other),
            (Self::Cluster(one), Self::Cluster(other)) => discriminant(one) == discriminant(other),
            (Self::Network(one), Self::Network(other)) => discriminant(one) == discriminant(other),
            (Self::Process(one), Self::Process(other)) => discriminant(one) == discriminant(other),
            (Self::Controller(one), Self::Controller(other)) => discriminant(one) == discriminant(other),
            (Self::Broker(one), Self::Broker(other)) => discriminant(one) == discriminant(other),
            (Self::Replica(one), Self::Replica(other)) => discriminant(one) == discriminant(other),
            (Self::Log(one), Self::Log(other)) => discriminant(one) == discriminant(other),
            (Self::Group(one), Self::Group(other)) => discriminant(one) == discriminant(other),
            (Self::Transaction(one), Self::Transaction(other)) => discriminant(one) == discriminant(other),
            (Self::Client(one), Self::Client(other)) => discriminant(one) == discriminant(other),
            (Self::Tier(one), Self::Tier(other)) => discriminant(one) == discriminant(other),
            (Self::Zone(one), Self::Zone(other)) => discriminant(one) == discriminant(other),
            (Self::Fault(one), Self::Fault(other)) => discriminant(one) == discriminant(other),
            (Self::Producer(_, one), Self::Producer(_, other)) => discriminant(one) == discriminant(other),
            (Self::Consumer(_, one), Self::Consumer(_, other)) => discriminant(one) == discriminant(other),
            (Self::Share(_, one), Self::Share(_, other)) => discriminant(one) == discriminant(other),
            (Self::Cache(_, one), Self::Cache(_, other)) => discriminant(one) == discriminant(other),
            _ => discriminant(self) == discriminant(other),
        }
    }
}
