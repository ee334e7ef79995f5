//! How a question of the course names the event that decides it: `event = { kind = "crashed", broker = 2 }`.

use kafka_lab_analysis::words;
use kafka_lab_model::ids::{BrokerId, ConsumerIndex, Endpoint, Offset, ProducerIndex};
use kafka_lab_model::rules::offset_for_leader_epoch::LeaderAnswer;
use kafka_lab_sim::application::{HandlerEvent, Outcome};
use kafka_lab_sim::event::{
    BrokerEvent, ConsumerEvent, ControllerEvent, Event, EventKind, GroupEvent, LogEvent, NetworkEvent, ProcessEvent,
    ProducerEvent, ReplicaEvent, TransactionEvent,
};
use kafka_lab_sim::features::{CacheEvent, RecordState, ShareCause, ShareEvent, TierEvent, ZoneEvent};
use kafka_lab_sim::groups::member::MemberTurn;
use kafka_lab_sim::state::{Body, Message, MetadataRecord};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::transactions::TransactionState;
use serde::Deserialize;

/// Only what the course needs. Clients go by their number, so `consumer = 2` is `c2`. An `offset` is the first one
/// of a batch or a poll.
#[derive(Clone, PartialEq, Eq, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case", deny_unknown_fields)]
// rustfmt would give every field a line of its own, because a few variants have comments.
#[rustfmt::skip]
pub(super) enum EventSelector {
    /// The point of the question is that nothing happens.
    Nothing,

    Crashed { broker: BrokerId },
    BrokerFenced { broker: BrokerId },
    LeaderElected { broker: BrokerId },
    BecameLeader { broker: BrokerId },
    IsrCommitted { isr: Vec<BrokerId> },
    /// A lag check keeps a follower that the next one would remove.
    LaggingFollowerKept { leader: BrokerId },
    FollowerNoted { follower: BrokerId, log_end: Offset },
    HighWatermarkAdvanced { broker: BrokerId },
    HighWatermarkLearned { broker: BrokerId },

    BatchAppended { broker: BrokerId, offset: Offset },
    DuplicateFound { broker: BrokerId },
    LogTruncated { broker: BrokerId, to: Offset },
    LogCleaned { broker: BrokerId },
    SegmentsDeleted { broker: BrokerId },

    // These are the moments at which a broker sends its response.
    ProduceAccepted { producer: ProducerIndex },
    ProduceRefused { producer: ProducerIndex },
    RecordsSentToFollower { follower: BrokerId },
    RecordsSentToConsumer { consumer: ConsumerIndex },
    EpochEndSent { broker: BrokerId, end: Offset },

    RecordAccumulated { value: String },
    ProducerIdAssigned { producer: ProducerIndex },
    AbortPrepared { coordinator: BrokerId },

    ConsumerAdded { consumer: ConsumerIndex, partition: u16 },
    ConsumerCrashed { consumer: ConsumerIndex },
    ConsumerRestarted { consumer: ConsumerIndex },
    RecordsRead { consumer: ConsumerIndex, offset: Offset },
    RowChanged { consumer: ConsumerIndex, offset: Offset },
    RowLeft { consumer: ConsumerIndex, offset: Offset },
    PositionReset { consumer: ConsumerIndex },
    OffsetCommitted { consumer: ConsumerIndex, offset: Offset },
    AutoCommitted { consumer: ConsumerIndex },
    CommitRefused { consumer: ConsumerIndex },
    PartitionAssigned { consumer: ConsumerIndex },
    PartitionRevoked { consumer: ConsumerIndex },
    MemberEnded { consumer: ConsumerIndex },
    ReplicaPreferred { consumer: ConsumerIndex },

    RecordLocked { offset: Offset },
    LockExpired { offset: Offset },
    RecordArchived { offset: Offset },

    SegmentCopied { broker: BrokerId },
    SegmentCopyFailed { broker: BrokerId },
    RemoteRead { broker: BrokerId },
    ReplicaRebuilt { broker: BrokerId },

    BatchesEvicted { broker: BrokerId },

    Counted { offset: Offset },
    DroppedAsLate,
    StoreRestored,
}

impl EventSelector {
    pub(super) fn matches(&self, run: &Run, event: &Event) -> bool {
        let selector = match &event.kind {
            // Planning a broker's duties is routine, so only the world can tell whether a check took place.
            EventKind::Broker(BrokerEvent::DutiesPlanned { broker, .. }) => {
                return *self == Self::LaggingFollowerKept { leader: *broker }
                    && words::lag_check(run, event).is_some();
            }
            EventKind::Network(NetworkEvent::MessageSent { message, .. }) => Self::of_response(message),
            EventKind::Controller(ControllerEvent::MetadataAppended { record, .. }) => Self::of_metadata(record),
            kind if kind.is_of_features() => Self::of_feature(kind),
            _ => Self::of(event),
        };
        selector.as_ref() == Some(self)
    }

    fn of(event: &Event) -> Option<Self> {
        Some(match event.kind {
            EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Broker(broker), .. }) => Self::Crashed { broker },
            EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Consumer(consumer), .. }) => {
                Self::ConsumerCrashed { consumer }
            }
            EventKind::Replica(ReplicaEvent::BecameLeader { broker, .. }) => Self::BecameLeader { broker },
            EventKind::Replica(ReplicaEvent::IsrCommitted { isr, .. }) => {
                Self::IsrCommitted { isr: isr.iter().collect() }
            }
            EventKind::Replica(ReplicaEvent::FollowerNoted { follower, log_end, .. }) => {
                Self::FollowerNoted { follower, log_end }
            }
            EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { broker, .. }) => {
                Self::HighWatermarkAdvanced { broker }
            }
            EventKind::Replica(ReplicaEvent::HighWatermarkLearned { broker, .. }) => {
                Self::HighWatermarkLearned { broker }
            }
            EventKind::Log(LogEvent::BatchAppended { broker, ref batch }) => {
                Self::BatchAppended { broker, offset: batch.base_offset() }
            }
            EventKind::Log(LogEvent::DuplicateFound { broker, .. }) => Self::DuplicateFound { broker },
            EventKind::Log(LogEvent::LogTruncated { broker, to, .. }) => Self::LogTruncated { broker, to },
            EventKind::Log(LogEvent::LogCleaned { broker, .. }) => Self::LogCleaned { broker },
            EventKind::Log(LogEvent::SegmentsDeleted { broker, .. }) => Self::SegmentsDeleted { broker },
            EventKind::Producer(_, ProducerEvent::RecordAccumulated { ref record, .. }) => {
                Self::RecordAccumulated { value: record.value.clone()? }
            }
            EventKind::Producer(producer, ProducerEvent::ProducerIdAssigned { .. }) => {
                Self::ProducerIdAssigned { producer }
            }
            EventKind::Transaction(TransactionEvent::TransactionTurned { broker, ref coordinated, .. })
                if coordinated.transaction.metadata().state == TransactionState::PrepareAbort =>
            {
                Self::AbortPrepared { coordinator: broker }
            }
            EventKind::Consumer(consumer, ConsumerEvent::ConsumerAdded { .. }) => {
                Self::ConsumerAdded { consumer, partition: event.partition.map_or(0, |id| id.index) }
            }
            EventKind::Consumer(consumer, ConsumerEvent::ConsumerRestarted { .. }) => {
                Self::ConsumerRestarted { consumer }
            }
            EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { ref records, .. }) => {
                Self::RecordsRead { consumer, offset: records.first()?.0 }
            }
            EventKind::Consumer(consumer, ConsumerEvent::RowChanged { offset, .. }) => {
                Self::RowChanged { consumer, offset }
            }
            EventKind::Consumer(consumer, ConsumerEvent::RowLeft { offset, .. }) => Self::RowLeft { consumer, offset },
            EventKind::Consumer(consumer, ConsumerEvent::PositionReset { .. }) => Self::PositionReset { consumer },
            EventKind::Group(GroupEvent::OffsetCommitted {
                sender: Some(Endpoint::Consumer(consumer)),
                offset,
                ..
            }) => Self::OffsetCommitted { consumer, offset },
            EventKind::Consumer(consumer, ConsumerEvent::AutoCommitted) => Self::AutoCommitted { consumer },
            EventKind::Consumer(consumer, ConsumerEvent::CommitRefused { .. }) => Self::CommitRefused { consumer },
            EventKind::Consumer(consumer, ConsumerEvent::PartitionAssigned { .. }) => {
                Self::PartitionAssigned { consumer }
            }
            EventKind::Consumer(consumer, ConsumerEvent::PartitionRevoked { .. }) => {
                Self::PartitionRevoked { consumer }
            }
            EventKind::Consumer(consumer, ConsumerEvent::MemberTurned { turn: MemberTurn::Ended, .. }) => {
                Self::MemberEnded { consumer }
            }
            EventKind::Consumer(_, ConsumerEvent::Handler(ref event)) => return Self::of_handler(event),
            _ => return None,
        })
    }

    fn of_handler(event: &HandlerEvent) -> Option<Self> {
        Some(match *event {
            HandlerEvent::Processed { offset, outcome: Outcome::Counted { .. }, .. } => Self::Counted { offset },
            HandlerEvent::Processed { outcome: Outcome::Late { .. }, .. } => Self::DroppedAsLate,
            HandlerEvent::RestoreFinished { .. } => Self::StoreRestored,
            _ => return None,
        })
    }

    fn of_metadata(record: &MetadataRecord) -> Option<Self> {
        Some(match *record {
            MetadataRecord::BrokerRegistrationChange { broker, fenced: true, .. } => Self::BrokerFenced { broker },
            MetadataRecord::PartitionChange { ref partition, elected: Some(_) } => {
                Self::LeaderElected { broker: partition.leader? }
            }
            _ => return None,
        })
    }

    fn of_response(message: &Message) -> Option<Self> {
        let Endpoint::Broker(broker) = message.id.from else { return None };
        let has_records = matches!(&message.body, Body::FetchResponse { answer: Ok(it), .. } if !it.batches.is_empty());
        Some(match (&message.body, message.id.to) {
            (_, Endpoint::Broker(follower)) if has_records => Self::RecordsSentToFollower { follower },
            (_, Endpoint::Consumer(consumer)) if has_records => Self::RecordsSentToConsumer { consumer },
            (Body::ProduceResponse { answer, .. }, Endpoint::Producer(producer)) => match answer {
                Ok(_) => Self::ProduceAccepted { producer },
                Err(_) => Self::ProduceRefused { producer },
            },
            (Body::OffsetForLeaderEpochResponse { answer: Ok(answer), .. }, _) => match *answer {
                LeaderAnswer::Ends { end, .. } | LeaderAnswer::EndsAt(end) => Self::EpochEndSent { broker, end },
                LeaderAnswer::Undefined => return None,
            },
            _ => return None,
        })
    }

    fn of_feature(event: &EventKind) -> Option<Self> {
        Some(match *event {
            EventKind::Zone(ZoneEvent::ReplicaPreferred { consumer, .. }) => Self::ReplicaPreferred { consumer },
            EventKind::Share(_, ShareEvent::RecordsChanged { ref cause, ref records, .. }) => {
                let offset = records.first()?.offset;
                match (cause, &records.first()?.after.state) {
                    (_, RecordState::Archived(_)) => Self::RecordArchived { offset },
                    (ShareCause::Acquired(_), _) => Self::RecordLocked { offset },
                    (ShareCause::LockExpired(_), _) => Self::LockExpired { offset },
                    _ => return None,
                }
            }
            EventKind::Tier(TierEvent::Copied { broker, .. }) => Self::SegmentCopied { broker },
            EventKind::Tier(TierEvent::CopyFailed { broker, .. }) => Self::SegmentCopyFailed { broker },
            EventKind::Tier(TierEvent::RemoteRead { broker, .. }) => Self::RemoteRead { broker },
            EventKind::Tier(TierEvent::ReplicaRebuilt { broker, .. }) => Self::ReplicaRebuilt { broker },
            EventKind::Cache(broker, CacheEvent::Evicted { .. }) => Self::BatchesEvicted { broker },
            _ => return None,
        })
    }
}
