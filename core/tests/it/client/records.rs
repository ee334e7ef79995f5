//! Batches, fetch limits and retention (Kafka: `LogValidator`, `DelayedFetch`, KIP-74).

use super::*;
use kafka_lab::timeline::Run;

fn compressed(batch: RecordBatch, codec: Compression) -> RecordBatch {
    RecordBatch { attributes: batch.attributes.with_compression(codec), ..batch }
}

#[test]
fn a_batch_keeps_its_bytes_on_every_replica_and_counts_at_its_compressed_size() {
    let (mut client, orders) = (TestClient::new("topic orders max.message.bytes=2000"), partition("orders", 0));
    let mut plain = batch(&["a".repeat(9_000).as_str(), "b"]);
    plain.records[1].timestamp_ms -= 86_400_000;
    plain.records[1].headers =
        vec![Header::new("trace", Some(Bytes::from_static(b"\xff"))), Header::new("trace", None)];
    assert_eq!(client.error_of(Target::Leader(&orders), produce(&orders, &plain)), Some(ErrorCode::MessageTooLarge));
    let sent: Vec<_> = Compression::ALL[1..].iter().map(|codec| compressed(plain.clone(), *codec)).collect();
    sent.iter().for_each(|batch| client.succeed(Target::Leader(&orders), produce(&orders, batch)));

    client.execute("crash 1\nwait 25s");
    let fetched = client.fetch(FetchRequest { max_bytes: 8_000, ..fetch(&orders, 0) }).remove(0).batches;
    assert_eq!(fetched.iter().map(|it| it.decoded().base_offset.0).collect::<Vec<_>>(), [0, 2, 4, 6]);
    for (fetched, sent) in fetched.iter().zip(sent) {
        // The broker only sets the offset and the leader epoch, which come before the checksum.
        assert_eq!(fetched.encode()[16..], sent.encode_packed().unwrap()[16..]);
    }
    let world = client.gateway.world();
    let (leader, _) = world.partition(world.partitions_of_users()[0]).leader().unwrap();
    assert_eq!(leader.log.segments.active.size_bytes, fetched.iter().map(|it| it.encode().len() as u64).sum::<u64>());
}

/// Two partitions with one leader, and the size of a batch.
fn two_partitions() -> (TestClient, [TopicPartition; 2], i32) {
    let mut client = TestClient::new("topic orders partitions=4");
    let last = partition("orders", 3);
    let leader = client.find(Target::Leader(&last));
    let other = (0..3).map(|index| partition("orders", index)).find(|it| client.find(Target::Leader(it)) == leader);
    let both = [other.expect("three brokers lead one each"), last];
    (client, both, batch(&["value"]).encoded_len() as i32)
}

#[test]
fn partitions_share_a_fetchs_limit_in_the_order_of_the_request() {
    let (mut client, both, size) = two_partitions();
    both.iter().cycle().take(6).for_each(|to| client.succeed(Target::Leader(to), produce(to, &batch(&["value"]))));
    for (max_bytes, partition_max_bytes, expected) in [
        (9 * size, 9 * size, [3, 3]),
        (9 * size, 3 * size - 1, [2, 2]),
        (4 * size, 9 * size, [3, 1]),
        (9 * size, 1, [1, 0]),
        (0, 9 * size, [1, 0]),
    ] {
        let partitions = both.iter().rev().map(|it| (it.clone(), from_offset(0, partition_max_bytes))).collect();
        let fetched = client.fetch(FetchRequest { max_bytes, partitions, ..fetch(&both[0], 0) });
        assert_eq!([0, 1].map(|index| fetched[index].batches.len()), expected, "{max_bytes}, {partition_max_bytes}");
    }
}

#[test]
fn a_fetch_waits_until_its_partitions_have_min_bytes_together() {
    let (mut client, both, size) = two_partitions();
    let connection = client.connect(Target::Leader(&both[0]));
    let partitions = both.iter().map(|it| (it.clone(), from_offset(0, i32::MAX))).collect();
    let request = FetchRequest { max_wait_ms: 20_000, min_bytes: 2 * size, partitions, ..fetch(&both[0], 0) };
    client.send(connection, request.clone()).unwrap();
    for to in &both {
        assert_eq!(client.poll(connection, 2_000), None);
        client.succeed(Target::Leader(to), produce(to, &batch(&["value"])));
    }
    let response = client.receive(connection, 10).unwrap();
    assert!(expect_variant!(Fetch, response.clone()).into_iter().all(|it| it.unwrap().batches.len() == 1));

    client.send(connection, FetchRequest { min_bytes: 2 * size + 1, ..request }).unwrap();
    assert_eq!(client.poll(connection, 20_019), None);
    assert_eq!(client.receive(connection, 1), Some(response));
}

#[test]
fn simulated_fetches_have_byte_limits() {
    use kafka_lab::event::{ConsumerEvent, EventKind};
    for version in [3, 4] {
        let parsed = Script::parse(&format!(
            "version {version}\ncluster brokers=1\ntopic big\nproducer p1\nsend p1 count=5 bytes=400000 topic=big
             wait 2s\nconsumer c1 topic=big auto.offset.reset=earliest\nwait 2s"
        ));
        assert_eq!(parsed.problems, []);
        let run = Run::play(&parsed.script);
        let sizes = run.events().iter().filter_map(|event| match &event.kind {
            EventKind::Consumer(_, ConsumerEvent::RecordsFetched { batches, .. }) => Some(batches.len()),
            _ => None,
        });
        assert_eq!(sizes.collect::<Vec<_>>(), [2, 2, 1]);
    }
}

#[test]
fn offsets_are_found_by_time_and_by_epoch() {
    let (mut client, orders) = (TestClient::new("topic orders"), partition("orders", 0));
    let (leader, mut sent) = (Target::Leader(&orders), batch(&["a", "b", "c"]));
    sent.records[1].timestamp_ms += 50;
    client.succeed(leader, produce(&orders, &sent));
    client.execute("crash 1\nwait 12s");
    for (timestamp_ms, expected) in
        [(-1, Some(3)), (-2, Some(0)), (-3, Some(1)), (START.0 + 1, Some(1)), (START.0 + 51, None)]
    {
        let found = expect_variant!(ListOffsets, client.call(leader, list_offsets(&orders, timestamp_ms)))[0].unwrap();
        assert_eq!(found.map(|it| it.offset.0), expected, "{timestamp_ms}");
    }
    for (current, expected) in [(0, Err(ErrorCode::FencedLeaderEpoch.into())), (1, Ok((LeaderEpoch(0), Offset(3))))] {
        let query =
            OffsetForLeaderPartition { current_leader_epoch: Some(LeaderEpoch(current)), leader_epoch: LeaderEpoch(0) };
        let request = OffsetForLeaderEpochRequest { partitions: vec![(orders.clone(), query)] };
        assert_eq!(expect_variant!(OffsetForLeaderEpoch, client.call(leader, request)), [expected]);
    }
}

#[test]
fn invalid_batches_get_kafkas_errors() {
    let (mut client, orders) = (TestClient::new("topic orders cleanup.policy=compact"), partition("orders", 0));
    let changed = |change: fn(&mut RecordBatch)| {
        let mut batch = batch(&["a"]);
        change(&mut batch);
        produce(&orders, &batch)
    };
    for (request, error) in [
        (ProduceRequest { acks: 2, ..changed(|_| ()) }, ErrorCode::InvalidRequiredAcks),
        (produce(&partition("__consumer_offsets", 0), &batch(&["a"])), ErrorCode::InvalidTopicException),
        (produce(&partition("orders", -1), &batch(&["a"])), ErrorCode::UnknownTopicOrPartition),
        (changed(|it| it.records.clear()), ErrorCode::InvalidRecord),
        (changed(|it| it.last_offset_delta = 5), ErrorCode::InvalidRecord),
        (changed(|it| it.attributes = it.attributes.with_control()), ErrorCode::InvalidRecord),
        (changed(|it| it.producer_id.0 = 4), ErrorCode::InvalidRecord),
        (changed(|it| it.records[0].key = None), ErrorCode::InvalidRecord),
        (changed(|it| it.records[0].timestamp_ms += 7_200_000), ErrorCode::InvalidTimestamp),
        (
            changed(|it| it.attributes = it.attributes.with_transactional()),
            ErrorCode::TransactionalIdAuthorizationFailed,
        ),
    ] {
        assert_eq!(client.error_of(Target::Leader(&orders), request.clone()), Some(error), "{request:?}");
    }
    assert_eq!(client.error_of(Target::Leader(&orders), fetch(&orders, 1)), Some(ErrorCode::OffsetOutOfRange));
}

#[test]
fn retention_goes_by_real_timestamps_and_frees_memory() {
    let mut client = TestClient::new("topic orders partitions=2 retention.ms=60000");
    let [dated, undated] = [0, 1].map(|index| partition("orders", index));
    let no_timestamp = RecordBatch::of_records(vec![Record::new(Offset(0), -1, None, Some("kept".into()))]);
    client.succeed(Target::Leader(&undated), produce(&undated, &no_timestamp));
    let before = client.gateway.world().memory_bytes();
    for codec in [Compression::None, Compression::Lz4] {
        client.succeed(Target::Leader(&dated), produce(&dated, &compressed(batch(&[&"x".repeat(500_000)]), codec)));
    }
    client.execute("wait 50s");
    assert!(client.gateway.world().memory_bytes() > before + 1_000_000);
    client.execute("wait 5m");
    assert_eq!(client.error_of(Target::Leader(&dated), fetch(&dated, 1)), Some(ErrorCode::OffsetOutOfRange));
    assert_eq!(client.gateway.world().memory_bytes(), before);
    assert_eq!(client.read(&undated, IsolationLevel::ReadUncommitted), ["kept"]);
}

#[test]
fn the_sandbox_frees_memory_too_and_can_still_rewind() {
    let parsed = Script::parse(
        "version 4\ncluster brokers=1\ntopic big retention.ms=1\nproducer p1\nsend p1 count=150 bytes=1000000",
    );
    let mut cluster = kafka_lab_play::live::LiveCluster::start(&parsed.script, None);
    let [full, freed, rewound] = [20_000, 33_000, 20_000].map(|ms| {
        cluster.seek(Tick(ms));
        cluster.world().memory_bytes() / 1_000_000
    });
    assert_eq!([full, freed, rewound], [150, 0, 150]);
}

/// Each `AlterConfigs` also removes the setting before it.
#[test]
fn a_topics_timestamp_settings_apply() {
    let (mut client, orders) = (TestClient::new("topic orders"), partition("orders", 0));
    let append_with = |client: &mut TestClient, name: &str, value: &str, ahead_ms| {
        let values = vec![(format!("message.timestamp.{name}"), value.into())];
        let resources = vec![(admin::ConfigResource::Topic("orders".into()), values)];
        assert_eq!(client.call_any(admin::AlterConfigsRequest { resources, validate_only: false }).first_error(), None);
        let batch = RecordBatch::of_records(vec![Record::new(Offset(0), START.0 + ahead_ms, None, None)]);
        let result = expect_variant!(Produce, client.call(Target::Leader(&orders), produce(&orders, &batch)))[0];
        result.map(|it| it.log_append_time_ms).map_err(|it| it.error)
    };
    let time = append_with(&mut client, "type", "LogAppendTime", -60_000).unwrap().unwrap();
    assert!((START.0..=client.gateway.now().0).contains(&time));
    let found = expect_variant!(ListOffsets, client.call(Target::Leader(&orders), list_offsets(&orders, START.0)))[0];
    assert_eq!(found.unwrap().map(|it| it.timestamp_ms), Some(time));
    assert_eq!(append_with(&mut client, "before.max.ms", "1000", -60_000), Err(ErrorCode::InvalidTimestamp));
    assert_eq!(append_with(&mut client, "after.max.ms", "1000", 60_000), Err(ErrorCode::InvalidTimestamp));
    assert_eq!(append_with(&mut client, "after.max.ms", "9000000", 7_200_000), Ok(None));
}

/// franz-go waits five seconds after each `CONCURRENT_TRANSACTIONS`, so a wide transaction would time out.
#[test]
fn leaders_add_many_partitions_to_a_transaction_without_the_client_retrying() {
    let mut client = TestClient::new("topic orders partitions=30\nnetwork latency.ms=1");
    let producer = client.next_epoch("pay", init(Some("pay")));
    let mut requests = std::collections::BTreeMap::new();
    for to in (0..30).map(|index| partition("orders", index)) {
        let mut request = produce_in_txn(&to, "pay", producer, 0, "paid");
        let batch = request.partitions.remove(0);
        requests.entry(client.find(Target::Leader(&to)).unwrap()).or_insert(request).partitions.push(batch);
    }
    let connections = Vec::from_iter(requests.into_iter().map(|(node, request)| {
        let connection = client.gateway.connect("app", node).unwrap();
        client.send(connection, request).map(|_| connection).unwrap()
    }));
    for connection in connections {
        assert_eq!(client.receive(connection, 1_000).unwrap().first_error(), None);
    }
    client.next_epoch("pay", end_txn("pay", producer, true));
    client.execute("wait 1s");
    for index in 0..30 {
        assert_eq!(client.read(&partition("orders", index), IsolationLevel::ReadCommitted), ["paid"]);
    }
    client.replay();
}

#[test]
fn a_follower_catches_up_with_a_log_that_starts_inside_a_batch() {
    let (mut client, orders) = (TestClient::new("topic orders\nstop 1\nwait 5s"), partition("orders", 0));
    client.succeed(Target::Leader(&orders), produce(&orders, &batch(&["a", "b", "c"])));
    client.execute("delete-records before=1\nstart 1\nwait 10s\nstop 2\nwait 5s");
    client.succeed(Target::Leader(&orders), produce(&orders, &batch(&["d"])));
    client.execute("wait 1s\nstop 3\nwait 5s");
    let batches = client.fetch(fetch(&orders, 1)).remove(0).batches;
    assert!(batches.iter().map(|it| it.decoded().base_offset.0).eq([0, 3]));
    client.replay();
}
