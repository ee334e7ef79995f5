//! The Kafka command that does the same as a line of a script.

/// Covers the lines that the sandbox's menus write. Faults have no such command.
#[must_use]
pub fn kafka_equivalent(line: &str) -> Option<String> {
    let words: Vec<_> = line.split([' ', '=']).collect();
    let (tool, flags) = match words[..] {
        ["topic", name, "partitions", count, "replication.factor", factor] => {
            ("topics", format!("--create --topic {name} --partitions {count} --replication-factor {factor}"))
        }
        ["topic", name, "partitions", count] => ("topics", format!("--alter --topic {name} --partitions {count}")),
        ["delete-topic", name] => ("topics", format!("--delete --topic {name}")),
        ["config", setting, value, "topic", name] => {
            ("configs", format!("--alter --entity-type topics --entity-name {name} --add-config {setting}={value}"))
        }
        ["elect", kind, "partition", partition] => {
            let (name, index) = partition.rsplit_once('-')?;
            ("leader-election", format!("--election-type {kind} --topic {name} --partition {index}"))
        }
        ["consumer", _, "group.id", group, "topic", name] => {
            ("console-consumer", format!("--topic {name} --group {group}"))
        }
        _ => return None,
    };
    Some(format!("kafka-{tool}.sh --bootstrap-server localhost:9092 {flags}"))
}
