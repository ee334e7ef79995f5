//! The account of a record that a handler takes: it is only done once its output or its row exists.

use std::sync::Arc;

use kafka_lab_sim::application::{
    Call, CallEffect, CallError, DatabaseName, Exception, HandlerEvent, Outcome, RowWrite,
};

use super::application::{Application, Task};
use super::cluster::Cluster;
use super::consumers::Consumers;
use super::finding::{Reason, Stamp};
use super::group::Group;
use super::log::ids;
use super::operators::Handled;
use super::producers::Producers;
use super::progress::{Repeats, Table};
use super::{Cause, Client, FindingKind, GroupCause, StreamCause, WorkCause, partition_of};
use crate::event::Event;
use crate::ids::{ConsumerIndex, GroupId, Offset, PartitionId, RecordId};

/// What handling a record has left behind.
#[derive(Clone, Copy)]
enum Effect {
    /// An output, a row, both or neither. With neither, the work itself is the effect.
    Written(Option<RecordId>, Option<(DatabaseName, RowWrite)>),
    /// It is in a join's table, where a repeat changes nothing, or at a service, which says whether it was one.
    Kept,
    /// It was dropped on purpose, so doing that again is harmless.
    Dropped,
    Counted {
        changelog: Option<RecordId>,
        is_repeat: bool,
    },
}

impl Consumers {
    pub(super) fn track_handler(
        &mut self,
        event: &Event,
        (id, detail): (ConsumerIndex, &HandlerEvent),
        cluster: &Cluster,
        producers: &Producers,
    ) {
        let (partition, at) = (partition_of(event), Stamp::from(event));
        let Some(application) = self.applications.get_mut(&id) else { return };
        let Some(group) = self.groups.get_mut(&application.group()) else { return };
        match *detail {
            HandlerEvent::Configured(ref settings) => application.handler = Some((Arc::clone(settings), at)),
            HandlerEvent::PhaseEntered(phase) if !phase.has_tasks() && !application.has_workers() => {
                group.abandon(application, |_| true);
            }
            HandlerEvent::WorkStarted { offset, .. } => {
                let mut tasks = application.tasks.iter_mut().filter(|task| !task.is_started);
                if let Some(task) = tasks.find(|task| (task.partition, task.entry.0) == (partition, offset)) {
                    task.is_started = true;
                }
            }
            HandlerEvent::CallFailed { offset, call } => self.count_call(id, (partition, offset), call, at),
            HandlerEvent::Threw(exception) => {
                let cause = group.why_thrown(id, partition, exception);
                application.fatal_error = Some(cause.at(at));
                self.warnings.warn(Some(Client::Group(group.id)), cause.at(at), None);
            }
            HandlerEvent::Rewound { to } | HandlerEvent::Restored { to: Some(to) } => {
                if matches!(detail, HandlerEvent::Rewound { .. }) {
                    group.abandon(application, |task| task.partition == partition && task.entry.0 >= to);
                }
                let Some(progress) = group.progress.get_mut(&partition) else { return };
                progress.set_position(cluster.log(partition), id, to, at, Cause::StoredOffsetAhead.at(at));
                if matches!(detail, HandlerEvent::Rewound { .. }) {
                    progress.explain_rewind(id, GroupCause::PollAbandoned { consumer: id }.at(at));
                }
            }
            HandlerEvent::Skipped { offset, failure } => {
                self.drop_task(id, (partition, offset), Cause::WorkSkipped { consumer: id, failure }, at);
            }
            HandlerEvent::Processed { offset, row: Some((_, RowWrite::Rejected)), .. } => {
                self.drop_task(id, (partition, offset), Cause::StoredOffsetAhead, at);
            }
            HandlerEvent::Processed { offset, outcome, output, row, call, .. } => {
                let handled = Handled { consumer: id, outcome, output: output.map(|(record, _)| record), at };
                let is_repeat = self.tally((partition, offset), handled, cluster.log(partition));
                let effect = match outcome {
                    Outcome::Forwarded if call.is_some() && output.is_none() && row.is_none() => Effect::Kept,
                    Outcome::Forwarded | Outcome::Joined { .. } | Outcome::Repartitioned => {
                        Effect::Written(handled.output, row)
                    }
                    Outcome::Stored { .. } | Outcome::Unmatched => Effect::Kept,
                    Outcome::Filtered | Outcome::Ignored | Outcome::NoRow { .. } | Outcome::Late { .. } => {
                        Effect::Dropped
                    }
                    Outcome::Counted { .. } => Effect::Counted { changelog: handled.output, is_repeat },
                };
                self.finish_handled_task(id, (partition, offset), effect, producers, at);
                if let Some(call) = call {
                    self.count_call(id, (partition, offset), call, at);
                }
            }
            HandlerEvent::DeadLettered { offset, output: (record, _), .. }
            | HandlerEvent::Deferred { offset, output: (record, _), .. } => {
                self.finish_handled_task(id, (partition, offset), Effect::Written(Some(record), None), producers, at);
            }
            HandlerEvent::PhaseEntered(_)
            | HandlerEvent::Restored { to: None }
            | HandlerEvent::WillRetry { .. }
            | HandlerEvent::CloseRequested
            | HandlerEvent::ResultSent { .. }
            | HandlerEvent::TableRestored { .. }
            | HandlerEvent::RestoreStarted { .. }
            | HandlerEvent::RestoreFetched { .. }
            | HandlerEvent::RestoreFinished { .. } => {}
        }
    }

    /// A call that repeats a service's work is a duplicate, whether or not it succeeds.
    fn count_call(&mut self, id: ConsumerIndex, (partition, offset): (PartitionId, Offset), call: Call, at: Stamp) {
        let Some(group) = self.groups.get_mut(&self.applications[&id].group()) else { return };
        let Some(progress) = group.progress.get_mut(&partition) else { return };
        let Some(entry) = progress.deliveries.range(ids(offset..offset.plus(1))).next_back().map(|(entry, _)| *entry)
        else {
            return;
        };
        let Some(delivery) = progress.deliveries.get_mut(&entry) else { return };
        let after_timeout = delivery.has_timed_out;
        delivery.has_timed_out |= matches!(call.error, Some(CallError::NoReply { .. }));
        if call.effect != Some(CallEffect::Repeated) || std::mem::replace(&mut delivery.has_repeated_effect, true) {
            return;
        }
        let origin = delivery.redelivered.as_deref().copied().filter(|_| !after_timeout);
        let cause = WorkCause::CalledAgain { consumer: id, service: call.service, after_timeout };
        group.add_repeated_effect(partition, cause.at(origin.map_or(at, |origin| origin.at)), origin);
    }

    /// Another group whose handler has inserted a row for this record.
    fn other_writer(&self, own: GroupId, database: DatabaseName, task: &Task) -> Option<GroupId> {
        let writes = |it: &&Application| {
            it.handler.as_ref().is_some_and(|(settings, _)| settings.database.is_some_and(|(name, _)| name == database))
        };
        let mut groups =
            self.applications.values().filter(writes).map(Application::group).filter(|group| *group != own);
        groups.find(|group| {
            let progress = self.groups.get(group).and_then(|group| group.progress.get(&task.partition));
            progress.and_then(|it| it.deliveries.get(&task.entry)).is_some_and(|it| it.processed != Repeats::Never)
        })
    }

    fn take_task(&mut self, id: ConsumerIndex, (partition, offset): (PartitionId, Offset), at: Stamp) -> Option<Task> {
        let application = self.applications.get_mut(&id)?;
        let (task, group) =
            (application.finish_task(application.task_index(partition, offset)?, at)?, application.group());
        if let Some(progress) = self.group(group).progress.get_mut(&task.partition) {
            progress.worked_until = at.tick;
        }
        Some(task)
    }

    /// The handler moves on, and the record has had no effect.
    fn drop_task(&mut self, id: ConsumerIndex, position: (PartitionId, Offset), cause: Cause, at: Stamp) {
        let Some(task) = self.take_task(id, position, at) else { return };
        let group = self.applications[&id].group();
        if let Some(progress) = self.group(group).progress.get_mut(&task.partition) {
            progress.touch(task.entry.0..task.entry.0.plus(1));
            progress.update(task.entry, |delivery| {
                delivery.in_progress = delivery.in_progress.saturating_sub(1);
                delivery.passed = Some(Arc::new(cause.at(at)));
            });
        }
    }

    /// Handling a record again is only a duplicate if that repeats one of its effects.
    fn finish_handled_task(
        &mut self,
        id: ConsumerIndex,
        position: (PartitionId, Offset),
        effect: Effect,
        producers: &Producers,
        at: Stamp,
    ) {
        let Some(task) = self.take_task(id, position, at) else { return };
        self.history.iter_mut().for_each(|history| history.push((id, task.partition, task.entry.0)));
        let application = &self.applications[&id];
        let shared = match effect {
            Effect::Written(_, Some((database, RowWrite::Duplicated { .. }))) => self
                .other_writer(application.group(), database, &task)
                .map(|other| Cause::SharedDatabase { database, other }),
            _ => None,
        };
        let Some(group) = self.groups.get_mut(&application.group()) else { return };
        let Some(delivery) = group.progress.get_mut(&task.partition).and_then(|it| it.deliveries.get_mut(&task.entry))
        else {
            return;
        };
        let (output, row) = match effect {
            Effect::Written(output, row) => (output, row.map(|(_, write)| write)),
            Effect::Counted { changelog, .. } => (changelog, None),
            Effect::Kept | Effect::Dropped => (None, None),
        };
        let is_repeat = delivery.processed != Repeats::Never;
        let had_output = delivery.outputs.iter().any(|it| !producers.is_discarded(*it));
        // The commit of a transaction decides whether its output is a duplicate.
        let transactional_id = output.and_then(|it| producers.settings_of(it).transactional_id);
        let lacked_commit = !task.is_replay && !delivery.was_committed;
        let cause = match (row, output) {
            _ if let Effect::Counted { is_repeat, .. } = effect => is_repeat.then_some(match transactional_id {
                None if !lacked_commit => Cause::Stream(StreamCause::Recounted { consumer: id }),
                _ => Cause::CountedAgain { consumer: id, is_transactional: transactional_id.is_some() },
            }),
            _ if matches!(effect, Effect::Kept | Effect::Dropped) => None,
            _ if shared.is_some() && !is_repeat => shared,
            (Some(RowWrite::Duplicated { first }), _)
                if !application.settings.reads_committed && producers.is_discarded(first) =>
            {
                Some(Cause::AbortedRecordInserted { consumer: id })
            }
            (Some(RowWrite::Duplicated { .. }), _) => Some(Cause::InsertedAgain { consumer: id }),
            _ if task.is_replay || !is_repeat => None,
            (_, Some(_)) if !had_output || transactional_id.is_some() => None,
            (_, Some(_)) if lacked_commit => Some(Cause::OutputRepeated { consumer: id }),
            (_, Some(_)) => Some(Cause::Stream(StreamCause::OutputResent { consumer: id })),
            (None, None) => Some(delivery.redelivered.as_ref().map_or(Cause::Unexplained, |it| it.cause)),
            (Some(_), None) => None,
        };
        self.replayed += usize::from(task.is_replay && is_repeat);
        delivery.in_progress -= 1;
        delivery.done_at.get_or_insert(at.tick);
        delivery.outputs.extend(output);
        group.table = group.table.max(row.map(|_| Table::Values));
        let duplicate =
            cause.filter(|_| delivery.processed != Repeats::Several && !delivery.has_repeated_effect).map(|cause| {
                let origin = delivery.redelivered.as_deref().copied();
                (delivery.processed, delivery.has_repeated_effect) = (Repeats::Several, true);
                (cause.at(origin.map_or(at, |it| it.at)), origin.filter(|origin| origin.cause != cause))
            });
        delivery.processed.add(true);
        if let Some((reason, origin)) = duplicate {
            group.add_repeated_effect(task.partition, reason, origin);
        }
        let new_id = transactional_id.filter(|it| !group.transactional_ids.contains(it));
        group.transactional_ids.extend(new_id);
    }
}

impl Group {
    fn why_thrown(&self, consumer: ConsumerIndex, partition: PartitionId, exception: Exception) -> Cause {
        match exception {
            Exception::WorkFailed(offset, failure) => {
                let committed = self.progress.get(&partition).and_then(|progress| progress.commit);
                let is_committed = committed.is_some_and(|(committed, _)| offset < committed);
                Cause::WorkCrashed { consumer, failure, is_committed }
            }
            Exception::SendFailed | Exception::ProducerGone => Cause::OutputFailed { consumer },
            Exception::StoreFull(_) => Cause::StoreFull { consumer },
            Exception::NoChangelog(partition) => Cause::NoChangelog { consumer, partition },
        }
    }

    fn add_repeated_effect(&mut self, partition: PartitionId, reason: Reason, origin: Option<Reason>) {
        for findings in [&mut self.processed_twice, &mut self.committed_twice] {
            let finding = findings.count(FindingKind::Reprocessed, Some(Client::Group(self.id)), reason, partition);
            finding.trace(reason, origin.map(Into::into));
        }
    }
}
