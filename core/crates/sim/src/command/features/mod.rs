//! Parses and prints the lines and options of the optional features.

pub(super) mod options;
pub(crate) mod settings;

use self::settings::{BrokerFeatures, ClientSettings, NamedSettings, PageCacheSettings, TierSettings, Values};
use super::parse::{Arguments, Read, broker, consumer, group, group_name, partition, topic_of, yes_or_no};
use super::print::Value;
use super::{Command, Expected, OffsetReset, Timings, read_reset};
use crate::ids::{ConsumerIndex, Offset, PartitionId, Rack};
use crate::rules::share_partition::AcknowledgeType;
use std::fmt;

const RACK: Expected = Expected::Rule("up to 25 letters, digits and dashes");
const SELECTORS: &[&str] = &["RackAwareReplicaSelector"];

/// A value that Kafka accepts but the lab can't act on. It is skipped like a setting that isn't simulated.
pub(super) fn is_unsupported(name: &str, value: &str) -> bool {
    match name {
        "client.rack" => Rack::read(value).is_none(),
        "compression.type" => !ClientSettings::CODECS.contains(&value),
        BrokerFeatures::SELECTOR => value != BrokerFeatures::RACK_AWARE && !SELECTORS.contains(&value),
        _ => false,
    }
}

/// Whether a script before version 4 ignores the option: compression, and those of features that the
/// brokers haven't enabled.
pub(super) fn is_dormant(verb: &str, name: &str, brokers: BrokerFeatures) -> bool {
    match (verb, name) {
        ("consumer", "client.rack" | "metadata.max.age.ms") => !brokers.is_rack_aware,
        (_, "compression.type" | "message.timestamp.type") => true,
        _ => TierSettings::has_name(name) && !brokers.has_remote_storage,
    }
}

/// What it would take for a skipped setting to act.
pub(super) fn requirement(name: &str) -> Option<&'static str> {
    match name {
        "client.rack" => Some("up to 25 characters on a `consumer` line, and a cluster with `replica.selector.class`"),
        "message.timestamp.type" => Some("a `topic` or `config` line in version 4"),
        "compression.type" => Some("`gzip` or `lz4`, on a `producer` line in version 4"),
        _ if Timings::NAMES.contains(&name) => Some("`version 4` at the top of the script"),
        _ => TierSettings::has_name(name)
            .then_some("a `topic` or `config` line, and a cluster with `remote.log.storage.system.enable=true`"),
    }
}

/// Returns `None` if the line belongs to another subject.
pub(super) fn command(word: &str, rest: &mut Arguments) -> Read<Option<Command>> {
    Ok(Some(match word {
        "share-consumer" => Command::ShareConsumer {
            id: consumer(rest)?,
            group: group(rest)?.ok_or_else(|| rest.lacks("group"))?,
            topic: topic_of(rest)?,
            settings: read_settings(rest)?,
        },
        "share-group" => Command::ShareGroup { group: group_name(rest)?, settings: read_settings(rest)? },
        "acknowledge" => Command::Acknowledge(Acknowledge {
            consumer: consumer(rest)?,
            kind: rest.word(&["accept", "release", "reject", "renew"], |word| {
                AcknowledgeType::ALL[1..].iter().copied().find(|kind| kind.word() == word)
            })?,
            offset: rest.number("offset", 0, i64::MAX)?.map(Offset),
            partition: partition(rest, None)?,
            commits: yes_or_no(rest, "commit")?.unwrap_or(true),
        }),
        "remote-store" => Command::RemoteStore {
            is_up: rest.word(&["up", "down"], |word| matches!(word, "up" | "down").then_some(word == "up"))?,
            latency_ms: rest.number("latency.ms", 1, 600_000)?,
        },
        "page-cache" => Command::PageCache {
            broker: broker(rest)?,
            settings: PageCacheSettings {
                capacity_bytes: rest.needed_number("bytes", 1, i64::MAX)?,
                disk_bytes_per_second: rest
                    .number("disk.bytes.per.second", 1, i64::MAX)?
                    .unwrap_or(PageCacheSettings::DISK_BYTES_PER_SECOND),
            },
        },
        _ => return Ok(None),
    }))
}

pub(super) fn read_settings<T: NamedSettings>(rest: &mut Arguments) -> Read<T> {
    let names: Vec<_> = T::TABLE.iter().map(|(name, _)| *name).collect();
    read_some_settings(rest, &names)
}

pub(super) fn read_some_settings<T: NamedSettings>(rest: &mut Arguments, names: &[&str]) -> Read<T> {
    let mut settings = T::default();
    for &(name, values) in T::TABLE.iter().filter(|(name, _)| names.contains(name)) {
        let read = |text: &str| values.accepts(text).then(|| text.to_owned());
        let value = match values {
            Values::Between(least, most) => rest.number::<i64>(name, least, most)?.map(|it| it.to_string()),
            Values::OneOf(words) => rest.option(name, words, read)?,
            Values::Reset => rest.option(name, &["earliest", "latest", "by_duration:P1D"], read)?,
            Values::Rack => rest.take(name, RACK, read)?,
            Values::Text => rest.text(name)?,
        };
        settings.set(name, value.as_deref());
    }
    let is_set = |name| settings.entries().iter().any(|(other, _)| *other == name);
    if is_set("slow.on") && !is_set("slow.ms") {
        return Err(rest.lacks("slow.ms"));
    }
    Ok(settings)
}

impl Values {
    pub(crate) fn accepts(self, text: &str) -> bool {
        match self {
            Values::Between(least, most) => text.parse().is_ok_and(|number: i64| (least..=most).contains(&number)),
            Values::OneOf(words) => words.contains(&text),
            Values::Reset => read_reset(text).is_some_and(|reset| reset != OffsetReset::None),
            Values::Rack => Rack::read(text).is_some(),
            Values::Text => true,
        }
    }
}

impl BrokerFeatures {
    pub(super) fn parse(rest: &mut Arguments) -> Read<Self> {
        let mut features = BrokerFeatures {
            has_remote_storage: yes_or_no(rest, Self::REMOTE_STORAGE)? == Some(true),
            is_rack_aware: rest.option(Self::SELECTOR, SELECTORS, |_| Some(()))?.is_some(),
            ..Self::default()
        };
        for (name, least, most, value) in features.numbers() {
            *value = rest.number(name, least.into(), most.into())?.unwrap_or(*value);
        }
        Ok(features)
    }
}

/// Puts a space before each.
pub(crate) fn write_settings(f: &mut fmt::Formatter<'_>, settings: &[(&str, String)]) -> fmt::Result {
    settings.iter().try_for_each(|(name, value)| write!(f, " {name}={}", Value(Some(value))))
}

/// Without an offset or a partition, it is about every record that awaits an acknowledgement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Acknowledge {
    pub consumer: ConsumerIndex,
    pub kind: AcknowledgeType,
    pub offset: Option<Offset>,
    pub partition: Option<PartitionId>,
    pub commits: bool,
}

impl fmt::Display for Acknowledge {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "acknowledge {} {}", self.consumer, self.kind.word())?;
        self.offset.map_or(Ok(()), |offset| write!(f, " offset={offset}"))?;
        self.partition.map_or(Ok(()), |partition| write!(f, " partition={partition}"))?;
        f.write_str(if self.commits { "" } else { " commit=false" })
    }
}
