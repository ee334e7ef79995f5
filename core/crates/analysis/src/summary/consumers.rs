//! The consumer side of the fold: subscriptions, positions, polls and processing.

use std::sync::Arc;

use litemap::LiteMap;

use super::application::Application;
use super::cluster::Cluster;
use super::commits::PendingCommits;
use super::finding::{Findings, Reason, Stamp};
use super::group::Group;
use super::log::{EntryId, Log, LogChange, OFFSET_MAX};
use super::missed_polls::MissedPolls;
use super::outputs::Outputs;
use super::progress::{Progress, Repeats};
use super::{Cause, Client, GroupCause, WorkCause, partition_of};
use crate::command::{ConsumerSettings, OffsetReset};
use crate::event::{ConsumerEvent, ControllerEvent, Event, EventKind, NetworkEvent, ProcessEvent};
use crate::ids::{ConsumerIndex, Endpoint, GroupId, Offset, PartitionId, Tick};
use crate::world::World;

#[derive(Clone, Debug, Default)]
pub(super) struct Consumers {
    pub applications: LiteMap<ConsumerIndex, Application>,
    pub groups: LiteMap<GroupId, Group>,
    pub commits: PendingCommits,
    pub warnings: Findings,
    pub missed_polls: MissedPolls,
    pub tallies: super::operators::Tallies,
    /// Until then, a commit of processed records can skip none.
    pub has_discarded_output: bool,
    pub read: usize,
    pub replayed: usize,
    /// Each time that a record was processed, if that is to be kept.
    pub history: Option<Vec<(ConsumerIndex, PartitionId, Offset)>>,
    /// No consumer finishes a record before this.
    next_done_at: Option<Tick>,
}

impl Consumers {
    pub(super) fn push(&mut self, event: &Event, cluster: &Cluster, outputs: &Outputs) {
        if let Some(id) = consumer_of(&event.kind) {
            self.track_process(event, id, cluster);
            self.track_position(event, id, cluster.log(partition_of(event)));
        }
        match event.kind {
            EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { ref records, ref work_ms, .. }) => {
                self.deliver(event, consumer, (records, work_ms), cluster, outputs)
            }
            EventKind::Controller(ControllerEvent::TopicDeleted { topic, .. }) => {
                let all = self.groups.iter_mut().flat_map(|(_, group)| group.progress.iter_mut());
                all.filter(|(id, _)| id.topic == topic).for_each(|(_, progress)| progress.topic_deleted(event.into()));
            }
            _ => self.track_commits(event, cluster),
        }
        self.finish_tasks(event.over_at(), event.into());
    }

    /// Until it is explained, each missed poll has findings of its own.
    pub(super) fn explain_missed_polls(&mut self, world: &World) {
        if !self.missed_polls.explain_ended(world) {
            return;
        }
        self.missed_polls.apply(&mut self.warnings);
        for (_, group) in self.groups.iter_mut() {
            self.missed_polls.apply(&mut group.processed_twice);
            self.missed_polls.apply(&mut group.committed_twice);
        }
    }

    pub(super) fn group(&mut self, id: GroupId) -> &mut Group {
        self.groups.entry(id).or_insert_with(|| Group::new(id))
    }

    fn track_process(&mut self, event: &Event, id: ConsumerIndex, cluster: &Cluster) {
        match &event.kind {
            // A consumer without a group is added once for each partition.
            EventKind::Consumer(_, ConsumerEvent::ConsumerAdded { .. })
                if self.applications.get(&id).is_some_and(|it| it.is_alive) => {}
            EventKind::Consumer(_, ConsumerEvent::ConsumerAdded { settings, .. }) => {
                self.subscribe(event, id, *settings, cluster)
            }
            EventKind::Consumer(_, ConsumerEvent::Created(settings)) => self.subscribe(event, id, **settings, cluster),
            EventKind::Process(ProcessEvent::Thawed { .. }) => self.next_done_at = Some(event.tick),
            _ => {}
        }
        let Some(application) = self.applications.get_mut(&id) else { return };
        if let Some(reason) = application.push(event) {
            self.warnings.warn(Some(Client::Group(application.group())), reason, None);
            if let Cause::Work(WorkCause::MissedPoll(missed)) = reason.cause {
                self.missed_polls.push(missed);
            }
        }
        let Some(group) = self.groups.get_mut(&application.group()) else { return };
        match event.kind {
            EventKind::Process(ProcessEvent::Crashed { .. }) | EventKind::Consumer(_, ConsumerEvent::Closed) => {
                application.is_alive = false;
                group.progress.iter_mut().for_each(|(_, progress)| _ = progress.readers.remove(&id));
            }
            EventKind::Consumer(_, ConsumerEvent::ProgramDeployed { program, .. }) => {
                group.table = Some(program.into())
            }
            EventKind::Consumer(_, ConsumerEvent::PartitionRevoked { .. }) if application.has_workers() => {
                let partition = partition_of(event);
                return group.abandon(application, |task| task.partition == partition && !task.is_started);
            }
            EventKind::Consumer(_, ConsumerEvent::ConsumerRestarted { .. }) => {}
            _ => return,
        }
        for task in application.stop(event.into()) {
            group.progress.get_mut(&task.partition).into_iter().for_each(|progress| progress.abandon(task.entry));
        }
    }

    fn subscribe(&mut self, event: &Event, id: ConsumerIndex, settings: ConsumerSettings, cluster: &Cluster) {
        let mut application = Application::new(id, settings, event.into(), self.applications.get(&id));
        application.topic = partition_of(event).topic;
        let (group, named) = (self.group(application.group()), partition_of(event));
        let topic = settings.subscription().is_none_or(|it| !it.every_topic).then_some(named.topic);
        group.table = group.table.max(settings.program.map(Into::into));
        let mut partitions = vec![named];
        if !settings.assigned {
            group.subscriptions.push((topic, event.into()));
            partitions =
                cluster.partitions.keys().copied().filter(|id| topic.is_none_or(|it| it == id.topic)).collect();
        }
        for partition in partitions.into_iter().filter(|id| !id.topic.is_internal()) {
            let log = cluster.log(partition);
            let first = if settings.auto_offset_reset == OffsetReset::Earliest { log.start() } else { OFFSET_MAX };
            group.track(partition, log, event.into(), first);
        }
        self.applications.insert(id, application);
    }

    fn track_position(&mut self, event: &Event, id: ConsumerIndex, log: &Log) {
        let (Some(application), partition, at) = (self.applications.get_mut(&id), partition_of(event), event.into())
        else {
            return;
        };
        let Some(group) = self.groups.get_mut(&application.group()).filter(|_| !partition.topic.is_internal()) else {
            return;
        };
        let to = match event.kind {
            EventKind::Consumer(_, ConsumerEvent::ConsumerAdded { position, .. })
                if application.settings.member.is_none() =>
            {
                position
            }
            EventKind::Consumer(
                _,
                ConsumerEvent::PartitionAssigned { position: to, unstable: false, .. }
                | ConsumerEvent::ConsumerRestarted { to, .. }
                | ConsumerEvent::TruncationDetected { to, .. }
                | ConsumerEvent::PositionReset { to, .. }
                | ConsumerEvent::PositionSought { to, .. }
                | ConsumerEvent::ProgramDeployed { to, .. },
            ) => to,
            _ => return group.progress.get_mut(&partition).into_iter().for_each(|it| it.track_reader(id, &event.kind)),
        };
        let (group_id, progress) = (group.id, group.track(partition, log, at, OFFSET_MAX));
        match event.kind {
            EventKind::Consumer(_, ConsumerEvent::PositionSought { from, .. }) => progress.allow_jump(log, from, to),
            EventKind::Consumer(_, ConsumerEvent::ProgramDeployed { .. }) => progress.allow_jump(log, to, to),
            EventKind::Consumer(_, ConsumerEvent::PositionReset { from, reset, .. }) => {
                progress.setback = Some((from, Cause::OffsetOutOfRange { reset }.at(at)))
            }
            _ => {}
        }
        application.assigned = at;
        let reason = progress.why_positioned(application.settings.auto_offset_reset, at);
        if let Cause::NoCommittedOffset { reset } = reason.cause
            && !matches!(event.kind, EventKind::Consumer(_, ConsumerEvent::PositionSought { .. }))
        {
            match progress.owner.and_then(|owner| self.applications.get(&owner)) {
                Some(previous) => progress.missed_commit = progress.missed_commit.or(previous.missed_commit(partition)),
                None => progress.initial_reset = Some((to, GroupCause::StartedPast { group: group_id, reset }.at(at))),
            }
        }
        progress.set_position(log, id, to, at, reason);
        match event.kind {
            EventKind::Consumer(_, ConsumerEvent::PositionSought { .. }) => {
                progress.explain_rewind(id, GroupCause::Sought { consumer: id, to }.at(at))
            }
            EventKind::Consumer(_, ConsumerEvent::TruncationDetected { .. }) => {
                progress.explain_rewind(id, Cause::PositionRewound.at(at))
            }
            _ => {}
        }
    }

    fn deliver(
        &mut self,
        event: &Event,
        id: ConsumerIndex,
        (records, work_ms): (&[EntryId], &[u32]),
        cluster: &Cluster,
        outputs: &Outputs,
    ) {
        let (partition, at) = (partition_of(event), Stamp::from(event));
        let (log, compacts) = (cluster.log(partition), cluster.topic(partition.topic).log.cleanup.compacts());
        let Some(group) = self.applications.get(&id).and_then(|it| self.groups.get_mut(&it.group())) else { return };
        self.next_done_at = Some(event.tick);
        let auto_commits = self.applications[&id].settings.auto_commit_ms.is_some();
        for (index, record) in records.iter().enumerate() {
            let mut is_replay = false;
            if let Some(progress) = group.progress.get_mut(&partition) {
                let setback = progress.setback.filter(|(had, _)| record.0 < *had).map(|(_, reason)| reason);
                let rewind = progress.readers.get(&id).and_then(|reader| reader.rewind);
                let seek = rewind.filter(|it| matches!(it.cause, Cause::Group(GroupCause::Sought { .. })));
                is_replay = progress.update(*record, |delivery| {
                    delivery.has_earlier_result = outputs.has_result(&group.transactional_ids, delivery);
                    if !delivery.has_earlier_result {
                        delivery.committed = Repeats::Never;
                    }
                    delivery.redelivered = delivery.polled.replace((id, at)).map(|(earlier, polled)| {
                        let (earlier, next) = (&self.applications[&earlier], &self.applications[&id]);
                        let moved = seek.into_iter().chain(setback).find(|reason| reason.at > polled);
                        Arc::new(moved.unwrap_or_else(|| earlier.why_uncommitted(polled, partition, next, rewind)))
                    });
                    delivery.was_committed = delivery.first_commit.is_some();
                    delivery.in_progress += 1;
                    delivery.is_assumed = false;
                    (delivery.passed, delivery.claimed, delivery.is_excused) = (None, None, false);
                    (delivery.first_commit, delivery.auto_commits) = (None, auto_commits);
                    delivery.is_replay = std::mem::take(&mut delivery.expects_replay);
                    delivery.is_replay
                });
                progress.note_poll(record, records.first() == Some(record));
                // A deposed leader's record says nothing about the position in the current log.
                if let Some(entry) = log.entries.get(record) {
                    progress.pass(log, record.0.plus(1), Cause::Unexplained.at(at));
                    if compacts {
                        progress.track_key(record.0, entry);
                    }
                }
                progress.advanced = at;
                self.read += 1;
            }
            self.applications[&id].enqueue(partition, *record, is_replay, work_ms.get(index).copied().unwrap_or(0), at);
        }
    }

    /// Must be called for an event's time before anything else sees that event.
    pub(super) fn finish_tasks(&mut self, now: Tick, at: Stamp) {
        if self.next_done_at.is_none_or(|next| next > now) {
            return;
        }
        for (id, application) in self.applications.iter_mut() {
            while application.next_done_at().is_some_and(|done| done <= now)
                && let Some(task) = application.finish_task(0, at)
            {
                self.history.iter_mut().for_each(|history| history.push((*id, task.partition, task.entry.0)));
                let Some(group) = self.groups.get_mut(&application.group()) else { continue };
                let Some(progress) = group.progress.get_mut(&task.partition) else { continue };
                progress.worked_until = task.done_at.unwrap_or(now);
                let Some(delivery) = progress.deliveries.get_mut(&task.entry) else { continue };
                delivery.in_progress -= 1;
                delivery.done_at.get_or_insert(progress.worked_until);
                self.replayed += usize::from(task.is_replay && delivery.processed != Repeats::Never);
                if delivery.processed.add(task.is_replay) {
                    group.processed_twice.add_duplicate(group.id, task.partition, delivery, at);
                }
            }
        }
        self.next_done_at = self.applications.values().filter_map(Application::next_done_at).min();
    }

    pub(super) fn log_changed(&mut self, event: &Event, change: &LogChange, log: &Log) {
        let partition = partition_of(event);
        let from = change.lost.first().into_iter().chain(change.added.first()).fold(log.end, |from, id| from.min(id.0));
        for (_, group) in self.groups.iter_mut() {
            if let Some(progress) = group.progress.get_mut(&partition) {
                progress.rewrite(from, Cause::UndetectedTruncation.at(event));
            } else if let Some(since) = group.subscribed_at(partition.topic) {
                group.track(partition, log, since, OFFSET_MAX);
            }
        }
    }

    /// The first offset that a consumer could still poll, finish or commit in a transaction.
    pub(super) fn first_unsettled(&self, partition: PartitionId) -> Offset {
        let tasks = self.applications.values().flat_map(|it| &it.tasks).filter(|task| task.partition == partition);
        let mut first = tasks.fold(OFFSET_MAX, |first, task| first.min(task.entry.0));
        for group in self.groups.values() {
            let Some(progress) = group.progress.get(&partition) else { continue };
            first = progress.readers.values().fold(first, |first, reader| first.min(reader.position));
            if !group.transactional_ids.is_empty() {
                first = first.min(progress.commit.map_or(Offset::ZERO, |(offset, _)| offset));
            }
        }
        first
    }
}

impl Progress {
    fn track_reader(&mut self, id: ConsumerIndex, event: &EventKind) {
        let Some(reader) = self.readers.get_mut(&id) else { return };
        match event {
            EventKind::Consumer(_, ConsumerEvent::RecordsFetched { batches, .. }) => reader.buffer.clone_from(batches),
            EventKind::Consumer(
                _,
                ConsumerEvent::RecordsRead { position: to, .. } | ConsumerEvent::RecordsSkipped { to, .. },
            ) => {
                reader.position = *to;
                reader.buffer.drain(..reader.buffer.partition_point(|batch| batch.next_offset() <= *to));
            }
            EventKind::Consumer(
                _,
                ConsumerEvent::PartitionRevoked { .. }
                | ConsumerEvent::PartitionAssigned { unstable: true, .. }
                | ConsumerEvent::AwaitsReset(_),
            ) => _ = self.readers.remove(&id),
            _ => {}
        }
    }

    /// Why a new position may be ahead of what the group has processed.
    fn why_positioned(&mut self, policy: OffsetReset, now: Stamp) -> Reason {
        match (&mut self.setback, self.commit) {
            (Some((_, reason)), _) if reason.at == now => *reason,
            (_, Some((_, at))) => Cause::CommittedAhead.at(at),
            (Some((_, Reason { cause: Cause::OffsetsExpired { retention_minutes, reset }, at })), None) => {
                *reset = policy;
                Cause::OffsetsExpired { retention_minutes: *retention_minutes, reset: policy }.at(*at)
            }
            _ => Cause::NoCommittedOffset { reset: policy }.at(now),
        }
    }
}

fn consumer_of(event: &EventKind) -> Option<ConsumerIndex> {
    let endpoint = match *event {
        EventKind::Process(
            ProcessEvent::Crashed { at, .. }
            | ProcessEvent::Started { at }
            | ProcessEvent::Froze { at }
            | ProcessEvent::Thawed { at },
        ) => at,
        EventKind::Network(NetworkEvent::MessageSent { ref message, .. }) => message.id.from,
        EventKind::Consumer(
            _,
            ConsumerEvent::RowChanged { .. } | ConsumerEvent::PositionValidated | ConsumerEvent::AutoCommitted,
        ) => return None,
        EventKind::Consumer(consumer, _) => consumer.into(),
        _ => return None,
    };
    if let Endpoint::Consumer(id) = endpoint { Some(id) } else { None }
}
