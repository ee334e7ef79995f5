//! Clicks and keys that concern the host page: its history and its keyboard shortcuts.

use gloo_timers::callback::Timeout;
use leptos::ev;
use leptos::prelude::*;
use web_sys::KeyboardEvent;

use super::address::{follow_link, replace};
use super::host::Host;
use super::report::Report;
use web_platform::events::{closest, has_modifier, use_window_event};
use web_platform::query::with;
use web_platform::route::Route;

/// Follows links without adding to the host's history, and without letting the frame leave the embed.
pub(super) fn intercept_links(route: Signal<Route>) {
    use_window_event(ev::click, move |event| {
        let link = closest(&event, "a[href]:not(.term, [download], [target])");
        let Some(href) = link.and_then(|link| link.get_attribute("href")) else { return };
        if event.default_prevented() || event.ctrl_key() || event.meta_key() || event.shift_key() {
            return;
        }
        event.prevent_default();
        let current = route.get_untracked();
        let next = match Route::parse(&href) {
            Route::Embed { target, mut query } => {
                // The host may have changed these since the link was rendered.
                for name in ["theme", "fit"] {
                    query = with(&query, name, current.query().and_then(|query| query.get(name)));
                }
                Some(Route::Embed { target, query })
            }
            page => follow_link(&current, &page),
        };
        match next {
            Some(next) => replace(&next),
            // The host decides whether its frame may open a tab.
            None => _ = window().open_with_url_and_target_and_features(&href, "_blank", "noreferrer"),
        }
    });
}

/// Sends the host the keys that the lab doesn't use, so that a clicker still changes slides.
pub(super) fn forward_keys(host: Host) {
    use_window_event(ev::keydown, move |event| {
        if !is_for_host(&event) {
            return;
        }
        // Later listeners may still claim the key.
        let forward = move || {
            if !event.default_prevented() {
                let (key, code) = (event.key(), event.code());
                host.tell(&Report::Key { key, code, key_code: event.key_code(), shift_key: event.shift_key() });
            }
        };
        Timeout::new(0, forward).forget();
    });
}

fn is_for_host(event: &KeyboardEvent) -> bool {
    let is_in = |selector| closest(event, selector).is_some();
    if has_modifier(event) || is_in("textarea, [contenteditable], dialog") {
        return false;
    }
    let can_scroll = document().document_element().is_some_and(|root| root.scroll_height() > root.client_height());
    match event.key().as_str() {
        "PageUp" | "PageDown" => true,
        _ if is_in("input, select") => false,
        // These step, move and choose in the lab. One that misses its control mustn't turn the host's page.
        "ArrowLeft" | "ArrowRight" => false,
        "ArrowUp" | "ArrowDown" | "Home" | "End" => !can_scroll,
        " " => !can_scroll && !is_in("button, summary, [role=button]"),
        key => key.chars().count() == 1,
    }
}
