//! Describing share groups, and reading and changing their start offsets.

use crate::codec::fields::{GROUP_OPERATIONS, code, named, operations, reason, string, text};
use crate::codec::lists::{distinct, distinct_by, flatten, flatten_indexes, keys, map, nest, nest_with_ids, per_item};
use crate::codec::{Converted, admin_call};
use kafka_lab_model::ids::Offset;
use kafka_lab_sim::client::admin as api;
use kafka_protocol::messages as wire;
use std::iter::zip;
use uuid::Uuid;

pub(in crate::codec) fn describe(
    request: wire::ShareGroupDescribeRequest,
    _: i16,
) -> Converted<wire::ShareGroupDescribeResponse> {
    use wire::share_group_describe_response::{Assignment, DescribedGroup, Member, TopicPartitions};
    let names = distinct(map(request.group_ids, string));
    let authorized_operations = operations(GROUP_OPERATIONS, request.include_authorized_operations);
    admin_call(api::ShareGroupDescribeRequest { groups: names.clone() }, move |result, context| {
        let groups = map(zip(names, per_item(result)), |(name, result)| {
            let (group_id, error_code) = (text(&name), code(&result));
            let Ok(group) = result else {
                return message!(DescribedGroup { group_id, error_code, error_message: reason(&result) });
            };
            let members = map(group.members, |it| {
                let topic_partitions = map(nest_with_ids(&it.assignment, &group.topic_ids), |it| {
                    message!(TopicPartitions { topic_id: it.id, topic_name: it.name, partitions: it.partitions })
                });
                message!(Member {
                    member_id: it.member_id.into(),
                    member_epoch: it.epoch.unwrap_or(-1),
                    client_id: it.client_id.into(),
                    client_host: context.client_host(),
                    subscribed_topic_names: map(it.subscribed_topics, |name| text(&name)),
                    assignment: message!(Assignment { topic_partitions }),
                })
            });
            let (group_epoch, assignment_epoch) = group.epochs.unwrap_or_default();
            let (group_state, assignor_name) = (group.listing.state.into(), group.assignor.into());
            message!(DescribedGroup {
                group_id,
                group_state,
                group_epoch,
                assignment_epoch,
                assignor_name,
                members,
                authorized_operations
            })
        });
        message!(wire::ShareGroupDescribeResponse { groups })
    })
}

pub(in crate::codec) fn describe_offsets(
    request: wire::DescribeShareGroupOffsetsRequest,
    _: i16,
) -> Converted<wire::DescribeShareGroupOffsetsResponse> {
    use wire::describe_share_group_offsets_response::{
        DescribeShareGroupOffsetsResponseGroup as Group, DescribeShareGroupOffsetsResponsePartition as Partition,
        DescribeShareGroupOffsetsResponseTopic as Topic,
    };
    let mut groups = Vec::new();
    for group in distinct_by(request.groups, |it| it.group_id.clone()) {
        let topics = group.topics.map(|all| map(all, |it| (named(it.topic_name), it.partitions)));
        groups.push((string(group.group_id), topics.map(flatten_indexes).transpose()?));
    }
    let names = keys(&groups);
    admin_call(api::DescribeShareGroupOffsetsRequest { groups }, |result, _| {
        let groups = map(zip(names, per_item(result)), |(name, result)| {
            let offsets = result.as_deref().unwrap_or_default();
            let topics = map(offsets.chunk_by(|one, next| one.partition.topic == next.partition.topic), |all| {
                let partitions = map(all, |it| {
                    message!(Partition {
                        partition_index: it.partition.partition,
                        start_offset: it.start_offset.map_or(-1, |offset| offset.0),
                        leader_epoch: it.leader_epoch.0,
                    })
                });
                let (topic_name, topic_id) = (text(&all[0].partition.topic), Uuid::from_bytes(all[0].topic_id));
                message!(Topic { topic_name, topic_id, partitions })
            });
            message!(Group { group_id: text(&name), topics, error_code: code(&result), error_message: reason(&result) })
        });
        message!(wire::DescribeShareGroupOffsetsResponse { groups })
    })
}

pub(in crate::codec) fn alter_offsets(
    request: wire::AlterShareGroupOffsetsRequest,
    _: i16,
) -> Converted<wire::AlterShareGroupOffsetsResponse> {
    use wire::alter_share_group_offsets_response::{
        AlterShareGroupOffsetsResponsePartition as Partition, AlterShareGroupOffsetsResponseTopic as Topic,
    };
    let topics = map(request.topics, |it| (named(it.topic_name), it.partitions));
    let offsets = flatten(topics, |it| (it.partition_index, Offset(it.start_offset)))?;
    let names = keys(&offsets);
    admin_call(api::AlterShareGroupOffsetsRequest { group_id: string(request.group_id), offsets }, |result, _| {
        let responses = map(nest(zip(names, result.iter().flatten()), |index, result| (index, result)), |topic| {
            let id = topic.partitions.iter().find_map(|(_, id)| id.as_ref().ok().copied()).unwrap_or_default();
            let partitions = map(topic.partitions, |(partition_index, result)| {
                message!(Partition { partition_index, error_code: code(result), error_message: reason(result) })
            });
            message!(Topic { topic_name: topic.name, topic_id: Uuid::from_bytes(id), partitions })
        });
        let (error_code, error_message) = (code(&result), reason(&result));
        message!(wire::AlterShareGroupOffsetsResponse { error_code, error_message, responses })
    })
}

pub(in crate::codec) fn delete_offsets(
    request: wire::DeleteShareGroupOffsetsRequest,
    _: i16,
) -> Converted<wire::DeleteShareGroupOffsetsResponse> {
    use wire::delete_share_group_offsets_response::DeleteShareGroupOffsetsResponseTopic as Topic;
    let names = distinct(map(request.topics, |it| string(it.topic_name)));
    let request = api::DeleteShareGroupOffsetsRequest { group_id: string(request.group_id), topics: names.clone() };
    admin_call(request, |result, _| {
        let responses = map(zip(names, result.iter().flatten()), |(name, result)| {
            let (topic_name, topic_id) = (text(&name), Uuid::from_bytes(result.clone().unwrap_or_default()));
            message!(Topic { topic_name, topic_id, error_code: code(result), error_message: reason(result) })
        });
        let (error_code, error_message) = (code(&result), reason(&result));
        message!(wire::DeleteShareGroupOffsetsResponse { error_code, error_message, responses })
    })
}
