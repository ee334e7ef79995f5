//! Idempotent producers: their ids, epochs and numbers, and what a partition remembers of them (Kafka:
//! `TransactionManager`, `ProducerStateManager`). Both sides ask the rules.

use crate::bytes::sequence_after;
use crate::event::EventKind;
use crate::ids::{BrokerId, Offset, PartitionId, ProducerEpoch, ProducerId, ProducerIdAndEpoch, ProducerIndex, Tick};
use crate::log::logged_batch;
use crate::pairs::insertion_sort_by_key;
use crate::rules::producer_append::{Origin, Verdict, check_batch};
use crate::rules::producer_sequences::{OutOfOrder, Sequences};
use crate::rules::producer_state::{Content, LoggedBatch, ProducerState};
use crate::rules::regular_check::next_check;
use crate::world::{Acting, Broker, BrokerView, ErrorCode, Queue, Replica, StoredBatch, World};
use std::sync::Arc;

/// `producer.id.expiration.ms`.
pub const PRODUCER_ID_EXPIRATION_MS: i64 = 86_400_000;
/// `producer.id.expiration.check.interval.ms`.
pub const PRODUCER_ID_CHECK_MS: i64 = 600_000;

impl StoredBatch {
    /// What it says of its producer; nothing if that isn't idempotent.
    #[doc(hidden)]
    pub fn logged(&self) -> Option<LoggedBatch> {
        logged_batch(&self.batch).ok().flatten()
    }

    pub(in crate::world) fn identity(&self) -> ProducerIdAndEpoch {
        ProducerIdAndEpoch { id: self.batch.producer_id, epoch: self.batch.producer_epoch }
    }

    #[doc(hidden)]
    pub fn numbered(&self, producer: ProducerIdAndEpoch, first: i32) -> StoredBatch {
        let mut numbered = self.clone();
        (numbered.batch.producer_id, numbered.batch.producer_epoch) = (producer.id, producer.epoch);
        numbered.batch.base_sequence = first;
        numbered
    }
}

impl Queue {
    /// A batch that goes for the first time, as it goes.
    pub(in crate::world) fn next_batch(&self, batch: StoredBatch) -> StoredBatch {
        let sequences = &self.sequences;
        if !sequences.is_idempotent() {
            return batch;
        }
        let mut batch = batch.numbered(sequences.producer, sequences.first_of_next());
        if self.settings.transactional_id.is_some() {
            batch.batch.attributes = batch.batch.attributes.with_transactional();
        }
        batch
    }

    /// A batch goes again only when all before it are answered, so that none of them is out of order.
    pub(in crate::world) fn waits_its_turn(&self) -> bool {
        let number = |batch: &Arc<StoredBatch>| batch.batch.base_sequence;
        match self.again.first() {
            _ if !self.sequences.is_idempotent() => false,
            Some(again) => self.asked.values().any(|sent| number(&sent.batch) < number(&again.batch)),
            None => !self.sequences.may_send_next(!self.asked.is_empty()),
        }
    }

    /// What is under way is numbered from 0 on, for the epoch that begins.
    pub(in crate::world) fn number_anew(&mut self) {
        let producer = self.sequences.producer;
        let asked = self.asked.iter_mut().map(|(_, sent)| &mut sent.batch);
        let mut batches: Vec<_> = asked.chain(self.again.iter_mut().map(|again| &mut again.batch)).collect();
        insertion_sort_by_key(&mut batches, |batch| batch.batch.base_sequence);
        let mut next = 0;
        for batch in batches {
            *batch = Arc::new(batch.numbered(producer, next));
            next = sequence_after(batch.batch.last_sequence(), 1);
        }
        self.sequences = Sequences { next, renumbered: next, ..Sequences::of(producer) };
    }
}

impl Replica {
    /// What the batch says is remembered, for whoever leads next.
    pub(in crate::world) fn note_producer(&mut self, batch: &StoredBatch) {
        if let Some(logged) = batch.logged() {
            self.producers.update(&logged);
            self.drop_guards(logged.producer);
        } else if self.producers.is_in_use() {
            self.producers.reach(batch.next_offset());
        }
        self.first_unstable = self.producers.open.first_unstable();
    }

    /// The log was cut: what isn't in a snapshot is read again.
    pub(in crate::world) fn rebuild_producers(&mut self, now_ms: i64, expiration_ms: i64) {
        self.read_producers(ProducerState::clone, now_ms, expiration_ms);
    }

    /// A new process has loaded the log. Of what was in memory, only the snapshots are left.
    pub(in crate::world) fn restart_producers(&mut self, now_ms: i64, expiration_ms: i64) {
        let bases: Vec<Offset> = self.log.segments.iter().map(|segment| segment.base).collect();
        self.read_producers(|producers| producers.restarted(&bases), now_ms, expiration_ms);
    }

    fn read_producers(&mut self, left: impl FnOnce(&ProducerState) -> ProducerState, now_ms: i64, expiration_ms: i64) {
        if self.producers.is_in_use() {
            let logged: Vec<LoggedBatch> = self.log.batches().filter_map(|batch| batch.logged()).collect();
            self.producers = left(&self.producers);
            self.producers.rebuild(&logged, self.log.log_end(), now_ms, expiration_ms);
        }
    }

    /// Whether a follower may append the batch. Its leader has made all the other checks.
    pub(in crate::world) fn judge_copy(&self, batch: &StoredBatch) -> Verdict {
        let Some(LoggedBatch { producer, content: Content::Data(batch), .. }) = batch.logged() else {
            return Verdict::Append;
        };
        check_batch(self.producers.producers.get(&producer), batch, Origin::Replication, None, false)
    }
}

impl World {
    pub(in crate::world) fn producer_id_expiration_ms(&self) -> i64 {
        self.topic.config.broker.producer_id_expiration_ms.into()
    }

    pub(in crate::world) fn next_producer_id_check(&self, broker: &Broker, from: Tick) -> Tick {
        next_check(broker.duties.up_since, self.topic.config.broker.producer_id_check_ms.into(), from)
    }

    /// The first regular check that will forget a producer, if none of them writes again.
    pub(in crate::world) fn producers_expire(&self, broker: &Broker, replica: &Replica) -> Option<Tick> {
        let at = Tick(replica.producers.expires_at_ms(self.producer_id_expiration_ms())? - broker.clock_ahead_ms);
        Some(self.next_producer_id_check(broker, at.max(self.tick)))
    }

    /// May this leader append the batch, as far as its producer goes?
    pub(in crate::world) fn judge_producer(
        &self,
        leader: BrokerView<'_>,
        sent: &StoredBatch,
        is_guarded: bool,
    ) -> Verdict {
        let Some(LoggedBatch { producer, content: Content::Data(batch), .. }) = sent.logged() else {
            return Verdict::Append;
        };
        // Offsets in a transaction are not numbered.
        let is_numbered = batch.first_sequence >= 0 && self.topic.fences.sequence;
        let origin = if is_numbered { Origin::Client } else { Origin::Coordinator };
        let ProducerState { producers, verifications, .. } = &leader.producers;
        let is_verified = is_guarded || !self.topic.transaction_checks.verifies_partitions;
        check_batch(producers.get(&producer), batch, origin, verifications.get(&producer).copied(), is_verified)
    }

    /// As a leader that does not look at epochs takes a batch from the past: as the current producer's.
    pub(in crate::world) fn in_current_epoch(
        &self,
        leader: BrokerView<'_>,
        sent: &StoredBatch,
    ) -> Option<Arc<StoredBatch>> {
        if self.topic.fences.producer_epoch || sent.batch.attributes.is_control() {
            return None;
        }
        let current = leader.producers.producers.get(&sent.batch.producer_id)?.epoch;
        let mut blind = sent.clone();
        blind.batch.producer_epoch = current.max(sent.batch.producer_epoch);
        (blind != *sent).then(|| Arc::new(blind))
    }

    /// One that no producer has had.
    fn fresh_producer_id(&self) -> ProducerIdAndEpoch {
        ProducerIdAndEpoch { id: self.next_producer_id, epoch: ProducerEpoch(0) }
    }

    /// The next batches of the producer are of this epoch, and what is under way in this partition is sent
    /// again in it.
    pub(in crate::world) fn assign_producer_id(
        &mut self,
        partition: PartitionId,
        id: ProducerIndex,
        identity: ProducerIdAndEpoch,
    ) {
        self.next_producer_id = self.next_producer_id.max(ProducerId(identity.id.0 + 1));
        self.for_each_partition(|world, partition| {
            world.at_queue(partition, id, |at| {
                let sequences = &mut at.sequences;
                // One that has numbered nothing is as if it had never had another id.
                let is_new = *sequences == Sequences::of(sequences.producer);
                *sequences =
                    if is_new { Sequences::of(identity) } else { Sequences { producer: identity, ..*sequences } };
            });
        });
        self.at_producer(id, |at| at.had = identity);
        self.at_queue(partition, id, Queue::number_anew);
    }
}

impl Acting<'_> {
    /// A broker's regular check for producers that have been silent for too long.
    pub(in crate::world) fn expire_producers(&mut self, id: BrokerId) {
        let Some(broker) = self.view().broker(id) else { return };
        let expires = broker.producers.expires_at_ms(self.world.producer_id_expiration_ms());
        if expires.is_some_and(|at_ms| at_ms <= self.world.now_at(broker.node)) {
            self.emit(EventKind::ProducersExpired { broker: id });
        }
    }

    /// A program that begins gets a new producer id: nobody can tell what it sends from what was never sent.
    pub(in crate::world) fn ask_for_producer_id(&mut self, id: ProducerIndex) {
        let Some(settings) = self.view().queue(id).map(|queue| queue.settings) else {
            return;
        };
        if settings.transactional_id.is_some() {
            return self.initialize_transactions(id);
        }
        let lacks_one = |queue: &Queue| queue.settings.idempotence && !queue.sequences.is_idempotent();
        if self.view().queue(id).is_some_and(lacks_one) {
            let identity = self.world.fresh_producer_id();
            self.emit(EventKind::ProducerIdAssigned { producer: id, identity });
        }
    }

    /// The producer counts from 0 again, in a new epoch of its own making.
    pub(in crate::world) fn begin_producer_epoch(&mut self, id: ProducerIndex) {
        let Some(known) = self.view().queue(id).map(|queue| queue.sequences.producer) else { return };
        if known == ProducerIdAndEpoch::NONE || self.transaction_failed(id, ErrorCode::TransactionAbortable) {
            return;
        }
        let next =
            known.epoch.0.checked_add(1).map(|epoch| ProducerIdAndEpoch { epoch: ProducerEpoch(epoch), ..known });
        let identity = next.unwrap_or_else(|| self.world.fresh_producer_id());
        self.emit(EventKind::ProducerIdAssigned { producer: id, identity });
    }

    /// Once nothing is under way any more, what was given up without an answer is a gap, unless something later is
    /// there.
    pub(in crate::world) fn resolve_sequences(&mut self, id: ProducerIndex) {
        let is_gap =
            |queue: &Queue| queue.sequences.is_unresolved() && queue.asked.is_empty() && queue.again.is_empty();
        if self.view().queue(id).is_some_and(is_gap) {
            self.begin_producer_epoch(id);
        }
    }

    /// The leader lacks something before this batch. Is it on its way, or lost?
    pub(in crate::world) fn out_of_order(&mut self, id: ProducerIndex, first: i32) {
        let sequences = self.view().queue(id).map(|queue| queue.sequences);
        if sequences.is_some_and(|sequences| sequences.out_of_order(first) == OutOfOrder::BeginEpoch) {
            self.begin_producer_epoch(id);
        }
    }
}

/// What the producer is told of a batch that is not taken.
pub(in crate::world) fn refusal_of(verdict: Verdict) -> Option<ErrorCode> {
    match verdict {
        Verdict::Append | Verdict::Duplicate(_) => None,
        Verdict::InvalidProducerEpoch => Some(ErrorCode::InvalidProducerEpoch),
        Verdict::OutOfOrderSequence => Some(ErrorCode::OutOfOrderSequenceNumber),
        Verdict::NotVerified | Verdict::NotTransactional => Some(ErrorCode::InvalidTxnState),
    }
}
