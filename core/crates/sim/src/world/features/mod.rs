//! The handlers of share groups, tiered storage and fetching from followers.
//!
//! The rest of the engine only reaches them through [`Hooks`]. So they cost a world that doesn't use them one check,
//! and a page that doesn't call [`install`] doesn't download them.

mod agenda;
mod apply;
mod commands;
mod fetch;
mod read_replica;
mod share_consumer;
mod share_group;
mod share_leader;
mod tier;

pub(super) use share_leader::Acquired;

use super::broker::read::PartitionData;
use super::{Acting, World};
use crate::client::Erased;
use crate::command::Command;
use crate::event::{EventKind, Refusal, RoutineEvent};
use crate::features::{
    BrokerFeatures, ClientOptions, FeatureEvent, FeatureState, FeatureStatement, FeatureUpdate, GroupName, RemoteLog,
    Settings, ShareConfig, ShareConsumer, ShareEvent, ShareProgress, TierConfig,
};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, MessageId, PartitionId, Rack, Tick, TopicName};
use crate::state::{ErrorCode, Fetched, Message};
use std::sync::{LazyLock, OnceLock};

type Fetches = [(PartitionId, PartitionData)];
type FetchResults = [(PartitionId, Result<Fetched, ErrorCode>)];
type KeyAndValue<'a> = [Option<&'a [u8]>; 2];

/// A hook that returns `true` has taken the place of the usual handler.
pub(super) struct Hooks {
    pub execute: fn(&mut Acting<'_>, &FeatureStatement) -> Result<(), Refusal>,
    pub carry_out: fn(&mut Acting<'_>, &Command, &Settings) -> Result<(), Refusal>,
    /// Sees every event just before it is applied.
    pub apply: fn(&mut World, PartitionId, &EventKind),
    /// It may overlook what is due after the given tick.
    pub next_due: fn(&World, Tick) -> Option<Tick>,
    pub run_due: fn(&mut Acting<'_>),
    pub next_lease_end: fn(&World) -> Option<Tick>,
    pub handle_fetch: fn(&mut Acting<'_>, BrokerId, MessageId, &Fetches) -> bool,
    pub withhold_remote: fn(&mut Acting<'_>, BrokerId, MessageId, &mut FetchResults),
    pub rebuild_replica: fn(&mut Acting<'_>, BrokerId, MessageId) -> bool,
    pub check_retention: fn(&mut Acting<'_>, BrokerId) -> bool,
    pub fetch_target: fn(&mut Acting<'_>, ConsumerIndex) -> Option<BrokerId>,
    pub fetch_answered: fn(&mut Acting<'_>, ConsumerIndex, BrokerId, &Message),
    pub fetch_failed: fn(&mut Acting<'_>, ConsumerIndex, MessageId),
    pub commit: fn(&mut Acting<'_>, ConsumerIndex),
    pub close: fn(&mut Acting<'_>, ConsumerIndex),
    pub release_task: fn(&mut Acting<'_>, ConsumerIndex),
    pub slow_ms: fn(&World, ConsumerIndex, KeyAndValue<'_>) -> Option<u32>,
}

static INSTALLED: OnceLock<Hooks> = OnceLock::new();

/// Links the handlers in. In wasm, lines that need them are refused until this has been called.
pub fn install() {
    INSTALLED.get_or_init(|| Hooks {
        execute: |acting, statement| acting.execute_feature(statement),
        carry_out: |acting, command, settings| acting.carry_out_with(command, settings),
        apply: World::apply_to_features,
        next_due: |world, horizon| world.next_task(horizon).map(|(at, _)| at),
        run_due: |acting| acting.run_next_task(),
        next_lease_end: World::next_lease_end,
        handle_fetch: |acting, broker, request, fetches| acting.handle_consumer_fetch(broker, request, fetches),
        withhold_remote: |acting, broker, request, results| acting.withhold_remote(broker, request, results),
        rebuild_replica: |acting, broker, request| acting.rebuild_replica(broker, request),
        check_retention: |acting, broker| acting.check_local_retention(broker),
        fetch_target: |acting, id| acting.choose_fetch_target(id),
        fetch_answered: |acting, id, broker, message| acting.update_read_replicas(id, broker, message),
        fetch_failed: |acting, id, request| acting.leave_read_replica(id, request.to),
        commit: |acting, id| acting.commit_acknowledgements(id),
        close: |acting, id| acting.close_share_consumer(id),
        release_task: |acting, id| acting.release_task(id),
        slow_ms: |world, id, texts| world.client_options(id.into())?.slow_ms(texts),
    });
}

#[must_use]
pub fn is_installed() -> bool {
    installed().is_some()
}

pub(super) fn installed() -> Option<&'static Hooks> {
    #[cfg(not(target_family = "wasm"))]
    install();
    INSTALLED.get()
}

#[doc(hidden)]
impl World {
    /// `None` until one of the features is used.
    #[must_use]
    pub fn features(&self) -> Option<&FeatureState> {
        self.features.0.as_deref()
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
        ShareConfig::of(own.unwrap_or(&Settings::default()), self.broker_features())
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
    pub fn zone_of(&self, end: Endpoint) -> Option<Rack> {
        match end {
            Endpoint::Broker(id) => self.brokers.get(&id)?.rack,
            client => self.client_options(client)?.zone,
        }
    }
}

impl World {
    #[inline]
    pub(super) fn hooks(&self) -> Option<&'static Hooks> {
        self.features.0.as_ref().and_then(|_| INSTALLED.get())
    }

    pub(super) fn broker_features(&self) -> BrokerFeatures {
        self.topic.config.broker.features.0
    }

    pub(super) fn client_options(&self, client: Endpoint) -> Option<&ClientOptions> {
        self.features()?.clients.get(&client)
    }

    /// How long a consumer works on a record.
    pub(super) fn work_ms(&self, id: ConsumerIndex, record: KeyAndValue<'_>) -> i64 {
        let slow_ms = self.hooks().and_then(|hooks| (hooks.slow_ms)(self, id, record));
        slow_ms.or_else(|| Some(self.consumers.get(&id)?.settings.work_ms)).unwrap_or(0).into()
    }

    pub(super) fn feature_state(&self) -> &FeatureState {
        static UNUSED: LazyLock<FeatureState> = LazyLock::new(FeatureState::default);
        self.features().unwrap_or_else(|| &UNUSED)
    }
}

impl Acting<'_> {
    /// Emits an event, with the state that `change` leads to.
    pub(super) fn emit_feature(&mut self, event: FeatureEvent, change: impl FnOnce(&mut FeatureState)) {
        let mut state = self.world.feature_state().clone();
        change(&mut state);
        self.emit_update(event, state);
    }

    pub(super) fn emit_share(&mut self, group: &GroupName, event: ShareEvent, change: impl FnOnce(&mut FeatureState)) {
        self.emit_feature(FeatureEvent::Share(group.clone(), event), change);
    }

    fn emit_update(&mut self, event: FeatureEvent, state: FeatureState) {
        let (subjects, is_bookkeeping) = (event.subjects(), event.is_bookkeeping());
        let update = FeatureUpdate { event: Erased::new(event), state: Erased::new(state), subjects, is_bookkeeping };
        self.emit_then(EventKind::Routine(RoutineEvent::Feature(update)));
    }
}
