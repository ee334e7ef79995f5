//! What a consumer's poll loop, or each of its workers, has in hand.

use kafka_lab_sim::application::{Handler, RetryWait};
use kafka_lab_sim::consumer_timeline::{ConsumerActivity, SpanList, Turn};

use super::Order;
use crate::close_up::{Body, Scene, Timer};
use crate::cluster::{Health, Tone};
use crate::goal::orders::{OrderBook, undelivered};
use crate::groups::member::Step;
use crate::ids::{ConsumerIndex, Offset, PartitionId, ProducerIndex, Tick};
use crate::state::PauseReason;
use crate::world::Consumer;

const END_OF_TIME: Tick = Tick(i64::MAX - 1);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorkProgram {
    pub id: ConsumerIndex,
    pub body: Body,
    /// It writes the dead letters and the retries.
    pub producer: Option<ProducerIndex>,
    pub is_paused: bool,
    /// It has left its group, because it didn't poll in time.
    pub is_out: bool,
    /// It spends its backoffs without polling.
    pub sleeps: bool,
    /// One for each worker, or else one for the poll loop.
    pub hands: Vec<Hand>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hand {
    pub order: Option<Order>,
    pub failed_attempts: u32,
    pub state: HandState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HandState {
    Idle,
    /// A bad order fails before any call.
    Working {
        timer: Timer,
        is_calling: bool,
    },
    Backoff(Timer),
    /// Its order isn't old enough yet.
    Delayed(Timer),
    /// Its order is in the producer, on its way to another topic.
    Forwarding,
    Committing,
    Joining,
    /// `offset` is the record whose failure it was.
    Crashed {
        offset: Option<i64>,
        times: usize,
    },
    /// Its process is stopped or frozen.
    Halted,
}

pub(super) fn has_workers(consumer: &Consumer) -> bool {
    consumer.handler().is_some_and(|handler| handler.pool.is_some())
}

/// The record that a worker or the poll loop has, and how often it has failed.
fn held_record(handler: &Handler, worker: usize) -> Option<(PartitionId, Offset, u32)> {
    if let Some(pool) = &handler.pool {
        let job = pool.jobs.get(worker)?.as_ref()?;
        return Some((job.task.partition, job.task.offset, job.failed_attempts));
    }
    let retried = handler.retrying().next().map(|it| (it.partition, it.offset, it.failed_attempts));
    retried.or_else(|| handler.tasks.peek().map(|task| (task.partition, task.offset, 0)))
}

impl Scene<'_> {
    pub(super) fn work_program(self, book: &OrderBook<'_>, consumer: &Consumer) -> WorkProgram {
        let (id, body) = (consumer.id, self.body(consumer.id));
        let lanes = self.world.timeline(id).map(|timeline| timeline.work_lanes(self.now)).unwrap_or_default();
        let hands: Vec<_> = lanes.iter().enumerate().map(|lane| self.hand(book, consumer, lane)).collect();
        let is_up = body.health == Health::Up;
        let is_paused = is_up && self.world.places(id).any(|(_, place)| place.assigned && place.paused.is_some());
        let member = consumer.membership.as_ref().map(|membership| &membership.member).filter(|_| is_up);
        let is_out = member.is_some_and(|member| {
            let gap_ms = self.now.0 - member.polled.0;
            member.step == Step::Outside && gap_ms >= member.settings.max_poll_interval_ms.into()
        });
        let sleeps = !has_workers(consumer)
            && consumer.handler().is_some_and(|handler| handler.settings.retry_wait == RetryWait::Sleep);
        let body = if is_out {
            body.saying("out of its group", Tone::Danger)
        } else if is_paused {
            body.saying("paused", Tone::Quiet)
        } else if sleeps && hands.iter().any(|hand| matches!(hand.state, HandState::Backoff(_))) {
            body.saying("asleep", Tone::Warning)
        } else {
            body
        };
        let producer = consumer.handler().and_then(|handler| handler.settings.producer);
        WorkProgram { id, body, producer, is_paused, is_out, sleeps, hands }
    }

    fn hand(
        self,
        book: &OrderBook<'_>,
        consumer: &Consumer,
        (worker, lane): (usize, &SpanList<ConsumerActivity>),
    ) -> Hand {
        let held = consumer.handler().and_then(|handler| held_record(handler, worker));
        let entry = held.and_then(|(partition, offset, _)| book.entry_at(partition, offset));
        let span = lane.spans(self.now..END_OF_TIME).next();
        let (since, until) = span.as_ref().map_or((self.now, self.now), |span| (span.since, span.time.end));
        let timer = Timer { left_ms: until.0 - self.now.0, total_ms: until.0 - since.0 };
        let state = match span.map(|span| span.value) {
            Some(ConsumerActivity::Down { is_clean: false }) => self.crash(consumer.id, since),
            Some(ConsumerActivity::Down { .. } | ConsumerActivity::Frozen) => HandState::Halted,
            _ if let Some(timer) = held.and_then(|held| self.paused_backoff(consumer, held)) => {
                HandState::Backoff(timer)
            }
            Some(ConsumerActivity::Working(_)) => {
                HandState::Working { timer, is_calling: entry.is_some_and(|entry| !book.is_bad(entry)) }
            }
            Some(ConsumerActivity::Backoff { is_polling: false, .. }) => HandState::Backoff(timer),
            Some(ConsumerActivity::Delayed(_)) => HandState::Delayed(timer),
            Some(ConsumerActivity::Committing) => HandState::Committing,
            Some(ConsumerActivity::Rejoining) => HandState::Joining,
            _ => HandState::Idle,
        };
        let forwarded = undelivered(self.world, consumer).into_iter().find_map(|origin| book.original(origin));
        match (entry, forwarded) {
            (None, Some(entry)) if worker == 0 => {
                Hand { order: Some(self.order(book, entry)), failed_attempts: 0, state: HandState::Forwarding }
            }
            _ => Hand {
                order: entry.map(|entry| self.order(book, entry)),
                failed_attempts: held.map_or(0, |(.., failed_attempts)| failed_attempts),
                state,
            },
        }
    }

    fn paused_backoff(self, consumer: &Consumer, (partition, _, failed): (PartitionId, Offset, u32)) -> Option<Timer> {
        let PauseReason::Backoff { until } = self.world.partition(partition).place(consumer.id)?.paused? else {
            return None;
        };
        let left_ms = (until.0 - self.now.0).max(0);
        Some(Timer { left_ms, total_ms: left_ms.max(consumer.handler()?.settings.backoff_ms(failed).into()) })
    }

    /// For a consumer that has been down since then. It counts the crashes on the same record.
    fn crash(self, id: ConsumerIndex, since: Tick) -> HandState {
        let Some(timeline) = self.world.timeline(id) else { return HandState::Halted };
        let failure_at =
            |time: Tick| timeline.failures.at(time).filter(|it| it.since == time).map(|it| it.value.offset);
        let offset = failure_at(since);
        let crashes = timeline.turns.entries(Tick::ZERO..since).rev().filter(|turn| turn.value.1 == Turn::Crashes);
        let times = crashes.take_while(|crash| offset.is_some() && failure_at(crash.since) == offset).count();
        HandState::Crashed { offset: offset.map(|offset| offset.0), times }
    }
}
