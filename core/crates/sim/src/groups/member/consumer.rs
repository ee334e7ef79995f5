//! A member by the consumer protocol (KIP-848). It only sends heartbeats. What it is to have comes in the answers.

use super::{Act, FatalGroupError, Member, Step};
use crate::groups::GroupRequest;
use crate::groups::consumer::{ConsumerGroupError, Heartbeat, Reply, TopicPartition};
use crate::ids::{PartitionId, Tick, TopicName};
use crate::pairs::InOrder;
use std::collections::BTreeSet;

/// `ConsumerGroupHeartbeat` with these member epochs is no heartbeat: it joins, leaves, or leaves for a while.
const JOINS: i32 = 0;
const LEAVES: i32 = -1;
const IS_AWAY: i32 = -2;

impl Member {
    /// At a poll: it joins, or gets to where it is wanted. What it gives up it says at once, so that others get it.
    pub(super) fn reconcile(&mut self, now: Tick) -> Vec<Act> {
        if self.step == Step::Outside {
            let lost = std::mem::take(&mut self.owned);
            (self.step, self.beats) = (Step::Joining, false);
            let lose = (!lost.is_empty()).then_some(Act::Lose(lost));
            return lose.into_iter().chain([Act::Ask(GroupRequest::Consumer(self.full_heartbeat(JOINS)))]).collect();
        }
        let Some(wanted) = self.wanted.take() else { return Vec::new() };
        let revoked: BTreeSet<PartitionId> = self.owned.difference(&wanted).copied().in_order();
        let added: BTreeSet<PartitionId> = wanted.difference(&self.owned).copied().in_order();
        self.owned = wanted;
        (self.next, self.beats) = (self.next_consumer_heartbeat(now), true);
        let revoke = (!revoked.is_empty()).then_some(Act::Revoke(revoked));
        let assign = (!added.is_empty()).then_some(Act::Assign(added));
        let says = Act::Ask(GroupRequest::Consumer(self.full_heartbeat(self.epoch)));
        revoke.into_iter().chain(assign).chain([says]).collect()
    }

    pub(super) fn full_heartbeat(&mut self, epoch: i32) -> Heartbeat {
        self.needs_full_heartbeat = false;
        Heartbeat {
            member: self.id.clone(),
            client: self.client_id.clone(),
            epoch,
            instance: self.instance(),
            rebalance_ms: Some(self.settings.max_poll_interval_ms.into()),
            assignor: self.settings.assignor_vote().map(|assignor| assignor.word().to_owned()),
            topics: Some(self.topics().iter().map(ToString::to_string).in_order()),
            expression: None,
            classic: None,
            owned: Some(self.owned.iter().map(|at| (at.topic.to_string(), at.index.into())).in_order()),
        }
    }

    /// Nothing has changed.
    pub(super) fn short_heartbeat(&self) -> Heartbeat {
        let (member, client) = (self.id.clone(), self.client_id.clone());
        Heartbeat { member, client, epoch: self.epoch, instance: self.instance(), ..Heartbeat::default() }
    }

    /// A static member only leaves temporarily, even after a missed poll (`ConsumerMembershipManager.leaveGroupEpoch`).
    pub(super) fn last_heartbeat(&self) -> Heartbeat {
        Heartbeat { epoch: if self.settings.is_static { IS_AWAY } else { LEAVES }, ..self.short_heartbeat() }
    }

    /// The answer to a heartbeat.
    pub(super) fn reply_heard(&mut self, answer: &Result<Reply, ConsumerGroupError>, now: Tick) -> Vec<Act> {
        if matches!(self.step, Step::Outside | Step::Ended) {
            return Vec::new();
        }
        self.beats = false;
        match answer {
            Ok(reply) => {
                if self.step == Step::Joining {
                    (self.step, self.next) = (Step::Member, self.next_consumer_heartbeat(now));
                }
                self.epoch = reply.epoch;
                self.group_metadata = self.who();
                if let Some(all) = &reply.assignment {
                    let wanted: BTreeSet<PartitionId> = all.iter().filter_map(partition).in_order();
                    // If a pending assignment is taken back, the coordinator still waits for an acknowledgement.
                    self.wanted = (wanted != self.owned || self.wanted.is_some()).then_some(wanted);
                    self.prepares &= self.wanted.is_some();
                }
            }
            Err(ConsumerGroupError::UnreleasedInstanceId) => {
                return self.give_up(FatalGroupError::UnreleasedInstanceId);
            }
            Err(ConsumerGroupError::FencedInstanceId) => return self.give_up(FatalGroupError::FencedInstanceId),
            Err(ConsumerGroupError::InvalidRequest) => return self.give_up(FatalGroupError::InvalidRequest),
            Err(_) => self.fall_out(now),
        }
        Vec::new()
    }
}

fn partition((topic, index): &TopicPartition) -> Option<PartitionId> {
    Some(PartitionId { topic: TopicName::read(topic)?, index: u16::try_from(*index).ok()? })
}
