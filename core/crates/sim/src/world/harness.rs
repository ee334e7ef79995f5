//! A world whose first broker is called directly, without clients. `kafka-lab verify` needs that, because Kafka's test
//! vectors contain requests that no correct client would send.
//!
//! Nothing is decided here. Each function calls one handler, and reads the outcome from its events.

use super::{Acting, Body, Broker, ErrorCode, Fetched, Recording, Replica, StoredBatch, World};
use crate::command::{Acks, Command, Script};
use crate::event::{EventKind, LogEvent, NetworkEvent, ReplicaEvent};
use crate::ids::{
    BrokerId, ConsumerIndex, Endpoint, LeaderEpoch, MessageId, MessageKind, Offset, PartitionId, ProducerIndex, Tick,
    TransactionalId,
};
use crate::rules::roll::Roll;
use crate::rules::truncation::TruncationPoint;
use crate::state::{InTransaction, Message, RequestFields, TxnOffsets};
use crate::transactions::{TransactionAnswer, TransactionRequest, TxnMarker};
use std::sync::Arc;

pub use super::broker::transaction_leader::MarkerRefused;

const BROKER: BrokerId = BrokerId(1);
/// The sender of requests. No world of a harness has this producer, so nobody reacts to the replies.
const CLIENT: Endpoint = Endpoint::Producer(ProducerIndex(1));

#[derive(Debug)]
pub struct Harness {
    world: World,
    /// The events since the last request began.
    recording: Recording,
    requests: u32,
}

/// Where a batch is in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Appended {
    pub base: Offset,
    /// It was there already.
    pub is_duplicate: bool,
}

impl Harness {
    /// The world at the end of this script.
    pub fn after(script: &str) -> Harness {
        let recording = Recording::at_most(usize::MAX);
        let mut harness = Harness { world: World::without_causes(0), recording, requests: 0 };
        Script::parse(script).script.commands().for_each(|command| harness.perform(command));
        harness
    }

    pub fn world(&self) -> &World {
        &self.world
    }

    pub fn broker(&self) -> Option<&Broker> {
        self.world.brokers.get(&BROKER)
    }

    pub fn replica(&self, partition: PartitionId) -> Option<&Replica> {
        self.world.replica(BROKER, partition)
    }

    fn perform(&mut self, command: &Command) {
        self.world.execute(command, &mut self.recording);
    }

    fn act<T>(&mut self, act: impl FnOnce(&mut Acting<'_>) -> T) -> T {
        self.world.act(PartitionId::FIRST, &mut self.recording, act)
    }

    /// Everything that is due until then happens.
    pub fn wait_until(&mut self, until: Tick) {
        let ms = u32::try_from(until.0 - self.world.tick.0).unwrap_or(0);
        self.act(|acting| acting.wait(ms, None));
    }

    /// Sets the clock. No timer fires.
    pub fn jump_to(&mut self, to: Tick) {
        let ms = to.0.saturating_sub(self.world.tick.0);
        self.act(|acting| acting.emit(EventKind::TimePassed { ms }));
    }

    fn next_request(&mut self, kind: MessageKind, from: Endpoint) -> MessageId {
        self.recording.forget();
        self.requests += 1;
        MessageId { kind, from, to: BROKER.into(), count: self.requests }
    }

    /// Hands a request to the broker as if it had just been read from a connection.
    fn submit(&mut self, id: MessageId, partition: PartitionId, body: Body, fields: RequestFields) {
        let fields = Arc::new(fields);
        self.world.network.begin_request(id, &fields);
        let message = Message { id, partition, body, routine: false, fields: Some(fields) };
        self.act(|acting| acting.on(partition, |acting| acting.handle_request(BROKER, &message)));
    }

    /// The reply to a request, once everything that takes no time has happened.
    fn reply_to(&mut self, request: MessageId) -> Option<&Body> {
        self.wait_until(self.world.tick);
        self.recording.events.iter().find_map(|event| match &event.kind {
            EventKind::Network(NetworkEvent::MessageSent { message, .. })
                if message.body.request() == Some(request) =>
            {
                Some(&message.body)
            }
            _ => None,
        })
    }
}

/// Requests. Each returns its reply, or none if the broker hasn't answered.
impl Harness {
    /// `InitProducerId`, `AddPartitionsToTxn`, `EndTxn`.
    pub fn ask_coordinator(&mut self, id: TransactionalId, said: &TransactionRequest) -> Option<TransactionAnswer> {
        let request = self.next_request(said.kind(), CLIENT);
        self.act(|acting| acting.transaction_asked(BROKER, request, id, said));
        let Body::TransactionResponse { answer, .. } = self.reply_to(request)? else { return None };
        Some(*answer)
    }

    /// `Produce`, with `acks=1`. Under `schedule hand`, the transaction's coordinator always agrees.
    pub fn produce(
        &mut self,
        partition: PartitionId,
        batch: StoredBatch,
        transaction: Option<InTransaction>,
    ) -> Option<Result<Appended, ErrorCode>> {
        let (request, batch) = (self.next_request(MessageKind::Produce, CLIENT), Arc::new(batch));
        let body = Body::Produce { batch, acks: Acks::Leader, timeout_ms: u32::MAX };
        self.submit(request, partition, body, RequestFields { transaction, ..RequestFields::default() });
        self.act(|acting| {
            acting.on(partition, |acting| {
                let held = acting.view().leading(BROKER).and_then(|(_, leading)| leading.held.last()?.asked);
                if let Some(asked) = held.filter(|_| !acting.world.runs_by_itself()) {
                    acting.coordinator_answered(BROKER, asked.request, Ok(None));
                }
            });
        });
        let Body::ProduceResponse { answer, .. } = *self.reply_to(request)? else { return None };
        let is_duplicate = self
            .recording
            .events
            .iter()
            .any(|event| matches!(event.kind, EventKind::Log(LogEvent::DuplicateFound { .. })));
        Some(answer.map(|base| Appended { base, is_duplicate }))
    }

    /// `TxnOffsetCommit`.
    pub fn commit_offsets(&mut self, transaction: InTransaction, said: TxnOffsets) -> Option<Result<(), ErrorCode>> {
        let request = self.next_request(MessageKind::TxnOffsetCommit, CLIENT);
        let fields = self.world.commit_fields(said.consumer, &said.offsets);
        let body = Body::TxnOffsetCommit { id: transaction.id, said: Arc::new(said) };
        self.submit(request, PartitionId::FIRST, body, RequestFields { transaction: Some(transaction), ..fields });
        let Body::TxnOffsetCommitResponse { answer, .. } = self.reply_to(request)? else { return None };
        Some(*answer)
    }

    /// `Fetch` from offset 0, with this consumer's isolation level.
    pub fn fetch(&mut self, consumer: ConsumerIndex, partition: PartitionId) -> Option<Fetched> {
        let request = self.next_request(MessageKind::Fetch, consumer.into());
        let (offset, most_records) = (Offset::ZERO, u32::MAX);
        let body = Body::Fetch { offset, leader_epoch: None, last_fetched: None, broker_epoch: -1, most_records };
        self.submit(request, partition, body, self.world.fetch_fields(consumer));
        let Body::FetchResponse { answer, .. } = self.reply_to(request)? else { return None };
        answer.clone().ok()
    }
}

/// What can happen to the log of the first partition, whatever the broker's role in it.
impl Harness {
    /// As a leader does.
    pub fn append_marker(&mut self, marker: TxnMarker, coordinator_epoch: i32) -> Result<Offset, MarkerRefused> {
        self.act(|acting| acting.take_marker(BROKER, marker, coordinator_epoch)).map(|(base, _)| base)
    }

    /// As a follower does.
    pub fn append_copy(&mut self, batch: &StoredBatch) -> Result<Offset, ErrorCode> {
        let base = self.log_end();
        let batch = Arc::new(batch.placed(base, LeaderEpoch(0)));
        self.act(|acting| acting.append_copy(BROKER, &batch)).map(|()| base)
    }

    pub fn set_high_watermark(&mut self, to: Offset) {
        let from = self.replica(PartitionId::FIRST).map_or(Offset::ZERO, |replica| replica.high_watermark);
        let to = to.clamp(Offset::ZERO, self.log_end());
        self.act(|acting| {
            acting.emit(EventKind::Replica(ReplicaEvent::HighWatermarkLearned { broker: BROKER, from, to }))
        });
    }

    pub fn roll(&mut self) {
        let base = self.log_end();
        self.act(|acting| {
            acting.emit(EventKind::Log(LogEvent::SegmentRolled { broker: BROKER, base, why: Roll::Size }))
        });
    }

    pub fn truncate(&mut self, to: Offset) {
        self.act(|acting| acting.cut_log(BROKER, TruncationPoint::LeaderEnd(to)));
    }

    pub fn expire_producers(&mut self) {
        self.act(|acting| acting.expire_producers(BROKER));
    }

    /// A clean stop, and a start.
    pub fn restart(&mut self) {
        self.perform(&Command::Stop { broker: BROKER });
        self.perform(&Command::Start { at: BROKER.into() });
    }

    fn log_end(&self) -> Offset {
        self.replica(PartitionId::FIRST).map_or(Offset::ZERO, |replica| replica.log.log_end())
    }
}
