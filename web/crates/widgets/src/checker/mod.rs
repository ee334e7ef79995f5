//! "Break my settings": a question about a topic's settings, searched in a worker, its answer, and the run to play.
//!
//! Nothing here decides anything: the worker's desk (`kafka_lab_checker::worst_case`) answers, this shows. But for the
//! heading all of it is fetched when it is first wanted.

mod amounts;
mod answer;
mod begins;
mod form;
mod line;
mod link;
mod matrix;
mod panel;
mod run;
mod search;
mod turned;
#[path = "../../../../content/checker.rs"]
pub mod words;

use leptos::prelude::*;

pub use self::begins::Begins;
pub use self::matrix::Matrix;
pub use self::panel::Panel;
use crate::scroll::make_room;
use web_platform::content::SearchText;
use web_platform::late::{Late, chunk};
use web_platform::route::Route;
use web_playback::run::lab::Lab;

/// The question as a scene's content has it, and under it the answer, for the stage of this lab. `base` is the page
/// that links lead to.
#[component]
pub fn SearchPanel(lab: Lab, base: Route, route: Signal<Route>, text: SearchText) -> impl IntoView {
    view! { <Late class="checker-late" part=move || scene_panel(lab, base.clone(), route, text.clone())/> }
}

chunk! { checker:
fn scene_panel(lab: Lab, base: Route, route: Signal<Route>, text: SearchText) -> AnyView {
    make_room();
    view! { <Panel lab base route begins=Begins::of(&text)/> }.into_any()
}
}
