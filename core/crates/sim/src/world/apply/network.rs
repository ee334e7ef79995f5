//! Applies the events of the network, and of what clients know about brokers.

use crate::event::{ClientEvent, NetworkEvent};
use crate::ids::{Endpoint, MessageKind, PartitionId};
use crate::world::World;
use crate::world::broker::follower::back_off;

impl World {
    pub(super) fn apply_network_event(&mut self, partition: PartitionId, event: &NetworkEvent) {
        match event {
            NetworkEvent::NetworkSet { latency_ms, jitter_ms } => self.network.set(*latency_ms, *jitter_ms),
            NetworkEvent::LinkSet { link, latency_ms } => self.network.set_link(*link, *latency_ms),
            NetworkEvent::LinkHeld { link } => self.network.hold(*link),
            NetworkEvent::LinkReleased { link } => self.network.release(*link),
            NetworkEvent::LinkCut { link } => {
                self.network.cut.insert(*link, ());
            }
            NetworkEvent::LinkHealed { link } => {
                self.network.cut.remove(link);
            }
            NetworkEvent::NextWillBeLost { kind, link } => {
                self.network.drop_next.insert((*kind, link.from, link.to), ());
            }
            NetworkEvent::MessageSent { message, due } => self.send(partition, message, *due),
            NetworkEvent::MessageDelivered { message } => self.arrive(partition, message),
            NetworkEvent::MessageDropped { message } => {
                self.network.forget(message.id);
                self.network.unanswered.remove(&message.id);
                self.network.drop_next.remove(&(message.id.kind, message.id.from, message.id.to));
            }
            NetworkEvent::RequestGivenUp { request, retry_at, .. } => self.give_up(partition, *request, *retry_at),
            NetworkEvent::AskLater { request, until } => {
                self.forget_request(partition, *request, back_off(*until), true);
                match (request.from, until) {
                    (Endpoint::Broker(id), _) if request.kind == MessageKind::BrokerHeartbeat => {
                        self.at_broker(id, |at| at.duties.has_to_wait = at.duties.stopping);
                    }
                    (Endpoint::Consumer(id), Some(until)) if request.kind == MessageKind::Fetch => {
                        self.at_consumer(id, |at| at.fetcher.back_off(*until));
                    }
                    _ => {}
                }
            }
        }
    }

    pub(super) fn apply_client_event(&mut self, partition: PartitionId, event: &ClientEvent) {
        match event {
            ClientEvent::LeaderLearnt { client, leader, epoch } => {
                self.learn_leader(partition, *client, *leader, *epoch)
            }
            ClientEvent::LeaderDoubted { client } => self.doubt_leader(partition, *client),
            ClientEvent::AddressUnreachable { .. } => {}
            ClientEvent::TopicIdLearned { client, topic_id, forgets_leader, needs_refresh } => {
                self.partition_mut(partition).client_topic_ids.insert(*client, *topic_id);
                self.at_client(partition, *client, |cached| {
                    if *forgets_leader {
                        *cached = cached.of_nobody();
                    }
                    cached.stale = *needs_refresh;
                });
            }
        }
    }
}
