//! Counts under random crashes and rebalances, judged by a separate count of their input.

use std::collections::BTreeMap;

use kafka_lab_analysis::summary::{Cause, FindingKind, Summary};
use kafka_lab_analysis::words::describe_summary;
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::world::World;

use super::{choose, play};

const SET_UP: &str =
    "cluster brokers=2 default.replication.factor=2 offsets.topic.num.partitions=1 offsets.topic.replication.factor=2 \
  transaction.state.log.num.partitions=1 transaction.state.log.replication.factor=2 transaction.state.log.min.isr=1
topic clicks partitions=2
topic totals partitions=2
wait 200
producer site
";

const CLICKS: &str = "send site topic=clicks count={2|5} keys=3 late=40 late.ms=5s";

const FAULTS: [&str; 8] = [
    "wait {40|55|70|85|100|130|200|500}; restart {count-1|count-2}; wait {0|7s}",
    "wait {60|200|500}; crash {count-1|count-2}; wait 9s; start count-1; start count-2",
    "wait {50|200|500}; freeze count-1; wait {1s|9s}; thaw count-1",
    "wait {200|500}; close count-2; wait 4s; start count-2",
    "wait {30|300}; stop 1; wait 3s; start 1; wait 3s",
    "wait {50|90}; restart count-1; wait {3050|6100|6150}; restart count-1",
    "fault lost fail api=TxnOffsetCommit error=ILLEGAL_GENERATION; wait 1s; clear-fault",
    "wait {20|35|50}; disconnect out-1-{1|2}; wait 2s",
];

const WINDOW_MS: i64 = 10_000;
/// A repartition topic mixes partitions that may be a whole outage apart, so its windows need a longer grace period.
const OPERATORS: [&str; 5] = [
    "",
    "window.ms=10s grace.ms=5s",
    "window.ms=10s grace.ms=5s emit=final",
    "keys=1",
    "keys=1 window.ms=10s grace.ms=10m",
];

fn script(seed: u64, operator: &str, is_transactional: bool) -> String {
    let protocol = "{session.timeout.ms=6s|session.timeout.ms=6s partition.assignment.strategy=cooperative-sticky|\
                    group.protocol=consumer}";
    let transaction = if is_transactional { "transactional.id=x# transaction.timeout.ms=10s" } else { "" };
    let member = format!(
        "producer out-# request.timeout.ms=1s {transaction}
         consumer count-# group.id=counters topic=clicks {} auto.offset.reset=earliest enable.auto.commit=false \
           isolation.level=read_committed work.ms={{0|20|150}} max.poll.records={{1|3|500}}
         process count-# producer=out-# output.topic=totals aggregate=count {operator}
         supervise count-# delay.ms=20s;",
        choose(protocol, seed)
    );
    let members = ["1", "2"].map(|number| member.replace('#', number)).concat();
    let faults = (0..5).map(|step| FAULTS[draw(seed, 0, Purpose::Script, step, FAULTS.len() as u64) as usize]);
    let faults: String = faults.map(|fault| format!("{CLICKS}; {fault};")).collect();
    // The last records close every earlier window.
    let last = ["0", "1"].map(|index| format!("send site partition=clicks-{index} key=last-{index} value=1;")).concat();
    let template = format!("{members}wait 7s;{faults}wait 70s;{last}wait 45s");
    let template = choose(&template, seed).replace(';', "\n");
    format!("version 4\nseed {seed}\n{SET_UP}{template}")
}

/// The key, value and timestamp of each record that a `read_committed` consumer would get.
fn records(world: &World, topic: &str) -> Vec<(String, String, i64)> {
    let text = |bytes: Option<&[u8]>| String::from_utf8_lossy(bytes.unwrap_or_default()).into_owned();
    let partitions = world.partition_views().filter(|view| view.id.topic.as_str() == topic);
    let logs = partitions.map(|view| view.leader().expect("a leader").0.replica);
    let records = logs.flat_map(|replica| replica.committed_records().map(|(record, _)| record));
    records.map(|record| (text(record.key.as_deref()), text(record.value.as_deref()), record.timestamp_ms)).collect()
}

/// The true count of each key, and the largest that was sent for it.
fn counts(world: &World, operator: &str) -> BTreeMap<String, (i64, i64)> {
    let mut counts = BTreeMap::<String, (i64, i64)>::new();
    for (key, _, timestamp) in records(world, "clicks") {
        let key = if operator.contains("keys=1") { "k1".to_owned() } else { key };
        let window = format!("@{}", timestamp - timestamp % WINDOW_MS);
        if !(operator.contains("final") && key.starts_with("last")) {
            counts.entry(if operator.contains("window") { key + &window } else { key }).or_default().0 += 1;
        }
    }
    for (key, total, _) in records(world, "totals") {
        let sent = &mut counts.entry(key).or_default().1;
        *sent = total.parse::<i64>().expect("a count").max(*sent);
    }
    counts
}

/// `./lab soak --counts` searches further.
#[test]
fn a_transaction_counts_each_record_once_and_the_summary_reports_other_overcounts() {
    let seeds = std::env::var("COUNT_SEEDS").unwrap_or_else(|_| "0..20".to_owned());
    let (first, end) = seeds.split_once("..").expect("a range");
    let (mut overcounted_runs, mut restored_runs) = (0, 0);
    for seed in first.parse::<u64>().unwrap()..end.parse().unwrap() {
        for is_transactional in [true, false] {
            let operator = OPERATORS[seed as usize % OPERATORS.len()];
            let script = script(seed, operator, is_transactional);
            let run = play(&script);
            let (summary, counts) = (Summary::of(&run, run.len()), counts(run.end(), operator));
            let context = format!("{script}\n{counts:?}\n{}", describe_summary(&run, &summary));
            let excess: i64 = counts.values().map(|(real, sent)| (sent - real).max(0)).sum();
            let [(_, account)] = summary.account.operators[..] else { panic!("{context}") };
            assert_eq!((account.counted, account.late), (records(run.end(), "clicks").len(), 0), "{context}");
            assert!(summary.findings.iter().all(|finding| finding.cause != Cause::Unexplained), "{context}");
            assert_eq!(summary.records(FindingKind::Stuck) + summary.records(FindingKind::Skipped), 0, "{context}");
            if is_transactional {
                assert!(counts.values().all(|(real, sent)| real == sent), "{context}");
                assert_eq!((account.overcounts, summary.records(FindingKind::Reprocessed)), (0, 0), "{context}");
                let results = records(run.end(), "totals").len();
                assert_eq!(
                    results,
                    if operator.contains("final") { counts.len() } else { account.counted },
                    "{context}"
                );
                restored_runs += usize::from(super::story_until(&run, run.len()).contains("into its store"));
            } else {
                assert!(excess <= account.overcounts as i64, "{context}");
                assert!(excess == 0 || summary.records(FindingKind::Reprocessed) > 0, "{context}");
                let fell_back = summary.findings.iter().any(|it| matches!(it.cause, Cause::CountFellBack { .. }));
                assert!(fell_back || counts.values().all(|(real, sent)| real <= sent), "{context}");
                overcounted_runs += usize::from(excess > 0);
            }
        }
    }
    println!(
        "seeds {seeds}: {restored_runs} transactional runs restored a count, and {overcounted_runs} others overcounted"
    );
    assert!(overcounted_runs >= 2 && restored_runs >= 2);
}

/// Kafka Streams: `KStreamMap` keeps a timestamp, and `TimeWindows.ofSizeAndGrace` takes a day's grace.
#[test]
fn a_new_key_keeps_its_window_only_with_its_timestamp() {
    for (option, windows) in [("keep.timestamp=true", 3), ("", 1)] {
        let sends = [10, 70, 130].map(|seconds| format!("send p1 topic=raw value=a timestamp={seconds}s\n")).concat();
        let run = play(&format!(
            "version 4\ncluster brokers=3\ntopic raw\ntopic keyed\ntopic totals\nwait 1s
             producer p1\nproducer p2\nproducer p3\n{sends}
             consumer c1 group.id=one topic=raw auto.offset.reset=earliest
             process c1 producer=p2 output.topic=keyed key.field=1 {option}
             consumer c2 group.id=two topic=keyed auto.offset.reset=earliest
             process c2 producer=p3 output.topic=totals aggregate=count window.ms=1m grace.ms=24h\nwait 8s"
        ));
        let stores = run.end().consumers.values().filter_map(|it| it.handler()).flat_map(|it| it.stores.values());
        assert_eq!(stores.map(|store| store.entries.size()).sum::<usize>(), windows, "{option}");
    }
}

#[test]
fn operators_print_as_they_parse() {
    let others = [
        "filter=30%",
        "filter=\"a b\"",
        "branch=a:one,10%:two",
        "lookup.topic=users",
        "aggregate=sum sum.field=2",
        "key.window=drop keep.timestamp=true",
    ];
    let counts = OPERATORS.map(|options| format!("aggregate=count {options}"));
    for options in others.into_iter().chain(counts.iter().map(String::as_str)) {
        let parsed = Script::parse(&format!(
            "version 4\ncluster brokers=1\nprocess c1 producer=p1 output.topic=out {options}\nsend p1 late=5"
        ));
        let printed = Script::parse(&parsed.script.to_string());
        assert_eq!((&parsed.problems, &printed.problems), (&vec![], &vec![]), "{options}");
        assert!(printed.script.commands().eq(parsed.script.commands()), "{}", parsed.script);
    }
}

#[test]
fn operators_refuse_options_that_contradict_them() {
    for (options, expected) in [
        ("filter=a aggregate=count", "only one of"),
        ("filter=0%", "1% to 100%"),
        ("branch=60%:a,50%:b", "within 100%"),
        ("aggregate=count database=books", "no `database`"),
        ("lookup.topic=users other.topics=more", "no `other.topics`"),
        ("aggregate=count commit=before", "commit=after"),
        ("aggregate=count sum.field=2", "aggregate=sum"),
        ("aggregate=count repartition.topic=again", "key.field"),
        ("aggregate=count changelog.topic=out", "different"),
        ("aggregate=count grace.ms=1s", "window.ms"),
        ("keys=2 key.window=drop", "only one of"),
    ] {
        let parsed = Script::parse(&format!("version 4\nprocess c1 producer=p1 output.topic=out {options}"));
        assert!(format!("{:?}", parsed.problems).contains(expected), "{options}: {:?}", parsed.problems);
    }
}
