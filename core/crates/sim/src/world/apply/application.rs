//! Applies the events of handlers, databases and relays.

use crate::application::{
    Attempt, Call, Database, DatabaseEvent, DatabaseName, DatabaseRole, Handler, HandlerEvent, HandlerSettings,
    OutboxRow, Outcome, Phase, Pool, Relay, RelayBatch, RetryWait, RowWrite, Task,
};
use crate::ids::{ConsumerIndex, Offset, PartitionId, ProducerIndex, RecordId, Tick};
use crate::pairs::map_of;
use crate::state::PauseReason;
use crate::state::{Producer, Restore};
use crate::world::World;
use std::sync::Arc;

impl World {
    pub(in crate::world) fn at_handler(&mut self, id: ConsumerIndex, change: impl FnOnce(&mut Handler)) {
        if let Some(handler) = self.consumers.get_mut(&id).and_then(|consumer| consumer.handler.as_mut()) {
            change(Arc::make_mut(handler));
        }
    }

    pub(super) fn at_pool(&mut self, id: ConsumerIndex, change: impl FnOnce(&mut Pool)) {
        if self.handler(id).is_some_and(|handler| handler.pool.is_some()) {
            self.at_handler(id, |handler| {
                if let Some(pool) = &mut handler.pool {
                    change(pool);
                }
            });
        }
    }

    fn database_mut(&mut self, name: DatabaseName) -> &mut Database {
        self.stores.databases.entry(name).or_default()
    }

    /// Gives a poll's records to the consumer's handler. Returns whether that will work on them by itself.
    pub(super) fn enqueue_tasks(
        &mut self,
        partition: PartitionId,
        id: ConsumerIndex,
        polled: &[(Offset, RecordId)],
    ) -> bool {
        let has_handler = self.consumers.get(&id).is_some_and(|it| it.handler().is_some());
        let Some(place) = self.place(id, partition).filter(|_| has_handler) else { return false };
        let mut buffered = place.buffer.iter().flat_map(|batch| &batch.batch.records);
        let tasks = polled.iter().filter_map(|&(offset, record)| {
            let found = buffered.find(|it| it.offset == offset)?;
            Some(Task {
                partition,
                offset,
                record,
                timestamp: Tick(found.timestamp_ms),
                row: self.row_of(record, found),
            })
        });
        let tasks: Vec<_> = tasks.collect();
        let failures = self.failures_of(self.handler(id).and_then(|handler| handler.settings.producer));
        self.at_handler(id, |handler| {
            if handler.pool.is_some() && !handler.has_work() {
                handler.failures_before = failures;
            }
            tasks.into_iter().for_each(|task| handler.enqueue(task));
        });
        self.handler(id).is_some_and(|handler| !handler.settings.is_manual)
    }

    pub(super) fn apply_to_handler(&mut self, partition: PartitionId, id: ConsumerIndex, event: &HandlerEvent) {
        match *event {
            HandlerEvent::Configured(ref settings) => self.configure_handler(id, settings),
            HandlerEvent::PhaseEntered(phase) => self.enter_phase(id, phase),
            HandlerEvent::Processed { offset, outcome, output, ref results, ref changes, row, call, .. } => {
                if let Some(call) = call {
                    self.apply_call(id, call);
                }
                changes.iter().for_each(|change| self.change_store(partition, id, offset, change));
                self.at_handler(id, |handler| results.iter().for_each(|it| handler.results.enqueue_mut(it.clone())));
                self.finish_task(id, output.map(|(record, _)| record), row);
                if let (Outcome::Joined { left }, Some((record, _))) = (outcome, output) {
                    let origin = self.origin_of(left);
                    self.stores.origins.insert_mut(record, origin);
                }
            }
            HandlerEvent::ResultSent { record, ref result } => {
                self.at_handler(id, |handler| _ = handler.results.dequeue_mut());
                self.stores.origins.insert_mut(record, result.row.origin);
            }
            HandlerEvent::DeadLettered { output: (record, _), .. } => self.finish_task(id, Some(record), None),
            HandlerEvent::Skipped { .. } => self.finish_task(id, None, None),
            HandlerEvent::WorkStarted { worker, .. } => {
                self.at_pool(id, |pool| pool.start(worker.into()));
                self.schedule_job(id, worker.into(), 0, 0);
            }
            HandlerEvent::WillRetry { failed_attempts, backoff_ms, .. } => self.retry(id, failed_attempts, backoff_ms),
            HandlerEvent::TableRestored { ref entries } => {
                self.at_handler(id, |handler| handler.unrestored.retain(|it| *it != partition));
                self.drop_store(partition, id);
                self.replay_into_store(partition, id, entries);
            }
            HandlerEvent::RestoreStarted { from, to } => {
                self.begin_restore(id, Restore { store: partition, next: from, end: to });
            }
            HandlerEvent::RestoreFetched { ref entries, to } => {
                self.replay_into_store(partition, id, entries);
                self.advance_restore(partition, id, to);
            }
            HandlerEvent::RestoreFinished { .. } => self.end_restore(partition, id),
            HandlerEvent::CallFailed { call, .. } => self.apply_call(id, call),
            HandlerEvent::Deferred { output: (record, _), attempt, .. } => {
                self.stores.deferrals.insert_mut(record, attempt);
                self.finish_task(id, Some(record), None);
            }
            HandlerEvent::Rewound { to } => {
                self.at_place(partition, id, |place| place.seek(to));
                // Its store has the records that it is about to read again.
                self.at_handler(id, |handler| {
                    handler.unrestored.extend(handler.has_store_for(partition).then_some(partition))
                });
            }
            HandlerEvent::Restored { to } => {
                self.at_handler(id, |handler| handler.unrestored.retain(|it| *it != partition));
                to.into_iter().for_each(|to| self.at_place(partition, id, |place| place.seek(to)));
            }
            HandlerEvent::CloseRequested => {
                self.leave_idle_poll(id);
                self.at_handler(id, |handler| handler.close_requested = true);
                self.at_pool(id, Pool::close);
            }
            HandlerEvent::Threw(_) => {}
        }
    }

    pub(in crate::world) fn configure_handler(&mut self, id: ConsumerIndex, settings: &Arc<HandlerSettings>) {
        settings.database.into_iter().for_each(|(name, _)| _ = self.database_mut(name));
        if let Some(service) = settings.service {
            self.stores.services.entry(service.name).or_default();
        }
        // A partition that waits for its committed offset is restored once it has one.
        let places = self.places(id).filter(|(_, place)| !place.unstable || !settings.operator.has_changelog());
        let (assignment, failures) = (Vec::from_iter(places.map(|(id, _)| id)), self.failures_of(settings.producer));
        if self.handler(id).is_some_and(|handler| handler.settings.operator != settings.operator) {
            self.drop_stores(id);
        }
        self.forget_scripted_commits(id);
        self.at_consumer(id, |consumer| {
            let handler = consumer.handler.get_or_insert_with(|| Arc::new(Handler::new(Arc::default())));
            let handler = Arc::make_mut(handler);
            let old = std::mem::replace(&mut handler.settings, Arc::clone(settings));
            if old.pool != settings.pool {
                handler.pool = settings.pool.map(Pool::new);
            }
            if old.producer != settings.producer {
                handler.failures_before = failures;
            }
            if (old.offset_store(), &old.operator) != (settings.offset_store(), &settings.operator) {
                assignment.into_iter().for_each(|partition| handler.assigned(partition));
            }
        });
        self.subscribe_for_handler(id);
    }

    /// A manual handler never finishes a poll, so it still lists records that its script has committed.
    fn forget_scripted_commits(&mut self, id: ConsumerIndex) {
        let Some(handler) = self.handler(id).filter(|it| it.settings.is_manual) else { return };
        let uncommitted = handler.offsets.iter().map(|(partition, &(first, next))| {
            (*partition, (self.partition(*partition).committed(id).unwrap_or(first).clamp(first, next), next))
        });
        let offsets = map_of(uncommitted);
        self.at_handler(id, |handler| handler.offsets = offsets);
    }

    pub(super) fn subscribe_for_handler(&mut self, id: ConsumerIndex) {
        let Some(handler) = self.consumers.get(&id).and_then(|it| it.handler()) else { return };
        let topics = handler.settings.subscriptions().collect();
        // It has just created its repartition topic, so it knows of it.
        let sizes = handler.settings.operator.aggregate().and_then(|it| it.repartition).map(|_| self.topic_sizes());
        self.at_membership(id, |membership| {
            membership.member.also_subscribe(topics);
            sizes.into_iter().for_each(|sizes| membership.member.update_topics(sizes));
        });
    }

    fn failures_of(&self, producer: Option<ProducerIndex>) -> usize {
        producer.and_then(|id| self.producers.get(&id)).map_or(0, |producer| producer.given_up)
    }

    fn enter_phase(&mut self, id: ConsumerIndex, phase: Phase) {
        let Some(handler) = self.consumers.get(&id).and_then(|it| it.handler()) else { return };
        // A batch that keeps failing must not spin.
        let is_aborted = (handler.phase, phase) == (Phase::Aborting, Phase::Idle);
        let free_at = self.tick.plus_ms(if is_aborted { handler.settings.retry_backoff_ms.into() } else { 0 });
        let failures = self.failures_of(handler.settings.producer);
        self.leave_idle_poll(id);
        self.at_consumer(id, |consumer| consumer.busy_until = free_at);
        self.at_handler(id, |handler| handler.enter(phase));
        if phase == Phase::Processing {
            self.at_handler(id, |handler| {
                handler.failures_before = failures;
                handler.load_failed_attempts();
            });
            self.schedule_attempt(id, 0);
        }
    }

    /// A loop whose workers have the records is inside `poll()` until it has something else to do.
    fn leave_idle_poll(&mut self, id: ConsumerIndex) {
        let Some(consumer) = self.consumers.get(&id) else { return };
        let has_workers = consumer.handler().is_some_and(|handler| handler.pool.is_some());
        let (is_in_poll, now) = (consumer.next_poll_at().is_some(), self.tick);
        if has_workers {
            self.at_consumer(id, |consumer| consumer.fetcher.poll_capacity = 0);
        }
        if has_workers && is_in_poll {
            self.at_membership(id, |membership| membership.member.polled = now);
        }
    }

    /// A consumer that moves past the record that it was going to retry has nothing left to wait for.
    pub(super) fn drop_passed_backoff(&mut self, partition: PartitionId, id: ConsumerIndex, position: Offset) {
        let backoff = self.handler(id).and_then(|handler| handler.backoffs.get(&partition));
        if backoff.is_some_and(|backoff| backoff.offset < position) {
            self.at_handler(id, |handler| _ = handler.backoffs.remove(&partition));
            self.at_place(partition, id, |place| {
                place.paused.take_if(|reason| matches!(reason, PauseReason::Backoff { .. }));
            });
        }
    }

    fn apply_call(&mut self, id: ConsumerIndex, call: Call) {
        let Some(handler) = self.handler(id) else { return };
        let Some((task, _)) = handler.current_task() else { return };
        let (origin, has_key) = (task.row.origin, handler.settings.service.is_some_and(|it| it.has_idempotency_key));
        self.stores.services.entry(call.service).or_default().apply(call, origin, has_key, self.tick);
    }

    fn retry(&mut self, id: ConsumerIndex, failed_attempts: u32, backoff_ms: u32) {
        let Some(handler) = self.handler(id) else { return };
        if let Some((worker, _)) = handler.pool.as_ref().and_then(Pool::next_due) {
            self.schedule_job(id, worker, failed_attempts, backoff_ms);
        } else if handler.settings.retry_wait == RetryWait::Pause {
            let is_lost = |task: &&Task| !self.place(id, task.partition).is_some_and(|place| place.assigned);
            let lost = handler.tasks.peek().filter(is_lost).map(|task| task.partition);
            self.at_handler(id, |handler| {
                handler.back_off(failed_attempts);
                if let Some(partition) = lost {
                    handler.revoke(partition);
                }
            });
            self.schedule_attempt(id, 0);
        } else {
            self.at_handler(id, |handler| handler.sleep(failed_attempts));
            self.schedule_attempt(id, backoff_ms);
        }
    }

    fn plan_attempt(&self, id: ConsumerIndex, Task { row, timestamp, .. }: &Task, backoff_ms: u32) -> Attempt {
        let work_ms = self.work_ms(id, [&row.key, &row.value].map(|text| text.as_deref().map(str::as_bytes))).into();
        let delay_ms = self.handler(id).map_or(0, |handler| handler.settings.delay_ms);
        let due = if delay_ms > 0 { timestamp.plus_ms(delay_ms.into()) } else { self.tick };
        Attempt { work_ms, done_at: self.tick.plus_ms(backoff_ms.into()).max(due).plus_ms(work_ms) }
    }

    fn schedule_attempt(&mut self, id: ConsumerIndex, backoff_ms: u32) {
        let Some(task) = self.handler(id).and_then(|handler| handler.tasks.peek()) else { return };
        let attempt = self.plan_attempt(id, task, backoff_ms);
        self.at_handler(id, |handler| handler.attempt_ms = attempt.work_ms);
        self.at_consumer(id, |consumer| consumer.busy_until = attempt.done_at);
    }

    fn schedule_job(&mut self, id: ConsumerIndex, worker: usize, failed_attempts: u32, backoff_ms: u32) {
        let Some(job) = self.handler(id).and_then(|it| it.pool.as_ref()?.jobs[worker].as_ref()) else { return };
        let attempt = self.plan_attempt(id, &job.task, backoff_ms);
        self.at_pool(id, |pool| {
            if let Some(job) = &mut pool.jobs[worker] {
                (job.attempt, job.failed_attempts) = (attempt, failed_attempts);
            }
        });
    }

    pub(in crate::world) fn finish_task(
        &mut self,
        id: ConsumerIndex,
        output: Option<RecordId>,
        row: Option<(DatabaseName, RowWrite)>,
    ) {
        let mut finished = None;
        self.at_handler(id, |handler| finished = handler.finish_task().zip(Some(handler.settings.offset_store())));
        let Some((task, offset_store)) = finished else { return };
        if let Some(output) = output {
            self.stores.origins.insert_mut(output, task.row.origin);
        }
        if let Some(name) = offset_store {
            let key = (self.group_of(id), task.partition);
            let offsets = &mut self.database_mut(name).offsets;
            offsets.insert_mut(key, task.offset.plus(1).max(offsets.get(&key).copied().unwrap_or_default()));
        }
        if let Some((name, RowWrite::Inserted | RowWrite::Duplicated { .. })) = row {
            self.database_mut(name).insert(task.row, task.record);
        }
        self.schedule_attempt(id, 0);
    }

    pub(super) fn apply_to_database(&mut self, id: ProducerIndex, name: DatabaseName, event: &DatabaseEvent) {
        let (now, failures_before) = (self.tick, self.failures_of(Some(id)));
        let database = self.database_mut(name);
        match *event {
            DatabaseEvent::RoleSet(role) => self.at_producer(id, |producer| match (producer.relay_mut(), role) {
                (Some(relay), DatabaseRole::Relays(new)) => relay.interval_ms = new.interval_ms,
                _ => producer.database_role = Some((name, role)),
            }),
            DatabaseEvent::RowSaved { ref row, outbox } => {
                let number = database.rows.len() as u64;
                database.insert(row.clone(), row.origin);
                if let Some(to) = outbox {
                    database
                        .outbox
                        .insert_mut(number, OutboxRow { row: row.clone(), to, saved_at: now, sent_as: None });
                    self.at_producer(id, Producer::finish_send);
                }
            }
            DatabaseEvent::OutboxPolled { end } => {
                self.at_relay(id, |relay| relay.batch = Some(RelayBatch { next: 0, end, failures_before }));
            }
            DatabaseEvent::RowRelayed { number, origin, record, .. } => {
                database.outbox.get_mut(&number).into_iter().for_each(|row| row.sent_as = Some(record));
                self.stores.origins.insert_mut(record, origin);
                self.at_relay(id, |relay| relay.batch.iter_mut().for_each(|batch| batch.next = number + 1));
            }
            DatabaseEvent::RelayBatchEnded { deleted } => {
                database.outbox.clone().keys().take(deleted).for_each(|number| _ = database.outbox.remove_mut(number));
                self.at_relay(id, |relay| (relay.batch, relay.idle_since) = (None, now));
            }
        }
    }

    fn at_relay(&mut self, id: ProducerIndex, change: impl FnOnce(&mut Relay)) {
        if let Some(relay) = self.producers.get_mut(&id).and_then(Producer::relay_mut) {
            change(relay);
        }
    }
}
