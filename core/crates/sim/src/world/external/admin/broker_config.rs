//! A broker's own settings, and the checks on changing them (Kafka: `DynamicBrokerConfig`).

use super::cluster::controller_node_id;
use crate::client::ErrorCode;
use crate::client::admin::{AdminResult, LOG_DIR, is_per_broker, parse_value};
use crate::ids::BrokerId;
use crate::pairs::InOrder;
use crate::settings::value::Kind;
use crate::state::admin::{ConfigMap, DynamicConfigs};
use crate::world::World;

/// One change can at most halve or double these.
const THREAD_POOLS: [&str; 10] = [
    "background.threads",
    "log.cleaner.threads",
    "num.io.threads",
    "num.network.threads",
    "num.recovery.threads.per.data.dir",
    "num.replica.fetchers",
    "remote.log.manager.copier.thread.pool.size",
    "remote.log.manager.expiration.thread.pool.size",
    "remote.log.manager.follower.thread.pool.size",
    "remote.log.reader.threads",
];
const POSITIVE: [&str; 5] = [
    "max.connections.per.ip",
    "producer.id.expiration.ms",
    "remote.log.index.file.cache.total.size.bytes",
    "remote.log.manager.copy.max.bytes.per.second",
    "remote.log.manager.fetch.max.bytes.per.second",
];

impl World {
    /// What every broker's properties file has to say. A server replaces the addresses with its own.
    pub(super) fn node_settings(&self, broker: BrokerId) -> ConfigMap {
        let (node, own) = (self.node_id(broker), self.brokers.get(&broker));
        let advertised =
            own.and_then(|it| it.host.advertised).map_or(format!("kafka-{node}:9092"), |it| it.to_string());
        let voters = self.controllers.keys().map(|id| format!("{}@controller-{}:9093", controller_node_id(*id), id.0));
        let settings = [
            ("advertised.listeners", format!("PLAINTEXT://{advertised}")),
            ("broker.id", node.to_string()),
            ("controller.listener.names", "CONTROLLER".into()),
            ("controller.quorum.voters", Vec::from_iter(voters).join(",")),
            ("listeners", "PLAINTEXT://:9092".into()),
            ("log.dirs", LOG_DIR.into()),
            ("node.id", node.to_string()),
            ("process.roles", "broker".into()),
        ];
        let rack = own.and_then(|it| Some(("broker.rack", it.rack?.to_string())));
        settings.into_iter().chain(rack).map(|(name, value)| (name.to_owned(), value)).in_order()
    }
}

impl DynamicConfigs {
    /// Whether the broker that got the request would go from `before` to these settings.
    pub(super) fn validate_for(&self, broker: BrokerId, before: &DynamicConfigs) -> AdminResult<()> {
        let invalid = |why: String| Err(ErrorCode::InvalidRequest.because(why));
        if let Some(name) = self.broker_defaults.keys().find(|name| is_per_broker(name)) {
            return invalid(format!(
                "Cannot update these configs at default cluster level, broker id must be specified: [{name}]"
            ));
        }
        let text =
            |configs: &Self, name: &str| configs.synonyms(Some(broker), name).into_iter().next().map(|it| it.value);
        let number = |configs: &Self, name: &str| text(configs, name)?.parse::<i64>().ok();
        for name in THREAD_POOLS {
            if let Some((old, new)) = number(before, name).zip(number(self, name))
                && !((old / 2).max(1)..=old * 2).contains(&new)
            {
                return invalid(format!("{name} can only be halved or doubled in one step, and is {old}."));
            }
        }
        if let Some(name) = POSITIVE.into_iter().find(|name| number(self, name).is_some_and(|it| it < 1)) {
            return invalid(format!("{name} must be at least 1."));
        }
        let log = self.inherited().log;
        for (unit, inherited) in [("ms", log.retention_ms), ("bytes", log.retention_bytes)] {
            let total = number(self, &format!("log.retention.{unit}")).unwrap_or(inherited);
            let local = number(self, &format!("log.local.retention.{unit}")).unwrap_or(-2);
            if unit == "ms" && total == 0 {
                return invalid("log.retention.ms must be -1, or at least 1.".into());
            }
            if total >= 0 && (local == -1 || local > total) {
                return invalid(format!(
                    "log.local.retention.{unit} can't exceed log.retention.{unit}, which is {total}."
                ));
            }
        }
        for class in text(self, "metric.reporters").iter().flat_map(|it| it.split(',')).filter(|it| !it.is_empty()) {
            parse_value(Kind::Class, "metric.reporters", class).map(drop).or_else(invalid)?;
        }
        match text(self, "cordoned.log.dirs") {
            Some(dirs) if !["", "*", LOG_DIR].contains(&dirs.as_str()) => {
                invalid(format!("Only {LOG_DIR} is in log.dirs, so {dirs} can't be cordoned."))
            }
            _ => Ok(()),
        }
    }
}
