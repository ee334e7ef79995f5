//! A consumer whose work can fail: the orders that it reads, the service that charges them, and the topics where it
//! sets them aside.

mod charges;
mod programs;
#[cfg(test)]
mod tests;
mod words;

use std::ops::Range;

use kafka_lab_sim::application::OutageKind;
use kafka_lab_sim::consumer_timeline::PollState;

pub use charges::{Charge, ChargeFault};
pub use programs::{Hand, HandState, WorkProgram};

use super::{Body, Scene, text};
use crate::cluster::Entity;
use crate::consumer_chart::ConsumerChart;
use crate::event::{EventKind, GroupEvent};
use crate::goal::orders::{self, OrderBook, OrderEntry, OrderFate, OrderTally, OrderTopic};
use crate::ids::{GroupId, Offset, PartitionId, RecordId, Tick};
use crate::world::Consumer;

/// A log keeps this many orders on each side of the one that it is about.
const ORDERS_AROUND: usize = 10;
/// An order has just arrived for this long.
const ARRIVAL_MS: i64 = 300;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Work {
    pub source: Option<Body>,
    pub input: OrderLog,
    /// The members of the input's group.
    pub programs: Vec<WorkProgram>,
    pub service: Option<WorkService>,
    pub dead_letters: Option<OrderLog>,
    pub retries: Option<OrderLog>,
    /// The reader of the retry topic.
    pub retrier: Option<WorkProgram>,
    pub tally: OrderTally,
    pub chart: Option<ConsumerChart>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OrderLog {
    pub partition: PartitionId,
    pub name: String,
    pub has_leader: bool,
    /// Those around `next`.
    pub orders: Vec<Order>,
    /// The first offset that its readers haven't finished, or its end.
    pub next: i64,
    pub end: i64,
    /// `None` without a consumer group.
    pub committed: Option<i64>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Order {
    /// The same for each copy of it.
    pub origin: RecordId,
    pub partition: PartitionId,
    pub offset: i64,
    pub key: String,
    pub value: String,
    /// Nobody has it in hand, and it has been charged or given up on.
    pub is_finished: bool,
    /// It is among [`OrderTally::never_charged`].
    pub is_abandoned: bool,
    pub is_new: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorkService {
    pub name: String,
    pub outage: Option<OutageKind>,
    /// The latest, oldest first.
    pub charges: Vec<Charge>,
    /// Including the older ones.
    pub charges_total: usize,
}

/// A chart that began at `start` widens until it is `longest_ms` long. Then it moves on by a third at a time.
fn chart_window(start: Tick, now: Tick, longest_ms: i64) -> Range<Tick> {
    const LENGTHS_MS: [i64; 4] = [10_000, 15_000, 20_000, 30_000];
    let elapsed_ms = now.0 - start.0;
    let length_ms = LENGTHS_MS.into_iter().find(|ms| *ms >= elapsed_ms).unwrap_or(longest_ms).min(longest_ms);
    let page_ms = longest_ms / 3;
    let pages = ((elapsed_ms - length_ms).max(0) + page_ms - 1) / page_ms;
    start.plus_ms(pages * page_ms)..start.plus_ms(pages * page_ms + length_ms)
}

impl Scene<'_> {
    pub(super) fn work(self) -> Work {
        let world = self.world;
        let book = OrderBook::read(world, &self.fold.summarizer, self.view.id, self.committed_before_step());
        let readers = orders::readers(world, self.view.id);
        let retrier = book.retries.as_ref().and_then(|log| orders::readers(world, log.partition).first().copied());
        let service = book.service.map(|(name, state)| WorkService {
            name: words::service_name(&name.to_string()),
            outage: state.outage_at(self.now).map(|outage| outage.kind),
            charges: self.charges(&book),
            charges_total: book.input.entries.iter().map(|entry| book.times_charged(entry.origin) as usize).sum(),
        });
        Work {
            source: world.producers.keys().find(|id| world.handler_with(**id).is_none()).map(|id| self.body(*id)),
            input: self.order_log(&book, &book.input),
            programs: readers.iter().map(|reader| self.work_program(&book, reader)).collect(),
            service,
            dead_letters: book.dead_letters.as_ref().map(|log| self.order_log(&book, log)),
            retries: book.retries.as_ref().map(|log| self.order_log(&book, log)),
            retrier: retrier.map(|reader| self.work_program(&book, reader)),
            tally: book.tally(),
            chart: self.work_chart(&readers),
        }
    }

    /// Earlier orders belong to earlier steps.
    fn committed_before_step(self) -> Offset {
        let earlier = self.events.get(..self.step_start).unwrap_or_default();
        let commit = earlier.iter().rev().find_map(|event| match event.kind {
            EventKind::Group(GroupEvent::OffsetCommitted { offset, .. })
                if event.partition.unwrap_or(PartitionId::FIRST) == self.view.id =>
            {
                Some(offset)
            }
            _ => None,
        });
        commit.unwrap_or(Offset::ZERO)
    }

    fn order(self, book: &OrderBook<'_>, entry: &OrderEntry<'_>) -> Order {
        let (fate, written_at) = (book.fate(entry), self.fold.summarizer.written_at(entry.partition, entry.offset));
        Order {
            origin: entry.origin,
            partition: entry.partition,
            offset: entry.offset.0,
            key: text(entry.record.key.as_deref()),
            value: text(entry.record.value.as_deref()),
            is_finished: (fate != OrderFate::Open || entry.is_passed) && !book.is_held(entry),
            is_abandoned: fate == OrderFate::Abandoned,
            is_new: written_at.is_some_and(|at| self.now.0 - at.0 < ARRIVAL_MS),
        }
    }

    fn order_log(self, book: &OrderBook<'_>, log: &OrderTopic<'_>) -> OrderLog {
        let is_read = !orders::readers(self.world, log.partition).is_empty();
        let next = log.entries.iter().position(|entry| is_read && (!entry.is_passed || book.is_held(entry)));
        let around = log.entries.iter().skip(next.unwrap_or(log.entries.len()).saturating_sub(ORDERS_AROUND));
        let end = log.entries.last().map_or(log.start.0, |entry| entry.offset.0 + 1);
        OrderLog {
            partition: log.partition,
            name: self.world.names().resolve(log.partition.topic),
            has_leader: self.world.partition(log.partition).leader().is_some(),
            orders: around.take(2 * ORDERS_AROUND).map(|entry| self.order(book, entry)).collect(),
            next: next.map_or(end, |index| log.entries[index].offset.0),
            end,
            committed: log.committed.map(|offset| offset.0),
        }
    }

    /// A gap between polls that ends with the start of a step belongs to the step before.
    fn chart_start(self, reader: &Consumer, step_start: Tick) -> Tick {
        const SETTLING_MS: i64 = 500;
        let window = step_start..step_start.plus_ms(SETTLING_MS).min(self.now);
        let first = self.world.timeline(reader.id).and_then(|timeline| timeline.polls.entries(window.clone()).next());
        let ended = first.filter(|span| span.value == PollState::Returned && span.time.end < window.end);
        ended.map_or(step_start, |gap| gap.time.end.plus_ms(1))
    }

    fn work_chart(self, readers: &[&Consumer]) -> Option<ConsumerChart> {
        const STEP_MS_MAX: i64 = 45_000;
        const LIVE_MS: i64 = 15_000;
        let subject = match readers {
            [only] => Entity::Member(only.id),
            _ => Entity::Group(match self.world.share_consumer(readers.first()?.id) {
                Some(share) => self.world.names().group(&share.group)?,
                None if let GroupId::Named(group) = readers.first()?.group() => group,
                None => return None,
            }),
        };
        let window = match self.step_start.checked_sub(1).and_then(|last| self.events.get(last)) {
            Some(event) => chart_window(self.chart_start(readers.first()?, event.tick), self.now, STEP_MS_MAX),
            None => chart_window(Tick::ZERO, self.now, LIVE_MS),
        };
        let mut chart = ConsumerChart::read(self.world, subject, window, self.now)?;
        // The picture itself shows what is owned and paused.
        for member in &mut chart.members {
            member.holdings = None;
            member.lanes.retain(|lane| lane.worker.is_none() || readers.iter().any(|it| programs::has_workers(it)));
        }
        Some(chart)
    }
}
