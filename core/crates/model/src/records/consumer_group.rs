//! A group of the consumer protocol as a coordinator of 4.3.1 writes it (KIP-848): a record for each thing in it that
//! changes by itself. Of a group that began before 4.1 there may be a `ConsumerGroupPartitionMetadata`, too. It is only
//! deleted now.

use std::collections::BTreeMap;

use super::topic_hash::metadata_hash;
use super::wire::{Unread, Wire};
use crate::java::{hash_of_uuid, in_order_of_java};
use crate::pairs::InOrder;

/// What a topic is called in records, by its name.
pub type TopicIds = BTreeMap<String, [u8; 16]>;

/// Topics by name, with the partitions of each.
pub type TopicSizes = BTreeMap<String, u32>;

/// Partitions of topics, and the epoch since which each is a member's.
pub type Owned = BTreeMap<(String, u32), i32>;

/// A group's record, or its tombstone.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ConsumerGroupRecord {
    Epoch { epoch: i32, metadata: Metadata },
    Member { id: String, is: Subscriber },
    TargetEpoch { epoch: i32, assigned_ms: i64 },
    Target { id: String, partitions: Vec<(String, u32)> },
    Current { id: String, is: CurrentAssignment },
    Gone(About),
}

/// What a record is about. The names are those of Kafka's schemas.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum About {
    /// `ConsumerGroupMetadata`.
    Epoch,
    /// `ConsumerGroupPartitionMetadata`.
    PartitionMetadata,
    /// `ConsumerGroupMemberMetadata`.
    Member(String),
    /// `ConsumerGroupTargetAssignmentMetadata`.
    TargetEpoch,
    /// `ConsumerGroupTargetAssignmentMember`.
    Target(String),
    /// `ConsumerGroupCurrentMemberAssignment`.
    Current(String),
}

/// What the members of a group read.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Metadata {
    Topics(TopicSizes),
    /// All that is written of it (KIP-1101).
    Hash(i64),
}

/// What a member says of itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Subscriber {
    pub instance: Option<String>,
    pub client: String,
    /// Ascending.
    pub topics: Vec<String>,
    /// Empty without one.
    pub expression: String,
    pub rebalance_ms: i32,
    pub assignor: Option<String>,
    /// What it says by the classic protocol, if it speaks that one still.
    pub classic: Option<ClassicMember>,
}

/// A member of the classic protocol in a group of the new one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ClassicMember {
    pub session_ms: i32,
    /// The ways of assigning that it knows, and its own bytes under each.
    pub protocols: Vec<(String, Vec<u8>)>,
}

/// How far a member has got to its target.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct CurrentAssignment {
    pub epoch: i32,
    pub previous: i32,
    /// 0: it is there. 1: it has to let go of something. 2: others have to.
    pub state: i8,
    pub assigned: Owned,
    pub revoking: Owned,
}

/// Every client of a world is on the machine of its broker.
const HOST: &str = "/127.0.0.1";

/// Of all these values.
const VALUE_VERSION: i16 = 0;

impl Metadata {
    #[must_use]
    pub fn hash(&self, ids: &TopicIds) -> i64 {
        match self {
            Metadata::Topics(topics) => metadata_hash(topics, ids),
            Metadata::Hash(hash) => *hash,
        }
    }
}

impl About {
    fn number_and_member(&self) -> (i16, Option<&str>) {
        match self {
            About::Epoch => (3, None),
            About::PartitionMetadata => (4, None),
            About::Member(id) => (5, Some(id)),
            About::TargetEpoch => (6, None),
            About::Target(id) => (7, Some(id)),
            About::Current(id) => (8, Some(id)),
        }
    }

    fn key(&self, group: &str) -> Vec<u8> {
        let (number, member) = self.number_and_member();
        let mut key = Wire::default();
        key.short(number).text(group);
        if let Some(member) = member {
            key.text(member);
        }
        key.0
    }

    /// The group, and what the record is about, if this is the key of such a one.
    #[must_use]
    pub fn read_key(key: &[u8]) -> Option<(String, About)> {
        let mut key = Unread(key);
        let (number, group) = (key.short()?, key.text()?);
        let about = match number {
            3 => About::Epoch,
            4 => About::PartitionMetadata,
            5 => About::Member(key.text()?),
            6 => About::TargetEpoch,
            7 => About::Target(key.text()?),
            8 => About::Current(key.text()?),
            _ => return None,
        };
        Some((group, about))
    }
}

impl ConsumerGroupRecord {
    fn about(&self) -> About {
        match self {
            ConsumerGroupRecord::Epoch { .. } => About::Epoch,
            ConsumerGroupRecord::Member { id, .. } => About::Member(id.clone()),
            ConsumerGroupRecord::TargetEpoch { .. } => About::TargetEpoch,
            ConsumerGroupRecord::Target { id, .. } => About::Target(id.clone()),
            ConsumerGroupRecord::Current { id, .. } => About::Current(id.clone()),
            ConsumerGroupRecord::Gone(about) => about.clone(),
        }
    }

    /// Key and value. A tombstone has no value.
    #[must_use]
    pub fn to_bytes(&self, group: &str, ids: &TopicIds) -> (Vec<u8>, Option<Vec<u8>>) {
        (self.about().key(group), self.value(ids))
    }

    fn value(&self, ids: &TopicIds) -> Option<Vec<u8>> {
        let mut value = Wire::default();
        value.short(VALUE_VERSION);
        match self {
            ConsumerGroupRecord::Epoch { epoch, metadata } => {
                let hash = Some(metadata.hash(ids)).filter(|hash| *hash != 0);
                value.int(*epoch).tagged(hash.map(|hash| hash.to_be_bytes().to_vec()));
            }
            ConsumerGroupRecord::Member { is, .. } => is.write(&mut value),
            ConsumerGroupRecord::TargetEpoch { epoch, assigned_ms } => {
                let assigned = Some(assigned_ms).filter(|assigned| **assigned != 0);
                value.int(*epoch).tagged(assigned.map(|assigned| assigned.to_be_bytes().to_vec()));
            }
            ConsumerGroupRecord::Target { partitions, .. } => {
                let partitions = partitions.iter().map(|(topic, index)| (topic, *index, 0));
                value.compact_list(&by_topic(partitions, ids), |value, (id, of_topic)| {
                    value.uuid(*id).compact_list(of_topic, |value, (index, _)| {
                        value.int(*index);
                    });
                    value.tagged(None);
                });
                value.tagged(None);
            }
            ConsumerGroupRecord::Current { is, .. } => is.write(&mut value, ids),
            ConsumerGroupRecord::Gone(_) => return None,
        }
        Some(value.0)
    }

    /// The record with this value. None if it can't be read.
    #[must_use]
    pub fn read(about: About, value: Option<&[u8]>, ids: &TopicIds) -> Option<ConsumerGroupRecord> {
        let Some(value) = value else { return Some(ConsumerGroupRecord::Gone(about)) };
        let mut value = Unread(value);
        if value.short()? != VALUE_VERSION {
            return None;
        }
        Some(match about {
            About::Epoch => {
                let epoch = value.int()?;
                let hash = value.tagged(0)?.map_or(Some(0), |mut field| field.long())?;
                ConsumerGroupRecord::Epoch { epoch, metadata: Metadata::Hash(hash) }
            }
            About::PartitionMetadata => return None,
            About::Member(id) => ConsumerGroupRecord::Member { id, is: Subscriber::read(&mut value)? },
            About::TargetEpoch => {
                let epoch = value.int()?;
                let assigned_ms = value.tagged(0)?.map_or(Some(0), |mut field| field.long())?;
                ConsumerGroupRecord::TargetEpoch { epoch, assigned_ms }
            }
            About::Target(id) => {
                let by_topic = value.compact_list(|value| {
                    let (topic, partitions) = (value.uuid()?, value.compact_list(Unread::int)?);
                    value.tagged(0)?;
                    Some((topic, partitions))
                })?;
                let named = by_topic.into_iter().flat_map(|(topic, partitions)| named(topic, partitions, ids));
                ConsumerGroupRecord::Target { id, partitions: named.collect() }
            }
            About::Current(id) => ConsumerGroupRecord::Current { id, is: CurrentAssignment::read(&mut value, ids)? },
        })
    }
}

impl Subscriber {
    fn write(&self, value: &mut Wire) {
        value.compact_text(self.instance.as_deref()).compact_text(None);
        value.compact_text(Some(&self.client)).compact_text(Some(HOST));
        value.compact_list(&self.topics, |value, topic| {
            value.compact_text(Some(topic));
        });
        value.compact_text(Some(&self.expression)).int(self.rebalance_ms).compact_text(self.assignor.as_deref());
        // A byte says whether there is something in it.
        let mut classic = Wire::default();
        match &self.classic {
            None => classic.byte(0),
            Some(side) => {
                classic.byte(1).int(side.session_ms).compact_list(&side.protocols, |classic, (name, said)| {
                    classic.compact_text(Some(name)).compact_bytes(Some(said)).tagged(None);
                })
            }
        };
        if self.classic.is_some() {
            classic.tagged(None);
        }
        value.tagged(Some(classic.0));
    }

    fn read(value: &mut Unread) -> Option<Subscriber> {
        let (instance, _rack, client, _host) =
            (value.compact_text()?, value.compact_text()?, value.compact_text()??, value.compact_text()??);
        let topics = value.compact_list(|value| value.compact_text()?)?;
        let expression = value.compact_text()?.unwrap_or_default();
        let (rebalance_ms, assignor) = (value.int()?, value.compact_text()?);
        let classic = match value.tagged(0)? {
            Some(mut field) => ClassicMember::read(&mut field)?,
            None => None,
        };
        Some(Subscriber { instance, client, topics, expression, rebalance_ms, assignor, classic })
    }
}

impl ClassicMember {
    /// The outer one is none if it can't be read, the inner one if there is nothing in it.
    fn read(field: &mut Unread) -> Option<Option<ClassicMember>> {
        if field.byte()? <= 0 {
            return Some(None);
        }
        let session_ms = field.int()?;
        let protocols = field.compact_list(|field| {
            let said = (field.compact_text()??, field.compact_bytes()??.to_vec());
            field.tagged(0)?;
            Some(said)
        })?;
        Some(Some(ClassicMember { session_ms, protocols }))
    }
}

impl CurrentAssignment {
    fn write(&self, value: &mut Wire, ids: &TopicIds) {
        value.int(self.epoch).int(self.previous).byte(self.state);
        for owned in [&self.assigned, &self.revoking] {
            let partitions = owned.iter().map(|((topic, index), since)| (topic, *index, *since));
            value.compact_list(&by_topic(partitions, ids), |value, (id, of_topic)| {
                value.uuid(*id).compact_list(of_topic, |value, (index, _)| {
                    value.int(*index);
                });
                let mut epochs = Wire::default();
                epochs.compact_list(of_topic, |epochs, (_, since)| {
                    epochs.int(*since);
                });
                value.tagged(Some(epochs.0));
            });
        }
        value.tagged(None);
    }

    fn read(value: &mut Unread, ids: &TopicIds) -> Option<CurrentAssignment> {
        let (epoch, previous, state) = (value.int()?, value.int()?, value.byte()?);
        let mut owned = || {
            let by_topic = value.compact_list(|value| {
                let (topic, partitions) = (value.uuid()?, value.compact_list(Unread::int)?);
                // Before they were written, all counted from the member's epoch.
                let epochs = match value.tagged(0)? {
                    Some(mut field) => field.compact_list(Unread::int)?,
                    None => vec![epoch; partitions.len()],
                };
                Some(named(topic, partitions, ids).zip(epochs).collect::<Vec<_>>())
            })?;
            Some(by_topic.into_iter().flatten().in_order::<Owned>())
        };
        Some(CurrentAssignment { epoch, previous, state, assigned: owned()?, revoking: owned()? })
    }
}

/// Partitions, each with a number of its own, by the id of their topic.
type ByTopic = Vec<([u8; 16], Vec<(i32, i32)>)>;

/// Both in the order of Java's hash maps.
fn by_topic<'a>(partitions: impl Iterator<Item = (&'a String, u32, i32)>, ids: &TopicIds) -> ByTopic {
    let mut by_topic: BTreeMap<&String, Vec<(i32, i32)>> = BTreeMap::new();
    for (topic, index, since) in partitions {
        by_topic.entry(topic).or_default().push((index.cast_signed(), since));
    }
    let with_id = by_topic
        .into_iter()
        .filter_map(|(topic, of_topic)| Some((*ids.get(topic)?, in_order_of_java(of_topic, |(index, _)| *index))));
    in_order_of_java(with_id.collect(), |(id, _)| hash_of_uuid(*id))
}

/// The partitions of the topic with this id; none if there is no such topic any more.
fn named(id: [u8; 16], partitions: Vec<i32>, ids: &TopicIds) -> impl Iterator<Item = (String, u32)> + use<> {
    let topic = ids.iter().find(|(_, of)| **of == id).map(|(name, _)| name.clone());
    let named = move |index: i32| Some((topic.clone()?, u32::try_from(index).ok()?));
    partitions.into_iter().filter_map(named)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::records::{InternalTopic, decode};

    /// The others are compared with those of a real coordinator (`core/tests/it/group_records.rs`).
    #[test]
    fn the_tables_read_a_member_of_the_classic_protocol() {
        let is = Subscriber {
            instance: None,
            client: "c1".to_owned(),
            topics: vec!["t1".to_owned()],
            expression: String::new(),
            rebalance_ms: 300_000,
            assignor: None,
            classic: Some(ClassicMember {
                session_ms: 45_000,
                protocols: vec![("range".to_owned(), vec![0, 3, 7]), ("cooperative-sticky".to_owned(), Vec::new())],
            }),
        };
        let record = ConsumerGroupRecord::Member { id: "c1-1".to_owned(), is };
        let (key, value) = record.to_bytes("g1", &TopicIds::new());
        let (key, value) = (key.into(), value.expect("it is no tombstone").into());
        let decoded = decode(InternalTopic::ConsumerOffsets, Some(&key), Some(&value));
        assert_eq!(decoded.problem(), None, "{decoded}");
        assert_eq!(decoded.encode_value().map(bytes::Bytes::from), Some(value.clone()));
        let (group, about) = About::read_key(&key).expect("a key");
        assert_eq!(
            (group.as_str(), ConsumerGroupRecord::read(about, Some(&value), &TopicIds::new())),
            ("g1", Some(record))
        );
    }
}
