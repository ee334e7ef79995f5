//! What `web/site` asks of the app at build time: the pages, and the files that are loaded late.

use crate::other_page;
use leptos::prelude::RenderHtml;
use leptos::prelude::*;
use page_front::thumbnails;
use page_incidents as incidents;
use web_app::{App, title_of};
use web_platform::content::{Content, file_for, packed};
use web_platform::course::SceneId;
use web_platform::links::{Depth, folder_of};
use web_platform::pages;
use web_platform::route::Route;
use web_platform::words;

pub use web_platform::late::OWN_SCRIPT_CHUNKS;

/// A page of the built site.
#[derive(Debug, Clone)]
pub struct Page {
    /// Its folder, without slashes at the ends: empty for the front page, `02` for `02/index.html`.
    pub folder: String,
    /// Text of the `<title>`.
    pub title: String,
    /// One or two sentences for search engines and link previews.
    pub description: String,
    /// The late file that it needs first, by its name without a hash.
    pub content: Option<String>,
    /// The chunks of code that it needs before it responds.
    pub chunks: Vec<&'static str>,
    /// Whether what is there before any script has parts in it that other pages load late.
    pub shows_late_parts: bool,
    /// A style sheet that only this page needs, by its name without a hash.
    pub own_style: Option<&'static str>,
    /// The markup inside `#app`.
    pub body_html: String,
}

/// Every page of the site, rendered.
#[must_use]
pub fn pages() -> Vec<Page> {
    let scenes = SceneId::all().map(|scene| page(&Route::scene(scene)));
    // The scenes include the canvas, and the front page's folder stands in for pages that have none.
    let others = pages::all().filter(|it| *it != pages::CANVAS).map(|it| Route::parse(it.address));
    let others = others.filter(|route| !folder_of(route).is_empty()).map(|route| page(&route));
    let incidents = incidents::all().into_iter().map(|incident| Page {
        title: incidents::title(&incident),
        description: incident.symptom.clone(),
        ..page(&incidents::route(&incident))
    });
    std::iter::once(page(&Route::Front)).chain(scenes).chain(others).chain(incidents).collect()
}

/// The chunks that `web_app`'s `preload.rs` waits for, so that a page can fetch them early.
fn first_chunks(route: &Route) -> Vec<&'static str> {
    const STEPS: [&str; 3] = ["steps", "features", "external"];
    match route {
        Route::Front => vec!["front"],
        Route::Incidents { .. } => vec!["incidents", "features"],
        Route::Checker { .. } => STEPS.to_vec(),
        Route::Scene { scene, .. } if *scene != SceneId::CANVAS => {
            let mut chunks = vec!["lesson"];
            if scene.is_optional() {
                chunks.push("close_up");
            }
            if scene.may_use_features() {
                chunks.push("features");
            }
            if !scene.has_opener() {
                chunks.extend(STEPS);
            }
            chunks
        }
        _ => Vec::new(),
    }
}

pub(crate) fn page(route: &Route) -> Page {
    let folder = folder_of(route);
    let depth = folder.split('/').filter(|part| !part.is_empty()).count();
    let owner = Owner::new();
    let (body_html, description) = owner.with(|| {
        provide_context(Depth(depth));
        let content = Content::default();
        let description = match route {
            Route::Scene { scene: SceneId::CANVAS, .. } => page_canvas::words::LEAD.to_owned(),
            Route::Scene { scene, .. } => match content.scene(*scene) {
                Some(Ok(text)) => text.lead.clone(),
                _ => words::SITE_DESCRIPTION.to_owned(),
            },
            Route::Sandbox { .. } => web_sandbox::words::LEAD.to_owned(),
            Route::Segments { .. } => page_segments::words::LEAD.to_owned(),
            Route::Checker { .. } => web_widgets::checker::words::LEAD.to_owned(),
            Route::Glossary { .. } => web_platform::course::words::GLOSSARY_LEAD.to_owned(),
            Route::Incidents { .. } => incidents::words::LEAD.to_owned(),
            Route::Author { .. } => page_author::words::LEAD.to_owned(),
            Route::Clients { .. } => web_platform::course::words::CLIENTS_LEAD.to_owned(),
            Route::Teachers => page_author::teachers::words::LEAD.to_owned(),
            Route::Review { .. } => web_platform::course::words::REVIEW_LEAD.to_owned(),
            Route::OpeningDay { .. } => page_day::words::LEAD.to_owned(),
            Route::Audit => web_audit::words::LEAD.to_owned(),
            Route::Conformance => page_reference::conformance::words::LEAD.to_owned(),
            _ => route.page().map_or(words::SITE_DESCRIPTION, |page| page.summary).to_owned(),
        };
        let route = RwSignal::new(route.clone());
        (leptos::view! { <App route content other_page/> }.to_html(), description)
    });
    let shows_late_parts = matches!(
        route,
        Route::Sandbox { .. }
            | Route::Segments { .. }
            | Route::Audit
            | Route::Conformance
            | Route::Glossary { .. }
            | Route::Review { .. }
            | Route::Author { .. }
            | Route::Clients { .. }
            | Route::KafkaOrNot { .. }
            | Route::Answers { .. }
            | Route::Teachers
            | Route::Incidents { .. }
            | Route::Scene { scene: SceneId::CANVAS, .. }
    );
    let own_style = matches!(route, Route::Scene { scene: SceneId::CANVAS, .. }).then_some(page_canvas::STYLE);
    Page {
        folder,
        title: title_of(route),
        description,
        content: file_for(route),
        chunks: first_chunks(route),
        shows_late_parts,
        own_style,
        body_html,
    }
}

/// The content files, which pages fetch when they first need them.
///
/// # Errors
/// The content has a mistake.
pub fn content_files() -> Result<packed::Files, String> {
    let mut files = packed::FILES.clone()?;
    files.insert(thumbnails::FILE.to_owned(), Owner::new().with(thumbnails::pack)?);
    files.insert(incidents::thumbnails::FILE.to_owned(), Owner::new().with(incidents::thumbnails::pack)?);
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_is_there_before_any_script() {
        let pages = pages();
        let folders: Vec<&str> = pages.iter().map(|page| page.folder.as_str()).collect();
        let mut written = SceneId::all().map(|scene| scene.to_string());
        assert!(written.all(|slug| folders.contains(&slug.as_str())), "{folders:?}");
        assert!(folders.contains(&""));
        for page in &pages {
            assert!(page.body_html.contains("<h1"), "{}", page.folder);
            let address = Route::parse(&format!("#/{}", page.folder));
            assert!(!matches!(address, Route::Unknown { .. }), "{address} does not lead to its own page");
        }
    }

    #[test]
    fn the_front_page_and_the_incidents_have_still_pictures() {
        let incident = incidents::route(&incidents::all()[0]);
        for route in [Route::Front, incident] {
            let html = page(&route).body_html;
            assert!(html.contains("first-picture phone") && html.contains(">broker 1<"), "{route}");
        }
    }

    #[test]
    fn links_lead_on_without_script() {
        let pages = pages();
        assert!(pages[0].body_html.contains("href=\"./01/\""));
        assert!(pages[1].body_html.contains("href=\"../\""));
    }
}
