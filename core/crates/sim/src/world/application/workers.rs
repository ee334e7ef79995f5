//! The poll loop of a handler with workers. It pauses while they are behind, and commits whenever one has finished.

use crate::application::{Exception, Handler, HandlerEvent, Phase, Pool};
use crate::ids::{ConsumerIndex, Offset, PartitionId, Tick};
use crate::state::{CommitKind, CommitOffset, Consumer, PauseReason};
use crate::world::{Acting, World};

#[derive(Clone, Copy)]
enum Step {
    Start { worker: usize, partition: PartitionId, offset: Offset },
    Attempt(Tick),
    Pause,
    Resume,
    Flush(Tick),
    Commit,
    Finish,
    Close,
    Throw(Exception),
}

impl World {
    pub(super) fn workers_due(&self, consumer: &Consumer) -> Option<Tick> {
        match self.next_workers_step(consumer)? {
            Step::Attempt(at) | Step::Flush(at) => Some(at),
            _ => Some(self.tick),
        }
    }

    fn next_workers_step(&self, consumer: &Consumer) -> Option<Step> {
        let handler = consumer.handler()?;
        let (pool, producer) = (handler.pool.as_ref()?, self.handler_producer(consumer.id));
        if producer.is_some_and(|producer| producer.ended || producer.is_closing()) {
            return Some(Step::Throw(Exception::ProducerGone));
        } else if producer.is_some_and(|producer| !producer.is_free()) {
            return None;
        }
        let next_done_at = pool.next_due().map(|(_, job)| job.attempt.done_at);
        if next_done_at.is_some_and(|at| at <= self.tick) {
            return next_done_at.map(Step::Attempt);
        }
        if let Some((worker, task)) = pool.next_start() {
            return Some(Step::Start { worker, partition: task.partition, offset: task.offset });
        }
        match self.next_loop_step(consumer, handler, pool) {
            Some(Step::Flush(at)) if next_done_at.is_some_and(|done_at| done_at <= at) => {
                next_done_at.map(Step::Attempt)
            }
            step => step.or(next_done_at.map(Step::Attempt)),
        }
    }

    fn next_loop_step(&self, consumer: &Consumer, handler: &Handler, pool: &Pool) -> Option<Step> {
        match handler.phase {
            Phase::Flushing => match self.handler_producer(consumer.id) {
                Some(producer) if producer.accumulator.has_incomplete() => None,
                Some(it) if it.given_up > handler.failures_before => Some(Step::Throw(Exception::SendFailed)),
                _ => Some(Step::Commit),
            },
            Phase::Committing => consumer.commits.pending.is_empty().then_some(Step::Finish),
            _ if pool.is_closing && !pool.uncommitted.is_empty() => Some(Step::Flush(self.tick)),
            _ if pool.is_closing => (pool.next_due().is_none() && !consumer.is_closing).then_some(Step::Close),
            _ if let Some(step) = self.next_pause_step(consumer, pool) => Some(step),
            _ if pool.uncommitted.is_empty() || consumer.local_commit_error().is_some() => None,
            // The loop polls between two commits, however fast its workers are. That takes a tick.
            _ => Some(Step::Flush(self.tick.max(consumer.busy_until.plus_ms(1)))),
        }
    }

    fn next_pause_step(&self, consumer: &Consumer, pool: &Pool) -> Option<Step> {
        let (queued, capacity) = (pool.queued(), consumer.settings.max_poll_records as usize);
        let has = |reason| self.places(consumer.id).any(|(_, place)| place.paused == reason);
        if queued >= capacity && has(None) {
            Some(Step::Pause)
        } else if queued <= capacity / 2 && pool.has_paused && has(Some(PauseReason::WorkersBusy)) {
            Some(Step::Resume)
        } else {
            None
        }
    }
}

impl Acting<'_> {
    /// Handles [`World::workers_due`].
    pub(super) fn run_workers(&mut self, id: ConsumerIndex) {
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        let Some((step, handler)) = self.world.next_workers_step(consumer).zip(consumer.handler.clone()) else {
            return;
        };
        match step {
            Step::Start { worker, partition, offset } => self.on(partition, |acting| {
                acting.emit_handler(id, HandlerEvent::WorkStarted { offset, worker: worker as u8 });
            }),
            Step::Attempt(_) => self.attempt_task(id, &handler),
            Step::Pause => self.change_pauses(id, None, Some(PauseReason::WorkersBusy)),
            Step::Resume => self.change_pauses(id, Some(PauseReason::WorkersBusy), None),
            Step::Flush(_) => self.flush_output(id, &handler),
            Step::Commit => self.commit_finished(id, &handler),
            Step::Finish => self.enter(id, Phase::Idle),
            Step::Close => _ = self.close(id),
            Step::Throw(exception) => self.throw(id, exception),
        }
    }

    fn change_pauses(&mut self, id: ConsumerIndex, from: Option<PauseReason>, to: Option<PauseReason>) {
        let places = self.world.places(id).filter(|(_, place)| place.paused == from);
        let partitions: Vec<_> = places.map(|(partition, _)| partition).collect();
        self.for_partitions(partitions, |acting| acting.set_paused(id, to));
    }

    fn commit_finished(&mut self, id: ConsumerIndex, handler: &Handler) {
        let finished = handler.pool.iter().flat_map(|pool| pool.uncommitted.iter());
        let offsets: Vec<_> =
            finished.map(|(&partition, &offset)| CommitOffset { partition, offset, leader_epoch: None }).collect();
        self.enter(id, Phase::Committing);
        if let Some(first) = offsets.first() {
            self.on(first.partition, |acting| acting.queue_commit(id, CommitKind::Sync, offsets));
        }
    }
}
