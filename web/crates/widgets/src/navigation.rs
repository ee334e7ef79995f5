//! Links to the site's pages, for the header and the front page.

#[path = "../../../content/navigation.rs"]
mod words;

use leptos::prelude::*;

use crate::dropdown::Dropdown;
use web_platform::links::href;
use web_platform::route::Route;

fn links(pages: &'static [words::Page], here: Signal<Route>) -> AnyView {
    let items = pages.iter().map(|&[address, name, description]| {
        let to = Route::parse(address);
        let address = href(&to);
        let current = Signal::derive(move || here.read().same_page(&to).then_some("page"));
        view! {
            <li>
                <a class="described-link" href=address aria-current=move || current.get()
                    class:is-current=move || current.get().is_some()>
                    <b>{name}</b>" "<span>{description}</span>
                </a>
            </li>
        }
    });
    view! { <ul>{items.collect_view()}</ul> }.into_any()
}

/// Every group under its heading. The link to `here` is marked.
fn site_map(here: Signal<Route>) -> Vec<AnyView> {
    let groups = words::GROUPS.into_iter();
    groups.map(|(_, name, pages)| view! { <div><h2>{name}</h2>{links(pages, here)}</div> }.into_any()).collect()
}

/// One row of the pages that the contents don't show.
pub fn tool_links() -> AnyView {
    let pages = words::GROUPS.into_iter().flat_map(|(.., pages)| pages);
    let links = pages.filter_map(|&[address, name, description]| match Route::parse(address) {
        Route::Contents | Route::Scene { .. } | Route::OpeningDay { .. } | Route::Review { .. } => None,
        route => Some(view! { <a href=href(&route) title=description>{name}</a> }),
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
