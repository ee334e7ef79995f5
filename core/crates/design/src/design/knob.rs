//! The knobs of a design, by name. The picture, the text, links and comparisons all go through this one table.

use std::ops::RangeInclusive;

use super::model::{
    BROKERS_MOST, BrokerSize, Cluster, Commit, Compression, Design, Group, PARTITIONS_MOST, Partitioner, Rebalance,
};
use super::units::time;
use super::workload::{SinkKind, Workload};
use crate::command::{Acks, CleanupPolicy};

/// Something in the picture that has knobs. Groups and their sinks go by their place in the design.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Producer,
    Topic,
    Cluster,
    Group(usize),
    Sink(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Knob {
    Key,
    Acks,
    Idempotence,
    MaxInFlight,
    Linger,
    Compression,
    Partitioner,
    Partitions,
    ReplicationFactor,
    MinInSync,
    UncleanElections,
    Cleanup,
    Retention,
    DeleteRetention,
    Brokers,
    BrokerSize,
    Zones,
    RackAware,
    Elr,
    Consumers,
    Commit,
    Rebalance,
    Static,
    MaxPollRecords,
    MaxPollInterval,
    Upserts,
}

/// A knob that two designs have in different positions, which are in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// Of the left design.
    pub part: Part,
    pub knob: Knob,
    pub left: String,
    pub right: String,
}

impl Part {
    #[must_use]
    pub fn knobs(self) -> &'static [Knob] {
        use Knob::*;
        match self {
            Part::Producer => &[Key, Partitioner, Acks, Idempotence, MaxInFlight, Linger, Compression],
            Part::Topic => {
                &[Partitions, ReplicationFactor, MinInSync, UncleanElections, Cleanup, Retention, DeleteRetention]
            }
            Part::Cluster => &[Brokers, BrokerSize, Zones, RackAware, Elr],
            Part::Group(_) => &[Consumers, Commit, Rebalance, Static, MaxPollRecords, MaxPollInterval],
            Part::Sink(_) => &[Upserts],
        }
    }

    fn group(self) -> Option<usize> {
        match self {
            Part::Group(place) | Part::Sink(place) => Some(place),
            Part::Producer | Part::Topic | Part::Cluster => None,
        }
    }
}

const SWITCH: &[&str] = &["false", "true"];
/// The value of [`Knob::Key`] for records without a key.
pub(crate) const NO_KEY: &str = "none";

impl Knob {
    /// Its name, what it does, and the positions that the canvas offers. A design's text can have others.
    #[expect(clippy::too_many_lines, reason = "a table, with a row for each knob")]
    fn row(self) -> (&'static str, &'static str, &'static [&'static str]) {
        const COUNTS: &[&str] = &["1", "3", "6", "12", "18", "24", "36", "48"];
        const KEPT: &[&str] = &["21600000", "86400000", "259200000", "604800000", "2592000000", "31536000000", "-1"];
        match self {
            Knob::Key => ("key", "Records with the same key go to the same partition.", &[NO_KEY]),
            Knob::Acks => (
                "acks",
                "Who must have a record before it counts as sent: nobody, the leader, or all in-sync replicas.",
                &["0", "1", "all"],
            ),
            Knob::Idempotence => (
                "enable.idempotence",
                "Numbers each batch, so that a retry isn't stored twice or out of order.",
                SWITCH,
            ),
            Knob::MaxInFlight => {
                ("max.in.flight.requests.per.connection", "How many requests may be waiting for a reply.", &["1", "5"])
            }
            Knob::Linger => ("linger.ms", "How long a batch waits for more records.", &["0", "5", "20", "100", "500"]),
            Knob::Compression => {
                ("compression.type", "Shrinks each batch. Fuller batches shrink more.", Compression::WORDS)
            }
            Knob::Partitioner => (
                "partitioner",
                "How librdkafka hashes keys: with CRC-32, its default, or with murmur2, as Java does.",
                Partitioner::WORDS,
            ),
            Knob::Partitions => (
                "partitions",
                "In a consumer group, each partition has one reader, so more partitions only help if you add consumers \
                 too. Changing the number moves keys, which can make the load less even.",
                COUNTS,
            ),
            Knob::ReplicationFactor => {
                ("replication.factor", "How many brokers keep a copy of each partition.", &["1", "2", "3"])
            }
            Knob::MinInSync => (
                "min.insync.replicas",
                "With fewer copies in sync than this, acks=all is refused. A higher minimum protects records, but \
                 stops writes sooner.",
                &["1", "2", "3"],
            ),
            Knob::UncleanElections => {
                ("unclean.leader.election.enable", "Lets a replica lead even if it is missing records.", SWITCH)
            }
            Knob::Cleanup => {
                ("cleanup.policy", "Delete old records, or keep the last value of each key.", &["delete", "compact"])
            }
            Knob::Retention => ("retention.ms", "How long records are kept, read or not.", KEPT),
            Knob::DeleteRetention => ("delete.retention.ms", "How long a tombstone is kept.", &KEPT[..5]),
            Knob::Brokers => {
                ("brokers", "How many machines share the partitions.", &["1", "2", "3", "4", "6", "9", "12"])
            }
            Knob::BrokerSize => ("size", "Each step doubles a broker's disk, network and price.", BrokerSize::WORDS),
            Knob::Zones => (
                "zones",
                "Data centres that fail independently. Traffic between them costs time and money.",
                &["1", "2", "3"],
            ),
            Knob::RackAware => (
                "rack-aware",
                "Sets broker.rack, so that Kafka spreads a new partition's copies over the zones. On a real cluster, \
                 you have to reassign existing partitions.",
                SWITCH,
            ),
            Knob::Elr => (
                "eligible-leader-replicas",
                "The controller remembers which replicas outside the ISR are safe to elect.",
                SWITCH,
            ),
            Knob::Consumers => (
                "consumers",
                "How many processes share the partitions. Only a share group can use more consumers than partitions.",
                COUNTS,
            ),
            Knob::Commit => ("commit", "When a consumer commits its offset.", Commit::WORDS),
            Knob::Rebalance => {
                ("rebalance", "Eager stops every partition. The others stop only those that move.", Rebalance::WORDS)
            }
            Knob::Static => {
                ("static-membership", "Sets group.instance.id, so that a quick restart needs no rebalance.", SWITCH)
            }
            Knob::MaxPollRecords => {
                ("max.poll.records", "The most records that one poll returns.", &["1", "10", "50", "500"])
            }
            Knob::MaxPollInterval => (
                "max.poll.interval.ms",
                "A consumer that doesn't poll for this long loses its partitions.",
                &["60000", "300000", "1800000"],
            ),
            Knob::Upserts => (
                "upsert",
                "Gives each record its own row, by a unique id, so a repeat changes nothing. It is slower than an \
                 insert.",
                SWITCH,
            ),
        }
    }

    /// Kafka's name for it, if it is one of Kafka's settings.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.row().0
    }

    /// What it does, in a sentence.
    #[must_use]
    pub fn says(self) -> &'static str {
        self.row().1
    }

    /// The positions that the canvas offers.
    #[must_use]
    pub fn choices(self, workload: &Workload) -> Vec<String> {
        let keys = workload.keys.iter().filter(|_| self == Knob::Key).map(|key| key.name.clone());
        self.row().2.iter().map(|word| (*word).to_owned()).chain(keys).collect()
    }

    /// A position as people say it: "7 days" for 604800000.
    #[must_use]
    pub fn label(self, value: &str) -> String {
        match (self, value) {
            (Knob::Linger | Knob::Retention | Knob::DeleteRetention | Knob::MaxPollInterval, _) => {
                value.parse().map_or_else(|_| "forever".to_owned(), time)
            }
            (Knob::Commit, "transaction") => "in a transaction".to_owned(),
            (Knob::Commit, _) => format!("{value} the work"),
            (Knob::Rebalance, "consumer") => "new protocol".to_owned(),
            _ => value.to_owned(),
        }
    }
}

impl Design {
    /// In the order of the text.
    pub fn parts(&self) -> impl Iterator<Item = Part> + use<> {
        let groups = (0..self.groups.len()).flat_map(|place| [Part::Group(place), Part::Sink(place)]);
        [Part::Producer, Part::Topic, Part::Cluster].into_iter().chain(groups)
    }

    /// "producers", "group ledger".
    #[must_use]
    pub fn name_of(&self, part: Part) -> String {
        let group = || self.group_of(part).map_or("", |group| &group.name);
        match part {
            Part::Producer => "producers".to_owned(),
            Part::Topic => format!("topic {}", self.topic.name),
            Part::Cluster => "cluster".to_owned(),
            Part::Group(_) => format!("group {}", group()),
            Part::Sink(_) => format!("{} sink", group()),
        }
    }

    /// The place of the group with this name.
    #[must_use]
    pub fn group_named(&self, name: &str) -> Option<usize> {
        self.groups.iter().position(|group| group.name == name)
    }

    fn group_of(&self, part: Part) -> Option<&Group> {
        self.groups.get(part.group()?)
    }

    /// The knobs of a part that make a difference now.
    #[must_use]
    pub fn knobs_in_use(&self, part: Part, workload: &Workload) -> Vec<Knob> {
        let is_in_use = |knob: &Knob| match knob {
            Knob::Partitioner => workload.librdkafka,
            Knob::Retention => self.topic.cleanup.deletes(),
            Knob::DeleteRetention => self.topic.cleanup.compacts(),
            Knob::Upserts => self.group_of(part).is_some_and(|of| workload.reader(&of.name).sink == SinkKind::Database),
            _ => true,
        };
        part.knobs().iter().copied().filter(is_in_use).collect()
    }

    /// A knob's position, as the text has it.
    #[must_use]
    pub fn get(&self, part: Part, knob: Knob) -> String {
        let Design { producer, topic, cluster, .. } = self;
        let of_group = |read: fn(&Group) -> String| self.group_of(part).map(read).unwrap_or_default();
        match knob {
            Knob::Key => producer.key.as_deref().unwrap_or(NO_KEY).to_owned(),
            Knob::Acks => producer.acks.to_string(),
            Knob::Idempotence => producer.idempotence.to_string(),
            Knob::MaxInFlight => producer.max_in_flight.to_string(),
            Knob::Linger => producer.linger_ms.to_string(),
            Knob::Compression => producer.compression.word().to_owned(),
            Knob::Partitioner => producer.partitioner.word().to_owned(),
            Knob::Partitions => topic.partitions.to_string(),
            Knob::ReplicationFactor => topic.replication_factor.to_string(),
            Knob::MinInSync => topic.min_in_sync.to_string(),
            Knob::UncleanElections => topic.unclean_elections.to_string(),
            Knob::Cleanup => topic.cleanup.word().to_owned(),
            Knob::Retention => topic.retention_ms.to_string(),
            Knob::DeleteRetention => topic.delete_retention_ms.to_string(),
            Knob::Brokers => cluster.brokers.len().to_string(),
            Knob::BrokerSize => cluster.size.word().to_owned(),
            Knob::Zones => cluster.zones().len().to_string(),
            Knob::RackAware => cluster.rack_aware.to_string(),
            Knob::Elr => cluster.elr.to_string(),
            Knob::Consumers => of_group(|group| group.consumers.to_string()),
            Knob::Commit => of_group(|group| group.commit.word().to_owned()),
            Knob::Rebalance => of_group(|group| group.rebalance.word().to_owned()),
            Knob::Static => of_group(|group| group.is_static.to_string()),
            Knob::MaxPollRecords => of_group(|group| group.max_poll_records.to_string()),
            Knob::MaxPollInterval => of_group(|group| group.max_poll_interval_ms.to_string()),
            Knob::Upserts => of_group(|group| group.upserts.to_string()),
        }
    }

    /// The same as people say it.
    #[must_use]
    pub fn label(&self, part: Part, knob: Knob) -> String {
        knob.label(&self.get(part, knob))
    }

    /// Sets one knob, and doesn't look for conflicts. A real topic's assignment goes when a knob that shapes it moves.
    ///
    /// # Errors
    /// What was expected instead, in words.
    pub fn set(&mut self, part: Part, knob: Knob, value: &str) -> Result<(), String> {
        const INT: i64 = i32::MAX as i64;
        let before = self.get(part, knob);
        let word = value.to_ascii_lowercase().replace(' ', "");
        let one_of = || format!("one of {}", knob.row().2.join(", "));
        let switch = || word.parse::<bool>().map_err(|_| one_of());
        let Design { producer, topic, cluster, groups, .. } = self;
        let group = part.group().and_then(|place| groups.get_mut(place)).ok_or("a group");
        let (brokers, zones) = (cluster.brokers.len(), cluster.zones().len());
        match knob {
            Knob::Key => producer.key = (word != NO_KEY).then(|| value.to_owned()),
            Knob::Acks => producer.acks = acks(&word).ok_or_else(one_of)?,
            Knob::Idempotence => producer.idempotence = switch()?,
            Knob::MaxInFlight => producer.max_in_flight = number(value, 1..=INT)?,
            Knob::Linger => producer.linger_ms = number(value, 0..=60_000)?,
            Knob::Compression => producer.compression = Compression::read(&word).ok_or_else(one_of)?,
            Knob::Partitioner => producer.partitioner = Partitioner::read(&word).ok_or_else(one_of)?,
            Knob::Partitions => topic.partitions = number(value, 1..=PARTITIONS_MOST.into())?,
            Knob::ReplicationFactor => topic.replication_factor = number(value, 1..=BROKERS_MOST.into())?,
            Knob::MinInSync => topic.min_in_sync = number(value, 1..=BROKERS_MOST.into())?,
            Knob::UncleanElections => topic.unclean_elections = switch()?,
            Knob::Cleanup => topic.cleanup = CleanupPolicy::read(&word).ok_or_else(one_of)?,
            Knob::Retention => topic.retention_ms = number(value, -1..=i64::MAX)?,
            Knob::DeleteRetention => topic.delete_retention_ms = number(value, 0..=i64::MAX)?,
            Knob::Brokers | Knob::Zones if value == before => {}
            Knob::Brokers => cluster.brokers = Cluster::spread(number(value, 1..=BROKERS_MOST.into())?, zones),
            Knob::Zones => {
                let zones = number(value, 1..=26)?;
                cluster.brokers = Cluster::spread(brokers.max(zones), zones);
            }
            Knob::BrokerSize => cluster.size = BrokerSize::read(&word).ok_or_else(one_of)?,
            Knob::RackAware => cluster.rack_aware = switch()?,
            Knob::Elr => cluster.elr = switch()?,
            Knob::Consumers => group?.consumers = number(value, 1..=PARTITIONS_MOST.into())?,
            Knob::Commit => group?.commit = Commit::read(&word).ok_or_else(one_of)?,
            Knob::Rebalance => group?.rebalance = Rebalance::read(&word).ok_or_else(one_of)?,
            Knob::Static => group?.is_static = switch()?,
            Knob::MaxPollRecords => group?.max_poll_records = number(value, 1..=INT)?,
            Knob::MaxPollInterval => group?.max_poll_interval_ms = number(value, 1..=INT)?,
            Knob::Upserts => group?.upserts = switch()?,
        }
        let shapes = [Knob::Partitions, Knob::ReplicationFactor, Knob::Brokers, Knob::Zones, Knob::RackAware];
        if shapes.contains(&knob) && self.get(part, knob) != before {
            self.topic.assignment.clear();
        }
        Ok(())
    }

    /// The knobs that the other design has in other positions. Groups are matched by name.
    #[must_use]
    pub fn differences(&self, other: &Design) -> Vec<Difference> {
        let mut differences = Vec::new();
        for part in self.parts() {
            let there = self.group_of(part).map_or(Some(part), |group| other.group_named(&group.name).map(Part::Group));
            let Some(there) = there else { continue };
            for &knob in part.knobs().iter().filter(|knob| self.get(part, **knob) != other.get(there, **knob)) {
                differences.push(Difference {
                    part,
                    knob,
                    left: self.label(part, knob),
                    right: other.label(there, knob),
                });
            }
        }
        differences
    }
}

fn acks(word: &str) -> Option<Acks> {
    let word = if word == "-1" { "all" } else { word };
    [Acks::None, Acks::Leader, Acks::All].into_iter().find(|acks| acks.to_string() == word)
}

pub(crate) fn number<T: TryFrom<i64>>(text: &str, range: RangeInclusive<i64>) -> Result<T, String> {
    let number = text.parse().ok().filter(|number| range.contains(number)).and_then(|number| T::try_from(number).ok());
    number.ok_or_else(|| match range.into_inner() {
        (least, i64::MAX) => format!("a whole number, {least} or more"),
        (least, most) => format!("a whole number from {least} to {most}"),
    })
}
