//! Handling a step's picture: the story's next action, and the experiments that any other action starts.

use kafka_lab_sim::timeline::Timeline;
use kafka_lab_view::actions::{Action, Cue, Offer};
use leptos::prelude::*;

use super::{Step, Steps, Stretch};
use web_drawing::stage::{MarkName, Subject};
use web_platform::focus::catch_focus;
use web_platform::late::{Late, chunk};
use web_platform::links::navigate;
use web_platform::words::{acting::UNDO, handling as words};
use web_widgets::acting::targets::target_of;
use web_widgets::handles::{Handle, Handles};

const NEXT_FOCUS: &str = ".beat.open .continue, .transport-play";

impl Steps {
    /// The buttons on the picture. `has_story` is false in an embed without text, which its host plays.
    pub fn handles(self, has_story: bool) -> ViewFn {
        (move || view! { <Late class="handles-late" part=move || handles(self, has_story)/> }).into()
    }

    /// Undo and the way back, during an experiment.
    pub fn experiment_controls(self) -> ViewFn {
        let is_shown = Memo::new(move |_| self.is_experimenting());
        let leave = move |go: fn(_)| {
            go(self.lab);
            self.hold_for_question();
            catch_focus(NEXT_FOCUS);
        };
        let (undo, back) = (move |_| leave(super::Lab::undo), move |_| leave(super::Lab::back_to_lesson));
        let controls = move || {
            view! {
                <p class="experiment-controls">
                    <button class="button" type="button" on:click=undo>{UNDO}</button>
                    <button class="button primary" type="button" on:click=back>{words::BACK}</button>
                </p>
            }
        };
        (move || is_shown.get().then(controls)).into()
    }

    pub(super) fn is_experimenting(self) -> bool {
        self.lab.experiment_caption().is_some()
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

    pub(crate) fn is_predicting(self) -> bool {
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
        cue.label = self.picture_in(beat).and_then(|picture| picture.button).unwrap_or(cue.label);
        Some(cue)
    }

    /// The cue, while the story waits for it.
    fn waiting_cue(self) -> Option<Cue> {
        let beat = self.handled_beat().filter(|_| !self.lab.is_forked() && !self.lab.playback.playing.get())?;
        // A prediction is tested by doing what it is about, once it has been made.
        let is_ready = !self.is_predicting() || self.lab.playback.candidate.read().is_some();
        self.cue(beat).filter(|_| is_ready && self.beat_on_stage() == beat)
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

    /// `None` while no experiment can start.
    fn offer<T>(self, choose: impl FnOnce(Offer<'_>) -> T) -> Option<T> {
        self.handled_beat().filter(|_| !self.is_predicting())?;
        let (playback, moment) = (self.lab.playback, self.lab.action_moment());
        let frame = playback.reel.read().frame_at(moment, playback.unfolded.get());
        Some(choose(Offer { frame: &frame, world: &self.lab.run().world_at(moment.0), terms: playback.terms.get() }))
    }

    /// Everything that can be done to a selected thing.
    pub(crate) fn actions_on(self, subject: &Subject) -> Vec<Action> {
        let actions = self.offer(|offer| match subject {
            Subject::Cell { tape, offset } => offer.on_record(tape, *offset),
            Subject::Mark { tape, mark: MarkName::Position(consumer) } => offer.on_position(*consumer, tape),
            _ => target_of(subject, offer.frame).map(|target| offer.on(target)).unwrap_or_default(),
        });
        actions.unwrap_or_default()
    }

    /// The story's own action continues the story, wherever it was pressed.
    pub(crate) fn take(self, action: &Action) {
        self.lab.playback.selected.set(None);
        match self.reads_along.get_value() && self.waiting_cue().is_some_and(|cue| cue.is(action)) {
            true => self.follow_cue(),
            false => self.lab.experiment(action),
        }
    }

    fn handle_list(self, has_story: bool) -> Vec<Handle> {
        // The story is watched while it plays, but one experiment can follow another at once.
        if self.lab.playback.playing.get() && !self.lab.is_showing_act() {
            return Vec::new();
        }
        let handle = |target, Action { label, name, .. }| Handle { target, label, name, is_cue: false };
        let offered = self.offer(|offer| {
            let primary =
                offer.targets().into_iter().filter_map(|target| Some(handle(Some(target), offer.primary(target)?)));
            Vec::from_iter(primary.chain(self.is_experimenting().then(|| handle(None, offer.wait()))))
        });
        let mut handles = offered.unwrap_or_default();
        if let Some(Cue { target, label, .. }) = self.waiting_cue().filter(|_| has_story) {
            let cue = Handle { target, name: label.clone(), label, is_cue: true };
            match handles.iter_mut().find(|other| other.target == target) {
                Some(other) => *other = cue,
                None => handles.push(cue),
            }
        }
        handles
    }
}

chunk! { panels:
fn handles(steps: Steps, has_story: bool) -> AnyView {
    view! { <StepHandles steps has_story/> }.into_any()
}
}

#[component]
fn StepHandles(steps: Steps, has_story: bool) -> impl IntoView {
    let playback = steps.lab.playback;
    let handles = Memo::new(move |_| steps.handle_list(has_story));
    let on_press = Callback::new(move |Handle { target, is_cue, .. }| {
        let action = |offer: Offer<'_>| target.map_or_else(|| Some(offer.wait()), |target| offer.primary(target));
        if is_cue {
            steps.follow_cue();
        } else if let Some(action) = steps.offer(action).flatten() {
            steps.take(&action);
        }
    });
    let seek = Callback::new(move |(consumer, tape, offset)| {
        steps.offer(|offer| offer.seek(consumer, &tape, offset)).flatten().inspect(|action| steps.take(action));
    });
    Effect::new(move |_| {
        playback.on_seek.set_value(steps.handled_beat().filter(|_| !steps.is_predicting()).map(|_| seek))
    });
    view! { <Handles playback handles on_press/> }
}
