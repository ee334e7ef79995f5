//! Copies of producers' batches, in the form that the engine once kept them.

use crate::ids::{PartitionId, ProducerIndex};
use crate::state::Queue;
use crate::world::{PartitionView, World};
use litemap::LiteMap;

#[cfg_attr(clippy, deprecated = "use `PartitionView::producer`")]
impl PartitionView<'_> {
    /// A copy of a producer's batches for this partition.
    #[must_use]
    pub fn queue(self, id: ProducerIndex) -> Option<Queue> {
        Some(self.world.producers.get(&id)?.copy_queue(self.id, self.leader_known(id.into())?))
    }
}

impl World {
    /// Copies of a producer's queues for the partitions that have incomplete batches.
    #[doc(hidden)]
    #[cfg_attr(clippy, deprecated = "use `PartitionView::producer`")]
    pub fn queues(&self, id: ProducerIndex) -> impl Iterator<Item = Queue> {
        let deques = self.producers.get(&id).into_iter().flat_map(|producer| producer.accumulator.deques());
        deques.filter_map(move |(partition, _)| self.partition(*partition).queue(id))
    }

    /// Fills in `PartitionState::queues`. Only partitions that have or had incomplete batches cost anything.
    pub(super) fn copy_queues(&mut self) {
        let mut copies: LiteMap<PartitionId, LiteMap<ProducerIndex, Queue>> = LiteMap::new();
        for partition in self.copies.with_queues.drain(..) {
            copies.insert(partition, LiteMap::new());
        }
        for producer in self.producers.keys().flat_map(|id| self.producer_views(*id)) {
            let queue = producer.node.copy_queue(producer.partition, producer.leader);
            copies.entry(producer.partition).or_default().insert(producer.id, queue);
        }
        for (partition, queues) in copies {
            if !queues.is_empty() {
                self.copies.with_queues.push(partition);
            }
            if let Some(state) = self.partitions.get_mut(&partition) {
                state.queues = queues;
            }
        }
    }
}
