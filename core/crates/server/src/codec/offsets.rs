//! Committing and fetching a group's offsets.

use super::fields::{code, epoch, member, named, producer, string, text};
use super::lists::{distinct_by, flatten, flatten_indexes, keep_last, keys, map, nest};
use super::{Converted, call};
use kafka_lab_model::ids::Offset;
use kafka_lab_sim::client as api;
use kafka_protocol::messages as wire;
use kafka_protocol::messages::offset_fetch_response::{
    OffsetFetchResponseGroup, OffsetFetchResponsePartition, OffsetFetchResponsePartitions, OffsetFetchResponseTopic,
    OffsetFetchResponseTopics,
};
use kafka_protocol::protocol::StrBytes;
use std::iter::zip;

fn committed(offset: i64, leader_epoch: i32, metadata: Option<StrBytes>) -> api::OffsetAndMetadata {
    let metadata = string(metadata.unwrap_or_default());
    api::OffsetAndMetadata { offset: Offset(offset), leader_epoch: epoch(leader_epoch), metadata }
}

pub(super) fn commit(request: wire::OffsetCommitRequest, _: i16) -> Converted<wire::OffsetCommitResponse> {
    use wire::offset_commit_response::{OffsetCommitResponsePartition, OffsetCommitResponseTopic};
    let offsets = flatten(map(request.topics, |it| (named(it.name), it.partitions)), |it| {
        (it.partition_index, committed(it.committed_offset, it.committed_leader_epoch, it.committed_metadata))
    })?;
    let offsets = keep_last(offsets);
    let (names, generation) = (keys(&offsets), request.generation_id_or_member_epoch);
    let member = member(request.group_id, request.member_id, request.group_instance_id, generation);
    call(api::OffsetCommitRequest { member, offsets }, variant!(OffsetCommit), |results, _| {
        let topics = nest(zip(names, results), |partition_index, result| {
            message!(OffsetCommitResponsePartition { partition_index, error_code: code(result) })
        });
        let topics = map(topics, |it| message!(OffsetCommitResponseTopic { name: it.name, partitions: it.partitions }));
        message!(wire::OffsetCommitResponse { topics })
    })
}

pub(super) fn commit_in_transaction(
    request: wire::TxnOffsetCommitRequest,
    _: i16,
) -> Converted<wire::TxnOffsetCommitResponse> {
    use wire::txn_offset_commit_response::{TxnOffsetCommitResponsePartition, TxnOffsetCommitResponseTopic};
    let offsets = flatten(map(request.topics, |it| (named(it.name), it.partitions)), |it| {
        (it.partition_index, committed(it.committed_offset, it.committed_leader_epoch, it.committed_metadata))
    })?;
    let offsets = keep_last(offsets);
    let (names, generation) = (keys(&offsets), request.generation_id_or_member_epoch);
    let member = member(request.group_id, request.member_id, request.group_instance_id, generation);
    let request = api::TxnOffsetCommitRequest {
        transactional_id: string(request.transactional_id),
        producer: producer(request.producer_id, request.producer_epoch),
        commit: api::OffsetCommitRequest { member, offsets },
    };
    call(request, variant!(TxnOffsetCommit), |results, _| {
        let topics = nest(zip(names, results), |partition_index, result| {
            message!(TxnOffsetCommitResponsePartition { partition_index, error_code: code(result) })
        });
        let topics =
            map(topics, |it| message!(TxnOffsetCommitResponseTopic { name: it.name, partitions: it.partitions }));
        message!(wire::TxnOffsetCommitResponse { topics })
    })
}

pub(super) fn fetch(request: wire::OffsetFetchRequest, version: i16) -> Converted<wire::OffsetFetchResponse> {
    let is_batched = version >= 8;
    let requested = if is_batched {
        map(request.groups, |group| {
            let topics = group.topics.map(|all| map(all, |it| (named(it.name), it.partition_indexes)));
            (member(group.group_id, group.member_id.unwrap_or_default(), None, group.member_epoch), topics)
        })
    } else {
        let topics = request.topics.map(|all| map(all, |it| (named(it.name), it.partition_indexes)));
        vec![(member(request.group_id, StrBytes::new(), None, -1), topics)]
    };
    let mut groups = Vec::new();
    for (member, topics) in distinct_by(requested, |(member, _)| member.group_id.clone()) {
        groups.push((member, topics.map(flatten_indexes).transpose()?));
    }
    let request = api::OffsetFetchRequest { groups: groups.clone(), require_stable: request.require_stable };
    call(request, variant!(OffsetFetch), move |results, _| {
        let mut groups = map(zip(groups, results), |((member, partitions), result)| {
            let offsets = match result {
                // This version has no error for the group.
                Err(error) if version < 2 => map(partitions.unwrap_or_default(), |name| (name, Err(*error))),
                _ => result.clone().unwrap_or_default(),
            };
            let (group_id, topics) = (text(&member.group_id), fetched_topics(offsets));
            message!(OffsetFetchResponseGroup { group_id, topics, error_code: code(result) })
        });
        groups.pop_if(|_| !is_batched).map_or_else(|| message!(wire::OffsetFetchResponse { groups }), unbatched)
    })
}

fn fetched_topics(offsets: api::FetchedOffsets) -> Vec<OffsetFetchResponseTopics> {
    let topics = nest(offsets, |partition_index, result| match &result {
        Ok(Some(it)) => message!(OffsetFetchResponsePartitions {
            partition_index,
            committed_offset: it.offset.0,
            committed_leader_epoch: it.leader_epoch.map_or(-1, |epoch| epoch.0),
            metadata: Some(text(&it.metadata)),
        }),
        _ => {
            message!(OffsetFetchResponsePartitions { partition_index, committed_offset: -1, error_code: code(&result) })
        }
    });
    map(topics, |it| message!(OffsetFetchResponseTopics { name: it.name, partitions: it.partitions }))
}

fn unbatched(group: OffsetFetchResponseGroup) -> wire::OffsetFetchResponse {
    let topics = map(group.topics, |topic| {
        let partitions = map(topic.partitions, |it| {
            message!(OffsetFetchResponsePartition {
                partition_index: it.partition_index,
                committed_offset: it.committed_offset,
                committed_leader_epoch: it.committed_leader_epoch,
                metadata: it.metadata,
                error_code: it.error_code,
            })
        });
        message!(OffsetFetchResponseTopic { name: topic.name, partitions })
    });
    message!(wire::OffsetFetchResponse { topics, error_code: group.error_code })
}
