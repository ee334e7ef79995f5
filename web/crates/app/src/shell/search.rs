//! The header's search, behind its button and `/`. Its code and its indexes load on first use.

#[path = "../../../../content/search.rs"]
mod words;

use std::sync::Arc;

use kafka_lab_content::search::{Document, Index, Kind, Results, search};
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement, KeyboardEvent, MouseEvent};

use web_platform::content::{Content, with_file};
use web_platform::dom::{find, find_all};
use web_platform::events::{closest, has_modifier, use_window_event};
use web_platform::focus::focus_element;
use web_platform::late::{Late, LateStyle, chunk};
use web_platform::links::{href, manual_address, whole_address};
use web_platform::route::Route;
use web_widgets::overlay::{close_modal, modal};

/// The list that comes second is cut to this length.
const SECOND_LIST_MAX: usize = 4;

/// The kind of page that the search is on.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Host {
    App,
    Manual,
}

#[component]
pub(super) fn Search() -> impl IntoView {
    search_button(Host::App, String::new())
}

/// All that the app shows on a page of the manual, which starts it for the first search (`web/package/manual.js`).
#[component]
pub fn ManualSearch(typed: String) -> impl IntoView {
    provide_context(Content::default());
    let late_style = LateStyle::provide();
    view! { {search_button(Host::Manual, typed)} {late_style} }
}

fn search_button(host: Host, typed: String) -> AnyView {
    let is_open = RwSignal::new(host == Host::Manual);
    let is_still_typing = StoredValue::new(!typed.is_empty());
    // It outlives the dialog, so that the next result is two keys away.
    let query = RwSignal::new(typed);
    use_window_event(leptos::ev::keydown, move |event| {
        if event.key() == "/" && !has_modifier(&event) && closest(&event, "input, textarea, select, dialog").is_none() {
            event.prevent_default();
            is_open.set(true);
        }
    });
    let select = move |event: web_sys::FocusEvent| {
        if !is_still_typing.get_value() {
            event_target::<HtmlInputElement>(&event).select();
        }
        is_still_typing.set_value(false);
    };
    // The field is there at once, so that nothing that is typed is lost while the rest loads.
    let dialog = move || {
        let body = view! {
            <div role="search" on:keydown=|event| on_key(&event)>
                <input id="search" type="search" autofocus autocomplete="off" autocapitalize="off" spellcheck="false"
                    aria-label=words::LABEL placeholder=words::EXAMPLES prop:value=query.get_untracked()
                    on:focus=select on:input=move |event| query.set(event_target_value(&event))/>
                <Late class="search-late" part=move || late_results(query, host)/>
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
    .into_any()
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
fn late_results(query: RwSignal<String>, host: Host) -> AnyView {
    with_file(Index::FILE, move |index: Arc<Index>| results(index, query, host))
}
}

#[derive(Clone, PartialEq)]
struct Found {
    status: String,
    lists: Vec<List>,
}

#[derive(Clone, PartialEq)]
struct List {
    heading: &'static str,
    /// Each with its excerpt.
    documents: Vec<(Document, String)>,
}

fn results(index: Arc<Index>, query: RwSignal<String>, host: Host) -> AnyView {
    let (content, has_manual) = (Content::use_context(), manual_address("").is_some());
    let found = Memo::new(move |_| {
        // The lab is searched without it, until it has loaded or if it doesn't.
        let manual = if has_manual { content.get::<Index>(Index::MANUAL_FILE).and_then(Result::ok) } else { None };
        let query = query.get();
        let results = search(&index, manual.as_deref(), &query);
        let lists = lists(&results, host);
        let count = lists.iter().map(|list| list.documents.len()).sum();
        let status = if query.trim().is_empty() { words::scope(has_manual) } else { words::status(&results, count) };
        Found { status, lists }
    });
    let close = |event: MouseEvent| {
        if closest(&event, "a").is_some() && !event.ctrl_key() && !event.meta_key() {
            close_modal();
        }
    };
    let shown = move || {
        let lists = &found.read().lists;
        // The lab's results need no heading if they are the only ones.
        let has_headings = lists.iter().any(|list| list.heading != words::IN_LAB);
        lists.iter().map(|it| list(it, has_headings, host)).collect_view()
    };
    view! {
        <p class="note" role="status">{move || found.read().status.clone()}</p>
        <div on:click=close>{move || shown()}</div>
    }
    .into_any()
}

/// Those that aren't empty, in the order in which they are shown.
fn lists(results: &Results, host: Host) -> Vec<List> {
    let mut groups =
        [(words::IN_LAB, &results.lab), (words::IN_MANUAL, &results.manual), (words::NEAREST, &results.nearest)];
    if results.manual_is_better || host == Host::Manual {
        groups.swap(0, 1);
    }
    let mut lists = Vec::new();
    for (heading, documents) in groups.into_iter().filter(|(_, documents)| !documents.is_empty()) {
        let shown = documents.iter().take(if lists.is_empty() { usize::MAX } else { SECOND_LIST_MAX });
        let documents = shown.map(|&document| (document.clone(), results.excerpt(document))).collect();
        lists.push(List { heading, documents });
    }
    lists
}

fn list(List { heading, documents }: &List, has_heading: bool, host: Host) -> AnyView {
    let (heading, items) = (*heading, documents.iter().map(|(document, excerpt)| result(document, excerpt, host)));
    view! {
        {has_heading.then(|| view! { <h3>{heading}</h3> })}
        <ol aria-label=heading>{items.collect_view()}</ol>
    }
    .into_any()
}

fn result(Document { kind, title, address, .. }: &Document, excerpt: &str, host: Host) -> AnyView {
    let route = Route::parse(address);
    let place = match &route {
        Route::Scene { scene, .. } if !matches!(kind, Kind::Brief | Kind::Page | Kind::Lesson) => {
            words::scene(scene.entry().slug, scene.entry().title, scene.is_optional())
        }
        _ => words::kind(*kind).to_owned(),
    };
    let address = match (kind, host) {
        (Kind::Manual, _) => manual_address(address),
        (_, Host::App) => Some(href(&route)),
        (_, Host::Manual) => Some(whole_address(&route)),
    };
    view! {
        <li>
            <a class="described-link" href=address>
                <b>{words::title(*kind, title)}</b>" "<small>{place}</small>" "
                <span>{web_drawing::sentence::unbroken(excerpt)}</span>
            </a>
        </li>
    }
    .into_any()
}
