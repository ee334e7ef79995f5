//! The script lines of the three features.

use super::{AcknowledgeType, Delivery, GroupSettings, ShareConsumerSettings};
use crate::ids::{ConsumerIndex, GroupIndex, Offset, PartitionId, TopicName};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FeatureStatement {
    ShareConsumer { id: ConsumerIndex, group: GroupIndex, topic: Option<TopicName>, settings: ShareConsumerSettings },
    ShareGroup { group: GroupIndex, settings: GroupSettings },
    Acknowledge(Acknowledge),
    RemoteStore { is_up: bool, latency_ms: Option<u32> },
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

impl Acknowledge {
    /// Whether it is about this delivery. A consumer reads one topic, so the partition's index is enough.
    pub(crate) fn covers(&self, delivery: &Delivery, earlier: Option<AcknowledgeType>) -> bool {
        self.offset.map_or(earlier.is_none(), |offset| offset == delivery.offset)
            && self.partition.is_none_or(|partition| partition.index == delivery.partition.index)
    }
}
