//! Handling a step's picture: the story's next action, and the experiments that any other action starts.

use kafka_lab_play::actions::{Cue, Mode};
use kafka_lab_sim::timeline::Timeline;
use leptos::prelude::*;

use super::{Step, Steps, Stretch};
use web_platform::focus::catch_focus;
use web_platform::links::navigate;
use web_platform::words::{acting::UNDO, handling as words};
use web_widgets::acting::Handling;

const NEXT_FOCUS: &str = ".beat.open .continue, .transport-play";

/// What a page allows besides a challenge's moves.
#[derive(Clone, Copy)]
pub struct Allowed {
    pub experiments: bool,
    /// False in an embed without text, which its host plays.
    pub cues: bool,
    /// With the tools open, any run can be changed, such as a myth's.
    pub tools: Signal<bool>,
}

impl Steps {
    pub fn handling(self, allowed: Allowed) -> Handling {
        self.has_goals.set(allowed.experiments && allowed.cues);
        let mode = Memo::new(move |_| {
            let is_own_fork = self.lab.can_undo() && !self.is_experimenting();
            match self.handled_beat() {
                _ if self.lab.is_in_challenge() => Some(Mode::Move),
                Some(_) if !is_own_fork => (allowed.experiments && !self.is_predicting()).then_some(Mode::Experiment),
                _ => allowed.tools.get().then_some(Mode::Move),
            }
        });
        let story = (Signal::derive(move || self.waiting_cue()), Callback::new(move |()| self.follow_cue()));
        Handling { lab: self.lab, mode: mode.into(), story: allowed.cues.then_some(story) }
    }

    /// Rewinding, waiting, Undo and the way back, during an experiment.
    pub fn experiment_controls(self, handling: Handling) -> ViewFn {
        let is_shown = Memo::new(move |_| self.is_experimenting());
        let leave = move |go: fn(_)| {
            go(self.lab);
            self.hold_for_question();
            catch_focus(NEXT_FOCUS);
        };
        let (undo, back) = (move |_| leave(super::Lab::undo), move |_| leave(super::Lab::back_to_lesson));
        let controls = move || {
            view! {
                <div class="experiment-controls" aria-busy=move || self.lab.is_settling().to_string()>
                    {handling.time_controls()}
                    <button class="button experiment-undo" type="button" on:click=undo>{UNDO}</button>
                    <button class="button primary" type="button" on:click=back>{words::BACK}</button>
                </div>
            }
        };
        (move || is_shown.get().then(controls)).into()
    }

    pub(super) fn is_experimenting(self) -> bool {
        self.lab.experiment_caption().is_some()
    }

    /// Whether the step has a goal, and the picture shows the step's end or an experiment from there.
    pub(super) fn is_at_goal(self, beat: usize) -> bool {
        let (lab, end) = (self.lab, self.border(beat + 1));
        self.beat(beat, |beat| beat.goal.is_some()) == Some(true)
            && self.has_goals.get()
            && self.handled_beat() == Some(beat)
            && !self.is_asking(beat)
            && lab.lesson_moment() == end
            && (!lab.is_forked() || self.is_experimenting() && self.follows_story_to(end.0))
    }

    /// False after an action at an earlier moment, and after a switch has replayed the story in another way.
    fn follows_story_to(self, moment: usize) -> bool {
        let (story, run) = (self.lab.lesson(), self.lab.run());
        let mut lines = story.executed().iter().take_while(|line| line.from < moment).zip(run.executed().iter());
        self.lab.forks().all(|(_, forked_at)| forked_at >= moment)
            && lines.all(|(told, played)| told.line.command == played.line.command)
    }

    /// Loading a run clears the player's hold, which a question that is still ahead needs.
    pub(super) fn hold_for_question(self) {
        let beat = untrack(|| self.handled_beat().filter(|beat| self.is_asking(*beat) && !self.lab.is_forked()));
        if let Some(beat) = beat {
            self.lab.playback.hold_at(self.stretch(beat, Stretch::asks_at));
        }
    }

    /// The open step, if the picture shows its run or a fork of that.
    fn handled_beat(self) -> Option<usize> {
        let Step::Beat(beat) = self.opened.get() else { return None };
        (self.lab.root() == Timeline::TRUNK).then_some(beat)
    }

    fn is_predicting(self) -> bool {
        self.lab.playback.question().read().is_some()
    }

    /// What a person does in the piece that comes next, which may be the next step's first.
    pub(super) fn cue(self, beat: usize) -> Option<Cue> {
        let piece = self.next_piece(beat);
        let (from, to) = match self.beside(Step::Beat(beat)).1 {
            _ if Some(piece) < self.stretch(beat, Stretch::len) => {
                self.stretch(beat, |stretch| stretch.piece(piece))?
            }
            Some(step @ Step::Beat(next)) if self.route_of(step).is_some() => {
                self.stretch(next, |stretch| stretch.piece(0))?
            }
            _ => return None,
        };
        let mut cue = Cue::between(&self.lab.lesson(), from.0..to.0)?;
        let picture = self.picture_in(beat).unwrap_or_default();
        cue.label = picture.button.unwrap_or_else(|| picture.cast.label(&cue.label));
        Some(cue)
    }

    /// The cue, while the story waits for it. At a goal, every button in the picture is a move towards that.
    fn waiting_cue(self) -> Option<Cue> {
        let beat = self.handled_beat().filter(|_| !self.lab.is_forked() && !self.lab.playback.playing.get())?;
        // A prediction is tested by doing what it is about, once it has been made.
        let is_ready = !self.is_predicting() || self.lab.playback.candidate.read().is_some();
        self.cue(beat).filter(|_| is_ready && self.beat_on_stage() == beat && !self.is_at_goal(beat))
    }

    fn follow_cue(self) {
        let Some(beat) = self.handled_beat() else { return };
        if self.is_predicting() {
            self.lab.playback.commit_answer();
        } else if !self.go_on(beat)
            && let Some(route) = self.beside(Step::Beat(beat)).1.and_then(|next| self.route_of(next))
        {
            navigate(&route);
        }
        catch_focus(NEXT_FOCUS);
    }
}
