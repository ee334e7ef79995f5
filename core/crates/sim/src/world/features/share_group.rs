//! A share group's members and their assignments (Kafka: `GroupMetadataManager.shareGroupHeartbeat`).
//!
//! A simulated member's heartbeats are only played when they change something.

use super::agenda::{Agenda, Task};
use crate::features::{
    FeatureState, GroupName, HeartbeatNote, MemberId, Note, ShareConsumer, ShareEvent, ShareGroup, ShareMember,
};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, PartitionId, Tick, TopicName};
use crate::pairs::sort_by_key;
use crate::rules::regular_check::next_check;
use crate::rules::share_assignment::share_assignment;
use crate::state::Process;
use crate::world::{Acting, PartitionView, World};

impl FeatureState {
    pub(in crate::world) fn member(&self, group: &str, id: &MemberId) -> Option<&ShareMember> {
        self.share_groups.get(group)?.members.iter().find(|member| member.id.id == id.id)
    }
}

impl PartitionView<'_> {
    /// Whether it was created or deleted after the group's targets were computed.
    pub(super) fn has_resized_topic_of(self, group: &ShareGroup) -> bool {
        let mut sizes = group.topic_sizes.iter().filter(|(topic, _)| *topic == self.id.topic);
        sizes.any(|(_, size)| self.is_deleted() == (usize::from(self.id.index) < *size))
    }
}

impl World {
    /// Without `__consumer_offsets`, any broker will do.
    fn share_coordinator(&self, group: &str) -> Option<BrokerId> {
        let is_up = |id: &BrokerId| self.process((*id).into()) == Process::Up;
        match self.partition_for(TopicName::OFFSETS, || group.to_owned()) {
            Some(home) => self.leader_of(home).map(|(id, _)| id).filter(is_up),
            None => self.brokers.keys().copied().find(is_up),
        }
    }

    fn live_partitions(&self, topic: TopicName) -> impl Iterator<Item = PartitionId> {
        self.partitions_of(topic).filter(|id| !self.partition(*id).is_deleted())
    }

    /// The group in its next epoch, with a new target for each member.
    pub(super) fn rebalanced(&self, mut group: ShareGroup) -> ShareGroup {
        let subscriptions: Vec<_> = group.members.iter().map(|member| member.topics.clone()).collect();
        let initialized = group.partitions.len();
        group.topic_sizes.clear();
        for (index, member) in group.members.iter_mut().enumerate() {
            member.target.clear();
            for name in &member.topics {
                let Some(topic) = TopicName::handle(name) else { continue };
                let partitions: Vec<_> = self.live_partitions(topic).collect();
                let subscribers = |among: &[Vec<String>]| among.iter().filter(|it| it.contains(name)).count();
                let (rank, count) = (subscribers(&subscriptions[..index]), subscribers(&subscriptions));
                member.target.extend(share_assignment(rank, count, partitions.len()).map(|at| partitions[at]));
                group.topic_sizes.extend((rank == 0).then_some((topic, partitions.len())));
            }
            sort_by_key(&mut member.target, |it| *it);
            group.partitions.extend(&member.target);
        }
        sort_by_key(&mut group.partitions, |it| *it);
        group.partitions.dedup();
        // Kafka starts at 1, and takes another epoch to assign partitions whose state it first has to create.
        group.epoch = group.epoch.max(1) + 1 + i32::from(group.partitions.len() > initialized);
        group
    }

    pub(super) fn plan_share_groups(&self, agenda: &mut Agenda) {
        let (state, now) = (self.feature_state(), Some(self.tick));
        for (name, group) in &state.share_groups {
            let Some(coordinator) = self.share_coordinator(name) else { continue };
            let is_resized = self.active_partitions().iter().any(|id| self.partition(*id).has_resized_topic_of(group));
            let is_outdated = |&(topic, size): &(TopicName, usize)| {
                is_resized && self.live_partitions(topic).count() != size
                    || size > 0 && group.partitions.binary_search(&PartitionId { topic, index: 0 }).is_err()
            };
            agenda.offer(now.filter(|_| group.topic_sizes.iter().any(is_outdated)), || Task::Rebalance(name.clone()));
            let is_heard = |it: &ShareConsumer| {
                self.process(it.member.client) == Process::Up && self.can_reach(it.member.client, coordinator.into())
            };
            for (&id, consumer) in state.share_consumers.iter().filter(|(_, it)| it.group == *name && is_heard(it)) {
                let at = match state.member(name, &consumer.member).filter(|member| member.expires.is_none()) {
                    Some(member) => (member.epoch != group.epoch).then(|| self.next_share_heartbeat(name, member)),
                    None => now,
                };
                agenda.offer(at, || Task::Heartbeat(id));
            }
            for member in &group.members {
                agenda.offer(member.expires, || Task::ExpireMember(name.clone(), member.id.clone()));
                if let (Endpoint::Consumer(id), None) = (member.id.client, member.expires)
                    && !self.share_consumer(id).is_some_and(|it| it.member == member.id && is_heard(it))
                {
                    agenda.offer(now, || Task::MissHeartbeat(name.clone(), member.id.clone()));
                }
            }
        }
    }

    fn next_share_heartbeat(&self, group: &str, member: &ShareMember) -> Tick {
        next_check(member.joined, self.share_config(group).heartbeat_interval_ms.into(), self.tick)
    }
}

impl Acting<'_> {
    /// Adds a member, or changes its subscription.
    pub(in crate::world) fn subscribe(
        &mut self,
        group: &GroupName,
        id: &MemberId,
        topics: Vec<String>,
        rack: Option<String>,
    ) {
        match self.world.feature_state().member(group, id) {
            Some(member) if member.topics == topics => {}
            Some(_) => self.note_heartbeat(group, id, HeartbeatNote::Resubscribed { topics }),
            None => self.emit_share(group, ShareEvent::Joined { member: id.clone(), topics, rack }),
        }
    }

    fn note_heartbeat(&mut self, group: &GroupName, id: &MemberId, note: HeartbeatNote) {
        self.emit_note(Note::Heartbeat(group.clone(), id.clone(), note));
    }

    /// Gives a member its target at once, because nobody has to give up a partition first.
    pub(in crate::world) fn share_heartbeat(&mut self, group: &GroupName, id: &MemberId, expires: Option<Tick>) {
        let Some(member) = self.world.feature_state().member(group, id) else { return };
        if member.assignment == member.target {
            self.note_heartbeat(group, id, HeartbeatNote::Heard { expires });
        } else {
            self.emit_share(
                group,
                ShareEvent::Assigned { member: id.clone(), partitions: member.target.clone(), expires },
            );
        }
    }

    pub(super) fn send_share_heartbeat(&mut self, id: ConsumerIndex) {
        let Some(ShareConsumer { group, member, topic, .. }) = self.world.share_consumer(id).cloned() else { return };
        self.subscribe(&group, &member, vec![self.world.names.resolve(topic)], None);
        self.share_heartbeat(&group, &member, None);
    }

    /// The session runs from the last heartbeat that got through.
    pub(super) fn miss_share_heartbeat(&mut self, group: &GroupName, id: &MemberId) {
        let Some(member) = self.world.feature_state().member(group, id) else { return };
        let config = self.world.share_config(group);
        let left_ms = config.session_timeout_ms - config.heartbeat_interval_ms;
        let expires = self.world.next_share_heartbeat(group, member).plus_ms(left_ms.into());
        self.note_heartbeat(group, id, HeartbeatNote::Missed { expires });
    }

    /// Its locks aren't affected: they belong to its sessions with the leaders.
    pub(in crate::world) fn leave_share_group(&mut self, group: &GroupName, id: &MemberId, timed_out: bool) {
        let is_heard = self.world.share_coordinator(group).is_some_and(|it| self.world.can_reach(id.client, it.into()));
        if self.world.feature_state().member(group, id).is_some() && (timed_out || is_heard) {
            self.emit_share(group, ShareEvent::Left { member: id.clone(), timed_out });
        }
    }
}
