//! Both group protocols, with external and simulated members.

use super::*;

/// Version 0 of a subscription or an assignment for one topic, with user data.
fn consumer_protocol(topic: &str, partitions: Option<&[i32]>) -> Vec<u8> {
    let mut bytes = [&[0, 0, 0, 0, 0, 1, 0, topic.len() as u8], topic.as_bytes()].concat();
    if let Some(partitions) = partitions {
        bytes.extend([partitions.len() as i32].iter().chain(partitions).flat_map(|it| it.to_be_bytes()));
    }
    [&bytes[..], b"\0\0\0\x02hi"].concat()
}

#[test]
fn a_simulated_leader_assigns_to_an_external_member() {
    let topic = "t".repeat(60);
    let mut client = TestClient::new(&format!("topic {topic} partitions=2\nconsumer c1 group.id=mixed\nwait 6s"));
    let (member, generation) = client.join(join(&non_member("mixed"), "consumer", &consumer_protocol(&topic, None)));
    assert!(generation.leader.starts_with("c1"), "{generation:?}");
    let (assignment, expected) = (client.sync(&member, Vec::new()), consumer_protocol(&topic, Some(&[0])));
    // They differ in their version and user data.
    assert_eq!(assignment[2..assignment.len() - 4], expected[2..expected.len() - 6]);
}

#[test]
fn a_simulated_member_follows_an_external_leader_and_its_commit() {
    let mut client = TestClient::new("topic orders");
    let orders = partition("orders", 0);
    client.succeed(Target::Leader(&orders), produce(&orders, &batch(&["a", "b", "c"])));
    let subscription = consumer_protocol("orders", None);
    let (member, _) = client.join(join(&non_member("mixed"), "consumer", &subscription));
    assert_eq!(client.sync(&member, Vec::new()), b"");
    client.succeed(Target::Group("mixed"), commit(&member, &orders, 1));

    client.execute("consumer c1 group.id=mixed\nwait 1s");
    let heartbeat = HeartbeatRequest { member: member.clone() };
    assert_eq!(client.error_of(Target::Group("mixed"), heartbeat), Some(ErrorCode::RebalanceInProgress));
    let (member, generation) = client.join(join(&member, "consumer", &subscription));
    client.sync(&member, vec![(generation.members[1].member_id.clone(), consumer_protocol("orders", Some(&[0])))]);
    client.execute("wait 7s");
    assert_eq!(client.gateway.world().consumers.values().map(|it| it.read).sum::<u64>(), 2);
    assert_eq!(client.committed("mixed", &orders).unwrap().unwrap().offset, Offset(3));
}

#[test]
fn any_metadata_is_reloaded_exactly() {
    let empty_subscription = kafka_lab::groups::Subscription::default().to_bytes();
    let with_suffix = [&empty_subscription[..], &[1]].concat();
    for bytes in [Vec::new(), b"#00".into(), b"t1-0".into(), (0..=255).collect(), empty_subscription, with_suffix] {
        let mut client = TestClient::new("");
        let as_instance = |id: &str| MemberIdentity { group_instance_id: Some(id.into()), ..non_member("g") };
        let (member, _) = client.join(join(&as_instance("away"), "custom", &bytes));
        client.sync(&member, vec![(member.member_id.clone(), bytes.clone())]);
        let coordinator = client.broker_of(Target::Group("g"));
        client.execute(&format!("crash {coordinator}"));
        assert_eq!(client.sync(&member, Vec::new()), bytes);
        // A static member that doesn't rejoin is listed with the metadata from the log.
        let (_, generation) = client.join(join(&as_instance("new"), "custom", b"other"));
        assert_eq!(generation.members.iter().find(|it| it.member_id == member.member_id).unwrap().metadata, bytes);
    }
}

#[test]
fn a_consumer_protocol_member_keeps_its_assignment_across_a_failover() {
    let (topic, group) = ("t".repeat(249), Target::Group("g"));
    let mut client = TestClient::new(&format!("topic {topic}"));
    let id = client.describe(&TopicRef::Name(topic.clone())).unwrap().id;
    let by_id = TopicPartition { topic: TopicRef::Id(id), partition: 0 };
    let joined = expect_variant!(ConsumerGroupHeartbeat, client.call(group, subscribe("g", &topic, 0))).unwrap();
    assert_eq!(joined.assignment, Some(vec![by_id.clone()]));

    let coordinator = client.broker_of(group);
    client.execute(&format!("crash {coordinator}"));
    let mut heartbeat = subscribe("g", &topic, joined.member_epoch);
    heartbeat.owned_partitions.clone_from(&joined.assignment);
    assert_eq!(expect_variant!(ConsumerGroupHeartbeat, client.call(group, heartbeat.clone())), Ok(joined));
    client.succeed(group, commit(&heartbeat.member, &by_id, 4));
    let all = OffsetFetchRequest { groups: vec![(heartbeat.member, None)], require_stable: false };
    assert_eq!(expect_variant!(OffsetFetch, client.call(group, all)), [Ok(vec![(by_id, Ok(Some(position(4))))])]);
    assert_eq!(client.error_of(group, subscribe("g", &topic, 99)), Some(ErrorCode::FencedMemberEpoch));
}

#[test]
fn invalid_requests_get_kafkas_errors() {
    let (mut client, orders) = (TestClient::new("topic orders"), partition("orders", 0));
    let (member, _) = client.join(join(&non_member("g"), "connect", b"x"));
    client.sync(&member, Vec::new());
    let stranger = MemberIdentity { group_id: "new".into(), ..member.clone() };
    let stale = MemberIdentity { generation_or_epoch: 0, ..member.clone() };
    let mut oversized = commit(&member, &orders, 1);
    oversized.offsets[0].1.metadata = "m".repeat(4_097);
    let by_pattern =
        ConsumerGroupHeartbeatRequest { subscribed_topic_regex: Some("o)(".into()), ..subscribe("new", "orders", 0) };
    let cases: [(_, Request, _); _] = [
        ("", join(&non_member(""), "connect", b"").into(), ErrorCode::InvalidGroupId),
        (
            "g",
            JoinGroupRequest { session_timeout_ms: 5_999, ..join(&member, "connect", b"") }.into(),
            ErrorCode::InvalidSessionTimeout,
        ),
        ("g", join(&non_member("g"), "consumer", b"").into(), ErrorCode::InconsistentGroupProtocol),
        (
            "g",
            SyncGroupRequest { protocol_name: Some("sticky".into()), ..sync(&member, Vec::new()) }.into(),
            ErrorCode::InconsistentGroupProtocol,
        ),
        ("g", subscribe("g", "orders", 0).into(), ErrorCode::GroupIdNotFound),
        ("g", commit(&stale, &orders, 1).into(), ErrorCode::IllegalGeneration),
        ("g", commit(&non_member("g"), &orders, 1).into(), ErrorCode::UnknownMemberId),
        ("g", commit(&member, &partition("orders", 1), 1).into(), ErrorCode::UnknownTopicOrPartition),
        ("g", oversized.into(), ErrorCode::OffsetMetadataTooLarge),
        ("new", commit(&stranger, &orders, 1).into(), ErrorCode::GroupIdNotFound),
        ("new", HeartbeatRequest { member: stranger }.into(), ErrorCode::UnknownMemberId),
        ("new", by_pattern.into(), ErrorCode::InvalidRegularExpression),
    ];
    for (group, request, error) in cases {
        assert_eq!(client.error_of(Target::Group(group), request.clone()), Some(error), "{request:?}");
    }

    let coordinator = client.broker_of(Target::Group("g"));
    let commit_at = |client: &mut TestClient, broker: usize| {
        client.call_node(TestClient::NODES[broker - 1], commit(&member, &orders, 1)).unwrap().first_error()
    };
    let (next, last) = (coordinator % 3 + 1, (coordinator + 1) % 3 + 1);
    assert_eq!(commit_at(&mut client, next), Some(ErrorCode::NotCoordinator.into()));
    client.execute(&format!("crash {next}\ncrash {last}\nwait 12s"));
    assert_eq!(commit_at(&mut client, coordinator), Some(ErrorCode::CoordinatorNotAvailable.into()));
}

#[test]
fn a_pattern_matches_whole_names_and_later_topics() {
    let mut client = TestClient::new("topic orders\ntopic reorders");
    let mut request = ConsumerGroupHeartbeatRequest {
        subscribed_topic_names: None,
        subscribed_topic_regex: Some("ord.*".into()),
        ..subscribe("g", "", 0)
    };
    let mut assigned = |client: &mut TestClient| {
        for _ in 0..6 {
            let update =
                expect_variant!(ConsumerGroupHeartbeat, client.call(Target::Group("g"), request.clone())).unwrap();
            (request.member.generation_or_epoch, request.owned_partitions) = (update.member_epoch, update.assignment);
            client.execute("wait 5s");
        }
        let owned = request.owned_partitions.iter().flatten();
        let mut topics: Vec<_> = owned.map(|it| client.describe(&it.topic).unwrap().name).collect();
        topics.sort();
        topics
    };
    assert_eq!(assigned(&mut client), ["orders"]);
    let long = "orders".repeat(20);
    client.execute(&format!("topic {long}"));
    assert_eq!(assigned(&mut client), ["orders", &long]);
    let coordinator = client.broker_of(Target::Group("g"));
    client.execute(&format!("crash {coordinator}"));
    assert_eq!(assigned(&mut client), ["orders", &long]);
}

#[test]
fn one_request_removes_several_members() {
    let mut client = TestClient::new("topic orders");
    for name in ["a", "b"] {
        let mut request = subscribe("g", "orders", 0);
        (request.member.member_id, request.member.group_instance_id) = (format!("id-{name}"), Some(name.into()));
        client.succeed(Target::Group("g"), request);
    }
    let members = ["a", "nobody", "b"].map(|instance| (String::new(), Some(instance.into()))).into();
    let (request, unknown) =
        (LeaveGroupRequest { group_id: "g".into(), members }, Err(ErrorCode::UnknownMemberId.into()));
    for expected in [vec![Ok(()), unknown, Ok(())], vec![unknown; 3]] {
        assert_eq!(client.call(Target::Group("g"), request.clone()), Response::LeaveGroup(Ok(expected)));
    }
    client.replay();
}
