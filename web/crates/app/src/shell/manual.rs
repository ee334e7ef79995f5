//! Which page of the manual is about a route.

use web_platform::pages::{CONTENTS, MANUAL};
use web_platform::route::Route;

pub(super) fn page_of(route: &Route) -> &'static str {
    route.page().unwrap_or(if matches!(route, Route::Scene { .. }) { CONTENTS } else { MANUAL }).manual
}
