//! Lag in a group that isn't stuck: it works more slowly than records arrive, or its commits stay behind its work.

use super::application::Application;
use super::finding::{Findings, Stamp};
use super::group::{Backlog, Group};
use super::log::{OFFSET_MAX, ids};
use super::overdue::{GRACE_MS, is_overdue};
use super::{Cause, FindingKind, GroupCause, Summarizer};
use crate::ids::{PartitionId, Tick};
use crate::world::World;

/// Lag has to grow in two periods in a row, so that one burst doesn't count.
const PERIOD_MS_MIN: i64 = 10_000;
/// A period is long enough for the slowest member to process this many records.
const PERIOD_RECORDS_MIN: i64 = 3;
/// Below this wait, a queue may be chance.
const WAIT_MS_MIN: i64 = 2_000;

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
        let stuck = Vec::from_iter(findings.of_group(group.id).filter(|it| it.kind == FindingKind::Stuck));
        let is_moving = |backlog: &Backlog| !stuck.iter().any(|it| it.partitions.contains(&backlog.partition));
        let backlogs = Vec::from_iter(backlogs.iter().copied().filter(is_moving));
        let members = || self.consumers.applications.values().filter(|it| it.is_alive && it.group() == group.id);
        let period_ms = PERIOD_MS_MIN.max(PERIOD_RECORDS_MIN * i64::from(members().map(Application::work_ms).max()?));
        let lagging =
            Vec::from_iter(members().filter_map(|it| self.lagging(world.tick, period_ms, group, &backlogs, it)));
        let sum = |of: fn(&LaggingMember<'_>) -> usize| lagging.iter().map(of).sum();
        let cause = GroupCause::FallingBehind {
            arrived: sum(|it| it.arrived),
            processed: sum(|it| it.processed),
            ms: 2 * period_ms,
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
        let partitions = lagging.into_iter().flat_map(|it| it.partitions);
        findings.about_group(FindingKind::Warning, group.id, reason, partitions).trace(reason, limit);
        Some(())
    }

    fn lagging<'a>(
        &self,
        now: Tick,
        period_ms: i64,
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
