//! A `<details>` menu that closes on Escape, when one of its links is followed, or when the reader moves elsewhere.

use leptos::html::Details;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{EventTarget, FocusEvent, KeyboardEvent, MouseEvent, Node};

use web_platform::events::{closest, use_window_event};
use web_platform::focus::focus;

/// The first child is its `<summary>`. No two menus may share a `class`.
#[component]
pub fn Dropdown(class: &'static str, children: Children) -> impl IntoView {
    let menu: NodeRef<Details> = NodeRef::new();
    let close = move || {
        if let Some(menu) = menu.get_untracked() {
            menu.set_open(false);
        }
    };
    let close_if_outside = move |target: Option<EventTarget>| {
        let target = target.and_then(|target| target.dyn_into::<Node>().ok());
        if target.is_some() && menu.get_untracked().is_some_and(|menu| !menu.contains(target.as_ref())) {
            close();
        }
    };
    let on_key = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            close();
            focus(&format!(".{class} summary"));
        }
    };
    let on_click = move |event: MouseEvent| {
        if closest(&event, "a").is_some() {
            close();
        }
    };
    use_window_event(leptos::ev::pointerdown, move |event| close_if_outside(event.target()));
    view! {
        <details class=class node_ref=menu on:keydown=on_key on:click=on_click on:toggle=mirror_open
            on:focusout=move |event: FocusEvent| close_if_outside(event.related_target())>{children()}</details>
    }
}

/// Gives an open `<details>` the class `is-open`. An attribute inside `:has()` slows down every picture that moves.
pub fn mirror_open(event: web_sys::Event) {
    let details = event_target::<web_sys::Element>(&event);
    _ = details.class_list().toggle_with_force("is-open", details.has_attribute("open"));
}
