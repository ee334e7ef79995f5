//! Which page of the manual is about a route.

use web_platform::course::SceneId;
use web_platform::route::Route;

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
        Route::Clients { .. } => "test-your-client.html",
        Route::Conformance => "limits.html",
        Route::Teachers => "teaching.html",
        Route::Author { .. } => "lesson-format.html",
        Route::Front | Route::Contents | Route::Glossary { .. } | Route::Embed { .. } | Route::Unknown { .. } => {
            "index.html"
        }
    }
}
