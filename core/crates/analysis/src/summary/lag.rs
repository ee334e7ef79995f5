//! Lag in a group that isn't stuck: it works more slowly than records arrive, or its commits stay behind its work.

use std::ops::Range;

use kafka_lab_sim::consumer_timeline::ConsumerActivity;
use litemap::LiteMap;

use super::application::Application;
use super::faults::{explains, length_ms};
use super::finding::{Findings, Reason, Stamp};
use super::group::{Backlog, Group};
use super::log::{OFFSET_MAX, ids};
use super::occupations::{Workload, explain_share, slowest_record};
use super::overdue::{GRACE_MS, is_overdue};
use super::trend::{Growth, NOT_DONE, WAIT_MS_MIN, lag_growth};
use super::{Anomaly, Cause, FindingKind, GroupCause, Summarizer, WorkCause};
use crate::ids::{PartitionId, Tick, TopicName};
use crate::waits::{Occupation, Shares};
use crate::world::World;

/// Lag has to grow in two periods in a row, so that one burst doesn't count.
const PERIOD_MS_MIN: i64 = 10_000;
/// A period is long enough for the slowest member to process this many records.
const PERIOD_RECORDS_MIN: i64 = 3;

impl Growth {
    /// For a growth that has ended. `since` is when its first record was written.
    pub(super) fn note(&self, since: Stamp) -> Reason {
        Cause::Signal(Anomaly::LagGrew { records: self.peak, ms: length_ms(&self.span) }).at(since)
    }
}

/// The last two periods of this length.
#[derive(Clone, Copy)]
struct Periods {
    ms: i64,
    /// The whole run shows growth, so it needn't be in both.
    is_trend: bool,
}

/// A member whose lag grew in both periods.
struct LaggingMember<'a> {
    application: &'a Application,
    partitions: Vec<PartitionId>,
    /// Those with a record that has waited for long.
    waiting_topics: Vec<TopicName>,
    arrived: usize,
    processed: usize,
    /// What each of those took, divided among its workers.
    work_ms: i64,
    /// When its oldest unprocessed record was written.
    oldest: Stamp,
    /// The work for what arrived takes longer than the periods did.
    is_at_capacity: bool,
    /// The same for one partition alone.
    has_hot_partition: bool,
}

impl Summarizer {
    pub(super) fn report_growing_lag(
        &self,
        world: &World,
        group: &Group,
        backlogs: &[Backlog],
        findings: &mut Findings,
    ) -> Option<()> {
        if self.report_recent_lag(world, group, backlogs, None, findings).is_some() {
            return Some(());
        }
        let waits = self.long_waits(world, group, backlogs);
        let growth = lag_growth(waits.iter().map(|(wait, ..)| wait.clone()), world.tick)?;
        let half_ms = (world.tick.0 - growth.span.start.0) / 2 + 1;
        if !growth.is_ongoing || self.report_recent_lag(world, group, backlogs, Some(half_ms), findings).is_none() {
            let grown =
                || waits.iter().filter(|(wait, ..)| (growth.span.start..=growth.span.end).contains(&wait.start));
            let reason = growth.note(grown().map(|(.., written)| *written).min()?);
            findings.about_group(FindingKind::Note, group.id, reason, grown().map(|(_, partition, _)| *partition));
        }
        Some(())
    }

    /// The records that waited for longer than they took, with where and when they were written.
    fn long_waits(&self, world: &World, group: &Group, backlogs: &[Backlog]) -> Vec<(Range<Tick>, PartitionId, Stamp)> {
        let members = self.consumers.applications.values().filter(|it| it.group() == group.id);
        let own_ms = |it: &Application| {
            let delay_ms = it.handler.as_ref().map_or(0, |(settings, _)| settings.delay_ms);
            Workload::of(world, it.id, &(Tick::ZERO..world.tick)).ms_per_record() + i64::from(delay_ms)
        };
        let long_ms = WAIT_MS_MIN + members.map(own_ms).max().unwrap_or(0);
        let mut waits = Vec::new();
        for (&partition, progress) in &group.progress {
            let (log, mut deliveries) = (self.cluster.log(partition), progress.deliveries.iter().peekable());
            let first_waiting = backlogs.iter().find(|it| it.partition == partition).map_or(OFFSET_MAX, |it| it.first);
            for (id, entry) in &log.entries {
                while deliveries.next_if(|(earlier, _)| *earlier < id).is_some() {}
                let done = deliveries.next_if(|(own, _)| *own == id).and_then(|(_, delivery)| delivery.done_at);
                let is_waiting = || id.0 >= first_waiting && !log.is_aborted(id) && log.cleanup(id).is_none();
                let Some(done) = done.or_else(|| is_waiting().then_some(NOT_DONE)) else { continue };
                let since = entry.written.max(progress.subscribed).tick;
                if since.plus_ms(long_ms) <= done.min(world.tick) {
                    waits.push((since..done, partition, entry.written));
                }
            }
        }
        waits
    }

    fn report_recent_lag(
        &self,
        world: &World,
        group: &Group,
        backlogs: &[Backlog],
        trend_ms: Option<i64>,
        findings: &mut Findings,
    ) -> Option<()> {
        let stuck = Vec::from_iter(findings.of_group(group.id).filter(|it| it.kind == FindingKind::Stuck));
        let is_moving = |backlog: &Backlog| !stuck.iter().any(|it| it.partitions.contains(&backlog.partition));
        let backlogs = Vec::from_iter(backlogs.iter().copied().filter(is_moving));
        let members = || self.consumers.applications.values().filter(|it| it.is_alive && it.group() == group.id);
        let recent = world.tick.plus_ms(-2 * PERIOD_MS_MIN)..world.tick;
        let slowest_ms = members().map(|it| Workload::of(world, it.id, &recent).ms_per_record()).max()?;
        let period_ms = PERIOD_MS_MIN.max(PERIOD_RECORDS_MIN * slowest_ms);
        let periods = Periods { ms: trend_ms.unwrap_or(period_ms), is_trend: trend_ms.is_some() };
        let lagging: Vec<_> = members().filter_map(|it| self.lagging(world, periods, group, &backlogs, it)).collect();
        let sum = |of: fn(&LaggingMember<'_>) -> usize| lagging.iter().map(of).sum();
        let cause = GroupCause::FallingBehind {
            arrived: sum(|it| it.arrived),
            processed: sum(|it| it.processed),
            ms: world.tick.0.min(2 * periods.ms),
        };
        let reason = cause.at(lagging.iter().map(|it| it.oldest).min()?);
        let fastest = lagging.iter().min_by_key(|it| it.work_ms)?;
        let limit = GroupCause::AtCapacity {
            work_ms: fastest.work_ms.try_into().unwrap_or(u32::MAX),
            busy: lagging.len(),
            has_hot_partition: lagging.iter().any(|it| it.has_hot_partition),
            members: members().count(),
            partitions: sum(|it| it.partitions.len()),
        };
        let limit = lagging.iter().all(|it| it.is_at_capacity).then(|| limit.at(fastest.application.assigned));
        let window = world.tick.plus_ms(-2 * periods.ms)..world.tick;
        let shares: Vec<_> = lagging.iter().map(|it| Shares::of(world, it.application.id, window.clone())).collect();
        let slow_record = shares.iter().find_map(|it| slowest_record(world, it.get(Occupation::Work)?, &window));
        let other =
            shares.into_iter().filter_map(Shares::largest).find(|it| explains(it.ms, &window)).and_then(|share| {
                let reason = explain_share(world, &share, &window, false)?;
                match share.occupation {
                    Occupation::Retries => {
                        Some(GroupCause::BusyRetrying { consumer: share.consumer, ms: share.ms }.at(reason.at))
                    }
                    _ => Some(reason),
                }
            });
        let starved = starvation(world, &lagging, &window);
        let is_slowed = fastest.work_ms > fastest.application.settings.work_ms.into();
        let origins = [starved, slow_record.filter(|_| is_slowed), limit, other];
        let partitions = lagging.iter().flat_map(|it| it.partitions.iter().copied());
        let finding = findings.about_group(FindingKind::Warning, group.id, reason, partitions);
        finding.trace(reason, origins.into_iter().flatten().take(1).map(Into::into));
        Some(())
    }

    fn lagging<'a>(
        &self,
        world: &World,
        Periods { ms: period_ms, is_trend }: Periods,
        group: &Group,
        backlogs: &[Backlog],
        application: &'a Application,
    ) -> Option<LaggingMember<'a>> {
        let now = world.tick;
        let owned = group.progress.iter().filter(|(_, progress)| {
            progress.readers.contains_key(&application.id) && progress.owner == Some(application.id)
        });
        let partitions = Vec::from_iter(owned.map(|(id, _)| *id));
        let waiting = backlogs.iter().filter(|it| partitions.contains(&it.partition));
        let waiting: Vec<_> = waiting
            .filter_map(|it| Some((self.cluster.log(it.partition).written_at(it.first)?, it.partition.topic)))
            .collect();
        let (oldest, _) = *waiting.iter().min()?;
        let long = waiting.iter().filter(|(written, _)| written.tick.plus_ms(WAIT_MS_MIN) <= now);
        let waiting_topics = long.map(|(_, topic)| *topic).collect();
        let delay_ms = application.handler.as_ref().map_or(0, |(settings, _)| settings.delay_ms);
        let mut workload = Workload::of(world, application.id, &(now.plus_ms(-2 * period_ms)..now));
        let waited_ms = now.0 - oldest.tick.0 - i64::from(delay_ms) - workload.ms_per_record();
        if waited_ms < WAIT_MS_MIN {
            return None;
        }

        let (mut arrived, mut processed) = ([0; 2], [0; 2]);
        let count = |periods: &mut [usize; 2], at: Tick| {
            let period = usize::try_from((now.0 - at.0) / period_ms).ok().and_then(|age| periods.get_mut(age));
            period.into_iter().for_each(|records| *records += 1);
        };
        let mut most_arrived = 0;
        for partition in &partitions {
            let before: usize = arrived.iter().sum();
            let log = self.cluster.log(*partition);
            let due =
                log.entries.iter().filter(|(id, _)| !(application.settings.reads_committed && log.is_aborted(id)));
            due.for_each(|(_, entry)| count(&mut arrived, entry.written.tick));
            most_arrived = most_arrived.max(arrived.iter().sum::<usize>() - before);
            group.progress[partition]
                .deliveries
                .values()
                .filter_map(|it| it.done_at)
                .for_each(|at| count(&mut processed, at));
        }
        let grows = arrived.iter().zip(&processed).all(|(arrived, processed)| (1..*arrived).contains(processed));
        let [arrived, processed] = [arrived, processed].map(|periods| periods.iter().sum::<usize>());
        let grows = grows || is_trend && (1..arrived).contains(&processed);
        // A record that takes no time has no span.
        workload.records = workload.records.max(processed);
        let work_ms = workload.ms_per_record();
        let is_too_many = |records: usize| records as i64 * work_ms > 2 * period_ms;
        let (is_at_capacity, has_hot_partition) = (is_too_many(arrived), is_too_many(most_arrived));
        (grows && (is_at_capacity || waited_ms >= GRACE_MS)).then_some(LaggingMember {
            application,
            partitions,
            waiting_topics,
            arrived,
            processed,
            work_ms,
            oldest,
            is_at_capacity,
            has_hot_partition,
        })
    }

    /// Only for consumers that commit by hand, because the others catch up by themselves.
    pub(super) fn report_commit_lag(&self, world: &World, group: &Group, findings: &mut Findings) -> Option<()> {
        let behind = Vec::from_iter(group.progress.iter().filter_map(|(partition, progress)| {
            let owner = self.consumers.applications.get(progress.readers.keys().next()?)?;
            let is_manual = owner.settings.auto_commit_ms.is_none() && owner.handler.is_none();
            let (committed, at) = progress
                .commit
                .filter(|(_, at)| is_manual && owner.commit_failure.is_none() && is_overdue(world, *at))?;
            let done = || progress.deliveries.range(ids(committed..OFFSET_MAX)).filter_map(|(_, it)| it.done_at);
            done().next().filter(|tick| tick.plus_ms(GRACE_MS) <= world.tick)?;
            let short = progress
                .setback
                .map(|(_, reason)| reason)
                .filter(|it| it.at >= at && matches!(it.cause, Cause::CommittedShort { .. }));
            Some((*partition, done().count(), at, short))
        }));
        // Any harm that came of it has its own finding.
        if findings.of_group(group.id).any(|it| matches!(it.kind, FindingKind::Reprocessed | FindingKind::Stuck)) {
            return None;
        }
        let &(_, _, at, short) = behind.iter().min_by_key(|(_, _, at, short)| (short.is_none(), *at))?;
        let reason = GroupCause::CommitLag { lag: behind.iter().map(|(_, lag, ..)| lag).sum() }.at(at);
        let kind = if short.is_some() { FindingKind::Warning } else { FindingKind::Note };
        findings
            .about_group(kind, group.id, reason, behind.iter().map(|(id, ..)| *id))
            .trace(reason, short.map(Into::into));
        Some(())
    }
}

/// The topic that took most of the members' time, if they also read one that needs little of it and waits.
fn starvation(world: &World, members: &[LaggingMember<'_>], window: &Range<Tick>) -> Option<Reason> {
    members.iter().find_map(|member| {
        let (mut work_ms, mut first) = (LiteMap::<TopicName, i64>::new(), None);
        let lanes = world.timeline(member.application.id)?.work_lanes(window.end);
        for span in lanes.iter().flat_map(|lane| lane.spans(window.clone())) {
            if let ConsumerActivity::Working(record) = span.value {
                *work_ms.entry(record.partition.topic).or_default() += span.ms() / lanes.len() as i64;
                first.get_or_insert(Stamp::from(&span));
            }
        }
        let (&heavy, &ms) =
            work_ms.iter().max_by_key(|(_, ms)| **ms).filter(|(_, ms)| 4 * **ms >= 3 * length_ms(window))?;
        let starved = member.waiting_topics.iter().copied().find(|topic| *topic != heavy)?;
        Some(WorkCause::Starved { heavy, starved, ms }.at(first?))
    })
}
