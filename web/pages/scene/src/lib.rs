//! The page of a scene: wide, prose at the left and the stage at the right; narrow, one stop on one screen.
#![allow(unreachable_pub, missing_debug_implementations, reason = "#[component] generates public structs")]
#![allow(clippy::redundant_closure, reason = "views share code only for closures that are written out in them")]

use std::sync::Arc;

use leptos::prelude::*;

use web_drawing::host::Carried;
use web_drawing::sentence::with_identifiers;
use web_lesson::loading::loaded;
use web_lesson::opener::{Introduction, Opener, goal_card};
use web_lesson::picture_column::{PictureColumn, StageOverride};
use web_lesson::practice::CommandCluster;
use web_lesson::steps::{LessonTools, Position, Step, StepList, Steps};
use web_platform::content::SceneText;
use web_platform::course::SceneId;
use web_platform::focus::focus;
use web_platform::late::{Late, chunk, install_features, prerendered};
use web_platform::route::Route;
use web_platform::words::scene as words;
use web_playback::run::lab::Lab;
use web_sandbox::practice_cluster;
use web_shop::closing::closing_shop;
use web_shop::replay::Scope;
use web_widgets::inside::Inside;
use web_widgets::scroll::focus_beat;

/// The id of a scene's last step.
const RECAP: &str = "card";

/// A scene, once its content is there.
#[component]
pub fn ScenePage(scene: SceneId, route: Signal<Route>) -> impl IntoView {
    prerendered(move || async move {
        if scene.may_use_features() {
            install_features().await?;
        }
        scene_page(scene, route).await
    })
}

chunk! { lesson:
fn scene_page(scene: SceneId, route: Signal<Route>) -> AnyView {
    loaded(scene, move |text| view! { <Lesson scene text route/> }.into_any())
}
}

#[component]
fn Lesson(scene: SceneId, text: Arc<SceneText>, route: Signal<Route>) -> impl IntoView {
    let (title, lead) = (text.title.clone(), text.lead.clone());
    let (opener, opener_text) = (Opener::new(false), StoredValue::new(text.opener.clone()));
    let introduction = Introduction::new(opener);
    let terms = text.terms();
    let steps = Steps::with_own_lab(scene, text, route);
    let lab = steps.lab();
    steps.read_along();
    steps.offer_replay();
    steps.open(steps.current.get_untracked(), false);
    follow_address(lab, steps, route);
    steps.track_progress();
    let at_opener = Memo::new(move |_| steps.current.get() == Step::Opener);
    let shown_opener = move || at_opener.get().then(|| opener_text.get_value()).flatten();
    // A teacher's lesson has no opener to show its title in.
    let first = if opener_text.read_value().is_some() { Step::Opener } else { Step::Beat(0) };
    let has_title = Memo::new(move |_| steps.current.get() == first);
    let at_shop = Memo::new(move |_| scene.offset().is_some() && steps.current_name().as_deref() == Some(RECAP));
    let inside = Inside::new();
    let stage = StageOverride::default();
    provide_context(stage);
    provide_context(CommandCluster(command_cluster));
    provide_context(scene);
    let carried = Carried::default();
    let column = move || match shown_opener() {
        Some(text) => untrack(|| opener.stage(&text)),
        None if at_shop.get() => closing_shop(Scope { scene, terms }),
        None if let Some(view) = stage.0.get() => view.run(),
        None => prerendered(move || picture_column(lab, steps, inside, Route::scene(scene), route)),
    };
    let is_listing = RwSignal::new(false);
    view! {
        <div class="scene one-screen">
            <article class="prose one-step" class:is-listing=is_listing class:has-title=has_title>
                <button class="skip" type="button" on:click=|_| focus_picture()>{words::TO_PICTURE}</button>
                <div class="scene-head">
                    <Position steps is_listing/>
                    <LessonTools steps inside/>
                </div>
                <h1 tabindex="-1">{title}</h1>
                <p class="lead">{with_identifiers(&lead)}</p>
                {move || shown_opener().map(|text| (introduction.start_button(), goal_card(opener, &text)))}
                <StepList steps/>
            </article>
            {move || { provide_context(carried); column() }}
        </div>
    }
}

fn command_cluster(script: String, queue: RwSignal<Vec<String>>) -> AnyView {
    view! { <Late class="stage-top command-stage" part=move || practice_cluster(script.clone(), queue)/> }.into_any()
}

/// Keeps the stage at the step and the moment that the address names.
fn follow_address(lab: Lab, steps: Steps, route: Signal<Route>) {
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
}

chunk! { steps:
fn picture_column(lab: Lab, steps: Steps, inside: Inside, base: Route, route: Signal<Route>) -> AnyView {
    view! { <PictureColumn lab steps inside base route/> }.into_any()
}
}

fn focus_picture() {
    focus(".stage-column :is([tabindex='0'], button:enabled, input)");
}

fn names_a_step(route: &Route) -> bool {
    matches!(route, Route::Scene { beat: Some(_), .. })
}
