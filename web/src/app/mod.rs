//! The root: the header, and the page that the route names.

#[cfg(all(test, feature = "ssr"))]
mod content_tests;
mod embed;
#[cfg(feature = "csr")]
mod measure;
#[cfg(feature = "csr")]
pub mod preload;
#[cfg(feature = "ssr")]
pub mod prerender;
mod shell;
#[cfg(test)]
mod stage_tests;

use leptos::prelude::*;

use crate::app::embed::Embed;
use crate::app::shell::StorageNotice;
use crate::app::shell::{Header, Help, HelpOpen};
use crate::pages::audit::AuditPage;
use crate::pages::author::AuthorPage;
use crate::pages::canvas::CanvasPage;
use crate::pages::checker::CheckerPage;
use crate::pages::conformance::Conformance;
use crate::pages::drills::DrillsPage;
use crate::pages::front::{ContentsPage, FrontPage};
use crate::pages::incidents::IncidentsPage;
use crate::pages::reference::ReferencePage;
use crate::pages::sandbox::SandboxPage;
use crate::pages::scene::ScenePage;
use crate::pages::segments::Segments;
use crate::pages::teachers::TeachersPage;
use crate::platform::content::Content;
use crate::platform::course::SceneId;
use crate::platform::events::{closest, has_modifier, use_window_event};
use crate::platform::focus::{focus, focus_soon};
use crate::platform::history::use_history;
use crate::platform::late::LateStyle;
use crate::platform::progress::Progress;
use crate::platform::route::{EmbedTarget, Route};
use crate::platform::storage::Keep;
use crate::platform::words;
use crate::widgets::definition::Definitions;
use crate::widgets::not_found::NotFound;

/// What stands in `#app`, in the browser and in the pages rendered at build time. `content` is what was fetched
/// before the app took the place of the built page.
#[component]
pub fn App(#[prop(into)] route: Signal<Route>, content: Content) -> impl IntoView {
    let keep = Keep::default();
    provide_context(keep);
    provide_context(Progress::new(keep));
    provide_context(content);
    let open = HelpOpen(RwSignal::new(false));
    provide_context(open);
    let late_style = LateStyle::provide();

    // A page stays while the reader moves about on it.
    let page = Memo::new_with_compare(
        move |_| route.get(),
        |old: Option<&Route>, new: Option<&Route>| match (old, new) {
            (Some(old), Some(new)) => !old.same_page(new),
            _ => true,
        },
    );
    listen_for_help(open);
    use_history();
    Effect::new(move |before: Option<()>| arrive(&page.get(), before.is_some()));
    if route.with_untracked(Route::is_embedded) {
        return view! { {late_style} <Embed route/> <Definitions/> }.into_any();
    }
    let shown = move || match page.get() {
        Route::Front => view! { <FrontPage/> }.into_any(),
        Route::Contents => view! { <ContentsPage/> }.into_any(),
        Route::Drills { slug, query } => view! { <DrillsPage slug query/> }.into_any(),
        Route::Incidents { slug } => view! { <IncidentsPage slug/> }.into_any(),
        Route::Scene { scene: SceneId::CANVAS, .. } => view! { <CanvasPage route host=None/> }.into_any(),
        Route::Scene { scene, .. } => view! { <ScenePage scene route/> }.into_any(),
        Route::Sandbox { .. } => view! { <SandboxPage route/> }.into_any(),
        Route::Segments { .. } => view! { <Segments route/> }.into_any(),
        Route::Checker { .. } => view! { <CheckerPage route/> }.into_any(),
        route @ (Route::Glossary { .. } | Route::Review { .. } | Route::Clients) => {
            view! { <ReferencePage route/> }.into_any()
        }
        Route::Author { .. } => view! { <AuthorPage route/> }.into_any(),
        Route::Teachers => view! { <TeachersPage/> }.into_any(),
        Route::Audit => view! { <AuditPage/> }.into_any(),
        Route::Conformance => view! { <Conformance/> }.into_any(),
        // The page reloads on the way into a frame's address.
        Route::Embed { .. } => ().into_any(),
        Route::Unknown { wanted } => view! { <NotFound wanted/> }.into_any(),
    };
    view! {
        <a class="skip" href="#main" on:click=skip>{words::SKIP}</a>
        <Header route/>
        <StorageNotice is_embedded=false/>
        <main id="main" tabindex="-1">{move || shown()}</main>
        <Help/>
        <Definitions/>
        {late_style}
    }
    .into_any()
}

/// What a page is called, in the window's title.
#[must_use]
pub fn title_of(route: &Route) -> String {
    match route {
        Route::Front => words::SITE_TITLE.to_owned(),
        Route::Contents => words::page_title(crate::platform::course::words::CONTENTS),
        Route::Drills { .. } => words::page_title(crate::widgets::sandbox::drill::words::HEADING),
        Route::Incidents { .. } => words::page_title(crate::pages::incidents::words::HEADING),
        Route::Scene { scene, .. } | Route::Embed { target: EmbedTarget::Scene(scene), .. } => {
            words::page_title(scene.entry().title)
        }
        Route::Sandbox { .. } => words::page_title(words::sandbox::HEADING),
        Route::Segments { .. } => words::page_title(crate::pages::segments::words::HEADING),
        Route::Checker { .. } => words::page_title(crate::widgets::checker::words::HEADING),
        Route::Glossary { .. } => words::page_title(crate::platform::course::words::GLOSSARY),
        Route::Clients => words::page_title(crate::platform::course::words::CLIENTS),
        Route::Review { .. } => words::page_title(crate::platform::course::words::REVIEW),
        Route::Author { .. } => words::page_title(crate::pages::author::words::HEADING),
        Route::Teachers => words::page_title(crate::pages::teachers::words::HEADING),
        Route::Audit => words::page_title(crate::widgets::audit::words::HEADING),
        Route::Conformance => words::page_title(crate::pages::conformance::words::HEADING),
        Route::Embed { .. } => words::LAB.to_owned(),
        Route::Unknown { .. } => words::page_title(words::not_found::HEADING),
    }
}

/// The link's address is also a route, so it is not followed: the focus goes where it says.
fn skip(event: web_sys::MouseEvent) {
    event.prevent_default();
    focus("#main");
}

/// Another page: its title in the window, its heading in focus, its top in view. Not for the first page.
fn arrive(page: &Route, moved: bool) {
    document().set_title(&title_of(page));
    // In a frame the focus belongs to the page around it.
    if moved && !page.is_embedded() {
        window().scroll_to_with_x_and_y(0.0, 0.0);
        focus_soon("#main h1");
    }
}

fn listen_for_help(HelpOpen(open): HelpOpen) {
    use_window_event(leptos::ev::keydown, move |event| {
        if event.key() == "?" && !has_modifier(&event) && closest(&event, "input, textarea, select").is_none() {
            event.prevent_default();
            open.update(|open| *open = !*open);
        }
    });
}
