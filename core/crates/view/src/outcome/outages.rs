//! Whether writing, reading and electing work in a world, and what stands in their way.

use crate::cluster::features::read_source;
use crate::cluster::{metadata, records_from};
use crate::command::{Acks, Link};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, PartitionId, ProducerIndex};
use crate::queries::{is_leader_deposed, writes_changelog};
use crate::rules::commit_rule::CommitRule;
use crate::rules::last_stable_offset::Unstable;
use crate::rules::quorum_election::majority;
use crate::world::{Consumer, PartitionView, Process, Producer, Role, World};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Service {
    /// Writing and reading, for everyone.
    Partition,
    /// Making new records readable, and acknowledging them under `acks=all`.
    Committing,
    Electing,
    Writing(ProducerIndex),
    Reading(ConsumerIndex),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The client's links to all brokers are cut.
    CutOff,
    NotRunning(Endpoint, Process),
    LinkDown {
        link: Link,
        is_cut: bool,
    },
    /// These are all of the replicas.
    NoReplicaRunning(Vec<(BrokerId, Process)>),
    /// Those that are running may lack committed records.
    NoEligibleReplica {
        running: Vec<BrokerId>,
        awaited: Vec<BrokerId>,
        /// One of them has the longest log, which the controller can't see.
        looks_complete: bool,
    },
    /// It is running and may lead, but it hasn't been made the leader, or hasn't heard.
    NotAppointed(BrokerId),
    LeaderNotReplaced {
        leader: BrokerId,
        process: Process,
        elections: Elections,
    },
    /// The client takes it for the leader, and so does the broker itself.
    DeposedLeader(BrokerId),
    BelowMinInSync {
        in_sync: usize,
        min_in_sync: usize,
    },
    /// An in-sync follower that can't fetch.
    AwaitedFollower {
        follower: BrokerId,
        fault: Box<Obstacle>,
        elections: Elections,
    },
    NoMajority {
        running: usize,
        voters: usize,
    },
    OpenTransaction(Option<ProducerIndex>),
    /// Its position is gone, and it has no reset policy.
    NoPosition,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Elections {
    Work,
    NoMajority,
    /// The script started no controller.
    NotModelled,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outage {
    pub service: Service,
    /// Empty if it isn't about partitions.
    pub partitions: Vec<PartitionId>,
    pub obstacle: Obstacle,
}

impl Outage {
    pub(super) fn is_stopped_client(&self) -> bool {
        matches!(self.obstacle, Obstacle::NotRunning(Endpoint::Producer(_) | Endpoint::Consumer(_), _))
    }

    /// The part of it that works again, and isn't just hidden by a wider outage.
    pub(super) fn recovered(&self, now: &[Outage], world: &World) -> Option<Outage> {
        let hides = |other: &&Outage| match self.service {
            own if own == other.service => true,
            Service::Electing => false,
            Service::Reading(_) => other.service == Service::Partition,
            _ => other.service <= Service::Committing,
        };
        let is_free = |id: &PartitionId| {
            now.iter().filter(hides).all(|it| !it.partitions.is_empty() && !it.partitions.contains(id))
        };
        let still_uses = |id: &PartitionId| match self.service {
            Service::Reading(consumer) => read_source(world.partition(*id), consumer).is_some(),
            _ => true,
        };
        let partitions = Vec::from_iter(self.partitions.iter().copied().filter(is_free).filter(still_uses));
        let works = if self.partitions.is_empty() { !now.iter().any(|it| hides(&it)) } else { !partitions.is_empty() };
        works.then(|| Outage { partitions, ..self.clone() })
    }

    pub(super) fn blocks(&self, producer: ProducerIndex, partition: PartitionId, world: &World) -> bool {
        let applies = match self.service {
            Service::Partition => true,
            Service::Committing => world.producers.get(&producer).is_some_and(|it| it.settings.acks == Acks::All),
            other => other == Service::Writing(producer),
        };
        applies && (self.partitions.is_empty() || self.partitions.contains(&partition))
    }
}

/// The widest first. A client's are only listed for partitions that work.
pub(super) fn all(world: &World) -> Vec<Outage> {
    let mut all: Vec<Outage> = Vec::new();
    let mut add = |service, partition: Option<PartitionId>, obstacle: Option<Obstacle>| {
        let Some(obstacle) = obstacle else { return };
        match all.iter_mut().find(|it| it.service == service && it.obstacle == obstacle) {
            Some(known) => known.partitions.extend(partition),
            None => all.push(Outage { service, partitions: Vec::from_iter(partition), obstacle }),
        }
    };
    add(Service::Electing, None, no_majority(world));
    world
        .producers
        .keys()
        .filter(|id| !writes_changelog(world, **id))
        .for_each(|id| add(Service::Writing(*id), None, why_absent(world, *id)));
    world.consumers.keys().for_each(|id| add(Service::Reading(*id), None, why_absent(world, *id)));
    for view in world.partitions_of_users().into_iter().map(|id| world.partition(id)) {
        let Some(leader) = running_leader(view) else {
            add(Service::Partition, Some(view.id), why_leaderless(view));
            continue;
        };
        add(Service::Committing, Some(view.id), why_uncommitted(view, leader));
        for producer in world.producers.values().filter(|it| why_absent(world, it.id).is_none()) {
            add(Service::Writing(producer.id), Some(view.id), why_unwritable(view, leader, producer));
        }
        for consumer in world.consumers.values().filter(|it| why_absent(world, it.id).is_none()) {
            add(Service::Reading(consumer.id), Some(view.id), why_unreadable(view, leader, consumer));
        }
    }
    all.sort_by_key(|it| it.service);
    all
}

/// One that has been replaced doesn't count, even if it hasn't heard.
pub(super) fn running_leader(view: PartitionView<'_>) -> Option<BrokerId> {
    let (leader, _) = view.leader().filter(|(leader, _)| leader.node.process == Process::Up)?;
    (!is_leader_deposed(view)).then_some(leader.id)
}

fn not_running(world: &World, node: impl Into<Endpoint>) -> Option<Obstacle> {
    let node = node.into();
    let process = match node {
        Endpoint::Producer(id) if world.producers.get(&id)?.ended => Process::Down { clean: false },
        _ => world.process(node),
    };
    (process != Process::Up).then_some(Obstacle::NotRunning(node, process))
}

/// What keeps a client from all brokers at once.
fn why_absent(world: &World, client: impl Into<Endpoint>) -> Option<Obstacle> {
    let from = client.into();
    let is_cut_off = world.brokers.keys().all(|id| world.network.cut.contains_key(&Link { from, to: (*id).into() }));
    not_running(world, from).or(is_cut_off.then_some(Obstacle::CutOff))
}

/// What keeps one process from getting an answer from another.
pub(super) fn fault_between(world: &World, from: impl Into<Endpoint>, to: impl Into<Endpoint>) -> Option<Obstacle> {
    let link = Link { from: from.into(), to: to.into() };
    let is_down = |link: Link| {
        let is_cut = world.network.cut.contains_key(&link);
        (is_cut || world.network.held.contains_key(&link)).then_some(Obstacle::LinkDown { link, is_cut })
    };
    [not_running(world, link.from), not_running(world, link.to), is_down(link), is_down(link.back())]
        .into_iter()
        .flatten()
        .next()
}

fn no_majority(world: &World) -> Option<Obstacle> {
    let (ids, voters) = (|| world.controllers.keys().copied(), world.controllers.len());
    let largest = ids().map(|own| ids().filter(|other| fault_between(world, own, *other).is_none()).count()).max()?;
    let running = ids().filter(|id| not_running(world, *id).is_none()).count();
    (largest < majority(voters)).then_some(Obstacle::NoMajority { running, voters })
}

pub(super) fn elections(world: &World) -> Elections {
    match no_majority(world) {
        _ if world.controllers.is_empty() => Elections::NotModelled,
        Some(_) => Elections::NoMajority,
        None => Elections::Work,
    }
}

/// Whether a broker's requests get to an active controller and back.
pub(super) fn reaches_controller(world: &World, broker: BrokerId) -> bool {
    let active = world.active_controller().filter(|_| elections(world) == Elections::Work);
    active.is_some_and(|active| fault_between(world, broker, active.id).is_none())
}

fn why_leaderless(view: PartitionView<'_>) -> Option<Obstacle> {
    let (world, known) = (view.world, &metadata(view)?.partition);
    let process = |id: BrokerId| world.process(id.into());
    let running = Vec::from_iter(known.replicas.iter().copied().filter(|id| process(*id) == Process::Up));
    let mut eligible = [&known.isr[..], &known.elr].concat();
    if eligible.is_empty() {
        eligible.clone_from(&known.last_known_elr);
    }
    let candidate = known.leader.into_iter().chain(eligible.iter().copied()).find(|id| running.contains(id));
    Some(match (known.leader, candidate) {
        _ if running.is_empty() => {
            Obstacle::NoReplicaRunning(known.replicas.iter().map(|id| (*id, process(*id))).collect())
        }
        (Some(leader), _) if !running.contains(&leader) => {
            Obstacle::LeaderNotReplaced { leader, process: process(leader), elections: elections(world) }
        }
        _ if let Some(obstacle) = no_majority(world) => obstacle,
        (_, Some(id)) => {
            let fault = world.active_controller().and_then(|active| fault_between(world, id, active.id));
            fault.unwrap_or(Obstacle::NotAppointed(id))
        }
        (_, None) => Obstacle::NoEligibleReplica {
            looks_complete: running.iter().any(|id| {
                view.state
                    .replicas
                    .values()
                    .all(|other| view.broker(*id).is_some_and(|own| own.log.log_end() >= other.log.log_end()))
            }),
            running,
            awaited: eligible,
        },
    })
}

pub(super) fn why_uncommitted(view: PartitionView<'_>, leader: BrokerId) -> Option<Obstacle> {
    let (world, (broker, leading)) = (view.world, view.leader()?);
    let (in_sync, min_in_sync) = (leading.isr.committed.len(), broker.known.min_in_sync());
    if in_sync < min_in_sync {
        return Some(Obstacle::BelowMinInSync { in_sync, min_in_sync });
    }
    let mut followers = leading.isr.maximal().iter().filter(|_| world.topic.commit_rule == CommitRule::InSyncReplicas);
    followers.find_map(|follower| {
        let fault = Box::new(fault_between(world, follower, leader)?);
        Some(Obstacle::AwaitedFollower { follower, fault, elections: elections(world) })
    })
}

fn why_unwritable(view: PartitionView<'_>, leader: BrokerId, producer: &Producer) -> Option<Obstacle> {
    let is_deposed =
        |id: &BrokerId| *id != leader && view.broker(*id).is_some_and(|it| matches!(it.role, Role::Leader(_)));
    match view.leader_known(producer.id.into()).and_then(|it| it.leader).filter(is_deposed) {
        Some(old) if not_running(view.world, old).is_none() => Some(Obstacle::DeposedLeader(old)),
        old => fault_between(view.world, producer.id, old.unwrap_or(leader)),
    }
}

fn why_unreadable(view: PartitionView<'_>, leader: BrokerId, consumer: &Consumer) -> Option<Obstacle> {
    // A broker that is down refuses the connection, so the consumer soon looks for the leader.
    let is_listening = |id: &BrokerId| !matches!(view.world.process((*id).into()), Process::Down { .. });
    let source = Some(read_source(view, consumer.id)?).filter(is_listening).unwrap_or(leader);
    let replica = view.broker(source)?.replica;
    let transaction = || {
        let (first, Unstable::Open(_)) = replica.first_unstable.filter(|_| consumer.settings.reads_committed)? else {
            return None;
        };
        let writer = records_from(&replica.log, first).next().and_then(|(batch, _)| batch.names.first());
        Some(Obstacle::OpenTransaction(writer.map(|it| it.producer)))
    };
    let deposed =
        (source != leader && matches!(replica.role, Role::Leader(_))).then_some(Obstacle::DeposedLeader(source));
    let stopped = consumer.stopped.map(|_| Obstacle::NoPosition);
    stopped.or_else(|| fault_between(view.world, consumer.id, source)).or(deposed).or_else(transaction)
}
