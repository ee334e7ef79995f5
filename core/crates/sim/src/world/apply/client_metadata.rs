//! Applies what clients learn about leaders.

use crate::ids::{BrokerId, Endpoint, LeaderEpoch, PartitionId};
use crate::rules::produce_retry::retry_backoff_ms;
use crate::state::{Asking, Body, LeaderKnown, Message, MetadataRefresh};
use crate::world::World;

impl World {
    /// Who was told nothing new a moment ago waits before it asks again (Kafka: `Metadata.timeToAllowUpdate`).
    pub(in crate::world) fn doubt_leader(&mut self, partition: PartitionId, client: Endpoint) {
        let now = self.tick;
        self.at_client(partition, client, |known| {
            known.stale = true;
            if !matches!(known.asks, Asking::BackOff { until } if until > now) {
                known.asks = Asking::Idle;
            }
        });
    }

    pub(in crate::world) fn learn_leader(
        &mut self,
        partition: PartitionId,
        client: Endpoint,
        leader: Option<BrokerId>,
        epoch: LeaderEpoch,
    ) {
        let fences = self.topic.truncation_rule.fetch_names_epochs();
        let is_new = self.partition(partition).leader_known(client).is_some_and(|known| known.epoch != epoch);
        let now = self.tick;
        self.at_client(partition, client, |known| {
            if (known.leader, known.epoch) == (leader, epoch) {
                known.asks = Asking::BackOff { until: now.plus_ms(retry_backoff_ms(known.in_vain)) };
                known.in_vain += 1;
            } else {
                (known.asks, known.in_vain) = (Asking::Idle, 0);
            }
            (known.leader, known.epoch, known.stale, known.answered) = (leader, epoch, leader.is_none(), now);
        });
        if let Endpoint::Producer(_) = client {
            self.client_metadata.entry(client).or_default().add_partition(partition);
        }
        if let Endpoint::Consumer(id) = client
            && fences
            && is_new
        {
            self.at_place(partition, id, |place| place.request_validation());
        }
    }

    /// A client remembers that a partition which it uses has no leader, and keeps refreshing until there is one
    /// (`Metadata.handleMetadataResponse`).
    pub(super) fn forget_lost_leaders(&mut self, response: &Message) {
        let client = response.id.to;
        for (partition, body) in response.parts() {
            let Body::MetadataResponse { request, leader: None, leader_epoch } = *body else { continue };
            let (view, Some(metadata)) = (self.partition(partition), self.client_metadata.get(&client)) else { return };
            let is_used = match client {
                Endpoint::Consumer(id) => view.place(id).is_some_and(|place| place.assigned),
                _ => metadata.is_used(partition.topic),
            };
            let is_newer = leader_epoch > metadata.leader(partition).epoch
                && view.topic_id_at(client) == view.state.topic_id
                && view.state.known.get(&response.id.from).is_some_and(|known| known.topic_id == view.state.topic_id);
            if is_used && is_newer && metadata.refresh.request.waits_for(request) {
                self.at_client(partition, client, |it| (it.leader, it.epoch, it.stale) = (None, leader_epoch, true));
            }
        }
    }

    pub(super) fn reset_topic_id(&mut self, partition: PartitionId, client: Endpoint) {
        if self.partition(partition).state.client_topic_ids.contains_key(&client) {
            self.partition_mut(partition).client_topic_ids.remove(&client);
        }
    }

    /// Gives a client the current leader without a request, and resets its metadata refresh.
    pub(in crate::world) fn reset_leader(&mut self, partition: PartitionId, client: Endpoint) {
        self.reset_topic_id(partition, client);
        let known = self.partition(partition).first_known();
        self.at_client(partition, client, |at| *at = known);
    }

    /// Changes what a client knows of this partition's leader, and its metadata refresh, which covers all partitions.
    pub(in crate::world) fn at_client(
        &mut self,
        partition: PartitionId,
        client: Endpoint,
        change: impl FnOnce(&mut LeaderKnown),
    ) {
        let metadata = self.client_metadata.entry(client).or_default();
        let mut known = metadata.leader(partition);
        change(&mut known);
        metadata.set_leader(partition, known);
        let known = known.with_refresh(MetadataRefresh::IDLE);
        match client {
            Endpoint::Producer(id) => self.at_accumulator(id, |accumulator| accumulator.set_leader(partition, known)),
            Endpoint::Consumer(id) => self.at_place(partition, id, |at| at.leader = known),
            Endpoint::Broker(_) | Endpoint::Controller(_) => {}
        }
    }
}
