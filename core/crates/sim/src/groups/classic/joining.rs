//! Rounds of joining: who is waited for, for how long, and what the round comes to.

use super::member::Member;
use super::{Answer, ClassicGroup, FIRST_JOIN_MS, GroupError, GroupState, JoinRequest, Joined, Request};
use crate::ids::Tick;

/// Members join until all that are known have come, or until the time is up.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Round {
    pub(super) until: Tick,
    /// The first round of an empty group, which lasts as long as new members come: how long it may still go on.
    first: Option<First>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct First {
    delay_ms: i64,
    left_ms: i64,
    somebody_came: bool,
}

impl ClassicGroup {
    /// `id`: the one that a member without one is given.
    pub fn join(&mut self, request: Request, join: &JoinRequest, id: &str) {
        self.take_join(request, join, id);
        if join.member.is_empty() {
            self.write_if_new();
        }
    }

    fn take_join(&mut self, request: Request, join: &JoinRequest, id: &str) {
        if !self.can_talk_to(join) {
            let member = (!join.member.is_empty()).then_some(join.member.as_str());
            return self.refuse(request, GroupError::InconsistentGroupProtocol, member);
        }
        if !join.member.is_empty() {
            return self.join_again(request, join);
        }
        match &join.instance {
            Some(instance) => match self.holder(instance) {
                Some(before) => self.replace(request, join, &before, id),
                None => self.add(request, join, id),
            },
            None if join.comes_again => {
                self.unused.insert(id.to_owned(), self.now.plus_ms(join.session_ms));
                self.refuse(request, GroupError::MemberIdRequired, Some(id));
            }
            None => self.add(request, join, id),
        }
    }

    fn join_again(&mut self, request: Request, join: &JoinRequest) {
        let id = &join.member;
        if self.unused.contains_key(id) {
            return self.add(request, join, id);
        }
        if let Err(error) = self.check_member(id, join.instance.as_deref()) {
            return self.refuse(request, error, Some(id));
        }
        let is_same = self.members.get(id).is_some_and(|member| member.protocols == join.protocols);
        let is_leader = self.leader.as_deref() == Some(id);
        match self.state {
            // It may have missed the answer.
            GroupState::CompletingRebalance if is_same => self.tell_generation(request, id, false),
            GroupState::Stable if is_same && !is_leader => self.tell_generation(request, id, false),
            GroupState::Empty => self.refuse(request, GroupError::UnknownMemberId, Some(id)),
            _ => {
                if let Some(member) = self.members.get_mut(id) {
                    member.update(join, request);
                }
                self.begin_or_complete_round();
            }
        }
    }

    fn add(&mut self, request: Request, join: &JoinRequest, id: &str) {
        if self.members.is_empty() {
            self.protocol_type.clone_from(&join.protocol_type);
        }
        if let Some(first) = self.joining.as_mut().and_then(|round| round.first.as_mut()) {
            first.somebody_came = true;
        }
        self.unused.remove(id);
        self.leader.get_or_insert_with(|| id.to_owned());
        let member = Member::of(join, Some(request), self.now.plus_ms(FIRST_JOIN_MS));
        self.members.insert(id.to_owned(), member);
        self.begin_or_complete_round();
    }

    /// A static member has started anew: it gets the place, and the assignment, of the process before.
    fn replace(&mut self, request: Request, join: &JoinRequest, before: &str, id: &str) {
        let Some(mut member) = self.members.remove(before) else { return };
        for waits in [member.joins.take(), member.syncs.take()].into_iter().flatten() {
            self.refuse(waits, GroupError::FencedInstanceId, Some(before));
        }
        member.expires = Some(self.now.plus_ms(member.session_ms));
        member.update(join, request);
        member.is_new = false;
        self.members.insert(id.to_owned(), member);
        if self.leader.as_deref() == Some(before) {
            self.leader = Some(id.to_owned());
        }
        match self.state {
            GroupState::Stable if self.chosen_protocol() == self.protocol => {
                if let Some(member) = self.members.get_mut(id) {
                    member.joins = None;
                }
                self.write();
                let is_leader = self.leader.as_deref() == Some(id);
                self.tell_generation(request, id, is_leader);
            }
            GroupState::Stable | GroupState::CompletingRebalance => self.begin_round(),
            GroupState::PreparingRebalance | GroupState::Empty => self.complete_unless_first(),
        }
    }

    /// What a member that has joined is told.
    fn tell_generation(&mut self, request: Request, id: &str, skips_assignment: bool) {
        let (Some(protocol), Some(leader)) = (self.protocol.clone(), self.leader.clone()) else { return };
        let metadata = |member: &Member| {
            let said = member.protocols.iter().find(|known| known.name == protocol);
            said.map(|said| said.metadata.clone()).unwrap_or_default()
        };
        let all = self.members.iter().map(|(id, member)| (id.clone(), member.instance.clone(), metadata(member)));
        let members = if leader == id { all.collect() } else { Vec::new() };
        let (member, generation) = (id.to_owned(), self.generation);
        let joined = Joined { member, generation, protocol, leader, members, skips_assignment };
        self.answer(request, Answer::Joined(joined));
    }

    fn begin_or_complete_round(&mut self) {
        match self.state {
            GroupState::PreparingRebalance => self.complete_unless_first(),
            _ => self.begin_round(),
        }
    }

    pub(crate) fn request_rebalance(&mut self, stale_member: Option<String>) {
        self.stale_members.extend(stale_member);
        if matches!(self.state, GroupState::Stable | GroupState::CompletingRebalance) {
            self.begin_round();
        }
    }

    pub(super) fn begin_round(&mut self) {
        if self.state == GroupState::CompletingRebalance {
            self.take_assignments_back();
        }
        self.sync_until = None;
        let is_first = self.state == GroupState::Empty;
        self.is_now(GroupState::PreparingRebalance);
        if is_first {
            let delay_ms = self.settings.initial_delay_ms;
            let left_ms = (self.rebalance_ms() - delay_ms).max(0);
            let first = First { delay_ms, left_ms, somebody_came: false };
            self.joining = Some(Round { until: self.now.plus_ms(delay_ms), first: Some(first) });
        } else if self.all_are_here() {
            self.complete_round();
        } else {
            self.joining = Some(Round { until: self.now.plus_ms(self.rebalance_ms()), first: None });
        }
    }

    /// The longest time that a member asks for.
    pub(super) fn rebalance_ms(&self) -> i64 {
        self.members.values().map(|member| member.rebalance_ms).max().unwrap_or(0)
    }

    fn all_are_here(&self) -> bool {
        self.unused.is_empty() && self.members.values().all(|member| member.joins.is_some())
    }

    /// The first round takes its time.
    pub(super) fn complete_unless_first(&mut self) {
        if self.joining.as_ref().is_none_or(|round| round.first.is_none()) {
            self.complete_if_all_are_here();
        }
    }

    pub(super) fn complete_if_all_are_here(&mut self) {
        if self.state == GroupState::PreparingRebalance && self.all_are_here() {
            self.complete_round();
        }
    }

    /// The time is up. The first round goes on if somebody has come meanwhile.
    pub(super) fn round_is_over(&mut self) {
        let first = self.joining.take().and_then(|round| round.first);
        match first.filter(|first| first.somebody_came && first.left_ms != 0) {
            Some(First { delay_ms, left_ms, .. }) => {
                let next_ms = self.settings.initial_delay_ms.min(left_ms);
                let left_ms = (left_ms - delay_ms).max(0);
                let first = First { delay_ms: next_ms, left_ms, somebody_came: false };
                self.joining = Some(Round { until: self.now.plus_ms(next_ms), first: Some(first) });
            }
            None => self.complete_round(),
        }
    }

    /// Whoever has not come is out, but for static members. The others are a new generation.
    fn complete_round(&mut self) {
        self.joining = None;
        let gone: Vec<String> = self
            .members
            .iter()
            .filter(|(_, member)| member.joins.is_none() && member.instance.is_none())
            .map(|(id, _)| id.clone())
            .collect();
        gone.iter().for_each(|id| self.remove(id));
        let joined = |id: &String| self.members.get(id).is_some_and(|member| member.joins.is_some());
        if !self.leader.as_ref().is_some_and(joined) {
            let next = self.members.iter().find(|(_, member)| member.joins.is_some()).map(|(id, _)| id.clone());
            if next.is_none() && !self.members.is_empty() {
                // Static members alone, and none of them has come: they are given the same time again.
                self.joining = Some(Round { until: self.now.plus_ms(self.rebalance_ms()), first: None });
                return;
            }
            self.leader = next;
        }
        self.generation += 1;
        self.stale_members.clear();
        if self.members.is_empty() {
            self.is_now(GroupState::Empty);
            self.protocol = None;
            self.write();
            return;
        }
        self.protocol = self.chosen_protocol();
        self.is_now(GroupState::CompletingRebalance);
        let ids: Vec<String> = self.members.keys().cloned().collect();
        for id in ids {
            let Some(member) = self.members.get_mut(&id) else { continue };
            (member.is_new, member.has_synced) = (false, false);
            if let Some(request) = member.joins.take() {
                self.tell_generation(request, &id, false);
            }
            self.hear_from(&id);
        }
        self.sync_until = Some(self.now.plus_ms(self.rebalance_ms()));
    }
}
