//! What opens a scene: a toy with a few controls and one goal, in one world or in two that differ by a command.

mod controls;
mod outcome;
mod toy;

use kafka_lab_view::actions::Mode;
use leptos::prelude::*;

use self::toy::Toy;
use super::prose::spans;
use super::wires::Wires;
use web_drawing::host::stage_area;
use web_platform::content::HookText;
use web_platform::events::use_window_event;
use web_platform::late::{Late, chunk};
use web_platform::words::{compare as compare_words, hook as words};
use web_playback::player::KeyAction;
use web_playback::run::lab::Lab;
use web_widgets::acting::{Card, Handling, rewind};
use web_widgets::compare::Compared;
use web_widgets::lesson_close_up::stage_or_close_up;
use web_widgets::transport::asked_by;

/// The goal, the controls and the worlds, which stand still until one is used. `onward` appears with a win.
pub fn hook_stage(hook: &HookText, onward: ViewFn) -> AnyView {
    if let Some(button) = hook.wires.clone() {
        return view! { <Wires button onward/> }.into_any();
    }
    let (toy, comparing) = (Toy::new(hook), RwSignal::new(false));
    let named: Vec<_> = hook.worlds.iter().map(|world| world.name.clone()).zip(toy.labs.get_value()).collect();
    // A comparison only draws logs.
    let pair = <[_; 2]>::try_from(named).ok().filter(|_| hook.picture.view.close_up().is_none());
    let compare = pair.is_some().then(|| compare_button(comparing));
    let is_flat = hook.is_flat && hook.worlds.len() > 1;
    let shown = move || match pair.clone().filter(|_| comparing.get()) {
        Some(labs) => view! { <Compared labs comparing/> }.into_any(),
        None => {
            let worlds = toy.labs.get_value().into_iter().enumerate().map(|(index, lab)| world(toy, index, lab));
            view! { <div class="hook-worlds" class:is-flat=is_flat>{worlds.collect_view()}</div> }.into_any()
        }
    };
    let controls = hook.controls.iter().enumerate().map(|(index, control)| controls::control(toy, control, index == 0));
    let onward = StoredValue::new(onward);
    let verdict = move || view! { <Late class="hook-verdict" part=move || outcome::verdict(toy, onward.get_value())/> };
    let has_moves = Memo::new(move |_| !toy.moves.read().is_empty());
    let slider = move || view! { <Late class="wait-late" part=move || scrubber(toy)/> };
    view! {
        <section class="stage-column hook" aria-label=words::LABEL>
            <p class="hook-goal">{hook.goal.clone()}</p>
            <div class="hook-controls" hidden=move || comparing.get()>{controls.collect_view()}</div>
            {move || shown()}
            <div class="hook-foot" hidden=move || comparing.get()>
                {move || toy.is_touched.get().then(|| outcomes(toy))}
                <div role="status">{move || toy.is_touched.get().then(verdict)}</div>
                {move || has_moves.get().then(slider)}
                <button class="button-plain" type="button" on:click=move |_| toy.reset()>{words::RESET}</button>
                <button class="button-plain hook-demo" type="button" on:click=move |_| toy.demonstrate()>
                    {words::DEMONSTRATE}
                </button>
                {compare}
            </div>
        </section>
    }
    .into_any()
}

/// Where the worlds are one above the other, this keeps both outcomes in view.
fn outcomes(toy: Toy) -> Option<AnyView> {
    let names = Vec::from_iter(toy.text.read_value().worlds.iter().map(|world| world.name.clone()));
    let item = |(index, name): (usize, &String)| {
        view! { <li><b>{name.clone()}</b><Late class="hook-copy" part=move || outcome::of_world(toy, index)/></li> }
    };
    let items = (names.len() > 1).then(|| names.iter().enumerate().map(item).collect_view())?;
    Some(view! { <ul class="hook-both" aria-hidden="true">{items}</ul> }.into_any())
}

fn compare_button(comparing: RwSignal<bool>) -> AnyView {
    use_window_event(leptos::ev::keydown, move |event| {
        if asked_by(&event) == Some(KeyAction::Compare) {
            comparing.update(|comparing| *comparing = !*comparing);
        }
    });
    view! {
        <button class="button-plain" type="button" aria-keyshortcuts="C" on:click=move |_| comparing.set(true)>
            {compare_words::COMPARE}
        </button>
    }
    .into_any()
}

fn world(toy: Toy, index: usize, lab: Lab) -> AnyView {
    let text = toy.text.read_value().worlds[index].clone();
    let outcome = move || view! { <Late class="hook-result" part=move || outcome::of_world(toy, index)/> };
    let late = move |class, is_card| view! { <Late class part=move || acting(toy, lab, is_card)/> };
    view! {
        <div class="hook-world">
            <p class="hook-name">{text.name}</p>
            <div class="hook-told">
                <div class="hook-outcome" role="status">{move || toy.is_touched.get().then(outcome)}</div>
                // Keeps the place, however many lines it takes.
                <p class="hook-room" aria-hidden="true">{spans(&text.told)}</p>
            </div>
            <div class="stage-area">
                {stage_area((move || late("handles-late", false)).into(), move || stage_or_close_up(lab))}
                {late("hook-card", true)}
            </div>
        </div>
    }
    .into_any()
}

chunk! { panels:
/// The buttons on the picture, or the card of what is selected. Both need code that a first picture shouldn't wait for.
fn acting(toy: Toy, lab: Lab, is_card: bool) -> AnyView {
    let on_take = Some(Callback::new(move |action| toy.take(&action)));
    let handling = Handling { lab, mode: Signal::stored(Some(Mode::Experiment)), story: None, on_take };
    if is_card { view! { <Card lab inside=None handling/> }.into_any() } else { handling.handles().run() }
}
}

chunk! { panels:
fn scrubber(toy: Toy) -> AnyView {
    rewind(toy.labs.get_value(), toy.moves.into(), Some(toy.is_rewound))
}
}
