//! The script lines of the optional features.

use super::settings::{GroupSettings, PageCacheSettings, ShareConsumerSettings};
use crate::ids::{BrokerId, ConsumerIndex, GroupIndex, Offset, PartitionId, TopicName};
use crate::rules::share_partition::AcknowledgeType;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FeatureStatement {
    ShareConsumer { id: ConsumerIndex, group: GroupIndex, topic: Option<TopicName>, settings: ShareConsumerSettings },
    ShareGroup { group: GroupIndex, settings: GroupSettings },
    Acknowledge(Acknowledge),
    RemoteStore { is_up: bool, latency_ms: Option<u32> },
    PageCache { broker: BrokerId, settings: PageCacheSettings },
}

/// Without an offset or a partition, it is about every record that awaits an acknowledgement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Acknowledge {
    pub consumer: ConsumerIndex,
    pub kind: AcknowledgeType,
    pub offset: Option<Offset>,
    pub partition: Option<PartitionId>,
    pub commits: bool,
}
