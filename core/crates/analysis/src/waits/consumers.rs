//! Splits a record's wait among what its owner was doing, and follows a rebalance to the member that held it up.

use std::ops::Range;

use kafka_lab_sim::application::{Backoff, Handler, RetryWait};
use kafka_lab_sim::consumer_timeline::{Claim, ConsumerActivity, ConsumerTimeline, HeldRecord, TimeSpan, Turn};

use crate::command::GroupProtocol;
use crate::ids::{ConsumerIndex, GroupId, PartitionId, Tick};
use crate::state::PauseReason;
use crate::world::{Consumer, World};

/// A group only counts as freed by something that ended this close to the end of its wait. It allows for a heartbeat.
pub(crate) const RESUME_MS: i64 = 7_000;

/// What a consumer's time went to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Occupation {
    /// First attempts at records.
    Work,
    /// Backoffs, and the attempts after them.
    Retries,
    Delay,
    Output,
    Commit,
    NoPolls,
    /// The `pause` command.
    Pause,
    /// It was asking for records.
    Fetch,
    /// It had gone silent, and its group waited for its session to expire.
    Silence,
}

/// One consumer's time on one occupation. With workers, it is the mean of their lanes.
#[derive(Clone, Debug)]
pub struct Share {
    pub consumer: ConsumerIndex,
    pub occupation: Occupation,
    pub ms: i64,
    pub spans: usize,
    pub longest: TimeSpan<Option<HeldRecord>>,
}

/// The largest share of a wait.
#[derive(Clone, Debug)]
pub enum ReadWait {
    Owner(Share),
    /// The partition had no owner, because a rebalance waited for this member.
    Rebalance(Share),
    /// It had no owner, and no member is to blame.
    Unassigned,
}

/// Time by consumer and occupation.
#[derive(Debug, Default)]
pub struct Shares(Vec<Share>);

impl Shares {
    /// What a consumer did in a window. Its workers' time counts if it has any.
    #[must_use]
    pub fn of(world: &World, consumer: ConsumerIndex, window: Range<Tick>) -> Self {
        let mut shares = Shares::default();
        if let Some(timeline) = world.timeline(consumer) {
            shares.add_work(consumer, timeline, window);
        }
        shares
    }

    /// What kept a consumer from polling in a window.
    #[must_use]
    pub fn of_poll_loop(world: &World, consumer: ConsumerIndex, window: Range<Tick>) -> Self {
        let mut shares = Shares::default();
        if let Some(timeline) = world.timeline(consumer) {
            shares.add_poll_loop(consumer, timeline, window);
        }
        shares
    }

    #[must_use]
    pub fn without(mut self, occupation: Occupation) -> Self {
        self.0.retain(|share| share.occupation != occupation);
        self
    }

    #[must_use]
    pub fn get(&self, occupation: Occupation) -> Option<&Share> {
        self.0.iter().find(|share| share.occupation == occupation)
    }

    #[must_use]
    pub fn largest(self) -> Option<Share> {
        self.0.into_iter().max_by_key(|share| share.ms)
    }

    fn add(&mut self, consumer: ConsumerIndex, occupation: Occupation, span: TimeSpan<Option<HeldRecord>>, ms: i64) {
        match self.0.iter_mut().find(|share| (share.consumer, share.occupation) == (consumer, occupation)) {
            None => self.0.push(Share { consumer, occupation, ms, spans: 1, longest: span }),
            Some(share) => {
                share.ms += ms;
                share.spans += 1;
                if span.ms() > share.longest.ms() {
                    share.longest = span;
                }
            }
        }
    }

    fn add_work(&mut self, consumer: ConsumerIndex, timeline: &ConsumerTimeline, window: Range<Tick>) {
        let lanes = timeline.work_lanes(window.end);
        for span in lanes.iter().flat_map(|lane| lane.spans(window.clone())) {
            if let Some(occupation) = occupation_of(span.value) {
                self.add(consumer, occupation, span.map(span.value.record()), span.ms() / lanes.len() as i64);
            }
        }
    }

    /// What kept a consumer's loop from taking more records of a partition that it hadn't paused.
    fn add_poll_loop(&mut self, consumer: ConsumerIndex, timeline: &ConsumerTimeline, window: Range<Tick>) {
        for span in timeline.poll_loop.spans(window) {
            let occupation = match span.value {
                ConsumerActivity::Backoff { is_polling: true, .. } => Some(Occupation::Fetch),
                activity => occupation_of(activity),
            };
            if let Some(occupation) = occupation {
                self.add(consumer, occupation, span.map(span.value.record()), span.ms());
            }
        }
    }
}

fn occupation_of(activity: ConsumerActivity) -> Option<Occupation> {
    Some(match activity {
        ConsumerActivity::Working(record) if record.failed_attempts == 0 => Occupation::Work,
        ConsumerActivity::Working(_) | ConsumerActivity::Backoff { .. } => Occupation::Retries,
        ConsumerActivity::Delayed(_) => Occupation::Delay,
        ConsumerActivity::Writing => Occupation::Output,
        ConsumerActivity::Committing => Occupation::Commit,
        ConsumerActivity::NotPolling => Occupation::NoPolls,
        // A member goes on fetching whatever it keeps during a rebalance.
        ConsumerActivity::Waiting | ConsumerActivity::Rejoining => Occupation::Fetch,
        ConsumerActivity::Frozen | ConsumerActivity::Down { .. } => return None,
    })
}

/// What took the most of the time for which a group's records waited in a partition.
#[must_use]
pub fn read_wait(world: &World, group: GroupId, partition: PartitionId, window: &Range<Tick>) -> ReadWait {
    let (mut shares, mut unowned) = (Shares::default(), Vec::new());
    for Ownership { time, owner } in ownerships(world, group, partition, window) {
        let Some((consumer, claim)) = owner else {
            unowned.push(time);
            continue;
        };
        let Some(timeline) = world.timeline(consumer) else { continue };
        let span = TimeSpan { time: time.clone(), ..claim.map(None) };
        match claim.value.paused {
            None => shares.add_poll_loop(consumer, timeline, time),
            Some(PauseReason::WorkersBusy) => shares.add_work(consumer, timeline, time),
            Some(PauseReason::Backoff { .. }) => shares.add(consumer, Occupation::Retries, span, length_ms(&time)),
            Some(PauseReason::Command) => shares.add(consumer, Occupation::Pause, span, length_ms(&time)),
        }
    }
    let unowned_ms: i64 = unowned.iter().map(length_ms).sum();
    if let Some(share) = shares.largest().filter(|share| share.ms >= unowned_ms) {
        return ReadWait::Owner(share);
    }
    let holdups = unowned.iter().flat_map(|time| {
        world.timelines().filter_map(move |(id, timeline)| held_up_rebalance(id, timeline, (group, partition), time))
    });
    match holdups.max_by_key(|share| share.ms) {
        Some(share) if 3 * share.ms >= unowned_ms => ReadWait::Rebalance(share),
        _ => ReadWait::Unassigned,
    }
}

struct Ownership {
    time: Range<Tick>,
    owner: Option<(ConsumerIndex, TimeSpan<Claim>)>,
}

/// Covers the window, in order. Of several members that take a partition for theirs, the last to get it is right.
fn ownerships(world: &World, group: GroupId, partition: PartitionId, window: &Range<Tick>) -> Vec<Ownership> {
    let (mut claims, mut bounds) = (Vec::new(), vec![window.start, window.end]);
    for (consumer, timeline) in world.timelines() {
        for span in timeline.claims.get(&partition).into_iter().flat_map(|claims| claims.spans(window.clone())) {
            if let Some(claim) = span.value.filter(|claim| claim.group == group && !claim.is_frozen) {
                bounds.extend([span.time.start, span.time.end]);
                claims.push((consumer, span.map(claim)));
            }
        }
    }
    claims.sort_by_key(|(_, claim)| (claim.since, claim.event));
    bounds.sort_unstable();
    bounds.dedup();
    let (mut all, mut open, mut later) = (Vec::new(), Vec::new(), claims.into_iter().peekable());
    for &[start, end] in bounds.array_windows() {
        open.extend(std::iter::from_fn(|| later.next_if(|(_, claim)| claim.time.start <= start)));
        open.retain(|(_, claim)| claim.time.end > start);
        all.push(Ownership { time: start..end, owner: open.last().cloned() });
    }
    all
}

/// For how much of the time in which a partition had no owner the group was waiting for this member, and why.
fn held_up_rebalance(
    consumer: ConsumerIndex,
    timeline: &ConsumerTimeline,
    (group, partition): (GroupId, PartitionId),
    unowned: &Range<Tick>,
) -> Option<Share> {
    let setup = timeline.setups.at(unowned.start).or_else(|| timeline.setups.at(unowned.end))?.value;
    let member = setup.settings.subscription().filter(|_| setup.group == group)?;
    let is_classic = member.protocol == GroupProtocol::Classic;
    let awaited = |since: Tick, until: Tick| {
        let time = since.max(unowned.start)..until.min(unowned.end);
        (!time.is_empty() && unowned.end <= until.plus_ms(RESUME_MS)).then_some(time)
    };
    let mut shares = Shares::default();
    let turns: Vec<_> =
        timeline.turns.entries(unowned.start.plus_ms(-i64::from(member.session_ms))..unowned.end).collect();
    for (index, turn) in turns.iter().enumerate() {
        let is_silent =
            matches!(turn.value.1, Turn::Crashes | Turn::Freezes) || turn.value.1 == Turn::Stops && member.is_static;
        // A new process only takes the place of the old one if it is static.
        let comes_back = |next: &TimeSpan<(GroupId, Turn)>| {
            next.value.1 == Turn::Resumes || next.value.1 == Turn::Starts && member.is_static
        };
        let had_partition =
            || timeline.claims.get(&partition).and_then(|it| it.at(turn.since.plus_ms(-1))?.value).is_some();
        let expiry = turn.since.plus_ms(member.session_ms.into());
        let is_back =
            turns.get(index + 1).is_some_and(|next| comes_back(next) && next.since.plus_ms(RESUME_MS) < expiry);
        if let Some(time) =
            awaited(turn.since, expiry).filter(|_| is_silent && !is_back && (is_classic || had_partition()))
        {
            shares.add(
                consumer,
                Occupation::Silence,
                TimeSpan { time: time.clone(), ..turn.map(None) },
                length_ms(&time),
            );
        }
    }
    // Under the consumer protocol, only a partition's owner can hold it up.
    for gap in timeline.poll_gaps(unowned.clone()).filter(|_| is_classic) {
        let until = gap.time.end.min(gap.since.plus_ms(member.max_poll_interval_ms.into()));
        if let Some(time) = awaited(gap.since, until) {
            shares.add_poll_loop(consumer, timeline, time);
        }
    }
    shares.largest()
}

/// Whether another member of the group spent half of this time rejoining it.
#[must_use]
pub(crate) fn is_rebalancing(world: &World, group: GroupId, besides: ConsumerIndex, time: &Range<Tick>) -> bool {
    world.timelines().filter(|(id, _)| *id != besides && world.group_of(*id) == group).any(|(_, timeline)| {
        let rejoining = timeline.poll_loop.spans(time.clone()).filter(|span| span.value == ConsumerActivity::Rejoining);
        2 * rejoining.map(|span| span.ms()).sum::<i64>() >= length_ms(time)
    })
}

/// The record that a consumer's handler is retrying, if that holds up this partition.
pub(crate) fn retried_record(consumer: &Consumer, partition: PartitionId) -> Option<Backoff> {
    let handler = consumer.handler()?;
    let sleeps = handler.pool.is_none() && handler.settings.retry_wait == RetryWait::Sleep;
    Handler::retrying(handler).find(|backoff| sleeps || backoff.partition == partition)
}

fn length_ms(time: &Range<Tick>) -> i64 {
    time.end.0 - time.start.0
}
