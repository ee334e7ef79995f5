//! How `apply` reaches the part of a world that an event changes. If there is no such part, nothing changes.

use crate::ids::{BrokerId, ConsumerIndex, ControllerId, Endpoint, ProducerIndex};
use crate::state::{Broker, Consumer, Controller, Following, LeaderKnown, Leading, Producer, Replica, Role};
use crate::world::World;

impl World {
    pub(in crate::world) fn at_producer(&mut self, id: ProducerIndex, change: impl FnOnce(&mut Producer)) {
        if let Some(producer) = self.producers.get_mut(&id) {
            change(producer);
        }
    }

    pub(in crate::world) fn at_consumer(&mut self, id: ConsumerIndex, change: impl FnOnce(&mut Consumer)) {
        if let Some(consumer) = self.consumers.get_mut(&id) {
            change(consumer);
        }
    }

    pub(in crate::world) fn at_broker(&mut self, id: BrokerId, change: impl FnOnce(&mut Broker)) {
        if let Some(broker) = self.brokers.get_mut(&id) {
            change(broker);
        }
    }

    pub(in crate::world) fn at_replica(&mut self, id: BrokerId, change: impl FnOnce(&mut Replica)) {
        self.at_broker(id, |at| change(&mut at.replica));
    }

    /// The same, with the time on the broker's own clock.
    pub(in crate::world) fn at_replica_now(&mut self, id: BrokerId, change: impl FnOnce(&mut Replica, i64)) {
        let now_ms = self.brokers.get(&id).map_or(0, |broker| self.now_at(broker));
        self.at_replica(id, |at| change(at, now_ms));
    }

    pub(in crate::world) fn at_client(&mut self, client: Endpoint, change: impl FnOnce(&mut LeaderKnown)) {
        match client {
            Endpoint::Producer(id) => self.at_producer(id, |at| change(&mut at.queue.leader)),
            Endpoint::Consumer(id) => self.at_consumer(id, |at| change(&mut at.place.leader)),
            Endpoint::Broker(_) | Endpoint::Controller(_) => {}
        }
    }

    pub(in crate::world) fn at_controller(&mut self, id: ControllerId, change: impl FnOnce(&mut Controller)) {
        if let Some(controller) = self.controllers.get_mut(&id) {
            change(controller);
        }
    }

    /// Changes what only a leader keeps, if this broker leads.
    pub(in crate::world) fn at_leader(&mut self, id: BrokerId, change: impl FnOnce(&mut Leading)) {
        self.at_replica(id, |replica| match &mut replica.role {
            Role::Leader(leading) => change(leading),
            Role::Follower(_) | Role::None => {}
        });
    }

    /// Changes what only a follower keeps, if this broker follows.
    pub(in crate::world) fn at_follower(&mut self, id: BrokerId, change: impl FnOnce(&mut Following)) {
        self.at_replica(id, |replica| match &mut replica.role {
            Role::Follower(following) => change(following),
            Role::Leader(_) | Role::None => {}
        });
    }
}
