//! The notices that stand in for a scene until its content has loaded.

use std::sync::Arc;

use leptos::prelude::*;

use crate::platform::content::{Content, Fetched, NotFetched, SceneText};
use crate::platform::course::SceneId;
use crate::platform::words::notices;

/// Shows a scene's content, or that it is on its way, or that it could not be fetched.
pub(crate) fn loaded(scene: SceneId, body: impl Fn(Arc<SceneText>) -> AnyView + Send + 'static) -> AnyView {
    let view = move |content: Content| viewed(content.scene(scene), &body);
    shown(scene, Box::new(view))
}

/// What is shown of what has come; what has not stays as it is.
fn viewed<T>(fetched: Fetched<T>, body: impl Fn(Arc<T>) -> AnyView) -> Option<Result<AnyView, NotFetched>> {
    fetched.map(|file| file.map(|text| untrack(|| body(text))))
}

/// As [`loaded`], of any content of the scene.
fn shown(scene: SceneId, view: Box<dyn Fn(Content) -> Option<Result<AnyView, NotFetched>> + Send>) -> AnyView {
    let content = Content::use_context();
    let notice = move |said: AnyView| {
        view! { <div class="page"><h1 tabindex="-1">{scene.entry().title}</h1>{said}</div> }.into_any()
    };
    let shown = move || match view(content) {
        Some(Ok(view)) => {
            keep_heading_focused();
            view
        }
        None => notice(view! { <p role="status">{notices::LOADING}</p> }.into_any()),
        // Trying again only helps if the compiler's code failed to load.
        Some(Err(problem)) if scene.is_authored() && problem.0 != notices::PART_NOT_LOADED => {
            notice(view! { <div role="alert"><p>{notices::BAD_LESSON}</p><p>{problem.0}</p></div> }.into_any())
        }
        Some(Err(problem)) => notice(
            view! {
                <p role="alert">{notices::NOT_LOADED} " " <code>{problem.0}</code></p>
                <button class="button" type="button" on:click=move |_| content.again(scene)>{notices::AGAIN}</button>
            }
            .into_any(),
        ),
    };
    view! { {move || shown()} }.into_any()
}

/// Leptos puts the new part in the place of the old one, focus and all: who heard the heading still stands there.
fn keep_heading_focused() {
    if cfg!(feature = "csr") && document().active_element().is_some_and(|element| element.tag_name() == "H1") {
        request_animation_frame(|| crate::platform::focus::focus("#main h1"));
    }
}
