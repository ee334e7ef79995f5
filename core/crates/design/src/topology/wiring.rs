//! Which boxes can be connected, and why the others can't.

use super::edit::NEW_GROUP;
use super::operation::Operation;
use super::{Context, Edge, EdgeKind, NodeId, NodeKind, Topology};

/// The name of a new topic for a worker's failures.
fn name_for(kind: EdgeKind) -> &'static str {
    if kind == EdgeKind::Retries { "retries" } else { "dead-letters" }
}

impl Topology {
    /// Whether a box still has the name that was generated from this one.
    pub(super) fn is_named_after(&self, node: NodeId, base: &str) -> bool {
        self.identifier(node).strip_prefix(base).is_some_and(|rest| rest.is_empty() || rest.parse::<i8>().is_ok())
    }

    /// Returns a note if the connection has given a topic a role.
    pub(super) fn connect(&mut self, from: NodeId, to: NodeId, context: &Context) -> Result<Option<String>, String> {
        let from = if from == NodeId::Gateway { NodeId::SOURCE } else { from };
        let (kind, is_new) = (self.likely_kind(from, to, context), self.input(to).is_none());
        self.insert(Edge { from, to, kind }, context)?;
        if matches!(to, NodeId::Destination(_)) && self.is_named_after(from, NEW_GROUP) {
            self.rename(from, &self.free_name(from, self.identifier(to)))?;
        } else if kind != EdgeKind::Records && is_new {
            if self.is_named_after(to, &self.topics[0].name) || self.is_named_after(to, &context.structure.topic) {
                self.rename(to, &self.free_name(to, name_for(kind)))?;
            }
            return Ok(Some(format!("It is now a {}. Select it to change that.", self.kind(to, context).word())));
        }
        Ok(None)
    }

    /// A worker's further connections to topics are for the records that fail.
    fn likely_kind(&self, from: NodeId, to: NodeId, context: &Context) -> EdgeKind {
        let Some(worker) = self.worker(from).filter(|_| to.topic().is_some()) else { return EdgeKind::Records };
        let output = self.output(from);
        let calls_service = output.is_some_and(|it| self.kind(it, context) == NodeKind::Service);
        let may_recover = self.flaky_service(from, context).is_some() || calls_service && context.is_open();
        let has_state = self.is_join(from) || self.is_aggregate(from);
        let can_retry = self.retry_topic(from).is_none() && self.output(to).is_none() && !has_state;
        match self.edges_to(to).next() {
            Some(other) if other.carries_failures() || worker.is_processor() => other.kind,
            _ if worker.is_processor() && (output.is_none() || self.output(to).is_some()) => EdgeKind::Records,
            _ if self.is_branch(from) => EdgeKind::Records,
            _ if can_retry && (may_recover || self.dead_letters(from).is_some()) => EdgeKind::Retries,
            _ => EdgeKind::DeadLetters,
        }
    }

    pub(super) fn insert(&mut self, edge: Edge, context: &Context) -> Result<(), String> {
        if let Some(why) = self.objection(edge, context) {
            return Err(why.to_owned());
        }
        if let Some(old) = self.obstacle(edge) {
            let [from, to] = [old.from, old.to].map(|node| self.name(node, context));
            let what = match old.kind {
                EdgeKind::Records => "records",
                EdgeKind::DeadLetters => "dead letters",
                EdgeKind::Retries => "retries",
            };
            let instead = match self.operation(old.from) {
                _ if old.from.worker().is_none() || old.carries_failures() => "",
                Some(Operation::Forward) if context.is_open() => ", or set its operator to branch",
                _ => ", or add another reader",
            };
            return Err(format!(
                "{from} already sends its {what} to {to}. Select {to} and disconnect it first{instead}."
            ));
        }
        self.link(edge);
        Ok(())
    }

    /// A connection that can't exist together with this one.
    pub(super) fn obstacle(&self, edge: Edge) -> Option<Edge> {
        match (edge.from, edge.to) {
            (NodeId::Relay, _) => self.entry(NodeId::SOURCE),
            (NodeId::Source(_), NodeId::Topic(_)) => self.entry(edge.from),
            (NodeId::Source(_), _) => self.edges_to(edge.to).next(),
            (from, _) if self.is_branch(from) && edge.kind == EdgeKind::Records => None,
            (NodeId::Worker(_), to) => {
                let saves = self.edges_to(to).find(|it| it.from.source().is_some() && to.topic().is_none());
                self.outputs(edge.from).find(|it| it.kind == edge.kind).or(saves)
            }
            _ => None,
        }
    }

    fn objection(&self, edge @ Edge { from, to, kind }: Edge, context: &Context) -> Option<&'static str> {
        use NodeId::{Cluster, Destination, Gateway, Relay, Source, Topic, Worker};
        let (is_processor, own_database) =
            (self.worker(from).is_some_and(|it| it.is_processor()), self.source_database(context));
        Some(match (from, to) {
            _ if from == to => "A box can't feed itself.",
            _ if self.inputs(to).any(|it| it == from) => "These two are already connected.",
            (Cluster, _) | (_, Cluster) => "Every topic is on the cluster already. Connect a topic instead.",
            (_, Source(_) | Gateway) => "Records start at a source, so connect from it, not to it.",
            _ if self.holds(from) == EdgeKind::Retries => {
                "The group that writes to a retry topic already reads it back."
            }
            _ if self.ancestors(from).contains(&to) => {
                "That would send records round in a loop. To try a record again later, give its reader a retry topic."
            }
            (Source(_) | Relay | Worker(_), Topic(_)) => return self.objection_to_writer(edge),
            _ if kind != EdgeKind::Records => "Records that fail go from a processor or a consumer group to a topic.",
            (NodeId::SOURCE, _) if own_database == Some(to) => return None,
            (Source(_), Destination(_)) if context.is_open() && self.kind(to, context) == NodeKind::Database => {
                if from == NodeId::SOURCE && own_database.is_none() {
                    return None;
                }
                "Only the first source can have a database, and only one. For another, \
                 set its origin to database-changes."
            }
            // A text may list the relay first, and a source can be disconnected.
            (Destination(_), Relay) if context.is_open() && self.input(from).or(self.input(to)).is_none() => {
                return None;
            }
            (_, Relay) if own_database == Some(from) && self.inputs(from).all(|it| it == NodeId::SOURCE) => {
                return None;
            }
            (_, Relay) => {
                "A relay reads the outbox that the source fills in its database. Connect that database to it."
            }
            (Source(_) | Gateway | Relay, _) => {
                "A producer writes to a topic, not to its readers. Put a topic in between."
            }
            (Topic(_), Worker(_)) if self.is_join(to) && self.inputs(to).count() == 2 => {
                "A join has two inputs. For a third, add another join behind this one."
            }
            (Topic(_), Worker(_)) => return None,
            (Topic(_), Topic(_)) => "A topic can't read another topic. Put a processor in between.",
            (Topic(_), Destination(_)) => "A topic doesn't push its records anywhere. Put a consumer group in between.",
            (Worker(_), Worker(_)) => "Programs pass records through a topic. Put one in between.",
            (Worker(_), Destination(_)) if is_processor => {
                "A processor writes to a topic. Only a consumer group writes to a destination."
            }
            (Worker(_), Destination(_)) if self.output(to).is_some() => {
                "A relay reads this database's outbox, which only the source fills."
            }
            (Worker(_), Destination(_)) => return None,
            _ if own_database == Some(from) => "A database can't send records. Connect it to a relay.",
            (Destination(_), _) => "Records end at a destination, so connect to it, not from it.",
        })
    }

    fn objection_to_writer(&self, Edge { from, to, kind }: Edge) -> Option<&'static str> {
        let (worker, held) = (self.worker(from), self.edges_to(to).next().map(|it| it.kind));
        Some(match (kind, held) {
            (EdgeKind::Records, _) if worker.is_some_and(|it| !it.is_processor()) => {
                "A consumer group writes to a destination. To write to a topic, use a processor."
            }
            (EdgeKind::DeadLetters | EdgeKind::Retries, _) if worker.is_none() => {
                "Records that fail go from a processor or a consumer group to a topic."
            }
            (_, Some(EdgeKind::Retries)) | (EdgeKind::Retries, Some(_)) => {
                "A retry topic belongs to one group, which reads it back. Add another topic."
            }
            (EdgeKind::Records, Some(EdgeKind::DeadLetters)) => {
                "This topic is for dead letters. Add another for the rest."
            }
            (EdgeKind::DeadLetters, Some(EdgeKind::Records)) => {
                "A consumer group only writes its failures to a topic, and this one has good records. To add to \
                 those, use a processor."
            }
            (EdgeKind::Retries, _) if self.is_join(from) => {
                "A join can't retry later, because its table would miss the record."
            }
            (EdgeKind::Retries, _) if self.output(to).is_some() => {
                "A retry topic can't have other readers. Disconnect them first."
            }
            _ => return None,
        })
    }

    /// A new topic behind a branch is for good records, until it is given a role.
    pub(super) fn can_hold_failures(&self, topic: NodeId) -> bool {
        self.holds_failures(topic) || self.inputs(topic).any(|it| self.is_branch(it) && self.branches(it).count() > 1)
    }

    /// Turns a dead-letter topic into a retry topic, or back.
    pub(super) fn set_role(&mut self, topic: NodeId, kind: EdgeKind, context: &Context) -> Result<(), String> {
        if self.holds(topic) != kind && self.is_named_after(topic, name_for(self.holds(topic))) {
            self.rename(topic, &self.free_name(topic, name_for(kind)))?;
        }
        let edges: Vec<_> = self.edges.extract_if(.., |edge| edge.to == topic).collect();
        edges.into_iter().try_for_each(|edge| self.insert(Edge { kind, ..edge }, context))
    }
}
