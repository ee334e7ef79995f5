//! Partitions' logs, leaders and replicas.

use crate::codec::fields::{broker_ids, code, named, node_ids, reason, text};
use crate::codec::lists::{flatten, flatten_indexes, keep_last, keys, map, nest, per_item};
use crate::codec::{CodecError, Converted, admin_call};
use kafka_lab_model::ids::Offset;
use kafka_lab_sim::client::admin as api;
use kafka_lab_sim::client::{ErrorCode, TopicRef};
use kafka_lab_sim::command::ElectionType;
use kafka_protocol::messages as wire;
use std::collections::HashSet;
use std::iter::zip;

/// Whether a listing includes a partition. Without topics, it includes all.
fn selection(topics: Option<Vec<(TopicRef, Vec<i32>)>>) -> Result<impl Fn(&api::PartitionName) -> bool, CodecError> {
    let selected: Option<HashSet<api::PartitionName>> =
        topics.map(flatten_indexes).transpose()?.map(HashSet::from_iter);
    Ok(move |name: &api::PartitionName| selected.as_ref().is_none_or(|it| it.contains(name)))
}

pub(in crate::codec) fn delete_records(
    request: wire::DeleteRecordsRequest,
    _: i16,
) -> Converted<wire::DeleteRecordsResponse> {
    use wire::delete_records_response::{DeleteRecordsPartitionResult, DeleteRecordsTopicResult};
    let topics = map(request.topics, |it| (named(it.name), it.partitions));
    let partitions = keep_last(flatten(topics, |it| (it.partition_index, Offset(it.offset)))?);
    let names = keys(&partitions);
    admin_call(api::DeleteRecordsRequest { partitions, timeout_ms: request.timeout_ms }, |result, _| {
        let topics = nest(zip(names, per_item(result)), |partition_index, result| {
            let (error_code, low_watermark) = (code(&result), result.map_or(-1, |offset| offset.0));
            message!(DeleteRecordsPartitionResult { partition_index, low_watermark, error_code })
        });
        let topics = map(topics, |it| message!(DeleteRecordsTopicResult { name: it.name, partitions: it.partitions }));
        message!(wire::DeleteRecordsResponse { topics })
    })
}

pub(in crate::codec) fn describe_log_dirs(
    request: wire::DescribeLogDirsRequest,
    _: i16,
) -> Converted<wire::DescribeLogDirsResponse> {
    use wire::describe_log_dirs_response::{DescribeLogDirsPartition, DescribeLogDirsResult, DescribeLogDirsTopic};
    let is_selected = selection(request.topics.map(|all| map(all, |it| (named(it.topic), it.partitions))))?;
    admin_call(api::DescribeLogDirsRequest, move |result, _| {
        let replicas = result.iter().flat_map(|it| &it.replicas).filter(|it| is_selected(&it.partition));
        let topics = nest(replicas.map(|it| (it.partition.clone(), it.size_bytes)), |partition_index, size| {
            message!(DescribeLogDirsPartition { partition_index, partition_size: size.cast_signed() })
        });
        let topics = map(topics, |it| message!(DescribeLogDirsTopic { name: it.name, partitions: it.partitions }));
        let sizes = result.as_ref().map(|it| [it.total_bytes, it.usable_bytes].map(u64::cast_signed));
        let ([total_bytes, usable_bytes], log_dir) = (sizes.unwrap_or([-1; 2]), text(api::LOG_DIR));
        let folder =
            message!(DescribeLogDirsResult { error_code: code(&result), log_dir, topics, total_bytes, usable_bytes });
        message!(wire::DescribeLogDirsResponse { results: vec![folder] })
    })
}

pub(in crate::codec) fn elect_leaders(
    request: wire::ElectLeadersRequest,
    version: i16,
) -> Converted<wire::ElectLeadersResponse> {
    use wire::elect_leaders_response::{PartitionResult, ReplicaElectionResult};
    let election_type = match request.election_type {
        0 => Ok(ElectionType::Preferred),
        1 => Ok(ElectionType::Unclean),
        _ => Err(ErrorCode::InvalidRequest.because("The election type is unknown.")),
    };
    let topics = request.topic_partitions.map(|all| map(all, |it| (named(it.topic), it.partitions)));
    let names = topics.map(flatten_indexes).transpose()?;
    let request = api::ElectLeadersRequest {
        election_type: election_type.clone().unwrap_or(ElectionType::Preferred),
        partitions: if election_type.is_ok() { names.clone() } else { Some(Vec::new()) },
        timeout_ms: request.timeout_ms,
    };
    admin_call(request, move |result, _| {
        let (result, is_for_all) = (election_type.and(result), names.is_none());
        let error_code = if version >= 1 { code(&result) } else { 0 };
        let results = result.unwrap_or_else(|error| map(names.unwrap_or_default(), |name| (name, Err(error.clone()))));
        let topics = nest(results, |partition_id, result| {
            message!(PartitionResult { partition_id, error_code: code(&result), error_message: reason(&result) })
        });
        let topics = map(topics, |mut topic| {
            topic.partitions.retain(|it| !is_for_all || it.error_code != ErrorCode::ElectionNotNeeded.code());
            message!(ReplicaElectionResult { topic: topic.name, partition_result: topic.partitions })
        });
        message!(wire::ElectLeadersResponse { error_code, replica_election_results: topics })
    })
}

pub(in crate::codec) fn alter_reassignments(
    request: wire::AlterPartitionReassignmentsRequest,
    _: i16,
) -> Converted<wire::AlterPartitionReassignmentsResponse> {
    use wire::alter_partition_reassignments_response::{ReassignablePartitionResponse, ReassignableTopicResponse};
    let wire::AlterPartitionReassignmentsRequest { allow_replication_factor_change, timeout_ms, .. } = request;
    let topics = map(request.topics, |it| (named(it.name), it.partitions));
    let partitions = flatten(topics, |it| (it.partition_index, it.replicas.map(node_ids)))?;
    let names = keys(&partitions);
    let request = api::AlterPartitionReassignmentsRequest { partitions, allow_replication_factor_change, timeout_ms };
    // Kafka only repeats it if it has had something to do.
    let allow_replication_factor_change = allow_replication_factor_change || names.is_empty();
    admin_call(request, move |result, _| {
        let topics = nest(zip(names, result.iter().flatten()), |partition_index, it| {
            message!(ReassignablePartitionResponse { partition_index, error_code: code(it), error_message: reason(it) })
        });
        let responses =
            map(topics, |it| message!(ReassignableTopicResponse { name: it.name, partitions: it.partitions }));
        message!(wire::AlterPartitionReassignmentsResponse {
            allow_replication_factor_change,
            error_code: code(&result),
            error_message: reason(&result),
            responses,
        })
    })
}

pub(in crate::codec) fn list_reassignments(
    request: wire::ListPartitionReassignmentsRequest,
    _: i16,
) -> Converted<wire::ListPartitionReassignmentsResponse> {
    use wire::list_partition_reassignments_response::{OngoingPartitionReassignment, OngoingTopicReassignment};
    let is_selected = selection(request.topics.map(|all| map(all, |it| (named(it.name), it.partition_indexes))))?;
    admin_call(api::ListPartitionReassignmentsRequest { timeout_ms: request.timeout_ms }, move |result, _| {
        let (error_code, error_message) = (code(&result), reason(&result));
        let topics = nest(result.into_iter().flatten().filter(|(name, _)| is_selected(name)), |partition_index, it| {
            message!(OngoingPartitionReassignment {
                partition_index,
                replicas: broker_ids(&it.replicas),
                adding_replicas: broker_ids(&it.adding),
                removing_replicas: broker_ids(&it.removing),
            })
        });
        let topics = map(topics, |it| message!(OngoingTopicReassignment { name: it.name, partitions: it.partitions }));
        message!(wire::ListPartitionReassignmentsResponse { error_code, error_message, topics })
    })
}
