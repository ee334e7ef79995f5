//! The produce requests that await a response (Kafka: `InFlightRequests`).

use crate::ids::{BrokerId, MessageId, PartitionId, Tick};
use crate::state::Asked;
use litemap::LiteMap;
use rpds::RedBlackTreeSetSync;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct InFlightRequest {
    pub timeout_at: Tick,
    /// The partitions whose batches are still incomplete. Never empty.
    pub partitions: RedBlackTreeSetSync<PartitionId>,
}

/// Ordered by broker, then oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct InFlightRequests(LiteMap<MessageId, InFlightRequest>);

impl InFlightRequests {
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&MessageId, &InFlightRequest)> {
        self.0.iter()
    }

    pub(crate) fn get(&self, request: MessageId) -> Option<&InFlightRequest> {
        self.0.get(&request)
    }

    pub(crate) fn count(&self, broker: BrokerId) -> usize {
        self.0.keys().filter(|request| request.to == broker.into()).count()
    }

    pub(super) fn add(&mut self, asked: Asked, partition: PartitionId) {
        let new = || InFlightRequest { timeout_at: asked.give_up, partitions: RedBlackTreeSetSync::new_sync() };
        self.0.entry(asked.request).or_insert_with(new).partitions.insert_mut(partition);
    }

    pub(super) fn complete(&mut self, request: MessageId, partition: PartitionId) {
        let Some(in_flight) = self.0.get_mut(&request) else { return };
        in_flight.partitions.remove_mut(&partition);
        if in_flight.partitions.is_empty() {
            self.0.remove(&request);
        }
    }
}
