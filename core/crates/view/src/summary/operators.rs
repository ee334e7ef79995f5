//! What filters, lookups and counts made of their records. None of their outcomes is a loss, but some need explaining.

use kafka_lab_sim::application::{Emit, Operator, Outcome};
use litemap::LiteMap;
use rpds::{RedBlackTreeMapSync as Map, RedBlackTreeSetSync};

use super::account::{Account, OperatorCounts};
use super::finding::{Findings, Reason, Stamp};
use super::log::{EntryKind, Log, ids};
use super::obstacles::is_overdue;
use super::stuck::live_members;
use super::{Cause, Client, Summarizer};
use crate::ids::{ConsumerIndex, GroupId, Offset, PartitionId, RecordId, Tick, TopicName};
use crate::world::{Consumer, World};

type Position = (PartitionId, Offset);

/// A record that an operator has taken.
#[derive(Clone, Copy, Debug)]
pub(super) struct Handled {
    pub consumer: ConsumerIndex,
    pub outcome: Outcome,
    pub output: Option<RecordId>,
    pub at: Stamp,
}

/// One group's operator. Keys are fingerprints.
#[derive(Clone, Debug, Default)]
pub(super) struct Tally {
    /// A record that is handled again replaces its earlier outcome.
    outcomes: Map<Position, (Handled, Option<u64>)>,
    last_input: LiteMap<PartitionId, Stamp>,
    /// For each changelog record: the last offset that its total includes.
    counted_to: Map<RecordId, Offset>,
    /// The same for each key and window, in whichever total.
    last_counted: Map<(u64, Option<Tick>, PartitionId), Offset>,
    /// Where each record in a repartition topic came from, and which of an input's copies was counted first.
    sources: Map<RecordId, Position>,
    first_copies: Map<Position, Position>,
    further_copies: RedBlackTreeSetSync<Position>,
    /// The records that were added to a total that already had them.
    repeats: RedBlackTreeSetSync<Position>,
    overcounts: usize,
    undercount: Option<(PartitionId, Reason)>,
    /// Where each key was first counted.
    homes: Map<u64, PartitionId>,
    split_keys: RedBlackTreeSetSync<u64>,
    first_split: Option<([PartitionId; 2], Stamp)>,
    /// When a lookup's table last got a row for each key.
    rows: Map<(u64, u16), Stamp>,
}

impl Tally {
    /// Returns whether the record was added to a total that already had it.
    pub(super) fn push(&mut self, position @ (partition, offset): Position, handled: Handled, log: &Log) -> bool {
        let found = log.entries.range(ids(offset..offset.plus(1))).next();
        let (record, key) = (found.map(|((_, record), _)| *record), found.and_then(|(_, entry)| entry.key));
        self.outcomes.insert_mut(position, (handled, key));
        self.last_input.insert(partition, handled.at);
        match (handled.outcome, handled.output, key) {
            (Outcome::Repartitioned, Some(output), _) => self.sources.insert_mut(output, position),
            (Outcome::Stored { is_tombstone: false }, _, Some(key)) => {
                self.rows.insert_mut((key, partition.index), handled.at);
            }
            (Outcome::Counted { window, previous, .. }, Some(output), Some(key)) => {
                let included = previous.and_then(|id| self.counted_to.get(&id)).copied();
                self.counted_to.insert_mut(output, included.map_or(offset, |last| last.max(offset)));
                self.check_total((key, window, partition), offset, included, handled);
                self.check_home(key, partition, handled.at);
                let is_repeat = included >= Some(offset);
                let is_copy = record.is_some_and(|record| self.is_further_copy(record, position));
                self.overcounts += usize::from(is_repeat || is_copy);
                if is_repeat {
                    self.repeats.insert_mut(position);
                }
                return is_repeat;
            }
            _ => {}
        }
        false
    }

    fn check_total(
        &mut self,
        total: (u64, Option<Tick>, PartitionId),
        at: Offset,
        included: Option<Offset>,
        by: Handled,
    ) {
        let last = self.last_counted.get(&total).copied();
        if last < Some(at) {
            if included < last {
                self.undercount.get_or_insert((total.2, Cause::CountFellBack { consumer: by.consumer }.at(by.at)));
            }
            self.last_counted.insert_mut(total, at);
        }
    }

    fn check_home(&mut self, key: u64, partition: PartitionId, at: Stamp) {
        match self.homes.get(&key) {
            None => self.homes.insert_mut(key, partition),
            Some(&home) if home != partition => {
                self.split_keys.insert_mut(key);
                self.first_split.get_or_insert(([home, partition], at));
            }
            Some(_) => {}
        }
    }

    fn is_further_copy(&mut self, record: RecordId, position: Position) -> bool {
        let Some(&source) = self.sources.get(&record) else { return false };
        let first = self.first_copies.get(&source).copied().unwrap_or(position);
        self.first_copies.insert_mut(source, first);
        if first != position {
            self.further_copies.insert_mut(position);
        }
        first != position
    }

    fn counts(&self) -> OperatorCounts {
        let mut counts = OperatorCounts { overcounts: self.overcounts, ..OperatorCounts::default() };
        for (_, (handled, _)) in self.outcomes.iter().filter(|(position, _)| !self.further_copies.contains(position)) {
            *match handled.outcome {
                Outcome::Forwarded | Outcome::Joined { .. } => &mut counts.passed,
                Outcome::Filtered => &mut counts.filtered,
                Outcome::Counted { .. } => &mut counts.counted,
                Outcome::Late { .. } => &mut counts.late,
                Outcome::NoRow { .. } => &mut counts.without_row,
                Outcome::Ignored => &mut counts.ignored,
                Outcome::Stored { .. } => &mut counts.table_updates,
                Outcome::Repartitioned | Outcome::Unmatched => continue,
            } += 1;
        }
        counts
    }

    fn late_records(&self, grace_ms: u32) -> Option<(Reason, Vec<PartitionId>)> {
        let late = self.outcomes.iter().filter_map(|((partition, _), (handled, _))| match handled.outcome {
            Outcome::Late { closed_at, stream_time, .. } => Some((*partition, handled.at, stream_time.0 - closed_at.0)),
            _ => None,
        });
        let late = Vec::from_iter(late);
        let needed_ms = i64::from(grace_ms) + late.iter().map(|(.., missed_ms)| *missed_ms).max()? + 1;
        let cause = Cause::DroppedAsLate { records: late.len(), grace_ms, needed_ms };
        Some((cause.at(late.iter().map(|(_, at, _)| *at).min()?), late.iter().map(|(id, ..)| *id).collect()))
    }
}

impl Summarizer {
    /// What a group's operator last made of a record.
    pub(crate) fn outcome(&self, group: GroupId, position: Position) -> Option<Outcome> {
        self.consumers.tallies.get(&group)?.outcomes.get(&position).map(|(handled, _)| handled.outcome)
    }

    pub(crate) fn is_counted_twice(&self, group: GroupId, position: Position) -> bool {
        self.consumers.tallies.get(&group).is_some_and(|tally| tally.repeats.contains(&position))
    }

    /// By all groups.
    pub(crate) fn late_records(&self) -> usize {
        self.consumers.tallies.values().map(|tally| tally.counts().late).sum()
    }

    pub(super) fn report_operators(&self, world: &World, account: &mut Account, findings: &mut Findings) {
        for (&group, tally) in &self.consumers.tallies {
            account.operators.push((group, tally.counts()));
            let mut warn = |reason, partitions: &[PartitionId]| {
                partitions.iter().for_each(|id| findings.warn(Some(Client::Group(group)), reason, Some(*id)));
            };
            if let Some(([first, second], at)) = tally.first_split {
                warn(
                    Cause::CountedInTwoPlaces { keys: tally.split_keys.size(), first, second }.at(at),
                    &[first, second],
                );
            }
            tally.undercount.into_iter().for_each(|(partition, reason)| warn(reason, &[partition]));
            let mut members = self.consumers.applications.values().filter(|member| member.group() == group);
            let operator = members.find_map(|member| Some(&member.handler.as_ref()?.0.operator));
            if let Some(Operator::Lookup(table)) = operator {
                self.missed_rows(tally, *table).into_iter().for_each(|(reason, partition)| warn(reason, &[partition]));
            }
            if let Some(windows) = operator.and_then(|operator| operator.aggregate()?.windows) {
                tally.late_records(windows.grace_ms).into_iter().for_each(|(reason, ids)| warn(reason, &ids));
            }
            for member in live_members(world, group) {
                open_windows(world, member, tally).for_each(|(reason, partition)| warn(reason, &[partition]));
            }
        }
    }

    /// The lookups that found nothing, although the table's topic has their key.
    fn missed_rows(&self, tally: &Tally, table: TopicName) -> Vec<(Reason, PartitionId)> {
        let logs = self.cluster.partitions.iter().filter(|(id, _)| id.topic == table);
        let rows = logs.flat_map(|(id, partition)| {
            let values = partition.log.entries.values().filter(|entry| entry.kind == EntryKind::Value);
            values.filter_map(|entry| Some((entry.key?, *id)))
        });
        let homes = std::collections::BTreeMap::from_iter(rows);
        let mut missed: Vec<(Reason, PartitionId)> = Vec::new();
        for (&(stream, offset), &(Handled { outcome, at, consumer, .. }, key)) in &tally.outcomes {
            let (Outcome::NoRow { has_table }, Some(key)) = (outcome, key) else { continue };
            let Some(&table) = homes.get(&key) else { continue };
            let cause = match tally.rows.get(&(key, stream.index)) {
                Some(stored) if has_table && *stored > at => Cause::LookupBeforeRow { stream, offset },
                _ if table.index != stream.index => Cause::RowInOtherPartition { stream, table },
                _ if !has_table => Cause::RowAtOtherMember { consumer, stream, table },
                _ => continue,
            };
            missed.push((cause.at(at), stream));
        }
        missed
    }

    /// What keeps a handler from a partition whose records it could otherwise read.
    pub(super) fn awaited_state(
        &self,
        world: &World,
        owner: &Consumer,
        id: PartitionId,
        since: Stamp,
    ) -> Option<Reason> {
        let partition = world.awaited_partition(owner.id, id)?;
        let view = world.partition(partition);
        let transaction = || self.open_transaction(view).filter(|_| owner.settings.reads_committed).map(|(_, it)| it);
        let obstacle = self.partition_blocker(view, owner.id.into(), false, since).or_else(transaction);
        Some(obstacle.unwrap_or(Cause::AwaitingState { consumer: owner.id, partition }.at(since)))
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

pub(super) type Tallies = LiteMap<GroupId, Tally>;
