//! The cluster-wide configuration, and the settings that it gives to new topics.

use super::MetadataRecord;
use crate::client::NodeIds;
use crate::command::{BrokerConfig, CleanupPolicy, ClusterSettings, LogSettings, TopicSettings};
use crate::ids::{BrokerId, PartitionId, TopicName};
use crate::state::admin::DynamicConfigs;
use std::sync::Arc;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct ClusterConfig {
    pub broker: BrokerConfig,
    pub topic_defaults: TopicSettings,
    pub log_defaults: Option<LogSettings>,
    /// The internal topics that the script has enabled, whether or not they exist yet.
    pub internal_topics: Vec<InternalTopic>,
    pub shuffles_replicas: bool,
    pub auto_creates_topics: bool,
    pub node_ids: NodeIds,
    /// Replicas that don't fetch until their broker restarts.
    pub stalled_replicas: Vec<(PartitionId, BrokerId)>,
    /// Set by the first admin request that changes a setting.
    pub dynamic: Option<Arc<DynamicConfigs>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct InternalTopic {
    pub name: TopicName,
    pub partitions: u16,
    pub replication_factor: u8,
    pub config: MetadataRecord,
    /// The story has already said that it can't be created.
    pub reported_missing: bool,
}

impl ClusterConfig {
    /// Kafka: `GroupCoordinatorService.groupMetadataTopicConfigs`, `TransactionStateManager.transactionTopicConfigs`.
    pub(crate) fn new(settings: &ClusterSettings) -> Self {
        let mut broker = settings.broker;
        let (mut topic_defaults, mut log_defaults) = (TopicSettings::default(), None);
        if broker.topic_defaults {
            (topic_defaults, log_defaults) = (settings.topic, settings.log);
            broker.message_max_bytes = settings.max_message_bytes.unwrap_or(broker.message_max_bytes);
        }
        let config = |topic, segment_bytes: u32| {
            let (segment_bytes, cleanup) = (segment_bytes.into(), CleanupPolicy::Compact);
            let log = LogSettings { segment_bytes, cleanup, ..log_defaults.unwrap_or_default() };
            MetadataRecord::InternalTopicConfig { topic, log }
        };
        let offsets = InternalTopic {
            name: TopicName::OFFSETS,
            partitions: settings.offsets_partitions,
            replication_factor: broker.offsets_replication_factor.unwrap_or(settings.replication_factor),
            config: config(topic_defaults, broker.offsets_segment_bytes),
            reported_missing: false,
        };
        let strict = TopicSettings { min_in_sync: broker.transaction_min_isr, unclean_elections: false };
        let transactions = InternalTopic {
            name: TopicName::TRANSACTIONS,
            partitions: settings.transaction_partitions,
            replication_factor: broker.transaction_replication_factor.unwrap_or(settings.replication_factor),
            config: config(strict, broker.transaction_segment_bytes),
            reported_missing: false,
        };
        let internal_topics = [offsets, transactions].into_iter().filter(|topic| topic.partitions > 0).collect();
        ClusterConfig {
            broker,
            topic_defaults,
            log_defaults,
            internal_topics,
            node_ids: NodeIds::default(),
            stalled_replicas: Default::default(),
            dynamic: Default::default(),
            shuffles_replicas: settings.shuffles_replicas,
            auto_creates_topics: settings.can_auto_create_topics && !broker.forbids_auto_creation,
        }
    }

    pub(crate) fn internal_topic(&self, name: TopicName) -> Option<&InternalTopic> {
        self.internal_topics.iter().find(|topic| topic.name == name)
    }

    /// The internal topics that a cluster of this size can hold.
    pub(crate) fn internal_topics_for(&self, brokers: usize) -> impl Iterator<Item = &InternalTopic> {
        self.internal_topics.iter().filter(move |topic| usize::from(topic.replication_factor) <= brokers)
    }
}
