use std::sync::Arc;

use expect_test::expect;

use crate::close_up::{CloseUp, Content, Focus, Kind};
use crate::command::Script;
use crate::fold::FoldedRun;
use crate::timeline::Run;

const SHOP: &str = "version 4
cluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1
topic payments\ntopic dead-letters\ntopic retries\nwait 200\nproducer checkout\nproducer letters
consumer billing group.id=books topic=payments auto.offset.reset=earliest enable.auto.commit=false \
max.poll.records=1 work.ms=500 max.poll.interval.ms=10s";
const PROCESS: &str = "process billing producer=letters service=card-api fail.on=?!";

/// The picture at the end. `send ada 50` places an order, and a step begins at `mark step`.
fn close_up(options: &str, story: &str) -> CloseUp {
    let line = |line: &str| match line.strip_prefix("send ").and_then(|order| order.split_once(' ')) {
        Some((key, value)) => format!("send checkout topic=payments key={key} value={value}\n"),
        None => format!("{line}\n"),
    };
    let story: String = story.split("; ").map(line).collect();
    let parsed = Script::parse(&format!("{SHOP}\n{PROCESS} {options}\nwait 5s\n{story}"));
    assert!(parsed.problems.is_empty(), "{:?}", parsed.problems);
    let run = Arc::new(Run::play(&parsed.script));
    let step = run.moment_of_mark("step").unwrap_or(0)..run.len();
    FoldedRun::new(run).close_up(Focus { kind: Kind::Work, partition: None, group: None }, step, None)
}

/// Charged, charged twice, never charged, set aside and to do.
fn counts(options: &str, story: &str) -> [usize; 5] {
    let Content::Work(work) = close_up(options, story).content else { panic!("another close-up") };
    work.figures().map(|(orders, ..)| orders)
}

const OUTAGE: &str = "send ada 50; send bo ?!; wait 2s; service card-api down ms=3s; send cy 70; wait 8s";

#[test]
fn an_order_is_never_charged_once_nobody_will_try_it_again() {
    assert_eq!(counts("on.error=skip", OUTAGE), [1, 0, 2, 0, 0]);
    assert_eq!(counts("dead.letter.topic=dead-letters", OUTAGE), [1, 0, 1, 1, 0]);
    assert_eq!(counts("retries=100", OUTAGE), [1, 0, 0, 0, 2]);
    assert_eq!(counts("on.error=crash", OUTAGE), [1, 0, 0, 0, 2]);
    assert_eq!(counts("retry.topic=retries", OUTAGE), [1, 0, 0, 0, 2]);
}

#[test]
fn a_lost_reply_charges_the_card_whatever_the_consumer_makes_of_it() {
    let story = "service card-api no-reply ms=1s; send ada 50; wait 4s";
    assert_eq!(counts("on.error=skip", story), [1, 0, 0, 0, 0]);
    assert_eq!(counts("retries=5", story), [1, 1, 0, 0, 0]);
    assert_eq!(counts("retries=5 idempotency.key=true", story), [1, 0, 0, 0, 0]);
}

#[test]
fn an_order_behind_the_commit_is_only_lost_with_the_process_that_has_it() {
    let working = "send ada 50; wait 300";
    let sending = "cut letters-1 both=true; send bo ?!; wait 2s";
    for story in [working, sending] {
        let options = "commit=before dead.letter.topic=dead-letters";
        assert_eq!(counts(options, story), [0, 0, 0, 0, 1], "{story}");
        assert_eq!(counts(options, &format!("{story}; crash billing; wait 100")), [0, 0, 1, 0, 0], "{story}");
    }
}

#[test]
fn a_step_leaves_out_the_orders_of_earlier_ones() {
    let story = format!("{OUTAGE}; mark step; send dee 40; wait 2s");
    let text = close_up("dead.letter.topic=dead-letters", &story).describe();
    expect![[r#"
        Orders: 1 charged, 0 charged twice, 0 never charged, 0 set aside, 0 to do.
        Topic payments: dee 40. Committed offset: 4.
        Consumer billing: waiting for an order.
        The card API: up. Charged: dee 40.
        Topic dead-letters: empty.
        The longest gap between polls is 520 ms.
        At 10 s (max.poll.interval.ms), billing would leave its group."#]]
    .assert_eq(&text);
}

#[test]
fn a_caption_says_how_the_consumer_waits() {
    let caption = |wait: &str, seconds: u32| {
        let options = format!("retries=100 retry.backoff.max.ms=8s retry.wait={wait}");
        close_up(&options, &format!("service card-api down; send cy 70; wait {seconds}s")).caption
    };
    assert_eq!(caption("sleep", 3), "Cy's order has failed twice. Billing sleeps between tries, and doesn't poll.");
    assert_eq!(caption("sleep", 14), "Billing didn't poll in time, so it is out of its group.");
    assert_eq!(caption("pause", 14), "Cy's order has failed 4 times. Billing keeps polling between tries.");
}

#[test]
fn the_service_lists_its_charges_in_their_own_order() {
    let story = "producer again; consumer retrier group.id=later topic=retries auto.offset.reset=earliest; \
                 process retrier producer=again service=card-api delay.ms=5s; service card-api down ms=1s; \
                 send ada 50; wait 2s; send ada 15; wait 6s";
    let text = close_up("retry.topic=retries", story).describe();
    expect![[r#"
        Orders: 2 charged, 0 charged twice, 0 never charged, 0 set aside, 0 to do.
        Topic payments: ada 50, ada 15. Committed offset: 2.
        Consumer billing: waiting for an order.
        The card API: up. Charged: ada 15, ada 50 (late).
        Topic retries: ada 50. Committed offset: 1.
        Consumer retrier: waiting for an order.
        The longest gap between polls is 540 ms.
        At 10 s (max.poll.interval.ms), billing would leave its group."#]]
    .assert_eq(&text);
}
