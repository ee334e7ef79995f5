//! A script without a `version` line behaves as Kafka does, and the summary says why a partition is offline.

use std::sync::Arc;

use kafka_lab::command::Script;
use kafka_lab::ids::PartitionId;
use kafka_lab::summary::Summary;
use kafka_lab::timeline::Run;
use kafka_lab_analysis::goal::{Goal, Sight};
use kafka_lab_analysis::words::describe_summary;

fn play(script: &str) -> Arc<Run> {
    let parsed = Script::parse(script);
    assert_eq!(parsed.problems, [], "{script}");
    Arc::new(Run::play(&parsed.script))
}

#[track_caller]
fn check_end(script: &str, conditions: &[&str]) {
    let run = play(script);
    let conditions: Vec<String> = conditions.iter().map(ToString::to_string).collect();
    let goal = Goal::parse_with_names(&conditions, run.end().names()).expect("conditions");
    let end = Sight::new(&run, run.len());
    assert!(goal.is_reached(&end, &end), "{conditions:?}: {:?}", goal.outcomes(&end, &end));
}

fn summary(run: &Run) -> String {
    describe_summary(run, &Summary::of(run, run.len()))
}

const CRASH: &str = "producer p1\nsend p1\nwait 1s\ncrash 1\nsend p1\nwait 1m";

#[test]
fn it_fails_over() {
    check_end(&format!("cluster brokers=3 replication.factor=3\n{CRASH}"), &["leader != 1", "acknowledged = 2"]);
}

#[test]
fn its_topic_has_the_cluster_lines_partitions_and_replicas() {
    for (options, partitions, replicas) in [
        ("", 1, 1),
        ("partitions=4 replication.factor=2", 4, 2),
        ("num.partitions=3 default.replication.factor=3", 3, 3),
    ] {
        let script = format!("cluster brokers=3 {options}");
        assert_eq!(play(&script).end().partitions_of_users().len(), partitions, "{options}");
        check_end(&script, &[&format!("isr = {replicas}")]);
    }
}

#[test]
fn its_topic_has_a_leader_before_the_next_line() {
    for controllers in [1, 3, 5] {
        let run = play(&format!("cluster brokers=3 controllers={controllers}"));
        assert!(run.end().partition(PartitionId::FIRST).leader().is_some(), "{controllers} controllers");
    }
}

#[test]
fn a_script_that_declares_a_topic_gets_no_other() {
    let run = play("cluster brokers=3\ntopic orders\nwait 1s");
    let names = run.end().names();
    let topics: Vec<_> = run.end().partitions_of_users().iter().map(|partition| names.resolve(partition)).collect();
    assert_eq!(topics, ["orders-0"]);
}

#[test]
fn it_prints_as_a_script_of_version_4_with_the_same_run() {
    let script = Script::parse(&format!("cluster brokers=3 partitions=2 replication.factor=3\n{CRASH}")).script;
    let printed = script.to_string();
    assert!(printed.starts_with("version 4\n") && printed.contains("\ntopic t1 "), "{printed}");
    assert_eq!(play(&printed).events(), Run::play(&script).events());
}

#[test]
fn a_script_that_the_lab_saved_stays_in_version_1() {
    let text = "cluster brokers=3\nproducer p1";
    let [saved, versioned] = [text, &format!("version 1\n{text}")].map(|text| Script::parse_saved(text).script);
    assert!(saved.commands().eq(versioned.commands()));
}

#[test]
fn a_dead_leaders_partition_is_offline_and_the_summary_says_why() {
    for (cluster, wait, reason) in [
        ("cluster brokers=1", "3s", "offline for 3 s. It has only one replica"),
        ("cluster brokers=1", "1m", "because the only replica is unavailable"),
        ("version 1\ncluster brokers=3", "1m", "offline for 60 s. The cluster has no controller"),
    ] {
        let text = summary(&play(&format!("{cluster}\nwait 1s\ncrash 1\nwait {wait}")));
        assert!(text.contains(reason), "{text}");
        assert!(!text.contains("Offline partitions               none"), "{text}");
    }
}

#[test]
fn a_run_that_was_cut_off_gets_no_all_clear() {
    let script = Script::parse("cluster brokers=3\nproducer p1\ntraffic p1 rate=10\nwait 10s").script;
    assert!(summary(&Run::play(&script)).contains("No record was lost"));
    let text = summary(&Run::play_at_most(&script, 500));
    assert!(text.contains("The run was cut off") && !text.contains("No record was lost"), "{text}");
}
