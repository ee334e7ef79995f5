//! A join's state: the latest record of each key, in a table for each partition.

use super::Row;
use crate::ids::{PartitionId, RecordId, TopicName};
use rpds::RedBlackTreeMapSync;

/// It is in the consumer's memory, and only covers the partitions that it owns.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct JoinTables(RedBlackTreeMapSync<(PartitionId, String), (RecordId, Row)>);

impl JoinTables {
    /// A tombstone deletes its key. A record without a key is ignored.
    pub(crate) fn insert(&mut self, partition: PartitionId, record: RecordId, row: &Row) {
        match (row.key.clone(), &row.value) {
            (Some(key), Some(_)) => self.0.insert_mut((partition, key), (record, row.clone())),
            (Some(key), None) => _ = self.0.remove_mut(&(partition, key)),
            (None, _) => {}
        }
    }

    pub(crate) fn clear(&mut self, partition: PartitionId) {
        for key in self.0.clone().keys().filter(|(other, _)| *other == partition) {
            self.0.remove_mut(key);
        }
    }

    /// The record with the same key, in the other topic's partition with the same number.
    pub(crate) fn partner(&self, partition: PartitionId, row: &Row, other: TopicName) -> Option<&(RecordId, Row)> {
        row.value.as_ref()?;
        self.0.get(&(PartitionId { topic: other, ..partition }, row.key.clone()?))
    }

    /// The records that have no partner, each with its partition and key.
    pub fn unmatched(&self, topics: [TopicName; 2]) -> impl Iterator<Item = (PartitionId, &str, RecordId)> {
        self.0.iter().filter_map(move |((partition, key), (record, row))| {
            let other = topics[usize::from(partition.topic == topics[0])];
            self.partner(*partition, row, other).is_none().then_some((*partition, key.as_str(), *record))
        })
    }
}
