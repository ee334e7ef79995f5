//! Connections obey the simulated network (Kafka: `SocketServer`).

use super::*;

/// A connection to broker 1, which leads the partition.
fn connected() -> (TestClient, ConnectionId, TopicPartition) {
    let (mut client, orders) = (TestClient::new("topic orders"), partition("orders", 0));
    let connection = client.connect(Target::Leader(&orders));
    (client, connection, orders)
}

#[test]
fn a_request_waits_for_its_link_and_for_the_request_before_it() {
    let (mut client, connection, orders) = connected();
    client.execute("link app-1 latency.ms=70");
    let sent_at = client.gateway.now();
    let first = client.send(connection, FetchRequest { max_wait_ms: 1_234, ..fetch(&orders, 0) });
    let second = client.send(connection, MetadataRequest { allow_auto_topic_creation: false, topics: None });
    for id in [first, second] {
        assert!(matches!(client.poll(connection, 5_000), Some(Output::Response(_, it)) if Ok(it.correlation_id) == id));
        assert_eq!(client.gateway.now(), sent_at.plus_ms(70 + 1_234 + 10));
    }
}

#[test]
fn a_freeze_or_a_held_link_stalls_a_connection() {
    for (fault, repair) in [("freeze 1", "thaw 1"), ("hold app-1", "release app-1"), ("hold 1-app", "release 1-app")] {
        let (mut client, connection, orders) = connected();
        client.execute(fault);
        client.send(connection, fetch(&orders, 0)).unwrap();
        assert_eq!(client.poll(connection, 2_000), None, "{fault}");
        client.execute(repair);
        assert_eq!(client.receive(connection, 100).unwrap().first_error(), None);
    }
}

#[test]
fn a_crash_closes_connections_and_refuses_new_ones() {
    let (mut client, connection, orders) = connected();
    client.execute("crash 1");
    assert_eq!(client.poll(connection, 0), Some(Output::Closed(connection, CloseReason::BrokerDown)));
    assert_eq!(client.send(connection, fetch(&orders, 0)), Err(ConnectionError::Closed));
    assert_eq!(client.gateway.connect("app", 1001), Err(ConnectionError::Refused(1001)));
    assert_eq!(client.gateway.connect("app", 1), Err(ConnectionError::UnknownNode(1)));

    let describe = |client: &mut TestClient| client.describe(&orders.topic).unwrap().partitions.remove(0);
    assert_eq!(describe(&mut client).leader, Ok(1001), "until its session expires");
    client.execute("wait 12s");
    let after = describe(&mut client);
    assert_eq!((after.leader, after.isr, after.offline_replicas), (Ok(0), vec![0, i32::MAX], vec![1001]));
}

#[test]
fn a_lost_message_resets_the_connection() {
    let faults = [
        ("cut app-1", "heal app-1", 0),
        ("cut 1-app", "heal 1-app", 1),
        ("drop-next produce-response 1-app", "", 1),
        ("hold app-1", "disconnect app-1\nrelease app-1", 0),
    ];
    for (fault, repair, stored) in faults {
        let (mut client, connection, orders) = connected();
        client.execute(fault);
        client.send(connection, produce(&orders, &batch(&["one"]))).unwrap();
        assert!(repair.is_empty() || client.poll(connection, 2_000).is_none(), "{fault}");
        client.execute(repair);
        assert_eq!(client.poll(connection, 500), Some(Output::Closed(connection, CloseReason::Reset)), "{fault}");
        assert_eq!(client.read(&orders, IsolationLevel::ReadUncommitted).len(), stored, "{fault}");
    }
}

#[test]
fn without_acks_a_write_outlives_its_connection_and_an_error_closes_it() {
    let (mut client, connection, orders) = connected();
    let without_acks = |to, value| ProduceRequest { acks: 0, ..produce(to, &batch(&[value])) };
    client.send(connection, without_acks(&orders, "one")).unwrap();
    client.gateway.close(connection).unwrap();
    assert_eq!(client.poll(connection, 500), Some(Output::Closed(connection, CloseReason::ByClient)));
    for request in [without_acks(&partition("missing", 0), "two"), without_acks(&orders, &"x".repeat(2 << 20))] {
        let connection = client.connect(Target::Leader(&orders));
        client.send(connection, request).unwrap();
        assert_eq!(client.poll(connection, 500), Some(Output::Closed(connection, CloseReason::ProduceFailed)));
    }
    assert_eq!(client.read(&orders, IsolationLevel::ReadUncommitted), ["one"]);
}

#[test]
fn connections_and_their_queues_have_limits() {
    let mut client = TestClient::new("");
    let open: Vec<_> = std::iter::from_fn(|| client.gateway.connect("app", 0).ok()).take(2_000).collect();
    assert_eq!(open.len(), CONNECTIONS_PER_BROKER_MAX);
    assert_eq!(client.gateway.connect("app", 0), Err(ConnectionError::TooManyConnections(0)));
    let sends = (0..=QUEUED_MESSAGES_MAX).map(|_| client.send(open[0], init(None)));
    assert_eq!(sends.filter_map(Result::err).collect::<Vec<_>>(), [ConnectionError::QueueFull]);
}
