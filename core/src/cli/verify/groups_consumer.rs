//! `groups_consumer.jsonl`: heartbeats of the consumer protocol, and the group after each (KIP-848).

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use serde_json::{Value, json};

use super::fields::Fields;
use super::row::Compared;
use crate::groups::consumer::{
    Broker, ConsumerGroup, ConsumerGroupError, ConsumerGroupSettings, Heartbeat, TopicPartition,
};
use crate::ids::Tick;
use kafka_lab_model::assignors::{Assignment, Assignor, Group, Partition, assign};

/// Those of that broker.
const SETTINGS: ConsumerGroupSettings = ConsumerGroupSettings { session_ms: 2_020, assignment_interval_ms: 0 };

/// Partitions by topic, as the file has them.
type ByTopic = BTreeMap<String, BTreeSet<u32>>;

#[derive(Deserialize)]
struct After {
    #[serde(default)]
    members: Vec<AfterMember>,
}

#[derive(Deserialize)]
struct AfterMember {
    member: String,
    target: ByTopic,
}

struct Desk {
    topics: BTreeMap<String, u32>,
    /// What the real broker's members are to have after this step.
    targets: BTreeMap<String, BTreeSet<TopicPartition>>,
}

impl Broker for Desk {
    fn topics(&self) -> &BTreeMap<String, u32> {
        &self.topics
    }

    fn matching(&self, expression: &str) -> Option<BTreeSet<String>> {
        let expression = regex_lite::Regex::new(&format!("^(?:{expression})$")).ok()?;
        Some(self.topics.keys().filter(|name| expression.is_match(name)).cloned().collect())
    }

    fn assignors(&self) -> &[&'static str] {
        &["uniform", "range"]
    }

    /// Topics are walked in the order of ids that the broker draws. So its target is taken if it is worth as much.
    fn assign(&mut self, assignor: &str, group: &Group) -> Assignment {
        let assignor = if assignor == "range" { Assignor::ServerRange } else { Assignor::ServerUniform };
        let mut own = assign(assignor, group).unwrap_or_else(|_| Assignment { of: Vec::new(), moving: None });
        let number = |name: &String| group.topics.iter().position(|topic| topic.name == *name);
        let of_member = |id: &String| -> Vec<Partition> {
            let target = self.targets.get(id).into_iter().flatten();
            target.filter_map(|(name, index)| Some(Partition { topic: number(name)?, index: *index })).collect()
        };
        let real: Vec<Vec<Partition>> = group.members.iter().map(|member| of_member(&member.id)).collect();
        if assignor == Assignor::ServerUniform && worth(group, &real) == worth(group, &own.of) {
            own.of = real;
        }
        own
    }
}

/// How many partitions members have, how many are where they were, and which are given at all.
fn worth(group: &Group, of: &[Vec<Partition>]) -> (Vec<usize>, usize, Vec<Partition>) {
    let mut counts: Vec<usize> = of.iter().map(Vec::len).collect();
    counts.sort_unstable();
    let kept = group.members.iter().zip(of).flat_map(|(member, has)| has.iter().filter(|at| member.owned.contains(at)));
    let reads = group
        .members
        .iter()
        .zip(of)
        .flat_map(|(member, has)| has.iter().filter(|at| member.topics.contains(&at.topic)));
    let mut given: Vec<Partition> = reads.copied().collect();
    given.sort_unstable();
    (counts, kept.count(), given)
}

pub(super) fn check(line: &str) -> Compared {
    let mut row = Fields::numbered(line, "seq");
    row.take::<String>("name");
    let mut desk = Desk { topics: row.take("topics"), targets: BTreeMap::new() };
    let (mut group, mut committed, mut told): (Option<ConsumerGroup>, BTreeMap<TopicPartition, i64>, Value) =
        (None, BTreeMap::new(), Value::Null);
    for (number, (op, mut step, at, last)) in row.timed_steps().into_iter().enumerate() {
        let after: Option<Value> = step.take_if_given("after");
        if let Some(after) = after.clone().and_then(|after| serde_json::from_value::<After>(after).ok()) {
            let each = after.members.into_iter().map(|member| (member.member, flat(&member.target)));
            desk.targets = each.collect();
        }
        step.take_if_given::<String>("client");
        if let Some(group) = &mut group {
            group.advance(at, &desk.topics);
        }
        if let Some(answer) = ask(&op, &mut step, &mut group, &mut desk, &mut committed, at) {
            step.compare("answer", answer);
        }
        if let Some(group) = &mut group {
            group.advance(last, &desk.topics);
        }
        let is = described(group.as_ref(), &desk);
        let expected = after.unwrap_or_else(|| told.clone());
        if is != expected && !(number == 0 && expected.is_null()) {
            step.fail("after", &expected, &is);
        }
        told = is;
        step.finish()?;
    }
    row.finish()
}

/// What is answered; nothing where nobody is asked.
fn ask(
    op: &str,
    step: &mut Fields,
    group: &mut Option<ConsumerGroup>,
    desk: &mut Desk,
    committed: &mut BTreeMap<TopicPartition, i64>,
    at: Tick,
) -> Option<Value> {
    match op {
        "heartbeat" => return Some(heartbeat(step, group, desk, at)),
        "grow" => {
            let topic = step.take("topic");
            desk.topics.insert(topic, step.take("to"));
            return None;
        }
        "create_topic" => {
            let topic = step.take("topic");
            desk.topics.insert(topic, step.take("partitions"));
            return None;
        }
        "commit" | "fetch_offset" => {}
        _ => return None,
    }
    let member: Option<String> = step.take_if_given("member");
    let epoch: i32 = step.take_if_given("epoch").unwrap_or(-1);
    let partition: TopicPartition = (step.take("topic"), step.take("partition"));
    if op == "fetch_offset" {
        let answer = group.as_ref().map_or(Ok(()), |group| group.check_fetch(member.as_deref(), epoch));
        let offset = committed.get(&partition).copied().unwrap_or(-1);
        return Some(answer.map_or_else(error, |()| json!({ "error": "NONE", "offset": offset })));
    }
    let offset: i64 = step.take("offset");
    let id = member.unwrap_or_default();
    let answer = match group {
        None if epoch >= 0 && committed.is_empty() => return Some(json!({ "error": "GROUP_ID_NOT_FOUND" })),
        // Whoever commits without a group makes one, which has no members.
        None if epoch >= 0 => Err(ConsumerGroupError::UnknownMemberId),
        None => Ok(()),
        Some(group) => group.check_commit(&id, epoch, &partition),
    };
    if answer.is_ok() {
        committed.insert(partition, offset);
    }
    Some(answer.map_or_else(error, |()| json!({ "error": "NONE" })))
}

fn heartbeat(step: &mut Fields, group: &mut Option<ConsumerGroup>, desk: &mut Desk, at: Tick) -> Value {
    let beat = Heartbeat {
        member: step.take("member"),
        client: String::new(),
        classic: None,
        epoch: step.take("epoch"),
        instance: step.take_if_given("instance"),
        rebalance_ms: step.take_if_given("rebalance"),
        assignor: step.take_if_given("assignor"),
        topics: step.take_if_given("topics"),
        expression: step.take_if_given("regex"),
        owned: step.take_if_given::<ByTopic>("owned").map(|owned| flat(&owned)),
    };
    if let Err(wrong) = beat.check(desk.assignors()) {
        return error(wrong);
    }
    if group.is_none() && beat.epoch != 0 {
        return json!({ "error": "GROUP_ID_NOT_FOUND" });
    }
    let group = group.get_or_insert_with(|| ConsumerGroup::new(SETTINGS, at));
    match group.heartbeat(&beat, desk) {
        Err(wrong) => error(wrong),
        Ok(reply) => match reply.assignment {
            None => json!({ "error": "NONE", "epoch": reply.epoch }),
            Some(assignment) => {
                json!({ "error": "NONE", "epoch": reply.epoch, "assignment": by_topic(&assignment) })
            }
        },
    }
}

/// As `ConsumerGroupDescribe` tells it.
fn described(group: Option<&ConsumerGroup>, desk: &Desk) -> Value {
    let Some(group) = group else { return json!({ "error": "GROUP_ID_NOT_FOUND" }) };
    let state = format!("{:?}", group.state());
    let members: Vec<Value> = group
        .members()
        .iter()
        .map(|(id, member)| {
            let mut told = json!({ "member": id });
            if let Some(instance) = &member.instance {
                told["instance"] = json!(instance);
            }
            told["epoch"] = json!(member.epoch);
            told["assigned"] = json!(by_topic(&member.partitions()));
            told["target"] = json!(by_topic(&group.target(id)));
            told
        })
        .collect();
    let ((epoch, target_epoch), assignor) = (group.epochs(), group.assignor(desk.assignors()));
    json!({
        "state": state, "epoch": epoch, "target_epoch": target_epoch, "assignor": assignor, "members": members,
    })
}

fn flat(partitions: &ByTopic) -> BTreeSet<TopicPartition> {
    partitions.iter().flat_map(|(topic, all)| all.iter().map(|index| (topic.clone(), *index))).collect()
}

fn by_topic(partitions: &BTreeSet<TopicPartition>) -> ByTopic {
    let mut by_topic = ByTopic::new();
    for (topic, index) in partitions {
        by_topic.entry(topic.clone()).or_default().insert(*index);
    }
    by_topic
}

fn error(error: ConsumerGroupError) -> Value {
    json!({ "error": error.name() })
}
