//! In one's own design, a promise means its sentence, and the numbers hold at any scale.

use kafka_lab_design::topology::{Edit, NodeId, NodeKind, System, Topology};

use super::{busiest, own_brief, own_system, own_verdicts};

const SAFE: &str = "replication.factor=3;min.insync.replicas=2";

/// The settings of a source, a topic and a group, and whatever follows the destination's heading.
fn chain(source: &str, topic: &str, group: &str, rest: &str) -> System {
    own_system(&format!(
        "version 4;[source s];{source};[topic t];from=source s;{topic};[group g];from=topic t;{group};\
         [destination d];from=group g;{rest}"
    ))
}

#[track_caller]
fn assert_verdict(system: &System, id: &str, is_kept: bool, reason: &str) {
    let (_, verdict) = own_verdicts(system).into_iter().find(|(it, _)| it.id.starts_with(id)).expect("a promise");
    assert!(verdict.is_kept() == is_kept && verdict.says.contains(reason), "{:?}: {}", verdict.outcome, verdict.says);
}

#[test]
fn two_zones_need_a_third_site_and_four_copies_of_the_offsets() {
    let in_two_zones = |controllers| {
        let rest = format!("[cluster];brokers=4;zones=2;rack-aware=true;{controllers};[promises];available=zone");
        chain("", "partitions=6;replication.factor=4;min.insync.replicas=2", "consumers=3", &rest)
    };
    assert_verdict(&in_two_zones(""), "available", false, "majority of the controllers");
    let system = in_two_zones("controllers=third-site");
    assert_verdict(&system, "available", true, "__consumer_offsets");
    assert!(system.configuration().iter().any(|it| it.text.contains("offsets.topic.replication.factor=4")));
}

#[test]
fn the_promise_of_order_follows_the_sources_key() {
    let brief = own_brief();
    let mut canvas = super::own::Canvas::of(System::new(brief.start_topology(), brief.context(false)));
    canvas.set(NodeId::SOURCE, "key=customer;key-values=100k");
    assert_verdict(&canvas.system, "ordered", true, "customer");
}

fn job_queue(rate: &str, work: &str) -> System {
    let group = format!("consumers=12;work.ms={work};max.poll.records=1;max.poll.interval.ms=7200000");
    chain(&format!("peak={rate};rate={rate}"), "partitions=12", &group, "[promises];stored-once=true")
}

#[test]
fn slow_consumers_keep_their_fractions() {
    for (rate, work, percent) in [("17", "1000", 141), ("19", "550", 87), ("0.21", "45 s", 78), ("1/h", "1 h", 8)] {
        let system = job_queue(rate, work);
        assert_eq!(busiest(&system, NodeId::Worker(0)) / 10_000, percent, "{rate}");
        assert_verdict(&system, "basic-keeps-up", percent < 100, "");
    }
}

#[test]
fn a_thousand_times_the_rate_at_a_thousandth_of_the_work_is_the_same_load() {
    let scales = [("0.017", "700000"), ("17", "700"), ("17000", "0.7")];
    for scales in [scales, [("3", "3000"), ("3000", "3"), ("3000000", "0.003")]] {
        let loads = scales.map(|(rate, work)| busiest(&job_queue(rate, work), NodeId::Worker(0)));
        assert!(loads.iter().all(|load| load.abs_diff(loads[0]) <= 2), "{loads:?}");
    }
}

#[test]
fn delivery_includes_the_loss_of_a_broker() {
    let rest = "write=upsert;[promises];at-least-once=destination d;exactly-once=destination d;deletes=entity 1h";
    for (acks, topic, is_kept) in [("0", "", false), ("1", SAFE, false), ("all", "", false), ("all", SAFE, true)] {
        let source = format!("key=entity;acks={acks};enable.idempotence=false;max.in.flight.requests.per.connection=1");
        let system = chain(&source, topic, "", rest);
        ["at-least-once", "exactly-once", "deletes"]
            .into_iter()
            .for_each(|id| assert_verdict(&system, id, is_kept, ""));
    }
}

#[test]
fn a_retry_that_lands_after_a_tombstone_undoes_the_delete() {
    let system = chain("key=entity;enable.idempotence=false", SAFE, "", "[promises];deletes=entity 1h");
    assert_verdict(&system, "deletes", false, "a retry can land after a newer record");
}

#[test]
fn a_typed_average_raises_the_peak() {
    assert_eq!(busiest(&chain("rate=50000", "", "work.ms=1", ""), NodeId::Worker(0)), 50_000_000);
}

#[test]
fn a_new_topic_starts_safe() {
    let context = own_brief().context(false);
    let mut topology = Topology::blank(&context);
    topology.apply(&Edit::Add(NodeKind::Topic), &context).unwrap();
    assert!(topology.to_string().contains(&SAFE.replace(';', "\n")));
}

#[test]
fn keeping_everything_only_fails_within_the_horizon() {
    for (rate, disk, fits) in [(1, "4 TB", true), (1_000, "4 TB", false), (1_000, "100 TB", true)] {
        let rest = format!("[cluster];disk={disk};[promises];stored-once=true");
        let system = chain(&format!("peak={rate};rate={rate};record-bytes=100"), "retention.ms=-1", "", &rest);
        assert_verdict(&system, "basic-fits", fits, "full in");
    }
}

#[test]
fn ones_own_design_can_have_an_outbox_and_every_kind_of_promise() {
    let system = own_system(&format!(
        "version 4;[source s];key=entity;[destination db];from=source s;[relay];from=destination db;\
         [topic t];from=relay;{SAFE};[group g];from=topic t;[destination d];from=group g;write=upsert;[promises];\
         exactly-once=destination d;deploys=destination d 20s;slow-records=destination d 60s;recovers=4h"
    ));
    assert_verdict(&system, "exactly-once", true, "");
    for (promise, verdict) in own_verdicts(&system) {
        assert_ne!(verdict.outcome, super::Outcome::Unknown, "{}: {}", promise.id, verdict.says);
    }
    assert_eq!(own_system(&system.topology.to_string()).topology, system.topology);
}

#[test]
fn a_retry_topics_readers_are_shown_billed_and_exported() {
    let [one, twelve] = [1, 12].map(|partitions| {
        let rest = format!(
            "kind=service;fail-one-in=10;fail.ms=80000;[topic again];retries-from=group g;partitions={partitions};\
             [topic dead];dead-letters-from=group g"
        );
        chain("peak=1000;rate=1000", "partitions=24", "consumers=24;work.ms=20;retries=0", &rest)
    });
    assert_eq!([&one, &twelve].map(|it| (busiest(it, NodeId::Topic(1)) + 50_000) / 100_000), [60, 5]);
    assert!(one.cost() < twelve.cost());
    assert!(one.configuration().iter().any(|it| it.text.contains("group.id=g-retry")));
}

#[test]
fn pasted_boxes_keep_their_settings_and_connections() {
    let System { topology, context, .. } = chain("", SAFE, "work.ms=7", "");
    let (mut copy, boxes) =
        (topology.clone(), |it| vec![NodeId::Topic(it), NodeId::Worker(it), NodeId::Destination(it)]);
    copy.apply(&Edit::Paste(Box::new(topology.clone()), boxes(0)), &context).unwrap();
    assert_eq!(
        (copy.input(NodeId::Worker(1)), copy.to_string().matches("work.ms=7").count()),
        (Some(NodeId::Topic(1)), 2)
    );
    copy.apply(&Edit::RemoveAll(boxes(1)), &context).unwrap();
    assert_eq!(copy, topology);
}
