//! The running cluster's clock as a cursor, and its controls.

use kafka_lab_model::ids::Tick;
use leptos::prelude::*;

use super::state::Sandbox;
use super::words;
use web_drawing::pictures::cluster::{Turn, Turns};
use web_platform::events::use_window_event;
use web_playback::cursor::Cursor;
use web_widgets::transport::{mark_at, on_key, play_button, scrubber, speed_select};

pub(super) const SKIP_MS: i64 = 10_000;
/// The resolution of the scrubber, the arrow keys and the displayed time.
pub(super) const STEP_MS: i64 = 100;
const SPEEDS: [(f64, &str); 5] =
    [(0.1, "0.1\u{d7}"), (0.5, "0.5\u{d7}"), (1.0, "1\u{d7}"), (4.0, "4\u{d7}"), (16.0, "16\u{d7}")];

#[derive(Clone, Copy)]
struct LiveCursor {
    sandbox: Sandbox,
    /// The position and the length. The session changes in every animation frame, but these only on their turn.
    steps: Memo<[usize; 2]>,
}

impl Cursor for LiveCursor {
    fn is_playing(self) -> bool {
        self.sandbox.is_running()
    }

    fn position(self) -> usize {
        self.steps.get()[0]
    }

    fn length(self) -> usize {
        self.steps.get()[1]
    }

    fn label(self) -> String {
        words::time(Tick(self.position() as i64 * STEP_MS))
    }

    fn toggle(self) {
        self.sandbox.toggle();
    }

    fn seek(self, position: usize) {
        let (time, horizon) = (Tick(position as i64 * STEP_MS), self.sandbox.session.read().horizon());
        let is_end = position == self.length();
        self.sandbox.pause();
        self.sandbox.seek(if is_end { horizon } else { time });
    }

    /// Can go past the end, which then moves.
    fn step(self) {
        self.sandbox.skip(STEP_MS);
    }
}

#[component]
pub(super) fn Transport(sandbox: Sandbox) -> impl IntoView {
    let steps = Turns::from_context().memo(Turn::Text, move || {
        let session = sandbox.session.read();
        [sandbox.returning_to().unwrap_or(session.live().now()), session.horizon()].map(|at| (at.0 / STEP_MS) as usize)
    });
    let cursor = LiveCursor { sandbox, steps };
    let changes = move || {
        let end_ms = cursor.length().max(1) as f64 * STEP_MS as f64;
        sandbox.session.read().change_times().map(|at| mark_at((at.0 as f64 / end_ms).min(1.0))).collect::<String>()
    };
    transport(cursor, move |ms| sandbox.skip(ms), sandbox.speed, Signal::derive(changes))
}

/// `marks` is a path across the scrubber.
pub(super) fn transport(
    cursor: impl Cursor,
    skip: impl Fn(i64) + Copy + 'static,
    speed: RwSignal<f64>,
    marks: Signal<String>,
) -> impl IntoView {
    use_window_event(leptos::ev::keydown, move |event| on_key(cursor, &event));
    view! {
        <div class="live-transport">
            {play_button(cursor)}
            <button class="button" type="button" on:click=move |_| skip(-SKIP_MS)>{words::REWIND}</button>
            <button class="button" type="button" on:click=move |_| skip(SKIP_MS)>{words::FORWARD}</button>
            {speed_select(SPEEDS, speed.into(), Callback::new(move |chosen| speed.set(chosen)))}
            <div class="live-scrubber">
                {scrubber(cursor, view! { <path class="tick mark" d=move || marks.get()/> }.into_any())}
                <span class="live-time">{move || cursor.label()}</span>
            </div>
        </div>
    }
}
