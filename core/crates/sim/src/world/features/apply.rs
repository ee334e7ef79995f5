//! Applies the three features' events to the rest of a world, and other events to the features' state.

use crate::application::{HandlerEvent, Row, Task};
use crate::client::{ConnectionEvent, ConnectionEventKind, Erased, Response};
use crate::command::Polls;
use crate::event::{ClusterEvent, ConsumerEvent, EventKind, Postponed, ProducerEvent, RoutineEvent};
use crate::features::{
    AcknowledgeType, Delivery, FeatureEvent, FeatureState, ReturnCause, ShareEvent, TierEvent, ZoneBytes, ZoneEvent,
};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, Offset, PartitionId, Rack, TopicName};
use crate::rules::produce_retry::RETRY_BACKOFF_MS;
use crate::state::{Body, Message, Replica};
use crate::world::World;
use rpds::RedBlackTreeMapSync;
use std::sync::Arc;

fn remove_where<K: Ord, V>(map: &mut RedBlackTreeMapSync<K, V>, is_gone: impl Fn(&K) -> bool) {
    map.clone().keys().filter(|key| is_gone(key)).for_each(|key| _ = map.remove_mut(key));
}

impl FeatureState {
    /// The counters for traffic between these zones, if both are known.
    pub(super) fn traffic(&mut self, from: Option<Rack>, to: Option<Rack>) -> Option<&mut ZoneBytes> {
        Some(if from? == to? { &mut self.same_zone } else { &mut self.cross_zone })
    }

    fn forget_topic(&mut self, topic: TopicName) {
        self.topic_settings.remove_mut(&topic);
        self.tiered_topics.remove_mut(&topic);
        remove_where(&mut self.remote_logs, |partition| partition.topic == topic);
        self.share_groups.clone().keys().for_each(|group| self.forget_offsets(group, |it| it.topic == topic));
    }

    pub(in crate::world) fn forget_offsets(&mut self, group: &str, is_gone: impl Fn(&PartitionId) -> bool) {
        remove_where(&mut self.share_partitions, |(of, partition)| **of == *group && is_gone(partition));
        self.share_groups.get_mut(group).into_iter().for_each(|group| group.partitions.retain(|it| !is_gone(it)));
    }
}

impl Replica {
    /// Everything before `to` is only in the remote store, where no crash can touch it.
    fn start_locally_at(&mut self, to: Offset) {
        self.log.segments.delete_below(to);
        self.producers.delete_snapshots_before(to);
        self.disk.flushed = self.disk.flushed.max(to);
        self.disk.checkpointed = self.disk.checkpointed.max(to);
    }
}

impl World {
    fn at_features(&mut self, change: impl FnOnce(&mut FeatureState)) {
        let mut state = self.feature_state().clone();
        change(&mut state);
        self.features.0 = Some(Erased::new(state));
    }

    pub(super) fn apply_to_features(&mut self, partition: PartitionId, kind: &EventKind) {
        match *kind {
            EventKind::Routine(RoutineEvent::Feature(ref update)) => self.apply_feature(partition, &update.event),
            EventKind::Routine(RoutineEvent::Postponed(ref skip)) => self.at_features(|state| {
                let Postponed::Requests { routes, .. } = &skip.what else { return };
                for id in state.delayed_fetches.clone().keys().filter(|id| routes.contains(&(id.kind, id.from, id.to)))
                {
                    let Some(fetch) = state.delayed_fetches.get_mut(id) else { continue };
                    (fetch.since, fetch.until) = (fetch.since.plus_ms(skip.ms()), fetch.until.plus_ms(skip.ms()));
                }
            }),
            EventKind::MessageDelivered { ref message } => self.count_message(message),
            EventKind::Producer { ref event, .. } => {
                if let ProducerEvent::External(event) = &**event {
                    self.count_external_fetch(event);
                }
            }
            EventKind::Crashed { at: Endpoint::Broker(broker), .. } | EventKind::Stopped { broker } => {
                self.at_features(|state| remove_where(&mut state.delayed_fetches, |id| id.to == broker.into()));
            }
            EventKind::Cluster(ClusterEvent::TopicDeleted { topic, .. }) => {
                self.at_features(|it| it.forget_topic(topic))
            }
            EventKind::Crashed { at: Endpoint::Consumer(id), .. } | EventKind::Consumer(id, ConsumerEvent::Closed) => {
                let name = self.names.resolve(id);
                self.at_features(|state| state.at_consumer(id, |consumer| consumer.end_process(&name)));
            }
            EventKind::Started { at: Endpoint::Consumer(id) } => self.at_features(|state| state.create_group_of(id)),
            EventKind::ConsumerAdded { consumer: id, .. } | EventKind::Consumer(id, ConsumerEvent::Created(_))
                if self.share_consumer(id).is_some() =>
            {
                self.at_features(|state| _ = state.share_consumers.remove_mut(&id));
                self.at_consumer(id, |consumer| consumer.handler.0 = None);
            }
            EventKind::Consumer(id, ConsumerEvent::Handler(ref event)) => match **event {
                HandlerEvent::Processed { offset, .. } => self.mark(id, partition, offset, AcknowledgeType::Accept),
                HandlerEvent::Skipped { offset } | HandlerEvent::DeadLettered { offset, .. } => {
                    self.mark(id, partition, offset, AcknowledgeType::Reject);
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn apply_feature(&mut self, partition: PartitionId, event: &FeatureEvent) {
        match *event {
            FeatureEvent::Share(_, ShareEvent::ConsumerStarted { consumer, ref settings }) => {
                self.create_consumer(partition, consumer, **settings);
                self.client_metadata.remove(&consumer.into());
                // Only a share consumer's handler carries over, and not the one that merely ran its loop.
                let is_successor = self.share_consumer(consumer).is_some_and(|it| it.starts > 1);
                self.at_consumer(consumer, |it| {
                    _ = it.handler.0.take_if(|it| !is_successor || it.settings == Arc::default())
                });
                if settings.polls == Polls::InALoop
                    && self.consumers.get(&consumer).is_some_and(|it| it.handler().is_none())
                {
                    self.configure_handler(consumer, &Arc::default());
                }
            }
            FeatureEvent::Share(_, ShareEvent::Polled { consumer, ref records }) => self.hand_over(consumer, records),
            FeatureEvent::Share(_, ShareEvent::HandlerFailed { consumer, offset }) => {
                self.mark(consumer, partition, offset, AcknowledgeType::Release);
                self.finish_task(consumer, None, None);
            }
            FeatureEvent::Tier(TierEvent::Rolled { broker, base }) => self.roll_segment(partition, broker, base),
            FeatureEvent::Tier(TierEvent::LocalDeleted { broker, to, .. }) => {
                self.at_replica(partition, broker, |replica| replica.start_locally_at(to));
            }
            FeatureEvent::Tier(TierEvent::ReplicaRebuilt { broker, leader, to, .. }) => {
                self.adopt_remote_log(partition, broker, leader, to);
            }
            FeatureEvent::Zone(ZoneEvent::ReplicaPreferred { consumer, replica }) => {
                self.at_place(partition, consumer, |place| place.preferred.0 = Some(replica));
            }
            FeatureEvent::Zone(ZoneEvent::ReturnedToLeader { consumer, why, .. }) => {
                self.at_place(partition, consumer, |place| place.preferred.0 = None);
                // The leader may well name the same replica again.
                if matches!(why, ReturnCause::Unreachable | ReturnCause::Error(_)) {
                    let until = self.tick.plus_ms(RETRY_BACKOFF_MS);
                    self.at_consumer(consumer, |it| it.fetcher.back_off(until));
                }
            }
            _ => {}
        }
    }

    /// The replica gets the epochs and producer state that the store has up to `to`, and an empty disk.
    fn adopt_remote_log(&mut self, partition: PartitionId, id: BrokerId, leader: BrokerId, to: Offset) {
        let Some(source) = self.replica(leader, partition).map(|replica| replica.log.clone()) else { return };
        self.at_replica(partition, id, |replica| {
            replica.delete();
            replica.log.start_at(source.log_start);
            for batch in source.batches().take_while(|batch| batch.next_offset() <= to) {
                replica.write(batch, source.compressed_records(batch).cloned());
            }
            replica.producers.take_snapshot();
            replica.start_locally_at(to);
            replica.set_high_watermark(to);
        });
    }

    fn hand_over(&mut self, id: ConsumerIndex, records: &[Delivery]) {
        self.at_consumer(id, |consumer| consumer.read += records.len() as u64);
        let text = |bytes: Option<&[u8]>| bytes.map(|bytes| String::from_utf8_lossy(bytes).into_owned());
        for &Delivery { partition, offset, record, ref batch, .. } in records {
            let Some(found) = batch.batch.records.iter().find(|it| it.offset == offset) else { continue };
            let (key, value) = (text(found.key.as_deref()), text(found.value.as_deref()));
            let row = Row { origin: self.origin_of(record), key, value };
            self.at_handler(id, |handler| handler.enqueue(Task { partition, offset, record, row }));
        }
    }

    /// Notes what a share consumer's handler made of a record. In implicit mode, whatever it gets past is accepted.
    fn mark(&mut self, id: ConsumerIndex, partition: PartitionId, offset: Offset, kind: AcknowledgeType) {
        let Some(consumer) = self.share_consumer(id) else { return };
        let kind = if consumer.is_explicit { kind } else { AcknowledgeType::Accept };
        let is_meant = |it: &Delivery, _| (it.offset, it.partition) == (offset, partition);
        self.at_features(|state| state.at_consumer(id, |consumer| consumer.mark(kind, is_meant)));
    }

    fn count_message(&mut self, message: &Message) {
        let sizes = message.parts().map(|(partition, body)| {
            let batches = match body {
                Body::Produce { batch, .. } => std::slice::from_ref(batch),
                Body::FetchResponse { answer: Ok(fetched), .. } if !partition.topic.is_internal() => &fetched.batches,
                _ => &[],
            };
            batches.iter().map(|batch| self.partition(partition).batch_size_bytes(batch)).sum::<u64>()
        });
        let (bytes, from, to) = (sizes.sum::<u64>(), message.id.from, message.id.to);
        if bytes > 0 {
            let zones = (self.zone_of(from), self.zone_of(to));
            self.at_features(|state| match (state.traffic(zones.0, zones.1), from, to) {
                (None, ..) => {}
                (Some(traffic), Endpoint::Broker(_), Endpoint::Broker(_)) => traffic.replication += bytes,
                (Some(traffic), Endpoint::Broker(_), _) => traffic.consume += bytes,
                (Some(traffic), ..) => traffic.produce += bytes,
            });
        }
    }

    /// An external consumer is taken to be in the rack that it names.
    fn count_external_fetch(&mut self, event: &ConnectionEvent) {
        if let ConnectionEventKind::RequestCompleted { id, response: Some((_, envelope)) } = &event.kind
            && let Response::Fetch(partitions) = &*envelope.response
        {
            let batches = partitions.iter().flatten().flat_map(|it| &it.batches);
            let bytes: u64 = batches.map(|it| it.stored.size_bytes(it.compressed.as_ref())).sum();
            let (from, to) = (self.zone_of(id.to), self.request_context(*id).fetch.rack.0);
            self.at_features(|state| state.traffic(from, to).into_iter().for_each(|it| it.consume += bytes));
        }
    }
}
