//! Where a leader epoch ended, as a leader tells it.

use crate::ids::{BrokerId, Endpoint, LeaderEpoch, MessageId, PartitionId};
use crate::rules::offset_for_leader_epoch::{LeaderAnswer, offset_for_leader_epoch};
use crate::state::Message;
use crate::world::{Acting, Body, BrokerView, Part, PartitionView, World};

impl Acting<'_> {
    /// `OffsetForLeaderEpoch`, from a follower that is about to truncate or a consumer that validates its position.
    pub(in crate::world) fn handle_offset_for_leader_epoch(&mut self, id: BrokerId, message: &Message) {
        let request = message.id;
        let respond = |(partition, body): (PartitionId, &Body)| {
            let Body::OffsetForLeaderEpoch { leader_epoch, asked } = *body else { return None };
            let body = self.world.partition(partition).epoch_end_response(id, request, leader_epoch, asked);
            Some((Part { partition, body }, false))
        };
        self.send_parts(Endpoint::Broker(id), request.from, message.parts().filter_map(respond).collect());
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
        let answer = self.leader_in_epoch(id, known).map(|(leader, _)| self.world.epoch_end(leader, asked));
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
