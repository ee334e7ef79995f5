//! The summary's account against a second count, on every run that the generators make.

use std::collections::BTreeMap;
use std::fmt::Write;

use kafka_lab_analysis::summary::{FindingKind, Summarizer, Summary};
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::soak::soak;
use kafka_lab_sim::world::{Recording, World};

use super::second_count::SecondCount;
use super::{choose, play};

const SET_UP: &str = "version 2
cluster brokers=2 controllers=1 partitions={1|2} offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1 \
  transaction.state.log.min.isr=1 replica.lag.time.max.ms=2000 segment.ms=500 {|unclean.leader.election.enable=true} \
  {retention.ms=2000|cleanup.policy=compact|cleanup.policy=compact,delete retention.ms=20000} \
  delete.retention.ms=1 min.cleanable.dirty.ratio=0
producer p1 {|acks=0|acks=1|enable.idempotence=false} request.timeout.ms=400 delivery.timeout.ms=3000
producer p2 transactional.id=x1 transaction.timeout.ms=4000
consumer c1 {|poll=hand|poll=hand max.poll.records=1|work.ms=900} {|auto.offset.reset=earliest} program=latest
consumer c2 group=g1 session.timeout.ms=6000 {|work.ms=700} {|isolation.level=read_committed} \
  {|auto.offset.reset=earliest} {|enable.auto.commit=true auto.commit.interval.ms=3000}
send p1 key=k1 value=1
wait 3300
poll c1
";

const STEPS: [&str; 16] = [
    "send p1 count={1|3} keys=3; wait {0|20|600}",
    "send p1 key=k{1|2}; wait 600; send p1 key=k3 value=1; send p1 key=k4 value=1; wait {600|600|16s}",
    "transaction p2 begin; send p2 count=2 keys=3; wait {0|200}; transaction p2 {commit|abort}; wait {30|300}",
    "transaction p2 begin; send p2 keys=3; wait 200; {|crash p2; producer p2 transactional.id=x1}",
    "send p1 keys=3; wait {0|6}; crash p1",
    "drop-next {produce p1-1|produce-response 1-p1}; send p1 count=2 keys=3; wait 700",
    "send p1 count=3 keys=3; wait 1s; freeze {c1|c2}; wait {1s|7s}",
    "thaw c1; thaw c2; start c1; start c2; wait 500",
    "{commit|poll} {c1|c2}; wait 100",
    "{commit c1; commit c2|}; wait 100; {crash|close|restart} {c1|c2}",
    "seek {c1|c2} offset={0|2|4|99}; wait 600",
    "consumer c3 {|group=g1|group=g2 group.protocol=consumer} {|auto.offset.reset=earliest}; wait {100|3s}",
    "{check-retention 1; check-retention 2|check-retention 1|check-retention 2|delete-records}; wait {0|600}",
    "hold 1-2; send p1 count=2 keys=3; wait {50|3500}; fence 1; wait 100; release 1-2; wait 600",
    "{crash 1|crash 2|crash 1 keep=0|stop 1|crash 2; wipe 2}; wait {100|1s}",
    "start 1; start 2; wait {1s|3s|16s}",
];

/// The engine's soak runs are short and have no transactions, so each seed also gets one with busier clients.
fn client_soak(seed: u64) -> Script {
    let steps = (0..14).map(|step| STEPS[draw(seed, 0, Purpose::Script, step, STEPS.len() as u64) as usize]);
    let template = SET_UP.to_owned() + &steps.collect::<Vec<_>>().join(";").replace(';', "\n");
    let parsed = Script::parse(&choose(&template, seed));
    assert_eq!(parsed.problems, []);
    parsed.script
}

/// Compares the two a few times along the run, and returns the last summary.
fn compare(script: &Script, seed: u64) -> Summary {
    let (mut world, mut recording) = (World::without_causes(script.seed), Recording::at_most(usize::MAX));
    let (mut summarizer, mut second, mut summary) =
        (Summarizer::default(), SecondCount::new(script.seed), Summary::default());
    for (index, command) in script.commands().enumerate() {
        recording.forget();
        world.execute(command, &mut recording);
        for event in &recording.events {
            summarizer.push(event);
            second.push(event);
        }
        if (script.lines.len() - 1 - index).is_multiple_of(script.lines.len().div_ceil(5)) {
            summary = summarizer.summary(&world);
            let Summary { account, counts, .. } = &summary;
            let found = (account.producers.clone(), account.groups.clone(), counts.duplicated);
            assert_eq!(
                found,
                (second.producers(), second.groups(), second.duplicated()),
                "seed {seed}, command {index}\n{script}"
            );
            assert_reported(&summary);
        }
    }
    summary
}

/// Every harmed record is in a finding.
fn assert_reported(summary: &Summary) {
    use FindingKind::{Duplicated, Failed, FailedButStored, Lost, LostSilently, Reprocessed, Skipped};
    let kinds = [[Lost, LostSilently], [Failed, FailedButStored], [Duplicated, Reprocessed]];
    let reported = kinds.map(|[one, other]| summary.records(one) + summary.records(other));
    assert_eq!(reported, [summary.counts.lost, summary.counts.failed, summary.counts.duplicated]);
    assert_eq!(summary.records(Skipped), summary.account.groups.iter().map(|(_, it)| it.skipped).sum::<usize>());
}

/// `./lab soak --summary --seeds A..B` runs this with other seeds. A single seed prints its scripts.
#[test]
fn the_account_agrees_with_a_second_count() {
    let (seeds, mut findings) = (super::seeds("ACCOUNT_SEEDS", 0..150), BTreeMap::new());
    for seed in seeds.clone() {
        let scripts = [soak(seed, 200).script, client_soak(seed)];
        if seeds == (seed..seed + 1) {
            scripts.iter().for_each(|script| println!("{script}"));
        }
        for finding in scripts.iter().flat_map(|it| compare(it, seed).findings) {
            let cause: String = format!("{:?}", finding.cause).chars().take_while(char::is_ascii_alphabetic).collect();
            findings.entry((finding.kind, cause)).or_insert((0, seed)).0 += 1;
        }
        if (seed + 1) % 500 == 0 {
            println!("seeds {}..{} agree", seeds.start, seed + 1);
        }
    }
    findings
        .iter()
        .for_each(|((kind, cause), (count, seed))| println!("{kind:?}, {cause}: {count}, first at seed {seed}"));
    for kind in [FindingKind::Lost, FindingKind::Skipped, FindingKind::Duplicated, FindingKind::Reprocessed] {
        assert!(
            seeds.end - seeds.start < 150 || findings.keys().any(|(found, _)| *found == kind),
            "no run had {kind:?}"
        );
    }
}

/// Each output has its input's value, so the output topic shows which inputs were dropped.
#[test]
fn an_input_is_skipped_exactly_if_it_has_no_committed_output() {
    let mut dropped = 0;
    for seed in 0..24 {
        let mut script = String::from(
            "version 2\ncluster brokers=1 controllers=1 offsets.topic.num.partitions=1 \
            transaction.state.log.num.partitions=1\ntopic out partitions=1\nproducer p1\n\
            producer p2 transactional.id=x1\nconsumer c1 group=g1\nwait 4s\n",
        );
        for input in 0..5 {
            let (write, offsets) =
                (format!("transaction p2 begin; send p2 topic=out value={input}"), "add-offsets p2 consumer=c1");
            let commit = format!("{write}; {offsets}; transaction p2 commit; wait 500");
            let end = "{transaction p2 abort|crash p2; producer p2 transactional.id=x1}";
            let abort = format!("{write}; {{|wait 300|{offsets}; wait 300}}; {end}; wait 1s");
            let recovery = format!("{{|{commit}|seek c1 offset={input}; wait 600; {commit}}}");
            let attempts = if input == 4 || draw(seed, 0, Purpose::Script, input, 3) == 0 {
                commit
            } else {
                abort + ";" + &recovery
            };
            writeln!(script, "send p1 value={input}; wait 600; {attempts}").unwrap();
        }
        let script = choose(&script, seed).replace(';', "\n");
        let run = play(&script);
        let out = run.end().partition_views().find(|it| it.id.topic.as_str() == "out").unwrap();
        let missing = 5 - out.leader().unwrap().0.committed_records().count();
        let summary = Summary::of(&run, run.len());
        assert_eq!((summary.records(FindingKind::Skipped), summary.counts.duplicated), (missing, 0), "{script}");
        dropped += missing;
    }
    assert!(dropped > 10);
}

#[test]
fn records_that_retention_has_deleted_take_no_room() {
    let size = |rounds: usize| {
        let round = "send p1 count=50 keys=3\nwait 1s\ncheck-retention 1\ncheck-retention 2\n".repeat(rounds);
        let run = play(&format!(
            "version 1\ncluster brokers=2 retention.ms=1\nproducer p1\nconsumer c1\nconsumer c2\nclose c2\n{round}"
        ));
        let mut summarizer = Summarizer::default();
        let groups = summarizer.seek(&run, run.len()).account.groups;
        assert_eq!([groups[0].1.processed, groups[1].1.skipped], [50 * rounds; 2]);
        // Removals take room for each deletion, up to a limit, and not for each record.
        format!("{summarizer:?}").len() - format!("{:?}", summarizer.removals()).len()
    };
    assert!(size(20) < size(2) + 100);
}
