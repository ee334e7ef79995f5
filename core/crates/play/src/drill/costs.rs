//! The harm done since the call, in numbers.

use super::checks::{Evidence, SAFE_MIN_ISR};
use super::reading::records_in;
use crate::ids::{GroupIndex, PartitionId, TopicName};
use crate::narration::count;
use crate::summary::{Cause, FindingKind};
use crate::world::{MetadataRecord, Written};

/// A producer can be down for this long without it counting as an outage.
const RESTART_MS_MAX: i64 = 5_000;

/// Each sentence's subject, its verb for what happened and for what would, and what follows the number of records.
const HARMS: [(FindingKind, &str, [&str; 2], &str); 6] = [
    (FindingKind::Lost, "The cluster", ["lost", "lose"], " that it had acknowledged"),
    (FindingKind::LostSilently, "Producers", ["lost", "lose"], " without any error"),
    (FindingKind::Failed, "Producers", ["gave up on", "give up on"], ""),
    (FindingKind::FailedButStored, "Producers", ["reported an error for", "report an error for"], " that got stored"),
    (FindingKind::Duplicated, "The brokers", ["stored", "store"], " twice"),
    (FindingKind::Reprocessed, "Consumers", ["repeated", "repeat"], ""),
];

/// Tells what has happened from what only happened on the copy.
fn sentence(subject: &str, [past, present]: [&str; 2], [so_far, total]: [usize; 2], rest: &str) -> String {
    match (so_far.min(total), total.saturating_sub(so_far)) {
        (0, _) => format!("{subject} would {present} {}{rest}.", count(total, "record")),
        (_, 0) => format!("{subject} {past} {}{rest}.", count(total, "record")),
        (_, more) => format!("{subject} {past} {}{rest}, and {more} more would follow.", count(so_far, "record")),
    }
}

impl<'a> Evidence<'a> {
    /// Without what only happened on the copy.
    pub(super) fn so_far(self) -> Self {
        Evidence { now: self.checked, ..self }
    }

    pub(super) fn costs(self) -> Vec<String> {
        let mut costs: Vec<_> = self.call.groups().filter_map(|group| self.skipped(group, 0)).collect();
        for partitions in self.call.world.partitions_of_users().chunk_by(|a, b| a.topic == b.topic) {
            let (topic, deleted) = (partitions[0].topic, partitions.iter().map(|id| self.deleted(*id)).sum::<i64>());
            let name = self.now.name(topic);
            if deleted > 0 {
                let so_far = partitions.iter().map(|id| self.so_far().deleted(*id)).sum::<i64>();
                let records = [so_far, deleted].map(|it| usize::try_from(it).unwrap_or(0));
                costs.push(sentence("You", ["deleted", "delete"], records, &format!(" from {name}")));
            }
            if self.changes(topic).any(|it| matches!(it, MetadataRecord::Config(to) if to.min_in_sync < SAFE_MIN_ISR)) {
                costs.push(format!(
                    "With `min.insync.replicas=1`, {name} could have acknowledged a record on one broker."
                ));
            }
        }
        costs.extend(HARMS.iter().filter_map(|(kind, ..)| self.harm(*kind)).chain(self.turned_away()));
        let is_rekeyed = self.call.senders().any(|(producer, old)| {
            self.now.senders().any(|(it, new)| it.id == producer.id && new.records != old.records)
        });
        if is_rekeyed || self.now.summary.findings.iter().any(|it| it.cause == Cause::KeyMoved) {
            costs.push("Records that used to share a partition no longer do, so they can be read out of order.".into());
        }
        costs
    }

    pub(super) fn harm(self, kind: FindingKind) -> Option<String> {
        let records =
            [self.checked, self.now].map(|it| it.summary.records(kind).saturating_sub(self.call.summary.records(kind)));
        let (_, subject, verbs, rest) = HARMS.iter().find(|it| it.0 == kind && records[1] > 0)?;
        Some(sentence(subject, *verbs, records, rest))
    }

    pub(super) fn skipped(self, group: GroupIndex, allowed: usize) -> Option<String> {
        let records = [self.checked, self.now].map(|it| it.skipped(group).saturating_sub(self.call.skipped(group)));
        (records[1] > allowed).then(|| sentence(&self.now.name(group), ["skipped", "skip"], records, ""))
    }

    /// The traffic that arrived while its producer was down or blocked.
    pub(super) fn turned_away(self) -> Option<String> {
        self.call.senders().find_map(|(producer, traffic)| {
            let missed = [self.checked, self.now].map(|it| {
                let taken = it.writes(producer.id).total() - self.call.writes(producer.id).total();
                records_in(traffic, it.at.0 - self.call.at.0).saturating_sub(taken)
            });
            (missed[1] > records_in(traffic, RESTART_MS_MAX).max(1))
                .then(|| sentence(&self.now.name(producer.id), ["missed", "miss"], missed, " while unavailable"))
        })
    }

    /// Of a deleted topic, only the records that it had at the call are counted.
    pub(super) fn deleted(self, partition: PartitionId) -> i64 {
        let Some(before) = self.call.log(partition) else { return 0 };
        let now = self.now.log(partition).filter(|_| !self.was_deleted(partition.topic));
        now.map_or(before.log_end(), |log| log.log_start).0 - before.log_start.0
    }

    pub(super) fn was_deleted(self, topic: TopicName) -> bool {
        self.changes(topic).any(|record| matches!(record, MetadataRecord::RemoveTopic { .. }))
    }

    /// What the metadata log has said about a topic since the call.
    fn changes(self, topic: TopicName) -> impl Iterator<Item = &'a MetadataRecord> {
        let controllers = self.call.world.controllers.values().zip(self.now.world.controllers.values());
        let written = controllers.flat_map(|(old, new)| new.log.range(old.log_end()..));
        written
            .filter_map(move |(_, Written { partition, record, .. })| (partition.topic == topic).then_some(&**record))
    }
}
