//! Where each setting's value comes from, and `DescribeConfigs` (Kafka: `ConfigHelper`).

use super::topic_config::TopicConfig;
use super::topics::validate_name;
use crate::client::ErrorCode;
use crate::client::admin::{
    AdminResult, ConfigEntry, ConfigResource, ConfigSource, ConfigSynonym, INTERNAL_SEGMENT_BYTES, PartitionName,
    TOPIC_DEFAULTS, config_defaults, config_kind, is_dynamic,
};
use crate::command::BrokerConfig;
use crate::features::NamedSettings;
use crate::ids::{BrokerId, PartitionId, TopicName};
use crate::pairs::InOrder;
use crate::settings::Scope;
use crate::state::admin::ConfigUpdate;
use crate::state::admin::{ConfigMap, DynamicConfigs};
use crate::state::{Known, TopicId};
use crate::world::{PartitionView, World};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

fn broker_name(of_topic: &str) -> Option<&'static str> {
    TOPIC_DEFAULTS.iter().find(|(name, ..)| *name == of_topic).map(|(_, name, _)| *name)
}

fn broker_default(name: &str) -> Option<&'static str> {
    config_defaults(Scope::Broker).find(|(other, _)| *other == name)?.1
}

pub(super) fn synonym(source: ConfigSource, name: &str, value: Option<impl Into<String>>) -> Option<ConfigSynonym> {
    Some(ConfigSynonym { source, name: name.to_owned(), value: value?.into() })
}

fn entry(scope: Scope, name: &str, synonyms: Vec<ConfigSynonym>, default: Option<&str>) -> ConfigEntry {
    let kind = config_kind(scope, name);
    // A broker's setting doesn't take the value of a synonym in another unit.
    let first = synonyms.first().filter(|it| scope == Scope::Topic || it.name == name);
    let value = first.map(|it| it.value.as_str()).or(default).filter(|_| kind.is_some()).map(str::to_owned);
    ConfigEntry {
        name: name.to_owned(),
        value,
        kind,
        is_read_only: scope == Scope::Broker && !is_dynamic(name),
        synonyms,
    }
}

/// Broker settings that say the same thing, in order of precedence.
const SYNONYMS: [&[&str]; 3] = [
    &["log.retention.ms", "log.retention.minutes", "log.retention.hours"],
    &["log.roll.ms", "log.roll.hours"],
    &["log.roll.jitter.ms", "log.roll.jitter.hours"],
];

impl DynamicConfigs {
    /// The configuration of a topic that overrides nothing.
    pub(super) fn inherited(&self) -> TopicConfig {
        let value = |name| self.broker_defaults.get(name).or(self.static_broker.get(name)).cloned();
        let values =
            TOPIC_DEFAULTS.iter().filter_map(|&(name, of_broker, _)| Some((name.to_owned(), value(of_broker)?)));
        TopicConfig::default().with(&values.in_order())
    }

    pub(super) fn of_topic(&self, topic: TopicName, known: &Known) -> Option<&ConfigMap> {
        self.topics.get(&topic).filter(|(id, _)| *id == known.topic_id).map(|(_, values)| values)
    }

    pub(super) fn set_topic(&mut self, topic: TopicName, id: TopicId, overrides: ConfigMap) {
        if overrides.is_empty() {
            self.topics.remove_mut(&topic);
        } else {
            self.topics.insert_mut(topic, (id, overrides));
        }
    }

    /// A script's `topic` and `config` lines only leave effective values, so any unexplained one is an override too.
    pub(super) fn overrides(&self, topic: TopicName, known: &Known) -> ConfigMap {
        let (inherited, mut overrides) = (self.inherited(), self.of_topic(topic, known).cloned().unwrap_or_default());
        overrides.extend(TopicConfig::of(known, inherited).difference(inherited.with(&overrides)));
        if topic == TopicName::TRANSACTIONS && !self.topics.contains_key(&topic) {
            overrides.insert("min.insync.replicas".into(), known.topic.min_in_sync.to_string());
            overrides.insert("unclean.leader.election.enable".into(), known.topic.unclean_elections.to_string());
        }
        overrides
    }

    /// Without a broker, as the controller sees it.
    pub(super) fn describe_topic(&self, broker: Option<BrokerId>, overrides: &ConfigMap) -> Vec<ConfigEntry> {
        let describe = |(name, default)| {
            let own = synonym(ConfigSource::DynamicTopic, name, overrides.get(name));
            let inherited = broker_name(name).into_iter().flat_map(|name| self.synonyms(broker, name));
            entry(Scope::Topic, name, own.into_iter().chain(inherited).collect(), default)
        };
        let internal = overrides.contains_key(INTERNAL_SEGMENT_BYTES).then_some((INTERNAL_SEGMENT_BYTES, None));
        config_defaults(Scope::Topic).chain(internal).map(describe).collect()
    }

    pub(super) fn synonyms(&self, broker: Option<BrokerId>, name: &str) -> Vec<ConfigSynonym> {
        let names = match name {
            "log.flush.interval.ms" => &["log.flush.interval.ms", "log.flush.scheduler.interval.ms"][..],
            _ => SYNONYMS.into_iter().find(|all| all.contains(&name)).unwrap_or(std::slice::from_ref(&name)),
        };
        let layers = [
            (ConfigSource::DynamicBroker, broker.and_then(|id| self.brokers.get(&id))),
            (ConfigSource::DynamicDefaultBroker, Some(&self.broker_defaults)),
            (ConfigSource::StaticBroker, Some(&self.static_broker)),
        ];
        let set = layers.into_iter().flat_map(|(source, values)| {
            names.iter().filter_map(move |name| synonym(source, name, values?.get(*name)))
        });
        let default =
            |name: &&str| synonym(ConfigSource::Default, name, broker_default(name).map(|it| it.replace(';', ",")));
        set.chain(names.iter().filter_map(default)).skip_while(|it| it.name != name).collect()
    }
}

impl World {
    pub(super) fn dynamic_configs(&self) -> Cow<'_, DynamicConfigs> {
        let cluster = &self.topic.config;
        if let Some(configs) = &cluster.dynamic {
            return Cow::Borrowed(configs);
        }
        let defaults = TopicConfig {
            replication: cluster.topic_defaults,
            log: cluster.log_defaults.unwrap_or_default(),
            max_message_bytes: cluster.broker.message_max_bytes,
        };
        let mut numbers = cluster.broker.numbers();
        numbers.push(("replica.lag.time.max.ms", self.topic.lag_max_ms));
        for (topic, name) in [
            (TopicName::OFFSETS, "offsets.topic.num.partitions"),
            (TopicName::TRANSACTIONS, "transaction.state.log.num.partitions"),
        ] {
            numbers.extend(cluster.internal_topic(topic).map(|topic| (name, topic.partitions.into())));
        }
        let mut static_broker: ConfigMap =
            numbers.into_iter().map(|(name, value)| (name.into(), value.to_string())).in_order();
        let changed = defaults.difference(TopicConfig::default()).into_iter();
        static_broker.extend(changed.filter_map(|(name, value)| Some((broker_name(&name)?.to_owned(), value))));
        static_broker.insert(BrokerConfig::AUTO_CREATE.into(), (!cluster.broker.forbids_auto_creation).to_string());
        static_broker.extend(self.broker_features().changed().into_iter().map(|(name, value)| (name.into(), value)));
        static_broker.retain(|name, value| broker_default(name) != Some(value));
        // With ELR, the first controller copies the minimum into the dynamic defaults.
        let minimum = ("min.insync.replicas".to_owned(), defaults.replication.min_in_sync.to_string());
        let broker_defaults = self.topic.elr.then_some(minimum).into_iter().in_order();
        Cow::Owned(DynamicConfigs { static_broker, broker_defaults, ..DynamicConfigs::default() })
    }

    /// The cluster's configuration with more overrides for a topic, for those that no metadata record carries.
    pub(in crate::world) fn with_overrides(
        &self,
        topic: TopicName,
        added: Vec<(&str, String)>,
    ) -> Option<ConfigUpdate> {
        let known = self.partition(PartitionId { topic, index: 0 }).active_controller()?.known;
        let (mut configs, mut cluster) = (self.dynamic_configs().into_owned(), (*self.topic.config).clone());
        let mut overrides = configs.of_topic(topic, known).cloned().unwrap_or_default();
        overrides.extend(added.into_iter().map(|(name, value)| (name.to_owned(), value)));
        configs.set_topic(topic, known.topic_id, overrides);
        cluster.dynamic = Some(Arc::new(configs));
        Some(ConfigUpdate(Arc::new(cluster)))
    }

    /// Includes the settings of tiered storage that a script has made.
    pub(super) fn topic_overrides(&self, configs: &DynamicConfigs, topic: TopicName, known: &Known) -> ConfigMap {
        let of_tiers = self.feature_state().topic_settings.get(&topic).into_iter().flat_map(NamedSettings::entries);
        let mut overrides = configs.overrides(topic, known);
        overrides.extend(of_tiers.map(|(name, value)| (name.into(), value)));
        overrides
    }

    pub(super) fn list_config_resources(&self, broker: BrokerId) -> Vec<ConfigResource> {
        let cache = self.metadata_cache(broker);
        let topics = cache.topics().filter(|it| self.is_listed(*it));
        let groups = self.feature_state().group_settings.iter().filter(|(_, settings)| !settings.is_empty());
        let mut all: Vec<_> = topics.map(|topic| ConfigResource::Topic(self.names.resolve(topic))).collect();
        all.extend(self.describe_cluster(broker).brokers.into_iter().map(|(node, _)| ConfigResource::Broker(node)));
        all.extend(groups.map(|(name, _)| ConfigResource::Group(name.to_string())));
        all
    }

    pub(super) fn describe_configs(
        &self,
        broker: BrokerId,
        resource: &ConfigResource,
    ) -> AdminResult<Vec<ConfigEntry>> {
        let (configs, node) = (self.dynamic_configs(), self.node_id(broker));
        match resource {
            ConfigResource::Topic(name) => {
                validate_name(name)?;
                let (id, replayed) = self.metadata_cache(broker).partition(&(&PartitionName::new(name, 0)).into())?;
                let overrides = self.topic_overrides(&configs, id.topic, self.managed(id).unwrap_or(replayed));
                Ok(configs.describe_topic(Some(broker), &overrides))
            }
            ConfigResource::Group(name) => self.describe_group_config(&configs, name),
            ConfigResource::BrokerDefaults => {
                let synonyms =
                    |name, value| Vec::from_iter(synonym(ConfigSource::DynamicDefaultBroker, name, Some(value)));
                Ok(configs
                    .broker_defaults
                    .iter()
                    .map(|(name, value)| entry(Scope::Broker, name, synonyms(name, value), None))
                    .collect())
            }
            ConfigResource::Broker(other) if *other != node => Err(ErrorCode::InvalidRequest
                .because(format!("Unexpected broker id, expected {node} or empty string, but received {other}"))),
            ConfigResource::Broker(_) => {
                let mut configs = configs.into_owned();
                configs.static_broker.extend(self.node_settings(broker));
                let mut all: BTreeMap<&str, _> = config_defaults(Scope::Broker).in_order();
                let dynamic = configs.brokers.get(&broker).into_iter().flatten().chain(&configs.broker_defaults);
                all.extend(dynamic.map(|(name, _)| (name.as_str(), None)));
                Ok(all
                    .keys()
                    .map(|name| entry(Scope::Broker, name, configs.synonyms(Some(broker), name), None))
                    .collect())
            }
        }
    }
}

impl<'a> PartitionView<'a> {
    /// The value that an admin request has given one of this topic's settings, or its cluster-wide default.
    pub(in crate::world::external) fn dynamic_config(self, known: &Known, name: &str) -> Option<&'a str> {
        let configs = self.world.topic.config.dynamic.as_ref()?;
        let own = configs.of_topic(self.id.topic, known).and_then(|values| values.get(name));
        own.or_else(|| configs.broker_defaults.get(broker_name(name)?)).map(String::as_str)
    }

    /// A broker's own `message.max.bytes`, unless the topic overrides it.
    pub(in crate::world) fn broker_max_message_bytes(self, broker: BrokerId) -> Option<u32> {
        let configs = self.world.topic.config.dynamic.as_ref()?;
        let bytes = configs.brokers.get(&broker)?.get("message.max.bytes")?.parse().ok();
        let overrides = configs.overrides(self.id.topic, self.broker(broker)?.known);
        bytes.filter(|_| !overrides.contains_key("max.message.bytes"))
    }
}
