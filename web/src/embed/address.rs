//! The addresses of a frame: a message changes what is shown by changing them.

use leptos::prelude::window;

use crate::canvas::IN_LINKS;
use crate::course::SceneId;
use crate::route::{Query, Route};

/// The same place on the lab's own page, without the run: that is played here.
pub(super) fn place_in_lab(route: &Route) -> Route {
    match route {
        Route::Embed { scene, query } => {
            let beat = query.get("beat").filter(|beat| !beat.is_empty()).map(str::to_owned);
            let of_canvas = query.0.iter().filter(|(name, _)| IN_LINKS.contains(&name.as_str()));
            Route::Scene { scene: *scene, beat, query: Query(of_canvas.cloned().collect()) }
        }
        other => other.clone(),
    }
}

/// The address of a step of the scene that a frame shows; everything else that its address asks for stays.
pub(super) fn step(shown: &Route, beat: Option<&str>) -> Route {
    match shown {
        Route::Embed { scene, query } => Route::Embed { scene: *scene, query: at_beat(query, beat) },
        other => other.clone(),
    }
}

pub(super) fn at_beat(query: &Query, beat: Option<&str>) -> Query {
    let of_another = ["run", "at"].into_iter().chain(IN_LINKS);
    with(&of_another.fold(query.clone(), |query, name| with(&query, name, None)), "beat", beat)
}

/// The same with one value of this name, or none.
pub(super) fn with(query: &Query, name: &str, value: Option<&str>) -> Query {
    let others = query.0.iter().filter(|(key, _)| key != name).cloned();
    Query(others.chain(value.map(|value| (name.to_owned(), value.to_owned()))).collect())
}

/// The address of the scene's own page, beside the one that the frame was loaded from.
pub(super) fn page_of(scene: SceneId) -> String {
    let href = window().location().href().unwrap_or_default();
    let page = href.split(['#', '?']).next().unwrap_or_default();
    let folder = page.rsplit_once('/').map_or(page, |(folder, _)| folder);
    format!("{folder}/{scene}/")
}
