//! Turns what `waits` finds into causes: each gets the event at which it began, and counts once it has lasted.

use super::finding::{Reason, Stamp};
use super::{Cause, Summarizer};
use crate::command::Link;
use crate::ids::{BrokerId, Endpoint, Offset, PartitionId, TopicName};
use crate::state::Known;
use crate::waits::{self, Blocker, Wait};
use crate::world::{PartitionView, Process, World};

/// How long a fault or an open transaction may hold records up before they are stuck. A failover takes less.
pub(super) const GRACE_MS: i64 = 15_000;

impl Summarizer {
    /// The last stable offset, if the transaction that begins there is hanging or has been open for long.
    pub(super) fn open_transaction(&self, partition: PartitionView<'_>) -> Option<(Offset, Reason)> {
        let ((leader, _), world) = (partition.leader()?, partition.world);
        let offset = Some(leader.last_stable_offset()).filter(|offset| *offset < leader.high_watermark)?;
        let producer = leader.log.batches_from(offset).next()?.batch.producer_id;
        let written = self.cluster.partitions.get(&partition.id)?.log.written_at(offset)?;
        let cause = match self.transactions.timeout_ms(producer, partition.id) {
            Some(timeout_ms) => is_overdue(world, written).then_some(Cause::OpenTransaction { timeout_ms })?,
            // Its marker may be written already, and only waiting for the high watermark.
            None if leader.log.batches_from(leader.high_watermark).any(|batch| batch.batch.producer_id == producer) => {
                return None;
            }
            None => Cause::HangingTransaction {
                verification: world.topic.transaction_checks.verifies_partitions,
                version: world.topic.transaction_version.level(),
            },
        };
        Some((offset, cause.at(written)))
    }

    pub(super) fn coordinator_blocker(
        &self,
        world: &World,
        topic: TopicName,
        partition: Option<PartitionId>,
    ) -> Option<Reason> {
        let Some(partition) = partition.filter(|id| metadata(world.partition(*id)).is_some()) else {
            return self.cluster.missing_topics.get(&topic).copied();
        };
        let view = world.partition(partition);
        let registration = &metadata(view)?.partition;
        let reason = self.unavailability(view).or_else(|| {
            self.process_fault(registration.leader?.into()).filter(|reason| is_overdue(world, reason.at))
        })?;
        let cause = match reason.cause {
            Cause::BelowMinInSync { in_sync, min_in_sync } => {
                Cause::CoordinatorBelowMinInSync { partition, in_sync, min_in_sync }
            }
            Cause::NotRunning(_) if registration.replicas.len() > 1 => return Some(self.or_lost_quorum(view, reason)),
            _ => Cause::NoCoordinator { partition, replicas: registration.replicas.len() },
        };
        Some(cause.at(reason.at))
    }

    /// Whether the partition is offline or below its minimum ISR.
    pub(super) fn unavailability(&self, partition: PartitionView<'_>) -> Option<Reason> {
        let (changed, known) = (self.cluster.partitions.get(&partition.id)?.changed?, metadata(partition)?);
        let (replicas, in_sync, min_in_sync) =
            (known.partition.replicas.len(), known.partition.isr.len(), known.min_in_sync());
        let is_down = |id: &BrokerId| partition.world.process((*id).into()) != Process::Up;
        match known.partition.leader {
            None if replicas > 1 && known.partition.replicas.iter().all(is_down) => {
                Some(Cause::AllReplicasDown.at(changed))
            }
            None if !known.partition.replicas.iter().all(is_down)
                && let Some(reason) = self.lost_quorum(partition.world) =>
            {
                Some(reason)
            }
            None => Some(Cause::NoLeader { replicas, unclean_elections: known.topic.unclean_elections }.at(changed)),
            Some(_) => (in_sync < min_in_sync).then(|| Cause::BelowMinInSync { in_sync, min_in_sync }.at(changed)),
        }
    }

    /// The first fault behind a client's waits that has lasted. Followers only count if it `needs_replication`.
    pub(super) fn partition_blocker(
        &self,
        partition: PartitionView<'_>,
        client: Endpoint,
        needs_replication: bool,
        waiting_since: Stamp,
    ) -> Option<Reason> {
        let blocks = |reason: &Reason| needs_replication || !matches!(reason.cause, Cause::BelowMinInSync { .. });
        if let Some(reason) = self.unavailability(partition).filter(blocks) {
            return Some(reason);
        }
        // A producer whose request is lost waits for its timeout, whatever becomes of the old leader.
        let producer = if let Endpoint::Producer(id) = client { partition.producer(id) } else { None };
        let awaits_timeout =
            producer.is_some_and(|it| it.in_flight().any(|(asked, _)| waits::is_lost(partition, asked)));
        let fault = waits::in_partition(partition, client)
            .into_iter()
            .filter(|wait| !awaits_timeout || !matches!(wait, Wait::DeposedLeader(_)))
            .filter(|wait| needs_replication || !wait.is_for_replication())
            .flat_map(|wait| wait.blockers(partition))
            .filter_map(|blocker| self.dated(&blocker))
            .find(|reason| is_overdue(partition.world, reason.at.max(waiting_since)))?;
        Some(self.or_lost_quorum(partition, fault))
    }

    /// A blocker, with the event that brought it about. A mere delay makes nothing stuck.
    fn dated(&self, blocker: &Blocker) -> Option<Reason> {
        match *blocker {
            Blocker::NotRunning(process, _) => self.process_fault(process),
            Blocker::LinkDown { link, .. } => Some(Cause::LinkDown(link).at(*self.cluster.link_faults.get(&link)?)),
            _ if blocker.delay_ms().is_some() => None,
            _ => Some(self.faults.origin(self.faults.find_active(|fault| fault.is(blocker))?).into()),
        }
    }

    pub(super) fn process_fault(&self, process: Endpoint) -> Option<Reason> {
        self.cluster.not_running.get(&process).map(|at| Cause::NotRunning(process).at(*at))
    }

    pub(super) fn faults_between(&self, world: &World, from: Endpoint, to: Endpoint) -> impl Iterator<Item = Reason> {
        waits::between(world, from, to).filter_map(|blocker| self.dated(&blocker))
    }

    /// Controllers that only can't reach each other get the grace period.
    pub(super) fn lost_quorum(&self, world: &World) -> Option<Reason> {
        let Wait::NoMajority { running, voters } = waits::no_majority(world)? else { return None };
        let ids = || world.controllers.keys().copied().map(Endpoint::from);
        let faults = ids().flat_map(|from| ids().flat_map(move |to| self.faults_between(world, from, to)));
        let at = faults.map(|reason| reason.at).max()?;
        (running <= voters / 2 || is_overdue(world, at)).then(|| Cause::QuorumLost { running, voters }.at(at))
    }

    /// A fault at one of several in-sync replicas only lasts because no controller can replace it.
    pub(super) fn or_lost_quorum(&self, partition: PartitionView<'_>, fault: Reason) -> Reason {
        let is_up = |id: &BrokerId| partition.world.process((*id).into()) == Process::Up;
        let has_spare = metadata(partition).is_some_and(|known| known.partition.isr.iter().any(is_up));
        let is_at_broker = matches!(
            fault.cause,
            Cause::NotRunning(Endpoint::Broker(_))
                | Cause::LinkDown(Link { from: Endpoint::Broker(_), to: Endpoint::Broker(_) })
        );
        self.lost_quorum(partition.world).filter(|_| has_spare && is_at_broker).unwrap_or(fault)
    }
}

pub(super) fn is_overdue(world: &World, since: Stamp) -> bool {
    since.tick.plus_ms(GRACE_MS) <= world.tick
}

/// `None` until the partition has been created.
pub(super) fn metadata(partition: PartitionView<'_>) -> Option<&Known> {
    crate::queries::metadata(partition).filter(|known| known.partition.is_known())
}
