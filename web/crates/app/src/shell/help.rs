//! The list of keys and the link to the manual, behind `?`.

use leptos::html::Dialog;
use leptos::prelude::*;

use super::manual;
use web_platform::late::{Late, chunk};
use web_platform::links::manual_address;
use web_platform::route::Route;
use web_platform::words::help as words;
use web_playback::player::KEYS;

/// Whether the list is open; in context, so that the key and the button are one.
#[derive(Clone, Copy, Debug)]
pub struct HelpOpen(pub RwSignal<bool>);

fn is_open() -> RwSignal<bool> {
    use_context::<HelpOpen>().map_or_else(|| RwSignal::new(false), |HelpOpen(open)| open)
}

#[component]
pub fn HelpButton() -> impl IntoView {
    let open = is_open();
    view! {
        <button class="button-plain" type="button" aria-label=words::LABEL aria-keyshortcuts="?"
            on:click=move |_| open.update(|open| *open = !*open)>
            {words::BUTTON}
        </button>
    }
}

/// A modal dialogue: the browser keeps the focus inside and gives it back.
#[component]
pub fn Help(route: Signal<Route>) -> impl IntoView {
    let open = is_open();
    let dialog: NodeRef<Dialog> = NodeRef::new();
    Effect::new(move |_| {
        let Some(dialog) = dialog.get() else { return };
        match (open.get(), dialog.open()) {
            (true, false) => {
                // It is in the page and not open: showing it can't fail.
                let _ = dialog.show_modal();
            }
            (false, true) => dialog.close(),
            _ => {}
        }
    });
    view! {
        <dialog class="help" node_ref=dialog aria-labelledby="help-title" on:close=move |_| open.set(false)>
            <h2 id="help-title">{words::LABEL}</h2>
            <Show when=move || open.get()><Late class="help-keys" part=move || keys(route)/></Show>
            <form method="dialog"><button class="button" type="submit">{words::CLOSE}</button></form>
        </dialog>
    }
}

chunk! { menus:
fn keys(route: Signal<Route>) -> AnyView {
    let playing = KEYS.iter().map(|key| (key.shown, key.does()));
    let rows = playing.chain(words::KEYS).map(|(key, does)| view! { <dt><kbd>{key}</kbd></dt><dd>{does}</dd> });
    let page = route.with_untracked(manual::page_of);
    let link = manual_address(page).map(|href| view! { <p><a href=href>{words::MANUAL}</a></p> });
    view! { <dl>{rows.collect_view()}</dl> {link} }.into_any()
}
}
