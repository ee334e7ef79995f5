//! How long a client waits before it connects again to a broker that is gone (Kafka: `ClusterConnectionStates`,
//! `NetworkClient.leastLoadedNode`; KIP-144).
//!
//! A broker that can't be reached costs a client nothing but time: what it would send stays with it, and another
//! broker is asked who leads.

/// `reconnect.backoff.ms`.
pub const RECONNECT_BACKOFF_MS: i64 = 50;
/// `reconnect.backoff.max.ms`.
pub const RECONNECT_BACKOFF_MAX_MS: i64 = 1_000;

/// Twice as long each time, up to the most. Kafka draws up to a fifth more or less; here nothing is drawn.
#[must_use]
pub fn reconnect_backoff_ms(failures: u32) -> i64 {
    RECONNECT_BACKOFF_MS.saturating_mul(1 << failures.min(10)).min(RECONNECT_BACKOFF_MAX_MS)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_pause_is_twice_the_one_before_up_to_a_second() {
        assert_eq!([0, 1, 2, 3, 4, 5, u32::MAX].map(reconnect_backoff_ms), [50, 100, 200, 400, 800, 1_000, 1_000]);
    }
}
