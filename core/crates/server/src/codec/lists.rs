//! The wire nests partitions in topics and repeats their names. The engine has flat lists, and answers in order.

use super::CodecError;
use super::fields::{id_of, name_of};
use kafka_lab_sim::client::admin::{AdminResult, PartitionName};
use kafka_lab_sim::client::{TopicPartition, TopicRef};
use kafka_protocol::messages::TopicName;
use std::collections::HashSet;
use std::hash::Hash;
use uuid::Uuid;

/// No topic's name is longer, and each partition gets a copy.
const TOPIC_NAME_BYTES_MAX: usize = 255;

/// The engine's two ways to name a partition.
pub(super) trait PartitionKey: Clone {
    fn join(topic: TopicRef, index: i32) -> Self;
    fn split(self) -> (TopicRef, i32);
}

impl PartitionKey for TopicPartition {
    fn join(topic: TopicRef, partition: i32) -> Self {
        TopicPartition { topic, partition }
    }

    fn split(self) -> (TopicRef, i32) {
        (self.topic, self.partition)
    }
}

impl PartitionKey for PartitionName {
    fn join(topic: TopicRef, index: i32) -> Self {
        PartitionName::new(if let TopicRef::Name(name) = topic { name } else { String::new() }, index)
    }

    fn split(self) -> (TopicRef, i32) {
        (TopicRef::Name(self.topic), self.partition)
    }
}

pub(super) fn map<T, U>(items: impl IntoIterator<Item = T>, convert: impl FnMut(T) -> U) -> Vec<U> {
    items.into_iter().map(convert).collect()
}

/// Otherwise a small request could ask for the same large answer thousands of times.
pub(super) fn distinct<T: Clone + Eq + Hash>(items: Vec<T>) -> Vec<T> {
    distinct_by(items, T::clone)
}

pub(super) fn distinct_by<T, K: Eq + Hash>(mut items: Vec<T>, key: impl Fn(&T) -> K) -> Vec<T> {
    let mut seen = HashSet::new();
    items.retain(|item| seen.insert(key(item)));
    items
}

/// The keys that more than one item has.
pub(super) fn repeated<K: Clone + Eq + Hash>(keys: impl IntoIterator<Item = K>) -> HashSet<K> {
    let mut seen = HashSet::new();
    keys.into_iter().filter(|key| !seen.insert(key.clone())).collect()
}

/// The first item with each key, and whether there were more. Kafka refuses those, with one result.
pub(super) fn with_repeats<T, K: Clone + Eq + Hash>(items: Vec<T>, key: impl Fn(&T) -> K) -> Vec<(T, bool)> {
    let repeated = repeated(items.iter().map(&key));
    map(distinct_by(items, &key), |item| {
        let is_repeated = repeated.contains(&key(&item));
        (item, is_repeated)
    })
}

/// Kafka reads these lists into a map, where a partition's last entry replaces the others.
pub(super) fn keep_last<K: Clone + Eq + Hash, V>(mut items: Vec<(K, V)>) -> Vec<(K, V)> {
    if items.len() > 1 {
        items.reverse();
        items = distinct_by(items, |(key, _)| key.clone());
        items.reverse();
    }
    items
}

pub(super) fn keys<K: Clone, V>(items: &[(K, V)]) -> Vec<K> {
    map(items, |(key, _)| key.clone())
}

pub(super) fn flatten<K: PartitionKey, P, V>(
    topics: Vec<(TopicRef, Vec<P>)>,
    mut convert: impl FnMut(P) -> (i32, V),
) -> Result<Vec<(K, V)>, CodecError> {
    let mut flat = Vec::new();
    for (topic, partitions) in topics {
        if matches!(&topic, TopicRef::Name(name) if name.len() > TOPIC_NAME_BYTES_MAX) {
            return Err(CodecError::Malformed("a topic's name is too long"));
        }
        flat.extend(partitions.into_iter().map(&mut convert).map(|(index, it)| (K::join(topic.clone(), index), it)));
    }
    Ok(flat)
}

pub(super) fn flatten_indexes<K: PartitionKey + Eq + Hash>(
    topics: Vec<(TopicRef, Vec<i32>)>,
) -> Result<Vec<K>, CodecError> {
    Ok(distinct(map(flatten(topics, |index| (index, ()))?, |(key, ())| key)))
}

/// It has a name or an id, as in the request.
pub(super) struct Topic<P> {
    pub name: TopicName,
    pub id: Uuid,
    pub partitions: Vec<P>,
}

/// Groups consecutive partitions of a topic.
pub(super) fn nest<K: PartitionKey, V, P>(
    items: impl IntoIterator<Item = (K, V)>,
    mut convert: impl FnMut(i32, V) -> P,
) -> Vec<Topic<P>> {
    let mut topics: Vec<(TopicRef, Vec<P>)> = Vec::new();
    for (key, value) in items {
        let (topic, index) = key.split();
        match topics.last_mut() {
            Some((last, partitions)) if *last == topic => partitions.push(convert(index, value)),
            _ => topics.push((topic, vec![convert(index, value)])),
        }
    }
    map(topics, |(it, partitions)| Topic { name: name_of(&it).unwrap_or_default(), id: id_of(&it), partitions })
}

pub(super) fn nest_indexes(partitions: &[impl PartitionKey]) -> Vec<Topic<i32>> {
    nest(partitions.iter().map(|key| (key.clone(), ())), |index, ()| index)
}

/// Leaves out the topics whose ids are unknown.
pub(super) fn nest_with_ids(partitions: &[PartitionName], ids: &[(String, [u8; 16])]) -> Vec<Topic<i32>> {
    let with_id = |topic: Topic<i32>| {
        let (_, id) = ids.iter().find(|(name, _)| name == topic.name.as_str())?;
        Some(Topic { id: Uuid::from_bytes(*id), ..topic })
    };
    nest_indexes(partitions).into_iter().filter_map(with_id).collect()
}

/// Each item's result. If the whole request has failed, that error repeats without end.
pub(super) fn per_item<T>(result: AdminResult<Vec<AdminResult<T>>>) -> impl Iterator<Item = AdminResult<T>> {
    let error = result.as_ref().err().cloned();
    result.into_iter().flatten().chain(error.into_iter().cycle().map(Err))
}

/// The errors of the items that couldn't be converted, and so never reach the engine.
pub(super) struct Rejected<E>(Vec<Option<E>>);

impl<E> Rejected<E> {
    pub(super) fn split<T>(items: Vec<Result<T, E>>) -> (Vec<T>, Self) {
        let mut accepted = Vec::new();
        let errors = map(items, |item| item.map(|item| accepted.push(item)).err());
        (accepted, Rejected(errors))
    }

    /// Puts them back among the results of the others.
    pub(super) fn merge<T>(
        self,
        mut results: impl Iterator<Item = Result<T, E>>,
    ) -> impl Iterator<Item = Result<T, E>> {
        self.0.into_iter().filter_map(move |error| error.map(Err).or_else(|| results.next()))
    }
}
