//! The Kafka command that does the same as a line of a script.

use kafka_lab_sim::world::{PartitionView, World};

const SERVER: &str = "--bootstrap-server localhost:9092";

/// Covers the lines that the sandbox's menus write. Faults have no such command.
#[must_use]
pub fn kafka_equivalent(world: &World, line: &str) -> Option<String> {
    let words: Vec<_> = line.split([' ', '=']).collect();
    let (tool, flags) = match words[..] {
        ["elect", kind, ..] if line.contains('\n') => {
            ("leader-election", format!("--election-type {kind} --all-topic-partitions"))
        }
        _ if line.contains('\n') => return None,
        ["topic", name, "partitions", count, "replication.factor", factor] => {
            ("topics", format!("--create --topic {name} --partitions {count} --replication-factor {factor}"))
        }
        ["topic", name, "partitions", count] => ("topics", format!("--alter --topic {name} --partitions {count}")),
        ["delete-topic", name] => ("topics", format!("--delete --topic {name}")),
        ["config", ref settings @ .., "topic", name] => {
            let settings = settings.chunks(2).map(|pair| pair.join("=")).collect::<Vec<_>>().join(",");
            ("configs", format!("--alter --entity-type topics --entity-name {name} --add-config {settings}"))
        }
        ["share-group", group, setting, value] => {
            ("configs", format!("--alter --entity-type groups --entity-name {group} --add-config {setting}={value}"))
        }
        ["elect", kind, "partition", partition] => {
            let (name, index) = partition.rsplit_once('-')?;
            ("leader-election", format!("--election-type {kind} --topic {name} --partition {index}"))
        }
        ["consumer", _, "group.id", group, "topic", name] => {
            ("console-consumer", format!("--topic {name} --group {group}"))
        }
        ["spread-replicas"] => {
            let brokers: Vec<_> = world.brokers.keys().map(|id| world.names().resolve(id)).collect();
            return Some(reassignment(world, &brokers.join(",")));
        }
        ["spread-replicas", "brokers", brokers] => return Some(reassignment(world, brokers)),
        _ => return None,
    };
    Some(format!("kafka-{tool}.sh {SERVER} {flags}"))
}

fn reassignment(world: &World, brokers: &str) -> String {
    // The tools only know an internal topic once it has a record.
    let is_used =
        |view: &PartitionView<'_>| view.id.topic.is_internal() && view.brokers().any(|it| it.log.log_end().0 > 0);
    let mut topics = world.user_topics();
    topics.extend(world.partition_views().filter(is_used).map(|view| view.id.topic));
    topics.dedup();
    let topics = topics.iter().map(|name| format!(r#"{{"topic":"{name}"}}"#)).collect::<Vec<_>>().join(",");
    let tool = format!("kafka-reassign-partitions.sh {SERVER}");
    format!(
        "echo '{{\"version\":1,\"topics\":[{topics}]}}' > topics.json\n\
         {tool} --generate --topics-to-move-json-file topics.json --broker-list {brokers} | tail -n 1 > plan.json\n\
         {tool} --execute --reassignment-json-file plan.json"
    )
}
