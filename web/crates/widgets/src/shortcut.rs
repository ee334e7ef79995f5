//! A step's goals and controls don't always fit in the window. A strip along the window's lower edge then leads to
//! whichever is out of view, in one tap.

use std::sync::atomic::{AtomicI32, Ordering};

use leptos::prelude::*;
use web_sys::Element;

use crate::one_screen::text_area;
use crate::scroll::{covered_from_px, covered_px, scroll_by};
use web_platform::dom::{find, observe_scrolling, observe_size};
use web_platform::events::use_window_event;
use web_platform::signals::set_if_changed;

/// A button's label, and the selector of the part that it leads to.
type Part = (&'static str, &'static str);

/// The strip's height, as in the style sheet.
const STRIP_PX: f64 = 32.0;
/// Left free around a part that was scrolled to.
const GAP_PX: f64 = 4.0;

/// A button for each of the parts that is out of view.
#[component]
pub fn Shortcuts(to: &'static [Part]) -> impl IntoView {
    Effect::new(|_| {
        count_strips(1);
        on_cleanup(|| count_strips(-1));
    });
    let arrows = RwSignal::new(Vec::new());
    on_layout(move || set_if_changed(arrows, arrows_to(to)));
    // The browser doesn't know that the strip may cover what it has focused.
    use_window_event(leptos::ev::focusin, |_| {
        let focused = find(".beat.open :is(input, button, a):focus-visible");
        focused.filter(|_| text_area().is_none()).iter().for_each(reveal);
    });
    let buttons = to.iter().enumerate().map(|(place, (label, selector))| {
        let arrow = move || arrows.with(|arrows| arrows.get(place).copied().flatten());
        let go = move |_| {
            if let Some(part) = find(selector) {
                scroll_by(distance_px(&part, STRIP_PX));
            }
        };
        view! {
            <button class="shortcut" type="button" tabindex="-1" hidden=move || arrow().is_none() on:click=go>
                {*label} {move || arrow()}
            </button>
        }
    });
    // The Tab key and screen readers go straight to the parts.
    view! { <div class="shortcuts" aria-hidden="true">{buttons.collect_view()}</div> }
}

/// Marks the root while there is a strip. `html:has()` would restyle it whenever a picture gains or loses a record.
fn count_strips(change: i32) {
    static STRIPS: AtomicI32 = AtomicI32::new(0);
    let strips = STRIPS.fetch_add(change, Ordering::Relaxed) + change;
    _ = document().document_element().map(|root| root.class_list().toggle_with_force("has-shortcuts", strips > 0));
}

/// Scrolls down to a part that is below the window or behind the strip.
pub(crate) fn reveal(part: &Element) {
    scroll_by(distance_px(part, STRIP_PX).max(0.0));
}

/// Which way each part is, if it is out of view. A part that is on its own and has been passed needs no way back.
fn arrows_to(parts: &[Part]) -> Vec<Option<&'static str>> {
    let with_strip = |strip_px: f64| -> Vec<_> {
        let arrow = |(_, selector): &Part| match distance_px(&find(selector)?, strip_px) {
            // A part that only lacks its gap is in view.
            by if by > GAP_PX + 1.0 => Some(" \u{2193}"),
            by if by < -GAP_PX - 1.0 && parts.len() > 1 => Some(" \u{2191}"),
            _ => None,
        };
        parts.iter().map(arrow).collect()
    };
    // Once the strip is there for one part, it may cover another.
    let is_needed = with_strip(0.0).iter().any(Option::is_some);
    if is_needed { with_strip(STRIP_PX) } else { Vec::new() }
}

/// How far the page has to scroll to show as much of the part as there is room for. Negative is up.
fn distance_px(part: &Element, strip_px: f64) -> f64 {
    let bounds = part.get_bounding_client_rect();
    let to_top = bounds.top() - covered_px() - GAP_PX;
    let to_bottom = bounds.bottom() - covered_from_px() + strip_px + GAP_PX;
    to_top.min(to_bottom).max(0.0).min(to_top.max(to_bottom))
}

/// Calls `measure` now and whenever the page or its text scrolls or changes size, until the component is gone.
fn on_layout(measure: impl Fn() + Copy + 'static) {
    use_window_event(leptos::ev::scroll, move |_| measure());
    use_window_event(leptos::ev::resize, move |_| measure());
    Effect::new(move |_| {
        let boxes = ["body", ".prose", ".beat.open"].into_iter().filter_map(find);
        boxes.for_each(|element| observe_size(&element, Box::new(measure)));
        find(".prose").inspect(|text| observe_scrolling(text, Box::new(move |_| measure())));
    });
}
