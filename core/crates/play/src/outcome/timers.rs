//! The timers that are about to change things.

use crate::actions::idle_wait_ms;
use crate::cleanup::ReplicaCleanup;
use crate::cluster::{ClusterState, Entity, records_from};
use crate::command::{Acks, Polls};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, MessageId, MessageKind, Offset, ProducerIndex, Tick};
use crate::queries::has_traffic;
use crate::rules::last_stable_offset::Unstable;
use crate::rules::retention::{RETENTION_CHECK_INTERVAL_MS, segments_to_delete};
use crate::seam::Part;
use crate::waits::{
    Blocker, Elections, Wait, elections, fault_between, is_lost, of_partition, reaches_controller, running_leader,
};
use crate::world::{Asked, CLEANING_MS, FETCH_BACKOFF_MS, PartitionView, Process, Role, World};

/// A request or a follower that is less late than this is just on its way.
const LATE_MS: i64 = 80;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deadline {
    BrokerSession(BrokerId),
    MemberSession(ConsumerIndex),
    /// The leader's first check that finds this follower too far behind.
    ReplicaLag(BrokerId),
    /// A follower tries again after a fetch, or its reply, was lost.
    Refetch(BrokerId),
    Request(ProducerIndex),
    Delivery(ProducerIndex),
    Transaction,
    /// The leader's first check that deletes records.
    Retention {
        records: usize,
    },
    /// The end of the leader's next cleaning, which removes records.
    Cleaning,
    /// A share consumer's lock on a record.
    Lock(ConsumerIndex, Offset),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer {
    pub deadline: Deadline,
    pub remaining_ms: i64,
}

pub(super) fn next(world: &World, cluster: &ClusterState) -> Option<Timer> {
    let sessions = cluster.nodes().filter_map(|node| {
        let deadline = match node.entity {
            Entity::Broker(id) if elections(world) == Elections::Work && is_unheard(world, id) => {
                Deadline::BrokerSession(id)
            }
            Entity::Member(id) => Deadline::MemberSession(id),
            _ => return None,
        };
        Some((deadline, world.tick.plus_ms(node.session?.remaining_ms)))
    });
    let mut all = Vec::from_iter(sessions.chain(lost_fetches(world)));
    for view in world.partitions_of_users().into_iter().map(|id| world.partition(id)) {
        all.extend(writes(view).chain(replica_lag(view)).chain(transaction(view)).chain(cleanup(view)));
        all.extend(world.consumers.keys().filter_map(|id| lock(view, *id)));
    }
    let (deadline, due) = all.into_iter().filter(|(_, due)| *due > world.tick).min_by_key(|(_, due)| *due)?;
    Some(Timer { deadline, remaining_ms: due.0 - world.tick.0 })
}

/// A broker that only misses the replies keeps its session, because it tries again in time.
fn is_unheard(world: &World, broker: BrokerId) -> bool {
    let Some(active) = world.active_controller() else { return false };
    // One that has lost its majority can't fence anybody, and is about to be replaced.
    let followers = world.controllers.keys().filter(|id| **id != active.id);
    let reached = followers.filter(|id| fault_between(world, **id, active.id).is_none()).count();
    if reached < world.controllers.len() / 2 {
        return false;
    }
    match fault_between(world, broker, active.id) {
        Some(Blocker::LinkDown { link, .. }) => link.from == Endpoint::Broker(broker),
        fault => fault.is_some(),
    }
}

/// Whether the leader only waits for followers that can reach it. They may well catch up before any timeout.
fn is_replicating(view: PartitionView<'_>, producer: ProducerIndex) -> bool {
    running_leader(view).and_then(|id| view.broker(id)).is_some_and(|leader| {
        leader.high_watermark < leader.log.log_end()
            && of_partition(view).iter().all(Wait::is_delay)
            && fault_between(view.world, producer, leader.id).is_none()
    })
}

/// Whether a write or its reply is crossing a working link, however slow that is.
fn is_on_its_way(view: PartitionView<'_>, producer: ProducerIndex) -> bool {
    let (world, own) = (view.world, Endpoint::from(producer));
    let Some(leader) = running_leader(view).filter(|id| fault_between(world, producer, *id).is_none()) else {
        return false;
    };
    world.network.on_the_way.values().any(|travel| {
        let MessageId { kind, from, to, .. } = travel.message.id;
        let is_write = kind == MessageKind::Produce && (from, to) == (own, leader.into());
        let is_reply = kind == MessageKind::ProduceResponse && (from, to) == (leader.into(), own);
        // A write that has to wait for a stuck follower, or whose link is slower than its timeout, does time out.
        let is_in_time = view
            .producers()
            .filter(|it| it.node.id == producer)
            .all(|it| it.in_flight().all(|(asked, _)| travel.due < asked.give_up));
        (is_reply || is_write && of_partition(view).iter().all(Wait::is_delay)) && is_in_time
    })
}

fn writes(view: PartitionView<'_>) -> impl Iterator<Item = (Deadline, Tick)> {
    let late = view.producers().filter_map(move |producer| {
        let (id, settings) = (producer.node.id, producer.node.settings);
        if settings.acks == Acks::All && is_replicating(view, id) || is_on_its_way(view, id) {
            return None;
        }
        let since = producer
            .incomplete_since()
            .filter(|since| since.plus_ms(LATE_MS + i64::from(settings.linger_ms)) <= view.world.tick)?;
        let request = producer.in_flight().map(|(asked, _)| (Deadline::Request(id), asked.give_up)).next();
        // If its attempts can run out, any that it has made or can still make may end it sooner.
        let can_send = running_leader(view).is_some_and(|leader| fault_between(view.world, id, leader).is_none());
        let lasts = settings.idempotence || !can_send && producer.retries().next().is_none();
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
        let caught_up_ms = follower.caught_up_ms.filter(|_| fault_between(world, id, leader.id).is_some())?;
        let mut checks = (0..).map(|count| leader.node.duties.next_isr_check.plus_ms(count * (lag_max_ms / 2).max(1)));
        Some((Deadline::ReplicaLag(id), checks.find(|at| at.0 - caught_up_ms > lag_max_ms)?))
    });
    lagging.min_by_key(|(_, due)| *due)
}

/// The followers that can reach their leader, but still wait for a reply that will never come.
fn lost_fetches(world: &World) -> impl Iterator<Item = (Deadline, Tick)> {
    let views = world.partitions_of_users().into_iter().map(|id| world.partition(id));
    views.flat_map(move |view| {
        view.brokers().filter_map(move |follower| {
            let Role::Follower(following) = &follower.role else { return None };
            let (leader, asked) = (following.leader, following.fetch.asked()?);
            // One fetch covers several partitions, and may be waiting in any of them.
            let is_stalled = running_leader(view) == Some(leader)
                && fault_between(world, follower.id, leader).is_none()
                && world.partition_views().all(|view| is_lost(view, asked));
            is_stalled.then(|| (Deadline::Refetch(follower.id), asked.give_up.plus_ms(FETCH_BACKOFF_MS)))
        })
    })
}

/// Whether a running process waits for a lost write or fetch, although nothing keeps it from the leader any more.
pub(crate) fn has_stalled_request(world: &World) -> bool {
    let is_stalled = |view: PartitionView<'_>, asked: Asked| {
        world.process(asked.request.from) == Process::Up
            && running_leader(view).is_some_and(|leader| asked.request.to == leader.into())
            && world.partition_views().all(|view| is_lost(view, asked))
    };
    let has_stalled_client = |view: PartitionView<'_>| {
        let writes = view.producers().flat_map(|producer| producer.in_flight().map(|(asked, _)| asked));
        let fetches = world.consumers.values().filter_map(|it| it.fetch_status(running_leader(view)?).asked());
        writes.chain(fetches).any(|asked| is_stalled(view, asked))
    };
    lost_fetches(world).next().is_some()
        || world.partitions_of_users().into_iter().any(|id| has_stalled_client(world.partition(id)))
}

fn transaction(view: PartitionView<'_>) -> Option<(Deadline, Tick)> {
    let (_, Unstable::Open(_)) = view.broker(running_leader(view)?)?.first_unstable? else { return None };
    let due = view.world.brokers.keys().filter_map(|id| view.world.transaction_due(*id));
    Some((Deadline::Transaction, due.map(|(due, _)| due).min()?))
}

/// Every log ages, so this is only news if a plain Wait could pass it, or if the broker's next check comes to it.
fn cleanup(view: PartitionView<'_>) -> Option<(Deadline, Tick)> {
    let world = view.world;
    // The times only hold for a log that stays as it is.
    let replica = ReplicaCleanup::new(view, running_leader(view).filter(|_| !has_traffic(world))?)?;
    let horizon = world.tick.plus_ms(RETENTION_CHECK_INTERVAL_MS.max(idle_wait_ms(world).into()));
    let both = retention(view, replica).into_iter().chain(cleaning(world, replica));
    both.filter(|(_, due)| *due <= horizon).min_by_key(|(_, due)| *due)
}

fn retention(view: PartitionView<'_>, replica: ReplicaCleanup<'_>) -> Option<(Deadline, Tick)> {
    let (world, ReplicaCleanup { broker, settings, .. }) = (view.world, replica);
    if world.tier_config(view.id.topic).is_some() || world.replaces(Part::SegmentsToDelete) {
        return None;
    }
    let (log, due) = (&broker.replica.log, world.retention_due(broker.node, broker.replica, settings)?);
    let rule = World::retention(broker.replica, settings, due.0.saturating_add(broker.node.clock_ahead_ms));
    let segments = log.segments.facts(log.log_end());
    let end = segments[..segments_to_delete(&segments, rule)].last()?.end;
    let records = records_from(log, log.log_start).take_while(|(_, it)| it.offset < end).count();
    (records > 0).then_some((Deadline::Retention { records }, due))
}

fn cleaning(world: &World, replica: ReplicaCleanup<'_>) -> Option<(Deadline, Tick)> {
    let ReplicaCleanup { broker, settings, .. } = replica;
    if let Some(running) = &broker.compaction.running {
        return (!running.cleaned.gone.is_empty()).then_some((Deadline::Cleaning, running.until));
    }
    let start = world.cleaning_due(broker.node, broker.replica, settings)?;
    let start_ms = start.0.saturating_add(broker.node.clock_ahead_ms);
    let end = world.dirt(broker.replica, settings, start_ms).0.upper_bound;
    let has_old_tombstone = records_from(&broker.log, broker.log.log_start).any(|(stored, record)| {
        record.value.is_none() && stored.batch.delete_horizon_ms().is_some_and(|ms| ms <= start_ms)
    });
    let removes = has_old_tombstone || replica.superseded().any(|it| it.by < end);
    removes.then_some((Deadline::Cleaning, Tick(start.0.saturating_add(CLEANING_MS))))
}

/// A share consumer's first lock to expire, unless it will deal with that in time by itself.
fn lock(view: PartitionView<'_>, id: ConsumerIndex) -> Option<(Deadline, Tick)> {
    let (world, share) = (view.world, view.world.share_consumer(id)?);
    let (consumer, progress) = (world.consumers.get(&id)?, world.share_progress(&share.group, view.id)?);
    let (leader, _) = progress.leader.filter(|(leader, _)| world.process((*leader).into()) == Process::Up)?;
    let locks = progress.window.records().filter_map(|(offset, record)| {
        record.lock().filter(|(holder, _)| **holder == share.member).map(|(_, until)| (until, offset))
    });
    let (until, offset) = locks.min()?;
    let is_late = share.renew_ms.is_none() && (consumer.settings.polls == Polls::ByHand || consumer.busy_until > until);
    (is_late || fault_between(world, id, leader).is_some()).then_some((Deadline::Lock(id, offset), until))
}
