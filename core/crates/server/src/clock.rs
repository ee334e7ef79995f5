//! The wall clock, in the engine's ticks.

use kafka_lab_model::ids::Tick;
use std::time::{Duration, Instant, UNIX_EPOCH};

#[must_use]
pub fn unix_time() -> Tick {
    Tick(UNIX_EPOCH.elapsed().unwrap_or_default().as_millis() as i64)
}

/// Keeps going if the system's clock is set back. It does follow a jump forward, such as a laptop's sleep, because
/// brokers would otherwise refuse the clients' timestamps.
pub(crate) struct Clock {
    started: Instant,
    start_time: Tick,
}

impl Clock {
    pub(crate) fn start() -> Self {
        Clock { start_time: unix_time(), started: Instant::now() }
    }

    pub(crate) fn now(&mut self) -> Tick {
        let elapsed_ms = self.started.elapsed().as_millis() as i64;
        self.start_time = self.start_time.max(unix_time().plus_ms(-elapsed_ms));
        self.start_time.plus_ms(elapsed_ms)
    }

    pub(crate) fn until(&mut self, time: Tick) -> Duration {
        Duration::from_millis(time.0.saturating_sub(self.now().0).try_into().unwrap_or(0))
    }
}
