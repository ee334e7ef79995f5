//! A transaction whose end keeps committed reads back.

use super::path::{asked, blocked, until};
use super::reason::{Explanation, Obstacle, Reason, Remedy};
use super::{mark, roles};
use crate::command::{Command, Schedule, TransactionStep};
use crate::ids::{ConsumerIndex, Endpoint, ProducerId, TransactionalId};
use crate::rules::last_stable_offset::Unstable;
use crate::state::CoordinatedTransaction;
use crate::transactions::{ProducerStep, TransactionState};
use crate::world::{Asking, Broker, Leading, Process, Producer, World};

/// Why nothing at or above the leader's last stable offset is for committed reads; none if nothing keeps them back.
pub(super) fn keeps_back(world: &World, leader: &Broker, leading: &Leading) -> Option<Explanation> {
    let (begins, unstable) = leader.first_unstable?;
    let producer = match unstable {
        Unstable::Unreplicated { marker } => return Some(mark::mark_below(world, leader, leading, marker.plus(1))),
        Unstable::Open(producer) => producer,
    };
    let Some((id, known)) = coordinated(world, producer) else {
        return Some(Explanation::of(Reason::TransactionNotEnded { begins, by: None }));
    };
    let reason = Reason::TransactionNotEnded { begins, by: Some(id) };
    let program = world.producers.values().find(|program| program.sequences.producer.id == producer);
    let home = known.awaits.and_then(|mark| Some((mark, world.showing(world.partition_of_transaction(id)?))));
    if let Some((mark, home)) = home
        && let Some((coordinator, leading)) = roles::leader(&home)
    {
        return Some(mark::mark_below(&home, coordinator, leading, mark).because(reason));
    }
    Some(if known.transaction.metadata().state == TransactionState::Ongoing {
        let ends = program
            .filter(|program| world.process(Endpoint::Producer(program.id)) == Process::Up)
            .and_then(|program| step(world, program));
        let explained = ends.unwrap_or_else(|| Explanation::of(Reason::ItHas));
        explained.because(reason).or(by_itself(world))
    } else {
        let asks = known.markers.values().find_map(Asking::asked);
        let explained = match asks {
            Some(request) => blocked(world, reason, asked(world, request)),
            None => Explanation::of(reason),
        };
        explained.or(by_itself(world))
    })
}

/// Why a consumer doesn't know yet where to begin: its group's offset may still change with a transaction.
pub(super) fn keeps_offset(world: &World, consumer: ConsumerIndex) -> Explanation {
    let at_home = world.group_partition(consumer).map(|home| world.showing(home));
    let kept = at_home.as_ref().and_then(|home| {
        let (leader, leading) = roles::leader(home)?;
        keeps_back(home, leader, leading)
    });
    kept.unwrap_or_else(|| Explanation::of(Reason::ItHas)).because(Reason::OffsetUnstable(consumer))
}

/// The transactional id that a producer id belongs to, while its coordinator still has to end a transaction here.
fn coordinated(world: &World, producer: ProducerId) -> Option<(TransactionalId, &CoordinatedTransaction)> {
    let here = world.shown();
    let known = world.brokers.values().flat_map(|broker| &broker.transactions);
    let mut ends = known.filter(|(_, known)| {
        let metadata = known.transaction.metadata();
        metadata.producer.id == producer && metadata.partitions.contains(&here)
    });
    ends.next().map(|(id, known)| (*id, known.as_ref()))
}

/// What its own program can do about its transaction, or is doing.
fn step(world: &World, program: &Producer) -> Option<Explanation> {
    let at = program.transacting.as_deref()?;
    let ends = |step| {
        let command = Command::Transaction { producer: program.id, step };
        Explanation::of(Reason::ItHas).or(Some(Remedy::Do(command)))
    };
    match at.step() {
        ProducerStep::InTransaction => Some(ends(TransactionStep::Commit)),
        ProducerStep::AbortableError(_) => Some(ends(TransactionStep::Abort)),
        ProducerStep::Committing | ProducerStep::Aborting => match at.asking {
            Asking::Asked(request) => Some(blocked(world, Reason::ItHas, asked(world, request))),
            Asking::BackOff { until } => {
                let pauses = Obstacle::Pauses { who: Endpoint::Producer(program.id), until };
                Some(blocked(world, Reason::ItHas, pauses))
            }
            Asking::Idle | Asking::AwaitsMetadata => None,
        },
        _ => None,
    }
}

/// A coordinator aborts what takes too long, and goes on with what is decided.
fn by_itself(world: &World) -> Option<Remedy> {
    match world.schedule {
        Schedule::Automatic => {
            let dues = world.brokers.keys().filter_map(|id| world.transaction_due(*id));
            dues.map(|(tick, _)| tick).min().map(|tick| until(world, tick))
        }
        Schedule::ByHand => Some(Remedy::Do(Command::Schedule(Schedule::Automatic))),
    }
}
