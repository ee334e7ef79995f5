//! "Break my settings" as a page of its own.

use kafka_lab_checker::worst_case::Asked;
use leptos::prelude::*;

use web_platform::build::IS_PRERENDER;
use web_platform::late::{Late, chunk, prerendered};
use web_platform::route::{Query, Route};
use web_playback::player::Moment;
use web_playback::run::lab::Lab;
use web_widgets::checker::{Begins, Matrix, Panel, words};
use web_widgets::stage_column::StageColumn;

/// The page of its own: the question and the answer in the column of prose, the run on the stage beside it, and under
/// both the matrix.
#[component]
pub fn CheckerPage(route: Signal<Route>) -> impl IntoView {
    prerendered(move || checker_page(route))
}

chunk! { steps:
fn checker_page(route: Signal<Route>) -> AnyView {
    view! { <Checker route/> }.into_any()
}
}

#[component]
fn Checker(route: Signal<Route>) -> impl IntoView {
    let lab = Lab::new(STAGE);
    lab.playback.seek(Moment(usize::MAX));
    // A cell of the matrix asks its question in the panel.
    let wanted = RwSignal::new(None::<Asked>);
    view! {
        <div class="scene checker" class:is-idle=move || !lab.is_forked()>
            <article class="prose">
                <h1 tabindex="-1">{words::HEADING}</h1>
                <p class="lead">{words::LEAD}</p>
                <Late class="checker-late" part=move || page_panel(lab, route, wanted)/>
                {IS_PRERENDER.then(|| view! { <p class="note">{words::NEEDS_SCRIPT}</p> })}
            </article>
            <StageColumn lab base=base() route/>
        </div>
        <Late class="checker-late checker-wide" part=move || page_matrix(wanted)/>
    }
}

/// What stands on the stage until the panel is there, and shows the settings: the same, as long as none is turned.
const STAGE: &str = include_str!("../../../content/checker.lab");

fn base() -> Route {
    Route::Checker { query: Query::default() }
}

chunk! { checker:
fn page_panel(lab: Lab, route: Signal<Route>, wanted: RwSignal<Option<Asked>>) -> AnyView {
    view! { <Panel lab base=base() route begins=Begins::anew(wanted)/> }.into_any()
}
}

chunk! { checker:
fn page_matrix(wanted: RwSignal<Option<Asked>>) -> AnyView {
    view! { <Matrix wanted all_open=true/> }.into_any()
}
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_stage_begins_with_the_settings_that_the_form_begins_with() {
        assert_eq!(STAGE, Asked::default().knobs.opening().to_string());
    }
}
