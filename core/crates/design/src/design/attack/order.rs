//! Two records that belong together are sent, while replies get lost or a broker is slow.

use super::trial::{Played, READER, Trial, judge, producer, script};
use super::{Failure, Finding};
use crate::design::knob::{Knob, Part};
use crate::design::sizing::Hop;
use crate::goal::Quantity;
use crate::rules::librdkafka_partition::librdkafka_partition;
use crate::rules::partition_for_key::partition_for_key;

/// This many values of a key are tried to find one that changes its partition.
pub(crate) const VALUES_TRIED: u64 = 1_000;

pub(super) fn ordered(sizing: &Hop, by: &str) -> Finding {
    let says = "When replies are lost, the producer sends its records again, so an older one lands after a newer one.";
    let retry = Trial { finding: lost_replies(sizing, Failure::Reordered, says), breaks: is_out_of_order };
    let held = format!("Each {by} has one partition, and the order held when replies were lost.");
    let scattered = scattered(sizing, by).map(|finding| slow_partition(sizing, finding, by));
    judge(scattered.into_iter().chain([retry]).collect(), &held)
}

pub(super) fn stored_once(sizing: &Hop) -> Finding {
    judge(vec![duplicate(sizing)], "When replies were lost, no record was stored twice.")
}

pub(super) fn duplicate(sizing: &Hop) -> Trial {
    let says = "When a reply is lost, the producer sends the record again, and the log stores it twice.";
    Trial {
        finding: lost_replies(sizing, Failure::Duplicated, says),
        breaks: |played| played.number(&Quantity::Duplicates) > 0,
    }
}

/// In these runs p1 sends before p2, so records are sent in the order of their names.
fn is_out_of_order(played: &Played) -> bool {
    !played.read().is_sorted_by_key(|record| (record.producer, record.count))
}

fn lost_replies(sizing: &Hop, failure: Failure, says: &str) -> Finding {
    let producer = producer(&sizing.design, 1);
    let script = script![
        "version 1",
        "cluster brokers=1",
        "{producer}",
        "{READER}",
        "wait 100",
        "mark show",
        "send p1 key=ada value=1st",
        "flush p1",
        "send p1 key=ada value=2nd",
        "flush p1",
        "wait 15",
        "disconnect p1-1",
        "wait 400",
    ];
    let steps = [
        "The producer sends two records.",
        "The connection breaks while it waits for a reply, so it resends.",
        "Without sequence numbers, the broker stores the retries as new records, in whatever order they arrive.",
    ];
    Finding::broken(failure, Part::Producer, Knob::Idempotence, says.to_owned()).shown_by(script, &steps)
}

/// None if records of one `by` can't get into different partitions.
pub(crate) fn scattered(sizing: &Hop, by: &str) -> Option<Finding> {
    let (knob, apart) = goes_apart(sizing, by)?;
    let failure = if knob == Knob::Key { Failure::WrongKey } else { Failure::Scattered };
    let says = format!("{apart}, so a later record can be read first.");
    Some(Finding::broken(failure, Part::Producer, knob, says).hiding([Failure::Scattered]))
}

fn slow_partition(sizing: &Hop, finding: Finding, by: &str) -> Trial {
    let (first, second) = (producer(&sizing.design, 1), producer(&sizing.design, 2));
    let script = script![
        "version 1",
        "cluster brokers=2 partitions=2 replication.factor=1",
        "{first}",
        "{second}",
        "{READER}",
        "wait 100",
        "link 1-c1 latency.ms=200",
        "mark show",
        "send p1 partition=0 value=1st",
        "flush p1",
        "wait 50",
        "send p2 partition=1 value=2nd",
        "flush p2",
        "wait 200",
    ];
    let steps = [
        &format!("Two records for the same {by} are written to different partitions, one after the other."),
        "The first partition's broker is slow to reach the consumer.",
        "The consumer gets the second record first.",
    ];
    Trial { finding: finding.shown_by(script, &steps), breaks: is_out_of_order }
}

/// How two records of one `by` get into different partitions, by the clients' own hashes.
fn goes_apart(sizing: &Hop, by: &str) -> Option<(Knob, String)> {
    let partitions = u32::from(sizing.design.topic.partitions);
    let Some(key) = sizing.key() else {
        return (partitions > 1)
            .then(|| (Knob::Key, format!("Without a key, one {by}'s records go to different partitions")));
    };
    let values = || (0..key.values.unwrap_or(u64::MAX).min(VALUES_TRIED)).map(|number| key.value(number));
    let in_java = |value: &str| partition_for_key(value.as_bytes(), partitions);
    if !key.keeps_together(by) && values().any(|value| in_java(&value) != in_java(&key.value(0))) {
        return Some((Knob::Key, format!("With the {} key, one {by}'s records go to different partitions", key.name)));
    }
    values().filter(|_| sizing.hashes_differ()).find_map(|value| {
        let (java, other) = (in_java(&value)?, librdkafka_partition(value.as_bytes(), partitions)?);
        let apart = format!("Java sends {value} to partition {java} and librdkafka sends it to partition {other}");
        (java != other).then_some((Knob::Partitioner, apart))
    })
}
