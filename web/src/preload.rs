//! Loads the stage's code before a route is shown, so that the page appears in one piece.

use web_platform::content::{Content, SceneText};
use web_platform::course::SceneId;
use web_platform::late::chunk;
use web_platform::route::{EmbedTarget, Route};

chunk! { lesson:
fn load_opener() -> () {}
}

chunk! { close_up:
fn load_close_up() -> () {}
}

chunk! { steps:
fn load_steps() -> () {}
}

/// Errors are ignored here: the page tries again, and reports them.
pub async fn preload(route: &Route) {
    if matches!(route, Route::Checker { .. }) {
        let _ = load_steps().await;
    }
    let Route::Scene { scene, beat, .. } = route else { return };
    if *scene == SceneId::CANVAS {
        return;
    }
    if scene.is_optional() {
        leptos::task::spawn_local(async { _ = load_opener().await });
        let _ = load_close_up().await;
    }
    let _ = load_opener().await;
    if beat.is_some() || !scene.has_opener() {
        let _ = load_steps().await;
    }
}

/// Fetches what a page shows first. The prerendered page stays until then.
pub async fn preload_content(content: Content, route: &Route) {
    match route {
        Route::Front => _ = page_front::load().await,
        Route::Incidents { .. } => {
            _ = page_incidents::request(content).await;
            content.arrival(kafka_lab_content::incidents::FILE).await;
        }
        Route::Scene { scene, .. } | Route::Embed { target: EmbedTarget::Scene(scene), .. }
            if *scene != SceneId::CANVAS =>
        {
            leptos::prelude::untrack(|| content.scene(*scene));
            content.arrival(&SceneText::file(scene.entry().slug)).await;
        }
        _ => {}
    }
}
