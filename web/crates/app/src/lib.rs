//! The header, and the page that the route names. It has the course's pages, and is given the others.
#![allow(unreachable_pub, missing_debug_implementations, reason = "#[component] generates public structs")]
#![allow(clippy::redundant_closure, reason = "views share code only for closures that are written out in them")]

#[cfg(target_family = "wasm")]
mod preload;
mod shell;
#[cfg(target_family = "wasm")]
mod start;

use leptos::prelude::*;

pub use crate::shell::ManualSearch;
use crate::shell::{Header, Help, HelpOpen, ProgressDialog};
#[cfg(target_family = "wasm")]
pub use crate::start::start;
use page_front::{ContentsPage, FrontPage, OptionalLessonsPage};
use page_incidents::IncidentsPage;
use page_scene::ScenePage;
use web_platform::content::Content;
use web_platform::course::SceneId;
use web_platform::embedder::Embedder;
use web_platform::events::{closest, has_modifier, use_window_event};
use web_platform::focus::{focus, focus_heading_soon};
use web_platform::history::use_history;
use web_platform::late::LateStyle;
use web_platform::progress::Progress;
use web_platform::route::{EmbedTarget, Route};
use web_platform::storage::Keep;
use web_platform::words;
use web_widgets::contents::ProgressDialogOpen;
use web_widgets::definition::Definitions;
use web_widgets::not_found::NotFound;
use web_widgets::storage_notice::StorageNotice;

/// Mounts a page beyond the course, or an embed. It gets the route that opened the page, and the current one.
pub type OtherPage = fn(Route, Signal<Route>) -> AnyView;

/// What stands in `#app`, in the browser and in the pages rendered at build time. `content` is what was fetched
/// before the app took the place of the built page.
#[component]
pub fn App(#[prop(into)] route: Signal<Route>, content: Content, other_page: OtherPage) -> impl IntoView {
    let keep = Keep::open(route.with_untracked(Embedder::of));
    web_platform::migration::migrate(keep);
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
        let embed = other_page(route.get_untracked(), route);
        return view! { {late_style} {embed} <Definitions/> }.into_any();
    }
    provide_context(ProgressDialogOpen(RwSignal::new(false)));
    let is_page_closed = RwSignal::new(false);
    let shown = move || match page.get() {
        _ if is_page_closed.get() => ().into_any(),
        Route::Front => view! { <FrontPage/> }.into_any(),
        Route::Contents => view! { <ContentsPage/> }.into_any(),
        Route::OptionalLessons => view! { <OptionalLessonsPage/> }.into_any(),
        Route::Incidents { slug, query } | Route::Drills { slug: slug @ None, query } => {
            view! { <IncidentsPage slug query/> }.into_any()
        }
        Route::Scene { scene, .. } if scene != SceneId::CANVAS => view! { <ScenePage scene route/> }.into_any(),
        // The page reloads on the way into a frame's address.
        Route::Embed { .. } => ().into_any(),
        Route::Unknown { wanted } => view! { <NotFound wanted/> }.into_any(),
        page => other_page(page, route),
    };
    view! {
        <a class="skip" href="#main" on:click=skip>{words::SKIP}</a>
        <Header route/>
        <StorageNotice is_embedded=false/>
        <main id="main" tabindex="-1">{move || shown()}</main>
        <Help route/>
        <ProgressDialog is_page_closed/>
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
        Route::Embed { target, .. } if !matches!(target, EmbedTarget::Scene(_)) => words::LAB.to_owned(),
        _ => words::page_title(name_of(route)),
    }
}

#[must_use]
pub fn name_of(route: &Route) -> &'static str {
    match route {
        Route::Scene { scene, .. } | Route::Embed { target: EmbedTarget::Scene(scene), .. } => scene.entry().title,
        Route::Embed { .. } => words::LAB,
        _ => route.page().map_or(words::not_found::HEADING, |page| page.name),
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
        focus_heading_soon();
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
