//! The steps of `--reset-offsets` that are the same for both kinds of group (Kafka: `OffsetsUtils`).

use crate::client::admin::{Admin, partitions_of};
use crate::datetime;
use crate::failure::{Exception, Outcome, usage};
use crate::process::Process;
use crate::tools::Args;
use crate::tools::text::Width::{AtLeast, Fixed};
use crate::tools::text::{Table, join};
use kafka_lab_sim::client::ErrorCode;
use kafka_lab_sim::client::admin::PartitionName;
use std::collections::BTreeSet;

/// The partitions that the `--topic` flags name.
pub(super) async fn named_partitions(args: &Args, admin: &Admin<'_>) -> Outcome<Vec<PartitionName>> {
    let (topics, mut names) = (admin.topics().await?, BTreeSet::new());
    for arg in args.values("topic") {
        if let Some((topic, indexes)) = arg.split_once(':') {
            if indexes.is_empty() || indexes.contains(':') {
                return usage(format!("Invalid topic arg '{arg}', expected topic name and partitions"));
            }
            for text in indexes.split(',') {
                let Ok(index) = text.parse() else {
                    return usage(format!("Invalid partition '{text}' specified in topic arg '{arg}''"));
                };
                names.insert(PartitionName::new(topic, index));
            }
        } else {
            let topic = topics
                .iter()
                .find(|it| it.name == arg)
                .ok_or_else(|| Exception::of(ErrorCode::UnknownTopicOrPartition))?;
            names.extend(partitions_of(topic).map(|(name, _)| name));
        }
    }
    Ok(Vec::from_iter(names))
}

pub(super) async fn check_online(admin: &Admin<'_>, partitions: &[PartitionName]) -> Outcome {
    let all = admin.partitions().await?;
    if partitions.iter().any(|name| !all.contains_key(&PartitionName::new(&name.topic, 0))) {
        return Err(Exception::of(ErrorCode::UnknownTopicOrPartition).in_future().rethrown().into());
    }
    for (has_leader, error, problem) in [
        (None, ErrorCode::UnknownTopicOrPartition, "do not exist"),
        (Some(false), ErrorCode::LeaderNotAvailable, "have no leader"),
    ] {
        let names = join(partitions.iter().filter(|name| all.get(name).map(|it| it.leader.is_ok()) == has_leader), ",");
        if !names.is_empty() {
            return Err(Exception::with_message(error, format!("The partitions \"{names}\" {problem}")).into());
        }
    }
    Ok(())
}

pub(super) fn check_altered<'a>(failures: impl Iterator<Item = (&'a PartitionName, ErrorCode)>) -> Outcome {
    let (names, errors): (Vec<_>, Vec<_>) = failures.unzip();
    let message = format!("Failed altering group offsets for the following partitions: [{}]", join(names, ", "));
    errors.first().map_or(Ok(()), |error| Err(Exception::with_message(*error, message).into()))
}

pub(super) fn parse_datetime(text: &str) -> Outcome<i64> {
    let problem = match datetime::parse(text) {
        Some(time) => return Ok(time.0),
        None if text.contains('T') => format!("Unparseable date: \"{text}\""),
        None => "Error parsing timestamp. It does not contain a 'T' according to ISO8601 format".into(),
    };
    Err(Exception::new("java.text.ParseException", problem).rethrown().into())
}

pub(super) fn warn_empty(process: &Process, name: &PartitionName) {
    outln!(
        process,
        "\nWarn: Partition {} from topic {} is empty. Falling back to latest known offset.",
        name.partition,
        name.topic
    );
}

pub(super) fn print_new_offsets(process: &Process, rows: &[(&str, PartitionName, i64)]) {
    Table::new(rows)
        .column("GROUP", AtLeast(15), |(group, ..)| group)
        .column("TOPIC", AtLeast(15), |(_, name, _)| &name.topic)
        .column("PARTITION", Fixed(10), |(_, name, _)| name.partition)
        .column("NEW-OFFSET", Fixed(0), |(.., offset)| offset)
        .print(process);
}
