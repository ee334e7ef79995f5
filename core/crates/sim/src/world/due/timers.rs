//! The timers of a partition.
//!
//! A timer is computed from its partition's state alone, so it stays valid until that changes. Whatever else it depends
//! on, such as a process or the clock, is its [`Gate`], which is evaluated once for all partitions.
//!
//! Timers are recomputed when the state changes, so no handler has to cancel one.

use super::Due;
use super::queue::DueQueue;
use crate::command::LogSettings;
use crate::ids::{BrokerId, ControllerId, Endpoint, Tick};
use crate::rules::dirtiest_log::next_cleaner_look;
use crate::rules::unasked_election::{next_election_check, unasked_election};
use crate::state::{Asking, PartitionState, Process, Replica, Role};
use crate::world::{PartitionView, World};

/// The deadline of a timer that waits only for its gate.
const AT_ONCE: Tick = Tick::ZERO;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Timer {
    pub gate: Gate,
    pub at: Tick,
    pub due: Due,
}

/// What must hold outside a partition before one of its timers can fire.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gate {
    BrokerUp(BrokerId),
    /// The broker is up, and the schedule is automatic.
    BrokerWorking(BrokerId),
    /// The broker is working, and the cluster has a controller.
    ControllerLink(BrokerId),
    /// The follower is up. The timeouts of its fetches are kept apart, to tell whether one is in flight.
    FetchInFlight {
        follower: BrokerId,
        leader: BrokerId,
        fetcher: u8,
    },
    /// The follower is working, and has no fetch in flight to this leader.
    FetcherIdle {
        follower: BrokerId,
        leader: BrokerId,
        fetcher: u8,
    },
    Check(Check),
    /// Never opens. It lists the partitions in which a broker's next ISR check or checkpoint may find work.
    Unsettled(BrokerId),
}

/// A recurring check. Its timers are only candidates: [`PartitionView::check_due`] says when it finds work.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Check {
    Retention(BrokerId),
    Cleaner(BrokerId),
    ProducerExpiry(BrokerId),
    Election(ControllerId),
}

impl Gate {
    /// The earliest tick at which its timers can fire, or `None` while it is closed.
    pub(super) fn opens_at(self, world: &World, queue: &DueQueue) -> Option<Tick> {
        let (now, automatic) = (world.tick, world.runs_by_itself());
        let up = |id| world.brokers.get(&id).filter(|broker| broker.process == Process::Up);
        let working = |id| up(id).filter(|_| automatic);
        match self {
            Gate::BrokerUp(id) | Gate::FetchInFlight { follower: id, .. } => up(id).map(|_| now),
            Gate::BrokerWorking(id) => working(id).map(|_| now),
            Gate::ControllerLink(id) => (up(id).is_some() && world.has_controllers()).then_some(now),
            Gate::FetcherIdle { follower, leader, fetcher } => (working(follower).is_some()
                && !queue.has_timers(Gate::FetchInFlight { follower, leader, fetcher }))
            .then_some(now),
            Gate::Unsettled(_) => None,
            Gate::Check(Check::Retention(id)) => Some(world.next_retention_check(working(id)?, now)),
            Gate::Check(Check::Cleaner(id)) => Some(next_cleaner_look(working(id)?.cleaner_since(), now)),
            Gate::Check(Check::ProducerExpiry(id)) => Some(world.next_producer_id_check(working(id)?, now)),
            Gate::Check(Check::Election(id)) => {
                let controller = world.controllers.get(&id).filter(|at| at.process == Process::Up && at.is_active())?;
                automatic.then(|| next_election_check(controller.active_since, now))
            }
        }
    }
}

impl PartitionView<'_> {
    /// When a [`Check`] will first find this work to do here, if nothing changes.
    pub(super) fn check_due(self, due: Due, next_check: Tick) -> Option<Tick> {
        let world = self.world;
        match due {
            Due::Retention(_) if world.tier_config(self.id.topic).is_some() => None,
            Due::Retention(id) => self.custom_retention_due(id, next_check).unwrap_or_else(|| {
                self.broker(id).and_then(|at| world.retention_due(at.node, at.replica, at.known.log?))
            }),
            Due::Cleaner(id) => self.broker(id).and_then(|at| world.cleaning_due(at.node, at.replica, at.known.log?)),
            Due::ProducerExpiry(id) => self.broker(id).and_then(|at| world.producers_expire(at.node, at.replica)),
            Due::Elect(id) => self.controller(id)?.unasked_election(world.topic.elr).map(|_| next_check),
            _ => None,
        }
    }
}

pub(super) fn timers_of(state: &PartitionState, fetcher: u8, mut buffer: Vec<Timer>) -> Vec<Timer> {
    buffer.clear();
    let mut timers = Timers(buffer);
    for (id, replica) in &state.replicas {
        timers.add_replication(*id, replica, fetcher, state.sessions.omitted_by.contains(*id));
        if is_unsettled(replica) {
            timers.add(Gate::Unsettled(*id), AT_ONCE, Due::RegularWork(*id));
        }
        let has_log = replica.compaction.running.is_some() || !replica.log.segments.are_empty();
        timers.add_cleanup(
            *id,
            replica,
            if has_log { state.known.get(&Endpoint::Broker(*id)).and_then(|known| known.log.as_ref()) } else { None },
        );
    }
    for (node, known) in &state.known {
        if let Endpoint::Controller(id) = *node
            && unasked_election(&known.partition, known.topic.unclean_elections).is_some()
        {
            timers.add(Gate::Check(Check::Election(id)), AT_ONCE, Due::Elect(id));
        }
    }
    timers.0
}

/// Whether its high watermark isn't checkpointed, or it leads a follower that is behind.
fn is_unsettled(replica: &Replica) -> bool {
    replica.disk.checkpointed != replica.high_watermark
        || matches!(&replica.role, Role::Leader(leading)
            if leading.followers.values().any(|follower| follower.log_end != Some(replica.log.log_end())))
}

struct Timers(Vec<Timer>);

impl Timers {
    fn add(&mut self, gate: Gate, at: Tick, due: Due) {
        self.0.push(Timer { gate, at, due });
    }

    fn add_replication(&mut self, id: BrokerId, replica: &Replica, fetcher: u8, is_omitted: bool) {
        match &replica.role {
            Role::Leader(leading) => {
                for waiting in &leading.waiting {
                    self.add(Gate::BrokerUp(id), waiting.until, Due::WaitOver { broker: id, request: waiting.request });
                }
                if let Some(at) = leading.isr.in_flight.and(replica.alter_partition.may_ask_at(AT_ONCE)) {
                    self.add(Gate::ControllerLink(id), at, Due::AskIsr(id));
                }
            }
            Role::Follower(following) => match following.fetch {
                Asking::Idle if is_omitted => {}
                Asking::Idle => {
                    let gate = Gate::FetcherIdle { follower: id, leader: following.leader, fetcher };
                    self.add(gate, AT_ONCE, Due::FollowerFetch(id));
                }
                Asking::BackOff { until } => self.add(Gate::BrokerUp(id), until, Due::BackOff(id)),
                Asking::Asked(_) | Asking::AwaitsMetadata => {}
            },
            Role::None if replica.alter_partition == Asking::Idle => return,
            Role::None => {}
        }
        for asked in replica.asked() {
            let gate = match &replica.role {
                Role::Follower(following) if following.fetch.waits_for(asked.request) => {
                    Gate::FetchInFlight { follower: id, leader: following.leader, fetcher }
                }
                _ => Gate::BrokerUp(id),
            };
            self.add(gate, asked.give_up, Due::TimeOut(asked.request));
        }
    }

    fn add_cleanup(&mut self, id: BrokerId, replica: &Replica, log: Option<&LogSettings>) {
        match (log, &replica.compaction.running) {
            (None, _) => {}
            (Some(_), Some(running)) => self.add(Gate::BrokerWorking(id), running.until, Due::Cleaned(id)),

            (Some(log), None) if log.cleanup.compacts() => {
                self.add(Gate::Check(Check::Cleaner(id)), AT_ONCE, Due::Cleaner(id));
                self.add(Gate::Check(Check::Cleaner(id)), AT_ONCE, Due::Retention(id));
            }
            (Some(_), None) => self.add(Gate::Check(Check::Retention(id)), AT_ONCE, Due::Retention(id)),
        }
        if !(replica.producers.producers.is_empty() && replica.producers.verifications.is_empty()) {
            self.add(Gate::Check(Check::ProducerExpiry(id)), AT_ONCE, Due::ProducerExpiry(id));
        }
    }
}
