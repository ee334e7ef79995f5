//! The question, and under it the answer.

use kafka_lab_checker::worst_case::Knob;
use leptos::prelude::*;

use super::answer::Answered;
use super::begins::Begins;
use super::form::Form;
use super::link::asked_in;
use super::matrix::Matrix;
use super::search::Search;
use super::words;
use web_platform::route::Route;
use web_playback::run::lab::Lab;

#[component]
pub fn Panel(lab: Lab, base: Route, route: Signal<Route>, begins: Begins) -> impl IntoView {
    let Begins { asked: first, knobs, has_matrix, sets_stage, wanted } = begins;
    let search = Search::new(first);
    let problems = RwSignal::new(Vec::<String>::new());
    // Also when another link is opened.
    let linked = Memo::new(move |_| route.with(|route| asked_in(route, &first)));
    Effect::new(move |_| {
        if let Some((asked, wrong)) = linked.get() {
            search.asked.set(asked);
            problems.set(wrong.iter().map(ToString::to_string).collect());
        }
    });
    Effect::new(move |_| {
        if let Some(asked) = wanted.get() {
            untrack(|| search.ask(asked));
        }
    });
    // An earlier answer's run would be mistaken for the new one's.
    Effect::new(move |_| {
        if search.answered.with(Option::is_some) {
            untrack(|| lab.back_to_lesson());
        }
    });
    if sets_stage {
        show_settings(lab, search);
    }
    // Stopped writes are the price of a higher minimum, and beside the point where that can't be chosen.
    let with_stop = knobs.is_empty() || knobs.contains(&Knob::MinIsr);
    view! {
        <div class="checker-panel">
            <NotUnderstood problems/>
            <Form search base knobs/>
            <Answered lab search with_stop/>
            {has_matrix.then(|| view! { <Matrix wanted all_open=false/> })}
        </div>
    }
    .into_any()
}

/// The stage shows the settings while no run is on it; once a run has left, what the form says by then.
fn show_settings(lab: Lab, search: Search) {
    let shown = Memo::new(move |_| (!lab.is_forked()).then(|| search.asked.get().knobs.opening()));
    Effect::new(move |_| {
        if let Some(opening) = shown.get() {
            untrack(|| lab.begin_anew(&opening));
        }
    });
}

/// What of the link is wrong, if anything is.
#[component]
fn NotUnderstood(problems: RwSignal<Vec<String>>) -> impl IntoView {
    let items = move || problems.get().into_iter().map(|said| view! { <li>{said}</li> }).collect_view();
    view! {
        <Show when=move || !problems.with(Vec::is_empty)>
            <div class="share-notes" role="alert">
                <p>{words::NOT_UNDERSTOOD}</p>
                <ul class="problems">{move || items()}</ul>
            </div>
        </Show>
    }
}
