//! The machines and links behind a close-up, so that each kind shows their faults in the same way.

use super::{Content, Scene};
use crate::cluster::{Health, metadata};
use crate::frame::{Wire, faulty_wires};
use crate::ids::{BrokerId, Endpoint, PartitionId, TopicName};
use crate::queries::{readable_replica, slow_disks};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Wiring {
    /// The links on which something is amiss.
    pub faulty: Vec<Wire>,
    pub slow_disks: Vec<BrokerId>,
    pub group_coordinator: Option<BrokerId>,
    pub transaction_coordinator: Option<BrokerId>,
    /// The active one, or else the first.
    pub controller: Option<Endpoint>,
    unhealthy: Vec<(Endpoint, Health)>,
    hosts: Vec<(PartitionId, BrokerId)>,
}

impl Wiring {
    #[must_use]
    pub fn health(&self, node: Endpoint) -> Health {
        self.unhealthy.iter().find(|(other, _)| *other == node).map_or(Health::Up, |(_, health)| *health)
    }

    /// The broker whose copy of a partition is drawn.
    #[must_use]
    pub fn host(&self, partition: impl Into<Option<PartitionId>>) -> Option<BrokerId> {
        let partition = partition.into()?;
        self.hosts.iter().find(|(other, _)| *other == partition).map(|(_, broker)| *broker)
    }
}

impl Scene<'_> {
    /// A partition's leader or, while it has none, the broker that led it. That still has the log on its disk.
    pub(super) fn host(self, partition: PartitionId) -> Option<BrokerId> {
        let view = self.world.partition(partition);
        let known = metadata(view).map(|known| &known.partition);
        let last = known.and_then(|it| it.leader.or(it.isr.first().copied()).or(it.replicas.first().copied()));
        view.leader().map(|(leader, _)| leader.id).or(last).or_else(|| Some(readable_replica(view)?.0))
    }

    pub(super) fn wiring(self, content: &Content) -> Wiring {
        let (world, mut partitions) = (self.world, vec![self.view.id]);
        match content {
            Content::Rebalance(group) => partitions.extend(group.lanes.iter().map(|lane| lane.partition)),
            Content::Fences(fences) => partitions.extend(fences.input.partition),
            Content::Counts(counts) => {
                partitions.extend(counts.changelog_partition.into_iter().chain(counts.results.iter().map(|it| it.0)));
            }
            Content::Work(work) => {
                partitions.extend(work.dead_letters.iter().chain(&work.retries).map(|log| log.partition));
            }
            _ => {}
        }
        let nodes = (world.brokers.keys().copied().map(Endpoint::from))
            .chain(world.controllers.keys().copied().map(Endpoint::from))
            .chain(world.producers.keys().copied().map(Endpoint::from))
            .chain(world.consumers.keys().copied().map(Endpoint::from));
        // A crash clears a coordinator's memory, so it is found by its topic.
        let host_of = |topic| self.host(world.partitions().into_iter().find(|id| id.topic == topic)?);
        let transactional_id = world.producers.values().find_map(|producer| producer.settings.transactional_id);
        let transactions = transactional_id.and_then(|id| self.host(world.partition_of_transaction(id)?));
        let has_coordinators = matches!(content, Content::Rebalance(_) | Content::Fences(_));
        let coordinator = |running: Option<BrokerId>, topic| match has_coordinators {
            true => running.or_else(|| host_of(topic)).or_else(|| self.host(self.view.id)),
            false => None,
        };
        let group = world.groups().first().and_then(|group| world.coordinator_of(*group));
        let group = group.or_else(|| world.consumers.keys().find_map(|id| self.host(world.group_partition(*id)?)));
        Wiring {
            faulty: faulty_wires(world),
            slow_disks: slow_disks(self.view),
            group_coordinator: coordinator(group, TopicName::OFFSETS),
            transaction_coordinator: coordinator(transactions, TopicName::TRANSACTIONS),
            controller: world.active_controller().or(world.controllers.values().next()).map(|it| it.id.into()),
            unhealthy: nodes.map(|node| (node, Health::of(world, node))).filter(|it| it.1 != Health::Up).collect(),
            hosts: partitions.into_iter().filter_map(|id| Some((id, self.host(id)?))).collect(),
        }
    }
}
