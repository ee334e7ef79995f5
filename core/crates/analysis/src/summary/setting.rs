//! The settings that a finding can blame.

use std::fmt;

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

/// A [`Setting`] whose name can be matched exhaustively, so that a new one can't go without a remedy unnoticed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct BlamedSetting {
    pub name: SettingName,
    pub value: String,
}

macro_rules! setting_names {
    ($($variant:ident = $name:literal,)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum SettingName { $($variant),* }

        impl SettingName {
            pub(crate) fn as_str(self) -> &'static str {
                match self { $(SettingName::$variant => $name),* }
            }
        }
    };
}

setting_names! {
    Acks = "acks",
    AutoCommitIntervalMs = "auto.commit.interval.ms",
    AutoOffsetReset = "auto.offset.reset",
    BufferMemory = "buffer.memory",
    CleanupPolicy = "cleanup.policy",
    Commit = "commit",
    CommitOffset = "commit.offset",
    CommitRule = "commit-rule",
    DelayMs = "delay.ms",
    DeleteRetentionMs = "delete.retention.ms",
    DeliveryTimeoutMs = "delivery.timeout.ms",
    Emit = "emit",
    EnableAutoCommit = "enable.auto.commit",
    EnableIdempotence = "enable.idempotence",
    GraceMs = "grace.ms",
    GroupInstanceId = "group.instance.id",
    GroupRemoteAssignor = "group.remote.assignor",
    IdempotencyKey = "idempotency.key",
    IsolationLevel = "isolation.level",
    LingerMs = "linger.ms",
    LocalRetentionBytes = "local.retention.bytes",
    LogRetentionCheckIntervalMs = "log.retention.check.interval.ms",
    MaxBlockMs = "max.block.ms",
    MaxInFlight = "max.in.flight.requests.per.connection",
    MaxMessageBytes = "max.message.bytes",
    MaxPollIntervalMs = "max.poll.interval.ms",
    MaxPollRecords = "max.poll.records",
    MaxRequestSize = "max.request.size",
    MessageTimestampType = "message.timestamp.type",
    MinCleanableDirtyRatio = "min.cleanable.dirty.ratio",
    MinCompactionLagMs = "min.compaction.lag.ms",
    MinInsyncReplicas = "min.insync.replicas",
    Mode = "mode",
    OffsetsRetentionMinutes = "offsets.retention.minutes",
    OffsetsTopicReplicationFactor = "offsets.topic.replication.factor",
    OnError = "on.error",
    Order = "order",
    PartitionAssignmentStrategy = "partition.assignment.strategy",
    ReplicationFactor = "replication.factor",
    RetentionBytes = "retention.bytes",
    RetentionMs = "retention.ms",
    Retries = "retries",
    RetryBackoffMs = "retry.backoff.ms",
    SegmentBytes = "segment.bytes",
    SegmentMs = "segment.ms",
    SessionTimeoutMs = "session.timeout.ms",
    SharePartitionMaxRecordLocks = "share.partition.max.record.locks",
    ShareRecordLockDurationMs = "share.record.lock.duration.ms",
    TransactionPartitionVerificationEnable = "transaction.partition.verification.enable",
    TransactionStateLogMinIsr = "transaction.state.log.min.isr",
    TransactionStateLogReplicationFactor = "transaction.state.log.replication.factor",
    TransactionTimeoutMs = "transaction.timeout.ms",
    TransactionVersion = "transaction.version",
    TransactionalIdExpirationMs = "transactional.id.expiration.ms",
    TruncationRule = "truncation-rule",
    UncleanLeaderElectionEnable = "unclean.leader.election.enable",
    Write = "write",
}
