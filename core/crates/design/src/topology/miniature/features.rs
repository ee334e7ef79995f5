//! The commands that give a miniature its share groups, tiered topics and follower reads.

use super::Miniature;
use crate::command::{ClusterSettings, Command, ConsumerSettings};
use crate::features::{
    AcknowledgementMode, AcquireMode, ClientSettings, GroupSettings, ShareConsumerSettings, ShareOffsetReset,
    TierSettings,
};
use crate::ids::{ConsumerIndex, GroupIndex, Rack, TopicName};
use crate::topology::NodeId;
use kafka_lab_sim::state::IsolationLevel;

impl Miniature {
    pub(super) fn enable_features(&self, cluster: &mut ClusterSettings) {
        let is_tiered = self.topology.tiering.iter().any(|it| it.is_enabled);
        cluster.broker.enable_features(is_tiered, self.topology.follower_reads);
    }

    /// A zone's name as a script can have it.
    pub(super) fn rack(&self, zone: &str) -> Option<Rack> {
        let number = self.topology.cluster.zones().iter().take_while(|other| **other != zone).count() + 1;
        Rack::read(zone).or_else(|| Rack::read(&format!("zone-{number}")))
    }

    pub(super) fn tiering(&self, node: NodeId) -> TierSettings {
        let Some(local_ms) = self.topology.local_retention_ms(node) else { return TierSettings::default() };
        TierSettings { is_enabled: Some(true), local_retention_ms: local_ms.try_into().ok(), ..TierSettings::default() }
    }

    /// A group's consumers take the zones in turn.
    pub(super) fn client_settings(&self, number: usize) -> ClientSettings {
        let zones = self.topology.cluster.zones();
        let rack = self.rack(zones[number % zones.len()]).filter(|_| self.topology.follower_reads);
        ClientSettings { rack, ..ClientSettings::default() }
    }

    pub(super) fn configure_share_group(&mut self, worker: usize, group: GroupIndex) {
        let worker = &self.topology.workers[worker];
        let level =
            if worker.reads_committed { IsolationLevel::ReadCommitted } else { IsolationLevel::ReadUncommitted };
        let settings = GroupSettings {
            offset_reset: Some(ShareOffsetReset::earliest()),
            lock_duration_ms: Some(worker.sharing.lock_ms),
            isolation_level: Some(level),
            ..GroupSettings::default()
        };
        self.execute(Command::ShareGroup { group, settings });
    }

    pub(super) fn share_consumer(
        id: ConsumerIndex,
        group: GroupIndex,
        topic: TopicName,
        like: ConsumerSettings,
    ) -> Command {
        let settings = ShareConsumerSettings {
            acquire_mode: Some(AcquireMode::RecordLimit),
            acknowledgement_mode: Some(AcknowledgementMode::Explicit),
            max_poll_records: Some(like.max_poll_records),
            work_ms: Some(like.work_ms),
            ..ShareConsumerSettings::default()
        };
        Command::ShareConsumer { id, group, topic: Some(topic), settings }
    }
}
