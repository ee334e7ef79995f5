//! A world's partitions, sorted by id. Copies share every partition that neither has changed.

use crate::ids::{BrokerId, PartitionId, TopicName};
use crate::state::{PartitionState, Replica};
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::ops::RangeInclusive;
use std::sync::Arc;

/// A handler looks partitions up dozens of times, so this indexes an array instead of searching a tree.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct PartitionMap {
    entries: Arc<Vec<Entry>>,
    /// Where each topic's entries begin.
    topics: Arc<Vec<(TopicName, usize)>>,
    /// Counts changes.
    revision: Bookkeeping<u64>,
    /// Only kept once a disk has a capacity.
    log_sizes: Bookkeeping<Option<LogSizes>>,
}

/// A partition, with the revision at which it last changed.
type Entry = (PartitionId, Arc<PartitionState>, Bookkeeping<u64>);

/// Not part of the state, so comparisons and hashes ignore it.
#[derive(Clone, Copy, Debug, Default)]
struct Bookkeeping<T>(T);

impl<T> PartialEq for Bookkeeping<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<T> Eq for Bookkeeping<T> {}

impl<T> Hash for Bookkeeping<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// The running total of each broker's logs.
#[derive(Clone, Debug, Default)]
struct LogSizes {
    bytes: BTreeMap<BrokerId, u64>,
    /// The partition that was last borrowed mutably. It may have changed since, so `bytes` leaves it out.
    excluded: Option<PartitionId>,
}

impl LogSizes {
    fn add(&mut self, state: &PartitionState) {
        state.replicas.iter().for_each(|(id, replica)| *self.bytes.entry(*id).or_default() += size_bytes(replica));
    }

    fn subtract(&mut self, state: &PartitionState) {
        state.replicas.iter().for_each(|(id, replica)| *self.bytes.entry(*id).or_default() -= size_bytes(replica));
    }
}

fn size_bytes(replica: &Replica) -> u64 {
    replica.log.segments.iter().map(|segment| segment.size_bytes).sum()
}

impl PartitionMap {
    /// With only an empty first partition.
    pub(super) fn new() -> Self {
        let mut map = PartitionMap::default();
        map.insert(0, PartitionId::FIRST, PartitionState::default());
        map
    }

    /// The index of a partition, or where it would be inserted.
    pub(super) fn search(&self, id: &PartitionId) -> Result<usize, usize> {
        const LINEAR_SEARCH_MAX: usize = 8;
        let skipped = if self.topics.len() > LINEAR_SEARCH_MAX {
            self.topics.partition_point(|(topic, _)| *topic < id.topic)
        } else {
            0
        };
        let start = self.topics[skipped..].iter().find(|(topic, _)| *topic == id.topic).map_or(0, |(_, start)| *start);
        let index = start + usize::from(id.index);
        match self.entries.get(index) {
            Some((found, ..)) if found == id => Ok(index),
            _ => self.entries.binary_search_by(|(other, ..)| other.cmp(id)),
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

    pub(super) fn at(&self, index: usize) -> (PartitionId, &PartitionState) {
        let (id, state, _) = &self.entries[index];
        (*id, state)
    }

    pub(super) fn at_mut(&mut self, index: usize) -> &mut PartitionState {
        if self.log_sizes.0.as_ref().is_some_and(|sizes| sizes.excluded != Some(self.entries[index].0)) {
            self.exclude_from_log_sizes(index);
        }
        let (_, state, changed_at) = &mut Arc::make_mut(&mut self.entries)[index];
        self.revision.0 += 1;
        *changed_at = self.revision;
        Arc::make_mut(state)
    }

    fn exclude_from_log_sizes(&mut self, index: usize) {
        let Some(mut sizes) = self.log_sizes.0.take() else { return };
        let (id, state) = self.at(index);
        if let Some(previous) = sizes.excluded.replace(id).and_then(|id| self.get(&id)) {
            sizes.add(previous);
        }
        sizes.subtract(state);
        self.log_sizes.0 = Some(sizes);
    }

    /// From now on, [`Self::log_bytes`] reads one partition instead of all.
    pub(super) fn track_log_sizes(&mut self) {
        let mut sizes = LogSizes::default();
        self.values().for_each(|state| sizes.add(state));
        self.log_sizes.0 = Some(sizes);
    }

    /// The size of all of a broker's logs.
    pub(super) fn log_bytes(&self, broker: BrokerId) -> u64 {
        let size = |state: &PartitionState| state.replicas.get(&broker).map_or(0, size_bytes);
        let Some(LogSizes { bytes, excluded }) = &self.log_sizes.0 else { return self.values().map(size).sum() };
        let total = bytes.get(&broker).unwrap_or(&0) + excluded.and_then(|id| self.get(&id)).map_or(0, size);
        debug_assert_eq!(total, self.values().map(size).sum::<u64>());
        total
    }

    pub(super) fn revision(&self) -> u64 {
        self.revision.0
    }

    pub(super) fn changed_since(&self, revision: u64) -> impl Iterator<Item = (PartitionId, &PartitionState)> {
        self.entries.iter().filter(move |(.., at)| at.0 > revision).map(|(id, state, _)| (*id, &**state))
    }

    pub(super) fn insert(&mut self, index: usize, id: PartitionId, state: PartitionState) {
        self.revision.0 += 1;
        if let Some(sizes) = &mut self.log_sizes.0 {
            sizes.add(&state);
        }
        Arc::make_mut(&mut self.entries).insert(index, (id, Arc::new(state), self.revision));
        let topics = Arc::make_mut(&mut self.topics);
        let own = topics.binary_search_by(|(topic, _)| topic.cmp(&id.topic)).unwrap_or_else(|at| {
            topics.insert(at, (id.topic, index));
            at
        });
        topics[own + 1..].iter_mut().for_each(|(_, start)| *start += 1);
    }

    pub(super) fn iter(&self) -> impl DoubleEndedIterator<Item = (&PartitionId, &PartitionState)> + Clone {
        self.entries.iter().map(|(id, state, _)| (id, &**state))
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
        let end = self.entries.partition_point(|(id, ..)| id <= ids.end());
        self.entries[start..end].iter().map(|(id, state, _)| (id, &**state))
    }
}
