//! A figure's side of the controls that its host draws: how it stands, and what play, marks and commands do.

use kafka_lab_content::figure::{Figure, caption_of_logs, marks, read_commands};
use kafka_lab_play::actions::Action;
use leptos::prelude::*;

use super::problem::{Problem, Wrong};
use super::report::{FigureInfo, FigureState};
use super::words;
use web_drawing::caption::CaptionText;
use web_platform::route::Route;
use web_playback::player::{Excerpt, Moment, Player};
use web_playback::run::lab::Lab;

/// Keeps the lab to the figure's stretch. `page` shows the same in the lab itself.
pub(super) fn begin(lab: Lab, figure: &Figure, page: &Route) -> FigureInfo {
    let moments = Moment(figure.moments.start)..Moment(figure.moments.end);
    lab.confine(Excerpt { moments, lingers_at: figure.stops.iter().copied().map(Moment).collect() });
    provide_context(CaptionText(RwSignal::new(None)));
    let marks = marks(&figure.run, &figure.moments).into_iter().map(|(name, _)| name);
    FigureInfo { marks: marks.collect(), link: page.to_string() }
}

/// `step_title` stands in where the picture has nothing to say. A script has none.
pub(super) fn state(lab: Lab, CaptionText(caption): CaptionText, step_title: Option<&str>) -> FigureState {
    let playback = lab.playback;
    let stand_in = || step_title.map(str::to_owned).or_else(|| caption_of_logs(&playback.frame.read()));
    let (elapsed_ms, total_ms) = playback.with_player(Player::elapsed_and_total_ms);
    let ended = playback.is_at_end() && !playback.playing.get();
    let passed = story_marks(lab).into_iter().rfind(|(_, moment)| *moment <= playback.moment.get().0);
    FigureState {
        fraction: if ended || total_ms <= 0.0 { 1.0 } else { (elapsed_ms / total_ms).clamp(0.0, 1.0) },
        remaining_ms: (total_ms - elapsed_ms).max(0.0) / playback.with_player(Player::pace),
        ended,
        caption: caption.get().filter(|text| !text.is_empty()).or_else(stand_in).unwrap_or_default(),
        // The author's captions are about the story.
        mark: passed.filter(|_| !lab.is_forked()).map(|(name, _)| name),
        drawn: caption.read().is_some() && playback.is_illustrated(),
    }
}

fn story_marks(lab: Lab) -> Vec<(String, usize)> {
    let bounds = lab.lesson_bounds();
    marks(&lab.lesson(), &(bounds.start.0..bounds.end.0))
}

fn moment_of(lab: Lab, place: &str, mark: &str) -> Result<Moment, Problem> {
    let marks = story_marks(lab);
    let found = marks.iter().find(|(name, _)| name == mark.trim()).map(|(_, moment)| Moment(*moment));
    found.ok_or_else(|| {
        let known: Vec<_> = marks.into_iter().map(|(name, _)| name).collect();
        Problem { place: place.to_owned(), wrong: Wrong::Link(words::no_mark(mark, &known.join(", "))) }
    })
}

/// At its end, also that of an experiment, it plays the story again.
pub(super) fn play(lab: Lab) {
    if untrack(|| lab.playback.is_at_end() && !lab.playback.playing.get()) {
        lab.back_to_lesson();
        lab.playback.seek(Moment::START);
    }
    lab.playback.play_until(Moment(usize::MAX));
}

/// Plays on to the mark. If that isn't ahead, it plays the way there again, from the mark before it.
pub(super) fn play_to(lab: Lab, mark: &str) -> Result<(), Problem> {
    let goal = moment_of(lab, "play.to", mark)?;
    lab.back_to_lesson();
    if lab.playback.moment.get_untracked() >= goal {
        // Marks that follow each other have nothing to show between them.
        let earlier = story_marks(lab).into_iter().rfind(|(_, moment)| moment + 1 < goal.0);
        lab.playback.seek(Moment(earlier.map_or(0, |(_, moment)| moment)));
    }
    lab.playback.play_until(goal);
    Ok(())
}

pub(super) fn seek_mark(lab: Lab, mark: &str) -> Result<(), Problem> {
    let moment = moment_of(lab, "seek.beat", mark)?;
    lab.back_to_lesson();
    lab.playback.seek(moment);
    Ok(())
}

/// Leaves the story with the author's commands, as a button on the picture would.
pub(super) fn run_commands(lab: Lab, commands: &str) -> Result<(), Problem> {
    let statements = untrack(|| {
        lab.settle();
        read_commands(commands, &lab.run(), lab.action_moment().0, &lab.playback.cast())
    });
    let statements = statements.map_err(|reason| Problem { place: "do".to_owned(), wrong: Wrong::Link(reason) })?;
    lab.experiment(&Action::on(words::OWNER, commands.trim(), statements));
    Ok(())
}
