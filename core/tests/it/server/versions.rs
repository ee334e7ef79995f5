//! Every advertised version of every API works.

use super::*;
use std::collections::BTreeMap;
use std::fmt::Debug;

struct Sweep {
    client: Client,
    untested: BTreeMap<i16, std::ops::RangeInclusive<i16>>,
}

impl Sweep {
    /// In each version, the response's debug form contains `expected`. It has no error, unless that is one.
    fn check<R: Request<Response: Debug> + Default>(&mut self, expected: &str, request: impl Fn(R, i16) -> R) {
        let error = regex_lite::Regex::new("error_code: [^0]").expect("a pattern");
        // Like Kafka, the lab advertises versions 0 to 2 of Produce without serving them.
        let served = self.untested.remove(&R::KEY).expect("it is advertised").filter(|it| R::KEY > 0 || *it > 2);
        for version in served {
            let response = format!("{:?}", self.client.call(&request(R::default(), version), version));
            let is_right = response.contains(expected) && error.is_match(&response) == error.is_match(expected);
            assert!(is_right, "API {}, version {version}: {response:.2000}", R::KEY);
        }
    }

    fn records(&mut self) {
        use {fetch_request::*, list_offsets_request::*, offset_for_leader_epoch_request::*};
        let id =
            self.client.call(&MetadataRequest::default().with_topics(None), 12).expect("topics").topics[0].topic_id;
        self.check("orders", |it: MetadataRequest, version| it.with_topics((version == 0).then(Vec::new)));
        self.check("base_offset", |_, _| {
            // Longer than the cap on an array's length.
            let mut request = produce(vec![batch(&b"paid ".repeat(30_000), Compression::None)]);
            request.topic_data[0].topic_id = id;
            request
        });
        let topic = FetchTopic::default().with_topic(text("orders")).with_topic_id(id).with_partitions(one(|it| it));
        self.check("paid paid", |it: FetchRequest, _| it.with_topics(vec![topic.clone()]));
        let latest = one(|it: ListOffsetsPartition| it.with_timestamp(-1));
        let topics = one(|it: ListOffsetsTopic| it.with_name(text("orders")).with_partitions(latest));
        self.check("offset: 11", |it: ListOffsetsRequest, _| it.with_topics(topics.clone()));
        let topics = one(|it: OffsetForLeaderTopic| it.with_topic(text("orders")).with_partitions(one(|it| it)));
        self.check("end_offset: 11", |it: OffsetForLeaderEpochRequest, _| it.with_topics(topics.clone()));
    }

    fn offsets(&mut self) {
        use {offset_commit_request::*, offset_delete_request::*, offset_fetch_request::*};
        self.check("127.0.0.1", |it: FindCoordinatorRequest, version| match version {
            ..4 => it.with_key(text("g")),
            _ => it.with_coordinator_keys(vec![text("g")]),
        });
        let offset = one(|it: OffsetCommitRequestPartition| it.with_committed_offset(5));
        let topics = one(|it: OffsetCommitRequestTopic| it.with_name(text("orders")).with_partitions(offset));
        self.check("orders", |it: OffsetCommitRequest, _| it.with_group_id(text("g")).with_topics(topics.clone()));
        self.check("committed_offset: 5", |it: OffsetFetchRequest, version| match version {
            ..8 => it.with_group_id(text("g")).with_topics(Some(one(|it: OffsetFetchRequestTopic| {
                it.with_name(text("orders")).with_partition_indexes(vec![0])
            }))),
            _ => it.with_groups(one(|it: OffsetFetchRequestGroup| it.with_group_id(text("g")).with_topics(None))),
        });
        let topics = one(|it: OffsetDeleteRequestTopic| it.with_name(text("orders")).with_partitions(one(|it| it)));
        self.check("orders", |it: OffsetDeleteRequest, _| it.with_group_id(text("g")).with_topics(topics.clone()));
    }

    fn groups(&mut self) {
        use {join_group_request::*, leave_group_request::*, sync_group_request::*};
        let join = JoinGroupRequest::default()
            .with_group_id(text("classic"))
            .with_session_timeout_ms(600_000)
            .with_rebalance_timeout_ms(600_000)
            .with_protocol_type(text("custom"))
            .with_protocols(one(|it: JoinGroupRequestProtocol| it.with_name(text("any")).with_metadata("mine".into())));
        let (group, id) = (|| text("classic"), self.client.call(&join, 3).expect("a generation").member_id);
        self.check("mine", |_, _| join.clone().with_member_id(id.clone()));
        let share = one(|it: SyncGroupRequestAssignment| it.with_member_id(id.clone()).with_assignment("yours".into()));
        self.check("yours", |it: SyncGroupRequest, _| {
            it.with_group_id(group())
                .with_member_id(id.clone())
                .with_generation_id(1)
                .with_assignments(share.clone())
                .with_protocol_type(Some(text("custom")))
                .with_protocol_name(Some(text("any")))
        });
        self.check("Ok", |it: HeartbeatRequest, _| {
            it.with_group_id(group()).with_member_id(id.clone()).with_generation_id(1)
        });
        self.check("yours", |it: DescribeGroupsRequest, _| it.with_groups(vec![group()]));
        self.check("custom", |it: ListGroupsRequest, _| it);
        self.check("error_code: 68", |it: DeleteGroupsRequest, _| it.with_groups_names(vec![group()]));
        self.check("error_code: 25", |it: LeaveGroupRequest, version| match version {
            ..3 => it.with_group_id(group()).with_member_id(text("nobody")),
            _ => it.with_group_id(group()).with_members(one(|it: MemberIdentity| it.with_member_id(text("nobody")))),
        });
        self.check("partitions: [0]", |it: ConsumerGroupHeartbeatRequest, _| {
            it.with_group_id(text("new"))
                .with_member_id(text("member"))
                .with_rebalance_timeout_ms(600_000)
                .with_subscribed_topic_names(Some(vec![text("orders")]))
                .with_topic_partitions(Some(Vec::new()))
        });
        self.check("partitions: [0]", |it: ConsumerGroupDescribeRequest, _| it.with_group_ids(vec![text("new")]));
    }

    fn share_groups(&mut self) {
        use {
            alter_share_group_offsets_request::*, delete_share_group_offsets_request::*,
            describe_share_group_offsets_request::*, share_acknowledge_request::*,
        };
        let topics = self.client.call(&MetadataRequest::default().with_topics(None), 12).expect("topics").topics;
        let id = topics.iter().find(|it| !it.is_internal).expect("orders").topic_id;
        let (group, member) = (|| text("workers"), || text("qukppDMISHe8lOekuyxDpg"));
        let topics = one(|it: AlterShareGroupOffsetsRequestTopic| {
            it.with_topic_name(text("orders")).with_partitions(one(|it| it))
        });
        self.check("orders", |it: AlterShareGroupOffsetsRequest, _| {
            it.with_group_id(group()).with_topics(topics.clone())
        });
        let groups = one(|it: DescribeShareGroupOffsetsRequestGroup| it.with_group_id(group()).with_topics(None));
        self.check("start_offset: 0", |it: DescribeShareGroupOffsetsRequest, _| it.with_groups(groups.clone()));
        self.check("partitions: [0]", |it: ShareGroupHeartbeatRequest, _| {
            it.with_group_id(group()).with_member_id(member()).with_subscribed_topic_names(Some(vec![text("orders")]))
        });
        self.check("partitions: [0]", |it: ShareGroupDescribeRequest, _| it.with_group_ids(vec![group()]));
        let topics = one(|it: share_fetch_request::FetchTopic| it.with_topic_id(id).with_partitions(one(|it| it)));
        self.check("delivery_count: 1", |it: ShareFetchRequest, _| {
            it.with_group_id(Some(group()))
                .with_member_id(Some(member()))
                .with_max_records(1)
                .with_max_wait_ms(5_000)
                .with_topics(topics.clone())
        });
        let accept = one(|it: AcknowledgementBatch| it.with_acknowledge_types(vec![1]));
        let partitions = one(|it: AcknowledgePartition| it.with_acknowledgement_batches(accept));
        let topics = one(|it: AcknowledgeTopic| it.with_topic_id(id).with_partitions(partitions));
        self.check("partition_index: 0", |it: ShareAcknowledgeRequest, _| {
            it.with_group_id(Some(group()))
                .with_member_id(Some(member()))
                .with_share_session_epoch(1)
                .with_topics(topics.clone())
        });
        let topics = one(|it: DeleteShareGroupOffsetsRequestTopic| it.with_topic_name(text("orders")));
        self.check("error_code: 68", |it: DeleteShareGroupOffsetsRequest, _| {
            it.with_group_id(group()).with_topics(topics.clone())
        });
    }

    fn transactions(&mut self) {
        use {
            add_partitions_to_txn_request::*, describe_producers_request::*, txn_offset_commit_request::*,
            write_txn_markers_request::*,
        };
        let init = InitProducerIdRequest::default().with_transaction_timeout_ms(600_000);
        let id = self.client.call(&init.with_transactional_id(Some(text("pay"))), 4).expect("an id").producer_id;
        self.check("producer_epoch: 0", |it: InitProducerIdRequest, _| it.with_transactional_id(None));
        self.check("orders", |it: AddPartitionsToTxnRequest, _| {
            let topics = one(|it: AddPartitionsToTxnTopic| it.with_name(text("orders")).with_partitions(vec![0]));
            it.with_v3_and_below_transactional_id(text("pay"))
                .with_v3_and_below_producer_id(id)
                .with_v3_and_below_topics(topics)
        });
        self.check("Ok", |it: AddOffsetsToTxnRequest, _| {
            it.with_transactional_id(text("pay")).with_producer_id(id).with_group_id(text("g"))
        });
        self.check("orders", |it: TxnOffsetCommitRequest, _| {
            let topics =
                one(|it: TxnOffsetCommitRequestTopic| it.with_name(text("orders")).with_partitions(one(|it| it)));
            it.with_transactional_id(text("pay")).with_producer_id(id).with_group_id(text("g")).with_topics(topics)
        });
        self.check("pay", |it: ListTransactionsRequest, _| it.with_state_filters(vec![text("Ongoing")]));
        self.check("orders", |it: DescribeTransactionsRequest, _| it.with_transactional_ids(vec![text("pay")]));
        self.check("error_code: 49", |it: EndTxnRequest, _| {
            it.with_transactional_id(text("pay")).with_producer_id(99.into())
        });
        let topics = one(|it: WritableTxnMarkerTopic| it.with_name(text("orders")).with_partition_indexes(vec![0]));
        let markers = one(|it: WritableTxnMarker| it.with_producer_id(id).with_topics(topics));
        self.check("orders", |it: WriteTxnMarkersRequest, _| it.with_markers(markers.clone()));
        let topics = one(|it: TopicRequest| it.with_name(text("orders")).with_partition_indexes(vec![0]));
        self.check("producer_epoch: 0", |it: DescribeProducersRequest, _| it.with_topics(topics.clone()));
    }

    fn topics(&mut self) {
        use {
            alter_partition_reassignments_request::*, create_partitions_request::*, create_topics_request::*,
            delete_records_request::*, delete_topics_request::*,
        };
        let name = |number: i16| text(&format!("new-{number}"));
        self.check("new-", |it: CreateTopicsRequest, version| {
            it.with_topics(one(|it: CreatableTopic| {
                it.with_name(name(version - 1)).with_num_partitions(1).with_replication_factor(-1)
            }))
        });
        self.check("new-", |it: CreatePartitionsRequest, version| {
            it.with_topics(one(|it: CreatePartitionsTopic| {
                it.with_name(name(version + 1)).with_count(2).with_assignments(None)
            }))
        });
        self.check("new-", |it: DeleteTopicsRequest, version| match version {
            ..6 => it.with_topic_names(vec![name(version)]),
            _ => it.with_topics(one(|it: DeleteTopicState| it.with_name(Some(name(version))))),
        });
        self.check("orders", |it: DescribeTopicPartitionsRequest, _| it);
        let start = one(|it: DeleteRecordsPartition| it.with_offset(3));
        let topics = one(|it: DeleteRecordsTopic| it.with_name(text("orders")).with_partitions(start));
        self.check("low_watermark: 3", |it: DeleteRecordsRequest, _| it.with_topics(topics.clone()));
        self.check("orders", |it: DescribeLogDirsRequest, _| it.with_topics(None));
        let topics =
            one(|it: elect_leaders_request::TopicPartitions| it.with_topic(text("orders")).with_partitions(vec![0]));
        self.check("error_code: 84", |it: ElectLeadersRequest, _| it.with_topic_partitions(Some(topics.clone())));
        let target = one(|it: ReassignablePartition| it.with_replicas(Some(vec![1.into()])));
        let topics = one(|it: ReassignableTopic| it.with_name(text("orders")).with_partitions(target));
        self.check("orders", |it: AlterPartitionReassignmentsRequest, _| it.with_topics(topics.clone()));
        self.check("topics: []", |it: ListPartitionReassignmentsRequest, _| it);
    }

    fn cluster(&mut self) {
        self.check("orders", |it: AlterConfigsRequest, _| {
            it.with_resources(one(|it: alter_configs_request::AlterConfigsResource| {
                it.with_resource_type(2).with_resource_name(text("orders"))
            }))
        });
        self.check("orders", |it: IncrementalAlterConfigsRequest, _| {
            use incremental_alter_configs_request::*;
            let set = one(|it: AlterableConfig| it.with_name(text("retention.ms")).with_value(Some(text("7654321"))));
            it.with_resources(one(|it: AlterConfigsResource| {
                it.with_resource_type(2).with_resource_name(text("orders")).with_configs(set)
            }))
        });
        self.check("7654321", |it: DescribeConfigsRequest, _| {
            it.with_resources(one(|it: describe_configs_request::DescribeConfigsResource| {
                it.with_resource_type(2).with_resource_name(text("orders"))
            }))
        });
        self.check("config_resources", |it: ListConfigResourcesRequest, _| it);
        self.check("api_key: 75", |_, _| api_versions());
        self.check("127.0.0.1", |it: DescribeClusterRequest, _| it);
        self.check("3001", |it: DescribeQuorumRequest, _| {
            it.with_topics(one(|it: describe_quorum_request::TopicData| {
                it.with_topic_name(text("__cluster_metadata")).with_partitions(one(|it| it))
            }))
        });
        self.check("error_code: 95", |it: UpdateFeaturesRequest, _| it.with_feature_updates(one(|it| it)));
    }

    fn security(&mut self) {
        self.check("error_code: 54", |it: DescribeAclsRequest, _| it);
        self.check("error_code: 54", |it: CreateAclsRequest, _| it.with_creations(one(|it| it)));
        self.check("error_code: 54", |it: DeleteAclsRequest, _| it.with_filters(one(|it| it)));
        self.check("entries: Some([])", |it: DescribeClientQuotasRequest, _| it);
        self.check("results: []", |it: DescribeUserScramCredentialsRequest, _| it);
    }
}

#[test]
fn everything_that_is_advertised_is_served() -> io::Result<()> {
    let server = Server::start(ONE_BROKER, &[])?;
    let mut client = server.connect(1)?;
    let advertised = client.call(&api_versions(), 4)?.api_keys;
    let untested = advertised.iter().map(|it| (it.api_key, it.min_version..=it.max_version)).collect();
    let mut sweep = Sweep { client, untested };
    sweep.records();
    sweep.offsets();
    sweep.groups();
    sweep.share_groups();
    sweep.transactions();
    sweep.topics();
    sweep.cluster();
    sweep.security();
    assert_eq!(sweep.untested, BTreeMap::new());
    Ok(())
}

#[test]
fn a_newer_client_learns_which_version_to_ask_in() -> io::Result<()> {
    let server = Server::start(ONE_BROKER, &[])?;
    let mut client = server.connect(1)?;
    client.0.write_all(&sized(&[0, 18, 0, 99, 0, 0, 0, 7, 0, 0, 1, 2, 3]))?;
    let response: ApiVersionsResponse = client.receive(0)?;
    assert_eq!(response.error_code, ErrorCode::UnsupportedVersion.code());
    assert!(response.api_keys.iter().any(|it| (it.api_key, it.max_version) == (18, 4)));
    Ok(())
}

#[test]
fn version_2_of_a_share_fetch_adds_the_acquire_mode() {
    let group = GroupId(StrBytes::from_string("g".repeat(200)));
    let request = ShareFetchRequest::default().with_group_id(Some(group)).with_batch_size(0x0102_0304);
    let old = frame(&request.with_topics(one(|it| it)), 1).split_off(4);
    let end = old.windows(4).position(|it| it == [1, 2, 3, 4]).expect("the batch size") + 4;
    let new = |mode| [&old[..3], &[2], &old[4..end], &[mode, 0], &old[end..]].concat();
    let decode = |bytes: Vec<u8>| kafka_lab_server::codec::decode(bytes.into()).map(|it| format!("{:?}", it.request));
    let plain = decode(old.clone()).expect("a request");
    assert!(plain.contains("BatchOptimized"), "{plain}");
    assert_eq!(decode(new(0)).as_ref(), Ok(&plain));
    assert_eq!(decode(new(1)), Ok(plain.replace("BatchOptimized", "RecordLimit")));
    assert!(decode(new(2)).is_err() && (0..end + 2).all(|length| decode(new(1)[..length].to_vec()).is_err()));
}

/// Kafka: `ControllerApis.deleteTopics`.
#[test]
fn a_topic_that_a_request_deletes_both_by_name_and_by_id_stays() -> io::Result<()> {
    use delete_topics_request::DeleteTopicState;
    let server = Server::start("version 4\ncluster brokers=1\ntopic orders\nwait 1s", &[])?;
    let mut client = server.connect(1)?;
    let all_topics = MetadataRequest::default().with_topics(None);
    let orders = client.call(&all_topics, 12)?.topics.remove(0);
    let by_name = DeleteTopicState::default().with_name(orders.name.clone());
    let by_id = DeleteTopicState::default().with_name(None).with_topic_id(orders.topic_id);
    let request = DeleteTopicsRequest::default().with_topics(vec![by_name, by_id]).with_timeout_ms(5_000);
    let responses = client.call(&request, 6)?.responses;
    let results: Vec<_> = responses.iter().map(|it| (&it.name, it.topic_id, it.error_code)).collect();
    assert_eq!(results, [(&orders.name, orders.topic_id, 42)]);
    assert_eq!(client.call(&all_topics, 12)?.topics[0].topic_id, orders.topic_id);
    Ok(())
}
