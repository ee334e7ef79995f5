//! Fault rules, roles and timing settings in scripts, with simulated clients (`docs/faults.md`).

use expect_test::expect;
use kafka_lab::event::{ConsumerEvent, EventKind, ReplicaEvent};
use kafka_lab::ids::{BrokerId, Tick};
use kafka_lab::timeline::Run;
use kafka_lab::world::World;
use kafka_lab_analysis::words::story;
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_sim::client::ErrorCode;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::features::FaultEvent;

const CLUSTER: &str = "version 4\ncluster brokers=3 default.replication.factor=3 min.insync.replicas=2 \
                       offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1";

fn parse(options: &str, lines: &str) -> Script {
    let parsed = Script::parse(&format!("{CLUSTER} {options}\ntopic orders\nwait 1s\n{lines}"));
    assert_eq!(parsed.problems, [], "{lines}");
    parsed.script
}

fn play(options: &str, lines: &str) -> Run {
    let run = Run::play(&parse(options, lines));
    assert_eq!(first_refusal(&run), None, "{lines}");
    run
}

fn first_refusal(run: &Run) -> Option<String> {
    run.events().iter().find(|it| matches!(it.kind, EventKind::Refused(_))).map(|it| story(it).to_string())
}

fn values(world: &World) -> String {
    let (_, leader) = world.leader_of(world.partitions_of_users()[0]).expect("a leader");
    let batches = leader.log.batches().filter(|it| !it.batch.attributes.is_control());
    let values = batches.flat_map(|it| &it.batch.records).flat_map(|it| &it.value);
    values.map(|it| String::from_utf8_lossy(it).into_owned()).collect()
}

#[test]
fn a_simulated_producer_meets_each_action() {
    for (producer, rule, stored) in [
        ("enable.idempotence=false", "disconnect on=response", "aab"),
        ("", "disconnect on=response", "ab"),
        ("enable.idempotence=false", "disconnect", "ab"),
        ("enable.idempotence=false", "fail error=NOT_ENOUGH_REPLICAS", "ab"),
        ("enable.idempotence=false", "fail error=NOT_ENOUGH_REPLICAS_AFTER_APPEND", "aab"),
        ("", "fail error=MESSAGE_TOO_LARGE", "b"),
        ("acks=0", "fail error=NOT_LEADER_OR_FOLLOWER", "b"),
        ("", "hold", ""),
        ("", "delay ms=3s", "ab"),
        ("enable.idempotence=false request.timeout.ms=1s", "hold", "ab"),
        ("enable.idempotence=false request.timeout.ms=1s", "delay ms=3s", "aba"),
        (
            "enable.idempotence=false",
            "run on=response commands=\"crash leader(orders-0); fence leader(orders-0)\"",
            "aab",
        ),
    ] {
        let lines = format!(
            "fault f {rule} api=Produce client.id=shop\nproducer shop {producer}\n\
             send shop value=a\nwait 2s\nsend shop value=b\nwait 5s"
        );
        let run = play("", &lines);
        assert_eq!(values(run.end()), stored, "{lines}");
        assert_eq!(run.end().faults().rule("f").map(|it| it.fired), Some(1));
    }
}

#[test]
fn a_crash_loses_a_held_commit_and_the_story_says_what_the_rule_did() {
    let run = play(
        "group.initial.rebalance.delay.ms=0",
        "producer shop\nsend shop value=a
         consumer job group=billing auto.offset.reset=earliest enable.auto.commit=false
         fault stuck hold api=OffsetCommit group=billing\nwait 1s
         commit job\nwait 1s\ncrash job\nclear-fault\nwait 1s",
    );
    assert!(run.end().partition(run.end().partitions_of_users()[0]).state.committed.is_empty());
    let told = run.events().iter().filter(|it| it.kind.is_of_features() && !it.kind.is_bookkeeping());
    expect![[r#"
        The fault rule stuck starts watching requests.
        The fault rule stuck holds consumer job's OffsetCommit request.
        All fault rules are removed."#]]
    .assert_eq(&Vec::from_iter(told.map(|it| story(it).to_string())).join("\n"));
}

#[test]
fn a_rule_that_cannot_work_is_refused_with_its_reason() {
    let lines = [
        "fault f hold api=Produse",
        "fault f hold api=Fetch group=billing",
        "fault f hold nth=0",
        "fault f delay",
        "fault f hold ms=5",
        "fault f fail error=NOT_COORDINATOR",
        "fault f fail api=Heartbeat error=NOT_ENOUGH_REPLICAS",
        "fault f fail api=ApiVersions error=NOT_COORDINATOR",
        "fault f fail api=Produce error=NOT_ENOUGH_REPLICAS on=response",
        "fault f run commands=\"crash 1; wait 1s\"",
        "fault f run commands=\"crash nobody\"",
        "crash leader(orders)",
        "fault f hold api=CreateTopics",
        "producer shop\nfault f hold api=Fetch client.id=shop",
        "fault f fail api=Fetch error=CORRUPT_MESSAGE",
        "fault f hold\nfault f pass",
        "release-fault f",
        "crash leader(orders-7)",
    ];
    let reason = |line: &str| {
        let parsed = Script::parse(&format!("{CLUSTER}\ntopic orders\n{line}"));
        let run = Run::play(&parsed.script);
        assert!(run.end().faults().rules.len() <= usize::from(line.contains("\nfault f pass")), "{line}");
        let reason = parsed.problems.first().map(ToString::to_string).or_else(|| first_refusal(&run));
        format!("{}\n  {}\n", line.replace('\n', "; "), reason.expect(line))
    };
    expect![[r#"
        fault f hold api=Produse
          line 4, column 14: found `api=Produse`; expected an API that the lab serves, such as Produce, Fetch, OffsetCommit or EndTxn
        fault f hold api=Fetch group=billing
          line 4, column 1: found `fault`; expected a filter that can match: this API's requests don't name that topic, group or transactional id, so use `client.id`
        fault f hold nth=0
          line 4, column 14: found `nth=0`; expected `all`, or a whole number from 1
        fault f delay
          line 4, column 14: the line ends here; expected ms=…
        fault f hold ms=5
          line 4, column 1: found `fault`; expected only this action's option: `ms` for `delay`, `error` for `fail` and `commands` for `run`
        fault f fail error=NOT_COORDINATOR
          line 4, column 14: found `error=NOT_COORDINATOR`; expected the request that gets this error too, as in `api=Produce`
        fault f fail api=Heartbeat error=NOT_ENOUGH_REPLICAS
          line 4, column 28: found `error=NOT_ENOUGH_REPLICAS`; expected COORDINATOR_NOT_AVAILABLE or NOT_COORDINATOR or ILLEGAL_GENERATION or UNKNOWN_MEMBER_ID or REBALANCE_IN_PROGRESS or FENCED_INSTANCE_ID
        fault f fail api=ApiVersions error=NOT_COORDINATOR
          line 4, column 30: found `error=NOT_COORDINATOR`; expected another action, because no error can be injected into this API
        fault f fail api=Produce error=NOT_ENOUGH_REPLICAS on=response
          line 4, column 52: found `on=response`; expected `on=request`, because Kafka only returns this error for a request that had no effect
        fault f run commands="crash 1; wait 1s"
          line 4, column 13: found `wait`; expected crash or fence or stop or start or freeze or thaw or wipe or sync or slow-disk or fill-disk or free-disk or cut or heal or hold or release or disconnect or drop-next or link or network or elect or reassign or config or delete-records or delete-topic or remote-store or close or restart or release-fault or clear-fault
        fault f run commands="crash nobody"
          line 4, column 13: found `nobody`; expected a broker number, a controller such as k1, or a client such as p1
        crash leader(orders)
          line 4, column 7: found `leader(orders)`; expected a role such as leader(orders-0), coordinator(GROUP) or transaction-coordinator(TRANSACTIONAL_ID)
        fault f hold api=CreateTopics
          That can't be done: the rule could never match, because only simulated clients fit it, and they don't send that request.
        producer shop; fault f hold api=Fetch client.id=shop
          That can't be done: the rule could never match, because only simulated clients fit it, and they don't send that request.
        fault f fail api=Fetch error=CORRUPT_MESSAGE
          That can't be done: the rule could never match, because only simulated clients fit it, and they don't know that error.
        fault f hold; fault f pass
          That can't be done: a fault rule already has that name; use another, or `clear-fault` it first.
        release-fault f
          That can't be done: no fault rule has that name.
        crash leader(orders-7)
          That can't be done: there is no partition orders-7; `topic orders partitions=…` adds more.
    "#]].assert_eq(&lines.map(reason).concat());
}

/// Seeded rules of every kind, on a cluster that is busy with a transaction and both group protocols.
pub(crate) fn random_script(seed: u64) -> Script {
    const APIS: [&str; 13] = [
        "Produce",
        "Fetch",
        "Metadata",
        "OffsetCommit",
        "JoinGroup",
        "SyncGroup",
        "Heartbeat",
        "LeaveGroup",
        "ConsumerGroupHeartbeat",
        "InitProducerId",
        "EndTxn",
        "TxnOffsetCommit",
        "Produce topic=audit",
    ];
    let rule = |number: u64| {
        let pick = |choice, bound: usize| draw(seed, number, Purpose::Jitter, choice, bound as u64) as usize;
        let (api, nth, on) =
            (APIS[pick(0, APIS.len())], ["1", "2", "all"][pick(1, 3)], ["request", "response"][pick(2, 2)]);
        let line = |action: &str| format!("fault r{number} {action} api={api} nth={nth} on={on}\n");
        let failures = ErrorCode::ALL.iter().map(|it| line(&format!("fail error={}", it.name())));
        let is_valid = |line: &String| Script::parse(&format!("version 4\n{line}")).problems.is_empty();
        let others =
            ["hold", "delay ms=700", "disconnect", "run commands=\"freeze leader(orders-0); thaw leader(orders-0)\""];
        let mut lines = Vec::from_iter(failures.filter(is_valid).chain(others.map(line)));
        lines.swap_remove(pick(3, lines.len()))
    };
    let lines = format!(
        "topic audit\n{}producer shop\nproducer bank transactional.id=bank
         consumer a group=classic topic=orders auto.commit.interval.ms=500 heartbeat.interval.ms=500
         consumer b group=modern topic=orders group.protocol=consumer auto.commit.interval.ms=500
         traffic shop rate=3 topic=orders\nwait 2s\nsend shop topic=audit\nsend shop topic=orders
         transaction bank begin\nsend bank topic=audit\nadd-offsets bank consumer=a\ntransaction bank commit
         wait 3s\nclose a\nwait 1s\nclear-fault\ntraffic shop rate=0\nwait 3s",
        (0..4).map(rule).collect::<String>()
    );
    parse("group.initial.rebalance.delay.ms=0", &lines)
}

#[test]
fn random_rules_keep_the_invariants_and_print_as_they_parse() {
    let mut fired = 0;
    for seed in 0..crate::sample_size(12, 500) {
        let script = random_script(seed);
        assert!(Script::parse(&script.to_string()).script.commands().eq(script.commands()), "{script}");
        let (run, mut world) = (Run::play(&script), World::new(script.seed));
        for event in run.events() {
            fired = fired.max(world.faults().rules.iter().filter(|it| it.fired > 0).count());
            world.apply_event(event);
        }
        assert!(!run.is_cut() && world.has_same_state(run.end()), "{script}");
        assert_eq!(world.broken_promise(), None, "{script}");
        assert!(world.faults().interceptions.is_empty(), "{script}");
    }
    assert!(fired >= 3);
}

#[test]
fn timing_settings_shorten_a_failover_and_a_rebalance() {
    let first = |run: &Run, is_it: fn(&EventKind) -> bool| {
        run.events().iter().find(|it| it.tick >= Tick(1_000) && is_it(&it.kind)).map(|it| it.tick.0 - 1_000)
    };
    let brokers = "broker.session.timeout.ms=400 broker.heartbeat.interval.ms=100";
    let [slow, quick] = ["", brokers].map(|options| {
        let run = play(options, "crash leader(orders-0)\nwait 12s");
        assert_eq!(
            run.end().active_controller().map(|it| it.image.brokers.values().filter(|it| it.fenced).count()),
            Some(1)
        );
        first(&run, |kind| matches!(kind, EventKind::Replica(ReplicaEvent::BecameLeader { .. }))).expect("an election")
    });
    assert!(slow > 7_000 && (300..600).contains(&quick), "{slow} {quick}");

    let groups = "group.initial.rebalance.delay.ms=0 group.min.session.timeout.ms=1s \
                  group.consumer.session.timeout.ms=1s group.consumer.min.session.timeout.ms=1s \
                  group.consumer.heartbeat.interval.ms=200 group.consumer.min.heartbeat.interval.ms=200";
    for member in ["session.timeout.ms=1s heartbeat.interval.ms=200", "group.protocol=consumer"] {
        let lines = format!("consumer a group=g {member}\nwait 3s\ncrash a\nconsumer b group=g {member}\nwait 3s");
        let run = play(groups, &lines);
        let assigned = run
            .events()
            .iter()
            .filter(|it| matches!(it.kind, EventKind::Consumer(_, ConsumerEvent::PartitionAssigned { .. })));
        let times = Vec::from_iter(assigned.map(|it| it.tick.0 - 1_000));
        assert!(matches!(times[..], [0..500, 3_700..5_500]), "{member}: {times:?}");
    }
}

#[test]
fn timing_settings_are_checked_as_kafka_does_and_ignored_before_version_4() {
    let problem = |text: &str| Script::parse(text).problems.first().map(ToString::to_string).unwrap_or_default();
    let version_4 = |rest: &str| problem(&format!("version 4\ncluster brokers=1 {rest}"));
    assert!(version_4("group.consumer.session.timeout.ms=1s").contains("group.consumer.min.session.timeout.ms"));
    assert!(version_4("broker.session.timeout.ms=1s").contains("broker.heartbeat.interval.ms"));
    assert!(version_4("group.min.session.timeout.ms=50s\nconsumer c group=g").contains("session.timeout.ms"));
    assert!(problem("version 3\ncluster brokers=1 broker.session.timeout.ms=1s").contains("is ignored here"));
    let old = Run::play(&Script::parse("version 3\ncluster brokers=1 broker.session.timeout.ms=3s").script);
    assert_eq!((old.end().broker_session_ms(), old.end().brokers.contains_key(&BrokerId(1))), (9_000, true));
}

#[test]
fn a_simulated_producer_retries_only_the_errors_that_kafka_calls_retriable() {
    let cases = [
        ("CORRUPT_MESSAGE", 1),
        ("UNKNOWN_TOPIC_OR_PARTITION", 1),
        ("INVALID_TIMESTAMP", 0),
        ("UNKNOWN_SERVER_ERROR", 0),
    ];
    for (error, stored) in cases {
        let run = play("", &format!("producer p\nfault f fail api=Produce error={error}\nsend p\nwait 2s"));
        let high_watermark = run.end().default_partition().leader().map(|(leader, _)| leader.high_watermark.0);
        assert_eq!(high_watermark, Some(stored), "{error}");
    }
}

#[test]
fn a_simulated_consumer_waits_for_a_coordinator_that_is_loading() {
    for (api, protocol) in
        [("JoinGroup", "classic"), ("ConsumerGroupHeartbeat", "consumer"), ("OffsetCommit", "classic")]
    {
        let lines = format!(
            "fault f fail api={api} error=COORDINATOR_LOAD_IN_PROGRESS\nproducer p\nsend p
             consumer c group=g group.protocol={protocol} auto.offset.reset=earliest\nwait 20s"
        );
        let run = play("", &lines);
        assert!(run.events().iter().any(|event| matches!(event.kind, EventKind::Fault(FaultEvent::Fired { .. }))));
        let committed: Vec<_> = run.end().default_partition().state.committed.values().map(|offset| offset.0).collect();
        assert_eq!(committed, [1], "{api}");
    }
}
