//! One call of `send()`: metadata, size limits, partition and memory (Kafka: `KafkaProducer.doSend`).

use crate::event::{ClientEvent, EventKind, ProducerEvent};
use crate::ids::{Offset, PartitionId, ProducerIndex, TopicName};
use crate::rules::linger::write_limit;
use crate::state::{BlockedOn, BlockedSend, Destination, PendingSend, SendCall, max_batch_bytes, record};
use crate::world::{Acting, ErrorCode, World};

/// `metadata.max.idle.ms`.
const METADATA_MAX_IDLE_MS: i64 = 300_000;

impl Destination {
    /// What events name before the partitioner has run. It may not exist.
    pub(in crate::world) fn nominal_partition(self) -> PartitionId {
        PartitionId { topic: self.topic, index: self.partition.unwrap_or(0) }
    }
}

impl World {
    /// The topic's partition count in the producer's metadata, if that includes the destination.
    pub(super) fn partition_count_for(&self, id: ProducerIndex, to: Destination) -> Option<u16> {
        let count = self.client_metadata.get(&id.into())?.partition_count(to.topic);
        let is_available = !self.has_forgotten_topic(id, to.topic) || self.reachable_broker(id.into()).is_some();
        (is_available && to.partition.unwrap_or(0) < count).then_some(count)
    }

    /// A refresh drops an idle topic (`ProducerMetadata.retainTopic`). Fetching it again takes no message here, but it
    /// does need a broker that could answer.
    fn has_forgotten_topic(&self, id: ProducerIndex, topic: TopicName) -> bool {
        self.client_metadata.get(&id.into()).is_some_and(|it| it.idle_ms_at_refresh(topic) >= METADATA_MAX_IDLE_MS)
            && self.producer_views(id).all(|view| view.partition.topic != topic)
    }

    /// The topics that a producer keeps in its metadata, or is waiting for.
    pub(in crate::world) fn topics_in_use(&self, id: ProducerIndex) -> Vec<TopicName> {
        let used = self.client_metadata.get(&id.into()).into_iter().flat_map(|it| it.used_topics());
        let awaited = self.producers.get(&id).and_then(|producer| match producer.blocked_send()?.on {
            BlockedOn::Metadata(to) => Some(to.topic),
            BlockedOn::Memory { .. } => None,
        });
        used.filter(|topic| !self.has_forgotten_topic(id, *topic)).chain(awaited).collect()
    }

    /// The partitions of a topic that are in a producer's metadata.
    pub fn known_partitions(&self, id: ProducerIndex, topic: TopicName) -> Vec<PartitionId> {
        let count = self.partition_count_for(id, Destination { topic, partition: None }).unwrap_or(0);
        (0..count).map(|index| PartitionId { topic, index }).collect()
    }
}

impl Acting<'_> {
    /// Appends or rejects the call's next record, unless it has to wait.
    pub(super) fn try_send(&mut self, id: ProducerIndex, call: &SendCall) -> Result<(), BlockedOn> {
        if self.save_row(id, call) {
            return Ok(());
        }
        if call.to.partition.is_none() {
            self.look_up_new_topic(id, call.to.topic);
            self.look_up_offline_partitions(id, call.to.topic);
        }
        let partitions = self.world.partition_count_for(id, call.to).ok_or(BlockedOn::Metadata(call.to))?;
        let Some(producer) = self.world.producers.get(&id) else { return Ok(()) };
        let (name, settings) = (producer.current_record(), producer.settings);
        let key = call.records.key(self.world.seed, name);
        let size_bytes = max_batch_bytes(key.as_ref().map(String::len), call.records.value_len(name));
        let buffer_bytes = write_limit(settings.batch_size_bytes, size_bytes);
        let limits = [
            (size_bytes > settings.max_request_size_bytes, ErrorCode::RecordTooLarge),
            (u64::from(size_bytes) > settings.buffer_memory_bytes, ErrorCode::RecordExceedsBuffer),
            (u64::from(buffer_bytes) > settings.buffer_memory_bytes, ErrorCode::BatchExceedsBuffer),
        ];
        if let Some((_, error)) = limits.into_iter().find(|(is_exceeded, _)| *is_exceeded) {
            self.reject_send(id, call.to, error);
            return Ok(());
        }

        let send = PendingSend {
            name,
            key,
            value: call.records.value(name),
            timestamp: call.records.timestamp_of(self.world.seed, name, self.world.tick),
        };
        let serialized = record(Offset::ZERO, &send);
        let (partition, sticky) = self.world.choose_partition(producer, call.to, partitions, &serialized);
        let open = producer.accumulator.open_batch(partition).filter(|open| open.has_room_for(&serialized));
        if open.is_none() && !producer.accumulator.pool.can_allocate(buffer_bytes) {
            return Err(BlockedOn::Memory { bytes: buffer_bytes });
        }
        let bytes_before = open.map_or(0, |open| open.size_bytes);
        self.on(partition, |acting| {
            acting.emit_then(EventKind::Producer(
                id,
                ProducerEvent::RecordAccumulated { record: send, is_spread: sticky.is_some() },
            ));
            acting.add_to_transaction(id, partition);
            if let Some(sticky) = sticky {
                acting.update_sticky(id, partitions, sticky, bytes_before);
            }
            acting.send_new_batches(id);
        });
        Ok(())
    }

    /// Blocks the current `send()`, or fails it once `max.block.ms` is over. Returns whether it is still blocked.
    pub(super) fn block_send(&mut self, id: ProducerIndex, to: Destination, on: BlockedOn) -> bool {
        let Some(producer) = self.world.producers.get(&id) else { return true };
        let (before, now) = (producer.blocked_send(), self.world.tick);
        let until = before.map_or(now.plus_ms(producer.settings.max_block_ms), |blocked| blocked.until);
        let blocked = BlockedSend { record: producer.current_record(), on, until };
        if before != Some(blocked) {
            self.on(to.nominal_partition(), |acting| acting.emit_producer(id, ProducerEvent::SendBlocked(blocked)));
            match on {
                BlockedOn::Metadata(_) => self.ask_who_leads(id.into()),
                // The sender's timers see that the buffer is exhausted.
                BlockedOn::Memory { .. } => {}
            }
        }
        match on {
            _ if now < until => return true,
            BlockedOn::Metadata(_) => self.reject_send(id, to, ErrorCode::MetadataTimeout),
            BlockedOn::Memory { .. } => self.reject_send(id, to, ErrorCode::BufferExhausted),
        }
        false
    }

    /// Fails the current `send()`, whose record isn't in any batch.
    pub(super) fn reject_send(&mut self, id: ProducerIndex, to: Destination, error: ErrorCode) {
        let Some(producer) = self.world.producers.get(&id) else { return };
        let failed =
            EventKind::Producer(id, ProducerEvent::SendFailed { records: vec![producer.current_record()], error });
        self.on(to.nominal_partition(), |acting| acting.emit(failed));
        // That one is no `ApiException`, so the transaction manager never sees it.
        if error != ErrorCode::BatchExceedsBuffer {
            self.fail_transaction(id, error);
        }
    }

    /// A producer fetches a topic's metadata when it first sends to it. If the partitioner has a choice to make and
    /// every new partition has a leader, the lab skips the request.
    fn look_up_new_topic(&mut self, id: ProducerIndex, topic: TopicName) {
        let Some(metadata) = self.world.client_metadata.get(&id.into()) else { return };
        let is_waiting = self.world.producers.get(&id).is_some_and(|producer| producer.blocked_send().is_some());
        if metadata.is_used(topic) || is_waiting || self.world.partitions_of(topic).nth(1).is_none() {
            return;
        }
        let leader = |partition| {
            let (leader, leading) = self.world.partition(partition).leader()?;
            Some((partition, leader.id, leading.epoch))
        };
        let new = self.world.partitions_of(topic).skip(metadata.partition_count(topic).into());
        for (partition, leader, epoch) in new.map(leader).collect::<Option<Vec<_>>>().unwrap_or_default() {
            let learnt =
                EventKind::Client(ClientEvent::LeaderLearnt { client: id.into(), leader: Some(leader), epoch });
            self.on(partition, |acting| acting.emit(learnt));
        }
    }

    /// That first lookup also shows which partitions have lost their leaders.
    fn look_up_offline_partitions(&mut self, id: ProducerIndex, topic: TopicName) {
        let (world, client) = (&*self.world, id.into());
        let Some(metadata) = world.client_metadata.get(&client) else { return };
        if metadata.is_used(topic) && !world.has_forgotten_topic(id, topic) || metadata.partition_count(topic) < 2 {
            return;
        }
        let Some(broker) = world.reachable_broker(client) else { return };
        let offline = world.partitions_of(topic).filter_map(|partition| {
            let (known, cached) =
                (&world.partition(partition).broker(broker)?.known.partition, metadata.leader(partition));
            (known.leader.is_none() && cached.leader.is_some() && known.leader_epoch > cached.epoch)
                .then_some((partition, known.leader_epoch))
        });
        for (partition, epoch) in offline.collect::<Vec<_>>() {
            self.on(partition, |acting| {
                acting.emit(EventKind::Client(ClientEvent::LeaderLearnt { client, leader: None, epoch }))
            });
        }
    }

    /// New metadata may give waiting batches a leader, and unblock a `send()`.
    pub(in crate::world) fn handle_producer_metadata(&mut self, id: ProducerIndex) {
        self.send_all_ready_batches(id);
        self.run_queued_calls(id);
    }
}
