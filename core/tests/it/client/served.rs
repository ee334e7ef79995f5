//! A gateway as `kafka-lab serve` runs it.

use super::*;
use kafka_lab::event::{EventKind, ProcessEvent};
use kafka_lab::parts::Code;

fn with_memory(lines: &str, mib: u64) -> TestClient {
    TestClient::served(lines, ServeOptions { memory_bytes_max: mib << 20, ..ServeOptions::default() })
}

fn with_rule(source: &str) -> TestClient {
    let rules = Some(Code::compile(source).expect("it compiles").rules());
    TestClient::served("topic orders", ServeOptions { rules, ..ServeOptions::default() })
}

#[test]
fn a_write_takes_no_time_unless_the_script_sets_a_latency() {
    let orders = partition("orders", 0);
    let took_ms = ["topic orders", "topic orders\nnetwork latency.ms=10"].map(|lines| {
        let mut client = TestClient::served(lines, ServeOptions::default());
        let (leader, before) = (client.find(Target::Leader(&orders)).expect("a leader"), client.gateway.now());
        assert_eq!(client.call_node(leader, produce(&orders, &batch(&["a"]))).expect("a reply").first_error(), None);
        client.gateway.now().0 - before.0
    });
    assert_eq!(took_ms, [0, 40]);
}

#[test]
fn scheduled_lines_and_the_script_share_the_callers_clock() {
    let script = Script::parse("version 4\ncluster brokers=3\nwait 1234\ncrash 1").script;
    let mut gateway = Gateway::serve(&script, START, ServeOptions::default());
    assert_eq!(gateway.schedule("wait 2345\ncrash 3"), Ok(()));
    assert_eq!(gateway.schedule("wait 77\ncrash 2"), Ok(()));
    for (node, after_ms) in [(2, 77), (1, 1_234), (3, 2_345)] {
        while gateway.is_listening(node) {
            gateway.advance_to(gateway.next_activity().expect("it runs"));
        }
        assert_eq!(gateway.now(), START.plus_ms(after_ms));
    }
    let events = gateway.take_events();
    assert!((0..).zip(&events).all(|(number, event)| event.id.0 == number));
    assert_eq!(
        events.iter().filter(|it| matches!(it.kind, EventKind::Process(ProcessEvent::Crashed { .. }))).count(),
        3
    );
    assert!(gateway.take_inputs().iter().all(|it| it.wait_ms().is_some()));
}

#[test]
fn a_full_cluster_refuses_writes_and_keeps_what_it_acknowledged() {
    let (mut client, orders) = (with_memory("topic orders", 2), partition("orders", 0));
    let write = produce(&orders, &batch(&[&"x".repeat(100_000)]));
    let errors: Vec<_> = (0..30).map(|_| client.error_of(Target::Leader(&orders), write.clone())).collect();
    assert_eq!(errors, [vec![None; 17], vec![Some(ErrorCode::PolicyViolation); 13]].concat());

    let refused = (0..1_000).find_map(|offset| {
        Some((offset, client.error_of(Target::Group("g"), commit(&non_member("g"), &orders, offset))?))
    });
    assert!(matches!(refused, Some((100.., ErrorCode::PolicyViolation))), "{refused:?}");
    client.execute("crash 1\nwait 20s\nstart 1\nwait 20s");
    assert_eq!(client.read(&orders, IsolationLevel::ReadUncommitted).len(), 17);

    client.execute("delete-records topic=orders\nwait 1s");
    client.succeed(Target::Leader(&orders), write);
}

#[test]
fn simulated_producers_stop_at_the_limit_too() {
    let lines = "topic orders\nproducer p1 buffer.memory=300000\nsend p1 count=100 bytes=100000\nwait 10s";
    let gateway = with_memory(lines, 2).gateway;
    assert!(gateway.is_memory_full() && gateway.world().memory_bytes() < 2 << 20);
    assert_eq!(gateway.stop_reason(), None);
}

#[test]
fn a_wrong_high_watermark_loses_an_acknowledged_record() {
    let mut client = with_rule("fn high_watermark(current, leader_end, followers, isr_size, min_isr) { leader_end }");
    let orders = partition("orders", 0);
    let leader = client.broker_of(Target::Leader(&orders));
    (1..=3).filter(|id| *id != leader).for_each(|id| client.execute(&format!("cut {leader}-{id}")));
    client.succeed(Target::Leader(&orders), produce(&orders, &batch(&["lost"])));
    client.execute(&format!("crash {leader}\nwait 15s"));
    client.succeed(Target::Leader(&orders), produce(&orders, &batch(&["kept"])));
    assert_eq!(client.read(&orders, IsolationLevel::ReadUncommitted), ["kept"]);
}

#[test]
fn a_follower_that_never_truncates_does_not_stop_the_clock() {
    let mut client = with_rule("fn truncate_to(log_end, high_watermark, epochs, reply) { log_end }");
    let orders = partition("orders", 0);
    let leader = client.broker_of(Target::Leader(&orders));
    (1..=3).filter(|id| *id != leader).for_each(|id| client.execute(&format!("cut {leader}-{id}")));
    client.succeed(Target::Leader(&orders), ProduceRequest { acks: 1, ..produce(&orders, &batch(&["lost"])) });
    client.execute(&format!("crash {leader}\nwait 15s"));
    (1..=3).filter(|id| *id != leader).for_each(|id| client.execute(&format!("heal {leader}-{id}")));
    client.execute(&format!("start {leader}\nwait 5s"));
    assert!(client.gateway.world().decision_count(kafka_lab::parts::Part::TruncateTo) > 1_000);
    assert_eq!(client.gateway.stop_reason(), None);
}

#[test]
fn a_rule_that_fails_stops_the_cluster_and_says_where() {
    let mut client = with_rule("fn choose_leader(replicas, isr, elr, live, last_leader, allow_unclean) {\n isr[9] }");
    let leader = client.broker_of(Target::Leader(&partition("orders", 0)));
    client.execute(&format!("crash {leader}\nwait 15s"));
    let reason = client.gateway.stop_reason().expect("it has stopped");
    assert!(reason.starts_with("`choose_leader` failed: line 2"), "{reason}");
    assert_eq!(client.gateway.next_activity(), None);
}

#[test]
fn retention_keeps_the_memory_level() {
    let script = Script::parse(
        "version 4
         cluster brokers=1 log.retention.check.interval.ms=7s
         topic orders retention.ms=1
         producer p1",
    );
    let mut gateway = Gateway::serve(&script.script, START, ServeOptions::default());
    gateway.advance_to(START.plus_ms(30_000));
    let empty = gateway.world().memory_bytes();
    for _ in 0..3 {
        assert_eq!(gateway.execute("send p1 count=100 bytes=1000\nwait 6999"), Ok(()));
        assert!(gateway.world().memory_bytes() > empty + 100_000);
        assert_eq!(gateway.execute("wait 1"), Ok(()));
        assert_eq!(gateway.world().memory_bytes(), empty);
    }
}

#[test]
fn clients_beyond_the_last_handle_share_it() {
    let mut client = TestClient::served("", ServeOptions::default());
    for number in (0..200).chain(0..200) {
        let connection = client.gateway.connect(&format!("app-{number}"), 1001).expect("a connection");
        assert!(client.send(connection, init(None)).is_ok() && client.receive(connection, 0).is_some());
    }
    let names = ["app-48", "app-49", "other-clients"];
    assert_eq!(names.map(|it| client.gateway.world().names().producer(it).is_some()), [true, false, true]);
}

#[test]
fn compaction_never_replaces_a_committed_value_with_an_aborted_one() {
    let mut client = TestClient::served("topic table cleanup.policy=compact segment.ms=1s", ServeOptions::default());
    let (table, mut producer) = (partition("table", 0), client.next_epoch("tx", init(Some("tx"))));
    for (value, commits) in [("old", true), ("kept", true), ("aborted", false)] {
        client.succeed(Target::Leader(&table), produce_in_txn(&table, "tx", producer, 0, value));
        producer = client.next_epoch("tx", end_txn("tx", producer, commits));
    }
    assert_eq!(client.read(&table, IsolationLevel::ReadCommitted), ["old", "kept"]);
    client.execute("wait 5s\nproducer p1\nsend p1 key=other value=last\nwait 1m");
    for level in [IsolationLevel::ReadCommitted, IsolationLevel::ReadUncommitted] {
        assert_eq!(client.read(&table, level), ["kept", "last"]);
    }
}

#[test]
fn offsets_stay_right_while_transactions_and_plain_commits_interleave() {
    let mut client = TestClient::served("topic orders partitions=3", ServeOptions::default());
    let mut producers = ["a", "b"].map(|id| (id, client.next_epoch(id, init(Some(id))), None::<(i32, i64)>));
    let mut expected = [None; 3];
    for offset in 0..300 {
        let draw = |what, below| {
            kafka_lab_model::random::draw(1, what, kafka_lab_model::random::Purpose::Jitter, offset, below)
        };
        let (index, offset, commits) = (draw(0, 3) as i32, offset as i64, draw(1, 3) > 0);
        let commit = commit(&non_member("g"), &partition("orders", index), offset);
        let effective = match producers.get_mut(draw(2, 5) as usize / 2) {
            None => {
                client.succeed(Target::Group("g"), commit);
                Some((index, offset))
            }
            Some((id, producer, open @ None)) => {
                let request = TxnOffsetCommitRequest { transactional_id: (*id).into(), producer: *producer, commit };
                client.succeed(Target::Group("g"), request);
                open.replace((index, offset))
            }
            Some((id, producer, open)) => {
                *producer = client.next_epoch(id, end_txn(id, *producer, commits));
                open.take().filter(|_| commits)
            }
        };
        for (index, expected) in (0..).zip(&mut expected) {
            *expected = effective.filter(|it| it.0 == index).map(|it| it.1).max(*expected);
            let is_open = producers.iter().any(|(.., open)| open.is_some_and(|it| it.0 == index));
            let expected =
                if is_open { Err(ErrorCode::UnstableOffsetCommit.into()) } else { Ok(expected.map(position)) };
            assert_eq!(client.committed("g", &partition("orders", index)), expected);
        }
    }
}
