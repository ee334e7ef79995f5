//! What `./lab interop requests` can't compare with a real broker: faults, and timers that take long.

use super::*;
use kafka_lab_sim::client::admin::*;
use kafka_lab_sim::features::AcquireMode;

fn call<R: AdminApi>(client: &mut TestClient, target: Target, request: R) -> AdminResult<R::Response> {
    R::read(&client.call(target, request))
}

/// `DelayedShareFetch`.
#[test]
fn a_share_fetch_fails_while_its_records_are_in_a_store_that_is_down() {
    let mut client = TestClient::with_settings(
        "remote.log.storage.system.enable=true log.retention.check.interval.ms=10s",
        "topic old remote.storage.enable=true segment.ms=1s local.retention.ms=1s
        wait 1s
        producer p1
        send p1 topic=old count=3
        wait 50s
        remote-store down",
    );
    let (group_id, member_id, name) = (String::from("workers"), String::from("one"), PartitionName::new("old", 0));
    let start = AlterShareGroupOffsetsRequest { group_id: group_id.clone(), offsets: vec![(name.clone(), Offset(0))] };
    client.succeed(Target::Group(&group_id), start);
    let partition = TopicPartition::from(&name);
    let fetch = |client: &mut TestClient, session_epoch| {
        let partitions = vec![(partition.clone(), Vec::new())];
        let request = ShareFetchRequest {
            session: ShareAcknowledgeRequest {
                group_id: group_id.clone(),
                member_id: member_id.clone(),
                session_epoch,
                partitions,
            },
            forgotten: Vec::new(),
            max_wait_ms: 5_000,
            max_bytes: 1 << 20,
            max_records: 10,
            acquire_mode: AcquireMode::BatchOptimized,
        };
        call(client, Target::Leader(&partition), request).expect("a session").partitions.remove(0)
    };
    assert_eq!(fetch(&mut client, 0).fetch_result, Err(ErrorCode::UnknownServerError.into()));
    client.execute("remote-store up");
    assert_eq!(fetch(&mut client, 1).acquired[0].first_offset, Offset(0));
}

/// `GroupCoordinatorShard.cleanupGroupMetadata`.
#[test]
fn a_group_outlives_its_offsets_until_the_next_check() {
    let mut client = TestClient::with_settings("offsets.retention.check.interval.ms=20s", "topic gone");
    let (group, partition) = (Target::Group("simple"), TopicPartition::from(&PartitionName::new("gone", 0)));
    let member = MemberIdentity {
        group_id: "simple".into(),
        member_id: String::new(),
        group_instance_id: None,
        generation_or_epoch: -1,
    };
    client.succeed(group, OffsetCommitRequest { member, offsets: vec![(partition, OffsetAndMetadata::default())] });
    client.execute("delete-topic gone\nwait 5s");
    assert_eq!(call(&mut client, group, ListGroupsRequest).expect("groups").len(), 1);
    client.execute("wait 20s");
    assert_eq!(call(&mut client, group, ListGroupsRequest), Ok(Vec::new()));
}

#[test]
fn a_log_folder_has_the_size_of_its_disk() {
    let mut client = TestClient::new("resize-disk 1 bytes=1000000");
    let sizes = |client: &mut TestClient| {
        let response = client.call_node(TestClient::NODES[0], DescribeLogDirsRequest).expect("a response");
        DescribeLogDirsRequest::read(&response).map(|it| (it.total_bytes, it.usable_bytes))
    };
    assert_eq!(sizes(&mut client), Ok((1_000_000, 1_000_000)));
    client.execute("fill-disk 1");
    assert_eq!(sizes(&mut client), Ok((1_000_000, 0)));
}
