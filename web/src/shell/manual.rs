//! Where the manual is, and which of its pages is about a route.

use web_platform::build::IS_HOSTED;
use web_platform::course::SceneId;
use web_platform::links::{package, site_root};
use web_platform::route::Route;

/// `None` in the development build and in packages, which don't have the manual.
pub(super) fn address(page: &str) -> Option<String> {
    (IS_HOSTED && package().is_none()).then(|| format!("{}manual/{page}", site_root()))
}

pub(super) fn page_of(route: &Route) -> &'static str {
    match route {
        Route::Scene { scene: SceneId::CANVAS, .. } => "canvas.html",
        Route::Scene { .. } => "course.html",
        Route::OpeningDay { .. } => "course.html#opening-day",
        Route::Review { .. } => "parts.html",
        Route::Sandbox { .. } => "sandbox.html",
        Route::Drills { .. } | Route::Incidents { .. } => "drills.html",
        Route::Audit => "audit.html",
        Route::Checker { .. } => "cli.html#check",
        Route::Segments { .. } => "cli.html#inspect",
        Route::Clients => "test-your-client.html",
        Route::Conformance => "limits.html",
        Route::Teachers => "teaching.html",
        Route::Author { .. } => "lesson-format.html",
        Route::Front | Route::Contents | Route::Glossary { .. } | Route::Embed { .. } | Route::Unknown { .. } => {
            "index.html"
        }
    }
}
