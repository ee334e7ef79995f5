//! Requests of members: who they are is checked first, then their generation, then what the group is doing.

use crate::groups::Assignment;
use std::collections::BTreeMap;

use super::{ClassicGroup, GroupError, GroupState, Request};

/// Who asks.
#[derive(Clone, Copy, Debug)]
pub struct Identity<'a> {
    pub member: &'a str,
    pub instance: Option<&'a str>,
    /// −1 without one.
    pub generation: i32,
}

/// `SyncGroup`.
#[derive(Clone, Debug)]
pub struct SyncRequest<'a> {
    pub who: Identity<'a>,
    /// What it takes the group's protocol for, if it says so.
    pub protocol: Option<&'a str>,
    pub protocol_type: Option<&'a str>,
    /// By member, from the leader alone.
    pub assignments: &'a BTreeMap<String, Assignment>,
}

/// `OffsetCommit`, as far as the group has a say in it.
pub type CommitRequest<'a> = Identity<'a>;

impl ClassicGroup {
    /// The id that this instance has now.
    pub(super) fn holder(&self, instance: &str) -> Option<String> {
        let has_it = |(_, member): &(&String, &super::Member)| member.instance.as_deref() == Some(instance);
        self.members.iter().find(has_it).map(|(id, _)| id.clone())
    }

    pub(super) fn check_member(&self, id: &str, instance: Option<&str>) -> Result<(), GroupError> {
        if let Some(instance) = instance {
            let holder = self.holder(instance).ok_or(GroupError::UnknownMemberId)?;
            if holder != id {
                return Err(GroupError::FencedInstanceId);
            }
        }
        if self.members.contains_key(id) { Ok(()) } else { Err(GroupError::UnknownMemberId) }
    }

    fn check(&self, who: Identity<'_>) -> Result<(), GroupError> {
        self.check_member(who.member, who.instance)?;
        let is_stale = self.stale_members.iter().any(|id| id == who.member);
        if who.generation == self.generation && !is_stale { Ok(()) } else { Err(GroupError::IllegalGeneration) }
    }

    pub fn sync(&mut self, request: Request, sync: &SyncRequest<'_>) {
        let id = sync.who.member;
        let differs = |told: Option<&str>, is: Option<&str>| told.is_some_and(|told| Some(told) != is);
        if let Err(error) = self.check(sync.who) {
            return self.refuse(request, error, None);
        }
        if differs(sync.protocol_type, Some(&self.protocol_type)) || differs(sync.protocol, self.protocol.as_deref()) {
            return self.refuse(request, GroupError::InconsistentGroupProtocol, None);
        }
        match self.state {
            GroupState::Empty => self.refuse(request, GroupError::UnknownMemberId, None),
            GroupState::PreparingRebalance => self.refuse(request, GroupError::RebalanceInProgress, None),
            GroupState::CompletingRebalance => self.wait_for_assignment(request, id, sync.assignments),
            GroupState::Stable => self.tell_assignment(request, id),
        }
    }

    pub fn heartbeat(&mut self, who: Identity<'_>) -> Result<(), GroupError> {
        self.check(who)?;
        self.hear_from(who.member);
        match self.state {
            GroupState::Empty => Err(GroupError::UnknownMemberId),
            GroupState::PreparingRebalance => Err(GroupError::RebalanceInProgress),
            GroupState::CompletingRebalance | GroupState::Stable => Ok(()),
        }
    }

    /// Whether the offsets are taken. Without a generation they are nobody's, which only an empty group allows.
    pub fn commit(&mut self, who: CommitRequest<'_>) -> Result<(), GroupError> {
        if who.generation < 0 && self.state == GroupState::Empty {
            return Ok(());
        }
        self.check(who)?;
        if self.state == GroupState::CompletingRebalance {
            return Err(GroupError::RebalanceInProgress);
        }
        // While the member's heartbeats are being skipped, its deadline is already further ahead.
        let earlier = self.session_deadline_mut(who.member).copied();
        self.hear_from(who.member);
        if let Some((deadline, earlier)) = self.session_deadline_mut(who.member).zip(earlier) {
            *deadline = earlier.max(*deadline);
        }
        Ok(())
    }

    /// The same in a transaction (`TxnOffsetCommit`). The group may be amid a round, and old producers don't say whose
    /// offsets they are.
    pub fn commit_in_transaction(&self, who: CommitRequest<'_>) -> Result<(), GroupError> {
        let is_nobody = who.generation < 0 && who.member.is_empty() && who.instance.is_none();
        if is_nobody || who.generation < 0 && self.state == GroupState::Empty { Ok(()) } else { self.check(who) }
    }

    pub fn leave(&mut self, member: &str, instance: Option<&str>) -> Result<(), GroupError> {
        let holder = instance.filter(|_| member.is_empty()).and_then(|instance| self.holder(instance));
        let id = holder.as_deref().unwrap_or(member);
        if self.unused.remove(id).is_none() {
            self.check_member(id, instance)?;
            self.remove(id);
        }
        match self.state {
            GroupState::Stable | GroupState::CompletingRebalance => self.begin_round(),
            GroupState::PreparingRebalance => self.complete_unless_first(),
            GroupState::Empty => {}
        }
        Ok(())
    }

    /// Whether the group can be deleted.
    pub fn check_deletion(&self) -> Result<(), GroupError> {
        if self.state == GroupState::Empty { Ok(()) } else { Err(GroupError::NonEmptyGroup) }
    }
}
