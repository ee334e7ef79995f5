//! What a toy remembers of its run's events.

use std::collections::{BTreeMap, VecDeque};

use kafka_lab_sim::event::{ConsumerEvent, EventKind, LogEvent, ProducerEvent};
use kafka_lab_sim::features::TierEvent;

use crate::event::Event;
use crate::ids::{BrokerId, ConsumerIndex, PartitionId, ProducerIndex, RecordId, Tick};

/// How many orders and batches are remembered.
const HISTORY: usize = 120;

#[derive(Clone, Debug)]
pub(super) struct Order {
    pub(super) id: RecordId,
    pub(super) key: Option<String>,
    pub(super) value: Option<String>,
    pub(super) placed_at: Tick,
    /// When it was acknowledged, refused, or dropped with its producer.
    pub(super) settled_at: Option<Tick>,
    pub(super) has_failed: bool,
}

impl Order {
    pub(super) fn wait_ms(&self, now: Tick) -> i64 {
        self.settled_at.unwrap_or(now).0 - self.placed_at.0
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Reads {
    pub(super) total: usize,
    /// Oldest first.
    pub(super) latest: VecDeque<RecordId>,
    /// Of the records that had been written before it first started.
    pub(super) old: usize,
    /// The last order that had been placed by then.
    pub(super) started_after: Option<RecordId>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Tally {
    /// The writer's, oldest first.
    pub(super) orders: VecDeque<Order>,
    /// How many there have been in all.
    pub(super) placed: usize,
    /// The first record and the size of each of the writer's batches.
    pub(super) batches: VecDeque<(RecordId, usize)>,
    /// The orders that the writer had no reply for when it last ended.
    pub(super) abandoned: Vec<RecordId>,
    pub(super) is_flushing: bool,
    pub(super) reads: BTreeMap<ConsumerIndex, Reads>,
    /// When each broker last truncated its log.
    pub(super) cuts: BTreeMap<BrokerId, Tick>,
    pub(super) cleanings: usize,
    /// Where the latest new replica began to copy, because the rest is in the remote store.
    pub(super) rebuilt_at: i64,
    /// When a reader was last moved forward to the log's start.
    pub(super) skipped_at: Option<Tick>,
    /// Where the latest order with a typed key went.
    pub(super) typed: Option<(String, Option<PartitionId>)>,
}

impl Tally {
    pub(super) fn push(&mut self, event: &Event, writer: ProducerIndex) {
        match &event.kind {
            EventKind::Producer(producer, ProducerEvent::RecordAccumulated { record }) if *producer == writer => {
                let (id, key, value) = (record.name, record.key.clone(), record.value.clone());
                if let Some((_, place @ None)) = self.typed.as_mut().filter(|(typed, _)| key.as_ref() == Some(typed)) {
                    *place = event.partition;
                }
                let order = Order { id, key, value, placed_at: event.tick, settled_at: None, has_failed: false };
                remember(&mut self.orders, order);
                self.placed += 1;
            }
            EventKind::Producer(_, ProducerEvent::Acknowledged { records, .. }) => {
                self.settle(event.tick, false, |id| records.contains(&id))
            }
            EventKind::Producer(_, ProducerEvent::SendFailed { records, .. }) => {
                self.settle(event.tick, true, |id| records.contains(&id))
            }
            EventKind::Producer(producer, ProducerEvent::ProducerEnded { .. }) if *producer == writer => {
                self.abandoned = self.pending().map(|order| order.id).collect();
                self.settle(event.tick, true, |_| true);
            }
            EventKind::Producer(producer, ProducerEvent::FlushAsked) if *producer == writer => self.is_flushing = true,
            EventKind::Log(LogEvent::BatchAppended { batch, .. }) => {
                if let Some(first) = batch.names.first().filter(|it| it.producer == writer) {
                    remember(&mut self.batches, (*first, batch.names.len()));
                }
            }
            EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. }) => {
                let reads = self.reads.entry(*consumer).or_default();
                reads.total += records.len();
                records.iter().for_each(|(_, id)| remember(&mut reads.latest, *id));
                reads.old += records.iter().filter(|(_, id)| Some(*id) <= reads.started_after).count();
            }
            EventKind::Log(LogEvent::LogTruncated { broker, from, to, .. }) if to < from => {
                self.cuts.insert(*broker, event.tick);
            }
            EventKind::Tier(TierEvent::ReplicaRebuilt { to, .. }) => {
                self.rebuilt_at = to.0;
            }
            EventKind::Log(LogEvent::LogCleaned { .. }) => self.cleanings += 1,
            EventKind::Consumer(_, ConsumerEvent::PositionReset { from, to, .. }) if to > from => {
                self.skipped_at = Some(event.tick)
            }
            _ => {}
        }
        self.is_flushing = self.is_flushing && self.pending().next().is_some();
    }

    fn settle(&mut self, at: Tick, has_failed: bool, is_affected: impl Fn(RecordId) -> bool) {
        for order in self.orders.iter_mut().filter(|it| it.settled_at.is_none() && is_affected(it.id)) {
            (order.settled_at, order.has_failed) = (Some(at), has_failed);
        }
    }

    pub(super) fn pending(&self) -> impl Iterator<Item = &Order> {
        self.orders.iter().filter(|order| order.settled_at.is_none())
    }
}

pub(super) fn remember<T>(history: &mut VecDeque<T>, item: T) {
    history.push_back(item);
    if history.len() > HISTORY {
        history.pop_front();
    }
}
