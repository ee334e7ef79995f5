//! What the canvas says at once, by rules, is what its attacks find by trying.

use kafka_lab::design::{Check, Hop, Outage, Outcome};

use super::{attack, sized};

const KEYED: &str = "keys = [{ name = 'user', values = 100 }]";

/// A broken promise always comes with a run.
fn holds(sizing: &Hop, check: &Check) -> bool {
    let verdict = attack(sizing, check);
    assert_ne!(verdict.outcome, Outcome::Unknown, "{check:?}\n{}", sizing.design);
    assert_eq!(verdict.script.is_none(), verdict.is_kept(), "{check:?}\n{}", sizing.design);
    verdict.is_kept()
}

fn producers() -> impl Iterator<Item = String> {
    let all = [("0", false), ("1", false), ("all", false), ("all", true)].into_iter();
    all.map(|(acks, idempotence)| format!("[producer];key=user;acks={acks};enable.idempotence={idempotence}"))
}

fn topics() -> impl Iterator<Item = String> {
    let all = (1..=3).flat_map(|copies| (1..=3).map(move |least| (copies, least)));
    all.map(|(copies, least)| format!("[topic];partitions=12;replication.factor={copies};min.insync.replicas={least}"))
}

#[test]
fn outages_stop_the_designs_that_have_nothing_to_spare() {
    let clusters =
        ["zones=1", "zones=2;rack-aware=true", "zones=3", "zones=3;rack-aware=true;eligible-leader-replicas=false"];
    for (producer, topic) in producers().flat_map(|producer| topics().map(move |topic| (producer.clone(), topic))) {
        for cluster in clusters {
            let sizing = sized(KEYED, &format!("{producer};{topic};[cluster];brokers=6;{cluster}"));
            let found = [Outage::Broker, Outage::Zone].map(|down| holds(&sizing, &Check::Available { down }));
            assert_eq!(found, [sizing.brokers_to_spare() > 0, sizing.can_spare_a_zone()], "{}", sizing.design);
        }
    }
}

#[test]
fn two_failures_lose_a_record_unless_it_had_two_of_three_copies() {
    for (producer, topic) in
        producers().take(3).flat_map(|producer| topics().map(move |topic| (producer.clone(), topic)))
    {
        let sizing = sized(KEYED, &format!("{producer};{topic}"));
        let is_safe = sizing.copies_at_least() >= 2 && sizing.design.topic.replication_factor == 3;
        assert_eq!(holds(&sizing, &Check::Durable { failures: 2 }), is_safe, "{}", sizing.design);
    }
}

#[test]
fn retries_duplicate_and_reorder_as_the_canvas_says() {
    for producer in producers() {
        for (in_flight, linger) in [(1, 0), (5, 0), (1, 500), (5, 500), (5, 60_000)] {
            let design = format!("{producer};max.in.flight.requests.per.connection={in_flight};linger.ms={linger}");
            let sizing = sized(KEYED, &format!("{design};[topic];partitions=6"));
            assert_eq!(holds(&sizing, &Check::StoredOnce), !sizing.retries_duplicate(), "{design}");
            assert_eq!(holds(&sizing, &Check::Ordered { by: "user".into() }), !sizing.retries_reorder(), "{design}");
            let unkeyed = sized(KEYED, &format!("{design};key=none;[topic];partitions=6"));
            assert!(!holds(&unkeyed, &Check::Ordered { by: "user".into() }), "{design}");
        }
    }
}

#[test]
fn each_sink_gets_what_its_label_says() {
    for (sink, upsert) in [("database", false), ("database", true), ("topic", true), ("service", true)] {
        for (commit, idempotence) in
            ["before", "after", "transaction"].into_iter().flat_map(|at| [(at, false), (at, true)])
        {
            let workload = format!("groups = [{{ name = 'g', rate = 1, sink = '{sink}' }}]");
            let design =
                format!("[producer];enable.idempotence={idempotence};[group g];commit={commit};upsert={upsert}");
            let sizing = sized(&workload, &design);
            let (label, group) = (sizing.delivery(&sizing.design.groups[0]), || "g".to_owned());
            assert_eq!(
                holds(&sizing, &Check::ExactlyOnce { group: group() }),
                label == "exactly once",
                "{sink} {design}"
            );
            let skips_nothing = ["exactly once", "at least once"].contains(&label);
            assert_eq!(holds(&sizing, &Check::AtLeastOnce { group: group() }), skips_nothing, "{sink} {design}");
        }
    }
}

#[test]
fn compaction_costs_a_group_records_and_a_coarse_key_its_tombstones() {
    let keys = "keys = [{ name = 'table', values = 9 }, { name = 'row', values = 99 }]";
    let sizing = sized(keys, "[producer];key=table;[topic];cleanup.policy=compact;[group g];upsert=true");
    assert_eq!(sizing.delivery(&sizing.design.groups[0]), "latest values");
    assert!(!holds(&sizing, &Check::ExactlyOnce { group: "g".into() }));
    assert!(!holds(&sizing, &Check::Deletes { by: "row".into(), hours: 1 }));
}

#[test]
fn records_and_tombstones_last_as_long_as_they_are_kept() {
    for (hours, kept) in
        [1, 6, 72, 8_760].into_iter().flat_map(|hours| [(hours, hours - 1), (hours, hours), (hours, 2 * hours)])
    {
        let ms = u64::from(kept) * 3_600_000;
        let topic = |settings: String| sized(KEYED, &format!("[producer];key=user;[topic];{settings}"));
        let checks = [
            Check::Replay { hours },
            Check::Rebuild { by: "user".into(), hours },
            Check::Deletes { by: "user".into(), hours },
        ];
        let found = |sizing: Hop| checks.each_ref().map(|check| holds(&sizing, check));
        assert_eq!(found(topic(format!("retention.ms={ms}"))), [kept >= hours; 3], "{kept} of {hours}");
        let compacted = topic(format!("cleanup.policy=compact;delete.retention.ms={ms}"));
        assert_eq!(found(compacted), [false, true, kept >= hours], "{kept} of {hours}");
    }
}

#[test]
fn a_member_drops_out_when_its_poll_takes_longer_than_allowed() {
    for (rebalance, is_static) in
        ["eager", "cooperative", "consumer"].into_iter().flat_map(|of| [(of, false), (of, true)])
    {
        let group = format!("[group g];rebalance={rebalance};static-membership={is_static};max.poll.interval.ms=60000");
        let sizing = sized("", &format!("{group};max.poll.records=10"));
        let found = [5, 7].map(|seconds| holds(&sizing, &Check::SlowRecords { group: "g".into(), seconds }));
        assert_eq!(found, [true, false], "{group}");
    }
}

#[test]
fn a_poll_must_fit_in_the_longest_transaction() {
    let survives = |commit, records| {
        let group = format!("[group g];commit={commit};max.poll.records={records};max.poll.interval.ms=1800000");
        holds(&sized("", &group), &Check::SlowRecords { group: "g".into(), seconds: 20 })
    };
    assert_eq!([survives("transaction", 10), survives("transaction", 50), survives("after", 50)], [true, false, true]);
}

#[test]
fn nothing_is_delivered_exactly_once_without_acknowledgements() {
    for (sink, group, label) in [
        ("topic", "commit=transaction", "at most once"),
        ("database", "upsert=true", "at most once"),
        ("service", "commit=before", "at most once"),
        ("service", "commit=after", "no guarantee"),
    ] {
        let workload = format!("groups = [{{ name = 'g', rate = 1, sink = '{sink}' }}]");
        let sizing = sized(&workload, &format!("[producer];acks=0;enable.idempotence=false;[group g];{group}"));
        assert_eq!(sizing.delivery(&sizing.design.groups[0]), label, "{group}");
        assert!(!holds(&sizing, &Check::ExactlyOnce { group: "g".into() }), "{group}");
    }
}
