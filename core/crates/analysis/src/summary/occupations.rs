//! Turns what a consumer's timeline shows into causes.

use std::ops::Range;

use kafka_lab_sim::application::{CallError, CommitMode, CommitOffsetRule, Failure};
use kafka_lab_sim::consumer_timeline::{ConsumerActivity, ConsumerTimeline, HeldRecord, Setup, TimeSpan, Turn};

use super::faults::explains;
use super::finding::{Findings, Reason, Stamp};
use super::journeys::group_of;
use super::overdue::GRACE_MS;
use super::{Cause, Client, FindingKind, Summarizer, WorkCause};
use crate::command::GroupProtocol;
use crate::ids::{ConsumerIndex, GroupId, PartitionId, Tick, TopicName};
use crate::state::PauseReason;
use crate::waits::{Occupation, Share, Shares};
use crate::world::World;

/// Past this, even a record that takes no longer than its consumer's `work.ms` counts as hung.
const HUNG_MS: i64 = 60_000;

impl<T> From<&TimeSpan<T>> for Stamp {
    fn from(span: &TimeSpan<T>) -> Self {
        Stamp { event: span.event, tick: span.since }
    }
}

fn setup_at(world: &World, consumer: ConsumerIndex, time: Tick) -> Option<Setup> {
    Some(world.timeline(consumer)?.setups.at(time)?.value)
}

fn members(world: &World, group: GroupId) -> impl Iterator<Item = (ConsumerIndex, &ConsumerTimeline)> {
    world.timelines().filter(move |(id, _)| group_of(world, *id) == Some(group))
}

/// With the whole time that the attempt took, also outside the window that it was found in.
fn slow_record(world: &World, consumer: ConsumerIndex, span: &TimeSpan<Option<HeldRecord>>) -> Option<Reason> {
    let (record @ HeldRecord { partition, offset, .. }, timeline) = (span.value?, world.timeline(consumer)?);
    let lanes = timeline.work_lanes(span.since).iter();
    let mut attempts = lanes.filter_map(|lane| lane.spans(span.since..world.tick).next());
    let attempt = attempts.find(|attempt| attempt.value == ConsumerActivity::Working(record))?;
    let is_ongoing = attempt.time.end == world.tick
        && timeline
            .work_lanes(world.tick)
            .iter()
            .any(|lane| lane.at(world.tick).is_some_and(|now| now.value == attempt.value));
    Some(WorkCause::SlowRecord { consumer, partition, offset, ms: attempt.ms(), is_ongoing }.at(span.into()))
}

/// The record that took a third of this window, if one did.
pub(super) fn slowest_record(world: &World, share: &Share, window: &Range<Tick>) -> Option<Reason> {
    slow_record(world, share.consumer, &share.longest).filter(|_| explains(share.longest.ms(), window))
}

/// The same, if that is long for a consumer with its `work.ms`. Otherwise it was only lagging.
pub(super) fn unusual_record(world: &World, share: &Share, window: &Range<Tick>) -> Option<Reason> {
    let usual_ms = i64::from(setup_at(world, share.consumer, share.longest.time.start)?.settings.work_ms);
    let is_unusual = share.longest.time.end.0 - share.longest.since.0 > (GRACE_MS / 3).max(2 * usual_ms);
    slowest_record(world, share, window).filter(|_| is_unusual)
}

/// A consumer's first attempts that overlap a window, each with its whole length.
#[derive(Clone, Copy, Default)]
pub(super) struct Workload {
    pub records: usize,
    /// Divided among its workers.
    pub ms: i64,
}

impl Workload {
    pub(super) fn of(world: &World, consumer: ConsumerIndex, window: &Range<Tick>) -> Self {
        let lanes = world.timeline(consumer).map_or(&[][..], |timeline| timeline.work_lanes(window.end));
        let mut all = Workload::default();
        for lane in lanes {
            for span in lane.spans(window.start..Tick(i64::MAX - 1)).take_while(|span| span.since <= window.end) {
                if matches!(span.value, ConsumerActivity::Working(record) if record.failed_attempts == 0) {
                    all.records += 1;
                    all.ms += span.time.end.0 - span.since.0;
                }
            }
        }
        all.ms /= lanes.len().max(1) as i64;
        all
    }

    pub(super) fn ms_per_record(self) -> i64 {
        self.ms / self.records.max(1) as i64
    }
}

/// Whether it has a record in its hands, in its poll loop or in a worker.
pub(super) fn is_working(timeline: &ConsumerTimeline, now: Tick) -> bool {
    timeline.work_lanes(now).iter().filter_map(|lane| lane.at(now)).any(|span| match span.value {
        ConsumerActivity::Backoff { is_polling, .. } => !is_polling,
        activity => activity.record().is_some(),
    })
}

/// What a consumer was doing instead of reading. `None` if it was only busy with many records, or was reading.
pub(super) fn explain_share(world: &World, share: &Share, window: &Range<Tick>, is_owner: bool) -> Option<Reason> {
    let (consumer, span) = (share.consumer, &share.longest);
    let setup = setup_at(world, consumer, span.time.start)?;
    let cause = match share.occupation {
        Occupation::Work => return slowest_record(world, share, window),
        Occupation::Retries => {
            let failure = world.timeline(consumer)?.failures.entries(span.since..span.since).rfind(|failure| {
                span.value.is_none_or(|it| (it.partition, it.offset) == (failure.value.partition, failure.value.offset))
            });
            let failure = failure.or_else(|| world.timeline(consumer)?.failures.at(span.since))?;
            let backoff_ms = setup.handler?.retry_backoff_ms;
            return Some(Cause::AwaitedRetries { consumer, backoff_ms, failure: failure.value.failure }.at(&failure));
        }
        Occupation::Delay => WorkCause::AwaitedDelay { consumer, delay_ms: setup.handler?.delay_ms },
        Occupation::Output => WorkCause::AwaitedOutput { consumer },
        Occupation::Commit => WorkCause::AwaitedCommit { consumer },
        Occupation::NoPolls => WorkCause::NoPolls { consumer, ms: span.ms(), is_owner },
        Occupation::Pause => WorkCause::Paused { consumer, is_ongoing: false },
        Occupation::Fetch | Occupation::Silence => return None,
    };
    Some(cause.at(span.into()))
}

/// Whom a rebalance waited for, and then what that member was doing. `topic` is the one that went unread.
pub(super) fn explain_rebalance(world: &World, share: &Share, topic: TopicName, window: &Range<Tick>) -> Vec<Reason> {
    let (consumer, at) = (share.consumer, Stamp::from(&share.longest));
    let Some(setup) = setup_at(world, consumer, share.longest.time.start) else { return Vec::new() };
    let is_ongoing = share.longest.time.end == world.tick;
    let awaited = WorkCause::AwaitedMember { consumer, is_ongoing }.at(at);
    match (share.occupation, explain_share(world, share, window, false)) {
        (Occupation::Silence, _) => {
            let classic = setup.settings.member.filter(|member| member.protocol == GroupProtocol::Classic);
            let reads_other_topic =
                setup.topic != topic && !setup.handler.is_some_and(|it| it.other_topics.contains(&topic));
            vec![
                Cause::AwaitedSession { consumer, session_ms: classic.map(|it| it.session_ms), reads_other_topic }
                    .at(at),
            ]
        }
        (_, Some(reason)) => vec![awaited, reason],
        _ => vec![Cause::AwaitedPoll { consumer, max_poll_records: setup.settings.max_poll_records }.at(at)],
    }
}

/// A pause that only a command will end.
pub(super) fn pause_by_command(world: &World, consumer: ConsumerIndex, partition: PartitionId) -> Option<Reason> {
    let claim = world.timeline(consumer)?.claims.get(&partition)?.at(world.tick)?;
    claim.value?.paused.filter(|reason| *reason == PauseReason::Command)?;
    Some(WorkCause::Paused { consumer, is_ongoing: true }.at((&claim).into()))
}

/// An attempt that is still going on after the grace period.
pub(super) struct UnfinishedWork {
    pub record: HeldRecord,
    pub reason: Reason,
    /// It has taken longer than its consumer's records usually do.
    pub is_hung: bool,
}

pub(super) fn unfinished_work(world: &World, consumer: ConsumerIndex) -> Vec<UnfinishedWork> {
    let (mut all, usual_ms) = (Vec::new(), world.consumers.get(&consumer).map_or(0, |it| it.settings.work_ms));
    for lane in world.timeline(consumer).into_iter().flat_map(|timeline| timeline.work_lanes(world.tick)) {
        if let Some(span) = lane.at(world.tick).filter(|span| span.ms() >= GRACE_MS)
            && let ConsumerActivity::Working(record @ HeldRecord { partition, offset, .. }) = span.value
        {
            let cause = WorkCause::SlowRecord { consumer, partition, offset, ms: span.ms(), is_ongoing: true };
            let is_hung = span.ms() > HUNG_MS.min(usual_ms.into());
            all.push(UnfinishedWork { record, reason: cause.at((&span).into()), is_hung });
        }
    }
    all
}

/// The poll that a share consumer was working on when its lock expired.
pub(super) fn behind_expired_lock(world: &World, group: GroupId, lock_ms: i64, at: Tick) -> Option<Reason> {
    members(world, group).find_map(|(consumer, timeline)| {
        let poll = timeline
            .poll_gaps(at.plus_ms(-1)..world.tick)
            .next()
            .filter(|gap| gap.since < at && at.0 - gap.since.0 > lock_ms / 2)?;
        let window = poll.since..poll.time.end;
        let shares = Shares::of(world, consumer, window.clone());
        let work = shares.get(Occupation::Work).filter(|work| explains(work.ms, &window))?;
        let cause = WorkCause::LongPoll { consumer, records: work.spans, ms: window.end.0 - window.start.0 };
        Some(cause.at((&poll).into()))
    })
}

/// How a consumer came to commit records that it hadn't finished.
pub(super) fn behind_early_commit(world: &World, consumer: ConsumerIndex, commit: Stamp) -> Option<Reason> {
    let setup = world.timeline(consumer)?.setups.at(commit.tick)?;
    let (auto_commits, handler) = (setup.value.settings.auto_commit_ms.is_some(), setup.value.handler.as_deref());
    let cause = match handler.map(|handler| (handler.commit, handler.pool)) {
        Some((CommitMode::Before, _)) => Cause::CommitsFirst { consumer },
        Some((CommitMode::After, Some(pool))) if pool.commit_offset == CommitOffsetRule::HighestFinished => {
            Cause::Work(WorkCause::CommitsHighest { consumer })
        }
        Some((_, Some(_))) if auto_commits => Cause::Work(WorkCause::AutoCommitsForWorkers { consumer }),
        None if auto_commits => {
            // The process ends once the commit has been sent, or has had its reply.
            let mut turns =
                world.timeline(consumer)?.turns.entries(commit.tick.plus_ms(-1)..commit.tick.plus_ms(1_000));
            let close = turns.find(|turn| turn.value.1 == Turn::Stops && commit.tick.0 - turn.since.0 < GRACE_MS)?;
            return Some(WorkCause::CommittedOnClose { consumer }.at(commit.min((&close).into())));
        }
        _ => return None,
    };
    Some(cause.at(&setup))
}

/// Why a handler gave up on a record that was good, at this failure.
pub(super) fn behind_giving_up(world: &World, group: GroupId, failure: Failure, at: Stamp) -> Option<Reason> {
    let Failure::Call(service, error) = failure else { return None };
    let has_failed =
        |timeline: &ConsumerTimeline| timeline.failures.entries(at.tick..at.tick).any(|it| it.event == at.event);
    let (consumer, _) = members(world, group).find(|(_, timeline)| has_failed(timeline))?;
    let handler = setup_at(world, consumer, at.tick)?.handler.filter(|handler| handler.retry_topic.is_none())?;
    // A backoff has stopped growing by then.
    let growing = handler.retries.min(32);
    let span_ms = (1..=growing).map(|attempt| i64::from(handler.backoff_ms(attempt))).sum::<i64>()
        + i64::from(handler.retries - growing) * i64::from(handler.backoff_ms(growing));
    let outage_ms = match error {
        CallError::Flaky { ms } => Some(ms.into()),
        CallError::Down { until } | CallError::NoReply { until } => until.map(|until| until.0 - at.tick.0 + span_ms),
    };
    let (retries, backoff_ms) = (handler.retries, handler.retry_backoff_ms);
    Some(WorkCause::RetriesTooShort { service, retries, backoff_ms, span_ms, outage_ms }.at(at))
}

impl Summarizer {
    /// Reports the work that no other finding names: that of workers, of share consumers, and of former members.
    pub(super) fn report_unfinished_work(&self, world: &World, findings: &mut Findings) {
        for &consumer in world.consumers.keys() {
            let Some(group) = group_of(world, consumer) else { continue };
            for UnfinishedWork { record, reason, is_hung } in unfinished_work(world, consumer) {
                let names_it = |cause: Cause| cause == reason.cause;
                if findings
                    .iter()
                    .any(|it| names_it(it.cause) || it.origins.iter().any(|origin| names_it(origin.cause)))
                {
                    continue;
                }
                let is_its_own = world.partition(record.partition).place(consumer).is_some_and(|place| place.assigned)
                    && world.consumers[&consumer].handler().is_some_and(|it| it.pool.is_some());
                let records = if is_its_own { self.queued_behind(world, consumer, record) } else { 0 };
                let kind = match (is_hung, records) {
                    (false, _) => FindingKind::Note,
                    (true, 0) => FindingKind::Warning,
                    (true, _) => FindingKind::Stuck,
                };
                let finding = findings.entry(kind, Some(Client::Group(group)), reason);
                finding.partitions.insert(record.partition);
                finding.records += if kind == FindingKind::Stuck { records } else { 0 };
            }
        }
    }

    /// A worker's record, and those of its partition that have been queued for long. No other finding has the latter.
    fn queued_behind(&self, world: &World, consumer: ConsumerIndex, record: HeldRecord) -> usize {
        let tasks = self.consumers.applications.get(&consumer).into_iter().flat_map(|it| &it.tasks);
        let tasks =
            tasks.filter(|task| task.partition == record.partition && task.polled.plus_ms(GRACE_MS) <= world.tick);
        let from_here = tasks.skip_while(|task| task.entry.0 != record.offset);
        from_here.take_while(|task| task.entry.0 == record.offset || !task.is_started).count()
    }
}
