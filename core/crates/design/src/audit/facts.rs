//! What the input says, before any of it is weighed against the rest.

use std::collections::{BTreeMap, BTreeSet};

use super::note::Place;
use crate::design::Rebalance;

#[derive(Clone, Debug)]
pub(super) struct Said {
    pub value: String,
    pub place: Place,
}

/// By Kafka's names. A topic's also have `partitions` and `replication.factor`.
pub(super) type Settings = BTreeMap<&'static str, Said>;

#[derive(Default)]
pub(super) struct Facts {
    pub topics: BTreeMap<String, TopicFacts>,
    /// Topic settings that came without a topic's name.
    pub nameless: Settings,
    pub broker_ids: BTreeSet<u32>,
    pub broker_settings: Vec<BrokerSettings>,
    /// A broker's own configuration is there, so a setting that it lacks has Kafka's default.
    pub has_broker_file: bool,
    pub producers: Vec<ProducerFacts>,
    pub groups: BTreeMap<String, GroupFacts>,
    /// The feature flag for eligible leader replicas.
    pub elr: Option<bool>,
    /// Something looks as it only does without that feature.
    pub hints_at_no_elr: bool,
    /// The names of settings that the canvas has no knob for.
    pub unmodelled: BTreeSet<String>,
}

#[derive(Default)]
pub(super) struct TopicFacts {
    /// By `kafka-topics.sh --create`.
    pub created: Option<Settings>,
    /// By the first line of `kafka-topics.sh --describe`.
    pub described: Option<Settings>,
    /// By `kafka-configs.sh --describe`.
    pub configured: Option<Settings>,
    /// Its description has no topic id, so it is from before Kafka 2.8.
    pub is_old: bool,
    pub assignment: Vec<Vec<u32>>,
    pub partitions: BTreeMap<u32, Partition>,
}

pub(super) struct Partition {
    pub has_leader: bool,
    /// Without observers, and without those that a reassignment is still adding. Never empty.
    pub replicas: Vec<u32>,
    pub in_sync: usize,
    pub is_moving: bool,
    pub place: Place,
}

/// Where a broker has a setting from. Each overrides those before it (KIP-226).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Level {
    Default,
    File,
    Cluster,
    Broker,
}

pub(super) struct BrokerSettings {
    /// None if they are for all brokers, or don't say for which.
    pub id: Option<u32>,
    pub level: Level,
    pub settings: Settings,
}

pub(super) struct ProducerFacts {
    pub settings: Settings,
    pub is_librdkafka: bool,
    pub place: Place,
}

#[derive(Default)]
pub(super) struct GroupFacts {
    pub settings: Settings,
    /// The topics that it reads, each with the highest partition that was named.
    pub topics: BTreeMap<String, u32>,
    pub members: BTreeSet<String>,
    pub member_count: Option<usize>,
    pub static_members: BTreeSet<String>,
    pub rebalance: Option<Rebalance>,
}

impl Facts {
    /// None if Kafka doesn't allow this name.
    pub(super) fn topic(&mut self, name: &str) -> Option<&mut TopicFacts> {
        (legal(name) == name).then(|| self.topics.entry(name.to_owned()).or_default())
    }

    pub(super) fn add_broker(&mut self, id: Option<u32>, level: Level, settings: Settings) {
        self.broker_ids.extend(id);
        if !settings.is_empty() {
            self.broker_settings.push(BrokerSettings { id, level, settings });
        }
    }
}

/// The nearest name that a design can have. Kafka allows any text for a group or a rack.
pub(super) fn legal(name: &str) -> String {
    let legal = |letter: char| if letter.is_ascii_alphanumeric() || ".-".contains(letter) { letter } else { '_' };
    if ["", ".", ".."].contains(&name) { "_".to_owned() } else { name.chars().take(249).map(legal).collect() }
}
