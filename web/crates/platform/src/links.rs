//! Addresses of the lab's own pages.
//!
//! In the browser a link is a hash route: the page stays, the wasm is there. In the pages that are rendered at
//! build time it is the other page's own address, so that a reader without script gets on.

use crate::route::Route;
use leptos::prelude::*;

/// How many folders below the site's root the page lies that is being rendered.
#[cfg(not(target_family = "wasm"))]
#[derive(Clone, Copy, Debug)]
pub struct Depth(pub usize);

/// Maps a frame's address and a link's target to the frame's next address, unless the link leads out of the embed.
type FollowLink = fn(&Route, &Route) -> Option<Route>;

/// In context if the lab is embedded.
#[derive(Clone, Copy, Debug)]
pub struct Frame {
    pub shown: Signal<Route>,
    /// Set by the embed's chunk, which keeps its code out of the first load.
    pub follow_link: StoredValue<Option<FollowLink>>,
}

impl Frame {
    fn route_to(self, page: &Route) -> Option<Route> {
        self.follow_link.get_value()?(&self.shown.get_untracked(), page)
    }
}

/// An embed stays within what its host chose to show.
pub fn is_reachable(route: &Route) -> bool {
    use_context::<Frame>().is_none_or(|frame| frame.route_to(route).is_some())
}

/// A link in prose. It is plain text if an embed can't follow it.
pub fn prose_link(address: &str, text: String) -> AnyView {
    let address = Some(Route::parse(address)).filter(is_reachable).map(|route| href(&route));
    view! { <a href=address>{text}</a> }.into_any()
}

/// Goes to a page as a link would. An embed adds nothing to its host's history.
pub fn navigate(route: &Route) {
    let (location, address) = (window().location(), href(route));
    // Only the fragment changes, which is always allowed.
    let _ = if use_context::<Frame>().is_some() { location.replace(&address) } else { location.set_hash(&address) };
}

/// What to write into `href`.
#[must_use]
pub fn href(route: &Route) -> String {
    #[cfg(not(target_family = "wasm"))]
    if let Some(Depth(depth)) = use_context::<Depth>() {
        return page_address(route, depth);
    }
    use_context::<Frame>().and_then(|frame| frame.route_to(route)).as_ref().unwrap_or(route).to_string()
}

/// The whole address of a route, to pass on to somebody else.
pub fn whole_address(route: &Route) -> String {
    let href = window().location().href().unwrap_or_default();
    format!("{}{route}", href.split('#').next().unwrap_or_default())
}

/// The address of the site's folder. Late files are in it, so theirs tells how far down this page is.
pub fn site_root() -> String {
    let href = window().location().href().unwrap_or_default();
    let page = href.split(['#', '?']).next().unwrap_or_default();
    let depth = crate::fetch::late_address("late.css").map_or(0, |address| address.matches("../").count());
    format!("{}/", page.rsplitn(depth + 2, '/').last().unwrap_or_default())
}

/// `offline` or `scorm`, if this page is part of a package.
pub fn package() -> Option<String> {
    document().document_element()?.get_attribute("data-package")
}

/// The page's own address, relative to a page `depth` folders down; with the beat as a fragment.
#[cfg(not(target_family = "wasm"))]
fn page_address(route: &Route, depth: usize) -> String {
    let root = if depth == 0 { "./".to_owned() } else { "../".repeat(depth) };
    match route {
        Route::Front => root,
        Route::Scene { scene, beat: None, .. } => format!("{root}{scene}/"),
        Route::Scene { scene, .. } => format!("{root}{scene}/{route}"),
        Route::Sandbox { query } if query.0.is_empty() => format!("{root}sandbox/"),
        Route::Sandbox { .. } => format!("{root}sandbox/{route}"),
        Route::Incidents { .. } => format!("{root}{}/", route.to_string().trim_start_matches("#/")),
        Route::Segments { .. } => format!("{root}{}/", crate::route::SEGMENTS),
        Route::Checker { query } => format!("{root}{}/{query}", crate::route::CHECKER),
        Route::Glossary { .. } => format!("{root}{}/{route}", crate::route::GLOSSARY),
        Route::Author { .. } => format!("{root}{}/", crate::route::AUTHOR),
        Route::Clients => format!("{root}{}/", crate::route::CLIENTS),
        Route::Teachers => format!("{root}{}/", crate::route::TEACHERS),
        Route::Review { .. } => format!("{root}{}/", crate::route::REVIEW),
        Route::Audit => format!("{root}{}/", crate::route::AUDIT),
        Route::Conformance => format!("{root}{}/", crate::route::CONFORMANCE),
        Route::Contents | Route::Drills { .. } | Route::Embed { .. } | Route::Unknown { .. } => {
            format!("{root}{route}")
        }
    }
}
