//! `kafka-configs.sh --describe` (Kafka: `ConfigCommand`): a line for each setting, or all on one as with ZooKeeper.

use super::{IRRELEVANT, Reader, Within, around, names, squeezed};
use crate::facts::{Level, Settings};

/// Whose settings they are.
#[derive(Clone)]
pub(super) enum Entity {
    Topic(String),
    /// None for the default of all brokers.
    Broker(Option<u32>),
    Other,
}

/// Reads `Dynamic configs for topic a are:`, or `Configs for topic 'a' are b=1` with its list.
pub(super) fn head(line: &str) -> Option<(Entity, Option<String>)> {
    let (_, line) = around(line, " for ")?;
    let (who, list) = match around(&squeezed(line), "are:") {
        Some((who, "")) => (who.to_owned(), None),
        _ => around(&format!("{line} "), " are ").map(|(who, list)| (squeezed(who), Some(squeezed(list))))?,
    };
    let after = |word| around(&who, word).filter(|(before, _)| before.is_empty()).map(|(_, name)| name);
    let name = |words: [_; 3]| words.into_iter().find_map(after).map(|name| name.trim_matches(['\'', '"']));
    let entity = match (name(["topics:", "topics'", "topic"]), name(["brokers:", "brokers", "broker"])) {
        (Some(topic), _) => Entity::Topic(topic.to_owned()),
        (_, Some(all)) if all == "<default>" || all.eq_ignore_ascii_case("inthecluster") => Entity::Broker(None),
        (_, id) => id.and_then(|id| id.parse().ok()).map_or(Entity::Other, |id| Entity::Broker(Some(id))),
    };
    Some((entity, list))
}

pub(super) fn is_entry(line: &str) -> bool {
    line.contains(' ') && around(&squeezed(line), "sensitive=").is_some_and(|(before, _)| before.contains('='))
}

impl Reader<'_> {
    pub(super) fn configs(&mut self, line: &str) -> Option<()> {
        let (entity, list) = head(line)?;
        let list = list.unwrap_or_default();
        match &entity {
            Entity::Topic(name) => {
                let settings = self.list(names::TOPIC, &list);
                self.facts.topic(name)?.configured.get_or_insert_default().extend(settings);
            }
            Entity::Broker(id) => {
                let settings = self.list(names::BROKER, &list);
                self.facts.add_broker(*id, id.map_or(Level::Cluster, |_| Level::Broker), settings);
            }
            Entity::Other => {
                self.skip_output(IRRELEVANT);
                return Some(());
            }
        }
        self.mark_used();
        self.within = Within::Configs(entity);
        Some(())
    }

    /// `name=value sensitive=false synonyms={…}`. The first synonym says where the value is from.
    pub(super) fn entry(&mut self, line: &str) -> Option<()> {
        let line = squeezed(line);
        let (setting, rest) = around(&line, "sensitive=")?;
        let (setting, mut settings) = (setting.split_once('=')?, Settings::default());
        if around(rest, "sensitive=").is_some() {
            return None;
        }
        let entity = match &self.within {
            Within::Configs(entity) => entity.clone(),
            Within::Irrelevant => return None,
            _ => Entity::Other,
        };
        self.keep(&mut settings, if let Entity::Broker(_) = entity { names::BROKER } else { names::TOPIC }, setting);
        match entity {
            Entity::Topic(name) => self.facts.topic(&name)?.configured.get_or_insert_default().extend(settings),
            Entity::Broker(id) => {
                let (id, level) = match rest.to_ascii_uppercase().split(['{', ':']).nth(1) {
                    Some("DEFAULT_CONFIG") => (id, Level::Default),
                    Some("STATIC_BROKER_CONFIG") => (id, Level::File),
                    Some("DYNAMIC_DEFAULT_BROKER_CONFIG") => (None, Level::Cluster),
                    _ => (id, id.map_or(Level::Cluster, |_| Level::Broker)),
                };
                self.facts.add_broker(id, level, settings);
            }
            Entity::Other if settings.is_empty() && names::BROKER.contains(&setting.0) => return None,
            Entity::Other => self.loose_topic_settings(settings),
        }
        Some(())
    }
}
