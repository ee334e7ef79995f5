//! Members that still speak the classic protocol, while others speak the new one already. To them a new target is a new
//! round, which they join and sync for as ever (Kafka: `classicGroupJoinToConsumerGroup` and its like).

use crate::pairs::InOrder;
use std::collections::BTreeSet;

use super::member::Progress;
use super::{
    Broker, ConsumerGroup, ConsumerGroupError, ConsumerGroupSettings, ConsumerMember, Heartbeat, TopicPartition,
};
use crate::groups::Assignment;
use crate::groups::classic::{Answer, GroupError, Identity, JoinRequest, Joined};
use crate::groups::migration::{ClassicSide, Moved, MovedMember};
use crate::ids::{PartitionId, Tick, TopicName};
use crate::records::TopicSizes;

impl ConsumerGroup {
    /// `JoinGroup`. `id`: the one that a member without one is given.
    pub fn join_by_classic(&mut self, join: &JoinRequest, id: &str, broker: &mut dyn Broker) -> Answer {
        let is_unknown = join.member.is_empty();
        let refused = |error, member: &str| Answer::Refused { error, member: Some(member.to_owned()) };
        if !self.can_all_speak(join) {
            return refused(GroupError::InconsistentGroupProtocol, &join.member);
        }
        if is_unknown && join.instance.is_none() && join.comes_again {
            return refused(GroupError::MemberIdRequired, id);
        }
        // A static member can only take another's place without an id.
        if !is_unknown
            && join.instance.is_some()
            && let Err(error) =
                self.known_member(Identity { member: &join.member, instance: join.instance.as_deref(), generation: -1 })
        {
            return refused(error, &join.member);
        }
        let said = join.protocols.first().and_then(|said| said.metadata.subscription()).unwrap_or_default();
        let beat = Heartbeat {
            member: if is_unknown { id.to_owned() } else { join.member.clone() },
            client: join.client.clone(),
            epoch: 0,
            instance: join.instance.clone(),
            rebalance_ms: Some(join.rebalance_ms),
            assignor: None,
            topics: Some(said.topics.iter().map(ToString::to_string).in_order()),
            expression: None,
            owned: Some(said.owned.iter().map(named).in_order()),
            classic: Some(Box::new(ClassicSide { session_ms: join.session_ms, protocols: join.protocols.clone() })),
        };
        match self.heartbeat(&beat, broker) {
            Err(error) => refused(in_classic(error), &join.member),
            Ok(reply) => {
                let sync_until = self.now.plus_ms(join.rebalance_ms);
                if let Some(member) = self.members.get_mut(&beat.member) {
                    (member.join_until, member.sync_until) = (None, Some(sync_until));
                }
                let protocol = join.protocols.first().map(|said| said.name.clone()).unwrap_or_default();
                let (member, generation, leader) = (beat.member, reply.epoch, String::new());
                let (members, skips_assignment) = (Vec::new(), false);
                Answer::Joined(Joined { member, generation, protocol, leader, members, skips_assignment })
            }
        }
    }

    /// Whether there is a protocol that this member and all others of its kind know.
    fn can_all_speak(&self, join: &JoinRequest) -> bool {
        let others =
            || self.members.iter().filter(|(id, _)| **id != join.member).filter_map(|(_, at)| at.classic.as_ref());
        let knows = |side: &ClassicSide, name: &str| side.protocols.iter().any(|said| said.name == name);
        join.protocol_type == "consumer"
            && join.protocols.iter().any(|said| others().all(|other| knows(other, &said.name)))
    }

    /// `SyncGroup`: its part of the target, as far as it is free.
    pub fn sync_by_classic(&mut self, who: Identity<'_>) -> Answer {
        let until = |member: &ConsumerMember| self.now.plus_ms(member.rebalance_ms);
        let refused = |error| Answer::Refused { error, member: None };
        let member = match self.find_classic(who) {
            Ok(member) => member,
            Err(error) => return refused(error),
        };
        if self.target_epoch > member.epoch && member.progress != Progress::Unrevoked {
            let until = until(member);
            self.at_classic(who.member, |member| member.join_until = member.join_until.or(Some(until)));
            return refused(GroupError::RebalanceInProgress);
        }
        let assigned = member.assigned.keys().filter_map(|(topic, index)| {
            Some(PartitionId { topic: TopicName::read(topic)?, index: u16::try_from(*index).ok()? })
        });
        let side = member.classic.as_ref().and_then(|side| side.protocols.first());
        let protocol = side.map(|said| said.name.clone()).unwrap_or_default();
        let answer = Answer::Synced { protocol, assignment: for_member(member, assigned.collect()) };
        self.at_classic(who.member, |member| member.sync_until = None);
        self.hear_from_classic(who.member);
        answer
    }

    /// `Heartbeat`: the member has to join again for a new target, to let go of something, or to get what is free now.
    pub fn heartbeat_by_classic(&mut self, who: Identity<'_>) -> Result<(), GroupError> {
        let member = self.find_classic(who)?;
        let has_to_join = member.epoch < self.target_epoch
            || member.progress == Progress::Unrevoked
            || member.progress == Progress::Unreleased && !self.waits_for_others(who.member);
        let until = self.now.plus_ms(member.rebalance_ms);
        self.hear_from_classic(who.member);
        if has_to_join {
            self.at_classic(who.member, |member| member.join_until = member.join_until.or(Some(until)));
            return Err(GroupError::RebalanceInProgress);
        }
        Ok(())
    }

    /// `LeaveGroup`.
    pub fn leave_by_classic(&mut self, who: Identity<'_>, topics: &TopicSizes) -> Result<(), GroupError> {
        self.known_member(who)?;
        self.remove(who.member, topics);
        Ok(())
    }

    /// Whether some of its target is still with somebody else.
    fn waits_for_others(&self, id: &str) -> bool {
        let Some(member) = self.members.get(id) else { return false };
        let is_held = |at: &TopicPartition| self.members.iter().any(|(other, is)| other != id && is.has(at));
        self.target(id).iter().any(|at| !member.assigned.contains_key(at) && is_held(at))
    }

    fn known_member(&self, who: Identity<'_>) -> Result<&ConsumerMember, GroupError> {
        if let Some(instance) = who.instance {
            let (id, _) = self.holder(instance).ok_or(GroupError::UnknownMemberId)?;
            if id != who.member {
                return Err(GroupError::FencedInstanceId);
            }
        }
        self.members.get(who.member).ok_or(GroupError::UnknownMemberId)
    }

    fn find_classic(&self, who: Identity<'_>) -> Result<&ConsumerMember, GroupError> {
        let member = self.known_member(who)?;
        match member.classic {
            None => Err(GroupError::UnknownMemberId),
            Some(_) if member.epoch != who.generation => Err(GroupError::IllegalGeneration),
            Some(_) => Ok(member),
        }
    }

    fn at_classic(&mut self, id: &str, change: impl FnOnce(&mut ConsumerMember)) {
        if let Some(member) = self.members.get_mut(id) {
            change(member);
        }
    }

    fn hear_from_classic(&mut self, id: &str) {
        let now = self.now;
        self.at_classic(id, |member| {
            member.session_until = member.classic.as_ref().map(|side| now.plus_ms(side.session_ms));
        });
    }

    /// Whether this member speaks the classic protocol.
    #[must_use]
    pub fn is_classic(&self, id: &str) -> bool {
        self.members.get(id).is_some_and(|member| member.classic.is_some())
    }

    /// A group of the classic protocol, whose members go on in it while a first one speaks the new protocol.
    pub(in crate::groups) fn move_in(
        moved: Moved,
        settings: ConsumerGroupSettings,
        now: Tick,
        topics: &TopicSizes,
    ) -> ConsumerGroup {
        let mut group = ConsumerGroup::new(settings, now);
        (group.epoch, group.target_epoch) = (moved.epoch, moved.epoch);
        for member in moved.members {
            let assigned: BTreeSet<TopicPartition> = member.assignment.partitions().iter().map(named).in_order();
            let said = member.classic.protocols.first().and_then(|said| said.metadata.subscription());
            let is = ConsumerMember {
                instance: member.instance,
                client: member.client,
                epoch: moved.epoch,
                previous: moved.epoch,
                assigned: assigned.iter().map(|at| (at.clone(), moved.epoch)).in_order(),
                topics: said.unwrap_or_default().topics.iter().map(ToString::to_string).in_order(),
                rebalance_ms: member.rebalance_ms,
                session_until: Some(now.plus_ms(member.classic.session_ms)),
                classic: Some(member.classic),
                ..ConsumerMember::default()
            };
            group.target.insert(member.id.clone(), assigned);
            group.members.insert(member.id, is);
        }
        group.known = group.topics(topics);
        group.write_all();
        group
    }

    /// Whether the others all speak the classic protocol, and there are others.
    pub(super) fn is_last_of_its_kind(&self, id: &str) -> bool {
        let mut others = self.members.iter().filter(|(other, _)| *other != id).map(|(_, member)| member).peekable();
        others.peek().is_some() && others.all(|member| member.classic.is_some())
    }

    /// Nobody speaks the new protocol any more: the group is handed back, and whether its members have to join again.
    pub(in crate::groups) fn move_out(&mut self) -> Option<(Moved, bool)> {
        let rebalances = std::mem::take(&mut self.falls_back)?;
        let target = |id: &String| {
            let target = self.target(id).into_iter();
            target
                .filter_map(|(topic, index)| {
                    Some(PartitionId { topic: TopicName::read(&topic)?, index: u16::try_from(index).ok()? })
                })
                .collect()
        };
        let member = |(id, member): (&String, &ConsumerMember)| {
            Some(MovedMember {
                id: id.clone(),
                instance: member.instance.clone(),
                client: member.client.clone(),
                rebalance_ms: member.rebalance_ms,
                classic: member.classic.clone()?,
                assignment: for_member(member, target(id)),
            })
        };
        Some((Moved { epoch: self.epoch, members: self.members.iter().filter_map(member).collect() }, rebalances))
    }
}

fn for_member(member: &ConsumerMember, partitions: Vec<PartitionId>) -> Assignment {
    let protocol = member.classic.as_ref().and_then(|side| side.protocols.first());
    Assignment::in_version_of(protocol.map(|it| &it.metadata), partitions)
}

fn named(partition: &PartitionId) -> TopicPartition {
    (partition.topic.to_string(), partition.index.into())
}

/// As members of the classic protocol are told.
fn in_classic(error: ConsumerGroupError) -> GroupError {
    match error {
        ConsumerGroupError::FencedInstanceId | ConsumerGroupError::UnreleasedInstanceId => GroupError::FencedInstanceId,
        _ => GroupError::UnknownMemberId,
    }
}
