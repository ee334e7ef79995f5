//! `assignors.jsonl`: who got which partitions (Kafka: the assignors of the clients and of the group coordinator).

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;

use super::fields::Fields;
use super::row::Compared;
use kafka_lab_model::assignors::{Assignment, Assignor, Group, Member, Partition, Topic, assign};

/// A member as the file has it.
#[derive(Deserialize)]
struct Given {
    id: String,
    topics: Vec<String>,
    instance: Option<String>,
    rack: Option<String>,
    #[serde(default)]
    owned: Vec<String>,
    generation: Option<i32>,
}

/// Partitions of each member, by their names.
type Named = BTreeMap<String, BTreeSet<String>>;

pub(super) fn check(line: &str) -> Compared {
    let mut row = Fields::with_id(line);
    let name: String = row.take("assignor");
    for told in ["seq", "step", "what"] {
        row.take_if_given::<serde_json::Value>(told);
    }
    let group = group(&mut row);
    let order: String = row.take("order");
    let Some(assignor) = named(&name) else {
        row.fail("assignor", "one of Kafka's assignors", name);
        return row.finish();
    };
    match assign(assignor, &group) {
        Err(_) => row.compare("error", "IllegalStateException"),
        Ok(assignment) => {
            let out = of_members(&group, &assignment);
            // Hash codes decide here which of several equal answers it is. What the broker's assignor walks in that
            // order has no bearing while all read the same.
            let is_free = order != "hash" || assignor == Assignor::ServerUniform;
            if is_free {
                row.compare("out", &out);
                row.compare("transferring", moving(&group, &assignment));
            } else {
                let expected: Named = row.take("out");
                row.take_if_given::<serde_json::Value>("transferring");
                compare_worth(&mut row, &group, &expected, &out);
            }
        }
    }
    row.finish()
}

fn named(name: &str) -> Option<Assignor> {
    match name {
        "server-range" => Some(Assignor::ServerRange),
        "server-uniform" => Some(Assignor::ServerUniform),
        _ => Assignor::of_client(name),
    }
}

fn group(row: &mut Fields) -> Group {
    let partitions: BTreeMap<String, usize> = row.take("topics");
    let racks: BTreeMap<String, Vec<BTreeSet<String>>> = row.take_if_given("racks").unwrap_or_default();
    let mut given: Vec<Given> = row.take_if_given("members").unwrap_or_default();
    given.sort_by(|one, other| one.id.cmp(&other.id));
    let is_read = |name: &&String| given.iter().any(|member| member.topics.contains(*name));
    let names: Vec<String> = partitions.keys().filter(is_read).cloned().collect();
    let topic = |name: &String| {
        let known = racks.get(name).cloned().unwrap_or_default();
        let racks = known.into_iter().chain(std::iter::repeat(BTreeSet::new())).take(partitions[name]).collect();
        Topic { name: name.clone(), racks }
    };
    let number = |name: &str| names.iter().position(|other| other == name);
    let partition = |text: &String| {
        let (topic, index) = text.rsplit_once('-')?;
        Some(Partition { topic: number(topic)?, index: index.parse().ok()? })
    };
    let member = |given: &Given| {
        let mut topics: Vec<usize> = given.topics.iter().filter_map(|name| number(name)).collect();
        topics.sort_unstable();
        Member {
            id: given.id.clone(),
            instance: given.instance.clone(),
            rack: given.rack.clone(),
            topics,
            owned: given.owned.iter().filter_map(partition).collect(),
            generation: given.generation.unwrap_or(-1),
        }
    };
    Group { topics: names.iter().map(topic).collect(), members: given.iter().map(member).collect() }
}

fn text(group: &Group, partition: Partition) -> String {
    format!("{}-{}", group.topics[partition.topic].name, partition.index)
}

/// In the order of the partitions, as the file has them.
fn of_members(group: &Group, assignment: &Assignment) -> BTreeMap<String, Vec<String>> {
    let each = group.members.iter().zip(&assignment.of).map(|(member, partitions)| {
        let mut partitions = partitions.clone();
        partitions.sort_unstable();
        (member.id.clone(), partitions.into_iter().map(|partition| text(group, partition)).collect())
    });
    each.collect()
}

fn moving(group: &Group, assignment: &Assignment) -> Option<BTreeMap<String, String>> {
    let moving = assignment.moving.as_ref()?;
    let named = |(partition, to): (&Partition, &usize)| (text(group, *partition), group.members[*to].id.clone());
    Some(moving.iter().map(named).collect())
}

/// Whether as many members have as many partitions, and as many partitions stay where they are.
fn compare_worth(row: &mut Fields, group: &Group, expected: &Named, got: &BTreeMap<String, Vec<String>>) {
    let got: Named = got.iter().map(|(id, partitions)| (id.clone(), partitions.iter().cloned().collect())).collect();
    let sizes = |of: &Named| {
        let mut sizes: Vec<usize> = of.values().map(BTreeSet::len).collect();
        sizes.sort_unstable();
        sizes
    };
    let kept = |of: &Named| {
        let kept_by = |member: &Member| {
            let has = of.get(&member.id);
            member
                .owned
                .iter()
                .filter(|partition| has.is_some_and(|has| has.contains(&text(group, **partition))))
                .count()
        };
        group.members.iter().map(kept_by).sum::<usize>()
    };
    if (sizes(expected), kept(expected)) != (sizes(&got), kept(&got)) {
        let told = |of: &Named| format!("{:?}, {} kept", sizes(of), kept(of));
        row.fail("out", told(expected), told(&got));
    }
}
