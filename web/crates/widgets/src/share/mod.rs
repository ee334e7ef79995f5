//! "Share": one dialog with a link, the HTML for an embed, and the current picture as a file.

mod dialog;
mod embed_code;
pub mod embed_spec;
mod figure;
mod fonts;
mod picture;
mod save;
#[path = "../../../../content/share.rs"]
pub mod words;

use leptos::prelude::*;
use wasm_bindgen_futures::JsFuture;

pub use self::dialog::share_dialog;
pub use self::save::{download_bytes, download_url, file_stem, picture_files};
use crate::overlay::OverlayButton;
use web_platform::late::chunk;
use web_platform::route::Route;

/// Something that can be shared.
#[derive(Clone, Debug)]
pub struct ShareTarget {
    /// Its name among the dialog's choices.
    label: &'static str,
    /// Its name on someone else's page.
    title: String,
    route: Route,
    embedding: Embedding,
    /// What it plays, if its route doesn't say.
    script: Option<String>,
    /// A further way to share it, which needs the hosted site.
    section: Option<fn(&Route) -> AnyView>,
}

/// How much of a target's page an embed shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Embedding {
    Page,
    Opener,
    Step,
    Exercise,
    Unavailable,
}

impl ShareTarget {
    pub fn new(label: &'static str, title: impl Into<String>, route: Route) -> Self {
        // An embed can't run a link's code.
        let has_code = route.query().is_some_and(|query| query.get(kafka_lab_parts::LINK_PARAMETER).is_some());
        let embedding = if has_code { Embedding::Unavailable } else { Embedding::Page };
        ShareTarget { label, title: title.into(), route, embedding, script: None, section: None }
    }

    pub fn with_script(self, script: String) -> Self {
        ShareTarget { script: Some(script), ..self }
    }

    pub fn with_section(self, section: fn(&Route) -> AnyView) -> Self {
        ShareTarget { section: Some(section), ..self }
    }

    pub fn embedding(self, embedding: Embedding) -> Self {
        if self.embedding == Embedding::Unavailable { self } else { ShareTarget { embedding, ..self } }
    }

    pub(crate) fn link_only(self) -> Self {
        self.embedding(Embedding::Unavailable)
    }
}

/// `targets` runs on each press. The first target is selected.
#[component]
pub fn ShareButton(
    targets: impl Fn() -> Vec<ShareTarget> + Send + Sync + 'static,
    #[prop(default = words::SHARE)] label: &'static str,
    #[prop(default = "button-plain")] class: &'static str,
) -> impl IntoView {
    let targets = Callback::new(move |()| untrack(&targets));
    view! { <OverlayButton label class tool=move |is_open| late_dialog(targets.run(()), is_open)/> }
}

chunk! { share:
fn late_dialog(targets: Vec<ShareTarget>, is_open: RwSignal<bool>) -> AnyView {
    share_dialog(targets, is_open)
}
}

/// Returns whether the browser allowed it.
pub async fn copy(text: &str) -> bool {
    let clipboard = window().navigator().clipboard();
    // Pages served over plain HTTP have none.
    !clipboard.is_undefined() && JsFuture::from(clipboard.write_text(text)).await.is_ok()
}

pub fn download(file_name: &str, mime_type: &str, text: &str) {
    download_url(file_name, &save::data_url(mime_type, text));
}
