//! When a broker's regular task next runs (Kafka: `KafkaScheduler`).

use crate::ids::Tick;

/// The first run at `from` or later, of a task that runs every `interval_ms` after the broker started.
#[must_use]
pub fn next_check(up_since: Tick, interval_ms: i64, from: Tick) -> Tick {
    let checks = (from.0 - up_since.0 + interval_ms - 1) / interval_ms;
    up_since.plus_ms(checks.max(1) * interval_ms)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_check_is_one_interval_after_the_start() {
        assert_eq!([0, 7, 107, 108].map(|from| next_check(Tick(7), 100, Tick(from)).0), [107, 107, 107, 207]);
    }
}
