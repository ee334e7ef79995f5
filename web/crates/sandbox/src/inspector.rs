//! Opens an excerpt of the run on a lesson's stage, with its drawer and its comparison.

use kafka_lab_analysis::words::describe_counts;
use kafka_lab_sim::command::Command;
use leptos::prelude::*;

use super::replay::{Comparison, Excerpt, Inspection};
use super::state::Sandbox;
use super::words;
use web_platform::focus::focus_soon;
use web_platform::history::close_on_back;
use web_platform::route::{Query, Route};
use web_playback::player::Moment;
use web_playback::run::lab::Lab;
use web_widgets::remedies::verdict;
use web_widgets::stage_column::StageColumn;

#[component]
pub(super) fn Inspector(sandbox: Sandbox, excerpt: Excerpt) -> impl IntoView {
    let Excerpt { inspection, run, comparison, finding, meter } = excerpt;
    provide_context(meter);
    let fix = comparison.as_ref().and_then(|comparison| comparison.fix.clone());
    let labels =
        if fix.is_some() { [words::AS_IT_WAS, words::WITH_FIX] } else { [words::WITHOUT_CHANGE, words::WITH_CHANGE] };
    let outcomes = comparison.as_ref().map(|&Comparison { counts: [without, with], counted_at, .. }| {
        view! {
            <ul class="live-outcomes">
                <li>{words::totals_at(counted_at)}</li>
                <li>{labels[0]}{describe_counts(without)}</li>
                <li>{labels[1]}{describe_counts(with)}</li>
            </ul>
        }
    });
    let baseline = comparison.map(|Comparison { baseline, changed_at, .. }| {
        // A remedy applies from the start.
        let forked_at = baseline.events().partition_point(|event| fix.is_none() && event.over_at() <= changed_at);
        (baseline, Moment(forked_at))
    });
    let group = if let Inspection::Group(id) = inspection { Some(id) } else { None };
    let (note, end) = (words::excerpt_note(run.world_at(0).tick, run.end().tick), Moment(run.len()));
    // A link to a replay is a script, which can't hold the requests of Kafka's tools.
    let has_requests = run.script().commands().any(|command| matches!(command, Command::External(_)));
    let lab = Lab::recorded(run, end, baseline, group);
    match inspection {
        Inspection::Overview | Inspection::Group(_) | Inspection::Comparison => {}
        Inspection::Partition(id) => lab.playback.unfolded.set(Some(id)),
        Inspection::Event(id, _, partition) => {
            lab.playback.unfolded.set(partition);
            lab.explain(id, finding);
        }
    }
    focus_soon(".live-back");
    let back = move || {
        sandbox.excerpt.set(None);
        focus_soon(".live .transport-play");
    };
    close_on_back(back);
    let verdict = fix.as_ref().map(|(fix, outcome)| verdict(&fix.remedy, outcome));
    let keep = fix.filter(|_| sandbox.can_keep_fix()).map(|(fix, _)| {
        let keep = move |_| {
            back();
            sandbox.keep_fix(&fix);
        };
        view! { <button class="button" type="button" on:click=keep>{words::KEEP_FIX}</button> }
    });
    let base = Route::Sandbox { query: Query::default() };
    let route = Signal::stored(base.clone());
    view! {
        <div class="live-inspector" class:has-requests=has_requests>
            <div class="live-toolbar">
                <button class="button primary live-back" type="button" on:click=move |_| back()>{words::BACK}</button>
                {keep}
                <p class="note">{note}{has_requests.then_some(words::SHARE_THE_CLUSTER)}</p>
                {verdict}
                {outcomes}
            </div>
            <div class="scene"><StageColumn lab base route/></div>
        </div>
    }
}
