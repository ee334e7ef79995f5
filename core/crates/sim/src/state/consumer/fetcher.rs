//! A consumer's requests to partition leaders, and the responses that it has buffered (Kafka: `Fetcher`).

use crate::ids::{BrokerId, MessageId, PartitionId, Tick};
use crate::state::Asked;
use litemap::LiteMap;
use std::collections::VecDeque;
use std::sync::Arc;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Fetcher {
    /// At most one request per broker.
    pub in_flight: LiteMap<BrokerId, InFlightFetch>,
    /// Partitions with a buffered response, oldest first (Kafka: `FetchBuffer`).
    pub buffer: VecDeque<PartitionId>,
    /// How many more records may be returned by the poll that is waiting for these requests. 0 once it has ended.
    pub poll_capacity: u32,
    /// After a failure, nothing is sent before this time.
    pub backoff_until: Option<Tick>,
}

/// A `Fetch` or `OffsetForLeaderEpoch` request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct InFlightFetch {
    pub request: Asked,
    /// In ascending order.
    pub partitions: Arc<[PartitionId]>,
}

impl Fetcher {
    pub(crate) fn find(&self, request: MessageId) -> Option<&InFlightFetch> {
        self.in_flight.values().find(|fetch| fetch.request.request == request)
    }

    pub(crate) fn in_flight_for(&self, partition: PartitionId) -> Option<Asked> {
        let fetch = self.in_flight.values().find(|fetch| fetch.partitions.binary_search(&partition).is_ok());
        fetch.map(|fetch| fetch.request)
    }

    pub(crate) fn complete(&mut self, request: MessageId) {
        self.in_flight.retain(|_, fetch| fetch.request.request != request);
    }

    pub(crate) fn back_off(&mut self, until: Tick) {
        self.backoff_until = self.backoff_until.max(Some(until));
    }

    pub(crate) fn set_buffered(&mut self, partition: PartitionId, is_buffered: bool) {
        if is_buffered {
            self.buffer.push_back(partition);
        } else if let Some(index) = self.buffer.iter().position(|other| *other == partition) {
            self.buffer.remove(index);
        }
    }
}
