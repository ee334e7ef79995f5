//! Links to the site's pages, for the header and the front page.

#[path = "../../../content/navigation.rs"]
mod words;

use leptos::prelude::*;

use crate::dropdown::Dropdown;
use web_platform::links::href;
use web_platform::route::Route;

fn links(pages: &'static [words::Page], here: Option<Signal<Route>>) -> AnyView {
    let items = pages.iter().map(|&[address, name, description]| {
        let to = Route::parse(address);
        let address = href(&to);
        let current = Signal::derive(move || here?.read().same_page(&to).then_some("page"));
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
pub fn site_map(here: Option<Signal<Route>>) -> Vec<AnyView> {
    let groups = words::GROUPS.into_iter();
    groups.map(|(_, name, pages)| view! { <div><h2>{name}</h2>{links(pages, here)}</div> }.into_any()).collect()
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
    let menus =
        words::GROUPS.into_iter().map(|(class, name, pages)| menu(class, name, vec![links(pages, Some(route))]));
    view! {
        <nav class="header-nav" aria-label=words::LABEL>
            {menus.collect_view()} {menu("site-menu", words::MENU, site_map(Some(route)))}
        </nav>
    }
}
