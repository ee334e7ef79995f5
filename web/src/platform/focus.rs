//! Moves the keyboard focus.

use leptos::prelude::*;

pub(crate) fn focus(selector: &str) {
    use wasm_bindgen::JsCast;
    let element = document().query_selector(selector).ok().flatten();
    if let Some(element) = element.and_then(|element| element.dyn_into::<web_sys::HtmlElement>().ok()) {
        // Every heading that is focused here has a tabindex; should one not, the reader is at the page's top.
        let _ = element.focus();
    }
}

/// Who pressed something that is gone now goes on here, not at the page's top.
pub(crate) fn catch_focus(selector: &'static str) {
    request_animation_frame(move || {
        let holds = document().active_element().is_some_and(|element| element.tag_name() != "BODY");
        if !holds {
            focus(selector);
        }
    });
}
