//! States that harm no record yet, but that an operator would ask about.

use super::finding::{Findings, Reason};
use super::group::Group;
use super::log::{OFFSET_MAX, ids};
use super::overdue::{is_overdue, metadata};
use super::stuck::live_members;
use super::{Cause, Client, FindingKind, GroupCause, Summarizer};
use crate::command::{GroupProtocol, RemoteAssignor};
use crate::groups::GroupPhase;
use crate::groups::member::Step;
use crate::ids::{GroupId, Offset, PartitionId};
use crate::world::{Consumer, PartitionView, Process, World};
use kafka_lab_model::assignors::Assignor;
use std::collections::BTreeMap;

impl Summarizer {
    pub(super) fn report_warnings(&self, world: &World, findings: &mut Findings) {
        self.cluster.full_disks.iter().for_each(|reason| findings.warn(None, *reason, None));
        self.report_stalled_operations(world, findings);
        for (topic, reason) in &self.cluster.missing_topics {
            if metadata(world.partition(PartitionId { topic: *topic, index: 0 })).is_none() {
                findings.warn(None, *reason, None);
            }
        }
        for partition in world.partition_views().filter(|partition| !partition.id.topic.is_internal()) {
            let open = self.open_transaction(partition).map(|(_, reason)| reason);
            let hanging = open.filter(|reason| matches!(reason.cause, Cause::HangingTransaction { .. }));
            for reason in [self.unavailability(partition), hanging].into_iter().flatten() {
                findings.warn(None, reason, Some(partition.id));
            }
            self.report_abandoned_transaction(partition, findings);
            self.report_overdue_records(partition, findings);
        }
        for &group in self.consumers.groups.keys() {
            let members = live_members(world, group);
            members.iter().for_each(|member| self.report_consumer(world, member, findings));
            if let Some(reason) = self.idle_members(world, group, &members) {
                findings.about_group(FindingKind::Note, group, reason, None);
            }
            if let Some(reason) = self.unjoined(world, &members) {
                findings.warn(Some(Client::Group(group)), reason, None);
            }
            // The next automatic commit saves the position, which is past the marker.
            if !members.is_empty() && members.iter().all(|member| member.settings.auto_commit_ms.is_none()) {
                self.report_marker_lag(group, findings);
            }
        }
    }

    /// Notes the records that a group's first position left behind, unless they count as skipped.
    pub(super) fn report_late_start(&self, group: &Group, findings: &mut Findings) -> Option<()> {
        let (mut records, mut partitions, mut first) = (0, Vec::new(), None);
        for (&partition, progress) in &group.progress {
            let Some((start, reason)) = progress.initial_reset else { continue };
            let log = self.cluster.log(partition);
            let earlier = log.entries.range(ids(Offset::ZERO..start.min(progress.first_position().unwrap_or(start))));
            let unread = earlier.filter(|(id, entry)| {
                entry.written < progress.subscribed && log.cleanup(id).is_none() && !log.is_aborted(id)
            });
            let count = unread.count();
            if count > 0 {
                records += count;
                partitions.push(partition);
                first.get_or_insert(reason);
            }
        }
        let Reason { cause: Cause::Group(GroupCause::StartedPast { reset, .. }), at } = first? else { return None };
        let is_told = findings
            .iter()
            .flat_map(|it| &it.origins)
            .any(|origin| origin.cause == Cause::Group(GroupCause::StartedPast { group: group.id, reset }));
        if !is_told {
            findings.about_group(
                FindingKind::Note,
                group.id,
                GroupCause::StartedAtEnd { records, reset }.at(at),
                partitions,
            );
        }
        Some(())
    }

    fn report_abandoned_transaction(&self, partition: PartitionView<'_>, findings: &mut Findings) -> Option<()> {
        let (offset, open) =
            self.open_transaction(partition).filter(|(_, it)| matches!(it.cause, Cause::OpenTransaction { .. }))?;
        let (leader, _) = partition.leader()?;
        let id = leader.log.batches_from(offset).next()?.name_at(offset)?.producer;
        partition.world.producers.get(&id).filter(|producer| producer.ended)?;
        let blocks_compaction = leader.known.log.is_some_and(|log| log.cleanup.compacts());
        let reason = Cause::TransactionAbandoned { blocks_compaction }.at(open.at);
        findings.warn(Some(Client::Producer(id)), reason, Some(partition.id));
        Some(())
    }

    fn report_stalled_operations(&self, world: &World, findings: &mut Findings) {
        self.lost_quorum(world).into_iter().for_each(|reason| findings.warn(None, reason, None));
        for (id, partition) in &self.cluster.partitions {
            if let Some(began) = partition.reassigned.filter(|at| is_overdue(world, *at))
                && let Some(known) = metadata(world.partition(*id))
            {
                let (target, isr) =
                    (known.partition.adding.iter().chain(&known.partition.replicas), &known.partition.isr);
                let awaited = target.copied().find(|id| !isr.contains(id));
                findings.warn(None, Cause::ReassignmentStalled { awaited }.at(began), Some(*id));
            }
        }
        for broker in world.brokers.values().filter(|it| it.duties.stopping && it.process == Process::Up) {
            if let Some(at) = self.cluster.stop_requests.get(&broker.id.into()).filter(|at| is_overdue(world, **at)) {
                findings.warn(None, Cause::ShutdownStalled { broker: broker.id }.at(*at), None);
            }
        }
        // A controller would have replaced such a leader by now.
        for view in world.partition_views().filter(|view| !view.id.topic.is_internal()) {
            let fault = metadata(view).and_then(|known| self.process_fault(known.partition.leader?.into()));
            if let Some(reason) = fault.filter(|it| is_overdue(world, it.at)) {
                findings.warn(None, self.or_lost_quorum(view, reason), Some(view.id));
            }
        }
    }

    fn report_consumer(&self, world: &World, consumer: &Consumer, findings: &mut Findings) {
        let (id, client) = (consumer.id, Some(Client::Group(consumer.group())));
        let Some(application) = self.consumers.applications.get(&id) else { return };
        self.report_expired_rows(world, consumer, findings);
        let is_lasting = |it: &Reason| match it.cause {
            Cause::CommitOutsideGroup { .. } => true,
            _ => is_overdue(world, it.at) && it.at > application.assigned && world.places(id).next().is_some(),
        };
        let (topic, reads_all) = (consumer.topic(), consumer.settings.member.is_some_and(|it| it.every_topic));
        let lacks_topic = !reads_all && metadata(world.partition(PartitionId { topic, index: 0 })).is_none();
        let reasons = [
            application.commit_failure.filter(is_lasting),
            lacks_topic.then(|| Cause::TopicMissing(topic).at(application.started)),
            application.dropped_row.map(|at| Cause::ProgramDropsRecords { consumer: id }.at(at)),
        ];
        reasons.into_iter().flatten().for_each(|reason| findings.warn(client, reason, None));
        for (partition, _) in world.places(id).filter(|_| consumer.settings.program.is_some()) {
            let progress = self.consumers.groups.get(&consumer.group()).and_then(|it| it.progress.get(&partition));
            if progress.is_some_and(|it| it.is_table_incomplete(self.cluster.log(partition), id, application.started)) {
                findings.warn(
                    client,
                    Cause::TableIncomplete { consumer: id }.at(application.assigned),
                    Some(partition),
                );
            }
        }
    }

    fn idle_members(&self, world: &World, group: GroupId, consumers: &[&Consumer]) -> Option<Reason> {
        let GroupId::Named(group) = group else { return None };
        world.group_state(group).filter(|(phase, _)| *phase == GroupPhase::Stable)?;
        let members =
            || consumers.iter().filter_map(|consumer| Some((consumer.id, &consumer.membership.as_ref()?.member)));
        let settled_on_range = members().all(|(_, member)| {
            let uses_range = match member.settings.protocol {
                GroupProtocol::Classic => member.settings.strategies.first == Assignor::Range,
                GroupProtocol::Consumer => member.settings.remote_assignor == RemoteAssignor::Range,
            };
            uses_range && member.step == Step::Member && member.settings.every_topic
        });
        let (id, busiest) = members().max_by_key(|(_, member)| member.owned.len())?;
        let idle = members().filter(|(_, member)| member.owned.is_empty()).count();
        let cause = Cause::IdleMembers { idle, protocol: busiest.settings.protocol };
        let assigned = self.consumers.applications.get(&id)?.assigned;
        let partitions = members().map(|(_, member)| member.owned.len()).sum();
        let is_settled = members().all(|(_, member)| member.step == Step::Member);
        let subscribed =
            world.partitions_of_users().into_iter().filter(|id| consumers.iter().any(|it| it.subscribes_to(id.topic)));
        if is_settled && idle > 0 && busiest.owned.len() == 1 && subscribed.count() == partitions {
            return Some(GroupCause::SurplusMembers { members: partitions + idle, partitions }.at(assigned));
        }
        (settled_on_range && idle > 0 && busiest.owned.len() > 1).then(|| cause.at(assigned))
    }

    /// Keys that a join has seen in both of its topics, without a match.
    fn unjoined(&self, world: &World, members: &[&Consumer]) -> Option<Reason> {
        let (first, mut sides) = (members.first()?, [BTreeMap::new(), BTreeMap::new()]);
        let topics = [first.topic(), first.handler()?.settings.join_topic()?];
        for member in members {
            for (partition, key, _) in member.handler().into_iter().flat_map(|handler| handler.unmatched(topics[0])) {
                sides[usize::from(partition.topic != topics[0])].insert(key, (partition, member.id));
            }
        }
        let pairs = Vec::from_iter(sides[0].iter().filter_map(|(key, left)| Some((*left, *sides[1].get(key)?))));
        let (&(left, right), keys) =
            (pairs.iter().min_by_key(|(left, right)| left.0.index == right.0.index)?, pairs.len());
        let counts = topics.map(|topic| world.partition_views().filter(|view| view.id.topic == topic).count());
        let member = first.settings.member?;
        let assignor = match member.protocol {
            GroupProtocol::Classic => member.strategies.first.name(),
            GroupProtocol::Consumer => member.remote_assignor.word(),
        };
        let cause = match left.0.index == right.0.index {
            true => Cause::JoinSplit { keys, left, right, assignor },
            false if counts[0] == counts[1] => Cause::PartitionedDifferently { keys, left: left.0, right: right.0 },
            false => Cause::NotCopartitioned { keys, left: left.0, right: right.0 },
        };
        Some(
            cause.at(self
                .consumers
                .groups
                .get(&first.group())?
                .progress
                .get(&right.0)?
                .readers
                .get(&right.1)?
                .positioned),
        )
    }

    fn report_marker_lag(&self, group: GroupId, findings: &mut Findings) {
        for (id, progress) in self.consumers.groups.get(&group).into_iter().flat_map(|group| &group.progress) {
            let (Some((committed, at)), Some(partition)) = (progress.commit, self.cluster.partitions.get(id)) else {
                continue;
            };
            let (log, end) = (&partition.log, partition.log.end);
            if committed < end
                && log.ends_with_marker()
                && log.entries.range(ids(committed..OFFSET_MAX)).all(|(id, _)| log.is_aborted(id))
            {
                findings.about_group(
                    FindingKind::Note,
                    group,
                    Cause::MarkerLag { lag: end.0 - committed.0 }.at(at),
                    Some(*id),
                );
            }
        }
    }
}
