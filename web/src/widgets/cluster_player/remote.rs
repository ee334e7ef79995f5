//! Plays from cue to cue, for a presenter.

use leptos::prelude::*;

use crate::platform::animation::wants_motion;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CueCommand {
    Rewind,
    Previous,
    Next,
}

/// Carries out the commands, and returns the time at which playback has to stop.
pub(super) fn use_remote(
    remote: RwSignal<Option<CueCommand>>,
    cues: &[(i64, String)],
    end_ms: f64,
    time_ms: RwSignal<f64>,
    playing: RwSignal<bool>,
) -> StoredValue<f64> {
    // Each stop is just before a cue, so that the sentence on screen still describes the picture.
    let stops: Vec<_> = cues.iter().skip(1).map(|(at, _)| (at - 1).max(0) as f64).collect();
    let stop_ms = StoredValue::new(end_ms);
    Effect::new(move |_| {
        let Some(command) = remote.get() else { return };
        let now = time_ms.get_untracked();
        let target = match command {
            CueCommand::Rewind => 0.0,
            CueCommand::Previous => stops.iter().copied().rfind(|stop| *stop < now).unwrap_or(0.0),
            CueCommand::Next => stops.iter().copied().find(|stop| *stop > now).unwrap_or(end_ms),
        };
        // A press during playback skips to the stop.
        let plays = target > now && !playing.get_untracked() && wants_motion();
        if plays {
            stop_ms.set_value(target);
        } else {
            time_ms.set(target);
        }
        playing.set(plays);
    });
    Effect::new(move |_| {
        if !playing.get() {
            stop_ms.set_value(end_ms);
        }
    });
    stop_ms
}
