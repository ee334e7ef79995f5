//! What brokers and partitions are waiting for that will come by itself, because no blocker is in its way.

use super::fault_between;
use crate::ids::{BrokerId, PartitionId};
use crate::world::{Broker, Process, World};

/// Whether a broker will stay in the cluster: it is running, and can send its heartbeats.
fn is_live(world: &World, id: BrokerId) -> bool {
    let controller = world.active_controller();
    world.process(id.into()) == Process::Up && controller.is_none_or(|it| fault_between(world, id, it.id).is_none())
}

pub fn of_broker(world: &World, broker: &Broker) -> Option<&'static str> {
    let controller = world.active_controller()?;
    let registered = controller.image.brokers.get(&broker.id).filter(|it| !it.fenced);
    if !is_live(world, broker.id) {
        registered.map(|_| "is silent, but hasn't been fenced")
    } else if broker.duties.stopping {
        Some("is still stopping")
    } else if registered.is_none_or(|it| it.start != broker.duties.start) {
        Some("hasn't rejoined the cluster")
    } else {
        (broker.image.end < controller.log_end()).then_some("doesn't have the latest metadata")
    }
}

pub fn of_partition(world: &World, id: PartitionId) -> Option<String> {
    let registration = world.registration(id)?;
    let has_controller = world.active_controller().is_some();
    let Some(leader) = registration.leader.filter(|it| is_live(world, *it) && world.leads(*it, id).is_some()) else {
        // The controller elects a leader as soon as it can, so an offline partition stays offline.
        return registration.leader.filter(|_| has_controller).map(|_| "has no running leader".into());
    };
    let leader_log = world.partition(id).broker(leader)?;
    let has_everything = leader_log.high_watermark == leader_log.log.log_end();
    for &replica in registration.replicas.iter().filter(|_| has_controller) {
        let can_follow = is_live(world, replica) && fault_between(world, replica, leader).is_none();
        match (can_follow, registration.isr.contains(&replica)) {
            (true, false) => return Some(format!("is waiting for broker {replica} to join its ISR")),
            // A follower that has everything stays in sync without fetching (`ReplicaState.isCaughtUp`).
            (false, true) if is_live(world, replica) && has_everything => {}
            (false, true) => return Some(format!("is waiting for broker {replica} to leave its ISR")),
            _ => {}
        }
    }
    // Below its minimum ISR, a partition commits nothing more.
    (!has_everything && registration.isr.len() >= leader_log.known.min_in_sync())
        .then(|| "has records above its high watermark".into())
}
