//! Every kind of event, by subject.

use super::{
    BrokerEvent, ClientEvent, ClusterEvent, ConsumerEvent, ControllerEvent, GroupEvent, LogEvent, NetworkEvent,
    ProcessEvent, ProducerEvent, Refusal, ReplicaEvent, RoutineEvent, TransactionEvent,
};
use crate::command::Command;
use crate::features::{CacheEvent, FaultEvent, GroupName, Note, ShareEvent, TierEvent, ZoneEvent};
use crate::ids::{BrokerId, ConsumerIndex, ProducerIndex};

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
