//! What would clear an obstacle.

use super::reason::{Explanation, Reason, Remedy};
use crate::command::{Command, Polls, Schedule};
use crate::ids::{BrokerId, Endpoint, MessageKind, Tick};
use crate::rules::broker_session::expiry_seen_at;
use crate::waits::{Blocker, Obstacle};
use crate::world::{Process, World};

/// When the controller will take a broker for dead of which it hears nothing any more.
pub(super) fn session_ends(world: &World, id: BrokerId) -> Option<Remedy> {
    let active = world.active_controller()?;
    let alive = active.image.brokers.get(&id).is_some_and(|known| !known.fenced);
    let session = active.sessions.get(&id).filter(|_| alive)?;
    let seen_at = expiry_seen_at(session.heard, active.active_since, world.broker_session_ms());
    Some(match world.schedule {
        Schedule::Automatic => until(world, seen_at),
        Schedule::ByHand => Remedy::Do(Command::Fence { broker: id }),
    })
}

/// An explanation with what stands in the way, and what would clear it.
pub(super) fn blocked(world: &World, reason: Reason, obstacle: Obstacle) -> Explanation {
    let remedy = remedy(world, &obstacle);
    Explanation { obstacle: Some(obstacle), ..Explanation::of(reason) }.or(remedy)
}

/// What clears an obstacle.
fn remedy(world: &World, obstacle: &Obstacle) -> Option<Remedy> {
    let by_itself = world.schedule == Schedule::Automatic;
    Some(match *obstacle {
        Obstacle::Blocked(Blocker::NotRunning(Endpoint::Broker(broker), Process::Down { .. }))
            if world.is_disk_full(broker) =>
        {
            Remedy::Do(Command::FreeDisk { broker })
        }
        Obstacle::Blocked(Blocker::NotRunning(Endpoint::Broker(broker), Process::Down { .. }))
            if !world.brokers.contains_key(&broker) =>
        {
            Remedy::Do(Command::AddBroker { broker: Some(broker), rack: None })
        }
        Obstacle::Blocked(Blocker::NotRunning(at, Process::Down { .. })) => Remedy::Do(Command::Start { at }),
        Obstacle::Blocked(Blocker::NotRunning(at, _)) => Remedy::Do(Command::Thaw { at }),
        Obstacle::Blocked(Blocker::LinkDown { link, is_cut: true }) => {
            Remedy::Do(Command::Heal { link, both_ways: false })
        }
        Obstacle::Blocked(Blocker::LinkDown { link, .. }) => Remedy::Do(Command::Release { link }),
        Obstacle::OnTheWay(message) if by_itself => {
            until(world, world.network.on_the_way.get(&message).map_or(world.tick, |travel| travel.due))
        }
        Obstacle::OnTheWay(message) => Remedy::Do(Command::Deliver { message }),
        Obstacle::Parked { until: tick, .. }
        | Obstacle::AwaitsAnswer { until: tick, .. }
        | Obstacle::Pauses { until: tick, .. }
        | Obstacle::Busy { until: tick, .. }
        | Obstacle::FormerStart { until: tick, .. } => until(world, tick),
        Obstacle::NotAsked { who, .. } if by_itself && !polls_by_hand(world, who) => until(world, world.tick),
        Obstacle::NotAsked { who, kind } => Remedy::Do(by_hand(who, kind)?),
        Obstacle::Electing if by_itself => until(world, election_over(world)?),
        // A quorum has no commands of its own: it elects and copies by itself alone.
        Obstacle::Electing | Obstacle::Committing => Remedy::Do(Command::Schedule(Schedule::Automatic)),
        Obstacle::Blocked(_) | Obstacle::NoController | Obstacle::AwaitsNews(_) => return None,
    })
}

/// What was due while somebody stood still happens at once.
pub(super) fn until(world: &World, tick: Tick) -> Remedy {
    Remedy::Until(tick.max(world.tick))
}

/// When the patience of the next controller ends, which has a round of the election behind it or before it.
fn election_over(world: &World) -> Option<Tick> {
    let voters = world.controllers.values().filter(|controller| controller.process == Process::Up);
    voters.filter_map(|controller| controller.voter.due()).filter(|due| *due > world.tick).min()
}

/// A consumer that polls only when it is told to.
fn polls_by_hand(world: &World, who: Endpoint) -> bool {
    match who {
        Endpoint::Consumer(id) => world.consumers.get(&id).is_some_and(|at| at.settings.polls == Polls::ByHand),
        _ => false,
    }
}

/// The command that lets somebody send a request of this kind.
fn by_hand(who: Endpoint, kind: MessageKind) -> Option<Command> {
    match (who, kind) {
        (Endpoint::Broker(broker), MessageKind::Fetch) => Some(Command::Fetch { broker }),
        (Endpoint::Broker(broker), MessageKind::BrokerRegistration) => Some(Command::Register { broker }),
        (Endpoint::Broker(broker), MessageKind::BrokerHeartbeat) => Some(Command::Heartbeat { broker }),
        (Endpoint::Broker(broker), MessageKind::FetchMetadata) => Some(Command::Learn { broker }),
        // What a leader has asked for once it asks for again by itself alone.
        (Endpoint::Broker(_), MessageKind::AlterPartition) => Some(Command::Schedule(Schedule::Automatic)),
        (Endpoint::Consumer(consumer), MessageKind::Fetch) => Some(Command::Poll { consumer }),
        _ => None,
    }
}
