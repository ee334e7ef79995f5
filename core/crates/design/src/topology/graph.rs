//! The boxes of a design, and their connections. Each box has at most one input, so a record has one route to each.

use std::collections::BTreeMap;
use std::fmt;

use super::Context;
use super::feature::{Sharing, Tiering};
use crate::application::WriteMode;
use crate::design::{Cluster, Commit, Design, Group, Producer, SinkKind, Topic};

pub const TOPICS_MAX: usize = 6;

/// Removing a box shifts the indexes of later ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NodeId {
    Source,
    /// The source's librdkafka producers, which write wherever its others do.
    Gateway,
    Relay,
    Topic(usize),
    /// A processor or a consumer group.
    Worker(usize),
    Destination(usize),
    Cluster,
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NodeId::Source => f.write_str("source"),
            NodeId::Gateway => f.write_str("gateway"),
            NodeId::Relay => f.write_str("relay"),
            NodeId::Topic(index) => write!(f, "topic-{index}"),
            NodeId::Worker(index) => write!(f, "worker-{index}"),
            NodeId::Destination(index) => write!(f, "destination-{index}"),
            NodeId::Cluster => f.write_str("cluster"),
        }
    }
}

impl NodeId {
    pub(super) fn topic(self) -> Option<usize> {
        if let NodeId::Topic(index) = self { Some(index) } else { None }
    }

    pub(super) fn worker(self) -> Option<usize> {
        if let NodeId::Worker(index) = self { Some(index) } else { None }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum NodeKind {
    Source,
    Relay,
    Topic,
    /// A compacted topic.
    Table,
    DeadLetters,
    Processor,
    Consumer,
    ShareGroup,
    Database,
    Service,
    /// A destination that is another team's topic.
    OutputTopic,
    Region,
    Cluster,
}

impl NodeKind {
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            NodeKind::Source => "source",
            NodeKind::Relay => "relay",
            NodeKind::Topic => "topic",
            NodeKind::Table => "table",
            NodeKind::DeadLetters => "dead-letter topic",
            NodeKind::Processor => "processor",
            NodeKind::Consumer => "consumer group",
            NodeKind::ShareGroup => "share group",
            NodeKind::Database => "database",
            NodeKind::Service => "service",
            NodeKind::OutputTopic => "output topic",
            NodeKind::Region => "standby region",
            NodeKind::Cluster => "cluster",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Edge {
    pub from: NodeId,
    pub to: NodeId,
    pub is_dead_letter: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Topology {
    pub cluster: Cluster,
    /// The source's.
    pub(super) producer: Producer,
    pub(super) has_relay: bool,
    pub(super) topics: Vec<Topic>,
    /// Invariant: one for each topic.
    pub(super) tiering: Vec<Tiering>,
    pub(super) follower_reads: bool,
    pub(super) workers: Vec<Worker>,
    /// The brief's come first, in its order.
    pub(super) destinations: Vec<Destination>,
    /// By the box that they lead to. Invariant: there is no cycle.
    pub(super) inputs: BTreeMap<NodeId, Edge>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Worker {
    /// Its `upserts` is unused, because [`Destination::write`] says that.
    pub group: Group,
    pub is_processor: bool,
    /// Always idempotent. Without a key, an output keeps its input's.
    pub producer: Producer,
    pub reads_committed: bool,
    pub retries: u32,
    /// Without a dead-letter topic, it skips a bad record instead of crashing.
    pub skips: bool,
    /// Never enabled for a processor.
    pub sharing: Sharing,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Destination {
    pub name: String,
    /// Only a database has a choice.
    pub write: WriteMode,
    /// It is one of the brief's.
    pub is_given: bool,
}

impl Worker {
    pub(super) fn new(group: Group, is_processor: bool) -> Worker {
        let group = Group { upserts: false, ..group };
        Worker {
            group,
            is_processor,
            producer: Producer::default(),
            reads_committed: false,
            retries: 2,
            skips: false,
            sharing: Sharing::default(),
        }
    }

    pub(super) fn is_transactional(&self) -> bool {
        self.group.commit == Commit::InTransaction
    }
}

impl Topology {
    /// Only the brief's source and destinations.
    #[must_use]
    pub fn empty(context: &Context) -> Topology {
        let given = |name: &str| Destination { name: name.to_owned(), write: WriteMode::Insert, is_given: true };
        Topology {
            producer: Producer { key: context.structure.source_key.clone(), ..Producer::default() },
            destinations: context.workload.groups.iter().map(|group| given(&group.name)).collect(),
            ..Topology::default()
        }
    }

    /// Each group writes to the destination with its name.
    #[must_use]
    pub fn from_design(design: &Design, context: &Context) -> Topology {
        Topology::around(design, Topology::empty(context).destinations)
    }

    fn around(design: &Design, destinations: Vec<Destination>) -> Topology {
        let Design { producer, topic, cluster, groups } = design.clone();
        let mut topology = Topology { cluster, producer, topics: vec![topic], destinations, ..Topology::default() };
        topology.tiering.push(Tiering::default());
        topology.link(NodeId::Source, NodeId::Topic(0));
        for (index, group) in groups.into_iter().enumerate() {
            let destination =
                topology.destination_named(&group.name).unwrap_or_else(|| topology.add_destination(&group.name));
            topology.destinations[destination].write =
                if group.upserts { WriteMode::Upsert } else { WriteMode::Insert };
            topology.workers.push(Worker::new(group, false));
            topology.link(NodeId::Topic(0), NodeId::Worker(index));
            topology.link(NodeId::Worker(index), NodeId::Destination(destination));
        }
        topology
    }

    /// The inverse of [`Topology::from_design`], if nothing is lost.
    #[must_use]
    pub fn as_design(&self) -> Option<Design> {
        let design = (self.topics.len() == 1).then(|| self.hop(0))?;
        let is_in_order = design.groups.iter().map(|it| &it.name).eq(self.destinations.iter().map(|it| &it.name));
        (is_in_order && Topology::around(&design, self.destinations.clone()) == *self).then_some(design)
    }

    /// A topic with its writer and its readers.
    pub(super) fn hop(&self, topic: usize) -> Design {
        let Producer { linger_ms, compression, .. } = self.producer;
        let producer = match self.input(NodeId::Topic(topic)) {
            Some(NodeId::Worker(index)) => self.workers[index].producer.clone(),
            Some(NodeId::Relay) => Producer { linger_ms, compression, ..Producer::default() },
            _ => self.producer.clone(),
        };
        let group = |index: usize| {
            let upserts = self.destination_of(index).is_some_and(|it| it.write == WriteMode::Upsert);
            Group { upserts, ..self.workers[index].group.clone() }
        };
        Design {
            producer: Producer { key: self.producer_of(self.key_owner(topic)).key.clone(), ..producer },
            topic: self.topics[topic].clone(),
            cluster: self.cluster.clone(),
            groups: self.readers(topic).map(group).collect(),
        }
    }

    /// The box that chooses the key of a topic's records. A dead letter keeps its key.
    pub(super) fn key_owner(&self, topic: usize) -> NodeId {
        let edges = self.route(NodeId::Topic(topic)).into_iter().rev().filter_map(|node| self.inputs.get(&node));
        let mut writers = edges.filter(|edge| !edge.is_dead_letter).filter_map(|edge| edge.from.worker());
        writers.find(|index| self.workers[*index].producer.key.is_some()).map_or(NodeId::Source, NodeId::Worker)
    }

    pub(super) fn producer_of(&self, node: NodeId) -> &Producer {
        self.worker(node).map_or(&self.producer, |worker| &worker.producer)
    }

    pub(super) fn producer_mut(&mut self, node: NodeId) -> &mut Producer {
        node.worker().map_or(&mut self.producer, |index| &mut self.workers[index].producer)
    }

    pub(super) fn worker(&self, node: NodeId) -> Option<&Worker> {
        self.workers.get(node.worker()?)
    }

    pub(super) fn link(&mut self, from: NodeId, to: NodeId) {
        self.inputs.insert(to, Edge { from, to, is_dead_letter: false });
    }

    pub(super) fn add_destination(&mut self, name: &str) -> usize {
        self.destinations.push(Destination { name: name.to_owned(), write: WriteMode::Insert, is_given: false });
        self.destinations.len() - 1
    }

    pub(super) fn destination_named(&self, name: &str) -> Option<usize> {
        self.destinations.iter().position(|it| it.name == name)
    }

    /// Without the gateway and the cluster.
    pub(super) fn node_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        let first = [NodeId::Source].into_iter().chain(self.has_relay.then_some(NodeId::Relay));
        let (topics, workers) =
            ((0..self.topics.len()).map(NodeId::Topic), (0..self.workers.len()).map(NodeId::Worker));
        first.chain(topics).chain(workers).chain((0..self.destinations.len()).map(NodeId::Destination))
    }

    pub(super) fn contains(&self, node: NodeId) -> bool {
        matches!(node, NodeId::Gateway | NodeId::Cluster) || self.node_ids().any(|other| other == node)
    }

    #[must_use]
    pub fn input(&self, node: NodeId) -> Option<NodeId> {
        self.inputs.get(&node).map(|edge| edge.from)
    }

    pub(super) fn outputs(&self, node: NodeId) -> impl Iterator<Item = Edge> {
        self.inputs.values().copied().filter(move |edge| edge.from == node)
    }

    /// Where a worker or the relay sends good records.
    pub(super) fn output(&self, node: NodeId) -> Option<NodeId> {
        self.outputs(node).find(|edge| !edge.is_dead_letter).map(|edge| edge.to)
    }

    pub(super) fn dead_letters(&self, node: NodeId) -> Option<NodeId> {
        self.outputs(node).find(|edge| edge.is_dead_letter).map(|edge| edge.to)
    }

    pub(super) fn holds_dead_letters(&self, node: NodeId) -> bool {
        self.inputs.get(&node).is_some_and(|edge| edge.is_dead_letter)
    }

    pub(super) fn readers(&self, topic: usize) -> impl Iterator<Item = usize> {
        self.outputs(NodeId::Topic(topic)).filter_map(|edge| edge.to.worker())
    }

    pub(super) fn destination_of(&self, worker: usize) -> Option<&Destination> {
        let NodeId::Destination(index) = self.output(NodeId::Worker(worker))? else { return None };
        self.destinations.get(index)
    }

    /// The topic that the source or its relay writes to.
    pub(super) fn first_topic(&self) -> Option<usize> {
        self.outputs(NodeId::Source).chain(self.outputs(NodeId::Relay)).find_map(|edge| edge.to.topic())
    }

    /// The database that the source saves each record in.
    pub(super) fn saves_in(&self) -> Option<NodeId> {
        self.outputs(NodeId::Source).map(|edge| edge.to).find(|to| to.topic().is_none())
    }

    /// The boxes that lead to this one, ending with it.
    pub(super) fn route(&self, node: NodeId) -> Vec<NodeId> {
        let mut route: Vec<_> = std::iter::successors(Some(node), |node| self.input(*node)).collect();
        route.reverse();
        route
    }

    pub(super) fn is_reached(&self, node: NodeId) -> bool {
        self.route(node)[0] == NodeId::Source
    }

    /// A bad record never gets past the first worker on a route.
    pub(super) fn meets_bad_records(&self, node: NodeId, context: &Context) -> bool {
        context.has_bad_records() && self.route(node).into_iter().find(|it| it.worker().is_some()) == Some(node)
    }

    /// A box's place in the structure, by which it is matched with a box of another design.
    pub(super) fn role(&self, node: NodeId) -> String {
        let depth = self.route(node).into_iter().filter_map(NodeId::topic).count();
        match (node, self.input(node)) {
            (_, Some(writer)) if self.holds_dead_letters(node) => format!("dead letters of {}", self.role(writer)),
            (NodeId::Topic(_), _) => format!("topic {depth}"),
            (NodeId::Worker(index), _) if self.workers[index].is_processor => format!("processor {depth}"),
            (NodeId::Worker(index), _) => format!("group {}", self.destination_of(index).map_or("", |it| &it.name)),
            _ => self.heading(node),
        }
    }

    /// The name that the text and Kafka know it by.
    pub(super) fn identifier(&self, node: NodeId) -> &str {
        match node {
            NodeId::Source => "producer",
            NodeId::Gateway => "librdkafka",
            NodeId::Relay => "relay",
            NodeId::Topic(index) => self.topics.get(index).map_or("", |it| &it.name),
            NodeId::Worker(index) => self.workers.get(index).map_or("", |it| &it.group.name),
            NodeId::Destination(index) => self.destinations.get(index).map_or("", |it| &it.name),
            NodeId::Cluster => "cluster",
        }
    }

    pub(super) fn kind(&self, node: NodeId, context: &Context) -> NodeKind {
        match node {
            NodeId::Source | NodeId::Gateway => NodeKind::Source,
            NodeId::Relay => NodeKind::Relay,
            NodeId::Topic(_) if self.holds_dead_letters(node) => NodeKind::DeadLetters,
            NodeId::Topic(index) if self.topics.get(index).is_some_and(|it| it.cleanup.compacts()) => NodeKind::Table,
            NodeId::Topic(_) => NodeKind::Topic,
            NodeId::Worker(_) if self.worker(node).is_some_and(|it| it.is_processor) => NodeKind::Processor,
            NodeId::Worker(_) if self.is_share_group(node) => NodeKind::ShareGroup,
            NodeId::Worker(_) => NodeKind::Consumer,
            NodeId::Destination(_) => match context.workload.reader(self.identifier(node)).sink {
                _ if context.structure.standby.as_deref() == Some(self.identifier(node)) => NodeKind::Region,
                SinkKind::Database => NodeKind::Database,
                SinkKind::Topic => NodeKind::OutputTopic,
                SinkKind::Service => NodeKind::Service,
            },
            NodeId::Cluster => NodeKind::Cluster,
        }
    }

    /// As the drawing shows it. A destination often has the same identifier as its group.
    pub(super) fn name(&self, node: NodeId, context: &Context) -> String {
        let identifier = self.identifier(node);
        match self.kind(node, context) {
            _ if node == NodeId::Source => context.workload.source.clone(),
            NodeKind::Database => format!("{identifier} DB"),
            NodeKind::Service => format!("{identifier} API"),
            NodeKind::OutputTopic => format!("{identifier} output"),
            NodeKind::Region => NodeKind::Region.word().to_owned(),
            _ => identifier.to_owned(),
        }
    }
}
