//! The ways that records take through a design.

use std::collections::BTreeSet;

use super::{Edge, EdgeKind, NodeId, Topology};

/// Each route is attacked by itself, and their number can double with every box.
pub(super) const ROUTES_MAX: usize = 32;

/// The box after this one.
pub(super) fn next_on(route: &[NodeId], node: NodeId) -> Option<NodeId> {
    route.iter().copied().skip_while(|it| *it != node).nth(1)
}

impl Topology {
    /// This box and those behind it, as far as `follows` allows.
    fn upstream(&self, node: NodeId, follows: impl Fn(Edge) -> bool) -> BTreeSet<NodeId> {
        let (mut seen, mut pending) = (BTreeSet::from([node]), vec![node]);
        while let Some(node) = pending.pop() {
            let inputs = self.edges_to(node).filter(|edge| follows(*edge));
            pending.extend(inputs.map(|edge| edge.from).filter(|from| seen.insert(*from)));
        }
        seen
    }

    /// This box, and every box that leads to it.
    #[must_use]
    pub fn ancestors(&self, node: NodeId) -> BTreeSet<NodeId> {
        self.upstream(node, |_| true)
    }

    /// The same, without those that only fill a lookup's table.
    pub(super) fn on_the_way_to(&self, node: NodeId) -> BTreeSet<NodeId> {
        self.upstream(node, |edge| self.table_of(edge.to) != Some(edge.from))
    }

    /// The sources whose good records get to this box.
    pub(super) fn sources_of(&self, node: NodeId) -> BTreeSet<NodeId> {
        self.upstream(node, |edge| !edge.carries_failures()).into_iter().filter(|it| it.source().is_some()).collect()
    }

    pub(super) fn is_reached(&self, node: NodeId) -> bool {
        self.ancestors(node).iter().any(|it| it.source().is_some())
    }

    /// The boxes that choose the keys of a topic's records. A record that has failed keeps its key.
    pub(super) fn key_owners(&self, topic: usize) -> Vec<NodeId> {
        let sets_key = |edge: Edge| {
            edge.from.source().is_some()
                || !edge.carries_failures() && self.worker(edge.from).is_some_and(|it| it.producer.key.is_some())
        };
        let keeping = self.upstream(NodeId::Topic(topic), |edge| !sets_key(edge));
        let edges = self.edges.iter().filter(|edge| keeping.contains(&edge.to) && sets_key(**edge));
        Vec::from_iter(edges.map(|edge| edge.from).collect::<BTreeSet<_>>())
    }

    /// The boxes that lead to this one by first inputs, ending with it.
    pub(super) fn route(&self, node: NodeId) -> Vec<NodeId> {
        let mut route: Vec<_> = std::iter::successors(Some(node), |node| self.input(*node)).collect();
        route.reverse();
        route
    }

    /// Every way from a source to this box. `None` if there are more than [`ROUTES_MAX`].
    pub(super) fn routes(&self, node: NodeId) -> Option<Vec<Vec<NodeId>>> {
        let mut routes = Vec::from_iter(node.source().map(|_| Vec::new()));
        for input in self.inputs(node).filter(|it| self.is_reached(*it) && self.table_of(node) != Some(*it)) {
            routes.extend(self.routes(input)?);
        }
        routes.iter_mut().for_each(|route| route.push(node));
        (routes.len() <= ROUTES_MAX).then_some(routes)
    }

    /// A branch that sends these routes different ways, so that no record takes both.
    pub(super) fn branch_between(&self, one: &[NodeId], other: &[NodeId]) -> Option<NodeId> {
        let diverge = |node| next_on(one, node).zip(next_on(other, node)).is_some_and(|(one, other)| one != other);
        one.iter().copied().find(|node| self.is_branch(*node) && diverge(*node))
    }

    /// How many lookups depend on this box for their tables. A run's sources send in descending order of it, so that
    /// every row is there before it is looked up.
    pub(super) fn tables_fed_by(&self, node: NodeId) -> usize {
        self.node_ids().filter_map(|it| self.table_of(it)).filter(|it| self.ancestors(*it).contains(&node)).count()
    }

    /// The worker whose dead letters this route follows, if it does.
    pub(super) fn gives_up_at(&self, route: &[NodeId]) -> Option<NodeId> {
        route.windows(2).find(|pair| self.holds(pair[1]) == EdgeKind::DeadLetters).map(|pair| pair[0])
    }

    /// Only these routes are connected, with whatever their boxes need: a join's other input, each worker's outputs
    /// (of a branch, those on the routes), and a source's own database.
    pub(super) fn along(&self, routes: &[&[NodeId]]) -> Topology {
        let steps = |route: &[NodeId]| Vec::from_iter(route.windows(2).map(|pair| (pair[0], pair[1])));
        let mut kept: Vec<_> = routes.iter().flat_map(|route| steps(route)).collect();
        let is_missing = |kept: &[(NodeId, NodeId)], edge: &Edge| {
            self.is_join(edge.to) && kept.iter().any(|it| it.1 == edge.to) && !kept.contains(&(edge.from, edge.to))
        };
        while let Some(edge) = self.edges.iter().find(|edge| is_missing(&kept, edge)) {
            kept.push((edge.from, edge.to));
            kept.extend(steps(&self.route(edge.from)));
        }
        let is_used = |node| kept.iter().any(|(from, _)| *from == node);
        let is_continued = |node| self.branches(node).any(|to| kept.contains(&(node, to)));
        let mut pruned = self.clone();
        pruned.edges.retain(|edge| match edge.from {
            NodeId::Topic(_) => kept.contains(&(edge.from, edge.to)),
            from if self.is_branch(from) && !edge.carries_failures() && is_continued(from) => {
                kept.contains(&(from, edge.to))
            }
            NodeId::Relay | NodeId::Destination(_) => is_used(NodeId::SOURCE),
            from => is_used(from),
        });
        // A box's first input is the one on the route.
        pruned.edges.sort_by_key(|edge| (edge.to, !self.is_join(edge.to) && !kept.contains(&(edge.from, edge.to))));
        pruned
    }
}
