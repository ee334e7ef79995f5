//! The settings behind each cause. A setting is named only if another value would have changed the outcome.

use std::fmt;

use super::Cause;
use crate::command::{Acks, GroupProtocol, OffsetReset};
use crate::groups::member::FatalGroupError;
use crate::ids::TopicName;
use crate::rules::commit_rule::CommitRule;
use crate::seam::Part;
use crate::world::World;

/// A setting and its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    pub name: &'static str,
    pub value: String,
}

impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}={}", self.name, self.value)
    }
}

macro_rules! settings {
    ($($name:literal = $value:expr),*) => { vec![$(Setting { name: $name, value: $value.to_string() }),*] };
}

impl Cause {
    /// Avoids blaming one of Kafka's rules or settings where this world runs custom code instead.
    pub(super) fn or_custom_rule(self, world: &World) -> Cause {
        use Cause::*;
        let parts: &[Part] = match self {
            RetentionTime { .. } | RetentionSize { .. } => &[Part::SegmentsToDelete],
            NoLeader { .. } | UncleanElection { .. } => &[Part::ChooseLeader],
            Truncated { .. } => &[Part::TruncateTo],
            CommittedTooEarly { .. } | NotReplicated { acks: Acks::All } => &[Part::HighWatermark, Part::HandleWrite],
            NotEnoughReplicas { .. } => &[Part::HandleWrite],
            MistakenForDuplicate
            | OutOfSequence { .. }
            | Retried { idempotence: true }
            | Overtaken { idempotence: true, .. } => &[Part::CheckBatch],
            _ => &[],
        };
        parts.iter().copied().find(|part| world.replaces(*part)).map_or(self, CustomRule)
    }

    /// The settings behind it, the most important first. A plain fault, such as a cut link, has none.
    #[must_use]
    #[expect(clippy::too_many_lines, reason = "a table with one row per cause")]
    pub fn settings(self) -> Vec<Setting> {
        use Cause::*;
        match self {
            UncleanElection { enabled: true, .. } => settings!["unclean.leader.election.enable" = true],
            // These already have their safest value.
            NotReplicated { acks: Acks::All }
            | Retried { idempotence: true }
            | Overtaken { idempotence: true, .. }
            | NoCoordinator { replicas: 3.., .. }
            | CustomRule(_) => Vec::new(),
            LockExpired { lock_ms } => settings!["share.record.lock.duration.ms" = lock_ms],
            WindowFull { locks } => settings!["share.partition.max.record.locks" = locks],
            NotReplicated { acks } => settings!["acks" = acks],
            CommittedTooEarly { rule: CommitRule::InSyncReplicas, min_in_sync } | NotEnoughReplicas { min_in_sync } => {
                settings!["min.insync.replicas" = min_in_sync]
            }
            CommittedTooEarly { rule, .. } => settings!["commit-rule" = rule.word()],
            PowerLoss { replicas: 1, .. } | ReplicaErased { replicas: 1, .. } | NoLeader { replicas: 1, .. } => {
                settings!["replication.factor" = 1]
            }
            PowerLoss { acks, min_in_sync, .. } | ReplicaErased { acks, min_in_sync, .. } => {
                match (acks, min_in_sync) {
                    (Acks::All, 1) => settings!["min.insync.replicas" = 1],
                    (Acks::All, _) => Vec::new(),
                    _ => settings!["acks" = acks],
                }
            }
            Truncated { rule, .. } => settings!["truncation-rule" = rule.word()],
            RequestDropped | RequestRejected { .. } => settings!["acks" = Acks::None],
            ProducerCrashed { linger_ms } => settings!["linger.ms" = linger_ms],
            DeliveryTimeout { timeout_ms, .. } => settings!["delivery.timeout.ms" = timeout_ms],
            RetriesExhausted { retries, .. } => settings!["retries" = retries],
            OutOfSequence { .. } | NoProducerId => settings!["enable.idempotence" = true],
            RequestTooLarge { max_bytes } => settings!["max.request.size" = max_bytes],
            BatchTooLarge { max_bytes } => settings!["max.message.bytes" = max_bytes],
            LargerThanBuffer { buffer_memory_bytes } => settings!["buffer.memory" = buffer_memory_bytes],
            BufferFull { buffer_memory_bytes, max_block_ms } => {
                settings!["buffer.memory" = buffer_memory_bytes, "max.block.ms" = max_block_ms]
            }
            NoMetadata { max_block_ms, .. } | CallTimedOut { max_block_ms } => settings!["max.block.ms" = max_block_ms],
            MissingKey => settings!["cleanup.policy" = "compact"],
            Retried { idempotence } | Overtaken { idempotence, max_in_flight: 1 } => {
                settings!["enable.idempotence" = idempotence]
            }
            Overtaken { idempotence, max_in_flight } => {
                settings!["enable.idempotence" = idempotence, "max.in.flight.requests.per.connection" = max_in_flight]
            }
            PollIntervalExceeded { interval_ms, max_poll_records } => {
                settings!["max.poll.interval.ms" = interval_ms, "max.poll.records" = max_poll_records]
            }
            StoppedBeforeCommit { auto_commit_ms, .. } | RevokedBeforeCommit { auto_commit_ms } => match auto_commit_ms
            {
                Some(ms) => settings!["auto.commit.interval.ms" = ms],
                None => settings!["enable.auto.commit" = false],
            },
            SlowRebalance { interval_ms } => settings!["max.poll.interval.ms" = interval_ms],
            MemberExpelled { session_ms: Some(ms), .. } | OwnerGone { session_ms: Some(ms), .. } => {
                settings!["session.timeout.ms" = ms]
            }
            OffsetsExpired { retention_minutes, reset } => {
                settings!["offsets.retention.minutes" = retention_minutes, "auto.offset.reset" = reset]
            }
            NoCommittedOffset { reset } | OffsetOutOfRange { reset } => settings!["auto.offset.reset" = reset],
            NoPosition(_) => settings!["auto.offset.reset" = OffsetReset::None],
            RetentionTime { ms } => settings!["retention.ms" = ms],
            RetentionSize { bytes } => settings!["retention.bytes" = bytes],
            NoLeader { unclean_elections: false, .. } => settings!["unclean.leader.election.enable" = false],
            NoCoordinator { partition, replicas } => internal_replication_factor(partition.topic, replicas),
            InternalTopicMissing { topic, replication_factor } => {
                internal_replication_factor(topic, replication_factor.into())
            }
            CoordinatorBelowMinInSync { partition, min_in_sync, .. } if partition.topic == TopicName::TRANSACTIONS => {
                settings!["transaction.state.log.min.isr" = min_in_sync]
            }
            BelowMinInSync { min_in_sync, .. } | CoordinatorBelowMinInSync { min_in_sync, .. } => {
                settings!["min.insync.replicas" = min_in_sync]
            }
            OpenTransaction { timeout_ms } => {
                settings!["isolation.level" = "read_committed", "transaction.timeout.ms" = timeout_ms]
            }
            HangingTransaction { verification, version } => {
                settings!["transaction.partition.verification.enable" = verification, "transaction.version" = version]
            }
            TransactionTimeout { timeout_ms } => settings!["transaction.timeout.ms" = timeout_ms],
            TransactionalIdExpired { expiration_ms } => settings!["transactional.id.expiration.ms" = expiration_ms],
            DelayedEndTxn { version } => settings!["transaction.version" = version],
            IdleMembers { protocol: GroupProtocol::Classic, .. } => {
                settings!["partition.assignment.strategy" = "range"]
            }
            IdleMembers { .. } => settings!["group.remote.assignor" = "range"],
            ActiveSegmentNotCompacted { segment_ms, .. } => settings!["segment.ms" = segment_ms],
            CrashedBelowMinInSync { min_in_sync } => settings!["min.insync.replicas" = min_in_sync],
            Lingering { linger_ms } => settings!["linger.ms" = linger_ms],
            TombstoneExpired { delete_retention_ms } => settings!["delete.retention.ms" = delete_retention_ms],
            PollIntervalTooShort { interval_ms } => settings!["max.poll.interval.ms" = interval_ms],
            MemberRejected { error, instance_id, strategies, .. } => match error {
                FatalGroupError::InconsistentGroupProtocol => settings!["partition.assignment.strategy" = strategies],
                FatalGroupError::FencedInstanceId | FatalGroupError::UnreleasedInstanceId
                    if let Some(id) = instance_id =>
                {
                    settings!["group.instance.id" = id]
                }
                _ => Vec::new(),
            },
            BadRecordSkipped { .. } => settings!["on.error" = "skip"],
            CommittedOutsideTransaction { auto_commit: true, .. } => settings!["enable.auto.commit" = true],
            ChangeCompacted => settings!["cleanup.policy" = "compact"],
            AbortedRecordInserted { .. } | AbortedRecordKept { .. } => {
                settings!["isolation.level" = "read_uncommitted"]
            }
            UncleanElection { .. }
            | CommittedOutsideTransaction { .. }
            | BadRecordRetried { .. }
            | BadRecordCrash { .. }
            | DeadLettered { .. }
            | OutputFailed { .. }
            | AwaitingOutput { .. }
            | OutputMissing { .. }
            | OutputRepeated { .. }
            | InsertedAgain { .. }
            | StoredOffsetAhead
            | DualWrite
            | RelayResent { .. }
            | InOutbox { .. }
            | NotRetriable(_)
            | Unexplained
            | MistakenForDuplicate
            | CrashedWhileRetrying { .. }
            | Retrying(_)
            | RequestUnanswered
            | StaleMetadata
            | NotYetReplicated
            | TopicMissing(_)
            | TopicDeleted
            | AbortedWithoutRewind { .. }
            | CommittedAhead
            | StoppedMidPoll { .. }
            | CommitFailed { .. }
            | CommitForDeletedTopic { .. }
            | AssignedOutsideGroup { .. }
            | CommitOutsideGroup { .. }
            | NoConsumer
            | NotPolling { .. }
            | Rebalancing
            | UnstableOffset
            | TableIncomplete { .. }
            | ProgramDropsRecords { .. }
            | AllReplicasDown
            | QuorumLost { .. }
            | ReassignmentStalled { .. }
            | ShutdownStalled { .. }
            | NoLeader { .. }
            | KeyMoved
            | TransactionFailed
            | TopicRecreated
            | DiskFull { .. }
            | MemberExpelled { .. }
            | CommittedBeforeProcessing { .. }
            | CommitRewound
            | PositionRewound
            | OwnerGone { .. }
            | UndetectedTruncation
            | RecordsDeleted
            | NotRunning(_)
            | LinkDown(_)
            | FatalError(_)
            | RecordReleased
            | LocksForgotten
            | RecordRejected
            | DeliveryLimit { .. }
            | DeletedBeforeDelivery
            | RemoteStoreDown
            | RemoteStoreSlow
            | ReadReplicaBehind { .. }
            | EvictedBeforeRead { .. }
            | TookDetour { .. }
            | HandledSeparately
            | Circling { .. }
            | NoEffect { .. }
            | NotCopartitioned { .. }
            | TransactionAbandoned { .. }
            | MarkerLag { .. } => Vec::new(),
        }
    }

    /// Whether the two belong in one finding. Sequence numbers differ for every batch, so they don't count.
    pub(super) fn groups_with(self, other: Cause) -> bool {
        self == other || matches!((self, other), (Cause::OutOfSequence { .. }, Cause::OutOfSequence { .. }))
    }
}

fn internal_replication_factor(topic: TopicName, replicas: usize) -> Vec<Setting> {
    match topic {
        TopicName::OFFSETS => settings!["offsets.topic.replication.factor" = replicas],
        _ => settings!["transaction.state.log.replication.factor" = replicas],
    }
}
