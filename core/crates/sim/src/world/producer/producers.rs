//! What a partition's replicas remember of idempotent producers (Kafka: `ProducerStateManager`).

use crate::event::{EventKind, LogEvent};
use crate::ids::{BrokerId, Offset, Tick};
use crate::log::logged_batch;
use crate::rules::producer_append::{Origin, Verdict, check_batch};
use crate::rules::producer_state::{Content, LoggedBatch, ProducerState};
use crate::rules::regular_check::next_check;
use crate::world::{Acting, Broker, BrokerView, ErrorCode, Replica, StoredBatch, World};
use std::sync::Arc;

/// `producer.id.expiration.ms`.
pub const PRODUCER_ID_EXPIRATION_MS: i64 = 86_400_000;
/// `producer.id.expiration.check.interval.ms`.
pub const PRODUCER_ID_CHECK_MS: i64 = 600_000;

impl StoredBatch {
    /// What it says of its producer; nothing if that isn't idempotent.
    pub fn logged(&self) -> Option<LoggedBatch> {
        logged_batch(&self.batch).ok().flatten()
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
}

impl Acting<'_> {
    /// A broker's regular check for producers that have been silent for too long.
    pub(in crate::world) fn expire_producers(&mut self, id: BrokerId) {
        let Some(broker) = self.view().broker(id) else { return };
        let expires = broker.producers.expires_at_ms(self.world.producer_id_expiration_ms());
        if expires.is_some_and(|at_ms| at_ms <= self.world.now_at(broker.node)) {
            self.emit(EventKind::Log(LogEvent::ProducersExpired { broker: id }));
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
