//! The state that the components of "Build it" share, and the actions that change it.

use std::sync::Arc;

use gloo_timers::callback::Timeout;
use kafka_lab_model::seam::{CodeError, Part};
use kafka_lab_parts::Code;
use kafka_lab_parts::attack::{Attack, Level, Progress as AttackProgress, Refutation, Verdict};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::timeline::{BranchId, Run};
use kafka_lab_sim::world::{Decision, World};
use leptos::prelude::*;

use super::verdict::FAILURE;
use web_platform::animation::wants_motion;
use web_platform::content::{BuildText, LevelText, PracticeText};
use web_platform::course::SceneId;
use web_platform::dom::find;
use web_platform::exercise::{self, ExerciseResult};
use web_platform::focus::focus_without_scrolling;
use web_platform::parts::{BUILD_STEP, LEVEL_ONE, SOLUTION_MARK, Standing, Store, is_solution};
use web_platform::progress::{Answer, Progress};
use web_platform::slices::Slices;
use web_playback::player::Moment;
use web_playback::run::lab::Lab;
use web_widgets::one_screen::is_one_screen;
use web_widgets::scroll::{look_at, look_at_stage};

const ACTIONS: &str = ".workshop-actions";
const PASS: &str = ".workshop .workshop-pass";

/// The code runs after a pause in typing that is this long.
const TYPING_PAUSE_MS: u32 = 600;
/// A bad rule can keep a cluster busy forever, and the demonstration is played in one go.
const DEMO_EVENTS_MAX: usize = 10_000;

#[derive(Clone, Copy)]
pub(super) struct Workshop {
    pub lab: Lab,
    pub part: Part,
    pub store: Store,
    pub text: StoredValue<BuildText>,
    /// An index into the text's levels.
    pub level: RwSignal<usize>,
    /// What is in the editor.
    pub source: RwSignal<String>,
    /// The source as of the last pause in typing.
    pub code: RwSignal<Result<Code, CodeError>>,
    pub attacking: RwSignal<Option<AttackProgress>>,
    pub is_cancelled: RwSignal<bool>,
    /// The script of the last attack that succeeded at level one, and where its replay starts.
    counterexample: StoredValue<Option<(Script, usize)>>,
    pub verdict: RwSignal<Option<Arc<Verdict>>>,
    /// On a narrow screen, the stage then gives its room to the editor.
    pub is_editing: RwSignal<bool>,
    /// The learner chooses between lines instead of typing.
    pub is_choosing: RwSignal<bool>,
    /// Every call of the part in the run on the stage.
    pub calls: Memo<Vec<Arc<Decision>>>,
    /// Chooses between calls at the same moment.
    selected_call: RwSignal<Option<Arc<Decision>>>,
    /// The last run that was put on the stage, and the source that it uses.
    shown: RwSignal<Option<(BranchId, String)>>,
    scene: SceneId,
    pub progress: Progress,
    slices: Slices,
    typing_pause: StoredValue<Option<Timeout>, LocalStorage>,
}

impl Workshop {
    pub(super) fn new(lab: Lab, scene: SceneId, part: Part, mut text: BuildText) -> Self {
        let last = text.levels.len() - 1;
        text.levels[last].solution.code.insert_str(0, &format!("{SOLUTION_MARK}\n"));
        let (store, progress) = (Store::new(), Progress::use_context());
        let saved = untrack(|| store.read(part));
        let is_past_level_one = saved.passed.is_some()
            || saved.open.as_ref().is_some_and(|code| text.levels[last].lines.picks(code).is_some())
            || untrack(|| [LEVEL_ONE, BUILD_STEP].iter().any(|id| progress.is_solved(scene, id)));
        let level = if is_past_level_one { last } else { 0 };
        let naive = || text.levels[level].starts.first().map(|start| start.code.clone());
        let source = saved.open.or_else(naive).unwrap_or_default();
        let calls = move || lab.run().end().decisions().into_iter().filter(move |call| call.question.part() == part);
        Workshop {
            lab,
            part,
            store,
            is_choosing: RwSignal::new(text.levels[level].lines.picks(&source).is_some()),
            level: RwSignal::new(level),
            text: StoredValue::new(text),
            code: RwSignal::new(Code::compile_part(part, &source)),
            source: RwSignal::new(source),
            attacking: RwSignal::new(None),
            is_cancelled: RwSignal::new(false),
            counterexample: StoredValue::new(None),
            verdict: RwSignal::new(None),
            is_editing: RwSignal::new(false),
            calls: Memo::new(move |_| calls().collect()),
            selected_call: RwSignal::new(None),
            shown: RwSignal::new(None),
            scene,
            progress,
            slices: Slices::default(),
            typing_pause: StoredValue::new_local(None),
        }
    }

    pub(super) fn with_level<T>(self, read: impl FnOnce(&LevelText) -> T) -> T {
        read(&self.text.read_value().levels[self.level.get()])
    }

    /// Only a pass at the last level builds the part.
    pub(super) fn is_last_level(self) -> bool {
        self.level.get() + 1 == self.text.read_value().levels.len()
    }

    pub(super) fn attack_level(self) -> Level {
        if self.is_last_level() { Level::Whole } else { Level::Taught }
    }

    pub(super) fn has_passed_level(self, level: usize) -> bool {
        self.progress.is_solved(self.scene, BUILD_STEP) || level == 0 && self.progress.is_solved(self.scene, LEVEL_ONE)
    }

    /// Whether the code in the editor has passed this level before, even on an earlier visit.
    pub(super) fn has_code_passed(self) -> bool {
        let (saved, source) = (self.store.read(self.part), self.source.read());
        let level_one = saved.level_one.filter(|_| !self.is_last_level());
        [saved.passed, level_one].into_iter().flatten().any(|code| code == *source)
    }

    pub(super) fn is_built(self) -> bool {
        Standing::of(self.part, self.store, self.progress) == Standing::Built
    }

    /// The learner's own code stays in the editor. Chosen lines and starting points give way to the level's.
    pub(super) fn go_to_level(self, level: usize) {
        self.level.set(level);
        let source = self.source.get_untracked();
        let source = untrack(|| match self.is_choosing.get() {
            true => self.last_choices(),
            false if self.is_start(&source) => self.with_level(|level| level.starts[0].code.clone()),
            false => source,
        });
        self.open(source);
    }

    /// Whether the lab supplied this code.
    pub(super) fn is_start(self, source: &str) -> bool {
        self.text.read_value().levels.iter().any(|level| {
            let mut starts = level.starts.iter().chain([&level.solution]);
            starts.any(|start| start.code == source) || level.lines.code(&[]) == source
        })
    }

    /// The code of the lines that were last chosen at this level, or else of its first lines.
    fn last_choices(self) -> String {
        let versions = self.store.read(self.part).versions;
        self.with_level(|LevelText { lines, .. }| {
            versions.into_iter().rfind(|code| lines.picks(code).is_some()).unwrap_or_else(|| lines.code(&[]))
        })
    }

    /// Switches to choosing, and brings back the last choices if the editor has other code.
    pub(super) fn start_choosing(self) {
        if untrack(|| self.with_level(|level| level.lines.picks(&self.source.read())).is_none()) {
            self.open(untrack(|| self.last_choices()));
        }
        self.is_choosing.set(true);
    }

    pub(super) fn was_revealed(self) -> bool {
        self.progress.answer(self.scene, BUILD_STEP).is_some()
    }

    /// Whether seeing the solution would cost the learner the credit for this part.
    pub(super) fn is_at_stake(self) -> bool {
        self.is_last_level()
            && !(self.is_built() || self.was_revealed() || self.progress.is_solved(self.scene, BUILD_STEP))
    }

    /// Whether a pass of the code in the editor would be the learner's own.
    pub(super) fn counts(self) -> bool {
        !self.was_revealed() && !is_solution(&self.source.read())
    }

    pub(super) fn reveal(self) {
        if untrack(|| self.is_at_stake()) {
            self.progress.set_answer(self.scene, BUILD_STEP.to_owned(), Answer::Shown);
        }
        let code = untrack(|| self.with_level(|level| level.solution.code.clone()));
        if untrack(|| self.is_last_level()) {
            self.store.update(self.part, |saved| saved.pass(code.clone()));
        }
        self.is_choosing.set(false);
        self.open(code);
    }

    /// Saves an edit at once, and runs it when the typing pauses.
    pub(super) fn edit(self, source: String) {
        let before = self.source.get_untracked();
        self.store.update(self.part, |saved| saved.edit(&before, &source, self.is_start(&source)));
        self.source.set(source);
        self.stop_attack();
        // A counterexample stays on the stage, so that the learner can work on the call that went wrong.
        let is_refuted = matches!(self.verdict.get_untracked().as_deref(), Some(Verdict::Refuted(_)));
        if !is_refuted {
            self.verdict.set(None);
        }
        let rerun = move || {
            self.compile();
            if !is_refuted && self.code.read_untracked().is_ok() {
                self.show_demo(false);
            }
        };
        self.typing_pause.set_value(Some(Timeout::new(TYPING_PAUSE_MS, rerun)));
    }

    /// Opens a starting point or one of the learner's versions.
    pub(super) fn open(self, source: String) {
        self.store.update(self.part, |saved| saved.open = Some(source.clone()));
        self.source.set(source);
        self.reset();
        self.show_demo(true);
    }

    pub(super) fn compile(self) {
        self.code.set(Code::compile_part(self.part, &self.source.read_untracked()));
    }

    fn reset(self) {
        self.typing_pause.set_value(None);
        self.stop_attack();
        self.verdict.set(None);
        self.compile();
    }

    /// Plays the scene's calm script on the code, or shows how it ends.
    pub(super) fn show_demo(self, plays: bool) {
        let Ok(code) = self.code.get_untracked() else { return };
        let script = Script::parse(&self.text.read_value().script).script;
        let run = Run::play_in(World::new(script.seed).with_rules(code.rules()), &script, DEMO_EVENTS_MAX);
        let end = run.end().failed_decision().map_or(run.len(), |call| call.moment);
        let start = run.moment_of_mark(PracticeText::SHOW).filter(|_| plays).unwrap_or(end);
        self.show(Arc::new(run));
        self.play(start, end);
    }

    fn show(self, run: Arc<Run>) {
        self.shown.set(Some((self.lab.open_run(run), self.source.get_untracked())));
    }

    /// With reduced motion, it goes straight to the end.
    pub(super) fn play(self, from: usize, to: usize) {
        let playback = self.lab.playback;
        if from < to && wants_motion() {
            playback.seek(Moment(from));
            playback.play_briskly_until(Moment(to));
        } else {
            playback.seek(Moment(to));
        }
    }

    /// Whether the stage shows the last run that was put there, and not a fork or the lesson.
    pub(super) fn is_on_stage(self) -> bool {
        self.shown.read().as_ref().is_some_and(|(branch, _)| *branch == self.lab.branch())
    }

    /// Whether the run on the stage uses the code in the editor.
    pub(super) fn is_current(self) -> bool {
        let shown = self.shown.read();
        shown.as_ref().is_some_and(|(branch, source)| *branch == self.lab.root() && *source == *self.source.read())
    }

    pub(super) fn attack(self) {
        self.reset();
        let Ok(code) = self.code.get_untracked() else { return web_platform::focus::focus(".workshop textarea") };
        self.lab.playback.pause();
        let mut attack = Attack::at_level(untrack(|| self.attack_level()), self.part, &code);
        self.attacking.set(Some(attack.progress()));
        self.slices.run(move || {
            let verdict = attack.step();
            self.attacking.set(verdict.is_none().then(|| attack.progress()));
            verdict.map(|verdict| self.conclude(verdict)).is_none()
        });
    }

    fn stop_attack(self) {
        self.slices.stop();
        self.attacking.set(None);
        self.is_cancelled.set(false);
    }

    pub(super) fn cancel(self) {
        self.stop_attack();
        self.is_cancelled.set(true);
    }

    fn conclude(self, mut verdict: Verdict) {
        match &mut verdict {
            Verdict::Refuted(refutation) => {
                self.replay(refutation);
                self.look_at_failure();
            }
            Verdict::Passed(_) => {
                untrack(|| self.record_pass());
                self.is_editing.set(false);
                self.survive_counterexample().unwrap_or_else(|| self.show_demo(false));
                look_at(if is_one_screen() { PASS } else { ACTIONS }, PASS);
            }
            Verdict::CannotRun(failure) => {
                self.show_demo(false);
                self.look_at_failure();
                // If the same error happens on the stage, report the call that the learner can see.
                let call = untrack(|| self.lab.run()).end().failed_decision();
                if let Some(call) = call.filter(|call| call.answer.as_ref().err() == Some(&failure.error)) {
                    failure.question = Some(call.question.clone());
                }
            }
        }
        look_at_stage();
        self.verdict.set(Some(Arc::new(verdict)));
    }

    /// On one screen, the code and its failure take the picture's place.
    fn look_at_failure(self) {
        if !is_one_screen() {
            return look_at(ACTIONS, ACTIONS);
        }
        self.is_editing.set(true);
        // A picture that is folded away doesn't play.
        if let Some(goal) = self.lab.playback.with_player(|player| player.goal) {
            self.lab.playback.seek(goal);
        }
        request_animation_frame(|| find(FAILURE).iter().for_each(focus_without_scrolling));
        look_at(FAILURE, FAILURE);
    }

    fn record_pass(self) {
        if !self.is_last_level() {
            let source = self.source.get();
            let is_shown = !self.is_choosing.get() && self.with_level(|level| level.solution.code == source);
            let code = if is_shown { format!("{SOLUTION_MARK}\n{source}") } else { source };
            self.store.update(self.part, |saved| saved.pass_level_one(code));
            return self.progress.solve(self.scene, LEVEL_ONE);
        }
        self.store.update(self.part, |saved| saved.pass(self.source.get()));
        if self.counts() {
            self.progress.solve(self.scene, BUILD_STEP);
            exercise::report(ExerciseResult::Part { function: self.part.name().to_owned() });
        }
    }

    /// Plays a counterexample up to the decision that is to blame.
    fn replay(self, refutation: &Refutation) {
        let is_level_one = !untrack(|| self.is_last_level());
        self.counterexample.set_value(is_level_one.then(|| (refutation.run.script(), refutation.start)));
        self.show(Arc::clone(&refutation.run));
        self.selected_call.set(refutation.decision.clone());
        self.play(refutation.start, refutation.decision.as_ref().map_or(refutation.harm_moment, |call| call.moment));
    }

    /// After level one, plays the last successful attack on the code that has passed. `None` if there was none, or if
    /// its script depends on the mistake, such as by delivering a message that is no longer sent.
    fn survive_counterexample(self) -> Option<()> {
        let (script, start) = self.counterexample.get_value().filter(|_| !untrack(|| self.is_last_level()))?;
        let run = Arc::new(Run::play_with(&script, Some(self.code.get_untracked().ok()?.rules())));
        let is_whole = !run.is_cut() && !run.events().iter().any(|event| matches!(event.kind, EventKind::Refused(_)));
        is_whole.then(|| {
            self.show(Arc::clone(&run));
            self.play(start, run.len());
        })
    }

    pub(super) fn go_to_call(self, call: Arc<Decision>) {
        self.lab.playback.seek(Moment(call.moment));
        self.selected_call.set(Some(call));
    }

    /// The index of the latest call at the moment that is shown.
    pub(super) fn call_index(self) -> Option<usize> {
        let (now, calls) = (self.lab.playback.moment.get().0, self.calls.read());
        let selected = self.selected_call.get().filter(|call| call.moment == now);
        let selected = selected.and_then(|selected| calls.iter().position(|call| Arc::ptr_eq(call, &selected)));
        selected.or_else(|| calls.partition_point(|call| call.moment <= now).checked_sub(1))
    }

    /// Why the code doesn't compile, or else its first error in the attack or in the calls on the stage.
    pub(super) fn error(self) -> Option<CodeError> {
        match (self.code.get(), self.verdict.get().as_deref()) {
            (Err(error), _) => Some(error),
            (_, Some(Verdict::CannotRun(failure))) => Some(failure.error.clone()),
            (Ok(code), _) => self.calls.read().iter().find_map(|call| code.rules().answer(&call.question).err()),
        }
    }
}
