//! Follows each finding back from its last error to the first thing that went wrong.
//!
//! Every step needs evidence: an event in the records' own way, or what their client is waiting for now. Where there
//! is none, the chain ends. That a fault happened at the same time is no evidence.

use kafka_lab_sim::application::CommitMode;

use super::attempts::Evidence;
use super::faults::{Fault, FaultId, Hop, explains, main_holdup};
use super::finding::{Findings, Origin, Reason, Stamp};
use super::journeys::Obstacle;
use super::missed_polls::behind_missed_poll;
use super::occupations::{behind_early_commit, behind_expired_lock, behind_giving_up};
use super::overdue::metadata;
use super::{Awaited, Cause, Client, Finding, FindingKind, Summarizer, WorkCause};
use crate::cleanup::Hold;
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, PartitionId, ProducerIndex, Tick};
use crate::waits::{self, Blocker, RESUME_MS};
use crate::world::{ErrorCode, OFFSETS_COMMIT_TIMEOUT_MS, PartitionView, World};

impl Summarizer {
    pub(super) fn trace_origins(&self, world: &World, findings: &mut Findings) {
        findings.replace_symptoms(|finding| {
            // A fatal error is worth a warning of its own, because the program has to exit.
            let fencing = self.fencing(finding).filter(|_| !matches!(finding.cause, Cause::FatalError(_)));
            let reason = self.injection(finding).or(fencing).or_else(|| self.missing_topic(world, finding))?;
            Some(Obstacle { reason, attempts: 0, failed_write: finding.failed_write.filter(|_| fencing.is_none()) })
        });
        for finding in findings.iter_mut() {
            let mut next = finding.origins.len();
            loop {
                let origin = next.checked_sub(1).map_or(finding.reason().into(), |last| finding.origins[last]);
                let mut earlier = self.origins_of(world, finding, origin);
                earlier.retain(|new| finding.origins.iter().all(|known| known != new) && *new != origin);
                earlier.dedup();
                finding.origins.splice(next..next, earlier);
                next += 1;
                if next > finding.origins.len() {
                    break;
                }
            }
            finding.is_still_blocked = is_still_blocked(world, finding);
        }
    }

    /// An error that a fault rule made up says nothing about the cluster or the record.
    fn injection(&self, finding: &Finding) -> Option<Reason> {
        use Cause::*;
        let takes_error_as_true = matches!(
            finding.cause,
            NotEnoughReplicas { .. }
                | CrashedBelowMinInSync { .. }
                | BatchTooLarge { .. }
                | OutOfSequence { .. }
                | MissingKey
        );
        let is_rule = |origin: &Origin| matches!(origin.cause, Fault(self::Fault::Rule(_)));
        let rule = self.recorded(finding.reason().at).into_iter().find(is_rule).filter(|_| takes_error_as_true)?;
        Some(rule.cause.at(finding.reason().at))
    }

    /// Waiting for metadata is hopeless if nothing will create the topic.
    fn missing_topic(&self, world: &World, finding: &Finding) -> Option<Reason> {
        let Cause::NoMetadata { topic, .. } = finding.cause else { return None };
        let is_missing = metadata(world.partition(PartitionId { topic, index: 0 })).is_none();
        (is_missing && !world.auto_creates_topics()).then(|| Cause::TopicNotCreated(topic).at(finding.reason().at))
    }

    /// A replica that can never return, because its broker has been removed.
    fn removed_replica(&self, world: &World, finding: &Finding, before: Stamp) -> Option<Origin> {
        finding.partitions.iter().find_map(|&partition| {
            let replicas = metadata(world.partition(partition))?.partition.replicas.iter().copied();
            let mut removed = replicas.filter(|broker| !world.brokers.contains_key(broker));
            let (broker, at) =
                removed.find_map(|broker| Some((broker, *self.cluster.removed_brokers.get(&broker)?)))?;
            (at.tick <= before.tick.plus_ms(RESUME_MS))
                .then(|| Cause::ReplicaOnRemovedBroker { broker, partition }.at(at).into())
        })
    }

    /// The evidence that was noted at this event.
    fn recorded(&self, at: Stamp) -> Vec<Origin> {
        self.attempts.evidence.get(&at.event).into_iter().flatten().map(|it| self.resolve(*it)).collect()
    }

    pub(super) fn resolve(&self, evidence: Evidence) -> Origin {
        match evidence {
            Evidence::Fault(id) => self.faults.origin(id),
            Evidence::Other(origin) => origin,
        }
    }

    /// A producer learns of a timeout or a takeover as an error about its epoch or its state.
    fn fencing(&self, finding: &Finding) -> Option<Reason> {
        let is_symptom = matches!(
            finding.cause,
            Cause::NotRetriable(ErrorCode::InvalidProducerEpoch | ErrorCode::InvalidTxnState)
                | Cause::TransactionFailed
                | Cause::FatalError(_)
                | Cause::OutputFailed { .. }
        );
        let mut producers = is_symptom.then(|| self.producers_of(finding))?.into_iter();
        let at = finding.reason().at;
        producers.find_map(|id| self.transactions.takeover_before(id, at).or(self.transactions.timeout_before(id, at)))
    }

    fn producers_of(&self, finding: &Finding) -> Vec<ProducerIndex> {
        match finding.client {
            Some(Client::Producer(id)) => vec![id],
            client => {
                let members = self.consumers.applications.values();
                let members = members.filter(|member| Some(Client::Group(member.group())) == client);
                members.filter_map(|member| member.handler.as_ref()?.0.producer).collect()
            }
        }
    }

    /// What led to one of a finding's causes. Several faults may have done so together.
    fn origins_of(&self, world: &World, finding: &Finding, Origin { cause, event, tick, .. }: Origin) -> Vec<Origin> {
        use Cause::*;
        let at = Stamp { event, tick };
        let origins = |faults: Vec<FaultId>| faults.into_iter().map(|id| self.faults.origin(id)).collect::<Vec<_>>();
        let periods = || finding.partitions.iter().filter_map(|id| self.replication.at(*id, at));
        // A finding's partitions may have changed at different times. Its event is the first.
        let deciding = || periods().max_by_key(|period| (period.since == at, period.isr.len() < period.replicas));
        let absences = |period: Option<&super::replication::Period>, until| {
            origins(period.map(|period| period.behind_absences(until, &self.faults)).unwrap_or_default())
        };
        match cause {
            NotEnoughReplicas { .. }
            | CrashedBelowMinInSync { .. }
            | BelowMinInSync { .. }
            | WasBelowMinInSync { .. }
                if let Some(removal) = self.removed_replica(world, finding, at) =>
            {
                vec![removal]
            }
            DeliveryTimeout { .. }
            | BufferFull { .. }
            | RetriesExhausted { .. }
            | NotRetriable(_)
            | Retried { .. }
            | Overtaken { .. }
            | RequestDropped
            | CrashedWhileRetrying { .. }
            | NotReplicated { .. } => self.recorded(at),
            NotEnoughReplicas { .. } | CrashedBelowMinInSync { .. } => absences(deciding(), tick),
            BelowMinInSync { .. } | AllReplicasDown => absences(deciding(), world.tick),
            NoLeader { replicas, .. } => {
                let eligible = deciding().map(|period| period.eligible).filter(|ids| replicas > 1 && !ids.is_empty());
                let awaited = eligible.map(|ids| Awaited(self::Awaited::Eligible(ids)).at(at).into());
                awaited.into_iter().chain(absences(deciding(), world.tick)).collect()
            }
            NoCoordinator { partition, .. } | CoordinatorBelowMinInSync { partition, .. } => {
                absences(self.replication.at(partition, at), world.tick)
            }
            WasOffline { partition, .. } | WasBelowMinInSync { partition, .. } => {
                let (period, span) = self.replication.periods(partition).find(|(it, _)| it.since == at).unzip();
                // The fault that ended the outage is over a moment before.
                let end = span.map_or(tick, |span| span.end.min(world.tick));
                absences(period, tick.plus_ms((end.0 - tick.0) / 2))
            }
            UncleanElection { leader, .. } => {
                let mut elected = finding.partitions.iter().filter_map(|id| {
                    let mut periods = self.replication.periods(*id).map(|(period, _)| period);
                    periods.find(|period| period.since == at).and(periods.next())
                });
                origins(elected.next().map(|it| it.behind_absence(leader, tick, &self.faults)).unwrap_or_default())
            }
            Retrying(_) | RequestUnanswered | Awaited(self::Awaited::Sending) if finding.kind == FindingKind::Stuck => {
                self.behind_pending(world, finding).unwrap_or_default()
            }
            CommitFailed { consumer, .. } if finding.kind >= FindingKind::Stuck => {
                self.behind_commits(world, consumer, at)
            }
            _ => self.earlier_cause(world, finding, cause.at(at)).into_iter().collect(),
        }
    }

    fn behind_pending(&self, world: &World, finding: &Finding) -> Option<Vec<Origin>> {
        let Client::Producer(id) = finding.client? else { return None };
        let oldest = self.producers.pending(id).find(|send| finding.partitions.contains(&send.partition))?;
        let origin = self.resolve(self.behind_write(id, oldest.partition, oldest.created, world.tick)?);
        let follower = slow_follower(origin, world.partition(oldest.partition));
        let awaited = follower.map(|broker| Cause::Awaited(Awaited::Follower(broker)).at(finding.reason().at).into());
        Some(awaited.into_iter().chain([origin]).collect())
    }

    /// What a consumer's commits are waiting for now, if that began before they failed and is enough to fail them.
    fn behind_commits(&self, world: &World, consumer: ConsumerIndex, failed: Stamp) -> Vec<Origin> {
        let Some(view) = world.group_partition(consumer).map(|id| world.partition(id)) else { return Vec::new() };
        let timeout = Tick::ZERO..Tick(OFFSETS_COMMIT_TIMEOUT_MS);
        let blockers = waits::at_coordinator(world, consumer.into()).into_iter().flat_map(|wait| wait.blockers(view));
        let enough = blockers.filter(|blocker| blocker.delay_ms().is_none_or(|ms| explains(ms.into(), &timeout)));
        let faults = enough.filter_map(|blocker| self.faults.find_active(|fault| fault.is(&blocker)));
        let mut origins: Vec<_> =
            faults.map(|id| self.faults.origin(id)).filter(|it| it.event < failed.event).collect();
        if let Some(broker) = origins.first().and_then(|origin| slow_follower(*origin, view)) {
            origins.insert(0, Cause::Awaited(Awaited::CoordinatorFollower(view.id, broker)).at(failed).into());
        }
        origins
    }

    fn earlier_cause(&self, world: &World, finding: &Finding, Reason { cause, at }: Reason) -> Option<Origin> {
        use Cause::*;
        let (Stamp { event, tick }, mut partitions) = (at, finding.partitions.iter().copied());
        let group = if let Some(Client::Group(group)) = finding.client { Some(group) } else { None };
        match cause {
            MemberExpelled { consumer, .. } => {
                let member = self.consumers.applications.get(&consumer)?.settings.member?;
                let heartbeats = Hop::between(consumer, self.signals.coordinator(member.group, at)?);
                let session = tick.plus_ms(-i64::from(member.session_ms))..tick;
                main_holdup(self.faults.holdups(&heartbeats, &session, 1), &session).map(|id| self.faults.origin(id))
            }
            Cause::Fault(self::Fault::Crashed(Endpoint::Broker(broker))) | NotRunning(Endpoint::Broker(broker)) => {
                let mut full_disks = self.cluster.full_disks.iter().copied();
                full_disks.find(|full| full.cause == DiskFull { broker } && full.at.tick == tick).map(Origin::from)
            }
            Work(WorkCause::AwaitedCommit { consumer }) => {
                let member = self.consumers.applications.get(&consumer)?.settings.member?;
                let (path, wait) =
                    (Hop::between(consumer, self.signals.coordinator(member.group, at)?), tick..finding.tick);
                return main_holdup(self.faults.holdups(&path, &wait, 1), &wait).map(|id| self.faults.origin(id));
            }
            FatalError(_) => self.fencing(finding).map(Origin::from),
            NoCommittedOffset { .. } => partitions.find_map(|id| {
                let client @ Client::Group(group) = finding.client? else { return None };
                let missed_commit = self.consumers.groups.get(&group)?.progress.get(&id)?.missed_commit;
                self.late_discovery(client, id, tick).or(missed_commit.map(Origin::from))
            }),
            DiskFilledBy { topic, hold: Hold::LastStableOffset(offset), .. } => {
                let mut views = world.partition_views().filter(|view| view.id.topic == topic);
                views.find_map(|view| self.cleaner_blocker(view, offset)).map(Origin::from)
            }
            // The transaction may have begun after the value was replaced.
            StaleValue { hold: Hold::LastStableOffset(offset), .. } => {
                return partitions.find_map(|id| self.cleaner_blocker(world.partition(id), offset)).map(Origin::from);
            }
            DiskFull { broker } => self.disk_filler(world, broker, at).map(|cause| cause.at(at).into()),
            CommittedBeforeProcessing { consumer } => behind_early_commit(world, consumer, at).map(Origin::from),
            PollIntervalTooShort { interval_ms } => {
                behind_missed_poll(world, group?, interval_ms, tick).map(Origin::from)
            }
            LockExpired { lock_ms } => behind_expired_lock(world, group?, lock_ms, tick).map(Origin::from),
            WorkCrashed { failure, .. } | WorkSkipped { failure, .. } | DeadLettered { failure, .. } => {
                behind_giving_up(world, group?, failure, at).map(Origin::from)
            }
            OutputMissing { consumer } => {
                self.commit_mode(consumer, CommitMode::Auto, CommitsWithoutOutput { consumer })
            }
            _ => None,
        }
        .filter(|origin| origin.event <= event)
    }

    /// The creation of a partition that a running group had only just noticed by then.
    pub(super) fn late_discovery(&self, client: Client, partition: PartitionId, by: Tick) -> Option<Origin> {
        let created = self.replication.created(partition)?;
        let members = self
            .consumers
            .applications
            .values()
            .filter(|member| Client::Group(member.group()) == client && member.started < created);
        let noticed = members
            .filter_map(|member| member.found_partitions)
            .find(|at| created < *at && (0..=RESUME_MS).contains(&(by.0 - at.tick.0)))?;
        Some(Cause::PartitionAdded { unnoticed_ms: noticed.tick.0 - created.tick.0 }.at(created).into())
    }

    fn commit_mode(&self, consumer: ConsumerIndex, mode: CommitMode, cause: Cause) -> Option<Origin> {
        let (settings, configured) = self.consumers.applications.get(&consumer)?.handler.as_ref()?;
        (settings.commit == mode).then(|| cause.at(*configured).into())
    }
}

fn is_still_blocked(world: &World, finding: &Finding) -> bool {
    let (Some(Client::Producer(id)), Some(&partition)) = (finding.client, finding.partitions.first()) else {
        return false;
    };
    let view = world.partition(partition);
    let mut blockers = waits::in_partition(view, id.into()).into_iter().flat_map(|wait| wait.blockers(view));
    // A leader that has failed is about to be replaced, so only the producer's own way counts.
    blockers.any(|blocker| {
        let is_named = |origin: &Origin| matches!(origin.cause, Cause::Fault(fault) if fault.is(&blocker));
        blocker.delay_ms().is_none()
            && !matches!(blocker, Blocker::NotRunning(..))
            && finding.origins.iter().any(is_named)
    })
}

/// A slow disk doesn't say whose replica it holds.
fn slow_follower(origin: Origin, view: PartitionView<'_>) -> Option<BrokerId> {
    let Cause::Fault(Fault::SlowDisk(broker, _)) = origin.cause else { return None };
    Some(broker).filter(|broker| waits::running_leader(view).is_some_and(|leader| leader != *broker))
}
