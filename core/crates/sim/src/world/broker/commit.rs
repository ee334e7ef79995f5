//! How a leader moves its high watermark and acknowledges writes.

use crate::command::Acks;
use crate::event::{EventKind, ReplicaEvent};
use crate::ids::{BrokerId, Offset};
use crate::rules::acknowledge::{Answer, LateAnswer, answer_waiting, may_acknowledge};
use crate::seam::Part;
use crate::world::{Acting, ErrorCode, Wants};

impl Acting<'_> {
    /// Moves the high watermark to where Kafka's rule or a custom one puts it, and serves the requests that waited.
    pub(super) fn update_high_watermark(&mut self, id: BrokerId, kafka: Offset) {
        let Some((leader, leading)) = self.view().leading(id) else { return };
        let (from, trigger) = (leader.high_watermark, self.trigger);
        let to = self.view().custom_high_watermark(id).unwrap_or(kafka.max(from));
        if to != from {
            let ends = self.view().ends_that_count(leader, leading);
            self.emit_then(EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { broker: id, from, to, ends }));
            self.serve_waiting_produces(id);
            self.serve_waiting_consumers(id);
            self.transactions_committed(id, from, to);
        } else if self.view().is_custom(Part::HandleWrite) {
            // A custom rule may be waiting for something else, such as a number of copies.
            self.serve_waiting_produces(id);
        }
        self.trigger = trigger;
    }

    /// When to reply for a batch that is in the log. `is_custom`: a custom rule admitted it.
    pub(super) fn acknowledgement(
        &mut self,
        id: BrokerId,
        acks: Acks,
        last: Offset,
        is_custom: bool,
    ) -> Result<Answer, ErrorCode> {
        let view = self.view();
        match is_custom.then(|| view.custom_reply(id, acks, last)).flatten() {
            None => {
                Ok(may_acknowledge(acks, last, view.broker(id).map_or(Offset::ZERO, |leader| leader.high_watermark)))
            }
            Some(LateAnswer::Committed) => Ok(Answer::Now),
            Some(LateAnswer::Waits) => Ok(Answer::WaitFor(last.plus(1))),
            Some(LateAnswer::NotEnoughReplicasAfterAppend) => {
                self.serve_waiting_fetches(id);
                Err(ErrorCode::NotEnoughReplicasAfterAppend)
            }
        }
    }

    /// Produces with acks=all whose records are committed now.
    fn serve_waiting_produces(&mut self, id: BrokerId) {
        let Some((leader, leading)) = self.view().leading(id) else { return };
        let (mark, in_sync) = (leader.high_watermark, leading.isr.maximal().len());
        let min_in_sync = leader.known.min_in_sync();
        let mut ready = Vec::new();
        for waiting in &leading.waiting {
            let Wants::HighWatermark { base, mark: required } = waiting.wants else { continue };
            let custom = self.view().custom_late_reply(id, waiting.request, required.plus(-1));
            match custom.unwrap_or_else(|| answer_waiting(required, mark, in_sync, min_in_sync)) {
                LateAnswer::Waits => {}
                LateAnswer::Committed => ready.push((waiting.request, Ok(base))),
                LateAnswer::NotEnoughReplicasAfterAppend => {
                    ready.push((waiting.request, Err(ErrorCode::NotEnoughReplicasAfterAppend)));
                }
            }
        }
        for (request, answer) in ready {
            self.answer_produce(id, request, Acks::All, answer);
        }
    }
}
