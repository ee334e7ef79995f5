//! The header: the name of the lab, the course as a tape, links to the other pages, the settings.

use leptos::prelude::*;

use super::help::HelpButton;
use super::search::Search;
use super::settings::SettingsMenu;
use web_platform::course::{SceneId, Stop};
use web_platform::links::href;
use web_platform::progress::Progress;
use web_platform::route::Route;
use web_platform::words::{LAB, course as words};
use web_widgets::navigation::Navigation;

#[component]
pub fn Header(route: Signal<Route>) -> impl IntoView {
    let at_front = move || route.with(|route| *route == Route::Front);
    view! {
        <header class="header">
            <a class="header-name" href=href(&Route::Front) aria-current=move || at_front().then_some("page")>{LAB}</a>
            <CourseTape route/>
            <div class="header-tools">
                <Navigation route/>
                <Search/>
                <HelpButton/>
                <SettingsMenu/>
            </div>
        </header>
    }
}

/// The course as a tape of thirteen records: where the learner stands is a position, what is finished is committed.
#[component]
fn CourseTape(route: Signal<Route>) -> impl IntoView {
    let cells = SceneId::course().map(|scene| view! { <li><Cell scene route/></li> });
    view! {
        <nav class="course" aria-label=words::LABEL>
            <ol>{cells.collect_view()}</ol>
        </nav>
    }
}

#[component]
fn Cell(scene: SceneId, route: Signal<Route>) -> impl IntoView {
    let progress = Progress::use_context();
    let entry = scene.entry();
    let here = move || route.with(|route| matches!(route, Route::Scene { scene: at, .. } if *at == scene));
    let full = move || {
        let state = match (here(), progress.is_finished(scene)) {
            (true, _) => words::HERE,
            (false, true) => words::FINISHED,
            (false, false) => return format!("{}: {}", entry.slug, entry.title),
        };
        format!("{}: {}, {state}", entry.slug, entry.title)
    };
    view! {
        <a
            class="course-cell"
            class:finished=move || progress.is_finished(scene)
            href=move || href(&if here() { Route::scene(scene) } else { progress.route_to(Stop::Scene(scene)) })
            title=move || full()
            aria-label=move || full()
            aria-current=move || here().then_some("page")
        >
            {entry.slug}
        </a>
    }
}
