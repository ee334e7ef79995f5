//! The buttons of a cluster's menu.

use kafka_lab_play::actions::menu::{Item, Row};
use leptos::prelude::*;

use web_drawing::sentence::with_identifiers;

pub fn menu_row(row: Row, choose: impl Fn(&Item) + Copy + 'static) -> AnyView {
    let buttons = row.items.into_iter().map(|item| {
        let Item { label, script, is_current } = item.clone();
        let is_value = script.split_ascii_whitespace().any(|word| word.ends_with(&format!("={label}")));
        view! {
            <button class="button" type="button" title=script aria-pressed=is_current.map(|it| it.to_string())
                translate=is_value.then_some("no") on:click=move |_| choose(&item)>{label}</button>
        }
    });
    let legend = (!row.label.is_empty()).then(|| view! { <legend>{with_identifiers(&row.label)}</legend> });
    let note = row.note.map(|note| view! { <p class="note">{with_identifiers(&note)}</p> });
    view! { <fieldset>{legend} {buttons.collect_view()} {note}</fieldset> }.into_any()
}
