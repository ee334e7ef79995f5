//! Applications that create topics or embed producers: Connect, MirrorMaker, Streams and other components.

use std::collections::BTreeMap;

use super::Reader;
use super::names::{self, BROKER, LIBRDKAFKA, PRODUCER, TOPIC};
use super::program::{Program, names_mirror_maker};
use super::properties::{Property, extract, get, slot, take};
use crate::facts::{Fact, Settings, legal, slots};
use crate::site::Site;

pub(super) const REPLICA_ENDINGS: [&str; 4] =
    [".replication.factor", "topic.replicas", "topic.replication", "topics.replication"];

/// Words in a setting's name, with the topic or topics that its product documents for it.
const PRODUCT_TOPICS: [(&str, &str); 15] = [
    ("remote.log.metadata", "__remote_log_metadata"),
    ("kafkastore", "_schemas"),
    ("ksql.logging.processing", "ksqlDB's processing log"),
    ("ksql.sink", "the topics that ksqlDB's queries write"),
    ("ksql", "ksqlDB's internal topics"),
    ("monitoring.interceptor", "_confluent-monitoring"),
    ("metrics.reporter", "_confluent-metrics"),
    ("confluent.metrics.topic", "_confluent-metrics"),
    ("control.center", "Control Center's internal topics"),
    ("confluent.license", "Confluent's licence topic"),
    ("errors.deadletterqueue", "the connector's dead-letter topic"),
    ("topic.creation", "the topics that the connector creates"),
    ("spring.cloud.stream", "the topics that the binder creates"),
    ("cluster.link.metadata", "Confluent's topic for cluster links"),
    ("confluent.", "Confluent's internal topics"),
];
/// What follows a replication factor's stem in the key that names its topic.
const NAME_ENDINGS: [&str; 4] = [".name", ".topic.name", ".topic", ""];

/// Whether a key is a limit that a policy or a checking tool puts on replication factors.
fn is_policy_limit(name: &str) -> bool {
    const WORDS: [&str; 8] = ["min", "max", "minimum", "maximum", "validation", "policy", "allowed", "required"];
    name.rsplit_once(".replica").is_some_and(|(stem, ending)| {
        ending.starts_with("tion") && stem.split('.').chain(ending.split('.')).any(|word| WORDS.contains(&word))
    })
}

impl Reader<'_> {
    /// Reads and removes the properties that describe an application's own topics.
    pub(super) fn applications(&mut self, properties: &mut Vec<Property>) {
        let program = Program::of(properties);
        self.connect(properties);
        if let Some(place) = properties.iter().find(|property| names_mirror_maker(property)).map(|(_, fact)| fact.place)
        {
            let default = Fact::default_of("MirrorMaker's default", "2", place)
                .with_site(slot(&*properties, "replication.factor"));
            let replicas = take(properties, "replication.factor").unwrap_or(default);
            self.place = place;
            self.unnamed_topics("mirrored topics".to_owned(), Settings::from_iter([("replication.factor", replicas)]));
        } else if program == Program::ConnectWorker {
            self.skip_bare_topic_settings(properties);
        } else if program == Program::Streams {
            let anchors: Vec<_> = properties.iter().filter(|(name, _)| name == "application.id").cloned().collect();
            self.streams(properties, &|name| slot(&anchors, name));
        }
    }

    fn connect(&mut self, properties: &mut Vec<Property>) {
        for store in ["config", "offset", "status"] {
            let prefix = format!("{store}.storage.");
            let anchors = || properties.iter().rev().filter(|(name, _)| name.starts_with(&prefix));
            let slots = slots(names::TOPIC_FIXES, |name| slot(anchors(), &format!("{prefix}{name}")));
            let mut own = extract(properties, |name| name.strip_prefix(&prefix));
            let (name, replicas) = (take(&mut own, "topic"), take(&mut own, "replication.factor"));
            let Some(place) = name.as_ref().or(replicas.as_ref()).map(|fact| fact.place) else { continue };
            let replicas = replicas.unwrap_or_else(|| Fact::default_of("Connect's default", "3", place));
            let mut settings = self.topic_settings(&own);
            settings.slots = slots;
            settings.insert("replication.factor", replicas.named(&format!("{prefix}replication.factor")));
            settings.insert("cleanup.policy", Fact::new("compact", place));
            self.place = place;
            match name {
                Some(name) => self.create_topic(&name, settings),
                None => self.unnamed_topics(format!("Connect's {store} topic"), settings),
            }
            // It names the group of workers, which reads no topic.
            take(properties, "group.id");
            if get(properties, "producer.enable.idempotence").is_none() {
                let text =
                    "Connect turns idempotence off by default. Duplicates from connectors are assumed to be fine.";
                self.facts.assumptions.insert(text);
            }
        }
    }

    pub(super) fn streams(&mut self, properties: &mut Vec<Property>, slot: &dyn Fn(&str) -> Option<Site>) {
        let Some(place) = properties.first().map(|(_, fact)| fact.place) else { return };
        let id = take(properties, "application.id").map(|id| id.value).filter(|id| legal(id) == *id);
        let mut settings = self.topic_settings(&extract(properties, |name| name.strip_prefix("topic.")));
        settings.extend(take(properties, "replication.factor").map(|fact| ("replication.factor", fact)));
        settings.slots = slots(names::TOPIC_FIXES, |name| {
            if name == "replication.factor" { slot(name) } else { slot(&format!("topic.{name}")) }
        });
        if !settings.contains_key("replication.factor") {
            self.facts.assumptions.insert("Streams is assumed to be 3.0 or later. Older ones default to one replica.");
        }
        let owner = id.as_deref().unwrap_or("a Streams application");
        self.place = place;
        self.unnamed_topics(format!("the changelog and repartition topics of {owner}"), settings);
    }

    pub(super) fn topic_settings(&mut self, properties: &[Property]) -> Settings {
        let mut settings = Settings::default();
        properties.iter().for_each(|(name, fact)| self.keep_fact(&mut settings, TOPIC, name, fact));
        settings
    }

    /// Reads and removes settings such as `errors.deadletterqueue.topic.replication.factor`.
    pub(super) fn component_topics(&mut self, properties: &mut Vec<Property>) {
        const OWNERS: [&str; 8] =
            ["kafka", "topic", "confluent", "control.center", "ksql", "streams", "binder", "storage"];
        let is_component = |name: &str| {
            REPLICA_ENDINGS.iter().any(|ending| name.ends_with(ending))
                && OWNERS.iter().any(|owner| name.contains(owner))
                && name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'.')
                && (name.starts_with("topic.creation.") || !BROKER.iter().any(|known| name.ends_with(known)))
                && names::resembled(name).is_none()
        };
        self.keyed_topics(properties, &is_component);
    }

    /// Reads and removes the replication factors with these names, and any minimum ISR beside one.
    pub(super) fn keyed_topics(&mut self, properties: &mut Vec<Property>, is_factor: &dyn Fn(&str) -> bool) {
        for (_, limit) in extract(properties, |name| is_policy_limit(name).then_some(name)) {
            self.notes.at(limit.place, "Skipped a limit on replication factors, which creates no topic.");
        }
        let factors = extract(properties, |name| is_factor(name).then_some(name));
        let stem = |name: &str| name.rsplit_once(".replica").map_or(name, |(stem, _)| stem).to_owned();
        let mut minimums: BTreeMap<_, _> = factors.iter().map(|(name, _)| (stem(name), None)).collect();
        properties.retain(|(name, fact)| {
            let owner = [".min.insync.replicas", ".min.in.sync.replicas", ".min.isr"]
                .iter()
                .find_map(|it| name.strip_suffix(it));
            let owner = owner.map(|owner| {
                [".properties", ".configs", ".config"].iter().fold(owner, |owner, it| owner.trim_end_matches(it))
            });
            owner
                .and_then(|owner| minimums.get_mut(owner))
                .map(|minimum| *minimum = Some(fact.clone().named(name)))
                .is_none()
        });
        for (name, fact) in factors {
            let stem = stem(&name);
            let minimum = minimums.get(&stem).cloned().flatten().map(|fact| ("min.insync.replicas", fact));
            let own_name = NAME_ENDINGS.iter().find_map(|ending| get(properties, &format!("{stem}{ending}")));
            let product = PRODUCT_TOPICS.iter().find(|(words, _)| name.contains(words)).map(|(_, topics)| *topics);
            let default = product.filter(|topic| topic.starts_with('_')).map(|topic| Fact::new(topic, fact.place));
            let topic = own_name.cloned().or(default);
            let label = product.unwrap_or("an application's own topics").to_owned();
            // Beside a topic's name, the key as it is written says enough.
            let key = fact.site.as_ref().filter(|_| topic.is_some()).map_or(name.clone(), |site| site.key.clone());
            self.place = fact.place;
            let settings = minimum.into_iter().chain([("replication.factor", fact.named(&key))]).collect();
            match topic {
                Some(topic) => self.create_topic(&topic, settings),
                None => self.unnamed_topics(label, settings),
            }
        }
    }

    /// Reads and removes settings under a key that gives them to brokers, such as `brokerOverrides`.
    pub(super) fn prefixed_brokers(&mut self, properties: &mut Vec<Property>) {
        const FILLERS: [&str; 8] =
            ["overrides", "config", "configs", "configuration", "properties", "settings", "defaults", "extra"];
        let own = extract(properties, |name| {
            names::BROKER_FIXES.iter().copied().find(|known| {
                let prefix = name.strip_suffix(known).and_then(|it| it.strip_suffix('.')).unwrap_or_default();
                matches!(prefix.rsplit('.').find(|word| !FILLERS.contains(word)), Some("broker" | "brokers"))
            })
        });
        if let Some(place) = own.first().map(|(_, fact)| fact.place) {
            let slots = slots(names::BROKER_FIXES, |name| slot(&own, name));
            self.broker(own, slots, None, place);
        }
    }

    /// Reads and removes producers whose settings share a prefix, such as `producer.override.`.
    pub(super) fn prefixed_producers(&mut self, properties: &mut Vec<Property>) {
        let mut producers = BTreeMap::<String, Vec<Property>>::new();
        properties.retain(|(name, fact)| {
            let mut known = LIBRDKAFKA.iter().map(|(alias, _)| alias).chain(PRODUCER);
            let split = known.find_map(|known| Some((name.strip_suffix(known)?.strip_suffix('.')?, known)));
            let is_producer = |prefix: &str| prefix.contains("producer") || prefix.ends_with("kafka");
            let split = split.filter(|(prefix, _)| is_producer(prefix) && !prefix.ends_with("required"));
            let Some((prefix, known)) = split else { return true };
            let prefix = prefix.trim_end_matches(".properties").to_owned();
            producers.entry(prefix).or_default().push(((*known).to_owned(), fact.clone()));
            false
        });
        let is_librdkafka = properties
            .iter()
            .any(|(name, _)| name.split_once("producer.").is_some_and(|(_, name)| names::is_librdkafka_producer(name)));
        for properties in producers.into_values() {
            self.client(if is_librdkafka { "rdkafka" } else { "producer" }, properties);
        }
    }
}
