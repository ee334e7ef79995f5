//! What travels between the ends. Field names are those of Kafka's protocol.

use super::RequestFields;
use super::metadata::Written;
use super::transaction::TxnOffsets;
use crate::batch::StoredBatch;
use crate::client::ErrorCode;
use crate::command::{Acks, Link};
use crate::groups::{GroupAnswer, GroupRequest, Who};
use crate::ids::{
    BrokerId, ControllerId, Endpoint, GroupIndex, LeaderEpoch, MessageId, Offset, PartitionId, RecordId,
    TransactionalId,
};
use crate::rules::alter_partition::Proposal;
use crate::rules::alter_partition_check::AlterCheck;
use crate::rules::last_stable_offset::AbortedTxn;
use crate::rules::offset_for_leader_epoch::LeaderAnswer;
use crate::rules::quorum_fetch::{QuorumFetch, QuorumFetchCheck};
use crate::rules::quorum_voting::QuorumMessage;
use crate::rules::share_partition::{AcknowledgeType, MemberId};
use crate::transactions::{MarkerError, TransactionAnswer, TransactionRequest, TxnMarker};
use std::sync::Arc;

/// A request or an answer, immutable from the moment it is sent.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    pub id: MessageId,
    /// Whose partition it is about; the first, if it is about none.
    pub partition: PartitionId,
    pub body: Body,
    /// Brings nothing new: a fetch that repeats the last one, an answer without records or news.
    pub routine: bool,
    /// Only a client's request has them.
    pub(crate) fields: Option<Arc<RequestFields>>,
}

impl Message {
    pub(crate) fn fields(&self) -> &RequestFields {
        self.fields.as_deref().unwrap_or_else(|| RequestFields::empty())
    }

    #[must_use]
    pub fn link(&self) -> Link {
        Link { from: self.id.from, to: self.id.to }
    }

    /// Whether the eye need not follow it: it brings nothing new, or only controllers have a part in it. While none of
    /// them is active, brokers ask one after the other, again and again.
    #[must_use]
    pub fn is_quiet(&self) -> bool {
        let is_controller = |end| matches!(end, Endpoint::Controller(_));
        let finds_none = matches!(
            self.body,
            Body::BrokerHeartbeatResponse { answer: Err(ControllerError::NotController(_)), .. }
                | Body::BrokerRegistrationResponse { answer: Err(ControllerError::NotController(_)), .. }
        );
        let is_known = match &self.body {
            Body::Group { said, .. } => !said.is_news(),
            Body::GroupResponse { answer, .. } => !answer.is_news(),
            _ => false,
        };
        let kind = self.id.kind;
        self.routine
            || is_known
            || self.id.from == self.id.to
            || finds_none
            || kind.is_of_metadata()
            // The share group's own events say what these do.
            || kind.is_of_share_session()
            || is_controller(self.id.from) && is_controller(self.id.to)
    }

    /// What it says of each partition that it is about.
    pub fn parts(&self) -> impl Iterator<Item = (PartitionId, &Body)> {
        let (parts, alone) = match &self.body {
            Body::Parts(parts) => (parts.as_slice(), None),
            body => (&[][..], Some((self.partition, body))),
        };
        parts.iter().map(|part| (part.partition, &part.body)).chain(alone)
    }
}

/// What a request, or its answer, says of one partition.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Part {
    pub partition: PartitionId,
    /// As it would be alone.
    pub body: Body,
}

/// What a message says.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Body {
    /// About several partitions, ascending; all parts are of one kind.
    Parts(Vec<Part>),
    /// The producer's batch, its offsets still 0.
    Produce {
        batch: Arc<StoredBatch>,
        acks: Acks,
        /// How long the leader may keep it waiting: the producer's `request.timeout.ms`.
        timeout_ms: u32,
    },
    ProduceResponse {
        request: MessageId,
        answer: Result<Offset, ErrorCode>,
    },
    /// From a follower: "I hold everything below `offset`". From a consumer: its position.
    Fetch {
        offset: Offset,
        /// The leadership that the sender knows of; none if it does not say (KIP-320).
        leader_epoch: Option<LeaderEpoch>,
        /// The epoch of the sender's last record; none if it does not say.
        last_fetched: Option<LeaderEpoch>,
        /// A follower's broker epoch (KIP-903); −1 from a consumer.
        broker_epoch: i64,
        most_records: u32,
    },
    FetchResponse {
        request: MessageId,
        answer: Result<Fetched, ErrorCode>,
    },
    OffsetCommit {
        offset: Offset,
        /// Which member commits, in which generation; none if it is no member.
        who: Option<Arc<Who>>,
    },
    OffsetCommitResponse {
        request: MessageId,
        answer: Result<Offset, ErrorCode>,
    },
    /// What a member of a group asks its coordinator.
    Group {
        group: GroupIndex,
        said: Arc<GroupRequest>,
    },
    GroupResponse {
        request: MessageId,
        answer: Arc<GroupAnswer>,
    },
    /// What a producer, or a partition's leader, asks the coordinator of a transactional id.
    Transaction {
        id: TransactionalId,
        said: Arc<TransactionRequest>,
    },
    TransactionResponse {
        request: MessageId,
        answer: TransactionAnswer,
    },
    /// A coordinator has a transaction's end written into one of its partitions.
    WriteTxnMarkers {
        id: TransactionalId,
        marker: TxnMarker,
        /// The leader epoch of the coordinator's partition.
        coordinator_epoch: i32,
    },
    WriteTxnMarkersResponse {
        request: MessageId,
        id: TransactionalId,
        answer: Result<(), MarkerError>,
    },
    /// Offsets of a group, in a transaction.
    TxnOffsetCommit {
        id: TransactionalId,
        said: Arc<TxnOffsets>,
    },
    TxnOffsetCommitResponse {
        request: MessageId,
        answer: Result<(), ErrorCode>,
    },
    /// What a share consumer has made of records of one partition.
    ShareAcknowledge {
        group: GroupName,
        member: MemberId,
        records: Vec<(Delivery, AcknowledgeType)>,
    },
    ShareAcknowledgeResponse {
        request: MessageId,
        answer: Result<(), ErrorCode>,
    },
    /// The records that a leader has acquired for a share consumer.
    ShareFetchResponse {
        request: MessageId,
        records: Vec<Delivery>,
    },
    /// Where did this epoch end in the leader's log? (OffsetsForLeaderEpoch, KIP-101)
    OffsetForLeaderEpoch {
        leader_epoch: Option<LeaderEpoch>,
        asked: LeaderEpoch,
    },
    OffsetForLeaderEpochResponse {
        request: MessageId,
        answer: Result<LeaderAnswer, ErrorCode>,
    },
    /// A client asks who leads.
    Metadata,
    MetadataResponse {
        request: MessageId,
        leader: Option<BrokerId>,
        leader_epoch: LeaderEpoch,
    },
    /// A broker's start wants to be registered (KIP-631).
    BrokerRegistration {
        start: u32,
        /// The process before it stopped cleanly.
        clean: bool,
    },
    BrokerRegistrationResponse {
        request: MessageId,
        answer: Result<i64, ControllerError>,
    },
    BrokerHeartbeat {
        broker_epoch: i64,
        /// It has replayed the metadata below this.
        metadata_end: Offset,
        wants_to_stop: bool,
    },
    BrokerHeartbeatResponse {
        request: MessageId,
        answer: Result<HeartbeatAnswer, ControllerError>,
    },
    /// A broker fetches the metadata log.
    FetchMetadata {
        offset: Offset,
    },
    FetchMetadataResponse {
        request: MessageId,
        answer: Result<MetadataFetched, ControllerError>,
    },
    /// A leader asks for another ISR (KIP-497).
    AlterPartition {
        proposal: Proposal,
        /// Which start of each member is meant (KIP-903).
        broker_epochs: Vec<(BrokerId, i64)>,
        recovering: bool,
    },
    AlterPartitionResponse {
        request: MessageId,
        /// If accepted, it has the resulting ISR, without the replicas that a completed reassignment has removed.
        proposal: Proposal,
        answer: AlterCheck,
        /// The leadership in which the ISR counts: a later one, if the change that was accepted takes out a replica.
        leader_epoch: LeaderEpoch,
    },
    /// About votes and epochs, between controllers.
    Quorum(Arc<QuorumMessage>),
    /// A controller fetches the metadata log of the one that leads.
    FetchQuorum(QuorumFetch),
    FetchQuorumResponse {
        request: MessageId,
        answer: Result<QuorumFetched, QuorumRefusal>,
    },
}

/// A `group.id` in full, as `Names::resolve` gives it.
pub type GroupName = Arc<str>;

/// One delivery of a record to a share consumer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Delivery {
    pub partition: PartitionId,
    pub offset: Offset,
    pub record: RecordId,
    pub delivery_count: u16,
    pub broker: BrokerId,
    pub batch: Arc<StoredBatch>,
}

/// The metadata log from an offset on, committed or not, for a controller that follows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct QuorumFetched {
    /// The epoch of the leader that sends it.
    pub epoch: LeaderEpoch,
    /// The offset of the first.
    pub from: Offset,
    pub records: Vec<Written>,
    /// Everything below this is committed.
    pub committed: Offset,
}

/// A controller's refusal of another one's fetch, with what it knows of epoch and leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct QuorumRefusal {
    pub check: QuorumFetchCheck,
    pub epoch: LeaderEpoch,
    pub leader: Option<ControllerId>,
}

/// What a broker hears back on a heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct HeartbeatAnswer {
    pub fenced: bool,
    pub may_stop: bool,
}

/// Committed metadata records.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MetadataFetched {
    /// The offset of the first.
    pub from: Offset,
    pub records: Vec<Written>,
    /// Everything below this was committed when it was sent.
    pub committed: Offset,
}

/// A controller's refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ControllerError {
    /// `NOT_CONTROLLER`: this one does not lead the quorum; perhaps that one does.
    NotController(Option<ControllerId>),
    /// `DUPLICATE_BROKER_REGISTRATION`: the broker's former start still counts as alive.
    DuplicateBrokerRegistration,
    /// `STALE_BROKER_EPOCH`: another start of the broker has registered since.
    StaleBrokerEpoch,
}

/// The good answer to a fetch.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fetched {
    /// Whole batches; the first may begin below the offset that was asked for.
    pub batches: Vec<Arc<StoredBatch>>,
    /// As it stood before the fetch was counted.
    pub high_watermark: Offset,
    pub log_start: Offset,
    /// The logs part: of this epoch, or an older one, the leader has records up to there only. No batches come then.
    pub diverging: Option<(LeaderEpoch, Offset)>,
    /// For a reader of committed records: what it has to skip.
    pub aborted: Vec<AbortedTxn>,
    pub withheld: Option<Withheld>,
}

/// Why a fetch response has no records, although its partition does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Withheld {
    PreferredReadReplica(BrokerId),
    OffsetMovedToTieredStorage,
    RemoteReadFailed,
    RemoteReadTimedOut,
}

impl Withheld {
    pub(crate) fn of_failed_read(is_store_down: bool) -> Self {
        if is_store_down { Withheld::RemoteReadFailed } else { Withheld::RemoteReadTimedOut }
    }
}
