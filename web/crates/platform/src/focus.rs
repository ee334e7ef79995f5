//! Moves the keyboard focus.

use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use crate::dom::find;

pub fn focus(selector: &str) {
    find(selector).inspect(focus_element);
}

/// Waits until what has just changed is on the page.
pub fn focus_soon(selector: impl Into<String>) {
    let selector = selector.into();
    request_animation_frame(move || focus(&selector));
}

/// For a page that has just opened at its top, where something else may be shown before its heading.
pub fn focus_heading_soon() {
    request_animation_frame(|| _ = find("#main h1").inspect(focus_without_scrolling));
}

/// Works for SVG too, which has the same method. An element that can't have the focus leaves it where it is.
pub fn focus_element(element: &Element) {
    _ = element.unchecked_ref::<HtmlElement>().focus();
}

pub fn focus_without_scrolling(element: &Element) {
    let options = web_sys::FocusOptions::new();
    options.set_prevent_scroll(true);
    _ = element.unchecked_ref::<HtmlElement>().focus_with_options(&options);
}

/// Takes the focus out of a picture, so that the arrow keys play again.
pub fn blur(event: &web_sys::Event) {
    _ = event_target::<HtmlElement>(event).blur();
}

/// Who pressed something that is gone now goes on here, not at the page's top.
pub fn catch_focus(selector: &'static str) {
    request_animation_frame(move || {
        let holds = document().active_element().is_some_and(|element| element.tag_name() != "BODY");
        if !holds {
            focus(selector);
        }
    });
}
