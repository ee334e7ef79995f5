//! Which buffered records a handler can take next (Kafka Streams: `PartitionGroup`).
//!
//! A partition waits while its store is being restored. A lookup takes its stream and its table in timestamp order.

use crate::ids::{ConsumerIndex, PartitionId};
use crate::state::{Consumer, Place};
use crate::world::World;

/// A partition whose records a poll can return.
#[derive(Clone, Copy)]
pub(in crate::world) struct NextInput {
    pub partition: PartitionId,
    /// How many of them, if the rest have to wait.
    pub limit: Option<u32>,
}

fn timestamps(place: &Place) -> impl Iterator<Item = i64> {
    let records = place.buffer.iter().flat_map(|batch| &batch.batch.records);
    records.filter(|record| record.offset >= place.position).map(|record| record.timestamp_ms)
}

impl World {
    /// The oldest buffered response that needn't wait.
    pub(in crate::world) fn next_input(&self, consumer: &Consumer) -> Option<NextInput> {
        let is_paused = |partition| self.place(consumer.id, partition).is_some_and(|place| place.paused.is_some());
        let mut buffered = consumer.fetcher.buffer.iter().copied().filter(|partition| !is_paused(*partition));
        if !consumer.holds_records() {
            return buffered.next().map(|partition| NextInput { partition, limit: None });
        }
        let ready = buffered.filter(|partition| self.awaited_partition(consumer.id, *partition).is_none());
        ready
            .map(|partition| NextInput { partition, limit: self.merge_limit(consumer, partition) })
            .find(|input| input.limit != Some(0))
    }

    /// The changelog or the other input that a handler has to fetch before it goes on in this partition.
    #[must_use]
    pub fn awaited_partition(&self, id: ConsumerIndex, partition: PartitionId) -> Option<PartitionId> {
        let consumer = self.consumers.get(&id).filter(|consumer| consumer.holds_records())?;
        let handler = consumer.handler()?;
        let unrestored = |store| handler.settings.operator.changelog_of(store).filter(|_| !handler.is_restored(store));
        unrestored(partition).or_else(|| {
            let (other, place) = self.other_input(consumer, partition)?;
            let lags = || {
                let Some((leader, _)) = self.partition(other).leader() else { return false };
                let committed = consumer.settings.reads_committed.then(|| leader.last_stable_offset());
                place.position < committed.unwrap_or(leader.high_watermark)
            };
            unrestored(other).or((!place.has_position() || !place.is_buffered() && lags()).then_some(other))
        })
    }

    fn other_input(&self, consumer: &Consumer, partition: PartitionId) -> Option<(PartitionId, &Place)> {
        let other = consumer.handler()?.settings.operator.copartition(partition, consumer.topic())?;
        Some((other, self.place(consumer.id, other).filter(|place| place.assigned)?))
    }

    /// The number of records that precede the other input's next one, unless all do. In a tie, the table goes first.
    fn merge_limit(&self, consumer: &Consumer, partition: PartitionId) -> Option<u32> {
        let (_, other) = self.other_input(consumer, partition).filter(|(_, other)| other.is_buffered())?;
        let is_stream = partition.topic == consumer.topic();
        // Markers hide the other input's next timestamp, so they are skipped first.
        let bound = timestamps(other).next().map_or(i64::MIN, |next| next + i64::from(!is_stream));
        let count = timestamps(self.place(consumer.id, partition)?).position(|timestamp| timestamp >= bound)?;
        u32::try_from(count).ok()
    }
}
