//! A slow replay of the records that crossed the network.
//!
//! A real hop is shorter than an animation frame. So each one is replayed after it has happened, and after the replay
//! of the hops that it depended on: producer to leader, then to followers, then to consumers.

use super::KeyHash;
use crate::event::{Event, EventKind, LogEvent, NetworkEvent, ProcessEvent, ProducerEvent};
use crate::ids::{Endpoint, PartitionId, Tick};
use crate::world::{Body, Message, StoredBatch};
use kafka_lab_sim::features::ShareEvent;
use std::ops::Range;
use std::slice;
use std::sync::Arc;

/// How long the replay of one hop takes, in simulated time.
pub const HOP_MS: i64 = 600;
/// Under heavy traffic, hops beyond this many aren't replayed.
const TRANSFERS_MAX: usize = 192;
const KEYS_MAX: usize = 3;

/// One partition's records in one message.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Transfer {
    /// Unique within a run.
    pub id: u64,
    pub from: Endpoint,
    pub to: Endpoint,
    pub partition: PartitionId,
    pub offsets: Range<i64>,
    /// The keys of its last few records.
    pub keys: Vec<Option<KeyHash>>,
    /// When the replay starts, which may be in the future.
    pub start: Tick,
    /// The message never arrived.
    pub dropped: bool,
}

impl Transfer {
    fn end(&self) -> Tick {
        self.start.plus_ms(HOP_MS)
    }

    fn depends_on(&self, earlier: &Transfer) -> bool {
        let hop = |transfer: &Transfer| match (transfer.from, transfer.to) {
            (Endpoint::Producer(_), _) => 0,
            (_, Endpoint::Broker(_)) => 1,
            _ => 2,
        };
        let overlaps = self.offsets.start < earlier.offsets.end && earlier.offsets.start < self.offsets.end;
        overlaps && !earlier.dropped && hop(earlier) < hop(self) && self.partition == earlier.partition
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Transfers {
    recent: Vec<Transfer>,
    count: u64,
    pub(super) gap_ms: i64,
    /// Replaces the simulated time.
    pub(super) playback_time: Option<Tick>,
}

impl Transfers {
    pub(super) fn push(&mut self, event: &Event, partition: PartitionId) {
        match &event.kind {
            // Only the append tells that a produce request was accepted, and at which offsets.
            EventKind::Log(LogEvent::BatchAppended { broker, batch }) => {
                if let Some(record) = batch.names.first() {
                    self.add(event, (record.producer.into(), (*broker).into()), partition, slice::from_ref(batch));
                }
            }
            EventKind::Network(NetworkEvent::MessageDelivered { message }) => self.add_message(event, message, false),
            EventKind::Network(NetworkEvent::MessageDropped { message }) => self.add_message(event, message, true),
            // A replay must not suggest that a dead process or link is still working.
            EventKind::Process(ProcessEvent::Crashed { at, .. } | ProcessEvent::Froze { at }) => self.cancel(*at),
            EventKind::Process(ProcessEvent::Stopped { broker }) => self.cancel((*broker).into()),
            EventKind::Producer(producer, ProducerEvent::ProducerEnded { .. }) => self.cancel((*producer).into()),
            EventKind::Network(NetworkEvent::LinkCut { link } | NetworkEvent::LinkHeld { link }) => {
                self.recent.retain(|transfer| (transfer.from, transfer.to) != (link.from, link.to));
            }
            other => {
                if let EventKind::Share(_, ShareEvent::Polled { consumer, records }) = other
                    && let Some(last) = records.last()
                {
                    self.add(event, (last.broker.into(), (*consumer).into()), partition, slice::from_ref(&last.batch));
                }
            }
        }
    }

    pub(crate) fn unfinished(&self, now: Tick) -> Vec<Transfer> {
        let now = self.playback_time.unwrap_or(now);
        self.recent.iter().filter(|transfer| now < transfer.end()).cloned().collect()
    }

    pub(super) fn sending(&self, from: Endpoint, now: Tick) -> impl Iterator<Item = PartitionId> {
        let now = self.playback_time.unwrap_or(now);
        self.recent.iter().filter(move |it| it.from == from && now < it.end()).map(|it| it.partition)
    }

    fn cancel(&mut self, endpoint: Endpoint) {
        self.recent.retain(|transfer| transfer.from != endpoint && transfer.to != endpoint);
    }

    fn add_message(&mut self, event: &Event, message: &Message, dropped: bool) {
        for (partition, body) in message.parts() {
            let batches = match body {
                Body::FetchResponse { answer: Ok(fetched), .. } => fetched.batches.as_slice(),
                Body::Produce { batch, .. } if dropped => slice::from_ref(batch),
                _ => continue,
            };
            self.add(event, (message.id.from, message.id.to), partition, batches);
        }
    }

    fn add(&mut self, event: &Event, ends: (Endpoint, Endpoint), partition: PartitionId, batches: &[Arc<StoredBatch>]) {
        let data = || batches.iter().filter(|stored| !stored.batch.attributes.is_control());
        let (Some(first), Some(last)) = (data().next(), data().next_back()) else { return };
        let now = self.playback_time.unwrap_or(event.tick);
        self.recent.retain(|transfer| now < transfer.end());
        if partition.topic.is_internal() || self.recent.len() >= TRANSFERS_MAX {
            return;
        }
        self.count += 1;
        let mut transfer = Transfer {
            id: self.count,
            from: ends.0,
            to: ends.1,
            partition,
            offsets: first.base_offset().0..last.next_offset().0,
            keys: data().flat_map(|stored| &stored.batch.records).rev().take(KEYS_MAX).map(KeyHash::of).collect(),
            start: now,
            dropped: matches!(event.kind, EventKind::Network(NetworkEvent::MessageDropped { .. })),
        };
        let earlier = self.recent.iter().filter(|earlier| transfer.depends_on(earlier));
        transfer.start = earlier.map(Transfer::end).fold(now, Tick::max);
        let is_close = |other: &Transfer| {
            (other.start.0 - transfer.start.0).abs() < self.gap_ms
                && ((other.from, other.to), other.partition) == (ends, partition)
        };
        if !self.recent.iter().any(is_close) {
            self.recent.push(transfer);
        }
    }
}
