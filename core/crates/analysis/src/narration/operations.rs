//! Sentences about cluster operations: adding and removing brokers, deleting topics, full disks and expiry.

use super::names::subject;
use super::time::duration;
use super::{Noun, Sentence};

use crate::command::ElectionType;
use crate::event::{
    BrokerEvent, ClientEvent, ClusterEvent, ControllerEvent, EventKind, GroupEvent, LogEvent, ProcessEvent,
    ReplicaEvent, TransactionEvent,
};
use crate::ids::{BrokerId, TopicName};

#[expect(clippy::too_many_lines, reason = "a table with one row per event")]
pub(super) fn sentence(kind: &EventKind) -> Option<Sentence> {
    Some(match *kind {
        EventKind::Broker(BrokerEvent::BrokerAdded { broker, rack, .. }) => subject(broker)
            .say(rack.map_or_else(|| " is added".to_owned(), |rack| format!(" is added in rack {rack}")))
            .say(", with an empty disk. Kafka doesn't reassign partitions to it by itself."),
        EventKind::Broker(BrokerEvent::BrokerRemoved { broker, replicas, offline }) => {
            subject(broker).say(removed(broker, replicas, offline))
        }
        EventKind::Controller(ControllerEvent::ElectionNotNeeded { topic, kind }) => {
            let leader = if kind == ElectionType::Preferred { "its preferred" } else { "a" };
            Sentence::new().say(format!("every partition of {topic} already has {leader} leader."))
        }
        EventKind::Group(GroupEvent::OffsetCommitted { broker, group, offset, .. }) => {
            subject(broker).say(format!(" saves offset {offset} for group {group}."))
        }
        EventKind::Cluster(ClusterEvent::NodeIdsSet(ids)) => {
            Sentence::new().say(format!("the brokers have the node ids {ids}."))
        }
        EventKind::Replica(ReplicaEvent::ReplicaStalled { broker }) => {
            subject(broker).say(" is out of sync, and won't copy this partition until it restarts.")
        }
        EventKind::Broker(BrokerEvent::AddressConfigured { broker, address }) => {
            subject(broker).say(format!(" is configured to advertise {address} when it starts."))
        }
        EventKind::Client(ClientEvent::AddressUnreachable { client, broker, address }) => {
            subject(client).say(format!(" can't connect to {address}, which broker {broker} advertises."))
        }
        EventKind::Broker(BrokerEvent::DiskResized { broker, bytes }) => {
            subject(broker).say(format!("'s disk holds {bytes} bytes."))
        }
        EventKind::Broker(BrokerEvent::DiskFilled { broker }) => subject(broker).say("'s disk is full."),
        EventKind::Broker(BrokerEvent::DiskFreed { broker }) => subject(broker).say("'s disk has free space again."),
        EventKind::Broker(BrokerEvent::LogDirFailed { broker }) => subject(broker)
            .say(" can't write because its disk is full. That is its only log directory, so it has to halt."),
        EventKind::Process(ProcessEvent::StartFailed { broker }) => subject(broker)
            .say(format!(" exits during startup because its disk is full. Make room with `free-disk {broker}`.")),
        EventKind::Controller(ControllerEvent::TopicDeleted { topic, .. }) => Sentence::new()
            .say("topic ")
            .noun(Noun::Data, topic)
            .say(" is deleted, with its records, settings and committed offsets."),
        EventKind::Client(ClientEvent::TopicIdLearned { client, .. }) => {
            subject(client).say(" updates its metadata for a topic that was deleted.")
        }
        EventKind::Log(LogEvent::LogDeleted { broker }) => {
            subject(broker).say(" learns that the topic was deleted, and removes its replica.")
        }
        EventKind::Cluster(ClusterEvent::InternalTopicMissing { topic, replication_factor, brokers }) => {
            let (prefix, users) = match topic {
                TopicName::OFFSETS => ("offsets.topic", "groups"),
                _ => ("transaction.state.log", "transactions"),
            };
            Sentence::new().say("topic ").noun(Noun::Data, topic).say(format!(
                " can't be created, so {users} have no coordinator. With {prefix}.replication.factor=\
                 {replication_factor}, it needs {replication_factor} brokers, but the cluster has {brokers}."
            ))
        }
        EventKind::Group(GroupEvent::CoordinatorBelowMinIsr { broker, topic, isr, min_isr }) => {
            let (setting, what) = match topic {
                TopicName::OFFSETS => ("min.insync.replicas", "groups or offsets"),
                _ => ("transaction.state.log.min.isr", "transactions"),
            };
            subject(broker).say(format!(
                " is the coordinator, but can't save {what}. {setting} requires {min_isr} in-sync replicas, and the \
                 ISR has {isr}."
            ))
        }
        EventKind::Transaction(TransactionEvent::TransactionalIdExpired { broker, id, expiration_ms }) => {
            subject(broker)
                .say(" forgets transactional id ")
                .noun(Noun::Transaction, id)
                .say(", which has been idle for at least ")
                .noun(Noun::Data, duration(expiration_ms.into()))
                .say(" (transactional.id.expiration.ms).")
        }
        _ => return None,
    })
}
fn removed(broker: BrokerId, replicas: usize, offline: usize) -> String {
    let partitions = |count| if count == 1 { "1 partition is".to_owned() } else { format!("{count} partitions are") };
    let mut text = String::from(" is removed, along with its disk.");
    if replicas > offline {
        let partitions = partitions(replicas - offline);
        text += &format!(" {partitions} still assigned to it, and a replica short until you run `spread-replicas`.");
    }
    if offline > 0 {
        text += &format!(
            " {} left without a leader. `add-broker {broker}` brings the broker back, but not its data. Next time, \
             drain it first with `spread-replicas brokers=…`.",
            partitions(offline)
        );
    }
    text
}
