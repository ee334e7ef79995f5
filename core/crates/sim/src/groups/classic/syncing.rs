//! The leader's assignment, and those who wait for their part of it.

use super::{Answer, ClassicGroup, GroupError, GroupState, Request};
use crate::groups::{Assignment, MemberMetadata};
use std::collections::BTreeMap;

impl ClassicGroup {
    /// Waits for the leader's assignment. If this is the leader, all get theirs.
    pub(super) fn wait_for_assignment(
        &mut self,
        request: Request,
        id: &str,
        assignments: &BTreeMap<String, Assignment>,
    ) {
        if let Some(member) = self.members.get_mut(id) {
            (member.syncs, member.has_synced) = (Some(request), true);
        }
        if self.leader.as_deref() != Some(id) {
            return;
        }
        for (id, member) in &mut self.members {
            let is_opaque = member.protocols.iter().any(|it| matches!(it.metadata, MemberMetadata::Opaque(_)));
            let empty = if is_opaque { Assignment::Opaque(Vec::new()) } else { Assignment::default() };
            member.assignment = assignments.get(id).cloned().unwrap_or(empty);
        }
        self.write();
        self.is_now(GroupState::Stable);
        let waiting: Vec<(String, Request)> =
            self.members.iter_mut().filter_map(|(id, member)| Some((id.clone(), member.syncs.take()?))).collect();
        for (id, request) in waiting {
            self.tell_assignment(request, &id);
            self.hear_from(&id);
        }
        self.all_may_have_synced();
    }

    pub(super) fn tell_assignment(&mut self, request: Request, id: &str) {
        let Some(member) = self.members.get_mut(id) else { return };
        member.has_synced = true;
        let assignment = member.assignment.clone();
        let protocol = self.protocol.clone().unwrap_or_default();
        self.answer(request, Answer::Synced { protocol, assignment });
        self.all_may_have_synced();
    }

    fn all_may_have_synced(&mut self) {
        if self.members.values().all(|member| member.has_synced) {
            self.sync_until = None;
        }
    }

    /// Another round begins before the leader has assigned anything.
    pub(super) fn take_assignments_back(&mut self) {
        let ids: Vec<String> = self.members.keys().cloned().collect();
        for id in ids {
            let Some(member) = self.members.get_mut(&id) else { continue };
            member.assignment = Assignment::default();
            if let Some(request) = member.syncs.take() {
                self.refuse(request, GroupError::RebalanceInProgress, None);
                self.hear_from(&id);
            }
        }
    }

    /// What the leader has assigned could not be written, and all have heard so.
    pub fn lose_assignments(&mut self) {
        if self.state == GroupState::Stable {
            self.members.values_mut().for_each(|member| member.assignment = Assignment::default());
            self.begin_round();
        }
    }

    pub(super) fn remove_those_who_did_not_sync(&mut self) {
        self.sync_until = None;
        let late: Vec<String> =
            self.members.iter().filter(|(_, member)| !member.has_synced).map(|(id, _)| id.clone()).collect();
        if !late.is_empty() {
            late.iter().for_each(|id| self.remove(id));
            self.begin_round();
        }
    }
}
