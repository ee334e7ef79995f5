//! Events that reach the window, for as long as a component wants to hear them.

use leptos::ev::EventDescriptor;
use leptos::prelude::*;
use wasm_bindgen::JsCast;

/// Calls `act` at each event of this kind that reaches the window, until the current component is gone.
pub(crate) fn use_window_event<E>(event: E, act: impl Fn(E::EventType) + 'static)
where
    E: EventDescriptor + 'static,
    E::EventType: JsCast,
{
    // A page that is rendered at build time hears nothing.
    if cfg!(feature = "csr") {
        let heard = window_event_listener(event, act);
        on_cleanup(move || heard.remove());
    }
}

/// Whether the key was meant for a field that is being written in.
#[must_use]
pub fn is_typing(event: &web_sys::KeyboardEvent) -> bool {
    use wasm_bindgen::JsCast;
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let in_field = target.is_some_and(|target| matches!(target.tag_name().as_str(), "INPUT" | "TEXTAREA" | "SELECT"));
    in_field || event.ctrl_key() || event.meta_key() || event.alt_key()
}
