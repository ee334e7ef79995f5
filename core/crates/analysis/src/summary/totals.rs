//! Which records each total of a count includes, and why a total lacks some.

use kafka_lab_sim::application::{Emit, HandlerSettings, Outcome};
use rpds::RedBlackTreeMapSync as Map;

use super::consumers::Consumers;
use super::finding::{Findings, Reason, Stamp};
use super::log::{Cleanup, EntryId, Log};
use super::operators::{Handled, Position, Tally};
use super::{Cause, FindingKind, StreamCause, Summarizer};
use crate::ids::{GroupId, Offset, PartitionId, RecordId, Tick, TopicName};

/// A key's fingerprint, the start of its window, and its partition's number.
type TotalKey = (u64, Option<Tick>, u16);

/// A total, as of the furthest record that was counted for its key.
#[derive(Clone, Copy, Debug)]
struct Total {
    value: i64,
    last: Position,
    /// Before any repartition topic.
    first_source: Position,
    changelog: PartitionId,
    changelog_record: RecordId,
    /// Where it was sent as a result.
    output: Option<TopicName>,
    at: Stamp,
}

/// A record was added to something less than its key's latest total.
#[derive(Clone, Copy, Debug)]
struct Undercount {
    reason: Reason,
    latest: Total,
    /// The changelog that was restored, and its record for the key.
    changelog: TopicName,
    restored: Option<RecordId>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Totals {
    /// For each changelog record: the last offset that its total includes.
    counted_to: Map<RecordId, Offset>,
    /// Why changelog records that have left every log were deleted.
    deletions: Map<RecordId, Reason>,
    latest: Map<TotalKey, Total>,
    undercount: Option<Undercount>,
    /// The first result that fell below another group's, with a record that only that group counted.
    restart: Option<(Reason, Position)>,
}

impl Totals {
    /// Returns whether the total already had the record, or `None` if it wasn't counted.
    pub(super) fn add(
        &mut self,
        key: u64,
        [position, source]: [Position; 2],
        handled: Handled,
        settings: &HandlerSettings,
    ) -> Option<bool> {
        let Outcome::Counted { total: value, window, previous } = handled.outcome else { return None };
        let ((partition, offset), aggregate, changelog_record) =
            (position, settings.operator.aggregate()?, handled.output?);
        let included = previous.and_then(|id| self.counted_to.get(&id)).copied();
        self.counted_to.insert_mut(changelog_record, included.map_or(offset, |last| last.max(offset)));
        let key = (key, window, partition.index);
        let latest = self.latest.get(&key).copied().filter(|it| it.last.0 == partition);
        if let Some(latest) = latest.filter(|it| included < Some(it.last.1) && it.last < position) {
            let reason = Cause::CountFellBack { consumer: handled.consumer }.at(handled.at);
            self.undercount.get_or_insert(Undercount {
                reason,
                latest,
                changelog: aggregate.changelog,
                restored: previous,
            });
        }
        if latest.is_none_or(|it| it.last <= position) {
            let total = Total {
                value,
                last: position,
                first_source: latest.map_or(source, |it| it.first_source),
                changelog: PartitionId { topic: aggregate.changelog, ..partition },
                changelog_record,
                output: settings.output.filter(|_| aggregate.windows.is_none_or(|it| it.emit == Emit::Updates)),
                at: handled.at,
            };
            self.latest.insert_mut(key, total);
        }
        Some(included >= Some(offset))
    }

    /// The log is about to forget this entry.
    pub(super) fn settle(&mut self, log: &Log, id: &EntryId) {
        if let Some(Cleanup::Deleted(reason)) = log.cleanup(id).filter(|_| self.counted_to.contains_key(&id.1)) {
            self.deletions.insert_mut(id.1, **reason);
        }
    }
}

impl Consumers {
    /// Compares a total that a group has just begun with those that other groups sent to the same topic.
    pub(super) fn check_restart(&mut self, group: GroupId, key: TotalKey) -> Option<()> {
        let own = self.tallies.get(&group).filter(|it| it.totals.restart.is_none())?;
        let new = own.totals.latest.get(&key)?;
        let mut others = self.tallies.iter().filter_map(|(id, it)| Some((*id, it.totals.latest.get(&key)?)));
        let (previous, old) = others.find(|(_, old)| {
            old.output == new.output && old.value > new.value && !own.outcomes.contains_key(&old.first_source)
        })?;
        let (output, changelog) = (new.output?, new.changelog.topic);
        let cause = StreamCause::TotalRestarted { output, changelog, previous, from: old.value, to: new.value };
        self.tallies.get_mut(&group)?.totals.restart = Some((cause.at(new.at), old.first_source));
        Some(())
    }
}

impl Summarizer {
    pub(super) fn report_totals(&self, group: GroupId, tally: &Tally, findings: &mut Findings) {
        if let Some(undercount @ Undercount { reason, latest, .. }) = tally.totals.undercount {
            let origin = self.why_unrestored(&tally.totals, undercount).map(Into::into);
            findings.about_group(FindingKind::Warning, group, reason, [latest.last.0]).trace(reason, origin);
        }
        if let Some((reason, (partition, offset))) =
            tally.totals.restart.filter(|(_, missed)| !tally.outcomes.contains_key(missed))
        {
            let reset = self.consumers.groups.get(&group).and_then(|it| it.progress.get(&partition)?.initial_reset);
            // No other policy would have helped if the record is gone.
            let origin = reset.filter(|(start, _)| (self.cluster.log(partition).start()..*start).contains(&offset));
            findings
                .about_group(FindingKind::Warning, group, reason, [partition])
                .trace(reason, origin.map(|(_, it)| it.into()));
        }
    }

    /// What became of the changelog record with the latest total.
    fn why_unrestored(&self, totals: &Totals, undercount: Undercount) -> Option<Reason> {
        let Total { changelog, changelog_record, at, .. } = undercount.latest;
        if undercount.changelog != changelog.topic {
            return Some(StreamCause::ChangelogReplaced { old: changelog.topic, new: undercount.changelog }.at(at));
        }
        if self.producers.is_discarded(changelog_record) {
            return Some(StreamCause::ChangelogWriteMissing { changelog }.at(at));
        }
        let log = self.cluster.log(changelog);
        let find = |record| log.entries.keys().find(|(_, id)| *id == record);
        let deletion = match find(changelog_record).and_then(|id| log.cleanup(id)) {
            Some(Cleanup::Deleted(reason)) => Some(**reason),
            _ => totals.deletions.get(&changelog_record).copied(),
        };
        if let Some(Reason { cause, at }) = deletion.filter(|it| it.at < undercount.reason.at) {
            let compacts = self.cluster.topic(changelog.topic).log.cleanup.compacts();
            return Some(match cause {
                Cause::RetentionTime { .. } | Cause::RetentionSize { .. } | Cause::OldTimestamps { .. } => {
                    StreamCause::ChangelogExpired { changelog, compacts }.at(at)
                }
                _ => StreamCause::ChangelogDeleted { changelog }.at(at),
            });
        }
        let restored = find(undercount.restored?)?;
        let cause = StreamCause::ChangelogOverwritten { changelog, producer: restored.1.producer };
        (find(changelog_record)? < restored).then(|| cause.at(log.entries[restored].written))
    }
}
