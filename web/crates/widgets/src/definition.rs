//! A term in the prose, and the definition that opens beside it.

use std::sync::Arc;

use kafka_lab_content::glossary::{Body, GlossaryText};
use leptos::ev;
use leptos::prelude::*;
use send_wrapper::SendWrapper;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use crate::glossary::{entry, search_route};
use web_platform::content::with_file;
use web_platform::course::words;
use web_platform::dom::{find, set_style_px};
use web_platform::events::{closest, use_window_event};
use web_platform::focus::focus_without_scrolling;
use web_platform::late::{Late, chunk};
use web_platform::links::href;

const MARGIN_PX: f64 = 8.0;

/// The term whose definition is open.
type OpenTerm = RwSignal<Option<SendWrapper<Element>>>;

/// Without JavaScript, or in a new tab, the link leads to the glossary.
pub fn term(id: String, text: AnyView) -> AnyView {
    let address = href(&search_route(&id));
    view! { <a class="term" href=address data-term=id aria-haspopup="dialog">{text}</a> }.into_any()
}

/// Opens the definition of any term on the page.
#[component]
pub fn Definitions() -> impl IntoView {
    let open: OpenTerm = RwSignal::new(None);
    use_window_event(ev::click, move |event| {
        let previous = open.get_untracked();
        if let Some(term) = closest(&event, "a.term").filter(|_| !event.ctrl_key() && !event.meta_key()) {
            event.prevent_default();
            open.set((previous.as_deref() != Some(&term)).then(|| SendWrapper::new(term)));
        } else if previous.is_some() && is_outside(&event) {
            open.set(None);
        }
    });
    let popup = move || {
        let term = open.get()?;
        Some(view! { <Late class="definition-late" part=move || popup((*term).clone(), open)/> }.into_any())
    };
    view! { {move || popup()} }
}

/// A button in the popup may have removed itself by the time its click reaches the window.
fn is_outside(event: &web_sys::Event) -> bool {
    closest(event, "html").is_some() && closest(event, ".definition-late").is_none()
}

chunk! { course:
fn popup(term: Element, open: OpenTerm) -> AnyView {
    view! { <Popup term open/> }.into_any()
}
}

#[component]
fn Popup(term: Element, open: OpenTerm) -> impl IntoView {
    let id = RwSignal::new(term.get_attribute("data-term").unwrap_or_default());
    let close = move || {
        open.get_untracked().inspect(|term| focus_without_scrolling(term));
        open.set(None);
    };
    let place = move || {
        let popup: HtmlElement = find(".definition")?.dyn_into().ok()?;
        place_beside(&popup, &*open.try_get_untracked()??);
        Some(popup)
    };
    let show = move || request_animation_frame(move || place().iter().for_each(|popup| focus_without_scrolling(popup)));
    show();
    use_window_event(ev::resize, move |_| drop(place()));
    use_window_event(ev::hashchange, move |_| open.set(None));
    let on_key = move |event: ev::KeyboardEvent| {
        // The player's shortcuts don't apply here.
        event.stop_propagation();
        let edge = if event.shift_key() { ".definition:focus" } else { ".definition-close" };
        if event.key() == "Escape" || event.key() == "Tab" && closest(&event, edge).is_some() {
            event.prevent_default();
            close();
        }
    };
    // A link to the step that is already open doesn't change the address.
    let on_click = move |event: ev::MouseEvent| {
        if closest(&event, "a[href]").is_some() {
            request_animation_frame(close);
        }
    };
    let text = with_file(GlossaryText::FILE, move |glossary: Arc<GlossaryText>| {
        let text = move || {
            show();
            definition(&glossary, id)
        };
        view! { {move || text()} }.into_any()
    });
    view! {
        <div class="definition" role="dialog" aria-label=words::DEFINITION aria-describedby="definition-text"
            tabindex="-1" on:keydown=on_key on:click=on_click>
            <div id="definition-text">{text}</div>
            <button class="button-plain definition-close" type="button" on:click=move |_| close()>
                {words::CLOSE}
            </button>
        </div>
    }
}

fn definition(glossary: &GlossaryText, id: RwSignal<String>) -> AnyView {
    let shown = id.get();
    let word = glossary.0.iter().find(|word| matches!(&word.body, Body::Meanings(ids) if ids.contains(&shown)));
    let others = word.map(|word| {
        let (label, word) = (words::other_meanings(&word.name.to_ascii_lowercase()), word.id.clone());
        view! { <button class="button" type="button" on:click=move |_| id.set(word.clone())>{label}</button> }
    });
    view! { <dl>{glossary.get(&shown).map(|found| entry(glossary, found))}</dl> {others} }.into_any()
}

/// Puts the popup below the term, or above it if it doesn't fit and there is more room there.
fn place_beside(popup: &HtmlElement, term: &Element) {
    let Some(root) = document().document_element() else { return };
    let (page, term) = (root.get_bounding_client_rect(), term.get_bounding_client_rect());
    let above = term.top() - 2.0 * MARGIN_PX;
    let below = f64::from(root.client_height()) - term.bottom() - 2.0 * MARGIN_PX;
    let height = f64::from(popup.scroll_height());
    let (top, room) = match height <= below || below >= above {
        true => (term.bottom() + MARGIN_PX, below),
        false => (term.top() - MARGIN_PX - height.min(above), above),
    };
    let left = term.left().min(page.width() - f64::from(popup.offset_width()) - MARGIN_PX).max(MARGIN_PX);
    for (property, px) in [("left", left - page.left()), ("top", top - page.top()), ("max-height", room)] {
        set_style_px(popup, property, px);
    }
}
