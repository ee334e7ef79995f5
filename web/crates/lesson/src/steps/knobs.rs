//! Turning a knob in a step's picture plays the step again with that setting.

#[path = "../../../../content/knobs.rs"]
mod words;

use std::sync::Arc;

use kafka_lab_picture::frame::picture::Knob;
use kafka_lab_picture::ideas::fates;
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::World;
use leptos::prelude::*;

use super::Steps;
use web_drawing::pictures::stage::Subject;
use web_platform::focus::focus_without_scrolling;
use web_platform::late::chunk;
use web_platform::links::Frame;
use web_playback::player::Moment;
use web_playback::run::rerun::{Turns, rerun, value, values};
use web_widgets::one_screen::rewind_text;
use web_widgets::popover::{Anchor, Kind, close, focused_shape, popover};
use web_widgets::scroll::{back_to_lesson, look_at_stage};

impl Steps {
    pub(super) fn has_knobs(self, beat: usize) -> bool {
        let found =
            self.beat(beat, |beat| beat.pictures.iter().flat_map(|it| &it.ideas).any(|it| it.starts_with("knobs")));
        found.unwrap_or_default()
    }

    pub(super) fn shows_rerun(self) -> bool {
        self.rerun_branch.get() == Some(self.lab.root())
    }
}

chunk! { practice:
pub(super) fn knobs(steps: Steps, beat: usize) -> AnyView {
    view! { <KnobControls steps beat/> }.into_any()
}
}

#[derive(Clone, Copy)]
struct Knobs {
    steps: Steps,
    beat: usize,
    /// Those of the latest rerun.
    turns: StoredValue<Turns>,
    anchor: Anchor,
    outcome: Callback<(), Option<AnyView>>,
}

#[component]
fn KnobControls(steps: Steps, beat: usize) -> impl IntoView {
    let (lab, anchor) = (steps.lab, RwSignal::new_local(None));
    let turns = StoredValue::new(Turns::new());
    let outcome = Callback::new(move |()| outcome(steps, beat, &turns.get_value()));
    let knobs = Knobs { steps, beat, turns, anchor, outcome };
    let chosen = StoredValue::new(Knob::Acks);
    Effect::new(move |_| {
        if let Some(Subject::Knob(knob)) = lab.playback.selected.get() {
            chosen.set_value(knob);
            anchor.set(focused_shape());
        }
    });
    // On a phone, the tiles may have scrolled out of the picture.
    let buttons = Knob::ALL.map(|knob| {
        let open = move |event: web_sys::MouseEvent| {
            let button = event_target::<web_sys::Element>(&event);
            focus_without_scrolling(&button);
            chosen.set_value(knob);
            anchor.set(Some(button));
        };
        view! { <button class="button" type="button" aria-haspopup="dialog" on:click=open>{knob.label()}</button> }
    });
    let shows_both = Memo::new(move |_| steps.is_one_screen.get() && steps.shows_rerun());
    let both = move || {
        view! {
            <div class="rerun-outcomes">
                {move || outcome.run(())}
                <p class="rerun-lesson"><b>{words::IN_LESSON}</b>{untrack(|| lesson_outcome(steps, beat))}</p>
            </div>
        }
    };
    view! {
        {move || shows_both.get().then(both)}
        <p class="note">{words::HINT}</p>
        <div class="choices">{buttons.collect_view()}</div>
        <p class="note" hidden=move || !steps.shows_rerun()>
            <span class="rerun-differs">{words::TEXT_DIFFERS} " "</span>
            <button class="button-plain" type="button" on:click=move |_| back_to_lesson(lab)>{words::RESET}</button>
        </p>
        {move || anchor.get().map(|_| untrack(|| knobs.menu(chosen.get_value())))}
    }
}

impl Knobs {
    /// The step's last world, in the rerun if one is shown.
    fn world(self) -> World {
        let Knobs { steps, beat, .. } = self;
        if steps.shows_rerun() {
            return steps.lab.run_of(steps.lab.root()).end().clone();
        }
        steps.lab.lesson().world_at(steps.border(beat + 1).0)
    }

    fn menu(self, knob: Knob) -> AnyView {
        let world = self.world();
        let current = value(knob, &world);
        let buttons = (0..=u8::MAX).zip(values(knob, &world)).map(|(position, value)| {
            let is_current = (current.as_ref() == Some(&value)).to_string();
            let turn = move |_| untrack(|| self.turn(knob, position));
            view! { <button class="button" type="button" aria-pressed=is_current on:click=turn>{value}</button> }
        });
        // An embed is graded, and a rerun would give the answer away.
        let body = if use_context::<Frame>().is_some() && self.steps.is_asking(self.beat) {
            view! { <p>{words::ANSWER_FIRST}</p> }.into_any()
        } else {
            let buttons: Vec<_> = buttons.collect();
            view! { <p>{words::CHOOSE}</p> <div class="choices">{buttons}</div> }.into_any()
        };
        popover(self.anchor, Kind::Dialog, name(knob), body, None)
    }

    fn turn(self, knob: Knob, position: u8) {
        let (Knobs { steps, beat, .. }, lab) = (self, self.steps.lab);
        let Some(id) = steps.beat(beat, |beat| beat.id.clone()) else { return };
        let mut turns = if steps.shows_rerun() { self.turns.get_value() } else { Turns::new() };
        turns.insert(knob, position);
        let (script, _) = lab.lesson().script_to(steps.border(beat + 1).0);
        let run = Arc::new(Run::play(&rerun(script, &id, &turns)));
        let start = run.moment_of_mark(&id).unwrap_or_default();
        self.turns.set_value(turns);

        close(self.anchor);
        lab.playback.withdraw_question();
        steps.rerun_branch.set(Some(lab.open_run(run)));
        lab.playback.seek(Moment(start));
        lab.playback.play_out();
        lab.outcome.set(Some(self.outcome));
        look_at_stage();
        rewind_text();
    }
}

/// The settings that were turned and, once the rerun is over, what became of the step's records.
fn outcome(steps: Steps, beat: usize, turns: &Turns) -> Option<AnyView> {
    let run = steps.lab.run();
    let start = steps.beat(beat, |beat| run.moment_of_mark(&beat.id))??;
    let setting = |knob: &Knob| Some(format!("{}={}", name(*knob), value(*knob, run.end())?));
    let heading = words::rerun_with(&turns.keys().filter_map(setting).collect::<Vec<_>>());
    let known = run.end().default_partition().active_controller()?.known;
    let cap = if known.min_in_sync() < usize::from(known.topic.min_in_sync) { words::CAPPED } else { "" };
    let result = steps.lab.playback.is_at_end().then(|| fates(&run, start).join(" ") + cap);
    Some(view! { <p class="rerun-settings">{heading}</p> <p class="rerun-result">{result}</p> }.into_any())
}

/// What became of the step's records with the lesson's own settings.
fn lesson_outcome(steps: Steps, beat: usize) -> String {
    let (script, _) = steps.lab.lesson().script_to(steps.border(beat + 1).0);
    fates(&Run::play(&script), steps.border(beat).0).join(" ")
}

fn name(knob: Knob) -> String {
    if knob == Knob::Acks { words::of_first_producer(knob.setting()) } else { knob.setting().to_owned() }
}
