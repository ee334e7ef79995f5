//! The presenter's buttons and keys, and the blank screen.

use gloo_timers::callback::Timeout;
use leptos::ev;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{HtmlElement, KeyboardEvent};

use super::{Clicker, Direction, words};
use crate::overlay::over_page;
use web_drawing::paint::element::number;
use web_platform::dom::matches_media;
use web_platform::events::{closest, consume, has_modifier, use_window_event};
use web_platform::focus::{focus, focus_soon};

/// The smallest window that the layout needs. In a larger one, everything is magnified.
const UNSCALED_PX: (f64, f64) = (900.0, 660.0);
const HINT_MS: u32 = 6_000;
const ATTRIBUTE: &str = "data-presenting";

/// Call it only from a chunk. `exit` has to remove it.
pub fn presenter(clicker: Clicker, exit: Callback<()>) -> AnyView {
    over_page(move || view! { <Presenter clicker exit/> })
}

#[component]
fn Presenter(clicker: Clicker, exit: Callback<()>) -> impl IntoView {
    // A 4:3 projector has no room for a lesson's paragraphs beside the picture.
    let has_text = RwSignal::new(matches_media("(min-device-aspect-ratio: 3/2)"));
    let toggle_text = move || has_text.update(|has_text| *has_text = !*has_text);
    use_full_screen(has_text, exit);
    let (message, is_blank) = (RwSignal::new(Some(words::KEYS)), RwSignal::new(false));
    let go = move |direction| message.set(untrack(|| clicker.run(direction)));
    use_window_event(ev::pointerdown, move |_| message.set(None));
    let hide_hint = move || _ = message.try_update(|message| message.take_if(|text| *text == words::KEYS));
    Timeout::new(HINT_MS, hide_hint).forget();
    use_keys_first(move |event| {
        let is_in = |selector| closest(&event, selector).is_some();
        if has_modifier(&event) || is_in("dialog, [role=dialog]") {
            return;
        }
        let is_typing = is_in("input, textarea, select, [contenteditable]");
        let uses_arrows = is_typing || is_in(".stage-svg, [role=tab], [role=slider]");
        let action: &dyn Fn() = match event.key().as_str() {
            _ if is_blank.get_untracked() => &|| is_blank.set(false),
            "PageDown" => &|| go(Direction::Next),
            "PageUp" => &|| go(Direction::Previous),
            "ArrowRight" | "ArrowDown" if !uses_arrows => &|| go(Direction::Next),
            "ArrowLeft" | "ArrowUp" if !uses_arrows => &|| go(Direction::Previous),
            "b" | "B" | "." if !is_typing => &|| is_blank.set(true),
            "t" | "T" if !is_typing => &toggle_text,
            "Escape" => &|| exit.run(()),
            // A clicker's "start slide show" button would reload the page.
            "F5" => &|| (),
            _ => return,
        };
        consume(&event);
        // A key that is held down must not run through a question.
        if !event.repeat() {
            action();
        }
    });
    focus_soon(".presenter");
    view! {
        <section class="presenter" tabindex="-1" aria-label=words::LABEL>
            <p role="status">{move || if is_blank.get() { Some(words::IS_BLANK) } else { message.get() }}</p>
            <button class="button" type="button" aria-keyshortcuts="PageUp"
                on:click=move |_| go(Direction::Previous)>{words::PREVIOUS}</button>
            <button class="button" type="button" aria-keyshortcuts="PageDown"
                on:click=move |_| go(Direction::Next)>{words::NEXT}</button>
            <button class="button-plain presenter-text" type="button" aria-keyshortcuts="T"
                aria-pressed=move || has_text.get().to_string() on:click=move |_| toggle_text()>{words::TEXT}</button>
            <button class="button-plain" type="button" aria-keyshortcuts="B"
                on:click=move |_| is_blank.set(true)>{words::BLANK}</button>
            <button class="button-plain" type="button" aria-keyshortcuts="Escape"
                on:click=move |_| exit.run(())>{words::EXIT}</button>
            <div class="presenter-blank" hidden=move || !is_blank.get() on:click=move |_| is_blank.set(false)></div>
        </section>
    }
}

/// Where the browser refuses full screen, the presentation fills the window.
fn use_full_screen(has_text: RwSignal<bool>, exit: Callback<()>) {
    Effect::new(move |_| update_root(has_text.get()));
    use_window_event(ev::resize, move |_| _ = update_root(has_text.get_untracked()));
    use_window_event(ev::fullscreenchange, move |_| {
        if document().fullscreen_element().is_none() {
            exit.run(());
        }
    });
    on_cleanup(|| {
        if let Some(root) = document().document_element() {
            _ = root.remove_attribute(ATTRIBUTE);
        }
        if document().fullscreen_element().is_some() {
            document().exit_fullscreen();
        }
        focus(".present-button");
    });
}

fn update_root(has_text: bool) -> Option<()> {
    let root: HtmlElement = document().document_element()?.unchecked_into();
    let (width, height) = (window().inner_width().ok()?.as_f64()?, window().inner_height().ok()?.as_f64()?);
    let scale = (width / UNSCALED_PX.0).min(height / UNSCALED_PX.1).max(1.0);
    root.set_attribute(ATTRIBUTE, if has_text { "text" } else { "picture" }).ok()?;
    HtmlElement::style(&root).set_property("--present-scale", &number(scale)).ok()
}

/// Listens in the capture phase, because the page's own controls use some of the same keys.
fn use_keys_first(on_key: impl Fn(KeyboardEvent) + 'static) {
    let listener = send_wrapper::SendWrapper::new(Closure::<dyn Fn(KeyboardEvent)>::new(on_key));
    _ = window().add_event_listener_with_callback_and_bool("keydown", listener.as_ref().unchecked_ref(), true);
    on_cleanup(move || {
        _ = window().remove_event_listener_with_callback_and_bool("keydown", listener.as_ref().unchecked_ref(), true);
    });
}
