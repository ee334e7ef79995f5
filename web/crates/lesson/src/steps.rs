//! The steps of a scene: what opens it, its beats, what there is to do after them. Each beat is a part of the scene's
//! run, played in pieces that belong to its sentences.

mod along;
mod announcing;
pub mod answers;
mod asking;
mod bar;
mod choices;
mod column;
mod demonstration;
mod goal;
mod handling;
mod knobs;
mod missing;
mod more;
mod path;
mod picture;
mod position;
mod program;
mod question_stop;
pub mod reading;
mod standing;
mod story;
mod tools;

use std::sync::Arc;

use kafka_lab_picture::frame::Terms;
use kafka_lab_play::link::Place;
use kafka_lab_sim::timeline::BranchId;
use leptos::prelude::*;

pub use self::column::StepList;
pub use self::handling::Allowed;
pub use self::more::MORE_STEP;
pub use self::position::Position;
use self::question_stop::QuestionStop;
use self::reading::Stretch;
pub use self::tools::LessonTools;
use web_platform::content::{BeatText, PartHead, SceneText};
use web_platform::course::SceneId;
use web_platform::links::{Frame, href, is_reachable};
use web_platform::progress::{Attempt, Progress};
use web_platform::route::Route;
use web_platform::signals::set_if_changed;
use web_playback::player::Moment;
use web_playback::run::lab::Lab;
use web_widgets::one_screen::use_one_screen;
use web_widgets::scroll::{focus_beat, look_at, look_at_stage};

/// A place in the column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// The toy, before the first beat.
    Opener,
    Beat(usize),
    /// A part of the practice.
    Part(usize),
    /// The page after the ending, with a card for everything that is off the path.
    More,
}

/// The steps of a scene, and which of them is open.
#[derive(Clone, Copy, Debug)]
pub struct Steps {
    lab: Lab,
    scene: SceneId,
    text: StoredValue<Arc<SceneText>>,
    route: Signal<Route>,
    /// Of each beat, in order. Empty until the story has been played.
    stretches: StoredValue<Vec<Stretch>>,
    pub current: Memo<Step>,
    /// The step that the stage has been made ready for. What is shown of a step follows this.
    opened: RwSignal<Step>,
    progress: Progress,
    attempt: Memo<Attempt>,
    /// The open step's answer was given just now, not on an earlier visit.
    is_answer_new: StoredValue<bool>,
    /// A link has opened the step at its question, so the page stays at the heading instead of scrolling to that.
    stays_at_heading: StoredValue<bool>,
    /// Whether playing stops where a piece ends.
    reads_along: StoredValue<bool>,
    /// The run of a summary that has its own script.
    summary_branch: RwSignal<Option<BranchId>>,
    /// The latest run of a step with other settings, or with a wrong choice.
    rerun_branch: RwSignal<Option<BranchId>>,
    /// The client code is shown beside the picture instead of in the prose.
    is_program_beside: RwSignal<bool>,
    pub is_one_screen: Signal<bool>,
    /// What one screen shows of the open step's question.
    question_stop: RwSignal<Option<QuestionStop>>,
    /// The reader has gone on from the text before the question.
    is_past_text: RwSignal<bool>,
    /// The reader is going back, so the next step to open starts at its last stop.
    opens_at_end: StoredValue<bool>,
    /// The page has both the text that sets a goal and the handles to reach it.
    has_goals: RwSignal<bool>,
}

impl Steps {
    fn of_stretches(
        lab: Lab,
        scene: SceneId,
        text: Arc<SceneText>,
        route: Signal<Route>,
        stretches: Vec<Stretch>,
    ) -> Self {
        let (stretches, read) = (StoredValue::new(stretches), Arc::clone(&text));
        let current = Memo::new(move |_| step_of(&read, &stretches.read_value(), lab, &route.read()));
        let progress = Progress::use_context();
        let steps = Steps {
            lab,
            scene,
            text: StoredValue::new(text),
            route,
            stretches,
            current,
            opened: RwSignal::new(current.get_untracked()),
            progress,
            attempt: Memo::new(move |_| progress.attempt(scene)),
            is_answer_new: StoredValue::new(false),
            stays_at_heading: StoredValue::new(true),
            reads_along: StoredValue::new(false),
            summary_branch: RwSignal::new(None),
            rerun_branch: RwSignal::new(None),
            is_program_beside: RwSignal::new(false),
            is_one_screen: use_one_screen(),
            question_stop: RwSignal::new(None),
            is_past_text: RwSignal::new(false),
            opens_at_end: StoredValue::new(false),
            has_goals: RwSignal::new(false),
        };
        Effect::new(move |_| steps.update_picture());
        steps
    }

    /// The open beat, or the one that the lesson's run is in if it has left that.
    fn beat_on_stage(self) -> usize {
        let moment = self.lab.lesson_moment();
        match self.current.get() {
            Step::Beat(beat) if self.border(beat) <= moment && moment <= self.border(beat + 1) => beat,
            _ => (0..self.count()).rfind(|beat| self.border(*beat) < moment).unwrap_or(0),
        }
    }

    /// The terms that have been explained by then.
    fn terms(self) -> Terms {
        let beat = match self.current.get() {
            Step::Beat(_) | Step::Opener => self.beat_on_stage(),
            Step::Part(_) | Step::More => self.main_count().saturating_sub(1),
        };
        self.beat(beat, |beat| beat.terms).unwrap_or_default()
    }

    /// Where the beat begins; past the last one, the run's end.
    pub fn border(self, beat: usize) -> Moment {
        self.stretch(beat, |stretch| stretch.begins).unwrap_or_else(|| Moment(self.lab.lesson().len()))
    }

    fn stretch<T>(self, beat: usize, read: impl FnOnce(&Stretch) -> T) -> Option<T> {
        self.stretches.with_value(|stretches| stretches.get(beat).map(read))
    }

    fn beat<T>(self, index: usize, read: impl FnOnce(&BeatText) -> T) -> Option<T> {
        self.text.with_value(|text| text.beats.get(index).map(read))
    }

    fn part<T>(self, index: usize, read: impl FnOnce(&PartHead) -> T) -> Option<T> {
        self.text.with_value(|text| text.parts.get(index).map(read))
    }

    fn count(self) -> usize {
        self.text.with_value(|text| text.beats.len())
    }

    /// How many beats everybody reads: the first ones.
    pub fn main_count(self) -> usize {
        self.text.with_value(|text| text.beats.iter().filter(|beat| !beat.is_deeper).count())
    }

    fn is_deeper(self, beat: usize) -> bool {
        beat >= self.main_count()
    }

    fn asks(self, beat: usize) -> bool {
        self.beat(beat, |beat| beat.ask.is_some()).unwrap_or_default()
    }

    fn is_asking(self, beat: usize) -> bool {
        self.asks(beat) && self.answer(beat).is_none()
    }

    /// Puts the stage where the step begins. The first piece of a beat is played if `plays`.
    pub fn open(self, step: Step, plays: bool) {
        self.lab.playback.withdraw_question();
        self.lab.back_to_lesson();
        self.lab.outcome.set(None);
        self.lab.playback.selected.set(None);
        self.lab.playback.set_picture(None);
        self.lab.playback.unfolded.set(None);
        self.stop_for(step);
        match step {
            Step::Beat(beat) => self.open_beat(beat, plays),
            // The opener has a stage of its own.
            Step::Opener => self.lab.playback.seek(self.border(0)),
            Step::Part(_) | Step::More => self.show_summary(),
        }
        self.opens_at_end.set_value(false);
        untrack(|| self.update_picture());
        set_if_changed(self.opened, step);
    }

    /// A link opens the beat at its question, or else on the picture that its first paragraph describes. An answered
    /// beat opens at its end, because its text describes the answer.
    fn open_beat(self, beat: usize, plays: bool) {
        self.stays_at_heading.set_value(!plays);
        let asking = untrack(move || self.is_asking(beat));
        // Whoever tries a question again has read its text.
        set_if_changed(self.is_past_text, asking && !plays && untrack(move || self.first_answer(beat)).is_some());
        if (self.asks(beat) || self.opens_at_end.get_value()) && !asking {
            self.is_answer_new.set_value(false);
            let end = self.stretch(beat, |stretch| stretch.stop(stretch.len()));
            return self.lab.playback.seek(end.unwrap_or_else(|| self.border(beat)));
        }
        let asks_at = self.stretch(beat, Stretch::asks_at).filter(|_| asking);
        let first = self.beat(beat, |beat| beat.pictures.first().cloned()).flatten();
        // Lessons outside the course, and an embed's later steps, wait at their start to be played.
        let shows_result = self.scene.has_opener() && (beat == 0 || use_context::<Frame>().is_none());
        let first_stop =
            first.filter(|first| shows_result || first.button.is_some()).map(|first| Moment(first.moments.end));
        self.lab.playback.seek(asks_at.or(first_stop).filter(|_| !plays).unwrap_or_else(|| self.border(beat)));
        // The question itself comes with the answer's controls.
        self.lab.playback.hold_at(asks_at);
        if plays {
            self.read(beat, 0);
        }
    }

    /// Which piece of the beat is played or read.
    fn reading(self, beat: usize) -> usize {
        let moment = self.lab.lesson_moment();
        self.stretch(beat, |stretch| stretch.piece_at(moment)).unwrap_or_default()
    }

    /// Whether anything of the beat is still to be read.
    fn is_to_come(self, beat: usize) -> bool {
        let all = self.stretch(beat, Stretch::len).unwrap_or_default();
        self.is_asking(beat) || self.next_piece(beat) < all
    }

    /// A teacher's lesson has no opener to start its first step, so that step is played before it is left.
    fn next_piece(self, beat: usize) -> usize {
        let is_at_start =
            || self.stretch(0, |first| self.lab.lesson_moment() <= first.begins && first.begins < first.stop(0));
        let is_unplayed = self.scene.is_authored() && beat == 0 && is_at_start() == Some(true);
        if is_unplayed && !self.lab.playback.playing.get() { 0 } else { self.reading(beat) + 1 }
    }

    /// Plays a piece of the beat, and stands at its end.
    fn read(self, beat: usize, piece: usize) {
        let Some((from, to)) = self.stretch(beat, |stretch| stretch.piece(piece)) else { return };
        self.lab.back_to_lesson();
        self.hold_for_question();
        self.lab.playback.seek(from);
        self.lab.playback.play_until(to);
    }

    /// Plays the next piece of the beat; false if there is none, or a question stands before it.
    fn read_on(self, beat: usize) -> bool {
        let (next, asking) = untrack(move || (self.next_piece(beat), self.is_asking(beat)));
        let readable = self.stretch(beat, |stretch| if asking { stretch.before } else { stretch.len() });
        let is_there = readable.is_some_and(|readable| next < readable);
        if is_there {
            self.read(beat, next);
            // A stage that is out of view doesn't play, and the text must not wait for it.
            if !self.lab.playback.in_sight.get_untracked() {
                self.stretch(beat, |stretch| self.lab.playback.seek(stretch.stop(next)));
            }
        }
        is_there || asking && self.go_to_question(beat)
    }

    /// Goes on within the beat; false if only the next step is left.
    fn go_on(self, beat: usize) -> bool {
        look_at_stage();
        // If the story played on at once, an experiment's records would seem to have been lost.
        if self.is_experimenting() {
            self.lab.back_to_lesson();
            self.hold_for_question();
            return true;
        }
        let has_read_on = self.read_on(beat);
        if has_read_on && !self.is_one_screen.get_untracked() {
            look_at(".beat.open .piece.being-read", ".beat.open");
        }
        has_read_on || self.point_to_question(beat)
    }

    /// Whether the stage has come to where the beat asks.
    fn is_at_question(self, beat: usize) -> bool {
        self.stretch(beat, Stretch::asks_at).is_some_and(|asks_at| self.lab.lesson_moment() >= asks_at)
    }

    /// Shows what the beat asks about at once; false if the stage stands there already.
    fn go_to_question(self, beat: usize) -> bool {
        let asks_at = self.stretch(beat, Stretch::asks_at).filter(|_| !untrack(|| self.is_at_question(beat)));
        if let Some(asks_at) = asks_at {
            self.lab.back_to_lesson();
            self.lab.playback.seek(asks_at);
            self.leave_text();
        }
        asks_at.is_some()
    }

    /// Leads to the question's controls; false if nothing is asked. To go on, one answers it or asks to be shown.
    fn point_to_question(self, beat: usize) -> bool {
        let asking = untrack(move || self.is_asking(beat));
        if untrack(|| self.is_question_waiting()) {
            self.leave_text();
        } else if asking {
            if untrack(|| self.shows_rerun()) {
                self.lab.back_to_lesson();
            }
            self.lab.playback.point_to_question();
        }
        asking
    }

    fn ask_again(self, beat: usize) {
        self.reopen(beat);
        self.open(Step::Beat(beat), false);
        self.stays_at_heading.set_value(false);
        request_animation_frame(focus_beat);
    }

    fn route_of(self, step: Step) -> Option<Route> {
        match step {
            Step::Opener => Some(Route::scene(self.scene)),
            Step::Beat(beat) => self.beat(beat, |text| Route::beat(self.scene, &text.id)),
            Step::Part(part) => self.part(part, |part| Route::beat(self.scene, &part.id)),
            Step::More => Some(Route::beat(self.scene, MORE_STEP)),
        }
        .filter(is_reachable)
    }

    fn link(self, step: Option<Step>, class: &'static str, label: &'static str) -> Option<AnyView> {
        let route = self.route_of(step?)?;
        Some(view! { <a class=class href=href(&route)>{label}</a> }.into_any())
    }
}

/// The step that a route names; without a name the first, or the beat of the moment that is named.
fn step_of(text: &SceneText, stretches: &[Stretch], lab: Lab, route: &Route) -> Step {
    let Route::Scene { beat, .. } = route else { return Step::Beat(0) };
    if let Some(wanted) = beat {
        let beat = text.beats.iter().position(|beat| beat.id == *wanted).map(Step::Beat);
        let part = || text.parts.iter().position(|part| part.id == *wanted).map(Step::Part);
        let successor = || text.beats.iter().position(|beat| beat.replaces.as_ref() == Some(wanted)).map(Step::Beat);
        let more = (wanted == MORE_STEP && path::has_ending(text)).then_some(Step::More);
        return beat.or_else(part).or(more).or_else(successor).unwrap_or(Step::Beat(0));
    }
    match linked_place(route) {
        Some(place) => {
            let moment = Moment(place.moment(&lab.lesson()));
            Step::Beat(stretches.partition_point(|stretch| stretch.begins <= moment).saturating_sub(1))
        }
        None if names_opener(text, route) => Step::Opener,
        None => Step::Beat(0),
    }
}

fn names_opener(text: &SceneText, route: &Route) -> bool {
    let Route::Scene { beat: None, query, .. } = route else { return false };
    text.opener.is_some() && query.get("run").is_none() && linked_place(route).is_none()
}

/// The place that a link names: `#/tracer/pull?at=12.3400.2`.
fn linked_place(route: &Route) -> Option<Place> {
    match route {
        Route::Scene { query, .. } => query.get("at")?.parse().ok(),
        _ => None,
    }
}
