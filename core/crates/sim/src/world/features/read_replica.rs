//! A consumer's preferred read replicas (Kafka: `AbstractFetch.selectReadReplica`, `FetchCollector`).

use crate::command::Polls;
use crate::event::EventKind;
use crate::features::{ReadReplica, ReturnCause, ZoneEvent};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, PartitionId, Tick};
use crate::state::{Body, ErrorCode, Fetched, Message, Withheld};
use crate::world::{Acting, World};

impl World {
    fn read_replicas(&self, id: ConsumerIndex) -> Vec<(PartitionId, ReadReplica)> {
        if !self.has_rack_aware_selector() {
            return Vec::new();
        }
        self.places(id).filter_map(|(partition, place)| Some((partition, place.preferred?))).collect()
    }

    fn ended_leases(&self, id: ConsumerIndex) -> Vec<(PartitionId, BrokerId, ReturnCause)> {
        let Some(consumer) = self.consumers.get(&id) else { return Vec::new() };
        let cause = |(replica, until)| match replica {
            None => Some(ReturnCause::NewLeader),
            Some(broker) if consumer.fetcher.in_flight.contains_key(&broker) => None,
            Some(_) if self.tick > until => Some(ReturnCause::Expired),
            Some(broker) => (!self.can_connect(broker)).then_some(ReturnCause::Unreachable),
        };
        if consumer.subscription.oldest_leases().all(|lease| cause(lease).is_none()) {
            return Vec::new();
        }
        let places = self.places(id);
        places.filter_map(|(partition, it)| Some((partition, it.preferred?.broker, cause(it.lease()?)?))).collect()
    }

    /// A lease is only checked before a fetch, so no timer would stop idle time from being skipped past its end.
    pub(in crate::world) fn next_lease_end(&self) -> Option<Tick> {
        let leases = self.consumers.keys().flat_map(|id| self.read_replicas(*id));
        leases.map(|(_, replica)| replica.until).filter(|until| *until >= self.tick).min()
    }

    pub(super) fn can_connect(&self, broker: BrokerId) -> bool {
        self.accepts_connections(broker) && self.unreachable_address(broker).is_none()
    }
}

impl Acting<'_> {
    fn return_to_leader(&mut self, consumer: ConsumerIndex, partition: PartitionId, from: BrokerId, why: ReturnCause) {
        let event = EventKind::Zone(ZoneEvent::ReturnedToLeader { consumer, from, why });
        self.on(partition, |acting| acting.emit_then(event));
    }

    /// The broker that gets the next request for this partition, if one can be sent now.
    pub(in crate::world) fn choose_fetch_target(&mut self, id: ConsumerIndex) -> Option<BrokerId> {
        if !self.world.has_rack_aware_selector() {
            return self.connected_leader(id.into());
        }
        let mut backs_off = false;
        for (partition, replica, why) in self.world.ended_leases(id) {
            backs_off |= why == ReturnCause::Unreachable && self.world.consumers[&id].settings.polls == Polls::InALoop;
            self.return_to_leader(id, partition, replica, why);
        }
        match self.view().place(id).filter(|place| !place.leader.stale && place.fetch_target() != place.leader.leader) {
            _ if backs_off => None,
            Some(place) => place.fetch_target(),
            None => self.connected_leader(id.into()),
        }
    }

    /// After an error from a follower, even an offset out of range, the leader is asked before anything is reset.
    pub(in crate::world) fn update_read_replicas(&mut self, id: ConsumerIndex, broker: BrokerId, message: &Message) {
        if !self.world.has_rack_aware_selector() {
            return;
        }
        let mut redirected = Vec::new();
        for (partition, body) in message.parts() {
            let Body::FetchResponse { answer, .. } = body else { continue };
            let Some(place) = self.world.place(id, partition).filter(|it| it.accepts_fetch_from(broker)) else {
                continue;
            };
            match *answer {
                Ok(Fetched { withheld: Some(Withheld::PreferredReadReplica(broker)), .. }) => {
                    let until = self.world.tick.plus_ms(self.world.metadata_max_age_ms(id.into()));
                    let replica = ReadReplica { broker, until, leader_epoch: place.leader.epoch };
                    let event = EventKind::Zone(ZoneEvent::ReplicaPreferred { consumer: id, replica });
                    self.on(partition, |acting| acting.emit_then(event));
                    redirected.extend(self.world.can_connect(broker).then_some(partition));
                }
                Err(error) if error != ErrorCode::UnknownLeaderEpoch && place.read_replica().is_some() => {
                    self.return_to_leader(id, partition, broker, ReturnCause::Error(error));
                    if error != ErrorCode::OffsetOutOfRange {
                        self.on(partition, |acting| acting.doubt_leader(id.into()));
                    }
                }
                _ => {}
            }
        }
        // A `poll` command that has nothing to return yet follows the redirect.
        let consumer = self.world.consumers.get(&id).filter(|it| it.settings.polls == Polls::ByHand);
        if consumer.is_some_and(|it| it.fetcher.buffer.is_empty() && it.fetcher.poll_capacity > 0) {
            redirected.into_iter().for_each(|partition| self.on(partition, |acting| acting.send_to_leader(id)));
        }
    }

    pub(in crate::world) fn leave_read_replica(&mut self, id: ConsumerIndex, failed: Endpoint) {
        for (partition, replica) in self.world.read_replicas(id) {
            if failed == replica.broker.into() {
                self.return_to_leader(id, partition, replica.broker, ReturnCause::Unreachable);
            }
        }
    }
}
