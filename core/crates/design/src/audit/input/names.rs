//! Which settings matter to a design. The values of all others are dropped here, so no secret gets any further.

use super::Reader;
use crate::audit::facts::{Said, Settings};
use crate::settings::{SETTINGS, Scope};

pub(super) type Names = &'static [&'static str];

pub(super) const TOPIC: Names = &[
    "partitions",
    "replication.factor",
    "min.insync.replicas",
    "unclean.leader.election.enable",
    "cleanup.policy",
    "retention.ms",
    "delete.retention.ms",
];
pub(super) const BROKER: Names = &[
    "node.id",
    "broker.id",
    "broker.rack",
    "process.roles",
    "num.partitions",
    "default.replication.factor",
    "min.insync.replicas",
    "unclean.leader.election.enable",
    "log.cleanup.policy",
    "log.retention.ms",
    "log.retention.minutes",
    "log.retention.hours",
    "log.cleaner.delete.retention.ms",
];
pub(super) const PRODUCER: Names = &[
    "acks",
    "enable.idempotence",
    "max.in.flight.requests.per.connection",
    "linger.ms",
    "compression.type",
    "partitioner",
    "retries",
    "transactional.id",
];
pub(super) const CONSUMER: Names = &[
    "group.id",
    "group.instance.id",
    "group.protocol",
    "partition.assignment.strategy",
    "max.poll.records",
    "max.poll.interval.ms",
];
/// Names that librdkafka has and Java doesn't, each with the name that is used here.
pub(super) const LIBRDKAFKA: [(&str, &str); 6] = [
    ("request.required.acks", "acks"),
    ("queue.buffering.max.ms", "linger.ms"),
    ("compression.codec", "compression.type"),
    ("max.in.flight", "max.in.flight.requests.per.connection"),
    ("message.send.max.retries", "retries"),
    ("partitioner", "partitioner"),
];

pub(super) fn modelled() -> impl Iterator<Item = &'static str> {
    [TOPIC, BROKER, PRODUCER, CONSUMER].into_iter().flatten().copied()
}

pub(super) fn is_known(name: &str) -> bool {
    modelled().chain(SETTINGS.iter().map(|setting| setting.name)).any(|known| known == name)
}

pub(super) fn is_of(scope: Scope, name: &str) -> bool {
    SETTINGS.iter().any(|setting| setting.scope == scope && setting.name == name)
}

pub(super) fn is_only_of(scope: Scope, name: &str) -> bool {
    is_of(scope, name) && SETTINGS.iter().all(|setting| setting.scope == scope || setting.name != name)
}

/// The setting that an unknown name is a slip of the finger away from, or has behind a prefix.
pub(super) fn resembled(name: &str) -> Option<&'static str> {
    let is_near = |known: &&str| {
        let start = name.bytes().zip(known.bytes()).take_while(|(one, other)| one == other).count();
        let end = name.bytes().rev().zip(known.bytes().rev()).take_while(|(one, other)| one == other).count();
        let is_prefixed = end == known.len() && ["acks", "min.insync.replicas", "enable.idempotence"].contains(known);
        (is_prefixed && name != "offsets.commit.required.acks") || start + end + 2 >= name.len().max(known.len()).max(5)
    };
    modelled().find(is_near).filter(|_| !is_known(name))
}

impl Reader<'_> {
    /// Adds a setting if it has one of these names.
    pub(super) fn keep(&mut self, settings: &mut Settings, names: Names, (name, value): (&str, &str)) {
        let name = name.to_ascii_lowercase();
        if let Some(name) = names.iter().find(|known| **known == name) {
            if !value.eq_ignore_ascii_case("null") {
                settings.insert(name, Said { value: value.to_owned(), place: self.place });
            }
        } else if let Some(known) = resembled(&name) {
            self.note(format!("Skipped a setting that Kafka doesn't have. Did you mean {known}?"));
        } else if value == "1" && ["flush.messages", "log.flush.interval.messages"].contains(&name.as_str()) {
            self.note(format!("The canvas doesn't model {name}=1, so findings about power cuts may not apply."));
        } else {
            self.facts.unmodelled.insert(name);
        }
    }

    /// Reads `a=1,b=x,y,c=2`, where a value can have commas.
    pub(super) fn list(&mut self, names: Names, list: &str) -> Settings {
        let mut pairs: Vec<(&str, String)> = Vec::new();
        for piece in list.split(',').filter(|_| !list.is_empty()) {
            let is_cut = piece.is_empty() || piece.contains(['.', '…']) && !piece.contains(['"', ':']);
            match (piece.split_once('='), pairs.last_mut()) {
                (Some((name, value)), _) if !value.contains('=') => pairs.push((name, value.to_owned())),
                (None, Some((_, value))) if !is_cut => value.extend([",", piece]),
                _ => self.note("Part of this list isn't name=value, so a setting may be missing. Was it cut off?"),
            }
        }
        let mut settings = Settings::new();
        for (name, value) in pairs {
            self.keep(&mut settings, names, (name, value.trim_matches(['[', ']'])));
        }
        settings
    }
}
