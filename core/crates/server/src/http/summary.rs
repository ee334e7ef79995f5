//! The summary as JSON. `docs/watch.md` describes its fields, which may only be added to.

use data_encoding::BASE64;
use kafka_lab_model::ids::Names;
use kafka_lab_play::served::{BrokerStatus, ClientTotals, GroupStatus, Loss, RecordExcerpt, Report};
use kafka_lab_sim::world::Process;
use serde::{Serialize, Serializer};
use serde_json::{Map, Value, json};
use std::fmt::Display;

/// A list whose items are converted as they are written, because a tree of all of them would be huge.
struct List<I>(I);

impl<I: Iterator<Item: Serialize> + Clone> Serialize for List<I> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0.clone())
    }
}

#[derive(Serialize)]
struct SummaryJson<L> {
    #[serde(flatten)]
    fields: Value,
    losses: L,
}

#[derive(Serialize)]
struct LossJson<O, R> {
    #[serde(flatten)]
    fields: Value,
    offsets: O,
    records: R,
}

/// A broker as commands name it.
pub(super) fn node_id(names: &Names, broker: impl Display) -> Option<i64> {
    names.resolve(broker).parse().ok()
}

pub(super) fn to_json(report: &Report) -> impl Serialize {
    let names = &report.names;
    let partitions = report.partitions.iter().map(|(id, leader)| {
        let registration = report.registrations.get(id);
        let node_ids = |brokers: &Vec<_>| Value::from_iter(brokers.iter().map(|it| node_id(names, it)));
        json!({
            "topic": names.resolve(id.topic),
            "partition": id.index,
            "leader": leader.map(|it| node_id(names, it.broker)),
            "replicas": registration.map(|it| node_ids(&it.replicas)),
            "isr": registration.map(|it| node_ids(&it.isr)),
            "high_watermark": leader.map(|it| it.high_watermark.0),
        })
    });
    let offsets = report.offsets.iter().map(|it| {
        json!({
            "group": it.group,
            "topic": names.resolve(it.partition.topic),
            "partition": it.partition.index,
            "committed": it.committed.0,
            "lag": it.lag,
            // The brokers see fetches and commits, but not what a program did with the records.
            "skipped": "unknown",
            "repeated": "unknown",
        })
    });
    let transactions = report.transactions.iter().map(|it| {
        let coordinator = node_id(names, it.coordinator);
        json!({ "transactional_id": it.transactional_id, "coordinator": coordinator, "state": it.state.name() })
    });
    let fields = json!({
        "version": 1,
        "uptime_ms": report.now.0 - report.started.0,
        "acknowledged": report.acknowledged,
        "fetched": report.fetched,
        "lost": report.lost,
        "partitions": Value::from_iter(partitions),
        "clients": Value::from_iter(report.clients.iter().map(|(id, totals)| client(id, totals))),
        "group_offsets": Value::from_iter(offsets),
        "brokers": Value::from_iter(report.brokers.iter().map(|it| broker(it, names))),
        "groups": Value::from_iter(report.groups.iter().map(|it| group(it, names))),
        "transactions": Value::from_iter(transactions),
    });
    SummaryJson { fields, losses: List(report.losses.iter().map(|it| loss(it, report))) }
}

fn broker(broker: &BrokerStatus, names: &Names) -> Value {
    let state = match broker.process {
        Process::Up => "running",
        Process::Frozen => "frozen",
        Process::Down { clean: true } => "stopped",
        Process::Down { clean: false } => "crashed",
    };
    json!({ "id": node_id(names, broker.id), "state": state, "fenced": broker.is_fenced })
}

fn group(group: &GroupStatus, names: &Names) -> Value {
    let members = group.members.iter().map(|it| {
        let assignment = it.assignment.iter().map(|it| json!({ "topic": it.topic, "partition": it.partition }));
        json!({ "member_id": it.member_id, "client_id": it.client_id, "assignment": Value::from_iter(assignment) })
    });
    let refetched = group.refetched.iter().flatten().map(|(id, it)| {
        let offsets = Value::from_iter(it.offsets.ranges().map(|it| json!({ "first": it.start, "last": it.end - 1 })));
        json!({ "topic": names.resolve(id.topic), "partition": id.index, "count": it.count, "offsets": offsets })
    });
    json!({
        "group": group.name,
        "protocol": group.protocol,
        "coordinator": group.coordinator.map(|(broker, _)| node_id(names, broker)),
        "state": group.coordinator.map(|(_, state)| format!("{state:?}")),
        "members": Value::from_iter(members),
        "refetched": if group.refetched.is_some() { Value::from_iter(refetched) } else { json!("unknown") },
    })
}

fn loss(loss: &Loss, Report { names, started, .. }: &Report) -> impl Serialize {
    let settings = loss.finding.cause.settings().into_iter().map(|it| (it.name, it.value));
    let fields = json!({
        "client_id": names.resolve(&loss.client_id),
        "acks": loss.acks.to_string(),
        "topic": names.resolve(loss.partition.topic),
        "partition": loss.partition.index,
        "count": loss.finding.records,
        "at_ms": loss.finding.tick.0 - started.0,
        "cause": loss.cause_id(),
        "explanation": loss.describe(names).text,
        "settings": Value::from_iter(settings),
    });
    let offsets = loss.offsets.iter().map(|it| json!({ "first": it.start(), "last": it.end() }));
    LossJson { fields, offsets: List(offsets), records: List(loss.records.iter().map(|it| record(it))) }
}

fn record(record: &RecordExcerpt) -> Value {
    let content = |bytes: &[u8]| match str::from_utf8(bytes) {
        Ok(text) => json!(text),
        Err(error) if record.is_truncated && error.error_len().is_none() => {
            json!(String::from_utf8_lossy(&bytes[..error.valid_up_to()]))
        }
        Err(_) => json!({ "base64": BASE64.encode(bytes) }),
    };
    json!({
        "offset": record.offset.0,
        "timestamp_ms": record.timestamp_ms,
        "key": record.key.as_deref().map(content),
        "value": record.value.as_deref().map(content),
        "truncated": record.is_truncated,
    })
}

fn client(id: &str, totals: &ClientTotals) -> Value {
    let requests = totals.requests.iter();
    let requests = requests.map(|it| (format!("{:?}", it.api), json!({ "count": it.count, "errors": it.errors })));
    json!({
        "client_id": id,
        "connections": totals.connections,
        "sent": totals.sent,
        "acknowledged": totals.acknowledged,
        "fetched": totals.fetched,
        "requests": Map::from_iter(requests),
    })
}

#[cfg(test)]
mod tests {
    use kafka_lab_model::ids::Offset;

    use super::{RecordExcerpt, json, record};

    #[test]
    fn binary_content_is_base64_and_text_is_cut_between_characters() {
        let (key, value) = (Some(vec![0, 0xff]), Some("aé".as_bytes()[..2].to_vec()));
        let json = record(&RecordExcerpt { offset: Offset(1), timestamp_ms: 2, key, value, is_truncated: true });
        assert_eq!([&json["key"], &json["value"]], [&json!({ "base64": "AP8=" }), &json!("a")]);
    }
}
