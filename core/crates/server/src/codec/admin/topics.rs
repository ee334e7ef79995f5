//! Creating, growing, describing and deleting topics.

use super::configs::source_id;
use crate::codec::fields::{broker_ids, code, id_of, name_of, name_or_id, named, node_ids, reason, string, text};
use crate::codec::lists::{Rejected, distinct, map, per_item};
use crate::codec::{Converted, admin_call};
use kafka_lab_sim::client::Errors;
use kafka_lab_sim::client::admin as api;
use kafka_protocol::messages as wire;
use std::iter::zip;
use uuid::Uuid;

fn new_topic(mut topic: wire::create_topics_request::CreatableTopic) -> api::AdminResult<api::NewTopic> {
    topic.assignments.sort_by_key(|it| it.partition_index);
    if zip(0.., &topic.assignments).any(|(index, it)| it.partition_index != index) {
        return Err(Errors::InvalidReplicaAssignment.because("Number the partitions consecutively from 0."));
    }
    let configs = topic.configs.into_iter().map(|it| match it.value {
        Some(value) => Ok((string(it.name), string(value))),
        None => Err(Errors::InvalidConfig.because(format!("{} needs a value.", it.name))),
    });
    Ok(api::NewTopic {
        name: string(topic.name),
        num_partitions: Some(topic.num_partitions).filter(|count| *count != -1),
        replication_factor: Some(topic.replication_factor).filter(|factor| *factor != -1),
        assignments: Some(map(topic.assignments, |it| node_ids(it.broker_ids))).filter(|all| !all.is_empty()),
        configs: configs.collect::<Result<_, _>>()?,
    })
}

pub(in crate::codec) fn create(request: wire::CreateTopicsRequest, _: i16) -> Converted<wire::CreateTopicsResponse> {
    use wire::create_topics_response::{CreatableTopicConfigs, CreatableTopicResult};
    let wire::CreateTopicsRequest { topics, validate_only, timeout_ms, .. } = request;
    let names = map(&topics, |it| text(&it.name));
    let (topics, rejected) = Rejected::split(map(topics, new_topic));
    admin_call(api::CreateTopicsRequest { topics, validate_only, timeout_ms }, |result, _| {
        let topics = map(zip(names, rejected.merge(per_item(result))), |(name, result)| {
            let (error_code, error_message) = (code(&result), reason(&result));
            let Ok(topic) = result else { return message!(CreatableTopicResult { name, error_code, error_message }) };
            let configs = map(topic.configs, |it| {
                let (name, value) = (text(&it.name), it.value.as_deref().map(text));
                message!(CreatableTopicConfigs { name, value, config_source: source_id(it.source()) })
            });
            message!(CreatableTopicResult {
                name,
                error_message,
                topic_id: Uuid::from_bytes(topic.id),
                num_partitions: topic.num_partitions,
                replication_factor: topic.replication_factor,
                configs: Some(configs),
            })
        });
        message!(wire::CreateTopicsResponse { topics })
    })
}

pub(in crate::codec) fn create_partitions(
    request: wire::CreatePartitionsRequest,
    _: i16,
) -> Converted<wire::CreatePartitionsResponse> {
    use wire::create_partitions_response::CreatePartitionsTopicResult;
    let wire::CreatePartitionsRequest { topics, validate_only, timeout_ms, .. } = request;
    let names = map(&topics, |it| text(&it.name));
    let topics = map(topics, |topic| api::NewPartitions {
        topic: string(topic.name),
        total_count: topic.count,
        assignments: topic.assignments.map(|all| map(all, |it| node_ids(it.broker_ids))),
    });
    admin_call(api::CreatePartitionsRequest { topics, validate_only, timeout_ms }, |result, _| {
        let results = map(zip(names, per_item(result)), |(name, result)| {
            message!(CreatePartitionsTopicResult { name, error_code: code(&result), error_message: reason(&result) })
        });
        message!(wire::CreatePartitionsResponse { results })
    })
}

pub(in crate::codec) fn delete(request: wire::DeleteTopicsRequest, _: i16) -> Converted<wire::DeleteTopicsResponse> {
    use wire::delete_topics_response::DeletableTopicResult;
    let mut topics = map(request.topics, |it| name_or_id(it.name.unwrap_or_default(), it.topic_id));
    topics.extend(map(request.topic_names, named));
    admin_call(api::DeleteTopicsRequest { topics: topics.clone(), timeout_ms: request.timeout_ms }, |result, _| {
        let responses = map(zip(topics, per_item(result)), |(topic, result)| {
            let (name, topic_id) = (name_of(&topic), id_of(&topic));
            message!(DeletableTopicResult { name, topic_id, error_code: code(&result), error_message: reason(&result) })
        });
        message!(wire::DeleteTopicsResponse { responses })
    })
}

/// Everything is on the first page, so a client never has a cursor.
pub(in crate::codec) fn describe(
    request: wire::DescribeTopicPartitionsRequest,
    _: i16,
) -> Converted<wire::DescribeTopicPartitionsResponse> {
    use wire::describe_topic_partitions_response::{
        DescribeTopicPartitionsResponsePartition as Partition, DescribeTopicPartitionsResponseTopic as Topic,
    };
    let names = distinct(map(request.topics, |it| string(it.name)));
    let topics = Some(names.clone()).filter(|names| !names.is_empty());
    admin_call(api::DescribeTopicPartitionsRequest { topics }, move |result, _| {
        let results = result.unwrap_or_else(|error| vec![Err(error); names.len()]);
        let topics = map(results.iter().enumerate(), |(index, result)| {
            let Ok(topic) = result else {
                return message!(Topic { error_code: code(result), name: names.get(index).map(|name| text(name)) });
            };
            let partitions = map(zip(0.., &topic.partitions), |(partition_index, it)| {
                message!(Partition {
                    partition_index,
                    leader_id: it.leader.unwrap_or(-1).into(),
                    leader_epoch: it.leader_epoch.0,
                    replica_nodes: broker_ids(&it.replicas),
                    isr_nodes: broker_ids(&it.isr),
                    eligible_leader_replicas: Some(broker_ids(&it.elr)),
                    last_known_elr: Some(broker_ids(&it.last_known_elr)),
                    offline_replicas: broker_ids(&it.offline_replicas),
                })
            });
            let (name, topic_id) = (Some(text(&topic.name)), Uuid::from_bytes(topic.id));
            message!(Topic { name, topic_id, is_internal: topic.is_internal, partitions })
        });
        message!(wire::DescribeTopicPartitionsResponse { topics })
    })
}
