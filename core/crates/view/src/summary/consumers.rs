//! The consumer side of the fold: who was given which records, and what interrupted them.

use super::cluster::Cluster;
use super::finding::{Findings, Reason, Stamp};
use super::log::LogChange;
use super::progress::{Delivery, Progress};
use super::{Cause, Client, FindingKind, partition_of};
use crate::command::{Command, ConsumerSettings, GroupProtocol, OffsetReset};
use crate::event::{ClusterEvent, ConsumerEvent, Event, EventKind};
use crate::frame::is_abort_marker;
use crate::groups::member::{ExitReason, MemberTurn};
use crate::ids::{ConsumerIndex, Endpoint, GroupId, Offset, PartitionId, ProducerId, RecordId, Tick, TopicName};
use crate::state::TxnOffsets;
use crate::world::Body;
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

#[derive(Clone, Debug)]
pub(super) struct Consumer {
    id: ConsumerIndex,
    group: GroupId,
    settings: ConsumerSettings,
    started: Stamp,
    /// Its last assignment, and the last time that it stopped for lack of a position.
    pub assigned: Stamp,
    pub stopped: Stamp,
    /// Records that it hasn't finished processing, with the time at which each will be done.
    pub in_progress: VecDeque<(Tick, PartitionId, Offset)>,
    /// Each time that it had to stop reading one partition, or all of them.
    interruptions: Vec<(Option<PartitionId>, Reason)>,
    /// The first offset that it has read but not yet sent to a transaction.
    transaction_start: BTreeMap<PartitionId, Offset>,
}

impl Consumer {
    fn session_ms(&self) -> Option<u32> {
        self.settings.member.filter(|member| member.protocol == GroupProtocol::Classic).map(|member| member.session_ms)
    }

    fn note_stop(&mut self, event: &Event) {
        let cause = Cause::StoppedBeforeCommit { consumer: self.id, auto_commit_ms: self.settings.auto_commit_ms };
        self.interruptions.push((None, cause.at(event)));
    }

    fn expelled(&self) -> Cause {
        Cause::MemberExpelled { consumer: self.id, session_ms: self.session_ms() }
    }

    /// Why nobody reads a partition that this consumer was the last to own.
    pub(super) fn why_unassigned(&self, partition: PartitionId) -> Option<Reason> {
        let reason = self.interruption_after(self.assigned, partition)?;
        let cause = match reason.cause {
            Cause::StoppedBeforeCommit { consumer, .. } => Cause::OwnerGone { consumer, session_ms: self.session_ms() },
            Cause::RevokedBeforeCommit { .. } => {
                Cause::SlowRebalance { interval_ms: self.settings.member?.max_poll_interval_ms }
            }
            cause => cause,
        };
        Some(cause.at(reason.at))
    }

    fn interruption_after(&self, at: Stamp, partition: PartitionId) -> Option<Reason> {
        let later = &self.interruptions[self.interruptions.partition_point(|(_, reason)| reason.at < at)..];
        later.iter().find(|(only, _)| only.is_none_or(|only| only == partition)).map(|(_, reason)| *reason)
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Group {
    pub progress: BTreeMap<PartitionId, Progress>,
    /// When a member first subscribed to each topic.
    subscribed: BTreeMap<TopicName, Stamp>,
    /// It commits offsets in transactions, so its work only takes effect when one commits.
    is_transactional: bool,
    processed_twice: BTreeMap<RecordId, (PartitionId, Reason)>,
    committed_twice: BTreeMap<RecordId, (PartitionId, Reason)>,
    missed_poll: Option<Reason>,
}

impl Group {
    fn duplicates(&self) -> &BTreeMap<RecordId, (PartitionId, Reason)> {
        if self.is_transactional { &self.committed_twice } else { &self.processed_twice }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Consumers {
    pub consumers: BTreeMap<ConsumerIndex, Consumer>,
    pub groups: BTreeMap<GroupId, Group>,
    pub read: usize,
    /// No consumer finishes a record before this.
    next_done: Option<Tick>,
    /// The last offset that each consumer committed explicitly.
    explicit_commits: BTreeMap<ConsumerIndex, Offset>,
    /// The offsets that each open transaction would commit.
    in_transactions: BTreeMap<ProducerId, Vec<(GroupId, PartitionId, Range<Offset>)>>,
}

impl Consumers {
    pub(super) fn push(&mut self, event: &Event, cluster: &Cluster) {
        self.finish_work(event.tick);
        self.track_positions(event, cluster);
        self.track_interruptions(event);
        self.track_commits(event, cluster);
        self.finish_work(event.over_at());
    }

    fn progress(&mut self, group: GroupId, partition: PartitionId) -> &mut Progress {
        self.groups.entry(group).or_default().progress.entry(partition).or_default()
    }

    fn group_of(&self, id: ConsumerIndex) -> GroupId {
        self.consumers.get(&id).map_or(GroupId::Alone(id), |consumer| consumer.group)
    }

    fn track_positions(&mut self, event: &Event, cluster: &Cluster) {
        match event.kind {
            EventKind::ConsumerAdded { consumer, settings, position } => {
                self.add(event, consumer, settings);
                if settings.member.is_none() {
                    self.resume(event, consumer, position, cluster);
                }
            }
            EventKind::Consumer(id, ConsumerEvent::Created(ref settings)) => self.add(event, id, **settings),
            EventKind::Consumer(id, ConsumerEvent::WorkTimeSet { ms }) => {
                self.consumers.entry(id).and_modify(|consumer| consumer.settings.work_ms = ms);
            }
            EventKind::ConsumerRestarted { consumer, to, .. } => {
                self.stop(event, consumer);
                self.resume(event, consumer, to, cluster);
            }
            EventKind::PartitionAssigned { consumer, position: to, unstable: false }
            | EventKind::TruncationDetected { consumer, to, .. } => self.resume(event, consumer, to, cluster),
            EventKind::PositionReset { consumer, from, to, reset } => {
                let reason = Cause::OffsetOutOfRange { reset }.at(event);
                self.progress(self.group_of(consumer), partition_of(event)).setback = Some((from, reason));
                self.resume(event, consumer, to, cluster);
            }
            EventKind::PositionSought { consumer, to, .. } | EventKind::ProgramDeployed { consumer, to, .. } => {
                self.progress(self.group_of(consumer), partition_of(event)).seek(to);
            }
            EventKind::Cluster(ClusterEvent::TopicDeleted { topic, .. }) => {
                let all = self.groups.values_mut().flat_map(|group| &mut group.progress);
                all.filter(|(id, _)| id.topic == topic).for_each(|(_, progress)| progress.topic_deleted(event.into()));
            }
            EventKind::RecordsRead { consumer, ref records, .. } if !partition_of(event).topic.is_internal() => {
                self.deliver(event, consumer, records, cluster);
            }
            _ => {}
        }
    }

    fn add(&mut self, event: &Event, id: ConsumerIndex, settings: ConsumerSettings) {
        let group = settings.member.map_or(GroupId::Alone(id), |member| GroupId::Named(member.group));
        let now = event.into();
        self.groups.entry(group).or_default().subscribed.entry(partition_of(event).topic).or_insert(now);
        self.consumers.entry(id).or_insert_with(|| Consumer {
            id,
            group,
            settings,
            started: now,
            assigned: now,
            stopped: now,
            in_progress: VecDeque::new(),
            interruptions: Vec::new(),
            transaction_start: BTreeMap::new(),
        });
    }

    fn resume(&mut self, event: &Event, id: ConsumerIndex, to: Offset, cluster: &Cluster) {
        let (Some(consumer), partition) = (self.consumers.get_mut(&id), partition_of(event)) else { return };
        if !matches!(event.kind, EventKind::RecordsRead { .. }) {
            consumer.assigned = event.into();
            consumer.transaction_start.remove(&partition);
        }
        let group = self.groups.entry(consumer.group).or_default();
        let subscribed = group.subscribed.get(&partition.topic).copied().unwrap_or(consumer.started);
        let progress = group.progress.entry(partition).or_default();
        progress.owner = Some(id);
        let policy = consumer.settings.auto_offset_reset;
        let reset = match &mut progress.setback {
            Some((_, reason)) if reason.at == event.into() => *reason,
            Some((_, Reason { cause: Cause::OffsetsExpired { retention_minutes, reset }, at }))
                if progress.commit.is_none() =>
            {
                *reset = policy;
                Cause::OffsetsExpired { retention_minutes: *retention_minutes, reset: policy }.at(*at)
            }
            _ => Cause::NoCommittedOffset { reset: policy }.at(event),
        };
        progress.resume(to, cluster.partitions.get(&partition), subscribed, reset);
    }

    fn deliver(&mut self, event: &Event, id: ConsumerIndex, records: &[(Offset, RecordId)], cluster: &Cluster) {
        let (Some(&(first, _)), partition) = (records.first(), partition_of(event)) else { return };
        self.read += records.len();
        self.resume(event, id, first, cluster);
        let Some(consumer) = self.consumers.get_mut(&id) else { return };
        consumer.transaction_start.entry(partition).or_insert(first);
        for (offset, _) in records {
            let begins = consumer.in_progress.back().map_or(event.tick, |(done, ..)| *done);
            consumer.in_progress.push_back((begins.plus_ms(consumer.settings.work_ms.into()), partition, *offset));
        }
        self.next_done = Some(event.tick);

        let (group, assigned) = (consumer.group, consumer.assigned);
        let progress = self.groups.entry(group).or_default().progress.entry(partition).or_default();
        // A member that nothing has interrupted was expelled without noticing.
        let why_uncommitted = |earlier: &Delivery| {
            let owner = &self.consumers[&earlier.consumer];
            owner.interruption_after(earlier.at, partition).unwrap_or_else(|| match earlier.consumer == id {
                true => Cause::PositionRewound.at(assigned),
                false => owner.expelled().at(assigned),
            })
        };
        records.iter().for_each(|record| progress.deliver(*record, id, event.into(), why_uncommitted));
    }

    fn finish_work(&mut self, now: Tick) {
        if self.next_done.is_none_or(|next| next > now) {
            return;
        }
        for consumer in self.consumers.values_mut() {
            while let Some((_, partition, offset)) = consumer.in_progress.pop_front_if(|(done, ..)| *done <= now) {
                let group = self.groups.entry(consumer.group).or_default();
                if let Some((record, reason)) = group.progress.entry(partition).or_default().process(offset) {
                    group.processed_twice.entry(record).or_insert((partition, reason));
                }
            }
        }
        self.next_done = self.consumers.values().filter_map(|consumer| Some(consumer.in_progress.front()?.0)).min();
    }

    fn track_interruptions(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Crashed { at: Endpoint::Consumer(id), .. }
            | EventKind::Consumer(id, ConsumerEvent::Closed)
            | EventKind::ProgramDeployed { consumer: id, .. } => self.stop(event, *id),
            // Closing revokes its partitions next, which isn't a rebalance.
            EventKind::MemberTurned { consumer: id, turn: MemberTurn::Ended, .. } => {
                self.consumers.entry(*id).and_modify(|consumer| consumer.note_stop(event));
            }
            EventKind::MemberTurned { consumer: id, turn: MemberTurn::FellOut, member } => {
                let Some(consumer) = self.consumers.get_mut(id) else { return };
                let (interval_ms, max_poll_records) =
                    (member.settings.max_poll_interval_ms, consumer.settings.max_poll_records);
                if member.exit_reason() == ExitReason::PollTimeout {
                    let reason = Cause::PollIntervalExceeded { interval_ms, max_poll_records }.at(event);
                    consumer.interruptions.push((None, reason));
                    self.groups.entry(consumer.group).or_default().missed_poll.get_or_insert(reason);
                }
            }
            EventKind::PartitionRevoked { consumer: id, lost } => {
                let Some(consumer) = self.consumers.get_mut(id) else { return };
                let auto_commit_ms = consumer.settings.auto_commit_ms;
                let cause = if *lost { consumer.expelled() } else { Cause::RevokedBeforeCommit { auto_commit_ms } };
                consumer.interruptions.push((Some(partition_of(event)), cause.at(event)));
            }
            EventKind::ConsumerStopped { consumer: id, .. } => {
                self.consumers.entry(*id).and_modify(|consumer| consumer.stopped = event.into());
            }
            _ => {}
        }
    }

    /// The consumer's process ends, and leaves its work unfinished.
    fn stop(&mut self, event: &Event, id: ConsumerIndex) {
        let Some(consumer) = self.consumers.get_mut(&id) else { return };
        consumer.note_stop(event);
        let group = consumer.group;
        for (_, partition, offset) in std::mem::take(&mut consumer.in_progress) {
            self.progress(group, partition).abandon(offset);
        }
    }

    fn track_commits(&mut self, event: &Event, cluster: &Cluster) {
        match &event.kind {
            EventKind::Commanded(command) => self.explicit_commits.extend(explicit_commit(command)),
            EventKind::OffsetCommitted { consumer, offset, .. } => {
                if self.explicit_commits.get(consumer) == Some(offset) {
                    self.progress(self.group_of(*consumer), partition_of(event)).commit_explicitly(*offset);
                }
                self.set_commit(event, self.group_of(*consumer), Some(*offset), Cause::CommitRewound);
            }
            EventKind::Cluster(ClusterEvent::GroupOffsetCommitted { group, offset, .. }) => {
                self.set_commit(event, *group, Some(*offset), Cause::CommitRewound);
            }
            EventKind::OffsetLoaded { group, committed, .. } => {
                self.set_commit(event, *group, committed.map(|(offset, _)| offset), Cause::CommitRewound);
            }
            EventKind::OffsetExpired { group, .. } => {
                // The consumer that next resumes fills in its own reset policy.
                let (retention_minutes, reset) = (cluster.offsets_retention_minutes, OffsetReset::Latest);
                self.set_commit(event, *group, None, Cause::OffsetsExpired { retention_minutes, reset });
            }
            EventKind::MessageSent { message, .. } => {
                if let Body::TxnOffsetCommit { said, .. } = &message.body {
                    self.add_to_transaction(said);
                }
            }
            EventKind::BatchAppended { batch, .. } if batch.batch.attributes.is_control() => {
                let offsets = self.in_transactions.remove(&batch.batch.producer_id).filter(|_| !is_abort_marker(batch));
                for (group, partition, offsets) in offsets.unwrap_or_default() {
                    for (record, reason) in self.progress(group, partition).commit_in_transaction(offsets) {
                        self.groups.entry(group).or_default().committed_twice.insert(record, (partition, reason));
                    }
                }
            }
            _ => {}
        }
    }

    fn set_commit(&mut self, event: &Event, group: GroupId, offset: Option<Offset>, if_lower: Cause) {
        let progress = self.progress(group, partition_of(event));
        let before = progress.commit.map(|(offset, _)| offset);
        if offset < before {
            progress.setback = before.map(|before| (before, if_lower.at(event)));
        }
        if offset != before {
            progress.commit = offset.map(|offset| (offset, event.into()));
        }
    }

    fn add_to_transaction(&mut self, request: &TxnOffsets) {
        let Some(consumer) = self.consumers.get_mut(&request.consumer) else { return };
        self.groups.entry(consumer.group).or_default().is_transactional = true;
        for (partition, end) in &request.offsets {
            if let Some(start) = consumer.transaction_start.insert(*partition, *end).filter(|start| start < end) {
                self.in_transactions.entry(request.producer.id).or_default().push((
                    consumer.group,
                    *partition,
                    start..*end,
                ));
            }
        }
    }

    pub(super) fn log_changed(&mut self, event: &Event, change: &LogChange) {
        if !change.removed.is_empty() {
            let readers = self.groups.values_mut().filter_map(|group| group.progress.get_mut(&partition_of(event)));
            readers.for_each(|progress| progress.truncate(change.from, Cause::UndetectedTruncation.at(event)));
        }
    }

    pub(super) fn duplicated(&self) -> usize {
        self.groups.values().map(|group| group.duplicates().len()).sum()
    }

    pub(super) fn report(&self, cluster: &Cluster, findings: &mut Findings) {
        for (id, group) in &self.groups {
            let client = Client::Group(*id);
            for (partition, reason) in group.duplicates().values() {
                findings.add(FindingKind::Reprocessed, client, *reason, (*partition, 1));
            }
            for (partition, progress) in &group.progress {
                let obsolete = cluster.partitions.get(partition).map(|partition| &partition.log.obsolete);
                for (record, reason) in progress.skipped() {
                    if obsolete.is_none_or(|obsolete| !obsolete.contains(record)) {
                        findings.add(FindingKind::Skipped, client, *reason, (*partition, 1));
                    }
                }
            }
            if let Some(reason) = group.missed_poll {
                findings.warn(Some(client), reason, None);
            }
        }
    }
}

fn explicit_commit(command: &Command) -> Option<(ConsumerIndex, Offset)> {
    match command {
        Command::On { command, .. } | Command::OnTopic { command, .. } => explicit_commit(command),
        Command::CommitOffset { consumer, offset } => Some((*consumer, *offset)),
        _ => None,
    }
}
