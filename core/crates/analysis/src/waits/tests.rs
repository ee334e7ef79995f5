use super::*;
use crate::command::Script;
use crate::narration::waits::{Wording, wait_clause};
use crate::timeline::Run;

const CLUSTER: &str = "version 4; cluster brokers=3 default.replication.factor=3 min.insync.replicas=2";
const SHOP: &str = "partition orders-0 replicas=1,2,3; producer shop; consumer mailer topic=orders; wait 8s";

fn play(parts: &[&str]) -> crate::timeline::Run {
    let parsed = Script::parse(&parts.join("; ").replace("; ", "\n"));
    assert!(parsed.problems.is_empty(), "{:?}", parsed.problems);
    Run::play(&parsed.script)
}

/// The client's worst wait in words, and how many faults are behind it.
fn worst(parts: &[&str], is_producer: bool) -> Option<(String, usize)> {
    let run = play(parts);
    let world = run.end();
    let client: Endpoint = match is_producer {
        true => (*world.producers.keys().next()?).into(),
        false => (*world.consumers.keys().next()?).into(),
    };
    let view = world.partition(world.partitions_of_users()[0]);
    let wait = waiting_for(view, client).into_iter().next()?;
    Some((world.names().resolve(wait_clause(&wait, Wording::Exact)), wait.blockers(view).len()))
}

#[test]
fn a_producers_wait_is_followed_to_its_end() {
    assert_eq!(worst(&[CLUSTER, SHOP, "send shop; wait 1s"], true), None);
    for (trouble, clause, blockers) in [
        ("freeze 3", "the leader waits for broker 3, which is frozen", 1),
        ("cut 3-1", "the leader waits for broker 3, which can't fetch from it", 1),
        ("slow-disk 2 ms=5; slow-disk 3 ms=8000", "the leader waits for broker 3, whose disk takes 8 s for a write", 1),
        ("stop 2; stop 3; wait 5s", "the ISR has 1 broker, and min.insync.replicas=2", 2),
        ("fault stall hold api=Produce", "fault rule stall is holding its request", 1),
        ("fault full fail error=NOT_ENOUGH_REPLICAS api=Produce nth=all", "fault rule full fails its requests", 1),
    ] {
        let found = worst(&[CLUSTER, SHOP, trouble, "send shop; wait 1s"], true);
        assert_eq!(found, Some((clause.to_owned(), blockers)), "{trouble}");
    }
    let (clause, _) = worst(&[CLUSTER, "advertise 1 localhost:9092", SHOP, "send shop; wait 1s"], true).unwrap();
    assert_eq!(clause, "it can't connect to localhost:9092, which broker 1 advertises");
}

#[test]
fn a_follower_is_nothing_to_a_producer_that_does_not_wait_for_copies() {
    let shop = SHOP.replace("producer shop", "producer shop acks=1");
    assert_eq!(worst(&[CLUSTER, &shop, "freeze 3; send shop; wait 1s"], true), None);
}

#[test]
fn a_consumers_wait_is_followed_into_its_handler_and_to_its_coordinator() {
    let flaky = "process mailer service=smtp fail.one.in=1 fail.ms=60s retries=10; send shop; wait 5s";
    let (clause, _) = worst(&[CLUSTER, SHOP, flaky], false).unwrap();
    assert!(clause.starts_with("its handler is retrying offset 0"), "{clause}");

    let cluster = format!("{CLUSTER} offsets.topic.num.partitions=1");
    let member = "partition orders-0 replicas=1; consumer mailer group.id=mail topic=orders; wait 8s";
    let (clause, _) = worst(&[&cluster, member, "stop 2; stop 3; wait 5s"], false).unwrap();
    assert_eq!(clause, "in __consumer_offsets-0, the ISR has 1 broker, and min.insync.replicas=2");
}

#[test]
fn a_risk_is_a_margin_that_has_been_used_up() {
    let after = |trouble| risks(play(&[CLUSTER, SHOP, trouble, "wait 15s"]).end());
    assert_eq!(after("wait 1s"), []);
    assert!(matches!(after("crash 3")[..], [Risk::NoSpareCopy { in_sync: 2, .. }]));
    let isolated =
        risks(play(&[CLUSTER, SHOP, "cut 1-k1 both=true; cut 2-k1 both=true; cut 3-k1 both=true", "wait 15s"]).end());
    assert!(matches!(isolated[..], [Risk::IsolatedLeader(_), ..]), "{isolated:?}");
    // That is an outage.
    assert_eq!(after("crash 2; crash 3"), []);
}
