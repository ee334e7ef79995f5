//! The promises about a key: its order, its last value and its deletion, over every route to their destinations.

use super::Finding;
use super::fault::Fault;
use super::join::JoinFault;
use super::order::Reach;
use super::plan::{Plan, Task};
use super::trial::Harm;
use crate::design::attack::{self as hop, Failure};
use crate::design::{Check, KeyScope};
use crate::topology::operation::Operation;
use crate::topology::setting::key_setting;
use crate::topology::stream::Tombstones;
use crate::topology::{NodeId, Setting, System};

impl Plan<'_> {
    /// For a system of one's own. `None` if there are too many routes.
    pub(super) fn keyed(&self, check: &Check, scope: &KeyScope) -> Option<Vec<Task>> {
        let (System { topology, context, .. }, by) = (self.system, KeyScope::from(scope.key.as_str()));
        let mut candidates = topology.ends();
        let is_read = |end: &NodeId| end.topic().is_none();
        // Order is about what is read, as soon as anything with this key is.
        if matches!(check, Check::Ordered { .. })
            && topology.ends_in(scope, candidates.clone(), context).iter().any(is_read)
        {
            candidates.retain(is_read);
        }
        let ends = topology.ends_in(scope, candidates, context);
        let mut routes = ends.iter().map(|end| self.good_routes(*end)).collect::<Option<Vec<_>>>()?.concat();
        routes.retain(|route| route.iter().any(|node| node.topic().is_some()));
        let mut tasks = Vec::from_iter(routes.iter().filter_map(|route| self.blockage(route)));
        let open = Vec::from_iter(routes.iter().filter(|route| self.blockage(route).is_none()).cloned());
        match *check {
            Check::Rebuild { hours, .. } => {
                let to_last_topic =
                    |route: &Vec<NodeId>| Some(route[..=route.iter().rposition(|it| it.topic().is_some())?].to_vec());
                let written = Vec::from_iter(routes.iter().filter_map(to_last_topic));
                // A topic that only feeds processors may expire, as long as it passes everything on.
                let is_kept = |topic: usize| {
                    topology.topics[topic].cleanup.compacts()
                        || written.iter().any(|it| it.ends_with(&[NodeId::Topic(topic)]))
                };
                tasks.extend(self.hops_along(&routes, &Check::Rebuild { by, hours }, &is_kept));
                tasks.extend(self.no_value_skipped(routes.clone()));
            }
            Check::Deletes { hours, .. } => {
                tasks.extend(routes.iter().filter_map(|route| self.lost_tombstones(route)));
                tasks.extend(self.hops_along(&routes, &Check::Deletes { by, hours }, &|_| true));
                tasks.extend(routes.iter().filter_map(|route| self.unnamed_tombstones(route[0], &scope.key)));
                tasks.extend(self.no_value_skipped(routes.clone()));
            }
            _ => tasks.extend(self.order(&open, &scope.key, Reach::Destination)),
        }
        if !matches!(check, Check::Ordered { .. }) {
            tasks.extend(self.durable_along(&routes));
            tasks.extend(self.order(&open, &scope.key, Reach::LastValue));
        }
        if scope.destination.is_none() && !tasks.is_empty() && ends.len() < topology.ends().len() {
            let names = Vec::from_iter(ends.iter().map(|end| self.system.name(*end))).join(", ");
            tasks.push(Finding::new(hop::Finding::kept(format!("This only covers the routes to {names}."))).into());
        }
        Some(tasks)
    }

    /// Whether each key's newest record gets to the end of these routes. An older one may be replaced on the way.
    pub(super) fn no_value_skipped(&self, mut routes: Vec<Vec<NodeId>>) -> Vec<Task> {
        routes.sort();
        routes.dedup();
        let mut tasks = self.set_aside_unplayable(&mut routes);
        let passed = self.passed(&routes);
        for &count in passed.iter().filter(|node| self.system.topology.is_aggregate(**node)) {
            tasks.extend(self.one_total_per_key(count, &self.routes_through(count, &routes), &routes));
        }
        tasks.extend(self.trials_along(&routes, &[Harm::Missing]));
        tasks.retain(
            |task| !matches!(task, Task::Trial(it) if matches!(it.trial.fault, Fault::Join(_, JoinFault::Overwritten))),
        );
        tasks.extend(passed.iter().filter_map(|node| self.table(*node)).flatten());
        tasks
    }

    /// Whether a box on this route stops a tombstone. A brief only knows of one that changes the key.
    pub(super) fn lost_tombstones(&self, route: &[NodeId]) -> Option<Task> {
        let (system, topology) = (self.system, &self.system.topology);
        let node = match topology.shape_along(route, &system.context).tombstones {
            Tombstones::DroppedBy(node) => node,
            Tombstones::UpTo(node) if system.context.is_open() => {
                let name = system.name(node);
                let says = format!("A tombstone has no value, and the design doesn't say whether {name} passes it on.");
                return Some(Finding::unknown(&says).into());
            }
            _ => return None,
        };
        let (setting, what) = match topology.operation(node)? {
            Operation::Count if !system.context.is_open() && !topology.repartitions(node) => return None,
            Operation::FanOut => (None, "can't work out which results to delete"),
            Operation::Lookup => (None, "skips it instead of looking up its row"),
            Operation::Count | Operation::Sum => (None, "keeps its key's total, and sends no delete"),
            _ => (Some(Setting::Rekey), "can't work out its new key"),
        };
        let says = format!("A tombstone has no value, so {} {what}.", system.name(node));
        Some(system.broken(Failure::WrongKey, (node, setting), says).pinned(node, "a delete gets no further").into())
    }

    fn unnamed_tombstones(&self, source: NodeId, key: &str) -> Option<Task> {
        let (system, (node, setting)) = (self.system, key_setting(source));
        let says =
            format!("A tombstone only has its key, and {} doesn't send with the {key} key.", system.name(source));
        let found =
            system.broken(Failure::WrongKey, (node, Some(setting)), says).pinned(source, "a delete can't be sent");
        (system.topology.producer_of(source).key.as_deref() != Some(key)).then(|| found.into())
    }
}
