//! Follows each finding back from its last error to the first thing that went wrong.
//!
//! Every step needs an event. Where there is none, the chain ends.

use kafka_lab_sim::application::CommitMode;

use super::faults::Fault;
use super::finding::{Findings, Origin, Reason, Stamp};
use super::journeys::Obstacle;
use super::pauses::RESUME_MS;
use super::{Cause, Client, Finding, Summarizer};
use crate::cleanup::Hold;
use crate::command::Acks;
use crate::ids::{ConsumerIndex, Endpoint, ProducerIndex};
use crate::ids::{PartitionId, Tick};
use crate::world::{ErrorCode, World};

impl Summarizer {
    pub(super) fn trace_origins(&self, world: &World, findings: &mut Findings) {
        findings.replace_symptoms(|finding| {
            // A fatal error is worth a warning of its own, because the program has to exit.
            let reason = self.fencing(finding).filter(|_| !matches!(finding.cause, Cause::FatalError(_)))?;
            Some(Obstacle { reason, attempts: 0, failed_write: None })
        });
        for finding in findings.iter_mut() {
            while let Some(origin) = self.next_origin(world, finding) {
                finding.origins.push(origin);
            }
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

    fn next_origin(&self, world: &World, finding: &Finding) -> Option<Origin> {
        use Cause::*;
        let Origin { cause, event, tick, .. } = finding.origins.last().copied().unwrap_or(finding.reason().into());
        let (at, mut partitions) = (Stamp { event, tick }, finding.partitions.iter().copied());
        match cause {
            DeliveryTimeout { timeout_ms, .. } => self.behind_write(world, finding, Some(timeout_ms.into())),
            BufferFull { max_block_ms: ms, .. } | WritesPaused { ms, .. } => {
                self.behind_write(world, finding, Some(ms))
            }
            RetriesExhausted { .. }
            | Retried { .. }
            | Overtaken { .. }
            | OvertakenInTransit { .. }
            | RequestDropped
            | CrashedWhileRetrying { .. } => self.behind_write(world, finding, None),
            NotEnoughReplicas { .. }
            | CrashedBelowMinInSync { .. }
            | BelowMinInSync { .. }
            | NoLeader { .. }
            | AllReplicasDown
            | NotReplicated { .. } => partitions.find_map(|id| self.faults.behind_small_isr(id, at)),
            WasOffline { partition, .. }
            | WasBelowMinInSync { partition, .. }
            | NoCoordinator { partition, .. }
            | CoordinatorBelowMinInSync { partition, .. } => self.faults.behind_small_isr(partition, at),
            UncleanElection { leader, .. } => partitions.find_map(|id| self.faults.behind_absence(id, leader, at)),
            MemberExpelled { consumer, .. } => {
                let session_ms = self.consumers.applications.get(&consumer)?.settings.member?.session_ms;
                self.faults.at_node(consumer.into(), &(tick.plus_ms(-i64::from(session_ms))..tick))
            }
            Cause::Fault(self::Fault::Crashed(Endpoint::Broker(broker))) | NotRunning(Endpoint::Broker(broker)) => {
                let mut full_disks = self.cluster.full_disks.iter().copied();
                full_disks.find(|full| full.cause == DiskFull { broker } && full.at.tick == tick).map(Origin::from)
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
            CommittedBeforeProcessing { consumer } => {
                self.commit_mode(consumer, CommitMode::Before, CommitsFirst { consumer })
            }
            OutputMissing { consumer } => {
                self.commit_mode(consumer, CommitMode::Auto, CommitsWithoutOutput { consumer })
            }
            _ => None,
        }
        .filter(|origin| origin.event <= event)
    }

    /// What was in a producer's way while it waited. By default, that is for one request.
    fn behind_write(&self, world: &World, finding: &Finding, waited_ms: Option<i64>) -> Option<Origin> {
        let Client::Producer(id) = finding.client? else { return None };
        let settings = world.producers.get(&id)?.settings;
        let window = finding.tick.plus_ms(-waited_ms.unwrap_or(settings.request_timeout_ms.into()))..finding.tick;
        // A record that never entered the buffer has no partition, but waited for those that filled it.
        let used = self.pauses.partitions_of(id).filter(|_| finding.partitions.is_empty());
        finding.partitions.iter().copied().chain(used).find_map(|partition| {
            let blocks =
                |outage: &Origin| settings.acks == Acks::All || matches!(outage.cause, Cause::WasOffline { .. });
            let outage = waited_ms.and_then(|_| self.faults.outage(partition, &window)).filter(blocks);
            outage.or_else(|| self.faults.on_path(id.into(), partition, &window))
        })
    }

    /// The creation of a partition that a running group had only just noticed by then.
    pub(super) fn late_discovery(&self, client: Client, partition: PartitionId, by: Tick) -> Option<Origin> {
        let created = self.faults.created(partition)?;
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
