//! Buttons and tabs that have a state.

use leptos::prelude::*;

use web_drawing::sentence::with_identifiers;
use web_platform::events::consume;
use web_platform::focus::focus;

pub fn toggle_button(
    class: &'static str,
    label: impl ToString,
    is_pressed: impl Fn() -> bool + Send + 'static,
    press: impl Fn() + 'static,
) -> AnyView {
    view! {
        <button class=class type="button" aria-pressed=move || is_pressed().to_string() on:click=move |_| press()>
            {with_identifiers(&label.to_string())}
        </button>
    }
    .into_any()
}

/// Sets `chosen` to `value`, and is pressed while it has that value.
pub fn choice_button<T>(class: &'static str, label: impl ToString, chosen: RwSignal<T>, value: T) -> AnyView
where
    T: Clone + PartialEq + Send + Sync + 'static,
{
    let own = value.clone();
    toggle_button(class, label, move || *chosen.read() == own, move || chosen.set(value.clone()))
}

/// Does nothing unless it `is_enabled`. Unlike a `disabled` button, it keeps the focus.
pub fn guarded_button(
    class: &'static str,
    label: &'static str,
    is_enabled: impl Fn() -> bool + Copy + Send + 'static,
    press: impl Fn() + 'static,
) -> AnyView {
    view! {
        <button class=class type="button" aria-disabled=move || (!is_enabled()).to_string()
            on:click=move |_| _ = untrack(is_enabled).then(&press)>{label}</button>
    }
    .into_any()
}

/// Tabs as WAI-ARIA describes them: arrows move between them, and the panel follows.
#[component]
pub fn TabList<T: Copy + PartialEq + Send + Sync + 'static>(
    #[prop(into)] tabs: Signal<Vec<(T, &'static str)>>,
    selected: RwSignal<T>,
    id_of: fn(T) -> String,
    panel_id: &'static str,
    label: &'static str,
    #[prop(default = || ())] on_click: fn(),
) -> impl IntoView {
    let on_key = move |event: web_sys::KeyboardEvent| {
        let tabs = tabs.get_untracked();
        let here = tabs.iter().position(|(tab, _)| *tab == selected.get_untracked()).unwrap_or(0);
        let (next, _) = match event.key().as_str() {
            "ArrowRight" => tabs[(here + 1) % tabs.len()],
            "ArrowLeft" => tabs[(here + tabs.len() - 1) % tabs.len()],
            "Home" => tabs[0],
            "End" => tabs[tabs.len() - 1],
            _ => return,
        };
        consume(&event);
        selected.set(next);
        focus(&format!("#{}", id_of(next)));
    };
    let button = move |(tab, name): (T, &'static str)| {
        let select = move |_| {
            selected.set(tab);
            on_click();
        };
        view! {
            <button type="button" role="tab" id=id_of(tab) aria-controls=panel_id on:click=select
                aria-selected=move || (selected.get() == tab).to_string()
                tabindex=move || if selected.get() == tab { "0" } else { "-1" }>{name}</button>
        }
    };
    view! {
        <div class="tabs" role="tablist" aria-label=label on:keydown=on_key>
            <For each=move || tabs.get() key=|(_, name)| *name children=button/>
        </div>
    }
}
