//! Spreads the updates of a running cluster over animation frames, so that no frame pays for all of them.

use leptos::prelude::*;

/// When frames are further apart than this, waiting for a turn would be noticed.
const FRAME_MS_MAX: f64 = 50.0;

/// The work that gets a frame to itself, in order.
#[derive(Clone, Copy)]
pub(crate) enum Turn {
    ReadState,
    BuildShapes,
    Paint,
    Text,
}

/// By default, everything is always due.
#[derive(Clone, Copy, Default)]
pub(crate) struct Turns {
    is_playing: Signal<bool>,
    current: StoredValue<Option<u8>>,
}

impl Turns {
    /// Takes turns while `is_playing`, and makes them available as context.
    pub(crate) fn provide(is_playing: Signal<bool>) -> Self {
        let turns = Turns { is_playing, current: StoredValue::new(None) };
        provide_context(turns);
        turns
    }

    /// Starts the next animation frame, `elapsed_ms` after the previous one.
    pub(crate) fn advance(self, elapsed_ms: f64) {
        let next = self.current.get_value().filter(|turn| *turn < Turn::Text as u8).map_or(0, |turn| turn + 1);
        self.current.set_value((elapsed_ms <= FRAME_MS_MAX).then_some(next));
    }

    pub(crate) fn from_context() -> Self {
        use_context().unwrap_or_default()
    }

    /// A pause makes everything due, and notifies the caller. A new turn doesn't: the caller must track the run.
    pub(crate) fn is_due(self, turn: Turn) -> bool {
        !self.is_playing.get() || self.current.get_value().is_none_or(|current| current == turn as u8)
    }

    /// A value that is cheap to compute but costly to show, so it only changes on its turn.
    pub(crate) fn memo<T: Clone + PartialEq + Send + Sync + 'static>(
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
