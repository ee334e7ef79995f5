//! The requests of a share group's members.
//!
//! Responses never name a new leader, so a client asks for metadata.

use super::fields::{code, id_of, reason, string, text};
use super::lists::{flatten, flatten_indexes, map, nest, nest_indexes};
use super::{CodecError, Converted, admin_call, arena};
use kafka_lab_model::ids::Offset;
use kafka_lab_sim::client::admin as api;
use kafka_lab_sim::client::{Batch, TopicPartition, TopicRef};
use kafka_lab_sim::features::AcquireMode;
use kafka_protocol::messages as wire;

/// Both requests have these fields, but with types of their own.
macro_rules! session {
    ($request:ident) => {{
        let topics = map($request.topics, |it| (TopicRef::Id(it.topic_id.into_bytes()), it.partitions));
        let partitions = flatten(topics, |partition| {
            let batches = map(partition.acknowledgement_batches, |it| api::AcknowledgementBatch {
                first_offset: Offset(it.first_offset),
                last_offset: Offset(it.last_offset),
                types: it.acknowledge_types,
            });
            (partition.partition_index, batches)
        })?;
        api::ShareAcknowledgeRequest {
            group_id: $request.group_id.map(string).unwrap_or_default(),
            member_id: $request.member_id.map(string).unwrap_or_default(),
            session_epoch: $request.share_session_epoch,
            partitions,
        }
    }};
}

/// Sorted, because a topic may only appear once.
fn partitions(result: &api::AdminResult<api::ShareResponse>) -> Vec<(TopicPartition, &api::SharePartitionData)> {
    let mut all = map(result.iter().flat_map(|it| &it.partitions), |it| (it.partition.clone(), it));
    all.sort_by_key(|(partition, _)| id_of(&partition.topic));
    all
}

pub(super) fn heartbeat(
    request: wire::ShareGroupHeartbeatRequest,
    _: i16,
) -> Converted<wire::ShareGroupHeartbeatResponse> {
    use wire::share_group_heartbeat_response::{Assignment, ShareGroupHeartbeatResponse, TopicPartitions};
    let request = api::ShareGroupHeartbeatRequest {
        group_id: string(request.group_id),
        member_id: string(request.member_id),
        member_epoch: request.member_epoch,
        rack_id: request.rack_id.map(string),
        subscribed_topic_names: request.subscribed_topic_names.map(|names| map(names, string)),
    };
    admin_call(request, |result, _| {
        let Ok(update) = &result else {
            return message!(ShareGroupHeartbeatResponse { error_code: code(&result), error_message: reason(&result) });
        };
        let assignment = update.assignment.as_deref().map(nest_indexes).map(|topics| {
            let topics = map(topics, |it| message!(TopicPartitions { topic_id: it.id, partitions: it.partitions }));
            message!(Assignment { topic_partitions: topics })
        });
        message!(ShareGroupHeartbeatResponse {
            member_id: Some(text(&update.member_id)),
            member_epoch: update.member_epoch,
            heartbeat_interval_ms: if update.member_epoch < 0 { 0 } else { update.heartbeat_interval_ms },
            assignment,
        })
    })
}

pub(super) fn fetch(request: wire::ShareFetchRequest, _: i16) -> Converted<wire::ShareFetchResponse> {
    use wire::share_fetch_response::{AcquiredRecords, LeaderIdAndEpoch, PartitionData, ShareFetchableTopicResponse};
    let acquire_mode = match request.share_acquire_mode {
        0 => AcquireMode::BatchOptimized,
        1 => AcquireMode::RecordLimit,
        _ => return Err(CodecError::Malformed("its acquire mode is unknown")),
    };
    let forgotten = map(request.forgotten_topics_data, |it| (TopicRef::Id(it.topic_id.into_bytes()), it.partitions));
    let request = api::ShareFetchRequest {
        session: session!(request),
        forgotten: flatten_indexes(forgotten)?,
        max_wait_ms: request.max_wait_ms,
        max_bytes: request.max_bytes,
        max_records: request.max_records,
        acquire_mode,
    };
    admin_call(request, |result, _| {
        let topics = nest(partitions(&result), |partition_index, data| {
            let acquired_records = map(&data.acquired, |it| {
                let (first_offset, last_offset) = (it.first_offset.0, it.last_offset.0);
                message!(AcquiredRecords { first_offset, last_offset, delivery_count: it.delivery_count })
            });
            message!(PartitionData {
                partition_index,
                error_code: code(&data.fetch_result),
                error_message: reason(&data.fetch_result),
                acknowledge_error_code: code(&data.acknowledge_result),
                acknowledge_error_message: reason(&data.acknowledge_result),
                current_leader: message!(LeaderIdAndEpoch { leader_id: -1, leader_epoch: -1 }),
                records: Some(arena::concat(data.batches.iter().map(Batch::encode))),
                acquired_records,
            })
        });
        let responses =
            map(topics, |it| message!(ShareFetchableTopicResponse { topic_id: it.id, partitions: it.partitions }));
        message!(wire::ShareFetchResponse {
            error_code: code(&result),
            error_message: reason(&result),
            acquisition_lock_timeout_ms: result.map_or(0, |it| it.acquisition_lock_timeout_ms),
            responses,
        })
    })
}

pub(super) fn acknowledge(request: wire::ShareAcknowledgeRequest, _: i16) -> Converted<wire::ShareAcknowledgeResponse> {
    use wire::share_acknowledge_response::{LeaderIdAndEpoch, PartitionData, ShareAcknowledgeTopicResponse};
    admin_call(session!(request), |result, _| {
        let topics = nest(partitions(&result), |partition_index, data| {
            message!(PartitionData {
                partition_index,
                error_code: code(&data.acknowledge_result),
                error_message: reason(&data.acknowledge_result),
                current_leader: message!(LeaderIdAndEpoch { leader_id: -1, leader_epoch: -1 }),
            })
        });
        let responses =
            map(topics, |it| message!(ShareAcknowledgeTopicResponse { topic_id: it.id, partitions: it.partitions }));
        message!(wire::ShareAcknowledgeResponse {
            error_code: code(&result),
            error_message: reason(&result),
            responses
        })
    })
}
