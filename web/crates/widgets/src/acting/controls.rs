//! What belongs to nothing in the picture: time, the things that it leaves out, and the terminal.

use kafka_lab_analysis::words::sentence_case;
use kafka_lab_content::model::ControlText;
use kafka_lab_play::actions::menu::parse_lines;
use kafka_lab_play::actions::{self, Action};
use leptos::html::Details;
use leptos::prelude::*;

use super::card::action_buttons;
use super::forked::Forked;
use super::{Handling, recorded};
use crate::one_screen::use_one_screen;
use crate::popover::{Anchor, Kind, popover};
use crate::terminal::TerminalView;
use web_platform::focus::{catch_focus, focus_without_scrolling};
use web_platform::late::Late;
use web_platform::signals::on_change;
use web_platform::words::acting as words;
use web_playback::run::lab::Lab;

const RECORDED_WAITS_MS: [u32; 3] = [1_000, 10_000, 30_000];

/// Goes under the picture. Once something was done, it says how the run differs from what it was forked from.
#[component]
pub(crate) fn ActingPanel(lab: Lab, back_label: &'static str, children: Children) -> impl IntoView {
    // A challenge is no run of the learner's own until something was done in it.
    let has_left = move || lab.is_forked() && (lab.can_undo() || !lab.is_in_challenge());
    view! {
        <div class="acting">
            <Show when=has_left><Forked lab back_label/></Show>
            <Show when=move || !lab.is_in_challenge()><Folded lab/></Show>
            {children()}
        </div>
    }
}

#[component]
fn Folded(lab: Lab) -> impl IntoView {
    let (is_open, details) = (RwSignal::new(false), NodeRef::<Details>::new());
    let has_moves = move || lab.can_undo() && lab.experiment_caption().is_none();
    on_change(has_moves, move |has_moves| _ = has_moves.then(|| is_open.set(true)));
    view! {
        <details class="acts" class:is-open=is_open node_ref=details open=move || is_open.get()
            on:toggle=move |_| is_open.set(details.get_untracked().is_some_and(|details| details.open()))>
            <summary>{words::LABEL}</summary>
            <div class="acts-list">
                <Show when=move || is_open.get()><General lab/></Show>
                <Show when=has_moves>
                    <button class="button-plain" type="button" on:click=move |_| lab.undo()>{words::UNDO}</button>
                </Show>
            </div>
            <TerminalView lab what_comes=Lab::what_comes/>
        </details>
    }
}

/// Goes under a challenge's goals. `controls` are its own actions, whose scripts the content compiler has read.
#[component]
pub fn ChallengeControls(lab: Lab, controls: Vec<ControlText>) -> impl IntoView {
    let action = |ControlText { who, does, script }| {
        let commands = untrack(|| parse_lines(&lab.run().script(), &lab.world(), &script)).unwrap_or_default();
        let is_wait = commands.iter().all(|it| it.wait_ms().is_some());
        Action {
            kind: if is_wait { actions::Kind::Wait } else { actions::Kind::Command },
            owner: who,
            label: does,
            commands,
        }
    };
    let listed = Some(controls.into_iter().map(action).collect::<Vec<_>>());
    Effect::new(move |_| {
        if lab.is_in_challenge() && lab.challenge.get_untracked() != listed {
            lab.challenge.set(listed.clone());
        }
    });
    view! {
        <div class="acts acts-at-hand" role="group" aria-label=words::LABEL>
            <div class="acts-list"><General lab/></div>
            <TerminalView lab what_comes=Lab::what_comes/>
        </div>
    }
}

#[component]
fn General(lab: Lab) -> impl IntoView {
    let (handling, anchor): (_, Anchor) = (Handling::by_moves(lab), RwSignal::new_local(None));
    let actions = Memo::new(move |before: Option<&Vec<Action>>| match before {
        Some(before) if lab.playback.playing.get() => before.clone(),
        _ if handling.has_menus() => RECORDED_WAITS_MS.map(Action::wait).into(),
        _ => handling.offer(|offer| offer.general()).unwrap_or_default(),
    });
    let button = move |action: Action| {
        let label = if action.is_wait() { action.name() } else { format!("{}: {}", action.owner, action.label) };
        view! {
            <button class="button" type="button"
                on:click=move |_| handling.take(&action)>{sentence_case(lab.playback.cast().label(label))}</button>
        }
    };
    let open = move |event: web_sys::MouseEvent| {
        let button = event_target::<web_sys::Element>(&event);
        lab.finish_act();
        lab.playback.pause();
        focus_without_scrolling(&button);
        anchor.set(Some(button));
    };
    let is_one_screen = use_one_screen();
    view! {
        <p class="note">{move || if is_one_screen.get() { words::TAP } else { words::HINT }}</p>
        <For each=move || actions.get() key=Action::name children=button/>
        <button class="button-plain" type="button" aria-haspopup="dialog" on:click=open>{words::MORE}</button>
        {move || anchor.get().map(|_| untrack(|| everything(handling, anchor)))}
    }
}

/// Lists every thing that has actions, and then the actions of the one that is chosen.
fn everything(handling: Handling, anchor: Anchor) -> AnyView {
    let body = if handling.has_menus() {
        view! { <Late class="menus-late" part=move || recorded::menus(handling, None, anchor)/> }.into_any()
    } else {
        let things = handling.offer(|offer| {
            let thing = |target| {
                let actions = offer.on(target);
                let card = ViewFn::from(move || action_buttons(handling, actions.clone(), anchor));
                (handling.lab.playback.cast().label(offer.world.names().resolve(target.name(offer.frame))), card)
            };
            offer.all_targets().into_iter().map(thing).collect()
        });
        chooser(things.unwrap_or_default())
    };
    popover(anchor, Kind::Dialog, words::CHOOSE.to_owned(), body, None)
}

/// Buttons with these names. Pressing one replaces them with its view.
pub(super) fn chooser(things: Vec<(String, ViewFn)>) -> AnyView {
    let chosen = RwSignal::new(None::<usize>);
    let shown = move || {
        if let Some((name, card)) = chosen.get().and_then(|index| things.get(index)) {
            return view! { <p>{sentence_case(name.clone())}</p> {untrack(|| card.run())} }.into_any();
        }
        let buttons = things.iter().enumerate().map(|(index, (name, _))| {
            let choose = move |_| {
                chosen.set(Some(index));
                catch_focus(".explanation button");
            };
            view! { <button class="button" type="button" on:click=choose>{sentence_case(name.clone())}</button> }
        });
        let nothing = things.is_empty().then_some(words::NOTHING);
        view! { <div class="card-actions">{buttons.collect_view()} {nothing}</div> }.into_any()
    };
    shown.into_any()
}
