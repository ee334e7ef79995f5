//! The settings that a cleaning goes by, as NAME=VALUE each.

use super::stop::{Outcome, Stop};
use crate::log::cleaner::MAP_ENTRY_BYTES;
use crate::settings::value::{Kind, Limit, Value, Verdict, judge_value};
use crate::settings::{Chosen, SETTINGS, Scope, Setting, check};

/// Settings of a topic that a cleaning goes by, each with the broker's that holds for topics without it.
const TOPIC: [(&str, &str); 8] = [
    ("cleanup.policy", "log.cleanup.policy"),
    ("delete.retention.ms", "log.cleaner.delete.retention.ms"),
    ("index.interval.bytes", "log.index.interval.bytes"),
    ("max.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms"),
    ("min.cleanable.dirty.ratio", "log.cleaner.min.cleanable.ratio"),
    ("min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms"),
    ("segment.bytes", "log.segment.bytes"),
    ("segment.index.bytes", "log.index.size.max.bytes"),
];
const DEDUPE_BUFFER: &str = "log.cleaner.dedupe.buffer.size";
const THREADS: &str = "log.cleaner.threads";
const LOAD_FACTOR: &str = "log.cleaner.io.buffer.load.factor";
const EXPIRATION: &str = "producer.id.expiration.ms";
/// Kafka's own tests have segments that are smaller than `segment.bytes` allows.
const INTERNAL_SEGMENT_BYTES: &str = "internal.segment.bytes";
const MILLION: i64 = 1_000_000;

/// What a cleaning goes by.
#[derive(Debug)]
pub struct Settings {
    pub(super) delete_retention_ms: i64,
    pub(super) min_compaction_lag_ms: i64,
    pub(super) max_compaction_lag_ms: i64,
    pub(super) min_dirty_millionths: u32,
    pub(super) segment_bytes: u64,
    pub(super) index_bytes: u64,
    pub(super) index_interval_bytes: u32,
    /// How many keys the offset map takes.
    pub(super) keys_max: usize,
    /// `producer.id.expiration.ms`, if it was given.
    pub(super) producer_expiration_ms: Option<i64>,
    /// What was given and changes nothing.
    pub idle: Vec<String>,
}

/// Topics that a broker creates with a `segment.bytes` of their own, which this setting says.
const INTERNAL_TOPICS: [(&str, &str); 2] = [
    ("__consumer_offsets", "broker/offsets.topic.segment.bytes"),
    ("__transaction_state", "broker/transaction.state.log.segment.bytes"),
];

/// What `--config` gave, sorted by whose it is.
#[derive(Default)]
struct Given<'a> {
    topic: Vec<(&'a str, &'a str)>,
    /// The broker's, under the topic's names: for topics that have none of their own.
    defaults: Vec<(&'a str, &'a str)>,
    broker: Vec<(&'a str, &'a str)>,
    internal_segment_bytes: Option<i64>,
    load_millionths: i64,
    idle: Vec<String>,
}

impl<'a> Given<'a> {
    fn take(&mut self, pair: &'a str) -> Outcome<()> {
        let (name, value) = pair.split_once('=').map(|(name, value)| (name.trim(), value.trim())).ok_or_else(|| {
            Stop::usage(format!("found {pair:?}, expected NAME=VALUE, such as delete.retention.ms=4000"))
        })?;
        if name == INTERNAL_SEGMENT_BYTES {
            self.internal_segment_bytes = Some(number(&judged(name, Kind::Int(Limit::AtLeast(1)), value)?));
            return Ok(());
        }
        if name == LOAD_FACTOR {
            self.load_millionths = millionths(&judged(name, Kind::Ratio, value)?);
            return Ok(());
        }
        let is_wanted =
            |setting: &&Setting| setting.name == name && matches!(setting.scope, Scope::Topic | Scope::Broker);
        let setting = SETTINGS
            .iter()
            .find(is_wanted)
            .ok_or_else(|| Stop::usage(format!("found {name:?}, expected one of {}", known().join(", "))))?;
        judged(name, setting.kind, value)?;
        match TOPIC.iter().find(|(of_topic, of_broker)| name == *of_topic || name == *of_broker) {
            Some((of_topic, _)) if name == *of_topic => self.topic.push((name, value)),
            Some((of_topic, _)) => self.defaults.push((of_topic, value)),
            None if [DEDUPE_BUFFER, THREADS, EXPIRATION].contains(&name) => self.broker.push((name, value)),
            None => self.idle.push(name.to_owned()),
        }
        Ok(())
    }
}

impl Settings {
    /// Reads `NAME=VALUE` each.
    ///
    /// # Errors
    /// What Kafka would not take, or not for a compacted topic.
    pub fn read(pairs: &[String], topic_name: &str) -> Outcome<Settings> {
        let mut given = Given { load_millionths: 9 * MILLION / 10, ..Given::default() };
        pairs.iter().try_for_each(|pair| given.take(pair))?;
        let internal = INTERNAL_TOPICS.iter().find(|(name, _)| *name == topic_name);
        let own_bytes = internal.and_then(|(_, setting)| Setting::named(setting)).map(|setting| setting.default);
        let own_bytes = own_bytes.map(|bytes| ("segment.bytes", bytes));
        let topic = given.defaults.into_iter().chain(own_bytes).chain(given.topic);
        let topic = check(Scope::Topic, topic).map_err(|refused| {
            let found = refused.names.join(" below ");
            Stop::usage(format!("found {found}, expected the first to be at least as large"))
        })?;
        let broker = check(Scope::Broker, given.broker).map_err(|_| {
            Stop::usage(format!(
                "found no room for the offset map, expected {THREADS} of 1 or more, and {DEDUPE_BUFFER} \
                 above 1048576 per thread"
            ))
        })?;
        check_policy(&topic)?;
        let of = |name| topic.number(name).unwrap_or_default();
        let min_dirty = topic.value("min.cleanable.dirty.ratio").map_or(0, |ratio| millionths(&ratio));
        Ok(Settings {
            delete_retention_ms: of("delete.retention.ms"),
            min_compaction_lag_ms: of("min.compaction.lag.ms"),
            max_compaction_lag_ms: of("max.compaction.lag.ms"),
            min_dirty_millionths: u32::try_from(min_dirty).unwrap_or(u32::MAX),
            segment_bytes: given.internal_segment_bytes.unwrap_or_else(|| of("segment.bytes")).unsigned_abs(),
            index_bytes: of("segment.index.bytes").unsigned_abs(),
            index_interval_bytes: u32::try_from(of("index.interval.bytes")).unwrap_or_default(),
            keys_max: keys_max(&broker, given.load_millionths),
            producer_expiration_ms: broker.given(EXPIRATION).map(number),
            idle: given.idle,
        })
    }
}

/// The cleaner's threads share the buffer, and none gets more than 2 GiB.
fn keys_max(broker: &Chosen, load_millionths: i64) -> usize {
    let share = broker.number(DEDUPE_BUFFER).zip(broker.number(THREADS)).and_then(|(all, of)| all.checked_div(of));
    let slots = share.unwrap_or_default().min(i32::MAX.into()) / MAP_ENTRY_BYTES as i64;
    usize::try_from(slots * load_millionths / MILLION).unwrap_or_default().max(1)
}

fn known() -> Vec<&'static str> {
    TOPIC.iter().map(|(of_topic, _)| *of_topic).chain([DEDUPE_BUFFER, THREADS, LOAD_FACTOR, EXPIRATION]).collect()
}

/// Only what was given counts: by default, topics are not compacted, and this one is to be.
fn check_policy(topic: &Chosen) -> Outcome<()> {
    match topic.given("cleanup.policy") {
        Some(Value::List(policies)) if !policies.iter().any(|policy| policy == "compact") => {
            let found = policies.join(",");
            Err(Stop::usage(format!("found cleanup.policy={found}, expected it to include compact")))
        }
        _ => Ok(()),
    }
}

fn judged(name: &str, kind: Kind, text: &str) -> Outcome<Value> {
    match judge_value(kind, text) {
        Verdict::Accepted(value) => Ok(value),
        Verdict::WrongType | Verdict::OutOfLimits => {
            Err(Stop::usage(format!("{name}: found {text:?}, expected {}", expected(kind))))
        }
    }
}

/// What a value may be, in words.
fn expected(kind: Kind) -> String {
    let limit = |most: i64, limit| match limit {
        Limit::Any => "a whole number".to_owned(),
        Limit::AtLeast(least) => format!("a whole number from {least} to {most}"),
        Limit::Between(least, most) => format!("a whole number from {least} to {most}"),
        Limit::BetweenOr(least, most, other) => format!("a whole number from {least} to {most}, or {other}"),
    };
    match kind {
        Kind::Boolean => "true or false".to_owned(),
        Kind::Short(of) => limit(i16::MAX.into(), of),
        Kind::Int(of) => limit(i32::MAX.into(), of),
        Kind::Long(of) => limit(i64::MAX, of),
        Kind::Ratio => "a number from 0 to 1, such as 0.5".to_owned(),
        Kind::List(known) | Kind::FilledList(known) if !known.is_empty() => {
            format!("{}, separated by commas", known.join(" or "))
        }
        other => format!("{other}"),
    }
}

fn number(value: &Value) -> i64 {
    match value {
        Value::Number(number) => *number,
        _ => 0,
    }
}

#[expect(clippy::cast_possible_truncation, reason = "a ratio is between 0 and 1")]
fn millionths(value: &Value) -> i64 {
    match value {
        Value::Ratio(text) => (text.parse::<f64>().unwrap_or_default() * 1e6).round() as i64,
        _ => 0,
    }
}
