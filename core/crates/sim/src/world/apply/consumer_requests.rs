//! Tracks a consumer's requests from sending to response or failure. Metadata requests are tracked for all clients.

use crate::command::Polls;
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, MessageId, MessageKind, PartitionId, Tick};
use crate::state::{Asked, Body, CommitKind, InFlightFetch, Message};
use crate::world::World;

impl World {
    pub(super) fn consumer_request_sent(&mut self, id: ConsumerIndex, message: &Message, request: Asked) {
        match (message.id.kind, message.id.to) {
            (MessageKind::Fetch | MessageKind::OffsetForLeaderEpoch, Endpoint::Broker(leader)) => {
                return self.fetch_sent(id, leader, message, request);
            }
            (MessageKind::ShareAcknowledge, _) => return self.acknowledgement_sent(id, message, request),
            (MessageKind::OffsetCommit, _) => self.commit_sent(id, message, request),
            _ => self.at_membership(id, |membership| membership.asked = Some(request)),
        }
        self.at_consumer(id, |consumer| consumer.coordinator_unknown = false);
    }

    fn fetch_sent(&mut self, id: ConsumerIndex, leader: BrokerId, message: &Message, request: Asked) {
        let Some(consumer) = self.consumers.get_mut(&id) else { return };
        let partitions = message.parts().map(|(partition, _)| partition).collect();
        consumer.fetcher.in_flight.insert(leader, InFlightFetch { request, partitions });
        consumer.fetcher.poll_capacity = consumer.settings.max_poll_records;
        consumer.fetcher.backoff_until = None;
        if consumer.settings.polls == Polls::ByHand {
            let now = self.tick;
            self.at_membership(id, |membership| membership.member.polled = now);
        }
        for (partition, body) in message.parts() {
            // An idle fetch leaves the partition untouched, so snapshots keep sharing it.
            if let Body::Fetch { offset, .. } = *body
                && self.place(id, partition).is_some_and(|place| place.last_asked != Some(offset))
            {
                self.at_place(partition, id, |place| place.last_asked = Some(offset));
            }
        }
    }

    /// A request that was never queued is a plain `commitSync()` that could be sent at once.
    fn commit_sent(&mut self, id: ConsumerIndex, message: &Message, request: Asked) {
        let Some((first, _)) = message.parts().next() else { return };
        if self.consumers.get_mut(&id).is_some_and(|consumer| !consumer.commits.on_sent(request, first)) {
            self.enqueue_commit(id, CommitKind::Sync);
            self.at_consumer(id, |consumer| _ = consumer.commits.on_sent(request, first));
        }
    }

    pub(super) fn consumer_response_arrived(&mut self, id: ConsumerIndex, message: &Message) {
        let (Some(request), Endpoint::Broker(broker)) = (message.body.request(), message.id.from) else { return };
        // A coordinator answers a whole commit at once. Without one, each partition gets its own response.
        let is_final = request.kind == MessageKind::OffsetCommit && self.has_offsets_topic();
        let Some(consumer) = self.consumers.get_mut(&id) else { return };
        if consumer.fetcher.find(request).is_some() {
            consumer.fetcher.complete(request);
            message.parts().for_each(|(partition, body)| self.buffer_response(partition, id, broker, body));
        } else if request.kind == MessageKind::OffsetCommit {
            let is_ok = |(_, body): &(_, &Body)| matches!(body, Body::OffsetCommitResponse { answer: Ok(_), .. });
            let confirmed: Vec<_> = message.parts().filter(is_ok).map(|(partition, _)| partition).collect();
            consumer.commits.on_success(request, &confirmed);
            if is_final || confirmed.is_empty() {
                consumer.commits.on_failure(request);
            }
        } else {
            self.group_request_ended(id, request);
        }
    }

    /// Reserves the response's turn in the fetch buffer. `RecordsFetched` then adds the batches that are visible.
    fn buffer_response(&mut self, partition: PartitionId, id: ConsumerIndex, broker: BrokerId, body: &Body) {
        if let Body::FetchResponse { answer: Ok(fetched), .. } = body
            && let Some(last) = fetched.batches.last()
            && self.place(id, partition).is_some_and(|place| place.accepts_fetch_from(broker))
        {
            self.at_place(partition, id, |place| place.buffer_end = last.next_offset());
        }
    }

    pub(super) fn consumer_request_failed(&mut self, id: ConsumerIndex, request: MessageId, retry_at: Tick) {
        if request.kind.is_of_group() {
            return self.group_request_ended(id, request);
        }
        if request.kind.is_of_share_session() {
            return;
        }
        self.at_consumer(id, |consumer| {
            consumer.fetcher.complete(request);
            consumer.fetcher.back_off(retry_at);
            consumer.commits.on_failure(request);
        });
    }

    fn group_request_ended(&mut self, id: ConsumerIndex, request: MessageId) {
        self.at_membership(id, |membership| _ = membership.asked.take_if(|asked| asked.request == request));
    }
}
