//! One partition at a time. Every rule, handler, picture and promise is written for one partition: the one that the
//! world shows. Its brokers, clients and images have what is theirs of that one, and the others lie aside
//! ([`PartitionState`]). An event says which partition it is about, and the world turns there to take it.

use super::{
    Broker, Consumer, Controller, Image, LeaderKnown, Leading, MetadataRecord, Producer, Queue, Replica, Role, World,
};
use crate::command::TopicSettings;
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, Offset, PartitionId, ProducerIndex, Tick, TopicName};
use crate::rules::election::Registration;
use crate::rules::partition_for_group::partition_for_group;
use crate::rules::producer_sequences::Sequences;
use crate::state::{Asking, Known, Ledger, PartitionState, Place};
use litemap::LiteMap;
use std::fmt::Display;
use std::mem::swap;
use std::sync::Arc;

impl World {
    /// The partition that brokers, clients and images show: the first, unless the world was turned.
    #[must_use]
    pub fn shown(&self) -> PartitionId {
        self.shown
    }

    /// All partitions, ascending.
    #[must_use]
    pub fn partitions(&self) -> Vec<PartitionId> {
        let mut all = Vec::with_capacity(self.others.len() + 1);
        all.extend(self.others.keys().copied());
        all.insert(all.partition_point(|other: &PartitionId| *other < self.shown), self.shown);
        all
    }

    /// The partition of an internal topic that keeps this group or transactional id, if there is such a topic.
    pub(super) fn home_in(&self, topic: TopicName, name: &dyn Display) -> Option<PartitionId> {
        let all = self.others.keys().chain([&self.shown]).filter(|partition| partition.topic == topic).count();
        let index = match all {
            0 => return None,
            1 => 0,
            _ => partition_for_group(&name.to_string(), u32::try_from(all).ok()?)?,
        };
        Some(PartitionId { topic, index: u16::try_from(index).ok()? })
    }

    /// Those that producers write to, without Kafka's own.
    #[must_use]
    pub fn partitions_of_users(&self) -> Vec<PartitionId> {
        self.partitions().into_iter().filter(|partition| !partition.topic.is_internal()).collect()
    }

    /// The same moment, showing another partition.
    #[must_use]
    pub fn showing(&self, partition: PartitionId) -> World {
        let mut world = self.clone();
        world.turn_to(partition);
        world
    }

    /// What a broker has of a partition.
    pub(super) fn replica(&self, id: BrokerId, partition: PartitionId) -> Option<&Replica> {
        if partition == self.shown {
            return self.brokers.get(&id).map(|broker| &broker.replica);
        }
        self.others.get(&partition)?.replicas.get(&id)
    }

    /// The log of a partition as its leader has it: of those that think they lead, the one with the latest epoch.
    #[doc(hidden)]
    pub fn leader_of(&self, partition: PartitionId) -> Option<(BrokerId, &Replica)> {
        let led = self.brokers.keys().filter_map(|id| Some((*id, self.leads(*id, partition)?.epoch)));
        let (id, _) = led.max_by_key(|(_, epoch)| *epoch)?;
        Some((id, self.replica(id, partition)?))
    }

    /// Whether somebody has ever asked for a transaction here.
    #[must_use]
    pub fn has_transactions(&self) -> bool {
        self.partitions().iter().any(|partition| partition.topic == TopicName::TRANSACTIONS)
    }

    /// How a broker leads a partition, if it does.
    #[doc(hidden)]
    pub fn leads(&self, id: BrokerId, partition: PartitionId) -> Option<&Leading> {
        match &self.replica(id, partition)?.role {
            Role::Leader(leading) => Some(leading),
            Role::Follower(_) | Role::None => None,
        }
    }

    /// How many replicas of a partition must be in sync, as far as a broker knows.
    pub(super) fn min_in_sync(&self, id: BrokerId, partition: PartitionId) -> Option<usize> {
        if partition == self.shown {
            return self.brokers.get(&id).map(|broker| broker.image.min_in_sync());
        }
        let known = self.others.get(&partition)?.known.get(&id.into())?;
        Some(known.partition.min_in_sync(known.topic.min_in_sync))
    }

    /// What a producer has for a partition.
    pub(super) fn queue(&self, id: ProducerIndex, partition: PartitionId) -> Option<&Queue> {
        if partition == self.shown {
            return self.producers.get(&id).map(|producer| &producer.queue);
        }
        self.others.get(&partition)?.queues.get(&id)
    }

    /// What a producer has for each partition.
    #[doc(hidden)]
    pub fn queues(&self, id: ProducerIndex) -> impl Iterator<Item = &Queue> {
        self.partitions().into_iter().filter_map(move |partition| self.queue(id, partition))
    }

    /// Where a consumer is in each partition that it reads.
    #[doc(hidden)]
    pub fn places(&self, id: ConsumerIndex) -> impl Iterator<Item = (PartitionId, &Place)> {
        let place = move |partition| Some((partition, self.place(id, partition).filter(|place| place.assigned)?));
        self.partitions().into_iter().filter_map(place)
    }

    /// Where a consumer is in a partition.
    pub(super) fn place(&self, id: ConsumerIndex, partition: PartitionId) -> Option<&Place> {
        if partition == self.shown {
            return self.consumers.get(&id).map(|consumer| &consumer.place);
        }
        self.others.get(&partition)?.places.get(&id)
    }

    /// Shows this partition; says which one was shown before. It begins here if there was none.
    pub(super) fn turn_to(&mut self, partition: PartitionId) -> PartitionId {
        let before = self.shown;
        if partition != before {
            self.turn_to_other(partition);
        }
        before
    }

    /// Most calls of `turn_to` stay where they are, and shouldn't pay for this.
    #[inline(never)]
    fn turn_to_other(&mut self, partition: PartitionId) {
        let known = self.others.remove(&partition);
        let mut other = known.unwrap_or_else(|| Arc::new(self.new_partition()));
        self.exchange(Arc::make_mut(&mut other));
        self.others.insert(self.shown, other);
        self.shown = partition;
    }

    /// Changes something of each partition.
    pub(super) fn on_each(&mut self, mut change: impl FnMut(&mut World)) {
        let shown = self.shown;
        for partition in self.partitions() {
            self.turn_to(partition);
            change(self);
        }
        self.turn_to(shown);
    }

    /// Settings are a topic's: who hears of them has them for each of its partitions, and for one that is new.
    pub(super) fn share_topic(&mut self, who: Endpoint, record: &MetadataRecord) {
        let topic = self.shown.topic;
        let mut siblings = self.others.iter_mut().filter(|(id, _)| id.topic == topic).map(|(_, other)| other);
        match record {
            MetadataRecord::Config(settings) => siblings.for_each(|other| {
                if let Some(known) = Arc::make_mut(other).known.get_mut(&who) {
                    known.topic = *settings;
                }
            }),
            MetadataRecord::LogConfig(settings) => siblings.for_each(|other| {
                if let Some(known) = Arc::make_mut(other).known.get_mut(&who) {
                    known.log = Some(*settings);
                }
            }),
            MetadataRecord::Partition(_) => {
                let known = siblings.find_map(|other| other.known.get(&who).filter(|known| known.partition.is_known()));
                let Some((topic, log)) = known.map(|known| (known.topic, known.log)) else { return };
                let settle = |image: &mut Image| (image.topic, image.log) = (topic, log);
                match who {
                    Endpoint::Broker(id) => self.at_broker(id, |at| settle(&mut at.image)),
                    Endpoint::Controller(id) => self.at_controller(id, |at| settle(&mut at.image)),
                    Endpoint::Producer(_) | Endpoint::Consumer(_) => {}
                }
            }
            _ => {}
        }
    }

    /// What is shown against what lies aside.
    fn exchange(&mut self, other: &mut PartitionState) {
        // A cluster keeps its machines, so both sides have the same ones in the same order.
        let mut known = other.known.iter_mut();
        let mut known_to = |who: Endpoint| {
            let (whose, known) = known.next()?;
            debug_assert_eq!(*whose, who);
            Some(known)
        };
        for ((id, Broker { replica, image, .. }), (_, aside)) in self.brokers.iter_mut().zip(other.replicas.iter_mut())
        {
            swap(replica, aside);
            exchange_known(image, known_to(Endpoint::Broker(*id)));
        }
        for (id, Controller { image, .. }) in self.controllers.iter_mut() {
            exchange_known(image, known_to(Endpoint::Controller(*id)));
        }
        for (id, Producer { queue, .. }) in self.producers.iter_mut() {
            let leader = queue.leader;
            let aside = other.queues.entry(*id).or_insert_with(|| {
                let sequences = Sequences::of(queue.sequences.producer);
                Queue { sequences, ..Queue::new(queue.settings, leader.of_nobody()) }
            });
            swap(queue, aside);
            queue.leader.asks_as(&leader);
            aside.leader.put_aside();
        }
        for (id, Consumer { place, .. }) in self.consumers.iter_mut() {
            let leader = place.leader;
            let aside = other.places.entry(*id).or_insert_with(|| Place::new(leader.of_nobody()));
            swap(place, aside);
            place.leader.asks_as(&leader);
            aside.leader.put_aside();
        }
        swap(&mut self.topic.committed, &mut other.committed);
        swap(&mut self.topic.committed_at, &mut other.committed_at);
        swap(&mut self.topic.deleted_below, &mut other.deleted_below);
        swap(&mut self.ledger, &mut other.ledger);
    }

    /// Of which nobody has heard.
    fn new_partition(&self) -> PartitionState {
        let unknown = || Known { partition: Registration::unknown(), topic: TopicSettings::default(), log: None };
        let machines = self.brokers.keys().copied().map(Endpoint::Broker);
        let machines = machines.chain(self.controllers.keys().copied().map(Endpoint::Controller));
        let replica = |broker: &Broker| {
            let mut replica = Replica::default();
            replica.disk.slow_ms = broker.disk.slow_ms;
            replica
        };
        PartitionState {
            replicas: self.brokers.iter().map(|(id, broker)| (*id, replica(broker))).collect(),
            known: machines.map(|end| (end, unknown())).collect(),
            queues: LiteMap::new(),
            places: LiteMap::new(),
            committed: LiteMap::new(),
            committed_at: LiteMap::new(),
            deleted_below: Offset::ZERO,
            ledger: Ledger { given_up: self.ledger.given_up, ..Ledger::default() },
        }
    }
}

fn exchange_known(image: &mut Image, aside: Option<&mut Known>) {
    if let Some(aside) = aside {
        swap(&mut image.partition, &mut aside.partition);
        swap(&mut image.topic, &mut aside.topic);
        swap(&mut image.log, &mut aside.log);
    }
}

impl LeaderKnown {
    /// How a client asks for metadata is the same whichever partition is shown.
    fn asks_as(&mut self, before: &LeaderKnown) {
        *self = LeaderKnown { leader: self.leader, epoch: self.epoch, stale: self.stale, ..*before };
    }

    /// Said once, where it is shown: what lies aside does not depend on when the world was turned.
    fn put_aside(&mut self) {
        let (asks, next, in_vain, answered) = (Asking::Idle, BrokerId(1), 0, Tick::ZERO);
        *self = LeaderKnown { asks, next, in_vain, answered, ..*self };
    }
}
