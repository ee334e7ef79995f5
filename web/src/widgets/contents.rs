//! The table of contents, with the learner's progress.

use leptos::prelude::*;

use crate::platform::course::{SceneId, words};
use crate::platform::links::href;
use crate::platform::progress::Progress;
use crate::platform::query::FROM;
use crate::platform::route::{REVIEW, Route};

#[component]
pub fn Contents() -> impl IntoView {
    let progress = Progress::use_context();
    let mut scenes = SceneId::course();
    let chapters = words::CHAPTERS.into_iter().map(|(title, count)| {
        let mut rows: Vec<AnyView> = scenes.by_ref().take(count).map(|scene| scene_row(progress, scene)).collect();
        if scenes.len() == 0 {
            rows.push(view! { <li><a href=href(&Route::review())>{words::REVIEW}</a></li> }.into_any());
        }
        view! { <li><h3>{title}</h3><ol class="contents-scenes">{rows}</ol></li> }
    });
    let chapters = chapters.collect_view();
    view! {
        <section class="contents" aria-labelledby="contents">
            <h2 id="contents" tabindex="-1">{words::CONTENTS}</h2>
            <p>{move || if progress.is_begun() { summary(progress) } else { words::INTRODUCTION.to_owned() }}</p>
            <p><ContinueButton/></p>
            <ol class="contents-chapters">{chapters}</ol>
        </section>
    }
    .into_any()
}

pub(crate) fn summary(progress: Progress) -> String {
    let finished = SceneId::course().filter(|scene| progress.is_finished(*scene));
    words::scenes_finished(finished.count(), SceneId::course().len())
}

/// Starts the course, resumes it or leads to its last page.
#[component]
pub fn ContinueButton() -> impl IntoView {
    let progress = Progress::use_context();
    let button = move || {
        let (label, route) = match progress.next_step() {
            Some((scene, route)) => {
                let is_start = route == Route::scene(SceneId::SHOWN_FIRST) && !progress.is_begun();
                ([if is_start { words::START } else { words::CONTINUE }, scene.entry().title].concat(), route)
            }
            None => (words::FINISH.to_owned(), Route::review()),
        };
        view! { <a class="button primary" href=href(&route)>{label}</a> }.into_any()
    };
    view! { {move || button()} }
}

fn scene_row(progress: Progress, scene: SceneId) -> AnyView {
    let state = move || match progress.is_finished(scene) {
        true => Some(words::FINISHED),
        false => progress.is_started(scene).then_some(words::STARTED),
    };
    view! {
        <li data-state=move || state()>
            <span class="contents-number">{scene.entry().slug}</span>
            <span>
                <a href=href(&Route::scene(scene))>{scene.entry().title}</a> " " <small>{move || state()}</small>
            </span>
        </li>
    }
    .into_any()
}

/// The way back, for a learner who came to a step to try its question again.
pub(crate) fn back_to_review() -> Option<AnyView> {
    let route = Route::parse(&window().location().hash().ok()?);
    (route.query()?.get(FROM)? == REVIEW)
        .then(|| view! { <p><a href=href(&Route::review())>{words::BACK_TO_REVIEW}</a></p> }.into_any())
}
