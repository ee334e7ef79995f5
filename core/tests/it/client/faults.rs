//! Fault rules and external clients (`docs/faults.md`).

use super::*;
use kafka_lab_sim::features::Faults;

const UNCOMMITTED: IsolationLevel = IsolationLevel::ReadUncommitted;

fn served(lines: &str) -> TestClient {
    TestClient::served(lines, ServeOptions::default())
}

/// How often a rule has matched and fired.
fn counts(client: &TestClient, name: &str) -> (u32, u32) {
    client.gateway.world().faults().rule(name).map(|it| (it.matched, it.fired)).expect("a rule")
}

/// The error of one attempt.
fn attempt(client: &mut TestClient, target: Target, request: impl Into<Request>) -> Option<ErrorCode> {
    let node = client.find(target).expect("a broker");
    client.call_node(node, request).expect("a response").first_error().map(|it| it.error)
}

#[test]
fn a_held_request_has_no_effect_until_it_is_released_and_keeps_later_ones_behind_it() {
    let (mut client, orders) = (TestClient::new("topic orders"), partition("orders", 0));
    let connection = client.connect(Target::Leader(&orders));
    client.execute("fault f hold api=Produce nth=2");
    for value in ["a", "b", "c"] {
        client.send(connection, produce(&orders, &batch(&[value]))).unwrap();
    }
    assert!(client.receive(connection, 5_000).is_some() && client.receive(connection, 5_000).is_none());
    assert_eq!(client.read(&orders, UNCOMMITTED), ["a"]);
    client.execute("release-fault f\nwait 1s");
    assert_eq!(client.read(&orders, UNCOMMITTED), ["a", "b", "c"]);
    assert_eq!(counts(&client, "f"), (2, 1));
    client.replay();
}

#[test]
fn a_held_message_goes_with_its_client_but_a_delayed_request_still_arrives() {
    for (rule, stored) in [("hold", 0), ("hold on=response", 1), ("delay ms=3s", 1)] {
        let (mut client, orders) = (served("topic orders"), partition("orders", 0));
        client.execute(&format!("fault f {rule} api=Produce client.id=app topic=orders"));
        let connection = client.connect(Target::Leader(&orders));
        client.send(connection, produce(&orders, &batch(&["a"]))).unwrap();
        assert_eq!(client.receive(connection, 1_000), None);
        client.gateway.close(connection).unwrap();
        client.execute("wait 3s");
        assert!(client.gateway.world().faults().interceptions.is_empty(), "{rule}");
        client.execute("clear-fault\nwait 1s");
        assert_eq!(client.read(&orders, UNCOMMITTED).len(), stored, "{rule}");
    }
}

#[test]
fn a_rule_only_counts_the_requests_that_match_all_of_its_filters() {
    let (mut client, orders) = (served("topic orders\ntopic audit"), partition("orders", 0));
    client.execute(
        "fault other-client pass client.id=other nth=all
         fault other-topic pass topic=audit nth=all
         fault third pass api=OffsetCommit group=billing topic=orders nth=3
         fault rest pass group=billing api=offsetcommit nth=all",
    );
    for group in ["billing", "search", "billing", "billing", "billing"] {
        client.succeed(Target::Group(group), commit(&non_member(group), &orders, 0));
    }
    let all = ["other-client", "other-topic", "third", "rest"].map(|name| counts(&client, name));
    assert_eq!(all, [(0, 0), (0, 0), (3, 1), (4, 4)]);
}

#[test]
fn a_produce_error_stores_the_records_only_if_kafka_would_have() {
    for (options, error, is_stored) in [
        ("", ErrorCode::NotEnoughReplicas, false),
        ("", ErrorCode::NotEnoughReplicasAfterAppend, true),
        ("", ErrorCode::RequestTimedOut, true),
        ("", ErrorCode::NotLeaderOrFollower, false),
        ("on=response", ErrorCode::NotLeaderOrFollower, true),
    ] {
        let mut client = served("topic orders\npartition audit-0 replicas=1,2,3\npartition both-0 replicas=1,2,3");
        let (failing, other) = (partition("both", 0), partition("audit", 0));
        client.execute(&format!("fault f fail api=Produce topic=both error={} {options}", error.name()));
        let mut request = produce(&failing, &batch(&["a"]));
        request.partitions.extend(produce(&other, &batch(&["b"])).partitions);
        let results = expect_variant!(Produce, client.call_node(TestClient::NODES[0], request).unwrap());
        assert_eq!(Vec::from_iter(results.iter().map(|it| it.err())), [Some(error.into()), None]);
        assert_eq!(client.read(&failing, UNCOMMITTED).len(), usize::from(is_stored), "{error:?} {options}");
        assert_eq!(client.read(&other, UNCOMMITTED), ["b"]);
    }
}

#[test]
fn an_error_waits_for_a_request_that_kafka_could_answer_with_it() {
    let (mut client, orders) = (served("topic orders"), partition("orders", 0));
    client.execute("fault f fail api=Produce error=NOT_ENOUGH_REPLICAS_AFTER_APPEND");
    let (request, leader) = (produce(&orders, &batch(&["a"])), Target::Leader(&orders));
    assert_eq!(attempt(&mut client, leader, ProduceRequest { acks: 1, ..request.clone() }), None);
    let follower = TestClient::NODES[client.broker_of(leader) % 3];
    let refused = client.call_node(follower, request.clone()).and_then(|it| it.first_error());
    assert_eq!((refused, counts(&client, "f")), (Some(ErrorCode::NotLeaderOrFollower.into()), (0, 0)));
    assert_eq!(attempt(&mut client, leader, request), Some(ErrorCode::NotEnoughReplicasAfterAppend));
}

#[test]
fn a_membership_error_stays_true_after_its_rule_is_used_up() {
    for error in [ErrorCode::UnknownMemberId, ErrorCode::RebalanceInProgress] {
        let mut client = served("");
        let (member, _) = client.join(join(&non_member("g"), "custom", b""));
        client.sync(&member, Vec::new());
        client.execute(&format!("fault f fail api=Heartbeat error={}", error.name()));
        for _ in 0..2 {
            assert_eq!(
                attempt(&mut client, Target::Group("g"), HeartbeatRequest { member: member.clone() }),
                Some(error)
            );
        }
        assert_eq!(counts(&client, "f"), (1, 1));
    }
    let mut client = served("topic orders\nfault f fail api=ConsumerGroupHeartbeat error=UNKNOWN_MEMBER_ID");
    let joined = expect_variant!(ConsumerGroupHeartbeat, client.call(Target::Group("g"), subscribe("g", "orders", 0)));
    for _ in 0..2 {
        let heartbeat = subscribe("g", "orders", joined.as_ref().expect("a join isn't failed").member_epoch);
        assert_eq!(attempt(&mut client, Target::Group("g"), heartbeat), Some(ErrorCode::UnknownMemberId));
    }
}

#[test]
fn an_error_for_end_txn_aborts_commits_or_keeps_the_transaction_as_it_says() {
    for (rule, is_open, visible) in [
        ("PRODUCER_FENCED", false, 0),
        ("COORDINATOR_NOT_AVAILABLE on=response", false, 1),
        ("COORDINATOR_NOT_AVAILABLE", true, 0),
    ] {
        let (mut client, orders) = (served("topic orders"), partition("orders", 0));
        let producer = client.next_epoch("bank", init(Some("bank")));
        client.succeed(Target::Leader(&orders), produce_in_txn(&orders, "bank", producer, 0, "a"));
        client.execute(&format!("fault f fail api=EndTxn transactional.id=bank error={rule}"));
        let error = attempt(&mut client, Target::Transaction("bank"), end_txn("bank", producer, true));
        assert_eq!(error.map(ErrorCode::name), rule.split(' ').next());
        client.execute("wait 1s");
        assert_eq!(client.fetch(fetch(&orders, 0))[0].last_stable_offset == Offset(0), is_open, "{rule}");
        assert_eq!(client.read(&orders, IsolationLevel::ReadCommitted).len(), visible, "{rule}");
    }
}

#[test]
fn a_rule_crashes_the_leader_between_its_append_and_its_response() {
    let (mut client, orders) = (TestClient::new("topic orders"), partition("orders", 0));
    client.execute(r#"fault f run api=Produce on=response commands="crash leader(orders-0); fence leader(orders-0)""#);
    let old = client.find(Target::Leader(&orders));
    assert_eq!(client.call_node(old.unwrap(), produce(&orders, &batch(&["a"]))), None);
    client.execute("wait 500");
    assert_ne!(client.find(Target::Leader(&orders)), old);
    assert_eq!(client.read(&orders, UNCOMMITTED), ["a"]);
    client.replay();
}

#[test]
fn a_refused_command_of_a_rule_is_not_blamed_on_the_client() {
    let (mut client, orders) =
        (served("topic orders\nfault f run api=Produce commands=\"start 1\""), partition("orders", 0));
    assert_eq!(attempt(&mut client, Target::Leader(&orders), produce(&orders, &batch(&["a"]))), None);
    assert!(client.gateway.take_refusal().is_some());
}

#[test]
fn roles_name_the_brokers_that_clients_find() {
    let orders = partition("orders", 1);
    for (role, target) in [
        ("leader(orders-1)", Target::Leader(&orders)),
        ("\"coordinator(night shift)\"", Target::Group("night shift")),
        ("transaction-coordinator(bank)", Target::Transaction("bank")),
    ] {
        let mut client = served("topic orders partitions=3");
        let node = client.find(target);
        client.execute(&format!("crash {role}"));
        assert_eq!(
            TestClient::NODES.map(|it| client.gateway.is_listening(it)),
            TestClient::NODES.map(|it| Some(it) != node)
        );
    }
}

#[test]
fn rules_and_held_requests_are_limited() {
    let mut client = served("");
    (0..Faults::RULES_MAX).for_each(|number| client.execute(&format!("fault f{number} hold api=Metadata nth=all")));
    assert!(matches!(client.gateway.execute("fault extra hold"), Err(ExecuteError::Refused(_))));
    let metadata = MetadataRequest { topics: None, allow_auto_topic_creation: false };
    for node in TestClient::NODES.into_iter().cycle().take(Faults::INTERCEPTIONS_MAX) {
        let connection = client.gateway.connect("app", node).unwrap();
        client.send(connection, metadata.clone()).unwrap();
    }
    assert_eq!(client.gateway.take_outputs(), []);
    assert!(client.call_node(TestClient::NODES[0], metadata).is_some());
    assert_eq!(counts(&client, "f0").1 as usize, Faults::INTERCEPTIONS_MAX);
}
