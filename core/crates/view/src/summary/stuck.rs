//! Clients that can't make progress. Waiting isn't enough for that: something has to be in the way.

use super::finding::{Findings, Reason, Stamp};
use super::{Cause, Client, FindingKind, Summarizer};
use crate::command::{Acks, Link};
use crate::ids::{Endpoint, GroupId, Offset, PartitionId, ProducerIndex, TopicName};
use crate::state::Known;
use crate::world::{Consumer, PartitionView, Process, World};
use std::collections::BTreeMap;

/// How long a fault or an open transaction may hold records up before they are stuck. A failover takes less.
const GRACE_MS: i64 = 15_000;

impl Summarizer {
    pub(super) fn report_stuck(&self, world: &World, findings: &mut Findings) {
        for ((producer, partition), (records, oldest)) in self.producers.backlogs() {
            if let Some(reason) = self.producer_blocker(world.partition(partition), producer, oldest) {
                findings.add(FindingKind::Stuck, Client::Producer(producer), reason, (partition, records));
            }
        }
        for producer in world.producers.values().filter(|producer| !producer.ended) {
            if let Some(reason) = self.transaction_coordinator_blocker(world, producer.id) {
                findings.entry(FindingKind::Stuck, Some(Client::Producer(producer.id)), reason);
            }
        }
        for (group, members) in live_groups(world) {
            self.report_stuck_group(world, group, &members, findings);
        }
    }

    fn producer_blocker(&self, partition: PartitionView<'_>, id: ProducerIndex, oldest: Stamp) -> Option<Reason> {
        let (world, settings) = (partition.world, self.producers.settings(id));
        let lacks_id = world.producers.get(&id)?.needs_producer_id() && world.active_controller().is_none();
        if let Some(at) = self.producers.id_unavailable.get(&id).filter(|_| lacks_id) {
            return Some(Cause::NoProducerId.at(*at));
        }
        self.partition_blocker(partition, id.into(), settings.acks == Acks::All, oldest)
            .or_else(|| self.transaction_coordinator_blocker(world, id))
    }

    fn transaction_coordinator_blocker(&self, world: &World, id: ProducerIndex) -> Option<Reason> {
        let partition = world.partition_of_transaction(self.producers.settings(id).transactional_id?);
        self.coordinator_blocker(world, TopicName::TRANSACTIONS, partition)
    }

    fn report_stuck_group(&self, world: &World, id: GroupId, members: &[&Consumer], findings: &mut Findings) {
        let (Some(group), client) = (self.consumers.groups.get(&id), Client::Group(id)) else { return };
        let member = members.iter().find(|member| member.settings.member.is_some());
        let coordinator = member
            .and_then(|member| self.coordinator_blocker(world, TopicName::OFFSETS, world.group_partition(member.id)));
        let stopped = |member: &Consumer| {
            Some(Cause::NoPosition(member.stopped?).at(self.consumers.consumers.get(&member.id)?.stopped))
        };
        for reason in members.iter().filter_map(|member| stopped(member)).chain(coordinator) {
            findings.entry(FindingKind::Stuck, Some(client), reason);
        }
        for (partition, progress) in &group.progress {
            let (Some(tracked), Some(from)) = (self.cluster.partitions.get(partition), progress.frontier()) else {
                continue;
            };
            let mut unread = tracked.log.records(from..tracked.log.end());
            let Some((next, _, written)) = unread.next() else { continue };
            let view = world.partition(*partition);
            let owners = members.iter().filter(|member| view.place(member.id).is_some_and(|place| place.assigned));
            let reason = match owners.min_by_key(|owner| owner.process() != Process::Up) {
                Some(owner) => stopped(owner).or_else(|| self.consumer_blocker(view, owner, next, written)),
                None => coordinator.or_else(|| {
                    let owner = self.consumers.consumers.get(&progress.owner?)?;
                    owner.why_unassigned(*partition).filter(|reason| is_overdue(world, reason.at.max(written)))
                }),
            };
            if let Some(reason) = reason {
                findings.add(FindingKind::Stuck, client, reason, (*partition, 1 + unread.count()));
            }
        }
    }

    fn consumer_blocker(
        &self,
        partition: PartitionView<'_>,
        consumer: &Consumer,
        next: Offset,
        written: Stamp,
    ) -> Option<Reason> {
        let needs_replication = partition.leader().is_some_and(|(leader, _)| next >= leader.high_watermark);
        self.partition_blocker(partition, consumer.id.into(), needs_replication, written).or_else(|| {
            let (offset, reason) = self.open_transaction(partition)?;
            (consumer.settings.reads_committed && offset <= next).then_some(reason)
        })
    }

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

    fn coordinator_blocker(&self, world: &World, topic: TopicName, partition: Option<PartitionId>) -> Option<Reason> {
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
            _ => Cause::NoCoordinator { partition, replicas: registration.replicas.len() },
        };
        Some(cause.at(reason.at))
    }

    /// Whether the partition is offline or below its minimum ISR.
    pub(super) fn unavailability(&self, partition: PartitionView<'_>) -> Option<Reason> {
        let (changed, known) = (self.cluster.partitions.get(&partition.id)?.changed?, metadata(partition)?);
        let (replicas, in_sync, min_in_sync) =
            (known.partition.replicas.len(), known.partition.isr.len(), known.min_in_sync());
        match known.partition.leader {
            None => Some(Cause::NoLeader { replicas, unclean_elections: known.topic.unclean_elections }.at(changed)),
            Some(_) => (in_sync < min_in_sync).then(|| Cause::BelowMinInSync { in_sync, min_in_sync }.at(changed)),
        }
    }

    /// What keeps a client from the leader or, if it `needs_replication`, the leader from its in-sync followers.
    fn partition_blocker(
        &self,
        partition: PartitionView<'_>,
        client: Endpoint,
        needs_replication: bool,
        waiting_since: Stamp,
    ) -> Option<Reason> {
        let blocks = |reason: &Reason| needs_replication || matches!(reason.cause, Cause::NoLeader { .. });
        if let Some(reason) = self.unavailability(partition).filter(blocks) {
            return Some(reason);
        }
        let (world, registration) = (partition.world, &metadata(partition)?.partition);
        let leader = registration.leader?.into();
        let followers = registration.isr.iter().filter(|_| needs_replication).map(|id| Endpoint::from(*id));
        let faults = [leader, client].into_iter().chain(followers).flat_map(|peer| {
            let link = Link { from: peer, to: leader };
            [self.process_fault(peer), self.link_fault(world, link), self.link_fault(world, link.back())]
        });
        faults.flatten().find(|reason| is_overdue(world, reason.at.max(waiting_since)))
    }

    fn process_fault(&self, process: Endpoint) -> Option<Reason> {
        self.cluster.not_running.get(&process).map(|at| Cause::NotRunning(process).at(*at))
    }

    fn link_fault(&self, world: &World, link: Link) -> Option<Reason> {
        let is_down = world.network.cut.contains_key(&link) || world.network.held.contains_key(&link);
        self.cluster.link_faults.get(&link).filter(|_| is_down).map(|at| Cause::LinkDown(link).at(*at))
    }
}

fn is_overdue(world: &World, since: Stamp) -> bool {
    since.tick.plus_ms(GRACE_MS) <= world.tick
}

/// The newest metadata that any broker or controller has about a partition.
pub(super) fn metadata(partition: PartitionView<'_>) -> Option<&Known> {
    let active = partition.world.active_controller().and_then(|active| partition.state.known.get(&active.id.into()));
    let newest = || partition.state.known.values().max_by_key(|known| known.partition.partition_epoch);
    active.or_else(newest).filter(|known| known.partition.is_known())
}

/// The consumers that haven't crashed or closed, by group.
pub(super) fn live_groups(world: &World) -> BTreeMap<GroupId, Vec<&Consumer>> {
    let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for consumer in world.consumers.values().filter(|consumer| !matches!(consumer.process(), Process::Down { .. })) {
        groups.entry(consumer.group()).or_default().push(consumer);
    }
    groups
}
