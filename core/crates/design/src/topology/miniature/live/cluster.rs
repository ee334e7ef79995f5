//! Which of a design's brokers the live model runs, and what can be crashed.

use crate::design::configuration::internal_replicas;
use crate::topology::{NodeId, System};

const BROKERS_MAX: usize = 5;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CrashTarget {
    /// A source, the relay, or a worker's consumers.
    Node(NodeId),
    /// By its index in the design.
    Broker(usize),
    /// By its index among the design's zones.
    Zone(usize),
}

impl System {
    /// The indexes of the brokers that the live model runs: those of the first topic's partition that a zone's loss
    /// hits hardest, and then others from the emptiest zones, until every topic's copies have room.
    #[must_use]
    pub fn live_brokers(&self) -> Vec<usize> {
        let cluster = &self.topology.cluster;
        let copies = self.topology.topics.iter().map(|topic| topic.replication_factor);
        let wanted = usize::from(copies.fold(internal_replicas(cluster), u8::max)).min(BROKERS_MAX);
        let hits = (0..cluster.zones().len()).filter_map(|zone| {
            let down = self.brokers_of(CrashTarget::Zone(zone));
            let replicas = self.first_hop()?.placement.hit_hardest(&down)?;
            Some((replicas.iter().filter(|broker| !down.contains(broker)).count(), replicas))
        });
        let worst = hits.min_by_key(|(left, _)| *left).filter(|_| cluster.zones().len() > 1);
        let mut chosen = worst.map(|(_, replicas)| replicas.clone()).unwrap_or_default();
        while chosen.len() < wanted {
            let zone = |broker: usize| &cluster.brokers[broker].zone;
            let neighbours = |broker: &usize| chosen.iter().filter(|other| zone(**other) == zone(*broker)).count();
            let free = (0..cluster.brokers.len()).filter(|broker| !chosen.contains(broker));
            let Some(next) = free.min_by_key(neighbours) else { break };
            chosen.push(next);
        }
        chosen.truncate(wanted);
        chosen.sort_unstable();
        chosen
    }

    /// The indexes of the brokers that go down with it.
    #[must_use]
    pub fn brokers_of(&self, target: CrashTarget) -> Vec<usize> {
        let cluster = &self.topology.cluster;
        match target {
            CrashTarget::Node(_) => Vec::new(),
            CrashTarget::Broker(index) => vec![index],
            CrashTarget::Zone(index) => {
                let zone = cluster.zones().get(index).copied();
                (0..cluster.brokers.len()).filter(|it| Some(cluster.brokers[*it].zone.as_str()) == zone).collect()
            }
        }
    }

    /// Everything that runs in the live model.
    #[must_use]
    pub fn crash_targets(&self) -> Vec<CrashTarget> {
        let topology = &self.topology;
        let runs = |node: &NodeId| match node {
            NodeId::Source(_) => topology.entry(*node).is_some_and(|entry| topology.is_reached(entry.from)),
            NodeId::Gateway => topology.entry(NodeId::SOURCE).is_some_and(|entry| entry.from == NodeId::SOURCE),
            NodeId::Relay | NodeId::Worker(_) => topology.is_reached(*node) && topology.output(*node).is_some(),
            _ => false,
        };
        if self.first_hop().is_none() {
            return Vec::new();
        }
        let brokers = self.live_brokers().into_iter().map(CrashTarget::Broker);
        let zones = (0..topology.cluster.zones().len()).map(CrashTarget::Zone);
        self.boxes().filter(runs).map(CrashTarget::Node).chain(brokers).chain(zones).collect()
    }

    /// Such as "billing", "broker 2" or "zone B".
    #[must_use]
    pub fn target_name(&self, target: CrashTarget) -> String {
        let cluster = &self.topology.cluster;
        match target {
            CrashTarget::Node(node) => self.name(node),
            CrashTarget::Broker(index) => format!("broker {}", cluster.brokers.get(index).map_or(0, |it| it.id)),
            CrashTarget::Zone(index) => format!("zone {}", cluster.zones().get(index).unwrap_or(&"")),
        }
    }
}
