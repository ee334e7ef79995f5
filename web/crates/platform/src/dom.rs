//! Finds, measures and observes elements.

use crate::build::IS_BROWSER;
use leptos::prelude::*;
use send_wrapper::SendWrapper;
use wasm_bindgen::prelude::*;
use web_sys::{DomRect, Element, HtmlElement, IntersectionObserver, IntersectionObserverEntry, ResizeObserver};

pub fn find(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok()?
}

pub fn find_all(root: &Element, selector: &str) -> Vec<Element> {
    let Ok(list) = root.query_selector_all(selector) else { return Vec::new() };
    (0..list.length()).filter_map(|index| list.item(index)?.dyn_into().ok()).collect()
}

pub fn bounds_of(selector: &str) -> Option<DomRect> {
    Some(find(selector)?.get_bounding_client_rect())
}

pub fn window_height() -> f64 {
    window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or(f64::MAX)
}

pub fn matches_media(query: &str) -> bool {
    IS_BROWSER && window().match_media(query).ok().flatten().is_some_and(|query| query.matches())
}

pub fn set_style_px(element: &HtmlElement, property: &str, px: f64) {
    _ = element.style().set_property(property, &format!("{}px", px as i32));
}

/// Calls `on_resize` once the element is laid out and whenever its size changes, until the current owner is gone.
pub fn observe_size(element: &Element, on_resize: Box<dyn Fn()>) {
    let callback = Closure::<dyn Fn()>::new(on_resize);
    let Ok(observer) = ResizeObserver::new(callback.as_ref().unchecked_ref()) else { return };
    observer.observe(element);
    let observing = SendWrapper::new((observer, callback));
    on_cleanup(move || observing.take().0.disconnect());
}

/// Reports whether any part of the element is in the viewport, until the current owner is gone.
pub fn observe_visibility(element: &Element, report: Box<dyn Fn(bool)>) {
    let callback = Closure::<dyn Fn(js_sys::Array)>::new(move |entries: js_sys::Array| {
        report(entries.at(-1).unchecked_into::<IntersectionObserverEntry>().is_intersecting());
    });
    let Ok(observer) = IntersectionObserver::new(callback.as_ref().unchecked_ref()) else { return };
    observer.observe(element);
    let observing = SendWrapper::new((observer, callback));
    on_cleanup(move || observing.take().0.disconnect());
}

/// Reports which element has scrolled, if it is this one or inside it, until the current owner is gone.
pub fn observe_scrolling(element: &Element, report: Box<dyn Fn(&Element)>) {
    let callback = Closure::<dyn Fn(web_sys::Event)>::new(move |event| report(&event_target(&event)));
    _ = element.add_event_listener_with_callback_and_bool("scroll", callback.as_ref().unchecked_ref(), true);
    let listening = SendWrapper::new((element.clone(), callback));
    on_cleanup(move || {
        let (element, callback) = listening.take();
        _ = element.remove_event_listener_with_callback_and_bool("scroll", callback.as_ref().unchecked_ref(), true);
    });
}
