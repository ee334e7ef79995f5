//! Compares the lab's joins and retry topics with the programs in `java/src/Join.java` and `java/src/Retry.java`.

use crate::{Outcome, recorded};
use kafka_lab::event::EventKind;
use kafka_lab::rules::librdkafka_partition::librdkafka_partition;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

const RECORDINGS: &str = "interop/recorded/pipelines.jsonl";
const CLUSTER: &str =
    "version 4\ncluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1\n";
const MEMBER: &str = "auto.offset.reset=earliest enable.auto.commit=false";

/// The records that reached each destination, as `key:value`.
type Destinations = BTreeMap<String, Vec<String>>;

#[derive(Deserialize)]
struct Recording {
    input: Case,
    outcome: Destinations,
}

#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum Case {
    Join(Join),
    Retry(Retry),
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Join {
    name: String,
    order_partitions: u32,
    payment_partitions: u32,
    partitioner: String,
    rounds: Vec<Round>,
}

#[derive(Deserialize)]
struct Round {
    orders: Vec<String>,
    payments: Vec<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Retry {
    name: String,
    records: Vec<String>,
    gap_ms: u32,
    fail_ms: u32,
    retries: u32,
    attempts: u32,
    delay_ms: u32,
}

/// Compares the lab with the recordings in a file.
pub(crate) fn check(seen: &Path) -> Outcome<String> {
    let mut lines = Vec::new();
    for Recording { input, outcome } in recorded::read(seen)? {
        let (name, lab) = match &input {
            Case::Join(join) => (&join.name, join.play()?),
            Case::Retry(retry) => (&retry.name, play(&retry.script())?),
        };
        if lab != outcome {
            return Err(
                format!("{name}: a real Kafka and the lab differ\n  Kafka  {outcome:?}\n  lab    {lab:?}").into()
            );
        }
        let counts: Vec<_> = lab.iter().map(|(destination, it)| format!("{} {destination}", it.len())).collect();
        lines.push(format!("{name}: {}", counts.join(", ")));
    }
    Ok(lines.join("\n"))
}

/// Replaces the repository's recordings, and compares the lab with them.
pub(crate) fn write(seen: &Path) -> Outcome<String> {
    fs::copy(seen, recorded::path(RECORDINGS))?;
    check(seen)
}

/// The records of a retry case that the lab's service fails for. Without retries, they are all given up.
pub(crate) fn failing(case: &str) -> Outcome<String> {
    let retry = Retry { retries: 0, attempts: 0, ..serde_json::from_str(case)? };
    Ok(play(&retry.script())?["parked"].join(" "))
}

impl Join {
    fn play(&self) -> Outcome<Destinations> {
        let Join { order_partitions, payment_partitions, .. } = self;
        let mut script = format!(
            "{CLUSTER}topic orders partitions={order_partitions}\ntopic payments partitions={payment_partitions}\n\
             topic joined\nwait 200\nproducer checkout\nproducer billing\nproducer out\n{}\
             consumer match group.id=joins topic=orders {MEMBER} group.instance.id=m1\n\
             process match producer=out output.topic=joined join.topic=payments\nwait 5s\n",
            sink("joined")
        );
        for round in &self.rounds {
            script += "crash match\n";
            script.extend(round.orders.iter().map(|record| send("checkout", "orders", record) + "\n"));
            for record in &round.payments {
                // The lab's producer is Java's, so the canvas too names the partition that librdkafka would choose.
                let key = record.split(':').next().filter(|_| self.partitioner == "consistent_random");
                let partition = key.and_then(|key| librdkafka_partition(key.as_bytes(), *payment_partitions));
                script += &send("billing", "payments", record);
                script += &partition.map_or("\n".to_owned(), |partition| format!(" partition={partition}\n"));
            }
            script += "wait 1s\nstart match\nwait 10s\n";
        }
        let mut destinations = play(&script)?;
        destinations.values_mut().for_each(|records| records.sort());
        Ok(destinations)
    }
}

impl Retry {
    fn script(&self) -> String {
        let Retry { gap_ms, fail_ms, retries, attempts, delay_ms, .. } = self;
        let mut handler = format!(
            "database=sent service=smtp fail.one.in=3 fail.ms={fail_ms} retries={retries} dead.letter.topic=parked"
        );
        if *attempts > 0 {
            handler += &format!(" retry.topic=retry retry.attempts={attempts}");
        }
        let sends: String =
            self.records.iter().map(|it| format!("{}\nwait {gap_ms}\n", send("shop", "mail", it))).collect();
        format!(
            "{CLUSTER}topic mail\ntopic retry\ntopic parked\nwait 200\n\
             producer shop\nproducer out\nproducer again-out\n{}{}\
             consumer mailer group.id=mailers topic=mail {MEMBER}\nprocess mailer producer=out {handler}\n\
             consumer again group.id=retriers topic=retry {MEMBER}\n\
             process again producer=again-out {handler} delay.ms={delay_ms}\nwait 5s\n{sends}wait 60s\n",
            sink("retry"),
            sink("parked")
        )
    }
}

fn send(producer: &str, topic: &str, record: &str) -> String {
    format!("send {producer} topic={topic} key={}", record.replace(':', " value="))
}

/// A consumer that copies a topic to a database with the same name.
fn sink(topic: &str) -> String {
    format!(
        "consumer {topic}-sink group.id={topic}-sinks topic={topic} {MEMBER}\nprocess {topic}-sink database={topic}\n"
    )
}

/// Plays a script in which nothing may be refused.
pub(crate) fn run(script: &str) -> Outcome<Run> {
    let parsed = Script::parse(script);
    if let Some(problem) = parsed.problems.first() {
        return Err(format!("{problem:?} in\n{script}").into());
    }
    let run = Run::play(&parsed.script);
    if let Some(event) = run.events().iter().find(|event| matches!(event.kind, EventKind::Refused(_))) {
        return Err(format!("{:?} in\n{script}", event.kind).into());
    }
    Ok(run)
}

/// Returns each database's rows.
fn play(script: &str) -> Outcome<Destinations> {
    let run = run(script)?;
    let text = |field: &Option<String>| field.clone().unwrap_or_default();
    let databases = run.end().databases().iter().map(|(name, database)| {
        (name.to_string(), database.rows.iter().map(|row| text(&row.key) + ":" + &text(&row.value)).collect())
    });
    Ok(databases.collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;

    #[test]
    fn joins_and_retry_topics_do_what_they_did_on_kafka() {
        let agreed = check(&recorded::path(RECORDINGS)).unwrap_or_else(|error| panic!("{error}"));
        expect![[r#"
            alike: 60 joined
            half-as-many: 31 joined
            one-more: 16 joined
            librdkafka-crc32: 11 joined
            librdkafka-murmur2: 60 joined
            in-place: 0 parked, 0 retry, 10 sent
            retry-topic: 0 parked, 8 retry, 10 sent
            retry-topic-runs-out: 4 parked, 4 retry, 6 sent"#]]
        .assert_eq(&agreed);
    }
}
