//! The run that a page shows, its forks, and what of it is looked at. The page's only way to the engine.

mod experiments;
mod links;
mod recorded;

use std::ops::Range;
use std::sync::Arc;

use kafka_lab_analysis::goal::Sight;
use kafka_lab_analysis::refusal::try_commands;
use kafka_lab_analysis::words::{self, Sentence};
use kafka_lab_model::ids::{EventId, GroupIndex};
use kafka_lab_play::actions::{Action, can_tell};
use kafka_lab_play::link::LinkProblem;
use kafka_lab_sim::command::{Command, Problem, Script};
use kafka_lab_sim::event::{Event, Refusal};
use kafka_lab_sim::timeline::{BranchId, Run, Timeline};
use kafka_lab_sim::world::World;

use super::moves::moves;
use super::reel::reel_of;
use crate::player::{Excerpt, Moment, Playback};
use kafka_lab_content::picture::Pacing;
use leptos::prelude::*;
use web_platform::content::{ChallengeText, PracticeText};

pub fn event_at(run: &Run, id: EventId) -> Option<&Arc<Event>> {
    run.event(usize::try_from(id.0).ok()?)
}

/// What is to be said of a link that was opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkNote {
    Problem(LinkProblem),
    /// It shows something else than when it was made.
    Differs,
    /// Why its code can't be used.
    BadCode(String),
}

/// A handle that is copied freely and put in context.
#[derive(Clone, Copy, Debug)]
pub struct Lab {
    /// What stands above one branch.
    heading: RwSignal<Option<(BranchId, ViewFn)>>,
    pub playback: Playback,
    timeline: StoredValue<Timeline>,
    branch: RwSignal<BranchId>,
    /// What the run that is shown is compared with.
    beside: RwSignal<BranchId>,
    /// Where the lesson stood when it was left.
    left_at: StoredValue<Moment>,
    /// Where playing the lesson stops to let the learner read.
    stops: StoredValue<Arc<[Moment]>>,
    /// The only part of the lesson that is shown, if it isn't all of it.
    excerpt: StoredValue<Option<Excerpt>>,
    /// Where the last act ends: another act comes after it, also while it is still being shown.
    act_ends: StoredValue<Option<Moment>>,
    /// An event that the drawer speaks of, as long as this moment is shown.
    chosen: RwSignal<Option<(Moment, EventId)>>,
    /// Whether both runs are wanted beside each other, where there are two.
    comparing: RwSignal<bool>,
    /// Where the run that is compared with begins when both are shown; none is where it stands at the same tick.
    pub beside_begins: StoredValue<Option<Moment>>,
    /// Whether what is shown is played, together with another run.
    pub both_play: StoredValue<bool>,
    /// What is said above the picture of what a run has come to; nothing while it plays.
    pub outcome: RwSignal<Option<Outcome>>,
    /// Set while a challenge is on the stage. Its own actions, if it has any, replace the usual ones.
    pub challenge: RwSignal<Option<Vec<Action>>>,
    /// How often somebody wanted to look closer.
    pub wanted: RwSignal<u32>,
    /// The group whose lanes replace the usual picture.
    group: Option<GroupIndex>,
    /// The event of the original run that it was opened to explain, and what went wrong there.
    finding: StoredValue<Option<(EventId, Sentence)>>,
    pacing: StoredValue<Pacing>,
    /// The id of the myth that was played last.
    pub myth: RwSignal<String>,
    experiments: experiments::Experiments,
}

type Outcome = Callback<(), Option<AnyView>>;

impl Lab {
    /// Plays a script, and stands at its start.
    #[must_use]
    pub fn new(script: &str) -> Self {
        Lab::of_run(Arc::new(Run::play(&Script::parse(script).script)))
    }

    #[must_use]
    pub fn of_run(run: Arc<Run>) -> Self {
        let timeline = Timeline::of_runs(run, None);
        let playback = Playback::new(reel_of(timeline.run(Timeline::TRUNK), None));
        let lab = Lab {
            playback,
            timeline: StoredValue::new(timeline),
            branch: RwSignal::new(Timeline::TRUNK),
            beside: RwSignal::new(Timeline::TRUNK),
            left_at: StoredValue::new(Moment::START),
            stops: StoredValue::new(Arc::default()),
            excerpt: StoredValue::new(None),
            act_ends: StoredValue::new(None),
            chosen: RwSignal::new(None),
            comparing: RwSignal::new(false),
            beside_begins: StoredValue::new(None),
            both_play: StoredValue::new(false),
            heading: RwSignal::new(None),
            outcome: RwSignal::new(None),
            challenge: RwSignal::new(None),
            wanted: RwSignal::new(0),
            group: None,
            finding: StoredValue::new(None),
            pacing: StoredValue::new(Pacing::default()),
            myth: RwSignal::new(String::new()),
            experiments: experiments::Experiments::default(),
        };
        Effect::new(move |_| {
            playback.in_sight.track();
            lab.finish_act_out_of_sight();
        });
        lab
    }

    /// Whether two runs are shown beside each other: they are asked for, and there are two.
    #[must_use]
    pub fn is_comparing(self) -> bool {
        self.comparing.get() && self.beside.get() != self.branch.get()
    }

    #[must_use]
    pub fn is_in_challenge(self) -> bool {
        self.challenge.read().is_some()
    }

    /// What is said above the picture. The outer one is whether there is a place for it.
    pub fn outcome(self) -> Option<Option<AnyView>> {
        self.outcome.get()?.try_run(())
    }

    /// Shows both runs beside each other, or one alone.
    pub fn compare(self, comparing: bool) {
        self.comparing.set(comparing);
    }

    /// The run that is shown.
    #[must_use]
    pub fn run(self) -> Arc<Run> {
        self.run_of(self.branch.get())
    }

    /// The run of the lesson, which nothing changes.
    #[must_use]
    pub fn lesson(self) -> Arc<Run> {
        self.run_of(Timeline::TRUNK)
    }

    /// The run of a branch.
    #[must_use]
    pub fn run_of(self, branch: BranchId) -> Arc<Run> {
        self.timeline.with_value(|timeline| Arc::clone(timeline.run(branch)))
    }

    /// Which branch of the timeline is shown.
    #[must_use]
    pub fn branch(self) -> BranchId {
        self.branch.get()
    }

    #[must_use]
    pub fn is_forked(self) -> bool {
        self.branch.get() != Timeline::TRUNK
    }

    /// The moment where the run that is shown left the lesson.
    #[must_use]
    pub fn forked_at(self) -> Option<Moment> {
        self.first_fork().map(|(_, moment)| Moment(moment))
    }

    /// The oldest ancestor of the run that is shown, and where it was forked.
    fn first_fork(self) -> Option<(BranchId, usize)> {
        self.forks().last()
    }

    /// Every ancestor of the run that is shown, and where it was forked. The newest comes first.
    pub fn forks(self) -> impl Iterator<Item = (BranchId, usize)> {
        std::iter::successors(self.parent_of(self.branch.get()), move |(parent, _)| self.parent_of(*parent))
    }

    /// As [`Lab::forked_at`]; for a script of the learner's own, which forks from nothing, its beginning.
    #[must_use]
    pub fn left_lesson_at(self) -> Option<Moment> {
        self.is_forked().then(|| self.forked_at().unwrap_or(Moment::START))
    }

    /// Where the lesson stands, also while a fork is shown.
    #[must_use]
    pub fn lesson_moment(self) -> Moment {
        if self.is_forked() { self.left_at.get_value() } else { self.playback.moment.get() }
    }

    /// The run that the shown one was forked from first: the lesson, or a script that was opened beside it.
    #[must_use]
    pub fn root(self) -> BranchId {
        self.first_fork().map_or(self.branch.get(), |(root, _)| root)
    }

    /// How many moves were made in the run since it was opened.
    #[must_use]
    pub fn acts_done(self) -> usize {
        moves(&self.run().script()).saturating_sub(moves(&self.run_of(self.root()).script()))
    }

    /// The moment that is shown, to be read from.
    #[must_use]
    pub fn sight(self) -> Sight {
        Sight::new(&self.run(), self.playback.moment.get().0)
    }

    /// The world at the moment that is shown.
    #[must_use]
    pub fn world(self) -> World {
        self.run().world_at(self.playback.moment.get().0)
    }

    /// Whether the reader has been told enough to understand the story's sentence about an event.
    #[must_use]
    pub fn can_tell(self, event: &Event) -> bool {
        can_tell(event, self.playback.terms.get())
    }

    /// That sentence, without what the reader has not been told yet.
    #[must_use]
    pub fn story(self, event: &Event) -> Sentence {
        self.playback
            .cast()
            .sentence(words::story_in(&untrack(|| self.run()), event).keep_to(self.playback.terms.get()))
    }

    /// Whether these commands can be carried out now. It isn't reactive.
    ///
    /// # Errors
    /// The first refusal.
    pub fn can(self, commands: &[Command]) -> Result<(), Refusal> {
        try_commands(untrack(|| self.world()), commands)
    }

    /// Whether what somebody did is still being shown.
    #[must_use]
    pub fn is_showing_act(self) -> bool {
        self.playback.playing.get() && self.act_ends.get_value().is_some()
    }

    /// Whether the stage stands still, and all that came of the last act has been shown.
    #[must_use]
    pub fn is_settled(self) -> bool {
        let (playing, shown) = (self.playback.playing.get(), self.playback.moment.get());
        !playing && self.act_ends.get_value().is_none_or(|end| end <= shown)
    }

    /// An act that is still being shown is shown whole, at once: what comes next comes after it.
    pub fn finish_act(self) {
        let plays = self.playback.playing.get_untracked() || self.both_play.get_value();
        let shown = self.playback.moment.get_untracked();
        if let Some(end) = self.act_ends.get_value().filter(|end| plays && *end > shown) {
            self.playback.seek(end);
        }
    }

    /// Off the screen nothing turns. What is read there instead tells what came of the act, and does not wait for it.
    fn finish_act_out_of_sight(self) {
        if self.playback.playing.get_untracked() && !self.playback.in_sight.get_untracked() {
            self.finish_act();
        }
    }

    /// Forks the run at the moment that is shown, does this there, and plays it. No command: a fork like the lesson.
    pub fn act(self, commands: &[Command]) {
        let from = self.branch.get_untracked();
        self.finish_act();
        let moment = self.playback.moment.get_untracked();
        self.leave_lesson();
        let (branch, parted) = self.timeline.write_value().fork(from, moment.0, commands);
        let run = self.run_of(branch);
        self.show(branch, Moment(parted));
        let begun = run.executed().iter().filter(|executed| executed.from >= parted);
        let Some(last) = begun.take(commands.len()).last() else { return };
        self.playback.play_until(Moment(last.to));
        self.act_ends.set_value(Some(Moment(last.to)));
        self.finish_act_out_of_sight();
    }

    /// Whether the run that is shown was forked from another.
    #[must_use]
    pub fn can_undo(self) -> bool {
        self.parent_of(self.branch.get()).is_some()
    }

    /// Shows the run as it was before the last act, where it was acted in. It is still there, and so can be redone
    /// by acting again.
    pub fn undo(self) {
        if let Some((parent, moment)) = self.parent_of(self.branch.get_untracked()) {
            self.show(parent, Moment(moment));
        }
    }

    /// The branch that this one was forked from, and the moment.
    pub fn parent_of(self, branch: BranchId) -> Option<(BranchId, usize)> {
        self.timeline.read_value().branch(branch).parent
    }

    /// The moment that is shown or, until the stage has settled, the end of the last act or of the run.
    pub fn resting_moment(self) -> Moment {
        let end = || self.act_ends.get_value().unwrap_or(Moment(self.run().len()));
        if self.is_settled() { self.playback.moment.get() } else { end() }
    }

    /// Shows a saved fork of the run on the stage, unless its script can't be read.
    pub fn restore_fork(self, forked_at: Moment, script: &str, moment: Moment) -> Option<BranchId> {
        let parsed = Some(Script::parse_saved(script)).filter(|parsed| parsed.problems.is_empty())?;
        let parent = Some((self.branch.get_untracked(), forked_at.0));
        let branch = self.timeline.write_value().add_script(&parsed.script, parent);
        self.show(branch, moment);
        Some(branch)
    }

    /// Shows the lesson again, where it was left.
    pub fn back_to_lesson(self) {
        if self.branch.get_untracked() != Timeline::TRUNK {
            self.beside.set(Timeline::TRUNK);
            self.comparing.set(false);
            self.playback.selected.set(None);
            self.outcome.set(None);
            self.challenge.set(None);
            self.show(Timeline::TRUNK, self.left_at.get_value());
        }
    }

    /// Another script takes the lesson's place, and is shown at its end; what was forked from the lesson is gone.
    pub fn begin_anew(self, script: &Script) {
        self.timeline.set_value(Timeline::of_runs(Arc::new(Run::play(script)), None));
        self.show(Timeline::TRUNK, Moment(usize::MAX));
    }

    /// Plays another script beside the lesson; says what of it was not understood, and plays the rest.
    pub fn play_text(self, text: &str) -> Vec<Problem> {
        let parsed = Script::parse(text);
        self.play_script(&parsed.script, self.playback.moment.get_untracked());
        parsed.problems
    }

    /// Opens another script beside the lesson and stands at its `mark here`, its `mark show` or its end, the first that
    /// there is; or plays to its end from `mark show` or `mark here` on.
    pub fn open(self, script: &str, plays: bool) -> BranchId {
        let branch = self.play_script(&Script::parse(script).script, Moment(usize::MAX));
        self.beside.set(branch);
        let at = |mark| self.run_of(branch).moment_of_mark(mark).map(Moment);
        if plays {
            let begins = at(PracticeText::SHOW).or_else(|| at(ChallengeText::HERE));
            self.playback.seek(begins.unwrap_or(Moment::START));
            self.playback.play_out();
        } else if let Some(here) = at(ChallengeText::HERE).or_else(|| at(PracticeText::SHOW)) {
            self.playback.seek(here);
        }
        branch
    }

    fn play_script(self, script: &Script, moment: Moment) -> BranchId {
        self.leave_lesson();
        self.outcome.set(None);
        self.playback.selected.set(None);
        self.beside.set(Timeline::TRUNK);
        let branch = self.timeline.write_value().add_script(script, None);
        self.show(branch, moment);
        branch
    }

    fn leave_lesson(self) {
        if self.branch.get_untracked() == Timeline::TRUNK {
            self.left_at.set_value(self.playback.moment.get_untracked());
        }
    }

    fn show(self, branch: BranchId, moment: Moment) {
        let run = &self.run_of(branch);
        self.branch.set(branch);
        self.act_ends.set_value(None);
        let mut reel = reel_of(run, self.group);
        if branch == Timeline::TRUNK {
            reel.beats = self.pacing.read_value().apply(&reel.beats, run);
            if let Some((id, text)) = self.finding.get_value() {
                reel.set_caption(Moment(id.0 as usize + 1), text);
            }
        } else if let Some(picture) = untrack(|| self.playback.picture())
            && (picture.view.close_up().is_some()
                || untrack(|| self.playback.shows_cluster() && (picture.is_recorded || self.can_undo())))
        {
            reel.beats = Pacing::real_time_until(run.len(), &picture).apply(&reel.beats, run);
        }
        self.playback.load(reel, moment);
        let excerpt = self.excerpt.get_value().filter(|_| untrack(|| self.root()) == Timeline::TRUNK);
        if branch == Timeline::TRUNK {
            excerpt.into_iter().for_each(|excerpt| self.playback.confine(excerpt));
            self.playback.stop_at(self.stops.get_value());
        } else if let Some(Excerpt { moments, .. }) = excerpt {
            // A fork starts where the excerpt does, and has its own end.
            self.playback.confine(Excerpt { moments: moments.start..Moment(run.len()), lingers_at: Vec::new() });
        }
    }

    /// Shows only this part of the lesson. Moments keep their numbers. Call it before anything is played.
    pub fn confine(self, excerpt: Excerpt) {
        self.excerpt.set_value(Some(excerpt.clone()));
        self.playback.confine(excerpt);
    }

    /// The first and the last moment of the lesson that can be shown.
    #[must_use]
    pub fn lesson_bounds(self) -> Range<Moment> {
        let excerpt = self.excerpt.read_value().as_ref().map(|excerpt| excerpt.moments.clone());
        excerpt.unwrap_or_else(|| Moment::START..Moment(self.lesson().len()))
    }

    /// Sets the lesson's pacing. Call it before anything is played.
    pub fn set_pacing(self, pacing: Pacing) {
        if pacing != Pacing::default() {
            self.pacing.set_value(pacing);
            self.show(Timeline::TRUNK, Moment::START);
        }
    }

    /// Playing the lesson stops at these moments, which ascend.
    pub fn stop_at(self, stops: Arc<[Moment]>) {
        self.stops.set_value(Arc::clone(&stops));
        self.playback.stop_at(stops);
    }

    /// The run that the shown one is compared with: the lesson, or what was opened beside it for the learner to act in.
    /// None if it is what is shown.
    #[must_use]
    pub fn compared_with(self) -> Option<Arc<Run>> {
        let beside = self.beside.get();
        (beside != self.branch.get()).then(|| self.run_of(beside))
    }

    /// The event that the drawer speaks of: the chosen one, or the last that the eye saw.
    #[must_use]
    pub fn event(self) -> Option<Arc<Event>> {
        let run = self.run();
        let moment = self.playback.moment.get();
        if let Some(id) = self.chosen() {
            return event_at(&run, id).cloned();
        }
        let happened = run.events().get(..moment.0).unwrap_or_default();
        happened.iter().rev().find(|event| !event.kind.is_bookkeeping()).cloned()
    }

    /// The event that was chosen at this moment, if one was.
    #[must_use]
    pub fn chosen(self) -> Option<EventId> {
        let moment = self.playback.moment.get();
        self.chosen.get().filter(|(at, _)| *at == moment).map(|(_, id)| id)
    }

    /// How far the run that is shown has been seen, from now on.
    pub fn use_furthest_moment(self) -> Memo<(BranchId, usize)> {
        Memo::new(move |before: Option<&(BranchId, usize)>| {
            let before = before.filter(|(branch, _)| *branch == self.branch()).map_or(0, |(_, seen)| *seen);
            (self.branch(), before.max(self.playback.moment.get().0))
        })
    }

    /// Speaks of this event from now on, and stands right after it.
    pub fn choose(self, id: EventId) {
        if let Ok(index) = usize::try_from(id.0) {
            self.playback.seek(Moment(index + 1));
            self.look_at(id);
        }
    }

    /// Speaks of this event, and of what led to it.
    pub fn ask_why(self, id: EventId) {
        // While it plays, the drawer speaks of what happens.
        self.playback.pause();
        self.look_at(id);
        self.wanted.update(|times| *times += 1);
    }

    /// Speaks of this event, and stays at the moment that is shown.
    pub fn look_at(self, id: EventId) {
        self.chosen.set(Some((self.playback.moment.get_untracked(), id)));
    }
}
