//! Rewrites Kafka's other spellings of an option or a value to the one that the parser reads.

use super::{Arguments, duration};

/// A command, one of Kafka's names, and the option that it stands for.
const SYNONYMS: [(&str, &str, &str); 6] = [
    ("fault", "group.id", "group"),
    ("consumer", "group.id", "group"),
    ("share-consumer", "group.id", "group"),
    ("cluster", "broker.rack", "racks"),
    ("cluster", ELR_VERSION, "elr"),
    ("add-broker", "broker.rack", "rack"),
];

const ELR_VERSION: &str = "eligible.leader.replicas.version";

/// The broker's names for topic settings, in order of precedence (`ServerTopicConfigSynonyms`).
const TOPIC_DEFAULTS: [(&str, &str); 13] = [
    ("log.cleanup.policy", "cleanup.policy"),
    ("log.segment.bytes", "segment.bytes"),
    ("log.roll.ms", "segment.ms"),
    ("log.roll.hours", "segment.ms"),
    ("log.index.size.max.bytes", "segment.index.bytes"),
    ("log.retention.ms", "retention.ms"),
    ("log.retention.minutes", "retention.ms"),
    ("log.retention.hours", "retention.ms"),
    ("log.retention.bytes", "retention.bytes"),
    ("log.cleaner.min.cleanable.ratio", "min.cleanable.dirty.ratio"),
    ("log.cleaner.delete.retention.ms", "delete.retention.ms"),
    ("log.cleaner.min.compaction.lag.ms", "min.compaction.lag.ms"),
    ("log.cleaner.max.compaction.lag.ms", "max.compaction.lag.ms"),
];

/// A command's aliases, each with the option that it stands for.
pub fn aliases(verb: &str) -> impl Iterator<Item = (&'static str, &'static str)> {
    let synonyms = SYNONYMS.iter().filter(move |(of, ..)| *of == verb).map(|(_, alias, option)| (*alias, *option));
    synonyms.chain(TOPIC_DEFAULTS.iter().copied().filter(move |_| verb == "cluster"))
}

pub(super) fn translate(verb: &str, rest: &mut Arguments) {
    let mut translated = Vec::new();
    for (alias, option) in aliases(verb) {
        if translated.contains(&option) {
            rest.tokens.retain(|token| !token.is_option(alias));
        }
        for token in rest.tokens.iter_mut().filter(|token| token.is_option(alias)) {
            token.rewrite(option, convert(alias, &token.text).unwrap_or_else(|| token.text.clone()));
            translated.push(option);
        }
    }
    if TOPIC_DEFAULTS.iter().any(|(_, option)| translated.contains(option)) {
        rest.default_to("topic.defaults", "true");
    }
    for token in &mut rest.tokens {
        if let Some(name) = token.name.clone()
            && let Some(value) = normalize(&name, &token.text)
        {
            token.rewrite(&name, value);
        }
    }
}

/// Converts an alias's value to the unit of its option.
fn convert(alias: &str, value: &str) -> Option<String> {
    let number: i64 = value.parse().ok()?;
    if alias == ELR_VERSION {
        return (0..=1).contains(&number).then(|| (number == 1).to_string());
    }
    // To a broker, any negative retention time means forever.
    Some(number.saturating_mul(duration::unit_ms(alias)?).max(-1).to_string())
}

fn normalize(name: &str, value: &str) -> Option<String> {
    let list = |item: fn(&str) -> &str| value.split(',').map(str::trim).map(item).collect::<Vec<_>>().join(",");
    match name {
        "acks" if value == "-1" => Some("all".to_owned()),
        "group.protocol" => Some(value.to_ascii_lowercase()),
        "cleanup.policy" => Some(list(|policy| policy)),
        "partition.assignment.strategy" => Some(list(assignor)),
        _ => None,
    }
}

fn assignor(class: &str) -> &str {
    match class.strip_prefix("org.apache.kafka.clients.consumer.").unwrap_or(class) {
        "RangeAssignor" => "range",
        "RoundRobinAssignor" => "roundrobin",
        "StickyAssignor" => "sticky",
        "CooperativeStickyAssignor" => "cooperative-sticky",
        _ => class,
    }
}
