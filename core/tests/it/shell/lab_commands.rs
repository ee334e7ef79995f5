//! What the shell adds to the lab's own commands: values in the help, receipts, and Kafka's commands as advice.

use super::Console;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;

fn shop() -> Console {
    Console::new(
        "default.replication.factor=3\ntopic orders partitions=3 retention.ms=5000000\nwait 200\n\
         producer shop linger.ms=7\nconsumer billing-1 group.id=billing enable.auto.commit=false\nwait 5s",
    )
}

#[test]
fn help_and_completion_have_every_option_with_its_value() {
    let mut console = shop();
    for (line, text) in [
        ("help producer", "retries (default: 2147483647)"),
        ("help producer", "enable.idempotence (default: true)"),
        ("help producer shop", "linger.ms (now: 7)"),
        ("help producer nobody", "no values for `nobody`"),
        ("help consumer", "topic (default: inferred) "),
        ("help consumer", "only work.ms (`work`) and program (`deploy`) can change"),
        ("help consumer billing-1", "group.id (now: billing)"),
        ("help consumer billing-1", "enable.auto.commit (now: false)"),
        ("help config", " retention.ms (now: 5000000)"),
        ("help cluster", "controllers (default: 1)"),
        ("help restart", "Kills a consumer"),
    ] {
        console.expect(line, text);
    }
    let options = console.shell.complete("consumer z topic=orders ");
    assert_eq!(["group.id=", "group.protocol=", "topic="].map(|it| options.contains(&it.into())), [true, true, false]);
    assert_eq!(console.shell.complete("send "), ["shop"]);
    assert_eq!(console.shell.complete("send shop topic="), ["topic=orders"]);
}

#[test]
fn the_kafka_command_that_is_suggested_works() {
    let mut console = shop();
    console.run("topic other; send shop topic=orders partition=1 count=4; commit billing-1; close billing-1; sleep 2");
    for (line, check, text) in [
        ("config log.retention.ms=1000", "help config other", " retention.ms (now: 1000)"),
        ("cluster cleanup.policy=compact,delete", "help config other", "(now: compact,delete)"),
        ("config broker=1 message.max.bytes=9000", "@configs --describe --broker 1", "message.max.bytes=9000"),
        ("seek billing offset=3", "@consumer-groups --describe --group billing | grep -cE ' 3 +4 +1 '", "1\n"),
        ("seek billing offset=latest", "@consumer-groups --describe --group billing | grep -cE ' 4 +4 +0 '", "1\n"),
    ] {
        let advice = console.run(line);
        console.run(advice.lines().last().unwrap().trim_start_matches("! "));
        console.expect(check, text);
    }
    console.expect("config broker=1", "--entity-name 1 --describe --all");
    console.expect("config log.retention.hours=1", "can't change while a broker runs. Use log.retention.ms.");
    assert_eq!(console.run("config topic=orders min.insync.replicas=2 max.message.bytes=500"), "");
}

#[test]
fn send_says_what_became_of_its_records() {
    let mut console = shop();
    for (line, text) in [
        ("send shop partition=2 count=3", "Stored 3 records in orders-2, from offset 0 to 2.\n"),
        ("send shop partition=2 key=order-42", "Stored in orders-2 at offset 3.\n"),
        ("producer p1 acks=0; send p1", "Sent. With acks=0, no offset comes back.\n"),
        (
            "producer p2 max.request.size=100; send p2 bytes=200",
            "! 1 record failed. The producer's last error is RecordTooLarge.\n",
        ),
        ("freeze 2; send shop", "No acknowledgement yet for 1 record.\n"),
    ] {
        assert_eq!(console.run(line), text);
    }
}

#[test]
fn preferred_leaders_are_elected_in_a_topic_or_everywhere() {
    let mut console = shop();
    console.run("topic other partitions=3; sleep 1; stop 1; start 1; sleep 5");
    for (topic, led) in [("orders", 1), ("*", 2), ("*", 2)] {
        let line =
            format!("elect preferred topic={topic}; @topics --describe --exclude-internal | grep -c 'Leader: 1'");
        assert_eq!(console.run(&line), format!("{led}\n"));
    }
}

#[test]
fn every_kind_of_client_creates_a_topic_on_first_use_unless_that_is_off() {
    let clients = "producer p1; send p1 topic=a; consumer c1 topic=b; consumer c2 group.id=g topic=c\n\
        consumer c3 group.id=h group.protocol=consumer topic=d; @console-consumer --topic e --timeout-ms 5000";
    for (is_on, topics) in [(true, "a\nb\nc\nd\ne\n"), (false, "\n")] {
        let mut console = Console::new(&format!("num.partitions=2 auto.create.topics.enable={is_on}"));
        assert_eq!(console.run(clients).contains("Stored in a-"), is_on);
        assert_eq!(console.run("@topics --list --exclude-internal"), topics);
        console.expect("@configs --describe --all --broker 1", &format!(" auto.create.topics.enable={is_on} "));
        console.run("delete-topic a; delete-topic c; sleep 1; send p1 topic=a; sleep 5");
        assert_eq!(console.run("@topics --describe --topic '[ac]'").matches("Leader").count(), 4 * usize::from(is_on));
    }
    let old =
        Script::parse("version 3\ncluster brokers=1 auto.create.topics.enable=true\nconsumer c1 topic=b\nwait 1s");
    assert!(old.problems[0].is_warning());
    assert_eq!(Run::play(&old.script).end().user_topics().len(), 1);
}

#[test]
fn a_partition_in_an_impossible_state_is_refused() {
    let mut console = shop();
    for (line, text) in [
        ("partition a-0 replicas=1,2 isr=3", "some of the replicas"),
        ("partition a-0 replicas=1,2 isr=1 leader=2", "a broker in the ISR"),
        ("partition a-0 replicas=1,2 elr=2", "outside the ISR"),
        ("partition a-0 replicas=4", "broker 4"),
        ("partition a-1 replicas=1", "a-0"),
        ("partition orders-2 replicas=1", "already 3"),
        ("stop 2; partition a-0 replicas=2", "roker 2"),
    ] {
        console.expect(line, text);
    }
}
