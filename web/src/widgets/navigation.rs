//! Links to the pages outside the course, for the header and the front page.

#[path = "../../content/navigation.rs"]
mod words;

use leptos::prelude::*;

use crate::platform::links::href;
use crate::platform::route::{Query, Route};
use crate::widgets::dropdown::Dropdown;

/// A page, with its name and description.
type Destination = (Route, [&'static str; 2]);

fn sections() -> Vec<Destination> {
    let course = [(Route::Contents, words::CONTENTS), (Route::Glossary { query: Query::default() }, words::GLOSSARY)];
    course.into_iter().chain(experiments()).collect()
}

pub(crate) fn experiments() -> [Destination; 2] {
    [(Route::Sandbox { query: Query::default() }, words::SANDBOX), (Route::Incidents { slug: None }, words::INCIDENTS)]
}

pub(crate) fn tools() -> Vec<Destination> {
    vec![
        (Route::Audit, words::AUDIT),
        (Route::Checker { query: Query::default() }, words::CHECKER),
        (Route::Segments { query: Query::default() }, words::SEGMENTS),
        (Route::Teachers, words::TEACHERS),
        (Route::Conformance, words::CONFORMANCE),
    ]
}

pub(crate) fn described_links(class: &'static str, destinations: Vec<Destination>) -> AnyView {
    let items = destinations.into_iter().map(|(route, [name, description])| {
        view! { <li><a class="described-link" href=href(&route)><b>{name}</b>" "{description}</a></li> }
    });
    view! { <ul class=class>{items.collect_view()}</ul> }.into_any()
}

/// Where the header has no room for the sections, they join the tools in one menu.
#[component]
pub(crate) fn Navigation(route: Signal<Route>) -> impl IntoView {
    let links = sections().into_iter().map(|(to, [name, _])| {
        let address = href(&to);
        let current = move || route.read().same_page(&to).then_some("page");
        view! { <a class="button-plain header-link when-wide" href=address aria-current=move || current()>{name}</a> }
    });
    view! {
        <nav class="header-nav" aria-label=words::LABEL>
            {links.collect_view()}
            <Dropdown class="site-menu">
                <summary class="button-plain">
                    <span class="when-wide">{words::TOOLS}</span><span class="when-narrow">{words::MENU}</span>
                </summary>
                <div class="site-menu-panel">
                    {described_links("when-narrow", sections())}{described_links("", tools())}
                </div>
            </Dropdown>
        </nav>
    }
}
