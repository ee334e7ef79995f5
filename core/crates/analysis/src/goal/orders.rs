//! Follows each order of a consumer that charges them through a service, to what becomes of it. Quantities and the
//! picture of failing work both read this count.

use std::collections::BTreeSet;
use std::sync::Arc;

use kafka_lab_sim::application::{DatabaseName, HandlerSettings, OnError, ServiceState};

use crate::bytes::Record;
use crate::ids::{Offset, PartitionId, RecordId, Tick, TopicName};
use crate::queries::{is_removed, readable_replica};
use crate::summary::Summarizer;
use crate::world::{Consumer, World};

/// Each order is charged, never charged, set aside or still to do.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OrderTally {
    pub charged: usize,
    /// Those among `charged` that were charged more than once.
    pub charged_twice: usize,
    /// Nobody will try these again: they were skipped, or are dead letters although nothing is wrong with them.
    pub never_charged: usize,
    /// Bad orders in the dead letters.
    pub set_aside: usize,
    pub to_do: usize,
    /// Those among `to_do` that follow a bad order, if that is the oldest one to do.
    pub behind_bad_order: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderFate {
    Open,
    Charged,
    SetAside,
    Abandoned,
}

/// One copy of an order.
#[derive(Debug)]
pub struct OrderEntry<'a> {
    pub partition: PartitionId,
    pub offset: Offset,
    pub origin: RecordId,
    pub record: &'a Record,
    /// Its group won't get it again.
    pub is_passed: bool,
}

#[derive(Debug)]
pub struct OrderTopic<'a> {
    pub partition: PartitionId,
    pub start: Offset,
    pub entries: Vec<OrderEntry<'a>>,
    pub committed: Option<Offset>,
}

#[derive(Debug)]
pub struct OrderBook<'a> {
    pub input: OrderTopic<'a>,
    pub retries: Option<OrderTopic<'a>>,
    pub dead_letters: Option<OrderTopic<'a>>,
    pub service: Option<(DatabaseName, &'a ServiceState)>,
    /// What marks a bad order's value.
    fail_on: Option<String>,
    /// The copies that a consumer has polled, and isn't done with.
    held: BTreeSet<(PartitionId, Offset)>,
    /// These two are by origin.
    open: BTreeSet<RecordId>,
    dead: BTreeSet<RecordId>,
}

fn topic_of(world: &World, consumer: &Consumer) -> TopicName {
    world.share_consumer(consumer.id).map_or(consumer.topic(), |share| share.topic)
}

/// The partition that the first consumer with a service reads.
#[must_use]
pub fn input_partition(world: &World) -> Option<PartitionId> {
    let has_service = |consumer: &&Consumer| consumer.handler().is_some_and(|it| it.settings.service.is_some());
    Some(PartitionId { topic: topic_of(world, world.consumers.values().find(has_service)?), index: 0 })
}

/// The consumers of a partition's topic that haven't closed or, if all have, the first.
#[must_use]
pub fn readers(world: &World, partition: PartitionId) -> Vec<&Consumer> {
    let all = || world.consumers.values().filter(move |it| topic_of(world, it) == partition.topic);
    let running: Vec<_> = all().filter(|it| !is_removed(it)).collect();
    if running.is_empty() { all().take(1).collect() } else { running }
}

/// The orders that a consumer's own producer has yet to deliver, by origin.
#[must_use]
pub fn undelivered(world: &World, consumer: &Consumer) -> Vec<RecordId> {
    let producer = consumer.handler().and_then(|handler| handler.settings.producer);
    let views = producer.into_iter().flat_map(|id| world.producer_views(id));
    views.flat_map(|view| view.records()).map(|record| world.origin_of(record)).collect()
}

/// Every handler that a consumer has had, the latest first.
fn handlers(world: &World, consumer: &Consumer) -> Vec<Arc<HandlerSettings>> {
    let setups = world.timeline(consumer.id).into_iter().flat_map(|it| it.setups.entries(Tick::ZERO..world.tick));
    setups.rev().filter_map(|setup| setup.value.handler).collect()
}

impl<'a> OrderTopic<'a> {
    fn read(world: &'a World, partition: PartitionId, start: Offset) -> Self {
        let (view, reader) = (world.partition(partition), readers(world, partition).first().map(|it| it.id));
        let share = reader.and_then(|id| world.share_consumer(id));
        let progress = share.and_then(|share| world.share_progress(&share.group, partition));
        let committed = reader.filter(|_| share.is_none()).map(|id| view.committed(id).unwrap_or(start));
        let is_passed = |offset: Offset| match progress {
            Some(it) => it.record(offset).map_or(offset < it.window.start_offset(), |record| record.is_finished()),
            None => committed.is_some_and(|committed| offset < committed),
        };
        let mut entries = Vec::new();
        let batches = readable_replica(view).into_iter().flat_map(|(_, replica)| replica.log.batches_from(start));
        for stored in batches.filter(|stored| !stored.batch.attributes.is_control()) {
            for (record, id) in stored.batch.records.iter().zip(&stored.names).filter(|it| it.0.offset >= start) {
                let (offset, origin) = (record.offset, world.origin_of(*id));
                entries.push(OrderEntry { partition, offset, origin, record, is_passed: is_passed(offset) });
            }
        }
        OrderTopic { partition, start, entries, committed }
    }

    /// A topic's copies of the input's orders. `None` if the topic doesn't exist.
    fn copies_of(input: &OrderTopic<'a>, world: &'a World, topic: TopicName) -> Option<Self> {
        let partition = world.partitions_of_users().into_iter().find(|id| id.topic == topic)?;
        let mut log = OrderTopic::read(world, partition, Offset::ZERO);
        if !log.entries.is_empty() {
            let origins: BTreeSet<_> = input.entries.iter().map(|entry| entry.origin).collect();
            log.entries.retain(|entry| origins.contains(&entry.origin));
        }
        Some(log)
    }
}

impl<'a> OrderBook<'a> {
    /// For the input's orders from `start` on.
    #[must_use]
    pub fn read(world: &'a World, account: &Summarizer, input: PartitionId, start: Offset) -> Self {
        let handlers = readers(world, input).first().map(|reader| handlers(world, reader)).unwrap_or_default();
        let input = OrderTopic::read(world, input, start);
        let dead_letters = handlers.iter().find_map(|handler| match handler.on_error {
            OnError::DeadLetter(topic) => OrderTopic::copies_of(&input, world, topic),
            _ => None,
        });
        let uses_retries = handlers.first().is_some_and(|handler| handler.retry_topic.is_some());
        let retries =
            handlers.iter().find_map(|handler| OrderTopic::copies_of(&input, world, handler.retry_topic?.topic));
        let service = handlers.iter().find_map(|handler| Some(handler.service?.name));
        let mut book = OrderBook {
            retries: retries.filter(|log| uses_retries || !log.entries.is_empty()),
            service: service.and_then(|name| Some((name, world.services().get(&name)?))),
            fail_on: handlers.iter().find_map(|handler| handler.fail_on.clone()),
            held: BTreeSet::new(),
            open: BTreeSet::new(),
            dead: dead_letters.iter().flat_map(|log| &log.entries).map(|entry| entry.origin).collect(),
            input,
            dead_letters,
        };
        for consumer in world.consumers.values() {
            let retrying = consumer.handler().into_iter().flat_map(|handler| handler.retrying());
            book.held.extend(account.unprocessed(consumer.id).chain(retrying.map(|it| (it.partition, it.offset))));
            book.open.extend(undelivered(world, consumer));
        }
        let unfinished = book.work_logs().flat_map(|log| &log.entries).filter(|it| !it.is_passed || book.is_held(it));
        let origins: Vec<_> = unfinished.map(|entry| entry.origin).collect();
        book.open.extend(origins);
        book
    }

    /// Those that are read in order to charge.
    fn work_logs(&self) -> impl Iterator<Item = &OrderTopic<'a>> {
        std::iter::once(&self.input).chain(&self.retries)
    }

    #[must_use]
    pub fn entry_at(&self, partition: PartitionId, offset: Offset) -> Option<&OrderEntry<'a>> {
        let entries = &self.work_logs().find(|log| log.partition == partition)?.entries;
        entries.get(entries.binary_search_by_key(&offset, |entry| entry.offset).ok()?)
    }

    /// The input's copy.
    #[must_use]
    pub fn original(&self, origin: RecordId) -> Option<&OrderEntry<'a>> {
        self.input.entries.iter().rfind(|entry| entry.origin == origin)
    }

    #[must_use]
    pub fn is_held(&self, entry: &OrderEntry<'_>) -> bool {
        self.held.contains(&(entry.partition, entry.offset))
    }

    #[must_use]
    pub fn is_bad(&self, entry: &OrderEntry<'_>) -> bool {
        let value = entry.record.value.as_deref().map(String::from_utf8_lossy);
        self.fail_on.as_deref().zip(value).is_some_and(|(text, value)| value.contains(text))
    }

    #[must_use]
    pub fn times_charged(&self, origin: RecordId) -> u32 {
        self.service.and_then(|(_, state)| state.served.get(&origin)).map_or(0, |served| served.times)
    }

    #[must_use]
    pub fn fate(&self, entry: &OrderEntry<'_>) -> OrderFate {
        if self.times_charged(entry.origin) > 0 {
            OrderFate::Charged
        } else if self.dead.contains(&entry.origin) {
            if self.is_bad(entry) { OrderFate::SetAside } else { OrderFate::Abandoned }
        } else if self.open.contains(&entry.origin) {
            OrderFate::Open
        } else {
            OrderFate::Abandoned
        }
    }

    #[must_use]
    pub fn tally(&self) -> OrderTally {
        let mut tally = OrderTally::default();
        for entry in &self.input.entries {
            match self.fate(entry) {
                OrderFate::Open => tally.to_do += 1,
                OrderFate::Charged => tally.charged += 1,
                OrderFate::SetAside => tally.set_aside += 1,
                OrderFate::Abandoned => tally.never_charged += 1,
            }
            tally.charged_twice += usize::from(self.times_charged(entry.origin) > 1);
        }
        let oldest = self.input.entries.iter().find(|entry| self.fate(entry) == OrderFate::Open);
        if oldest.is_some_and(|entry| self.is_bad(entry)) {
            tally.behind_bad_order = tally.to_do - 1;
        }
        tally
    }
}
