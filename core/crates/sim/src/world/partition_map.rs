//! A world's partitions, sorted by id. Copies share every partition that neither has changed.

use crate::ids::{PartitionId, TopicName};
use crate::state::PartitionState;
use std::ops::RangeInclusive;
use std::sync::Arc;

/// A handler looks partitions up dozens of times, so this indexes an array instead of searching a tree.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct PartitionMap {
    entries: Arc<Vec<(PartitionId, Arc<PartitionState>)>>,
    /// Where each topic's entries begin.
    topics: Arc<Vec<(TopicName, usize)>>,
}

impl PartitionMap {
    /// With only an empty first partition.
    pub(super) fn new() -> Self {
        let mut map = PartitionMap::default();
        map.insert_mut(PartitionId::FIRST, PartitionState::default());
        map
    }

    fn search(&self, id: &PartitionId) -> Result<usize, usize> {
        let start = self.topics.iter().find(|(topic, _)| *topic == id.topic).map_or(0, |(_, start)| *start);
        let index = start + usize::from(id.index);
        match self.entries.get(index) {
            Some((found, _)) if found == id => Ok(index),
            _ => self.entries.binary_search_by(|(other, _)| other.cmp(id)),
        }
    }

    pub(super) fn size(&self) -> usize {
        self.entries.len()
    }

    pub(super) fn contains_key(&self, id: &PartitionId) -> bool {
        self.search(id).is_ok()
    }

    pub(super) fn get(&self, id: &PartitionId) -> Option<&PartitionState> {
        Some(&self.entries[self.search(id).ok()?].1)
    }

    pub(super) fn get_mut(&mut self, id: &PartitionId) -> Option<&mut PartitionState> {
        let index = self.search(id).ok()?;
        Some(Arc::make_mut(&mut Arc::make_mut(&mut self.entries)[index].1))
    }

    pub(super) fn insert_mut(&mut self, id: PartitionId, state: PartitionState) {
        match self.search(&id) {
            Ok(index) => Arc::make_mut(&mut self.entries)[index].1 = Arc::new(state),
            Err(index) => Arc::make_mut(&mut self.entries).insert(index, (id, Arc::new(state))),
        }
        self.index_topics();
    }

    fn index_topics(&mut self) {
        let (mut topics, mut start) = (Vec::new(), 0);
        while let Some((first, _)) = self.entries.get(start) {
            topics.push((first.topic, start));
            start = self.entries.partition_point(|(id, _)| id.topic <= first.topic);
        }
        self.topics = Arc::new(topics);
    }

    pub(super) fn iter(&self) -> impl DoubleEndedIterator<Item = (&PartitionId, &PartitionState)> + Clone {
        self.entries.iter().map(|(id, state)| (id, &**state))
    }

    pub(super) fn keys(&self) -> impl DoubleEndedIterator<Item = &PartitionId> + Clone {
        self.iter().map(|(id, _)| id)
    }

    pub(super) fn values(&self) -> impl DoubleEndedIterator<Item = &PartitionState> + Clone {
        self.iter().map(|(_, state)| state)
    }

    pub(super) fn range(
        &self,
        ids: RangeInclusive<PartitionId>,
    ) -> impl DoubleEndedIterator<Item = (&PartitionId, &PartitionState)> {
        let start = self.search(ids.start()).unwrap_or_else(|index| index);
        let end = self.entries.partition_point(|(id, _)| id <= ids.end());
        self.entries[start..end].iter().map(|(id, state)| (id, &**state))
    }
}
