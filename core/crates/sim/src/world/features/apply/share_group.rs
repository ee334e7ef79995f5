//! Applies a share group's events at its coordinator and its partitions' leaders.

use crate::features::{
    AcknowledgeType, ArchiveReason, GroupName, HeartbeatNote, MemberId, RecordChange, RecordState, SessionKey,
    SessionNote, ShareCause, ShareEvent, ShareMember, SharePartition, ShareProgress, ShareRequest,
};
use crate::ids::{BrokerId, LeaderEpoch, Offset, PartitionId, Tick};
use crate::state::Asked;
use crate::world::World;

fn find_member<'a>(members: &'a mut [ShareMember], id: &MemberId) -> Option<&'a mut ShareMember> {
    members.iter_mut().find(|member| member.id.id == id.id)
}

impl World {
    pub(in crate::world) fn apply_share(&mut self, partition: PartitionId, group: &GroupName, event: &ShareEvent) {
        match *event {
            ShareEvent::Configured(ref settings) => {
                self.features_mut().group_settings.insert_mut(group.clone(), settings.clone());
            }
            ShareEvent::ConsumerStarted { consumer, ref settings, ref share } => {
                self.start_share_consumer(partition, consumer, **settings, share);
            }
            ShareEvent::Joined { ref member, ref topics, ref rack } => {
                let member = ShareMember {
                    id: member.clone(),
                    epoch: 0,
                    rack: rack.clone(),
                    topics: topics.clone(),
                    assignment: Vec::new(),
                    target: Vec::new(),
                    expires: None,
                    previous_epoch: 0,
                    joined: self.tick,
                };
                self.change_members(group, |members| members.push(member));
            }
            ShareEvent::Assigned { ref member, expires, .. } => self.assign_target(group, member, expires),
            ShareEvent::Left { ref member, .. } => {
                self.change_members(group, |members| members.retain(|it| it.id.id != member.id));
            }
            ShareEvent::Loaded { broker, epoch, .. } => self.load_window(partition, group, (broker, epoch)),
            ShareEvent::RecordsChanged { ref cause, ref records, ref window, .. } => {
                self.replace_window(partition, group, cause, records, window);
            }
            ShareEvent::Polled { consumer, ref records } => self.hand_over(consumer, records),
            ShareEvent::HandlerFailed { consumer, offset } => {
                self.mark(consumer, partition, offset, AcknowledgeType::Release);
                self.finish_task(consumer, None, None);
            }
            ShareEvent::AcknowledgementSent { consumer, ref kept, .. } => {
                self.at_share_consumer(consumer, |it| {
                    it.held = kept.iter().map(|delivery| (delivery.clone(), None)).collect()
                });
            }
            ShareEvent::AcknowledgementFailed { consumer, request, .. } => {
                self.at_share_consumer(consumer, |it| it.forget(request));
            }
            ShareEvent::OffsetAltered { to: Some(offset) } => self.reset_window(partition, group, offset),
            ShareEvent::OffsetAltered { to: None } => self.features_mut().forget_offsets(group, |it| *it == partition),
            ShareEvent::Deleted => {
                let state = self.features_mut();
                state.forget_offsets(group, |_| true);
                state.share_groups.remove_mut(group);
            }
        }
    }

    pub(super) fn apply_heartbeat_note(&mut self, group: &GroupName, id: &MemberId, note: &HeartbeatNote) {
        match *note {
            HeartbeatNote::Heard { expires } => self.assign_target(group, id, expires),
            HeartbeatNote::Missed { expires } => {
                let group = self.features_mut().share_groups.get_mut(group);
                if let Some(member) = group.and_then(|group| find_member(&mut group.members, id)) {
                    member.expires = Some(expires);
                }
            }
            HeartbeatNote::Resubscribed { ref topics } => self.change_members(group, |members| {
                if let Some(member) = find_member(members, id) {
                    member.topics.clone_from(topics);
                }
            }),
        }
    }

    pub(super) fn apply_session_note(&mut self, key: &SessionKey, note: &SessionNote) {
        match *note {
            SessionNote::Stored(ref session) => {
                self.features_mut().share_sessions.insert_mut(key.clone(), session.clone())
            }
            SessionNote::Closed => _ = self.features_mut().share_sessions.remove_mut(key),
            SessionNote::RecordsSent { consumer, request, last, bytes } => {
                let (from, to) = (self.zone_of(key.broker.into()), self.zone_of(consumer.into()));
                self.zone_traffic(from, to).into_iter().for_each(|traffic| traffic.consume += bytes);
                let asked = Asked { request, give_up: self.tick.plus_ms(self.patience_ms(request)) };
                self.at_share_consumer(consumer, |it| {
                    it.in_flight.push(ShareRequest { asked, partition: last, acknowledgements: Vec::new() });
                    it.last_fetched = Some(last);
                });
            }
        }
    }

    /// Every change of members begins a new epoch.
    pub(super) fn change_members(&mut self, name: &GroupName, change: impl FnOnce(&mut Vec<ShareMember>)) {
        let mut group = self.feature_state().share_groups.get(name).cloned().unwrap_or_default();
        change(&mut group.members);
        let group = self.rebalanced(group);
        self.features_mut().share_groups.insert_mut(name.clone(), group);
    }

    fn assign_target(&mut self, group: &GroupName, id: &MemberId, expires: Option<Tick>) {
        let Some(group) = self.features_mut().share_groups.get_mut(group) else { return };
        group.assignment_epoch = group.epoch;
        let Some(member) = find_member(&mut group.members, id) else { return };
        if member.epoch != group.epoch {
            (member.previous_epoch, member.epoch) = (member.epoch, group.epoch);
        }
        (member.assignment, member.expires) = (member.target.clone(), expires);
    }

    fn load_window(&mut self, partition: PartitionId, group: &GroupName, leader: (BrokerId, LeaderEpoch)) {
        let Some(window) = self.partition(partition).window_to_load(group) else { return };
        let earlier = self.share_progress(group, partition).cloned();
        let earlier = earlier.unwrap_or_else(|| ShareProgress::new(window.clone()));
        let progress = ShareProgress { window, leader: Some(leader), ..earlier };
        self.features_mut().share_partitions.insert_mut((group.clone(), partition), progress);
    }

    fn replace_window(
        &mut self,
        partition: PartitionId,
        group: &GroupName,
        cause: &ShareCause,
        changes: &[RecordChange],
        window: &SharePartition,
    ) {
        let keeps_finished = !self.is_served();
        let Some(progress) = self.features_mut().share_partitions.get_mut(&(group.clone(), partition)) else { return };
        progress.window = window.clone();
        progress.leader = progress.leader.filter(|_| *cause != ShareCause::Unloaded);
        for RecordChange { offset, after, .. } in changes.iter().filter(|change| change.after.is_finished()) {
            match after.state {
                RecordState::Acknowledged => progress.accepted += 1,
                RecordState::Archived(ArchiveReason::Gap) => {}
                _ => progress.archived += 1,
            }
            if keeps_finished {
                progress.finished.insert_mut(*offset, after.clone());
            }
        }
    }

    /// The group needn't exist yet.
    fn reset_window(&mut self, partition: PartitionId, name: &GroupName, offset: Offset) {
        let state = self.features_mut();
        let mut group = state.share_groups.get(name).cloned().unwrap_or_default();
        if let Err(index) = group.partitions.binary_search(&partition) {
            group.partitions.insert(index, partition);
        }
        state.share_groups.insert_mut(name.clone(), group);
        let progress = ShareProgress::new(SharePartition::reset_to(offset));
        state.share_partitions.insert_mut((name.clone(), partition), progress);
    }
}
