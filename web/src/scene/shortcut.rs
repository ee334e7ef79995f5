//! On a narrow screen, a step's controls can be below the window. A strip along the window's lower edge then leads
//! to them in one tap.

use leptos::prelude::*;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{DomRect, ResizeObserver};

use super::page::{HEADING_GAP_PX, covered_from_px, covered_px};
use crate::events::use_window_event;

/// Shown while `controls` are below the window. It scrolls `from` to the top, or further if they need it. Both are
/// selectors.
#[component]
pub(super) fn Shortcut(label: &'static str, from: &'static str, controls: &'static str) -> impl IntoView {
    let bounds =
        |selector| -> Option<DomRect> { Some(document().query_selector(selector).ok()??.get_bounding_client_rect()) };
    let below_px = move || bounds(controls).map_or(0.0, |controls| controls.bottom() - covered_from_px());
    let is_below = RwSignal::new(false);
    on_layout(move || {
        is_below.try_set(below_px() > 1.0);
    });
    let go = move |_| {
        let to_top = bounds(from).map_or(0.0, |from| from.top() - covered_px() - HEADING_GAP_PX);
        window().scroll_by_with_x_and_y(0.0, to_top.max(below_px()));
    };
    // The Tab key and screen readers go straight to the controls.
    view! {
        <button class="button shortcut" type="button" tabindex="-1" aria-hidden="true" hidden=move || !is_below.get()
            on:click=go>
            {label}
        </button>
    }
}

/// Calls `measure` now and whenever the page scrolls or changes size, until the current component is gone.
fn on_layout(measure: impl Fn() + Copy + 'static) {
    if !cfg!(feature = "csr") {
        return;
    }
    use_window_event(leptos::ev::scroll, move |_| measure());
    use_window_event(leptos::ev::resize, move |_| measure());
    let on_size = Closure::<dyn Fn()>::new(measure);
    let (Ok(sizes), Some(page)) = (ResizeObserver::new(on_size.as_ref().unchecked_ref()), document().body()) else {
        return;
    };
    sizes.observe(&page);
    let kept = StoredValue::new_local((sizes, on_size));
    on_cleanup(move || {
        kept.try_with_value(|(sizes, _)| sizes.disconnect());
    });
}
