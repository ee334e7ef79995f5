//! How a question of the course names the event that decides it: `event = { kind = "crashed", broker = 2 }`.

use kafka_lab_model::ids::{BrokerId, ConsumerIndex, Endpoint, Offset, ProducerIndex};
use kafka_lab_model::rules::offset_for_leader_epoch::LeaderAnswer;
use kafka_lab_sim::application::{HandlerEvent, Outcome};
use kafka_lab_sim::event::{ConsumerEvent, Event, EventKind};
use kafka_lab_sim::features::{CacheEvent, FeatureEvent, RecordState, ShareCause, ShareEvent, TierEvent, ZoneEvent};
use kafka_lab_sim::groups::member::MemberTurn;
use kafka_lab_sim::state::{Body, Message, MetadataRecord};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::transactions::TransactionState;
use kafka_lab_view::words;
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
            EventKind::DutiesPlanned { broker, .. } => {
                return *self == Self::LaggingFollowerKept { leader: *broker }
                    && words::lag_check(run, event).is_some();
            }
            EventKind::MessageSent { message, .. } => Self::of_response(message),
            EventKind::MetadataAppended { record, .. } => Self::of_metadata(record),
            kind => kind.feature().map_or_else(|| Self::of(event), Self::of_feature),
        };
        selector.as_ref() == Some(self)
    }

    fn of(event: &Event) -> Option<Self> {
        Some(match event.kind {
            EventKind::Crashed { at: Endpoint::Broker(broker), .. } => Self::Crashed { broker },
            EventKind::Crashed { at: Endpoint::Consumer(consumer), .. } => Self::ConsumerCrashed { consumer },
            EventKind::BecameLeader { broker, .. } => Self::BecameLeader { broker },
            EventKind::IsrCommitted { isr, .. } => Self::IsrCommitted { isr: isr.iter().collect() },
            EventKind::FollowerNoted { follower, log_end, .. } => Self::FollowerNoted { follower, log_end },
            EventKind::HighWatermarkAdvanced { broker, .. } => Self::HighWatermarkAdvanced { broker },
            EventKind::HighWatermarkLearned { broker, .. } => Self::HighWatermarkLearned { broker },
            EventKind::BatchAppended { broker, ref batch } => {
                Self::BatchAppended { broker, offset: batch.base_offset() }
            }
            EventKind::DuplicateFound { broker, .. } => Self::DuplicateFound { broker },
            EventKind::LogTruncated { broker, to, .. } => Self::LogTruncated { broker, to },
            EventKind::LogCleaned { broker, .. } => Self::LogCleaned { broker },
            EventKind::SegmentsDeleted { broker, .. } => Self::SegmentsDeleted { broker },
            EventKind::RecordAccumulated { ref record, .. } => Self::RecordAccumulated { value: record.value.clone()? },
            EventKind::ProducerIdAssigned { producer, .. } => Self::ProducerIdAssigned { producer },
            EventKind::TransactionTurned { broker, ref coordinated, .. }
                if coordinated.transaction.metadata().state == TransactionState::PrepareAbort =>
            {
                Self::AbortPrepared { coordinator: broker }
            }
            EventKind::ConsumerAdded { consumer, .. } => {
                Self::ConsumerAdded { consumer, partition: event.partition.map_or(0, |id| id.index) }
            }
            EventKind::ConsumerRestarted { consumer, .. } => Self::ConsumerRestarted { consumer },
            EventKind::RecordsRead { consumer, ref records, .. } => {
                Self::RecordsRead { consumer, offset: records.first()?.0 }
            }
            EventKind::RowChanged { consumer, offset, .. } => Self::RowChanged { consumer, offset },
            EventKind::RowLeft { consumer, offset, .. } => Self::RowLeft { consumer, offset },
            EventKind::PositionReset { consumer, .. } => Self::PositionReset { consumer },
            EventKind::OffsetCommitted { consumer, offset, .. } => Self::OffsetCommitted { consumer, offset },
            EventKind::AutoCommitted { consumer } => Self::AutoCommitted { consumer },
            EventKind::CommitRefused { consumer, .. } => Self::CommitRefused { consumer },
            EventKind::PartitionAssigned { consumer, .. } => Self::PartitionAssigned { consumer },
            EventKind::PartitionRevoked { consumer, .. } => Self::PartitionRevoked { consumer },
            EventKind::MemberTurned { consumer, turn: MemberTurn::Ended, .. } => Self::MemberEnded { consumer },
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

    fn of_feature(event: &FeatureEvent) -> Option<Self> {
        Some(match *event {
            FeatureEvent::Zone(ZoneEvent::ReplicaPreferred { consumer, .. }) => Self::ReplicaPreferred { consumer },
            FeatureEvent::Share(_, ShareEvent::RecordsChanged { ref cause, ref records, .. }) => {
                let offset = records.first()?.offset;
                match (cause, &records.first()?.after.state) {
                    (_, RecordState::Archived(_)) => Self::RecordArchived { offset },
                    (ShareCause::Acquired(_), _) => Self::RecordLocked { offset },
                    (ShareCause::LockExpired(_), _) => Self::LockExpired { offset },
                    _ => return None,
                }
            }
            FeatureEvent::Tier(TierEvent::Copied { broker, .. }) => Self::SegmentCopied { broker },
            FeatureEvent::Tier(TierEvent::CopyFailed { broker, .. }) => Self::SegmentCopyFailed { broker },
            FeatureEvent::Tier(TierEvent::RemoteRead { broker, .. }) => Self::RemoteRead { broker },
            FeatureEvent::Tier(TierEvent::ReplicaRebuilt { broker, .. }) => Self::ReplicaRebuilt { broker },
            FeatureEvent::Cache(broker, CacheEvent::Evicted { .. }) => Self::BatchesEvicted { broker },
            _ => return None,
        })
    }
}
