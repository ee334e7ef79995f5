//! Links to the site's pages, for the header and the front page.

#[path = "../../../content/navigation.rs"]
mod words;

use leptos::prelude::*;

use crate::dropdown::Dropdown;
use web_platform::links::{href, manual_address};
use web_platform::route::Route;

fn item(address: String, [_, name, description]: words::Page, is_current: Signal<bool>) -> AnyView {
    view! {
        <li>
            <a class="described-link" href=address aria-current=move || is_current.get().then_some("page")
                class:is-current=move || is_current.get()>
                <b>{name}</b>" "<span>{description}</span>
            </a>
        </li>
    }
    .into_any()
}

/// The link to `here` is marked.
fn links(pages: &'static [words::Page], here: Signal<Route>) -> AnyView {
    let items = pages.iter().filter_map(|&page| {
        let [address, ..] = page;
        if page == words::MANUAL {
            return manual_address(address).map(|address| item(address, page, false.into()));
        }
        let to = Route::parse(address);
        Some(item(href(&to), page, Signal::derive(move || here.read().same_page(&to))))
    });
    view! { <ul>{items.collect_view()}</ul> }.into_any()
}

/// Every group under its heading.
fn site_map(here: Signal<Route>) -> Vec<AnyView> {
    let groups = words::GROUPS.into_iter();
    groups.map(|(_, name, pages)| view! { <div><h2>{name}</h2>{links(pages, here)}</div> }.into_any()).collect()
}

/// One row of the pages that the contents don't show.
pub fn tool_links() -> AnyView {
    let pages = words::GROUPS.into_iter().flat_map(|(.., pages)| pages);
    let links = pages.filter_map(|&page| {
        let [address, name, description] = page;
        let address = match Route::parse(address) {
            _ if page == words::MANUAL => manual_address(address)?,
            Route::Contents | Route::Scene { .. } | Route::OpeningDay { .. } | Route::Review { .. } => return None,
            route => href(&route),
        };
        Some(view! { <a href=address title=description>{name}</a> })
    });
    view! { <nav class="front-tools" aria-label=words::TOOLS>{links.collect_view()}</nav> }.into_any()
}

fn menu(class: &'static str, name: &'static str, body: Vec<AnyView>) -> AnyView {
    view! {
        <Dropdown class>
            <summary class="button-plain">{name}</summary>
            <div class="site-menu-panel">{body}</div>
        </Dropdown>
    }
    .into_any()
}

/// A menu for each group or, where the header has no room for that, one for them all.
#[component]
pub fn Navigation(route: Signal<Route>) -> impl IntoView {
    let menus = words::GROUPS.into_iter().map(|(class, name, pages)| menu(class, name, vec![links(pages, route)]));
    view! {
        <nav class="header-nav" aria-label=words::LABEL>
            {menus.collect_view()} {menu("site-menu", words::MENU, site_map(route))}
        </nav>
    }
}
