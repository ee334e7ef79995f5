//! Follows records from their source through handlers and relays, which give them a new id at each step.

use std::collections::{BTreeMap, BTreeSet};

use kafka_lab_sim::application::{DatabaseEvent, HandlerEvent, Outcome, RowWrite};

use super::partition_of;
use crate::event::{ConsumerEvent, Event, EventKind, LogEvent, ProducerEvent};
use crate::ids::{ConsumerIndex, Offset, PartitionId, RecordId};

/// Where a record has taken effect outside Kafka.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sink {
    /// Its source has saved it in its own database.
    SourceDatabase,
    /// A consumer without a handler has polled it.
    Reader(ConsumerIndex),
    /// A handler has written it to its database, or made its call.
    Handler(ConsumerIndex),
}

/// A fold over events. It keeps every record, so it suits short runs.
#[derive(Clone, Debug, Default)]
pub struct Lineage {
    numbers: BTreeMap<RecordId, u32>,
    sources: u32,
    appended: BTreeMap<(PartitionId, Offset), RecordId>,
    handlers: BTreeSet<ConsumerIndex>,
    /// In the order in which they happened.
    pub effects: Vec<(Sink, RecordId)>,
}

impl Lineage {
    pub fn push(&mut self, event: &Event) {
        let partition = partition_of(event);
        match &event.kind {
            EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) => self.enter(record.name),
            EventKind::Producer(_, ProducerEvent::SendBlocked(blocked)) => self.enter(blocked.record),
            EventKind::Producer(_, ProducerEvent::Database(_, DatabaseEvent::RowSaved { row, .. })) => {
                self.enter(row.origin);
                self.effects.push((Sink::SourceDatabase, row.origin));
            }
            EventKind::Producer(_, ProducerEvent::Database(_, DatabaseEvent::RowRelayed { origin, record, .. })) => {
                self.derive(*record, Some(*origin));
            }
            EventKind::Log(LogEvent::BatchAppended { batch, .. }) => {
                self.appended.extend(batch.offsets_and_names().map(|(offset, record)| ((partition, offset), record)));
            }
            EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. })
                if !self.handlers.contains(consumer) =>
            {
                self.effects.extend(records.iter().map(|(_, record)| (Sink::Reader(*consumer), *record)));
            }
            EventKind::Consumer(id, ConsumerEvent::Handler(event)) => match **event {
                HandlerEvent::Configured(_) => _ = self.handlers.insert(*id),
                HandlerEvent::Processed { outcome: Outcome::Joined { left }, output: Some((output, _)), .. } => {
                    self.derive(output, Some(left));
                }
                HandlerEvent::Processed { offset, output: Some((output, _)), .. }
                | HandlerEvent::Deferred { offset, output: (output, _), .. }
                | HandlerEvent::DeadLettered { offset, output: (output, _), .. } => {
                    self.derive(output, self.record_at(partition, offset));
                }
                HandlerEvent::ResultSent { record, ref result } => self.derive(record, Some(result.row.origin)),
                HandlerEvent::Processed { row: Some((_, RowWrite::Unchanged | RowWrite::Rejected)), .. } => {}
                HandlerEvent::Processed { offset, outcome: Outcome::Forwarded, .. } => {
                    self.effects.extend(self.record_at(partition, offset).map(|record| (Sink::Handler(*id), record)));
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn enter(&mut self, record: RecordId) {
        self.numbers.entry(record).or_insert_with(|| {
            self.sources += 1;
            self.sources
        });
    }

    fn derive(&mut self, output: RecordId, input: Option<RecordId>) {
        self.numbers.extend(input.and_then(|input| self.number(input)).map(|number| (output, number)));
    }

    /// Sources' records are numbered from 1 as they are sent. An output has the number of its input.
    #[must_use]
    pub fn number(&self, record: RecordId) -> Option<u32> {
        self.numbers.get(&record).copied()
    }

    #[must_use]
    pub fn record_at(&self, partition: PartitionId, offset: Offset) -> Option<RecordId> {
        self.appended.get(&(partition, offset)).copied()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    InOrder,
    Repeated,
    /// A later record came first.
    Overtaken,
}

/// The records that have reached one place, by [`Lineage::number`].
#[derive(Clone, Debug, Default)]
pub struct Arrivals(BTreeSet<u32>);

impl Arrivals {
    pub fn push(&mut self, number: u32) -> Arrival {
        match self.0.insert(number) {
            false => Arrival::Repeated,
            true if self.0.last() > Some(&number) => Arrival::Overtaken,
            true => Arrival::InOrder,
        }
    }

    #[must_use]
    pub fn is_missing(&self, number: u32) -> bool {
        !self.0.contains(&number)
    }
}
