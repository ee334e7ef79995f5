//! Turns any response into JSON that is the same wherever it came from.
//!
//! `kafka-protocol` has no reflection, so the fields are read from a message's `Debug` text. Everything is kept, except
//! for what `Names::normalise` replaces, the wording of messages, and the order of lists whose items have keys.

use kafka_lab_model::bytes::RecordBatch;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use std::fmt::Debug;

const DROPPED: [&str; 3] = ["unknown_tagged_fields", "error_message", "batch_index_error_message"];
/// A list's items are known by the first of these that they have a value for.
const KEYS: [&str; 20] = [
    "name",
    "topic",
    "topic_name",
    "topic_id",
    "resource_name",
    "group_id",
    "transactional_id",
    "member_id",
    "key",
    "user",
    "feature",
    "api_key",
    "index",
    "partition",
    "partition_id",
    "partition_index",
    "producer_id",
    "node_id",
    "broker_id",
    "replica_id",
];
/// These are only switched off in the real broker.
const SKIPPED_DELAYS: [&str; 2] = ["consumer.assignment.interval.ms", "group.initial.rebalance.delay.ms"];
const MINUTE_MS: i64 = 60_000;

/// What differs between two runs of Kafka too.
#[derive(Default)]
pub(super) struct Names {
    pub port: u16,
    /// Records' timestamps count from here, ten minutes before the start.
    pub base_ms: i64,
    pub topic_ids: BTreeMap<String, String>,
    /// The client that each was given to.
    pub member_ids: BTreeMap<String, String>,
    /// In the order in which they were issued.
    pub producer_ids: Vec<i64>,
}

impl Names {
    pub(super) fn fields(&self, message: &impl Debug) -> Value {
        self.normalise("", parse(&mut format!("{message:?}").as_str()))
    }

    fn normalise(&self, field: &str, value: Value) -> Value {
        match (field, value) {
            (_, Value::Object(fields)) => self.normalise_struct(fields),
            (_, Value::Array(items)) => {
                let items = items.into_iter().map(|it| self.normalise(field, it)).collect();
                // The order of synonyms is their precedence.
                if field == "synonyms" { Value::Array(items) } else { by_key(field, items) }
            }
            (_, Value::Number(number)) => self.normalise_number(field, number.as_i64().unwrap_or_default()),
            ("topic_id", Value::String(id)) if id.bytes().all(|it| b"0-".contains(&it)) => json!(""),
            ("topic_id", Value::String(id)) => json!(self.topic_ids.get(&id).map_or("(unknown)", String::as_str)),
            ("cluster_id" | "log_dir" | "replica_directory_id", Value::String(text)) => json!(!text.is_empty()),
            ("member_id" | "leader", Value::String(id)) if self.member_ids.contains_key(&id) => {
                json!(self.member_ids[&id])
            }
            // A member that still waits to learn its id. That is its client id or its instance id, and a suffix.
            ("member_id" | "leader", Value::String(id)) if id.contains("member") => {
                json!(id.trim_start_matches("static-").split('-').next())
            }
            ("value", Value::String(text)) => json!(text.replace(&format!("127.0.0.1:{}", self.port), "(broker)")),
            (_, value) => value,
        }
    }

    fn normalise_struct(&self, mut fields: Map<String, Value>) -> Value {
        fields.retain(|name, _| !DROPPED.contains(&name.as_str()));
        if let Some(Value::String(bytes)) = fields.get("records") {
            let (batches, rest) = batches(&unescape(bytes));
            fields.insert("records".into(), batches.into());
            fields.extend(rest.then(|| ("has_partial_batch".into(), true.into())));
        }
        if fields.get("log_start_offset").and_then(Value::as_i64) > Some(0)
            && let Some(aborted) = fields.remove("aborted_transactions")
        {
            fields.insert("aborted_transactions_after_deletion".into(), aborted);
        }
        // These logs hold ids, and the records that keep an idle quorum alive.
        if ["name", "topic_name"].iter().any(|it| fields.get(*it).and_then(Value::as_str).is_some_and(is_internal)) {
            fields.values_mut().for_each(hide_log_sizes);
        }
        match fields.get("name").and_then(Value::as_str).unwrap_or_default() {
            "log.dirs" | "controller.quorum.voters" => {
                fields.values_mut().for_each(hide_values);
                fields.entry("value").and_modify(|it| *it = json!(!it.is_null()));
            }
            name if SKIPPED_DELAYS.iter().any(|it| name.ends_with(it)) => {
                fields.retain(|name, _| !["value", "config_source", "synonyms"].contains(&name.as_str()));
            }
            _ => {}
        }
        fields.into_iter().map(|(name, value)| (name.clone(), self.normalise(&name, value))).collect()
    }

    fn normalise_number(&self, field: &str, number: i64) -> Value {
        let since_base = number.saturating_sub(self.base_ms);
        match field {
            "port" if number == i64::from(self.port) => json!("(broker)"),
            "total_bytes" | "usable_bytes" | "finalized_features_epoch" | "session_id" if number > 0 => json!("(some)"),
            "producer_id" if let Some(index) = self.producer_ids.iter().position(|it| *it == number) => {
                json!(format!("(producer {index})"))
            }
            _ if (5 * MINUTE_MS..60 * MINUTE_MS).contains(&since_base) => json!("(now)"),
            _ if since_base.saturating_abs() < 10_000 * MINUTE_MS => json!(format!("(base{since_base:+})")),
            _ => json!(number),
        }
    }
}

fn is_internal(topic: &str) -> bool {
    topic.starts_with("__")
}

fn hide_log_sizes(value: &mut Value) {
    hide(value, &["partition_size", "high_watermark", "log_end_offset", "last_fetch_timestamp"]);
}

fn hide_values(value: &mut Value) {
    hide(value, &["value"]);
}

fn hide(value: &mut Value, names: &[&str]) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|it| hide(it, names)),
        Value::Object(fields) => {
            fields.retain(|name, _| !names.contains(&name.as_str()));
            fields.values_mut().for_each(|it| hide(it, names));
        }
        _ => {}
    }
}

/// Kafka lists many things in the order of a hash map.
fn by_key(field: &str, mut items: Vec<Value>) -> Value {
    if ["partitions", "subscribed_topic_names", "unknown_state_filters"].contains(&field) || items.iter().any(has_key) {
        items.sort_by_cached_key(Value::to_string);
    }
    if !items.iter().all(has_key) {
        return Value::Array(items);
    }
    let mut keyed = Map::new();
    for item in items {
        let found = KEYS.iter().filter_map(|it| item.get(it)).find(|it| !it.is_null() && **it != "");
        let mut key = found.map(|it| it.as_str().map_or_else(|| it.to_string(), str::to_owned)).unwrap_or_default();
        while keyed.contains_key(&key) {
            key.push('\'');
        }
        keyed.insert(key, item);
    }
    Value::Object(keyed)
}

fn has_key(item: &Value) -> bool {
    KEYS.iter().any(|key| item.get(key).is_some())
}

/// The whole batches, and whether bytes are left.
fn batches(mut bytes: &[u8]) -> (Vec<Value>, bool) {
    let mut all = Vec::new();
    while let Some(length) = bytes.get(8..).and_then(<[u8]>::first_chunk)
        && let Some((whole, rest)) = bytes.split_at_checked(12 + u32::from_be_bytes(*length) as usize)
    {
        bytes = rest;
        all.push(RecordBatch::decode(whole).map_or(json!("(damaged)"), |batch| {
            let records = batch.records.iter().map(|it| {
                let value = it.value.as_ref().map(|value| value[..value.len().min(8)].escape_ascii().to_string());
                json!([it.offset.0, batch.timestamp_ms(it), format!("{:?}", it.key), value, it.headers.len()])
            });
            json!({
                "name": batch.base_offset.0,
                "attributes": format!("{:?}", batch.attributes),
                "leader_epoch": batch.partition_leader_epoch.0,
                "max_timestamp": batch.max_timestamp_ms,
                "producer_id": batch.producer_id.0,
                "producer_epoch": batch.producer_epoch.0,
                "base_sequence": batch.base_sequence,
                "contents": records.collect::<Vec<_>>(),
            })
        }));
    }
    (all, !bytes.is_empty())
}

/// Reads one value off the front of a `Debug` text. Wrappers such as `Some` are skipped, and strings stay escaped.
fn parse(text: &mut &str) -> Value {
    *text = text.trim_start_matches([' ', ',']);
    if let Some(rest) = text.strip_prefix("b\"").or(text.strip_prefix('"')) {
        let mut is_escaped = false;
        let is_end = |it| {
            let was_escaped = std::mem::replace(&mut is_escaped, false);
            is_escaped = it == '\\' && !was_escaped;
            it == '"' && !was_escaped
        };
        let (string, rest) = rest.split_once(is_end).unwrap_or((rest, ""));
        *text = rest;
        return json!(string);
    }
    let (word, rest) = text.split_at(text.find([',', '(', ')', '[', ']', '{', '}']).unwrap_or(text.len()));
    *text = rest;
    if take(text, '(') {
        let inner = parse(text);
        take(text, ')');
        inner
    } else if take(text, '[') {
        std::iter::from_fn(|| (!take(text, ']')).then(|| parse(text))).collect()
    } else if take(text, '{') {
        let field = || {
            let (name, rest) = (!take(text, '}')).then(|| text.split_once(':'))??;
            *text = rest;
            Some((name.trim_start_matches([' ', ',']).to_owned(), parse(text)))
        };
        std::iter::from_fn(field).collect()
    } else {
        let word = word.trim();
        if word == "None" { Value::Null } else { serde_json::from_str(word).unwrap_or_else(|_| json!(word)) }
    }
}

fn take(text: &mut &str, mark: char) -> bool {
    text.trim_start().strip_prefix(mark).map(|rest| *text = rest).is_some()
}

fn unescape(text: &str) -> Vec<u8> {
    let mut rest = text.bytes();
    let next = || {
        Some(match rest.next()? {
            b'\\' => match rest.next()? {
                b'x' => u8::from_str_radix(str::from_utf8(&[rest.next()?, rest.next()?]).ok()?, 16).ok()?,
                b'0' => 0,
                b'n' => b'\n',
                b'r' => b'\r',
                b't' => b'\t',
                other => other,
            },
            plain => plain,
        })
    };
    std::iter::from_fn(next).collect()
}
