//! Whether the controllers can change the metadata.

use super::{Blocker, Wait, fault_between, not_running};
use crate::ids::{BrokerId, ControllerId};
use crate::rules::quorum_election::majority;
use crate::world::World;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Elections {
    Work,
    NoMajority,
    /// The script started no controller.
    NotModelled,
}

/// How many controllers the best-connected one can reach, including itself.
fn connected_voters(world: &World) -> Option<usize> {
    let ids = || world.controllers.keys().copied();
    ids().map(|own| ids().filter(|other| fault_between(world, own, *other).is_none()).count()).max()
}

pub fn no_majority(world: &World) -> Option<Wait> {
    let voters = world.controllers.len();
    let running = world.controllers.keys().filter(|id| not_running(world, **id).is_none()).count();
    (connected_voters(world)? < majority(voters)).then_some(Wait::NoMajority { running, voters })
}

/// Whether the quorum has lost voters, and can't lose another.
pub fn has_bare_majority(world: &World) -> bool {
    let voters = world.controllers.len();
    connected_voters(world).is_some_and(|connected| connected < voters && connected == majority(voters))
}

/// What keeps a controller from a majority, for each voter that it lacks. By default, it is the first that runs.
pub(crate) fn missing_voters(world: &World, from: Option<ControllerId>) -> Vec<Blocker> {
    let ids = || world.controllers.keys().copied();
    let from = from.or_else(|| ids().find(|id| not_running(world, *id).is_none()));
    let missing: Vec<_> = ids().filter_map(|id| fault_between(world, from.unwrap_or(id), id)).collect();
    let voters = world.controllers.len();
    if voters - missing.len() < majority(voters) { missing } else { Vec::new() }
}

pub fn elections(world: &World) -> Elections {
    match no_majority(world) {
        _ if world.controllers.is_empty() => Elections::NotModelled,
        Some(_) => Elections::NoMajority,
        None => Elections::Work,
    }
}

/// Whether a broker's requests get to an active controller and back.
pub fn reaches_controller(world: &World, broker: BrokerId) -> bool {
    let active = world.active_controller().filter(|_| elections(world) == Elections::Work);
    active.is_some_and(|active| fault_between(world, broker, active.id).is_none())
}
