//! The broker side of the fold: logs, elections, settings and faults.

use super::finding::{Reason, Stamp};
use super::log::{Cleanup, EntryId, Granularity, Log, LogChange, Removal};
use super::{Cause, partition_of};
use crate::command::{Acks, Link, LogSettings, TopicSettings};
use crate::event::{
    BrokerEvent, ClusterEvent, ConsumerEvent, ControllerEvent, Event, EventKind, LogEvent, NetworkEvent, ProcessEvent,
    ReplicaEvent,
};
use crate::ids::{BrokerId, BrokerSet, Endpoint, Offset, PartitionId, TopicName};
use crate::rules::commit_rule::CommitRule;
use crate::rules::election::Elected;
use crate::rules::record_retention::RecordRetention;
use crate::rules::retention::Verdict;
use crate::rules::truncation_rule::TruncationRule;
use crate::state::TopicId;
use crate::world::MetadataRecord;
use kafka_lab_sim::features::TierEvent;
use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

/// A timestamp can be this much older than its append, only because delivery took long.
const DELIVERY_MS: i64 = 120_000;

#[derive(Clone, Debug, Default)]
pub(super) struct Partition {
    /// Empty for an internal topic.
    pub log: Log,
    /// The controller's last change to the leader or the ISR.
    pub changed: Option<Stamp>,
    /// The last broker to take over, and when it did.
    leader: Option<(BrokerId, Stamp)>,
    replicas: usize,
    /// An unclean election whose winner hasn't taken over yet, and the one that gave the partition its leader.
    pending_unclean: Option<Reason>,
    unclean: Option<Reason>,
    /// When the reassignment in progress began.
    pub reassigned: Option<Stamp>,
    /// The first deletion that old timestamps brought forward.
    pub expired_early: Option<Reason>,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Topic {
    pub settings: TopicSettings,
    pub log: LogSettings,
    max_message_bytes: Option<u32>,
    /// When it was created, or its settings last changed.
    pub configured: Option<Stamp>,
    /// When it last got a new partition.
    pub grown: Option<Stamp>,
    /// If it was ever deleted: its current id, and the brokers that have learned of the deletion.
    pub deletion: Option<(TopicId, BrokerSet)>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Cluster {
    pub granularity: Granularity,
    pub partitions: BTreeMap<PartitionId, Partition>,
    pub topics: BTreeMap<TopicName, Topic>,
    pub offsets_retention_minutes: u32,
    default_max_message_bytes: u32,
    commit_rule: CommitRule,
    truncation_rule: TruncationRule,
    /// The processes that are down or frozen.
    pub not_running: BTreeMap<Endpoint, Stamp>,
    /// When each link was last cut or held.
    pub link_faults: BTreeMap<Link, Stamp>,
    /// Internal topics that couldn't be created when a client first needed them.
    pub missing_topics: BTreeMap<TopicName, Reason>,
    pub removed_brokers: BTreeMap<BrokerId, Stamp>,
    pub full_disks: Vec<Reason>,
    /// Each capacity that a disk was given, oldest first.
    pub disk_sizes: Vec<(BrokerId, u64, Stamp)>,
    /// When each broker was last asked to stop.
    pub stop_requests: BTreeMap<Endpoint, Stamp>,
}

impl Cluster {
    pub(super) fn topic(&self, name: TopicName) -> Topic {
        self.topics.get(&name).copied().unwrap_or_default()
    }

    pub(super) fn log(&self, id: PartitionId) -> &Log {
        static EMPTY: LazyLock<Log> = LazyLock::new(Log::default);
        self.partitions.get(&id).map_or_else(|| &*EMPTY, |partition| &partition.log)
    }

    pub(super) fn max_message_bytes(&self, topic: TopicName) -> u32 {
        self.topic(topic).max_message_bytes.unwrap_or(self.default_max_message_bytes)
    }

    fn partition(&mut self, event: &Event) -> &mut Partition {
        self.partitions.entry(partition_of(event)).or_default()
    }

    fn erase_replicas(&mut self, broker: BrokerId, at: Stamp) {
        for partition in self.partitions.values_mut() {
            partition.log.replica(broker).truncate(Offset::ZERO, Removal::Erased, at);
        }
    }

    pub(super) fn push(&mut self, event: &Event) -> Option<LogChange> {
        let at = Stamp::from(event);
        match &event.kind {
            EventKind::Cluster(ClusterEvent::ClusterStarted(cluster)) => {
                let topic = Topic {
                    settings: cluster.topic,
                    log: cluster.log.unwrap_or_default(),
                    max_message_bytes: cluster.max_message_bytes,
                    ..Topic::default()
                };
                let inherited = cluster.max_message_bytes.filter(|_| cluster.broker.topic_defaults);
                self.default_max_message_bytes = inherited.unwrap_or(cluster.broker.message_max_bytes);
                self.offsets_retention_minutes = cluster.broker.offsets_retention_minutes;
                self.topics.insert(TopicName::FIRST, topic);
            }
            EventKind::Cluster(ClusterEvent::CommitRuleSet(rule)) => self.commit_rule = *rule,
            EventKind::Cluster(ClusterEvent::TruncationRuleSet(rule)) => self.truncation_rule = *rule,
            EventKind::Controller(ControllerEvent::MetadataAppended { record, .. }) => {
                self.metadata_changed(event, record)
            }
            EventKind::Network(NetworkEvent::LinkCut { link } | NetworkEvent::LinkHeld { link }) => {
                _ = self.link_faults.insert(*link, at)
            }
            EventKind::Process(change) => self.process_changed(change, at),
            EventKind::Consumer(consumer, ConsumerEvent::ConsumerAdded { .. } | ConsumerEvent::Created(_)) => {
                self.not_running.remove(&(*consumer).into());
            }
            EventKind::Broker(BrokerEvent::DiskWiped { broker }) => self.erase_replicas(*broker, at),
            EventKind::Broker(BrokerEvent::BrokerRemoved { broker, .. }) => {
                self.removed_brokers.insert(*broker, at);
                self.erase_replicas(*broker, at);
            }
            EventKind::Controller(ControllerEvent::TopicDeleted { topic, next_id, .. }) => {
                let cleanup = Cleanup::Deleted(Arc::new(Cause::TopicDeleted.at(at)));
                for (_, partition) in self.partitions.iter_mut().filter(|(id, _)| id.topic == *topic) {
                    partition.log.delete(&cleanup);
                    *partition = Partition {
                        log: std::mem::take(&mut partition.log),
                        changed: Some(at),
                        ..Partition::default()
                    };
                }
                self.topics.entry(*topic).or_default().deletion = Some((*next_id, BrokerSet::EMPTY));
            }
            EventKind::Cluster(ClusterEvent::InternalTopicMissing { topic, replication_factor, .. }) => {
                self.missing_topics.insert(
                    *topic,
                    Cause::InternalTopicMissing { topic: *topic, replication_factor: *replication_factor }.at(at),
                );
            }
            EventKind::Broker(BrokerEvent::DiskResized { broker, bytes }) => {
                self.disk_sizes.push((*broker, *bytes, at))
            }
            EventKind::Broker(BrokerEvent::LogDirFailed { broker }) => {
                self.full_disks.push(Cause::DiskFull { broker: *broker }.at(at))
            }
            EventKind::Broker(BrokerEvent::MetadataReplayed { broker, record, .. }) => {
                if let MetadataRecord::RemoveTopic { topic, next_id } = **record
                    && let Some((id, informed)) = &mut self.topics.entry(topic).or_default().deletion
                    && *id == next_id
                {
                    *informed = informed.with(*broker);
                }
            }
            _ if !partition_of(event).topic.is_internal() && !self.is_in_deleted_log(event) => {
                return self.push_to_log(event);
            }
            _ => {}
        }
        None
    }

    fn process_changed(&mut self, change: &ProcessEvent, at: Stamp) {
        match change {
            ProcessEvent::Crashed { at: process, lost_power, .. } => {
                self.not_running.insert(*process, at);
                if let (Endpoint::Broker(broker), true) = (process, lost_power) {
                    for partition in self.partitions.values_mut() {
                        partition.log.replica(*broker).power_loss.get_or_insert(at);
                    }
                }
            }
            ProcessEvent::StopAsked { broker } => _ = self.stop_requests.insert((*broker).into(), at),
            ProcessEvent::Froze { at: process } => _ = self.not_running.insert(*process, at),
            ProcessEvent::Stopped { broker } => _ = self.not_running.insert((*broker).into(), at),
            ProcessEvent::Thawed { at: process } => _ = self.not_running.remove(process),
            ProcessEvent::Started { at: process } => {
                self.not_running.remove(process);
                self.stop_requests.remove(process);
            }
            _ => {}
        }
    }

    /// Whether this happens at a broker that hasn't learned of its topic's deletion.
    pub(super) fn is_in_deleted_log(&self, event: &Event) -> bool {
        let (EventKind::Log(LogEvent::BatchAppended { broker, .. } | LogEvent::BatchCopied { broker, .. })
        | EventKind::Replica(ReplicaEvent::BecameLeader { broker, .. })
        | EventKind::Log(LogEvent::LogStartMoved { broker, .. } | LogEvent::SegmentsDeleted { broker, .. })) =
            event.kind
        else {
            return false;
        };
        self.topic(partition_of(event).topic).deletion.is_some_and(|(_, informed)| !informed.contains(broker))
    }

    fn push_to_log(&mut self, event: &Event) -> Option<LogChange> {
        let (at, unit) = (Stamp::from(event), self.granularity);
        match &event.kind {
            EventKind::Tier(TierEvent::ReplicaRebuilt { broker, leader, to, .. }) => {
                self.partition(event).log.adopt(*broker, *leader, *to);
            }
            EventKind::Log(LogEvent::BatchAppended { broker, batch }) => {
                return self.partition(event).log.append(*broker, batch, at, unit);
            }
            EventKind::Log(LogEvent::BatchCopied { broker, batch }) => {
                self.partition(event).log.copy(*broker, batch, at, unit)
            }
            EventKind::Replica(ReplicaEvent::BecameLeader { broker, leading }) => {
                let partition = self.partition(event);
                let change = partition.log.elect(*broker, leading.epoch, leading.epoch_start)?;
                (partition.leader, partition.unclean) = (Some((*broker, at)), partition.pending_unclean.take());
                partition.replicas = 1 + leading.followers.len();
                return Some(change);
            }
            EventKind::Log(LogEvent::LogTruncated { broker, from, to, .. }) => {
                let replica = self.partition(event).log.replica(*broker);
                replica.recover(*from);
                replica.truncate(*to, Removal::Truncated, at);
            }
            EventKind::Log(LogEvent::ReplicaDeleted { broker }) => {
                self.partition(event).log.replica(*broker).truncate(Offset::ZERO, Removal::Erased, at);
            }
            EventKind::Log(LogEvent::LogStartMoved { broker, to, .. }) => {
                self.delete_before(event, *broker, *to, Cause::RecordsDeleted)
            }
            EventKind::Log(LogEvent::SegmentsDeleted { broker, to, why, .. }) => {
                let settings = self.topic(partition_of(event).topic).log;
                let mut last = self.log(partition_of(event)).entries.range(super::log::ids(to.plus(-1)..*to));
                let newest = last.next().map(|(_, entry)| entry.written);
                let is_early =
                    newest.is_some_and(|written| at.tick.0 - written.tick.0 + DELIVERY_MS < settings.retention_ms);
                let cause = match why {
                    Verdict::TooOld if is_early => {
                        let cause = Cause::OldTimestamps { retention_ms: settings.retention_ms };
                        self.partition(event).expired_early.get_or_insert(cause.at(at));
                        cause
                    }
                    Verdict::TooOld => Cause::RetentionTime { ms: settings.retention_ms },
                    Verdict::TooLarge => Cause::RetentionSize { bytes: settings.retention_bytes },
                    _ => Cause::RecordsDeleted,
                };
                self.delete_before(event, *broker, *to, cause);
            }
            EventKind::Log(LogEvent::LogCleaned { broker, cleaned }) => {
                let ms = self.topic(partition_of(event).topic).log.delete_retention_ms;
                let expired =
                    Cleanup::TombstoneExpired(Arc::new(Cause::TombstoneExpired { delete_retention_ms: ms }.at(at)));
                for gone in &cleaned.gone {
                    let cleanup = if gone.why == RecordRetention::Expired { &expired } else { &Cleanup::Compacted };
                    self.partition(event).log.clean_up(*broker, (gone.offset, gone.record), cleanup);
                }
            }
            _ => {}
        }
        None
    }

    fn delete_before(&mut self, event: &Event, broker: BrokerId, start: Offset, cause: Cause) {
        let (log, cleanup) = (&mut self.partition(event).log, Cleanup::Deleted(Arc::new(cause.at(event))));
        log.replica(broker).entries_before(start).into_iter().for_each(|id| log.clean_up(broker, id, &cleanup));
    }

    fn metadata_changed(&mut self, event: &Event, record: &MetadataRecord) {
        let topic = self.topics.entry(partition_of(event).topic).or_default();
        if matches!(
            record,
            MetadataRecord::Config(_) | MetadataRecord::LogConfig(_) | MetadataRecord::MaxMessageBytes(_)
        ) || topic.grown.is_none() && matches!(record, MetadataRecord::Partition(_))
        {
            topic.configured = Some(event.into());
        }
        match record {
            MetadataRecord::Config(settings) => topic.settings = *settings,
            MetadataRecord::LogConfig(settings) => topic.log = *settings,
            MetadataRecord::MaxMessageBytes(bytes) => topic.max_message_bytes = Some(*bytes),
            MetadataRecord::RemoveTopic { .. } => *topic = Topic { deletion: topic.deletion, ..Topic::default() },
            MetadataRecord::Partition(_) => {
                topic.grown = Some(event.into());
                self.partition(event).changed = Some(event.into());
            }
            MetadataRecord::PartitionChange { elected, partition: now } => {
                let enabled = topic.settings.unclean_elections;
                let partition = self.partition(event);
                partition.changed = Some(event.into());
                let is_moving = !now.adding.is_empty() || !now.removing.is_empty();
                partition.reassigned = partition.reassigned.or(partition.changed).filter(|_| is_moving);
                if let Some(Elected::AnyLive(leader)) = *elected {
                    partition.pending_unclean = Some(Cause::UncleanElection { leader, enabled }.at(event));
                }
            }
            _ => {}
        }
    }

    /// Why the leader lacks a record that another leader wrote.
    pub(super) fn why_missing(&self, id: PartitionId, entry: EntryId, acks: Acks) -> Option<Reason> {
        let partition = self.partitions.get(&id)?;
        let (broker, elected) = partition.leader?;
        let removal = partition.log.replicas.get(&broker).and_then(|it| it.removed.get(&entry)).copied();
        let (min_in_sync, replicas) = (self.topic(id.topic).settings.min_in_sync, partition.replicas);
        let erasures = partition.log.replicas.values().filter_map(|replica| match replica.removed.get(&entry) {
            Some((Removal::Erased, at)) => Some(*at),
            _ => None,
        });
        let erasures: Vec<_> = erasures.collect();
        if let Some(last) = erasures.iter().max().filter(|_| replicas > 1 && erasures.len() >= replicas) {
            return Some(Cause::AllReplicasErased { replicas }.at(*last));
        }
        Some(match (removal, partition.unclean) {
            (Some((Removal::PowerLoss, at)), _) => Cause::PowerLoss { broker, acks, min_in_sync, replicas }.at(at),
            (Some((Removal::Erased, at)), _) => Cause::ReplicaErased { broker, acks, min_in_sync, replicas }.at(at),
            (_, Some(unclean)) => unclean,
            (Some((Removal::Truncated, at)), _) => Cause::Truncated { broker, rule: self.truncation_rule }.at(at),
            _ if acks != Acks::All => Cause::NotReplicated { acks }.at(elected),
            _ => Cause::CommittedTooEarly { rule: self.commit_rule, min_in_sync }.at(elected),
        })
    }
}
