//! Dead letters that another group takes on to the destination. They do arrive, but after later records.

use super::fault::{Fault, fail_service};
use super::plan::{Plan, Task};
use super::trial::{Harm, Trial};
use crate::design::attack::Failure;
use crate::topology::miniature::{Miniature, Record};
use crate::topology::route::next_on;
use crate::topology::{Context, NodeId, Topology};

/// The first of a key's two records becomes a dead letter, and is only read after the second has arrived.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Redrive {
    /// Through the dead-letter topic.
    pub route: Vec<NodeId>,
    worker: usize,
    /// The dead letters' first reader.
    pub reader: usize,
    /// The index of the key that both records share.
    pub by: usize,
    /// Otherwise, the worker's service fails it.
    pub is_bad: bool,
}

impl Topology {
    /// The routes on which this worker's dead letters get to the end of its own route.
    pub(super) fn redrives(&self, route: &[NodeId], worker: NodeId) -> Vec<Vec<NodeId>> {
        let Some((index, end)) = route.iter().position(|node| *node == worker).zip(route.last()) else {
            return Vec::new();
        };
        let mut all = self.routes(*end).unwrap_or_default();
        all.retain(|other| other.starts_with(&route[..=index]) && self.gives_up_at(other) == Some(worker));
        all
    }

    /// Whether this worker's service fails for longer than the worker keeps trying.
    pub(super) fn gives_up_on_good_records(&self, worker: NodeId, context: &Context) -> bool {
        self.failure_modes(worker, context).iter().any(|mode| mode.duration_ms.is_some() && mode.is_given_up)
    }
}

impl Plan<'_> {
    /// `None` if no record leaves this route as a dead letter and comes back.
    pub(super) fn redriven_late(&self, route: &[NodeId], by: usize) -> Option<Vec<Task>> {
        let (system, topology) = (self.system, &self.system.topology);
        let first = route.iter().copied().find(|node| node.worker().is_some());
        route.iter().find_map(|&node| {
            let is_bad = Some(node) == first && topology.along(&[route]).meets_bad_records(node, &system.context);
            if !is_bad && !topology.gives_up_on_good_records(node, &system.context) {
                return None;
            }
            let detour = topology.redrives(route, node).into_iter().next()?;
            let (topic, end) = (next_on(&detour, node)?, *route.last()?);
            let reader = next_on(&detour, topic)?;
            let [letters, group] = [topic, reader].map(|node| system.name(node));
            let says =
                format!("While a record waits in {letters} for the {group} group, later ones with its key go ahead.");
            let found = system.broken(Failure::Reordered, (topic, None), says);
            let fault = Redrive { route: detour, worker: node.worker()?, reader: reader.worker()?, by, is_bad };
            let trial = Task::trial(route, Fault::Redrive(fault), &[Harm::Reordered], Some(found.clone()));
            Some(vec![trial, found.pinned(end, "a record is overtaken").into()])
        })
    }
}

impl Redrive {
    pub(super) fn inject(&self, trial: &Trial, run: &mut Miniature) -> Option<()> {
        if self.is_bad {
            run.send_along(&trial.route, &Record { is_bad: true, ..Record::default() });
            run.wait(300);
            trial.send(run);
            run.wait(2 * Miniature::JOIN_MS);
        } else {
            fail_service(trial, run, self.worker)?;
        }
        run.mark(format!(
            "Now the {} group reads the dead letter.",
            run.topology.identifier(NodeId::Worker(self.reader))
        ));
        run.start_group(self.reader);
        run.wait(Miniature::JOIN_MS);
        Some(())
    }
}
