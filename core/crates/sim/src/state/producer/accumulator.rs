//! All of a producer's incomplete batches, with their memory and sequence numbers (Kafka: `RecordAccumulator`,
//! `BufferPool`, `TxnPartitionMap`).

use super::batch::{Again, DrainedBatch, ProducerBatch};
use super::deque::BatchDeque;
use super::in_flight::InFlightRequests;
use crate::bytes::{Compression, sequence_after};
use crate::command::ProducerSettings;
use crate::ids::{BrokerId, Offset, PartitionId, ProducerIdAndEpoch, RecordId, Tick};
use crate::pairs::insertion_sort_by_key;
use crate::rules::in_flight::{Room, room_in_flight};
use crate::rules::producer_sequences::Sequences;
use crate::state::{Asked, ErrorCode, LeaderKnown, PendingSend, StoredBatch, record};
use litemap::LiteMap;
use rpds::{RedBlackTreeMapSync, RedBlackTreeSetSync};
use std::sync::Arc;

/// Partitions in order of a deadline.
type Deadlines = RedBlackTreeSetSync<(Tick, PartitionId)>;

/// Groups the partitions whose next batches wait for the same connection, and for the same kind of timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Route {
    pub leader: BrokerId,
    pub is_retry: bool,
}

/// What is left of `buffer.memory`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct BufferPool {
    available_bytes: u64,
}

impl BufferPool {
    pub(crate) fn can_allocate(self, bytes: u32) -> bool {
        u64::from(bytes) <= self.available_bytes
    }

    fn allocate(&mut self, bytes: u32) {
        self.available_bytes = self.available_bytes.saturating_sub(bytes.into());
    }

    fn deallocate(&mut self, bytes: u32) {
        self.available_bytes += u64::from(bytes);
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct RecordAccumulator {
    settings: ProducerSettings,
    /// Only partitions with incomplete batches have an entry.
    deques: RedBlackTreeMapSync<PartitionId, BatchDeque>,
    pub pool: BufferPool,
    pub in_flight: InFlightRequests,
    identity: ProducerIdAndEpoch,
    sequences: RedBlackTreeMapSync<PartitionId, Sequences>,
    /// An index of `deques`: when each partition that can be drained has a batch ready.
    ready: LiteMap<Route, Deadlines>,
    /// An index of `deques`: when each partition's oldest batch was created.
    by_age: Deadlines,
}

impl RecordAccumulator {
    pub(crate) fn used_bytes(&self) -> u64 {
        self.settings.buffer_memory_bytes.saturating_sub(self.pool.available_bytes)
    }

    pub(crate) fn new(settings: ProducerSettings) -> Self {
        RecordAccumulator {
            settings,
            deques: RedBlackTreeMapSync::new_sync(),
            pool: BufferPool { available_bytes: settings.buffer_memory_bytes },
            in_flight: InFlightRequests::default(),
            identity: ProducerIdAndEpoch::NONE,
            sequences: RedBlackTreeMapSync::new_sync(),
            ready: LiteMap::new(),
            by_age: Deadlines::new_sync(),
        }
    }

    pub(crate) fn identity(&self) -> ProducerIdAndEpoch {
        self.identity
    }

    pub(crate) fn deque(&self, partition: PartitionId) -> Option<&BatchDeque> {
        self.deques.get(&partition)
    }

    pub(crate) fn deques(&self) -> impl Iterator<Item = (&PartitionId, &BatchDeque)> {
        self.deques.iter()
    }

    pub(crate) fn partitions(&self) -> Vec<PartitionId> {
        self.deques.keys().copied().collect()
    }

    pub(crate) fn has_incomplete(&self) -> bool {
        !self.deques.is_empty()
    }

    pub(crate) fn open_batch(&self, partition: PartitionId) -> Option<&ProducerBatch> {
        self.deque(partition)?.unsent.last()
    }

    pub(crate) fn sequences(&self, partition: PartitionId) -> Sequences {
        let stored = self.sequences.get(&partition);
        stored.map_or(Sequences::of(self.identity), |stored| Sequences { producer: self.identity, ..*stored })
    }

    pub(crate) fn routes(&self) -> impl Iterator<Item = (&Route, &Deadlines)> {
        self.ready.iter()
    }

    /// When `delivery.timeout.ms` next runs out, and where.
    pub(crate) fn next_expiry(&self) -> Option<(Tick, PartitionId)> {
        let (created, partition) = self.by_age.first()?;
        Some((created.plus_ms(self.settings.delivery_timeout_ms.into()), *partition))
    }

    /// Whether a partition's next batch may go, provided that its connection has room.
    pub(crate) fn room(&self, partition: PartitionId) -> Room {
        let deque = self.deque(partition);
        let must_wait = |deque: &BatchDeque| deque.awaits_earlier_sequence(&self.sequences(partition));
        match room_in_flight(self.settings.max_in_flight, 0, deque.map_or(0, |deque| deque.in_flight.len())) {
            Room::Free if deque.is_some_and(must_wait) => Room::NotItsTurn,
            room => room,
        }
    }

    /// The batches for one request, in partition order: that of `first`, and the next one of the leader's other
    /// partitions, ready or not, up to `max.request.size` (`drainBatchesForOneNode`).
    pub(crate) fn next_request(
        &self,
        leader: BrokerId,
        first: PartitionId,
        compression: Compression,
        now: Tick,
    ) -> LiteMap<PartitionId, Arc<StoredBatch>> {
        let waiting = |is_retry| self.ready.get(&Route { leader, is_retry }).into_iter().flatten();
        let others = waiting(true).take_while(|(at, _)| *at <= now).chain(waiting(false));
        let mut others = others.map(|(_, partition)| *partition).filter(|partition| *partition != first).peekable();
        let is_alone = others.peek().is_none();
        let (mut batches, mut size_bytes) = (LiteMap::new(), 0);
        for partition in [first].into_iter().chain(others) {
            let Some(batch) = self.next_batch(partition, compression) else { continue };
            // A single batch goes whatever its size, which saves compressing it here.
            size_bytes += if is_alone { 0 } else { batch.size_bytes(batch.compress().as_ref()) };
            if size_bytes > u64::from(self.settings.max_request_size_bytes) && !batches.is_empty() {
                break;
            }
            batches.insert(partition, batch);
        }
        batches
    }

    fn next_batch(&self, partition: PartitionId, compression: Compression) -> Option<Arc<StoredBatch>> {
        let deque = self.deque(partition)?;
        if let Some(retry) = deque.retries.first() {
            return Some(Arc::clone(&retry.batch));
        }
        let (mut batch, sequences) = (deque.unsent.first()?.build(), self.sequences(partition));
        if sequences.is_idempotent() {
            batch = batch.numbered(self.identity, sequences.first_of_next());
        }
        if self.settings.transactional_id.is_some() {
            batch.batch.attributes = batch.batch.attributes.with_transactional();
        }
        batch.batch.attributes = batch.batch.attributes.with_compression(compression);
        Some(Arc::new(batch))
    }
}

/// A partition's entries in the two indexes.
#[derive(Clone, Copy, Default)]
struct IndexEntries {
    ready: Option<(Route, Tick)>,
    oldest: Option<Tick>,
}

/// What a change to one partition may touch.
struct PartitionMut<'a> {
    id: PartitionId,
    deque: &'a mut BatchDeque,
    sequences: &'a mut Sequences,
    pool: &'a mut BufferPool,
    in_flight: &'a mut InFlightRequests,
}

impl PartitionMut<'_> {
    fn take(&mut self, records: &[RecordId]) -> Option<DrainedBatch> {
        let (batch, request) = self.deque.take_drained(records)?;
        if let Some(request) = request {
            self.in_flight.complete(request, self.id);
        }
        Some(batch)
    }

    fn take_and_deallocate(&mut self, records: &[RecordId]) -> Option<DrainedBatch> {
        self.take(records).inspect(|batch| self.pool.deallocate(batch.buffer_bytes.unwrap_or(0)))
    }
}

/// The changes that events make.
impl RecordAccumulator {
    fn index_entries(&self, partition: PartitionId) -> IndexEntries {
        let Some(deque) = self.deque(partition) else { return IndexEntries::default() };
        let leader = deque.leader.filter(|_| self.room(partition) == Room::Free);
        let route = leader.map(|leader| Route { leader, is_retry: !deque.retries.is_empty() });
        IndexEntries { ready: route.zip(deque.ready_at(self.settings.linger_ms)), oldest: deque.oldest() }
    }

    fn reindex(&mut self, partition: PartitionId, old: IndexEntries) {
        let new = self.index_entries(partition);
        if old.ready != new.ready {
            if let Some((route, at)) = old.ready {
                self.ready.entry(route).or_default().remove_mut(&(at, partition));
            }
            if let Some((route, at)) = new.ready {
                self.ready.entry(route).or_default().insert_mut((at, partition));
            }
            self.ready.retain(|_, partitions| !partitions.is_empty());
        }
        if old.oldest != new.oldest {
            if let Some(created) = old.oldest {
                self.by_age.remove_mut(&(created, partition));
            }
            match new.oldest {
                Some(created) => self.by_age.insert_mut((created, partition)),
                None => _ = self.deques.remove_mut(&partition),
            }
        }
    }

    /// Changes a partition that has batches, and keeps the indexes up to date.
    fn update(&mut self, id: PartitionId, change: impl FnOnce(PartitionMut<'_>)) {
        let (entries, old_sequences) = (self.index_entries(id), self.sequences(id));
        let Some(deque) = self.deques.get_mut(&id) else { return };
        let mut sequences = old_sequences;
        change(PartitionMut {
            id,
            deque,
            sequences: &mut sequences,
            pool: &mut self.pool,
            in_flight: &mut self.in_flight,
        });
        if sequences != old_sequences && sequences.is_idempotent() {
            self.sequences.insert_mut(id, sequences);
        }
        self.reindex(id, entries);
    }

    pub(crate) fn append(&mut self, partition: PartitionId, leader: LeaderKnown, send: &PendingSend, now: Tick) {
        if !self.deques.contains_key(&partition) {
            self.deques.insert_mut(partition, BatchDeque::new(leader.usable(), leader.epoch));
        }
        let (record, batch_size_bytes) = (record(Offset::ZERO, send), self.settings.batch_size_bytes);
        self.update(partition, |it| it.pool.allocate(it.deque.unsent.append(send.name, record, batch_size_bytes, now)));
    }

    pub(crate) fn set_leader(&mut self, partition: PartitionId, leader: LeaderKnown) {
        self.update(partition, |it| (it.deque.leader, it.deque.leader_epoch) = (leader.usable(), leader.epoch));
    }

    pub(crate) fn begin_flush(&mut self) {
        for partition in self.partitions() {
            self.update(partition, |it| it.deque.unsent.is_flushing = it.deque.unsent.first().is_some());
        }
    }

    /// The partition's next batch has been sent in this request.
    pub(crate) fn drain(&mut self, partition: PartitionId, asked: Asked, batch: &Arc<StoredBatch>) {
        self.update(partition, |mut it| {
            let drained = it.take(&batch.names).or_else(|| {
                let unsent = it.deque.unsent.pop()?;
                it.sequences.sent(batch.batch.last_sequence());
                Some(DrainedBatch::new(Arc::clone(batch), unsent.created, Some(unsent.buffer_bytes)))
            });
            if let Some(drained) = drained {
                it.deque.in_flight.insert(asked.request, DrainedBatch { is_renumbered: false, ..drained });
                it.in_flight.add(asked, partition);
            }
        });
    }

    pub(crate) fn complete(&mut self, partition: PartitionId, records: &[RecordId]) {
        self.update(partition, |mut it| {
            if let Some(done) = it.take_and_deallocate(records) {
                it.sequences.confirm(done.batch.batch.last_sequence());
            }
        });
    }

    pub(crate) fn reenqueue(&mut self, partition: PartitionId, retry: &Again) {
        let Again { attempts: failed_attempts, not_before: backoff_until, tried: failed_in, .. } = *retry;
        self.update(partition, |mut it| {
            if let Some(batch) = it.take(&retry.batch.names) {
                it.deque.reenqueue(DrainedBatch { failed_attempts, backoff_until, failed_in, ..batch });
            }
        });
    }

    pub(crate) fn reenqueue_split(&mut self, partition: PartitionId, parts: &[Arc<StoredBatch>]) {
        self.update(partition, |mut it| {
            let Some(whole) = parts.first().and_then(|first| it.take_and_deallocate(&first.names)) else { return };
            for part in parts.iter().rev() {
                it.deque.reenqueue(DrainedBatch::new(Arc::clone(part), whole.created, None));
            }
        });
    }

    /// `records` are one drained batch, or any number of the oldest unsent ones.
    pub(crate) fn fail(&mut self, partition: PartitionId, records: &[RecordId], error: ErrorCode) {
        let settings = self.settings;
        self.update(partition, |mut it| match it.take_and_deallocate(records) {
            Some(failed) if error == ErrorCode::DeliveryTimeout => {
                if failed.failed_attempts > 0 {
                    it.sequences.give_up(failed.batch.batch.last_sequence());
                }
            }
            // A transactional producer can't bump its own epoch, so it closes the gap instead.
            Some(failed) if settings.transactional_id.is_some() && failed.failed_attempts < settings.retries => {
                let count = failed.batch.batch.last_offset_delta + 1;
                it.sequences.next -= count;
                for later in it.deque.drained_mut().filter(|other| other.sequence() > failed.sequence()) {
                    later.renumber(later.batch.identity(), later.sequence() - count);
                }
            }
            Some(_) => {}
            None => {
                let mut left = records.len();
                while left > 0
                    && let Some(batch) = it.deque.unsent.pop()
                {
                    it.pool.deallocate(batch.buffer_bytes);
                    left = left.saturating_sub(batch.records.len());
                }
            }
        });
    }

    /// Switches to a new id or epoch. This partition's drained batches are renumbered from 0. The other partitions
    /// start from 0 once their drained batches are complete.
    pub(crate) fn set_identity(&mut self, partition: PartitionId, identity: ProducerIdAndEpoch) {
        let affected = self.in_flight.iter().flat_map(|(_, request)| &request.partitions);
        let affected: Vec<_> = affected.map(|id| (*id, self.index_entries(*id))).collect();
        self.identity = identity;
        for (id, entries) in affected {
            self.reindex(id, entries);
        }
        if self.deque(partition).is_none() {
            self.sequences.remove_mut(&partition);
        }
        self.update(partition, |it| {
            let mut batches: Vec<_> = it.deque.drained_mut().collect();
            insertion_sort_by_key(&mut batches, |batch| batch.sequence());
            let mut next = 0;
            for batch in batches {
                batch.renumber(identity, next);
                next = sequence_after(batch.batch.batch.last_sequence(), 1);
            }
            *it.sequences = Sequences { next, renumbered: next, ..Sequences::of(identity) };
        });
    }
}
