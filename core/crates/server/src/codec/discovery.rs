//! What a client asks first: versions, brokers, leaders and coordinators.

use super::fields::{
    CLUSTER_OPERATIONS, TOPIC_OPERATIONS, broker_ids, cluster_id, code, id_of, name_of, name_or_id, operations, string,
    text,
};
use super::lists::{distinct, map};
use super::{Converted, admin_call, call};
use kafka_lab_sim::client as api;
use kafka_protocol::messages as wire;
use std::iter::zip;
use uuid::Uuid;

pub(super) fn api_versions(request: wire::ApiVersionsRequest, version: i16) -> Converted<wire::ApiVersionsResponse> {
    use wire::api_versions_response::{ApiVersion, FinalizedFeatureKey, SupportedFeatureKey};
    let is_word = |text: &str| {
        let is_inner = |it: char| it == '-' || it == '.';
        !text.is_empty()
            && text.trim_matches(is_inner) == text
            && text.chars().all(|it| it.is_ascii_alphanumeric() || is_inner(it))
    };
    let is_valid = version < 3 || is_word(&request.client_software_name) && is_word(&request.client_software_version);
    admin_call(api::admin::ApiVersionsRequest, move |result, _| {
        if !is_valid {
            return message!(wire::ApiVersionsResponse { error_code: api::ErrorCode::InvalidRequest.code() });
        }
        let api_keys = map(super::served_apis(), |(key, versions)| {
            // Kafka does this too, because older librdkafka wouldn't compress otherwise (KAFKA-18659).
            let min_version = if key == api::ApiKey::Produce { 0 } else { *versions.start() };
            message!(ApiVersion { api_key: key as i16, min_version, max_version: *versions.end() })
        });
        let features = || result.iter().flat_map(|it| &it.features);
        // Before version 4, a range can't start at 0.
        let supported_features = map(features().filter(|it| version >= 4 || it.min_version > 0), |it| {
            message!(SupportedFeatureKey {
                name: text(it.name),
                min_version: it.min_version,
                max_version: it.max_version
            })
        });
        let finalized_features = map(features().filter(|it| it.finalized_level > 0), |it| {
            let level = it.finalized_level;
            message!(FinalizedFeatureKey { name: text(it.name), min_version_level: level, max_version_level: level })
        });
        message!(wire::ApiVersionsResponse {
            error_code: code(&result),
            api_keys,
            supported_features,
            finalized_features,
            finalized_features_epoch: result.map_or(-1, |it| it.epoch),
        })
    })
}

pub(super) fn metadata(request: wire::MetadataRequest, version: i16) -> Converted<wire::MetadataResponse> {
    use wire::metadata_response::{MetadataResponseBroker, MetadataResponsePartition, MetadataResponseTopic};
    // Version 0 has no null, and asks for all topics with an empty list.
    let mut topics = request.topics.filter(|topics| version > 0 || !topics.is_empty());
    // If a request has ids, its names are ignored.
    if let Some(all) = topics.as_mut().filter(|all| all.iter().any(|it| !it.topic_id.is_nil())) {
        all.retain(|it| !it.topic_id.is_nil());
    }
    let topic_authorized_operations = operations(TOPIC_OPERATIONS, request.include_topic_authorized_operations);
    let cluster_authorized_operations = operations(CLUSTER_OPERATIONS, request.include_cluster_authorized_operations);
    let topics = topics.map(|all| distinct(map(all, |it| name_or_id(it.name.unwrap_or_default(), it.topic_id))));
    let requested = topics.clone().unwrap_or_default();
    let request = api::MetadataRequest { topics, allow_auto_topic_creation: request.allow_auto_topic_creation };
    call(request, variant!(Metadata), move |result, context| {
        let Ok(cluster) = result else { return message!(wire::MetadataResponse { error_code: code(result) }) };
        let brokers = map(&cluster.brokers, |(node, rack)| {
            let (host, port) = context.address(*node);
            message!(MetadataResponseBroker { node_id: (*node).into(), host, port, rack: rack.as_deref().map(text) })
        });
        let topics = map(cluster.topics.iter().enumerate(), |(index, result)| {
            let Ok(topic) = result else {
                let (name, topic_id) = requested.get(index).map(|it| (name_of(it), id_of(it))).unwrap_or_default();
                let topic_authorized_operations = operations(topic_authorized_operations, name.is_some());
                return message!(MetadataResponseTopic {
                    error_code: code(result),
                    name,
                    topic_id,
                    topic_authorized_operations
                });
            };
            let partitions = map(zip(0.., &topic.partitions), |(partition_index, it)| {
                message!(MetadataResponsePartition {
                    error_code: code(&it.leader),
                    partition_index,
                    leader_id: it.leader.unwrap_or(-1).into(),
                    leader_epoch: it.leader_epoch.0,
                    replica_nodes: broker_ids(&it.replicas),
                    isr_nodes: broker_ids(&it.isr),
                    offline_replicas: broker_ids(&it.offline_replicas),
                })
            });
            let (name, topic_id) = (Some(text(&topic.name)), Uuid::from_bytes(topic.id));
            message!(MetadataResponseTopic {
                name,
                topic_id,
                is_internal: topic.is_internal,
                partitions,
                topic_authorized_operations
            })
        });
        message!(wire::MetadataResponse {
            brokers,
            cluster_id: Some(cluster_id(cluster.cluster_id)),
            controller_id: cluster.controller_id.unwrap_or(-1).into(),
            topics,
            cluster_authorized_operations,
        })
    })
}

pub(super) fn find_coordinator(
    request: wire::FindCoordinatorRequest,
    version: i16,
) -> Converted<wire::FindCoordinatorResponse> {
    use wire::find_coordinator_response::Coordinator;
    let key_type = match request.key_type {
        0 => Some(api::CoordinatorType::Group),
        1 => Some(api::CoordinatorType::Transaction),
        // Only brokers look for a share coordinator.
        _ => None,
    };
    let is_batched = version >= 4;
    let keys = map(if is_batched { request.coordinator_keys } else { vec![request.key] }, string);
    let request =
        api::FindCoordinatorRequest { key_type: key_type.unwrap_or(api::CoordinatorType::Group), keys: keys.clone() };
    call(request, variant!(FindCoordinator), move |results, context| {
        let mut coordinators = map(zip(keys, results), |(key, result)| {
            let result = key_type.map_or(Err(api::ErrorCode::InvalidRequest.into()), |_| *result);
            let (node, error_code) = (result.unwrap_or(-1), code(&result));
            let (host, port) = context.address(node);
            message!(Coordinator { key: key.into(), node_id: node.into(), host, port, error_code, error_message: None })
        });
        match coordinators.pop_if(|_| !is_batched) {
            Some(Coordinator { node_id, host, port, error_code, error_message, .. }) => {
                message!(wire::FindCoordinatorResponse { node_id, host, port, error_code, error_message })
            }
            None => message!(wire::FindCoordinatorResponse { coordinators }),
        }
    })
}
