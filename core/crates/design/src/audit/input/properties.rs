//! The properties of brokers and clients: as files, as Kafka logs them, and as a container's environment.

use std::collections::BTreeSet;

use super::configs::Entity;
use super::names::{self, BROKER, CONSUMER, LIBRDKAFKA, PRODUCER, TOPIC};
use super::{Reader, Within};
use crate::audit::facts::{Level, ProducerFacts, Said, Settings};
use crate::files::Properties;
use crate::settings::Scope;

pub(super) const NAMELESS_GROUP: &str = "consumers";
/// What Spring, Connect and container images put before Kafka's names, in this order.
const PREFIXES: [&str; 7] = ["spring.", "kafka.", "cfg.", "producer.", "consumer.", "override.", "properties."];

/// The properties since the last heading.
pub(super) struct File {
    /// Its name or heading, in lower case.
    title: String,
    properties: Vec<(String, Said)>,
}

impl File {
    pub(super) fn named(title: &str) -> File {
        let name = title.split(": ").next().and_then(|path| path.rsplit(['/', '\\']).next());
        File { title: name.unwrap_or_default().to_ascii_lowercase(), properties: Vec::new() }
    }
}

fn kafka_name(written: &str) -> String {
    let name = written.to_ascii_lowercase().replace(['_', '-'], ".");
    let bare = PREFIXES.iter().fold(name.as_str(), |name, prefix| name.strip_prefix(prefix).unwrap_or(name));
    if names::is_known(&name) { name } else { bare.to_owned() }
}

impl Reader<'_> {
    pub(super) fn property(&mut self, line: &str) -> Option<()> {
        let line = ["- ", "* ", "export ", "-e "].iter().find_map(|start| line.strip_prefix(start)).unwrap_or(line);
        let properties = Properties::decode(line.as_bytes()).ok()?;
        let (key, value) = properties.iter().next()?;
        let written = key.trim_matches(['"', '\'']);
        let name = kafka_name(written);
        let value = value.split(" #").next()?.trim_matches([' ', '"', '\'', ',', ';', '[', ']']);
        // To Java, any line of prose is a property.
        let has_sign = line.strip_prefix(key)?.trim_start().starts_with(['=', ':']);
        let is_name = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'.');
        let is_likely = has_sign && is_name && (name.contains('.') || names::resembled(&name).is_some());
        let is_known = names::is_known(&name) && (has_sign || !value.is_empty() && !value.contains(' '));
        let hides_another = value.contains('=') && names::modelled().any(|name| value.contains(&format!("{name}=")));
        if hides_another || !is_known && (!is_likely || matches!(self.within, Within::Irrelevant)) {
            return None;
        }
        if written != name && written.eq_ignore_ascii_case(&name) && names::modelled().any(|known| known == name) {
            self.note(format!("Read as {name}, but Kafka ignores this name unless it is in lower case."));
        }
        match &self.within {
            Within::Configs(Entity::Topic(topic)) if names::is_of(Scope::Topic, &name) => {
                // Right below a topic's heading, it is an entry whose other columns were cut away.
                let configured = self.facts.topics.get(topic).and_then(|topic| topic.configured.as_ref());
                if configured.is_none_or(Settings::is_empty) {
                    self.note("This line has no `sensitive=`, so it was read as a property, not as a topic setting.");
                }
                self.within = Within::Nothing;
            }
            Within::Irrelevant => self.within = Within::Nothing,
            _ => {}
        }
        self.file.properties.push((name, Said { value: value.to_owned(), place: self.place }));
        Some(())
    }

    /// Within a file the last value counts. But with two ids, these are several files with nothing between them.
    pub(super) fn end_file(&mut self, next_title: &str) {
        let File { title, properties } = std::mem::replace(&mut self.file, File::named(next_title));
        let is_repeated = |id: &&str| properties.iter().filter(|(name, _)| name == id).count() > 1;
        let is_several = ["node.id", "broker.id", "group.id", "bootstrap.servers"].iter().any(is_repeated);
        let (here, mut seen, mut file) = (self.place, BTreeSet::new(), Vec::new());
        for (name, said) in properties {
            let is_again = !seen.insert(name.clone());
            if is_again && is_several {
                self.notes.at(said.place, "A setting repeats here, so this is read as the start of another file.");
                self.file(&title, &std::mem::take(&mut file));
                seen = BTreeSet::from([name.clone()]);
            } else if is_again && names::modelled().any(|known| known == name) {
                self.notes.at(said.place, format!("{name} is set again here. As in Kafka, the last value counts."));
            }
            file.push((name, said));
        }
        self.file(&title, &file);
        self.place = here;
    }

    fn file(&mut self, title: &str, properties: &[(String, Said)]) {
        let Some(place) = properties.first().map(|(_, said)| said.place) else { return };
        let has = |scope| properties.iter().any(|(name, _)| names::is_only_of(scope, name));
        let is_broker = has(Scope::Broker) || title.contains("server.properties");
        let is_client = !is_broker && ["producer", "consumer"].iter().any(|client| title.contains(client));
        let compresses = has(Scope::Producer) || !is_broker && !has(Scope::Topic);
        let mut is_librdkafka = title.contains("rdkafka");
        let [mut broker, mut topic, mut producer, mut consumer] = [const { Settings::new() }; 4];
        for (name, Said { value, place }) in properties {
            self.place = *place;
            let alias = LIBRDKAFKA.iter().find(|(alias, _)| alias == name);
            let name = alias.map_or(name.as_str(), |(_, name)| name);
            is_librdkafka |= alias.is_some();
            self.facts.hints_at_no_elr |= name == "zookeeper.connect";
            let (settings, names) = match name {
                "compression.type" if !compresses || value == "producer" => (&mut broker, BROKER),
                _ if PRODUCER.contains(&name) => (&mut producer, PRODUCER),
                _ if CONSUMER.contains(&name) => (&mut consumer, CONSUMER),
                _ if TOPIC.contains(&name) && (is_client || is_broker && !BROKER.contains(&name)) => {
                    let whose = if is_client { "client" } else { "broker" };
                    self.note(format!("Skipped {name}. It belongs to a topic, and has no effect in a {whose}'s file."));
                    continue;
                }
                _ if BROKER.contains(&name) => (&mut broker, BROKER),
                _ => (&mut topic, TOPIC),
            };
            self.keep(settings, names, (name, value));
        }
        let is_controller = broker.get("process.roles").is_some_and(|roles| roles.value == "controller");
        let id = ["node.id", "broker.id"].iter().find_map(|name| broker.get(name)?.value.parse().ok());
        self.facts.add_broker(id.filter(|_| !is_controller), Level::File, broker);
        self.facts.has_broker_file |= is_broker;
        self.facts.nameless.extend(topic);
        if !producer.is_empty() || has(Scope::Producer) {
            self.facts.producers.push(ProducerFacts { settings: producer, is_librdkafka, place });
        }
        if !consumer.is_empty() {
            let name = consumer.get("group.id").map_or(NAMELESS_GROUP, |id| &id.value);
            self.facts.groups.entry(name.to_owned()).or_default().settings.extend(consumer);
        }
    }
}
