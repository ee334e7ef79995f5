//! Finds what is due by scanning every partition. Tests check each answer of the queue against it.

use super::{Due, Soonest};
use crate::command::LogSettings;
use crate::ids::{Endpoint, PartitionId, Tick};
use crate::rules::unasked_election::next_election_check;
use crate::state::{Asking, Broker, PartitionState, Process, Replica, Role};
use crate::world::World;
use crate::world::partition_view::ControllerView;

impl World {
    /// Brings the queue up to date. From now on, a debug build panics if the queue ever disagrees with a scan.
    #[must_use]
    pub fn with_checked_queue(mut self) -> World {
        self.due_queue.update(&self.partitions, self.fetchers());
        self.due_queue.is_checked = true;
        self
    }

    pub(super) fn scan_next_due(&self, default: PartitionId) -> Option<(Tick, Due, PartitionId)> {
        let mut soonest = Soonest { now: self.tick, partition: default, next: None };
        self.due_messages(&mut soonest);
        self.producers.values().for_each(|producer| self.due_at_producer(producer, &mut soonest));
        self.due_at_nodes(&mut soonest);
        self.due_offset_expiry(&mut soonest);
        for (partition, state) in self.partitions.iter() {
            soonest.partition = *partition;
            self.due_in_partition(state, &mut soonest);
        }
        soonest.next
    }

    /// What is due in a partition.
    fn due_in_partition(&self, state: &PartitionState, soonest: &mut Soonest) {
        for (id, replica) in &state.replicas {
            if let Some(broker) = self.brokers.get(id).filter(|broker| broker.process == Process::Up) {
                let log = state.known.get(&Endpoint::Broker(*id)).and_then(|known| known.log);
                self.due_at_replica(broker, replica, log, soonest);
            }
        }
        for controller in self.controllers.values().filter(|at| at.process == Process::Up && at.is_active()) {
            if let Some(known) = state.known.get(&Endpoint::Controller(controller.id)) {
                self.due_election(
                    ControllerView { view: self.partition(soonest.partition), node: controller, known },
                    soonest,
                );
            }
        }
    }

    fn due_at_replica(&self, broker: &Broker, replica: &Replica, log: Option<LogSettings>, soonest: &mut Soonest) {
        let id = broker.id;
        if let Some(log) = log.filter(|_| self.runs_by_itself()) {
            match &replica.compaction.running {
                Some(running) => soonest.offer(running.until, Due::Cleaned(id)),
                None if !soonest.could_be(self.next_look_at_log(broker, log, self.tick)) => {}
                None => {
                    soonest.offer_if(self.retention_due(broker, replica, log), Due::Retention(id));
                    soonest.offer_if(self.cleaning_due(broker, replica, log), Due::Cleaner(id));
                }
            }
        }
        if self.runs_by_itself() && soonest.could_be(self.next_producer_id_check(broker, self.tick)) {
            soonest.offer_if(self.producers_expire(broker, replica), Due::ProducerExpiry(id));
        }
        match &replica.role {
            Role::Leader(leading) => {
                for waiting in &leading.waiting {
                    soonest.offer(waiting.until, Due::WaitOver { broker: id, request: waiting.request });
                }
                if leading.isr.in_flight.is_some() && self.has_controllers() {
                    soonest.offer_if(replica.alter_partition.may_ask_at(self.tick), Due::AskIsr(id));
                }
            }
            Role::Follower(following) => match following.fetch {
                Asking::Idle if self.partition(soonest.partition).state.sessions.omitted_by.contains(id) => {}
                Asking::Idle if self.runs_by_itself() && self.fetches_from(id, following.leader).is_none() => {
                    soonest.offer(self.tick, Due::FollowerFetch(id));
                }
                Asking::BackOff { until } => soonest.offer(until, Due::BackOff(id)),
                Asking::Idle | Asking::Asked(_) | Asking::AwaitsMetadata => {}
            },
            Role::None => {}
        }
        replica.asked().for_each(|asked| soonest.offer_time_out(Some(asked)));
    }

    /// The controller's next look at who leads, if it would change something in this partition.
    fn due_election(&self, controller: ControllerView<'_>, soonest: &mut Soonest) {
        let acts = self.runs_by_itself() && controller.is_active();
        let at = next_election_check(controller.active_since, self.tick);
        if acts && soonest.could_be(at) && controller.unasked_election(self.topic.elr).is_some() {
            soonest.offer(at, Due::Elect(controller.id));
        }
    }
}
