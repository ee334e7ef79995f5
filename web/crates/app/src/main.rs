//! The course without the other pages. `tools/dev/steps.mjs` serves it while those compile for the first time.

#[cfg(target_family = "wasm")]
fn main() {
    use leptos::prelude::*;
    use web_platform::words::notices::STILL_BUILDING;
    use web_widgets::page::PageFrame;

    web_app::start(|page, _| {
        // tools/dev/reload.js looks for this id.
        let notice = view! { <p id="still-building" role="status">{STILL_BUILDING}</p> };
        view! { <PageFrame title=web_app::name_of(&page)>{notice}</PageFrame> }.into_any()
    });
}

#[cfg(not(target_family = "wasm"))]
fn main() {}
