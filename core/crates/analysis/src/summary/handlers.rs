//! The account of a record that a handler takes: it is only done once its output or its row exists.

use std::sync::Arc;

use kafka_lab_sim::application::{Exception, HandlerEvent, Outcome, RowWrite};

use super::application::Task;
use super::cluster::Cluster;
use super::consumers::Consumers;
use super::finding::Stamp;
use super::operators::Handled;
use super::producers::Producers;
use super::progress::{Repeats, Table};
use super::{Cause, Client, FindingKind, GroupCause, StreamCause, partition_of};
use crate::event::Event;
use crate::ids::{ConsumerIndex, RecordId};

/// What handling a record has left behind.
#[derive(Clone, Copy)]
enum Effect {
    /// An output, a row, both or neither. With neither, the work itself is the effect.
    Written(Option<RecordId>, Option<RowWrite>),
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
            HandlerEvent::PhaseEntered(phase) if !phase.has_tasks() => {
                application.bad_record = None;
                for task in application.tasks.drain(..) {
                    group.progress.get_mut(&task.partition).into_iter().for_each(|it| it.abandon(task.entry));
                }
            }
            HandlerEvent::WillRetry { .. } => {
                application.poll.has_retries = true;
                application.bad_record.get_or_insert(Cause::BadRecordRetried { consumer: id }.at(at));
            }
            HandlerEvent::Threw(exception) => {
                let cause = match exception {
                    Exception::WorkFailed(_, _) => Cause::BadRecordCrash { consumer: id },
                    Exception::SendFailed | Exception::ProducerGone => Cause::OutputFailed { consumer: id },
                    Exception::StoreFull(_) => Cause::StoreFull { consumer: id },
                    Exception::NoChangelog(partition) => Cause::NoChangelog { consumer: id, partition },
                };
                (application.bad_record, application.fatal_error) = (None, Some(cause.at(at)));
                self.warnings.warn(Some(Client::Group(group.id)), cause.at(at), None);
            }
            HandlerEvent::Rewound { to } | HandlerEvent::Restored { to: Some(to) } => {
                let Some(progress) = group.progress.get_mut(&partition) else { return };
                progress.set_position(cluster.log(partition), id, to, at, Cause::StoredOffsetAhead.at(at));
                if matches!(detail, HandlerEvent::Rewound { .. }) {
                    progress.explain_rewind(id, GroupCause::PollAbandoned { consumer: id }.at(at));
                }
            }
            HandlerEvent::Skipped { .. } => self.drop_task(id, Cause::BadRecordSkipped { consumer: id }, at),
            HandlerEvent::Processed { row: Some((_, RowWrite::Rejected)), .. } => {
                self.drop_task(id, Cause::StoredOffsetAhead, at);
            }
            HandlerEvent::Processed { offset, outcome, output, row, .. } => {
                let handled = Handled { consumer: id, outcome, output: output.map(|(record, _)| record), at };
                let is_repeat = self.tally((partition, offset), handled, cluster.log(partition));
                let effect = match outcome {
                    Outcome::Forwarded | Outcome::Joined { .. } | Outcome::Repartitioned => {
                        Effect::Written(handled.output, row.map(|(_, write)| write))
                    }
                    Outcome::Stored { .. } | Outcome::Unmatched => Effect::Written(None, Some(RowWrite::Unchanged)),
                    Outcome::Filtered | Outcome::Ignored | Outcome::NoRow { .. } | Outcome::Late { .. } => {
                        Effect::Dropped
                    }
                    Outcome::Counted { .. } => Effect::Counted { changelog: handled.output, is_repeat },
                };
                self.finish_handled_task(id, effect, producers, at);
            }
            HandlerEvent::DeadLettered { output: (record, _), .. }
            | HandlerEvent::Deferred { output: (record, _), .. } => {
                self.finish_handled_task(id, Effect::Written(Some(record), None), producers, at);
            }
            HandlerEvent::PhaseEntered(_)
            | HandlerEvent::Restored { to: None }
            | HandlerEvent::CloseRequested
            | HandlerEvent::WorkStarted { .. }
            | HandlerEvent::ResultSent { .. }
            | HandlerEvent::TableRestored { .. }
            | HandlerEvent::RestoreStarted { .. }
            | HandlerEvent::RestoreFetched { .. }
            | HandlerEvent::RestoreFinished { .. }
            | HandlerEvent::CallFailed { .. } => {}
        }
    }

    fn take_task(&mut self, id: ConsumerIndex, at: Stamp) -> Option<Task> {
        let application = self.applications.get_mut(&id)?;
        let (task, group) = (application.finish_task(at)?, application.group());
        if let Some(progress) = self.group(group).progress.get_mut(&task.partition) {
            progress.worked_until = at.tick;
        }
        Some(task)
    }

    /// The handler moves on, and the record has had no effect.
    fn drop_task(&mut self, id: ConsumerIndex, cause: Cause, at: Stamp) {
        let Some(task) = self.take_task(id, at) else { return };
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
    fn finish_handled_task(&mut self, id: ConsumerIndex, effect: Effect, producers: &Producers, at: Stamp) {
        let Some(task) = self.take_task(id, at) else { return };
        self.history.iter_mut().for_each(|history| history.push((id, task.partition, task.entry.0)));
        let application = &self.applications[&id];
        let Some(group) = self.groups.get_mut(&application.group()) else { return };
        let Some(delivery) = group.progress.get_mut(&task.partition).and_then(|it| it.deliveries.get_mut(&task.entry))
        else {
            return;
        };
        let (output, row) = match effect {
            Effect::Written(output, row) => (output, row),
            Effect::Counted { changelog, .. } => (changelog, None),
            Effect::Dropped => (None, None),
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
            _ if matches!(effect, Effect::Dropped) => None,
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
        if let Some(cause) = cause.filter(|_| delivery.processed != Repeats::Several) {
            let reason = cause.at(delivery.redelivered.as_ref().map_or(at, |it| it.at));
            let origin = delivery.redelivered.as_deref().copied().filter(|origin| origin.cause != cause);
            for findings in [&mut group.processed_twice, &mut group.committed_twice] {
                findings
                    .count(FindingKind::Reprocessed, Some(Client::Group(group.id)), reason, task.partition)
                    .trace(reason, origin.map(Into::into));
            }
            (delivery.processed, delivery.has_repeated_effect) = (Repeats::Several, true);
        }
        delivery.processed.add(true);
        let new_id = transactional_id.filter(|it| !group.transactional_ids.contains(it));
        group.transactional_ids.extend(new_id);
    }
}
