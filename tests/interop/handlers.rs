//! Compares the lab's handlers that sleep, pause and have workers with the programs of `java/src/Handlers.java`.

use crate::{Outcome, pipelines, recorded};
use kafka_lab::ids::{ConsumerIndex, Offset};
use kafka_lab_sim::application::HandlerEvent;
use kafka_lab_sim::event::{ConsumerEvent, EventKind};
use kafka_lab_sim::world::World;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

const RECORDINGS: &str = "interop/recorded/handlers.jsonl";
const CLUSTER: &str = "version 4\ncluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1 \
    group.initial.rebalance.delay.ms=0 group.consumer.heartbeat.interval.ms=500 \
    group.consumer.min.heartbeat.interval.ms=500";

/// What happened to each member, in order, and the group's committed offsets.
type Observations = BTreeMap<String, Vec<String>>;

#[derive(Deserialize)]
struct Recording {
    input: Case,
    outcome: Observations,
}

#[derive(Deserialize)]
struct Case {
    story: String,
    protocol: String,
}

/// Compares the lab with the recordings in a file.
pub(crate) fn check(seen: &Path) -> Outcome<String> {
    let mut lines = Vec::new();
    for Recording { input, outcome } in recorded::read(seen)? {
        let (name, lab) = (format!("{}, {}", input.story, input.protocol), input.play()?);
        if lab != outcome {
            return Err(
                format!("{name}: a real Kafka and the lab differ\n  Kafka  {outcome:?}\n  lab    {lab:?}").into()
            );
        }
        let writes: Vec<_> = lab["c1"].iter().filter_map(|note| note.strip_prefix("wrote ")).collect();
        lines.push(format!("{name}: c1 wrote {}", writes.join(" ")));
    }
    Ok(lines.join("\n"))
}

/// Replaces the repository's recordings, and compares the lab with them.
pub(crate) fn write(seen: &Path) -> Outcome<String> {
    fs::copy(seen, recorded::path(RECORDINGS))?;
    check(seen)
}

impl Case {
    /// The values that each partition gets.
    fn values(&self) -> &'static [&'static str] {
        match self.story.as_str() {
            "sleep" | "pause" => &["a", "b"],
            "rebalance" => &["a"],
            _ => &["slow", "a", "b"],
        }
    }

    fn script(&self) -> String {
        let protocol = match self.protocol.as_str() {
            "eager" => "partition.assignment.strategy=range heartbeat.interval.ms=500",
            "cooperative" => "partition.assignment.strategy=cooperative-sticky heartbeat.interval.ms=500",
            _ => "group.protocol=consumer",
        };
        let member = format!("group=g1 auto.offset.reset=earliest enable.auto.commit=false {protocol}");
        let sends = |partition| -> String {
            self.values().iter().map(|value| format!("send p1 partition={partition} value={value}\n")).collect()
        };
        let (partitions, lines) = match self.story.as_str() {
            wait @ ("sleep" | "pause") => (
                1,
                format!(
                    "consumer c1 {member} max.poll.interval.ms=4s\n\
                     process c1 service=s retries=99 retry.backoff.ms=3s retry.wait={wait}\nwait 3s\n\
                     service s down ms=7500\n{}",
                    sends(0)
                ),
            ),
            "rebalance" => (
                2,
                format!(
                    "consumer c1 {member}\nprocess c1\nwait 3s\npause c1\n{}{}wait 1s\n\
                     consumer c2 {member}\nprocess c2\nwait 5s\nresume c1\n",
                    sends(0),
                    sends(1)
                ),
            ),
            rule => (
                1,
                format!(
                    "consumer c1 {member} static=true work.ms=100 slow.on=slow slow.ms=8s\n\
                     process c1 workers=2 order=none commit.offset={rule}\nwait 3s\n{}wait 2s\n\
                     mark crash\nrestart c1\n",
                    sends(0)
                ),
            ),
        };
        format!("{CLUSTER}\ntopic t partitions={partitions}\nwait 200\nproducer p1\n{lines}wait 15s\n")
    }

    fn play(&self) -> Outcome<Observations> {
        let run = pipelines::run(&self.script())?;
        let mut observations = Observations::from([("committed".to_owned(), committed(run.end()))]);
        if let Some(moment) = run.moment_of_mark("crash") {
            observations.insert("committed at the crash".to_owned(), committed(&run.world_at(moment)));
        }
        for event in run.events() {
            if let EventKind::Consumer(id, kind) = &event.kind
                && let Some(note) = self.note(kind)
            {
                observations.entry(id.to_string()).or_default().push(note);
            }
        }
        Ok(observations)
    }

    /// What the Java program notes for the same event.
    fn note(&self, event: &ConsumerEvent) -> Option<String> {
        let value = |offset: Offset| self.values()[offset.0 as usize];
        Some(match event {
            ConsumerEvent::PartitionAssigned { .. } => "assigned".to_owned(),
            ConsumerEvent::PartitionRevoked { lost: false } => "revoked".to_owned(),
            ConsumerEvent::PartitionRevoked { lost: true } => "lost".to_owned(),
            ConsumerEvent::CommitRefused { .. } => "commit refused".to_owned(),
            ConsumerEvent::Resumed(_) => "resumed".to_owned(),
            ConsumerEvent::Handler(event) => match **event {
                HandlerEvent::Processed { offset, .. } => format!("wrote {}", value(offset)),
                HandlerEvent::CallFailed { offset, .. } => format!("failed {}", value(offset)),
                _ => return None,
            },
            _ => return None,
        })
    }
}

fn committed(world: &World) -> Vec<String> {
    let offsets = world.partitions_of_users().into_iter().map(|id| world.partition(id).committed(ConsumerIndex(1)));
    offsets.flatten().map(|offset| offset.to_string()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;

    #[test]
    fn handlers_sleep_pause_and_crash_as_they_did_on_kafka() {
        let agreed = check(&recorded::path(RECORDINGS)).unwrap_or_else(|error| panic!("{error}"));
        expect![[r#"
            sleep, eager: c1 wrote a b a b
            sleep, cooperative: c1 wrote a b a b
            sleep, consumer: c1 wrote a b
            pause, eager: c1 wrote a b
            pause, cooperative: c1 wrote a b
            pause, consumer: c1 wrote a b
            rebalance, eager: c1 wrote a
            rebalance, cooperative: c1 wrote a
            rebalance, consumer: c1 wrote a
            lowest-unfinished, eager: c1 wrote a b a b slow
            highest-finished, eager: c1 wrote a b"#]]
        .assert_eq(&agreed);
    }
}
