//! A toy's dials, choices, buttons and fields.

use kafka_lab_play::toy::{Control, ControlKind, Site};
use leptos::html::Input;
use leptos::prelude::*;

use super::play::Play;
use web_platform::words::opener as words;

pub(super) fn control(play: Play, index: usize, control: &Control) -> AnyView {
    let state = Memo::new(move |_| play.controls.read()[index].clone());
    match control.kind {
        ControlKind::Button => view! {
            <button class="button" type="button"
                aria-disabled=move || (!state.read().is_enabled).to_string()
                on:click=move |_| play.act(|game| game.press(index))>{move || state.get().label}</button>
        }
        .into_any(),
        ControlKind::Key => key_field(play, control),
        _ if control.is_choice() => choice(play, index, control, Signal::derive(move || state.read().position)),
        kind => dial(Dial {
            label: control.label.clone(),
            site: control.on,
            values: control.values.clone(),
            position: Signal::derive(move || state.read().position),
            acts_on_release: kind.acts_on_release(),
            turn: Callback::new(move |to| play.act(|game| game.turn(index, to))),
        }),
    }
}

pub(super) struct Dial {
    pub(super) label: String,
    pub(super) site: Site,
    pub(super) values: Vec<String>,
    pub(super) position: Signal<usize>,
    pub(super) acts_on_release: bool,
    /// It may refuse, and the dial then springs back.
    pub(super) turn: Callback<usize>,
}

pub(super) fn dial(Dial { label, site, values, position, acts_on_release, turn }: Dial) -> AnyView {
    let (last, values) = (values.len().saturating_sub(1), StoredValue::new(values));
    let held = RwSignal::new(None::<usize>);
    let shown = move || held.get().unwrap_or_else(|| position.get());
    let text = move || values.read_value().get(shown()).cloned().unwrap_or_default();
    let moved = move |event: &web_sys::Event, is_released: bool| {
        let to = event_target_value(event).parse().unwrap_or(0);
        let waits = acts_on_release && !is_released;
        // The release after a turn is no second move.
        if !waits && to != position.get_untracked() {
            turn.run(to);
        }
        held.set(waits.then_some(to));
        event_target::<web_sys::HtmlInputElement>(event).set_value(&untrack(shown).to_string());
    };
    view! {
        <label class=format!("toy-dial {}", tone(site))>
            <span>{label}</span>
            <b aria-hidden="true">{move || text()}</b>
            <input type="range" max=last.to_string() prop:value=move || shown().to_string()
                aria-valuetext=move || text()
                on:input=move |event| moved(&event, false) on:change=move |event| moved(&event, true)/>
        </label>
    }
    .into_any()
}

fn tone(site: Site) -> &'static str {
    match site {
        Site::Writer => "cv-producer",
        Site::Logs | Site::Leader | Site::Follower | Site::Broker(_) => "cv-leading",
        Site::Readers => "cv-consumer",
        Site::Service => "cv-server",
        Site::Link => "high-watermark",
    }
}

fn choice(play: Play, index: usize, control: &Control, position: Signal<usize>) -> AnyView {
    let is_ratchet = control.kind == ControlKind::Ratchet;
    let option = |(to, text): (usize, &String)| {
        view! {
            <label>
                <input type="radio" name=format!("toy-{}", control.id) prop:checked=move || position.get() == to
                    disabled=move || is_ratchet && to < position.get()
                    on:change=move |_| play.act(|game| game.turn(index, to))/>
                {text.clone()}
            </label>
        }
    };
    view! {
        <div class=format!("toy-choice {}", tone(control.on))
            role="radiogroup" aria-label=control.label.clone()>
            <span aria-hidden="true">{control.label.clone()}</span>
            <div>{control.values.iter().enumerate().map(option).collect_view()}</div>
        </div>
    }
    .into_any()
}

fn key_field(play: Play, control: &Control) -> AnyView {
    let field = NodeRef::<Input>::new();
    // A sandboxed frame may not submit forms, so the click acts. An empty field is left to the form's validation.
    let send = move |event: leptos::ev::MouseEvent| {
        if let Some(key) = field.get_untracked().map(|it| it.value()).filter(|key| !key.is_empty()) {
            event.prevent_default();
            play.act(|game| game.send(&key));
        }
    };
    view! {
        <form class="toy-key">
            <input type="text" required maxlength="40" autocomplete="off" autocapitalize="off" node_ref=field
                aria-label=control.label.clone() placeholder=control.label.clone()/>
            <button class="button" type="submit" on:click=send>{words::SEND}</button>
        </form>
    }
    .into_any()
}
