//! An image's copy of the shown partition's metadata.

#![cfg_attr(clippy, expect(deprecated, reason = "this module implements them"))]

use crate::ids::PartitionId;
use crate::state::{Image, Known, MetadataRecord, Written};

#[cfg_attr(clippy, deprecated = "use `World::partition`")]
impl Image {
    /// Replays the next record, which is not about another partition than this one.
    pub fn replay(&mut self, record: &MetadataRecord) {
        let mut known = self.known();
        known.replay(record);
        self.set_known(known);
        self.replay_cluster(record);
    }

    pub(crate) fn known(&self) -> Known {
        Known { partition: self.partition.clone(), topic: self.topic, log: self.log, ..Known::nothing() }
    }

    pub(crate) fn set_known(&mut self, known: Known) {
        (self.partition, self.topic, self.log) = (known.partition, known.topic, known.log);
    }

    /// What a log comes to, as a world has it that shows this partition.
    #[must_use]
    pub fn of<'a>(log: impl IntoIterator<Item = &'a Written>, shown: PartitionId) -> Self {
        let mut image = Image::empty();
        for written in log {
            if written.concerns(shown) {
                image.replay(&written.record);
            } else {
                image.end = image.end.plus(1);
            }
        }
        image
    }

    /// `min.insync.replicas`, but never more than there are replicas.
    #[must_use]
    pub fn min_in_sync(&self) -> usize {
        self.partition.min_in_sync(self.topic.min_in_sync)
    }
}
