//! Sentences about cluster operations: adding and removing brokers, deleting topics, full disks and expiry.

use super::names::subject;
use super::time::duration;
use super::{Noun, Sentence};

use crate::command::{ElectionType, MAX_BROKERS};
use crate::event::{ClusterEvent, ClusterRefusal};
use crate::ids::{BrokerId, TopicName};

pub(super) fn sentence(event: ClusterEvent) -> Option<Sentence> {
    Some(match event {
        ClusterEvent::BrokerAdded { broker, rack, .. } => subject(broker)
            .say(rack.map_or_else(|| " is added".to_owned(), |rack| format!(" is added in rack {rack}")))
            .say(", with an empty disk. Kafka doesn't reassign partitions to it by itself."),
        ClusterEvent::BrokerRemoved { broker, replicas, offline } => {
            subject(broker).say(removed(broker, replicas, offline))
        }
        ClusterEvent::StatementStarted { word } => Sentence::new().say("command: ").noun(Noun::Data, word).say("."),
        ClusterEvent::ElectionNotNeeded { topic, kind } => {
            let leader = if kind == ElectionType::Preferred { "its preferred" } else { "a" };
            Sentence::new().say(format!("every partition of {topic} already has {leader} leader."))
        }
        ClusterEvent::GroupOffsetCommitted { broker, group, offset } => {
            subject(broker).say(format!(" saves offset {offset} for group {group}."))
        }
        ClusterEvent::NodeIdsSet(ids) => Sentence::new().say(format!("the brokers have the node ids {ids}.")),
        ClusterEvent::ReplicaStalled { broker } => {
            subject(broker).say(" is out of sync, and won't copy this partition until it restarts.")
        }
        ClusterEvent::AddressConfigured { broker, address } => {
            subject(broker).say(format!(" is configured to advertise {address} when it starts."))
        }
        ClusterEvent::AddressUnreachable { client, broker, address } => {
            subject(client).say(format!(" can't connect to {address}, which broker {broker} advertises."))
        }
        ClusterEvent::DiskResized { broker, bytes } => subject(broker).say(format!("'s disk holds {bytes} bytes.")),
        ClusterEvent::DiskFilled { broker } => subject(broker).say("'s disk is full."),
        ClusterEvent::DiskFreed { broker } => subject(broker).say("'s disk has free space again."),
        ClusterEvent::LogDirFailed { broker } => subject(broker)
            .say(" can't write because its disk is full. That is its only log directory, so it has to halt."),
        ClusterEvent::StartFailed { broker } => subject(broker)
            .say(format!(" exits during startup because its disk is full. Make room with `free-disk {broker}`.")),
        ClusterEvent::TopicDeleted { topic, .. } => Sentence::new()
            .say("topic ")
            .noun(Noun::Data, topic)
            .say(" is deleted, with its records, settings and committed offsets."),
        ClusterEvent::TopicIdLearned { client, .. } => {
            subject(client).say(" updates its metadata for a topic that was deleted.")
        }
        ClusterEvent::LogDeleted { broker } => {
            subject(broker).say(" learns that the topic was deleted, and removes its replica.")
        }
        ClusterEvent::InternalTopicMissing { topic, replication_factor, brokers } => {
            let (prefix, users) = match topic {
                TopicName::OFFSETS => ("offsets.topic", "groups"),
                _ => ("transaction.state.log", "transactions"),
            };
            Sentence::new().say("topic ").noun(Noun::Data, topic).say(format!(
                " can't be created, so {users} have no coordinator. With {prefix}.replication.factor=\
                 {replication_factor}, it needs {replication_factor} brokers, but the cluster has {brokers}."
            ))
        }
        ClusterEvent::CoordinatorBelowMinIsr { broker, topic, isr, min_isr } => {
            let (setting, what) = match topic {
                TopicName::OFFSETS => ("min.insync.replicas", "groups or offsets"),
                _ => ("transaction.state.log.min.isr", "transactions"),
            };
            subject(broker).say(format!(
                " is the coordinator, but can't save {what}. {setting} requires {min_isr} in-sync replicas, and the \
                 ISR has {isr}."
            ))
        }
        ClusterEvent::TransactionalIdExpired { broker, id, expiration_ms } => subject(broker)
            .say(" forgets transactional id ")
            .noun(Noun::Transaction, id)
            .say(", which has been idle for at least ")
            .noun(Noun::Data, duration(expiration_ms.into()))
            .say(" (transactional.id.expiration.ms)."),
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

pub(super) fn refused(refusal: ClusterRefusal) -> String {
    match refusal {
        ClusterRefusal::BrokerExists(id) => format!("there is already a broker {id}; `add-broker` picks a free number"),
        ClusterRefusal::TooManyBrokers => format!("a cluster can have at most {MAX_BROKERS} brokers; remove one first"),
        ClusterRefusal::LastBroker(id) => format!("broker {id} is the only broker; add another one first"),
        ClusterRefusal::NotRegistered(id) => format!("broker {id} hasn't registered yet; `wait 1s` first"),
        ClusterRefusal::TooFewTargets { topic, replication_factor } => format!(
            "{topic} has a replication factor of {replication_factor}, and each replica needs its own running \
             broker; add brokers, or drop replicas with `reassign`"
        ),
        ClusterRefusal::AlreadySpread => String::from("no replica would move; name other brokers, or use `reassign`"),
        ClusterRefusal::InternalTopic(topic) => {
            format!("{topic} is an internal topic, and deleting it isn't simulated")
        }
        ClusterRefusal::DiskAlreadyFull(id) => {
            format!("broker {id}'s disk is already full; `free-disk {id}` makes room")
        }
        ClusterRefusal::DiskNotFull(id) => format!("broker {id}'s disk isn't full; `fill-disk {id}` fills it"),
        ClusterRefusal::Connection(error) => error.to_string(),
        ClusterRefusal::NodeIdInUse(id) => format!("broker {id} can't change its node id while clients are connected"),
        ClusterRefusal::InvalidTimestamp(time) if time.0 < 0 => format!(
            "a timestamp can't be negative, and the clock starts at 0; `wait {}s` first",
            time.0.unsigned_abs().div_ceil(1_000)
        ),
        ClusterRefusal::InvalidTimestamp(_) => {
            String::from("a broker rejects a timestamp that is more than an hour ahead (INVALID_TIMESTAMP)")
        }
        ClusterRefusal::NotAssigned(id, None) => {
            format!("consumer {id} has no partitions (IllegalStateException); wait until it is assigned some")
        }
        ClusterRefusal::NotAssigned(id, Some(partition)) => {
            format!("consumer {id} isn't assigned {partition} (IllegalStateException); choose one of its partitions")
        }
        ClusterRefusal::Application(refusal) => super::applications::refusal(refusal),
        ClusterRefusal::Fault(refusal) => super::faults::refusal(refusal),
        ClusterRefusal::Feature(refusal) => super::features::refusal(refusal),
        ClusterRefusal::NoTopics => String::from("there is no topic; `topic orders partitions=3` creates one"),
        ClusterRefusal::AmbiguousTopic { topics, count, partition } => which_topic(&topics, count, partition),
        ClusterRefusal::AmbiguousPartition { topic, count } => {
            format!("which partition? {topic} has {count}; add one of `partition=0` to `partition={}`", count - 1)
        }
        ClusterRefusal::NothingInFlight { kind, link } => {
            format!("no {} is in flight on {link}; `hold {link}` and `wait` to catch one", kind.word())
        }
        _ => String::from("the cluster refuses it"),
    }
}

fn which_topic(topics: &[Option<TopicName>], count: usize, partition: Option<u16>) -> String {
    let option =
        |topic| partition.map_or_else(|| format!("`topic={topic}`"), |index| format!("`partition={topic}-{index}`"));
    let mut options: Vec<_> = topics.iter().flatten().map(option).collect();
    let last =
        if count > options.len() { format!("another of the {count}") } else { options.pop().unwrap_or_default() };
    format!("which topic? Use {} or {last}", options.join(", "))
}
