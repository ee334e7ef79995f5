//! The classic protocol's payloads, and the assignment that a group's leader computes (Kafka: `ConsumerProtocol`).

use super::Client;
use kafka_lab_model::assignors::{self, Assignor, Group, Member, Partition, Topic};
use kafka_lab_model::records::{Unread, Wire};
use kafka_lab_sim::client::admin::PartitionName;
use kafka_lab_sim::client::{Generation, PartitionMetadata, TopicMetadata};
use std::collections::BTreeSet;

const VERSION: i16 = 3;

pub(super) fn assignor_of(class: &str) -> Option<Assignor> {
    match class.trim().rsplit('.').next()? {
        "RangeAssignor" => Some(Assignor::Range),
        "RoundRobinAssignor" => Some(Assignor::RoundRobin),
        "CooperativeStickyAssignor" => Some(Assignor::CooperativeSticky),
        _ => None,
    }
}

fn write_partitions<'a>(wire: &'a mut Wire, partitions: &[PartitionName]) -> &'a mut Wire {
    let by_topic: Vec<_> = partitions.chunk_by(|one, next| one.topic == next.topic).collect();
    wire.list(&by_topic, |wire, all| _ = wire.text(&all[0].topic).list(all, |wire, it| _ = wire.int(it.partition)))
}

fn read_partitions(bytes: &mut Unread) -> Option<Vec<PartitionName>> {
    let by_topic = bytes.list(|bytes| {
        let topic = bytes.text()?;
        bytes.list(|bytes| Some(PartitionName::new(&topic, bytes.int()?)))
    });
    Some(by_topic?.concat())
}

#[derive(Default)]
pub(super) struct Subscription {
    pub topics: Vec<String>,
    pub owned: Vec<PartitionName>,
    pub generation: i32,
    pub rack: Option<String>,
}

impl Subscription {
    /// Without user data.
    pub(super) fn encode(&self) -> Vec<u8> {
        let mut wire = Wire::default();
        wire.short(VERSION).list(&self.topics, |wire, topic| _ = wire.text(topic)).int(-1);
        write_partitions(&mut wire, &self.owned).int(self.generation).text_or_null(self.rack.as_deref());
        wire.0
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        let mut bytes = Unread(bytes.get(2..)?);
        let (topics, user_data_length) = (bytes.list(Unread::text)?, bytes.int()?);
        bytes.0 = bytes.0.get(user_data_length.try_into().unwrap_or(0)..)?;
        Some(Subscription {
            topics,
            owned: read_partitions(&mut bytes).unwrap_or_default(),
            generation: bytes.int().unwrap_or(-1),
            rack: bytes.text_or_null().flatten(),
        })
    }
}

pub(super) fn decode_assignment(bytes: &[u8]) -> Vec<PartitionName> {
    bytes.get(2..).and_then(|bytes| read_partitions(&mut Unread(bytes))).unwrap_or_default()
}

/// Each member's encoded assignment. Only the leader is told about any members.
pub(super) async fn assign(client: &Client<'_>, generation: &Generation) -> Option<Vec<(String, Vec<u8>)>> {
    if generation.members.is_empty() || generation.skip_assignment {
        return Some(Vec::new());
    }
    let subscriptions: Vec<_> =
        generation.members.iter().map(|it| Subscription::decode(&it.metadata).unwrap_or_default()).collect();
    let names: BTreeSet<_> = subscriptions.iter().flat_map(|it| &it.topics).map(String::as_str).collect();
    let topics: Vec<_> = client.metadata(Some(&Vec::from_iter(names)), false).await?.into_iter().flatten().collect();
    let index_of = |name: &String| topics.iter().position(|topic| topic.name == *name);
    let numbered = |name: &PartitionName| {
        Some(Partition { topic: index_of(&name.topic)?, index: name.partition.try_into().ok()? })
    };
    let members = generation.members.iter().zip(&subscriptions).map(|(member, subscription)| Member {
        id: member.member_id.clone(),
        instance: member.group_instance_id.clone(),
        rack: subscription.rack.clone(),
        topics: subscription.topics.iter().filter_map(index_of).collect(),
        owned: subscription
            .owned
            .iter()
            .filter_map(numbered)
            .filter(|it| (it.index as usize) < topics[it.topic].partitions.len())
            .collect(),
        generation: subscription.generation,
    });
    let racks = |it: &PartitionMetadata| {
        it.replicas.iter().filter_map(|node| client.racks.borrow().get(node).cloned()).collect()
    };
    let topic = |it: &TopicMetadata| Topic { name: it.name.clone(), racks: it.partitions.iter().map(racks).collect() };
    let group = Group { topics: topics.iter().map(topic).collect(), members: members.collect() };
    let assignment = assignors::assign(Assignor::of_client(&generation.protocol_name)?, &group).ok()?;
    let encoded = assignment.of.iter().map(|partitions| {
        let names: BTreeSet<_> =
            partitions.iter().map(|it| PartitionName::new(&topics[it.topic].name, it.index.cast_signed())).collect();
        let mut wire = Wire::default();
        write_partitions(wire.short(VERSION), &Vec::from_iter(names)).int(-1);
        wire.0
    });
    Some(group.members.into_iter().map(|member| member.id).zip(encoded).collect())
}
