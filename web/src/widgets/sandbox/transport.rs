//! The clock's controls: play, skip, scrub and speed.

use kafka_lab::ids::Tick;
use leptos::prelude::*;

use super::state::Sandbox;
use super::words;
use crate::platform::events::use_window_event;
use crate::playback::player::KeyAction;
use crate::widgets::transport::asked_by;

pub(super) const SKIP_MS: i64 = 10_000;
/// The resolution of the scrubber, the arrow keys and the displayed time.
const STEP_MS: i64 = 100;
const SPEEDS: [(&str, f64); 5] = [("0.1", 0.1), ("0.5", 0.5), ("1", 1.0), ("4", 4.0), ("16", 16.0)];

#[component]
pub(super) fn Transport(sandbox: Sandbox) -> impl IntoView {
    use_keys(sandbox);
    let speeds = SPEEDS.map(|(label, speed)| {
        view! { <option value=label selected=speed == sandbox.speed.get_untracked()>{label}"\u{d7}"</option> }
    });
    let set_speed = move |event| {
        if let Some((_, speed)) = SPEEDS.into_iter().find(|(label, _)| *label == event_target_value(&event)) {
            sandbox.speed.set(speed);
        }
    };
    view! {
        <div class="live-transport">
            <button class="button primary live-play" type="button" on:click=move |_| sandbox.toggle()>
                {move || if sandbox.is_running() { words::PAUSE } else { words::PLAY }}
            </button>
            <button class="button" type="button" on:click=move |_| sandbox.skip(-SKIP_MS)>{words::REWIND}</button>
            <button class="button" type="button" on:click=move |_| sandbox.skip(SKIP_MS)>{words::FORWARD}</button>
            <select class="button" aria-label=words::SPEED on:change=set_speed>{speeds.collect_view()}</select>
            <Scrubber sandbox/>
        </div>
    }
}

#[component]
fn Scrubber(sandbox: Sandbox) -> impl IntoView {
    let steps = Memo::new(move |_| {
        let session = sandbox.session.read();
        (sandbox.returning_to().unwrap_or(session.live().now()).0 / STEP_MS, session.horizon().0 / STEP_MS)
    });
    let time = move || steps.with(|(now, _)| words::time(Tick(now * STEP_MS)));
    let slider = NodeRef::<leptos::html::Input>::new();
    // The maximum has to be set first, or the browser clamps the value.
    Effect::new(move |_| {
        if let (Some(slider), (now, horizon)) = (slider.get(), steps.get()) {
            slider.set_max(&horizon.to_string());
            slider.set_value(&now.to_string());
        }
    });
    let scrub = move |event| {
        if let Ok(step) = event_target_value(&event).parse::<i64>() {
            sandbox.pause();
            sandbox.seek(Tick(step * STEP_MS));
        }
    };
    let changes = Memo::new(move |_| {
        let session = sandbox.session.read();
        let marks = session.change_times().map(|at| format!("M{} 0v1", at.0 * 1_000 / session.horizon().0.max(1)));
        marks.collect::<String>()
    });
    view! {
        <div class="live-scrubber">
            <div class="live-track">
                <svg viewBox="0 0 1000 1" preserveAspectRatio="none" aria-hidden="true">
                    <path d=move || changes.get()/>
                </svg>
                <input type="range" min="0" aria-label=words::TIME aria-valuetext=move || time() node_ref=slider
                    on:input=scrub/>
            </div>
            <span class="live-time">{move || time()}</span>
        </div>
    }
}

fn use_keys(sandbox: Sandbox) {
    use_window_event(leptos::ev::keydown, move |event| {
        let horizon = sandbox.session.read_untracked().horizon();
        match asked_by(&event) {
            Some(KeyAction::Toggle) => sandbox.toggle(),
            Some(KeyAction::Step) => sandbox.skip(STEP_MS),
            Some(KeyAction::Back) => sandbox.skip(-STEP_MS),
            Some(KeyAction::Start) => sandbox.seek(Tick::ZERO),
            Some(KeyAction::End) => sandbox.seek(horizon),
            _ => return,
        }
        event.prevent_default();
    });
}
