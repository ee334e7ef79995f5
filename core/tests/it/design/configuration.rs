//! Settings and advice that a design needs although it has no knob for them.

use kafka_lab::audit::{self, Source};
use kafka_lab::design::configuration;

use super::sized;

fn file(design: &str, name: &str) -> Option<String> {
    let sizing = sized("", design);
    configuration(&sizing.design, &sizing.workload).into_iter().find(|file| file.name == name).map(|file| file.text)
}

#[test]
fn the_transaction_timeout_covers_a_poll_up_to_the_brokers_limit() {
    for (interval_ms, timeout_ms) in [(300_000, 300_000), (1_800_000, 900_000)] {
        let design = format!("[group g];commit=transaction;max.poll.interval.ms={interval_ms}");
        let text = file(&design, "transactional-producer-g.properties").unwrap();
        assert!(text.contains(&format!("\ntransaction.timeout.ms={timeout_ms}\n")), "{text}");
    }
}

#[test]
fn cooperative_consumers_are_told_that_a_commit_can_throw() {
    for commit in ["before", "after"] {
        let warned = ["eager", "cooperative", "consumer"].map(|rebalance| {
            let text = file(&format!("[group g];commit={commit};rebalance={rebalance}"), "consumer-g.properties");
            text.unwrap().contains("RebalanceInProgressException")
        });
        assert_eq!(warned, [false, true, false]);
    }
}

#[test]
fn three_brokers_get_a_default_minimum_of_two_copies() {
    assert_eq!(file("[cluster];brokers=2", "set-min-isr.sh"), None);
    let script = file("[cluster];brokers=3", "set-min-isr.sh").unwrap();
    let inherited = |output: &str| {
        let text = format!("{script}{output}kafka-topics.sh --create --topic t --replication-factor 3\n");
        audit::read(&[Source { name: "paste".into(), text }]).topics[0].design.topic.min_in_sync
    };
    assert_eq!([inherited(""), inherited("Error while executing config command\n")], [2, 1]);
}
