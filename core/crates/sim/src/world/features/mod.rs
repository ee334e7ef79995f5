//! The handlers of the optional features.
//!
//! A feature has no state until it is used. The engine reaches the larger handlers through a table (`handlers`), and
//! the others by plain calls, which return at once while `World::features` is `None`.

mod active;
mod agenda;
mod apply;
mod commands;
mod fetch;
mod page_cache;
mod read_replica;
mod share_consumer;
mod share_group;
mod share_leader;
mod tier;

pub(super) use active::ActivePartitions;
pub(super) use share_leader::Acquired;

use super::broker::read::PartitionData;
use super::{Acting, World};
use crate::bytes::Compression;
use crate::event::EventKind;
use crate::features::{
    BrokerFeatures, ClientOptions, FeatureState, GroupName, GroupSettings, Note, PageCache, RemoteLog, ShareConfig,
    ShareConsumer, ShareEvent, ShareProgress, TierConfig, TierEvent,
};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, PartitionId, ProducerIndex, Rack, TopicName};
use crate::state::{ErrorCode, Fetched};
use std::sync::LazyLock;

type Fetches = [(PartitionId, PartitionData)];
type FetchResults = [(PartitionId, Result<Fetched, ErrorCode>)];

impl World {
    /// `None` until one of the features is used.
    #[must_use]
    pub fn features(&self) -> Option<&FeatureState> {
        self.features.as_deref()
    }

    #[must_use]
    pub fn share_consumer(&self, id: ConsumerIndex) -> Option<&ShareConsumer> {
        self.features()?.share_consumers.get(&id)
    }

    #[must_use]
    pub fn share_progress(&self, group: &str, partition: PartitionId) -> Option<&ShareProgress> {
        let (name, _) = self.features()?.share_groups.get_key_value(group)?;
        self.features()?.share_partitions.get(&(name.clone(), partition))
    }

    #[must_use]
    pub fn share_config(&self, group: &str) -> ShareConfig {
        let own = self.features().and_then(|it| it.group_settings.get(group));
        ShareConfig::of(own.map_or(&GroupSettings::default(), |it| &it.share), self.broker_features())
    }

    #[must_use]
    pub fn has_remote_storage(&self) -> bool {
        self.broker_features().has_remote_storage
    }

    #[must_use]
    pub fn has_rack_aware_selector(&self) -> bool {
        self.broker_features().is_rack_aware
    }

    #[must_use]
    pub fn tier_config(&self, topic: TopicName) -> Option<TierConfig> {
        self.features()?.tiered_topics.get(&topic).copied()
    }

    #[must_use]
    pub fn remote_log(&self, partition: PartitionId) -> Option<&RemoteLog> {
        self.features()?.remote_logs.get(&partition)
    }

    #[must_use]
    pub fn page_cache(&self, broker: BrokerId) -> Option<&PageCache> {
        self.features()?.page_caches.get(&broker)
    }

    #[must_use]
    pub fn compression_of(&self, producer: ProducerIndex) -> Compression {
        self.client_options(producer.into()).and_then(|it| it.compression).unwrap_or(Compression::None)
    }

    #[must_use]
    pub fn zone_of(&self, end: Endpoint) -> Option<Rack> {
        match end {
            Endpoint::Broker(id) => self.brokers.get(&id)?.rack,
            client => self.client_options(client)?.zone,
        }
    }
}

impl World {
    pub(super) fn broker_features(&self) -> BrokerFeatures {
        self.topic.config.broker.features
    }

    pub(super) fn client_options(&self, client: Endpoint) -> Option<&ClientOptions> {
        self.features()?.clients.get(&client)
    }

    /// How long a consumer works on a record.
    pub(super) fn work_ms(&self, id: ConsumerIndex, key_and_value: [Option<&[u8]>; 2]) -> u32 {
        let slow_ms = self.client_options(id.into()).and_then(|options| options.slow_ms(key_and_value));
        slow_ms.or_else(|| Some(self.consumers.get(&id)?.settings.work_ms)).unwrap_or(0)
    }

    pub(super) fn feature_state(&self) -> &FeatureState {
        static UNUSED: LazyLock<FeatureState> = LazyLock::new(FeatureState::default);
        self.features().unwrap_or_else(|| &UNUSED)
    }
}

impl Acting<'_> {
    pub(super) fn emit_share(&mut self, group: &GroupName, event: ShareEvent) {
        self.emit_then(EventKind::Share(group.clone(), event));
    }

    fn emit_tier(&mut self, event: TierEvent) {
        self.emit_then(EventKind::Tier(event));
    }

    fn emit_note(&mut self, note: Note) {
        self.emit_then(EventKind::Noted(note));
    }
}
