//! Whether every group keeps up: with its traffic, with the records that fail, and with its poll interval.

use super::Finding;
use super::finding::Run;
use super::overload::{Cause, Overload};
use super::plan::{Plan, Task};
use crate::design::attack::{self as hop, Failure, capacity};
use crate::design::sizing::Demand;
use crate::design::units::{MILLION, percent, scaled, time};
use crate::design::{Hop, Knob, Part};
use crate::topology::{NodeId, Setting};
use crate::words::count;

impl Plan<'_> {
    /// Every group that doesn't keep up, the busiest first, or else only the busiest.
    pub(super) fn keeps_up(&self) -> Vec<Task> {
        let mut workers: Vec<_> = (0..self.system.topology.workers.len()).collect();
        workers.sort_by_key(|worker| std::cmp::Reverse(self.system.demand(*worker).map(Demand::utilisation)));
        let of_worker = |it| [self.crash_loop(it), self.traffic(it), self.retry_traffic(it), self.poll_interval(it)];
        let idle = Finding::new(capacity::calculated("No group reads this topic."));
        let findings = workers.into_iter().flat_map(of_worker).flatten().chain([idle]);
        let shown = findings.enumerate().filter(|(index, it)| *index == 0 || !it.verdict.is_kept());
        shown.map(|(_, finding)| finding.into()).collect()
    }

    fn overloaded(&self, finding: Finding, overload: Overload) -> Finding {
        let node = NodeId::Worker(overload.worker);
        let run =
            (!finding.verdict.is_kept() && overload.route(self.system).is_some()).then_some(Run::Overload(overload));
        Finding { run, ..finding }.pinned(node, format!("{} can't keep up", self.system.name(node)))
    }

    fn crash_loop(&self, worker: usize) -> Option<Finding> {
        let (system, node) = (self.system, NodeId::Worker(worker));
        let mode =
            system.topology.failure_modes(node, &system.context).into_iter().find(|it| it.blocked_ms() == u64::MAX)?;
        let retried = system.topology.retry_topic(node).filter(|_| mode.deferrals > 0);
        let (behind, growth) = match retried.and_then(|it| system.hop(it.topic()?)) {
            Some(hop) => {
                let records = hop.peak;
                ("in its retry topic", format!(" At the peak, that backlog grows by up to {records} records a second."))
            }
            None => ("behind it", String::new()),
        };
        let says = format!(
            "A bad record crashes {} after every restart, so the records {behind} wait for ever.{growth}",
            system.name(node)
        );
        let finding = system.broken(Failure::BadRecord, (node, None), says);
        Some(match mode.deferrals {
            0 => self.overloaded(finding, Overload { worker, cause: Cause::BadRecords }),
            _ => finding.pinned(node, "its retries are blocked"),
        })
    }

    fn traffic(&self, worker: usize) -> Option<Finding> {
        let (system, topology, node) = (self.system, &self.system.topology, NodeId::Worker(worker));
        let (demand, unhindered, name) =
            (system.demand(worker)?, system.demand_without_failures(worker)?, system.name(node));
        let [load, speed, most] = [demand.load, demand.speed, unhindered.speed];
        let is_held_up = demand.falls_behind() && !unhindered.falls_behind();
        let (topic, inputs) = (topology.input(node)?.topic()?, system.hops_read_by(worker).count());
        let lagging = |knob, says| {
            hop::Finding::broken(Failure::Lagging(0), Part::Group(0), knob, says).measured(
                capacity::BUSIEST_LOAD,
                demand.utilisation(),
                percent,
            )
        };
        let found = match self.narrowed((topic, topology.input(NodeId::Topic(topic))?), Some(worker))? {
            _ if is_held_up => lagging(
                Knob::Consumers,
                format!(
                    "A consumer in {name} could process {most} records a second, but its queue waits for \
                     each one that fails. That leaves {speed}, and at the peak it gets {load}."
                ),
            ),
            sizing if topology.is_share_group(node) => capacity::share_group_keeps_up(&sizing),
            sizing if inputs == 1 => capacity::keeps_up(&sizing),
            _ => return self.traffic_from_several(worker),
        };
        let mut found = found.in_box(&topology.role(node));
        found.verdict.steps.clear();
        let mut finding = system.found_in((topic, node), Some(worker), found);
        if is_held_up {
            let is_retrying = topology.workers[worker].retries > 0;
            finding.suspect = Some((node, is_retrying.then_some(Setting::Retries)));
        }
        let cause = if is_held_up { self.worst_holdup(node)? } else { Cause::Traffic };
        Some(self.overloaded(finding, Overload { worker, cause }))
    }

    /// The kind of failure that costs a worker the most time.
    fn worst_holdup(&self, worker: NodeId) -> Option<Cause> {
        let modes = self.system.topology.failure_modes(worker, &self.system.context).into_iter();
        let worst = modes.max_by_key(|it| scaled(it.waiting_ms(), MILLION, it.one_in))?;
        Some(if worst.duration_ms.is_some() { Cause::Service } else { Cause::BadRecords })
    }

    /// In a join, and in the worst assignment of any other group, one consumer has the fullest partition of each input.
    fn traffic_from_several(&self, worker: usize) -> Option<Finding> {
        let (system, topology, node) = (self.system, &self.system.topology, NodeId::Worker(worker));
        let (inputs, demand) = (Vec::from_iter(system.hops_read_by(worker)), system.demand(worker)?);
        let says = format!(
            "At the peak, a consumer in {} gets {} records a second from {}, and can process {}.",
            system.name(node),
            demand.load,
            count(inputs.len(), "topic"),
            demand.speed
        );
        let fullest = |hop: &Hop| hop.at_peak(hop.fullest());
        let least = Demand { load: inputs.iter().map(|(_, hop)| fullest(hop)).sum(), ..demand };
        let &(topic, hop) = inputs.iter().rev().max_by_key(|(_, hop)| fullest(hop))?;
        let found = match hop.key().filter(|key| hop.at_peak(key.hottest()) > demand.speed) {
            _ if !demand.falls_behind() => capacity::calculated(&says),
            _ if !least.falls_behind() => {
                let found = hop::Finding::broken(Failure::Lagging(0), Part::Group(0), Knob::Consumers, says);
                found.measured(capacity::BUSIEST_LOAD, demand.utilisation(), percent)
            }
            hot => {
                let (failure, part, knob, why) = match hot {
                    Some(_) => (Failure::HotKey(0), Part::Producer, Knob::Key, "One key alone sends more than that"),
                    None => {
                        (Failure::HotPartition(0), Part::Topic, Knob::Partitions, "One partition of each is too much")
                    }
                };
                let found = hop::Finding::broken(failure, part, knob, format!("{says} {why}."));
                let found = found.hiding([Failure::HotPartition(0), Failure::Lagging(0)]);
                found.measured("the load from one partition of each topic", least.utilisation(), percent)
            }
        };
        let finding = system.found_in((topic, node), Some(worker), found.in_box(&topology.role(node)));
        Some(self.overloaded(finding, Overload { worker, cause: Cause::Traffic }))
    }

    fn retry_traffic(&self, worker: usize) -> Option<Finding> {
        let (system, node) = (self.system, NodeId::Worker(worker));
        let demand = system.retry_load(worker).map(|it| it.busiest()).filter(|it| it.falls_behind())?;
        let topic = system.topology.retry_topic(node)?;
        let is_blocked = system.topology.failure_modes(node, &system.context).iter().any(|it| it.blocks);
        let [load, speed] = [demand.load, demand.speed];
        let why = if is_blocked { " It crashes on each record that has used up its attempts." } else { "" };
        let says = format!(
            "A consumer of {} gets {load} records a second, but can only process {speed}.{why}",
            system.name(topic)
        );
        let suspect = if is_blocked { (topic, None) } else { (topic, Some(Setting::Knob(Knob::Partitions))) };
        let mut finding = system.broken(Failure::Lagging(0), suspect, says);
        finding.detail = finding.detail.measured(capacity::BUSIEST_LOAD, demand.utilisation(), percent);
        Some(finding.pinned(topic, "retries pile up"))
    }

    /// After any pause there is a backlog, so every group meets a full poll.
    fn poll_interval(&self, index: usize) -> Option<Finding> {
        let (system, node) = (self.system, NodeId::Worker(index));
        let (worker, modes) = (&system.topology.workers[index], system.topology.failure_modes(node, &system.context));
        let records = u64::from(worker.group.max_poll_records);
        // The failures that a full poll can be expected to have, rounded up.
        let retrying_ms: u64 = modes.iter().map(|it| records.div_ceil(it.one_in) * it.retrying_ms).sum();
        let delay_ms =
            modes.iter().filter(|it| it.deferrals > 0).map(|it| it.deferred_ms / it.deferrals).max().unwrap_or(0);
        let (limit_ms, consequence) = match worker.sharing.is_enabled {
            true => (worker.sharing.lock_ms, "its locks expire"),
            false if worker.is_transactional() => (worker.group.transaction_timeout_ms(), "its transaction times out"),
            false => (worker.group.max_poll_interval_ms, "it loses its partitions"),
        };
        let waiting_ms = if worker.sharing.is_enabled { retrying_ms } else { retrying_ms.max(delay_ms) };
        let poll_ms = system.demand_without_failures(index)?.speed.duration_us(records) / 1_000 + waiting_ms;
        let waiting =
            if waiting_ms > 0 { format!(", with {} of waiting to retry", time(waiting_ms)) } else { String::new() };
        let retriers = system.retry_group(index).filter(|_| waiting_ms > retrying_ms);
        let pause =
            if retriers.is_some() { " The lab's consumers wait without pause(), so they can't poll." } else { "" };
        let says = format!(
            "A full poll of {} takes a consumer in {} {}{waiting}. After {}, {consequence} and the work starts \
             over.{pause}",
            count(records, "record"),
            retriers.map_or_else(|| system.name(node), |group| group.name),
            time(poll_ms),
            time(limit_ms.into())
        );
        let knob = if worker.sharing.is_enabled || waiting_ms < limit_ms.into() && limit_ms >= 60_000 {
            Knob::MaxPollRecords
        } else {
            Knob::MaxPollInterval
        };
        let mut finding = system.broken(Failure::OverLimit, (node, Some(Setting::Knob(knob))), says);
        let share = scaled(poll_ms, MILLION, limit_ms.into());
        finding.detail = finding.detail.measured("a poll's share of its time limit", share, percent);
        (poll_ms > limit_ms.into()).then(|| finding.pinned(node, "a poll takes too long"))
    }
}
