//! A partition without a leader, and a broker that counts as dead.

use super::reason::{Explanation, Reason, Remedy};
use super::remedy::{blocked, session_ends};
use crate::command::{Command, ElectionType};
use crate::ids::{BrokerId, Endpoint, LeaderEpoch, MessageKind, Offset};
use crate::rules::election::Registration;
use crate::waits::Obstacle;
use crate::waits::obstacle::{hears_metadata, latest, no_controller, registers, stopped, takes_part, to_controller};
use crate::world::{BrokerView, Leading, PartitionView, Process, World};

/// The partition as who knows most of it has it written down.
fn registered(view: PartitionView<'_>) -> Option<&Registration> {
    let alone = || view.brokers().next().map(|broker| &broker.known.partition);
    latest(view).map(|controller| &controller.known.partition).or_else(alone)
}

/// The broker that leads the partition as the metadata has it, and knows that it does.
pub(super) fn leader(view: PartitionView<'_>) -> Option<(BrokerView<'_>, &Leading)> {
    let partition = registered(view)?;
    let (broker, leading) = view.leading(partition.leader?)?;
    let works = broker.node.process == Process::Up && leading.epoch == partition.leader_epoch;
    works.then_some((broker, leading))
}

/// The epoch that has begun since this one, if one has.
pub(super) fn since(view: PartitionView<'_>, epoch: LeaderEpoch) -> Option<LeaderEpoch> {
    registered(view).map(|partition| partition.leader_epoch).filter(|now| *now > epoch)
}

pub(super) fn no_leader(view: PartitionView<'_>) -> Explanation {
    let Some(partition) = registered(view) else { return Explanation::of(Reason::Unknown) };
    match partition.leader {
        Some(_) if leader(view).is_some() => Explanation::of(Reason::ItHas),
        Some(id) => not_leading(view, partition, id),
        None => nobody_fit(view, partition),
    }
}

/// The metadata names a leader that does not lead.
fn not_leading(view: PartitionView<'_>, partition: &Registration, id: BrokerId) -> Explanation {
    let Some(obstacle) = stopped(view.world, id.into()) else {
        return blocked(view.world, Reason::LeaderHasNotHeard(id), takes_part(view, id));
    };
    // It will be taken for dead, and another one that is fit leads.
    let another = partition.isr.iter().any(|other| *other != id && is_active(view, *other));
    blocked(view.world, Reason::LeaderNotThere(id), obstacle).or(session_ends(view.world, id).filter(|_| another))
}

/// Whether the controller takes it for alive, and it is.
fn is_active(view: PartitionView<'_>, id: BrokerId) -> bool {
    let registered = latest(view).and_then(|controller| controller.node.image.brokers.get(&id));
    registered.is_some_and(|known| known.is_active()) && stopped(view.world, id.into()).is_none()
}

/// The partition is offline: who has all that is committed is not alive.
fn nobody_fit(view: PartitionView<'_>, partition: &Registration) -> Explanation {
    if let Some(obstacle) = no_controller(view.world) {
        let would_do = partition.isr.iter().chain(&partition.elr).copied().collect();
        return blocked(view.world, Reason::NobodyFit { would_do }, obstacle);
    }
    // Who died without writing all down leaves the ELR when it comes back (KIP-966).
    let died = |id: BrokerId| view.broker(id).is_some_and(has_died);
    let unclean = view.active_controller().is_some_and(|active| active.known.topic.unclean_elections);
    let fit: Vec<BrokerId> = match partition.isr.as_slice() {
        _ if unclean => partition.replicas.clone(),
        [] => partition.elr.iter().copied().filter(|id| !died(*id)).collect(),
        isr => isr.to_vec(),
    };
    let (reason, next) = match in_list_order(partition, &fit) {
        Some(next) => (Reason::NobodyFit { would_do: fit }, next),
        None => {
            let mut must_return = partition.elr.clone();
            must_return.extend(partition.last_known_elr.iter().filter(|id| !partition.elr.contains(id)));
            let absent: Vec<BrokerId> = must_return.iter().copied().filter(|id| !is_active(view, *id)).collect();
            let Some(next) = in_list_order(partition, &absent) else {
                return Explanation::of(Reason::NobodyCertain { must_return }).or(any_alive(view.world, partition));
            };
            (Reason::NobodyCertain { must_return }, next)
        }
    };
    fenced(view, next).because(reason).or(any_alive(view.world, partition))
}

/// It ended without writing all down, and the controller has not heard yet that it is back.
fn has_died(broker: BrokerView<'_>) -> bool {
    match broker.node.process {
        Process::Down { clean } => !clean,
        Process::Up | Process::Frozen => broker.node.duties.epoch.is_none() && !broker.node.duties.clean_start,
    }
}

fn in_list_order(partition: &Registration, wanted: &[BrokerId]) -> Option<BrokerId> {
    partition.replicas.iter().copied().find(|id| wanted.contains(id))
}

/// An unclean election, if there is somebody to elect: what it lacks is lost.
fn any_alive(world: &World, partition: &Registration) -> Option<Remedy> {
    let active = world.active_controller()?;
    let alive = |id: &BrokerId| active.image.brokers.get(id).is_some_and(|known| known.is_active());
    partition.replicas.iter().any(alive).then_some(Remedy::Do(Command::Elect(ElectionType::Unclean)))
}

pub(super) fn fenced(view: PartitionView<'_>, id: BrokerId) -> Explanation {
    if view.world.controllers.is_empty() && view.world.brokers.contains_key(&id) {
        return Explanation::of(Reason::ItHas);
    }
    let known = latest(view).and_then(|controller| controller.node.image.brokers.get(&id));
    let (Some(known), Some(broker)) = (known, view.world.brokers.get(&id)) else {
        return Explanation::of(Reason::Unknown);
    };
    if !known.fenced {
        return if known.shutting_down { stops(view, id) } else { Explanation::of(Reason::ItHas) };
    }
    if let Some(obstacle) = stopped(view.world, id.into()).or_else(|| no_controller(view.world)) {
        return blocked(view.world, no_heartbeat(view, id), obstacle);
    }
    if broker.duties.stopping {
        return stops(view, id);
    }
    let Some(epoch) = broker.duties.epoch else {
        return blocked(view.world, Reason::NotRegistered(id), registers(view, id));
    };
    let end = broker.image.end;
    if end.0 <= epoch {
        let reason = Reason::NotCaughtUp { broker: id, end, registered_at: Offset(epoch) };
        return blocked(view.world, reason, hears_metadata(view, id));
    }
    let obstacle = to_controller(view, id, MessageKind::BrokerHeartbeat);
    blocked(view.world, Reason::HeartbeatDue(id), obstacle)
}

fn no_heartbeat(view: PartitionView<'_>, broker: BrokerId) -> Reason {
    let sessions = latest(view).map(|controller| &controller.node.sessions);
    let heard = sessions.and_then(|sessions| sessions.get(&broker)).map(|session| session.heard);
    Reason::NoHeartbeat { broker, heard }
}

/// It has asked for leave to stop. It is taken for alive again once it has stopped and started.
fn stops(view: PartitionView<'_>, id: BrokerId) -> Explanation {
    let obstacle = stopped(view.world, Endpoint::Broker(id)).or_else(|| waits_for_others(view, id));
    blocked(view.world, Reason::ShuttingDown(id), obstacle.unwrap_or_else(|| is_heard(view, id)))
}

/// What keeps the controller from hearing of a broker as it is now.
fn is_heard(view: PartitionView<'_>, id: BrokerId) -> Obstacle {
    match view.world.brokers.get(&id).and_then(|broker| broker.duties.epoch) {
        Some(_) => to_controller(view, id, MessageKind::BrokerHeartbeat),
        None => stopped(view.world, Endpoint::Broker(id)).unwrap_or_else(|| registers(view, id)),
    }
}

/// It may stop once every other active broker has said that it knows of it.
fn waits_for_others(view: PartitionView<'_>, id: BrokerId) -> Option<Obstacle> {
    let active = view.world.active_controller()?;
    let end = active.sessions.get(&id)?.may_stop_at?;
    let knows = |other: &BrokerId| active.sessions.get(other).is_none_or(|session| session.metadata_end >= end);
    let mut others = active.image.brokers.iter().filter(|(_, known)| known.is_active()).map(|(other, _)| other);
    let other = *others.find(|other| !knows(other))?;
    let has_replayed = view.world.brokers.get(&other).is_some_and(|broker| broker.image.end >= end);
    let registered = view.world.brokers.get(&id).is_some_and(|broker| broker.duties.epoch.is_some());
    registered.then(|| if has_replayed { is_heard(view, other) } else { takes_part(view, other) })
}
