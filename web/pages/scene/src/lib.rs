//! The page of a scene: wide, prose at the left and the stage at the right; narrow, the stage on top.
#![allow(unreachable_pub, missing_debug_implementations, reason = "#[component] generates public structs")]
#![allow(clippy::redundant_closure, reason = "views share code only for closures that are written out in them")]

use std::sync::Arc;

use leptos::prelude::*;

use web_drawing::sentence::with_identifiers;
use web_lesson::hook::hook_stage;
use web_lesson::loading::loaded;
use web_lesson::picture_column::{PictureColumn, StageOverride};
use web_lesson::steps::{LessonTools, Step, StepList, Steps};
use web_platform::content::SceneText;
use web_platform::course::SceneId;
use web_platform::late::{chunk, prerendered};
use web_platform::route::Route;
use web_platform::words::scene as words;
use web_playback::run::lab::Lab;
use web_widgets::inside::Inside;
use web_widgets::scroll::focus_beat;

/// A scene, once its content is there.
#[component]
pub fn ScenePage(scene: SceneId, route: Signal<Route>) -> impl IntoView {
    prerendered(move || scene_page(scene, route))
}

chunk! { lesson:
fn scene_page(scene: SceneId, route: Signal<Route>) -> AnyView {
    loaded(scene, move |text| view! { <Lesson scene text route/> }.into_any())
}
}

#[component]
fn Lesson(scene: SceneId, text: Arc<SceneText>, route: Signal<Route>) -> impl IntoView {
    let lab = Lab::new(&text.script);
    let kicker = match scene.offset() {
        Some(offset) => format!("offset {offset} \u{b7} scene {scene} \u{b7} {} {}", text.minutes, words::MINUTES),
        None if scene.is_optional() => format!("{} \u{b7} {} {}", words::OPTIONAL, text.minutes, words::MINUTES),
        None => format!("{} {}", text.minutes, words::MINUTES),
    };
    let (title, lead) = (text.title.clone(), text.lead.clone());
    let hook = text.hook.clone();
    let steps = Steps::new(lab, scene, text, route);
    steps.read_along();
    steps.open(steps.current.get_untracked(), false);
    let linked = Memo::new(move |_| steps.linked());
    if let Some(moment) = linked.get_untracked() {
        lab.playback.seek(moment);
    }
    // A link may be opened on a page that is there already.
    Effect::new(move |_| {
        if let Some(moment) = linked.get() {
            untrack(|| lab.playback.seek(moment));
        }
    });
    Effect::new(move |_| web_platform::panic::remember_moment(lab.lesson_moment().0));
    Effect::new(move |before: Option<Step>| {
        let step = steps.current.get();
        if before.is_some_and(|before| before != step) {
            // A link to a moment of the step stands there; else the step is played.
            let linked = linked.get_untracked();
            untrack(|| steps.open(step, linked.is_none()));
            linked.into_iter().for_each(|moment| lab.playback.seek(moment));
        }
        // Who comes by a link to the scene as a whole begins at its top.
        if before.is_some_and(|before| before != step) || (before.is_none() && names_a_step(&route.get_untracked())) {
            request_animation_frame(focus_beat);
        }
        step
    });
    steps.track_progress();
    let at_hook = Memo::new(move |_| steps.current.get() == Step::Hook);
    let inside = Inside::new();
    let stage = StageOverride::default();
    provide_context(stage);
    let column = move || match hook.as_ref().filter(|_| at_hook.get()) {
        Some(hook) => untrack(|| hook_stage(hook)),
        None if let Some(view) = stage.0.get() => view.run(),
        None => prerendered(move || picture_column(lab, steps, inside, Route::scene(scene), route)),
    };
    view! {
        <div class="scene">
            <article class="prose">
                <div class="scene-head"><p class="kicker">{kicker}</p><LessonTools steps inside/></div>
                <h1 tabindex="-1">{title}</h1>
                <p class="lead">{with_identifiers(&lead)}</p>
                <StepList steps/>
            </article>
            {move || column()}
        </div>
    }
}

chunk! { steps:
fn picture_column(lab: Lab, steps: Steps, inside: Inside, base: Route, route: Signal<Route>) -> AnyView {
    view! { <PictureColumn lab steps inside base route/> }.into_any()
}
}

fn names_a_step(route: &Route) -> bool {
    matches!(route, Route::Scene { beat: Some(_), .. })
}
