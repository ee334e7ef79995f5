//! The run's totals so far, above the picture: those that the course has explained, and any harm.

use std::sync::Arc;

use kafka_lab_analysis::summary::{Counts, Summarizer};
use kafka_lab_picture::fold::shares_events;
use kafka_lab_picture::frame::{Term, Terms};
use leptos::prelude::*;
use web_platform::content::PictureText;
use web_platform::late::{Late, chunk};
use web_playback::player::words::score as words;
use web_playback::run::lab::Lab;
use web_widgets::report::change_list;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Figure {
    pub name: &'static str,
    pub value: usize,
    class: &'static str,
}

/// A close-up has figures of its own.
#[must_use]
pub fn has_score(picture: &PictureText) -> bool {
    picture.view.close_up().is_none()
}

/// Harm is counted from `before`, the start of the step, because an earlier step's is no news.
pub fn figures(counts: Counts, before: Counts, terms: Terms) -> impl Iterator<Item = Figure> {
    let has_replicas = terms.contains(Term::InSyncReplicas);
    let when_any = |value: usize| (value > 0).then_some(value);
    // The picture may still count the earlier harm too.
    let harm = |first, further, of: fn(Counts) -> usize| {
        (if of(before) > 0 { further } else { first }, when_any(of(counts).saturating_sub(of(before))), "is-harm")
    };
    let all = [
        (words::SENT, (!has_replicas).then_some(counts.sent), ""),
        (words::ACKNOWLEDGED, has_replicas.then_some(counts.acknowledged), ""),
        (words::WAITING, has_replicas.then_some(counts.pending), "is-warning"),
        (words::READ, when_any(counts.read), ""),
        harm(words::FAILED, words::MORE_FAILED, |it| it.failed),
        harm(words::LOST, words::MORE_LOST, |it| it.lost),
        harm(words::TWICE, words::MORE_TWICE, |it| it.duplicated),
        harm(words::SKIPPED, words::MORE_SKIPPED, |it| it.skipped),
    ];
    all.into_iter().filter_map(|(name, value, class)| Some(Figure { name, value: value?, class }))
}

/// An exercise's outcome takes its place.
pub fn score(lab: Lab) -> AnyView {
    let is_shown =
        Memo::new(move |_| lab.outcome.read().is_none() && lab.playback.picture().is_some_and(|it| has_score(&it)));
    (move || is_shown.get().then(|| view! { <Late class="score" part=move || totals(lab)/> })).into_any()
}

chunk! { panels:
fn totals(lab: Lab) -> AnyView {
    view! { <Totals lab/> }.into_any()
}
}

/// The counts at a moment. Going forwards only reads the events in between.
fn use_counts(lab: Lab, moment: Signal<usize>) -> Memo<Counts> {
    let state = StoredValue::new((untrack(|| lab.run()), 0, Summarizer::default()));
    Memo::new(move |_| {
        let (run, mut state) = (lab.run(), state.write_value());
        let ((read_run, read_to, summarizer), moment) = (&mut *state, moment.get().min(run.len()));
        if moment < *read_to || !shares_events(&run, read_run, *read_to) {
            (*read_to, *summarizer) = (0, Summarizer::default());
        }
        *read_run = Arc::clone(&run);
        run.events()[std::mem::replace(read_to, moment)..moment].iter().for_each(|event| summarizer.push(event));
        summarizer.counts()
    })
}

#[component]
fn Totals(lab: Lab) -> impl IntoView {
    let now = use_counts(lab, Signal::derive(move || lab.playback.moment.get().0));
    let before = use_counts(lab, Signal::derive(move || lab.playback.picture().map_or(0, |it| it.step_start)));
    let all = Memo::new(move |_| Vec::from_iter(figures(now.get(), before.get(), lab.playback.terms.get())));
    let item = move |it: Figure| {
        let figure = view! { <b>{it.value}</b>" "{it.name} }.into_any();
        let figure = match lab.report().filter(|report| it.class == "is-harm" && !report.list.is_empty()) {
            Some(report) => change_list(report.list, "score-link", figure),
            None => figure,
        };
        view! { <li class=it.class data-count=it.value>{figure}</li> }
    };
    view! { <ul class="counters" aria-label=words::LABEL>{move || all.get().into_iter().map(item).collect_view()}</ul> }
}
