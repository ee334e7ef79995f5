//! The player's playback time, as the viewer and a presenter move it.

use leptos::prelude::*;

use super::words;
use web_platform::animation::wants_motion;
use web_playback::cursor::Cursor;
use web_playback::synced::SyncedRuns;

const STEPS: f64 = 200.0;
const RESOLUTION_MS: i64 = 100;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CueCommand {
    Rewind,
    Previous,
    Next,
}

#[derive(Clone, Copy)]
pub struct Clock {
    pub runs: StoredValue<SyncedRuns>,
    pub time_ms: RwSignal<f64>,
    pub end_ms: f64,
    pub playing: RwSignal<bool>,
    /// Where playback pauses next.
    pub stop_ms: StoredValue<f64>,
}

impl Clock {
    pub fn advance(self, elapsed_ms: f64) {
        self.time_ms.update(|ms| *ms = (*ms + elapsed_ms).min(self.stop_ms.get_value()));
        if self.time_ms.get_untracked() >= self.stop_ms.get_value() {
            self.playing.set(false);
        }
    }

    pub(super) fn cue(self, command: CueCommand, stops: &[f64]) {
        let now = self.time_ms.get_untracked();
        let target = match command {
            CueCommand::Rewind => 0.0,
            CueCommand::Previous => stops.iter().copied().rfind(|stop| *stop < now).unwrap_or(0.0),
            CueCommand::Next => stops.iter().copied().find(|stop| *stop > now).unwrap_or(self.end_ms),
        };
        // A press during playback skips to the stop.
        let plays = target > now && !self.playing.get_untracked() && wants_motion();
        self.stop_ms.set_value(target);
        self.time_ms.set(if plays { now } else { target });
        self.playing.set(plays);
    }
}

impl Cursor for Clock {
    fn is_playing(self) -> bool {
        self.playing.get()
    }

    fn position(self) -> usize {
        (self.time_ms.get() / self.end_ms * STEPS).round() as usize
    }

    fn length(self) -> usize {
        STEPS as usize
    }

    fn label(self) -> String {
        let [elapsed, total] = [self.time_ms.get(), self.end_ms].map(|ms| self.runs.read_value().elapsed_ms(ms as i64));
        // A search's run orders its messages without advancing the clock.
        if total < RESOLUTION_MS { format!("{}%", (self.fraction() * 100.0) as u32) } else { words::clock(elapsed) }
    }

    fn toggle(self) {
        if self.offers_replay() {
            self.time_ms.set(0.0);
        }
        self.stop_ms.set_value(self.end_ms);
        self.playing.update(|playing| *playing = !*playing);
    }

    fn seek(self, position: usize) {
        self.playing.set(false);
        self.time_ms.set(position as f64 / STEPS * self.end_ms);
    }

    fn offers_replay(self) -> bool {
        self.time_ms.get() >= self.end_ms
    }
}
