//! The buttons of a cluster's menu.

use kafka_lab_view::menu::{Item, Row};
use leptos::prelude::*;

pub fn menu_row(row: Row, choose: impl Fn(&Item) + Copy + 'static) -> AnyView {
    let buttons = row.items.into_iter().map(|item| {
        let Item { label, script, is_current } = item.clone();
        view! {
            <button class="button" type="button" title=script aria-pressed=is_current.map(|it| it.to_string())
                on:click=move |_| choose(&item)>{label}</button>
        }
    });
    let legend = (!row.label.is_empty()).then(|| view! { <legend>{row.label}</legend> });
    let note = row.note.map(|note| view! { <p class="note">{note}</p> });
    view! { <fieldset>{legend} {buttons.collect_view()} {note}</fieldset> }.into_any()
}
