//! How producers batch, where their newest batches have got to, and what is read from memory and from disk.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use kafka_lab_sim::event::{ConsumerEvent, EventKind, NetworkEvent};
use kafka_lab_sim::features::CacheEvent;

use crate::event::Event;
use crate::ids::{Endpoint, MessageKind, PartitionId, ProducerIndex, Tick};
use crate::world::{Body, StoredBatch};

/// Recent reads are those within this time.
pub const READ_WINDOW_MS: i64 = 5_000;

/// Bytes that brokers with a page cache have read for fetches.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ReadBytes {
    pub memory: u64,
    pub disk: u64,
}

impl ReadBytes {
    /// Who an event reads for, and how much.
    pub(crate) fn of(event: &EventKind) -> Option<(Endpoint, ReadBytes)> {
        let EventKind::Cache(_, CacheEvent::Read { client, batches }) = event else { return None };
        let bytes = |is_hit| batches.iter().filter(|it| it.is_hit == is_hit).map(|it| it.size_bytes).sum();
        Some((*client, ReadBytes { memory: bytes(true), disk: bytes(false) }))
    }

    pub(crate) fn plus(self, other: ReadBytes) -> ReadBytes {
        ReadBytes { memory: self.memory + other.memory, disk: self.disk + other.disk }
    }

    #[must_use]
    pub fn total(self) -> u64 {
        self.memory + self.disk
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct RecentReads(VecDeque<(Tick, PartitionId, Endpoint, ReadBytes)>);

impl RecentReads {
    fn forget_old(&mut self, now: Tick) {
        while self.0.front().is_some_and(|(at, ..)| at.plus_ms(READ_WINDOW_MS) <= now) {
            self.0.pop_front();
        }
    }

    /// A client's reads in a partition, oldest first, with their times.
    pub(crate) fn of(&self, partition: PartitionId, client: Endpoint) -> impl Iterator<Item = (Tick, ReadBytes)> {
        self.0.iter().filter(move |it| (it.1, it.2) == (partition, client)).map(|it| (it.0, it.3))
    }
}

/// How long records were in their producer before they were sent.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Waits {
    records: i64,
    total_ms: i64,
}

impl Waits {
    /// A record's wait is counted from its timestamp.
    pub(crate) fn add(&mut self, batch: &StoredBatch, sent: Tick) {
        for record in &batch.batch.records {
            self.records += 1;
            self.total_ms = self.total_ms.saturating_add(sent.0.saturating_sub(record.timestamp_ms).max(0));
        }
    }

    pub(crate) fn mean_ms(self) -> i64 {
        self.total_ms / self.records.max(1)
    }
}

/// The batches that an event sends from a producer.
pub(crate) fn produced(event: &EventKind) -> impl Iterator<Item = (PartitionId, ProducerIndex, &Arc<StoredBatch>)> {
    let message = match event {
        EventKind::Network(NetworkEvent::MessageSent { message, .. }) if message.id.kind == MessageKind::Produce => {
            Some(message)
        }
        _ => None,
    };
    message.into_iter().flat_map(|message| {
        message.parts().filter_map(|(partition, body)| match (message.id.from, body) {
            (Endpoint::Producer(id), Body::Produce { batch, .. }) => Some((partition, id, batch)),
            _ => None,
        })
    })
}

#[derive(Clone, Debug, Default)]
pub(crate) struct ByteFlow {
    pub waits: BTreeMap<(PartitionId, ProducerIndex), Waits>,
    /// The clients that have had a partition's newest batch, and their copy of it. The producer comes first.
    pub copies: BTreeMap<PartitionId, Vec<(Endpoint, Arc<StoredBatch>)>>,
    pub reads: RecentReads,
    /// The recent reads at the time of each partition's last `seek`.
    pub reads_before_seek: BTreeMap<PartitionId, RecentReads>,
}

impl ByteFlow {
    pub(crate) fn push(&mut self, event: &Event) {
        let partition = event.partition.unwrap_or(PartitionId::FIRST);
        for (partition, id, batch) in produced(&event.kind) {
            self.waits.entry((partition, id)).or_default().add(batch, event.tick);
            let copies = self.copies.entry(partition).or_default();
            // A retry takes nothing from the consumers that already have the batch.
            copies.retain(|(holder, copy)| {
                *holder != Endpoint::Producer(id) && copy.names.first() == batch.names.first()
            });
            copies.insert(0, (id.into(), Arc::clone(batch)));
        }
        match &event.kind {
            EventKind::Consumer(consumer, ConsumerEvent::RecordsFetched { batches }) => {
                batches.iter().for_each(|batch| self.note_copy(partition, (*consumer).into(), batch));
            }
            EventKind::Consumer(_, ConsumerEvent::PositionSought { .. }) => {
                self.reads.forget_old(event.tick);
                self.reads_before_seek.insert(partition, self.reads.clone());
            }
            kind if let Some((client, bytes)) = ReadBytes::of(kind) => {
                self.reads.forget_old(event.tick);
                self.reads.0.push_back((event.tick, partition, client, bytes));
            }
            _ => {}
        }
    }

    fn note_copy(&mut self, partition: PartitionId, holder: Endpoint, batch: &Arc<StoredBatch>) {
        let Some(copies) = self.copies.get_mut(&partition) else { return };
        let is_newest = copies.first().is_some_and(|(_, sent)| sent.names.first() == batch.names.first());
        if is_newest && copies.iter().all(|(other, _)| *other != holder) {
            copies.push((holder, Arc::clone(batch)));
        }
    }
}
