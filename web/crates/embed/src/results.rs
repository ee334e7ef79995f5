//! Grades an embedded lesson, or the one step or exercise of it that is shown.

use std::sync::Arc;

use kafka_lab_analysis::goal::Quantity;
use leptos::prelude::*;

use super::attempt::{Bookmark, work_key};
use super::earlier_work::{EarlierWork, Subject};
use super::follow::{report_progress, use_seen};
use super::gradebook::Gradebook;
use super::options::CHALLENGE_PREFIX;
use super::report::{Progress, Report};
use super::seen::Seen;
use super::session::Session;
use super::statement::{Activity, Grade, Kind};
use web_lesson::steps::Steps;
use web_platform::content::{Inline, PartHead, PartKind, SceneText};
use web_platform::course::SceneId;
use web_platform::exercise::{self, ExerciseResult};
use web_platform::progress::Answer;
use web_platform::storage::Keep;
use web_playback::run::lab::Lab;

pub(super) fn report_results(session: Session, scene: SceneId, text: &Arc<SceneText>, lab: Lab, steps: Steps) {
    let (has_prose, only) = session.options.with_untracked(|options| (options.panels.prose, options.only));
    let book = Gradebook::new(session, scene.name(), scene.entry().title);
    let single = untrack(|| steps.current_name()).filter(|_| only);
    report_answers(book.clone(), Arc::clone(text), lab, steps, only);
    report_exercises(book.clone(), Arc::clone(text), steps);
    if let Some(part) = text.parts.iter().find(|part| Some(&part.id) == single.as_ref()) {
        return grade_exercise(&book, scene, part);
    }
    let mut borders = None;
    let (counted, activity) = match text.beats.iter().enumerate().find(|(_, beat)| Some(&beat.id) == single.as_ref()) {
        Some((index, beat)) => {
            let bounds = lab.lesson_bounds();
            borders = Some(vec![bounds.start.0, bounds.end.0]);
            (index..index + 1, book.activity.child(Kind::Step, &beat.id, &plain(&beat.title)))
        }
        None => (0..steps.main_count(), book.activity.clone()),
    };
    let borders = borders.unwrap_or_else(|| (counted.start..=counted.end).map(|beat| steps.border(beat).0).collect());
    let seen = use_seen(lab, Seen::none_of(borders));
    if has_prose {
        count_steps_read(steps, seen, counted.start);
        keep_bookmark(
            scene,
            (!only).then_some(steps),
            seen,
            text.beats[counted.clone()].iter().map(|beat| beat.saved_index).collect(),
        );
    }
    let progress = Memo::new(move |_| {
        let (questions, answered, right) = if has_prose { steps.score(counted.clone()) } else { (0, 0, 0) };
        Progress { beats: counted.len(), seen: seen.with(Seen::count), questions, answered, right }
    });
    let grade = Signal::derive(move || progress.get().grade());
    if has_prose {
        EarlierWork::offer(Subject::Lesson(scene));
        book.report_attempts(scene, work_key(scene), Signal::default(), grade);
    }
    report_progress(&book, activity, progress, grade);
}

/// A step also counts as seen if the reader moves on from its last paragraph, whether or not that has played.
fn count_steps_read(steps: Steps, seen: RwSignal<Seen>, first: usize) {
    Effect::new(move |previous: Option<Option<usize>>| {
        let current = steps.beat_at_last_piece();
        let left = previous.flatten().filter(|previous| Some(*previous) != current);
        for beat in left.into_iter().chain(current.filter(|beat| steps.has_played(*beat))) {
            if let Some(index) = beat.checked_sub(first) {
                seen.write().mark(index);
            }
        }
        current
    });
}

/// Restores which steps were seen, and saves that from now on, along with the open one of `steps`. `places` has the
/// index in the bookmark of each step that counts.
fn keep_bookmark(scene: SceneId, steps: Option<Steps>, seen: RwSignal<Seen>, places: Vec<usize>) {
    let keep = Keep::use_context();
    let saved = Bookmark::load(keep, scene).seen;
    let seen_before = (0..places.len()).filter(|index| saved.get(places[*index]) == Some(&true));
    seen_before.for_each(|index| seen.write().mark(index));
    let flags = Memo::new(move |_| seen.with(|seen| seen.flags().to_vec()));
    Effect::new(move |_| {
        // Other frames may show other steps of the scene.
        let mut bookmark = Bookmark::load(keep, scene);
        for (place, is_seen) in places.iter().zip(flags.get()) {
            bookmark.seen.resize(bookmark.seen.len().max(place + 1), false);
            bookmark.seen[*place] |= is_seen;
        }
        if let Some(step) = steps.and_then(Steps::current_name) {
            bookmark.step = step;
        }
        bookmark.store(keep, scene);
    });
}

fn grade_exercise(book: &Gradebook, scene: SceneId, part: &PartHead) {
    let Some(activity) = exercise_activity(book, part) else { return };
    let (stored, id) = (web_platform::progress::Progress::use_context(), exercise_id(part).to_owned());
    let is_solved = Memo::new(move |_| stored.is_solved(scene, &id));
    let progress = Memo::new(move |_| Progress { beats: 1, seen: is_solved.get().into(), ..Progress::default() });
    let grade = Signal::derive(move || Grade { complete: is_solved.get(), ..Grade::binary(is_solved.get()) });
    EarlierWork::offer(Subject::Lesson(scene));
    book.report_attempts(scene, work_key(scene), Signal::default(), grade);
    report_progress(book, activity, progress, grade);
}

/// Only the open step's answer is watched, because other frames may add answers to the same storage.
fn report_answers(book: Gradebook, text: Arc<SceneText>, lab: Lab, steps: Steps, is_single_step: bool) {
    Effect::new(move |previous: Option<Option<(usize, Option<Answer>)>>| {
        let current = steps.current_answer();
        if let Some((index, Some(answer))) = current
            && previous.flatten() == Some((index, None))
            && let Some(beat) = text.beats.get(index)
            && let Some(ask) = &beat.ask
        {
            let question = book.activity.child(Kind::Question, &beat.id, &plain(&ask.question));
            let response = answer.value().map(|value| value.to_string());
            let is_scored = !ask.is_guess && !steps.is_retried(index);
            let grade = if is_scored { Grade::binary(answer.is_right()) } else { Grade::UNSCORED };
            book.record("answered", &question, grade, response);
            let in_words =
                |(quantity, value): (Quantity, i64)| lab.lesson().end().names().resolve(quantity.format_value(value));
            let chosen = answer.value().and_then(|value| ask.choice(value)).map(|choice| choice.label.clone());
            book.host.tell(&Report::Answer {
                scene: book.name.clone(),
                beat: beat.id.clone(),
                response: chosen.or_else(|| Quantity::parse(&ask.subject).zip(answer.value()).map(in_words)),
                right: answer.is_right(),
                scored: is_scored && (is_single_step || !beat.is_deeper),
            });
        }
        current
    });
}

fn report_exercises(book: Gradebook, text: Arc<SceneText>, steps: Steps) {
    exercise::listen(Callback::new(move |result| {
        let Some(part) = text.parts.iter().find(|part| Some(&part.id) == steps.current_name().as_ref()) else { return };
        let (scene, beat) = (book.name.clone(), part.id.clone());
        let (is_solved, report) = match result {
            ExerciseResult::Challenge(result) => (result.solved, Report::Challenge { scene, beat, result }),
            ExerciseResult::Part { function } => (true, Report::Part { scene, beat, function }),
        };
        book.host.tell(&report);
        if let Some(activity) = exercise_activity(&book, part).filter(|_| is_solved) {
            book.record("passed", &activity, Grade::binary(true), None);
        }
    }));
}

/// `None` for the parts of the practice that have no result.
fn exercise_activity(book: &Gradebook, part: &PartHead) -> Option<Activity> {
    let kind = match part.kind {
        PartKind::Round | PartKind::Challenge => Kind::Challenge,
        PartKind::Build => Kind::Part,
        _ => return None,
    };
    Some(book.activity.child(kind, exercise_id(part), &plain(&part.title)))
}

fn exercise_id(part: &PartHead) -> &str {
    part.id.strip_prefix(CHALLENGE_PREFIX).unwrap_or(&part.id)
}

fn plain(spans: &[Inline]) -> String {
    spans.iter().map(Inline::text).collect()
}
