//! How producers batch, where their newest batches have got to, and what is read from memory and from disk.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use kafka_lab_sim::event::{ConsumerEvent, EventKind};

use crate::byte_flow::{ReadBytes, Waits, produced};
use crate::event::Event;
use crate::ids::{Endpoint, PartitionId, ProducerIndex, Tick};
use crate::world::StoredBatch;

/// Recent reads are those within this time.
pub const READ_WINDOW_MS: i64 = 5_000;

#[derive(Clone, Debug, Default)]
pub struct RecentReads(VecDeque<(Tick, PartitionId, Endpoint, ReadBytes)>);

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

#[derive(Clone, Debug, Default)]
pub struct ByteFlow {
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
