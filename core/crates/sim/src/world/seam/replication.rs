//! Custom rules at leaders and followers.

use crate::command::Acks;
use crate::ids::{BrokerId, LeaderEpoch, MessageId, Offset};
use crate::rules::acknowledge::LateAnswer;
use crate::rules::commit_rule::CommitRule;
use crate::rules::producer_append::{Origin, Verdict, check_batch};
use crate::rules::producer_entry::CachedBatch;
use crate::rules::producer_state::{Content, LoggedBatch};
use crate::rules::truncation::TruncationPoint;
use crate::rules::truncation_rule::TruncationRule;
use crate::seam::{Part, ProducerInput, Question};
use crate::world::{BrokerView, PartitionView, StoredBatch};

impl PartitionView<'_> {
    pub(in crate::world) fn custom_high_watermark(&self, id: BrokerId) -> Option<Offset> {
        if !self.is_custom(Part::HighWatermark) || self.world.topic.commit_rule != CommitRule::InSyncReplicas {
            return None;
        }
        let (leader, leading) = self.leading(id)?;
        let (partition, now_ms) = (self.partition_at(leader, leading), self.world.now_at(leader.node));
        let answer = self.decide(id.into(), Question::high_watermark(&partition, leader.high_watermark, now_ms))?;
        Some(Offset(answer.as_int()?).max(leader.log.log_start))
    }

    /// Whether the leader appends a producer's batch.
    pub(in crate::world) fn custom_admission(&self, id: BrokerId, batch: &StoredBatch, acks: Acks) -> Option<bool> {
        if !self.is_custom(Part::HandleWrite) || acks == Acks::None || batch.batch.attributes.is_control() {
            return None;
        }
        let (leader, leading) = self.leading(id)?;
        let last = leader.log.log_end().plus(batch.batch.last_offset_delta.into());
        let question = Question::handle_write(&self.partition_at(leader, leading), acks, false, last);
        Some(self.decide(id.into(), question)?.as_str() != Some("reject"))
    }

    /// The reply to a producer whose batch is in the log.
    pub(in crate::world) fn custom_reply(&self, id: BrokerId, acks: Acks, last: Offset) -> Option<LateAnswer> {
        let (leader, leading) = self.leading(id)?;
        let question = Question::handle_write(&self.partition_at(leader, leading), acks, true, last);
        Some(match self.decide(id.into(), question)?.as_str()? {
            "ack" => LateAnswer::Committed,
            "wait" => LateAnswer::Waits,
            _ => LateAnswer::NotEnoughReplicasAfterAppend,
        })
    }

    /// The same for a request that is waiting.
    pub(in crate::world) fn custom_late_reply(
        &self,
        id: BrokerId,
        request: MessageId,
        last: Offset,
    ) -> Option<LateAnswer> {
        if !self.is_custom(Part::HandleWrite) {
            return None;
        }
        self.custom_reply(id, self.world.request_fields(request).acks?, last)
    }

    /// Replaces the checks of a batch's epoch and sequence. Those of its transaction remain Kafka's.
    pub(in crate::world) fn custom_verdict(
        &self,
        leader: BrokerView<'_>,
        sent: &StoredBatch,
        kafka: Verdict,
    ) -> Option<Verdict> {
        if !self.is_custom(Part::CheckBatch) || !self.world.topic.fences.sequence {
            return None;
        }
        let LoggedBatch { producer, content: Content::Data(batch), .. } = sent.logged()? else { return None };
        let entry = leader.producers.producers.get(&producer);
        if kafka == Verdict::NotTransactional || kafka != check_batch(entry, batch, Origin::Client, None, true) {
            return None;
        }
        let producer = entry.map(|entry| ProducerInput {
            epoch: entry.epoch.0,
            recent: entry.batches.iter().map(|cached| (cached.first_sequence, cached.last_sequence)).collect(),
        });
        let (first_sequence, last_sequence) = (batch.first_sequence, batch.last_sequence);
        let question = Question::CheckBatch { epoch: batch.epoch.0, first_sequence, last_sequence, producer };
        Some(match self.decide(leader.id.into(), question)?.as_str()? {
            "append" => Verdict::Append,
            "fence" => Verdict::InvalidProducerEpoch,
            "out of order" => Verdict::OutOfOrderSequence,
            _ if matches!(kafka, Verdict::Duplicate(_)) => kafka,
            _ => {
                // There is no original, so the reply names the log end.
                let (first_offset, last_offset) = (leader.log.log_end(), leader.log.log_end().plus(-1));
                Verdict::Duplicate(CachedBatch { first_sequence, last_sequence, first_offset, last_offset })
            }
        })
    }

    /// Where a follower truncates, if that isn't where Kafka would.
    pub(in crate::world) fn custom_truncation(
        &self,
        id: BrokerId,
        reply: Option<(LeaderEpoch, Offset)>,
        kafka: Offset,
    ) -> Option<TruncationPoint> {
        if !self.is_custom(Part::TruncateTo) || self.world.topic.truncation_rule != TruncationRule::Kip320 {
            return None;
        }
        let broker = self.broker(id).filter(|broker| broker.latest_epoch().is_some())?;
        let question =
            Question::truncate_to(broker.epochs.entries(), broker.log.log_end(), broker.high_watermark, reply);
        match Offset(self.decide(id.into(), question)?.as_int()?) {
            to if to == kafka => None,
            to if to == broker.high_watermark => Some(TruncationPoint::HighWatermark(to)),
            // The only variant that gives no reason.
            to => Some(TruncationPoint::LogEnd(to)),
        }
    }
}
