//! A lesson's Share and Present buttons: what can be shared, and what the clicker does.

use leptos::prelude::*;
use wasm_bindgen::JsCast;

use super::{Step, Steps};
use web_platform::content::{Inline, PartKind};
use web_platform::dom::find;
use web_platform::events::use_window_event;
use web_platform::late::chunk;
use web_platform::links::navigate;
use web_widgets::inside::Inside;
use web_widgets::overlay::OverlayButton;
use web_widgets::present::{self, Direction, PresentButton, presenter};
use web_widgets::share::{Embedding, ShareTarget, share_dialog, words};
use web_widgets::stage_column::sharing::moment_route;

const OPENER_BUTTON: &str = ".toy-demo";

#[component]
pub fn LessonTools(steps: Steps, inside: Inside) -> impl IntoView {
    view! {
        <div class="page-tools">
            <OverlayButton label=words::SHARE class="button-plain" tool=move |is_open| share_lesson(steps, is_open)/>
            <PresentButton tool=move |is_open| present_lesson(steps, inside, is_open)/>
        </div>
    }
}

chunk! { lesson_tools:
fn share_lesson(steps: Steps, is_open: RwSignal<bool>) -> AnyView {
    share_dialog(untrack(|| steps.share_targets()), is_open)
}
}

chunk! { lesson_tools:
fn present_lesson(steps: Steps, inside: Inside, is_open: RwSignal<bool>) -> AnyView {
    view! { <LessonPresenter steps inside is_open/> }.into_any()
}
}

#[component]
fn LessonPresenter(steps: Steps, inside: Inside, is_open: RwSignal<bool>) -> impl IntoView {
    let was_inside = untrack(|| inside.is_open());
    inside.set_open(false);
    untrack(|| steps.use_scratch_answers(true));
    // For when the presenter leaves the page.
    on_cleanup(move || steps.progress.use_scratch(false));
    let exit = Callback::new(move |()| {
        untrack(|| steps.use_scratch_answers(false));
        inside.set_open(was_inside);
        is_open.set(false);
    });
    // An opener and a question each take two presses. This is set by the first.
    let is_armed = StoredValue::new(false);
    Effect::watch(move || (steps.opened.get(), steps.attempt.track()), move |_, _, _| is_armed.set_value(false), false);
    use_window_event(leptos::ev::click, move |event| {
        if event_target::<web_sys::Element>(&event).matches(OPENER_BUTTON) == Ok(true) {
            is_armed.set_value(true);
        }
    });
    let clicker = Callback::new(move |direction| match direction {
        Direction::Next => steps.advance(is_armed),
        Direction::Previous => {
            is_armed.set_value(false);
            steps.retreat();
            None
        }
    });
    presenter(clicker, exit)
}

impl Steps {
    fn share_targets(self) -> Vec<ShareTarget> {
        let (Some(start), Some(here)) = (self.route_of(Step::Opener), self.here()) else { return Vec::new() };
        let scene = ShareTarget::new(words::SCENE, self.text.read_value().title.clone(), start);
        let plain = |title: &[Inline]| title.iter().map(Inline::text).collect::<String>();
        let step = match self.current.get() {
            Step::Opener => {
                let opener = ShareTarget::new(words::OPENER, self.text.read_value().title.clone(), here);
                return vec![scene, opener.embedding(Embedding::Opener)];
            }
            Step::Beat(beat) => self.beat(beat, |beat| (words::STEP, plain(&beat.title), Embedding::Step)),
            Step::Part(part) => self.part(part, |part| {
                let label = if part.kind == PartKind::Challenge { words::CHALLENGE } else { words::STEP };
                (label, plain(&part.title), Embedding::Exercise)
            }),
            Step::More => None,
        };
        let Some((label, title, embedding)) = step else { return vec![scene] };
        let moment = ShareTarget::new(words::MOMENT, title.clone(), moment_route(self.lab, here.clone()));
        vec![ShareTarget::new(label, title, here).embedding(embedding), moment, scene]
    }

    /// Switches between the reader's saved answers and blank ones, which may open or close the current question.
    fn use_scratch_answers(self, is_scratch: bool) {
        let step = self.opened.get();
        let answer = || if let Step::Beat(beat) = step { self.answer(beat) } else { None };
        let before = answer();
        self.progress.use_scratch(is_scratch);
        if answer() != before {
            self.open(step, false);
        }
    }

    fn advance(self, is_armed: StoredValue<bool>) -> Option<&'static str> {
        let step = self.opened.get();
        match step {
            Step::Opener if !is_armed.get_value() => {
                find(OPENER_BUTTON)?.unchecked_into::<web_sys::HtmlElement>().click();
            }
            Step::Beat(beat) if self.read_on(beat) => {}
            Step::Beat(beat) if self.is_asking(beat) => {
                if !is_armed.get_value() {
                    is_armed.set_value(true);
                    return Some(present::words::PRESS_AGAIN);
                }
                // The presenter may have entered the room's guess.
                self.judge(beat, self.lab.playback.candidate.get());
            }
            _ if self.beside(step).1.is_none() => return Some(present::words::SCENE_END),
            _ => self.navigate_to(self.beside(step).1),
        }
        None
    }

    /// Goes back one paragraph. Going back to a question hides its answer again.
    fn retreat(self) {
        let step = self.opened.get();
        if let Step::Beat(beat) = step
            && let Some(piece) = self.reading(beat).checked_sub(1)
            && let Some((stop, before)) = self.stretch(beat, |stretch| (stretch.stop(piece), stretch.before))
        {
            if piece < before && self.answer(beat).is_some() {
                return self.ask_again(beat);
            }
            self.lab.back_to_lesson();
            self.lab.playback.pause();
            return self.lab.playback.seek(stop);
        }
        self.navigate_to(self.beside(step).0);
    }

    fn navigate_to(self, step: Option<Step>) {
        if let Some(route) = step.and_then(|step| self.route_of(step)) {
            navigate(&route);
        }
    }
}
