//! A teacher's own run, shown by itself with its marks as steps.

use kafka_lab_sim::command::Command;
use kafka_lab_sim::timeline::Run;
use kafka_lab_view::link;
use kafka_lab_view::shared_run::{self, SharedRun};
use leptos::prelude::*;

use super::follow::{report_progress, use_seen};
use super::gradebook::Gradebook;
use super::lesson::stage_column;
use super::report::{Progress, Ready};
use super::seen::Seen;
use super::session::{Session, Shown};
use super::words;
use web_platform::route::{Query, Route};
use web_playback::player::Moment;
use web_playback::run::lab::Lab;

/// The run in a link, unless the link is damaged or compares a fork with its original.
pub(super) fn standalone_run(link: &str) -> Option<SharedRun> {
    let read = shared_run::read(link);
    let is_fork = |shared: &SharedRun| shared.beside.as_ref().is_some_and(|beside| beside.parted.is_some());
    read.shared.filter(|shared| read.problems.is_empty() && !is_fork(shared))
}

fn marks(run: &Run) -> Vec<(String, usize)> {
    let marks = run.executed().iter().filter_map(|executed| match executed.line.statement.as_command()? {
        Command::Mark { name } => Some((name.clone(), executed.to)),
        _ => None,
    });
    marks.collect()
}

#[component]
pub(super) fn Scenario(session: Session, shared: SharedRun) -> impl IntoView {
    let script = shared.scenario.to_string();
    let lab = Lab::new(&script);
    let run = lab.lesson();
    let name = format!("scenario-{}", link::write_document(&script).split('.').nth(1).unwrap_or_default());
    let (beats, mut borders): (Vec<_>, Vec<_>) = marks(&run).into_iter().unzip();
    if borders.is_empty() {
        borders.push(0);
    }
    borders.push(run.len());
    let ready = Ready { beats: beats.clone(), end: run.len(), ..Ready::new(&name, words::SCENARIO) };
    let shown = Shown { start: Moment(shared.open(&run).moment), ..Shown::new(lab, ready, borders.clone()) };
    session.enter(shown);

    let book = Gradebook::new(session, &name, words::SCENARIO);
    let (seen, count) = (use_seen(lab, Seen::none_of(borders.clone())), borders.len() - 1);
    let progress = Memo::new(move |_| Progress { beats: count, seen: seen.with(Seen::count), ..Progress::default() });
    report_progress(&book, book.activity.clone(), progress, Signal::derive(move || progress.get().grade()));

    let has_steps = !beats.is_empty() && session.options.read_untracked().controls;
    let buttons = beats.into_iter().zip(borders.windows(2)).map(|(name, ends)| {
        let (from, to) = (Moment(ends[0]), Moment(ends[1]));
        let is_current = move || (from < lab.lesson_moment() && lab.lesson_moment() <= to).then_some("step");
        let play = move |_| {
            lab.back_to_lesson();
            lab.playback.seek(from);
            lab.playback.play_until(to);
        };
        view! { <button class="button" type="button" aria-current=move || is_current() on:click=play>{name}</button> }
    });
    let steps =
        has_steps.then(|| view! { <nav class="embed-bar" aria-label=words::STEPS>{buttons.collect_view()}</nav> });
    let column = stage_column(session, lab, Route::Sandbox { query: Query::default() }, None);
    view! { <div class="embed-stage"><h1 class="unseen">{words::SCENARIO}</h1>{steps}{column}</div> }
}
