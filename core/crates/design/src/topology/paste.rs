//! Copies boxes within a design, or from another.

use std::collections::BTreeMap;

use super::graph::Worker;
use super::{Context, Edge, NodeId, NodeKind, Topology};
use crate::design::{Group, Topic};

impl Topology {
    /// Each copy gets a free name, and whatever settings this context lets a design choose.
    pub(super) fn paste(&mut self, from: &Topology, nodes: &[NodeId], context: &Context) -> Result<(), String> {
        let mut copies = BTreeMap::new();
        for node in from.node_ids().filter(|node| nodes.contains(node)) {
            copies.insert(node, self.add_copy(from, node, context)?);
        }
        if copies.is_empty() {
            return Err("Select a box to copy first.".into());
        }
        for ((node, parameter), value) in &from.parameters {
            self.parameters.extend(copies.get(node).map(|copy| ((*copy, *parameter), *value)));
        }
        for edge in &from.edges {
            if let Some((&from, &to)) = copies.get(&edge.from).zip(copies.get(&edge.to)) {
                self.insert(Edge { from, to, kind: edge.kind }, context)?;
            }
        }
        Ok(())
    }

    fn add_copy(&mut self, from: &Topology, node: NodeId, context: &Context) -> Result<NodeId, String> {
        let (kind, next) = match node {
            NodeId::Source(_) => (NodeKind::Source, NodeId::Source(self.sources.len())),
            NodeId::Topic(_) => (NodeKind::Topic, NodeId::Topic(self.topics.len())),
            NodeId::Worker(_) => (NodeKind::Consumer, NodeId::Worker(self.workers.len())),
            NodeId::Destination(_) => (NodeKind::Database, NodeId::Destination(self.destinations.len())),
            NodeId::Relay | NodeId::Gateway | NodeId::Cluster => (NodeKind::Relay, NodeId::Relay),
        };
        let key = from.producer_of(node).key.filter(|_| node.source().or(node.worker()).is_some());
        if let Some(key) = key.filter(|key| self.keys(context).iter().all(|it| it.name != *key)) {
            self.add_key(&key, context).map_err(|expected| format!("The key {key} has to be {expected}."))?;
            from.key_of(node, context).into_iter().for_each(|key| self.define_key(key));
        }
        let name = self.free_name(next, from.identifier(node));
        match (node, self.add(kind, &name, context)?) {
            (NodeId::Source(old), NodeId::Source(new)) => {
                self.sources[new].producer = from.sources[old].producer.clone()
            }
            (NodeId::Topic(old), NodeId::Topic(new)) => {
                self.topics[new] = Topic { name, assignment: Vec::new(), ..from.topics[old].clone() };
                self.tiering[new].clone_from(&from.tiering[old]);
            }
            (NodeId::Worker(old), NodeId::Worker(new)) => {
                let worker = from.workers[old].clone();
                self.workers[new] = Worker { group: Group { name, ..worker.group }, ..worker };
            }
            (NodeId::Destination(old), NodeId::Destination(new)) => {
                self.destinations[new].write = from.destinations[old].write
            }
            _ => {}
        }
        Ok(next)
    }
}
