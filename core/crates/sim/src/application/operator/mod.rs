//! What a handler computes: a record and a store go in, and outputs and store changes come out.
//!
//! Nothing here touches a world. `./lab interop operators` compares the results with those of Kafka Streams.
//!
//! In a world, the result becomes one event. So a store only changes through events, and is restored by real fetches
//! (`world/application/restore.rs`).

mod aggregate;
mod predicate;
mod store;

pub use aggregate::{Aggregate, Emit, Function, Windows};
pub use predicate::Predicate;
pub use store::{Entry, Store, StoreChange, StoreKey};

use std::sync::Arc;

use super::{Rekey, Row, Task};
use crate::ids::{PartitionId, RecordId, Tick, TopicName};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum Operator {
    /// Passes each record on.
    #[default]
    Forward,
    /// Kafka Streams: `KStream.filter`.
    Filter(Predicate),
    /// The first branch that matches takes the record, or else the output topic (`KStream.split`).
    Branch(Vec<(Predicate, TopicName)>),
    /// An inner join with this topic, where both sides are tables (`KTable.join`).
    Join(TopicName),
    /// An inner join with the table in this topic, whose changes send nothing (`KStream.join`).
    Lookup(TopicName),
    Aggregate(Aggregate),
}

/// Where an operator runs.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Context<'a> {
    /// The consumer's own topic.
    pub source: TopicName,
    pub output: Option<TopicName>,
    pub rekey: Option<Rekey>,
    pub keeps_timestamp: bool,
    /// The id that the first output will have.
    pub next_record: Option<RecordId>,
    /// That of the record's partition.
    pub store: Option<&'a Store>,
    /// That of its [`Operator::copartition`].
    pub other_store: Option<&'a Store>,
}

/// A record to send.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Output {
    pub topic: TopicName,
    /// `None` leaves the choice to the partitioner.
    pub partition: Option<u16>,
    pub row: Row,
    /// `None` for the time of the send.
    pub timestamp: Option<Tick>,
}

/// What became of a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Forwarded,
    Filtered,
    /// The operator needs a key or a value that the record lacks.
    Ignored,
    /// It set a row of a lookup's table, or deleted one.
    Stored {
        is_tombstone: bool,
    },
    /// A join has stored it, and found no partner.
    Unmatched,
    /// `left` is whichever of the two is from the consumer's own topic.
    Joined {
        left: RecordId,
    },
    /// A lookup found no row, or another consumer has the table's partition.
    NoRow {
        has_table: bool,
    },
    /// It goes to the repartition topic under its new key.
    Repartitioned,
    /// `previous` is the changelog record with the total that it was added to.
    Counted {
        total: i64,
        window: Option<Tick>,
        previous: Option<RecordId>,
    },
    /// Its window had closed.
    Late {
        timestamp: Tick,
        closed_at: Tick,
        stream_time: Tick,
    },
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Effects {
    pub outcome: Outcome,
    pub outputs: Vec<Output>,
    pub changes: Vec<StoreChange>,
}

impl From<Outcome> for Effects {
    fn from(outcome: Outcome) -> Self {
        Effects { outcome, outputs: Vec::new(), changes: Vec::new() }
    }
}

/// The record would take a store past [`Store::ENTRIES_MAX`].
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct StoreFull;

impl Operator {
    pub(crate) fn apply(&self, task: &Task, context: Context<'_>) -> Result<Effects, StoreFull> {
        let forward = |topic, timestamp| context.send(Outcome::Forwarded, topic, task.row.clone(), timestamp);
        Ok(match self {
            Operator::Forward => forward(context.output, context.keeps_timestamp.then_some(task.timestamp)),
            Operator::Filter(predicate) if predicate.matches(task, 0) => forward(context.output, Some(task.timestamp)),
            Operator::Filter(_) => Outcome::Filtered.into(),
            Operator::Branch(branches) => {
                forward(predicate::first_match(branches, task).or(context.output), Some(task.timestamp))
            }
            Operator::Join(_) => join(task, context),
            Operator::Lookup(table) if task.partition.topic == *table => update_table(task, context)?,
            Operator::Lookup(_) => look_up(task, context),
            Operator::Aggregate(aggregate) => aggregate.apply(task, context)?,
        })
    }

    /// The topic that it reads beside the consumer's own.
    #[must_use]
    pub fn second_input(&self) -> Option<TopicName> {
        match self {
            Operator::Join(topic) | Operator::Lookup(topic) => Some(*topic),
            Operator::Aggregate(aggregate) => aggregate.repartition,
            Operator::Forward | Operator::Filter(_) | Operator::Branch(_) => None,
        }
    }

    /// For a join or a lookup: the other topic's partition with the same number.
    #[must_use]
    pub fn copartition(&self, partition: PartitionId, source: TopicName) -> Option<PartitionId> {
        let (Operator::Join(other) | Operator::Lookup(other)) = *self else { return None };
        Some(PartitionId { topic: if partition.topic == other { source } else { other }, ..partition })
    }

    /// The partition from which this one's store is fetched. A join reads its tables without requests.
    #[must_use]
    pub fn changelog_of(&self, partition: PartitionId) -> Option<PartitionId> {
        match self {
            Operator::Lookup(table) => (partition.topic == *table).then_some(partition),
            Operator::Aggregate(Aggregate { changelog, repartition, .. }) => repartition
                .is_none_or(|topic| topic == partition.topic)
                .then_some(PartitionId { topic: *changelog, ..partition }),
            _ => None,
        }
    }

    /// Whether it has partitions with a [`Operator::changelog_of`].
    #[must_use]
    pub fn has_changelog(&self) -> bool {
        matches!(self, Operator::Lookup(_) | Operator::Aggregate(_))
    }

    #[must_use]
    pub fn aggregate(&self) -> Option<&Aggregate> {
        if let Operator::Aggregate(aggregate) = self { Some(aggregate) } else { None }
    }

    /// What a record of a table's topic or of a changelog does to its store.
    pub(crate) fn replay(&self, entry: Arc<Entry>, store: &Store) -> Option<StoreChange> {
        let key = match self.aggregate() {
            Some(aggregate) => aggregate.open_key(entry.row.key.as_deref()?, store)?,
            None => StoreKey::plain(entry.row.key.as_deref()?),
        };
        Some(if entry.row.value.is_some() { StoreChange::Put(key, entry) } else { StoreChange::Delete(key) })
    }
}

impl Context<'_> {
    fn send(self, outcome: Outcome, topic: Option<TopicName>, row: Row, timestamp: Option<Tick>) -> Effects {
        let key = self.rekey.map_or(row.key.clone(), |rekey| rekey.key(&row));
        let output = topic.map(|topic| Output { topic, partition: None, row: Row { key, ..row }, timestamp });
        Effects { outputs: Vec::from_iter(output), ..outcome.into() }
    }
}

/// A tombstone deletes its key. A record without a key changes nothing.
fn table_change(task: &Task) -> Option<StoreChange> {
    let entry = Entry { record: task.record, row: task.row.clone(), timestamp: task.timestamp };
    Operator::Forward.replay(Arc::new(entry), &Store::default())
}

fn joined([left, right]: [&Row; 2]) -> Row {
    let value = [left, right].map(|row| row.value.as_deref().unwrap_or_default()).join(",");
    Row { value: Some(value), ..left.clone() }
}

fn join(task: &Task, context: Context<'_>) -> Effects {
    let effects = match context.other_store.and_then(|store| store.partner_of(&task.row)) {
        None => Outcome::Unmatched.into(),
        Some(partner) => {
            let (left, rows) = match task.partition.topic == context.source {
                true => (task.record, [&task.row, &partner.row]),
                false => (partner.record, [&partner.row, &task.row]),
            };
            let timestamp = context.keeps_timestamp.then_some(task.timestamp.max(partner.timestamp));
            context.send(Outcome::Joined { left }, context.output, joined(rows), timestamp)
        }
    };
    Effects { changes: Vec::from_iter(table_change(task)), ..effects }
}

fn update_table(task: &Task, context: Context<'_>) -> Result<Effects, StoreFull> {
    let Some(change) = table_change(task) else { return Ok(Outcome::Ignored.into()) };
    let changes = vec![change];
    context.store.map_or(Ok(()), |store| store.check_room(&changes))?;
    Ok(Effects { changes, ..Outcome::Stored { is_tombstone: task.row.value.is_none() }.into() })
}

fn look_up(task: &Task, context: Context<'_>) -> Effects {
    match context.other_store.and_then(|store| store.partner_of(&task.row)) {
        _ if task.row.key.is_none() || task.row.value.is_none() => Outcome::Ignored.into(),
        None => Outcome::NoRow { has_table: context.other_store.is_some() }.into(),
        Some(entry) => {
            let (outcome, row) = (Outcome::Joined { left: task.record }, joined([&task.row, &entry.row]));
            context.send(outcome, context.output, row, Some(task.timestamp))
        }
    }
}
