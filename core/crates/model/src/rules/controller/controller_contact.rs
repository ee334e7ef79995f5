//! When a broker next turns to the controller (Kafka: `BrokerLifecycleManager`, `NodeToControllerRequestThread`;
//! KIP-631, KIP-866).
//!
//! It registers, then sends heartbeats at a steady pace. Only a start that is catching up, and a stop that is about to
//! be granted, are in a hurry; what was refused is asked again no sooner than the next heartbeat.

use super::broker_session::HEARTBEAT_INTERVAL_MS;

/// Between two heartbeats of a start that has not replayed its own registration yet.
pub const CATCHING_UP_INTERVAL_MS: i64 = 10;
/// Before a broker asks for the second time whether it may stop.
pub const STOPPING_INTERVAL_MS: i64 = 50;
/// Between two looks for the controller, while none is known.
pub const NO_CONTROLLER_INTERVAL_MS: i64 = 100;

/// What came of a registration or a heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ControllerContact {
    /// The broker is fenced: it has not replayed its registration.
    CatchesUp,
    /// It wants to stop, and was told for the first time to wait.
    HasToWait,
    /// All is well, or it goes on waiting.
    Heard,
    /// The controller refused, or gave no answer in time.
    Failed,
    /// The connection is gone, or the other does not lead the quorum.
    NoController,
}

/// How long it waits before it sends the next one.
#[must_use]
pub fn next_contact_ms(contact: ControllerContact) -> i64 {
    match contact {
        ControllerContact::CatchesUp => CATCHING_UP_INTERVAL_MS,
        ControllerContact::HasToWait => STOPPING_INTERVAL_MS,
        ControllerContact::Heard | ControllerContact::Failed => HEARTBEAT_INTERVAL_MS,
        ControllerContact::NoController => NO_CONTROLLER_INTERVAL_MS,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_start_a_stop_and_a_search_are_in_a_hurry() {
        let all = [ControllerContact::CatchesUp, ControllerContact::HasToWait, ControllerContact::NoController];
        assert_eq!(all.map(next_contact_ms), [10, 50, 100]);
        assert_eq!([ControllerContact::Heard, ControllerContact::Failed].map(next_contact_ms), [2_000; 2]);
    }
}
