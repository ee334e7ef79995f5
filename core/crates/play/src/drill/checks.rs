//! What must hold after a fix. A check reports what it saw, never why.

use super::reading::{Reading, records_in};
use super::{Check, Terms};
use crate::ids::{BrokerId, PartitionId};
use crate::narration::count;
use crate::state::Known;
use crate::summary::{Cause, FindingKind};
use crate::world::Process;

/// A group has caught up if its lag is at most this much traffic: two automatic commits' worth.
const LAG_MS_MAX: i64 = 10_000;
/// A producer may have this much traffic unacknowledged.
const PENDING_MS_MAX: i64 = 1_000;
/// A higher `min.insync.replicas` may be lowered to this.
pub(super) const SAFE_MIN_ISR: u8 = 2;

/// The cluster at the call, when the learner asked, at the start of the copy's last round, and at its end. Clients
/// that were added after the call aren't judged.
#[derive(Clone, Copy)]
pub(super) struct Evidence<'a> {
    pub terms: &'a Terms,
    pub call: &'a Reading,
    pub checked: &'a Reading,
    pub round: &'a Reading,
    pub now: &'a Reading,
}

/// `labels` are those of a success and of a failure.
pub(super) fn check(labels: [&str; 2], problem: Option<String>, otherwise: &str) -> Check {
    let label = labels[usize::from(problem.is_some())].to_owned();
    Check { label, passed: problem.is_none(), evidence: problem.unwrap_or_else(|| otherwise.into()) }
}

impl Evidence<'_> {
    pub(super) fn checks(self) -> Vec<Check> {
        let terms = self.terms;
        let special = [
            terms.retire.as_deref().map(|broker| self.retired(broker)),
            terms.restart_all.then(|| self.restarted()),
            terms.no_downtime.then(|| self.no_downtime()),
            self.now.disks(),
        ];
        let usual = [self.writes(), self.reads(), self.data(), self.replicas(), self.guarantees()];
        special.into_iter().flatten().chain(usual).collect()
    }

    /// Whether something that time can heal is still wrong, and no data has been lost.
    pub(super) fn is_undecided(self) -> bool {
        let mut healing = [self.writes(), self.reads(), self.replicas()].into_iter().chain(self.now.disks());
        self.data().passed && healing.any(|check| !check.passed)
    }

    fn writes(self) -> Check {
        let (ms, mut total) = (self.now.at.0 - self.round.at.0, 0);
        let period = format!("In {}", count(ms / 1_000, "second"));
        let problem = self.call.senders().find_map(|(producer, traffic)| {
            let (before, now) = (self.round.writes(producer.id), self.now.writes(producer.id));
            let (stored, due) = (now.stored.saturating_sub(before.stored), records_in(traffic, ms));
            let (name, slack) = (self.now.name(producer.id), records_in(traffic, PENDING_MS_MAX).max(1));
            total += stored;
            if now.failed > before.failed {
                Some(format!("{period}, {} from {name} would fail.", count(now.failed - before.failed, "record")))
            } else if now.pending > slack {
                Some(format!("{name} would still be waiting to deliver {}.", count(now.pending, "record")))
            } else {
                (stored + slack < due)
                    .then(|| format!("{period}, {name} would write {stored} of its usual {due} records."))
            }
        });
        check(
            ["Writes succeed", "Writes don't get through"],
            problem,
            &format!("{period} on the copy, the brokers stored {}.", count(total, "record")),
        )
    }

    fn reads(self) -> Check {
        let problem = self.call.groups().find_map(|group| {
            let (original, name) = (self.call.members(group).next()?, self.now.name(group));
            let incoming = self.call.senders().filter(|(_, traffic)| traffic.to.topic == original.topic());
            let allowed: usize = incoming.map(|(_, traffic)| records_in(traffic, LAG_MS_MAX)).sum();
            let [before, lag] = [self.call, self.now].map(|it| it.backlogs(group).into_iter().max().unwrap_or(0));
            let impostor = self.now.members(group).find(|it| it.read > 0 && it.handler().is_none());
            if let Some(member) = impostor.filter(|_| original.handler().is_some()) {
                Some(format!("{} took records from {name} without running its application.", self.now.name(member.id)))
            } else if self.now.members(group).all(|it| it.process() != Process::Up) {
                Some(format!("{name} has no running consumer."))
            } else {
                let [before, behind] = [before, lag].map(|records| count(records, "record"));
                (lag > allowed)
                    .then(|| format!("{name} would still be {behind} behind, compared with {before} at the call."))
            }
        });
        check(
            ["Consumers keep up", "Consumers don't keep up"],
            problem,
            "Every group has caught up and is committing its offsets.",
        )
    }

    fn data(self) -> Check {
        let protected = |id: &PartitionId| !self.may_trim(*id) || self.was_deleted(id.topic);
        let mut partitions = self.call.world.partitions_of_users().into_iter().filter(protected);
        let deleted = partitions.find(|id| self.deleted(*id) > 0);
        let problem = deleted
            .map(|id| {
                let verb = if self.so_far().deleted(id) > 0 { "were" } else { "would be" };
                format!("Records {verb} deleted from {}.", self.now.name(id.topic))
            })
            .or_else(|| self.harm(FindingKind::Lost))
            .or_else(|| self.call.groups().find_map(|group| self.skipped(group, self.terms.may_skip)));
        check(
            ["No good record is lost or skipped", "Good records are lost or skipped"],
            problem,
            "Every good record that was stored has been or can be read.",
        )
    }

    fn may_trim(self, partition: PartitionId) -> bool {
        self.terms.may_trim == Some(partition.topic.to_string())
    }

    /// The partitions of the topics that existed at the call, with their topic's metadata then and their own now.
    fn find_in_partitions(self, problem: impl Fn(PartitionId, &Known, &Known) -> Option<String>) -> Option<String> {
        self.now
            .partitions()
            .find_map(|(id, now)| problem(id, self.call.metadata(PartitionId { index: 0, ..id })?, now))
    }

    fn replicas(self) -> Check {
        let problem = self.find_in_partitions(|id, before, Known { partition, .. }| {
            let (name, had, has) = (self.now.name(id), before.partition.replicas.len(), partition.replicas.len());
            let is_missing = |it: &BrokerId| !partition.isr.contains(it) && !self.terms.is_dead(&self.now.world, *it);
            if has < had {
                Some(format!("{name} has {} instead of {had}.", count(has, "replica")))
            } else {
                partition.replicas.iter().any(is_missing).then(|| "At least one partition is under-replicated.".into())
            }
        });
        let problem =
            problem.or_else(|| self.now.world.active_controller().is_none().then(|| "No controller is active.".into()));
        check(
            ["Replicas are in sync", "Replicas are missing or behind"],
            problem,
            "Every replica on a working machine is in sync.",
        )
    }

    fn guarantees(self) -> Check {
        let weakened = |name: String, settings: &[(&str, bool)]| {
            let (setting, _) = settings.iter().find(|(_, is_weaker)| *is_weaker)?;
            Some(format!("With its new `{setting}`, {name} {}.", consequence(setting)))
        };
        let of_topics = self.find_in_partitions(|id, before, now| {
            let logs = before.log.zip(now.log).filter(|_| !self.may_trim(id));
            // No limit is -1, which becomes the largest number.
            let is_less = |now: i64, before: i64| now.cast_unsigned() < before.cast_unsigned();
            let settings = [
                ("min.insync.replicas", now.topic.min_in_sync < before.topic.min_in_sync.min(SAFE_MIN_ISR)),
                ("unclean.leader.election.enable", now.topic.unclean_elections && !before.topic.unclean_elections),
                ("retention.ms", logs.is_some_and(|(old, new)| is_less(new.retention_ms, old.retention_ms))),
                ("retention.bytes", logs.is_some_and(|(old, new)| is_less(new.retention_bytes, old.retention_bytes))),
                ("cleanup.policy", logs.is_some_and(|(old, new)| new.cleanup != old.cleanup)),
            ];
            weakened(self.now.name(id.topic), &settings)
        });
        let of_producers = self.call.senders().find_map(|(producer, _)| {
            let (old, new) = (producer.settings, self.now.world.producers.get(&producer.id)?.settings);
            let settings =
                [("acks", new.acks != old.acks), ("enable.idempotence", old.idempotence && !new.idempotence)];
            weakened(self.now.name(producer.id), &settings)
        });
        let of_groups = self.call.groups().find_map(|group| {
            let [old, new] = [self.call, self.now].map(|it| it.members(group).all(|it| it.settings.reads_committed));
            weakened(self.now.name(group), &[("isolation.level", old && !new)])
        });
        let invalid = self.now.summary.findings.iter().find_map(|finding| {
            Some(match finding.cause {
                Cause::AbortedRecordKept { consumer, .. } => {
                    format!("{} has saved a record whose transaction was aborted.", self.now.name(consumer))
                }
                Cause::Circling { topic } => format!("A record keeps coming back to {}.", self.now.name(topic)),
                _ => return None,
            })
        });
        let problem = of_topics.or(of_producers).or(of_groups).or(invalid).or_else(|| self.unreachable_replica());
        check(
            ["The guarantees still hold", "A guarantee is broken"],
            problem,
            "Replication, acknowledgements and isolation still protect the records.",
        )
    }

    /// Moving leadership away from a broker that clients can't reach only helps until the next election.
    fn unreachable_replica(self) -> Option<String> {
        let mut replicas = self.now.partitions().flat_map(|(_, known)| known.partition.replicas.iter());
        let is_at_risk = replicas.any(|it| self.now.world.unreachable_address(*it).is_some());
        is_at_risk.then(|| "At least one replica can't serve clients when it is the leader.".to_owned())
    }

    fn retired(self, broker: &str) -> Check {
        let is_it = |id: &BrokerId| id.0.to_string() == broker;
        let replicas = self.now.partitions().filter(|(_, it)| it.partition.replicas.iter().any(is_it)).count();
        let is_running = self.now.world.brokers.values().any(|it| is_it(&it.id) && it.process == Process::Up);
        let problem = (replicas > 0).then(|| format!("It is still a replica of {}.", count(replicas, "partition")));
        let problem = problem.or_else(|| is_running.then(|| "It is still running.".to_owned()));
        check(
            [&format!("Broker {broker} is retired"), &format!("Broker {broker} isn't retired")],
            problem,
            "It is off, and no partition depends on it.",
        )
    }

    fn restarted(self) -> Check {
        let problem = self.call.world.brokers.values().find_map(|old| {
            let new = self.now.world.brokers.get(&old.id)?;
            let is_done = new.process == Process::Up && new.duties.start > old.duties.start;
            (!is_done).then(|| format!("Broker {} hasn't restarted.", old.id.0))
        });
        check(
            ["Every broker has restarted", "A broker still has to restart"],
            problem,
            "All of them have started since the call.",
        )
    }

    fn no_downtime(self) -> Check {
        let kinds = [FindingKind::Failed, FindingKind::FailedButStored, FindingKind::LostSilently];
        let problem = kinds.into_iter().find_map(|kind| self.harm(kind)).or_else(|| self.turned_away());
        let problem = problem.map(|harm| format!("{harm} To pass, undo what causes that, or start again."));
        check(["Customers noticed nothing", "Customers are affected"], problem, "No write has failed since the call.")
    }
}

/// What a topic or a client risks with a weaker value of this setting.
fn consequence(setting: &str) -> &'static str {
    match setting {
        "min.insync.replicas" => "would go on accepting writes when only one copy is left",
        "unclean.leader.election.enable" => "could elect a leader that lacks acknowledged records",
        "acks" => "could lose records when a leader fails",
        "enable.idempotence" => "could write a record twice when it retries",
        "isolation.level" => "would read records that were aborted",
        _ => "would remove records that it is meant to keep",
    }
}
