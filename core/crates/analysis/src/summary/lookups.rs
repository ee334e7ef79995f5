//! Why a lookup found no row.

use std::collections::BTreeMap;

use kafka_lab_sim::application::Outcome;

use super::finding::{Findings, Stamp};
use super::log::EntryKind;
use super::operators::{Handled, Input, Position, Tally};
use super::{Cause, Client, FindingKind, StreamCause, Summarizer};
use crate::ids::{GroupId, PartitionId, TopicName};

/// What a table's topic and its handlers have had for each key's fingerprint.
struct TableHistory<'a> {
    topic: TopicName,
    /// A partition that has a value for it.
    homes: BTreeMap<u64, PartitionId>,
    /// The records that handlers applied, by key, partition number and time.
    updates: BTreeMap<(u64, u16), BTreeMap<Stamp, &'a Input>>,
}

impl Summarizer {
    pub(super) fn report_missed_rows(&self, group: GroupId, tally: &Tally, topic: TopicName, findings: &mut Findings) {
        let mut table = TableHistory { topic, homes: BTreeMap::new(), updates: BTreeMap::new() };
        for (id, partition) in self.cluster.partitions.iter().filter(|(id, _)| id.topic == topic) {
            let values = partition.log.entries.values().filter(|entry| entry.kind == EntryKind::Value);
            table.homes.extend(values.filter_map(|entry| Some((entry.key?, *id))));
        }
        for ((partition, _), handled, input) in tally.inputs() {
            if let (Outcome::Stored { .. }, Some(key)) = (handled.outcome, input.entry.key) {
                table.updates.entry((key, partition.index)).or_default().insert(handled.at, input);
            }
        }
        for (position, handled, input) in tally.inputs() {
            let log = self.cluster.log(PartitionId { topic, ..position.0 });
            let compacted = input.entry.key.and_then(|key| log.compacted_keys.get(&key)).copied();
            let Some(cause) = table.why_absent(position, (handled, input), compacted) else { continue };
            // An inner join is meant to drop these.
            let is_intended =
                matches!(cause, Cause::Stream(StreamCause::NoSuchRow { .. } | StreamCause::RowDeleted { .. }));
            let kind = if is_intended { FindingKind::Note } else { FindingKind::Warning };
            findings.count(kind, Some(Client::Group(group)), cause.at(handled.at), position.0);
        }
    }
}

impl TableHistory<'_> {
    /// `None` if the record found a row, or nothing shows why it didn't. `compacted` dates a value that is gone.
    fn why_absent(
        &self,
        (stream, offset): Position,
        (handled, input): (Handled, &Input),
        compacted: Option<Stamp>,
    ) -> Option<Cause> {
        let record = &input.entry;
        let (Outcome::NoRow { has_table }, Some(key)) = (handled.outcome, record.key) else { return None };
        let updates = self.updates.get(&(key, stream.index)).filter(|_| has_table);
        let last = updates.and_then(|it| it.range(..handled.at).next_back());
        let next = updates.and_then(|it| it.range(handled.at..).find(|(_, row)| row.entry.kind == EntryKind::Value));
        Some(match (next, self.homes.get(&key).copied()) {
            (Some((_, Input { record: id, entry: row })), _)
                if row.written < record.written && row.timestamp > record.timestamp =>
            {
                let (stored_ms, newer_ms) =
                    (record.written.tick.0 - row.written.tick.0, row.timestamp.0 - record.timestamp.0);
                let producers = [id.producer, input.record.producer];
                Cause::Stream(StreamCause::RowIsNewer { stream, offset, producers, stored_ms, newer_ms })
            }
            _ if last.is_some_and(|(_, row)| row.entry.kind == EntryKind::Tombstone) => {
                Cause::Stream(StreamCause::RowDeleted { table: self.topic })
            }
            (Some((_, row)), _) if compacted.is_some_and(|old| old < record.written && old < row.entry.written) => {
                Cause::Stream(StreamCause::RowCompactedAway { stream, offset, table: self.topic })
            }
            (Some(_), _) => Cause::LookupBeforeRow { stream, offset },
            (_, None) => Cause::Stream(StreamCause::NoSuchRow { table: self.topic }),
            (_, Some(table)) if table.index != stream.index => Cause::RowInOtherPartition { stream, table },
            (_, Some(table)) if !has_table => Cause::RowAtOtherMember { consumer: handled.consumer, stream, table },
            _ => return None,
        })
    }
}
