//! The lesson as a learner gets it, at the step that is being edited. Answers given here aren't saved.

use std::sync::Arc;

use leptos::context::Provider;
use leptos::prelude::*;
use web_sys::MouseEvent;

use super::editor::Editor;
use super::words;
use web_lesson::steps::{Allowed, StepList, Steps};
use web_platform::content::Content;
use web_platform::content::authored::AuthoredLesson;
use web_platform::course::SceneId;
use web_platform::events::closest;
use web_platform::focus::catch_focus;
use web_platform::progress::Progress;
use web_platform::route::Route;
use web_playback::player::Moment;
use web_playback::run::lab::Lab;
use web_widgets::acting::Card;
use web_widgets::compare::Picture;
use web_widgets::news::News;

#[component]
pub(super) fn Preview(editor: Editor) -> impl IntoView {
    let progress = Progress::new(editor.drafts.0);
    progress.use_scratch(true);
    let lesson = Memo::new(move |_| editor.lesson.get());
    let shown = move || {
        let player = lesson.get().and_then(|lesson| untrack(|| player(editor, lesson)));
        player.unwrap_or_else(|| view! { <p class="note author-empty">{words::NOTHING_TO_PREVIEW}</p> }.into_any())
    };
    // Links between steps select them instead of leaving the editor.
    let follow_link = move |event: MouseEvent| {
        let link = closest(&event, "a").filter(|_| !event.default_prevented());
        let route = link.and_then(|link| link.get_attribute("href")).map(|href| Route::parse(&href));
        if let Some(Route::Scene { beat: Some(step), .. }) = route {
            event.prevent_default();
            editor.selected.set(step);
            catch_focus(".beat.open h2");
        }
    };
    view! {
        <div class="author-preview" on:click=follow_link><Provider value=progress>{move || shown()}</Provider></div>
    }
}

fn player(editor: Editor, lesson: Arc<AuthoredLesson>) -> Option<AnyView> {
    let (scene, text) = (SceneId::from_slug("lesson-preview")?, Arc::clone(&lesson.text));
    provide_context(Content::of_lesson(scene, lesson));
    let lab = Lab::recorded(editor.play(&text.script).ok()?, Moment::START, None, None);
    let (title, lead) = (text.title.clone(), text.lead.clone());
    let steps = Steps::new(lab, scene, text, Signal::derive(move || Route::beat(scene, &editor.selected.read())));
    steps.open(steps.current.get(), false);
    Effect::new(move |previous: Option<()>| {
        let step = steps.current.get();
        previous.inspect(|()| untrack(|| steps.open(step, true)));
    });
    let handling = steps.handling(Allowed { experiments: true, cues: false, tools: Signal::stored(false) });
    let page = view! {
        <div class="scene">
            <article class="prose">
                <h2 class="author-title">{title}</h2><p class="lead">{lead}</p><StepList steps/>
            </article>
            <section class="stage-column lesson-column is-simple" aria-label=web_platform::words::scene::STAGE>
                <Picture lab forking=None controls=true over=handling.handles()
                    under=steps.experiment_controls(handling)/>
                <Card lab inside=None handling/>
                <News lab/>
            </section>
        </div>
    };
    Some(page.into_any())
}
