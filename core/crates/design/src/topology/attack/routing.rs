//! How a topic's writer picks a partition.

use crate::design::{Hop, Key};
use crate::rules::librdkafka_partition::librdkafka_partition;
use crate::rules::partition_for_key::partition_for_key;
use crate::topology::miniature::Record;

/// Up to this size, a trial's partitions are the design's.
pub(super) const PARTITIONS_MAX: u16 = 96;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Routing {
    pub key: Option<String>,
    /// In a trial, every window starts at 0.
    pub window_ms: Option<u32>,
    pub partitions: u16,
    pub uses_crc: bool,
}

impl Routing {
    pub(super) fn of(hop: &Hop) -> Routing {
        Routing {
            key: hop.design.producer.key.clone(),
            partitions: hop.design.topic.partitions.min(PARTITIONS_MAX),
            window_ms: None,
            uses_crc: false,
        }
    }

    /// `None` without a key.
    pub(super) fn partition(&self, record: &Record, keys: &[Key]) -> Option<u32> {
        let (key, value) = keys.iter().zip(&record.values).find(|(it, _)| Some(&it.name) == self.key.as_ref())?;
        let hash = if self.uses_crc { librdkafka_partition } else { partition_for_key };
        let window = if self.window_ms.is_some() { "@0" } else { "" };
        hash((key.value(*value) + window).as_bytes(), self.partitions.into())
    }
}
