//! Labelled form controls.

use js_sys::Reflect;
use leptos::html::{Input, Textarea};
use leptos::prelude::*;
use web_sys::Element;

use web_widgets::controls::choice_button;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Line,
    Paragraphs,
    Commands,
}

/// A label, and a placeholder that may be empty.
pub(super) type Caption = [&'static str; 2];

pub(super) fn text_field(kind: Kind, caption: Caption, value: Signal<String>, set: Callback<String>) -> AnyView {
    let (input, area, [label, placeholder]) = (NodeRef::<Input>::new(), NodeRef::<Textarea>::new(), caption);
    // The source trims what is typed, so writing it back to the focused field would swallow spaces.
    Effect::new(move |_| {
        let (field, value) = (input.get().map(Element::from).or_else(|| area.get().map(Element::from)), value.get());
        let is_typing = field == document().active_element() && document().has_focus().unwrap_or(true);
        if let Some(field) = field.filter(|_| !is_typing) {
            _ = Reflect::set(&field, &"value".into(), &value.into());
        }
    });
    let on_input = move |event: web_sys::Event| set.run(event_target_value(&event));
    let is_code = kind == Kind::Commands;
    let control = match kind {
        Kind::Line => view! { <input node_ref=input placeholder=placeholder on:input=on_input/> }.into_any(),
        _ => view! {
            <textarea node_ref=area rows="3" class:is-code=is_code spellcheck=(!is_code).to_string()
                placeholder=placeholder on:input=on_input></textarea>
        }
        .into_any(),
    };
    view! { <label class="author-field"><span>{label}</span>{control}</label> }.into_any()
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Choice {
    /// Empty outside a group.
    pub group: &'static str,
    pub value: String,
    pub label: String,
}

impl Choice {
    pub(super) fn new(value: impl Into<String>, label: impl Into<String>) -> Self {
        Choice { group: "", value: value.into(), label: label.into() }
    }
}

/// A value that was written in the source is shown even if it isn't among the choices.
pub(super) fn menu(
    label: &'static str,
    choices: Memo<Vec<Choice>>,
    value: Signal<String>,
    set: Callback<String>,
) -> AnyView {
    let option = move |choice: &Choice| {
        let (own, label) = (choice.value.clone(), choice.label.clone());
        view! { <option value=choice.value.clone() prop:selected=move || value.get() == own>{label}</option> }
    };
    let all = Memo::new(move |_| {
        let (mut all, value) = (choices.get(), value.get());
        if all.iter().all(|choice| choice.value != value) {
            all.push(Choice::new(&value, &value));
        }
        all
    });
    let group = move |choices: &[Choice]| match (choices[0].group, choices.iter().map(option).collect_view()) {
        ("", options) => options.into_any(),
        (group, options) => view! { <optgroup label=group>{options}</optgroup> }.into_any(),
    };
    view! {
        <label class="author-field">
            <span>{label}</span>
            <select on:change=move |event| set.run(event_target_value(&event))>
                {move || all.get().chunk_by(|left, right| left.group == right.group).map(group).collect_view()}
            </select>
        </label>
    }
    .into_any()
}

pub(super) fn button(class: &'static str, label: &'static str, press: impl Fn() + 'static) -> AnyView {
    view! { <button class=class type="button" on:click=move |_| press()>{label}</button> }.into_any()
}

/// Two buttons that switch between views. The second is pressed while `is_second` is set.
pub(super) fn tabs(labels: [&'static str; 2], is_second: RwSignal<bool>) -> AnyView {
    let tabs = labels.into_iter().zip([false, true]);
    let tabs = tabs.map(|(label, own)| choice_button("button-plain", label, is_second, own));
    view! { <div class="author-tabs">{tabs.collect_view()}</div> }.into_any()
}
