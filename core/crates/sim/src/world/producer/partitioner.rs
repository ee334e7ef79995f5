//! Which partition a record goes to, and from when on another one gets those without a key (Kafka:
//! `KafkaProducer.partition`, `BuiltInPartitioner`).

use super::accumulator::LastBatch;
use crate::event::{EventKind, PendingSend};
use crate::ids::{Endpoint, PartitionId, ProducerIndex, RecordId, TopicName};
use crate::random::{Purpose, draw};
use crate::rules::partition_for_key::partition_for_key;
use crate::rules::sticky_partition::{Stick, draw_partition, odds, stick};
use crate::state::Sticky;
use crate::world::{Acting, PartitionView, Producer, Queue, World};

impl World {
    /// The partitions of a topic that a client has heard of.
    #[doc(hidden)]
    pub fn known_partitions(&self, client: ProducerIndex, topic: TopicName) -> Vec<PartitionId> {
        let is_known = |partition: &PartitionId| {
            let queue = self.queue(client, *partition);
            partition.topic == topic && queue.is_some_and(|queue| queue.leader.epoch.0 >= 0)
        };
        self.partitions().into_iter().filter(is_known).collect()
    }

    /// Draws the partition that a producer sticks to next: seldom one for which many batches wait.
    fn next_sticky(&self, producer: &Producer, partitions: &[PartitionId], draws: u32) -> Sticky {
        let queues =
            || partitions.iter().filter_map(|partition| Some((partition, self.queue(producer.id, *partition)?)));
        let led = || queues().filter(|(_, queue)| queue.leader.leader.is_some());
        let waiting: Vec<u32> =
            led().map(|(_, queue)| u32::try_from(queue.open_batches().count()).unwrap_or(u32::MAX)).collect();
        let with_leader: Vec<u32> = led().map(|(partition, _)| partition.index.into()).collect();
        let all = u32::try_from(partitions.len()).unwrap_or(u32::MAX);
        let random = draw(self.seed, producer.id.0.into(), Purpose::Partition, draws.into(), 1 << 31);
        let random = u32::try_from(random).unwrap_or(0);
        let drawn = draw_partition(&odds(&waiting), &with_leader, all, random).unwrap_or(0);
        Sticky { index: u16::try_from(drawn).unwrap_or(0), produced_bytes: 0, draws: draws + 1 }
    }
}

impl Acting<'_> {
    /// `send()` without a partition: the key decides, or the producer sticks to one for a batch's worth of bytes. A
    /// topic with one partition leaves no choice.
    pub(in crate::world) fn send_to_topic(&mut self, id: ProducerIndex, key: Option<String>, value: Option<String>) {
        let topic = self.partition.topic;
        if self.world.partitions().iter().filter(|partition| partition.topic == topic).count() < 2 {
            return self.send_here(id, key, value);
        }
        self.hear_of_topic(id);
        let partitions = self.world.known_partitions(id, topic);
        let all = u32::try_from(partitions.len()).unwrap_or(u32::MAX);
        match key.as_ref().map(|key| partition_for_key(key.as_bytes(), all)) {
            Some(index) => {
                let index = u16::try_from(index.unwrap_or(0)).unwrap_or(0);
                self.on(PartitionId { topic, index }, |acting| acting.send_here(id, key, value));
            }
            None => self.send_sticking(id, &partitions, value),
        }
    }

    /// Into the open batch of this partition.
    pub(in crate::world) fn send_here(&mut self, id: ProducerIndex, key: Option<String>, value: Option<String>) {
        self.accumulate(id, key, value);
        self.send_if_ready(id);
    }

    fn accumulate(&mut self, id: ProducerIndex, key: Option<String>, value: Option<String>) {
        self.start_again(id);
        if let Some(record) = self.world.next_record(id, key, value) {
            self.emit_then(EventKind::RecordAccumulated { producer: id, record });
            self.add_to_transaction(id, self.partition);
        }
    }

    /// A program that has ended can only send once it runs again.
    fn start_again(&mut self, id: ProducerIndex) {
        if self.world.producers.get(&id).is_some_and(|producer| producer.ended) {
            self.emit_then(EventKind::Started { at: id.into() });
            self.ask_for_producer_id(id);
        }
    }

    fn send_sticking(&mut self, id: ProducerIndex, partitions: &[PartitionId], value: Option<String>) {
        self.start_again(id);
        let topic = self.partition.topic;
        let Some(producer) = self.world.producers.get(&id) else { return };
        let Some(record) = self.world.next_record(id, None, value) else { return };
        let known = producer.sticky.get(&topic).copied();
        let sticky = known.unwrap_or_else(|| self.world.next_sticky(producer, partitions, 0));
        // While there was room in the last batch, the producer could not leave.
        let sticky = self.view().stick(id, partitions, sticky, Some(&record));
        self.on(PartitionId { topic, index: sticky.index }, |acting| {
            let before = acting.view().last_batch(id);
            acting.emit_then(EventKind::RecordAccumulated { producer: id, record });
            acting.add_to_transaction(id, acting.partition);
            let Some(after) = acting.view().last_batch(id) else { return };
            let same = before.filter(|before| before.first == after.first);
            let more = after.size_bytes - same.map_or(0, |before| before.size_bytes);
            let sticky = Sticky { produced_bytes: sticky.produced_bytes + u64::from(more), ..sticky };
            let sticky = acting.view().stick(id, partitions, sticky, None);
            acting.emit(EventKind::StuckTo { producer: id, sticky });
            acting.send_if_ready(id);
        });
    }

    /// The first `send()` to a topic waits until its metadata is there. Here it is looked up without a message.
    pub(in crate::world) fn hear_of_topic(&mut self, id: ProducerIndex) {
        let topic = self.partition.topic;
        if self.world.known_partitions(id, topic).is_empty() {
            self.on_each(|acting| {
                let leader = acting.view().leader().map(|(leader, leading)| (leader.id, leading.epoch));
                if let Some((leader, epoch)) = leader.filter(|_| acting.partition.topic == topic) {
                    acting.emit(EventKind::LeaderLearnt {
                        client: Endpoint::Producer(id),
                        leader: Some(leader),
                        epoch,
                    });
                }
            });
        }
    }
}

impl World {
    /// What the next `send()` hands over.
    fn next_record(&self, id: ProducerIndex, key: Option<String>, value: Option<String>) -> Option<PendingSend> {
        let name = RecordId { producer: id, count: self.producers.get(&id)?.given + 1 };
        Some(PendingSend { name, key, value, timestamp: self.tick })
    }
}

impl PartitionView<'_> {
    /// Whether a producer stays with its partition, or draws another one. `next`: the record that would go there, which
    /// closes the last batch if it does not fit.
    fn stick(
        &self,
        id: ProducerIndex,
        partitions: &[PartitionId],
        sticky: Sticky,
        next: Option<&PendingSend>,
    ) -> Sticky {
        let Some((producer, settings)) = self.world.producers.get(&id).zip(self.world.producer_settings(id)) else {
            return sticky;
        };
        let queue = self.world.queue(id, PartitionId { index: sticky.index, ..self.id });
        let has_room = |queue: &Queue| {
            let last = queue.last_batch();
            last.is_some_and(|last| !last.is_full) && next.is_none_or(|next| queue.has_room_for(next))
        };
        let may_switch = !queue.is_some_and(has_room);
        match stick(sticky.produced_bytes, settings.batch_size_bytes.into(), may_switch) {
            Stick::Stay => sticky,
            Stick::Switch | Stick::SwitchAtLast => self.world.next_sticky(producer, partitions, sticky.draws),
        }
    }

    fn last_batch(&self, id: ProducerIndex) -> Option<LastBatch> {
        self.queue(id)?.last_batch()
    }
}
