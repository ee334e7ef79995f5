//! A coordinator's answers about share groups (Kafka: `GroupCoordinatorService`).

use super::{Channel, each};
use crate::client::admin::{
    AdminRequest, AdminResponse, AdminResult, AlterShareGroupOffsetsRequest, DeleteShareGroupOffsetsRequest,
    GroupDescription, GroupListing, MemberDescription, PartitionName, ShareGroupHeartbeatRequest, ShareOffset,
};
use crate::client::{ErrorCode, MemberUpdate, TopicPartition, TopicRef, Uuid};
use crate::features::{GroupName, MemberId, ShareEvent, ShareGroup};
use crate::ids::{BrokerId, LeaderEpoch, MessageId, Offset, PartitionId, TopicName};
use crate::pairs::InOrder;
use crate::world::external::handles::check_name;
use crate::world::{Acting, World};
use std::collections::BTreeSet;

/// `group.share.max.size`.
const MEMBERS_MAX: usize = 200;

fn listing(name: &str, group: &ShareGroup) -> GroupListing {
    let state = if group.members.is_empty() { "Empty" } else { "Stable" };
    GroupListing { group_id: name.to_owned(), is_classic: false, protocol_type: "share".into(), state: state.into() }
}

impl World {
    pub(in crate::world::external) fn is_share_group(&self, name: &str) -> bool {
        self.feature_state().share_groups.contains_key(name)
    }

    /// `None` if the name is free.
    fn find_share_group(&self, broker: BrokerId, name: &str) -> AdminResult<Option<&ShareGroup>> {
        check_name(name, ErrorCode::InvalidGroupId)?;
        self.coordinated_partition(broker, TopicName::OFFSETS, name)?;
        match self.feature_state().share_groups.get(name) {
            None if self.stored_group(broker, name)?.is_some() => {
                Err(ErrorCode::GroupIdNotFound.because(format!("Group {name} is not a share group.")))
            }
            group => Ok(group),
        }
    }

    fn share_group(&self, broker: BrokerId, name: &str) -> AdminResult<&ShareGroup> {
        let missing = || ErrorCode::GroupIdNotFound.because(format!("Group {name} not found."));
        self.find_share_group(broker, name)?.ok_or_else(missing)
    }

    fn empty_share_group(&self, broker: BrokerId, name: &str) -> AdminResult<&ShareGroup> {
        Some(self.share_group(broker, name)?).filter(|it| it.members.is_empty()).ok_or(ErrorCode::NonEmptyGroup.into())
    }

    #[must_use]
    pub fn current_topic_id(&self, partition: PartitionId) -> Uuid {
        self.topic_uuid(partition.topic, self.partition(partition).state.topic_id)
    }

    pub(super) fn list_share_groups(&self, broker: BrokerId) -> impl Iterator<Item = GroupListing> {
        let groups = self.feature_state().share_groups.iter();
        groups.filter(move |(name, _)| self.share_group(broker, name).is_ok()).map(|(name, group)| listing(name, group))
    }

    fn describe_share_group(&self, broker: BrokerId, name: &str) -> AdminResult<GroupDescription> {
        let group = self.share_group(broker, name)?;
        let members = each(&group.members, |member| MemberDescription {
            member_id: member.id.id.to_string(),
            client_id: self.names.resolve(member.id.client),
            assignment: each(&member.assignment, |id| self.partition_name(*id)),
            epoch: Some(member.epoch),
            subscribed_topics: member.topics.clone(),
            ..MemberDescription::default()
        });
        let topics = group.partitions.chunk_by(|one, next| one.topic == next.topic).map(|all| &all[0]);
        Ok(GroupDescription {
            listing: listing(name, group),
            assignor: "simple".into(),
            epochs: Some((group.epoch.max(1), group.assignment_epoch.max(1))),
            members,
            topic_ids: topics.map(|id| (self.names.resolve(id.topic), self.current_topic_id(*id))).collect(),
        })
    }

    fn share_offsets(
        &self,
        broker: BrokerId,
        group: &str,
        asked: Option<&[PartitionName]>,
    ) -> AdminResult<Vec<ShareOffset>> {
        self.coordinated_partition(broker, TopicName::OFFSETS, group)?;
        let all =
            self.feature_state().share_groups.get(group).map(|it| each(&it.partitions, |id| self.partition_name(*id)));
        Ok(each(asked.or(all.as_deref()).unwrap_or_default(), |name| {
            let id = self.metadata_cache(broker).partition(&name.into()).ok().map(|(id, _)| id);
            let saved = id.and_then(|id| self.share_progress(group, id)?.window.checkpoint());
            let leader = id.and_then(|id| self.partition(id).leader());
            ShareOffset {
                partition: name.clone(),
                topic_id: id.map(|id| self.current_topic_id(id)).unwrap_or_default(),
                start_offset: saved.map(|it| it.start_offset),
                leader_epoch: leader.map_or(LeaderEpoch(0), |(_, leading)| leading.epoch),
                lag: saved
                    .zip(leader)
                    .map(|(it, (log, _))| log.high_watermark.0 - it.start_offset.0 - it.delivery_complete_count),
            }
        }))
    }
}

impl Acting<'_> {
    /// Passes any other request on to [`Acting::handle_admin`]. Returns `None` if the request is delayed.
    pub(in crate::world::external) fn handle_share_or_admin(
        &mut self,
        channel: Channel,
        id: MessageId,
        request: &AdminRequest,
    ) -> AdminResult<Option<AdminResponse>> {
        use {AdminRequest as In, AdminResponse as Out};
        let broker = channel.broker;
        Ok(Some(match request {
            In::ShareFetch(it) => return Ok(self.handle_share_fetch(channel, id, it)?.map(Out::ShareFetch)),
            In::ShareAcknowledge(it) => Out::ShareAcknowledge(self.handle_share_acknowledge(channel, it)?),
            In::ShareGroupHeartbeat(it) => Out::ShareGroupHeartbeat(self.handle_share_heartbeat(channel, it)?),
            In::ShareGroupDescribe(it) => {
                Out::ShareGroupDescribe(each(&it.groups, |name| self.world.describe_share_group(broker, name)))
            }
            In::DescribeShareGroupOffsets(it) => Out::DescribeShareGroupOffsets(each(&it.groups, |(name, asked)| {
                self.world.share_offsets(broker, name, asked.as_deref())
            })),
            In::AlterShareGroupOffsets(it) => Out::AlterShareGroupOffsets(self.alter_share_offsets(broker, it)?),
            In::DeleteShareGroupOffsets(it) => Out::DeleteShareGroupOffsets(self.delete_share_offsets(broker, it)?),
            _ => return self.handle_admin(channel, request),
        }))
    }

    fn handle_share_heartbeat(
        &mut self,
        channel: Channel,
        request: &ShareGroupHeartbeatRequest,
    ) -> AdminResult<MemberUpdate> {
        let (group, topics) = (GroupName::from(request.group_id.as_str()), request.subscribed_topic_names.as_ref());
        for name in [&request.member_id, &request.group_id].into_iter().chain(&request.rack_id) {
            check_name(name.trim(), ErrorCode::InvalidRequest)?;
        }
        if request.member_epoch < -1 || request.member_epoch == 0 && topics.is_none_or(Vec::is_empty) {
            return Err(
                ErrorCode::InvalidRequest.because("Join with epoch 0 and a subscription, and leave with epoch -1.")
            );
        }
        let size = match request.member_epoch {
            0 => self.world.find_share_group(channel.broker, &group)?.map_or(0, |it| it.members.len()),
            _ => self.world.share_group(channel.broker, &group)?.members.len(),
        };
        let id = MemberId { client: channel.client.into(), id: request.member_id.as_str().into() };
        let (config, before) =
            (self.world.share_config(&group), self.world.feature_state().member(&group, &id).cloned());
        let heartbeat_interval_ms = config.heartbeat_interval_ms.cast_signed();
        let update = MemberUpdate {
            member_id: request.member_id.clone(),
            member_epoch: -1,
            heartbeat_interval_ms,
            assignment: None,
        };
        match (request.member_epoch, &before) {
            (0, None) if size >= MEMBERS_MAX => Err(ErrorCode::GroupMaxSizeReached),
            (0, _) => Ok(()),
            (_, None) => Err(ErrorCode::UnknownMemberId),
            (-1, _) => {
                self.leave_share_group(&group, &id, false);
                return Ok(update);
            }
            (epoch, Some(member)) if epoch == member.epoch || epoch == member.previous_epoch => Ok(()),
            _ => Err(ErrorCode::FencedMemberEpoch),
        }?;
        if let Some(topics) = topics {
            let topics = topics.iter().in_order::<BTreeSet<_>>().into_iter().cloned().collect();
            self.subscribe(&group, &id, topics, request.rack_id.clone());
        }
        self.share_heartbeat(&group, &id, Some(self.world.tick.plus_ms(config.session_timeout_ms.into())));
        let member = self.world.feature_state().member(&group, &id).ok_or(ErrorCode::UnknownMemberId)?;
        let by_id = |id: &PartitionId| TopicPartition {
            topic: TopicRef::Id(self.world.current_topic_id(*id)),
            partition: id.index.into(),
        };
        let assignment =
            (topics.is_some() || member.epoch != request.member_epoch).then(|| each(&member.assignment, by_id));
        Ok(MemberUpdate { member_epoch: member.epoch, assignment, ..update })
    }

    fn alter_share_offsets(
        &mut self,
        broker: BrokerId,
        request: &AlterShareGroupOffsetsRequest,
    ) -> AdminResult<Vec<AdminResult<Uuid>>> {
        let name = GroupName::from(request.group_id.as_str());
        if self.world.find_share_group(broker, &name)?.is_some() {
            self.world.empty_share_group(broker, &name)?;
        }
        Ok(each(&request.offsets, |(partition, offset)| {
            let (id, _) = self.world.metadata_cache(broker).partition(&partition.into())?;
            if *offset < Offset::ZERO {
                return Err(ErrorCode::InvalidRequest.because("A start offset can't be negative."));
            }
            self.on(id, |acting| acting.emit_share(&name, ShareEvent::OffsetAltered { to: Some(*offset) }));
            Ok(self.world.current_topic_id(id))
        }))
    }

    fn delete_share_offsets(
        &mut self,
        broker: BrokerId,
        request: &DeleteShareGroupOffsetsRequest,
    ) -> AdminResult<Vec<AdminResult<Uuid>>> {
        let name = GroupName::from(request.group_id.as_str());
        let partitions = self.world.empty_share_group(broker, &name)?.partitions.clone();
        Ok(each(&request.topics, |topic| {
            let (first, _) = self.world.metadata_cache(broker).partition(&(&PartitionName::new(topic, 0)).into())?;
            if partitions.iter().all(|id| id.topic != first.topic) {
                return Err(ErrorCode::UnknownTopicOrPartition.because("There is no offset information to delete."));
            }
            for id in partitions.iter().filter(|id| id.topic == first.topic) {
                self.on(*id, |acting| acting.emit_share(&name, ShareEvent::OffsetAltered { to: None }));
            }
            Ok(self.world.current_topic_id(first))
        }))
    }

    /// Its settings stay.
    pub(super) fn delete_share_group(&mut self, broker: BrokerId, name: &str) -> AdminResult<()> {
        self.world.empty_share_group(broker, name)?;
        self.emit_share(&name.into(), ShareEvent::Deleted);
        Ok(())
    }
}
