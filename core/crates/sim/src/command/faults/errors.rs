//! The errors that a rule can inject, and the requests that Kafka 4.3.1 answers with each of them.

use super::Stage;
use crate::client::ApiKey::{self, *};
use crate::client::ErrorCode::{self, *};
use std::sync::LazyLock;

/// The only requests that Kafka answers with the error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Precondition {
    None,
    AcksAll,
    Idempotent,
    Transactional,
    /// From a member that its coordinator knows.
    Member,
    /// From such a member of a classic group.
    ClassicMember,
    /// From such a member that uses the consumer protocol.
    ConsumerMember,
    StaticMember,
    /// An `OffsetFetch` with `require_stable`.
    RequiresStable,
}

use Precondition::{
    AcksAll, ClassicMember, ConsumerMember, Idempotent, Member, RequiresStable, StaticMember, Transactional,
};

type Row = (&'static [ApiKey], &'static [ErrorCode], Precondition);

const ANY: Precondition = Precondition::None;
const COORDINATOR_GONE: &[ErrorCode] = &[NotCoordinator, CoordinatorNotAvailable];
const TOPIC_CHANGES: &[ApiKey] = &[CreateTopics, CreatePartitions, DeleteTopics];

/// A coordinator that is loading accepts a `Heartbeat`, and answers `SyncGroup` with `REBALANCE_IN_PROGRESS`.
#[rustfmt::skip]
const WAIT_FOR_LOADING: &[ApiKey] = &[
    JoinGroup, LeaveGroup, ConsumerGroupHeartbeat, ShareGroupHeartbeat, OffsetCommit, OffsetFetch, TxnOffsetCommit,
    AddPartitionsToTxn, AddOffsetsToTxn, EndTxn, DescribeGroups, ConsumerGroupDescribe, DeleteGroups, OffsetDelete,
];

/// The broker has done nothing for the request.
const REJECTED: &[Row] = &[
    (&[Produce, Fetch, ListOffsets, OffsetForLeaderEpoch], &[NotLeaderOrFollower, UnknownTopicOrPartition], ANY),
    (&[Produce, Fetch, ListOffsets, OffsetForLeaderEpoch], &[KafkaStorageError], ANY),
    (&[Produce, Fetch], &[CorruptMessage, UnknownServerError], ANY),
    (&[Produce], &[MessageTooLarge, RecordListTooLarge, InvalidRecord, InvalidTimestamp], ANY),
    (&[Produce], &[NotEnoughReplicas], AcksAll),
    (&[Produce], &[OutOfOrderSequenceNumber], Idempotent),
    (&[Produce, TxnOffsetCommit], &[InvalidProducerEpoch, InvalidTxnState, TransactionAbortable], Transactional),
    (&[Fetch], &[OffsetOutOfRange], ANY),
    (&[Fetch, ListOffsets, OffsetForLeaderEpoch], &[FencedLeaderEpoch, UnknownLeaderEpoch], ANY),
    (&[FindCoordinator], &[CoordinatorNotAvailable], ANY),
    (WAIT_FOR_LOADING, &[NotCoordinator, CoordinatorNotAvailable, CoordinatorLoadInProgress], ANY),
    (&[SyncGroup, Heartbeat], COORDINATOR_GONE, ANY),
    (&[OffsetCommit, TxnOffsetCommit], &[OffsetMetadataTooLarge], ANY),
    (&[JoinGroup, SyncGroup, Heartbeat, ConsumerGroupHeartbeat], &[UnknownMemberId], Member),
    (&[OffsetCommit, TxnOffsetCommit], &[UnknownMemberId], Member),
    (&[SyncGroup, Heartbeat, OffsetCommit], &[RebalanceInProgress, IllegalGeneration], ClassicMember),
    (&[TxnOffsetCommit], &[IllegalGeneration], ClassicMember),
    (&[OffsetCommit], &[StaleMemberEpoch], ConsumerMember),
    (&[ConsumerGroupHeartbeat], &[FencedMemberEpoch], Member),
    (&[InitProducerId], &[CoordinatorLoadInProgress], ANY),
    (&[InitProducerId], &[NotCoordinator, CoordinatorNotAvailable, ConcurrentTransactions], Transactional),
    (&[AddPartitionsToTxn, AddOffsetsToTxn, EndTxn], &[ConcurrentTransactions, ProducerFenced], ANY),
    (&[AddPartitionsToTxn, AddOffsetsToTxn, EndTxn], &[InvalidProducerIdMapping], ANY),
    (&[EndTxn], &[InvalidTxnState], ANY),
    (&[ListOffsets], &[OffsetNotAvailable], ANY),
    (&[JoinGroup, SyncGroup, Heartbeat, OffsetCommit, TxnOffsetCommit], &[FencedInstanceId], StaticMember),
    (&[ConsumerGroupHeartbeat], &[FencedInstanceId], StaticMember),
    (&[ShareFetch, ShareAcknowledge], &[ShareSessionNotFound, InvalidShareSessionEpoch], ANY),
    (TOPIC_CHANGES, &[RequestTimedOut], ANY),
];

/// The request has taken effect, but the broker can't confirm that.
const APPLIED: &[Row] = &[
    (&[Produce], &[NotEnoughReplicasAfterAppend, RequestTimedOut, NotLeaderOrFollower], AcksAll),
    (&[Metadata], &[LeaderNotAvailable], ANY),
    (&[OffsetFetch], &[UnstableOffsetCommit], RequiresStable),
    (&[OffsetCommit, TxnOffsetCommit, EndTxn], COORDINATOR_GONE, ANY),
    (TOPIC_CHANGES, &[RequestTimedOut], ANY),
];

/// `None` if Kafka doesn't return this error at this stage.
pub(crate) fn precondition(api: ApiKey, error: ErrorCode, stage: Stage) -> Option<Precondition> {
    let rows = if stage == Stage::Request { REJECTED } else { APPLIED };
    rows.iter().find(|(apis, errors, _)| apis.contains(&api) && errors.contains(&error)).map(|row| row.2)
}

/// The stages at which Kafka returns this error, the earlier one first.
pub(super) fn stages(api: ApiKey, error: ErrorCode) -> impl Iterator<Item = Stage> {
    Stage::ALL.into_iter().filter(move |stage| precondition(api, error, *stage).is_some())
}

pub(super) fn names(api: ApiKey) -> &'static [&'static str] {
    static NAMES: LazyLock<Vec<Vec<&str>>> = LazyLock::new(|| {
        let of = |api| ErrorCode::ALL.iter().filter(move |error| stages(api, **error).next().is_some());
        ApiKey::ALL.iter().map(|api| of(*api).map(|error| error.name()).collect()).collect()
    });
    ApiKey::ALL.iter().position(|other| *other == api).map_or(&[], |index| &NAMES[index])
}
