//! Spreads the updates of a running cluster over animation frames, so that no frame pays for all of them.

use std::ops::Range;

use leptos::prelude::*;

/// When frames are further apart than this, waiting for a turn would be noticed.
const FRAME_MS_MAX: f64 = 50.0;
/// While the clock races ahead, drawing more often would only slow it down.
const FAST_FORWARD_INTERVAL_MS: f64 = 400.0;
const TURNS: u8 = Turn::Text as u8 + 1;

/// The work that gets a frame to itself, in order.
#[derive(Clone, Copy)]
pub enum Turn {
    /// Reading the state, and building its shapes.
    Prepare,
    Paint,
    Text,
}

/// By default, everything is always due.
#[derive(Clone, Copy, Default)]
pub struct Turns {
    is_playing: Signal<bool>,
    schedule: StoredValue<Schedule>,
}

#[derive(Default)]
struct Schedule {
    /// The turns of this animation frame.
    due: Range<u8>,
    mean_simulating_ms: f64,
    undrawn_ms: f64,
}

impl Schedule {
    fn fast_forward(&mut self, elapsed_ms: f64) {
        self.undrawn_ms += elapsed_ms;
        self.due = 0..if self.undrawn_ms >= FAST_FORWARD_INTERVAL_MS { TURNS } else { 0 };
        self.undrawn_ms %= FAST_FORWARD_INTERVAL_MS;
    }

    fn advance(&mut self, elapsed_ms: f64, simulating_ms: f64) {
        let next = self.due.end % TURNS;
        // A burst in the simulation, such as every consumer committing at once, gets the frame to itself.
        let is_burst = simulating_ms > 2.0 * self.mean_simulating_ms;
        self.due = if elapsed_ms > FRAME_MS_MAX { 0..TURNS } else { next..next + u8::from(!is_burst) };
        self.mean_simulating_ms += (simulating_ms - self.mean_simulating_ms) / 8.0;
    }
}

impl Turns {
    /// Takes turns while `is_playing`, and makes them available as context.
    pub fn provide(is_playing: Signal<bool>) -> Self {
        let turns = Turns { is_playing, schedule: StoredValue::default() };
        provide_context(turns);
        turns
    }

    /// Call it in each animation frame, with the time since the previous one and the time spent simulating in this one.
    pub fn advance(self, elapsed_ms: f64, simulating_ms: f64) {
        self.schedule.write_value().advance(elapsed_ms, simulating_ms);
    }

    /// Call it instead of [`Turns::advance`] in a frame that only exists to simulate.
    pub fn fast_forward(self, elapsed_ms: f64) {
        self.schedule.write_value().fast_forward(elapsed_ms);
    }

    pub fn from_context() -> Self {
        use_context().unwrap_or_default()
    }

    /// A pause makes everything due, and notifies the caller. A new turn doesn't: the caller must track the run.
    pub fn is_due(self, turn: Turn) -> bool {
        !self.is_playing.get() || self.schedule.read_value().due.contains(&(turn as u8))
    }

    /// A value that is cheap to compute but costly to show, so it only changes on its turn.
    pub fn memo<T: Clone + PartialEq + Send + Sync + 'static>(
        self,
        turn: Turn,
        compute: impl Fn() -> T + Send + Sync + 'static,
    ) -> Memo<T> {
        Memo::new(move |shown: Option<&T>| {
            let latest = compute();
            shown.filter(|_| !self.is_due(turn)).cloned().unwrap_or(latest)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::Schedule;

    fn turns(frames: &[(f64, f64)]) -> Vec<Vec<u8>> {
        let mut schedule = Schedule { mean_simulating_ms: 1.0, ..Schedule::default() };
        let turns = frames.iter().map(|&(elapsed_ms, simulating_ms)| {
            schedule.advance(elapsed_ms, simulating_ms);
            schedule.due.clone().collect()
        });
        turns.collect()
    }

    #[test]
    fn a_burst_postpones_a_turn_and_a_late_frame_takes_them_all() {
        let (usual, burst, late) = ((16.0, 1.0), (16.0, 5.0), (80.0, 5.0));
        assert_eq!(turns(&[usual, burst, usual, late, usual]), [vec![0], vec![], vec![1], vec![0, 1, 2], vec![0]]);
    }

    #[test]
    fn turns_resume_when_the_simulation_stays_slow() {
        assert_eq!(turns(&[(16.0, 10.0); 10]).concat(), [0, 1, 2, 0, 1]);
    }
}
