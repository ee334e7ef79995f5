use expect_test::expect;

use super::{ConsumerChart, SpanKind, busy_periods, telling_length_ms};
use crate::cluster::Entity;
use crate::command::Script;
use crate::ids::{ConsumerIndex, Tick};
use crate::timeline::Run;
use crate::world::World;

const SHOP: &str = "version 4\ncluster brokers=1 offsets.topic.replication.factor=1 offsets.topic.num.partitions=1\n\
                    topic orders partitions=1\nwait 200\nproducer checkout\n";
const BILLING: &str = "consumer billing group.id=shop topic=orders enable.auto.commit=false max.poll.interval.ms=10000";
const RETRIES: &str = "process billing service=cards retries=100 retry.backoff.ms=1000 retry.backoff.max.ms=8000";
const OUTAGE: &str = "wait 5s\nsend checkout key=ada value=50\nwait 1s\nservice cards down\n\
                      send checkout key=cy value=70\nwait 14s";

fn play(lines: &str) -> World {
    let parsed = Script::parse(&format!("{SHOP}{lines}"));
    assert!(parsed.problems.is_empty(), "{:?}", parsed.problems);
    Run::play(&parsed.script).end().clone()
}

fn billing(world: &World) -> ConsumerIndex {
    world.names().consumer("billing").expect("billing")
}

fn whole(world: &World, subject: Entity) -> ConsumerChart {
    ConsumerChart::read(world, subject, Tick::ZERO..world.tick, world.tick).expect("a chart")
}

fn chart(lines: &str) -> ConsumerChart {
    let world = play(lines);
    whole(&world, Entity::Member(billing(&world)))
}

#[test]
fn a_consumer_that_pauses_keeps_polling() {
    let outage = OUTAGE.replace("wait 14s", "wait 3s");
    let chart = chart(&format!("{BILLING} work.ms=500\n{RETRIES} retry.wait=pause\n{outage}"));
    expect![[r#"
        What billing has been doing, from 0.000 s to 9.200 s:
          work:
              0.200 s  joining its group for 3.0 s
              3.260 s  waiting for records for 1.9 s
              5.225 s  working on orders-0 offset 0 (key ada) for 500 ms
              5.725 s  committing for 20 ms
              5.745 s  waiting for records for 480 ms
              6.225 s  working on orders-0 offset 1 (key cy) for 500 ms, which fails
              6.725 s  committing for 20 ms
              6.745 s  waiting 980 ms to retry orders-0 offset 1 (key cy), and still polling
              7.725 s  waiting for records for 20 ms
              7.745 s  working on orders-0 offset 1 (key cy) for 500 ms, which fails
              8.245 s  committing for 20 ms
              8.265 s  waiting 935 ms to retry orders-0 offset 1 (key cy), and still polling
          owns:
              3.260 s  orders-0 for 3.4 s
              6.725 s  orders-0 paused for 1 s
              7.725 s  orders-0 for 520 ms
              8.245 s  orders-0 paused for 955 ms
          The longest gap between polls is 520 ms. At 10 s (max.poll.interval.ms), billing would leave its group.
    "#]]
    .assert_eq(&chart.describe());
    assert!(chart.members[0].overdue.is_empty());
}

#[test]
fn a_consumer_that_sleeps_is_overdue_and_its_instant_failures_are_shown() {
    let chart = chart(&format!("{BILLING}\n{RETRIES}\n{OUTAGE}"));
    expect![[r#"
        What billing has been doing, from 0.000 s to 20.200 s:
          work:
              0.200 s  joining its group for 3.0 s
              3.260 s  waiting for records for 1.9 s
              5.225 s  committing for 20 ms
              5.245 s  waiting for records for 980 ms
              6.225 s  failing on orders-0 offset 1 (key cy)
              6.225 s  waiting 1 s to retry orders-0 offset 1 (key cy)
              7.225 s  failing on orders-0 offset 1 (key cy)
              7.225 s  waiting 2 s to retry orders-0 offset 1 (key cy)
              9.225 s  failing on orders-0 offset 1 (key cy)
              9.225 s  waiting 4 s to retry orders-0 offset 1 (key cy)
             13.225 s  failing on orders-0 offset 1 (key cy)
             13.225 s  waiting 6.9 s to retry orders-0 offset 1 (key cy)
          owns:
              3.260 s  orders-0 for 16 s
          The longest gap between polls is 13 s. That is past max.poll.interval.ms, which is 10 s.
    "#]]
    .assert_eq(&chart.describe());
    assert_eq!(chart.members[0].overdue.len(), 1);
}

#[test]
fn a_drill_only_learns_that_it_was_busy() {
    let mut chart = chart(&format!("{BILLING} work.ms=500\n{RETRIES}\n{OUTAGE}"));
    chart.conceal();
    expect![[r#"
        What billing has been doing, from 0.000 s to 20.200 s:
          work:
              0.200 s  joining its group for 3.0 s
              3.260 s  waiting for records for 1.9 s
              5.225 s  busy for 500 ms
              5.725 s  committing for 20 ms
              5.745 s  waiting for records for 480 ms
              6.225 s  busy for 13 s
          owns:
              3.260 s  orders-0 for 16 s
          The longest gap between polls is 13 s.
    "#]]
    .assert_eq(&chart.describe());
}

#[test]
fn each_worker_has_a_lane_with_its_own_failures() {
    let chart = chart(&format!(
        "{BILLING} work.ms=500\nprocess billing workers=2 order=none fail.on=bad retries=1 on.error=skip\nwait 5s\n\
         send checkout key=ada value=50\nsend checkout key=bo value=bad\nwait 3s"
    ));
    let lanes = &chart.members[0].lanes;
    let failures = lanes.iter().map(|lane| lane.spans.iter().filter(|span| span.kind == SpanKind::Failed).count());
    assert_eq!(failures.collect::<Vec<_>>(), [0, 0, 2], "{}", chart.describe());
}

#[test]
fn planned_work_ends_at_the_present_and_a_long_record_widens_the_window() {
    let world = play(&format!("{BILLING} work.ms=200000\nwait 5s\nsend checkout key=ada value=50\nwait 30s"));
    let (subject, now) = (Entity::Member(billing(&world)), world.tick);
    assert_eq!(telling_length_ms(&world, subject, &[10_000, 60_000, 600_000], now), Some(60_000));
    let chart = ConsumerChart::latest(&world, subject, 60_000, now).expect("a chart");
    let last = chart.members[0].lanes[0].spans.last().expect("a span");
    assert_eq!((last.kind, last.time.end, chart.window.end), (SpanKind::Working, now, Tick(60_000)));
    let later = ConsumerChart::latest(&world, subject, 10_000, now).expect("a chart");
    assert_eq!(later.members[0].longest_gap, chart.members[0].longest_gap, "a gap counts from before the window");
}

#[test]
fn a_long_run_is_folded_around_what_is_unusual() {
    let chart = chart(&format!(
        "{BILLING} work.ms=20\nwait 5s\ntraffic checkout rate=20 keys=5 topic=orders\nwait 20s\nfreeze billing\n\
         wait 3s\nthaw billing\nwait 20s"
    ));
    assert!(chart.members[0].lanes[0].spans.len() > 1_000);
    expect![[r#"
        What billing has been doing, from 0.000 s to 48.200 s:
          work:
              0.200 s  joining its group for 3.0 s
              3.260 s  waiting for records for 2.0 s
              5.275 s  working on orders-0 offset 0 (key k5) for 20 ms
              5.295 s  for 19 s: working on 398 records (7.9 s), waiting for records (11 s)
             25.200 s  frozen for 3 s
             28.200 s  for 19 s: working on 460 records (9.2 s), waiting for records (10 s)
             48.195 s  waiting for records for 5 ms
          owns:
              3.260 s  orders-0 for 44 s
          The longest gap between polls is 3 s. At 10 s (max.poll.interval.ms), billing would leave its group.
    "#]]
    .assert_eq(&chart.describe());
}

#[test]
fn a_group_has_each_member_even_if_it_shares() {
    for verb in ["consumer", "share-consumer"] {
        let members = ["a", "b"].map(|name| format!("{verb} {name} group=shop topic=orders work.ms=100\n")).concat();
        let world = play(&format!("{members}wait 8s\ntraffic checkout rate=5 keys=5 topic=orders\nwait 3s"));
        let chart = whole(&world, Entity::Group(world.names().group("shop").expect("a group")));
        assert_eq!(chart.members.iter().map(|member| &*member.name).collect::<Vec<_>>(), ["a", "b"]);
        assert!(chart.describe().contains("working on orders-0"), "{}", chart.describe());
        assert_eq!(chart.members[0].holdings.is_some(), verb == "consumer");
    }
}

#[test]
fn a_member_is_busy_while_it_works_or_sleeps_but_not_while_it_is_frozen() {
    let seconds = |lines: &str| {
        let world = play(lines);
        let periods = busy_periods(&world, billing(&world), Tick::ZERO..world.tick);
        periods.iter().map(|period| (period.end.0 - period.start.0 + 500) / 1_000).collect::<Vec<_>>()
    };
    let slow = format!("{BILLING} work.ms=5000\nwait 5s\nsend checkout key=ada value=50\nwait 2s");
    assert_eq!(seconds(&slow), [2]);
    assert_eq!(seconds(&format!("{slow}\nfreeze billing\nwait 1s\nthaw billing\nwait 4s")), [2, 3]);
    assert_eq!(seconds(&format!("{BILLING} work.ms=100\n{RETRIES}\n{OUTAGE}")), [14]);
    assert!(seconds(&format!("{BILLING} work.ms=100\n{RETRIES} retry.wait=pause\n{OUTAGE}")).is_empty());
}
