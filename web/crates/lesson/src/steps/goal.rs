//! "Make it happen": the card of the goal that a step ends with.

use kafka_lab_analysis::goal::Sight;
use kafka_lab_content::step_goal::{StepGoal, Verdict};
use leptos::prelude::*;

use super::Steps;
use super::demonstration::Demonstration;
use crate::prose::{inlines, spans};
use web_platform::focus::focus;
use web_platform::late::chunk;
use web_platform::words::{acting::TAP, opener, step_goal as words};
use web_playback::run::lab::Lab;
use web_widgets::one_screen::use_one_screen;
use web_widgets::scroll::{look_ahead, look_at};
use web_widgets::shortcut::Shortcuts;

const CARD: &str = ".step-goal";

chunk! { panels:
pub(super) fn goal_card(steps: Steps, index: usize) -> AnyView {
    let start = Sight::new(&steps.lab.lesson(), steps.border(index + 1).0);
    let goal = steps.beat(index, |beat| beat.goal.clone()).flatten();
    goal.map(|goal| view! { <GoalCard lab=steps.lab goal start/> }).into_any()
}
}

#[component]
fn GoalCard(lab: Lab, goal: StepGoal, start: Sight) -> impl IntoView {
    let demonstration = Demonstration::new(lab, goal.win.clone());
    let (title, goal) = (spans(&goal.goal), StoredValue::new(goal));
    let is_still = Memo::new(move |_| !lab.playback.playing.get() && !lab.is_settling());
    let (now, verdict, is_won) = (RwSignal::new(start.clone()), RwSignal::new(None), RwSignal::new(false));
    Effect::new(move |_| {
        if !is_still.get() {
            return verdict.set(None);
        }
        let sight = lab.sight();
        // Halfway through an action, a goal can seem to be reached that isn't in the end.
        let judged = (lab.is_forked() && lab.is_settled()).then(|| goal.read_value().judge(&start, &sight));
        if lab.is_forked() {
            is_won.set(judged == Some(Verdict::Won) && !untrack(|| demonstration.is_shown()));
            look_at(CARD, CARD);
        }
        verdict.set(judged);
        now.set(sight);
    });
    look_ahead(".beat.open :is(.verdict, .piece.being-read)", CARD);
    let is_one_screen = use_one_screen();
    let status = move || match verdict.get() {
        Some(verdict) => verdict_text(&goal.read_value(), verdict, demonstration.is_shown()),
        None if lab.is_forked() => ().into_any(),
        None if is_won.get() => words::RETURNED.into_any(),
        None if is_one_screen.get() => TAP.into_any(),
        None => words::HOW.into_any(),
    };
    let reset = move |_| {
        focus(".step-goal button");
        is_won.set(false);
        lab.back_to_lesson();
    };
    view! {
        <section class="step-goal" class:is-won=move || is_won.get() aria-labelledby="step-goal-title"
            class:is-missed=move || verdict.get() == Some(Verdict::Missed)>
            <p class="step-goal-kicker"><strong>{words::LABEL}</strong> " " {words::UNSCORED}</p>
            <h3 id="step-goal-title">{title}</h3>
            <div class="step-goal-status" aria-live="polite" aria-busy=move || (!is_still.get()).to_string()>
                <p class="step-goal-progress" hidden=move || is_won.get() && !lab.is_forked()>
                    {move || inlines(&goal.read_value().progress, &now.read())}
                </p>
                {move || demonstration.is_shown().then(|| demonstration.list())}
                <p class="step-goal-verdict">{move || status()}</p>
            </div>
            <div class="step-goal-controls">
                <button class="button-plain" type="button" on:click=move |_| demonstration.start()>
                    {opener::DEMONSTRATE}
                </button>
                <button class="button-plain" type="button" hidden=move || !lab.is_forked() on:click=reset>
                    {opener::RESET}
                </button>
            </div>
        </section>
        <Shortcuts to=&[(words::LABEL, CARD)]/>
    }
}

fn verdict_text(goal: &StepGoal, verdict: Verdict, is_demonstrated: bool) -> AnyView {
    let (lead, text) = match verdict {
        Verdict::Won if is_demonstrated => (words::DEMONSTRATED, &goal.told),
        _ if is_demonstrated => return ().into_any(),
        Verdict::Won => (opener::WON, &goal.told),
        Verdict::Missed => (words::MISSED, &goal.missed),
        Verdict::NotYet => (opener::NOT_YET, &goal.hint),
    };
    view! { <strong>{lead}</strong> " " {spans(text)} }.into_any()
}
