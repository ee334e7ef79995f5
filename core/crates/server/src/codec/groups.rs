//! Membership, in both group protocols.

use super::fields::{code, member, reason, string, text};
use super::lists::{flatten_indexes, map, nest_indexes};
use super::{Call, Context, Converted, call};
use kafka_lab_sim::client as api;
use kafka_protocol::messages as wire;
use std::iter::zip;

pub(super) fn join(request: wire::JoinGroupRequest, version: i16) -> Converted<wire::JoinGroupResponse> {
    use wire::join_group_response::JoinGroupResponseMember;
    let protocol_type = Some(text(&request.protocol_type));
    let request = api::JoinGroupRequest {
        member: member(request.group_id, request.member_id, request.group_instance_id, -1),
        session_timeout_ms: request.session_timeout_ms,
        rebalance_timeout_ms: request.rebalance_timeout_ms,
        protocol_type: string(request.protocol_type),
        protocols: map(request.protocols, |it| (string(it.name), it.metadata.to_vec())),
    };
    let convert = move |response: &api::Response, _: &Context| {
        let api::Response::JoinGroup { member_id, result } = response else { return None };
        let Ok(generation) = result else {
            let (member_id, protocol_name) = (text(member_id), (version < 7).then(|| text("")));
            return Some(message!(wire::JoinGroupResponse { error_code: code(result), member_id, protocol_name }));
        };
        let members = map(&generation.members, |it| {
            message!(JoinGroupResponseMember {
                member_id: text(&it.member_id),
                group_instance_id: it.group_instance_id.as_deref().map(text),
                metadata: it.metadata.clone().into(),
            })
        });
        Some(message!(wire::JoinGroupResponse {
            generation_id: generation.generation_id,
            protocol_type,
            protocol_name: Some(text(&generation.protocol_name)),
            leader: text(&generation.leader),
            skip_assignment: generation.skip_assignment,
            member_id: text(member_id),
            members,
        }))
    };
    Ok(Call { request: request.into(), convert: Box::new(convert), unpacked_bytes: 0, warning: None })
}

pub(super) fn sync(request: wire::SyncGroupRequest, _: i16) -> Converted<wire::SyncGroupResponse> {
    let protocol_type = request.protocol_type.as_deref().map(text);
    let request = api::SyncGroupRequest {
        member: member(request.group_id, request.member_id, request.group_instance_id, request.generation_id),
        protocol_type: request.protocol_type.map(string),
        protocol_name: request.protocol_name.map(string),
        assignments: map(request.assignments, |it| (string(it.member_id), it.assignment.to_vec())),
    };
    call(request, variant!(SyncGroup), |result, _| match result {
        Ok(it) => message!(wire::SyncGroupResponse {
            protocol_type,
            protocol_name: Some(text(&it.protocol_name)),
            assignment: it.assignment.clone().into(),
        }),
        Err(_) => message!(wire::SyncGroupResponse { error_code: code(result) }),
    })
}

pub(super) fn heartbeat(request: wire::HeartbeatRequest, _: i16) -> Converted<wire::HeartbeatResponse> {
    let member = member(request.group_id, request.member_id, request.group_instance_id, request.generation_id);
    call(api::HeartbeatRequest { member }, variant!(Heartbeat), |result, _| {
        message!(wire::HeartbeatResponse { error_code: code(result) })
    })
}

pub(super) fn leave(request: wire::LeaveGroupRequest, version: i16) -> Converted<wire::LeaveGroupResponse> {
    use wire::leave_group_response::MemberResponse;
    let is_batched = version >= 3;
    let members = if is_batched {
        map(request.members, |it| (string(it.member_id), it.group_instance_id.map(string)))
    } else {
        vec![(string(request.member_id), None)]
    };
    let request = api::LeaveGroupRequest { group_id: string(request.group_id), members: members.clone() };
    call(request, variant!(LeaveGroup), move |result, _| {
        let mut members = map(zip(members, result.iter().flatten()), |((id, instance), result)| {
            let group_instance_id = instance.as_deref().map(text);
            message!(MemberResponse { member_id: id.into(), group_instance_id, error_code: code(result) })
        });
        let error_code = members.pop_if(|_| !is_batched).map_or(code(result), |only| only.error_code);
        message!(wire::LeaveGroupResponse { error_code, members })
    })
}

pub(super) fn consumer_heartbeat(
    request: wire::ConsumerGroupHeartbeatRequest,
    _: i16,
) -> Converted<wire::ConsumerGroupHeartbeatResponse> {
    use wire::consumer_group_heartbeat_response::{Assignment, ConsumerGroupHeartbeatResponse, TopicPartitions};
    let owned =
        request.topic_partitions.map(|all| map(all, |it| (api::TopicRef::Id(it.topic_id.into_bytes()), it.partitions)));
    // The engine has no use for a rack. It refuses a request without a group as Kafka refuses a blank rack.
    let has_blank_rack = request.rack_id.is_some_and(|it| it.trim().is_empty());
    let group_id = if has_blank_rack { text("") } else { request.group_id };
    let request = api::ConsumerGroupHeartbeatRequest {
        member: member(group_id, request.member_id, request.instance_id, request.member_epoch),
        rebalance_timeout_ms: Some(request.rebalance_timeout_ms).filter(|ms| *ms != -1),
        subscribed_topic_names: request.subscribed_topic_names.map(|names| map(names, string)),
        subscribed_topic_regex: request.subscribed_topic_regex.map(string),
        server_assignor: request.server_assignor.map(string),
        owned_partitions: owned.map(flatten_indexes).transpose()?,
    };
    call(request, variant!(ConsumerGroupHeartbeat), move |result, _| {
        let Ok(update) = result else {
            return message!(ConsumerGroupHeartbeatResponse {
                error_code: code(result),
                error_message: if has_blank_rack { Some(text("RackId can't be empty.")) } else { reason(result) }
            });
        };
        let assignment = update.assignment.as_deref().map(nest_indexes).map(|topics| {
            let topics = map(topics, |it| message!(TopicPartitions { topic_id: it.id, partitions: it.partitions }));
            message!(Assignment { topic_partitions: topics })
        });
        message!(ConsumerGroupHeartbeatResponse {
            member_id: Some(text(&update.member_id)),
            member_epoch: update.member_epoch,
            heartbeat_interval_ms: if update.member_epoch < 0 { 0 } else { update.heartbeat_interval_ms },
            assignment,
        })
    })
}
