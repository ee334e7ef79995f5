//! The timers that are running out because something is wrong.

use super::outages::{Elections, elections, reaches_controller, running_leader};
use crate::cluster::{ClusterState, Entity};
use crate::ids::{BrokerId, ConsumerIndex, ProducerIndex, Tick};
use crate::rules::last_stable_offset::Unstable;
use crate::world::{PartitionView, World};

/// A request or a follower that is less late than this is just on its way.
const LATE_MS: i64 = 80;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deadline {
    BrokerSession(BrokerId),
    MemberSession(ConsumerIndex),
    /// The leader's first check that finds this follower too far behind.
    ReplicaLag(BrokerId),
    Request(ProducerIndex),
    Delivery(ProducerIndex),
    Transaction,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer {
    pub deadline: Deadline,
    pub remaining_ms: i64,
}

pub(super) fn next(world: &World, cluster: &ClusterState) -> Option<Timer> {
    let sessions = cluster.nodes().filter_map(|node| {
        let deadline = match node.entity {
            Entity::Broker(id) if elections(world) == Elections::Work => Deadline::BrokerSession(id),
            Entity::Member(id) => Deadline::MemberSession(id),
            _ => return None,
        };
        Some((deadline, world.tick.plus_ms(node.session?.remaining_ms)))
    });
    let mut all = Vec::from_iter(sessions);
    for view in world.partitions_of_users().into_iter().map(|id| world.partition(id)) {
        all.extend(writes(view).chain(replica_lag(view)).chain(transaction(view)));
    }
    let (deadline, due) = all.into_iter().filter(|(_, due)| *due > world.tick).min_by_key(|(_, due)| *due)?;
    Some(Timer { deadline, remaining_ms: due.0 - world.tick.0 })
}

fn writes(view: PartitionView<'_>) -> impl Iterator<Item = (Deadline, Tick)> {
    let late = view.producers().filter_map(move |producer| {
        let (id, settings) = (producer.node.id, producer.node.settings);
        let since = producer
            .incomplete_since()
            .filter(|since| since.plus_ms(LATE_MS + i64::from(settings.linger_ms)) <= view.world.tick)?;
        let request = producer.in_flight().map(|(asked, _)| (Deadline::Request(id), asked.give_up)).next();
        // Retries that can run out may end it sooner.
        let lasts = settings.idempotence || producer.retries().next().is_none();
        let delivery = lasts.then(|| (Deadline::Delivery(id), since.plus_ms(settings.delivery_timeout_ms.into())));
        Some(request.into_iter().chain(delivery))
    });
    late.flatten()
}

fn replica_lag(view: PartitionView<'_>) -> Option<(Deadline, Tick)> {
    let (world, (leader, leading)) = (view.world, view.leader()?);
    running_leader(view).filter(|id| reaches_controller(world, *id))?;
    let lag_max_ms = i64::from(world.topic.lag_max_ms);
    let lagging = leading.isr.committed.iter().filter_map(|id| {
        // A follower that has everything stays in sync, however long it is silent.
        let follower = view.follower_state(leader.id, id).filter(|it| it.log_end != Some(leader.log.log_end()))?;
        let caught_up_ms =
            follower.caught_up_ms.filter(|_| super::outages::fault_between(world, id, leader.id).is_some())?;
        let mut checks = (0..).map(|count| leader.node.duties.next_isr_check.plus_ms(count * (lag_max_ms / 2).max(1)));
        Some((Deadline::ReplicaLag(id), checks.find(|at| at.0 - caught_up_ms > lag_max_ms)?))
    });
    lagging.min_by_key(|(_, due)| *due)
}

fn transaction(view: PartitionView<'_>) -> Option<(Deadline, Tick)> {
    let (_, Unstable::Open(_)) = view.broker(running_leader(view)?)?.first_unstable? else { return None };
    let due = view.world.brokers.keys().filter_map(|id| view.world.transaction_due(*id));
    Some((Deadline::Transaction, due.map(|(due, _)| due).min()?))
}
