//! The notices that stand in for a scene until its content has loaded.

use std::sync::Arc;

use leptos::prelude::*;

use web_platform::build::IS_BROWSER;
use web_platform::content::{Content, SceneText, fetch_error};
use web_platform::course::SceneId;
use web_platform::focus::focus_heading_soon;
use web_platform::words::notices;

/// Shows a scene's content, or that it is on its way, or that it could not be fetched.
pub fn loaded(scene: SceneId, body: impl Fn(Arc<SceneText>) -> AnyView + Send + 'static) -> AnyView {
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
        Some(Err(problem)) => notice(fetch_error(content, SceneText::file(scene.entry().slug), problem)),
    };
    view! { {move || shown()} }.into_any()
}

/// Leptos puts the new part in the place of the old one, focus and all: who heard the heading still stands there.
fn keep_heading_focused() {
    if IS_BROWSER && document().active_element().is_some_and(|element| element.tag_name() == "H1") {
        focus_heading_soon();
    }
}
