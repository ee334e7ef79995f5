//! The requests of both group protocols (Kafka: `GroupCoordinatorService`).

use super::connections::Channel;
use super::dispatch::{Dispatch, Forward, HandlerReply};
use crate::client::{
    ApiResult, ConsumerGroupHeartbeatRequest, CoordinatorType, Envelope, ErrorCode, Generation, JoinGroupRequest,
    JoinedMember, LeaveGroupRequest, MemberAssignment, MemberIdentity, MemberUpdate, Request, Response,
    STRING_BYTES_MAX, SyncGroupRequest, TopicPartition, TopicRef, whole_name_pattern,
};
use crate::groups::classic::{Answer, GroupError, JoinRequest, Joined, MemberProtocol};
use crate::groups::consumer::{Heartbeat, Reply};
use crate::groups::{
    ASSIGNORS, Assignment, Coordinated, GroupAnswer, GroupRequest, GroupTopics, MemberMetadata, Who, topic_handle,
};
use crate::ids::{GroupIndex, PartitionId, TopicName};
use crate::pairs::InOrder;
use crate::state::Body;
use crate::world::{Acting, World};
use std::collections::BTreeSet;
use std::sync::Arc;

impl MemberIdentity {
    pub(super) fn who(&self) -> Who {
        Who {
            member: self.member_id.clone(),
            instance: self.group_instance_id.clone(),
            generation: self.generation_or_epoch,
        }
    }
}

fn forward(group: GroupIndex, request: GroupRequest) -> Forward {
    Forward::of(Body::Group { group, said: Arc::new(request) })
}

/// Before version 1, the coordinator chooses a new member's id.
fn consumer_member_id(member: &MemberIdentity, envelope: &Envelope) -> String {
    if member.member_id.is_empty() && member.generation_or_epoch == 0 && envelope.header.api_version == 0 {
        format!("member-{}", envelope.id.count)
    } else {
        member.member_id.clone()
    }
}

impl Acting<'_> {
    pub(super) fn validate_join(
        &mut self,
        channel: Channel,
        request: &JoinGroupRequest,
        version: i16,
    ) -> ApiResult<Forward> {
        let JoinGroupRequest { member, protocol_type, protocols, .. } = request;
        super::handles::check_name(&member.group_id, ErrorCode::InvalidGroupId)?;
        if !self.world.timings().allows_session(request.session_timeout_ms.into()) {
            return Err(ErrorCode::InvalidSessionTimeout.into());
        }
        if self.world.is_share_group(&member.group_id) {
            return Err(ErrorCode::InconsistentGroupProtocol.into());
        }
        let names = protocols.iter().map(|(name, _)| name).chain([protocol_type, &member.member_id]);
        if names.chain(&member.group_instance_id).any(|name| name.len() > STRING_BYTES_MAX) {
            return Err(ErrorCode::InvalidRequest.with_message("a string can have at most 32,767 bytes"));
        }
        let protocols = protocols
            .iter()
            .map(|(name, bytes)| MemberProtocol { name: name.clone(), metadata: MemberMetadata::from_bytes(bytes) });
        let rebalance_ms = if version == 0 { request.session_timeout_ms } else { request.rebalance_timeout_ms };
        let join = GroupRequest::Join(JoinRequest {
            member: member.member_id.clone(),
            instance: member.group_instance_id.clone(),
            client: self.world.names.resolve(channel.client),
            session_ms: request.session_timeout_ms.into(),
            // A rebalance that took no time could repeat forever within one tick.
            rebalance_ms: rebalance_ms.max(1).into(),
            protocol_type: protocol_type.clone(),
            protocols: protocols.collect(),
            comes_again: version >= 4,
        });
        if member.member_id.is_empty() {
            Ok(forward(self.bind_group(channel, &member.group_id)?, join))
        } else {
            let forward = self.forward_from_member(channel, member, |_| join)?;
            // Only a new member can turn an empty consumer group into a classic one.
            let group = self.world.group_named(channel.broker, &member.group_id);
            let is_deserted = group.is_some_and(|it| it.as_classic().is_none() && it.empty_since().is_some());
            if is_deserted { Err(ErrorCode::UnknownMemberId.into()) } else { Ok(forward) }
        }
    }

    pub(super) fn validate_sync(
        &mut self,
        channel: Channel,
        request: &SyncGroupRequest,
        version: i16,
    ) -> ApiResult<Forward> {
        if version >= 5 && (request.protocol_type.is_none() || request.protocol_name.is_none()) {
            return Err(ErrorCode::InconsistentGroupProtocol.into());
        }
        let member = &request.member;
        let group = self.world.group_named(channel.broker, &member.group_id).and_then(Coordinated::as_classic);
        // An unknown member or a stale generation is reported first.
        if let Some(group) = group
            && group.generation() == member.generation_or_epoch
            && group.members().any(|id| id == member.member_id)
        {
            let (protocol_type, protocol_name) = group.protocol();
            let differs = |sent: &Option<String>, actual| sent.is_some() && sent.as_deref() != actual;
            if differs(&request.protocol_type, Some(protocol_type)) || differs(&request.protocol_name, protocol_name) {
                return Err(ErrorCode::InconsistentGroupProtocol.into());
            }
        }
        let assignments = request.assignments.iter().map(|(id, bytes)| (id.clone(), Assignment::from_bytes(bytes)));
        self.forward_from_member(channel, member, |who| GroupRequest::Sync { who, assignments: assignments.in_order() })
    }

    /// Only the last member is forwarded. Its reply waits until the others' departures are committed too.
    pub(super) fn validate_leave(
        &mut self,
        channel: Channel,
        request: &LeaveGroupRequest,
        envelope: &Envelope,
    ) -> ApiResult<Dispatch> {
        let (broker, group) = (channel.broker, self.bind_group(channel, &request.group_id)?);
        let Some((coordinated, (last, others))) =
            self.world.coordinated(broker, group).zip(request.members.split_last())
        else {
            let unknown = vec![Err(ErrorCode::UnknownMemberId.into()); request.members.len()];
            return Ok(Dispatch::Respond(Response::LeaveGroup(Ok(unknown))));
        };
        let members = coordinated.describe(&request.group_id, &self.world.names).members;
        let who = |(id, instance): &(String, Option<String>)| {
            let holder =
                members.iter().find(|it| id.is_empty() && instance.is_some() && it.group_instance_id == *instance);
            Who { member: holder.map_or(id, |it| &it.member_id).clone(), instance: instance.clone(), generation: -1 }
        };
        let results = others.iter().map(|member| {
            self.remove_member(broker, envelope.id, group, who(member))?;
            Ok(PartitionId::FIRST)
        });
        Ok(Dispatch::Forward(Forward {
            partitions: results.collect(),
            ..forward(group, GroupRequest::Leave(who(last)))
        }))
    }

    /// A classic request that doesn't create its group.
    pub(super) fn forward_from_member(
        &mut self,
        channel: Channel,
        member: &MemberIdentity,
        request: impl FnOnce(Who) -> GroupRequest,
    ) -> ApiResult<Forward> {
        let group = self.bind_group(channel, &member.group_id)?;
        self.world.coordinated(channel.broker, group).ok_or(ErrorCode::UnknownMemberId)?;
        Ok(forward(group, request(member.who())))
    }

    pub(super) fn validate_consumer_heartbeat(
        &mut self,
        channel: Channel,
        request: &ConsumerGroupHeartbeatRequest,
        envelope: &Envelope,
    ) -> ApiResult<Forward> {
        let (member, id) = (&request.member, consumer_member_id(&request.member, envelope));
        for name in [&member.group_id, &id].into_iter().chain(&member.group_instance_id) {
            super::handles::check_name(if name.trim().is_empty() { "" } else { name }, ErrorCode::InvalidRequest)?;
        }
        let cache = self.world.metadata_cache(channel.broker);
        let owned = |name| cache.partition(name).ok().map(|(id, _)| (id.topic.to_string(), id.index.into()));
        let heartbeat = Heartbeat {
            member: id,
            client: self.world.names.resolve(channel.client),
            epoch: member.generation_or_epoch,
            instance: member.group_instance_id.clone(),
            rebalance_ms: request.rebalance_timeout_ms.map(|ms| ms.max(1).into()),
            assignor: request.server_assignor.clone(),
            topics: request.subscribed_topic_names.as_ref().map(|all| all.iter().map(|it| topic_handle(it)).collect()),
            expression: request.subscribed_topic_regex.clone(),
            owned: request.owned_partitions.as_ref().map(|all| all.iter().filter_map(owned).collect()),
            classic: None,
        };
        heartbeat.check(ASSIGNORS)?;
        let group = self.bind_group(channel, &member.group_id)?;
        match self.world.coordinated(channel.broker, group).map(|it| it.as_classic()) {
            None | Some(Some(_)) if heartbeat.epoch != 0 => Err(ErrorCode::GroupIdNotFound.into()),
            Some(Some(classic)) if !classic.can_upgrade() => {
                Err(ErrorCode::GroupIdNotFound.with_message("this classic group has a custom protocol or assignor"))
            }
            // A join that fails mustn't create the group, or change its protocol.
            None | Some(Some(_))
                if heartbeat.expression.as_deref().is_some_and(|it| whole_name_pattern(it).is_none()) =>
            {
                Err(ErrorCode::InvalidRegularExpression.into())
            }
            _ => Ok(forward(group, GroupRequest::Consumer(heartbeat))),
        }
    }
}

impl World {
    pub(in crate::world) fn match_topics(&self, topics: &GroupTopics, pattern: &str) -> Option<BTreeSet<String>> {
        let pattern = whole_name_pattern(pattern)?;
        Some(topics.keys().filter(|it| pattern.is_match(&self.names.resolve(it))).map(ToString::to_string).collect())
    }

    pub(super) fn group_response(&self, reply: &HandlerReply, answer: &GroupAnswer) -> Response {
        let request = &*reply.envelope.request;
        match (answer, request) {
            (GroupAnswer::Classic(Answer::Joined(joined)), _) => Response::JoinGroup {
                member_id: joined.member.clone(),
                result: Ok(self.generation(joined, reply.envelope.header.api_version)),
            },
            (GroupAnswer::Classic(Answer::Refused { error, member }), Request::JoinGroup(sent)) => {
                // A consumer group only names the member when it gives it an id.
                let group = self.group_named(reply.broker, &sent.member.group_id);
                let is_named =
                    *error == GroupError::MemberIdRequired || group.is_none_or(|it| it.as_classic().is_some());
                Response::JoinGroup {
                    member_id: member.clone().filter(|_| is_named).unwrap_or_default(),
                    result: Err((*error).into()),
                }
            }
            (GroupAnswer::Classic(Answer::Synced { protocol, assignment }), _) => {
                let assignment = assignment.to_bytes(&self.names);
                Response::SyncGroup(Ok(MemberAssignment { protocol_name: protocol.clone(), assignment }))
            }
            (GroupAnswer::Heard(last), Request::LeaveGroup(_)) => {
                Response::LeaveGroup(Ok([reply.for_all(Ok(())), vec![last.map_err(Into::into)]].concat()))
            }
            (GroupAnswer::Classic(Answer::Refused { error, .. }) | GroupAnswer::Heard(Err(error)), _) => {
                request.error_response((*error).into())
            }
            (GroupAnswer::Heard(Ok(())), _) => Response::Heartbeat(Ok(())),
            (GroupAnswer::Consumer(result), Request::ConsumerGroupHeartbeat(sent)) => {
                let update = result.as_ref().map(|update| self.member_update(reply, &sent.member, update));
                Response::ConsumerGroupHeartbeat(update.map_err(|error| (*error).into()))
            }
            _ => request.error_response(self.coordinator_error(reply).into()),
        }
    }

    /// The handler gives one answer for a lost leadership and for a failed write.
    fn coordinator_error(&self, reply: &HandlerReply) -> ErrorCode {
        let group_id = match &*reply.envelope.request {
            Request::JoinGroup(it) => &it.member.group_id,
            Request::SyncGroup(it) => &it.member.group_id,
            Request::Heartbeat(it) => &it.member.group_id,
            Request::LeaveGroup(it) => &it.group_id,
            Request::ConsumerGroupHeartbeat(it) => &it.member.group_id,
            _ => return ErrorCode::UnknownServerError,
        };
        let coordinator = self.metadata_cache(reply.broker).coordinator(CoordinatorType::Group, group_id);
        if coordinator == Some(self.node_id(reply.broker)) {
            ErrorCode::CoordinatorNotAvailable
        } else {
            ErrorCode::NotCoordinator
        }
    }

    fn generation(&self, joined: &Joined, version: i16) -> Generation {
        // An older client can't be told to skip the assignment, so it mustn't learn that it leads (KIP-814).
        let hides_leader = joined.skips_assignment && version < 9;
        let members = joined.members.iter().filter(|_| !hides_leader).map(|(id, instance, metadata)| JoinedMember {
            member_id: id.clone(),
            group_instance_id: instance.clone(),
            metadata: metadata.to_bytes(&self.names),
        });
        Generation {
            generation_id: joined.generation,
            protocol_name: joined.protocol.clone(),
            leader: if hides_leader { String::new() } else { joined.leader.clone() },
            skip_assignment: joined.skips_assignment && !hides_leader,
            members: members.collect(),
        }
    }

    fn member_update(&self, reply: &HandlerReply, member: &MemberIdentity, update: &Reply) -> MemberUpdate {
        let by_id = |(topic, index): &(String, u32)| {
            let id = self.metadata_cache(reply.broker).topic_id(TopicName::read(topic)?)?;
            Some(TopicPartition { topic: TopicRef::Id(id), partition: i32::try_from(*index).ok()? })
        };
        MemberUpdate {
            member_id: consumer_member_id(member, reply.envelope),
            member_epoch: update.epoch,
            heartbeat_interval_ms: self.timings().consumer_heartbeat_ms.cast_signed(),
            assignment: update.assignment.as_ref().map(|all| all.iter().filter_map(by_id).collect()),
        }
    }
}
