//! The properties of brokers and clients: as files, as Kafka logs them, and as a container's environment.

use std::collections::BTreeMap;

use super::configs::Entity;
use super::names::{self, BROKER, CONSUMER, LIBRDKAFKA, PRODUCER, TOPIC};
use super::placeholders::{self, Syntax};
use super::program::Program;
use super::{CLIENT_SETTINGS, Reader, Within, file_name};
use crate::Version;
use crate::facts::{
    BrokerSettings, CONTROLLER_REPLICAS, DEFAULT_REPLICAS, Fact, Level, MIN_ISR, ProducerFacts, Settings, Slots, slots,
};
use crate::files::Properties;
use crate::note::Place;
use crate::platform::Platform;
use crate::settings::Scope;
use crate::site::{self, Site, dotted};

pub(super) const NAMELESS_GROUP: &str = "consumers";
/// What container images and applications put before Kafka's names, in this order.
const PREFIXES: [&str; 5] = ["kafka.", "cfg.", "connect.", "consumer.", "properties."];
/// A file with one of these is a broker's whole configuration, not an excerpt.
const BROKER_IDENTITY: [&str; 6] =
    ["node.id", "broker.id", "process.roles", "log.dirs", "advertised.listeners", "controller.quorum.voters"];

/// A name and its value.
pub(super) type Property = (String, Fact);

/// As in Java, the last value counts.
pub(super) fn get<'a>(properties: &'a [Property], name: &str) -> Option<&'a Fact> {
    properties.iter().rfind(|(other, _)| other == name).map(|(_, fact)| fact)
}

/// Removes the properties that `rename` accepts, and returns them under their new names.
pub(super) fn extract(properties: &mut Vec<Property>, rename: impl Fn(&str) -> Option<&str>) -> Vec<Property> {
    let extracted = properties.extract_if(.., |(name, _)| rename(name).is_some());
    extracted.map(|(name, fact)| (rename(&name).unwrap_or_default().to_owned(), fact)).collect()
}

pub(super) fn take(properties: &mut Vec<Property>, name: &str) -> Option<Fact> {
    properties.extract_if(.., |(other, _)| other == name).last().map(|(_, fact)| fact)
}

/// Where a setting would go among these, spelled as they are.
pub(super) fn slot<'a>(properties: impl IntoIterator<Item = &'a Property>, name: &str) -> Option<Site> {
    properties.into_iter().find_map(|(other, fact)| fact.site.as_ref()?.sibling(other, name))
}

/// Whether a title is the class of logged settings.
fn is_logged(title: &str) -> bool {
    title.ends_with("config") && !title.contains(['.', '-'])
}

/// The properties since the last heading.
pub(super) struct File {
    /// Its name or heading, in lower case. For logged settings, it is their class, such as `producerconfig`.
    pub title: String,
    pub properties: Vec<Property>,
}

impl File {
    pub(super) fn named(title: &str) -> File {
        let class = title.rsplit_once(" values").and_then(|(before, _)| before.rsplit([' ', '.', ':']).next());
        let name = class.unwrap_or_else(|| file_name(title.split(": ").next().unwrap_or_default()));
        File { title: name.to_ascii_lowercase(), properties: Vec::new() }
    }
}

fn without_comment(value: &str) -> &str {
    let mut hashes = value.match_indices('#').map(|(at, _)| &value[..at]);
    hashes.find(|before| before.ends_with([' ', '\t'])).unwrap_or(value)
}

fn without_prefixes(name: &str) -> &str {
    PREFIXES.iter().fold(name, |name, prefix| name.strip_prefix(prefix).unwrap_or(name))
}

impl Reader<'_> {
    pub(super) fn property(&mut self, line: &str) -> Option<()> {
        let (is_item, whole_line) = (line.starts_with("- "), line);
        let line = ["- ", "* ", "export ", "-e "].iter().find_map(|start| line.strip_prefix(start)).unwrap_or(line);
        let properties = Properties::decode(line.as_bytes()).ok()?;
        let (key, whole_value) = properties.iter().next()?;
        let written = key.trim_matches(['"', '\'']);
        let full_name = dotted(written);
        let name = without_prefixes(&full_name).to_owned();
        let value = without_comment(whole_value).trim_matches([' ', '"', '\'', ',', ';', '[', ']']);
        // To Java, any line of prose is a property.
        let has_sign = line.strip_prefix(key)?.trim_start().starts_with(['=', ':']);
        let is_name = written.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-[]>%".contains(&byte));
        // MirrorMaker's file usually starts with `clusters`.
        let is_in_file = !self.file.properties.is_empty() || written == "clusters";
        let is_word = line.contains('=') && !names::may_matter(written) && is_in_file;
        let is_likely =
            has_sign && is_name && (written.contains(['.', '_', '-']) || is_word || names::resembled(&name).is_some());
        let is_known = is_name && names::is_known(&name) && (has_sign || !value.is_empty() && !value.contains(' '));
        let hides_another = value.contains('=') && names::modelled().any(|name| value.contains(&format!("{name}=")));
        if hides_another || !is_known && (!is_likely || matches!(self.within, Within::Irrelevant)) {
            return None;
        }
        if written != name && full_name == name && names::modelled().any(|known| known == name) {
            let says = format!("Read as {name}, but Kafka ignores this name unless it is spelled that way.");
            if names::is_sensitive(&name) { self.unread(says) } else { self.note(says) }
        }
        match &self.within {
            Within::Configs(Entity::Topic(topic)) if names::is_of(Scope::Topic, &name) => {
                // Right below a topic's heading, it is an entry whose other columns were cut away.
                let configured = self.facts.topics.get(topic).and_then(|topic| topic.configured.as_ref());
                if configured.is_none_or(|it| it.is_empty()) {
                    self.note("This line has no `sensitive=`, so it was read as a property, not as a topic setting.");
                }
                self.within = Within::Nothing;
            }
            Within::Irrelevant => self.within = Within::Nothing,
            _ => {}
        }
        let syntax = match line.strip_prefix(key)?.trim_start().starts_with(':') {
            _ if is_logged(&self.file.title) => site::Syntax::Logged,
            true if key.starts_with('"') => site::Syntax::Json,
            true => site::Syntax::Yaml,
            false if is_item => site::Syntax::VariableList,
            false => site::Syntax::Properties,
        };
        // Shells, YAML and env files do have comments and quotes.
        let is_in_java_file = self.file.title.ends_with(".properties");
        if line == whole_line && key == full_name && (is_in_java_file || syntax == site::Syntax::Properties) {
            self.check_java_value(&name, whole_value, value, is_in_java_file);
        }
        self.file.properties.push((full_name, Fact::new(value, self.place).written(written, syntax)));
        Some(())
    }

    /// To Java, the rest of the line is the value. Pasted text may be an excerpt of something else, with its quotes.
    fn check_java_value(&mut self, name: &str, whole: &str, meant: &str, is_in_java_file: bool) {
        let is_modelled = names::modelled().any(|known| known == name);
        let is_scalar = meant.parse::<f64>().is_ok() || meant.parse::<bool>().is_ok();
        let says = if without_comment(whole) != whole && (is_modelled || is_scalar && names::is_known(name)) {
            format!("A properties file has no trailing comments, so Kafka takes this one as part of {name}. Move it.")
        } else if whole.trim() != meant && is_in_java_file && is_modelled && is_scalar {
            format!("Kafka takes the quotes or punctuation as part of {name}, and rejects that value. Remove them.")
        } else {
            return;
        };
        self.unread(says);
    }

    /// Within a file the last value counts. But with two ids, these are several files with nothing between them.
    pub(super) fn end_file(&mut self, next_title: &str) {
        let File { title, properties } = std::mem::replace(&mut self.file, File::named(next_title));
        let is_repeated = |id: &&str| properties.iter().filter(|(name, _)| without_prefixes(name) == *id).count() > 1;
        let is_several =
            ["node.id", "broker.id", "group.id", "application.id", "bootstrap.servers"].iter().any(is_repeated);
        let (here, mut seen, mut file) = (self.place, BTreeMap::new(), Vec::new());
        for (name, fact) in properties {
            // An empty name starts another of Spring's documents.
            if name.is_empty() {
                seen.clear();
            }
            let earlier = seen.insert(name.clone(), fact.value.clone());
            let (is_again, conflicts) = (earlier.is_some(), earlier.is_some_and(|value| value != fact.value));
            if is_again && is_several {
                self.notes.at(fact.place, "A setting repeats here, so this is read as the start of another file.");
                self.file(&title, std::mem::take(&mut file));
                seen = BTreeMap::from([(name.clone(), fact.value.clone())]);
            } else if conflicts && names::is_sensitive(&name) && !title.contains(".properties") {
                self.notes.unread(fact.place, "This setting had another value earlier. Provide each file separately.");
            } else if is_again && names::modelled().any(|known| known == name) {
                self.notes.at(fact.place, format!("{name} is set again here. As in Kafka, the last value counts."));
            }
            file.push((name, fact));
        }
        self.file(&title, file);
        self.place = here;
    }

    /// Reads properties with dotted names, whoever they belong to.
    pub(super) fn file(&mut self, title: &str, mut properties: Vec<Property>) {
        for (_, fact) in properties.iter().filter(|(name, _)| name.ends_with("bootstrap.servers")) {
            self.place = fact.place;
            self.detect_provider(&fact.value);
        }
        if let Some((_, fact)) = properties.iter().find(|(name, _)| name.contains("mp.messaging.outgoing.")) {
            self.refuse(fact.place, "Quarkus and SmallRye channels, which have their own defaults", CLIENT_SETTINGS);
        }
        if properties.iter().any(|(name, _)| name.starts_with("spring.")) {
            return if title.is_empty() { self.spring(&properties) } else { self.spring_files.push(properties) };
        }
        let syntax = if title.starts_with("application") { Syntax::Spring } else { Syntax::Any };
        for (_, fact) in &mut properties {
            *fact = placeholders::resolve(fact, syntax, &|_| None);
        }
        self.resolved_file(title, properties);
    }

    pub(super) fn resolved_file(&mut self, title: &str, mut properties: Vec<Property>) {
        properties.retain(|(name, _)| !name.is_empty());
        let Some(place) = properties.first().map(|(_, fact)| fact.place) else { return };
        let is_bitnami = properties.iter().any(|(name, _)| name.starts_with("kafka.cfg."));
        for (name, _) in &mut properties {
            // The prefix may be all that shows whose replicas these are.
            if names::is_sensitive(without_prefixes(name)) || !names::is_sensitive(name) {
                *name = without_prefixes(name).to_owned();
            }
        }
        if properties.iter().any(|(name, _)| name.contains('.') && names::is_known(name)) {
            self.used.insert(place.source);
        }
        // Admin clients and Streams log a setting of this name too.
        if is_logged(title) && title != "producerconfig" {
            take(&mut properties, "retries");
        }
        self.applications(&mut properties);
        let has = |wanted: &dyn Fn(&str) -> bool| properties.iter().any(|(name, _)| wanted(name));
        let is_client = has(&|name| ["bootstrap.servers", "metadata.broker.list"].contains(&name));
        // Connect and Schema Registry have listeners too, and clients' files often have a stray broker setting.
        let has_broker_settings = has(&|name| match name {
            _ if is_client => BROKER.contains(&name) && name.ends_with(".replication.factor"),
            _ => name != "listeners" && names::is_only_of(Scope::Broker, name) && !names::is_librdkafka(name),
        }) || has(&|name| ["log.dirs", "process.roles"].contains(&name));
        let is_whole = title.contains("server.properties")
            || (has(&|name| BROKER_IDENTITY.contains(&name)) && (has_broker_settings || !is_client))
            || (has_broker_settings && has(&|name| ["zookeeper.connect", "listeners"].contains(&name)));
        if is_whole || has_broker_settings {
            let client = extract(&mut properties, |name| {
                let is_client = PRODUCER.contains(&name) || CONSUMER.contains(&name) || name.contains("producer.acks");
                ((is_client && name != "compression.type") || names::is_librdkafka_producer(name)).then_some(name)
            });
            let platform = if is_bitnami { Platform::SampleFile } else { Platform::Apache };
            let own = || {
                properties
                    .iter()
                    .filter(|(name, _)| names::is_of(Scope::Broker, name) || BROKER.contains(&name.as_str()))
            };
            let slots = slots(names::BROKER_FIXES, |name| slot(own().chain(&properties), name));
            self.broker(properties, slots, is_whole.then_some(platform), place);
            self.client("", client);
        } else {
            self.client(title, properties);
        }
    }

    /// Reads a node's configuration, and returns whether it is a broker. `platform` is None for an excerpt.
    pub(super) fn broker(
        &mut self,
        mut properties: Vec<Property>,
        slots: Slots,
        platform: Option<Platform>,
        place: Place,
    ) -> bool {
        self.used.insert(place.source);
        let is_broker = get(&properties, "process.roles").is_none_or(|roles| roles.value != "controller");
        self.component_topics(&mut properties);
        let mut settings = Settings::default();
        for (name, fact) in &properties {
            let name = name.as_str();
            if name == "zookeeper.connect" {
                self.facts.add_version_bound(Version(4, 0), fact.place);
            }
            if BROKER.contains(&name) {
                // Brokers, not controllers, choose the settings of internal topics.
                if is_broker || !(name.starts_with("offsets.") || name.contains(".state.")) {
                    self.keep_fact(&mut settings, BROKER, name, fact);
                }
            } else if TOPIC.contains(&name) && (platform.is_some() || !names::is_sensitive(name)) {
                let says = format!("Skipped {name}. It belongs to a topic, and has no effect in a broker's file.");
                self.notes.at(fact.place, says);
            } else if platform.is_some() && names::is_sensitive(name) {
                let hint = names::resembled(name).map(|known| format!(" Did you mean {known}?")).unwrap_or_default();
                self.notes.at(fact.place, format!("Skipped a setting that doesn't affect this broker's topics.{hint}"));
            } else {
                self.keep_fact(&mut settings, &[], name, fact);
            }
        }
        let id = ["node.id", "broker.id"].iter().find_map(|name| settings.get(name)?.value.parse::<u32>().ok());
        settings.slots = slots;
        if !is_broker {
            adapt_to_controller(&mut settings, platform, place);
        }
        let (id, platform) = if is_broker { (id, platform.map(|platform| (platform, place))) } else { (None, None) };
        self.facts.broker_ids.extend(id);
        self.facts.has_broker_file = true;
        self.facts.broker_settings.push(BrokerSettings {
            is_controller: !is_broker,
            id,
            level: Level::File,
            platform,
            settings,
        });
        is_broker
    }

    /// Reads a client's settings, and any loose topic settings among them.
    pub(super) fn client(&mut self, title: &str, mut properties: Vec<Property>) {
        self.prefixed_brokers(&mut properties);
        self.component_topics(&mut properties);
        if Program::of(&properties) == Program::Application {
            self.own_topics(&mut properties);
        }
        self.prefixed_producers(&mut properties);
        let Some(place) = properties.first().map(|(_, fact)| fact.place) else { return };
        let has = |wanted: &dyn Fn(&str) -> bool| properties.iter().any(|(name, _)| wanted(name));
        let is_client = ["producer", "consumer"].iter().any(|client| title.contains(client));
        let connects = has(&|name| ["bootstrap.servers", "metadata.broker.list"].contains(&name));
        let is_java = has(&|name| name.ends_with("serializer") || name == "sasl.jaas.config");
        let is_librdkafka = title.contains("rdkafka") || (!is_java && has(&names::is_librdkafka));
        let produces = (connects && title.contains("producer"))
            || has(&|it| it == "value.serializer" || names::is_only_of(Scope::Producer, it))
            || has(&names::is_librdkafka_producer);
        let compresses = produces || !has(&|name| names::is_only_of(Scope::Topic, name));
        let [mut broker, mut topic, mut producer, mut consumer] = <[Settings; 4]>::default();
        for (name, fact) in &properties {
            let name = LIBRDKAFKA.iter().find(|(alias, _)| alias == name).map_or(name.as_str(), |(_, name)| name);
            let (settings, names) = match name {
                "compression.type" if !compresses || fact.value == "producer" => (&mut broker, BROKER),
                _ if PRODUCER.contains(&name) => (&mut producer, PRODUCER),
                _ if CONSUMER.contains(&name) => (&mut consumer, CONSUMER),
                _ if TOPIC.contains(&name) && is_client && name != "replication.factor" => {
                    let says = format!("Skipped {name}. It belongs to a topic, and has no effect in a client's file.");
                    self.notes.at(fact.place, says);
                    continue;
                }
                _ if BROKER.contains(&name) && !connects => (&mut broker, BROKER),
                _ => (&mut topic, TOPIC),
            };
            self.keep_fact(settings, names, name, fact);
        }
        let among = |names: names::Names| properties.iter().filter(move |(name, _)| names.contains(&name.as_str()));
        broker.slots = slots(names::BROKER_FIXES, |name| slot(among(BROKER), name));
        producer.slots = slots(names::PRODUCER_FIXES, |name| slot(among(PRODUCER).chain(&properties), name));
        self.facts.add_broker(None, Level::File, broker);
        self.loose_topic_settings(topic);
        let is_certain = produces || !producer.is_empty();
        if is_certain || (is_librdkafka && connects && consumer.is_empty()) {
            self.mark_used();
            self.facts.producers.push(ProducerFacts { settings: producer, is_librdkafka, is_certain, place });
        }
        if !consumer.is_empty() {
            let name = consumer.get("group.id").map_or(NAMELESS_GROUP, |id| &id.value);
            self.facts.groups.entry(name.to_owned()).or_default().settings.extend(consumer);
        }
    }

    /// Topic settings without a topic's name belong together until one of them repeats.
    pub(super) fn loose_topic_settings(&mut self, settings: Settings) {
        const LABEL: &str = "an unnamed topic";
        match self.facts.unnamed.last_mut() {
            _ if settings.is_empty() => {}
            Some((label, last)) if label == LABEL && settings.keys().all(|name| !last.contains_key(name)) => {
                last.extend(settings);
            }
            _ => self.unnamed_topics(LABEL.to_owned(), settings),
        }
    }
}

/// Keeps a dedicated controller's replication factor apart from the brokers'.
fn adapt_to_controller(settings: &mut Settings, platform: Option<Platform>, place: Place) {
    let site = settings.site(DEFAULT_REPLICAS).cloned();
    let default = platform.map(|_| Fact::default_of("Kafka's default, on a dedicated controller", "1", place));
    let name = site.as_ref().map_or(DEFAULT_REPLICAS, |site| &site.key);
    let replicas = settings.remove(DEFAULT_REPLICAS).or(default).map(|fact| fact.named(name));
    settings.extend(replicas.map(|fact| (CONTROLLER_REPLICAS, fact.with_site(site))));
    settings.slots.retain(|(name, _)| *name == MIN_ISR);
}
