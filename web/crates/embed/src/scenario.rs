//! An author's own run, shown by itself with its marks as steps.

use std::sync::Arc;

use kafka_lab_content::figure::{Figure, FigureError, marks, play_script};
use kafka_lab_content::picture::Pacing;
use kafka_lab_play::link::{self, RUN, SharedRun};
use kafka_lab_sim::timeline::{Run, Timeline};
use leptos::prelude::*;

use super::follow::{report_progress, use_seen};
use super::gradebook::Gradebook;
use super::lesson::stage_column;
use super::mistake::mistake_view;
use super::report::{Progress, Ready};
use super::seen::Seen;
use super::session::{Session, Shown};
use super::{figure, words};
use web_platform::route::{Query, Route};
use web_playback::player::Moment;
use web_playback::run::lab::Lab;

/// Where an author's run comes from.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Source {
    Link(Box<SharedRun>),
    Text(String),
}

/// The run in a link, unless the link is damaged or compares a fork with its original.
pub(super) fn standalone_run(link: &str) -> Option<SharedRun> {
    let read = link::read(link);
    let is_fork = |shared: &SharedRun| shared.beside.as_ref().is_some_and(|beside| beside.parted.is_some());
    read.shared.filter(|shared| read.problems.is_empty() && !is_fork(shared))
}

/// Also returns the moment to open at.
fn play(session: Session, source: &Source) -> Result<(Figure, Moment), FigureError> {
    let options = session.options.read_untracked();
    let run = match source {
        Source::Link(shared) => Arc::new(Run::play(&shared.script)),
        Source::Text(script) => play_script(script)?,
    };
    let figure = Figure::of_script(&run, &options.staging)?;
    let start = match source {
        Source::Link(shared) if !options.figure => shared.open(&run).moment,
        _ => figure.moments.start,
    };
    Ok((figure, Moment(start)))
}

#[component]
pub(super) fn Scenario(session: Session, source: Source) -> impl IntoView {
    let (figure, start) = match play(session, &source) {
        Ok(played) => played,
        Err(error) => return mistake_view(session, error),
    };
    let (run, title) = (&figure.run, figure.title.as_str());
    let lab = Lab::of_run(Arc::clone(run));
    direct(lab, &figure);
    let script = match &source {
        Source::Link(shared) => shared.script.to_string(),
        Source::Text(_) => run.script().to_string(),
    };
    let name = format!("scenario-{}", link::write_document(&script).split('.').nth(1).unwrap_or_default());
    let (beats, mut borders): (Vec<_>, Vec<_>) = marks(run, &(0..run.len())).into_iter().unzip();
    if borders.is_empty() {
        borders.push(0);
    }
    borders.push(run.len());
    let mut ready = Ready { beats: beats.clone(), end: run.len(), ..Ready::new(&name, title) };
    if session.options.read_untracked().figure {
        let page = Route::Sandbox { query: Query(vec![(RUN.to_owned(), link::write(run, figure.moments.end))]) };
        ready.figure = Some(figure::begin(lab, &figure, &page));
    }
    session.enter(Shown { start, ..Shown::new(lab, ready, borders.clone()) });

    let book = Gradebook::new(session, &name, title);
    let (seen, count) = (use_seen(lab, Seen::none_of(borders.clone())), borders.len() - 1);
    let progress = Memo::new(move |_| Progress { beats: count, seen: seen.with(Seen::count), ..Progress::default() });
    report_progress(&book, book.activity.clone(), progress, Signal::derive(move || progress.get().grade()));

    let has_steps = !beats.is_empty() && session.options.read_untracked().controls;
    let steps = has_steps.then(|| step_buttons(lab, beats, &borders));
    let column = stage_column(session, lab, Route::Sandbox { query: Query::default() }, None);
    view! { <div class="embed-stage"><h1 class="unseen">{title.to_owned()}</h1>{steps}{column}</div> }.into_any()
}

/// Draws the run and its forks as the figure says. A script that the host loads later gets the plain stage.
fn direct(lab: Lab, figure: &Figure) {
    let (picture, terms) = (figure.picture_at(0).clone(), figure.terms);
    lab.set_pacing(Pacing::of_pictures(figure.pictures.iter()));
    lab.playback.set_picture(Some(picture.clone()));
    Effect::new(move |_| {
        let own = (lab.root() == Timeline::TRUNK).then(|| picture.clone());
        lab.playback.keep_to(own.as_ref().map(|_| terms).unwrap_or_default());
        lab.playback.set_picture(match lab.report() {
            Some(report) => own.map(|picture| picture.of_experiment(report, lab.run().len())),
            None => own,
        });
    });
}

fn step_buttons(lab: Lab, names: Vec<String>, borders: &[usize]) -> AnyView {
    // Two steps share a border. It belongs to the one that has just been played, and otherwise to the later one.
    let (played, last) = (RwSignal::new(None), borders.last().copied().map(Moment));
    let buttons = names.into_iter().zip(borders.windows(2)).map(|(name, ends)| {
        let (from, to) = (Moment(ends[0]), Moment(ends[1]));
        let is_current = move || {
            let now = lab.lesson_moment();
            let is_reached = played.get() == Some(now) || Some(now) == last;
            (if is_reached { from < now && now <= to } else { from <= now && now < to }).then_some("step")
        };
        let play = move |_| {
            lab.back_to_lesson();
            lab.playback.seek(from);
            lab.playback.play_until(to);
            played.set(Some(to));
        };
        view! { <button class="button" type="button" aria-current=move || is_current() on:click=play>{name}</button> }
    });
    view! { <nav class="embed-bar" aria-label=words::STEPS>{buttons.collect_view()}</nav> }.into_any()
}
