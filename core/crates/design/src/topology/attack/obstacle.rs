//! Routes that no record can pass, and routes that a design says too little about.

use super::Finding;
use super::plan::{Plan, Task};
use crate::topology::{NodeId, System};

impl Plan<'_> {
    /// A route that stops its records keeps no promise, not even one that nothing could break there.
    pub(super) fn blockage(&self, route: &[NodeId]) -> Option<Task> {
        let System { topology, context, .. } = self.system;
        let says = (1..route.len()).find_map(|end| {
            let (node, name) = (route[end], self.system.name(route[end]));
            if topology.is_aggregate(node) && topology.shape_along(route.get(..end + 2)?, context).key.is_none() {
                return Some(format!("Records without a key don't get past {name}, so this can't be judged."));
            }
            let why = self.first_mismatch(route, node)?.verdict.says;
            Some(format!("This can't be judged until the records get past {name}. {why}"))
        })?;
        Some(Finding::unknown(&says).into())
    }

    /// Takes out the routes that no trial can judge, and returns the reasons.
    pub(super) fn set_aside_unplayable(&self, routes: &mut Vec<Vec<NodeId>>) -> Vec<Task> {
        let mut doubts = Vec::new();
        routes.retain(|route| {
            let doubt = (1..route.len()).find_map(|end| self.doubt(&route[..=end]));
            doubts.extend(doubt.as_ref().map(|says| Finding::unknown(says).into()));
            doubt.is_none()
        });
        doubts
    }

    /// About the last box of this part of a route.
    fn doubt(&self, route: &[NodeId]) -> Option<String> {
        let (System { topology, context, .. }, &[.., input, node]) = (self.system, route) else { return None };
        let (name, new_key) = (self.system.name(node), topology.worker(node)?.producer.key.as_ref());
        if !topology.is_join(node) {
            let key = new_key.filter(|key| !topology.shape_along(route, context).has_field(key))?;
            return Some(format!(
                "A total only has the key that it was counted by, so the lab can't tell where {name} finds its {key}. \
                 Count by {key}, or look it up in a table first."
            ));
        }
        let other = topology.inputs(node).find(|it| *it != input)?;
        if topology.is_lookup(node) && topology.sources_of(other).contains(&route[0]) {
            return Some(format!(
                "The records and the table of {name} both come from {}. A record that comes before its row is \
                 dropped, and the lab can't tell which comes first.",
                self.system.name(route[0])
            ));
        }
        let branch = topology.routes(other)?.iter().find_map(|it| topology.branch_between(route, it))?;
        Some(format!(
            "Both inputs of {name} come from {}, which sends each record only one way. The lab can't tell whether a \
             record has a partner.",
            self.system.name(branch)
        ))
    }
}
