//! Another value for each setting that a finding can blame. No match here has a catch-all for a setting's name.

use super::case::Case;
use super::{Edit, Options, Remedy, Selector, needed};
use crate::command::{Acks, ProducerSettings};
use crate::summary::{BlamedSetting, Cause, FindingKind, GroupCause, SettingName, StreamCause, WorkCause};

/// A limit that was too low is multiplied by this, unless the run shows what it takes.
const FACTOR: i64 = 10;
const FEWER_COPIES: &str = "Writes are then acknowledged with fewer copies.";
const UNCLEAN: &str = "An unclean election can lose acknowledged records.";

impl Case<'_> {
    #[expect(clippy::too_many_lines, reason = "a table with one row per setting")]
    pub(super) fn for_setting(self, cause: Cause, setting: &BlamedSetting) -> Option<Remedy> {
        use {Cause::*, SettingName::*};
        let (value, number) = (setting.value.as_str(), setting.number());
        let (replicas, elapsed_ms) = (self.world.brokers.len().min(3), self.world.tick.0);
        Some(match (setting.name, cause) {
            (EnableIdempotence, _) if self.producer_settings()?.idempotence => self
                .on_producers(options!["enable.idempotence" = false, "retries" = i32::MAX])
                .costing("A retry can then duplicate or reorder records."),
            (Acks | EnableIdempotence, _) => self.enable_idempotence()?,
            // The cause has a remedy that sets both.
            (Retries | RetryBackoffMs, Work(WorkCause::RetriesTooShort { .. })) => return None,
            (Retries, RetriesOutlastPoll { .. }) => self.on_handlers(setting.to(0)),
            (Retries, _) if number == 0 && self.producer_settings()?.acks == self::Acks::All => {
                self.enable_idempotence()?
            }
            (Retries, _) => self.on_producers(setting.to(i32::MAX)),
            (LingerMs, CompressionGrows { .. }) => self.on_producers(setting.raised(1_000)),
            (LingerMs, _) => self.on_producers(setting.to(0)),
            (MaxInFlight, _) => self.on_producers(setting.to(1)),
            (DeliveryTimeoutMs | MaxBlockMs, _) => self.on_producers(setting.raised(120_000)),
            (TransactionTimeoutMs, TransactionBlocksCleaner { producer, timeout_ms: 60_001.. }) => {
                self.on("producer", Selector::Producer, &[producer], setting.to(60_000))
            }
            (
                TransactionTimeoutMs,
                OpenTransaction { .. } | AwaitedTransaction { .. } | TransactionBlocksCleaner { .. },
            ) => self.time_out_sooner(setting),
            (TransactionTimeoutMs, _) => self.on_producers(setting.to((number * FACTOR).clamp(60_000, 900_000))),
            (BufferMemory, _) => self.on_producers(setting.raised(32 << 20)),
            // A topic accepts this much by default.
            (MaxRequestSize, _) if number * FACTOR <= 1 << 20 => self.on_producers(setting.raised(1 << 20)),
            (MaxRequestSize, _) => {
                let topics = self.world.partitions_of_users().into_iter().map(|partition| partition.topic);
                let limit = BlamedSetting { name: MaxMessageBytes, ..setting.clone() };
                self.on_producers(setting.raised(1 << 20)).and(self.on_topics(topics, limit.raised(1 << 20)))
            }

            (Commit, _) => self.on_handlers(setting.to("after")),
            (GraceMs, DroppedAsLate { needed_ms, .. }) => self
                .on_handlers(setting.to((needed_ms + 999) / 1_000 * 1_000))
                .costing("Windows stay open for longer, so their final results come later."),
            (Emit, Stream(StreamCause::ResultPerRecord { .. })) => self
                .on_handlers(setting.to("final"))
                .costing("A window then sends nothing until its grace period is over."),
            (Emit, _) => self.on_handlers(setting.to("updates")).costing("Readers then get a result for every record."),
            (CommitOffset, _) => self
                .on_handlers(setting.to("lowest-unfinished"))
                .costing("After a crash, records that were finished may be handled again."),
            (IdempotencyKey, _) => self.on_handlers(setting.to(true)).costing("The service has to remember the keys."),
            (Order, _) => self.on_handlers(setting.to("key")).costing("A busy key then has only one worker."),
            (Write, SharedDatabase { other, .. }) => {
                let others = self.world.consumers.values().filter(|it| it.group() == other).map(|it| it.id);
                let writers: Vec<_> = others.chain(self.member_ids()).collect();
                self.on("handler", Selector::Process, &writers, setting.to("upsert"))
            }
            (Write, _) => self.on_handlers(setting.to("upsert")),
            (OnError, _) if self.handler()?.producer.is_some() => {
                self.on_handlers(options!["on.error", "dead.letter.topic" = "dead-letters"])
            }
            (RetryBackoffMs, _) => self.on_handlers(setting.to((number / FACTOR).max(1))),
            (DelayMs, DelayOutlastsPoll { interval_ms, .. }) => self.on_handlers(setting.to(interval_ms / 2)),
            (GraceMs | OnError | DelayMs, _) => return None,

            (ShareRecordLockDurationMs, _) => self.on_share_group(setting, 60_000)?,
            (SharePartitionMaxRecordLocks, _) => self.on_share_group(setting, 4_000)?,
            (MaxPollRecords, PollIntervalExceeded { interval_ms, .. }) => {
                self.on_consumers(setting.to((i64::from(interval_ms) / 2 / self.record_ms().max(1)).max(1)))
            }
            (MaxPollRecords, _) => self.on_consumers(options!["max.poll.records" = 1]),
            (MaxPollIntervalMs, _) => self.on_consumers(setting.raised(2 * self.record_ms())),
            (SessionTimeoutMs, MemberExpelled { .. }) => {
                self.on_consumers(setting.to((number * FACTOR).min(1_800_000)))
            }
            (SessionTimeoutMs, _) => {
                self.on_consumers(options!["session.timeout.ms" = 6_000, "heartbeat.interval.ms" = 2_000])
            }
            (AutoOffsetReset, Group(GroupCause::StartedPast { group, .. })) => {
                let members = self.world.consumers.values().filter(|it| it.group() == group).map(|it| it.id);
                self.on("consumer", Selector::Consumer, &Vec::from_iter(members), setting.to("earliest"))
                    .costing("The new group then repeats what the old one had processed.")
            }
            (AutoOffsetReset, _) => {
                self.on_consumers(setting.to(if value == "earliest" { "latest" } else { "earliest" }))
            }
            (EnableAutoCommit, Work(WorkCause::AutoCommitsForWorkers { .. })) => self
                .on_consumers(options!["enable.auto.commit" = false, "auto.commit.interval.ms"])
                .and(self.on_handlers(options!["commit" = "after"])),
            (EnableAutoCommit, CommittedOutsideTransaction { .. } | Work(WorkCause::CommittedOnClose { .. })) => {
                self.on_consumers(options!["enable.auto.commit" = false, "auto.commit.interval.ms"])
            }
            (EnableAutoCommit, _) => {
                self.on_consumers(options!["enable.auto.commit" = true, "auto.commit.interval.ms" = 100])
            }
            (AutoCommitIntervalMs, _) => self.on_consumers(setting.to(100)),
            // Reading uncommitted records isn't a fix.
            (IsolationLevel, OpenTransaction { .. }) => return None,
            (IsolationLevel, _) => self.on_consumers(setting.to("read_committed")),
            (PartitionAssignmentStrategy | GroupRemoteAssignor, JoinSplit { .. }) => {
                self.on_consumers(setting.to("range"))
            }
            (PartitionAssignmentStrategy, _) => self.on_consumers(setting.to("roundrobin")),
            (GroupRemoteAssignor, _) => self.on_consumers(setting.to("uniform")),
            (GroupInstanceId, _) => {
                let edits = self.members().map(|it| Edit::Set(Selector::Consumer(it.id), setting.to(self.name(it.id))));
                Remedy::new("Give each member its own group.instance.id", edits.collect())
            }

            (MinInsyncReplicas | TransactionStateLogMinIsr, _) => self.for_min_isr(cause, setting),
            (MessageTimestampType, _) => self
                .on_own_topics(setting.to("LogAppendTime"))
                .costing("The producer's timestamps are then lost. Correcting them keeps them."),
            (OffsetsTopicReplicationFactor | TransactionStateLogReplicationFactor, NoCoordinator { .. }) => {
                Remedy::on_brokers(setting.to(replicas))
                    .costing("This only applies when the topic is created. An existing one needs a reassignment.")
            }
            (OffsetsTopicReplicationFactor | TransactionStateLogReplicationFactor, _) => {
                Remedy::on_brokers(setting.to(replicas))
            }
            (ReplicationFactor, _) if replicas == 1 => {
                Remedy::on_brokers(options!["brokers" = 3, "controllers" = 1, "racks"])
                    .and(self.on_own_topics(setting.to(3)))
            }
            (ReplicationFactor, _) => self.on_own_topics(setting.to(replicas)),
            (UncleanLeaderElectionEnable, UncleanElection { .. }) => self.on_own_topics(setting.to(false)),
            (UncleanLeaderElectionEnable, _) => self.on_own_topics(setting.to(true)).costing(UNCLEAN),
            (MaxMessageBytes, _) => self.on_own_topics(setting.raised(1 << 20)),
            (RetentionMs, RetentionTime { .. }) | (DeleteRetentionMs, _) => {
                self.on_own_topics(setting.to(whole_days_ms(number.max(elapsed_ms))))
            }
            (RetentionBytes, RetentionSize { .. }) => self.on_own_topics(setting.raised(1 << 30)),
            (CleanupPolicy, MissingKey | ChangeCompacted | CompactedAway) => self
                .on_own_topics(setting.to("delete"))
                .costing("This ends compaction, so the latest value of a key can expire."),
            (CleanupPolicy, TableRowsExpired { .. }) => self.on_own_topics(setting.to("compact")),
            (CleanupPolicy, Stream(StreamCause::ChangelogExpired { changelog, .. })) => self.on_topics(
                [changelog.topic],
                options!["cleanup.policy" = "compact", "retention.ms", "retention.bytes"],
            ),
            (OffsetsRetentionMinutes, _) => Remedy::on_brokers(setting.to(whole_days_ms(elapsed_ms) / 60_000)),
            (TransactionalIdExpirationMs, _) => Remedy::on_brokers(setting.to(whole_days_ms(elapsed_ms))),
            (TransactionPartitionVerificationEnable, _) => Remedy::on_brokers(setting.to(true)),
            (TransactionVersion, _) => Remedy::on_brokers(setting.to(2)),

            // These only help together with other changes, so their causes have the remedies.
            (CleanupPolicy | RetentionMs | RetentionBytes | LocalRetentionBytes | LogRetentionCheckIntervalMs, _)
            | (SegmentMs | SegmentBytes | MinCompactionLagMs | MinCleanableDirtyRatio | Mode, _) => return None,
            // Kafka has no such settings. A script chooses a wrong rule on purpose.
            (CommitRule | TruncationRule, _) => return None,
        })
    }

    fn producer_settings(self) -> Option<ProducerSettings> {
        Some(self.world.producers.get(self.producers().first()?)?.settings)
    }

    fn enable_idempotence(self) -> Option<Remedy> {
        let settings = self.producer_settings()?;
        Some(self.on_producers(needed([
            (settings.acks != Acks::All, options!["acks" = "all"]),
            (!settings.idempotence, options!["enable.idempotence" = true]),
            (settings.retries == 0, options!["retries" = i32::MAX]),
            (settings.max_in_flight > 5, options!["max.in.flight.requests.per.connection" = 5]),
        ])))
    }

    fn time_out_sooner(self, timeout: &BlamedSetting) -> Remedy {
        let blamed = self.world.producers.values().filter(|it| {
            it.settings.transactional_id.is_some() && i64::from(it.settings.transaction_timeout_ms) == timeout.number()
        });
        self.on("producer", Selector::Producer, &Vec::from_iter(blamed.map(|it| it.id)), timeout.to(5_000))
    }

    fn on_share_group(self, setting: &BlamedSetting, value: i64) -> Option<Remedy> {
        let group = self.group()?;
        let mut remedy = self.on("share group", Selector::ShareGroup, &[group], setting.to(value));
        let script = self.name(format!("share-group {group} {}={value}", setting.name.as_str()));
        remedy.edits.push(Edit::Append { after: Selector::Consumer(*self.member_ids().first()?), script });
        Some(remedy)
    }

    fn for_min_isr(self, cause: Cause, setting: &BlamedSetting) -> Remedy {
        match cause {
            Cause::CoordinatorBelowMinInSync { partition, in_sync, .. } => {
                let mut remedy = Remedy::on_brokers(setting.to(in_sync));
                if setting.name == SettingName::MinInsyncReplicas {
                    remedy.edits.extend(self.on_topics([partition.topic], setting.to(in_sync)).edits);
                }
                remedy
            }
            _ if self.finding.kind == FindingKind::Lost => return self.on_own_topics(setting.to(setting.number() + 1)),
            Cause::BelowMinInSync { in_sync, .. } | Cause::WasBelowMinInSync { in_sync, .. } => {
                self.on_own_topics(setting.to(in_sync))
            }
            _ => self.on_own_topics(setting.to(setting.number() - 1)),
        }
        .costing(FEWER_COPIES)
    }
}

impl BlamedSetting {
    /// 0 if the value isn't a number.
    fn number(&self) -> i64 {
        self.value.parse().unwrap_or(0)
    }

    fn to(&self, value: impl ToString) -> Options {
        vec![(self.name.as_str(), Some(value.to_string()))]
    }

    fn raised(&self, minimum: i64) -> Options {
        self.to(self.number().saturating_mul(FACTOR).max(minimum).min(i32::MAX.into()))
    }
}

/// The fewest days that are longer than this.
fn whole_days_ms(ms: i64) -> i64 {
    (ms / 86_400_000 + 1).saturating_mul(86_400_000)
}
