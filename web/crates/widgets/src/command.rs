//! A Kafka command on lines of its own, with a button that copies it.

#[path = "../../../content/commands.rs"]
pub mod words;

use leptos::prelude::*;
use leptos::task::spawn_local;

use crate::share::copy;

/// `action` comes before the Copy button.
pub fn command(text: &str, action: Option<AnyView>) -> AnyView {
    let pieces = text.split_inclusive(' ').map(|word| view! { <span class="word">{word.to_owned()}</span> });
    view! {
        <span class="kafka-command" role="group" aria-label=text.to_owned()>
            <code translate="no">{pieces.collect_view()}</code>
            {action}
            {copy_button(text)}
        </span>
    }
    .into_any()
}

pub fn copy_button(text: &str) -> AnyView {
    let (outcome, owned) = (RwSignal::new(""), text.to_owned());
    let copy = move |_| {
        let text = owned.clone();
        spawn_local(
            async move { _ = outcome.try_set(if copy(&text).await { words::COPIED } else { words::NOT_COPIED }) },
        );
    };
    view! {
        <button class="button" type="button" on:click=copy>{words::COPY}</button>
        <span class="note" role="status">{move || outcome.get()}</span>
    }
    .into_any()
}
