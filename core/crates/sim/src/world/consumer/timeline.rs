//! Folds each consumer's timeline: after one of its events, it notes what the consumer does from then on.

use crate::application::{Attempt, Handler, Phase, Task};
use crate::command::{Command, Polls};
use crate::consumer_timeline::{
    Claim, ConsumerActivity, ConsumerTimeline, FailedAttempt, HeldRecord, PollState, Setup, SpanList, Turn,
};
use crate::event::{ConsumerEvent, Event, EventKind, ProcessEvent};
use crate::features::ShareEvent;
use crate::groups::member::Step;
use crate::ids::{ConsumerIndex, Endpoint, Offset, PartitionId, RecordId, Tick};
use crate::state::{Consumer, PauseReason};
use crate::world::{Process, World};
use std::sync::Arc;

impl World {
    #[must_use]
    pub fn timeline(&self, id: ConsumerIndex) -> Option<&ConsumerTimeline> {
        self.history.timelines.get(&id).map(Arc::as_ref)
    }

    pub fn timelines(&self) -> impl Iterator<Item = (ConsumerIndex, &ConsumerTimeline)> {
        self.history.timelines.iter().map(|(id, timeline)| (*id, timeline.as_ref()))
    }

    /// For an event that has just changed the world.
    pub(in crate::world) fn extend_timeline(&mut self, partition: PartitionId, event: &Event) {
        let Some(id) = consumer_of(&event.kind).filter(|id| self.consumers.contains_key(id)) else { return };
        let mut timelines = std::mem::take(&mut self.history.timelines);
        let timeline = Arc::make_mut(timelines.entry(id).or_default());
        Recorder { world: self, consumer: &self.consumers[&id], partition, event, timeline }.record();
        self.history.timelines = timelines;
    }
}

fn consumer_of(event: &EventKind) -> Option<ConsumerIndex> {
    match *event {
        EventKind::Consumer(_, ConsumerEvent::RowChanged { .. } | ConsumerEvent::RecordsFetched { .. }) => None,
        EventKind::Consumer(id, _)
        | EventKind::Process(
            ProcessEvent::Started { at: Endpoint::Consumer(id) }
            | ProcessEvent::Crashed { at: Endpoint::Consumer(id), .. }
            | ProcessEvent::Froze { at: Endpoint::Consumer(id) }
            | ProcessEvent::Thawed { at: Endpoint::Consumer(id) },
        )
        | EventKind::Share(
            _,
            ShareEvent::ConsumerStarted { consumer: id, .. }
            | ShareEvent::Polled { consumer: id, .. }
            | ShareEvent::HandlerFailed { consumer: id, .. },
        ) => Some(id),
        EventKind::Commanded(ref command) if let Command::Poll { consumer } = *command.unscoped() => Some(consumer),
        _ => None,
    }
}

fn turn_of(event: &EventKind) -> Option<Turn> {
    match event {
        EventKind::Consumer(_, ConsumerEvent::ConsumerAdded { .. })
        | EventKind::Process(ProcessEvent::Started { .. }) => Some(Turn::Starts),
        EventKind::Consumer(_, ConsumerEvent::Closed) => Some(Turn::Stops),
        EventKind::Process(ProcessEvent::Crashed { .. }) => Some(Turn::Crashes),
        EventKind::Process(ProcessEvent::Froze { .. }) => Some(Turn::Freezes),
        EventKind::Process(ProcessEvent::Thawed { .. }) => Some(Turn::Resumes),
        _ => None,
    }
}

struct Recorder<'a> {
    world: &'a World,
    consumer: &'a Consumer,
    partition: PartitionId,
    event: &'a Event,
    timeline: &'a mut ConsumerTimeline,
}

impl Recorder<'_> {
    fn record(mut self) {
        let (consumer, now, id) = (self.consumer, self.event.tick, self.event.id);
        let handler = consumer.handler().map(|handler| Arc::clone(&handler.settings));
        let setup = Setup { group: consumer.group(), topic: consumer.topic(), settings: consumer.settings, handler };
        self.timeline.setups.set(now, id, setup);
        let workers = consumer.handler().and_then(|handler| handler.pool.as_ref()).map_or(0, |pool| pool.jobs.len());
        if self.timeline.workers.len() < workers {
            self.timeline.workers.resize(workers, SpanList::default());
        }
        if let Some(turn) = turn_of(&self.event.kind) {
            self.record_turn(turn);
        }
        self.record_claim(self.partition);
        if let EventKind::Consumer(_, ConsumerEvent::Handler(event)) = &self.event.kind
            && let Some((offset, failure)) = event.failure()
        {
            self.timeline.failures.push(now, id, FailedAttempt { partition: self.partition, offset, failure });
        }
        match consumer.process() {
            Process::Up => self.record_running(),
            Process::Frozen => self.record_stopped(ConsumerActivity::Frozen, PollState::Returned),
            Process::Down { clean } => {
                self.record_stopped(ConsumerActivity::Down { is_clean: clean }, PollState::Ended)
            }
        }
        if self.world.history.skips_causes {
            self.forget_oldest();
        }
    }

    fn record_turn(&mut self, turn: Turn) {
        let (now, id, timeline) = (self.event.tick, self.event.id, &mut *self.timeline);
        // A consumer without a group is added once for each partition.
        if timeline.turns.last() != Some(&(self.consumer.group(), turn)) {
            timeline.turns.push(now, id, (self.consumer.group(), turn));
        }
        if turn == Turn::Freezes {
            let planned = timeline.poll_loop.spans(now..Tick(i64::MAX - 1));
            let work = planned.filter(|span| matches!(span.value, ConsumerActivity::Working(_)));
            timeline.suspended = work.map(|span| (span.value, span.ms())).collect();
        } else if turn == Turn::Resumes {
            // A handler that has no work left may still be in the backoff after an abort.
            timeline.poll_loop.set(now, id, ConsumerActivity::Writing);
            let mut start = now;
            for (activity, ms) in std::mem::take(&mut timeline.suspended) {
                timeline.poll_loop.set(start, id, activity);
                start = start.plus_ms(ms);
            }
        }
        let claimed = timeline.claims.keys().copied();
        for partition in claimed.chain(self.world.assigned_partitions(self.consumer.id)).collect::<Vec<_>>() {
            self.record_claim(partition);
        }
    }

    fn record_claim(&mut self, partition: PartitionId) {
        let (consumer, claims) = (self.consumer, &mut self.timeline.claims);
        let place = self.world.place(consumer.id, partition).filter(|place| place.assigned);
        let claim = place.filter(|_| !matches!(consumer.process(), Process::Down { .. })).map(|place| Claim {
            group: consumer.group(),
            paused: place.paused,
            is_frozen: consumer.process() == Process::Frozen,
        });
        if claims.get(&partition).and_then(|spans| *spans.last()?) != claim {
            let mut spans = claims.get(&partition).cloned().unwrap_or_default();
            spans.push(self.event.tick, self.event.id, claim);
            if self.world.history.skips_causes {
                spans.forget_oldest(self.event.tick);
            }
            claims.insert_mut(partition, spans);
        }
    }

    fn record_stopped(&mut self, activity: ConsumerActivity, polls: PollState) {
        let (now, id, timeline) = (self.event.tick, self.event.id, &mut *self.timeline);
        for lane in timeline.workers.iter_mut().chain([&mut timeline.poll_loop]) {
            lane.set(now, id, activity);
        }
        timeline.polls.set(now, id, polls);
    }

    fn record_running(&mut self) {
        let (consumer, now, id) = (self.consumer, self.event.tick, self.event.id);
        let has_polled = match self.event.kind {
            EventKind::Consumer(_, ConsumerEvent::RecordsRead { .. })
            | EventKind::Share(_, ShareEvent::Polled { .. }) => true,
            EventKind::Commanded(_) => !consumer.is_handling() && consumer.stopped.is_none(),
            _ => false,
        };
        if has_polled {
            self.timeline.polls.truncate(now);
            self.timeline.polls.push(now, id, PollState::Returned);
        }
        // A heartbeat or a commit's reply leaves the plans as they are.
        let changes_work = match &self.event.kind {
            EventKind::Consumer(_, event) => has_polled || matches!(event, ConsumerEvent::Handler(_)),
            _ => true,
        };
        if changes_work {
            self.record_workers();
        }
        if let Some(handler) = consumer.handler().filter(|handler| handler.is_busy()) {
            self.timeline.polls.set(now, id, PollState::Returned);
            if changes_work {
                self.record_handler(handler);
            }
            return;
        }
        if let EventKind::Consumer(_, ConsumerEvent::RecordsRead { records, work_ms, .. }) = &self.event.kind
            && consumer.busy_until > now
        {
            self.plan_poll(records, work_ms);
        }
        let (free_at, activity) = (consumer.busy_until.max(now), self.idle_activity());
        let is_polling = !matches!(activity, ConsumerActivity::NotPolling) && !consumer.is_closing;
        self.timeline.poll_loop.set(free_at, id, activity);
        self.timeline.polls.set(free_at, id, if is_polling { PollState::Inside } else { PollState::Returned });
    }

    /// Without a handler, no event says when each record is done.
    fn plan_poll(&mut self, records: &[(Offset, RecordId)], work_ms: &[u32]) {
        let mut start = self.consumer.busy_until.plus_ms(-work_ms.iter().copied().map(i64::from).sum::<i64>());
        for (&(offset, id), &ms) in records.iter().zip(work_ms).filter(|(_, ms)| **ms > 0) {
            let record = HeldRecord { partition: self.partition, offset, id, failed_attempts: 0 };
            self.timeline.poll_loop.truncate(start);
            self.timeline.poll_loop.push(start, self.event.id, ConsumerActivity::Working(record));
            start = start.plus_ms(ms.into());
        }
    }

    fn idle_activity(&self) -> ConsumerActivity {
        let (consumer, member) = (self.consumer, self.consumer.member());
        let step = member.map_or(Step::Member, |member| member.step);
        if consumer.is_closing || member.is_some_and(|member| member.prepares()) {
            return ConsumerActivity::Committing;
        } else if consumer.settings.polls == Polls::ByHand || consumer.stopped.is_some() || step == Step::Ended {
            return ConsumerActivity::NotPolling;
        } else if step != Step::Member {
            return ConsumerActivity::Rejoining;
        }
        for backoff in consumer.handler().into_iter().flat_map(|handler| handler.backoffs.values()) {
            let paused = self.world.place(consumer.id, backoff.partition).and_then(|place| place.paused);
            if matches!(paused, Some(PauseReason::Backoff { .. })) {
                let (partition, offset, failed_attempts) = (backoff.partition, backoff.offset, backoff.failed_attempts);
                let record = HeldRecord { partition, offset, id: backoff.record, failed_attempts };
                return ConsumerActivity::Backoff { record, is_polling: true };
            }
        }
        ConsumerActivity::Waiting
    }

    fn record_handler(&mut self, handler: &Handler) {
        let lane = &mut self.timeline.poll_loop;
        let activity = match (handler.phase, handler.tasks.peek()) {
            (Phase::Processing, Some(task)) => {
                let attempt = Attempt { work_ms: handler.attempt_ms, done_at: self.consumer.busy_until };
                return plan_attempt(lane, self.event, held(task, handler.failed_attempts), attempt);
            }
            (Phase::CommittingFirst | Phase::Committing, _) => ConsumerActivity::Committing,
            (Phase::Idle, _) if handler.pool.is_some() => ConsumerActivity::NotPolling,
            (Phase::Idle, _) => ConsumerActivity::Waiting,
            (Phase::Polled, _) if handler.settings.join_topic().is_some() && !handler.unrestored.is_empty() => {
                ConsumerActivity::Waiting
            }
            (Phase::Polled | Phase::Processing | Phase::Flushing | Phase::Aborting, _) => ConsumerActivity::Writing,
        };
        lane.set(self.event.tick, self.event.id, activity);
    }

    fn record_workers(&mut self) {
        let pool = self.consumer.handler().and_then(|handler| handler.pool.as_ref());
        for (worker, lane) in self.timeline.workers.iter_mut().enumerate() {
            let job = pool.and_then(|pool| {
                pool.jobs.get(worker)?.as_ref().filter(|it| !pool.is_closing || it.failed_attempts == 0)
            });
            match job {
                Some(job) => plan_attempt(lane, self.event, held(&job.task, job.failed_attempts), job.attempt),
                None => lane.set(self.event.tick, self.event.id, ConsumerActivity::Waiting),
            }
        }
    }

    fn forget_oldest(&mut self) {
        let (now, timeline) = (self.event.tick, &mut *self.timeline);
        for lane in timeline.workers.iter_mut().chain([&mut timeline.poll_loop]) {
            lane.forget_oldest(now);
        }
        timeline.polls.forget_oldest(now);
        timeline.failures.forget_oldest(now);
        timeline.turns.forget_oldest(now);
        timeline.setups.forget_oldest(now);
    }
}

fn held(task: &Task, failed_attempts: u32) -> HeldRecord {
    HeldRecord { partition: task.partition, offset: task.offset, id: task.record, failed_attempts }
}

/// An attempt only outlasts its plan if its producer is blocked.
fn plan_attempt(lane: &mut SpanList<ConsumerActivity>, event: &Event, record: HeldRecord, attempt: Attempt) {
    let (now, work_starts) = (event.tick, attempt.done_at.plus_ms(-attempt.work_ms));
    let is_planned = |time: Tick| lane.at(time).is_some_and(|span| span.value.record() == Some(record));
    if attempt.done_at > now
        && is_planned(now)
        && lane.at(attempt.done_at).is_some_and(|it| it.since == attempt.done_at)
    {
        return;
    }
    if work_starts > now {
        let wait = match record.failed_attempts {
            0 => ConsumerActivity::Delayed(record),
            _ => ConsumerActivity::Backoff { record, is_polling: false },
        };
        lane.set(now, event.id, wait);
    }
    if attempt.work_ms > 0 && attempt.done_at > now {
        lane.set(work_starts.max(now), event.id, ConsumerActivity::Working(record));
    }
    lane.set(attempt.done_at.max(now), event.id, ConsumerActivity::Writing);
}
