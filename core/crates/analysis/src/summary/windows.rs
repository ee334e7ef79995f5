//! Windows that dropped records, sent no result, or sent many.

use std::collections::{BTreeMap, BTreeSet};

use kafka_lab_sim::application::{Emit, HandlerSettings, Outcome};

use super::finding::{Findings, Reason, Stamp};
use super::operators::Tally;
use super::overdue::is_overdue;
use super::stuck::live_members;
use super::{Cause, FindingKind, StreamCause};
use crate::ids::{GroupId, PartitionId, Tick};
use crate::world::{Consumer, World};

#[derive(Clone, Copy)]
struct LateRecord {
    partition: PartitionId,
    at: Stamp,
    closed_at: Tick,
    stream_time: Tick,
    /// Nothing before it in the partition that it first came from had closed its window.
    is_mixed: bool,
    /// If the clock had yet to close its window when it was stored: the record that did.
    closed_by: Option<Reason>,
}

impl Tally {
    pub(super) fn report_windows(
        &self,
        world: &World,
        group: GroupId,
        settings: &HandlerSettings,
        findings: &mut Findings,
    ) {
        let Some(windows) = settings.operator.aggregate().and_then(|it| it.windows) else { return };
        let (punctual, late): (Vec<_>, Vec<_>) = self.late_records().partition(|it| it.closed_by.is_some());
        if let Some(first) = punctual.iter().min_by_key(|it| it.at) {
            let reason = StreamCause::ClosedEarly { records: punctual.len() }.at(first.at);
            findings
                .about_group(FindingKind::Warning, group, reason, punctual.iter().map(|it| it.partition))
                .trace(reason, first.closed_by.map(Into::into));
        }
        if let Some(at) = late.iter().map(|it| it.at).min() {
            let missed_ms = late.iter().map(|it| it.stream_time.0 - it.closed_at.0).fold(0, i64::max);
            let (grace_ms, needed_ms) = (windows.grace_ms, i64::from(windows.grace_ms) + missed_ms + 1);
            let reason = Cause::DroppedAsLate { records: late.len(), grace_ms, needed_ms }.at(at);
            let records = late.iter().filter(|it| it.is_mixed).count();
            let mixed = late.iter().find(|it| it.is_mixed);
            let mixed = mixed.map(|it| StreamCause::MixedByRepartition { topic: it.partition.topic, records }.at(at));
            findings
                .about_group(FindingKind::Warning, group, reason, late.iter().map(|it| it.partition))
                .trace(reason, mixed.map(Into::into));
        }
        for (reason, partition) in live_members(world, group).into_iter().flat_map(|it| open_windows(world, it, self)) {
            findings.about_group(FindingKind::Warning, group, reason, [partition]);
        }
        if windows.emit == Emit::Updates
            && settings.output.is_some()
            && let Some(reason) = self.repeated_results()
        {
            findings.about_group(FindingKind::Note, group, reason, None);
        }
    }

    fn late_records(&self) -> impl Iterator<Item = LateRecord> {
        let future = self.future_timestamps();
        // The largest timestamp in each repartitioned record's own partition, up to that record.
        let (mut source_times, mut newest) = (BTreeMap::new(), BTreeMap::new());
        for (position, _, input) in self.inputs().filter(|(_, handled, _)| handled.outcome == Outcome::Repartitioned) {
            let time = newest.entry(position.0).or_insert(input.entry.timestamp);
            *time = input.entry.timestamp.max(*time);
            source_times.insert(position, *time);
        }
        self.outcomes.iter().filter_map(move |(&position @ (partition, _), (handled, input))| {
            let Outcome::Late { timestamp, closed_at, stream_time } = handled.outcome else { return None };
            let was_punctual = input.as_ref().is_some_and(|it| (timestamp..closed_at).contains(&it.entry.written.tick));
            let closed_by = future.get(&(partition, stream_time)).copied().filter(|_| was_punctual);
            let source_time = input.as_ref().and_then(|it| source_times.get(&self.source_of(it.record, position)));
            let is_mixed = source_time.is_some_and(|time| *time < closed_at);
            Some(LateRecord { partition, at: handled.at, closed_at, stream_time, is_mixed, closed_by })
        })
    }

    /// The counted records that were dated after their own append, by partition and timestamp.
    fn future_timestamps(&self) -> BTreeMap<(PartitionId, Tick), Reason> {
        let mut future = BTreeMap::new();
        for (position, handled, input) in self.inputs().filter(|(.., it)| it.entry.timestamp > it.entry.written.tick) {
            let source @ (partition, offset) = self.source_of(input.record, position);
            let (Outcome::Counted { .. }, Some((_, Some(source)))) = (handled.outcome, self.outcomes.get(&source))
            else {
                continue;
            };
            let (producer, written) = (source.record.producer, source.entry.written);
            let cause = StreamCause::FutureTimestamp {
                producer,
                partition,
                offset,
                ahead_ms: input.entry.timestamp.0 - written.tick.0,
            };
            future.entry((position.0, input.entry.timestamp)).or_insert(cause.at(written));
        }
        future
    }

    fn repeated_results(&self) -> Option<Reason> {
        let (mut totals, mut results, mut first_update) = (BTreeSet::new(), 0, None);
        for (_, handled, input) in self.inputs() {
            let Outcome::Counted { window, .. } = handled.outcome else { continue };
            results += 1;
            if !totals.insert((window, input.entry.key)) {
                first_update.get_or_insert(handled.at);
            }
        }
        let (windows, keys): (BTreeSet<_>, BTreeSet<_>) = totals.into_iter().unzip();
        Some(StreamCause::ResultPerRecord { results, windows: windows.len(), keys: keys.len() }.at(first_update?))
    }
}

/// The partitions where the clock has passed a window's closing time, but no record has.
fn open_windows(world: &World, member: &Consumer, tally: &Tally) -> impl Iterator<Item = (Reason, PartitionId)> {
    let handler = member.handler();
    let windows = handler.and_then(|handler| handler.settings.operator.aggregate()?.windows);
    let stores = handler.into_iter().flat_map(|handler| &handler.stores);
    stores.filter_map(move |(&partition, store)| {
        let windows = windows.filter(|windows| windows.emit == Emit::Final)?;
        let (closes_at, last) =
            (windows.closes_at(store.entries.first()?.0.window?), *tally.last_input.get(&partition)?);
        let is_caught_up =
            world.leader_of(partition)?.1.high_watermark <= world.partition(partition).place(member.id)?.position;
        let cause = Cause::WindowStillOpen { partition, stream_time: store.stream_time?, closes_at };
        (is_caught_up && closes_at <= world.tick && is_overdue(world, last)).then(|| (cause.at(last), partition))
    })
}
