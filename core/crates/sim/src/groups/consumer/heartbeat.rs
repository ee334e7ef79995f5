//! A heartbeat: who it is from, what it changes, and what the member is told.

use crate::pairs::InOrder;
use std::collections::BTreeSet;

use super::member::{AWAY, Progress};
use super::{Broker, ConsumerGroup, ConsumerGroupError, ConsumerMember, TopicPartition};
use crate::groups::ClassicSide;
use crate::records::{Subscriber, TopicSizes};

/// `ConsumerGroupHeartbeat`. What has not changed may be left out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Heartbeat {
    pub member: String,
    /// `client.id`, which every request has.
    pub client: String,
    /// 0 to join, −1 to leave, −2 to leave for a while.
    pub epoch: i32,
    pub instance: Option<String>,
    pub rebalance_ms: Option<i64>,
    pub assignor: Option<String>,
    pub topics: Option<BTreeSet<String>>,
    /// `subscribe(SubscriptionPattern)`.
    pub expression: Option<String>,
    pub owned: Option<BTreeSet<TopicPartition>>,
    /// It is a `JoinGroup` of the classic protocol.
    pub classic: Option<Box<ClassicSide>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reply {
    pub epoch: i32,
    /// None if nothing is new.
    pub assignment: Option<BTreeSet<TopicPartition>>,
}

impl Heartbeat {
    /// What is wrong with it, whatever the group is like.
    pub fn check(&self, assignors: &[&str]) -> Result<(), ConsumerGroupError> {
        let joins_well = self.rebalance_ms.is_some()
            && self.owned.as_ref().is_some_and(BTreeSet::is_empty)
            && (self.topics.is_some() || self.expression.is_some());
        let is_valid = match self.epoch {
            0 => joins_well,
            AWAY => self.instance.is_some(),
            epoch => epoch > AWAY,
        };
        let knows = |name: &String| assignors.contains(&name.as_str());
        match (is_valid, self.assignor.as_ref().is_none_or(knows)) {
            (false, _) => Err(ConsumerGroupError::InvalidRequest),
            (true, false) => Err(ConsumerGroupError::UnsupportedAssignor),
            (true, true) => Ok(()),
        }
    }

    fn is_full(&self) -> bool {
        let reads = self.topics.is_some() || self.expression.is_some();
        self.rebalance_ms.is_some() && reads && self.owned.is_some()
    }
}

impl ConsumerGroup {
    /// Takes a heartbeat that has been checked.
    pub fn heartbeat(&mut self, beat: &Heartbeat, broker: &mut dyn Broker) -> Result<Reply, ConsumerGroupError> {
        if beat.epoch < 0 {
            return self.leave(beat, broker.topics());
        }
        let (mut member, before) = self.find(beat)?;
        let (had, old_expression, was) = (member.assigned.clone(), member.expression.clone(), member.subscriber());
        let has_new_topics = beat.topics.as_ref().is_some_and(|topics| *topics != member.topics);
        update(&mut member, beat);
        let expression = member.expression.clone().filter(|text| !text.is_empty());
        let is_new = old_expression != member.expression;
        let reads_it = |id: &String, other: &ConsumerMember| *id != beat.member && other.expression == expression;
        let is_known = expression.as_ref().is_some_and(|text| {
            self.members.iter().any(|(id, other)| reads_it(id, other)) && self.resolved.contains_key(text)
        });
        if let Some(text) = expression.as_ref().filter(|_| is_new && !is_known) {
            broker.matching(text).ok_or(ConsumerGroupError::InvalidRegularExpression)?;
        }

        // From here on it counts.
        let heir = before.filter(|before| *before != beat.member).map(|before| self.replace(&before, beat, &was));
        if !self.members.contains_key(&beat.member) || member.subscriber() != was {
            self.write_member(&beat.member, member.subscriber());
        }
        self.members.insert(beat.member.clone(), member);
        let needs_target = has_new_topics || is_new && (is_known || expression.is_none() && old_expression.is_some());
        self.renew_target(&beat.member, needs_target, heir, broker);
        // It may have taken the place of the last one that spoke the consumer protocol.
        let falls_back = self.members.values().all(|member| member.classic.is_some());
        let is_behind = self.target_epoch < self.epoch;
        if !falls_back || !is_behind {
            self.reconcile(&beat.member, has_new_topics || is_new, beat.owned.as_ref());
        }
        self.maybe_resolve_expressions(broker);
        let session_ms = beat.classic.as_ref().map_or(self.settings.session_ms, |side| side.session_ms);
        let until = self.now.plus_ms(session_ms);
        let member = self.members.entry(beat.member.clone()).or_default();
        member.session_until = Some(until);
        let is_told = beat.epoch == 0 || beat.is_full() || had != member.assigned;
        let assignment = is_told.then(|| member.assigned.keys().cloned().in_order());
        let reply = Reply { epoch: member.epoch, assignment };
        if falls_back {
            self.records.extend(self.tombstones());
            self.falls_back = Some(is_behind);
        }
        Ok(reply)
    }

    /// The member, as it is or new; and the id that a static one had before.
    fn find(&self, beat: &Heartbeat) -> Result<(ConsumerMember, Option<String>), ConsumerGroupError> {
        let joins = beat.epoch == 0;
        let Some(instance) = &beat.instance else {
            let known = self.members.get(&beat.member);
            return match known {
                None if joins => Ok((ConsumerMember::default(), None)),
                None => Err(ConsumerGroupError::UnknownMemberId),
                Some(member) => check_epoch(member, beat).map(|()| (member.clone(), None)),
            };
        };
        match (self.holder(instance), joins) {
            (None, true) => Ok((ConsumerMember::default(), None)),
            (None, false) => Err(ConsumerGroupError::UnknownMemberId),
            (Some((id, member)), true) if *id == beat.member && beat.classic.is_some() => Ok((member.clone(), None)),
            (Some((_, member)), true) if member.epoch != AWAY && beat.classic.is_none() && member.classic.is_none() => {
                Err(ConsumerGroupError::UnreleasedInstanceId)
            }
            (Some((id, member)), true) => {
                Ok((ConsumerMember { epoch: 0, previous: 0, ..member.clone() }, Some(id.clone())))
            }
            (Some((id, _)), false) if *id != beat.member => Err(ConsumerGroupError::FencedInstanceId),
            (Some((_, member)), false) => check_epoch(member, beat).map(|()| (member.clone(), None)),
        }
    }

    pub(super) fn holder(&self, instance: &str) -> Option<(&String, &ConsumerMember)> {
        self.members.iter().find(|(_, member)| member.instance.as_deref() == Some(instance))
    }

    /// A static member comes back under another id.
    fn replace<'a>(&mut self, before: &str, beat: &'a Heartbeat, was: &Subscriber) -> &'a str {
        let id = beat.member.as_str();
        let old = self.members.remove(before).unwrap_or_default();
        let target = self.target.remove(before).unwrap_or_default();
        self.write_member_gone(before);
        self.write_member(id, was.clone());
        self.write_target(id, &target);
        self.target.insert(id.to_owned(), target);
        self.members.insert(id.to_owned(), ConsumerMember { epoch: 0, previous: 0, ..old });
        self.write_current(id);
        id
    }

    fn leave(&mut self, beat: &Heartbeat, topics: &TopicSizes) -> Result<Reply, ConsumerGroupError> {
        match &beat.instance {
            None if !self.members.contains_key(&beat.member) => return Err(ConsumerGroupError::UnknownMemberId),
            None => {}
            Some(instance) => {
                let (id, _) = self.holder(instance).ok_or(ConsumerGroupError::UnknownMemberId)?;
                if *id != beat.member {
                    return Err(ConsumerGroupError::FencedInstanceId);
                }
            }
        }
        match self.members.get_mut(&beat.member).filter(|_| beat.epoch == AWAY) {
            // It comes back. What it has is kept for it, since ever.
            Some(member) => {
                member.epoch = AWAY;
                member.revoking.clear();
                member.assigned.values_mut().for_each(|since| *since = 0);
                self.write_current(&beat.member);
            }
            None => self.remove(&beat.member, topics),
        }
        Ok(Reply { epoch: beat.epoch, assignment: None })
    }
}

fn update(member: &mut ConsumerMember, beat: &Heartbeat) {
    member.client.clone_from(&beat.client);
    member.classic = beat.classic.as_deref().cloned();
    (member.join_until, member.sync_until) = (None, None);
    member.instance = beat.instance.clone().or(member.instance.take());
    member.rebalance_ms = beat.rebalance_ms.unwrap_or(member.rebalance_ms);
    member.assignor = beat.assignor.clone().or(member.assignor.take());
    member.expression = beat.expression.clone().or(member.expression.take());
    if let Some(topics) = &beat.topics {
        member.topics.clone_from(topics);
    }
}

/// An old epoch is only good if the member did not get the last answer, and has no more than it may.
fn check_epoch(member: &ConsumerMember, beat: &Heartbeat) -> Result<(), ConsumerGroupError> {
    let may_have = |owned: &BTreeSet<TopicPartition>| owned.iter().all(|at| member.assigned.contains_key(at));
    let missed_answer = beat.epoch == member.previous && beat.owned.as_ref().is_some_and(may_have);
    let is_good = beat.epoch == 0 || beat.epoch == member.epoch || beat.epoch < member.epoch && missed_answer;
    if is_good { Ok(()) } else { Err(ConsumerGroupError::FencedMemberEpoch) }
}

impl Progress {
    /// Whether something of the target is still with somebody else.
    pub(super) fn of(waits_for_others: bool) -> Progress {
        if waits_for_others { Progress::Unreleased } else { Progress::Stable }
    }
}
