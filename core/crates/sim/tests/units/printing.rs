//! Commands print as they were written.

use crate::command::Script;

#[test]
fn group_options_are_printed_as_they_were_written() {
    for options in [
        "partition.assignment.strategy=roundrobin,sticky session.timeout.ms=6000 heartbeat.interval.ms=1000",
        "group.protocol=consumer group.remote.assignor=range static=true every.topic=true",
        "group.protocol=consumer group.remote.assignor=uniform max.poll.interval.ms=5000",
    ] {
        let parsed = Script::parse(&format!("consumer c1 group=g2 {options}"));
        assert_eq!(parsed.problems, []);
        let printed = parsed.script.commands().next().expect("a command").to_string();
        assert!(printed.ends_with(options), "{printed}");
    }
}

#[test]
fn settings_that_kafka_rejects_are_only_accepted_in_saved_scripts() {
    for (others, rejected, advice) in [
        ("group.protocol=consumer", "session.timeout.ms=45000", "to be removed"),
        ("group.protocol=consumer", "heartbeat.interval.ms=1000", "to be removed"),
        ("group.protocol=consumer", "partition.assignment.strategy=roundrobin", "to be removed"),
        ("", "group.remote.assignor=range", "to be removed"),
        ("session.timeout.ms=6000", "heartbeat.interval.ms=6000", "shorter than session.timeout.ms"),
    ] {
        let line = format!("consumer c1 group=g1 {rejected} {others}");
        let (parsed, saved) = (Script::parse(&line), Script::parse_saved(&line));
        assert_eq!((parsed.script.lines.len(), parsed.problems[0].found.as_str()), (0, rejected));
        assert!(parsed.problems[0].to_string().contains(advice), "{}", parsed.problems[0]);
        assert_eq!((saved.script.lines.len(), saved.problems), (1, vec![]));
    }
}

#[test]
fn a_setting_that_is_not_named_is_not_printed() {
    for line in ["min.insync.replicas=2", "unclean.leader.election.enable=true"] {
        let line = format!("config {line}");
        let read = Script::parse(&line).script;
        assert_eq!(read.commands().map(ToString::to_string).collect::<Vec<_>>(), [line]);
    }
    assert_eq!(Script::parse("config").problems.len(), 1);
}
