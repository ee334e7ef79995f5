//! Loads the stage's code before a route is shown, so that the page appears in one piece.

use web_platform::content::{Content, SceneText};
use web_platform::course::SceneId;
use web_platform::late::{chunk, install_features};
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
pub(crate) async fn preload(route: &Route) {
    if matches!(route, Route::Checker { .. }) {
        let _ = load_steps().await;
    }
    let Route::Scene { scene, beat, .. } = route else { return };
    if *scene == SceneId::CANVAS {
        return;
    }
    let features = async { _ = scene.may_use_features() && install_features().await.is_ok() };
    let close_up = async { _ = scene.is_optional() && load_close_up().await.is_ok() };
    let steps = async { _ = (beat.is_some() || !scene.has_opener()) && load_steps().await.is_ok() };
    let _ = futures::join!(load_opener(), features, close_up, steps);
}

/// Fetches what a page shows first. The prerendered page stays until then.
pub(crate) async fn preload_content(content: Content, route: &Route) {
    match route {
        Route::Front => _ = page_front::load().await,
        Route::Incidents { .. } => {
            _ = futures::join!(page_incidents::request(content), install_features());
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
