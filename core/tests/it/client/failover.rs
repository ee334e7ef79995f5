//! An external client's transactions, group and offsets survive the loss of each broker that it depends on.

use super::*;
use IsolationLevel::{ReadCommitted, ReadUncommitted};
use kafka_lab::summary::Summary;
use kafka_lab::world::World;
use kafka_lab_analysis::words::story;

const METADATA: &[u8] = b"\xff\x00not a subscription";
const ASSIGNMENT: &[u8] = b"\x00\x03\xfetasks 1 and 2";

/// Runs `meanwhile` straight after crashing the target's broker, and then brings the broker back.
fn fail_over(client: &mut TestClient, target: Target, meanwhile: impl FnOnce(&mut TestClient)) {
    let broker = client.broker_of(target);
    client.execute(&format!("crash {broker}"));
    meanwhile(client);
    assert_ne!(client.broker_of(target), broker);
    client.execute(&format!("start {broker}\nwait 8s"));
}

fn process_across_failovers(client: &mut TestClient, topic: &str) {
    let orders = partition(topic, 0);
    let (leader, group) = (Target::Leader(&orders), Target::Group("workers"));
    assert_eq!(client.find(leader), Some(1001));

    let (member, generation) = client.join(join(&non_member("workers"), "connect", METADATA));
    assert_eq!(generation.members[0].metadata, METADATA);
    assert_eq!(client.sync(&member, vec![(member.member_id.clone(), ASSIGNMENT.into())]), ASSIGNMENT);

    let mut producer = client.next_epoch("tx", init(Some("tx")));
    for (value, committed) in [("committed", true), ("aborted", false)] {
        client.succeed(leader, produce_in_txn(&orders, "tx", producer, 0, value));
        producer = client.next_epoch("tx", end_txn("tx", producer, committed));
    }
    client.succeed(leader, produce_in_txn(&orders, "tx", producer, 0, "open"));
    client.succeed(group, commit(&member, &orders, 1));

    fail_over(client, leader, |client| {
        // A retry, which the new leader recognises.
        client.succeed(leader, produce_in_txn(&orders, "tx", producer, 0, "open"));
        client.succeed(leader, produce_in_txn(&orders, "tx", producer, 1, "later"));
        assert_eq!(client.read(&orders, ReadCommitted), ["committed"]);
        assert_eq!(client.read(&orders, ReadUncommitted), ["committed", "aborted", "open", "later"]);
    });
    fail_over(client, group, |client| {
        client.succeed(group, HeartbeatRequest { member: member.clone() });
        assert_eq!(client.sync(&member, Vec::new()), ASSIGNMENT);
        assert_eq!(client.committed("workers", &orders), Ok(Some(position(1))));
    });
    let commit = commit(&member, &orders, 6);
    client.succeed(group, TxnOffsetCommitRequest { transactional_id: "tx".into(), producer, commit });
    assert_eq!(client.committed("workers", &orders), Err(ErrorCode::UnstableOffsetCommit.into()));
    fail_over(client, Target::Transaction("tx"), |client| _ = client.next_epoch("tx", end_txn("tx", producer, true)));

    assert_eq!(client.read(&orders, ReadCommitted), ["committed", "open", "later"]);
    assert_eq!(client.committed("workers", &orders), Ok(Some(position(6))));
    client.succeed(group, LeaveGroupRequest::of(member));
    assert!(client.gateway.world().producers.is_empty() && client.gateway.world().consumers.is_empty());
}

#[test]
fn a_client_survives_failovers_and_its_events_rebuild_the_run() {
    let mut client = TestClient::new("topic orders");
    process_across_failovers(&mut client, "orders");
    let run = client.replay();

    let mut rebuilt = World::new(0);
    run.events().iter().for_each(|event| rebuilt.apply_event(event));
    assert!(rebuilt.has_same_state(run.end()));

    let sentences: Vec<_> = run.events().iter().map(|event| story(event).to_string()).collect();
    assert!(sentences.iter().any(|it| it.contains("app sends JoinGroup to broker")));
    assert_eq!(sentences.iter().find(|it| it.is_empty() || it.contains('\u{2063}')), None);
    let orders = run.end().partitions_of_users()[0];
    assert_eq!(kafka_lab_picture::frame::on_stage(run.end(), Some(orders)).tapes.len(), 3);
    let summary = Summary::of(&run, run.len());
    assert_eq!(summary.problems().next(), None);
    let notes =
        Vec::from_iter(summary.findings.iter().map(|it| kafka_lab_analysis::words::describe_finding(&run, it).text));
    assert!(matches!(&notes[..], [note] if note.contains("orders-0 was offline 2 times")), "{notes:?}");
    assert_eq!(
        kafka_lab_analysis::words::describe_account(&summary.account, run.end().names()),
        ["External clients: 3 stored, 1 aborted.", "Group workers: 3 processed, 1 not due to be read."]
    );
}

#[test]
fn so_does_one_with_the_longest_topic_name_after_more_clients_than_there_are_handles() {
    let visitors = crate::sample_size(300, 1_000);
    let topic = "n".repeat(249);
    let mut client = TestClient::new(&format!("network latency.ms=1\ntopic {topic} partitions=2"));
    let other = partition(&topic, 1);
    let mut producers = Vec::new();
    for index in 0..visitors {
        let name = format!("visitor-{index}");
        client.restart_as(&name);
        let producer = client.next_epoch(&name, init(Some(&name)));
        client.succeed(Target::Leader(&other), produce_in_txn(&other, &name, producer, 0, &name));
        producers.push(client.next_epoch(&name, end_txn(&name, producer, true)));
        client.succeed(Target::Group(&name), subscribe(&name, &topic, 0));
        client.succeed(Target::Group(&name), commit(&subscribe(&name, &topic, 2).member, &other, index));
        client.succeed(Target::Group(&name), subscribe(&name, &topic, -1));
    }
    client.restart_as("app");
    process_across_failovers(&mut client, &topic);

    assert_eq!(client.read(&other, ReadCommitted).len(), producers.len());
    // Its handles have been reused since.
    assert_eq!(client.committed("visitor-7", &other), Ok(Some(position(7))));
    let resumed = client.next_epoch("visitor-7", init(Some("visitor-7")));
    assert_eq!((resumed.id, resumed.epoch.0), (producers[7].id, producers[7].epoch.0 + 1));
    let rejoined = client.call(Target::Group("visitor-7"), subscribe("visitor-7", &topic, 0));
    assert_eq!(expect_variant!(ConsumerGroupHeartbeat, rejoined).unwrap().member_epoch, 4);
    client.replay();
}

#[test]
fn an_older_client_adds_its_own_partitions_and_is_fenced_in_its_own_terms() {
    let (mut client, orders) = (TestClient::new("topic orders"), partition("orders", 0));
    client.versions = vec![(ApiKey::Produce, 7), (ApiKey::EndTxn, 1), (ApiKey::TxnOffsetCommit, 3)];
    let (leader, coordinator) = (Target::Leader(&orders), Target::Transaction("tx"));
    let producer = client.next_epoch("tx", init(Some("tx")));
    let send = produce_in_txn(&orders, "tx", producer, 0, "one");
    assert_eq!(client.error_of(leader, send.clone()), Some(ErrorCode::InvalidTxnState));

    let add = |partitions| AddPartitionsToTxnRequest { transactional_id: "tx".into(), producer, partitions };
    let results = client.call(coordinator, add(vec![orders.clone(), partition("orders", 9)]));
    let errors = [ErrorCode::OperationNotAttempted, ErrorCode::UnknownTopicOrPartition].map(|error| Err(error.into()));
    assert_eq!(expect_variant!(AddPartitionsToTxn, results), errors);
    client.succeed(coordinator, add(vec![orders.clone()]));
    client.succeed(leader, send);
    client
        .succeed(coordinator, AddOffsetsToTxnRequest { transactional_id: "tx".into(), producer, group_id: "g".into() });
    let commit = commit(&non_member("g"), &orders, 1);
    client.succeed(Target::Group("g"), TxnOffsetCommitRequest { transactional_id: "tx".into(), producer, commit });
    assert_eq!(client.next_epoch("tx", end_txn("tx", producer, true)), producer);

    client.next_epoch("tx", init(Some("tx")));
    assert_eq!(client.read(&orders, ReadCommitted), ["one"]);
    assert_eq!(client.committed("g", &orders), Ok(Some(position(1))));
    assert_eq!(client.error_of(coordinator, end_txn("tx", producer, true)), Some(ErrorCode::InvalidProducerEpoch));
    assert_eq!(client.error_of(coordinator, add(vec![orders.clone()])), Some(ErrorCode::ProducerFenced));
}
