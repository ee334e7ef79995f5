//! Creating, growing, describing and deleting topics.

use super::configs::source_id;
use crate::codec::fields::{TOPIC_OPERATIONS, broker_ids, code, name_or_id, node_ids, reason, string, text};
use crate::codec::lists::{Rejected, distinct_by, keep_last, map, per_item, with_repeats};
use crate::codec::{Converted, admin_call};
use kafka_lab_sim::client::admin as api;
use kafka_lab_sim::client::{ErrorCode, PartitionMetadata};
use kafka_protocol::messages as wire;
use std::collections::BTreeSet;
use std::iter::zip;
use uuid::Uuid;
use wire::describe_topic_partitions_response::DescribeTopicPartitionsResponsePartition as DescribedPartition;

fn duplicate() -> api::AdminError {
    ErrorCode::InvalidRequest.because("Duplicate topic name.")
}

/// Also returns what is wrong with a topic that the engine's type can't express. The engine gets another mistake that
/// it refuses at the same point, so that errors which Kafka finds earlier still come first.
fn new_topic(mut topic: wire::create_topics_request::CreatableTopic) -> (api::NewTopic, Option<api::AdminError>) {
    let mut mistake = None;
    topic.assignments.sort_by_key(|it| it.partition_index);
    let assignments = map(zip(0.., topic.assignments), |(index, it)| {
        if it.partition_index == index {
            return node_ids(it.broker_ids);
        }
        mistake = Some(ErrorCode::InvalidReplicaAssignment.because("Number the partitions consecutively from 0."));
        Vec::new()
    });
    let configs = map(keep_last(map(topic.configs, |it| (string(it.name), it.value))), |(name, value)| {
        let Some(value) = value else {
            mistake = Some(ErrorCode::InvalidConfig.because(format!("{name} needs a value.")));
            return Default::default();
        };
        (name, string(value))
    });
    let topic = api::NewTopic {
        name: string(topic.name),
        num_partitions: Some(topic.num_partitions).filter(|count| *count != -1),
        replication_factor: Some(topic.replication_factor).filter(|factor| *factor != -1),
        assignments: Some(assignments).filter(|all| !all.is_empty()),
        configs,
    };
    (topic, mistake)
}

pub(in crate::codec) fn create(request: wire::CreateTopicsRequest, _: i16) -> Converted<wire::CreateTopicsResponse> {
    use wire::create_topics_response::{CreatableTopicConfigs, CreatableTopicResult};
    let wire::CreateTopicsRequest { topics, validate_only, timeout_ms, .. } = request;
    let mut names = Vec::new();
    let (topics, rejected) =
        Rejected::split(map(with_repeats(topics, |it| it.name.clone()), |(topic, is_repeated)| {
            let (topic, mistake) = new_topic(topic);
            names.push((text(&topic.name), mistake));
            if is_repeated { Err(duplicate()) } else { Ok(topic) }
        }));
    admin_call(api::CreateTopicsRequest { topics, validate_only, timeout_ms }, |result, _| {
        let topics = map(zip(names, rejected.merge(per_item(result))), |((name, mistake), result)| {
            let result = result.map_err(|error| mistake.filter(|it| it.error == error.error).unwrap_or(error));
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
    let topics = with_repeats(topics, |it| it.name.clone());
    let names = map(&topics, |(it, _)| text(&it.name));
    let (topics, rejected) = Rejected::split(map(topics, |(topic, is_repeated)| {
        let assignments = topic.assignments.map(|all| map(all, |it| node_ids(it.broker_ids)));
        let new = api::NewPartitions { topic: string(topic.name), total_count: topic.count, assignments };
        if is_repeated { Err(duplicate()) } else { Ok(new) }
    }));
    admin_call(api::CreatePartitionsRequest { topics, validate_only, timeout_ms }, |result, _| {
        let results = map(zip(names, rejected.merge(per_item(result))), |(name, result)| {
            message!(CreatePartitionsTopicResult { name, error_code: code(&result), error_message: reason(&result) })
        });
        message!(wire::CreatePartitionsResponse { results })
    })
}

pub(in crate::codec) fn delete(request: wire::DeleteTopicsRequest, _: i16) -> Converted<wire::DeleteTopicsResponse> {
    use wire::delete_topics_response::DeletableTopicResult;
    let mut requested = map(request.topics, |it| (it.name, it.topic_id));
    requested.extend(map(request.topic_names, |name| (Some(name), Uuid::nil())));
    let (topics, rejected) = Rejected::split(map(&requested, |(name, id)| {
        if name.is_some() != id.is_nil() {
            return Err(ErrorCode::InvalidRequest.because("Give a topic's name or its id."));
        }
        Ok(name_or_id(name.clone().unwrap_or_default(), *id))
    }));
    admin_call(api::DeleteTopicsRequest { topics, timeout_ms: request.timeout_ms }, |result, _| {
        let deletions = rejected.merge(per_item(result.map(|deletions| map(deletions, Ok))));
        let responses = map(zip(requested, deletions), |(asked, deletion)| {
            let api::TopicDeletion { topic, result } =
                deletion.unwrap_or_else(|error| api::TopicDeletion { topic: None, result: Err(error) });
            let (name, topic_id) = topic.map_or(asked, |(name, id)| (Some(text(&name)), Uuid::from_bytes(id)));
            message!(DeletableTopicResult { name, topic_id, error_code: code(&result), error_message: reason(&result) })
        });
        let responses = distinct_by(responses, |it| (it.name.clone(), it.topic_id, it.error_code));
        message!(wire::DeleteTopicsResponse { responses })
    })
}

fn described_partition(partition_index: i32, partition: &PartitionMetadata) -> DescribedPartition {
    message!(DescribedPartition {
        partition_index,
        leader_id: partition.leader.unwrap_or(-1).into(),
        leader_epoch: partition.leader_epoch.0,
        replica_nodes: broker_ids(&partition.replicas),
        isr_nodes: broker_ids(&partition.isr),
        eligible_leader_replicas: Some(broker_ids(&partition.elr)),
        last_known_elr: Some(broker_ids(&partition.last_known_elr)),
        offline_replicas: broker_ids(&partition.offline_replicas),
    })
}

/// Returns one page of the topics, in the order of their names.
pub(in crate::codec) fn describe(
    request: wire::DescribeTopicPartitionsRequest,
    _: i16,
) -> Converted<wire::DescribeTopicPartitionsResponse> {
    use wire::describe_topic_partitions_response::{Cursor, DescribeTopicPartitionsResponseTopic as Topic};
    /// `max.request.partition.size.limit`.
    const PAGE_PARTITIONS_MAX: i32 = 2_000;
    let names = Vec::from_iter(BTreeSet::from_iter(map(request.topics, |it| string(it.name))));
    let cursor = request.cursor.map(|it| (string(it.topic_name), it.partition_index));
    let is_valid =
        cursor.as_ref().is_none_or(|(name, index)| *index >= 0 && (names.is_empty() || names.contains(name)));
    let (first_topic, first_index) = cursor.unwrap_or_default();
    let mut room = request.response_partition_limit.clamp(1, PAGE_PARTITIONS_MAX) as usize;
    let topics = Some(names.clone()).filter(|names| !names.is_empty());
    admin_call(api::DescribeTopicPartitionsRequest { topics }, move |result, _| {
        let mut page = wire::DescribeTopicPartitionsResponse::default();
        let result = if is_valid { result } else { Err(ErrorCode::InvalidRequest.into()) };
        let Ok(results) = result else {
            return page.with_topics(map(names, |name| {
                message!(Topic { error_code: code(&result), name: Some(text(&name)) })
            }));
        };
        let name = |index: usize| results[index].as_ref().map_or_else(|_| &names[index], |it| &it.name);
        let mut topics = map(results.iter().enumerate(), |(index, result)| (name(index), result));
        topics.sort_by_key(|(name, _)| *name);
        for (name, result) in topics.into_iter().filter(|(name, _)| **name >= first_topic) {
            let cursor = |partition_index| Some(message!(Cursor { topic_name: text(name), partition_index }));
            if room == 0 {
                return page.with_next_cursor(cursor(0));
            }
            let all = zip(0.., result.iter().flat_map(|it| &it.partitions));
            let mut rest = all.skip_while(|(index, _)| *name == first_topic && *index < first_index);
            let partitions = map(rest.by_ref().take(room), |(index, it)| described_partition(index, it));
            room -= partitions.len();
            page.topics.push(message!(Topic {
                error_code: code(result),
                name: Some(text(name)),
                topic_id: result.as_ref().map_or(Uuid::nil(), |it| Uuid::from_bytes(it.id)),
                is_internal: result.as_ref().is_ok_and(|it| it.is_internal),
                partitions,
                topic_authorized_operations: TOPIC_OPERATIONS,
            }));
            if let Some((index, _)) = rest.next() {
                return page.with_next_cursor(cursor(index));
            }
        }
        page
    })
}
