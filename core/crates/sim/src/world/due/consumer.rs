//! A consumer's timers.

use super::{Due, Soonest};
use crate::state::{Consumer, Process};
use crate::world::World;

impl World {
    pub(super) fn due_at_consumer(&self, consumer: &Consumer, soonest: &mut Soonest) {
        if consumer.process() != Process::Up {
            return soonest.offer_if(consumer.restart_at(), Due::Restart(consumer.id));
        }
        let id = consumer.id;
        self.due_metadata(id.into(), soonest);
        soonest.offer_if(self.handler_due(consumer), Due::Handler(id));
        for fetch in consumer.fetcher.in_flight.values() {
            if let Some(first) = fetch.partitions.first() {
                soonest.offer_in(*first, fetch.request.give_up, Due::TimeOut(fetch.request.request));
            }
        }
        for commit in &consumer.commits.pending {
            if let Some((first, request)) = commit.partitions().next().zip(commit.in_flight()) {
                soonest.offer_in(first, request.give_up, Due::TimeOut(request.request));
            }
            soonest.offer_if(self.commit_due(id, commit), Due::Commit(id));
        }
        for pending in self.share_consumer(id).into_iter().flat_map(|share| &share.in_flight) {
            soonest.offer_in(pending.partition, pending.asked.give_up, Due::TimeOut(pending.asked.request));
        }
        if !self.runs_by_itself() {
            return;
        }
        if let Some(membership) = &consumer.membership {
            soonest.offer_if(self.member_due(consumer), Due::Member(id));
            soonest.offer_time_out(membership.asked);
        }
        if let Some(partition) = self.stable_partitions(consumer).next() {
            soonest.offer_in(partition, self.tick, Due::OffsetStable(id));
        }
        self.due_poll(consumer, soonest);
    }

    /// The poll loop wakes up to return buffered records, to send a request, or to auto-commit.
    fn due_poll(&self, consumer: &Consumer, soonest: &mut Soonest) {
        let Some(free_at) = consumer.next_poll_at().filter(|at| soonest.could_be(*at) && consumer.can_consume()) else {
            return;
        };
        let due = Due::Poll(consumer.id);
        if let Some(input) = self.next_input(consumer) {
            return soonest.offer_in(input.partition, free_at, due);
        }
        if let Some((partition, _)) = consumer.next_idle_leader() {
            soonest.offer_in(partition, consumer.fetcher.backoff_until.map_or(free_at, |at| at.max(free_at)), due);
        }
        if let Some(at) = consumer.next_auto_commit_at().filter(|at| soonest.could_be(*at))
            && let Some(first) = self.first_to_auto_commit(consumer)
        {
            soonest.offer_in(first, at.max(free_at), due);
        }
    }
}
