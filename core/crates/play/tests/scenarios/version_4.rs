//! Statements, and script version 4.

use crate::play;
use kafka_lab_analysis::goal::{Quantity, Sight};
use kafka_lab_analysis::words::{story, with_partitions};
use kafka_lab_sim::command::{Line, Script};
use kafka_lab_sim::event::{EventKind, ProducerEvent};
use kafka_lab_sim::sample;
use kafka_lab_sim::timeline::{Run, Timeline};

const SHOP: &str = "version 4
    cluster brokers=3 default.replication.factor=3 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1
    topic orders partitions=3
    wait 200
";

/// A random script's commands, with bare partition numbers in place of `t1`'s.
fn random(seed: u64) -> Script {
    let lines = sample::script(seed, 60).to_string().replace("partition=t1-", "partition=").replace("t1", "payments");
    Script::parse(&format!("{SHOP}{}", lines.lines().skip(3).collect::<Vec<_>>().join("\n"))).script
}

#[test]
fn random_scripts_print_as_they_parse_and_never_mention_t1() {
    for seed in 0..30 {
        let script = random(seed);
        let printed = Script::parse(&script.to_string());
        assert!(printed.problems.is_empty() && printed.script.commands().eq(script.commands()), "{script}");
        for event in Run::play(&script).events() {
            let text = with_partitions(event, story(event)).to_string();
            assert!(!text.contains("t1") && !text.starts_with("Partition "), "{text}\n{event:?}");
        }
    }
}

#[test]
fn every_command_that_needs_a_topic_asks_for_one() {
    let lines = "send p1;send p1 count=2;traffic p1 rate=1;consumer c1;config retention.ms=1d;elect unclean;\
                 reassign 1;crash 1 keep=0;fetch 1;check-isr 1;checkpoint 1;check-retention 1;delete-records";
    for line in lines.split(';') {
        let asks = |option: &str| {
            let run = play(&format!("{SHOP}topic payments\nproducer p1\n{line} {option}"));
            run.events().iter().any(|event| story(event).to_string().contains("done: which "))
        };
        assert_eq!(
            ["", "partition=0", "topic=payments", "partition=orders-1"].map(asks),
            [true, true, false, false],
            "{line}"
        );
    }
}

#[test]
fn a_fork_keeps_commands_before_in_and_after_it() {
    let trunk = play(&format!("{SHOP}producer p1\nsend p1 partition=0\nmark here\nwait 1s\nsend p1 partition=2"));
    let Line { command, .. } =
        trunk.script().parse_insertion(trunk.end().names(), "send p1 partition=1").script.lines.remove(0);
    let inside_the_wait = trunk.moment_of_mark("here").unwrap() + 20;
    let mut timeline = Timeline::of_runs(trunk, None);
    let (fork, _) = timeline.fork(Timeline::TRUNK, inside_the_wait, &[command]);
    let fork = timeline.run(fork);
    let sent = fork
        .events()
        .iter()
        .filter(|event| matches!(event.kind, EventKind::Producer(_, ProducerEvent::RecordAccumulated { .. })));
    assert_eq!(sent.map(|event| event.partition.unwrap().index).collect::<Vec<_>>(), [0, 1, 2]);
    assert!(play(&fork.script().to_string()).events() == fork.events());
}

#[test]
fn syntax_of_another_version_is_an_error() {
    for (text, message) in [
        ("version 3\nelect preferred topic=orders", "partition=orders-0"),
        ("version 3\ndrop fetch.2-1", "`version 4` at the top"),
        ("version 4\ncluster brokers=3 partitions=2", "`num.partitions`"),
        ("version 4\ncluster brokers=3 replication.factor=2", "`default.replication.factor`"),
        ("cluster brokers=3\nversion 4", "at the top"),
        ("version 4\ncluster brokers=3\nversion 3", "at the top"),
    ] {
        let problems = Script::parse(text).problems;
        assert!(problems.len() == 1 && problems[0].to_string().contains(message), "{text}: {problems:?}");
    }
}

#[test]
fn a_quantity_that_could_mean_several_topics_is_undefined() {
    let run = play(&format!("{SHOP}mark one\ntopic payments\nwait 200"));
    for text in ["leader", "isr", "log-end 1", "isr@0", "end 0", "visible 0", "knobs-turned"] {
        let has_value = |moment| Quantity::parse(text).unwrap().read(&Sight::new(&run, moment)).is_some();
        assert_eq!([run.moment_of_mark("one").unwrap(), run.len()].map(has_value), [true, false], "{text}");
    }
}

/// `StripedReplicaPlacer` shuffles after as many partitions as there are brokers.
#[test]
fn nine_brokers_in_three_zones_share_the_leaders_from_version_4() {
    let placed = |version: u32, seed: u64| -> Vec<Vec<u8>> {
        let topics = ["a", "b", "c"].map(|name| format!("topic {name} partitions=48 replication.factor=3\n")).concat();
        let run = super::play(&format!(
            "version {version}\nseed {seed}\ncluster brokers=9 racks=a,b,c,a,b,c,a,b,c\n{topics}"
        ));
        let created = run.end().partition_views().filter(|it| it.id.topic.as_str().len() == 1);
        created
            .map(|it| it.active_controller().unwrap().known.partition.replicas.iter().map(|id| id.0).collect())
            .collect()
    };
    let distinct = |ids: &mut dyn Iterator<Item = u8>| ids.collect::<std::collections::BTreeSet<_>>().len();
    assert_eq!(distinct(&mut placed(3, 0).iter().map(|replicas| replicas[0])), 3);
    for all in (0..3).map(|seed| placed(4, seed)) {
        assert!(all.iter().all(|replicas| distinct(&mut replicas.iter().map(|id| id % 3)) == 3));
        assert_eq!(distinct(&mut all.iter().map(|replicas| replicas[0])), 9);
        assert!(distinct(&mut all.iter().filter(|replicas| replicas[0] == 9).map(|replicas| replicas[1])) > 1);
    }
}

#[test]
fn timestamps_print_as_they_parse_and_need_version_4() {
    let lines =
        "cluster brokers=1\nsend p1 key=a timestamp=5s\nsend p1 count=2 timestamp=-1h\ntraffic p1 rate=1 timestamp=+0";
    let parsed = Script::parse(&format!("version 4\n{lines}"));
    assert_eq!(parsed.problems, []);
    assert!(Script::parse(&parsed.script.to_string()).script.commands().eq(parsed.script.commands()));
    assert_eq!(Script::parse(&format!("version 3\n{lines}")).problems.len(), 3);
}
