//! What still works, but wouldn't after one more failure.

use std::collections::{BTreeMap, BTreeSet};

use super::{fault_between, has_bare_majority, running_leader};
use crate::ids::{BrokerId, PartitionId};
use crate::queries::metadata;
use crate::state::Known;
use crate::world::World;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Risk {
    /// These partitions have lost replicas, and only have as many in sync as they need.
    NoSpareCopy { partitions: Vec<PartitionId>, in_sync: usize },
    /// The quorum has lost voters, and only has a bare majority.
    NoSpareController,
    /// This leader carries on, but can't reach the active controller.
    IsolatedLeader(BrokerId),
}

/// How many in-sync replicas can fail before writes stop. `None` if it has all that it should, or already too few.
pub fn spare_copies(known: &Known, can_follow: impl Fn(BrokerId) -> bool) -> Option<usize> {
    let partition = Some(&known.partition).filter(|partition| partition.leader.is_some())?;
    let in_sync = partition.isr.iter().filter(|id| can_follow(**id)).count();
    let is_degraded = in_sync + partition.adding.len() < partition.replicas.len();
    in_sync.checked_sub(known.min_in_sync().max(1)).filter(|_| is_degraded)
}

/// The worst comes first.
#[must_use]
pub fn risks(world: &World) -> Vec<Risk> {
    let mut at_minimum = BTreeMap::<usize, Vec<PartitionId>>::new();
    let mut isolated = BTreeSet::new();
    for view in world.partitions_of_users().into_iter().map(|id| world.partition(id)) {
        let Some(leader) = running_leader(view) else { continue };
        if world.active_controller().is_some_and(|active| fault_between(world, leader, active.id).is_some()) {
            isolated.insert(leader);
        }
        if let Some(known) = metadata(view)
            && spare_copies(known, |id| fault_between(world, id, leader).is_none()) == Some(0)
        {
            at_minimum.entry(known.min_in_sync().max(1)).or_default().push(view.id);
        }
    }
    let mut risks: Vec<_> =
        at_minimum.into_iter().map(|(in_sync, partitions)| Risk::NoSpareCopy { partitions, in_sync }).collect();
    risks.extend(isolated.into_iter().map(Risk::IsolatedLeader));
    if has_bare_majority(world) {
        risks.push(Risk::NoSpareController);
    }
    risks
}
