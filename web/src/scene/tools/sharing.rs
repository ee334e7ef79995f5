//! Links to what is shown: of the lesson the moment, of a run of one's own the whole script.

use kafka_lab::link::{self, Place, RUN};
use leptos::html::Input;
use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen_futures::JsFuture;

use crate::route::{Query, Route};
use crate::scene::run::lab::{Lab, LinkNote};
use crate::words::sharing as words;

/// The button that makes a link, the link to copy, and what is to be said of the link that the page was opened with.
#[component]
pub(in crate::scene) fn Sharing(lab: Lab, base: Route, route: Signal<Route>) -> impl IntoView {
    let address = RwSignal::new(None::<String>);
    let notes = RwSignal::new(Vec::<LinkNote>::new());
    let linked = Memo::new(move |_| route.with(|route| route.query()?.get(RUN).map(str::to_owned)));
    Effect::new(move |_| {
        if let Some(text) = linked.get() {
            notes.set(untrack(|| lab.play_link(&text)));
        }
    });
    Effect::new(move |_| {
        let own = lab.is_forked().then(|| lab.link());
        crate::shell::panic::remember_run(own);
    });
    // A link is to where it was made.
    Effect::new(move |_| {
        route.track();
        address.set(None);
    });
    let in_sandbox = matches!(base, Route::Sandbox { .. });
    let to_sandbox = (!in_sandbox).then(|| {
        view! { <button class="button-plain" type="button" on:click=move |_| to_sandbox(lab)>{words::SANDBOX}</button> }
    });
    let said = move || match notes.get().as_slice() {
        [note @ LinkNote::Differs] => view! { <p>{said_of(note)}</p> }.into_any(),
        notes => {
            let items = notes.iter().map(|note| view! { <li>{said_of(note)}</li> }).collect_view();
            view! { <p>{words::NOT_WHOLE}</p> <ul class="problems">{items}</ul> }.into_any()
        }
    };
    view! {
        <div class="share">
            <button class="button-plain" type="button" on:click=move |_| address.set(Some(address_of(lab, &base)))>
                {words::SHARE}
            </button>
            {to_sandbox}
            {move || address.get().map(|address| view! { <MadeLink address/> })}
            <Show when=move || !notes.with(Vec::is_empty)>
                <div class="share-notes" role="alert">
                    {said}
                </div>
            </Show>
        </div>
    }
}

/// Puts the link on the clipboard; shows it in a field, chosen whole, and says whether it is there.
#[component]
pub(crate) fn MadeLink(address: String) -> impl IntoView {
    let copied = RwSignal::new(false);
    let field: NodeRef<Input> = NodeRef::new();
    field.on_load(|field| {
        request_animation_frame(move || field.select());
    });
    let made = address.clone();
    spawn_local(async move {
        let is_copied = copy(&made).await;
        // The reader may have gone on.
        copied.try_set(is_copied);
    });
    view! {
        <p class="share-made">
            <input class="share-address" readonly aria-label=words::ADDRESS prop:value=address node_ref=field/>
            <span role="status">{move || if copied.get() { words::COPIED } else { words::COPY_IT }}</span>
        </p>
    }
}

pub(crate) fn said_of(note: &LinkNote) -> String {
    match note {
        LinkNote::Problem(problem) => problem.to_string(),
        LinkNote::Differs => link::DIFFERS.to_owned(),
    }
}

/// The whole address of what is shown now.
fn address_of(lab: Lab, base: &Route) -> String {
    // Without a window there is nobody to send an address to.
    let href = window().location().href().unwrap_or_default();
    let (page, fragment) = href.split_once('#').unwrap_or((&href, ""));
    let here = Some(Route::parse(fragment)).filter(|here| here.same_page(base));
    // The sandbox's address doesn't determine its script, so its links always carry one.
    let place = if untrack(|| lab.is_forked()) || matches!(base, Route::Sandbox { .. }) {
        (RUN.to_owned(), lab.link())
    } else {
        ("at".to_owned(), Place::of(&lab.lesson(), lab.playback.moment().get_untracked().0).to_string())
    };
    format!("{page}{}", here.unwrap_or_else(|| base.clone()).with_query(Query(vec![place])))
}

/// Leaves for the sandbox with what has happened so far. The browser's way back leads here again.
fn to_sandbox(lab: Lab) {
    let query = Query(vec![(RUN.to_owned(), lab.link_to_here())]);
    // Where the address can't be set the reader stays.
    let _ = window().location().set_hash(&Route::Sandbox { query }.to_string());
}

/// Puts a text on the clipboard, if the browser lets the page.
pub(crate) async fn copy(text: &str) -> bool {
    let clipboard = window().navigator().clipboard();
    // Absent where the page came over plain http.
    !clipboard.is_undefined() && JsFuture::from(clipboard.write_text(text)).await.is_ok()
}
