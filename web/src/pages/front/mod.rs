//! The front page: a running cluster with a broker to crash, then the course.

mod demo;
mod view;
#[path = "../../../content/front.rs"]
mod words;

use leptos::prelude::*;

use crate::platform::late::{chunk, prerendered};
use crate::widgets::contents::Contents;
use crate::widgets::navigation::site_map;

#[component]
pub(crate) fn FrontPage() -> impl IntoView {
    view! {
        <div class="hero">
            <div class="hero-intro">
                <h1 tabindex="-1">{words::HEADING[0]}<em>{words::HEADING[1]}</em></h1>
                <p>{words::LEAD}</p>
                {cfg!(feature = "ssr").then(|| view! { <noscript>{words::NEEDS_SCRIPT}</noscript> })}
            </div>
            <div class="hero-late">{prerendered(running_cluster)}</div>
        </div>
        <div class="front-contents">{contents()}</div>
    }
}

/// The front page without its cluster.
#[component]
pub(crate) fn ContentsPage() -> impl IntoView {
    view! { <div class="front-contents"><h1 tabindex="-1">{crate::platform::words::LAB}</h1>{contents()}</div> }
}

fn contents() -> AnyView {
    view! { <Contents/> <div class="front-more">{site_map(None)}</div> }.into_any()
}

chunk! { front:
fn running_cluster() -> AnyView {
    view! { <view::RunningCluster/> }.into_any()
}
}

#[cfg(feature = "csr")]
chunk! { front:
pub(crate) fn load() -> () {}
}
