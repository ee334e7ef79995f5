//! The accessors that name no partition, such as `broker.log`, `world.ledger` and `world.leader()`.
//! They read the *shown* partition.

use crate::event::Subject;
use crate::ids::{
    BrokerId, ConsumerIndex, Endpoint, EventId, MessageKind, Offset, PartitionId, ProducerIndex, RecordId,
};
use crate::rules::high_watermark::Advance;
use crate::rules::in_flight::Room;
use crate::rules::partition::Partition;
use crate::state::{Asking, Broker, Consumer, Following, Known, LeaderKnown, Leading};
use crate::world::{BrokerView, PartitionView, World};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(in crate::world) struct Shown {
    id: PartitionId,
    /// The partition has changed since it was copied. Never true outside the engine.
    is_stale: bool,
}

impl Shown {
    pub(in crate::world) const FIRST: Shown = Shown { id: PartitionId::FIRST, is_stale: false };

    pub(in crate::world) fn invalidate(&mut self, changed: PartitionId) {
        self.is_stale |= changed == self.id;
    }
}

impl World {
    /// A copy of the world that shows another partition. [`World::partition`] reads one without copying.
    #[must_use]
    #[cfg_attr(clippy, deprecated = "use `World::partition`")]
    pub fn showing(&self, partition: PartitionId) -> World {
        let mut world = self.clone();
        if partition != world.shown.id {
            world.shown = Shown { id: partition, is_stale: true };
        }
        if !world.partitions.contains_key(&partition) {
            world.partition_mut(partition);
        }
        world.leave_sessions(partition);
        world.resume_copies();
        world
    }

    /// Copies the shown partition into the public fields.
    pub(super) fn copy_shown(&mut self) {
        if std::mem::take(&mut self.shown.is_stale)
            && let Some(state) = self.partitions.get(&self.shown.id)
        {
            // Every partition has an entry for every node, so the maps line up.
            for ((_, broker), replica) in self.brokers.iter_mut().zip(state.replicas.values()) {
                broker.replica.clone_from(replica);
            }
            for ((_, consumer), place) in self.consumers.iter_mut().zip(state.places.values()) {
                consumer.place.clone_from(place);
            }
            let images = self.brokers.iter_mut().map(|(_, broker)| &mut broker.image);
            let images = images.chain(self.controllers.iter_mut().map(|(_, controller)| &mut controller.image));
            images.zip(state.known.values()).for_each(|(image, known)| image.set_known(known.clone()));
            self.topic.committed.clone_from(&state.committed);
            self.topic.committed_at.clone_from(&state.committed_at);
            self.topic.deleted_below = state.deleted_below;
            self.ledger.clone_from(&state.ledger);
        }
        for (_, consumer) in self.consumers.iter_mut() {
            consumer.place.fetch = consumer.fetcher.in_flight_for(self.shown.id);
            consumer.place.commit = consumer.commits.in_flight_for(self.shown.id);
        }
        for (id, producer) in self.producers.iter_mut() {
            if let Some(metadata) = self.client_metadata.get(&Endpoint::from(*id)) {
                producer.queue = producer.copy_queue(self.shown.id, metadata.leader(self.shown.id));
            }
        }
        let consumers = self.consumers.iter_mut().map(|(id, at)| (Endpoint::from(*id), &mut at.place.leader));
        for (client, leader) in consumers {
            if let Some(metadata) = self.client_metadata.get(&client) {
                *leader = metadata.leader(self.shown.id);
            }
        }
    }

    /// The partition that is meant where a command, a goal or a function's signature names none. It is the first,
    /// unless a program has chosen another with [`World::showing`].
    #[doc(hidden)]
    #[must_use]
    pub fn default_partition(&self) -> PartitionView<'_> {
        let shown = self.partition(self.shown.id);
        if !(self.infers_topics && shown.id == PartitionId::FIRST && shown.is_deleted()) {
            return shown;
        }
        // There is no `t1`, so the first topic takes its place.
        self.partition_views().find(|view| !view.id.topic.is_internal() && !view.is_deleted()).unwrap_or(shown)
    }

    /// The partition that the engine starts a command in. It doesn't change as topics come and go.
    pub(in crate::world) fn entry_partition(&self) -> PartitionId {
        self.shown.id
    }
}

#[cfg_attr(clippy, deprecated = "use `World::partition`")]
impl World {
    /// The partition that brokers, clients and images show: the first, unless this came from [`World::showing`].
    #[must_use]
    pub fn shown(&self) -> PartitionId {
        self.shown.id
    }

    /// [`PartitionView::leader`] of the shown partition.
    #[must_use]
    pub fn leader(&self) -> Option<(&Broker, &Leading)> {
        self.default_partition().leader().map(|(broker, role)| (broker.node, role))
    }

    /// [`PartitionView::settled_leader`] of the shown partition.
    #[must_use]
    pub fn settled_leader(&self) -> Option<(&Broker, &Leading)> {
        self.default_partition().settled_leader().map(|(broker, role)| (broker.node, role))
    }

    /// [`PartitionView::leading`] of the shown partition.
    #[must_use]
    pub fn leading(&self, id: BrokerId) -> Option<(&Broker, &Leading)> {
        self.default_partition().leading(id).map(|(broker, role)| (broker.node, role))
    }

    /// [`PartitionView::following`] of the shown partition.
    #[must_use]
    pub fn following(&self, id: BrokerId) -> Option<(&Broker, &Following)> {
        self.default_partition().following(id).map(|(broker, role)| (broker.node, role))
    }

    /// [`PartitionView::last_touch`] of the shown partition.
    #[must_use]
    pub fn last_touch(&self, subject: Subject) -> Option<EventId> {
        self.default_partition().last_touch(subject)
    }

    /// [`PartitionView::committed`] of the shown partition.
    #[must_use]
    pub fn committed(&self, id: ConsumerIndex) -> Option<Offset> {
        self.default_partition().committed(id)
    }

    /// [`PartitionView::lost_records`] of the shown partition.
    #[must_use]
    pub fn lost_records(&self) -> Option<usize> {
        self.default_partition().lost_records()
    }

    /// [`PartitionView::lost_under_all`] of the shown partition.
    #[must_use]
    pub fn lost_under_all(&self) -> Option<usize> {
        self.default_partition().lost_under_all()
    }

    #[doc(hidden)]
    pub fn room_in_flight(&self, id: ProducerIndex, to: BrokerId) -> Room {
        self.default_partition().room_in_flight(id, to)
    }

    /// [`PartitionView::partition_at`] of the shown partition.
    #[must_use]
    pub fn partition_at(&self, leader: &Broker, leading: &Leading) -> Partition {
        self.default_partition().partition_at(leader.view(&leader.image.known()), leading)
    }

    /// [`PartitionView::decide_high_watermark`] of the shown partition.
    #[must_use]
    pub fn decide_high_watermark(&self, leader: &Broker, leading: &Leading) -> Advance {
        self.default_partition().decide_high_watermark(leader.view(&leader.image.known()), leading)
    }

    /// What a client knows of the shown partition's leader.
    #[must_use]
    pub fn leader_known(&self, client: Endpoint) -> Option<&LeaderKnown> {
        match client {
            Endpoint::Producer(id) => self.producers.get(&id).map(|producer| &producer.queue.leader),
            Endpoint::Consumer(id) => self.consumers.get(&id).map(|consumer| &consumer.place.leader),
            Endpoint::Broker(_) | Endpoint::Controller(_) => None,
        }
    }
}

#[cfg_attr(clippy, deprecated = "use `World::partition`")]
impl Broker {
    #[doc(hidden)]
    pub fn asking(&self, kind: MessageKind) -> Option<&Asking> {
        self.duty(kind).or_else(|| self.replica.asking(kind))
    }

    fn view<'a>(&'a self, known: &'a Known) -> BrokerView<'a> {
        BrokerView { id: self.id, node: self, replica: &self.replica, known }
    }
}

#[cfg_attr(clippy, deprecated = "use `World::partition`")]
impl Consumer {
    /// What a poll would return now from the shown partition.
    #[must_use]
    pub fn next_records(&self) -> Vec<(Offset, RecordId)> {
        self.place.buffered_records(self.settings.max_poll_records)
    }
}
