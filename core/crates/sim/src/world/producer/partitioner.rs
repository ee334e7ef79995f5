//! Chooses a record's partition (Kafka: `KafkaProducer.partition`, `BuiltInPartitioner`).

use crate::bytes::Record;
use crate::event::{EventKind, ProducerEvent};
use crate::ids::{PartitionId, ProducerIndex, TopicName};
use crate::random::{Purpose, draw};
use crate::rules::partition_for_key::partition_for_key;
use crate::rules::sticky_partition::{Stick, draw_partition, odds, stick};
use crate::state::{Destination, Sticky};
use crate::world::{Acting, Producer, World};

/// The partitioner for one topic's keyless records.
struct StickyPartitioner<'a> {
    world: &'a World,
    producer: &'a Producer,
    topic: TopicName,
    partitions: u16,
}

impl StickyPartitioner<'_> {
    /// Draws among the partitions with a leader, favouring those with short queues.
    fn draw(&self, draws: u32) -> Sticky {
        let metadata = self.world.client_metadata.get(&self.producer.id.into());
        let (mut available, mut queue_sizes) = (Vec::new(), Vec::new());
        for partition in (0..self.partitions).map(|index| PartitionId { topic: self.topic, index }) {
            if metadata.is_some_and(|metadata| metadata.leader(partition).leader.is_some()) {
                let size = self.producer.accumulator.deque(partition).map_or(0, |deque| deque.unsent.len());
                available.push(u32::from(partition.index));
                queue_sizes.push(u32::try_from(size).unwrap_or(u32::MAX));
            }
        }
        let random = draw(self.world.seed, self.producer.id.0.into(), Purpose::Partition, draws.into(), 1 << 31);
        let random = u32::try_from(random).unwrap_or(0);
        let index = draw_partition(&odds(&queue_sizes), &available, self.partitions.into(), random).unwrap_or(0);
        Sticky { index: u16::try_from(index).unwrap_or(0), produced_bytes: 0, draws: draws + 1 }
    }

    /// Moves on after `batch.size` bytes, but preferably not before the open batch is too full for the next record.
    fn maybe_switch(&self, sticky: Sticky, next: Option<&Record>) -> Sticky {
        let open = self.producer.accumulator.open_batch(PartitionId { topic: self.topic, index: sticky.index });
        let has_room = open.is_some_and(|open| !open.is_full() && next.is_none_or(|next| open.has_room_for(next)));
        match stick(sticky.produced_bytes, self.producer.settings.batch_size_bytes.into(), !has_room) {
            Stick::Stay if sticky.index < self.partitions => sticky,
            Stick::Stay | Stick::Switch | Stick::SwitchAtLast => self.draw(sticky.draws),
        }
    }
}

impl World {
    /// Also returns the sticky partitioner's state, if that made the choice.
    pub(super) fn choose_partition(
        &self,
        producer: &Producer,
        to: Destination,
        partitions: u16,
        record: &Record,
    ) -> (PartitionId, Option<Sticky>) {
        let topic = to.topic;
        // Bytes count towards a switch even before the producer has discovered the other partitions.
        let is_single = !self.partitions.contains_key(&PartitionId { topic, index: 1 });
        let by_key = || {
            let (key, partitions) = (record.key.as_deref()?, partitions.into());
            let custom = self.custom_partition(producer.id, topic, key, partitions);
            u16::try_from(custom.or_else(|| partition_for_key(key, partitions))?).ok()
        };
        if let Some(index) = to.partition.or(is_single.then_some(0)).or_else(by_key) {
            return (PartitionId { topic, index }, None);
        }
        let partitioner = StickyPartitioner { world: self, producer, topic, partitions };
        let current = producer.sticky.get(&topic).copied().unwrap_or_else(|| partitioner.draw(0));
        let sticky = partitioner.maybe_switch(current, Some(record));
        (PartitionId { topic, index: sticky.index }, Some(sticky))
    }
}

impl Acting<'_> {
    /// Counts the record that was just appended to a batch of `bytes_before`.
    pub(super) fn update_sticky(&mut self, id: ProducerIndex, partitions: u16, mut sticky: Sticky, bytes_before: u32) {
        let Some(producer) = self.world.producers.get(&id) else { return };
        let Some(open) = producer.accumulator.open_batch(self.partition) else { return };
        sticky.produced_bytes += u64::from(open.size_bytes - bytes_before);
        let partitioner = StickyPartitioner { world: self.world, producer, topic: self.partition.topic, partitions };
        self.emit(EventKind::Producer(id, ProducerEvent::StuckTo { sticky: partitioner.maybe_switch(sticky, None) }));
    }
}
