//! The boxes of a design, and their connections.

use std::collections::BTreeMap;

use super::feature::{Sharing, Tiering};
use super::{Context, Edge, EdgeKind, NodeId, NodeKind, Parameter};
use crate::application::WriteMode;
use crate::design::{Check, Cluster, Commit, Group, Key, Producer, SinkKind, Topic};

pub const SOURCES_MAX: usize = 12;
pub const TOPICS_MAX: usize = 16;
pub const WORKERS_MAX: usize = 16;
pub const DESTINATIONS_MAX: usize = 12;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Topology {
    pub cluster: Cluster,
    /// The brief's come first.
    pub(super) sources: Vec<Source>,
    pub(super) has_relay: bool,
    pub(super) topics: Vec<Topic>,
    /// Invariant: one for each topic.
    pub(super) tiering: Vec<Tiering>,
    pub(super) follower_reads: bool,
    pub(super) workers: Vec<Worker>,
    /// The brief's come first, in its order.
    pub(super) destinations: Vec<Destination>,
    /// By the box that they lead to, and then by age. Invariant: there is no cycle.
    pub(super) edges: Vec<Edge>,
    /// Those that the design has set. The brief has the others.
    pub(super) parameters: BTreeMap<(NodeId, Parameter), u64>,
    /// Each replaces the brief's key with its name.
    pub(super) keys: Vec<Key>,
    /// `None` while they are the brief's. A check names a box by its heading.
    pub(super) promises: Option<Vec<Check>>,
    /// Empty until a box is moved.
    pub positions: BTreeMap<NodeId, Position>,
}

/// A cell of the drawing's grid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    pub row: usize,
    pub column: usize,
}

impl Position {
    /// Room for every box in one row or column.
    pub const INDEX_MAX: usize = 60;
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Source {
    /// `None` for the one that the brief's workload names.
    pub name: Option<String>,
    pub producer: Producer,
    /// It is one of the brief's.
    pub is_given: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Program {
    Consumer,
    Processor,
    /// Its results carry the id of the record from its first input.
    Join,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Worker {
    /// Its `upserts` is unused, because [`Destination::write`] says that.
    pub group: Group,
    pub program: Program,
    /// Always idempotent. Without a key, an output keeps its input's.
    pub producer: Producer,
    pub reads_committed: bool,
    pub retries: u32,
    /// Without a dead-letter topic, it skips a failed record instead of crashing.
    pub skips: bool,
    /// Only enabled for a consumer group.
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
    pub(super) fn new(group: Group, program: Program) -> Worker {
        Worker {
            group: Group { upserts: false, ..group },
            program,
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

    /// Whether its results go to a topic of the design.
    pub(super) fn is_processor(&self) -> bool {
        self.program != Program::Consumer
    }
}

impl Topology {
    /// Only the brief's sources and destinations.
    #[must_use]
    pub fn empty(context: &Context) -> Topology {
        let (structure, is_given) = (&context.structure, !context.is_open());
        let producer = Producer { key: structure.source_key.clone(), ..Producer::default() };
        let others =
            structure.sources.iter().map(|it| Source { name: Some(it.name.clone()), is_given, ..Source::default() });
        let given = |name: &str| Destination { name: name.to_owned(), write: WriteMode::Insert, is_given: true };
        Topology {
            sources: [Source { name: None, producer, is_given }].into_iter().chain(others).collect(),
            destinations: context.workload.groups.iter().map(|group| given(&group.name)).collect(),
            ..Topology::default()
        }
    }

    /// For a system of one's own: no source and no promise.
    #[must_use]
    pub fn blank(context: &Context) -> Topology {
        let cluster = Cluster { brokers: Cluster::spread(3, 3), rack_aware: true, ..Cluster::default() };
        Topology { cluster, sources: Vec::new(), promises: Some(Vec::new()), ..Topology::empty(context) }
    }

    /// Whether the two differ at most in where their boxes are drawn.
    #[must_use]
    pub fn is_same_design(&self, other: &Topology) -> bool {
        *self == Topology { positions: self.positions.clone(), ..other.clone() }
    }

    /// The settings of the producer in a source or a worker. The relay and the gateway have the first source's.
    pub(super) fn producer_of(&self, node: NodeId) -> Producer {
        let of_source = || self.sources.get(node.source().unwrap_or(0)).map(|it| &it.producer);
        self.worker(node).map(|it| &it.producer).or_else(of_source).cloned().unwrap_or_default()
    }

    pub(super) fn producer_mut(&mut self, node: NodeId) -> Option<&mut Producer> {
        match node.worker() {
            Some(index) => self.workers.get_mut(index).map(|it| &mut it.producer),
            None => self.sources.get_mut(node.source().unwrap_or(0)).map(|it| &mut it.producer),
        }
    }

    pub(super) fn worker(&self, node: NodeId) -> Option<&Worker> {
        self.workers.get(node.worker()?)
    }

    pub(super) fn is_join(&self, node: NodeId) -> bool {
        self.worker(node).is_some_and(|it| it.program == Program::Join)
    }

    pub(super) fn is_given(&self, node: NodeId) -> bool {
        match node {
            NodeId::Source(index) => self.sources.get(index).is_some_and(|it| it.is_given),
            NodeId::Destination(index) => self.destinations.get(index).is_some_and(|it| it.is_given),
            NodeId::Gateway | NodeId::Cluster => true,
            NodeId::Relay | NodeId::Topic(_) | NodeId::Worker(_) => false,
        }
    }

    pub(super) fn link(&mut self, edge: Edge) {
        self.edges.insert(self.edges.partition_point(|it| it.to <= edge.to), edge);
    }

    pub(super) fn add_destination(&mut self, name: &str) -> usize {
        self.destinations.push(Destination { name: name.to_owned(), write: WriteMode::Insert, is_given: false });
        self.destinations.len() - 1
    }

    pub(super) fn destination_named(&self, name: &str) -> Option<usize> {
        self.destinations.iter().position(|it| it.name == name)
    }

    pub(super) fn source_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.sources.len()).map(NodeId::Source)
    }

    /// Without the gateway and the cluster.
    pub(super) fn node_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        let first = self.source_ids().chain(self.has_relay.then_some(NodeId::Relay));
        let (topics, workers) =
            ((0..self.topics.len()).map(NodeId::Topic), (0..self.workers.len()).map(NodeId::Worker));
        first.chain(topics).chain(workers).chain((0..self.destinations.len()).map(NodeId::Destination))
    }

    pub(super) fn contains(&self, node: NodeId) -> bool {
        matches!(node, NodeId::Gateway | NodeId::Cluster) || self.node_ids().any(|other| other == node)
    }

    pub(super) fn edges_to(&self, node: NodeId) -> impl Iterator<Item = Edge> {
        self.edges.iter().copied().filter(move |edge| edge.to == node)
    }

    /// Oldest first.
    pub fn inputs(&self, node: NodeId) -> impl Iterator<Item = NodeId> {
        self.edges_to(node).map(|edge| edge.from)
    }

    /// Its first input.
    #[must_use]
    pub fn input(&self, node: NodeId) -> Option<NodeId> {
        self.inputs(node).next()
    }

    pub(super) fn outputs(&self, node: NodeId) -> impl Iterator<Item = Edge> {
        self.edges.iter().copied().filter(move |edge| edge.from == node)
    }

    fn output_of_kind(&self, node: NodeId, kind: EdgeKind) -> Option<NodeId> {
        self.outputs(node).find(|edge| edge.kind == kind).map(|edge| edge.to)
    }

    /// Where a worker or the relay sends good records.
    pub(super) fn output(&self, node: NodeId) -> Option<NodeId> {
        self.output_of_kind(node, EdgeKind::Records)
    }

    pub(super) fn dead_letters(&self, node: NodeId) -> Option<NodeId> {
        self.output_of_kind(node, EdgeKind::DeadLetters)
    }

    pub(super) fn retry_topic(&self, node: NodeId) -> Option<NodeId> {
        self.output_of_kind(node, EdgeKind::Retries)
    }

    /// All of a box's inputs are of one kind.
    pub(super) fn holds(&self, node: NodeId) -> EdgeKind {
        self.edges_to(node).next().map_or(EdgeKind::Records, |edge| edge.kind)
    }

    pub(super) fn holds_failures(&self, node: NodeId) -> bool {
        self.holds(node) != EdgeKind::Records
    }

    /// A retry topic is read by its writer.
    pub(super) fn readers(&self, topic: usize) -> impl Iterator<Item = usize> {
        let writer = self.edges_to(NodeId::Topic(topic)).filter(|it| it.kind == EdgeKind::Retries).map(|it| it.from);
        self.outputs(NodeId::Topic(topic)).map(|edge| edge.to).chain(writer).filter_map(NodeId::worker)
    }

    pub(super) fn destination_of(&self, worker: usize) -> Option<&Destination> {
        let NodeId::Destination(index) = self.output(NodeId::Worker(worker))? else { return None };
        self.destinations.get(index)
    }

    /// The connection by which a source's records enter Kafka, which may be its relay's.
    pub(super) fn entry(&self, source: NodeId) -> Option<Edge> {
        let relayed = self.outputs(NodeId::Relay).filter(|_| source == NodeId::SOURCE);
        self.outputs(source).chain(relayed).find(|edge| edge.to.topic().is_some())
    }

    /// The topic that a source or its relay writes to.
    pub(super) fn first_topic(&self, source: NodeId) -> Option<usize> {
        self.entry(source)?.to.topic()
    }

    /// Whether the first source also has librdkafka producers, which are drawn as a box of their own.
    pub(super) fn has_gateway(&self, context: &Context) -> bool {
        context.workload.librdkafka && self.is_unnamed_source(NodeId::SOURCE) && self.output(NodeId::Relay).is_none()
    }

    /// The database that the first source may write to, and a relay may read.
    pub(super) fn source_database(&self, context: &Context) -> Option<NodeId> {
        context.source_database().or(self.saves_in())
    }

    /// The database that the first source saves each record in.
    pub(super) fn saves_in(&self) -> Option<NodeId> {
        self.outputs(NodeId::SOURCE).map(|edge| edge.to).find(|to| to.topic().is_none())
    }

    /// A box's place in the structure, by which it is matched with a box of another design.
    pub(super) fn role(&self, node: NodeId) -> String {
        let route = self.route(node);
        let depth = route.iter().filter_map(|it| it.topic()).count();
        let origin = if let NodeId::Source(1..) = route[0] { self.identifier(route[0]) } else { "" };
        match (node, self.input(node), self.holds(node)) {
            (_, Some(writer), EdgeKind::DeadLetters) => format!("dead letters of {}", self.role(writer)),
            (_, Some(writer), EdgeKind::Retries) => format!("retries of {}", self.role(writer)),
            (NodeId::Topic(_), ..) => format!("topic {depth} {origin}"),
            (NodeId::Worker(index), ..) => match self.workers[index].program {
                Program::Consumer => format!("group {}", self.destination_of(index).map_or("", |it| &it.name)),
                Program::Processor => format!("processor {depth} {origin}"),
                Program::Join => format!("join {depth}"),
            },
            _ => self.heading(node),
        }
    }

    /// The name that the text and Kafka know it by.
    #[must_use]
    pub fn identifier(&self, node: NodeId) -> &str {
        match node {
            NodeId::Source(index) => self.sources.get(index).and_then(|it| it.name.as_deref()).unwrap_or("producer"),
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
            NodeId::Source(_) | NodeId::Gateway => NodeKind::Source,
            NodeId::Relay => NodeKind::Relay,
            NodeId::Topic(index) => match self.holds(node) {
                EdgeKind::DeadLetters => NodeKind::DeadLetters,
                EdgeKind::Retries => NodeKind::RetryTopic,
                _ if self.topics.get(index).is_some_and(|it| it.cleanup.compacts()) => NodeKind::Table,
                EdgeKind::Records => NodeKind::Topic,
            },
            NodeId::Worker(_) => match self.worker(node).map(|it| it.program) {
                Some(Program::Processor) => NodeKind::Processor,
                Some(Program::Join) => NodeKind::Join,
                _ if self.is_share_group(node) => NodeKind::ShareGroup,
                _ => NodeKind::Consumer,
            },
            NodeId::Destination(_) => match self.sink(node, context) {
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
            _ if self.is_unnamed_source(node) => context.workload.source.clone(),
            NodeKind::Database => format!("{identifier} DB"),
            NodeKind::Service => format!("{identifier} API"),
            NodeKind::OutputTopic => format!("{identifier} output"),
            NodeKind::Region => NodeKind::Region.word().to_owned(),
            _ => identifier.to_owned(),
        }
    }

    pub(super) fn is_unnamed_source(&self, node: NodeId) -> bool {
        node.source().and_then(|index| self.sources.get(index)).is_some_and(|it| it.name.is_none())
    }
}
