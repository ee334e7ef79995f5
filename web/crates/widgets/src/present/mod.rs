//! "Present": the page in full screen, driven by a clicker.
//!
//! The page keeps running as it is. `data-presenting` on the root element makes `present.css` rearrange it.

mod presenter;
#[path = "../../../../content/present.rs"]
pub mod words;

use leptos::prelude::*;

pub use self::presenter::presenter;
use crate::overlay::OverlayButton;
use web_platform::late::{NotLoaded, chunk};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Previous,
    Next,
}

/// What a page does when the clicker is pressed. It may return a message for the presenter.
pub type Clicker = Callback<Direction, Option<&'static str>>;

#[component]
pub fn PresentButton<F>(tool: impl Fn(RwSignal<bool>) -> F + Copy + Send + Sync + 'static) -> impl IntoView
where
    F: Future<Output = Result<AnyView, NotLoaded>> + 'static,
{
    let start = move |is_open| {
        // Browsers only allow this right after a press, so it can't wait for the download.
        if let Some(root) = document().document_element().filter(|_| document().fullscreen_enabled()) {
            _ = root.request_fullscreen();
        }
        tool(is_open)
    };
    view! { <OverlayButton label=words::PRESENT class="button-plain present-button" tool=start/> }
}

chunk! { share:
pub fn present(clicker: Clicker, is_open: RwSignal<bool>) -> AnyView {
    presenter(clicker, Callback::new(move |()| is_open.set(false)))
}
}
