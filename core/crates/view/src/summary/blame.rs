//! The settings behind each cause. A setting is named only if another value would have changed the outcome.

use std::fmt;
use std::mem::discriminant;

use super::{Cause, Finding};
use crate::cleanup::Hold;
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
            RetentionTime { .. } | RetentionSize { .. } | OldTimestamps { .. } => &[Part::SegmentsToDelete],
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
            OldTimestamps { .. } => settings!["message.timestamp.type" = "CreateTime"],
            // Up to the default, lingering is no longer than a request takes.
            ProducerCrashed { linger_ms: ..=5 } => Vec::new(),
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
            JoinSplit { assignor: "uniform", .. } => settings!["group.remote.assignor" = "uniform"],
            JoinSplit { assignor, .. } if assignor != "range" => settings!["partition.assignment.strategy" = assignor],
            CommitsFirst { .. } => settings!["commit" = "before"],
            CommitsWithoutOutput { .. } => settings!["commit" = "auto"],
            RetriesOutlastPoll { interval_ms, retries, backoff_ms, .. } => {
                settings!["max.poll.interval.ms" = interval_ms, "retry.backoff.ms" = backoff_ms, "retries" = retries]
            }
            DelayOutlastsPoll { interval_ms, delay_ms, .. } => {
                settings!["max.poll.interval.ms" = interval_ms, "delay.ms" = delay_ms]
            }
            WorkOutlastsTransaction { timeout_ms, .. } | AwaitedTransaction { timeout_ms: Some(timeout_ms) } => {
                settings!["transaction.timeout.ms" = timeout_ms]
            }
            CompressionGrows { linger_ms: Some(ms), .. } => settings!["linger.ms" = ms],
            StaleValue { hold, .. } | OutlivesRetention(hold) | DiskFilledBy { hold, .. } => hold_settings(hold),
            TableRowsExpired { compacts, .. } => {
                settings!["cleanup.policy" = if compacts { "compact,delete" } else { "delete" }]
            }
            RetentionExceedsDisk { retention_bytes, .. } => settings!["retention.bytes" = retention_bytes],
            AwaitedSession { session_ms: Some(ms), .. } => settings!["session.timeout.ms" = ms],
            AwaitedPoll { max_poll_records: records @ 2.., .. } => settings!["max.poll.records" = records],
            AwaitedRetries { backoff_ms, .. } => settings!["retry.backoff.ms" = backoff_ms],
            WasOffline { replicas: 1, .. } => settings!["replication.factor" = 1],
            WasBelowMinInSync { min_in_sync, .. } => settings!["min.insync.replicas" = min_in_sync],
            DroppedAsLate { grace_ms, .. } => settings!["grace.ms" = grace_ms],
            WindowStillOpen { .. } => settings!["emit" = "final"],
            InsertedAgain { .. } => settings!["write" = "insert"],
            DualWrite => settings!["mode" = "dual-write"],
            BadRecordSkipped { .. } => settings!["on.error" = "skip"],
            CommittedOutsideTransaction { auto_commit: true, .. } => settings!["enable.auto.commit" = true],
            ChangeCompacted => settings!["cleanup.policy" = "compact"],
            AbortedRecordInserted { .. } | AbortedRecordKept { .. } => {
                settings!["isolation.level" = "read_uncommitted"]
            }
            _ => Vec::new(),
        }
    }

    /// Whether the two belong in one finding. Offsets and sequence numbers don't count.
    pub(super) fn groups_with(self, other: Cause) -> bool {
        use Cause::{CommittedShort, OutOfSequence, OutlivesRetention, StaleValue};
        match (self, other) {
            (OutOfSequence { .. }, OutOfSequence { .. }) | (CommittedShort { .. }, CommittedShort { .. }) => true,
            (
                Cause::WindowStillOpen { .. }
                | Cause::LookupBeforeRow { .. }
                | Cause::RowInOtherPartition { .. }
                | Cause::RowAtOtherMember { .. }
                | Cause::AwaitingState { .. },
                _,
            ) => discriminant(&self) == discriminant(&other),
            (StaleValue { hold, .. }, StaleValue { hold: other, .. })
            | (OutlivesRetention(hold), OutlivesRetention(other)) => {
                discriminant(&hold) == discriminant(&other) && hold_settings(hold) == hold_settings(other)
            }
            _ => self == other,
        }
    }
}

fn hold_settings(hold: Hold) -> Vec<Setting> {
    match hold {
        Hold::FutureTimestamp { .. } => settings!["message.timestamp.type" = "CreateTime"],
        Hold::NotCompacted => settings!["cleanup.policy" = "delete"],
        Hold::Latest => settings!["cleanup.policy" = "compact"],
        Hold::ActiveSegment { segment_ms, rolls_at_next_write: false, .. }
        | Hold::NewerInSegment { segment_ms, .. } => settings!["segment.ms" = segment_ms],
        Hold::MinCompactionLag { lag_ms } => settings!["min.compaction.lag.ms" = lag_ms],
        Hold::DirtyRatio { min_millionths, .. } => {
            let ratio = format!("{}.{:06}", min_millionths / 1_000_000, min_millionths % 1_000_000);
            settings!["min.cleanable.dirty.ratio" = ratio.trim_end_matches('0').trim_end_matches('.')]
        }
        Hold::WithinRetention { retention_ms, retention_bytes } => {
            settings!["retention.bytes" = retention_bytes, "retention.ms" = retention_ms]
        }
        Hold::LargeSegment { segment_bytes, .. } => settings!["segment.bytes" = segment_bytes],
        Hold::NextCheck { interval_ms: Some(ms) } => settings!["log.retention.check.interval.ms" = ms],
        Hold::LocalRetention { bytes, .. } => settings!["local.retention.bytes" = bytes],
        _ => Vec::new(),
    }
}

impl Finding {
    /// The settings behind its cause and behind what led to that, the most important first.
    #[must_use]
    pub fn settings(&self) -> Vec<Setting> {
        let mut settings = Vec::new();
        for setting in self.blamed().into_iter().flat_map(Cause::settings) {
            if !settings.contains(&setting) {
                settings.push(setting);
            }
        }
        settings
    }

    /// The causes that a change could address, starting with the earliest.
    pub(crate) fn blamed(&self) -> Vec<Cause> {
        use Cause::*;
        let mut causes = Vec::from_iter(self.origins.iter().rev().map(|origin| origin.cause));
        // A handler's own commits make the auto-commit settings irrelevant.
        causes.retain(|cause| !matches!(cause, StoppedBeforeCommit { .. } | RevokedBeforeCommit { .. }));
        let is_timeout = matches!(self.cause, DeliveryTimeout { .. } | RetriesExhausted { .. } | BufferFull { .. });
        let waits_in_vain = is_timeout && self.origins.iter().any(|origin| origin.is_ongoing);
        match self.cause {
            _ if causes.iter().any(|cause| matches!(cause, DiskFull { .. })) => causes.truncate(1),
            _ if waits_in_vain && causes.iter().any(|cause| !cause.settings().is_empty()) => {}
            TableRowsExpired { .. } => causes.insert(0, self.cause),
            cause => causes.push(cause),
        }
        causes
    }
}

fn internal_replication_factor(topic: TopicName, replicas: usize) -> Vec<Setting> {
    match topic {
        TopicName::OFFSETS => settings!["offsets.topic.replication.factor" = replicas],
        _ => settings!["transaction.state.log.replication.factor" = replicas],
    }
}
