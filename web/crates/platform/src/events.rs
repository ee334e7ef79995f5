//! Events that reach the window, for as long as a component wants to hear them.

use leptos::ev::EventDescriptor;
use leptos::prelude::*;
use wasm_bindgen::JsCast;

use crate::build::IS_BROWSER;

/// Calls `act` at each event of this kind that reaches the window, until the current component is gone.
pub fn use_window_event<E>(event: E, act: impl Fn(E::EventType) + 'static)
where
    E: EventDescriptor + 'static,
    E::EventType: JsCast,
{
    // A page that is rendered at build time hears nothing.
    if IS_BROWSER {
        let heard = window_event_listener(event, act);
        on_cleanup(move || heard.remove());
    }
}

/// Calls `dismiss` when the pointer or the focus goes anywhere but into an element that matches `selector`.
pub fn on_leaving(selector: &'static str, dismiss: impl Fn() + Copy + 'static) {
    use_window_event(leptos::ev::pointerdown, move |event| _ = closest(&event, selector).is_none().then(dismiss));
    use_window_event(leptos::ev::focusin, move |event| _ = closest(&event, selector).is_none().then(dismiss));
}

/// The event's target or its nearest ancestor that matches.
pub fn closest(event: &web_sys::Event, selector: &str) -> Option<web_sys::Element> {
    event.target()?.dyn_into::<web_sys::Element>().ok()?.closest(selector).ok()?
}

/// Such a key is one of the browser's shortcuts.
pub fn has_modifier(event: &web_sys::KeyboardEvent) -> bool {
    event.ctrl_key() || event.meta_key() || event.alt_key()
}

/// Keeps an event from the browser and from outer listeners, such as the transport's.
pub fn consume(event: &web_sys::Event) {
    event.prevent_default();
    event.stop_propagation();
}
