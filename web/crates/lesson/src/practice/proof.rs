//! A script on the lesson's stage, and how what is wanted of it stands there.

use std::sync::Arc;

use kafka_lab_analysis::goal::{Condition, Goal, Sight};
use kafka_lab_sim::timeline::BranchId;
use leptos::prelude::*;

use crate::prose::inlines;
use web_platform::content::{ChallengeText, GoalText};
use web_platform::words::practice as words;
use web_playback::run::lab::Lab;
use web_widgets::scroll::look_at_stage;

/// A script that was put on the stage: it and what is forked from it is looked at, nothing else.
#[derive(Clone, Copy)]
pub(super) struct Stage {
    lab: Lab,
    branch: RwSignal<Option<BranchId>>,
}

impl Stage {
    pub(super) fn new(lab: Lab) -> Self {
        Stage { lab, branch: RwSignal::new(None) }
    }

    /// Puts the script on the stage where the learner takes over, with what can be done at hand.
    pub(super) fn hand_over(self, script: &str) {
        self.branch.set(Some(self.lab.open(script, false)));
        self.lab.challenge.set(Some(Vec::new()));
    }

    /// Plays the script to its end.
    pub(super) fn play(self, script: &str) {
        look_at_stage();
        self.branch.set(Some(self.lab.open(script, true)));
    }

    /// Plays the script to its end. What comes of it is said above the picture, by `outcome`.
    pub(super) fn show(self, script: &str, outcome: Callback<Sight, AnyView>) {
        self.play(script);
        let said = move |()| self.end().map(|end| outcome.run(end));
        self.lab.outcome.set(Some(Callback::new(said)));
    }

    /// Whether it, or a fork of it, is what is shown.
    pub(super) fn is_shown(self) -> bool {
        self.branch.get().is_some_and(|branch| branch == self.lab.root())
    }

    /// Where it was opened, and what is shown of it now; none while something else is shown.
    pub(super) fn sights(self) -> Option<(Sight, Sight)> {
        let begun = self.begun()?;
        let run = self.lab.run_of(self.branch.get()?);
        Some((Sight::new(&run, begun), self.lab.sight()))
    }

    /// Which parts of a goal were reached where it was opened, or after something was done since.
    fn reached_before(self, goal: &Goal) -> Memo<Vec<bool>> {
        let goal = goal.clone();
        let acts = Memo::new(move |_| {
            let (begun, now) = (self.begun()?, self.lab.playback.moment.get().0);
            let done = self.lab.run().executed().iter().map(|executed| executed.to).collect::<Vec<_>>();
            Some([begun].into_iter().chain(done.into_iter().filter(|to| (begun..now).contains(to))).collect())
        });
        Memo::new(move |_| {
            let moments: Vec<usize> = acts.get().unwrap_or_default();
            let run = self.lab.run();
            let sights: Vec<Sight> = moments.into_iter().map(|moment| Sight::new(&run, moment)).collect();
            let Some(start) = sights.first() else { return Vec::new() };
            let outcomes = sights.iter().map(|then| goal.outcomes(start, then));
            outcomes.fold(Vec::new(), |reached: Vec<bool>, then| {
                then.iter().enumerate().map(|(at, one)| one.holds || reached.get(at) == Some(&true)).collect()
            })
        })
    }

    /// The moment at which it was opened.
    fn begun(self) -> Option<usize> {
        let branch = self.branch.get().filter(|_| self.is_shown())?;
        let run = self.lab.run_of(branch);
        Some(run.moment_of_mark(ChallengeText::HERE).unwrap_or(run.len()))
    }

    /// What it has come to, once all of it was shown.
    pub(super) fn end(self) -> Option<Sight> {
        self.sights().filter(|_| self.lab.playback.is_at_end()).map(|(_, now)| now)
    }
}

/// The conditions alone. The content compiler read each.
pub(super) fn goal_of(texts: &[GoalText]) -> Goal {
    let conditions: Vec<String> = texts.iter().map(|text| text.condition.clone()).collect();
    Goal::parse(&conditions).unwrap_or_default()
}

/// What must be so, each with whether it is, as it stands now.
#[component]
pub(super) fn Goals(stage: Stage, goals: Arc<[GoalText]>) -> impl IntoView {
    let goal = goal_of(&goals);
    let reached = stage.reached_before(&goal);
    let shown = move || {
        let (start, now) = stage.sights()?;
        Some(reached.with(|reached| goals_at(&goals, &goal, (&start, &now), reached)))
    };
    view! { {move || shown()} }
}

/// The goals at one moment of a run. `reached` says which of them were met earlier.
fn goals_at(goals: &[GoalText], goal: &Goal, (start, now): (&Sight, &Sight), reached: &[bool]) -> AnyView {
    let can_return = |place: usize| goal.0.get(place).is_none_or(Condition::can_return);
    let outcomes = goal.outcomes(start, now);
    // A goal without a sentence of its own is only listed once nothing else is missing.
    let all_else_holds = goals.iter().zip(&outcomes).all(|(text, outcome)| outcome.holds || text.says.is_empty());
    let listed = goals.iter().zip(outcomes).enumerate();
    let listed = listed.filter(|(_, (text, outcome))| !text.says.is_empty() || all_else_holds && !outcome.holds);
    let items = listed.map(|(place, (text, outcome))| {
        let was_reached = reached.get(place) == Some(&true);
        let (class, sign, said) = match outcome.holds {
            true => ("holds", "\u{2713}", words::HOLDS),
            false if text.says.is_empty() => ("missed", "\u{2717}", words::MISSED),
            false if was_reached && !can_return(place) => ("missed", "\u{2717}", words::NO_LONGER),
            false => ("holds-not", "\u{b7}", words::HOLDS_NOT),
        };
        let is_told = class == "missed" && !text.missed.is_empty();
        // "No longer true" would negate a sentence that describes the failure.
        let said = if is_told { words::MISSED } else { said };
        let says = if is_told { &text.missed } else { &text.says };
        view! {
            <li class=class>
                <span class="condition-sign" aria-hidden="true">{sign}</span>
                <span><span class:unseen=is_told || class != "missed">{said}</span> {inlines(says, now)}</span>
            </li>
        }
    });
    view! { <ul class="conditions">{items.collect_view()}</ul> }.into_any()
}
