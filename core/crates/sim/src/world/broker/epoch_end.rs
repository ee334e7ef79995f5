//! Where a leader epoch ended, as a leader tells it.

use super::leader::error_of;
use crate::ids::{BrokerId, Endpoint, LeaderEpoch, MessageId};
use crate::rules::fencing::{Fencing, check_leader_epoch};
use crate::rules::offset_for_leader_epoch::{LeaderAnswer, offset_for_leader_epoch};
use crate::world::{Acting, Body, BrokerView, World};

impl Acting<'_> {
    /// Where an epoch ended, for a follower that is about to cut its log or a consumer that doubts what it has read.
    pub(in crate::world) fn offset_for_leader_epoch(
        &mut self,
        id: BrokerId,
        request: MessageId,
        known: Option<LeaderEpoch>,
        asked: LeaderEpoch,
    ) {
        let answer = match self.view().leading(id) {
            None => Err(self.view().refusal(id, known)),
            Some((leader, leading)) => match check_leader_epoch(known, leading.epoch) {
                Fencing::Pass => Ok(self.world.epoch_end(leader, asked)),
                refused => Err(error_of(refused)),
            },
        };
        let answer = self.view().check_topic_id(request).and(answer);
        let body = Body::OffsetForLeaderEpochResponse { request, answer };
        self.send(Endpoint::Broker(id), request.from, body, false);
    }
}

impl World {
    /// What a leader answers to "where did this epoch end", by the rule in force.
    fn epoch_end(&self, leader: BrokerView<'_>, asked: LeaderEpoch) -> LeaderAnswer {
        let rule = self.topic.truncation_rule;
        offset_for_leader_epoch(rule, leader.epochs.entries(), asked, leader.log.log_end())
    }
}
