//! Which destinations a promise about a key is judged at.

use super::{Context, NodeId, Topology};
use crate::design::KeyScope;

impl Topology {
    pub(super) fn destination_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.destinations.len()).map(NodeId::Destination)
    }

    /// Whether a box on the way to this one sends with this key, or with one that contains it.
    pub(super) fn concerns(&self, key: &str, end: NodeId, context: &Context) -> bool {
        let mut writers = self.ancestors(end).into_iter().filter(|it| it.source().or(it.worker()).is_some());
        writers.any(|writer| self.key_of(writer, context).is_some_and(|it| it.keeps_together(key)))
    }

    /// Where good records end up: at destinations, and in topics that are left unread.
    pub(super) fn ends(&self) -> Vec<NodeId> {
        let is_end = |node: &NodeId| self.outputs(*node).next().is_none() && self.saves_in() != Some(*node);
        self.node_ids().filter(|node| is_end(node) && !self.sources_of(*node).is_empty()).collect()
    }

    /// The named one, or else those of the `candidates` that the key concerns. A key that no box uses concerns all.
    pub(super) fn ends_in(&self, scope: &KeyScope, candidates: Vec<NodeId>, context: &Context) -> Vec<NodeId> {
        let concerned = Vec::from_iter(candidates.iter().copied().filter(|it| self.concerns(&scope.key, *it, context)));
        match &scope.destination {
            Some(heading) => Vec::from_iter(self.find(heading)),
            None if concerned.is_empty() => candidates,
            None => concerned,
        }
    }

    /// Reads `user` or `user at destination ledger`, if the design has that key and that destination.
    pub(super) fn parse_scope(&self, text: &str, context: &Context) -> Option<KeyScope> {
        let (key, destination) = match text.split_once(KeyScope::AT) {
            Some((key, heading)) => {
                let destination = self.find(heading).filter(|it| matches!(it, NodeId::Destination(_)))?;
                (key, Some(self.heading(destination)))
            }
            None => (text, None),
        };
        let key = self.keys(context).into_iter().find(|it| it.name == key.trim())?;
        Some(KeyScope { key: key.name, destination })
    }
}
