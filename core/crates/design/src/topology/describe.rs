//! What the drawing says about each box, connection and broker.

use super::operation::Operation;
use super::{Edge, EdgeKind, NodeId, NodeKind, Parameter, Setting, System};
use crate::application::Relay;
use crate::design::Commit;
use crate::design::quantity::thousandths;
use crate::design::units::{MILLION, bytes, dollars, percent, scaled, time};
use crate::words::{count, counted};

/// How many of a group's consumers get a bar.
const MEMBERS_SHOWN: usize = 4;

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

/// The calculated load of a group's consumers at the peak.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Load {
    /// How busy each is, in millionths and in words. Of a larger group: the busiest, the idlest, and some between.
    pub members: Vec<(u64, String)>,
    /// Of the busiest.
    pub says: String,
    /// Of the whole group.
    pub lag: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerLoad {
    pub id: u32,
    pub zone: String,
    pub disk_millionths: u64,
    pub network_millionths: u64,
}

impl System {
    /// Everything that can be selected.
    pub(super) fn boxes(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.topology
            .node_ids()
            .chain(self.topology.has_gateway(&self.context).then_some(NodeId::Gateway))
            .chain([NodeId::Cluster])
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
            load: self.members(id),
            about: self.purpose(id).to_owned() + &self.speeds(id).unwrap_or_default(),
        };
        self.boxes().filter(|id| *id != NodeId::Cluster).map(node).collect()
    }

    /// With the gateway's, and the way back from each retry topic.
    #[must_use]
    pub fn edges(&self) -> Vec<Edge> {
        let entry = self.topology.entry(NodeId::SOURCE).filter(|_| self.topology.has_gateway(&self.context));
        let edges = || self.topology.edges.iter().copied();
        let back = edges().filter(|it| it.kind == EdgeKind::Retries).map(|it| Edge { from: it.to, to: it.from, ..it });
        edges().chain(entry.map(|it| Edge::records(NodeId::Gateway, it.to))).chain(back).collect()
    }

    #[must_use]
    pub fn edge_label(&self, edge: Edge) -> Option<String> {
        match (edge.kind, edge.to) {
            (EdgeKind::DeadLetters, _) => Some(format!("after {}", count(self.tries(edge.from), "attempt"))),
            (EdgeKind::Retries, NodeId::Topic(_)) => Some("on failure".to_owned()),
            (_, NodeId::Relay) => Some("outbox".to_owned()),
            (EdgeKind::Records, _) if self.topology.is_branch(edge.from) => {
                Some(format!("{}%", thousandths(self.topology.share_along(edge, &self.context))))
            }
            (_, to) if self.topology.table_of(to) == Some(edge.from) => Some("table".to_owned()),
            _ => None,
        }
    }

    /// How often a worker tries a record before it gives up.
    pub(super) fn tries(&self, worker: NodeId) -> u64 {
        let deferred = self.topology.retry_policy(worker, &self.context).map_or(0, |(_, attempts)| attempts);
        1 + self.topology.worker(worker).map_or(0, |it| u64::from(it.retries)) + deferred
    }

    /// The worker whose retry topic this is.
    fn retrier(&self, topic: NodeId) -> Option<usize> {
        self.topology.edges_to(topic).find(|it| it.kind == EdgeKind::Retries)?.from.worker()
    }

    fn members(&self, node: NodeId) -> Option<Load> {
        // A consumer's speed depends on its destination.
        let load = match self.retrier(node) {
            Some(worker) => self.retry_load(worker)?,
            None => self.topology.output(node).and(self.group_load(node.worker()?))?,
        };
        let (all, shown) = (load.members.len(), load.members.len().min(MEMBERS_SHOWN));
        let busy = (0..shown).map(|it| load.members[it * (all - 1) / (shown - 1).max(1)].share_of(load.speed));
        // An overload never rounds down to 100%.
        let whole_percent =
            |it: u64| percent(it.saturating_add(if it > 1_000_000 { 9_999 } else { 5_000 }) / 10_000 * 10_000);
        Some(Load {
            members: busy.map(|millionths| (millionths, whole_percent(millionths))).collect(),
            says: format!("{} busy", percent(load.busiest().utilisation())),
            lag: load.falls_behind().then(|| format!("lag +{}", load.lag_growth().label())),
        })
    }

    fn label(&self, node: NodeId, parameter: Parameter) -> String {
        parameter.label(&self.get(node, Setting::Parameter(parameter)))
    }

    fn facts(&self, node: NodeId) -> Vec<String> {
        let System { topology, context, .. } = self;
        let key = topology.producer_of(node).key.map_or("no key".to_owned(), |key| format!("key: {key}"));
        let hash = if topology.uses_crc(node, context) { "CRC-32" } else { "murmur2" };
        match (node, self.kind(node)) {
            (NodeId::Source(_), _) => {
                let client = topology.is_librdkafka(node, context).then(|| format!("librdkafka: {hash}"));
                let origin = topology.captures_changes(node, context).then(|| "database changes".to_owned());
                [self.label(node, Parameter::Peak), key].into_iter().chain(client.or(origin)).collect()
            }
            (NodeId::Gateway, _) => vec![format!("hash: {hash}"), key],
            (NodeId::Relay, _) => vec![format!("every {} ms", Relay::INTERVAL_MS)],
            (NodeId::Topic(index), kind) => {
                let topic = &topology.topics[index];
                let second = match kind {
                    NodeKind::Table => "compacted".into(),
                    NodeKind::RetryTopic => format!("back in {}", self.label(node, Parameter::RetryDelay)),
                    _ => count(topic.replication_factor, "copy"),
                };
                let tiered = topology.local_retention_ms(node).map(|ms| format!("tiered: {} local", time(ms)));
                let readers = self.retrier(node).and_then(|it| self.retry_readers(it)).map(|it| count(it, "reader"));
                [count(topic.partitions, "partition"), second].into_iter().chain(readers.or(tiered)).collect()
            }
            (NodeId::Worker(index), NodeKind::ShareGroup) => {
                let spread =
                    self.reading(index).map(|(hop, group)| format!("{} per partition", hop.spread(group).assigned));
                spread.into_iter().chain(["in any order".to_owned()]).collect()
            }
            (NodeId::Worker(index), _) => self.group_facts(index),
            _ if topology.saves_in() == Some(node) => vec!["saved first".to_owned()],
            (_, NodeKind::Database) => vec![Setting::Write.label(&self.get(node, Setting::Write))],
            (_, NodeKind::Region) => {
                let workload = &context.workload;
                vec![format!("{}/s to copy", bytes(workload.peak_rate() * u64::from(workload.record_bytes)))]
            }
            (_, NodeKind::Service) if topology.parameter(node, Parameter::FailOneIn, context) > 0 => {
                let [share, duration] = [Parameter::FailOneIn, Parameter::FailDuration].map(|it| self.label(node, it));
                vec![format!("{share} fails"), format!("for {duration}")]
            }
            _ if topology.takes_idempotency_key(node, context) => vec!["ignores repeats".to_owned()],
            (_, kind) => vec![kind.word().to_owned()],
        }
    }

    fn group_facts(&self, index: usize) -> Vec<String> {
        let (topology, node) = (&self.topology, NodeId::Worker(index));
        let worker = &topology.workers[index];
        let commit = match worker.group.commit {
            Commit::BeforeWork => "commits first",
            Commit::AfterWork => "commits after work",
            Commit::InTransaction => "in a transaction",
        };
        let hops = topology.inputs(node).filter_map(|it| self.hop(it.topic()?));
        let partitions = hops.map(|hop| hop.partitions_in_use()).max();
        let idle = partitions.map_or(0, |it| usize::from(worker.group.consumers).saturating_sub(it));
        let isolation = topology
            .settings(node, &self.context)
            .contains(&Setting::Isolation)
            .then(|| topology.get(node, Setting::Isolation));
        let new_key = worker.producer.key.as_ref().filter(|_| !topology.is_aggregate(node));
        self.operator_facts(index)
            .into_iter()
            .chain(new_key.map(|key| format!("new key: {key}")))
            .chain((idle > 0).then(|| format!("{idle} idle")))
            .chain(isolation)
            .chain([commit.to_owned()])
            .take(2)
            .chain(topology.follower_reads.then(|| "follower reads".to_owned()))
            .collect()
    }

    fn operator_facts(&self, index: usize) -> Vec<String> {
        let (topology, node) = (&self.topology, NodeId::Worker(index));
        match topology.operation(node) {
            Some(Operation::Filter) => vec![format!("passes {}", self.label(node, Parameter::PassPercent))],
            Some(Operation::Branch) => vec!["branches".to_owned()],
            Some(Operation::FanOut) => vec![format!("1 in, {} out", self.label(node, Parameter::FanOut))],
            Some(Operation::Lookup) => vec!["looks up".to_owned()],
            Some(operation @ (Operation::Count | Operation::Sum)) => {
                let verb = if operation == Operation::Count { "counts" } else { "sums" };
                let key = self.counted_key(index).map_or(", but no key".to_owned(), |key| format!(" by {key}"));
                let window = if self.inherited_window_ms(index).is_some() { " and window" } else { "" };
                let windows = topology.windows(node, &self.context);
                [format!("{verb}{key}{window}")]
                    .into_iter()
                    .chain(windows.map(|it| format!("{} windows", time(it.size_ms.into()))))
                    .collect()
            }
            _ => Vec::new(),
        }
    }

    fn purpose(&self, node: NodeId) -> &'static str {
        match self.kind(node) {
            _ if self.topology.is_aggregate(node) => {
                "Keeps a total for each key, and writes every change to a changelog topic, from which it is restored \
                 after a crash. With a new key, each record first goes through a repartition topic, and is read twice."
            }
            _ if self.topology.is_lookup(node) => {
                "Keeps one topic as a table, and adds the row with the same key to each record of the other. A record \
                 that comes before its row is dropped. It only compares partitions with the same number."
            }
            _ if self.topology.is_fan_out(node) => {
                "Sends many records for each one that it reads, with their own key and size. The moving picture and \
                 the attacks follow one of them."
            }
            _ if self.topology.is_branch(node) => {
                "Sends each record to one of its topics. Select one to set its share."
            }
            NodeKind::Source if node == NodeId::Gateway => {
                "These producers use librdkafka, with the same settings as the Java ones."
            }
            NodeKind::Source if node == NodeId::SOURCE && self.context.structure.source_key.is_some() => {
                "The source of the records. You can't change its key."
            }
            NodeKind::Source if self.topology.captures_changes(node, &self.context) => {
                "A connector that sends each change from a database's own log."
            }
            NodeKind::Source => "A source of records.",
            NodeKind::Relay => {
                "The source saves each record to an outbox table, in the same transaction as its row. The relay sends \
                 those records with acks=all, and then deletes them."
            }
            NodeKind::Topic => "Stores records in partitions, for any number of groups to read.",
            NodeKind::Table => "A compacted topic keeps at least the last value of each key, like a table.",
            NodeKind::DeadLetters => "Keeps the records that failed, until somebody repairs them.",
            NodeKind::RetryTopic => "A second group reads each record back after a delay, with the same code.",
            NodeKind::Processor => "Reads topics and writes to another, with acks=all and idempotence.",
            NodeKind::Join => {
                "Keeps the latest record of each key from two topics, and sends a result when both have one. It only \
                 compares partitions with the same number. A result has the id of its record from the first topic."
            }
            NodeKind::Consumer => "Reads topics and writes to a destination.",
            NodeKind::ShareGroup => "Its consumers lock records, write them to a destination, and acknowledge them.",
            NodeKind::Database if self.context.source_database() == Some(node) => {
                "The source's own database. Either the source or a consumer group can write to it."
            }
            NodeKind::Database => "A database. A Kafka transaction can't undo a write to it.",
            NodeKind::Service => "A service. A call to it can't be undone.",
            NodeKind::OutputTopic => "Another team's topic, which they read with read_committed.",
            NodeKind::Region => {
                "A second cluster, with what has been copied to it. Its brokers and cost aren't modelled."
            }
            NodeKind::Cluster => "The brokers that store every topic.",
        }
    }

    /// Sentences that each start with a space.
    fn speeds(&self, node: NodeId) -> Option<String> {
        let Some(index) = node.worker() else {
            let rate = self.context.workload.reader(self.topology.identifier(node)).rate;
            let is_limited = matches!(node, NodeId::Destination(_)) && self.topology.is_given(node);
            return is_limited
                .then(|| format!(" One consumer can write up to {} records a second to it.", counted(rate.into())));
        };
        let (demand, unhindered) =
            (self.topology.output(node).and(self.demand(index))?, self.demand_without_failures(index)?);
        let [speed, load, most] = [demand.speed, demand.load, unhindered.speed];
        let retries =
            if speed == most { String::new() } else { format!(", instead of {most}, because retries hold it up") };
        Some(format!(
            " Each consumer can handle {speed} records a second{retries}. At the peak, the busiest gets {load}."
        ))
    }

    #[must_use]
    pub fn brokers(&self) -> Vec<BrokerLoad> {
        let (load, cluster) = (self.load(), &self.topology.cluster);
        let amounts = cluster.brokers.iter().zip(load.disks()).zip(load.networks(None));
        let loads = amounts.map(|((broker, disk), network)| BrokerLoad {
            id: broker.id,
            zone: broker.zone.clone(),
            disk_millionths: scaled(disk, MILLION, load.disk_size()),
            network_millionths: scaled(network, MILLION, cluster.size.network()),
        });
        loads.collect()
    }

    /// The remote store's size and monthly cost, if a topic uses it.
    #[must_use]
    pub fn remote_store(&self) -> Option<(String, String)> {
        self.load().remote_bytes().map(bytes).zip(self.load().store_cost().map(dollars))
    }
}
