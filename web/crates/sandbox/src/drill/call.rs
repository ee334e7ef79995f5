//! One try at a drill: its hints, its verdict and its saved work.

use std::sync::Arc;

use kafka_lab_content::drills::{Case, Drill};
use kafka_lab_model::ids::Tick;
use kafka_lab_play::drill::{Judge, Trials, Verdict};
use kafka_lab_shell::player::Action;
use kafka_lab_shell::{Input, Policy};
use kafka_lab_sim::command::Script;
use leptos::prelude::*;

use super::{OnCall, conceal, settings, words};
use crate::session::Session;
use crate::shell::player::{attach, open_journal};
use crate::simulation::Simulation;
use crate::state::Sandbox;
use web_platform::animation::wants_motion;
use web_platform::exercise::{self, ChallengeResult, ExerciseResult};
use web_platform::focus::focus_soon;
use web_platform::progress::Progress;
use web_platform::signals::set_if_changed;
use web_platform::slices::Slices;
use web_platform::work::{Snapshot, Work};

const SLICE_MS: i64 = 500;
const TRIAL_SLICE_MS: i64 = 1_000;

#[derive(Clone, Copy)]
pub(super) struct Call {
    pub sandbox: Sandbox,
    pub progress: Progress,
    pub drill: StoredValue<Drill>,
    pub seed: RwSignal<u32>,
    pub case: Memo<Arc<Case>>,
    pub hints_shown: RwSignal<usize>,
    /// The reader has asked for this seed's answer.
    pub has_given_up: RwSignal<bool>,
    /// While the judge is at work, how much simulated time it has watched.
    pub watched_ms: RwSignal<Option<i64>>,
    /// The trouble that it is trying the fix against, once the cluster has recovered.
    pub trial: RwSignal<Option<String>>,
    /// With the time at which the judge stopped watching.
    pub verdict: RwSignal<Option<(Verdict, Tick)>>,
    /// The check that the fix has passed. It is saved in place of the verdict, which the judge then gives again.
    passed: RwSignal<Option<Check>>,
    judging: Slices,
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct Check {
    from: Tick,
    /// How many changes had been made by then.
    changes: usize,
}

impl Call {
    /// Resumes the work that was done at this address, if there is any.
    pub(super) fn open(drill: Drill, seed: u32) -> Self {
        let sandbox = Sandbox::new();
        let work = Work::new(sandbox.saving.keep, &format!("drill.{}.{seed}", drill.slug));
        let address = super::route(Some(&drill.slug), Some(seed));
        let (drill, seed) = (StoredValue::new(drill), RwSignal::new(seed));
        let call = Call {
            sandbox,
            progress: Progress::use_context(),
            drill,
            seed,
            case: Memo::new(move |_| Arc::new(drill.read_value().case(seed.get()))),
            hints_shown: RwSignal::new(0),
            has_given_up: RwSignal::new(false),
            watched_ms: RwSignal::new(None),
            trial: RwSignal::new(None),
            verdict: RwSignal::new(None),
            passed: RwSignal::new(None),
            judging: Slices::default(),
        };
        sandbox.saving.replaced.open(&work);
        untrack(|| work.load().and_then(|saved| call.restore(&saved)).unwrap_or_else(|| call.start()));
        call.keep_saved(work);
        call.progress.stand_at(&address);
        call
    }

    fn script(self) -> Script {
        Script::parse(&self.case.get().script).script
    }

    pub(super) fn called_at(self) -> Tick {
        Tick(self.case.get().starts_ms.cast_signed())
    }

    fn start(self) {
        self.load(Session::new(&self.script(), None), self.called_at());
    }

    pub(super) fn restart(self) {
        self.set_aside();
        self.start();
    }

    pub(super) fn start_another(self) {
        self.set_aside();
        self.seed.update(|seed| *seed = seed.wrapping_add(1));
        self.hints_shown.set(0);
        self.has_given_up.set(false);
        self.start();
        focus_soon(".drill h1");
    }

    fn set_aside(self) {
        if self.sandbox.session.read_untracked().has_work() {
            self.sandbox.saving.replaced.push(untrack(|| self.take_snapshot()));
        }
    }

    /// Takes back the last change or, if there is none, the last new start. What has been revealed stays revealed.
    pub(super) fn undo(self) {
        self.cancel_check();
        if self.sandbox.session.read_untracked().change_times().next().is_some() {
            return self.sandbox.undo();
        }
        let Some(snapshot) = self.sandbox.saving.replaced.pop() else { return };
        let (seed, hints_shown, has_given_up) = (self.seed.get(), self.hints_shown.get(), self.has_given_up.get());
        if self.restore(&snapshot).is_none() {
            self.start();
        }
        if self.seed.get() == seed {
            self.hints_shown.update(|shown| *shown = hints_shown.max(*shown));
            self.has_given_up.update(|given_up| *given_up |= has_given_up);
        }
    }

    fn load(self, mut session: Session, at: Tick) {
        let (sandbox, case) = (self.sandbox, self.case.get());
        let policy: Policy = Arc::new(move |world, statement| case.refuses(world, statement));
        let Simulation { live, terminals } = &mut session.simulation;
        live.enable_logs(kafka_lab_shell::logging::log);
        terminals.get_or_insert_with(|| attach(live)).restrict(Arc::clone(&policy));
        session.extend_horizon(at);
        let since = self.called_at();
        sandbox.on_call.set(Some(OnCall { policy, since, conceal: Some(conceal), client_form: settings::client_form }));
        self.cancel_check();
        sandbox.load(session);
        sandbox.seek(at);
        sandbox.status.set(String::new());
        sandbox.speed.set(1.0);
        sandbox.playing.set(wants_motion());
    }

    fn restore(self, saved: &Snapshot) -> Option<()> {
        let [time_ms, seed, hints_shown, has_given_up, ref passed @ ..] = saved.numbers[..] else { return None };
        self.seed.set(u32::try_from(seed).ok()?);
        self.hints_shown.set(hints_shown);
        self.has_given_up.set(has_given_up == 1);
        // The drill may have been edited since.
        saved.versions.last().filter(|(_, document)| document.starts_with(self.script().to_string().trim_end()))?;
        let session = Session::restore(&saved.versions, None, Some(open_journal))?;
        self.load(session, self.called_at().max(Tick(time_ms as i64)));
        self.sandbox.status.set(words::RESTORED.to_owned());
        if let [from_ms, changes] = *passed {
            let check = Check { from: Tick(from_ms as i64), changes };
            self.passed.set(Some(check));
            self.judge(check);
        }
        if self.is_passed() || self.has_given_up.get() {
            self.reveal();
            self.sandbox.shell.pane.set(Some(words::RESULT));
        }
        Some(())
    }

    /// It is reactive in everything but the session and its clock.
    fn take_snapshot(self) -> Snapshot {
        let time_ms = self.sandbox.target_time().0 as usize;
        let mut numbers =
            vec![time_ms, self.seed.get() as usize, self.hints_shown.get(), self.has_given_up.get().into()];
        if let Some(check) = self.passed.get() {
            numbers.extend([check.from.0 as usize, check.changes]);
        }
        Snapshot { numbers, versions: self.sandbox.session.read_untracked().versions() }
    }

    fn keep_saved(self, work: Work) {
        let count = self.action_count();
        Effect::new(move |previous: Option<()>| {
            _ = count.get();
            let snapshot = self.take_snapshot();
            if previous.is_some() {
                work.save(&snapshot);
            }
        });
    }

    pub(super) fn action_count(self) -> Memo<usize> {
        Memo::new(move |_| self.sandbox.session.read().player().map_or(0, |it| it.journal().actions().count()))
    }

    /// What the reader typed, or chose from a menu.
    pub(super) fn commands(self) -> Vec<(Tick, String)> {
        let session = self.sandbox.session.read_untracked();
        let actions = session.player().into_iter().flat_map(|player| player.journal().actions());
        let commands = actions.filter_map(|(at, action)| match action {
            Action::Script(text) | Action::Input(_, Input::Text(text)) if !text.is_empty() => Some((at, text.clone())),
            _ => None,
        });
        commands.collect()
    }

    pub(super) fn is_passed(self) -> bool {
        self.passed.read().is_some()
    }

    /// Has the fix judged, from after the last command.
    pub(super) fn check(self) {
        let last_command = self.commands().last().map_or(self.called_at(), |(at, _)| *at);
        let changes = self.sandbox.session.read().change_times().count();
        self.passed.set(None);
        self.judge(Check { from: self.sandbox.target_time().max(last_command), changes });
        self.show_result();
    }

    /// Judges a copy. A check that has passed before is only judged for its verdict, and changes nothing else.
    fn judge(self, check: Check) {
        let (sandbox, case, from, is_repeat) = (self.sandbox, self.case.get(), check.from, self.is_passed());
        let Some(mut copy) = sandbox.session.read().fork_with_changes(check.changes) else { return };
        let (document, was_playing, mut judge) = (copy.document(), sandbox.playing.get(), None::<Judge>);
        sandbox.playing.set(false);
        self.verdict.set(None);
        self.watched_ms.set(Some(0));
        self.trial.set(None);
        let mut passed = None::<(Verdict, Trials)>;
        self.judging.run(move || {
            if let Some((_, trials)) = &mut passed {
                set_if_changed(self.trial, trials.label().map(str::to_owned));
                if trials.advance(TRIAL_SLICE_MS) {
                    return true;
                }
            }
            if let Some((verdict, trials)) = passed.take() {
                let now = copy.live.now();
                // The recovery becomes part of the run, unless the reader has changed that in the meantime.
                if !is_repeat && sandbox.session.read_untracked().document() == document {
                    sandbox.pause();
                    sandbox.session.update(|session| {
                        std::mem::swap(&mut session.simulation, &mut copy);
                        session.extend_horizon(now);
                    });
                }
                untrack(|| self.conclude(check, Verdict { trials: trials.finish(), ..verdict }, now));
                return false;
            }
            copy.seek(copy.live.now().plus_ms(SLICE_MS).min(judge.as_ref().map_or(from, Judge::until)));
            let (now, is_stuck) = (copy.live.now(), copy.live.is_at_limit());
            if now < from && !is_stuck {
                return true;
            }
            let judge = judge.get_or_insert_with(|| case.judge(&copy.live));
            judge.observe(&copy.live);
            set_if_changed(self.watched_ms, Some(now.0 - from.0));
            if now < judge.until() && !is_stuck {
                return true;
            }
            let verdict = judge.finish(&copy.live);
            if verdict.passed {
                passed = Some((verdict, judge.trials(&copy.live)));
                return true;
            }
            if was_playing {
                sandbox.playing.set(true);
            }
            untrack(|| self.conclude(check, verdict, now));
            false
        });
    }

    pub(super) fn cancel_check(self) {
        self.judging.stop();
        self.watched_ms.set(None);
        self.verdict.set(None);
        set_if_changed(self.passed, None);
        self.sandbox.shell.pane.set(None);
    }

    fn conclude(self, check: Check, verdict: Verdict, at: Tick) {
        let is_news = verdict.passed && !self.is_passed();
        set_if_changed(self.passed, verdict.passed.then_some(check));
        self.watched_ms.set(None);
        self.verdict.set(Some((verdict, at)));
        if is_news {
            self.debrief();
        }
    }

    pub(super) fn give_up(self) {
        self.cancel_check();
        self.has_given_up.set(true);
        self.debrief();
        self.show_result();
    }

    fn debrief(self) {
        let (shown, moves) = (self.has_given_up.get(), self.sandbox.session.read().change_times().count());
        self.reveal();
        exercise::report(ExerciseResult::Challenge(ChallengeResult { solved: !shown, shown, moves, par: None }));
        if !shown {
            self.progress.solve_drill(&self.drill.read_value().slug);
        }
    }

    fn reveal(self) {
        self.sandbox.on_call.write().iter_mut().for_each(|on_call| on_call.conceal = None);
    }

    fn show_result(self) {
        self.sandbox.shell.pane.set(Some(words::RESULT));
        focus_soon(".drill-result");
    }
}
