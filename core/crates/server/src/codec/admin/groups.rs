//! Listing, describing and deleting groups.

use crate::codec::fields::{GROUP_OPERATIONS, code, named, operations, reason, string, text};
use crate::codec::lists::{distinct, flatten_indexes, map, nest, nest_with_ids, per_item};
use crate::codec::{Converted, admin_call};
use kafka_lab_sim::client::ErrorCode;
use kafka_lab_sim::client::admin as api;
use kafka_protocol::messages as wire;
use std::iter::zip;

pub(in crate::codec) fn list(request: wire::ListGroupsRequest, _: i16) -> Converted<wire::ListGroupsResponse> {
    let filter =
        api::GroupFilter { states: map(request.states_filter, string), types: map(request.types_filter, string) };
    admin_call(api::ListGroupsRequest, move |result, _| {
        let groups = map(result.iter().flatten().filter(|it| filter.matches(it)), |it| {
            message!(wire::list_groups_response::ListedGroup {
                group_id: text(&it.group_id),
                protocol_type: text(&it.protocol_type),
                group_state: text(&it.state),
                group_type: text(it.group_type()),
            })
        });
        message!(wire::ListGroupsResponse { error_code: code(&result), groups })
    })
}

pub(in crate::codec) fn describe_classic(
    request: wire::DescribeGroupsRequest,
    version: i16,
) -> Converted<wire::DescribeGroupsResponse> {
    use wire::describe_groups_response::{DescribedGroup, DescribedGroupMember};
    let names = distinct(map(request.groups, string));
    let authorized_operations = operations(GROUP_OPERATIONS, request.include_authorized_operations);
    admin_call(api::DescribeGroupsRequest { groups: names.clone() }, move |result, context| {
        let describe_member = |it: api::MemberDescription| {
            message!(DescribedGroupMember {
                member_id: it.member_id.into(),
                group_instance_id: it.group_instance_id.as_deref().map(text),
                client_id: it.client_id.into(),
                client_host: context.client_host(),
                member_metadata: it.metadata_bytes.into(),
                member_assignment: it.assignment_bytes.into(),
            })
        };
        let groups = map(zip(names, per_item(result)), |(name, result)| match result {
            Ok(group) => message!(DescribedGroup {
                group_id: text(&name),
                group_state: group.listing.state.into(),
                protocol_type: group.listing.protocol_type.into(),
                protocol_data: group.assignor.into(),
                members: map(group.members, describe_member),
                authorized_operations,
            }),
            // This is how older versions say that there is no such group.
            Err(it) if it.error == ErrorCode::GroupIdNotFound && version < 6 => {
                message!(DescribedGroup { group_id: text(&name), group_state: text("Dead"), authorized_operations })
            }
            Err(_) => message!(DescribedGroup {
                group_id: text(&name),
                group_state: text(if code(&result) == ErrorCode::GroupIdNotFound.code() { "Dead" } else { "" }),
                error_code: code(&result),
                error_message: reason(&result).filter(|_| version >= 6),
            }),
        });
        message!(wire::DescribeGroupsResponse { groups })
    })
}

pub(in crate::codec) fn describe_consumer(
    request: wire::ConsumerGroupDescribeRequest,
    _: i16,
) -> Converted<wire::ConsumerGroupDescribeResponse> {
    use wire::consumer_group_describe_response::{Assignment, DescribedGroup, Member, TopicPartitions};
    let names = distinct(map(request.group_ids, string));
    let authorized_operations = operations(GROUP_OPERATIONS, request.include_authorized_operations);
    admin_call(api::ConsumerGroupDescribeRequest { groups: names.clone() }, move |result, context| {
        let groups = map(zip(names, per_item(result)), |(name, result)| {
            let (group_id, error_code) = (text(&name), code(&result));
            let Ok(group) = result else {
                return message!(DescribedGroup { group_id, error_code, error_message: reason(&result) });
            };
            let assignment = |partitions: &[api::PartitionName]| {
                let topic_partitions = map(nest_with_ids(partitions, &group.topic_ids), |it| {
                    message!(TopicPartitions { topic_id: it.id, topic_name: it.name, partitions: it.partitions })
                });
                message!(Assignment { topic_partitions })
            };
            let members = map(group.members, |it| {
                message!(Member {
                    member_id: it.member_id.into(),
                    instance_id: it.group_instance_id.as_deref().map(text),
                    member_epoch: it.epoch.unwrap_or(-1),
                    client_id: it.client_id.into(),
                    client_host: context.client_host(),
                    subscribed_topic_names: map(it.subscribed_topics, |name| text(&name)),
                    subscribed_topic_regex: Some(it.subscribed_pattern.unwrap_or_default().into()),
                    assignment: assignment(&it.assignment),
                    target_assignment: assignment(&it.target_assignment),
                    member_type: i8::from(!it.is_classic),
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
        message!(wire::ConsumerGroupDescribeResponse { groups })
    })
}

pub(in crate::codec) fn delete(request: wire::DeleteGroupsRequest, _: i16) -> Converted<wire::DeleteGroupsResponse> {
    use wire::delete_groups_response::DeletableGroupResult;
    let names = distinct(map(request.groups_names, string));
    admin_call(api::DeleteGroupsRequest { groups: names.clone() }, |result, _| {
        let results = map(zip(names, per_item(result)), |(name, result)| {
            message!(DeletableGroupResult { group_id: text(&name), error_code: code(&result) })
        });
        message!(wire::DeleteGroupsResponse { results })
    })
}

pub(in crate::codec) fn delete_offsets(
    request: wire::OffsetDeleteRequest,
    _: i16,
) -> Converted<wire::OffsetDeleteResponse> {
    use wire::offset_delete_response::{OffsetDeleteResponsePartition, OffsetDeleteResponseTopic};
    let names =
        flatten_indexes(map(request.topics, |it| (named(it.name), map(it.partitions, |it| it.partition_index))))?;
    let request = api::OffsetDeleteRequest { group_id: string(request.group_id), partitions: names.clone() };
    admin_call(request, |result, _| {
        let topics = nest(zip(names, result.iter().flatten()), |partition_index, result| {
            message!(OffsetDeleteResponsePartition { partition_index, error_code: code(result) })
        });
        let topics = map(topics, |it| message!(OffsetDeleteResponseTopic { name: it.name, partitions: it.partitions }));
        message!(wire::OffsetDeleteResponse { error_code: code(&result), topics })
    })
}
