//! What filters, lookups and counts made of their records. None of their outcomes is a loss, but some need explaining.

use std::sync::Arc;

use kafka_lab_sim::application::{HandlerSettings, Operator, Outcome};
use litemap::LiteMap;
use rpds::{RedBlackTreeMapSync as Map, RedBlackTreeSetSync};

use super::account::{Account, OperatorCounts};
use super::consumers::Consumers;
use super::finding::{Findings, Reason, Stamp};
use super::log::{Entry, Log, ids};
use super::totals::Totals;
use super::{Cause, FindingKind, StreamCause, Summarizer};
use crate::ids::{ConsumerIndex, GroupId, Offset, PartitionId, RecordId, TopicName};
use crate::world::{Consumer, World};

pub(super) type Position = (PartitionId, Offset);

/// A record that an operator has taken.
#[derive(Clone, Copy, Debug)]
pub(super) struct Handled {
    pub consumer: ConsumerIndex,
    pub outcome: Outcome,
    pub output: Option<RecordId>,
    pub at: Stamp,
}

/// That record, as it was in its log.
#[derive(Clone, Debug)]
pub(super) struct Input {
    pub record: RecordId,
    pub entry: Arc<Entry>,
}

/// One group's operator. Keys are fingerprints.
#[derive(Clone, Debug, Default)]
pub(super) struct Tally {
    /// A record that is handled again replaces its earlier outcome.
    pub outcomes: Map<Position, (Handled, Option<Input>)>,
    pub last_input: LiteMap<PartitionId, Stamp>,
    pub totals: Totals,
    /// Where each record in a repartition topic came from, and which of an input's copies was counted first.
    sources: Map<RecordId, Position>,
    first_copies: Map<Position, Position>,
    further_copies: RedBlackTreeSetSync<Position>,
    /// The records that were added to a total that already had them.
    repeats: RedBlackTreeSetSync<Position>,
    overcounts: usize,
    /// Where each key was first counted.
    homes: Map<u64, PartitionId>,
    split_keys: RedBlackTreeSetSync<u64>,
    first_split: Option<([PartitionId; 2], Stamp)>,
}

impl Consumers {
    /// Returns whether the record was added to a total that already had it.
    pub(super) fn tally(&mut self, position @ (_, offset): Position, handled: Handled, log: &Log) -> bool {
        let application = &self.applications[&handled.consumer];
        let settings = application.handler.as_ref().map(|(settings, _)| settings);
        let Some(settings) = settings.filter(|it| !matches!(it.operator, Operator::Forward | Operator::Join(_))) else {
            return false;
        };
        let found = log.entries.range(ids(offset..offset.plus(1))).next();
        let input = found.map(|(&(_, record), entry)| Input { record, entry: Arc::clone(entry) });
        let group = application.group();
        let is_repeat = self.tallies.entry(group).or_default().push(position, handled, input, settings);
        if let (Outcome::Counted { window, previous: None, .. }, Some(key)) =
            (handled.outcome, found.and_then(|(_, entry)| entry.key))
        {
            self.check_restart(group, (key, window, position.0.index));
        }
        is_repeat
    }
}

impl Tally {
    fn push(&mut self, position: Position, handled: Handled, input: Option<Input>, settings: &HandlerSettings) -> bool {
        let keyed = input.as_ref().and_then(|input| Some((input.record, input.entry.key?)));
        self.outcomes.insert_mut(position, (handled, input));
        self.last_input.insert(position.0, handled.at);
        match (handled.outcome, handled.output, keyed) {
            (Outcome::Repartitioned, Some(output), _) => self.sources.insert_mut(output, position),
            (Outcome::Counted { .. }, Some(_), Some((record, key))) => {
                let source = self.source_of(record, position);
                let is_repeat = self.totals.add(key, [position, source], handled, settings) == Some(true);
                self.check_home(key, position.0, handled.at);
                let is_copy = self.is_further_copy(record, position);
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

    /// Where a record was before any repartition topic.
    pub(super) fn source_of(&self, record: RecordId, position: Position) -> Position {
        self.sources.get(&record).copied().unwrap_or(position)
    }

    pub(super) fn inputs(&self) -> impl Iterator<Item = (Position, Handled, &Input)> {
        self.outcomes.iter().filter_map(|(position, (handled, input))| Some((*position, *handled, input.as_ref()?)))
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
}

impl Summarizer {
    /// What a group's operator last made of a record.
    pub fn outcome(&self, group: GroupId, position: Position) -> Option<Outcome> {
        self.consumers.tallies.get(&group)?.outcomes.get(&position).map(|(handled, _)| handled.outcome)
    }

    pub fn is_counted_twice(&self, group: GroupId, position: Position) -> bool {
        self.consumers.tallies.get(&group).is_some_and(|tally| tally.repeats.contains(&position))
    }

    /// By all groups.
    pub fn late_records(&self) -> usize {
        self.consumers.tallies.values().map(|tally| tally.counts().late).sum()
    }

    pub(super) fn report_operators(&self, world: &World, account: &mut Account, findings: &mut Findings) {
        for (&group, tally) in &self.consumers.tallies {
            account.operators.push((group, tally.counts()));
            if let Some(([first, second], at)) = tally.first_split {
                let reason = Cause::CountedInTwoPlaces { keys: tally.split_keys.size(), first, second }.at(at);
                findings.about_group(FindingKind::Warning, group, reason, [first, second]);
            }
            self.report_totals(group, tally, findings);
            self.report_aborted_inputs(group, tally, findings);
            let Some(settings) = self.handler_of(group) else { continue };
            if let Operator::Lookup(table) = settings.operator {
                self.report_missed_rows(group, tally, table, findings);
            }
            tally.report_windows(world, group, settings, findings);
        }
        for &group in self.consumers.groups.keys() {
            self.report_null_keys(group, findings);
        }
    }

    fn report_aborted_inputs(&self, group: GroupId, tally: &Tally, findings: &mut Findings) -> Option<()> {
        let is_aborted = |position @ (partition, offset): Position| {
            let input = tally.outcomes.get(&position).and_then(|(_, input)| input.as_ref());
            input.is_some_and(|input| self.cluster.log(partition).is_aborted(&(offset, input.record)))
        };
        let counted = tally.inputs().filter(|(_, handled, _)| matches!(handled.outcome, Outcome::Counted { .. }));
        let aborted: Vec<_> = counted
            .filter(|(at, _, input)| is_aborted(*at) || is_aborted(tally.source_of(input.record, *at)))
            .collect();
        let first = aborted.iter().map(|(_, handled, _)| handled.at).min()?;
        let reason = StreamCause::CountedAborted { records: aborted.len() }.at(first);
        findings.about_group(FindingKind::Warning, group, reason, aborted.iter().map(|(position, ..)| position.0));
        Some(())
    }

    fn handler_of(&self, group: GroupId) -> Option<&HandlerSettings> {
        let mut members = self.consumers.applications.values().filter(|member| member.group() == group);
        members.find_map(|member| Some(&*member.handler.as_ref()?.0))
    }

    /// Kafka Streams drops such a record with a warning (`KTableSource`, `KStreamAggregate`).
    fn report_null_keys(&self, group: GroupId, findings: &mut Findings) -> Option<()> {
        let operator = &self.handler_of(group)?.operator;
        let mut topics = LiteMap::<(TopicName, bool), Vec<(Stamp, PartitionId)>>::new();
        for (&partition, progress) in &self.consumers.groups.get(&group)?.progress {
            let is_table = match operator {
                Operator::Join(_) => true,
                Operator::Lookup(table) => *table == partition.topic,
                Operator::Aggregate(aggregate) if aggregate.repartition.is_none() => false,
                _ => return None,
            };
            // A table is also restored from the records before its first position.
            let passed = self.cluster.log(partition).entries.range(ids(Offset::ZERO..progress.frontier));
            for (id, entry) in passed.filter(|(_, entry)| entry.key.is_none()) {
                if is_table || progress.deliveries.get(id).is_some_and(|it| it.done_at.is_some()) {
                    topics.entry((partition.topic, is_table)).or_default().push((entry.written, partition));
                }
            }
        }
        for (&(topic, is_table), records) in &topics {
            let reason = StreamCause::NullKeys { topic, records: records.len(), is_table }.at(records.iter().min()?.0);
            findings.about_group(FindingKind::Warning, group, reason, records.iter().map(|(_, id)| *id));
        }
        Some(())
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

pub(super) type Tallies = LiteMap<GroupId, Tally>;
