//! The controls of every picture that plays. They work on any [`Cursor`], and each picture arranges those it needs.

mod stepper;

use leptos::ev::{KeyboardEvent, PointerEvent};
use leptos::html::Div;
use leptos::prelude::*;

pub use self::stepper::{Forking, StopReplay, Transport};
use web_drawing::paint::element::number;
use web_platform::events::{closest, consume, has_modifier};
use web_playback::cursor::Cursor;
use web_playback::player::keys::{KeyAction, action_of};
use web_playback::player::track::{TRACK_HEIGHT, TRACK_WIDTH};
use web_playback::player::words::transport as words;

/// How far Page Up and Page Down move.
const PAGE_STEPS: usize = 10;

#[component]
fn Icon(#[prop(into)] d: Signal<&'static str>) -> impl IntoView {
    view! {
        <svg class="icon" width="10" height="10" viewBox="0 0 10 10" aria-hidden="true">
            <path d=move || d.get()></path>
        </svg>
    }
}

pub fn play_button(cursor: impl Cursor) -> AnyView {
    let label = Memo::new(move |_| match cursor.is_playing() {
        true => words::PAUSE,
        false if cursor.offers_replay() => words::REPLAY,
        false => words::PLAY,
    });
    let d = move || if label.get() == words::PAUSE { "M1 1H4V9H1zM6 1H9V9H6z" } else { "M2 0.5L9 5L2 9.5z" };
    view! {
        <button class="button primary transport-play" type="button" aria-keyshortcuts="Space"
            on:click=move |_| cursor.toggle()>
            <Icon d=Signal::derive(d)/>
            {move || (label.get() == words::REPLAY).then(replay_icon)}
            {move || label.get()}
        </button>
    }
    .into_any()
}

/// Lucide's `rotate-ccw`, for where the button has no room for its word.
fn replay_icon() -> AnyView {
    view! {
        <svg class="icon is-replay" viewBox="0 0 24 24" aria-hidden="true">
            <path d="M3 12a9 9 0 1 0 9-9 9.75 9.75 0 0 0-6.74 2.74L3 8M3 3v5h5"></path>
        </svg>
    }
    .into_any()
}

pub fn speed_select(speeds: [(f64, &'static str); 5], speed: Signal<f64>, set: Callback<f64>) -> AnyView {
    let options = speeds.map(|(own, label)| {
        view! { <option value=label selected=move || speed.get() == own>{label}</option> }
    });
    let choose = move |event| {
        if let Some((speed, _)) = speeds.into_iter().find(|(_, label)| *label == event_target_value(&event)) {
            set.run(speed);
        }
    };
    let options = options.collect_view();
    view! { <select class="transport-select" aria-label=words::SPEED on:change=choose>{options}</select> }.into_any()
}

/// A slider over the whole timeline. `marks` are SVG paths, in a box of [`TRACK_WIDTH`] by [`TRACK_HEIGHT`].
pub fn scrubber(cursor: impl Cursor, marks: AnyView) -> AnyView {
    let (track, played, thumb) = (NodeRef::<Div>::new(), NodeRef::<Div>::new(), NodeRef::<Div>::new());
    let drag = move |event: PointerEvent| {
        let Some(track) = track.get().filter(|track| track.has_pointer_capture(event.pointer_id())) else { return };
        let bounds = track.get_bounding_client_rect();
        let fraction = (f64::from(event.client_x()) - bounds.left()) / bounds.width().max(1.0);
        let position = cursor.position_at(fraction.clamp(0.0, 1.0));
        if cursor.position() != position || cursor.is_playing() {
            cursor.seek(position);
        }
    };
    let press = move |event: PointerEvent| {
        if event.button() == 0 {
            _ = track.get().map(|track| track.set_pointer_capture(event.pointer_id()));
            drag(event);
        }
    };
    // The content security policy forbids style attributes, which a prerendered page would have.
    Effect::new(move |_| {
        let left = format!("{}%", number(cursor.fraction() * 100.0));
        _ = thumb.get().map(|thumb| web_sys::HtmlElement::style(&thumb).set_property("left", &left));
        _ = played.get().map(|played| web_sys::HtmlElement::style(&played).set_property("width", &left));
    });
    view! {
        <div class="track" role="slider" tabindex="0" node_ref=track aria-label=words::TRACK aria-valuemin="0"
            aria-valuemax=move || cursor.length().to_string() aria-valuenow=move || cursor.position().to_string()
            aria-valuetext=move || cursor.label() on:keydown=move |event| on_slider_key(cursor, &event)
            on:pointerdown=press on:pointermove=drag>
            <svg class="track-ticks" viewBox=format!("0 0 {TRACK_WIDTH} {TRACK_HEIGHT}") preserveAspectRatio="none"
                aria-hidden="true">
                <path class="track-line" d=format!("M0 {}H{TRACK_WIDTH}", TRACK_HEIGHT / 2)></path>
                {marks}
            </svg>
            <div class="track-played" node_ref=played></div>
            <div class="track-thumb" node_ref=thumb></div>
        </div>
    }
    .into_any()
}

/// The path of a mark across the scrubber.
pub fn mark_at(fraction: f64) -> String {
    format!("M{} 0V{TRACK_HEIGHT}", number(fraction * f64::from(TRACK_WIDTH)))
}

fn on_slider_key(cursor: impl Cursor, event: &KeyboardEvent) {
    match event.key().as_str() {
        "ArrowUp" => cursor.step(),
        "ArrowDown" => cursor.back(),
        "PageUp" => cursor.seek((cursor.position() + PAGE_STEPS).min(cursor.length())),
        "PageDown" => cursor.seek(cursor.position().saturating_sub(PAGE_STEPS)),
        _ => return on_key(cursor, event),
    }
    consume(event);
}

/// Handles the keys that mean the same for every cursor.
pub fn on_key(cursor: impl Cursor, event: &KeyboardEvent) {
    match asked_by(event) {
        Some(KeyAction::Toggle) => cursor.toggle(),
        Some(KeyAction::Step) => cursor.step(),
        Some(KeyAction::Back) => cursor.back(),
        Some(KeyAction::Start) => cursor.seek(0),
        Some(KeyAction::End) => cursor.seek_end(),
        _ => return,
    }
    event.prevent_default();
}

/// What a key asks for, if it is for those who play and not for where it was pressed.
pub fn asked_by(event: &KeyboardEvent) -> Option<KeyAction> {
    if event.default_prevented() || has_modifier(event) {
        return None;
    }
    action_of(&event.key()).filter(|action| !belongs_elsewhere(event, *action))
}

/// Where keys write, choose or press something, they do that and do not play.
fn belongs_elsewhere(event: &KeyboardEvent, action: KeyAction) -> bool {
    let is_in = |selector| closest(event, selector).is_some();
    if is_in("input, textarea, select, dialog, [contenteditable]") {
        return true;
    }
    match action {
        KeyAction::Toggle => is_in("button, a[href], summary, label, [role='button'], [role='tab']"),
        KeyAction::Step | KeyAction::Back | KeyAction::Start | KeyAction::End => is_in("[role='tab'], [role='radio']"),
        KeyAction::Next | KeyAction::Previous | KeyAction::Fork | KeyAction::Compare => false,
    }
}
