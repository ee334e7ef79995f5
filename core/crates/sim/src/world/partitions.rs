//! Reading a world's partitions, all of which are in one map.

use super::{Leading, PartitionView, Replica, Role, World};
use crate::command::ProducerSettings;
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, MessageId, PartitionId, ProducerIndex, TopicName};
use crate::rules::partition_for_group::partition_for_group;
use crate::state::{PartitionState, Place};
use std::fmt::Display;
use std::sync::LazyLock;

impl World {
    /// The partition that is meant where a command or a goal names none.
    #[must_use]
    pub fn default_partition(&self) -> PartitionView<'_> {
        let first = self.partition(PartitionId::FIRST);
        if !self.infers_topics || !first.is_deleted() {
            return first;
        }
        // There is no `t1`, so the first topic takes its place.
        self.partition_views().find(|view| !view.id.topic.is_internal() && !view.is_deleted()).unwrap_or(first)
    }

    /// Borrows one partition. If it doesn't exist, the view has no replicas and no clients.
    #[must_use]
    pub fn partition(&self, id: PartitionId) -> PartitionView<'_> {
        static MISSING: LazyLock<PartitionState> = LazyLock::new(PartitionState::default);
        PartitionView { world: self, id, state: self.partitions.get(&id).unwrap_or_else(|| &MISSING) }
    }

    /// Borrows every partition, in ascending order.
    pub fn partition_views(&self) -> impl Iterator<Item = PartitionView<'_>> {
        self.partitions.iter().map(|(id, state)| PartitionView { world: self, id: *id, state })
    }

    /// Grows with every change to a partition. It is never 0.
    #[must_use]
    pub fn revision(&self) -> u64 {
        self.partitions.revision()
    }

    /// The partitions that may have changed since this world had that [`World::revision`], in ascending order.
    pub fn partitions_changed_since(&self, revision: u64) -> impl Iterator<Item = PartitionView<'_>> {
        self.partitions.changed_since(revision).map(|(id, state)| PartitionView { world: self, id, state })
    }

    /// The leader of a partition, according to a client's metadata.
    #[must_use]
    pub fn leader_known_to(&self, client: Endpoint, partition: PartitionId) -> Option<BrokerId> {
        self.client_metadata.get(&client)?.leader(partition).leader
    }

    pub(super) fn has_topic(&self, topic: TopicName) -> bool {
        self.partitions.contains_key(&PartitionId { topic, index: 0 })
    }

    /// The partitions of a topic, in ascending order.
    pub(super) fn partitions_of(&self, topic: TopicName) -> impl DoubleEndedIterator<Item = PartitionId> {
        self.partitions
            .range(PartitionId { topic, index: 0 }..=PartitionId { topic, index: u16::MAX })
            .map(|(id, _)| *id)
    }

    pub(super) fn producer_settings(&self, id: ProducerIndex) -> Option<ProducerSettings> {
        self.producers.get(&id).map(|producer| producer.settings)
    }

    /// All partitions in ascending order, including [deleted](PartitionView::is_deleted) ones.
    #[must_use]
    pub fn partitions(&self) -> Vec<PartitionId> {
        self.partitions.keys().copied().collect()
    }

    /// The partition of an internal topic that keeps this group or transactional id, if there is such a topic.
    pub(super) fn home_in(&self, topic: TopicName, name: &dyn Display) -> Option<PartitionId> {
        self.partition_for(topic, || self.names.resolve(name))
    }

    pub(super) fn partition_for(&self, topic: TopicName, name: impl FnOnce() -> String) -> Option<PartitionId> {
        let index = match self.partitions_of(topic).next_back()?.index {
            0 => 0,
            last => partition_for_group(&name(), u32::from(last) + 1)?,
        };
        Some(PartitionId { topic, index: u16::try_from(index).ok()? })
    }

    /// Those that producers write to, without Kafka's own.
    #[must_use]
    pub fn partitions_of_users(&self) -> Vec<PartitionId> {
        let live = self.partition_views().filter(|view| !view.id.topic.is_internal() && !view.is_deleted());
        live.map(|view| view.id).collect()
    }

    /// What a broker has of a partition.
    pub(super) fn replica(&self, id: BrokerId, partition: PartitionId) -> Option<&Replica> {
        self.partitions.get(&partition)?.replicas.get(&id)
    }

    /// The log of a partition as its leader has it: of those that think they lead, the one with the latest epoch.
    pub fn leader_of(&self, partition: PartitionId) -> Option<(BrokerId, &Replica)> {
        self.partition(partition).leader().map(|(leader, _)| (leader.id, leader.replica))
    }

    /// Whether somebody has ever asked for a transaction here.
    #[must_use]
    pub fn has_transactions(&self) -> bool {
        self.has_topic(TopicName::TRANSACTIONS)
    }

    /// How a broker leads a partition, if it does.
    pub fn leads(&self, id: BrokerId, partition: PartitionId) -> Option<&Leading> {
        match &self.replica(id, partition)?.role {
            Role::Leader(leading) => Some(leading),
            Role::Follower(_) | Role::None => None,
        }
    }

    /// Whether a request waits at this partition's leader.
    pub(super) fn is_delayed(&self, id: BrokerId, partition: PartitionId, request: MessageId) -> bool {
        self.leads(id, partition).is_some_and(|leading| leading.waiting.iter().any(|it| it.request == request))
    }

    /// How many replicas of a partition must be in sync, as far as a broker knows.
    pub(super) fn min_in_sync(&self, id: BrokerId, partition: PartitionId) -> Option<usize> {
        Some(self.partition(partition).broker(id)?.known.min_in_sync())
    }

    /// Where a consumer is in a partition.
    pub(super) fn place(&self, id: ConsumerIndex, partition: PartitionId) -> Option<&Place> {
        self.partitions.get(&partition)?.places.get(&id)
    }
}
