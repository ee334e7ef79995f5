//! The account of share groups: how each delivery ended, and which records were processed twice or never.

use std::ops::Range;

use kafka_lab_sim::application::{Call, CallEffect, Exception, HandlerEvent, Outcome, RowWrite};
use kafka_lab_sim::features::{
    ArchiveReason, GroupName, RecordChange, RecordState, ShareCause, ShareEvent, ShareProgress,
};
use rpds::{ListSync, RedBlackTreeMapSync};

use super::account::ShareCounts;
use super::finding::{Findings, Reason, Stamp};
use super::log::{Cleanup, Log, OFFSET_MAX, ids};
use super::overdue::is_overdue;
use super::progress::Repeats;
use super::trend::{NOT_DONE, WAIT_MS_MIN, lag_growth};
use super::{Cause, FindingKind, GroupCause, Summarizer, WorkCause};
use crate::command::Polls;
use crate::ids::{ConsumerIndex, GroupId, Offset, PartitionId, RecordId, Tick};
use crate::queries::readable_replica;
use crate::world::{Process, World};

/// A record that has been acquired.
#[derive(Clone, Debug)]
struct Attempts {
    record: Option<RecordId>,
    processed: Repeats,
    lock_ms: i64,
    /// Why it last became available again.
    returned: Option<Reason>,
    given_up: Option<Reason>,
}

/// One group in one partition.
#[derive(Clone, Debug)]
pub(super) struct Tally {
    pub group: GroupName,
    pub partition: PartitionId,
    /// Without the records that are locked or waiting, which the world knows.
    pub counts: ShareCounts,
    attempts: RedBlackTreeMapSync<Offset, Attempts>,
    /// They name no client yet, because only the world has the group's id.
    findings: Findings,
    changed: Stamp,
    /// Records that it gave up on without having processed them.
    pub abandoned: usize,
    /// When the log start offset last moved.
    pub trimmed: Stamp,
    started: Stamp,
    /// When each record that had to wait was written, and when it was finished.
    long_waits: ListSync<(Stamp, Tick)>,
}

impl Tally {
    pub(super) fn new(group: GroupName, partition: PartitionId, changed: Stamp) -> Self {
        let (counts, attempts, findings, long_waits) = Default::default();
        let [trimmed, started] = [changed; 2];
        Tally { group, partition, counts, attempts, findings, abandoned: 0, changed, trimmed, started, long_waits }
    }

    pub(super) fn push(&mut self, event: &ShareEvent, log: &Log, at: Stamp) {
        self.changed = at;
        let ShareEvent::RecordsChanged { cause, records, window, .. } = event else { return };
        let start_offset = window.start_offset();
        for change in records {
            self.change(cause, change, at);
            if matches!(change.after.state, RecordState::Acknowledged | RecordState::Archived(_))
                && let Some(written) =
                    log.written_at(change.offset).filter(|it| it.tick.plus_ms(WAIT_MS_MIN) <= at.tick)
            {
                self.long_waits.push_front_mut((written, at.tick));
            }
        }
        if let ShareCause::LogStartMoved { from } = *cause {
            let is_deleted = |it: &&RecordChange| it.after.state == RecordState::Archived(ArchiveReason::Deleted);
            let untouched = self.attempts.last().map_or(from, |(last, _)| last.plus(1).max(from));
            let in_flight = records.iter().filter(is_deleted).filter(|it| it.offset < untouched).count();
            self.delete(
                log,
                from..start_offset,
                in_flight + usize::try_from(start_offset.0 - untouched.0).unwrap_or(0),
            );
        }
    }

    /// Counts records among these offsets that were deleted unfinished.
    fn delete(&mut self, log: &Log, offsets: Range<Offset>, records: usize) {
        let reason = match log.entries.range(ids(offsets)).find_map(|(id, _)| log.cleanup(id)) {
            Some(Cleanup::Deleted(reason)) => **reason,
            _ => Cause::DeletedBeforeDelivery.at(self.trimmed),
        };
        self.counts.deleted += records;
        if records > 0 {
            self.findings.entry(FindingKind::Skipped, None, reason).records += records;
        }
    }

    fn change(&mut self, cause: &ShareCause, &RecordChange { offset, record, ref after }: &RecordChange, at: Stamp) {
        if let (ShareCause::Acquired(_), Some((_, until))) = (cause, after.lock()) {
            let earlier = self.attempts.get(&offset).filter(|it| it.record == record);
            self.counts.redelivered += usize::from(earlier.is_some());
            let (processed, returned) = earlier.map_or((Repeats::Never, None), |it| (it.processed, it.returned));
            let attempts = Attempts { record, processed, lock_ms: until.0 - at.tick.0, returned, given_up: None };
            return self.attempts.insert_mut(offset, attempts);
        }
        let Some(attempts) = self.attempts.get_mut(&offset) else { return };
        let is_given_up =
            matches!(after.state, RecordState::Archived(ArchiveReason::Rejected | ArchiveReason::DeliveryLimit));
        self.abandoned += usize::from(is_given_up && attempts.processed == Repeats::Never);
        match after.state {
            RecordState::Acknowledged => self.counts.accepted += 1,
            RecordState::Archived(ArchiveReason::Rejected) => {
                self.counts.rejected += 1;
                attempts.given_up = Some(Cause::RecordRejected.at(at));
            }
            RecordState::Archived(ArchiveReason::DeliveryLimit) => {
                self.counts.at_limit += 1;
                attempts.given_up = Some(Cause::DeliveryLimit { deliveries: after.delivery_count }.at(at));
            }
            RecordState::Available => {
                let cause = match cause {
                    ShareCause::LockExpired(_) => Cause::LockExpired { lock_ms: attempts.lock_ms },
                    ShareCause::Unloaded => Cause::LocksForgotten,
                    ShareCause::SessionClosed(_) => Cause::ShareSessionClosed,
                    ShareCause::Acknowledged(_) => Cause::RecordReleased,
                    _ => Cause::Unexplained,
                };
                attempts.returned = Some(cause.at(at));
            }
            _ => {}
        }
    }

    /// Returns whether this makes the record a duplicate. An upsert has no second effect.
    pub(super) fn handle(&mut self, consumer: ConsumerIndex, event: &HandlerEvent, at: Stamp) -> bool {
        let (offset, has_output, row) = match *event {
            HandlerEvent::Processed {
                offset,
                call: Some(call @ Call { effect: Some(CallEffect::Repeated), .. }),
                ..
            }
            | HandlerEvent::CallFailed { offset, call: call @ Call { effect: Some(CallEffect::Repeated), .. } } => {
                let after_timeout = self.attempts.get(&offset).is_some_and(|it| it.processed == Repeats::Never);
                return self.add_duplicate(
                    offset,
                    Cause::Work(WorkCause::CalledAgain { consumer, service: call.service, after_timeout }),
                    at,
                );
            }
            HandlerEvent::Processed { offset, outcome: Outcome::Filtered, .. }
            | HandlerEvent::Processed { offset, call: Some(_), output: None, row: None, .. } => {
                (offset, false, Some(RowWrite::Unchanged))
            }
            HandlerEvent::Processed { offset, output, row, .. } => (offset, output.is_some(), row.map(|it| it.1)),
            HandlerEvent::DeadLettered { offset, .. } | HandlerEvent::Deferred { offset, .. } => (offset, true, None),
            HandlerEvent::Threw(Exception::WorkFailed(offset, failure)) => {
                let is_committed = !self.attempts.contains_key(&offset);
                self.findings.warn(None, Cause::WorkCrashed { consumer, failure, is_committed }.at(at), None);
                return false;
            }
            _ => return false,
        };
        let Some(attempts) = self.attempts.get_mut(&offset) else { return false };
        let cause = match row {
            _ if attempts.processed == Repeats::Several => None,
            Some(RowWrite::Duplicated { .. }) => Some(Cause::InsertedAgain { consumer }),
            _ if attempts.processed == Repeats::Never || row.is_some() && !has_output => None,
            _ => Some(attempts.returned.map_or(Cause::Unexplained, |it| it.cause)),
        };
        attempts.processed.add(true);
        cause.is_some_and(|cause| self.add_duplicate(offset, cause, at))
    }

    /// Returns whether it wasn't one already.
    fn add_duplicate(&mut self, offset: Offset, cause: Cause, at: Stamp) -> bool {
        let Some(attempts) = self.attempts.get_mut(&offset).filter(|it| it.processed != Repeats::Several) else {
            return false;
        };
        attempts.processed = Repeats::Several;
        let reason = cause.at(attempts.returned.map_or(at, |it| it.at));
        let finding = self.findings.entry(FindingKind::Reprocessed, None, reason);
        finding.records += 1;
        finding.trace(reason, attempts.returned.filter(|it| it.cause != cause).map(Into::into));
        true
    }

    /// Keeps only the findings of the records before `end`.
    pub(super) fn settle(&mut self, end: Offset) {
        for (offset, attempts) in self.attempts.clone().range(..end) {
            match (attempts.given_up, attempts.processed) {
                (Some(why), Repeats::Never) => self.findings.entry(FindingKind::Skipped, None, why).records += 1,
                (Some(why), _) => self.findings.warn(None, why, None),
                (None, _) => {}
            }
            self.attempts.remove_mut(offset);
        }
    }
}

impl Summarizer {
    pub(super) fn balance_share(&self, world: &World, tally: &Tally, findings: &mut Findings) -> ShareCounts {
        let (mut tally, log) = (tally.clone(), self.cluster.log(tally.partition));
        tally.settle(OFFSET_MAX);
        if let Some(progress) = world.share_progress(&tally.group, tally.partition) {
            let (window, skips_aborted) = (&progress.window, world.share_config(&tally.group).reads_committed);
            let mut waiting = log.entries.range(ids(window.start_offset()..OFFSET_MAX)).filter(|(id, _)| {
                let is_due = log.cleanup(id).is_none() && !(skips_aborted && log.is_aborted(id));
                is_due && window.record(id.0).is_none_or(|it| it.state == RecordState::Available)
            });
            // The leader only notices a deletion at the group's next fetch.
            let gone = window.start_offset()
                ..readable_replica(world.partition(tally.partition)).map_or(Offset::ZERO, |(_, it)| it.log.log_start);
            let taken =
                window.records().filter(|(at, it)| gone.contains(at) && it.state != RecordState::Available).count();
            tally.delete(log, gone.clone(), usize::try_from(gone.end.0 - gone.start.0).unwrap_or(0) - taken);
            tally.counts.locked = window.records().filter(|(_, it)| it.lock().is_some()).count();
            if let Some((_, first)) = waiting.next() {
                tally.counts.waiting = 1 + waiting.count();
                let since = Some(first.written.max(tally.changed)).filter(|since| is_overdue(world, *since));
                if let Some(reason) = since.and_then(|since| self.why_undelivered(world, &tally, progress, since)) {
                    tally.findings.entry(FindingKind::Stuck, None, reason).records += tally.counts.waiting;
                }
            }
        }
        if let Some(group) = world.names().group(&tally.group) {
            for it in tally.findings.into_sorted() {
                let finding = findings.about_group(it.kind, GroupId::Named(group), it.reason(), [tally.partition]);
                finding.records += it.records;
                finding.trace(it.reason(), it.origins.iter().copied());
            }
        }
        let ShareCounts { accepted, locked, waiting, rejected, at_limit, deleted, .. } = tally.counts;
        let due = accepted + locked + waiting + rejected + at_limit + deleted;
        ShareCounts { exempt: (log.settled + log.entries.size()).saturating_sub(due), ..tally.counts }
    }

    pub(super) fn report_share_lag(&self, world: &World, tallies: &[&Tally], findings: &mut Findings) -> Option<()> {
        let (name, now, mut waits) = (&tallies.first()?.group, world.tick, Vec::new());
        let (group, skips_aborted) =
            (GroupId::Named(world.names().group(name)?), world.share_config(name).reads_committed);
        for tally in tallies {
            let wait = |written: Stamp, done| (written.max(tally.started).tick..done, written);
            waits.extend(tally.long_waits.iter().map(|&(written, done)| wait(written, done)));
            let Some(ShareProgress { window, .. }) = world.share_progress(name, tally.partition) else { continue };
            let log = self.cluster.log(tally.partition);
            for (id, entry) in log.entries.range(ids(window.start_offset()..OFFSET_MAX)) {
                let is_open =
                    window.record(id.0).is_none_or(|it| it.state == RecordState::Available || it.lock().is_some());
                if is_open && log.cleanup(id).is_none() && !(skips_aborted && log.is_aborted(id)) {
                    waits.push(wait(entry.written, NOT_DONE));
                }
            }
        }
        let long = waits.iter().map(|(wait, _)| wait.clone()).filter(|wait| wait.start.plus_ms(WAIT_MS_MIN) <= now);
        let growth = lag_growth(long, now)?;
        waits.retain(|(wait, _)| wait.start >= growth.span.start);
        let (first, partitions) =
            (waits.iter().map(|(_, written)| *written).min()?, tallies.iter().map(|it| it.partition));
        let (arrived, processed) = (waits.len(), waits.iter().filter(|(wait, _)| wait.end <= now).count());
        let is_stuck = findings.of_group(group).any(|it| it.kind == FindingKind::Stuck);
        if !growth.is_ongoing || is_stuck {
            findings.about_group(FindingKind::Note, group, growth.note(first), partitions);
            return Some(());
        }
        let ms = now.0 - growth.span.start.0;
        let reason = GroupCause::FallingBehind { arrived, processed, ms }.at(first);
        let running = crate::queries::share_members(world, name).filter(|(it, _)| it.process() == Process::Up);
        let work: Vec<_> = running.map(|(member, _)| member.settings.work_ms).collect();
        let (work_ms, members) = (work.iter().copied().min().unwrap_or(0), work.len());
        let is_at_capacity = arrived as i64 * i64::from(work_ms) > members as i64 * ms;
        let limit = is_at_capacity.then(|| GroupCause::ShareAtCapacity { work_ms, members }.at(first).into());
        findings.about_group(FindingKind::Warning, group, reason, partitions).trace(reason, limit);
        Some(())
    }

    /// `None` if the members are only busy, or aren't simulated.
    fn why_undelivered(&self, world: &World, tally: &Tally, progress: &ShareProgress, since: Stamp) -> Option<Reason> {
        let (view, config) = (world.partition(tally.partition), world.share_config(&tally.group));
        let members = crate::queries::share_members(world, &tally.group);
        let members = members.filter(|(_, share)| share.topic == view.id.topic).map(|(consumer, _)| consumer);
        let best = members.min_by_key(|it| (it.process() != Process::Up, it.settings.polls == Polls::ByHand))?;
        let next = progress.window.next_fetch_offset();
        let needs_replication = view.leader().is_some_and(|(leader, _)| next >= leader.high_watermark);
        let obstacle = self
            .process_fault(best.id.into())
            .or_else(|| self.partition_blocker(view, best.id.into(), needs_replication, since))
            .or_else(|| self.open_transaction(view).filter(|_| config.reads_committed).map(|(_, reason)| reason))
            .or_else(|| self.remote_blocker(view, next));
        let cause = match () {
            () if obstacle.is_some() => return obstacle,
            () if best.process() != Process::Up => Cause::NoConsumer,
            () if progress.window.is_full(config.limits) => Cause::WindowFull { locks: config.limits.max_record_locks },
            () if best.settings.polls == Polls::ByHand => Cause::NotPolling { consumer: best.id },
            () if best.is_handling() || !is_overdue(world, Stamp { tick: best.busy_until, ..since }) => return None,
            () => Cause::Unexplained,
        };
        Some(cause.at(since))
    }
}
