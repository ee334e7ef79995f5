//! Why a member went too long between polls. The fold only notes that it did, and its timeline says why.

use std::ops::Range;

use kafka_lab_sim::consumer_timeline::{ConsumerActivity, ConsumerTimeline, Setup};
use rpds::{RedBlackTreeMapSync, VectorSync};

use super::finding::{Findings, Reason};
use super::occupations::explain_share;
use super::{Cause, WorkCause};
use crate::ids::{ConsumerIndex, GroupId, Tick};
use crate::waits::{Occupation, Shares};
use crate::world::World;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MissedPoll {
    pub consumer: ConsumerIndex,
    pub interval_ms: u32,
    /// When it left its group.
    pub left_at: Tick,
}

impl MissedPoll {
    /// From its last poll to its next, but only for one more interval. That is enough to judge the record in its hands.
    fn gap(self, timeline: &ConsumerTimeline) -> Option<Range<Tick>> {
        let window = self.left_at.plus_ms(-1)..self.left_at.plus_ms(self.interval_ms.into());
        let gap = timeline.poll_gaps(window).next().filter(|gap| gap.since < self.left_at)?;
        Some(gap.since..gap.time.end)
    }

    /// Blames whatever took the time. Fewer records per poll only help if each one fits into the interval.
    fn explain(self, world: &World) -> Option<Cause> {
        let MissedPoll { consumer, interval_ms, .. } = self;
        let timeline = world.timeline(consumer)?;
        let Setup { settings, handler, .. } = timeline.setups.at(self.left_at.plus_ms(-1))?.value;
        let gap = self.gap(timeline)?;
        let mut work_ms = 0;
        for span in timeline.poll_loop.spans(gap.clone()) {
            match span.value {
                ConsumerActivity::Working(_) if span.ms() >= interval_ms.into() => {
                    return Some(Cause::PollIntervalTooShort { interval_ms });
                }
                ConsumerActivity::Working(record) if record.failed_attempts == 0 => work_ms += span.ms(),
                _ => {}
            }
        }
        let too_many = Cause::PollIntervalExceeded { interval_ms, max_poll_records: settings.max_poll_records };
        if work_ms >= interval_ms.into() {
            return Some(too_many);
        }
        let besides_work =
            Shares::of_poll_loop(world, consumer, gap.start..self.left_at).without(Occupation::Work).largest();
        Some(match (besides_work.map(|share| share.occupation), handler) {
            (Some(Occupation::NoPolls), _) => Cause::Work(WorkCause::StoppedPolling { consumer, interval_ms }),
            (Some(Occupation::Retries), Some(handler)) => {
                let (retries, backoff_ms) = (handler.retries, handler.retry_backoff_ms);
                Cause::RetriesOutlastPoll { consumer, interval_ms, retries, backoff_ms }
            }
            (Some(Occupation::Delay), Some(handler)) => {
                Cause::DelayOutlastsPoll { consumer, interval_ms, delay_ms: handler.delay_ms }
            }
            _ => Cause::PollIntervalTooShort { interval_ms },
        })
    }
}

/// A live world forgets the start of its timelines, so explanations are kept.
#[derive(Clone, Debug, Default)]
pub(super) struct MissedPolls {
    unexplained: VectorSync<MissedPoll>,
    explained: RedBlackTreeMapSync<MissedPoll, Cause>,
}

impl MissedPolls {
    pub(super) fn push(&mut self, missed: MissedPoll) {
        self.unexplained.push_back_mut(missed);
    }

    /// Explains those whose gaps are over. Returns whether there were any.
    pub(super) fn explain_ended(&mut self, world: &World) -> bool {
        let known = self.explained.size();
        for &missed in &std::mem::take(&mut self.unexplained) {
            if world.timeline(missed.consumer).and_then(|it| missed.gap(it)).is_some_and(|gap| world.tick < gap.end) {
                self.unexplained.push_back_mut(missed);
            } else if let Some(cause) = missed.explain(world) {
                self.explained.insert_mut(missed, cause);
            }
        }
        self.explained.size() > known
    }

    /// Gives findings the explanations that are final, which merges those with the same one.
    pub(super) fn apply(&self, findings: &mut Findings) {
        findings.replace_causes(|cause| self.explained.get(&missed_poll(cause)?).copied());
    }

    /// Gives findings an explanation for every missed poll.
    pub(super) fn explain(&self, world: &World, findings: &mut Findings) {
        findings.replace_causes(|cause| {
            let missed = missed_poll(cause)?;
            self.explained.get(&missed).copied().or_else(|| missed.explain(world))
        });
    }
}

fn missed_poll(cause: Cause) -> Option<MissedPoll> {
    if let Cause::Work(WorkCause::MissedPoll(missed)) = cause { Some(missed) } else { None }
}

/// What kept the member that left this group at this time: a record, its producer or its commit.
pub(super) fn behind_missed_poll(world: &World, group: GroupId, interval_ms: u32, left_at: Tick) -> Option<Reason> {
    let mut overdue = Vec::new();
    for (consumer, timeline) in world.timelines().filter(|(id, _)| world.group_of(*id) == group) {
        let gap = MissedPoll { consumer, interval_ms, left_at }.gap(timeline);
        overdue
            .extend(gap.filter(|gap| gap.start.plus_ms(interval_ms.into()) <= left_at).map(|it| (it.start, consumer)));
    }
    // Those that have been overdue for longer left earlier.
    let (polled, consumer) = overdue.into_iter().max()?;
    let window = polled..left_at;
    explain_share(world, &Shares::of_poll_loop(world, consumer, window.clone()).largest()?, &window, false)
}
