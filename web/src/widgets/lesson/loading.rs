//! The notices that stand in for a scene until its content has loaded.

use std::sync::Arc;

use leptos::prelude::*;

use crate::platform::content::{Content, SceneText};
use crate::platform::course::SceneId;
use crate::platform::words::notices;

/// Shows a scene's content, or that it is on its way, or that it could not be fetched.
pub(crate) fn loaded(scene: SceneId, body: impl Fn(Arc<SceneText>) -> AnyView + Send + 'static) -> AnyView {
    show_when_loaded(scene, Box::new(body))
}

fn show_when_loaded(scene: SceneId, body: Box<dyn Fn(Arc<SceneText>) -> AnyView + Send>) -> AnyView {
    let content = Content::use_context();
    let notice = move |said: AnyView| {
        view! { <div class="page"><h1 tabindex="-1">{scene.entry().title}</h1>{said}</div> }.into_any()
    };
    let shown = move || match content.scene(scene) {
        Some(Ok(text)) => {
            keep_heading_focused();
            untrack(|| body(text))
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
