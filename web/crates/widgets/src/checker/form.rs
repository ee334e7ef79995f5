//! The question as a form: a row for each knob. Nothing is searched until it is sent.

use kafka_lab_checker::checker::durability::Fault;
use kafka_lab_checker::worst_case::Knob;
use leptos::ev::SubmitEvent;
use leptos::prelude::*;

use super::amounts::{bounds, checked, cost, seconds};
use super::answer::announced;
use super::link::LinkToQuestion;
use super::search::Search;
use super::words;
use web_drawing::sentence::with_identifiers;
use web_platform::late::retry_note;
use web_platform::route::Route;

/// Those that say what the topic is.
const SETTINGS: [Knob; 7] =
    [Knob::Acks, Knob::MinIsr, Knob::Replicas, Knob::Unclean, Knob::Elr, Knob::PowerLoss, Knob::Truncation];
/// Those that say how far the search goes, and what for.
const BOUNDS: [Knob; 6] = [Knob::Faults, Knob::Records, Knob::Epochs, Knob::InSync, Knob::Without, Knob::Harm];

/// The form with its buttons, and how far the search is. `knobs`: only these are shown, or all if there are none.
#[component]
pub(super) fn Form(search: Search, base: Route, knobs: Vec<Knob>) -> impl IntoView {
    let is_shown = |knob: &Knob| knobs.is_empty() || knobs.contains(knob);
    let rows =
        |all: &[Knob]| all.iter().copied().filter(is_shown).map(|knob| view! { <Row search knob/> }).collect_view();
    let far = BOUNDS.iter().any(is_shown).then(|| {
        view! {
            <details class="checker-far">
                <summary>{words::HOW_FAR} ": " {move || bounds(&search.asked.get())}</summary>
                <div class="knobs">{rows(&BOUNDS)}</div>
            </details>
        }
    });
    let send = move |event: SubmitEvent| {
        // The page stays.
        event.prevent_default();
        search.takes_focus.set_value(true);
        search.begin();
    };
    view! {
        <form class="checker-form" aria-label=words::QUESTION on:submit=send>
            <div class="knobs" role="group" aria-label=words::SETTINGS>{rows(&SETTINGS)}</div>
            {far}
            <Controls search base/>
            <Progress search/>
        </form>
    }
    .into_any()
}

/// A knob: its name, what it is, and what it can be set to.
#[component]
fn Row(search: Search, knob: Knob) -> impl IntoView {
    let (name, about) = words::of_knob(knob);
    let class = match knob {
        Knob::Truncation | Knob::Without | Knob::Harm => "knob knob-wide knob-listed",
        _ => "knob",
    };
    let choices = match knob {
        Knob::Without => view! { <LeftOut search/> }.into_any(),
        _ => view! { <Choices search knob/> }.into_any(),
    };
    view! {
        <fieldset class=class>
            <legend><span class="knob-name">{with_identifiers(name)}</span></legend>
            <p class="knob-about">{with_identifiers(about)}</p>
            <div class="knob-values">{choices}</div>
        </fieldset>
    }
}

/// What a knob can be set to, which may hang on other knobs. What stays possible stays as it is, with the focus.
#[component]
fn Choices(search: Search, knob: Knob) -> impl IntoView {
    let values = move || search.asked.with(|asked| knob.values(asked));
    view! {
        <For each=values key=String::clone let:value>
            <Choice search knob value/>
        </For>
    }
}

#[component]
fn Choice(search: Search, knob: Knob, value: String) -> impl IntoView {
    let label = words::of_value(knob, &value);
    let chosen = value.clone();
    let is_chosen = move || search.asked.with(|asked| knob.value(asked) == chosen);
    let wanted = value.clone();
    // The choices are the knob's own values.
    let choose = move |_| _ = search.asked.write().set(knob, &wanted);
    view! {
        <label class="knob-value">
            <input type="radio" name=format!("knob.{}", knob.name()) value=value prop:checked=move || is_chosen()
                on:change=choose/>
            <span><span>{web_drawing::sentence::unbroken(&label)}</span></span>
        </label>
    }
}

/// A box for each fault that can be left out.
#[component]
fn LeftOut(search: Search) -> impl IntoView {
    let faults = Fault::ALL.into_iter().filter(|fault| *fault != Fault::PowerLoss);
    let boxes = faults.map(|fault| {
        let turn = move |_| {
            search.asked.update(|asked| {
                let others = asked.without.iter().filter(|other| *other != fault);
                let was_in = asked.without.contains(fault);
                asked.without = others.chain((!was_in).then_some(fault)).collect();
            });
        };
        view! {
            <label class="knob-value">
                <input type="checkbox" name=format!("knob.{}", Knob::Without.name()) value=fault.word()
                    prop:checked=move || search.asked.with(|asked| asked.without.contains(fault)) on:change=turn/>
                <span>{words::of_value(Knob::Without, fault.word())}</span>
            </label>
        }
    });
    boxes.collect_view()
}

#[component]
fn Controls(search: Search, base: Route) -> impl IntoView {
    view! {
        <div class="checker-controls">
            <button class="button primary" type="submit">{words::SEARCH}</button>
            <Show when=move || search.line.is_working.get()>
                <button class="button" type="button" on:click=move |_| search.cancel()>{words::CANCEL}</button>
            </Show>
            <LinkToQuestion search base/>
        </div>
    }
}

/// How far it is. The ears are told only that it searches, and what came of it.
#[component]
fn Progress(search: Search) -> impl IntoView {
    let far = move || {
        let (looked, took_ms) = (search.line.looked.get(), search.line.took_ms.get());
        let cost = cost(looked.faults, looked.steps);
        format!("{} \u{b7} {cost} \u{b7} {}", checked(looked), seconds(took_ms))
    };
    let retry = move |said| retry_note("note", format!("{said} "), Box::new(move || search.begin()));
    view! {
        <div>
            <p class="unseen" role="status">{move || announced(search)}</p>
            <Show when=move || search.is_searching()>
                <p class="checker-progress data">
                    <progress aria-label=words::SEARCHING></progress>
                    {move || far()}
                </p>
            </Show>
            {move || search.line.failed.get().map(retry)}
        </div>
    }
}
