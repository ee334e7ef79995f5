//! Lag in a group that isn't stuck: it works more slowly than records arrive, or its commits stay behind its work.

use std::ops::Range;

use super::application::Application;
use super::faults::{explains, length_ms, overlap};
use super::finding::{Findings, Reason, Stamp};
use super::group::{Backlog, Group};
use super::log::{OFFSET_MAX, ids};
use super::overdue::{GRACE_MS, is_overdue};
use super::trend::{Growth, NOT_DONE, WAIT_MS_MIN, lag_growth};
use super::{Anomaly, Cause, FindingKind, GroupCause, Summarizer};
use crate::ids::{PartitionId, Tick};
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
    now: Tick,
    ms: i64,
    /// The whole run shows growth, so it needn't be in both.
    is_trend: bool,
}

/// A member whose lag grew in both periods.
struct LaggingMember<'a> {
    application: &'a Application,
    partitions: Vec<PartitionId>,
    arrived: usize,
    processed: usize,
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
        let waits = self.long_waits(group, backlogs, world.tick);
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
    fn long_waits(&self, group: &Group, backlogs: &[Backlog], now: Tick) -> Vec<(Range<Tick>, PartitionId, Stamp)> {
        let members = self.consumers.applications.values().filter(|it| it.group() == group.id);
        let own_ms = |it: &Application| it.work_ms().saturating_add(it.handler.as_ref().map_or(0, |it| it.0.delay_ms));
        let long_ms = WAIT_MS_MIN + i64::from(members.map(own_ms).max().unwrap_or(0));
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
                if since.plus_ms(long_ms) <= done.min(now) {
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
        let period_ms = PERIOD_MS_MIN.max(PERIOD_RECORDS_MIN * i64::from(members().map(Application::work_ms).max()?));
        let periods = Periods { now: world.tick, ms: trend_ms.unwrap_or(period_ms), is_trend: trend_ms.is_some() };
        let lagging: Vec<_> = members().filter_map(|it| self.lagging(periods, group, &backlogs, it)).collect();
        let sum = |of: fn(&LaggingMember<'_>) -> usize| lagging.iter().map(of).sum();
        let cause = GroupCause::FallingBehind {
            arrived: sum(|it| it.arrived),
            processed: sum(|it| it.processed),
            ms: 2 * periods.ms,
        };
        let reason = cause.at(lagging.iter().map(|it| it.oldest).min()?);
        let fastest = lagging.iter().map(|it| it.application).min_by_key(|it| it.work_ms())?;
        let limit = GroupCause::AtCapacity {
            work_ms: fastest.work_ms(),
            busy: lagging.len(),
            has_hot_partition: lagging.iter().any(|it| it.has_hot_partition),
            members: members().count(),
            partitions: sum(|it| it.partitions.len()),
        };
        let limit = lagging.iter().all(|it| it.is_at_capacity).then(|| limit.at(fastest.assigned).into());
        let window = world.tick.plus_ms(-2 * periods.ms)..world.tick;
        let limit = limit.or_else(|| {
            let Application { id: consumer, retries, .. } = lagging.first()?.application;
            let recent = || retries.iter().take_while(|(span, _)| span.end > window.start);
            let ms = recent().map(|(span, _)| length_ms(&overlap(span, &window))).sum();
            let retrying = GroupCause::BusyRetrying { consumer: *consumer, ms }.at(recent().last()?.1);
            explains(ms, &window).then(|| retrying.into())
        });
        let partitions = lagging.into_iter().flat_map(|it| it.partitions);
        findings.about_group(FindingKind::Warning, group.id, reason, partitions).trace(reason, limit);
        Some(())
    }

    fn lagging<'a>(
        &self,
        Periods { now, ms: period_ms, is_trend }: Periods,
        group: &Group,
        backlogs: &[Backlog],
        application: &'a Application,
    ) -> Option<LaggingMember<'a>> {
        let owned = group.progress.iter().filter(|(_, progress)| progress.readers.contains_key(&application.id));
        let partitions = Vec::from_iter(owned.map(|(id, _)| *id));
        let waiting = backlogs.iter().filter(|it| partitions.contains(&it.partition));
        let oldest = waiting.filter_map(|it| self.cluster.log(it.partition).written_at(it.first)).min()?;
        let delay_ms = application.handler.as_ref().map_or(0, |(settings, _)| settings.delay_ms);
        let work_ms = i64::from(application.work_ms());
        let waited_ms = Some(now.0 - oldest.tick.0 - i64::from(delay_ms) - work_ms).filter(|ms| *ms >= WAIT_MS_MIN)?;

        let (mut arrived, mut processed) = ([0; 2], [0; 2]);
        let count = |periods: &mut [usize; 2], at: Tick| {
            let period = usize::try_from((now.0 - at.0) / period_ms).ok().and_then(|age| periods.get_mut(age));
            period.into_iter().for_each(|records| *records += 1);
        };
        let is_too_many = |records: usize| records as i64 * work_ms > 2 * period_ms;
        let mut has_hot_partition = false;
        for partition in &partitions {
            let before: usize = arrived.iter().sum();
            let log = self.cluster.log(*partition);
            let due =
                log.entries.iter().filter(|(id, _)| !(application.settings.reads_committed && log.is_aborted(id)));
            due.for_each(|(_, entry)| count(&mut arrived, entry.written.tick));
            has_hot_partition |= is_too_many(arrived.iter().sum::<usize>() - before);
            group.progress[partition]
                .deliveries
                .values()
                .filter_map(|it| it.done_at)
                .for_each(|at| count(&mut processed, at));
        }
        let grows = arrived.iter().zip(&processed).all(|(arrived, processed)| (1..*arrived).contains(processed));
        let [arrived, processed] = [arrived, processed].map(|periods| periods.iter().sum::<usize>());
        let grows = grows || is_trend && (1..arrived).contains(&processed);
        let is_at_capacity = is_too_many(arrived);
        (grows && (is_at_capacity || waited_ms >= GRACE_MS)).then_some(LaggingMember {
            application,
            partitions,
            arrived,
            processed,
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
