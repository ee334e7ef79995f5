//! A scene's opener in a frame: with its goal, or alone as a figure.

use std::sync::Arc;

use leptos::prelude::*;

use super::report::{FigureInfo, FigureState, Ready, Report, State};
use super::session::Session;
use web_drawing::caption::CaptionText;
use web_lesson::opener::{Opener, goal_card};
use web_platform::content::SceneText;
use web_platform::course::SceneId;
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
    if is_figure {
        tell_state(session, scene, opener);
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
fn tell_state(session: Session, scene: SceneId, opener: Opener) {
    let caption = RwSignal::new(None);
    provide_context(CaptionText(caption));
    Effect::new(move |_| {
        let (drawn, caption) = (caption.read().is_some(), caption.get().unwrap_or_default());
        session.host.tell(&Report::State(State {
            scene: scene.name().to_owned(),
            beat: Some(OPENER.to_owned()),
            moment: 0,
            end: 0,
            playing: opener.is_playing.get(),
            forked: false,
            figure: Some(FigureState { fraction: 0.0, remaining_ms: 0.0, ended: false, caption, mark: None, drawn }),
        }));
    });
}
