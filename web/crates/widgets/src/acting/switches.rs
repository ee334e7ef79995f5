//! The switches above a close-up, which play the same actions again in another way.

use kafka_lab_picture::close_up::Switch;
use kafka_lab_play::actions::Mode;
use leptos::prelude::*;

use super::Handling;
use web_platform::late::{Late, chunk};

const GRACE_S_MAX: u32 = 120;

impl Handling {
    pub fn switches(self) -> ViewFn {
        let picture = move || self.lab.playback.picture().filter(|picture| picture.has_switches);
        let all = Memo::new(move |_| Switch::of(picture()?.view.close_up()?));
        let row = move |(label, all)| view! { <Late class="switches-late" part=move || switches(self, label, all)/> };
        (move || all.get().map(row)).into()
    }
}

chunk! { panels:
fn switches(handling: Handling, label: &'static str, all: [Switch; 3]) -> AnyView {
    view! { <Switches handling label all/> }.into_any()
}
}

#[component]
fn Switches(handling: Handling, label: &'static str, all: [Switch; 3]) -> impl IntoView {
    let (lab, playback) = (handling.lab, handling.lab.playback);
    // A replay goes to the end of the paragraph or the experiment, even if that is still playing.
    let states = Memo::new(move |_| {
        let world = lab.run().world_at(playback.picture()?.moments.end);
        Some(all.map(|switch| switch.is_on(&world)))
    });
    let is_ready = Memo::new(move |_| {
        let has_begun = playback.picture().is_some_and(|it| it.start_in(&lab.run()) < it.moments.end);
        has_begun && handling.mode.get() == Some(Mode::Experiment)
    });
    let buttons = all.into_iter().enumerate().map(|(index, switch)| {
        view! {
            <button class="switch" type="button" disabled=move || !is_ready.get() on:click=move |_| lab.replay(switch)
                aria-pressed=move || states.get().is_some_and(|states| states[index]).to_string()>
                {switch.label()}
            </button>
        }
    });
    let slider = matches!(all[0], Switch::Grace { .. }).then(|| grace_slider(handling, label, is_ready));
    view! {
        <div class="switches" role="group" aria-label=label><span>{label}</span>{buttons.collect_view()}{slider}</div>
    }
}

/// Letting go of it replays the step.
fn grace_slider(Handling { lab, .. }: Handling, label: &'static str, is_ready: Memo<bool>) -> AnyView {
    let (seconds, grace) = (RwSignal::new(0), |seconds: u32| Switch::Grace { ms: seconds * 1_000 });
    Effect::new(move |_| seconds.set((0..=GRACE_S_MAX).find(|it| grace(*it).is_on(lab.run().end())).unwrap_or(0)));
    view! {
        <input type="range" max=GRACE_S_MAX step="5" aria-label=label prop:value=move || seconds.get()
            aria-valuetext=move || grace(seconds.get()).label() disabled=move || !is_ready.get()
            on:input=move |event| seconds.set(event_target_value(&event).parse().unwrap_or(0))
            on:change=move |_| lab.replay(grace(seconds.get_untracked()))/>
        <span class="switch-value" aria-hidden="true">{move || grace(seconds.get()).label()}</span>
    }
    .into_any()
}
