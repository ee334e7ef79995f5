//! Topic ids, which keep a deleted topic apart from its successor (KIP-516).
//!
//! A deleted partition stays in the world's map, because each broker and client learns of a deletion at its own pace.

use super::{Acting, Body, ErrorCode, OnTheWay, PartitionView, TopicId, World};
use crate::command::Polls;
use crate::event::{ClientEvent, ConsumerEvent, EventKind};
use crate::ids::{BrokerId, Endpoint, LeaderEpoch, MessageId, MessageKind, TopicName};
use crate::state::RequestFields;

impl World {
    /// The ids that a metadata response carries. Topics that have never been deleted are left out.
    pub(super) fn topic_ids_in(&self, message: MessageId) -> Vec<(TopicName, TopicId)> {
        if message.kind != MessageKind::MetadataResponse {
            return Vec::new();
        }
        let topics = self.partition_views().filter(|view| view.id.index == 0);
        let ids = topics.filter_map(|view| Some((view.id.topic, view.state.known.get(&message.from)?.topic_id)));
        ids.filter(|(_, id)| *id != TopicId::FIRST).collect()
    }
}

impl PartitionView<'_> {
    /// The id in a client's metadata.
    pub(super) fn topic_id_at(self, client: Endpoint) -> TopicId {
        self.state.client_topic_ids.get(&client).copied().unwrap_or(self.state.topic_id)
    }

    /// Refuses a request whose sender means another topic of this name than its receiver has.
    pub(super) fn check_topic_id(self, request: MessageId) -> Result<(), ErrorCode> {
        self.check_topic_id_in(request, || self.world.request_fields(request))
    }

    pub(super) fn check_topic_id_in<'a>(
        self,
        request: MessageId,
        fields: impl FnOnce() -> &'a RequestFields,
    ) -> Result<(), ErrorCode> {
        let Some(receiver) = self.state.known.get(&request.to) else { return Ok(()) };
        if receiver.topic_id.max(self.state.topic_id) == TopicId::FIRST {
            return Ok(());
        }
        let sender = match request.from {
            // A broker forgets its requests along with its replica, so one that it still awaits has its current id.
            Endpoint::Broker(_) if !self.state.awaits(request) => None,
            Endpoint::Broker(_) => self.state.known.get(&request.from).map(|known| known.topic_id),
            _ => Some(fields().topic_ids.get(&self.id).copied().unwrap_or(TopicId::FIRST)),
        };
        let is_same = receiver.partition.is_known() && sender == Some(receiver.topic_id);
        if is_same { Ok(()) } else { Err(ErrorCode::UnknownTopicId) }
    }
}

impl Acting<'_> {
    /// Runs before a client applies a metadata response, because leader epochs are only comparable within one topic
    /// id (`Metadata.updateLatestMetadata`).
    pub(super) fn learn_topic_ids(&mut self, response: &OnTheWay) {
        if response.message.id.kind != MessageKind::MetadataResponse {
            return;
        }
        let (client, mut resumed) = (response.message.id.to, Vec::new());
        let ever_deleted = self.world.partition_views().filter(|view| view.state.topic_id != TopicId::FIRST);
        for partition in ever_deleted.map(|view| view.id).collect::<Vec<_>>() {
            let sent_id = response.topic_ids.iter().find(|(topic, _)| *topic == partition.topic);
            let topic_id = sent_id.map_or(TopicId::FIRST, |(_, id)| *id);
            let leader = response.message.parts().find_map(|(of, body)| match *body {
                Body::MetadataResponse { leader, leader_epoch, .. } if of == partition && leader_epoch.0 >= 0 => {
                    Some((leader, leader_epoch))
                }
                _ => None,
            });
            if self.on(partition, |acting| acting.learn_topic_id(client, topic_id, leader)) {
                resumed.push(partition);
            }
        }
        // A single `poll` isn't over just because its fetch had the old id.
        if let Endpoint::Consumer(id) = client
            && self.world.consumer(id).is_ok_and(|at| at.settings.polls == Polls::ByHand)
        {
            resumed.into_iter().for_each(|partition| self.on(partition, |acting| acting.send_to_leader(id)));
        }
    }

    /// `leader` is `None` if the response doesn't list this partition. Returns whether only the id was out of date.
    fn learn_topic_id(
        &mut self,
        client: Endpoint,
        topic_id: TopicId,
        leader: Option<(Option<BrokerId>, LeaderEpoch)>,
    ) -> bool {
        let view = self.view();
        let Some(cached) = view.leader_known(client) else { return false };
        let is_new_id = view.topic_id_at(client) != topic_id;
        let forgets_leader = leader != Some((cached.leader, cached.epoch));
        let resumes = cached.stale && is_new_id && !forgets_leader;
        let consumer = if let Endpoint::Consumer(id) = client { view.consumer(id) } else { None };
        let is_subscribed = consumer.is_some_and(|at| at.node.subscription.topic == view.id.topic);
        let is_assigned = consumer.is_some_and(|at| at.assigned);
        // A consumer keeps asking about a topic that it misses.
        let needs_refresh = match (leader, consumer) {
            (None, Some(_)) => is_assigned || is_subscribed && view.id.index == 0,
            (Some(_), Some(_)) => cached.stale && !resumes,
            (_, None) => cached.stale,
        };
        let standalone = consumer.filter(|at| at.node.settings.member.is_none() && !at.node.settings.assigned);
        let revoked = standalone.filter(|_| is_assigned && leader.is_none()).map(|at| at.id);
        if is_new_id || needs_refresh != cached.stale {
            self.emit(EventKind::Client(ClientEvent::TopicIdLearned {
                client,
                topic_id,
                forgets_leader,
                needs_refresh,
            }));
        }
        if let Some(consumer) = revoked {
            self.emit(EventKind::Consumer(consumer, ConsumerEvent::PartitionRevoked { lost: false }));
        }
        resumes
    }
}
