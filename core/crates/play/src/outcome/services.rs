//! Which services don't work: the clients' waits, without those that a whole partition shares.

use crate::ids::{ConsumerIndex, Endpoint, PartitionId, ProducerIndex};
use crate::queries::{read_source, writes_changelog};
use crate::waits::{self, Blocker, Wait};
use crate::world::{PartitionView, World};

/// The widest comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Service {
    /// Writing and reading, for everyone.
    Partition,
    /// Making new records readable, and acknowledging them under `acks=all`.
    Committing,
    Electing,
    Writing(ProducerIndex),
    Reading(ConsumerIndex),
    /// A member's commits and rebalances, or a producer's transactions.
    Coordinating(Endpoint),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outage {
    pub service: Service,
    /// Empty if it isn't about partitions.
    pub partitions: Vec<PartitionId>,
    pub wait: Wait,
}

impl Outage {
    pub(super) fn is_stopped_client(&self) -> bool {
        matches!(self.wait, Wait::Blocked(Blocker::NotRunning(Endpoint::Producer(_) | Endpoint::Consumer(_), _)))
    }

    /// The part of it that works again, and isn't just hidden by a wider outage.
    pub(super) fn recovered(&self, now: &[Outage], world: &World) -> Option<Outage> {
        let hides = |other: &&Outage| match self.service {
            own if own == other.service => true,
            Service::Electing => false,
            Service::Reading(_) => other.service == Service::Partition,
            Service::Coordinating(client) => {
                waits::why_absent(world, client).is_some() || coordinator_outage(world, client).is_some()
            }
            _ => other.service <= Service::Committing,
        };
        let is_free = |id: &PartitionId| {
            now.iter().filter(hides).all(|it| !it.partitions.is_empty() && !it.partitions.contains(id))
        };
        let still_uses = |id: &PartitionId| match self.service {
            Service::Reading(consumer) => read_source(world.partition(*id), consumer).is_some(),
            _ => true,
        };
        let partitions: Vec<_> = self.partitions.iter().copied().filter(is_free).filter(still_uses).collect();
        let works = if self.partitions.is_empty() { !now.iter().any(|it| hides(&it)) } else { !partitions.is_empty() };
        works.then(|| Outage { partitions, ..self.clone() })
    }
}

fn first_outage(waits: Vec<Wait>) -> Option<Wait> {
    waits.into_iter().find(|wait| !wait.is_delay())
}

/// A consumer outside a group only needs its coordinator when it commits.
fn coordinator_outage(world: &World, client: Endpoint) -> Option<Wait> {
    match client {
        Endpoint::Consumer(id) if world.consumers.get(&id)?.membership.is_none() => None,
        _ => first_outage(waits::at_coordinator(world, client)),
    }
}

/// A producer that hasn't written anything yet might write anywhere.
fn uses(client: Endpoint, view: PartitionView<'_>) -> bool {
    match client {
        Endpoint::Consumer(id) => read_source(view, id).is_some(),
        Endpoint::Producer(id) => {
            let has_written = |other: &PartitionView<'_>| {
                let mut batches = other.state.replicas.values().flat_map(|replica| replica.log.batches());
                batches.any(|batch| batch.names.first().is_some_and(|record| record.producer == id))
                    || other.producer(id).is_some_and(|own| own.incomplete_since().is_some())
            };
            let mut written = view.world.partition_views().filter(has_written).peekable();
            written.peek().is_none() || written.any(|other| other.id.topic == view.id.topic)
        }
        Endpoint::Broker(_) | Endpoint::Controller(_) => false,
    }
}

/// The widest first. A client's are only listed for partitions that have a leader.
pub(super) fn outages(world: &World) -> Vec<Outage> {
    let mut all: Vec<Outage> = Vec::new();
    let mut add = |service, partition: Option<PartitionId>, wait: Option<Wait>| {
        let Some(wait) = wait else { return };
        match all.iter_mut().find(|known| known.service == service && known.wait == wait) {
            Some(known) => known.partitions.extend(partition),
            None => all.push(Outage { service, partitions: partition.into_iter().collect(), wait }),
        }
    };
    add(Service::Electing, None, waits::no_majority(world));
    let writers = world.producers.keys().map(|id| (Service::Writing(*id), Endpoint::from(*id)));
    let readers = world.consumers.keys().map(|id| (Service::Reading(*id), Endpoint::from(*id)));
    let mut present = Vec::new();
    for (service, client) in writers.chain(readers) {
        match (waits::why_absent(world, client), client) {
            (None, _) => present.push((service, client)),
            (_, Endpoint::Producer(id)) if writes_changelog(world, id) => {}
            (wait, _) => add(service, None, wait),
        }
    }
    let mut stopped = Vec::new();
    for view in world.partitions_of_users().into_iter().map(|id| world.partition(id)) {
        let (shared, has_leader) = (waits::of_partition(view), waits::running_leader(view).is_some());
        for &(service, client) in &present {
            if !uses(client, view) {
                continue;
            }
            let mut own = waits::in_partition(view, client);
            if own.iter().any(|wait| !wait.is_delay()) {
                stopped.push(client);
            }
            own.retain(|wait| !shared.contains(wait));
            add(service, Some(view.id), first_outage(own));
        }
        add(if has_leader { Service::Committing } else { Service::Partition }, Some(view.id), first_outage(shared));
    }
    for &(_, client) in present.iter().filter(|(_, client)| !stopped.contains(client)) {
        add(Service::Coordinating(client), None, coordinator_outage(world, client));
    }
    all.sort_by_key(|outage| outage.service);
    all
}
