//! Kafka's names and ids, and the handles that they map to.

use super::*;

#[test]
fn fifty_client_ids_connect_at_once_and_a_reused_handle_inherits_no_fault() {
    let mut client = TestClient::new("");
    let open: Vec<_> = (0..50).map(|index| client.gateway.connect(&format!("app{index}"), 1001).unwrap()).collect();
    assert_eq!(client.gateway.connect("late", 1001), Err(ConnectionError::TooManyClients));
    assert!(client.gateway.connect("app3", 0).is_ok());
    client.execute("cut app7-1");
    client.gateway.close(open[7]).unwrap();
    assert_eq!(client.call_node(1001, init(None)).unwrap().first_error(), None);
}

#[test]
fn fifty_groups_and_transactions_are_active_at_once() {
    let (mut client, orders) = (TestClient::new("network latency.ms=1\ntopic orders"), partition("orders", 0));
    let mut producer = ProducerIdAndEpoch::NONE;
    for name in (0..50).map(|index| format!("n{index}")) {
        client.succeed(Target::Group(&name), subscribe(&name, "orders", 0));
        producer = client.next_epoch(&name, init(Some(&name)));
        client.succeed(Target::Leader(&orders), produce_in_txn(&orders, &name, producer, 0, "open"));
    }
    let late: [(_, Request); 2] = [
        (Target::Group("late"), subscribe("late", "orders", 0).into()),
        (Target::Transaction("late"), init(Some("late")).into()),
    ];
    for (target, request) in late.clone() {
        let refusal = client.call(target, request).first_error().unwrap();
        assert_eq!(refusal.error, ErrorCode::PolicyViolation);
        assert!(refusal.message.unwrap().contains("at most 50"));
    }
    client.succeed(Target::Group("n49"), subscribe("n49", "orders", -1));
    client.next_epoch("n49", end_txn("n49", producer, false));
    client.execute("wait 1s");
    late.into_iter().for_each(|(target, request)| client.succeed(target, request));
}

#[test]
fn names_that_look_like_handles_stay_distinct() {
    let (mut client, orders) = (TestClient::new("topic orders"), partition("orders", 0));
    let longest = "g".repeat(32_767);
    let groups = ["app", "g1", "g01", "g+1", "g101", "g151", "c1", "注文 グループ", &longest];
    for (offset, group) in (0..).zip(groups) {
        client.succeed(Target::Group(group), commit(&non_member(group), &orders, offset));
    }
    client.execute("crash 1");
    for (offset, group) in (0..).zip(groups) {
        assert_eq!(client.committed(group, &orders), Ok(Some(position(offset))));
    }
}

#[test]
fn long_topic_names_are_distinct_and_print_as_written() {
    let [one, two] = ["1", "2"].map(|last| "x".repeat(248) + last);
    let lines = format!("topic {one}\ntopic {two} partitions=2\nproducer p1\nsend p1 value=hi partition={two}-1");
    let mut client = TestClient::new(&lines);
    assert_eq!(client.read(&partition(&two, 1), IsolationLevel::ReadUncommitted), ["hi"]);
    assert_eq!(client.describe(&TopicRef::Name(one.clone())).map(|it| (it.name, it.partitions.len())), Ok((one, 1)));
    assert_eq!(client.describe(&TopicRef::Name("x".repeat(249))), Err(ErrorCode::UnknownTopicOrPartition.into()));
    assert_eq!(client.describe(&TopicRef::Name("x".repeat(250))), Err(ErrorCode::InvalidTopicException.into()));

    let script = Script::parse(&format!("version 4\ncluster brokers=3\nnode-ids 7,0\n{lines}")).script;
    assert!(script.to_string().contains(&format!("partition={two}-1")));
    assert!(Script::parse(&script.to_string()).script.commands().eq(script.commands()));
    assert!(matches!(client.gateway.execute(&format!("topic {two}x")), Err(ExecuteError::Parse(_))));
}

#[test]
fn every_topic_gets_a_new_id() {
    // These two names have the same hash in Java.
    let mut client = TestClient::new("topic Aa\ntopic BB");
    let id = |client: &mut TestClient, name: &str| client.describe(&TopicRef::Name(name.into())).unwrap().id;
    let old = id(&mut client, "Aa");
    assert_ne!(old, id(&mut client, "BB"));
    client.execute("delete-topic Aa\nwait 1s\ntopic Aa\nwait 2s");
    let [old, new] = [old, id(&mut client, "Aa")].map(|id| TopicPartition { topic: TopicRef::Id(id), partition: 0 });
    assert_eq!(client.error_of(Target::Leader(&new), produce(&old, &batch(&["a"]))), Some(ErrorCode::UnknownTopicId));
    client.succeed(Target::Leader(&new), produce(&new, &batch(&["a"])));
}

#[test]
fn a_removed_brokers_number_can_take_another_node_id() {
    let mut client = TestClient::new("");
    client.call_any(init(None));
    for invalid in ["1,1", "-1", "2147483648", "1,,2", "1,2,3,4,5,6,7,8,9,10,11,12,13"] {
        assert!(matches!(client.gateway.execute(&format!("node-ids {invalid}")), Err(ExecuteError::Parse(_))));
    }
    assert!(matches!(client.gateway.execute("node-ids 1001,0,1000"), Err(ExecuteError::Refused(_))));
    client.execute("remove-broker 3\nnode-ids 1001,0,1000\nadd-broker 3\nadd-broker\nwait 5s");
    let metadata =
        expect_variant!(Metadata, client.call_any(MetadataRequest { allow_auto_topic_creation: false, topics: None }))
            .unwrap();
    assert_eq!(metadata.brokers, [1001, 0, 1000, 1002].map(|id| (id, None)));
}

#[test]
fn long_topic_names_can_come_and_go_without_a_limit() {
    let name = |index: usize| format!("{}.{index}", "a.b..".repeat(40));
    let mut client = TestClient::new(&format!("topic {}", name(0)));
    for index in 1..150 {
        client.execute(&format!("topic {0} replication.factor=1\ndelete-topic {0}", name(index)));
    }
    client.execute(&format!("wait 1s\ntopic {}\ntopic {}\nwait 2s", name(1), name(150)));
    for name in [0, 1, 150].map(name) {
        assert_eq!(client.describe(&TopicRef::Name(name.clone())).map(|it| it.name), Ok(name));
    }
}
