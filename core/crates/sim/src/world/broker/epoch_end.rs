//! Where a leader epoch ended, as a leader tells it.

use super::leader::error_of;
use crate::ids::{BrokerId, Endpoint, LeaderEpoch, MessageId};
use crate::rules::fencing::{Fencing, check_leader_epoch};
use crate::rules::offset_for_leader_epoch::{LeaderAnswer, offset_for_leader_epoch};
use crate::world::{Acting, Body, BrokerView, Part, PartitionView, World};

impl Acting<'_> {
    /// Where an epoch ended, for a follower that is about to cut its log or a consumer that doubts what it has read.
    pub(in crate::world) fn offset_for_leader_epoch(
        &mut self,
        id: BrokerId,
        request: MessageId,
        known: Option<LeaderEpoch>,
        asked: LeaderEpoch,
    ) {
        let body = self.view().epoch_end_response(id, request, known, asked);
        self.send(Endpoint::Broker(id), request.from, body, false);
    }

    /// The same for several partitions, in one response.
    pub(in crate::world) fn offsets_for_leader_epochs(&mut self, id: BrokerId, request: MessageId, parts: &[Part]) {
        let respond = |part: &Part| {
            let Body::OffsetForLeaderEpoch { leader_epoch, asked } = part.body else { return None };
            let body = self.world.partition(part.partition).epoch_end_response(id, request, leader_epoch, asked);
            Some((Part { partition: part.partition, body }, false))
        };
        self.send_parts(Endpoint::Broker(id), request.from, parts.iter().filter_map(respond).collect());
    }
}

impl PartitionView<'_> {
    fn epoch_end_response(
        self,
        id: BrokerId,
        request: MessageId,
        known: Option<LeaderEpoch>,
        asked: LeaderEpoch,
    ) -> Body {
        let answer = match self.leading(id) {
            None => Err(self.refusal(id, known)),
            Some((leader, leading)) => match check_leader_epoch(known, leading.epoch) {
                Fencing::Pass => Ok(self.world.epoch_end(leader, asked)),
                refused => Err(error_of(refused)),
            },
        };
        let answer = self.check_topic_id(request).and(answer);
        Body::OffsetForLeaderEpochResponse { request, answer }
    }
}

impl World {
    /// What a leader answers to "where did this epoch end", by the rule in force.
    fn epoch_end(&self, leader: BrokerView<'_>, asked: LeaderEpoch) -> LeaderAnswer {
        let rule = self.topic.truncation_rule;
        offset_for_leader_epoch(rule, leader.epochs.entries(), asked, leader.log.log_end())
    }
}
