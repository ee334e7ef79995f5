//! Whether a producer may send another request to a broker (Kafka: `InFlightRequests.canSendMore`,
//! `RecordAccumulator.mutePartition`).
//!
//! Requests on one connection are answered in order, so some can be under way at once. If one of them fails and is sent
//! again, its records come behind those of the next one. Who allows only one in flight keeps them in order.

/// What keeps a batch with its producer, if anything does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Room {
    Free,
    /// As many requests to this broker wait for an answer as may.
    ConnectionFull,
    /// Only one batch of the partition may be under way, and one is: to another broker, which led before.
    PartitionMuted,
    /// An idempotent producer waits for the answers to batches before this one.
    NotItsTurn,
}

/// May one more go? `most`: `max.in.flight.requests.per.connection`. Counted is what waits for an answer.
#[must_use]
pub fn room_in_flight(most: u32, to_broker: usize, of_partition: usize) -> Room {
    let most = usize::try_from(most).unwrap_or(usize::MAX);
    if to_broker >= most {
        Room::ConnectionFull
    } else if most == 1 && of_partition > 0 {
        Room::PartitionMuted
    } else {
        Room::Free
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn five_may_be_under_way_to_a_broker() {
        assert_eq!(room_in_flight(5, 4, 4), Room::Free);
        assert_eq!(room_in_flight(5, 5, 1), Room::ConnectionFull);
    }

    #[test]
    fn a_producer_that_sends_one_at_a_time_keeps_a_partition_in_order() {
        assert_eq!(room_in_flight(1, 0, 0), Room::Free);
        assert_eq!(room_in_flight(1, 0, 1), Room::PartitionMuted);
        assert_eq!(room_in_flight(1, 1, 1), Room::ConnectionFull);
    }
}
