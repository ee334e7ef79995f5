//! The changes that can be made to a topology, and why some are refused.

use super::feature::Tiering;
use super::graph::Worker;
use super::{Context, Edge, NodeId, NodeKind, Setting, TOPICS_MAX, Topology};
use crate::design::text::{NAME, is_name};
use crate::design::{GROUPS_MOST, Group, Topic};

/// A consumer group has this name until it is connected to a destination.
const NEW_GROUP: &str = "consumers";

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    Add(NodeKind),
    Remove(NodeId),
    /// Replaces any connection that is in its way.
    Connect(NodeId, NodeId),
    /// Removes this box's input.
    Disconnect(NodeId),
    Rename(NodeId, String),
    Set(NodeId, Setting, String),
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
            Edit::Add(kind) => applied.added = Some(next.add_unnamed(*kind, context)?),
            Edit::Remove(node) => next.remove(existing(node)?)?,
            Edit::Connect(from, to) => applied.notes = next.connect(existing(from)?, existing(to)?, context)?,
            Edit::Disconnect(node) => _ = next.inputs.remove(node).ok_or("Nothing is connected to this box.")?,
            Edit::Rename(node, name) => next.rename(existing(node)?, name.trim())?,
            Edit::Set(node, setting, value) => {
                next.set(existing(node)?, *setting, value, context).map_err(|it| format!("Expected {it}."))?;
                applied.notes.extend(next.note_on_zones(self, *setting));
                changed = Some((*node, *setting));
            }
        }
        applied.notes.extend(next.resolve_conflicts(changed, context)?);
        *self = next;
        Ok(applied)
    }

    #[must_use]
    pub fn is_removable(&self, node: NodeId) -> bool {
        match node {
            NodeId::Relay | NodeId::Topic(_) | NodeId::Worker(_) => true,
            NodeId::Destination(index) => self.destinations.get(index).is_some_and(|it| !it.is_given),
            NodeId::Source | NodeId::Gateway | NodeId::Cluster => false,
        }
    }

    #[must_use]
    pub fn is_renamable(&self, node: NodeId) -> bool {
        node != NodeId::Relay && self.is_removable(node)
    }

    /// Topics, workers and destinations each have their own names. Kafka doesn't tell `.` from `_` in a topic's.
    fn is_taken(&self, node: NodeId, name: &str) -> bool {
        let normal = |name: &str| if node.topic().is_some() { name.replace('.', "_") } else { name.to_owned() };
        let mut others =
            self.node_ids().filter(|it| *it != node && std::mem::discriminant(it) == std::mem::discriminant(&node));
        others.any(|other| normal(self.identifier(other)) == normal(name))
    }

    fn free_name(&self, node: NodeId, base: &str) -> String {
        // `orders-2` would look like a partition of `orders`.
        let dash = if node.topic().is_some() { "" } else { "-" };
        let mut names =
            [base.to_owned()].into_iter().chain((2..100).map(|number| format!("{base:.240}{dash}{number}")));
        names.find(|name| !self.is_taken(node, name)).unwrap_or_default()
    }

    fn add_unnamed(&mut self, kind: NodeKind, context: &Context) -> Result<NodeId, String> {
        let name = match kind {
            NodeKind::Topic => {
                let base = self.topics.first().map_or(&context.structure.topic, |it| &it.name);
                self.free_name(NodeId::Topic(self.topics.len()), base)
            }
            NodeKind::Consumer => self.free_name(NodeId::Worker(self.workers.len()), NEW_GROUP),
            _ => self.free_name(NodeId::Worker(self.workers.len()), kind.word()),
        };
        let node = self.add(kind, &name, context)?;
        if let NodeId::Topic(index) = node {
            // How many copies to keep is usually decided once.
            let Topic { replication_factor, min_in_sync, .. } = self.topics[0];
            (self.topics[index].replication_factor, self.topics[index].min_in_sync) = (replication_factor, min_in_sync);
        }
        // A group beyond those that the brief asks for brings its own database.
        if self.workers.iter().filter(|it| !it.is_processor).count() > self.destinations.len()
            && kind == NodeKind::Consumer
        {
            let name = self.free_name(NodeId::Destination(self.destinations.len()), &name);
            let database = self.add(NodeKind::Database, &name, context)?;
            self.link(node, database);
        }
        Ok(node)
    }

    pub(super) fn add(&mut self, kind: NodeKind, name: &str, context: &Context) -> Result<NodeId, String> {
        let room = |count: usize, max: usize, what: &str| {
            if count < max { Ok(()) } else { Err(format!("A design can have up to {max} {what}.")) }
        };
        let node = match kind {
            NodeKind::Topic => {
                room(self.topics.len(), TOPICS_MAX, "topics")?;
                self.topics.push(Topic::default());
                self.tiering.push(Tiering::default());
                NodeId::Topic(self.topics.len() - 1)
            }
            NodeKind::Processor | NodeKind::Consumer => {
                room(self.workers.len(), GROUPS_MOST, "processors and consumer groups")?;
                self.workers.push(Worker::new(Group::named(name), kind == NodeKind::Processor));
                NodeId::Worker(self.workers.len() - 1)
            }
            NodeKind::Database => {
                room(self.destinations.len(), GROUPS_MOST, "destinations")?;
                NodeId::Destination(self.add_destination(name))
            }
            NodeKind::Relay if self.has_relay => return Err("An outbox has only one relay.".into()),
            NodeKind::Relay if context.source_database().is_some() => {
                self.has_relay = true;
                return Ok(NodeId::Relay);
            }
            NodeKind::Relay => return Err("A relay reads the source's database, and this source has none.".into()),
            _ => return Err("Only the brief can add that kind of box.".into()),
        };
        self.rename(node, name).map(|()| node)
    }

    fn rename(&mut self, node: NodeId, name: &str) -> Result<(), String> {
        let slot = match node {
            _ if !is_name(name) => return Err(format!("Use {NAME}.")),
            _ if self.is_taken(node, name) => return Err(format!("The name {name} is taken.")),
            NodeId::Topic(index) => &mut self.topics[index].name,
            NodeId::Worker(index) => &mut self.workers[index].group.name,
            NodeId::Destination(index) if self.is_renamable(node) => &mut self.destinations[index].name,
            _ => return Err("This box can't be renamed.".into()),
        };
        name.clone_into(slot);
        Ok(())
    }

    fn remove(&mut self, node: NodeId) -> Result<(), String> {
        use NodeId::{Destination, Topic, Worker};
        if let Some(own @ Destination(_)) = self.output(node).filter(|it| self.is_removable(*it)) {
            self.remove(own)?;
        }
        match node {
            NodeId::Relay => self.has_relay = false,
            Topic(index) => _ = (self.topics.remove(index), self.tiering.remove(index)),
            Worker(index) => _ = self.workers.remove(index),
            Destination(index) if self.is_removable(node) => _ = self.destinations.remove(index),
            _ => return Err("This box belongs to the brief, so it can't be removed.".into()),
        }
        let shifted = |other: NodeId| match (node, other) {
            (Topic(gone), Topic(index)) if index > gone => Topic(index - 1),
            (Worker(gone), Worker(index)) if index > gone => Worker(index - 1),
            (Destination(gone), Destination(index)) if index > gone => Destination(index - 1),
            _ => other,
        };
        let kept = self.inputs.values().filter(|edge| edge.from != node && edge.to != node);
        self.inputs =
            kept.map(|it| (shifted(it.to), Edge { from: shifted(it.from), to: shifted(it.to), ..*it })).collect();
        Ok(())
    }

    fn connect(&mut self, from: NodeId, to: NodeId, context: &Context) -> Result<Vec<String>, String> {
        let from = if from == NodeId::Gateway { NodeId::Source } else { from };
        if self.input(to) == Some(from) {
            return Err("These two are already connected.".into());
        }
        let is_spare =
            self.output(from).is_some() && self.output(to).is_none() && self.meets_bad_records(from, context);
        let is_dead_letter = to.topic().is_some() && self.worker(from).is_some_and(|it| !it.is_processor || is_spare);
        let is_new = self.input(to).is_none();
        let replaced = self.insert(Edge { from, to, is_dead_letter }, context)?;
        let name = |node| self.name(node, context);
        let note = |edge: &Edge| format!("This replaces the connection from {} to {}.", name(edge.from), name(edge.to));
        let notes = replaced.iter().map(note).collect();
        let is_generated = |node, base: &str| {
            self.identifier(node).strip_prefix(base).is_some_and(|rest| rest.is_empty() || rest.parse::<i8>().is_ok())
        };
        if is_dead_letter && is_new && is_generated(to, &self.topics[0].name) {
            self.rename(to, &self.free_name(to, "dead-letters"))?;
        } else if matches!(to, NodeId::Destination(_)) && is_generated(from, NEW_GROUP) {
            self.rename(from, &self.free_name(from, self.identifier(to)))?;
        }
        Ok(notes)
    }

    /// Returns the edges that it replaces.
    pub(super) fn insert(&mut self, edge: Edge, context: &Context) -> Result<Vec<Edge>, String> {
        if let Some(why) = self.objection(edge, context) {
            return Err(why.to_owned());
        }
        let is_entry = |it: &Edge| matches!((it.from, it.to), (NodeId::Source | NodeId::Relay, NodeId::Topic(_)));
        let is_in_the_way = |old: &Edge| {
            let is_same_output =
                old.from.worker().is_some() && (old.from, old.is_dead_letter) == (edge.from, edge.is_dead_letter);
            old.to == edge.to || is_same_output || (is_entry(old) && is_entry(&edge))
        };
        let replaced = self.inputs.extract_if(.., |_, old| is_in_the_way(old)).map(|(_, old)| old).collect();
        self.inputs.insert(edge.to, edge);
        Ok(replaced)
    }

    fn objection(&self, Edge { from, to, is_dead_letter }: Edge, context: &Context) -> Option<&'static str> {
        use NodeId::{Cluster, Destination, Gateway, Relay, Source, Topic, Worker};
        let is_processor = self.worker(from).is_some_and(|it| it.is_processor);
        Some(match (from, to) {
            _ if from == to => "A box can't feed itself.",
            (Cluster, _) | (_, Cluster) => "Every topic is on the cluster already. Connect a topic instead.",
            (_, Source | Gateway) => "Records start at the source, so connect from it, not to it.",
            _ if self.route(from).contains(&to) => "That would send records round in a loop.",
            (Worker(_), Topic(_)) if !(is_processor || is_dead_letter && context.has_bad_records()) => {
                "A consumer group writes to a destination. To write to a topic, use a processor."
            }
            (Worker(_), Topic(_)) if is_dead_letter && self.output(to).is_some() => {
                "Dead letters need a topic of their own, and this one has readers."
            }
            (Worker(_), Topic(_)) => return None,
            _ if is_dead_letter => "Dead letters go from a processor or a consumer group to a topic.",
            (Source | Relay, Topic(_)) => return None,
            (Source, _) if context.source_database() == Some(to) => return None,
            (_, Relay) if context.source_database() == Some(from) => return None,
            (_, Relay) => "A relay reads the outbox in the source's database. Connect that database to it.",
            (Source | Gateway | Relay, _) => {
                "A producer writes to a topic, not to its readers. Put a topic in between."
            }
            (Topic(_), _) if self.holds_dead_letters(from) => {
                "These records would fail again. They stay in this topic until somebody repairs them."
            }
            (Topic(_), Worker(_)) => return None,
            (Topic(_), Topic(_)) => "A topic can't read another topic. Put a processor in between.",
            (Topic(_), Destination(_)) => "A topic doesn't push its records anywhere. Put a consumer group in between.",
            (Worker(_), Worker(_)) => "Programs pass records through a topic. Put one in between.",
            (Worker(_), Destination(_)) if is_processor => {
                "A processor writes to a topic. Only a consumer group writes to a destination."
            }
            (Worker(_), Destination(_)) => return None,
            _ if context.source_database() == Some(from) => "A database can't send records. Connect it to a relay.",
            (Destination(_), _) => "Records end at a destination, so connect to it, not from it.",
        })
    }
}
