//! How `apply` reaches the part of a world that an event changes. If there is no such part, nothing changes.

use crate::ids::{BrokerId, ConsumerIndex, ControllerId, Endpoint, MessageKind, PartitionId};
use crate::state::{Asking, Broker, Consumer, Controller, Following, Known, Leading, Replica, Role};
use crate::world::World;

impl World {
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

    pub(in crate::world) fn at_replica(
        &mut self,
        partition: PartitionId,
        id: BrokerId,
        change: impl FnOnce(&mut Replica),
    ) {
        if let Some(replica) = self.partition_mut(partition).replicas.get_mut(&id) {
            change(replica);
        }
    }

    /// The same, with the time on the broker's own clock.
    pub(in crate::world) fn at_replica_now(
        &mut self,
        partition: PartitionId,
        id: BrokerId,
        change: impl FnOnce(&mut Replica, i64),
    ) {
        let now_ms = self.brokers.get(&id).map_or(0, |broker| self.now_at(broker));
        self.at_replica(partition, id, |at| change(at, now_ms));
    }

    pub(in crate::world) fn at_known(
        &mut self,
        partition: PartitionId,
        node: Endpoint,
        change: impl FnOnce(&mut Known),
    ) {
        if let Some(known) = self.partition_mut(partition).known.get_mut(&node) {
            change(known);
        }
    }

    /// Changes the state of a broker's request of this kind.
    pub(in crate::world) fn at_asking(
        &mut self,
        partition: PartitionId,
        id: BrokerId,
        kind: MessageKind,
        change: impl FnOnce(&mut Asking),
    ) {
        match kind {
            MessageKind::Fetch | MessageKind::OffsetForLeaderEpoch => {
                self.at_follower(partition, id, |at| change(&mut at.fetch))
            }
            MessageKind::AlterPartition => self.at_replica(partition, id, |at| change(&mut at.alter_partition)),
            MessageKind::BrokerRegistration => self.at_broker(id, |at| change(&mut at.duties.registration)),
            MessageKind::BrokerHeartbeat => self.at_broker(id, |at| change(&mut at.duties.heartbeat)),
            MessageKind::FetchMetadata => self.at_broker(id, |at| change(&mut at.duties.metadata)),
            _ => {}
        }
    }

    pub(in crate::world) fn at_controller(&mut self, id: ControllerId, change: impl FnOnce(&mut Controller)) {
        if let Some(controller) = self.controllers.get_mut(&id) {
            change(controller);
        }
    }

    /// Changes what only a leader keeps, if this broker leads.
    pub(in crate::world) fn at_leader(
        &mut self,
        partition: PartitionId,
        id: BrokerId,
        change: impl FnOnce(&mut Leading),
    ) {
        self.at_replica(partition, id, |replica| match &mut replica.role {
            Role::Leader(leading) => change(leading),
            Role::Follower(_) | Role::None => {}
        });
    }

    /// Changes what only a follower keeps, if this broker follows.
    pub(in crate::world) fn at_follower(
        &mut self,
        partition: PartitionId,
        id: BrokerId,
        change: impl FnOnce(&mut Following),
    ) {
        self.at_replica(partition, id, |replica| match &mut replica.role {
            Role::Follower(following) => change(following),
            Role::Leader(_) | Role::None => {}
        });
    }
}
