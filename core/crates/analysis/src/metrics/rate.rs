//! How fast the meters have been counting, as a dashboard would work it out.

use super::{Known, Meter, Reading};
use crate::timeline::{Moment, Run};

const WINDOW_MS: i64 = 10_000;
/// A shorter time would turn one record into hundreds a second.
const WINDOW_MS_MIN: i64 = 1_000;

/// Averages over the last 10 seconds, or since the start of the run if that is later.
#[derive(Debug)]
pub struct Rates {
    /// Only has what was counted in the window.
    meter: Meter,
    window_ms: i64,
}

impl Rates {
    /// `start` has the counts from before the run's first event.
    #[must_use]
    pub fn at(start: Meter, run: &Run, moment: Moment) -> Self {
        let events = &run.events()[..moment.min(run.len())];
        let [first, now] = [events.first(), events.last()].map(|event| event.map_or(0, |it| it.over_at().0));
        let window_ms = WINDOW_MS.min(now - first);
        let from = events.partition_point(|event| event.tick.0 <= now - window_ms);
        let mut meter = start.after(run, from);
        meter.counts.clear();
        events[from..].iter().for_each(|event| meter.note_counts(event));
        Rates { meter, window_ms }
    }

    /// In tenths per second, for the processes that have readings. A gauge has no rate.
    #[must_use]
    pub fn tenths(&self, known: &Known, readings: &[Reading]) -> Option<i64> {
        let count: i64 = readings.iter().map(|reading| self.meter.count(known.metric, reading.of)).sum();
        (known.attribute == "Count" && self.window_ms >= WINDOW_MS_MIN).then(|| count * 10_000 / self.window_ms)
    }
}
