//! What a client asks first: versions, brokers, leaders and coordinators.

use super::fields::{broker_ids, cluster_id, code, id_of, name_of, name_or_id, string, text};
use super::lists::{distinct, map};
use super::{CodecError, Converted, admin_call, call};
use kafka_lab_sim::client as api;
use kafka_protocol::messages as wire;
use std::iter::zip;
use uuid::Uuid;

pub(super) fn api_versions(_: wire::ApiVersionsRequest, version: i16) -> Converted<wire::ApiVersionsResponse> {
    use wire::api_versions_response::{ApiVersion, FinalizedFeatureKey, SupportedFeatureKey};
    admin_call(api::admin::ApiVersionsRequest, move |result, _| {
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
    let topics = request.topics.filter(|topics| version > 0 || !topics.is_empty());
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
                return message!(MetadataResponseTopic { error_code: code(result), name, topic_id });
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
            message!(MetadataResponseTopic { name, topic_id, is_internal: topic.is_internal, partitions })
        });
        message!(wire::MetadataResponse {
            brokers,
            cluster_id: Some(cluster_id(cluster.cluster_id)),
            controller_id: cluster.controller_id.unwrap_or(-1).into(),
            topics,
        })
    })
}

pub(super) fn find_coordinator(
    request: wire::FindCoordinatorRequest,
    version: i16,
) -> Converted<wire::FindCoordinatorResponse> {
    use wire::find_coordinator_response::Coordinator;
    let key_type = match request.key_type {
        0 => api::CoordinatorType::Group,
        1 => api::CoordinatorType::Transaction,
        _ => return Err(CodecError::Malformed("its coordinator type is unknown")),
    };
    let is_batched = version >= 4;
    let keys = map(if is_batched { request.coordinator_keys } else { vec![request.key] }, string);
    let request = api::FindCoordinatorRequest { key_type, keys: keys.clone() };
    call(request, variant!(FindCoordinator), move |results, context| {
        let mut coordinators = map(zip(keys, results), |(key, result)| {
            let (node, error_code) = (result.unwrap_or(-1), code(result));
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
