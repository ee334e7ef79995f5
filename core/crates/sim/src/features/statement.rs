//! The script lines of the three features.

use super::{AcknowledgeType, Settings};
use crate::ids::{ConsumerIndex, GroupIndex, Offset, PartitionId, TopicName};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FeatureStatement {
    ShareConsumer { id: ConsumerIndex, group: GroupIndex, topic: Option<TopicName>, settings: Settings },
    ShareGroup { group: GroupIndex, settings: Settings },
    Acknowledge(Acknowledge),
    RemoteStore { is_up: bool, latency_ms: Option<u32> },
}

/// Without an offset or a partition, it is about every record that awaits an acknowledgement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Acknowledge {
    pub consumer: ConsumerIndex,
    pub kind: AcknowledgeType,
    pub offset: Option<Offset>,
    pub partition: Option<PartitionId>,
    pub commits: bool,
}
