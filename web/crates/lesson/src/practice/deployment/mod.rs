//! "Try your deployment": a group as large as the reader's own is restarted, with each way to share the partitions.

mod picture;
pub mod plan;
#[path = "../../../../../content/deployment.rs"]
mod words;

use gloo_timers::callback::Timeout;
use kafka_lab_analysis::words::{counted, duration};
use leptos::ev::SubmitEvent;
use leptos::prelude::*;

use self::picture::picture;
use self::plan::{AWAY, Amount, CONSUMERS, Outcome, PARTITIONS, PAUSE, Plan, RATE, WORK};
use web_playback::run::lab::Lab;
use web_widgets::controls::toggle_button;
use web_widgets::scroll::look_at;

/// The form, and under it what came of the deployment that was tried last.
#[component]
pub(crate) fn Deployment(lab: Lab) -> impl IntoView {
    let plan = RwSignal::new(Plan::default());
    let outcomes = RwSignal::new(Plan::default().deploy());
    let is_deploying = RwSignal::new(false);
    // The lesson's last group would look like a result.
    let set_stage = move || {
        let script = outcomes.with_untracked(|outcomes| outcomes.first()?.script.clone());
        script.map(|script| lab.open(&script, false))
    };
    set_stage();
    let deploy = move |event: SubmitEvent| {
        event.prevent_default();
        is_deploying.set(true);
        // What it says has to be drawn before the page is busy.
        let begin = Timeout::new(20, move || {
            outcomes.set(plan.get_untracked().deploy());
            is_deploying.set(false);
            set_stage();
            look_at(".deployment [type=submit]", ".deployment-ways");
        });
        begin.forget();
    };
    let is_one_by_one = move || !plan.get().together;
    let choice = move |label, names: [&str; 2], get: fn(&Plan) -> bool, set: fn(&mut Plan, bool)| {
        let button = |(name, own)| {
            toggle_button("button", name, move || plan.with(get) == own, move || set(&mut plan.write(), own))
        };
        super::choice_row(label, names.into_iter().zip([false, true]).map(button).collect())
    };
    view! {
        <div class="deployment">
            <form on:submit=deploy>
                <div class="knobs">
                    <Number plan amount=CONSUMERS get=|plan| plan.consumers set=|plan, to| plan.consumers = to/>
                    <Number plan amount=PARTITIONS get=|plan| plan.partitions set=|plan, to| plan.partitions = to/>
                    {choice(words::RESTARTS, [words::ONE_BY_ONE, words::TOGETHER], |plan| plan.together,
                        |plan, to| plan.together = to)}
                    <Number plan amount=AWAY get=|plan| plan.away_s set=|plan, to| plan.away_s = to/>
                    <Show when=is_one_by_one>
                        <Number plan amount=PAUSE get=|plan| plan.pause_s set=|plan, to| plan.pause_s = to/>
                    </Show>
                    {choice(words::ENDS, [words::CLOSED, words::KILLED], |plan| plan.kills, |plan, to| plan.kills = to)}
                    {choice(words::NAMES, [words::RANDOM, words::FIXED], |plan| plan.has_names,
                        |plan, to| plan.has_names = to)}
                    <Number plan amount=WORK get=|plan| plan.work_s set=|plan, to| plan.work_s = to/>
                    <Number plan amount=RATE get=|plan| plan.records_a_second
                        set=|plan, to| plan.records_a_second = to/>
                </div>
                <button class="button primary" type="submit">
                    {move || if is_deploying.get() { words::DEPLOYING } else { words::DEPLOY }}
                </button>
            </form>
            <div role="status">{move || shown(lab, &outcomes.get())}</div>
            <p class="note">{words::NOTE} " " {words::NOT_MODELLED}</p>
        </div>
    }
}

/// A number that can be typed. What lies beyond its limits is said to, and the last one that was possible stays.
#[component]
fn Number(plan: RwSignal<Plan>, amount: Amount, get: fn(&Plan) -> u32, set: fn(&mut Plan, u32)) -> impl IntoView {
    // The browser would leave it under the stage of a narrow screen.
    const WRONG: &str = ".deployment-number:has(:invalid)";
    let Amount { label, least, most } = amount;
    let is_wrong = RwSignal::new(false);
    let typed = move |event| {
        let number = event_target_value(&event).trim().parse::<u32>().ok();
        let number = number.filter(|number| (least..=most).contains(number));
        is_wrong.set(number.is_none());
        if let Some(number) = number {
            plan.update(|plan| set(plan, number));
        }
    };
    let (between, and) = words::BETWEEN;
    view! {
        <label class="deployment-number">
            <span>{label}</span>
            <input type="number" inputmode="numeric" min=least max=most value=plan.with_untracked(get) on:input=typed
                on:invalid=|_| look_at(WRONG, WRONG)/>
            <Show when=move || is_wrong.get()>
                <span class="note" role="alert">{between} {least} {and} {counted(u64::from(most))} "."</span>
            </Show>
        </label>
    }
}

/// A picture and its numbers for each way, on one scale of time.
fn shown(lab: Lab, outcomes: &[Outcome]) -> AnyView {
    let lasts_ms = outcomes.iter().map(|outcome| outcome.rolled.over.0 - outcome.rolled.began.0).max().unwrap_or(0);
    let ways = outcomes.iter().map(|outcome| {
        let Outcome { name, rolled, repeated, script } = outcome.clone();
        let watch = script.map(|script| {
            let play = move |_| {
                lab.open(&script, true);
            };
            view! {
                <button class="button" type="button" aria-label=format!("{}: {name}", words::WATCH) on:click=play>
                    {words::WATCH}
                </button>
            }
        });
        let numbers = [
            (words::STOPPED, duration(rolled.stopped_ms)),
            (words::REBALANCES, rolled.rebalances.to_string()),
            (words::REPEATED, counted(repeated.unsigned_abs())),
        ];
        let numbers = numbers.map(|(name, number)| {
            view! { <div><dt>{name}</dt><dd class="data">{number}</dd></div> }
        });
        view! {
            <li>
                <p class="deployment-way"><strong>{name}</strong> {watch}</p>
                {picture(&rolled, lasts_ms)}
                <dl>{numbers.into_iter().collect_view()}</dl>
                {(rolled.refused > 0).then(|| view! { <p class="note">{words::refused(rolled.refused)}</p> })}
            </li>
        }
    });
    view! { <ol class="deployment-ways" aria-label=words::OUTCOME>{ways.collect_view()}</ol> }.into_any()
}
