//! Follows one client's requests.

use std::cmp::Reverse;

use kafka_lab_sim::application::Backoff;

use super::blockers::on_the_way;
use super::{Wait, not_running, of_partition, retried_record, running_leader};
use crate::command::{Acks, Link};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, PartitionId, ProducerIndex};
use crate::queries::{read_source, records_from};
use crate::rules::last_stable_offset::Unstable;
use crate::state::PauseReason;
use crate::world::{PartitionView, Process, Role, World};

/// What a client is waiting for in a partition, or would be if it used it now. The worst comes first.
#[must_use]
pub fn waiting_for(view: PartitionView<'_>, client: Endpoint) -> Vec<Wait> {
    let mut waits = in_partition(view, client);
    waits.extend(at_coordinator(view.world, client));
    waits.sort_by_key(|wait| match wait.is_delay() {
        true => Some(Reverse(wait.blockers(view).first().map_or(Some(u32::MAX), super::Blocker::delay_ms))),
        false => None,
    });
    waits
}

/// What keeps a client from all brokers at once.
pub fn why_absent(world: &World, client: Endpoint) -> Option<Wait> {
    let is_cut = |id: &BrokerId| world.network.cut.contains_key(&Link { from: client, to: (*id).into() });
    let cut_off = world.brokers.keys().all(is_cut).then_some(Wait::CutOff(client));
    not_running(world, client).map(Wait::Blocked).or(cut_off)
}

/// The part of [`waiting_for`] that leaves out coordinators, in the order in which a request meets it.
pub fn in_partition(view: PartitionView<'_>, client: Endpoint) -> Vec<Wait> {
    let mut waits: Vec<_> = why_absent(view.world, client).into_iter().collect();
    let mut needs_replication = true;
    match (running_leader(view), client) {
        (Some(leader), Endpoint::Producer(id)) => {
            waits.extend(writing(view, leader, id));
            needs_replication = view.world.producers.get(&id).is_none_or(|it| it.settings.acks == Acks::All);
        }
        (Some(leader), Endpoint::Consumer(id)) => waits.extend(reading(view, leader, id)),
        _ => {}
    }
    waits.extend(of_partition(view).into_iter().filter(|wait| needs_replication || !wait.is_for_replication()));
    waits
}

/// What keeps a consumer from committing and rebalancing, or a producer from ending its transactions.
pub fn at_coordinator(world: &World, client: Endpoint) -> Vec<Wait> {
    let Some(view) = coordinator_partition(world, client).map(|id| world.partition(id)) else { return Vec::new() };
    let blockers = running_leader(view).into_iter().flat_map(|coordinator| on_the_way(view, client, coordinator));
    let waits = blockers.map(Wait::Blocked).chain(of_partition(view));
    waits.map(|wait| Wait::Coordinator(view.id, Box::new(wait))).collect()
}

fn coordinator_partition(world: &World, client: Endpoint) -> Option<PartitionId> {
    match client {
        Endpoint::Consumer(id) => world.group_partition(id),
        Endpoint::Producer(id) => world.partition_of_transaction(world.producers.get(&id)?.settings.transactional_id?),
        Endpoint::Broker(_) | Endpoint::Controller(_) => None,
    }
}

fn writing(view: PartitionView<'_>, leader: BrokerId, id: ProducerIndex) -> Vec<Wait> {
    let known = view.leader_known(id.into()).and_then(|known| known.leader);
    let blocked = |broker| on_the_way(view, id.into(), broker).into_iter().map(Wait::Blocked);
    match known.filter(|old| is_deposed(view, leader, *old)) {
        // It only waits for the old leader to find out if it can reach that.
        Some(old) if blocked(old).all(|wait| wait.is_delay()) => {
            std::iter::once(Wait::DeposedLeader(old)).chain(blocked(leader)).collect()
        }
        old => old.into_iter().chain([leader]).flat_map(blocked).collect(),
    }
}

fn reading(view: PartitionView<'_>, leader: BrokerId, id: ConsumerIndex) -> Vec<Wait> {
    let Some(consumer) = view.world.consumers.get(&id) else { return Vec::new() };
    // A broker that is down refuses the connection, so the consumer soon looks for the leader.
    let is_listening = |id: &BrokerId| !matches!(view.world.process((*id).into()), Process::Down { .. });
    let source = read_source(view, id).filter(is_listening).unwrap_or(leader);
    let mut waits: Vec<_> = consumer.stopped.map(|_| Wait::NoPosition).into_iter().collect();
    waits.extend(on_the_way(view, id.into(), source).into_iter().map(Wait::Blocked));
    if is_deposed(view, leader, source) {
        waits.push(Wait::DeposedLeader(source));
    }
    if consumer.settings.reads_committed
        && let Some(broker) = view.broker(source)
        && let Some((first, Unstable::Open(_))) = broker.first_unstable
    {
        let writer = records_from(&broker.log, first).next().and_then(|(batch, _)| batch.names.first());
        waits.push(Wait::OpenTransaction(writer.map(|record| record.producer)));
    }
    if let Some(Backoff { offset, failed_attempts, .. }) = retried_record(consumer, view.id) {
        waits.push(Wait::Retrying { offset, failed_attempts });
    }
    if view.place(id).is_some_and(|place| place.paused == Some(PauseReason::Command)) {
        waits.push(Wait::Paused);
    }
    waits
}

fn is_deposed(view: PartitionView<'_>, leader: BrokerId, id: BrokerId) -> bool {
    id != leader && view.broker(id).is_some_and(|broker| matches!(broker.role, Role::Leader(_)))
}
