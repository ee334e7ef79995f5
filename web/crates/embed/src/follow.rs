//! Reports the stage's state and the reader's progress to the host.

use std::cell::RefCell;

use leptos::prelude::*;

use super::figure;
use super::gradebook::Gradebook;
use super::host::Host;
use super::report::{Progress, Report, State};
use super::seen::Seen;
use super::session::Shown;
use super::statement::{Activity, Grade};
use web_platform::animation::wall_ms;
use web_playback::player::Moment;
use web_playback::run::lab::Lab;

/// While a run plays, its state is told this often.
const STATE_EVERY_MS: f64 = 250.0;

pub(super) fn tell_state(host: Host, shown: Shown) {
    let Shown { lab, steps, has_prose, .. } = shown;
    let (ready, seen) = (shown.ready.get_value(), Seen::none_of(shown.borders.get_value()));
    let bounds = untrack(|| lab.playback.bounds());
    let is_single_step = steps.is_some() && bounds.end.0 < ready.end && bounds.start < bounds.end;
    let last_own = Moment(if is_single_step { bounds.end.0 - 1 } else { usize::MAX });
    let last = RefCell::new(None::<(f64, State)>);
    Effect::new(move |_| {
        // A single step ends where the next begins, and is still itself there.
        let moment = lab.lesson_moment().min(last_own).0;
        let by_moment = || seen.at(moment).and_then(|at| ready.beats.get(at).cloned());
        let state = State {
            scene: ready.scene.clone(),
            beat: steps.filter(|_| has_prose).map_or_else(by_moment, |steps| steps.current_name()),
            moment: lab.playback.moment.get().0,
            end: lab.playback.end().get().0,
            playing: lab.playback.playing.get(),
            forked: lab.is_forked(),
            figure: shown.caption.map(|caption| figure::state(lab, caption, steps.map(|_| ready.title.as_str()))),
        };
        let now_ms = wall_ms();
        let goes_on = |(at_ms, before): &(f64, State)| {
            let has_only_moved = before.without_progress() == state.without_progress();
            *before == state || state.playing && has_only_moved && now_ms - at_ms < STATE_EVERY_MS
        };
        if !last.borrow().as_ref().is_some_and(goes_on) {
            host.tell(&Report::State(state.clone()));
            last.replace(Some((now_ms, state)));
        }
    });
}

/// Records which steps the stage shows. The moment that it opens at doesn't count.
pub(super) fn use_seen(lab: Lab, seen: Seen) -> RwSignal<Seen> {
    let seen = RwSignal::new(seen.starting_at(untrack(|| lab.lesson_moment()).0));
    Effect::new(move |was_playing: Option<bool>| {
        let (moment, is_playing) = (lab.playback.moment.get(), lab.playback.playing.get());
        if let (false, Some(was_playing)) = (lab.is_forked(), was_playing) {
            seen.write().note(moment.0, was_playing || is_playing);
        }
        is_playing
    });
    seen
}

/// Reports every change, and the completion of `activity` once.
pub(super) fn report_progress(book: &Gradebook, activity: Activity, progress: Memo<Progress>, grade: Signal<Grade>) {
    let (book, restored) = (book.clone(), grade.get_untracked().complete);
    Effect::new(move |was_complete: Option<bool>| {
        book.host.tell(&Report::Progress { scene: book.name.clone(), progress: progress.get() });
        let (grade, was_complete) = (grade.get_untracked(), was_complete == Some(true));
        if grade.complete && !was_complete {
            book.complete(&activity, grade, restored);
        }
        grade.complete || was_complete
    });
}
