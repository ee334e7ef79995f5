//! Random pipelines with bad and oversized records. The summary must agree with the final logs and databases.

use std::collections::{BTreeMap, BTreeSet};

use kafka_lab_analysis::summary::{Cause, Culprit, Summary};
use kafka_lab_analysis::words::describe_summary;
use kafka_lab_model::ids::{GroupId, RecordId};
use kafka_lab_sim::world::World;

use super::{choose, play};

const SET_UP: &str = "version 4
cluster brokers=2 default.replication.factor=2 offsets.topic.num.partitions=1 offsets.topic.replication.factor=2 \
  transaction.state.log.num.partitions=1 transaction.state.log.replication.factor=2 transaction.state.log.min.isr=1
topic orders partitions={1|2} {|max.message.bytes=5000}
topic later {|max.message.bytes=1000}
wait 200
producer shop linger.ms=0 batch.size=0
producer courier batch.size=0
{|save shop database=shop mode=outbox; relay courier database=shop interval.ms=2s}
producer parker batch.size=0
share-group first share.auto.offset.reset=earliest
{consumer worker session.timeout.ms=6s enable.auto.commit=false auto.offset.reset=earliest|share-consumer worker} \
  group.id=first topic=orders work.ms={0|200} max.poll.records={1|500}
process worker producer=parker database=books write={insert|upsert} fail.on={bad|#3} dead.letter.topic=later
supervise worker delay.ms=4s
wait 7s
";

const STEP: &str = "{send shop topic=orders count=3 keys=2|send shop topic=orders key=k1 value=bad|\
send shop topic=orders key=k1 bytes=2000|send shop topic=orders key=k2 bytes=6000|\
send shop topic=orders count=2 keys=2};wait {20|300|900};\
{||restart worker|stop 1; wait 3s; start 1; wait 3s|drop-next produce-response 1-parker|\
crash courier; producer courier batch.size=0};";

const END: &str = "wait 15s
{|consumer clerk group.id=second topic=later auto.offset.reset=earliest enable.auto.commit=false; \
process clerk database=books write=upsert}
wait 25s";

/// The records in a topic's logs, by id.
fn stored(world: &World, topic: &str) -> Vec<RecordId> {
    let partitions = world.partition_views().filter(|it| it.id.topic.to_string() == topic);
    let logs = partitions.map(|it| &it.leader().expect("a leader").0.replica.log);
    logs.flat_map(|log| log.batches().flat_map(|batch| batch.names.clone())).collect()
}

/// The rows that follow one that was written to their topic later, with the same key.
fn late_rows(world: &World) -> usize {
    let places: Vec<_> = stored(world, "orders").into_iter().map(|it| world.origin_of(it)).collect();
    let rows = world.databases().iter().filter(|(name, _)| name.to_string() == "books").flat_map(|(_, it)| &it.rows);
    let (mut seen, mut newest) = (BTreeSet::new(), BTreeMap::new());
    let first_rows = rows.filter(|row| seen.insert(row.origin));
    first_rows
        .filter(|row| {
            let place = places.iter().position(|it| *it == row.origin);
            let newest = newest.entry(row.key.clone()).or_insert(place);
            *newest = place.max(*newest);
            place < *newest
        })
        .count()
}

fn check(world: &World, summary: &Summary) -> Result<(), String> {
    let expect = |what: &str, reported: usize, found: usize| {
        if reported == found { Ok(()) } else { Err(format!("{what}: {reported} reported, {found} found")) }
    };
    let (orders, later, account) = (stored(world, "orders"), stored(world, "later"), &summary.account);
    for (id, counts) in &account.producers {
        let own: BTreeSet<_> = orders.iter().chain(&later).filter(|it| it.producer == *id).collect();
        // An attempt that is still under way may or may not have arrived.
        let range = counts.stored..=counts.stored + counts.pending;
        expect("stored", counts.stored, if range.contains(&own.len()) { counts.stored } else { own.len() })?;
    }
    for (id, counts) in &account.groups {
        let is_second =
            *id == GroupId::Named(world.names().group("second").unwrap_or(kafka_lab_model::ids::GroupIndex(99)));
        expect("a group's records", counts.total(), if is_second { later.len() } else { orders.len() })?;
    }
    for (_, it) in &account.shares {
        let total = it.accepted + it.locked + it.waiting + it.rejected + it.at_limit + it.deleted + it.exempt;
        expect("a share group's records", total, orders.len())?;
        expect("records not due", it.exempt, 0)?;
    }
    expect("readers of orders", account.shares.len() + account.groups.len(), world.consumers.len())?;
    let letters: BTreeSet<_> = later.iter().map(|it| world.origin_of(*it)).collect();
    expect("dead letters", account.dead_letters.iter().map(|it| it.1).sum(), letters.len())?;
    let claims_letter = summary.findings.iter().any(|it| matches!(it.cause, Cause::DeadLettered { .. }));
    expect("a dead-letter warning", claims_letter.into(), letters.len().min(1))?;
    for (name, counts) in &account.databases {
        let database = &world.databases()[name];
        let origins: BTreeSet<_> = database.rows.iter().map(|row| row.origin).collect();
        expect("rows", counts.rows - counts.duplicates, origins.len())?;
        expect("the outbox", counts.outbox, database.outbox.size())?;
    }
    for finding in &summary.findings {
        expect("a known cause", (finding.cause == Cause::Unexplained).into(), 0)?;
        if let Some(Culprit::OutboxRow { database, row, .. }) = finding.culprit {
            let origin = world.databases()[&database].outbox[&row].row.origin;
            expect("copies of a blocking row", 0, orders.iter().filter(|it| world.origin_of(**it) == origin).count())?;
        }
    }
    let late = summary.findings.iter().filter(|it| matches!(it.culprit, Some(Culprit::LateRow { .. })));
    expect("late rows", late.map(|it| it.records).sum(), late_rows(world))
}

/// `JOURNEY_SEEDS=2000` searches further.
#[test]
fn the_summary_agrees_with_the_final_logs_and_databases() {
    let (mut failures, mut culprits) = (Vec::new(), BTreeSet::new());
    for seed in 0..std::env::var("JOURNEY_SEEDS").map_or(40, |seeds| seeds.parse().expect("a number")) {
        let script = choose(&format!("{SET_UP}{}{END}", STEP.repeat(5)), seed).replace(';', "\n");
        let run = play(&script);
        let summary = Summary::of(&run, run.len());
        culprits.extend(
            summary.findings.iter().filter_map(|it| Some(format!("{:.4}", format!("{:?}", it.culprit.as_ref()?)))),
        );
        if let Err(problem) = check(run.end(), &summary) {
            failures.push(format!("seed {seed}: {problem}"));
            if failures.len() <= 2 {
                println!("{script}\n{}", describe_summary(&run, &summary));
            }
        }
    }
    assert_eq!(failures, [""; 0]);
    assert_eq!(culprits.len(), 3, "a blocked group, a blocked outbox and a late row: {culprits:?}");
}

#[test]
fn a_run_without_a_cluster_has_no_result() {
    let run = play("version 4");
    assert!(describe_summary(&run, &Summary::of(&run, run.len())).contains("no result"));
}
