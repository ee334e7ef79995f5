//! A replica that is not in the ISR.

use super::reason::{Explanation, Reason, Remedy};
use super::remedy::blocked;
use super::roles;
use crate::command::Command;
use crate::ids::{BrokerId, MessageKind, Offset};
use crate::rules::isr::{BrokerFacts, Join, may_join};
use crate::rules::replica::Follower;
use crate::waits::obstacle::{fetches, hears_metadata, no_controller, to_controller};
use crate::world::{BrokerView, Leading, PartitionView};

pub(super) fn not_in_sync(view: PartitionView<'_>, id: BrokerId) -> Explanation {
    let Some((leader, leading)) = roles::leader(view) else { return roles::no_leader(view) };
    let Some(known) = leading.followers.get(&id).filter(|_| !leading.isr.committed.contains(id)) else {
        let is_member = leading.isr.committed.contains(id);
        return if is_member { Explanation::of(Reason::ItHas) } else { no_replica(view, leader, id) };
    };
    if let Some(proposed) = leading.isr.in_flight {
        let ours = proposed.contains(id);
        let reason = if ours { Reason::Proposed(id) } else { Reason::OtherChangeProposed };
        let asks = || to_controller(view, leader.id, MessageKind::AlterPartition);
        return blocked(view.world, reason, no_controller(view.world).unwrap_or_else(asks));
    }
    let facts = view.partition_at(leader, leading).brokers.get(&id).copied().unwrap_or_default();
    // It fetches as a start of the broker that the leader has not heard of.
    let has_registered = known.broker_epoch.is_some_and(|epoch| epoch > facts.epoch);
    if facts.fenced || facts.shutting_down || has_registered {
        return not_active(view, leader, id);
    }
    joins(view, (leader, leading), id, known, facts)
}

/// The leader knows of no such replica: there is none, or none yet in the metadata that it has replayed.
fn no_replica(view: PartitionView<'_>, leader: BrokerView<'_>, id: BrokerId) -> Explanation {
    if !view.world.brokers.contains_key(&id) {
        return Explanation::of(Reason::Unknown);
    }
    let Some(controller) = view.active_controller() else { return Explanation::of(Reason::NoReplica(id)) };
    let mut replicas = controller.known.partition.replicas.clone();
    if replicas.contains(&id) {
        let reason = Reason::LeaderHasNotSeen { leader: leader.id, broker: id };
        return blocked(view.world, reason, hears_metadata(view, leader.id));
    }
    if !controller.image.brokers.contains_key(&id) {
        return blocked(view.world, Reason::NoReplica(id), crate::waits::obstacle::takes_part(view, id));
    }
    replicas.retain(|replica| controller.image.brokers.contains_key(replica));
    replicas.push(id);
    Explanation::of(Reason::NoReplica(id)).or(Some(Remedy::Do(Command::Reassign { replicas })))
}

/// Fenced or stopping in the leader's eyes, and perhaps nowhere else any more.
fn not_active(view: PartitionView<'_>, leader: BrokerView<'_>, id: BrokerId) -> Explanation {
    let told = roles::fenced(view, id);
    match told.reason {
        Reason::ItHas => {
            let reason = Reason::LeaderHasNotSeen { leader: leader.id, broker: id };
            blocked(view.world, reason, hears_metadata(view, leader.id))
        }
        Reason::ShuttingDown(_) => told,
        _ => told.because(Reason::IsFenced(id)),
    }
}

/// It may join: what it lacks, its fetches bring.
fn joins(
    view: PartitionView<'_>,
    (leader, leading): (BrokerView<'_>, &Leading),
    id: BrokerId,
    known: &Follower,
    facts: BrokerFacts,
) -> Explanation {
    let (mark, start) = (leader.high_watermark, leading.epoch_start);
    let end = known.log_end.unwrap_or(Offset::ZERO);
    let eligible = facts.is_eligible(known.broker_epoch);
    let reason = match may_join(leading.isr, id, eligible, end, mark, start) {
        Join::BelowHighWatermark => Reason::LacksCommitted { broker: id, end, mark },
        Join::BelowEpochStart => Reason::BelowEpochStart { broker: id, end, start },
        Join::Propose | Join::NotEligible | Join::MemberAlready | Join::ChangeInFlight => Reason::MustFetch(id),
    };
    blocked(view.world, reason, fetches(view, id, leader.id, leading))
}
