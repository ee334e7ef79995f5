//! A transaction whose end keeps committed reads back.

use super::reason::{Explanation, Reason, Remedy};
use super::remedy::{blocked, until};
use super::{mark, roles};
use crate::command::{Command, Schedule, TransactionStep};
use crate::ids::{ConsumerIndex, Endpoint, ProducerId, TransactionalId};
use crate::rules::last_stable_offset::Unstable;
use crate::state::CoordinatedTransaction;
use crate::transactions::{ProducerStep, TransactionState};
use crate::waits::Obstacle;
use crate::waits::obstacle::asked;
use crate::world::{Asking, BrokerView, Leading, PartitionView, Process, Producer, World};

/// Why nothing at or above the leader's last stable offset is for committed reads; none if nothing keeps them back.
pub(super) fn keeps_back(view: PartitionView<'_>, leader: BrokerView<'_>, leading: &Leading) -> Option<Explanation> {
    let (begins, unstable) = leader.first_unstable?;
    let producer = match unstable {
        Unstable::Unreplicated { marker } => return Some(mark::mark_below(view, leader, leading, marker.plus(1))),
        Unstable::Open(producer) => producer,
    };
    let Some((id, known)) = coordinated(view, producer) else {
        return Some(Explanation::of(Reason::TransactionNotEnded { begins, by: None }));
    };
    let reason = Reason::TransactionNotEnded { begins, by: Some(id) };
    let program = view.producers().find(|program| program.sequences().producer.id == producer);
    let home =
        known.awaits.and_then(|mark| Some((mark, view.world.partition(view.world.partition_of_transaction(id)?))));
    if let Some((mark, home)) = home
        && let Some((coordinator, leading)) = roles::leader(home)
    {
        return Some(mark::mark_below(home, coordinator, leading, mark).because(reason));
    }
    Some(if known.transaction.metadata().state == TransactionState::Ongoing {
        let ends = program
            .filter(|program| view.world.process(Endpoint::Producer(program.id)) == Process::Up)
            .and_then(|program| step(view, program.node));
        let explained = ends.unwrap_or_else(|| Explanation::of(Reason::ItHas));
        explained.because(reason).or(by_itself(view.world))
    } else {
        let asks = known.markers.values().find_map(Asking::asked);
        let explained = match asks {
            Some(request) => blocked(view.world, reason, asked(view, request)),
            None => Explanation::of(reason),
        };
        explained.or(by_itself(view.world))
    })
}

/// Why a consumer doesn't know yet where to begin: its group's offset may still change with a transaction.
pub(super) fn keeps_offset(world: &World, consumer: ConsumerIndex) -> Explanation {
    let at_home = world.group_partition(consumer).map(|home| world.partition(home));
    let kept = at_home.and_then(|home| {
        let (leader, leading) = roles::leader(home)?;
        keeps_back(home, leader, leading)
    });
    kept.unwrap_or_else(|| Explanation::of(Reason::ItHas)).because(Reason::OffsetUnstable(consumer))
}

/// The transactional id that a producer id belongs to, while its coordinator still has to end a transaction here.
fn coordinated(view: PartitionView<'_>, producer: ProducerId) -> Option<(TransactionalId, &CoordinatedTransaction)> {
    let here = view.id;
    let known = view.world.brokers.values().flat_map(|broker| &broker.transactions);
    let mut ends = known.filter(|(_, known)| {
        let metadata = known.transaction.metadata();
        metadata.producer.id == producer && metadata.partitions.contains(&here)
    });
    ends.next().map(|(id, known)| (*id, known.as_ref()))
}

/// What its own program can do about its transaction, or is doing.
fn step(view: PartitionView<'_>, program: &Producer) -> Option<Explanation> {
    let at = program.transacting.as_deref()?;
    let ends = |step| {
        let command = Command::Transaction { producer: program.id, step };
        Explanation::of(Reason::ItHas).or(Some(Remedy::Do(command)))
    };
    match at.step() {
        ProducerStep::InTransaction => Some(ends(TransactionStep::Commit)),
        ProducerStep::AbortableError(_) => Some(ends(TransactionStep::Abort)),
        ProducerStep::Committing | ProducerStep::Aborting => match at.asking {
            Asking::Asked(request) => Some(blocked(view.world, Reason::ItHas, asked(view, request))),
            Asking::BackOff { until } => {
                let pauses = Obstacle::Pauses { who: Endpoint::Producer(program.id), until };
                Some(blocked(view.world, Reason::ItHas, pauses))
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
