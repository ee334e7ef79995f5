//! The changes that can be made to a topology. `wiring` has the rules for connections.

use crate::design::configuration::internal_replicas;
use std::collections::BTreeMap;

use super::feature::Tiering;
use super::graph::{Program, Source, Worker};
use super::{
    Context, DESTINATIONS_MAX, Edge, NodeId, NodeKind, Parameter, Position, SOURCES_MAX, Setting, TOPICS_MAX, Topology,
    WORKERS_MAX,
};
use crate::application::WriteMode;
use crate::design::text::{NAME, is_name};
use crate::design::{Check, Group, Topic};

/// A consumer group has this name until it is connected to a destination.
pub(super) const NEW_GROUP: &str = "consumers";
const NEW_DESTINATION: &str = "results";

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    Add(NodeKind),
    Remove(NodeId),
    RemoveAll(Vec<NodeId>),
    /// Copies these boxes of that design, with the connections between them.
    Paste(Box<Topology>, Vec<NodeId>),
    /// From the first box to the second. It never replaces another connection.
    Connect(NodeId, NodeId),
    Disconnect(NodeId, NodeId),
    Rename(NodeId, String),
    Set(NodeId, Setting, String),
    /// With no positions, the drawing arranges the boxes itself.
    Arrange(BTreeMap<NodeId, Position>),
    /// Adds a promise, or withdraws it. The first field is what is promised now.
    TogglePromise(Vec<Check>, Check),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Applied {
    pub added: Option<NodeId>,
    /// A sentence for each thing that had to give way.
    pub notes: Vec<String>,
}

impl Topology {
    /// # Errors
    /// Why the edit makes no sense, as a sentence. The topology is then unchanged.
    pub fn apply(&mut self, edit: &Edit, context: &Context) -> Result<Applied, String> {
        let (mut next, mut applied, mut changed) = (self.clone(), Applied::default(), None);
        let existing = |node: &NodeId| self.contains(*node).then_some(*node).ok_or("That box no longer exists.");
        match edit {
            Edit::Add(NodeKind::Database) if let Some(node) = self.placeholder() => {
                next.rename(node, &self.free_name(node, NEW_DESTINATION))?;
                applied.added = Some(node);
                applied.notes.push("It replaces the database that came with its consumer group.".to_owned());
            }
            Edit::Add(kind) => applied.added = Some(next.add_unnamed(*kind, context)?),
            Edit::Remove(node) => next.remove(existing(node)?)?,
            Edit::RemoveAll(nodes) => {
                // Ids shift, and a group may take its database with it.
                for heading in nodes.iter().map(|node| self.heading(*node)) {
                    next.find(&heading).map_or(Ok(()), |node| next.remove(node))?;
                }
            }
            Edit::Paste(from, nodes) => next.paste(from, nodes, context)?,
            Edit::Connect(from, to) => applied.notes.extend(next.connect(existing(from)?, existing(to)?, context)?),
            Edit::Disconnect(from, to) => {
                let index = self.edges.iter().position(|it| (it.from, it.to) == (*from, *to));
                next.edges.remove(index.ok_or("These two aren't connected.")?);
            }
            Edit::Rename(node, name) => next.rename(existing(node)?, name.trim())?,
            Edit::Set(node, setting, value) => {
                next.choose(existing(node)?, *setting, value.trim(), context)?;
                applied.notes.extend(next.note_on_zones(self, *setting));
                let giving_way =
                    if *setting == Setting::Parameter(Parameter::Peak) { Parameter::Rate } else { Parameter::Peak };
                applied.notes.extend(next.reconcile_rates(*node, giving_way, context));
                changed = Some((*node, *setting));
            }
            Edit::Arrange(positions) => {
                let is_drawn = |node, at: &Position| {
                    self.node_ids().any(|it| it == node) && at.row.max(at.column) <= Position::INDEX_MAX
                };
                next.positions =
                    positions.iter().filter(|(node, at)| is_drawn(**node, at)).map(|(a, b)| (*a, *b)).collect();
            }
            Edit::TogglePromise(promised, check) => next.toggle_promise(promised, check, context)?,
        }
        applied.notes.extend(next.resolve_conflicts(changed, context)?);
        *self = next;
        Ok(applied)
    }

    #[must_use]
    pub fn is_removable(&self, node: NodeId) -> bool {
        self.contains(node) && !self.is_given(node)
    }

    #[must_use]
    pub fn is_renamable(&self, node: NodeId) -> bool {
        node != NodeId::Relay && self.is_removable(node)
    }

    /// Each kind of box has its own names. Kafka doesn't tell `.` from `_` in a topic's.
    fn is_taken(&self, node: NodeId, name: &str) -> bool {
        let normal = |name: &str| if node.topic().is_some() { name.replace('.', "_") } else { name.to_owned() };
        let mut others =
            self.node_ids().filter(|it| *it != node && std::mem::discriminant(it) == std::mem::discriminant(&node));
        others.any(|other| normal(self.identifier(other)) == normal(name))
    }

    pub(super) fn free_name(&self, node: NodeId, base: &str) -> String {
        // `orders-2` would look like a partition of `orders`.
        let dash = if node.topic().is_some() { "" } else { "-" };
        let mut names =
            [base.to_owned()].into_iter().chain((2..100).map(|number| format!("{base:.240}{dash}{number}")));
        names.find(|name| !self.is_taken(node, name)).unwrap_or_default()
    }

    /// A database that came with its group, and hasn't been touched since.
    fn placeholder(&self) -> Option<NodeId> {
        self.destination_ids().zip(&self.destinations).find_map(|(node, it)| {
            let is_set = it.write != WriteMode::Insert || self.parameters.keys().any(|(at, _)| *at == node);
            let is_brought = !it.is_given && self.is_named_after(node, NEW_GROUP) && self.input(node).is_some();
            (is_brought && !is_set).then_some(node)
        })
    }

    fn add_unnamed(&mut self, kind: NodeKind, context: &Context) -> Result<NodeId, String> {
        let (worker, destination) = (NodeId::Worker(self.workers.len()), NodeId::Destination(self.destinations.len()));
        let name = match kind {
            NodeKind::Source => self.free_name(NodeId::Source(self.sources.len()), kind.word()),
            NodeKind::Topic => {
                let base = self.topics.first().map_or(&context.structure.topic, |it| &it.name);
                self.free_name(NodeId::Topic(self.topics.len()), base)
            }
            NodeKind::Consumer => self.free_name(worker, NEW_GROUP),
            NodeKind::Join => self.free_name(worker, "join"),
            NodeKind::Database => self.free_name(destination, NEW_DESTINATION),
            _ => self.free_name(worker, kind.word()),
        };
        let node = self.add(kind, &name, context)?;
        if let NodeId::Topic(index) = node {
            // In a brief, how many copies to keep is the learner's decision, and usually made once.
            let Topic { mut replication_factor, mut min_in_sync, .. } = self.topics[0];
            if context.is_open() {
                replication_factor = internal_replicas(&self.cluster);
                min_in_sync = replication_factor.div_ceil(2);
            }
            (self.topics[index].replication_factor, self.topics[index].min_in_sync) = (replication_factor, min_in_sync);
        }
        if let NodeId::Worker(index) = node {
            self.workers[index].reads_committed = context.is_open();
        }
        // A group brings its own database, unless a destination is waiting for one.
        let is_loose =
            |it: &NodeId| self.worker(*it).is_some_and(|it| !it.is_processor()) && self.output(*it).is_none();
        let is_waiting = |it: &NodeId| matches!(it, NodeId::Destination(_)) && self.input(*it).is_none();
        let is_needed = self.node_ids().filter(is_loose).count() > self.node_ids().filter(is_waiting).count();
        if kind == NodeKind::Consumer && is_needed && self.destinations.len() < DESTINATIONS_MAX {
            let database = self.add(NodeKind::Database, &self.free_name(destination, &name), context)?;
            self.link(Edge::records(node, database));
        }
        Ok(node)
    }

    pub(super) fn add(&mut self, kind: NodeKind, name: &str, context: &Context) -> Result<NodeId, String> {
        let room = |count: usize, max: usize, what: &str| {
            if count < max { Ok(()) } else { Err(format!("A design can have up to {max} {what}.")) }
        };
        let node = match kind {
            NodeKind::Source => {
                room(self.sources.len(), SOURCES_MAX, "sources")?;
                self.sources.push(Source { name: Some(String::new()), ..Source::default() });
                NodeId::Source(self.sources.len() - 1)
            }
            NodeKind::Topic => {
                room(self.topics.len(), TOPICS_MAX, "topics")?;
                self.topics.push(Topic::default());
                self.tiering.push(Tiering::default());
                NodeId::Topic(self.topics.len() - 1)
            }
            NodeKind::Processor | NodeKind::Join | NodeKind::Consumer => {
                room(self.workers.len(), WORKERS_MAX, "processors, joins and consumer groups")?;
                let program = match kind {
                    NodeKind::Processor => Program::Processor,
                    NodeKind::Join => Program::Join,
                    _ => Program::Consumer,
                };
                self.workers.push(Worker::new(Group::named(name), program));
                NodeId::Worker(self.workers.len() - 1)
            }
            NodeKind::Database => {
                room(self.destinations.len(), DESTINATIONS_MAX, "destinations")?;
                NodeId::Destination(self.add_destination(name))
            }
            NodeKind::Relay if self.has_relay => return Err("An outbox has only one relay.".into()),
            NodeKind::Relay if context.palette().contains(&kind) => {
                self.has_relay = true;
                return Ok(NodeId::Relay);
            }
            NodeKind::Relay => return Err("A relay reads the source's database, and this source has none.".into()),
            _ => return Err("Only the brief can add that kind of box.".into()),
        };
        self.rename(node, name).map(|()| node)
    }

    pub(super) fn rename(&mut self, node: NodeId, name: &str) -> Result<(), String> {
        let before = self.heading(node);
        let slot = match node {
            _ if !is_name(name) => return Err(format!("Use {NAME}.")),
            _ if self.is_taken(node, name) => return Err(format!("The name {name} is taken.")),
            _ if !self.is_renamable(node) => return Err("This box can't be renamed.".into()),
            NodeId::Source(index) => self.sources[index].name.get_or_insert_default(),
            NodeId::Topic(index) => &mut self.topics[index].name,
            NodeId::Worker(index) => &mut self.workers[index].group.name,
            NodeId::Destination(index) => &mut self.destinations[index].name,
            NodeId::Gateway | NodeId::Relay | NodeId::Cluster => return Ok(()),
        };
        name.clone_into(slot);
        self.redirect_promises(&before, Some(&self.heading(node)));
        Ok(())
    }

    fn remove(&mut self, node: NodeId) -> Result<(), String> {
        use NodeId::{Destination, Source, Topic, Worker};
        if !self.is_removable(node) {
            return Err("This box belongs to the brief, so it can't be removed.".into());
        }
        let is_its_own =
            |to: &NodeId| matches!(to, Destination(_)) && self.is_removable(*to) && self.inputs(*to).count() == 1;
        if let Some(own) = self.output(node).filter(is_its_own) {
            self.remove(own)?;
        }
        self.redirect_promises(&self.heading(node), None);
        match node {
            Source(index) => _ = self.sources.remove(index),
            Topic(index) => _ = (self.topics.remove(index), self.tiering.remove(index)),
            Worker(index) => _ = self.workers.remove(index),
            Destination(index) => _ = self.destinations.remove(index),
            NodeId::Relay | NodeId::Gateway | NodeId::Cluster => self.has_relay = false,
        }
        let shifted = |other: NodeId| match (node, other) {
            _ if other == node => None,
            (Source(gone), Source(index)) if index > gone => Some(Source(index - 1)),
            (Topic(gone), Topic(index)) if index > gone => Some(Topic(index - 1)),
            (Worker(gone), Worker(index)) if index > gone => Some(Worker(index - 1)),
            (Destination(gone), Destination(index)) if index > gone => Some(Destination(index - 1)),
            _ => Some(other),
        };
        let edge = |it: &Edge| Some(Edge { from: shifted(it.from)?, to: shifted(it.to)?, ..*it });
        self.edges = self.edges.iter().filter_map(edge).collect();
        self.parameters =
            self.parameters.iter().filter_map(|((at, it), value)| Some(((shifted(*at)?, *it), *value))).collect();
        self.positions = self.positions.iter().filter_map(|(at, position)| Some((shifted(*at)?, *position))).collect();
        Ok(())
    }
}
