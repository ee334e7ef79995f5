//! Which destinations a promise about a key is judged at.
//!
//! [`Check`] is released and exhaustive, so a destination follows the key in its `by`: `user at destination ledger`.

use super::{Context, NodeId, Topology};
use crate::design::Check;

const AT: &str = " at ";

#[derive(Clone, Copy, Debug)]
pub(super) struct Scope<'a> {
    pub key: &'a str,
    /// Its heading. `None` for each one that the key concerns.
    pub destination: Option<&'a str>,
}

impl Scope<'_> {
    pub(super) fn parse(by: &str) -> Scope<'_> {
        let (key, destination) = by.split_once(AT).map_or((by, None), |(key, heading)| (key, Some(heading.trim())));
        Scope { key: key.trim(), destination }
    }

    pub(super) fn of(check: &Check) -> Option<Scope<'_>> {
        match check {
            Check::Ordered { by } | Check::Rebuild { by, .. } | Check::Deletes { by, .. } => Some(Scope::parse(by)),
            _ => None,
        }
    }

    pub(super) fn print(self) -> String {
        self.destination.map_or(self.key.to_owned(), |heading| format!("{}{AT}{heading}", self.key))
    }
}

/// The heading of the box that a promise names.
pub(super) fn named_box(check: &Check) -> Option<&str> {
    check.group().or_else(|| Scope::of(check)?.destination)
}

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
    pub(super) fn ends_in(&self, scope: Scope<'_>, candidates: Vec<NodeId>, context: &Context) -> Vec<NodeId> {
        let concerned = Vec::from_iter(candidates.iter().copied().filter(|it| self.concerns(scope.key, *it, context)));
        match scope.destination {
            Some(heading) => Vec::from_iter(self.find(heading)),
            None if concerned.is_empty() => candidates,
            None => concerned,
        }
    }

    /// A `by` as it is printed, if the design has its key and its destination.
    pub(super) fn parse_scope(&self, by: &str, context: &Context) -> Option<String> {
        let Scope { key, destination } = Scope::parse(by);
        let heading = match destination {
            Some(heading) => Some(self.heading(self.find(heading).filter(|it| matches!(it, NodeId::Destination(_)))?)),
            None => None,
        };
        self.keys(context)
            .iter()
            .any(|it| it.name == key)
            .then(|| Scope { key, destination: heading.as_deref() }.print())
    }
}
