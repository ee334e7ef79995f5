//! `AlterConfigs` and `IncrementalAlterConfigs` (Kafka: `ConfigAdminManager`, `ConfigurationControlManager`).

use super::Channel;
use super::topic_config::TopicConfig;
use super::topics::validate_name;
use crate::client::admin::{
    AdminError, AdminResult, ConfigOp, ConfigResource, ConfigSource, FOLLOWER_RATE, FOLLOWER_REPLICAS,
    INTERNAL_SEGMENT_BYTES, LEADER_RATE, LEADER_REPLICAS, TOPIC_DEFAULTS, config_defaults, config_kind, is_dynamic,
    parse_config,
};
use crate::client::{ErrorCode, STRING_BYTES_MAX};
use crate::command::TopicChange;
use crate::event::ConnectionEventKind;
use crate::features::{GroupSettings, NamedSettings, TierSettings};
use crate::ids::{PartitionId, TopicName};
use crate::settings::Scope;
use crate::settings::value::Kind;
use crate::state::MetadataRecord;
use crate::state::admin::{ConfigMap, ConfigUpdate, DynamicConfigs};
use crate::world::{Acting, World};
use std::sync::Arc;

/// Kafka checks this before any name or value. A group has no scope, and no lists.
pub(super) fn check_list_operations(scope: Option<Scope>, ops: &[(String, ConfigOp)]) -> AdminResult<()> {
    let is_list = |name| {
        matches!(
            scope.and_then(|it| config_kind(it, name)),
            Some(Kind::List(_) | Kind::FilledList(_) | Kind::Endpoints)
        )
    };
    match ops.iter().find(|(name, op)| matches!(op, ConfigOp::Append(_) | ConfigOp::Subtract(_)) && !is_list(name)) {
        Some((name, _)) => Err(ErrorCode::InvalidConfig.because(format!("The type of {name} is not LIST."))),
        None => Ok(()),
    }
}

/// The values after these operations, validated.
pub(super) fn altered(scope: Scope, mut values: ConfigMap, ops: &[(String, ConfigOp)]) -> AdminResult<ConfigMap> {
    check_list_operations(Some(scope), ops)?;
    let invalid = if scope == Scope::Topic { ErrorCode::InvalidConfig } else { ErrorCode::InvalidRequest };
    for (name, op) in ops {
        let is_policy = name.ends_with("cleanup.policy");
        let default = config_defaults(scope).find(|(other, _)| other == name).and_then(|(_, default)| default);
        let current = values.remove(name);
        let items = current.as_deref().or(default).unwrap_or_default().split(',').filter(|item| !item.is_empty());
        let text = match op {
            ConfigOp::Delete => continue,
            ConfigOp::Set(text) => text.clone(),
            ConfigOp::Append(added) => Vec::from_iter(items.chain([added.as_str()])).join(","),
            ConfigOp::Subtract(gone) => {
                Vec::from_iter(items.filter(|item| !gone.split(',').any(|it| it == *item))).join(",")
            }
        };
        if text.len() > STRING_BYTES_MAX {
            return Err(invalid.because("A value can have at most 32,767 bytes."));
        }
        let problem = match parse_config(scope, name, &text) {
            // It could be a plug-in's.
            None if scope == Scope::Broker => {
                values.insert(name.clone(), text);
                continue;
            }
            None => format!("Unknown {} config name: {name}", scope.word()),
            Some(_) if scope == Scope::Broker && !is_dynamic(name) => {
                format!("Cannot update these configs dynamically: [{name}]")
            }
            Some(Err(message)) => message,
            Some(Ok(value)) if is_policy && value.is_empty() => {
                "The lab needs a cleanup policy. To keep everything, set retention.ms=-1.".into()
            }
            Some(Ok(value)) => {
                values.insert(name.clone(), value);
                continue;
            }
        };
        return Err(invalid.because(problem));
    }
    Ok(values)
}

/// The controller checks a topic's name and its settings before it looks for the topic.
fn missing_topic(world: &World, name: &str, ops: &[(String, ConfigOp)]) -> AdminError {
    let check = || {
        check_list_operations(Some(Scope::Topic), ops)?;
        if name.is_empty() {
            return Err(ErrorCode::InvalidRequest.because("Default topic resources are not allowed."));
        }
        let (topic, overrides) = (validate_name(name)?, altered(Scope::Topic, ConfigMap::new(), ops)?);
        world.tier_settings(topic, &overrides, world.dynamic_configs().inherited().with(&overrides).validated()?.log)
    };
    check()
        .err()
        .unwrap_or_else(|| ErrorCode::UnknownTopicOrPartition.because(format!("The topic '{name}' does not exist.")))
}

impl Acting<'_> {
    pub(super) fn replace_configs(
        &mut self,
        channel: Channel,
        resource: &ConfigResource,
        values: &[(String, String)],
        validate_only: bool,
    ) -> AdminResult<()> {
        let own = match resource {
            ConfigResource::Topic(_) => ConfigSource::DynamicTopic,
            ConfigResource::Group(_) => ConfigSource::DynamicGroup,
            ConfigResource::Broker(_) => ConfigSource::DynamicBroker,
            ConfigResource::BrokerDefaults => ConfigSource::DynamicDefaultBroker,
        };
        // If there is no such resource, the change reports it.
        let current = self.world.describe_configs(channel.broker, resource).unwrap_or_default().into_iter();
        let omitted = current.filter(|it| it.source() == own && values.iter().all(|(name, _)| *name != it.name));
        let set = values.iter().map(|(name, value)| (name.clone(), ConfigOp::Set(value.clone())));
        let ops: Vec<_> = omitted.map(|it| (it.name, ConfigOp::Delete)).chain(set).collect();
        self.alter_configs(channel, resource, &ops, validate_only)
    }

    pub(super) fn alter_configs(
        &mut self,
        channel: Channel,
        resource: &ConfigResource,
        ops: &[(String, ConfigOp)],
        validate_only: bool,
    ) -> AdminResult<()> {
        let world = &*self.world;
        let (mut configs, mut affected) = (world.dynamic_configs().into_owned(), Vec::new());
        let minimum = ops.iter().find(|(name, _)| world.topic.elr && name == "min.insync.replicas").map(|(_, op)| op);
        let mut tiering = None;
        match resource {
            ConfigResource::Group(name) => return self.alter_group_config(name, ops, validate_only),
            ConfigResource::Topic(name) => {
                let Some((topic, known)) = world.managed_topic(name) else {
                    return Err(missing_topic(world, name, ops));
                };
                let overrides = altered(Scope::Topic, world.topic_overrides(&configs, topic, known), ops)?;
                let config = configs.inherited().with(&overrides).validated()?;
                tiering = Some((topic, world.tier_settings(topic, &overrides, config.log)?));
                affected.push((topic, known.topic_id, overrides));
            }
            ConfigResource::Broker(node) if *node != world.node_id(channel.broker) => {
                return Err(
                    ErrorCode::InvalidRequest.because(format!("Send the settings of broker {node} to that broker."))
                );
            }
            ConfigResource::Broker(_) => {
                let values = configs.brokers.entry(channel.broker).or_default();
                *values = altered(Scope::Broker, values.clone(), ops)?;
                configs.validate_for(channel.broker, &world.dynamic_configs())?;
                if minimum.is_some() {
                    return Err(ErrorCode::InvalidConfig
                        .because("Broker-level min.insync.replicas cannot be altered while ELR is enabled."));
                }
            }
            ConfigResource::BrokerDefaults => {
                affected.extend(
                    world.managed_topics().map(|(topic, it)| (topic, it.topic_id, configs.overrides(topic, it))),
                );
                configs.broker_defaults = altered(Scope::Broker, configs.broker_defaults, ops)?;
                configs.validate_for(channel.broker, &world.dynamic_configs())?;
                if minimum == Some(&ConfigOp::Delete) {
                    return Err(ErrorCode::InvalidConfig
                        .because("Cluster-level min.insync.replicas cannot be removed while ELR is enabled."));
                }
                configs.inherited().validated()?;
            }
        }
        if validate_only {
            return Ok(());
        }
        let throttled = world.throttled_followers();
        for (topic, id, overrides) in affected {
            self.write_effective_config(topic, configs.inherited(), &overrides)?;
            configs.set_topic(topic, id, overrides);
        }
        self.store_configs(channel, configs);
        if let Some((topic, settings)) = tiering {
            self.configure_tiering(topic, settings);
        }
        self.reschedule_fetches(channel, &throttled);
        Ok(())
    }

    /// Writes the metadata records for whatever changes.
    fn write_effective_config(
        &mut self,
        topic: TopicName,
        inherited: TopicConfig,
        overrides: &ConfigMap,
    ) -> AdminResult<()> {
        let (first, after) = (PartitionId { topic, index: 0 }, inherited.with(overrides));
        let before = TopicConfig::of(self.world.managed(first).ok_or(ErrorCode::UnknownTopicOrPartition)?, inherited);
        let mut change =
            if after.replication == before.replication { TopicChange::default() } else { after.replication.into() };
        change.max_message_bytes = Some(after.max_message_bytes).filter(|bytes| *bytes != before.max_message_bytes);
        if change != TopicChange::default() {
            self.on(first, |acting| acting.configure(change)).map_err(|_| ErrorCode::NotController)?;
        }
        if after.log != before.log {
            self.write_records(self.world.controller()?.id, vec![(first, MetadataRecord::LogConfig(after.log))]);
        }
        Ok(())
    }

    /// Also updates the defaults for topics that a script creates.
    pub(super) fn store_configs(&mut self, channel: Channel, configs: DynamicConfigs) {
        if configs == *self.world.dynamic_configs() {
            return;
        }
        let (mut cluster, inherited) = ((*self.world.topic.config).clone(), configs.inherited());
        (cluster.topic_defaults, cluster.broker.message_max_bytes) =
            (inherited.replication, inherited.max_message_bytes);
        if inherited.log != cluster.log_defaults.unwrap_or_default() {
            cluster.log_defaults = Some(inherited.log);
        }
        cluster.dynamic = Some(Arc::new(configs));
        self.emit_on(channel, ConnectionEventKind::ConfigsChanged(ConfigUpdate(Arc::new(cluster))));
    }
}

impl ConfigResource {
    /// Whether the engine acts on this setting. The others are only validated, stored and described.
    #[must_use]
    pub fn simulates(&self, name: &str) -> bool {
        let mut simulated = TOPIC_DEFAULTS.iter().filter(|(.., is_simulated)| *is_simulated);
        match self {
            Self::Group(_) => GroupSettings::has_name(name),
            Self::Topic(_) if TierSettings::has_name(name) || name == INTERNAL_SEGMENT_BYTES => true,
            Self::Topic(_) => [LEADER_REPLICAS, FOLLOWER_REPLICAS].contains(&name) || simulated.any(|it| it.0 == name),
            Self::Broker(_) => [LEADER_RATE, FOLLOWER_RATE, "message.max.bytes"].contains(&name),
            Self::BrokerDefaults => [LEADER_RATE, FOLLOWER_RATE].contains(&name) || simulated.any(|it| it.1 == name),
        }
    }
}
