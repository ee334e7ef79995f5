//! Opening day: the learner's parts face a day of trouble together, one chapter at a time.
#![allow(unreachable_pub, missing_debug_implementations, reason = "#[component] generates public structs")]
#![allow(clippy::redundant_closure, reason = "views share code only for closures that are written out in them")]

mod chapters;
pub mod clips;
mod editor;
mod ending;
mod outline;
mod page;
mod play;
mod saved;
pub mod state;
#[path = "../../../content/opening_day.rs"]
pub mod words;

use std::sync::Arc;

use kafka_lab_content::shop::OpeningDay;
use leptos::prelude::*;

use web_platform::build::IS_PRERENDER;
use web_platform::content::with_file;
use web_platform::late::{Late, chunk};
use web_platform::route::Query;

#[component]
pub fn OpeningDayPage(query: Query) -> impl IntoView {
    if IS_PRERENDER {
        return with_file(OpeningDay::FILE, |text: Arc<OpeningDay>| outline::outline(&text));
    }
    view! { <Late class="day-late" part=move || late_day(query.clone())/> }.into_any()
}

chunk! { shop:
fn late_day(query: Query) -> AnyView {
    with_file(OpeningDay::FILE, move |text| page::page(text, &query))
}
}
