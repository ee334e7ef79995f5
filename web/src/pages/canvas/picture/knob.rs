//! A knob where it acts: its position in a few words, which opens to its choices and to what turning it has changed.

use kafka_lab::design::{Basis, Design, Figure, Knob, Part};
use leptos::prelude::*;

use crate::pages::canvas::board::Board;
use crate::pages::canvas::words;
use crate::platform::events::on_leaving;
use crate::widgets::controls::toggle_button;
use crate::widgets::glossary::step_link;

/// So many changed figures are shown at the knob. The rest are under the picture.
const CHANGES_SHOWN: usize = 4;

pub(in crate::pages::canvas) fn id_of(part: Part, knob: Knob) -> String {
    let place = if let Part::Group(place) | Part::Sink(place) = part { place } else { 0 };
    format!("knob-{}-{place}", knob.name().replace('.', "-"))
}

#[component]
pub(super) fn Knobs(board: Board, is_live: bool, part: Part) -> impl IntoView {
    let knobs = move || board.sizing.with(|sizing| sizing.design.knobs_in_use(part, &sizing.workload));
    view! {
        <div class="design-knobs" role="group" aria-label=move || board.sizing.get().design.name_of(part)>
            <For each=knobs key=|knob| knob.name() children=move |knob| setting(board, is_live, part, knob)/>
        </div>
    }
}

fn setting(board: Board, is_live: bool, part: Part, knob: Knob) -> AnyView {
    let says = move || {
        let sizing = board.sizing.get();
        let consumers = sizing.design.get(part, knob).parse::<usize>().ok().filter(|_| knob == Knob::Consumers);
        let idle = consumers.and_then(|all| all.checked_sub(sizing.partitions_in_use())).filter(|idle| *idle > 0);
        words::setting(&sizing.design, part, knob) + &idle.map(words::idle).unwrap_or_default()
    };
    if !is_live {
        return view! { <span>{move || says()}</span> }.into_any();
    }
    let is_open = Memo::new(move |_| board.knob.get() == Some((part, knob)));
    let blame = Memo::new(move |_| board.blame(part, knob));
    let is_blamed = move || !blame.with(Vec::is_empty);
    let toggle = move |_| if is_open.get_untracked() { board.close() } else { board.select(part, knob) };
    let is_guessing = move || board.blaming.asked.get().is_some();
    view! {
        <div class="design-knob" class:is-open=move || is_open.get()>
            <button type="button" id=id_of(part, knob) class:is-blamed=move || is_blamed()
                title=move || is_blamed().then(|| blame.get().join(" "))
                aria-describedby=move || is_guessing().then_some("guess-question")
                aria-expanded=move || (!is_guessing()).then(|| is_open.get().to_string()) on:click=toggle>
                {move || says()}
                <span class="unseen">{move || is_blamed().then_some(words::BREAKS)}</span>
            </button>
            {move || is_open.get().then(|| view! { <Dial board part knob blame/> })}
        </div>
    }
    .into_any()
}

#[component]
fn Dial(board: Board, part: Part, knob: Knob, blame: Memo<Vec<String>>) -> impl IntoView {
    let (before, figures) = (board.sizing.get_untracked(), board.figures.get_untracked());
    let (mut values, was) = (knob.choices(&before.workload), before.design.get(part, knob));
    if !values.contains(&was) {
        values.push(was);
    }
    let notes = RwSignal::new(Vec::<String>::new());
    let choices = values.into_iter().map(|value| {
        let (label, this, before) = (choice_label(&before.design, part, knob, &value), value.clone(), before.clone());
        // From the design as it was, so that a knob that gave way to one choice comes back with the next.
        let turn = move || {
            let mut design = before.design.clone();
            notes.set(design.turn(part, knob, &value, &before.workload).unwrap_or_default());
            board.change(design);
        };
        toggle_button("button", label, move || board.sizing.get().design.get(part, knob) == this, turn)
    });
    let choices = choices.collect_view();
    on_leaving(".design-knob.is-open", move || board.knob.set(None));
    // Its end first, so that all of it is scrolled into view.
    request_animation_frame(|| {
        [".design-leave button", ".design-dial [aria-pressed=true]"].into_iter().for_each(crate::platform::focus::focus)
    });
    let text = board.text.get_value();
    let lesson = text.lessons.iter().find(|(name, _)| name == knob.name()).map(|(_, link)| step_link(link));
    let lines = |class: &'static str, lines: Vec<String>| {
        lines.into_iter().map(|line| view! { <p class=class>{line}</p> }).collect_view()
    };
    view! {
        <div class="design-dial" role="group" aria-label=knob.name() tabindex="-1">
            <p><b>{knob.name()}</b></p>
            <p class="design-says">{knob.says()}</p>
            {lesson}
            <p class="canvas-choices">{choices}</p>
            <div role="status">
                {move || lines("design-says canvas-bad", blame.get())}
                {move || lines("design-says canvas-bad", board.refusal().into_iter().collect())}
                {move || lines("design-says", notes.get())}
                {move || changes(&figures, &board.figures.get())}
            </div>
            <p class="design-leave">
                <button class="button-plain" type="button" on:click=move |_| board.close()>{words::DONE}</button>
                <button class="button-plain" type="button" on:click=move |_| board.attack_in_view()>
                    {words::ATTACK_NOW}
                </button>
            </p>
        </div>
    }
}

/// A switch's positions are named as in the picture, since "true" alone says little.
fn choice_label(design: &Design, part: Part, knob: Knob, value: &str) -> String {
    let mut turned = design.clone();
    let is_switch = value.parse::<bool>().is_ok() && turned.set(part, knob, value).is_ok();
    if is_switch { words::setting(&turned, part, knob) } else { knob.label(value) }
}

/// Guarantees come first, with whatever has crossed a limit.
fn changes(before: &[Figure], now: &[Figure]) -> AnyView {
    let changed = before.iter().zip(now).filter(|(before, now)| before.normal != now.normal);
    let (first, rest): (Vec<_>, Vec<_>) =
        changed.partition(|(before, now)| before.normal.is_bad != now.normal.is_bad || now.basis == Basis::Rule);
    let lines = first.into_iter().chain(rest).take(CHANGES_SHOWN).map(|(before, now)| {
        view! {
            <p>
                <span class="design-fact">{format!("{}: {} \u{2192} ", now.name, before.normal.says)}</span>
                <b class:canvas-bad=now.normal.is_bad>{now.normal.says.clone()}</b>
            </p>
        }
    });
    lines.collect_view().into_any()
}
