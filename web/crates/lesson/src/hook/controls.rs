//! An opener's buttons, each with its field or slider if it has one.

use kafka_lab_content::toy::{Control, Input};
use leptos::prelude::*;

use super::toy::Toy;

pub(super) fn control(toy: Toy, control: &Control, is_primary: bool) -> AnyView {
    let (value, stored) = (RwSignal::new(control.value(0).to_owned()), StoredValue::new(control.clone()));
    let press = move || {
        let (control, value) = (stored.read_value(), value.get_untracked());
        toy.press(&control, control.input.as_ref().map(|_| value.as_str()));
    };
    let slide =
        move |event| value.set(stored.read_value().value(event_target_value(&event).parse().unwrap_or(0)).to_owned());
    let input = control.input.clone().map(|input| match input {
        Input::Key(label) => view! {
            <label class="hook-key">
                {label}
                <input type="text" required maxlength="40" autocomplete="off" autocapitalize="off" prop:value=value
                    on:input=move |event| value.set(event_target_value(&event))/>
            </label>
        }
        .into_any(),
        Input::Slider(label) => view! {
            <label class="hook-key">
                <code translate="no">{label} "=" <b>{move || value.get()}</b></code>
                <input type="range" value="0" max=control.values.len().saturating_sub(1).to_string()
                    aria-valuetext=move || value.get() on:input=slide on:change=move |_| press()/>
            </label>
        }
        .into_any(),
    });
    // A sandboxed frame may not submit forms, so the click acts. An empty field is left to the form's validation.
    let click = move |event: leptos::ev::MouseEvent| {
        if stored.read_value().input.is_none() || !value.read_untracked().is_empty() {
            event.prevent_default();
            press();
        }
    };
    view! {
        <form>
            {input}
            <button class="button" class:primary=is_primary type="submit" on:click=click>
                {control.label.clone()}
            </button>
        </form>
    }
    .into_any()
}
