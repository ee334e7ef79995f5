//! Compares the lab's operators with what Kafka Streams made of the same records (`streams/Operators.java`).

use crate::{Outcome, recorded};
use kafka_lab::event::EventKind;
use kafka_lab::world::World;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::Path;

const RECORDINGS: &str = "interop/recorded/operators.jsonl";
const RECORDED_SEEDS: usize = 40;
pub(crate) const CLUSTER: &str = "version 4\ncluster brokers=1 offsets.topic.num.partitions=1 \
    offsets.topic.replication.factor=1 group.initial.rebalance.delay.ms=0\nnetwork latency.ms=1\n";

/// Each handler's output topic and options. `WINDOW` stands for the seed's windows.
const HANDLERS: [(&str, &str); 11] = [
    ("filtered", "filter=red"),
    ("rest", "branch=red:red,blue:blue"),
    ("looked-up", "lookup.topic=table"),
    ("count", "aggregate=count"),
    ("sum", "aggregate=sum"),
    ("count-by-colour", "aggregate=count key.field=2"),
    ("window-count", "aggregate=count WINDOW"),
    ("window-sum", "aggregate=sum WINDOW"),
    ("final-count", "aggregate=count WINDOW emit=final"),
    ("final-sum", "aggregate=sum WINDOW emit=final"),
    ("final-by-colour", "aggregate=count key.field=2 WINDOW emit=final"),
];

/// An input is `topic key value timestamp`, and an output is the same without the topic.
#[derive(Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
struct Recording {
    seed: u32,
    window_ms: u32,
    grace_ms: u32,
    inputs: Vec<String>,
    outputs: BTreeMap<String, Vec<String>>,
}

impl Recording {
    fn script(&self) -> Outcome<String> {
        let mut script = format!("{CLUSTER}topic in\ntopic table\n");
        self.outputs.keys().try_for_each(|topic| writeln!(script, "topic {topic}"))?;
        script += "wait 100\nproducer source\n";
        let windows = format!("window.ms={} grace.ms={}", self.window_ms, self.grace_ms);
        for (topic, options) in HANDLERS {
            writeln!(
                script,
                "producer {topic}-out\nconsumer {topic} group.id={topic} topic=in auto.offset.reset=earliest\n\
                 process {topic} producer={topic}-out output.topic={topic} {}",
                options.replace("WINDOW", &windows)
            )?;
        }
        script += "wait 1s\n";
        // The test driver finishes each record before it takes the next.
        for input in &self.inputs {
            let [topic, key, value, timestamp] = input.split(' ').collect::<Vec<_>>()[..] else {
                return Err(format!("not a record: {input}").into());
            };
            writeln!(script, "send source topic={topic} key={key} value={value} timestamp={timestamp}\nwait 100")?;
        }
        Ok(script + "wait 1s\n")
    }

    /// Returns how many outputs agree.
    fn check(&self) -> Outcome<usize> {
        let script = self.script()?;
        let parsed = Script::parse(&script);
        let run = Run::play(&parsed.script);
        let refusal = run.events().iter().find(|event| matches!(event.kind, EventKind::Refused(_)));
        if !parsed.problems.is_empty() || refusal.is_some() {
            return Err(format!("{:?} {refusal:?} in\n{script}", parsed.problems).into());
        }
        for (topic, kafka) in &self.outputs {
            let lab = records_of(run.end(), topic);
            if lab != *kafka {
                let seed = self.seed;
                return Err(format!("seed {seed}, {topic}:\n  Kafka  {kafka:?}\n  lab    {lab:?}\n{script}").into());
            }
        }
        Ok(self.outputs.values().map(Vec::len).sum())
    }
}

pub(crate) fn records_of(world: &World, topic: &str) -> Vec<String> {
    let text = |bytes: Option<&[u8]>| String::from_utf8_lossy(bytes.unwrap_or(b"null")).into_owned();
    let leaders =
        world.partition_views().filter(|view| view.id.topic.as_str() == topic).filter_map(|view| view.leader());
    let records = leaders.flat_map(|(leader, _)| leader.replica.log.batches().flat_map(|stored| &stored.batch.records));
    records
        .map(|record| {
            format!("{} {} {}", text(record.key.as_deref()), text(record.value.as_deref()), record.timestamp_ms)
        })
        .collect()
}

pub(crate) fn check(seen: &Path) -> Outcome<String> {
    let recordings: Vec<Recording> = recorded::read(seen)?;
    let outputs = recordings.iter().map(Recording::check).sum::<Outcome<usize>>()?;
    Ok(format!("{} seeds, {} operators: all {outputs} outputs agree", recordings.len(), HANDLERS.len()))
}

/// Also keeps the first seeds for the Rust tests.
pub(crate) fn write(seen: &Path) -> Outcome<String> {
    let recordings: Vec<Recording> = recorded::read(seen)?;
    recorded::write(&recorded::path(RECORDINGS), &recordings[..RECORDED_SEEDS.min(recordings.len())])?;
    check(seen)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operators_send_what_they_sent_in_kafka_streams() {
        let agreed = check(&recorded::path(RECORDINGS)).unwrap_or_else(|error| panic!("{error}"));
        assert!(agreed.starts_with(&format!("{RECORDED_SEEDS} seeds")), "{agreed}");
    }
}
