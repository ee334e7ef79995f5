//! A scene's opener in a frame: with its goal, or alone as a figure.

use std::sync::Arc;

use kafka_lab_play::toy::GoalState;
use leptos::prelude::*;

use super::follow::report_progress;
use super::gradebook::Gradebook;
use super::report::{FigureInfo, FigureState, Progress, Ready, Report, State};
use super::session::Session;
use super::statement::{Grade, Kind};
use super::words;
use web_drawing::caption::CaptionText;
use web_lesson::opener::{Effort, Opener, goal_card};
use web_platform::content::SceneText;
use web_platform::course::SceneId;
use web_platform::exercise::ChallengeResult;
use web_platform::late::{chunk, prerendered};
use web_platform::query::OPENER;
use web_platform::route::Route;

pub(super) fn opener_view(session: Session, scene: SceneId, mut ready: Ready, text: Arc<SceneText>) -> AnyView {
    let is_figure = session.options.read_untracked().figure;
    // A figure's host says when it plays.
    let opener = Opener::new(is_figure);
    session.enter_opener(opener);
    ready.figure = is_figure.then(|| FigureInfo { marks: Vec::new(), link: Route::scene(scene).to_string() });
    session.announce(ready);
    tell_state(session, scene, opener, is_figure);
    if !is_figure {
        report_goal(&Gradebook::new(session, scene.name(), scene.entry().title), opener);
    }
    let (title, lead) = (text.title.clone(), text.lead.clone());
    view! {
        <div class="embed-stage embed-opener">
            <h1 class="unseen">{title}</h1>
            <p class="embed-note" hidden=is_figure>{lead}</p>
            {prerendered(move || embedded_opener(opener, Arc::clone(&text), is_figure))}
        </div>
    }
    .into_any()
}

chunk! { lesson:
fn embedded_opener(opener: Opener, text: Arc<SceneText>, is_figure: bool) -> AnyView {
    text.opener.as_ref().map(|text| ((!is_figure).then(|| goal_card(opener, text)), opener.stage(text))).into_any()
}
}

/// A toy has no timeline, which an `end` of 0 says.
fn tell_state(session: Session, scene: SceneId, opener: Opener, is_figure: bool) {
    let caption = RwSignal::new(None);
    if is_figure {
        provide_context(CaptionText(caption));
    }
    Effect::new(move |_| {
        let (drawn, caption) = (caption.read().is_some(), caption.get().unwrap_or_default());
        let figure = FigureState { fraction: 0.0, remaining_ms: 0.0, ended: false, caption, mark: None, drawn };
        session.host.tell(&Report::State(State {
            scene: scene.name().to_owned(),
            beat: Some(OPENER.to_owned()),
            moment: 0,
            end: 0,
            playing: opener.is_playing.get(),
            forked: false,
            figure: is_figure.then_some(figure),
        }));
    });
}

/// As a challenge does that is embedded by itself. A toy isn't saved, so there is no attempt.
fn report_goal(book: &Gradebook, opener: Opener) {
    let activity = book.activity.child(Kind::Challenge, OPENER, words::TOY);
    let is_won = Memo::new(move |_| opener.goal.read().as_ref().is_some_and(GoalState::is_won));
    let is_solved = RwSignal::new(false);
    let progress = Memo::new(move |_| Progress { beats: 1, seen: is_solved.get().into(), ..Progress::default() });
    let grade = Signal::derive(move || Grade { complete: is_solved.get(), ..Grade::binary(is_solved.get()) });
    report_progress(book, activity.clone(), progress, grade);
    let book = book.clone();
    Effect::new(move |_| {
        if !is_won.get() {
            return;
        }
        let Effort { moves, is_demonstrated } = opener.effort.get_value();
        let result = ChallengeResult { solved: !is_demonstrated, shown: is_demonstrated, moves, par: None };
        book.host.tell(&Report::Challenge { scene: book.name.clone(), beat: OPENER.to_owned(), result });
        if result.solved {
            book.record("passed", &activity, Grade::binary(true), None);
            is_solved.set(true);
        }
    });
}
