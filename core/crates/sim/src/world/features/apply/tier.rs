//! Applies tiered storage's events.

use super::remove_where;
use crate::features::{RemoteLog, SegmentCopy, TierConfig, TierEvent, TierSettings};
use crate::ids::{BrokerId, Offset, PartitionId, TopicName};
use crate::state::{Replica, Withheld};
use crate::world::World;

impl Replica {
    /// Everything before `to` is only in the remote store, where no crash can touch it.
    fn start_locally_at(&mut self, to: Offset) {
        self.log.segments.delete_below(to);
        self.producers.delete_snapshots_before(to);
        self.disk.flushed = self.disk.flushed.max(to);
        self.disk.checkpointed = self.disk.checkpointed.max(to);
    }
}

impl World {
    pub(in crate::world) fn apply_tier(&mut self, partition: PartitionId, event: &TierEvent) {
        match *event {
            TierEvent::Configured { topic, ref settings } => self.set_topic_settings(topic, settings),
            TierEvent::StoreChanged(store) => self.features_mut().store = store,
            TierEvent::CopyStarted { broker, segment } => {
                let until = self.tick.plus_ms(self.feature_state().store.latency_ms.into());
                let copy = SegmentCopy { broker, segment, started: self.tick, until };
                self.at_remote_log(partition, |log| (log.copying, log.is_stalled) = (Some(copy), false));
            }
            TierEvent::Copied { segment, .. } => self.at_remote_log(partition, |log| {
                log.copying = None;
                log.segments.push_back_mut(segment);
            }),
            TierEvent::CopyFailed { is_store_down, .. } => {
                self.at_remote_log(partition, |log| (log.copying, log.is_stalled) = (None, is_store_down));
            }
            TierEvent::Rolled { broker, base } => self.roll_segment(partition, broker, base),
            TierEvent::LocalDeleted { broker, to, .. } => {
                self.at_replica(partition, broker, |replica| replica.start_locally_at(to));
            }
            TierEvent::RemoteDeleted { ref segments, .. } => self.at_remote_log(partition, |log| {
                log.segments = log.segments.iter().filter(|segment| !segments.contains(segment)).copied().collect();
            }),
            TierEvent::RemoteRead { client, .. } => _ = self.features_mut().withheld.remove_mut(&(client, partition)),
            TierEvent::RemoteReadFailed { request, is_store_down, .. } => {
                self.withhold(partition, request, Withheld::of_failed_read(is_store_down));
            }
            TierEvent::OffsetMoved { request, .. } => {
                self.withhold(partition, request, Withheld::OffsetMovedToTieredStorage);
            }
            TierEvent::ReplicaRebuilt { broker, leader, to, .. } => {
                self.features_mut().withheld.remove_mut(&(broker.into(), partition));
                self.adopt_remote_log(partition, broker, leader, to);
            }
        }
    }

    /// Turning tiering off deletes the remote segments.
    fn set_topic_settings(&mut self, topic: TopicName, settings: &TierSettings) {
        let state = self.features_mut();
        state.topic_settings.insert_mut(topic, *settings);
        if let Some(config) = TierConfig::of(settings) {
            state.tiered_topics.insert_mut(topic, config);
        } else if state.tiered_topics.remove_mut(&topic) {
            remove_where(&mut state.remote_logs, |partition| partition.topic == topic);
        }
    }

    fn at_remote_log(&mut self, partition: PartitionId, change: impl FnOnce(&mut RemoteLog)) {
        let mut log = self.remote_log(partition).cloned().unwrap_or_default();
        change(&mut log);
        self.features_mut().remote_logs.insert_mut(partition, log);
    }

    /// The replica gets the epochs and producer state that the store has up to `to`, and an empty disk.
    fn adopt_remote_log(&mut self, partition: PartitionId, id: BrokerId, leader: BrokerId, to: Offset) {
        let Some(source) = self.replica(leader, partition).map(|replica| replica.log.clone()) else { return };
        self.at_replica(partition, id, |replica| {
            replica.delete();
            replica.log.start_at(source.log_start);
            for batch in source.batches().take_while(|batch| batch.next_offset() <= to) {
                replica.write(batch, source.compressed_records(batch).cloned());
            }
            replica.producers.take_snapshot();
            replica.start_locally_at(to);
            replica.set_high_watermark(to);
        });
    }
}
