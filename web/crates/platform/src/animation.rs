//! An animation loop that does no work while nobody can see it.

use std::rc::Rc;
use std::time::Duration;

use leptos::html::Div;
use leptos::prelude::*;

use crate::dom::{matches_media, observe_visibility};
use crate::events::{closest, use_window_event};
use crate::history::is_framed;

/// A longer gap between two frames isn't made up for.
const FRAME_MS_MAX: f64 = 100.0;

/// While `is_running` and the page can be seen, calls `on_frame` with the milliseconds since the previous frame.
pub fn use_animation_frames(is_running: Signal<bool>, on_frame: impl Fn(f64) + 'static) {
    let is_in_view = use_is_page_in_view();
    let is_running = Signal::derive(move || is_in_view.get() && is_running.get());
    let (is_scheduled, visibility) = (StoredValue::new(false), Trigger::new());
    let on_frame: Rc<dyn Fn(f64)> = Rc::new(on_frame);
    use_window_event(leptos::ev::Custom::<web_sys::Event>::new("visibilitychange"), move |_| visibility.notify());
    Effect::new(move |_| {
        visibility.track();
        if is_running.get() && !is_scheduled.get_value() {
            is_scheduled.set_value(true);
            schedule(is_running, is_scheduled, Rc::clone(&on_frame), wall_ms());
        }
    });
}

/// An embed counts as visible to the browser even when its host has scrolled it away.
fn use_is_page_in_view() -> RwSignal<bool> {
    let is_in_view = RwSignal::new(!is_framed());
    if let Some(root) = is_framed().then(|| document().document_element()).flatten() {
        observe_visibility(&root, Box::new(move |is| is_in_view.set(is)));
    }
    is_in_view
}

fn schedule(is_running: Signal<bool>, is_scheduled: StoredValue<bool>, on_frame: Rc<dyn Fn(f64)>, previous_ms: f64) {
    request_animation_frame(move || {
        if is_scheduled.is_disposed() {
            return;
        }
        if document().hidden() || !is_running.get_untracked() {
            return is_scheduled.set_value(false);
        }
        let now_ms = wall_ms();
        on_frame((now_ms - previous_ms).min(FRAME_MS_MAX));
        schedule(is_running, is_scheduled, on_frame, now_ms);
    });
}

/// Runs `work` once the next frame has been painted. A page that is hidden paints none.
pub fn after_paint(work: impl FnOnce() + 'static) {
    // Long enough for the browser to present that frame, and to handle what was waiting for it.
    const PAUSE: Duration = Duration::from_millis(16);
    request_animation_frame(move || set_timeout(work, PAUSE));
}

/// For a press whose work takes longer than a frame. The button is painted as pressed first, and ignores further
/// presses until the work is done.
pub fn respond_first(click: &web_sys::MouseEvent, work: impl FnOnce() + 'static) {
    const PRESSED: &str = "data-pressed";
    let Some(button) = closest(click, "button").filter(|button| !button.has_attribute(PRESSED)) else { return };
    _ = button.set_attribute(PRESSED, "");
    let finish = move || {
        _ = button.remove_attribute(PRESSED);
        // The reader may have left the page meanwhile.
        if button.is_connected() {
            work();
        }
    };
    request_animation_frame(move || set_timeout(finish, Duration::ZERO));
}

/// An effect that runs again only after the change that it reacts to has been painted.
pub fn effect_after_paint(effect: impl Fn() + 'static) {
    let (is_due, due) = (StoredValue::new(false), Trigger::new());
    Effect::new(move |_| {
        due.track();
        if std::mem::take(&mut *is_due.write_value()) {
            return effect();
        }
        after_paint(move || {
            if is_due.try_set_value(true).is_none() {
                due.notify();
            }
        });
    });
}

pub fn wall_ms() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}

/// Whether any part of an element is in the viewport.
pub fn use_is_on_screen(element: NodeRef<Div>) -> RwSignal<bool> {
    let is_on_screen = RwSignal::new(false);
    Effect::new(move |_| element.get().map(|it| observe_visibility(&it, Box::new(move |is| is_on_screen.set(is)))));
    is_on_screen
}

/// Whether the reader or their system wants things to move.
pub fn wants_motion() -> bool {
    let chosen = document().document_element().and_then(|root| root.get_attribute("data-motion"));
    !(matches_media("(prefers-reduced-motion: reduce)") || chosen.as_deref() == Some("reduced"))
}

/// Whether a picture should move to its next state. While the timeline is dragged, it follows the pointer at once.
pub fn wants_transitions() -> bool {
    wants_motion() && crate::dom::find(".track:active").is_none()
}
