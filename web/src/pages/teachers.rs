//! The teachers' page: ways to use the lab in a course, and the downloads.

#[path = "../../content/teachers.rs"]
pub(crate) mod words;

use leptos::prelude::*;

use crate::platform::course::SceneId;
use crate::platform::fetch::late_address;
use crate::platform::late::{Late, chunk};
use crate::platform::links::{href, package, site_root};
use crate::platform::route::{Query, Route};

#[component]
pub(crate) fn TeachersPage() -> impl IntoView {
    let body = if cfg!(feature = "ssr") {
        sections(Some("../"), true)
    } else {
        view! { <Late class="teachers-late" part=late_sections/> }.into_any()
    };
    view! {
        <article class="prose teachers">
            <h1 tabindex="-1">{words::HEADING}</h1>
            <p class="lead">{words::LEAD}</p>
            {body}
        </article>
    }
}

chunk! { menus:
fn late_sections() -> AnyView {
    // Only the hosted build splits its styles, and only it has the downloads.
    sections(package().is_none().then(site_root).as_deref(), late_address("late.css").is_some())
}
}

/// `root` is the site's folder. A package has none.
fn sections(root: Option<&str>, is_hosted: bool) -> AnyView {
    let hosted = |path: &str| root.filter(|_| is_hosted).map(|root| format!("{root}{path}"));
    let download = |path, label: &'static str| match hosted(path) {
        Some(address) => view! { <a class="button primary" href=address download="">{label}</a> }.into_any(),
        None => view! { <p class="note">{words::NO_DOWNLOAD}</p> }.into_any(),
    };
    let link = |address: Option<String>, label: &'static str| {
        address.map(|address| view! { <a class="button" href=address>{label}</a> }).into_any()
    };
    let sections = [
        (words::PRESENT, link(SceneId::course().next().map(|scene| href(&Route::scene(scene))), words::OPEN_SCENE)),
        (words::EMBED, link(root.map(|root| format!("{root}example-course/")), words::EXAMPLE)),
        (words::GRADEBOOK, download("downloads/kafka-lab-scorm.zip", words::GET_SCORM)),
        (words::OFFLINE, download("downloads/kafka-lab-offline.html", words::GET_OFFLINE)),
        (words::AUTHOR, link(Some(href(&Route::Author { query: Query::default() })), words::WRITE_LESSON)),
    ]
    .map(|([heading, text], action)| view! { <section><h2>{heading}</h2><p>{text}</p>{action}</section> });
    let licences = hosted("licences.txt").map(|address| view! { <a class="note" href=address>{words::LICENCES}</a> });
    view! { <div>{sections.collect_view()}{licences}</div> }.into_any()
}
