//! A handler's loop, one step at a time. With a transaction it follows Kafka's `ExactlyOnceMessageProcessor`: begin,
//! send, send the offsets, commit, and seek back after an abort.

use crate::application::{
    ApplicationRefusal, CommitMode, Exception, Handler, HandlerEvent, HandlerSettings, OnError, Phase, RetryWait,
};
use crate::command::TransactionStep;
use crate::event::{ConsumerEvent, EventKind, Refusal};
use crate::features::{FeatureRefusal, ShareProblem};
use crate::ids::{ConsumerIndex, Offset, PartitionId, Tick};
use crate::state::{Call, Consumer, PauseReason, Producer, Restore, TxnOffsets};
use crate::transactions::ProducerStep;
use crate::world::{Acting, World};
use std::sync::Arc;

#[derive(Clone, Copy)]
enum Step {
    Restore(PartitionId),
    FetchChangelog(Restore),
    /// Ends a backoff that it has spent polling.
    Resume(PartitionId, Tick),
    CommitFirst,
    Begin,
    SendResult,
    Attempt,
    /// Stops retrying, because the consumer is closing.
    Interrupt,
    Flush,
    Commit,
    Abort,
    Rewind,
    Finish,
    Throw(Exception),
}

impl World {
    /// The producer that runs in a consumer's process.
    pub(super) fn handler_producer(&self, id: ConsumerIndex) -> Option<&Producer> {
        self.producers.get(&self.handler(id)?.settings.producer?)
    }

    pub(in crate::world) fn handler_due(&self, consumer: &Consumer) -> Option<Tick> {
        if consumer.handler()?.pool.is_some() {
            return self.workers_due(consumer);
        }
        Some(match self.next_handler_step(consumer)? {
            Step::Resume(_, at) => at,
            Step::Attempt => consumer.busy_until,
            _ => self.tick,
        })
    }

    /// `None` while it is idle, or blocked in a call.
    fn next_handler_step(&self, consumer: &Consumer) -> Option<Step> {
        use ProducerStep::{AbortableError, FatalError, InTransaction, Ready};
        let (handler, producer) = (consumer.handler()?, self.handler_producer(consumer.id));
        let transaction = producer.and_then(|it| it.transacting.as_ref()).map(|it| it.step());
        let is_acknowledging = self.share_consumer(consumer.id).is_some_and(|it| !it.in_flight.is_empty());
        let (commit, is_committing) =
            (handler.settings.commit, is_acknowledging || !consumer.commits.pending.is_empty());
        let waits_for_output = transaction.is_some() || commit == CommitMode::After;
        let (is_join, has_changelog) =
            (handler.settings.join_topic().is_some(), handler.settings.operator.has_changelog());
        Some(match (handler.phase, transaction) {
            _ if producer.is_some_and(|it| it.ended || it.is_closing()) => Step::Throw(Exception::ProducerGone),
            (_, Some(FatalError(_))) => Step::Throw(Exception::ProducerGone),
            (Phase::Idle, _) if has_changelog => return self.next_restore_step(consumer.id, handler),
            (phase @ (Phase::Idle | Phase::Polled), _)
                if let Some(&partition) = handler.unrestored.first()
                    && (phase == Phase::Idle || is_join) =>
            {
                // A table can only be rebuilt from a partition that has a leader.
                let is_ready = !is_join || self.leader_of(partition).is_some();
                return is_ready.then_some(Step::Restore(partition));
            }
            (Phase::Idle, _) => return self.next_resume(consumer.id, handler),
            (Phase::Polled, _) if is_join && self.awaits_position(consumer.id) => return None,
            _ if producer.is_some_and(|it| !it.is_free()) => return None,
            (_, Some(AbortableError(_))) => Step::Abort,
            (_, Some(step)) if step != Ready && step != InTransaction => return None,

            (Phase::Polled, None) if commit == CommitMode::Before => Step::CommitFirst,
            (Phase::CommittingFirst | Phase::Committing, None) if is_committing => return None,
            (Phase::Polled | Phase::CommittingFirst, _) => Step::Begin,
            (Phase::Committing, _) => Step::Finish,
            (Phase::Aborting, _) | (_, Some(Ready)) => Step::Rewind,
            (Phase::Processing, _) if !handler.results.is_empty() => Step::SendResult,
            (Phase::Processing, _) if handler.close_requested && handler.failed_attempts > 0 => Step::Interrupt,
            (Phase::Processing, _) if !handler.tasks.is_empty() => Step::Attempt,
            _ if !waits_for_output => Step::Finish,
            (Phase::Processing, _) => Step::Flush,
            (Phase::Flushing, _) => match producer {
                Some(producer) if producer.accumulator.has_incomplete() => return None,
                Some(producer) if producer.given_up > handler.failures_before => Step::Throw(Exception::SendFailed),
                _ => Step::Commit,
            },
        })
    }

    fn next_resume(&self, id: ConsumerIndex, handler: &Handler) -> Option<Step> {
        let paused = handler.backoffs.keys().filter_map(|partition| match self.place(id, *partition)?.paused? {
            PauseReason::Backoff { until } => Some((until, *partition)),
            _ => None,
        });
        paused.min().map(|(until, partition)| Step::Resume(partition, until))
    }

    fn next_restore_step(&self, id: ConsumerIndex, handler: &Handler) -> Option<Step> {
        handler.unrestored.iter().find_map(|store| {
            let changelog = handler.settings.operator.changelog_of(*store)?;
            let is_missing = !self.partitions.contains_key(&changelog) || self.partition(changelog).is_deleted();
            match is_missing && changelog != *store {
                true => Some(Step::Throw(Exception::NoChangelog(changelog))),
                false => self.restore_range(id, handler, *store).map(Step::FetchChangelog),
            }
        })
    }
}

impl Acting<'_> {
    pub(super) fn emit_handler(&mut self, id: ConsumerIndex, event: HandlerEvent) {
        self.emit_then(EventKind::Consumer(id, ConsumerEvent::Handler(Box::new(event))));
    }

    pub(super) fn enter(&mut self, id: ConsumerIndex, phase: Phase) {
        self.emit_handler(id, HandlerEvent::PhaseEntered(phase));
    }

    /// The `process` command. New settings apply to the next attempt.
    pub(in crate::world) fn set_handler(
        &mut self,
        id: ConsumerIndex,
        settings: &Arc<HandlerSettings>,
    ) -> Result<(), Refusal> {
        let running = self.world.consumer(id)?.handler().filter(|it| it.has_work() || !it.backoffs.is_empty());
        if let Some(producer) = settings.producer.map(|id| self.world.producer(id)).transpose()? {
            let is_taken = self.world.handler_with(producer.id).is_some_and(|owner| owner != id);
            if is_taken || producer.database_role().is_some() {
                return Err(ApplicationRefusal::ProducerInUse(producer.id).into());
            }
            if producer.settings.transactional_id.is_some() && settings.commit != CommitMode::After {
                return Err(ApplicationRefusal::CommitsOutsideTransaction(producer.id).into());
            }
            if producer.settings.transactional_id.is_some() && settings.pool.is_some() {
                return Err(ApplicationRefusal::TransactionalWorkers(producer.id).into());
            }
        }
        let share = self.world.share_consumer(id);
        let is_transactional = settings.producer.is_some_and(|it| self.world.transacting(it).is_some());
        if settings.on_error == OnError::Release && !share.is_some_and(|it| it.is_explicit) {
            return Err(FeatureRefusal::Consumer(id, ShareProblem::CannotRelease).into());
        } else if share.is_some() && (is_transactional || settings.is_manual || settings.offset_store().is_some()) {
            return Err(FeatureRefusal::Consumer(id, ShareProblem::NoOffsets).into());
        } else if share.is_some() && (settings.pool.is_some() || settings.retry_wait == RetryWait::Pause) {
            return Err(ApplicationRefusal::ShareCannotPause(id).into());
        }
        let consumer = self.world.consumer(id)?.clone();
        self.world.check_operator(&consumer, settings)?;
        let is_disrupted = |old: &HandlerSettings| {
            let swaps_store = old.operator != settings.operator
                && (old.operator.has_changelog() || settings.operator.has_changelog());
            swaps_store
                || settings.is_manual
                || old.pool != settings.pool
                || old.producer.is_some_and(|old| Some(old) != settings.producer)
        };
        if running.is_some_and(|it| is_disrupted(&it.settings)) {
            return Err(ApplicationRefusal::Busy(id).into());
        }
        if let Some(aggregate) = settings.operator.aggregate() {
            self.create_topics_of(&consumer, aggregate)?;
        }
        self.emit_handler(id, HandlerEvent::Configured(Arc::clone(settings)));
        if !settings.is_manual && consumer.handler().is_some_and(|old| old.settings.is_manual) {
            self.take_over(id);
        }
        Ok(())
    }

    /// Handles [`World::handler_due`].
    pub(in crate::world) fn run_handler(&mut self, id: ConsumerIndex) {
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        if consumer.handler().is_some_and(|handler| handler.pool.is_some()) {
            return self.run_workers(id);
        }
        let Some((step, handler)) = self.world.next_handler_step(consumer).zip(consumer.handler().cloned()) else {
            return;
        };
        match step {
            Step::Restore(partition) => self.restore(id, &handler, partition),
            Step::FetchChangelog(range) => self.start_restore(id, range),
            Step::SendResult => self.send_result(id, &handler),
            Step::CommitFirst => {
                self.enter(id, Phase::CommittingFirst);
                _ = self.commit_now(id);
            }
            Step::Begin => {
                self.enter(id, Phase::Processing);
                self.call_if_transactional(id, Call::Transaction(TransactionStep::Begin));
            }
            Step::Attempt => self.attempt_task(id, &handler),
            Step::Resume(partition, _) => self.on(partition, |acting| acting.set_paused(id, None)),
            Step::Interrupt => {
                self.rewind(id, &handler, |(_, unhandled)| unhandled);
                self.flush_output(id, &handler);
            }
            Step::Flush => self.flush_output(id, &handler),
            Step::Commit => self.commit_poll(id, &handler),
            Step::Abort => {
                self.enter(id, Phase::Aborting);
                self.call_if_transactional(id, Call::Transaction(TransactionStep::Abort));
            }
            Step::Rewind => {
                self.rewind(id, &handler, |(first, _)| first);
                self.finish_poll(id, &handler);
            }
            Step::Finish => self.finish_poll(id, &handler),
            Step::Throw(exception) => self.throw(id, exception),
        }
    }

    /// Returns whether there is a transaction. A refused call shows in the producer's state, which the next step reads.
    fn call_if_transactional(&mut self, id: ConsumerIndex, call: Call) -> bool {
        let producer = self.world.handler_producer(id).filter(|it| it.transacting.is_some()).map(|it| it.id);
        producer.inspect(|producer| _ = self.call_producer(*producer, call)).is_some()
    }

    fn restore(&mut self, id: ConsumerIndex, handler: &Handler, partition: PartitionId) {
        if handler.settings.join_topic().is_some() {
            let entries = self.world.entries_behind(id, partition).unwrap_or_default();
            return self.on(partition, |acting| acting.emit_handler(id, HandlerEvent::TableRestored { entries }));
        }
        let to = self.stored_offset(id, handler, partition).filter(|_| self.position(id, partition).is_some());
        self.on(partition, |acting| acting.emit_handler(id, HandlerEvent::Restored { to }));
    }

    pub(super) fn stored_offset(&self, id: ConsumerIndex, handler: &Handler, partition: PartitionId) -> Option<Offset> {
        let database = self.world.databases().get(&handler.settings.offset_store()?)?;
        database.offsets.get(&(self.world.group_of(id), partition)).copied()
    }

    /// `None` if the consumer has lost the partition.
    pub(super) fn position(&self, id: ConsumerIndex, partition: PartitionId) -> Option<Offset> {
        self.world.place(id, partition).filter(|place| place.assigned).map(|place| place.position)
    }

    pub(super) fn flush_output(&mut self, id: ConsumerIndex, handler: &Handler) {
        self.enter(id, Phase::Flushing);
        if let Some(producer) = handler.settings.producer {
            _ = self.call_producer(producer, Call::Flush);
        }
    }

    fn commit_poll(&mut self, id: ConsumerIndex, handler: &Handler) {
        self.enter(id, Phase::Committing);
        let Some(producer) = self.world.handler_producer(id).filter(|it| it.transacting.is_some()) else {
            _ = self.commit_now(id);
            return;
        };
        // A zombie still sends the offsets of the partitions that it has lost, which is what gets it fenced.
        let offsets = handler.offsets.iter().map(|(at, (_, next))| (*at, self.position(id, *at).unwrap_or(*next)));
        let offsets = TxnOffsets {
            producer: producer.accumulator.identity(),
            consumer: id,
            who: self.world.group_metadata(id),
            offsets: offsets.collect(),
        };
        self.call_if_transactional(id, Call::SendOffsets(Arc::new(offsets)));
        self.call_if_transactional(id, Call::Transaction(TransactionStep::Commit));
    }

    /// `choose` picks one of the two [`Handler::offsets`] of each partition.
    fn rewind(&mut self, id: ConsumerIndex, handler: &Handler, choose: fn((Offset, Offset)) -> Offset) {
        for (partition, offsets) in &handler.offsets {
            let to = choose(*offsets);
            if self.position(id, *partition).is_some_and(|position| position > to) {
                self.on(*partition, |acting| acting.emit_handler(id, HandlerEvent::Rewound { to }));
            }
        }
    }

    fn finish_poll(&mut self, id: ConsumerIndex, handler: &Handler) {
        self.enter(id, Phase::Idle);
        if handler.close_requested {
            _ = self.close(id);
        }
    }

    pub(super) fn throw(&mut self, id: ConsumerIndex, exception: Exception) {
        self.emit_handler(id, HandlerEvent::Threw(exception));
        _ = self.crash(id.into(), None);
    }

    /// Returns whether `close()` has to wait for the handler.
    pub(in crate::world) fn defer_close(&mut self, id: ConsumerIndex) -> bool {
        let is_working = self.world.handler(id).is_some_and(Handler::has_work);
        if is_working {
            self.emit_handler(id, HandlerEvent::CloseRequested);
        }
        is_working
    }

    /// A handler's producer ends with its consumer.
    pub(in crate::world) fn end_handler_producer(&mut self, id: ConsumerIndex, is_clean: bool) {
        if let Some(producer) = self.world.handler_producer(id).filter(|it| !it.ended).map(|it| it.id)
            && !(is_clean && self.call_producer(producer, Call::Close).is_ok())
        {
            _ = self.crash_producer(producer);
        }
    }

    pub(in crate::world) fn start_handler_producer(&mut self, id: ConsumerIndex) {
        if self.world.handler_producer(id).is_some_and(Producer::is_closing) {
            self.end_handler_producer(id, false);
        }
        if let Some(producer) = self.world.handler_producer(id).filter(|it| it.ended) {
            _ = self.add_producer(producer.id, producer.settings);
        }
    }
}
