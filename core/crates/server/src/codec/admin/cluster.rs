//! The cluster's brokers, quorum and features.

use crate::codec::fields::{CLUSTER_OPERATIONS, cluster_id, code, operations, reason, string, text};
use crate::codec::lists::{keys, map};
use crate::codec::{Converted, admin_call};
use kafka_lab_sim::client::ErrorCode;
use kafka_lab_sim::client::admin as api;
use kafka_protocol::messages as wire;
use uuid::Uuid;

pub(in crate::codec) fn describe(
    request: wire::DescribeClusterRequest,
    _: i16,
) -> Converted<wire::DescribeClusterResponse> {
    use wire::describe_cluster_response::{DescribeClusterBroker, DescribeClusterResponse};
    const BROKER_ENDPOINT: i8 = 1;
    const CONTROLLER_ENDPOINT: i8 = 2;
    admin_call(api::DescribeClusterRequest, move |mut result, context| {
        if request.endpoint_type != BROKER_ENDPOINT {
            let is_known = request.endpoint_type == CONTROLLER_ENDPOINT;
            let error = if is_known { ErrorCode::MismatchedEndpointType } else { ErrorCode::UnsupportedEndpointType };
            result = Err(error.because("Only the lab's brokers have ports."));
        }
        let Ok(cluster) = result else {
            return message!(DescribeClusterResponse { error_code: code(&result), error_message: reason(&result) });
        };
        let fenced = cluster.fenced_brokers.iter().filter(|_| request.include_fenced_brokers).map(|it| (it, true));
        let brokers = map(cluster.brokers.iter().map(|it| (it, false)).chain(fenced), |((node, rack), is_fenced)| {
            let ((host, port), rack) = (context.address(*node), rack.as_deref().map(text));
            message!(DescribeClusterBroker { broker_id: (*node).into(), host, port, rack, is_fenced })
        });
        let controller_id = cluster.controller_id.unwrap_or(-1).into();
        message!(DescribeClusterResponse {
            cluster_id: cluster_id(cluster.cluster_id),
            controller_id,
            brokers,
            cluster_authorized_operations: operations(
                CLUSTER_OPERATIONS,
                request.include_cluster_authorized_operations
            )
        })
    })
}

pub(in crate::codec) fn describe_quorum(
    request: wire::DescribeQuorumRequest,
    version: i16,
) -> Converted<wire::DescribeQuorumResponse> {
    use wire::describe_quorum_response::{DescribeQuorumResponse, PartitionData, ReplicaState, TopicData};
    const TOPIC: &str = "__cluster_metadata";
    let requested = request
        .topics
        .iter()
        .flat_map(|topic| topic.partitions.iter().map(|it| (topic.topic_name.as_str(), it.partition_index)));
    let is_known = requested.eq([(TOPIC, 0)]);
    admin_call(api::DescribeQuorumRequest, move |result, _| {
        if !is_known {
            let error_code = ErrorCode::UnknownTopicOrPartition.code();
            let topics = map(request.topics, |topic| {
                let partitions = map(topic.partitions, |it| {
                    message!(PartitionData { partition_index: it.partition_index, error_code })
                });
                message!(TopicData { topic_name: topic.topic_name, partitions })
            });
            return message!(DescribeQuorumResponse { topics });
        }
        let Ok(quorum) = result else {
            return message!(DescribeQuorumResponse { error_code: code(&result), error_message: reason(&result) });
        };
        let state = |replica: api::QuorumReplica| {
            let last_fetch_timestamp = replica.last_fetch.map_or(-1, |time| time.0);
            message!(ReplicaState {
                replica_id: replica.id.into(),
                replica_directory_id: if version >= 2 { Uuid::from_bytes(replica.directory_id) } else { Uuid::nil() },
                log_end_offset: replica.log_end_offset.map_or(-1, |offset| offset.0),
                last_fetch_timestamp,
                last_caught_up_timestamp: last_fetch_timestamp,
            })
        };
        let partition = message!(PartitionData {
            leader_id: quorum.leader_id.into(),
            leader_epoch: quorum.leader_epoch,
            high_watermark: quorum.high_watermark.0,
            current_voters: map(quorum.voters, state),
            observers: map(quorum.observers, state),
        });
        let topic = message!(TopicData { topic_name: text(TOPIC), partitions: vec![partition] });
        message!(DescribeQuorumResponse { topics: vec![topic] })
    })
}

pub(in crate::codec) fn update_features(
    request: wire::UpdateFeaturesRequest,
    _: i16,
) -> Converted<wire::UpdateFeaturesResponse> {
    use wire::update_features_response::UpdatableFeatureResult;
    const UPGRADE: i8 = 1;
    const UNSAFE_DOWNGRADE: i8 = 3;
    let wire::UpdateFeaturesRequest { feature_updates, validate_only, timeout_ms, .. } = request;
    let allow_downgrade = feature_updates.iter().any(|it| it.allow_downgrade || it.upgrade_type != UPGRADE);
    let is_valid = feature_updates.iter().all(|it| (UPGRADE..=UNSAFE_DOWNGRADE).contains(&it.upgrade_type));
    let levels = map(feature_updates, |it| (string(it.feature), it.max_version_level));
    let names = keys(&levels);
    admin_call(api::UpdateFeaturesRequest { levels, allow_downgrade, validate_only, timeout_ms }, move |result, _| {
        let result = if is_valid {
            result
        } else {
            Err(ErrorCode::InvalidUpdateVersion.because("The upgrade type is unknown."))
        };
        let error_code = code(&result);
        let results = map(names.into_iter().filter(|_| result.is_ok()), |name| {
            message!(UpdatableFeatureResult { feature: name.into(), error_code })
        });
        message!(wire::UpdateFeaturesResponse { error_code, error_message: reason(&result), results })
    })
}
