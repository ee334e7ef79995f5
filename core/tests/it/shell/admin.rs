//! Admin requests change how the cluster behaves, and fail when it does.

use super::Console;

const CREATE: &str = "@topics --create --topic a --replica-assignment 1:2";

#[test]
fn without_a_quorum_a_change_times_out_but_brokers_still_answer() {
    let mut console = Console::new("controllers=3\ntopic old\nwait 1s");
    assert_eq!(console.run("crash k1; crash k2"), "");
    console.expect(CREATE, "TimeoutException");
    assert_eq!(console.run("@topics --list"), "old\n");
    assert_eq!(console.run(&format!("start k2; {CREATE}")), "Created topic a.\n");
    console.expect("@metadata-quorum describe --replication | grep -c Follower", "2\n");
    console.expect("@metadata-quorum describe --status", "MaxFollowerLagTimeMs:   -1\n");
    console.assert_replays();
}

#[test]
fn a_tool_outlasts_a_stale_leader() {
    let mut console = Console::new("");
    console.run(&format!("{CREATE}; seq 3 | @console-producer --topic a; sleep 1; crash 1"));
    console.expect("@get-offsets --topic a", "a:0:3\n! [2026-01-01 00:00:0");
    console.expect("kafka-topics --list --bootstrap-server localhost:9092", "a\n! kafka-lab: Nothing is listening");
    console.expect("crash 2; crash 3; @topics --list", "Timed out waiting for a node assignment");
}

#[test]
fn a_setting_comes_from_the_topic_then_the_broker_then_the_default() {
    let mut console = Console::new("");
    console.run(CREATE);
    for (change, fits) in [
        ("--broker-defaults --add-config message.max.bytes=100", false),
        ("--broker 1 --add-config message.max.bytes=999", true),
        ("--topic a --add-config max.message.bytes=100", false),
        ("--topic a --add-config max.message.bytes=150", false),
        ("--topic a --delete-config max.message.bytes", true),
        ("--broker 1 --delete-config message.max.bytes", false),
        ("--broker-defaults --delete-config message.max.bytes", true),
    ] {
        console.expect(&format!("@configs --alter {change}"), "Completed");
        assert_eq!(console.run("printf %200s | @console-producer --topic a").is_empty(), fits, "{change}");
    }
    console.assert_replays();
}

#[test]
fn a_new_default_reaches_old_and_new_topics_but_not_overrides() {
    let mut console = Console::new("\ntopic old\ntopic kept retention.ms=-1");
    console.run("@configs --alter --broker-defaults --add-config log.retention.ms=1000; topic new");
    for topic in ["old", "kept", "new"] {
        console.run(&format!("echo x | @console-producer --topic {topic}"));
    }
    assert_eq!(console.run("sleep 40; @get-offsets --time earliest"), "kept:0:0\nnew:0:1\nold:0:1\n");
    console.expect("@configs --alter --topic old --add-config flush.ms=1", "the lab doesn't simulate it");
    assert_eq!(
        console.run("delete-topic old; topic old; @configs --describe --topic old"),
        "Dynamic configs for topic old are:\n"
    );
}

#[test]
fn a_throttled_move_takes_its_time_and_can_be_cancelled_or_sped_up() {
    let mut console = Console::new("");
    console.run(&format!("{CREATE}; printf %20000s | @console-producer --topic a"));
    console.run(r#"echo '{"partitions":[{"topic":"a","partition":0,"replicas":[3,2]}]}' > plan"#);
    console.run("MOVE='@reassign-partitions --reassignment-json-file plan'");
    console.expect(
        "$MOVE --execute --throttle 10; sleep 5; @reassign-partitions --list",
        "a-0: replicas: 3,2,1. adding: 3. removing: 1.",
    );
    console.expect("$MOVE --execute", "Cannot execute");
    console.expect("$MOVE --cancel; @topics --describe", "Replicas: 2,1\tIsr: 1,2\tElr");
    console.expect(
        "$MOVE --execute --throttle 10; sleep 5; @topics --describe",
        "Adding Replicas: 3\tRemoving Replicas: 1",
    );
    console.expect("$MOVE --execute --additional --throttle 2000; sleep 7; $MOVE --verify", "still in progress");
    console.expect("sleep 3; $MOVE --verify", "is completed");
    console.assert_replays();
}

#[test]
fn a_generated_plan_runs_with_long_names_and_any_node_ids() {
    let (mut console, name) = (Console::new("\nnode-ids 0,1001,7"), "long".repeat(20));
    console.run(&format!("@topics --create --topic {name} --replica-assignment 0,0"));
    console.run(&format!(r#"echo '{{"topics":[{{"topic":"{name}"}}]}}' > topics"#));
    console.run("@reassign-partitions --generate --topics-to-move-json-file topics --broker-list 1001 | tail -1 >plan");
    console.run("@reassign-partitions --execute --reassignment-json-file plan; sleep 3");
    console.expect("@topics --describe", &format!("{name}\tPartition: 1\tLeader: 1001\tReplicas: 1001\t"));
    console.run(&format!("echo x | @console-producer --topic {name}"));
    console.expect(&format!("@console-consumer --topic {name} --group g --from-beginning"), "x\n");
    console.expect("@consumer-groups --describe --group g", &name);
}

#[test]
fn an_unclean_election_loses_records() {
    let mut console = Console::new("");
    console.run(&format!("{CREATE}; stop 2; seq 3 | @console-producer --topic a; stop 1; start 2"));
    console.expect("@leader-election --election-type unclean --all-topic-partitions", "(UNCLEAN) for partitions a-0\n");
    assert_eq!(console.run("@get-offsets"), "a:0:0\n");
    console.expect("kafka-dump-log --files broker-1/a-0/*.log", "count: 3");
}

#[test]
fn a_deleted_group_stays_deleted_after_a_failover() {
    let mut console = Console::new("\ntopic a replication.factor=3");
    console.run("@consumer-groups --reset-offsets --group gone --group kept --topic a --to-latest --execute");
    console.expect("@consumer-groups --delete --group gone", "successful");
    for broker in 1..=3 {
        assert_eq!(console.run(&format!("stop {broker}; @consumer-groups --list; start {broker}")), "kept\n");
    }
    console.assert_replays();
}

#[test]
fn an_open_transaction_blocks_committed_reads_until_it_is_aborted() {
    let mut console = Console::new(
        "\ntopic a\nproducer p transactional.id=pay\nwait 2s\ntransaction p begin\nsend p value=open\nwait 2s",
    );
    let read = "@console-consumer --topic a --partition 0 --offset 0 --isolation-level read_committed 2>/dev/null";
    assert_eq!(console.run(&format!("echo plain | @console-producer --topic a; {read}")), "");
    console.expect("@transactions describe --transactional-id pay", "Ongoing");
    assert_eq!(console.run("@transactions find-hanging --topic a --max-transaction-timeout 0 | wc -l"), "1\n");
    assert_eq!(
        console.run(&format!("@transactions abort --topic a --partition 0 --start-offset 0; {read}")),
        "plain\n"
    );
    console.expect("kafka-dump-log.sh --deep-iteration --files 00000000000000000000.log", "endTxnMarker: ABORT");
}

#[test]
fn older_scripts_create_no_topics_on_first_use() {
    let mut console = Console::of("version 1\ncluster brokers=3");
    console.expect("@topics --describe", "Topic: t1\tPartition: 0\tLeader: 1");
    console.expect(CREATE, "no controller");
    let mut console = Console::of("version 1\ncluster brokers=3 controllers=1");
    console.expect(
        "echo x | @console-producer --topic a --max-block-ms 900",
        "Topic a not present in metadata after 900 ms.",
    );
    console.expect("@topics --create --topic a --partitions 2000000000", "The lab allows 1000 partitions");
}
