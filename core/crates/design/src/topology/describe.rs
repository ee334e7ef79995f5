//! What the drawing says about each box, connection and broker.

use super::{Edge, NodeId, NodeKind, Setting, System};
use crate::application::Relay;
use crate::design::units::{MILLION, bytes, dollars, percent, scaled, time};
use crate::design::{Commit, Partitioner};
use crate::words::{count, counted};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    pub id: NodeId,
    pub kind: NodeKind,
    pub name: String,
    pub instances: Option<u32>,
    /// Up to three.
    pub facts: Vec<String>,
    pub load: Option<Load>,
    /// What it does, in a sentence or two.
    pub about: String,
}

/// The calculated load of a group's busiest consumer at the peak.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Load {
    pub millionths: u64,
    pub says: String,
    pub lag: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerLoad {
    pub id: u32,
    pub zone: String,
    pub disk_millionths: u64,
    pub network_millionths: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    pub name: String,
    pub left: String,
    pub right: String,
}

impl System {
    /// Everything that can be selected.
    pub(super) fn boxes(&self) -> impl Iterator<Item = NodeId> + use<> {
        let has_gateway = self.context.workload.librdkafka && self.topology.output(NodeId::Relay).is_none();
        self.topology.node_ids().chain(has_gateway.then_some(NodeId::Gateway)).chain([NodeId::Cluster])
    }

    /// Without the cluster.
    #[must_use]
    pub fn nodes(&self) -> Vec<Node> {
        let node = |id| Node {
            id,
            kind: self.kind(id),
            name: self.name(id),
            instances: self.topology.worker(id).map(|it| it.group.consumers.into()),
            facts: self.facts(id),
            load: self.busiest_consumer(id),
            about: self.about(id),
        };
        self.boxes().filter(|id| *id != NodeId::Cluster).map(node).collect()
    }

    #[must_use]
    pub fn edges(&self) -> Vec<Edge> {
        let topic = self.topology.first_topic().filter(|_| self.boxes().any(|it| it == NodeId::Gateway));
        let gateway = topic.map(|it| Edge { from: NodeId::Gateway, to: NodeId::Topic(it), is_dead_letter: false });
        self.topology.inputs.values().copied().chain(gateway).collect()
    }

    #[must_use]
    pub fn edge_label(&self, edge: Edge) -> Option<String> {
        match (edge.from, edge.to) {
            _ if edge.is_dead_letter => {
                Some(format!("after {}", count(self.topology.worker(edge.from)?.retries + 1, "failure")))
            }
            (_, NodeId::Relay) => Some("outbox".to_owned()),
            _ => None,
        }
    }

    fn busiest_consumer(&self, node: NodeId) -> Option<Load> {
        // A consumer's speed depends on its destination.
        let demand = self.topology.output(node).and(self.demand(node.worker()?))?;
        let (millionths, growth) = (demand.utilisation(), demand.lag_growth());
        let lag = (growth > 0).then(|| format!("lag +{}/s", counted(growth)));
        Some(Load { millionths, says: format!("{} busy", percent(millionths)), lag })
    }

    fn facts(&self, node: NodeId) -> Vec<String> {
        let (topology, workload) = (&self.topology, &self.context.workload);
        let key = |key: &Option<String>| key.as_ref().map_or("no key".to_owned(), |key| format!("key: {key}"));
        match (node, self.kind(node)) {
            (NodeId::Source, _) => vec![format!("{}/s", counted(workload.peak_rate())), key(&topology.producer.key)],
            (NodeId::Gateway, _) => {
                let hash = if topology.producer.partitioner == Partitioner::Crc32 { "CRC-32" } else { "murmur2" };
                vec![format!("hash: {hash}"), key(&topology.producer.key)]
            }
            (NodeId::Relay, _) => vec![format!("every {} ms", Relay::INTERVAL_MS)],
            (NodeId::Topic(index), kind) => {
                let topic = &topology.topics[index];
                let second =
                    if kind == NodeKind::Table { "compacted".into() } else { count(topic.replication_factor, "copy") };
                let tiered = topology.local_retention_ms(node).map(|ms| format!("tiered: {} local", time(ms)));
                [count(topic.partitions, "partition"), second].into_iter().chain(tiered).collect()
            }
            (NodeId::Worker(index), NodeKind::ShareGroup) => {
                let spread =
                    self.reading(index).map(|(hop, group)| format!("{} per partition", hop.spread(group).assigned));
                spread.into_iter().chain(["in any order".to_owned()]).collect()
            }
            (NodeId::Worker(index), _) => {
                let worker = &topology.workers[index];
                let commit = match worker.group.commit {
                    Commit::BeforeWork => "commits first",
                    Commit::AfterWork => "commits after work",
                    Commit::InTransaction => "in a transaction",
                };
                let idle = self
                    .reading(index)
                    .map_or(0, |(hop, it)| usize::from(it.consumers).saturating_sub(hop.partitions_in_use()));
                let isolation = topology
                    .settings(node, &self.context)
                    .contains(&Setting::Isolation)
                    .then(|| topology.get(node, Setting::Isolation));
                let new_key = worker.producer.key.as_ref().map(|key| format!("new key: {key}"));
                new_key
                    .into_iter()
                    .chain((idle > 0).then(|| format!("{idle} idle")))
                    .chain(isolation)
                    .chain([commit.to_owned()])
                    .take(2)
                    .chain(topology.follower_reads.then(|| "follower reads".to_owned()))
                    .collect()
            }
            _ if topology.saves_in() == Some(node) => vec!["saved first".to_owned()],
            (_, NodeKind::Database) => vec![topology.label(node, Setting::Write)],
            (_, NodeKind::Region) => {
                let load = topology.input(node).and_then(|copier| self.busiest_consumer(copier));
                let state = load.map(|it| if it.lag.is_some() { "falls behind" } else { "keeps up" }.to_owned());
                [format!("{}/s to copy", bytes(workload.peak_rate() * u64::from(workload.record_bytes)))]
                    .into_iter()
                    .chain(state)
                    .collect()
            }
            (_, kind) => vec![kind.word().to_owned()],
        }
    }

    fn about(&self, node: NodeId) -> String {
        let (workload, structure) = (&self.context.workload, &self.context.structure);
        let what = match self.kind(node) {
            NodeKind::Source if node == NodeId::Gateway => {
                "These producers use librdkafka, with the same settings as the Java ones."
            }
            NodeKind::Source if structure.source_key.is_some() => {
                "The source of the records. You can't change its key."
            }
            NodeKind::Source => "The source of the records.",
            NodeKind::Relay => {
                "The source saves each record to an outbox table, in the same transaction as its row. The relay sends \
                 those records with acks=all, and then deletes them."
            }
            NodeKind::Topic => "Stores records in partitions, for any number of groups to read.",
            NodeKind::Table => "A compacted topic keeps at least the last value of each key, like a table.",
            NodeKind::DeadLetters => "Keeps the records that failed, until somebody repairs them.",
            NodeKind::Processor => "Reads one topic and writes to another, with acks=all and idempotence.",
            NodeKind::Consumer => "Reads a topic and writes to a destination.",
            NodeKind::ShareGroup => "Its consumers lock records, write them to a destination, and acknowledge them.",
            NodeKind::Database if self.context.source_database() == Some(node) => {
                "The source's own database. Either the source or a consumer group can write to it."
            }
            NodeKind::Database => "A database. A Kafka transaction can't undo a write to it.",
            NodeKind::Service => "A service. A call to it can't be undone.",
            NodeKind::OutputTopic => "Another team's topic, which they read with read_committed.",
            NodeKind::Region => "A second cluster. It isn't simulated, and its cost isn't counted.",
            NodeKind::Cluster => "The brokers that store every topic.",
        };
        let speed = match node {
            NodeId::Worker(index) => self.topology.output(node).and(self.demand(index)).map(|demand| {
                let [speed, load] = [demand.speed, demand.load].map(counted);
                format!(
                    " Each consumer can handle {speed} records a second. At the peak, the busiest gets \
                     {load}, if everything before it keeps up."
                )
            }),
            NodeId::Destination(_) => {
                let rate = workload.reader(self.topology.identifier(node)).rate;
                Some(format!(" One consumer can write up to {} records a second to it.", counted(rate.into())))
            }
            _ => None,
        };
        what.to_owned() + &speed.unwrap_or_default()
    }

    #[must_use]
    pub fn brokers(&self) -> Vec<BrokerLoad> {
        let (load, cluster) = (self.load(), &self.topology.cluster);
        let amounts = cluster.brokers.iter().zip(load.disks()).zip(load.networks(None));
        let loads = amounts.map(|((broker, disk), network)| BrokerLoad {
            id: broker.id,
            zone: broker.zone.clone(),
            disk_millionths: scaled(disk, MILLION, cluster.size.disk_bytes()),
            network_millionths: scaled(network, MILLION, cluster.size.network()),
        });
        loads.collect()
    }

    /// The remote store's size and monthly cost, if a topic uses it.
    #[must_use]
    pub fn remote_store(&self) -> Option<(String, String)> {
        self.load().remote_bytes().map(bytes).zip(self.load().store_cost().map(dollars))
    }

    /// Boxes are matched by their place in the structure, so their names can differ.
    #[must_use]
    pub fn differences(&self, other: &System) -> Vec<Difference> {
        let title = |system: &System, node| match node {
            NodeId::Topic(_) | NodeId::Worker(_) => system.topology.heading(node),
            _ => system.name(node),
        };
        let input =
            |system: &System, node| system.topology.input(node).map_or("nothing".to_owned(), |it| system.name(it));
        let (mut differences, mut unmatched) = (Vec::new(), other.boxes().collect::<Vec<_>>());
        let mut add = |name, left: String, right: String| {
            differences.extend((left != right).then_some(Difference { name, left, right }))
        };
        for node in self.boxes() {
            let Some(index) = unmatched.iter().position(|it| other.topology.role(*it) == self.topology.role(node))
            else {
                add(title(self, node), format!("from {}", input(self, node)), "none".to_owned());
                continue;
            };
            let there = unmatched.remove(index);
            add(format!("{}: input", title(self, node)), input(self, node), input(other, there));
            let in_use =
                [self.topology.settings(node, &self.context), other.topology.settings(there, &other.context)].concat();
            for setting in self.topology.all_settings(node).into_iter().filter(|it| in_use.contains(it)) {
                add(
                    format!("{}: {}", title(self, node), setting.name()),
                    self.topology.label(node, setting),
                    other.topology.label(there, setting),
                );
            }
        }
        for node in unmatched {
            add(title(other, node), "none".to_owned(), format!("from {}", input(other, node)));
        }
        differences
    }
}
