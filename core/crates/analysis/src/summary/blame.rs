//! The settings behind each cause. A setting is named only if another value would have changed the outcome.

use std::mem::{Discriminant, discriminant};

use kafka_lab_sim::application::Failure;

use super::setting::{BlamedSetting, Setting, SettingName};
use super::{Anomaly, Cause, Finding, GroupCause, StreamCause, WorkCause};
use crate::cleanup::Hold;
use crate::command::{Acks, GroupProtocol, OffsetReset};
use crate::groups::member::FatalGroupError;
use crate::ids::TopicName;
use crate::rules::commit_rule::CommitRule;
use crate::seam::Part;
use crate::world::World;

macro_rules! settings {
    ($($name:ident = $value:expr),*) => {
        vec![$(BlamedSetting { name: SettingName::$name, value: $value.to_string() }),*]
    };
}

#[derive(PartialEq)]
pub(crate) enum Variant {
    Group(Discriminant<GroupCause>),
    Stream(Discriminant<StreamCause>),
    Work(Discriminant<WorkCause>),
    Signal(Discriminant<Anomaly>),
    Other(Discriminant<Cause>),
}

impl Cause {
    /// Avoids blaming one of Kafka's rules or settings where this world runs custom code instead.
    pub(super) fn or_custom_rule(self, world: &World) -> Cause {
        use Cause::*;
        let parts: &[Part] = match self {
            RetentionTime { .. } | RetentionSize { .. } | OldTimestamps { .. } => &[Part::SegmentsToDelete],
            NoLeader { .. } | UncleanElection { .. } => &[Part::ChooseLeader],
            Truncated { .. } => &[Part::TruncateTo],
            CommittedTooEarly { .. } | NotReplicated { acks: Acks::All } => &[Part::HighWatermark, Part::HandleWrite],
            NotEnoughReplicas { .. } => &[Part::HandleWrite],
            MistakenForDuplicate
            | OutOfSequence { .. }
            | Retried { idempotence: true }
            | Overtaken { idempotence: true, .. }
            | OvertakenInTransit { idempotence: true, .. } => &[Part::CheckBatch],
            _ => &[],
        };
        parts.iter().copied().find(|part| world.replaces(*part)).map_or(self, CustomRule)
    }

    /// The settings behind it, the most important first. A plain fault, such as a cut link, has none.
    #[must_use]
    pub fn settings(self) -> Vec<Setting> {
        self.blamed_settings().into_iter().map(|it| Setting { name: it.name.as_str(), value: it.value }).collect()
    }

    #[expect(clippy::too_many_lines, reason = "a table with one row per cause")]
    pub(crate) fn blamed_settings(self) -> Vec<BlamedSetting> {
        use Cause::*;
        match self {
            UncleanElection { enabled: true, .. } => settings![UncleanLeaderElectionEnable = true],
            // These already have their safest value.
            NotReplicated { acks: Acks::All }
            | Retried { idempotence: true }
            | Overtaken { idempotence: true, .. }
            | NoCoordinator { replicas: 3.., .. }
            | CustomRule(_) => Vec::new(),
            LockExpired { lock_ms } => settings![ShareRecordLockDurationMs = lock_ms],
            WindowFull { locks } => settings![SharePartitionMaxRecordLocks = locks],
            NotReplicated { acks } => settings![Acks = acks],
            CommittedTooEarly { rule: CommitRule::InSyncReplicas, min_in_sync } | NotEnoughReplicas { min_in_sync } => {
                settings![MinInsyncReplicas = min_in_sync]
            }
            CommittedTooEarly { rule, .. } => settings![CommitRule = rule.word()],
            PowerLoss { replicas: 1, .. } | ReplicaErased { replicas: 1, .. } | NoLeader { replicas: 1, .. } => {
                settings![ReplicationFactor = 1]
            }
            PowerLoss { acks, min_in_sync, .. } | ReplicaErased { acks, min_in_sync, .. } => {
                match (acks, min_in_sync) {
                    (Acks::All, 1) => settings![MinInsyncReplicas = 1],
                    (Acks::All, _) => Vec::new(),
                    _ => settings![Acks = acks],
                }
            }
            Truncated { rule, .. } => settings![TruncationRule = rule.word()],
            RequestDropped | RequestRejected { .. } => settings![Acks = Acks::None],
            OldTimestamps { .. } => {
                settings![MessageTimestampType = "CreateTime"]
            }
            // Up to the default, lingering is no longer than a request takes.
            ProducerCrashed { linger_ms: ..=5 } => Vec::new(),
            ProducerCrashed { linger_ms } => settings![LingerMs = linger_ms],
            DeliveryTimeout { timeout_ms, .. } => settings![DeliveryTimeoutMs = timeout_ms],
            RetriesExhausted { retries, .. } => settings![Retries = retries],
            OutOfSequence { .. } | NoProducerId => settings![EnableIdempotence = true],
            RequestTooLarge { max_bytes } => settings![MaxRequestSize = max_bytes],
            BatchTooLarge { max_bytes } => settings![MaxMessageBytes = max_bytes],
            LargerThanBuffer { buffer_memory_bytes } => settings![BufferMemory = buffer_memory_bytes],
            BufferFull { buffer_memory_bytes, max_block_ms } => {
                settings![BufferMemory = buffer_memory_bytes, MaxBlockMs = max_block_ms]
            }
            NoMetadata { max_block_ms, .. } | CallTimedOut { max_block_ms } => settings![MaxBlockMs = max_block_ms],
            MissingKey => settings![CleanupPolicy = "compact"],
            Retried { idempotence } | Overtaken { idempotence, max_in_flight: 1 } => {
                settings![EnableIdempotence = idempotence]
            }
            OvertakenInTransit { idempotence, max_in_flight } => {
                Overtaken { idempotence, max_in_flight }.blamed_settings()
            }
            Overtaken { idempotence, max_in_flight } => {
                settings![EnableIdempotence = idempotence, MaxInFlight = max_in_flight]
            }
            PollIntervalExceeded { interval_ms, max_poll_records } => {
                settings![MaxPollIntervalMs = interval_ms, MaxPollRecords = max_poll_records]
            }
            StoppedBeforeCommit { auto_commit_ms, .. }
            | RevokedBeforeCommit { auto_commit_ms }
            | Group(GroupCause::NeverCommitted { auto_commit_ms, .. }) => match auto_commit_ms {
                Some(ms) => settings![AutoCommitIntervalMs = ms],
                None => settings![EnableAutoCommit = false],
            },
            MemberExpelled { session_ms: Some(ms), .. } | OwnerGone { session_ms: Some(ms), .. } => {
                settings![SessionTimeoutMs = ms]
            }
            OffsetsExpired { retention_minutes, reset } => {
                settings![OffsetsRetentionMinutes = retention_minutes, AutoOffsetReset = reset]
            }
            NoCommittedOffset { reset }
            | OffsetOutOfRange { reset }
            | Group(GroupCause::StartedPast { reset, .. } | GroupCause::StartedAtEnd { reset, .. }) => {
                settings![AutoOffsetReset = reset]
            }
            NoPosition(_) => settings![AutoOffsetReset = OffsetReset::None],
            RetentionTime { ms } => settings![RetentionMs = ms],
            RetentionSize { bytes } => settings![RetentionBytes = bytes],
            NoLeader { unclean_elections: false, .. } => settings![UncleanLeaderElectionEnable = false],
            NoCoordinator { partition, replicas } => internal_replication_factor(partition.topic, replicas),
            InternalTopicMissing { topic, replication_factor } => {
                internal_replication_factor(topic, replication_factor.into())
            }
            CoordinatorBelowMinInSync { partition, min_in_sync, .. } if partition.topic == TopicName::TRANSACTIONS => {
                settings![TransactionStateLogMinIsr = min_in_sync]
            }
            BelowMinInSync { min_in_sync, .. } | CoordinatorBelowMinInSync { min_in_sync, .. } => {
                settings![MinInsyncReplicas = min_in_sync]
            }
            OpenTransaction { timeout_ms } => {
                settings![IsolationLevel = "read_committed", TransactionTimeoutMs = timeout_ms]
            }
            HangingTransaction { verification, version } => {
                settings![TransactionPartitionVerificationEnable = verification, TransactionVersion = version]
            }
            TransactionTimeout { timeout_ms } | TransactionBlocksCleaner { timeout_ms, .. } => {
                settings![TransactionTimeoutMs = timeout_ms]
            }
            TransactionalIdExpired { expiration_ms } => settings![TransactionalIdExpirationMs = expiration_ms],
            DelayedEndTxn { version } => settings![TransactionVersion = version],
            IdleMembers { protocol: GroupProtocol::Classic, .. } => {
                settings![PartitionAssignmentStrategy = "range"]
            }
            IdleMembers { .. } => settings![GroupRemoteAssignor = "range"],
            ActiveSegmentNotCompacted { segment_ms, .. } => settings![SegmentMs = segment_ms],
            CrashedBelowMinInSync { min_in_sync } => settings![MinInsyncReplicas = min_in_sync],
            Lingering { linger_ms } => settings![LingerMs = linger_ms],
            TombstoneExpired { delete_retention_ms } => settings![DeleteRetentionMs = delete_retention_ms],
            PollIntervalTooShort { interval_ms } => settings![MaxPollIntervalMs = interval_ms],
            MemberRejected { error, instance_id, strategies, .. } => match error {
                FatalGroupError::InconsistentGroupProtocol => settings![PartitionAssignmentStrategy = strategies],
                FatalGroupError::FencedInstanceId | FatalGroupError::UnreleasedInstanceId
                    if let Some(id) = instance_id =>
                {
                    settings![GroupInstanceId = id]
                }
                _ => Vec::new(),
            },
            JoinSplit { assignor: "uniform", .. } => settings![GroupRemoteAssignor = "uniform"],
            JoinSplit { assignor, .. } if assignor != "range" => settings![PartitionAssignmentStrategy = assignor],
            CommitsFirst { .. } => settings![Commit = "before"],
            CommitsWithoutOutput { .. } => settings![Commit = "auto"],
            RetriesOutlastPoll { interval_ms, retries, backoff_ms, .. } => {
                settings![MaxPollIntervalMs = interval_ms, RetryBackoffMs = backoff_ms, Retries = retries]
            }
            DelayOutlastsPoll { interval_ms, delay_ms, .. } => {
                settings![MaxPollIntervalMs = interval_ms, DelayMs = delay_ms]
            }
            WorkOutlastsTransaction { timeout_ms, .. } | AwaitedTransaction { timeout_ms: Some(timeout_ms) } => {
                settings![TransactionTimeoutMs = timeout_ms]
            }
            CompressionGrows { linger_ms: Some(ms), .. } => settings![LingerMs = ms],
            StaleValue { hold, .. } | OutlivesRetention(hold) | DiskFilledBy { hold, .. } => hold_settings(hold),
            TableRowsExpired { compacts, .. } | Stream(StreamCause::ChangelogExpired { compacts, .. }) => {
                settings![CleanupPolicy = if compacts { "compact,delete" } else { "delete" }]
            }
            RetentionExceedsDisk { retention_bytes, .. } => settings![RetentionBytes = retention_bytes],
            AwaitedSession { session_ms: Some(ms), .. } => settings![SessionTimeoutMs = ms],
            AwaitedPoll { max_poll_records: records @ 2.., .. } => settings![MaxPollRecords = records],
            // A service takes as long to recover however often it is called.
            AwaitedRetries { backoff_ms, failure: Failure::BadRecord, .. } => settings![RetryBackoffMs = backoff_ms],
            Work(WorkCause::RetriesTooShort { retries: 0, .. }) => settings![Retries = 0],
            Work(WorkCause::RetriesTooShort { retries, backoff_ms, .. }) => {
                settings![RetryBackoffMs = backoff_ms, Retries = retries]
            }
            Work(WorkCause::CalledAgain { .. }) => settings![IdempotencyKey = false],
            Work(WorkCause::CommittedOnClose { .. } | WorkCause::AutoCommitsForWorkers { .. }) => {
                settings![EnableAutoCommit = true]
            }
            Work(WorkCause::CommitsHighest { .. }) => settings![CommitOffset = "highest-finished"],
            Work(WorkCause::WorkerOvertook { .. }) => settings![Order = "none"],
            WasOffline { replicas: 1, .. }
            | Signal(super::Anomaly::Offline { no_failover: Some(super::NoFailover::SingleReplica), .. }) => {
                settings![ReplicationFactor = 1]
            }
            WasBelowMinInSync { min_in_sync, .. } => settings![MinInsyncReplicas = min_in_sync],
            DroppedAsLate { grace_ms, .. } => settings![GraceMs = grace_ms],
            WindowStillOpen { .. } => settings![Emit = "final"],
            Stream(StreamCause::ResultPerRecord { .. }) => settings![Emit = "updates"],
            InsertedAgain { .. } | SharedDatabase { .. } => settings![Write = "insert"],
            DualWrite => settings![Mode = "dual-write"],
            WorkSkipped { .. } => settings![OnError = "skip"],
            CommittedOutsideTransaction { auto_commit: true, .. } => settings![EnableAutoCommit = true],
            ChangeCompacted | CompactedAway => settings![CleanupPolicy = "compact"],
            AbortedRecordInserted { .. } | AbortedRecordKept { .. } | Stream(StreamCause::CountedAborted { .. }) => {
                settings![IsolationLevel = "read_uncommitted"]
            }
            _ => Vec::new(),
        }
    }

    /// The cause without its values.
    pub(crate) fn variant(self) -> Variant {
        match self {
            Cause::Group(cause) => Variant::Group(discriminant(&cause)),
            Cause::Stream(cause) => Variant::Stream(discriminant(&cause)),
            Cause::Work(cause) => Variant::Work(discriminant(&cause)),
            Cause::Signal(anomaly) => Variant::Signal(discriminant(&anomaly)),
            _ => Variant::Other(discriminant(&self)),
        }
    }

    /// Whether the two belong in one finding. Offsets and sequence numbers don't count.
    pub(super) fn groups_with(self, other: Cause) -> bool {
        use Cause::{CommittedShort, OutOfSequence, OutlivesRetention, StaleValue};
        match (self, other) {
            (OutOfSequence { .. }, OutOfSequence { .. }) | (CommittedShort { .. }, CommittedShort { .. }) => true,
            // One record may crash each member in turn.
            (
                Cause::WorkCrashed { failure, is_committed, .. },
                Cause::WorkCrashed { failure: other, is_committed: also, .. },
            ) => (failure, is_committed) == (other, also),
            (
                Cause::WindowStillOpen { .. }
                | Cause::LookupBeforeRow { .. }
                | Cause::RowInOtherPartition { .. }
                | Cause::RowAtOtherMember { .. }
                | Cause::AwaitingState { .. },
                _,
            ) => discriminant(&self) == discriminant(&other),
            (
                Cause::Stream(one @ (StreamCause::RowIsNewer { .. } | StreamCause::RowCompactedAway { .. })),
                Cause::Stream(other),
            ) => discriminant(&one) == discriminant(&other),
            (StaleValue { hold, .. }, StaleValue { hold: other, .. })
            | (OutlivesRetention(hold), OutlivesRetention(other)) => {
                discriminant(&hold) == discriminant(&other) && hold_settings(hold) == hold_settings(other)
            }
            _ => self == other,
        }
    }
}

fn hold_settings(hold: Hold) -> Vec<BlamedSetting> {
    match hold {
        Hold::FutureTimestamp { .. } => settings![MessageTimestampType = "CreateTime"],
        Hold::NotCompacted => settings![CleanupPolicy = "delete"],
        Hold::Latest => settings![CleanupPolicy = "compact"],
        Hold::ActiveSegment { segment_ms, rolls_at_next_write: false, .. }
        | Hold::NewerInSegment { segment_ms, .. } => settings![SegmentMs = segment_ms],
        Hold::MinCompactionLag { lag_ms } => settings![MinCompactionLagMs = lag_ms],
        Hold::DirtyRatio { min_millionths, .. } => {
            let ratio = format!("{}.{:06}", min_millionths / 1_000_000, min_millionths % 1_000_000);
            settings![MinCleanableDirtyRatio = ratio.trim_end_matches('0').trim_end_matches('.')]
        }
        Hold::WithinRetention { retention_ms, retention_bytes } => {
            settings![RetentionBytes = retention_bytes, RetentionMs = retention_ms]
        }
        Hold::LargeSegment { segment_bytes, .. } => settings![SegmentBytes = segment_bytes],
        Hold::NextCheck { interval_ms: Some(ms) } => settings![LogRetentionCheckIntervalMs = ms],
        Hold::LocalRetention { bytes, .. } => settings![LocalRetentionBytes = bytes],
        _ => Vec::new(),
    }
}

impl Finding {
    /// The settings behind its cause and behind what led to that, the most important first.
    #[must_use]
    pub fn settings(&self) -> Vec<Setting> {
        let mut settings = Vec::new();
        // A longer timeout would only postpone it.
        let is_in_vain = |cause: &Cause| matches!(cause, Cause::DeliveryTimeout { .. }) && self.is_still_blocked;
        let causes = self.blamed().into_iter().filter(|cause| !is_in_vain(cause));
        for setting in causes.flat_map(Cause::settings) {
            if !settings.contains(&setting) {
                settings.push(setting);
            }
        }
        settings
    }

    /// The causes that a change could address, starting with the earliest.
    pub fn blamed(&self) -> Vec<Cause> {
        use Cause::*;
        let mut causes = Vec::from_iter(self.origins.iter().rev().map(|origin| origin.cause));
        // A handler's own commits make the auto-commit settings irrelevant.
        causes.retain(|cause| !matches!(cause, StoppedBeforeCommit { .. } | RevokedBeforeCommit { .. }));
        let is_timeout = matches!(self.cause, DeliveryTimeout { .. } | RetriesExhausted { .. } | BufferFull { .. });
        let waits_in_vain = is_timeout && self.origins.iter().any(|origin| origin.is_ongoing);
        match self.cause {
            _ if causes.iter().any(|cause| matches!(cause, DiskFull { .. } | ReplicaOnRemovedBroker { .. })) => {
                causes.truncate(1)
            }
            // A longer interval is the right fix for work that ends, and only hides work that doesn't.
            PollIntervalTooShort { .. }
                if !matches!(causes[..], [Work(WorkCause::SlowRecord { is_ongoing: true, .. })]) =>
            {
                causes.insert(0, self.cause)
            }
            _ if waits_in_vain && causes.iter().any(|cause| !cause.settings().is_empty()) => {}
            TableRowsExpired { .. } | Group(GroupCause::GroupIdChanged { .. }) => causes.insert(0, self.cause),
            cause => causes.push(cause),
        }
        causes
    }
}

fn internal_replication_factor(topic: TopicName, replicas: usize) -> Vec<BlamedSetting> {
    match topic {
        TopicName::OFFSETS => settings![OffsetsTopicReplicationFactor = replicas],
        _ => settings![TransactionStateLogReplicationFactor = replicas],
    }
}
