//! Applies the optional features' events to a world, and other events to the features' state.

mod fetch;
mod page_cache;
mod share_consumer;
mod share_group;
mod tier;

use crate::application::HandlerEvent;
use crate::event::{
    ConsumerEvent, ControllerEvent, EventKind, NetworkEvent, Postponed, ProcessEvent, ProducerEvent, RoutineEvent,
};
use crate::features::{AcknowledgeType, FeatureState, Note};
use crate::ids::{Endpoint, PartitionId, TopicName};
use crate::world::World;
use rpds::RedBlackTreeMapSync;
use std::sync::Arc;

fn remove_where<K: Ord, V>(map: &mut RedBlackTreeMapSync<K, V>, is_gone: impl Fn(&K) -> bool) {
    map.clone().keys().filter(|key| is_gone(key)).for_each(|key| _ = map.remove_mut(key));
}

impl FeatureState {
    fn forget_topic(&mut self, topic: TopicName) {
        self.topic_settings.remove_mut(&topic);
        self.tiered_topics.remove_mut(&topic);
        remove_where(&mut self.remote_logs, |partition| partition.topic == topic);
        self.share_groups.clone().keys().for_each(|group| self.forget_offsets(group, |it| it.topic == topic));
    }

    fn forget_offsets(&mut self, group: &str, is_gone: impl Fn(&PartitionId) -> bool) {
        remove_where(&mut self.share_partitions, |(of, partition)| **of == *group && is_gone(partition));
        self.share_groups.get_mut(group).into_iter().for_each(|group| group.partitions.retain(|it| !is_gone(it)));
    }
}

impl World {
    pub(in crate::world) fn features_mut(&mut self) -> &mut FeatureState {
        Arc::make_mut(self.features.get_or_insert_default())
    }

    pub(in crate::world) fn apply_note(&mut self, partition: PartitionId, note: &Note) {
        match note {
            Note::TopicConfigured(update) => self.topic.config = update.0.clone(),
            Note::BrokersConfigured => _ = self.features_mut(),
            Note::ClientConfigured(id, options) => self.features_mut().clients.insert_mut(*id, options.clone()),
            Note::Rebalanced(group) => self.change_members(group, |_| {}),
            Note::Fetch(_, request, note) => self.apply_fetch_note(partition, *request, note),
            Note::Session(key, note) => self.apply_session_note(key, note),
            Note::Heartbeat(group, member, note) => self.apply_heartbeat_note(group, member, note),
            Note::Client(id, note) => self.apply_client_note(*id, note),
        }
    }

    /// What the rest of the engine's events change in the features' state.
    pub(in crate::world) fn apply_to_features(&mut self, partition: PartitionId, kind: &EventKind) {
        if self.features().is_none() {
            return;
        }
        self.active_partitions.observe(partition, kind);
        match *kind {
            EventKind::Routine(RoutineEvent::Postponed(ref skip)) => {
                let state = self.features_mut();
                let Postponed::Requests { routes, .. } = &skip.what else { return };
                for id in state.delayed_fetches.clone().keys().filter(|id| routes.contains(&(id.kind, id.from, id.to)))
                {
                    let Some(fetch) = state.delayed_fetches.get_mut(id) else { continue };
                    (fetch.since, fetch.until) = (fetch.since.plus_ms(skip.ms()), fetch.until.plus_ms(skip.ms()));
                }
            }
            EventKind::Network(NetworkEvent::MessageDelivered { ref message }) => self.count_message(message),
            EventKind::Producer(_, ProducerEvent::External(ref event)) => self.count_external_fetch(event),
            EventKind::Process(
                ProcessEvent::Crashed { at: Endpoint::Broker(broker), .. } | ProcessEvent::Stopped { broker },
            ) => {
                remove_where(&mut self.features_mut().delayed_fetches, |id| id.to == broker.into());
            }
            EventKind::Controller(ControllerEvent::TopicDeleted { topic, .. }) => {
                self.features_mut().forget_topic(topic)
            }
            EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Consumer(id), .. })
            | EventKind::Consumer(id, ConsumerEvent::Closed) => {
                let name = self.names.resolve(id);
                self.at_share_consumer(id, |consumer| consumer.end_process(&name));
            }
            EventKind::Process(ProcessEvent::Started { at: Endpoint::Consumer(id) }) => {
                self.features_mut().create_group_of(id)
            }
            EventKind::Consumer(id, ConsumerEvent::ConsumerAdded { .. } | ConsumerEvent::Created(_))
                if self.share_consumer(id).is_some() =>
            {
                self.features_mut().share_consumers.remove_mut(&id);
                self.at_consumer(id, |consumer| consumer.handler = None);
            }
            EventKind::Consumer(id, ConsumerEvent::Handler(ref event)) => match **event {
                HandlerEvent::Processed { offset, .. } | HandlerEvent::Deferred { offset, .. } => {
                    self.mark(id, partition, offset, AcknowledgeType::Accept)
                }
                HandlerEvent::Skipped { offset, .. } | HandlerEvent::DeadLettered { offset, .. } => {
                    self.mark(id, partition, offset, AcknowledgeType::Reject);
                }
                _ => {}
            },
            _ => {}
        }
    }
}
