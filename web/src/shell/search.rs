//! The header's search, behind its button and `/`. Its code and its index load on first use.

#[path = "../../content/search.rs"]
mod words;

use std::sync::Arc;

use kafka_lab_content::search::{Document, Index, Kind};
use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent, MouseEvent};

use web_platform::content::with_file;
use web_platform::dom::{find, find_all};
use web_platform::events::{closest, has_modifier, use_window_event};
use web_platform::fetch::fetch_address;
use web_platform::focus::focus_element;
use web_platform::late::{Late, chunk};
use web_platform::links::{href, manual_address};
use web_platform::route::Route;
use web_widgets::overlay::{close_modal, modal};

const MANUAL_INDEX: &str = "search.txt";
const RESULTS_MAX: usize = 12;
/// This many of the manual's results follow as many of the course's.
const MANUAL_RESULTS: usize = 3;

#[component]
pub(super) fn Search() -> impl IntoView {
    let is_open = RwSignal::new(false);
    // It outlives the dialog, so that the next result is two keys away.
    let query = RwSignal::new(String::new());
    use_window_event(leptos::ev::keydown, move |event| {
        if event.key() == "/" && !has_modifier(&event) && closest(&event, "input, textarea, select, dialog").is_none() {
            event.prevent_default();
            is_open.set(true);
        }
    });
    // The field is there at once, so that nothing that is typed is lost while the rest loads.
    let dialog = move || {
        let select = |event: web_sys::FocusEvent| event_target::<web_sys::HtmlInputElement>(&event).select();
        let body = view! {
            <div role="search" on:keydown=|event| on_key(&event)>
                <input id="search" type="search" autofocus autocomplete="off" autocapitalize="off" spellcheck="false"
                    aria-label=words::LABEL placeholder=words::EXAMPLES prop:value=query.get_untracked()
                    on:focus=select on:input=move |event| query.set(event_target_value(&event))/>
                <Late class="search-late" part=move || late_results(query)/>
            </div>
        };
        modal("search", words::LABEL, is_open, body.into_any())
    };
    view! {
        <button class="button-plain header-search" type="button" aria-label=words::LABEL title=words::LABEL
            aria-keyshortcuts="/" on:click=move |_| is_open.set(true)>
            <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M10.5 10.5 15 15M11.5 7a4.5 4.5 0 1 0 0 .01"/></svg>
        </button>
        {move || is_open.get().then(dialog)}
    }
}

/// The arrows move through the results, and Enter in the field opens the first.
fn on_key(event: &KeyboardEvent) {
    let stops = find(".search").map(|dialog| find_all(&dialog, "input, a")).unwrap_or_default();
    let here = stops.iter().position(|stop| Some(stop) == document().active_element().as_ref()).unwrap_or(0);
    match event.key().as_str() {
        "ArrowDown" => _ = stops.get(here + 1).inspect(|next| focus_element(next)),
        "ArrowUp" => _ = stops.get(here.saturating_sub(1)).inspect(|previous| focus_element(previous)),
        "Enter" if here == 0 => _ = stops.get(1).inspect(|first| first.unchecked_ref::<HtmlElement>().click()),
        // A search field would only clear itself.
        "Escape" => close_modal(),
        _ => return,
    }
    event.prevent_default();
}

chunk! { search:
fn late_results(query: RwSignal<String>) -> AnyView {
    with_file(Index::FILE, move |index: Arc<Index>| results(index, query))
}
}

fn results(index: Arc<Index>, query: RwSignal<String>) -> AnyView {
    let manual = use_manual_index();
    let found = Memo::new(move |_| {
        let (query, manual) = (query.get(), manual.get());
        let (mut found, pages) = (index.search(&query), manual.iter().flat_map(|manual| manual.search(&query)));
        let place = found.len().min(MANUAL_RESULTS);
        found.splice(place..place, pages.take(MANUAL_RESULTS));
        let status = match found.len() {
            _ if query.trim().is_empty() && manual.is_some() => words::SCOPE_WITH_MANUAL.to_owned(),
            _ if query.trim().is_empty() => words::SCOPE.to_owned(),
            0 => words::NOTHING.to_owned(),
            all => words::found(RESULTS_MAX, all),
        };
        (status, found.into_iter().take(RESULTS_MAX).cloned().collect::<Vec<_>>())
    });
    let close = |event: MouseEvent| {
        if closest(&event, "a").is_some() && !event.ctrl_key() && !event.meta_key() {
            close_modal();
        }
    };
    view! {
        <p class="note" role="status">{move || found.read().0.clone()}</p>
        <ol aria-label=words::RESULTS on:click=close>
            <For each=move || found.get().1 key=|it| it.address.clone() children=move |it| result(it, query)/>
        </ol>
    }
    .into_any()
}

/// The course is searched without it, if it doesn't load.
fn use_manual_index() -> RwSignal<Option<Arc<Index>>> {
    let index = RwSignal::new(None);
    if let Some(address) = manual_address(MANUAL_INDEX) {
        spawn_local(async move {
            if let Ok(lines) = fetch_address(MANUAL_INDEX, &address).await {
                index.try_set(Some(Arc::new(Index::of_manual(&String::from_utf8_lossy(&lines)))));
            }
        });
    }
    index
}

fn result(document: Document, query: RwSignal<String>) -> AnyView {
    let route = Route::parse(&document.address);
    let place = match &route {
        Route::Scene { scene, .. } if document.kind == Kind::Step => {
            words::scene(scene.entry().slug, scene.entry().title, scene.is_optional())
        }
        _ => words::kind(document.kind).to_owned(),
    };
    let address = if document.kind == Kind::Manual { manual_address(&document.address) } else { Some(href(&route)) };
    let title = document.title.clone();
    view! {
        <li>
            <a class="described-link" href=address>
                <b>{title}</b>" "<small>{place}</small>" "
                <span>{move || web_drawing::sentence::unbroken(document.excerpt(&query.read()))}</span>
            </a>
        </li>
    }
    .into_any()
}
