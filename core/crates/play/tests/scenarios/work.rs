//! Random runs in which work fails or stalls. Every record has one end, and what a wait is blamed on does prolong it.
//!
//! `./lab soak --work --seeds A..B` plays more runs.

use std::collections::BTreeSet;

use kafka_lab_analysis::summary::{Cause, Client, Fault, Finding, FindingKind, Summary, WorkCause};
use kafka_lab_analysis::words::describe_summary;
use kafka_lab_model::ids::{GroupId, RecordId};
use kafka_lab_sim::application::Failure;
use kafka_lab_sim::world::World;

use super::{choose, play, seeds};

const SET_UP: &str = "version 4
cluster brokers=3 default.replication.factor=3 offsets.topic.num.partitions=1
topic orders partitions={1|2|3}; topic later; topic dead; producer shop; producer a-out; producer b-out; producer r-out
";

const CONSUMER: &str = "group.id=bills topic=orders auto.offset.reset=earliest enable.auto.commit=false \
    {|group.protocol=consumer|partition.assignment.strategy=cooperative-sticky|session.timeout.ms=20s} \
    work.ms={0|20|100} max.poll.records={5|500} max.poll.interval.ms={30s|5m} slow.on=huge slow.ms={25s|50s}";

const HANDLER: &str = "database=books write=upsert service=cards {|idempotency.key=true} fail.on=bad \
    retries={0|3|25} {|retry.backoff.max.ms=2s} {|retry.wait=pause|workers=3|workers=2 order=none} \
    {on.error=skip|dead.letter.topic=dead|dead.letter.topic=dead retry.topic=later}";

const RETRIER: &str = "{|consumer r group.id=retries topic=later auto.offset.reset=earliest enable.auto.commit=false; \
    process r producer=r-out database=books write=upsert service=cards fail.on=bad delay.ms=5s dead.letter.topic=dead}";

const TROUBLE: &str = "{send shop topic=orders partition=0 value=huge|send shop topic=orders partition=0 value=bad|\
    service cards down ms=22s|service cards down ms=40s|service cards no-reply ms=3s|crash b|\
    freeze b; wait 25s; thaw b|pause a; wait 20s; resume a|restart a|close b; wait 3s; start b|\
    cut a-1; cut a-2; cut a-3; wait 20s; heal a-1; heal a-2; heal a-3}";

fn script(seed: u64) -> String {
    let (consumer, handler) = (choose(CONSUMER, 10 * seed), choose(HANDLER, 10 * seed + 1));
    let members = ["a", "b"].map(|id| format!("consumer {id} {consumer}; process {id} producer={id}-out {handler}\n"));
    let [first, second] = [2, 3].map(|salt| choose(TROUBLE, 10 * seed + salt));
    format!(
        "{}{}{}\nwait 12s; traffic shop topic=orders rate=1 keys=8; wait 2s\n{first}\nwait {}\n{second}\n\
         wait 30s; traffic shop rate=0 topic=orders; wait {}",
        choose(SET_UP, seed),
        members.concat(),
        choose(RETRIER, 10 * seed + 6),
        choose("{2s|60s}", 10 * seed + 7),
        choose("{1s|150s}", 10 * seed + 8),
    )
}

/// The origins of the records in a topic's logs.
fn origins(world: &World, topic: &str) -> BTreeSet<RecordId> {
    let partitions = world.partition_views().filter(|view| view.id.topic.to_string() == topic);
    let logs = partitions.map(|view| &view.leader().expect("a leader").0.replica.log);
    let records = logs.flat_map(|log| log.batches().flat_map(|batch| batch.names.clone()));
    records.map(|record| world.origin_of(record)).collect()
}

/// Compares the account with a second reading of the database, the service and the logs.
fn check_ends(world: &World, summary: &Summary) -> Result<(), String> {
    let expect = |what: &str, reported: usize, found: usize| {
        if reported == found { Ok(()) } else { Err(format!("{what}: {reported} reported, {found} found")) }
    };
    let bills = GroupId::Named(world.names().group("bills").expect("a group"));
    let (_, reads) = summary.account.groups.iter().find(|(id, _)| *id == bills).expect("its account");
    let set_aside =
        summary.account.set_aside.iter().find(|(id, _)| *id == bills).map(|(_, it)| *it).unwrap_or_default();
    let rows: BTreeSet<_> = world.databases().values().flat_map(|it| &it.rows).map(|row| row.origin).collect();
    let dead: BTreeSet<_> = origins(world, "dead").difference(&rows).copied().collect();
    expect("ends", reads.total(), origins(world, "orders").len())?;
    expect("processed", reads.processed - set_aside.total() + set_aside.processed, rows.len())?;
    expect("dead letters", set_aside.dead_lettered, dead.len())?;
    if world.names().group("retries").is_none() {
        let unread = origins(world, "later").into_iter().filter(|id| !rows.contains(id) && !dead.contains(id));
        expect("unread retries", set_aside.unread, unread.count())?;
    }
    let is_repeat = |finding: &&Finding| matches!(finding.cause, Cause::Work(WorkCause::CalledAgain { .. }));
    let repeats = world.services().values().map(|service| service.duplicates).sum::<usize>();
    let reprocessed = summary.records(FindingKind::Reprocessed);
    expect("a finding for repeated calls", (reprocessed > 0 || repeats == 0).into(), 1)?;
    expect(
        "repeated calls behind a finding",
        (summary.findings.iter().find(is_repeat).is_none() || repeats > 0).into(),
        1,
    )?;
    expect("unknown causes", summary.findings.iter().filter(|it| it.cause == Cause::Unexplained).count(), 0)
}

/// A word in the lines that bring a cause about.
fn trouble_of(cause: Cause) -> Option<&'static str> {
    match cause {
        Cause::Work(WorkCause::SlowRecord { .. }) => Some("value=huge"),
        Cause::AwaitedRetries { failure: Failure::BadRecord, .. } => Some("value=bad"),
        Cause::AwaitedRetries { .. } => Some("service cards"),
        Cause::Work(WorkCause::Paused { .. }) => Some("pause a"),
        Cause::Fault(Fault::LinkCut(_)) => Some("cut a-"),
        Cause::Fault(Fault::Froze(_)) => Some("freeze b"),
        _ => None,
    }
}

/// The script without those commands. Its waits stay.
fn without(script: &str, is_removed: impl Fn(&str) -> bool) -> String {
    script.lines().filter(|line| !is_removed(line)).map(|line| format!("{line}\n")).collect()
}

/// Returns how many waits it has checked.
fn check_waits(script: &str, summary: &Summary) -> Result<usize, String> {
    let mut checked = 0;
    for finding in summary.findings.iter().filter(|it| matches!(it.client, Some(Client::Group(_)))) {
        let (Cause::ReadsPaused { partition, ms }, Some(root)) = (finding.cause, finding.origins.last()) else {
            continue;
        };
        let changed = match (trouble_of(root.cause), root.cause) {
            (Some(word), _) => without(script, |line| line.contains(word) && !line.starts_with("process")),
            (_, Cause::AwaitedSession { .. }) => {
                without(script, |line| ["crash", "freeze", "restart"].iter().any(|word| line.trim().starts_with(word)))
            }
            _ => continue,
        };
        if changed.lines().count() == script.lines().count() {
            return Err(format!("nothing in the script brought about {:?}", root.cause));
        }
        let run = play(&changed);
        for other in Summary::of(&run, run.len()).findings {
            let Cause::ReadsPaused { partition: same, ms: after } = other.cause else { continue };
            let is_as_long = same == partition && after >= ms;
            // Another cause may be enough by itself.
            if is_as_long && other.origins.last().is_some_and(|it| it.cause == root.cause) {
                return Err(format!("{:?} doesn't prolong the wait of {ms} ms", root.cause));
            }
        }
        checked += 1;
    }
    Ok(checked)
}

#[test]
fn every_record_has_one_end_and_each_wait_its_cause() {
    let (mut failures, mut waits) = (Vec::new(), 0);
    for seed in seeds("WORK_SEEDS", 0..12) {
        let script = script(seed).replace("; ", "\n");
        let run = play(&script);
        let summary = Summary::of(&run, run.len());
        if std::env::var_os("SCENARIO").is_some() {
            println!("seed {seed}\n{script}\n{}", describe_summary(&run, &summary));
        }
        match check_ends(run.end(), &summary).and_then(|()| check_waits(&script, &summary)) {
            Ok(checked) => waits += checked,
            Err(problem) => failures.push(format!("seed {seed}: {problem}")),
        }
    }
    println!("{waits} waits were shorter without their cause, or had a second.");
    assert_eq!(failures, [""; 0]);
    assert!(waits > 0);
}
