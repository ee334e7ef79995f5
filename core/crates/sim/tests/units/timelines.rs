//! In random runs, each timeline agrees with a second reading of the world, and handlers keep their promises.

use crate::application::{
    Attempt, CommitMode, CommitOffsetRule, HandlerEvent, HandlerSettings, Phase, Task, WorkOrder,
};
use crate::command::{Polls, Script};
use crate::consumer_timeline::{ConsumerActivity, ConsumerTimeline, HeldRecord, PollState, SPANS_KEPT, SpanList};
use crate::event::{ConsumerEvent, EventKind};
use crate::groups::member::Step;
use crate::ids::{ConsumerIndex, Offset, PartitionId, Tick};
use crate::soak::work::{is_calm, script};
use crate::state::PauseReason;
use crate::timeline::{Run, Walk};
use crate::work::{parse, rows};
use crate::world::{Consumer, Process, Recording, World};
use kafka_lab_model::random::{Purpose, draw};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

type Checked = Result<(), String>;

/// How often a lane was found at each activity.
type Reached = BTreeMap<&'static str, u32>;

const MOMENTS_PER_RUN: u64 = 150;

/// These void a handler's promises, but its timeline still has to be right.
const MEDDLING: &[&str] = &[
    "seek b1 offset=0",
    "seek b2 offset=9",
    "poll b1",
    "poll audit",
    "commit b1",
    "process audit database=copy",
    "process probe workers=2",
    "process b1 workers=3 service=cards retries=4 retry.backoff.ms=400 on.error=skip",
    "process b1 service=cards retries=4 retry.wait=pause fail.on=bad",
    "process b1 database=ledger write=with-offset delay.ms=700 service=cards retries=2",
    "process b2 workers=2 delay.ms=500 producer=b2-out output.topic=charged\ncut b2-out-1\nwait 900\nheal b2-out-1",
    "producer txn transactional.id=x transaction.timeout.ms=1s
     process b2 producer=txn output.topic=charged service=cards retries=5 retry.backoff.ms=700",
];

macro_rules! require {
    ($holds:expr, $($message:tt)*) => {
        if !$holds {
            return Err(format!($($message)*));
        }
    };
}

fn seeds() -> Range<u64> {
    let Ok(text) = std::env::var("TIMELINE_SEEDS") else { return 0..8 };
    let (first, end) = text.split_once("..").expect("A..B");
    first.parse().expect("a seed")..end.parse().expect("a seed")
}

/// A seed's script, with one of [`MEDDLING`] after some of its waits.
fn meddled_script(seed: u64) -> String {
    let mut text = String::new();
    for (count, line) in (0..).zip(script(seed).lines()) {
        text += &format!("{line}\n");
        let choice = draw(seed, 2, Purpose::Script, count, 2 * MEDDLING.len() as u64) as usize;
        let names_exist = |lines: &&&str| Script::parse(&format!("{text}{lines}")).problems.is_empty();
        if let Some(lines) = MEDDLING.get(choice).filter(|_| line.starts_with("wait")).filter(names_exist) {
            text += &format!("{lines}\n");
        }
    }
    text
}

#[test]
fn timelines_agree_with_a_second_reading_of_random_runs() {
    let (mut reached, mut failures) = (Reached::new(), Vec::new());
    for seed in seeds() {
        for (text, keeps_promises) in [(script(seed), true), (meddled_script(seed), false)] {
            let run = Arc::new(Run::play(&parse(&text)));
            let mut checked = check_coverage(run.end()).and_then(|()| check_moments(&run, &mut reached));
            if keeps_promises {
                checked = checked.and_then(|()| check_promises(&run));
            }
            if let Err(message) = checked {
                if failures.is_empty() {
                    println!("{text}");
                }
                failures.push(format!("seed {seed}: {message}"));
            }
        }
    }
    println!("{reached:?}");
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(seeds().count() < 8 || reached.len() >= 9, "the runs are too alike: {reached:?}");
}

#[test]
fn a_live_world_keeps_its_lists_bounded() {
    let text = "version 4\ncluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1
        topic t\nwait 200\nproducer p1\nconsumer c1 work.ms=2 max.poll.records=1
        consumer c2 work.ms=2 enable.auto.commit=false
        process c2 workers=1 fail.on=bad on.error=skip\nwait 1s\nsend p1 count=5000 value=bad\nwait 100s";
    let (mut world, mut recording) = (World::without_causes(0), Recording::at_most(usize::MAX));
    for command in Script::commands(&parse(text)) {
        world.execute(command, &mut recording);
    }
    for (id, timeline) in world.timelines() {
        assert!(world.consumers[&id].read > 4 * SPANS_KEPT as u64);
        let lanes = timeline.workers.iter().chain([&timeline.poll_loop]).map(SpanList::len);
        let others = [timeline.polls.len(), timeline.failures.len(), timeline.turns.len(), timeline.setups.len()];
        let longest = lanes.chain(others).chain(timeline.claims.values().map(SpanList::len)).max();
        assert!(longest.is_some_and(|it| (SPANS_KEPT..2 * SPANS_KEPT + 10).contains(&it)), "{id}: {longest:?}");
    }
}

/// From a consumer's start to the run's end, each span begins where the last one ended.
fn check_coverage(world: &World) -> Checked {
    for id in world.consumers.keys() {
        let timeline = world.timeline(*id).ok_or(format!("{id} has no timeline"))?;
        let start = timeline.setups.entries(Tick::ZERO..world.tick).next().ok_or("no set-up")?.since;
        for (worker, lane) in (0..).zip(&timeline.workers) {
            let mut setups = timeline.setups.entries(start..world.tick);
            let has_worker = |handler: &HandlerSettings| handler.pool.is_some_and(|pool| pool.workers > worker);
            let first = setups.find(|setup| setup.value.handler.as_deref().is_some_and(has_worker));
            require!(first.is_none_or(|it| covers(lane, it.since..world.tick)), "worker {worker} of {id} has a gap");
        }
        require!(covers(&timeline.poll_loop, start..world.tick), "the loop of {id} has a gap");
        require!(covers(&timeline.polls, start..world.tick), "the polls of {id} have a gap");
    }
    Ok(())
}

fn covers<T: Clone + PartialEq>(list: &SpanList<T>, window: Range<Tick>) -> bool {
    let end = list.spans(window.clone()).try_fold(window.start, |at, it| (it.time.start == at).then_some(it.time.end));
    end == Some(window.end)
}

/// A moment is drawn among the ends of ticks, and then a time before the next event.
fn check_moments(run: &Arc<Run>, reached: &mut Reached) -> Checked {
    let events = run.events();
    let is_about_consumer = |at: usize| matches!(events[at].kind, EventKind::Consumer(..) | EventKind::Process(_));
    let end_of_tick = |at: usize| events.partition_point(|event| event.tick <= events[at].tick);
    let turns: Vec<_> = (0..events.len()).filter(|at| is_about_consumer(*at)).collect();
    let below = |count, bound: usize| draw(run.seed(), 1, Purpose::Script, count, bound as u64) as usize;
    let drawn = (0..MOMENTS_PER_RUN).map(|count| match count % 3 {
        0 => below(count, events.len()),
        _ => turns[below(count, turns.len())],
    });
    let moments: BTreeSet<_> = drawn.map(end_of_tick).filter(|moment| *moment < events.len()).collect();
    let mut walk = Walk::along(Arc::clone(run));
    for moment in moments {
        let (last, next) = (events[moment - 1].tick, events[moment].tick);
        let time = last.plus_ms(below(moment as u64, (next.0 - last.0) as usize) as i64);
        let world = walk.to(moment);
        for consumer in world.consumers.values() {
            for (source, timelines) in [("then", world), ("in the end", run.end())] {
                let timeline = timelines.timeline(consumer.id).ok_or("no timeline")?;
                let reading = Reading { world, consumer, time };
                reading.check(timeline, reached).map_err(|it| format!("{} at {time}, {source}: {it}", consumer.id))?;
            }
        }
    }
    Ok(())
}

/// What the world's state says about a consumer, without its timeline.
struct Reading<'a> {
    world: &'a World,
    consumer: &'a Consumer,
    time: Tick,
}

impl Reading<'_> {
    fn check(&self, timeline: &ConsumerTimeline, reached: &mut Reached) -> Checked {
        let activity = timeline.poll_loop.at(self.time).ok_or("no activity")?.value;
        *reached.entry(name_of(activity)).or_default() += 1;
        require!(self.allows_loop(activity), "its loop is {activity:?}, in {}", self.state());
        for (worker, lane) in timeline.workers.iter().enumerate() {
            let Some(activity) = lane.at(self.time).map(|span| span.value) else { continue };
            require!(self.allows_worker(worker, activity), "worker {worker} is {activity:?}, in {}", self.state());
        }
        let polls = timeline.polls.at(self.time).map(|span| span.value);
        require!(polls == Some(self.poll_state()), "its polls are {polls:?}, in {}", self.state());
        let claims = timeline.claims.iter().filter_map(|(id, spans)| Some((*id, spans.at(self.time)?.value?.paused)));
        let claims: Vec<_> = claims.collect();
        require!(claims == self.claims(), "it claims {claims:?}, but has {:?}", self.claims());
        let owns = |partition| self.world.assigned_partitions(self.consumer.id).any(|it| it == partition);
        let is_pooled = self.consumer.handler().is_some_and(|it| it.pool.is_some() || it.phase != Phase::Idle);
        let mut retrying = self.consumer.handler().into_iter().flat_map(|handler| handler.retrying());
        require!(is_pooled || retrying.all(|it| owns(it.partition)), "it retries a partition that it has lost");
        Ok(())
    }

    fn state(&self) -> String {
        let Consumer { busy_until, .. } = self.consumer;
        let phase = self.consumer.handler().map(|handler| (handler.phase, handler.tasks.len()));
        format!("{:?}, {:?}, phase {phase:?}, busy until {busy_until}", self.consumer.process(), self.step())
    }

    fn step(&self) -> Step {
        self.consumer.membership.as_ref().map_or(Step::Member, |membership| membership.member.step)
    }

    fn claims(&self) -> Vec<(PartitionId, Option<PauseReason>)> {
        let places = self.world.places(self.consumer.id).map(|(partition, place)| (partition, place.paused));
        places.filter(|_| !matches!(self.consumer.process(), Process::Down { .. })).collect()
    }

    fn stopped_activity(&self) -> Option<ConsumerActivity> {
        match self.consumer.process() {
            Process::Up => None,
            Process::Frozen => Some(ConsumerActivity::Frozen),
            Process::Down { clean } => Some(ConsumerActivity::Down { is_clean: clean }),
        }
    }

    fn is_preparing(&self) -> bool {
        self.consumer.membership.as_ref().is_some_and(|membership| membership.member.prepares())
    }

    fn polls_in_a_loop(&self) -> bool {
        self.consumer.settings.polls == Polls::InALoop && self.consumer.stopped.is_none() && self.step() != Step::Ended
    }

    fn poll_state(&self) -> PollState {
        let consumer = self.consumer;
        let is_free = !consumer.is_handling() && consumer.busy_until <= self.time && consumer.closes_by().is_none();
        match consumer.process() {
            Process::Down { .. } => PollState::Ended,
            Process::Up if is_free && (self.polls_in_a_loop() || self.is_preparing()) => PollState::Inside,
            Process::Up | Process::Frozen => PollState::Returned,
        }
    }

    fn allows_loop(&self, activity: ConsumerActivity) -> bool {
        let consumer = self.consumer;
        if let Some(stopped) = self.stopped_activity() {
            return activity == stopped;
        }
        if let Some(handler) = consumer.handler().filter(|_| consumer.is_handling()) {
            return match (handler.phase, handler.tasks.peek()) {
                (Phase::Processing, Some(task)) => {
                    let mut retrying = handler.retrying();
                    let failed = retrying.find(|it| (it.partition, it.offset) == (task.partition, task.offset));
                    self.allows_attempt(activity, task, failed.map_or(0, |it| it.failed_attempts), consumer.busy_until)
                }
                (Phase::CommittingFirst | Phase::Committing, _) => activity == ConsumerActivity::Committing,
                (Phase::Idle, _) => activity == ConsumerActivity::NotPolling,
                _ => activity == ConsumerActivity::Writing,
            };
        }
        if consumer.busy_until > self.time {
            // A handler backs off after it has aborted a transaction.
            let has_aborted = activity == ConsumerActivity::Writing && consumer.handler().is_some();
            return has_aborted || matches!(activity, ConsumerActivity::Working(record) if self.has_read(record));
        }
        activity == self.idle_activity(activity)
    }

    /// Several partitions can be paused for a retry, so it takes the one that the timeline `names`.
    fn idle_activity(&self, names: ConsumerActivity) -> ConsumerActivity {
        if self.consumer.closes_by().is_some() || self.is_preparing() {
            return ConsumerActivity::Committing;
        } else if !self.polls_in_a_loop() {
            return ConsumerActivity::NotPolling;
        } else if self.step() != Step::Member {
            return ConsumerActivity::Rejoining;
        }
        let mut paused = self.claims();
        paused.retain(|(_, reason)| matches!(reason, Some(PauseReason::Backoff { until }) if *until > self.time));
        let is_named = |partition| names.record().is_some_and(|record| record.partition == partition);
        let Some(&(partition, _)) = paused.iter().find(|it| is_named(it.0)).or(paused.first()) else {
            return ConsumerActivity::Waiting;
        };
        let mut retrying = self.consumer.handler().into_iter().flat_map(|handler| handler.retrying());
        let it = retrying.find(|it| it.partition == partition).expect("a pause for a retry has a record");
        let record = HeldRecord { partition, offset: it.offset, id: it.record, failed_attempts: it.failed_attempts };
        ConsumerActivity::Backoff { record, is_polling: true }
    }

    fn has_read(&self, record: HeldRecord) -> bool {
        let place = self.world.places(self.consumer.id).find(|(partition, _)| *partition == record.partition);
        place.is_none_or(|(_, place)| record.offset < place.position || self.consumer.settings.polls == Polls::ByHand)
    }

    fn allows_attempt(&self, activity: ConsumerActivity, task: &Task, failed_attempts: u32, done_at: Tick) -> bool {
        let record = HeldRecord { partition: task.partition, offset: task.offset, id: task.record, failed_attempts };
        if done_at <= self.time {
            return activity == ConsumerActivity::Writing;
        }
        activity == ConsumerActivity::Working(record)
            || failed_attempts == 0 && activity == ConsumerActivity::Delayed(record)
            || failed_attempts > 0 && activity == ConsumerActivity::Backoff { record, is_polling: false }
    }

    fn allows_worker(&self, worker: usize, activity: ConsumerActivity) -> bool {
        if let Some(stopped) = self.stopped_activity() {
            return activity == stopped;
        }
        let job = self.consumer.handler().and_then(|handler| handler.pool.as_ref()?.jobs.get(worker)?.as_ref());
        let Some(job) = job else { return activity == ConsumerActivity::Waiting };
        // While the loop is closing, a worker gives up a record that it is retrying.
        if job.failed_attempts > 0 && self.consumer.is_handling() && activity == ConsumerActivity::Waiting {
            return true;
        }
        let Attempt { work_ms, done_at } = job.attempt;
        let is_working = (done_at.plus_ms(-work_ms)..done_at).contains(&self.time);
        self.allows_attempt(activity, &job.task, job.failed_attempts, done_at)
            && is_working == matches!(activity, ConsumerActivity::Working(_))
    }
}

fn name_of(activity: ConsumerActivity) -> &'static str {
    match activity {
        ConsumerActivity::Waiting => "waiting",
        ConsumerActivity::Working(_) => "working",
        ConsumerActivity::Backoff { is_polling: false, .. } => "sleeping",
        ConsumerActivity::Backoff { is_polling: true, .. } => "paused",
        ConsumerActivity::Delayed(_) => "delayed",
        ConsumerActivity::Writing => "writing",
        ConsumerActivity::Committing => "committing",
        ConsumerActivity::Rejoining => "rejoining",
        ConsumerActivity::NotPolling => "not polling",
        ConsumerActivity::Frozen => "frozen",
        ConsumerActivity::Down { .. } => "down",
    }
}

fn check_promises(run: &Run) -> Checked {
    let world = run.end();
    let is_billing = |settings: &HandlerSettings| settings.service.is_some();
    let handlers = world.consumers.iter().filter_map(|(id, it)| Some((*id, Arc::clone(&it.handler()?.settings))));
    let billing: BTreeMap<_, _> = handlers.filter(|(_, settings)| is_billing(settings)).collect();
    let settings = billing.values().next().ok_or("no handler")?;
    if settings.service.is_some_and(|service| service.has_idempotency_key) {
        require!(world.services().values().all(|it| it.duplicates == 0), "a service did a record's work twice");
    }
    let keeps_order = settings.pool.is_none_or(|pool| pool.order == WorkOrder::Key);
    if is_calm(run.seed()) && keeps_order {
        let mut last = BTreeMap::new();
        for row in rows(world, "ledger") {
            let before = last.insert(row.key.clone(), row.origin.count);
            require!(before < Some(row.origin.count), "{row:?} is out of order");
        }
    }
    let may_skip = settings.pool.is_some_and(|pool| pool.commit_offset == CommitOffsetRule::HighestFinished);
    if settings.commit == CommitMode::After && !may_skip {
        check_nothing_is_skipped(run, &billing.keys().copied().collect::<Vec<_>>())?;
    }
    Ok(())
}

/// No commit passes an unfinished record. In the end every record is finished, unless the group is still at work.
fn check_nothing_is_skipped(run: &Run, members: &[ConsumerIndex]) -> Checked {
    let (mut finished, mut last_work) = (BTreeSet::new(), Tick::ZERO);
    let first_unfinished = |finished: &BTreeSet<_>, partition| {
        (0..).map(Offset).find(|offset| !finished.contains(&(partition, *offset))).expect("an offset")
    };
    for event in run.events() {
        let EventKind::Consumer(id, kind) = &event.kind else { continue };
        let Some(partition) = event.partition.filter(|_| members.contains(id)) else { continue };
        match kind {
            ConsumerEvent::Handler(handled) => {
                last_work = event.tick;
                if let HandlerEvent::Processed { offset, .. }
                | HandlerEvent::Skipped { offset, .. }
                | HandlerEvent::DeadLettered { offset, .. } = **handled
                {
                    finished.insert((partition, offset));
                }
            }
            ConsumerEvent::CommitConfirmed { offset } => {
                let first = first_unfinished(&finished, partition);
                require!(*offset <= first, "at {}, {id} commits {offset} in {partition}, past {first}", event.tick);
            }
            _ => {}
        }
    }
    let world = run.end();
    let topic = world.consumers[&members[0]].topic();
    for partition in world.partitions_of_users().into_iter().filter(|partition| partition.topic == topic) {
        let end = world.partition(partition).leader().map(|(leader, _)| leader.high_watermark);
        let first = first_unfinished(&finished, partition);
        let is_at_work = last_work.plus_ms(10_000) > world.tick;
        require!(Some(first) == end || is_at_work, "{partition} has been stuck at {first} since {last_work}");
    }
    Ok(())
}
