//! The one place that says that the browser's storage is full or blocked.

use leptos::ev::Custom;
use leptos::prelude::*;

use crate::share::download;
use web_platform::events::use_window_event;
use web_platform::late::{Late, chunk};
use web_platform::progress_file::{ProgressFile, words};
use web_platform::storage::Keep;
use web_platform::words::notices;
use web_platform::{designs, work};

#[component]
pub fn StorageNotice(is_embedded: bool) -> impl IntoView {
    let keep = Keep::use_context();
    // Another tab or the browser's settings may have made room.
    for name in ["storage", "focus"] {
        use_window_event(Custom::<web_sys::Event>::new(name), move |_| keep.retry());
    }
    // Many browsers block a frame's storage, which doesn't matter to someone who only reads.
    let prefixes: &[&str] = if is_embedded { &["part.", designs::PREFIX] } else { &[""] };
    // The progress file leaves out a frame's runs.
    let file_helps = Memo::new(move |_| prefixes.iter().any(|prefix| keep.has_unsaved(prefix)));
    let is_shown = Memo::new(move |_| file_helps.get() || keep.has_unsaved(work::PREFIX));
    let remedy =
        move || if file_helps.get() { view! { <SaveButton/> }.into_any() } else { notices::USE_SHARE.into_any() };
    move || match is_shown.get() {
        true => view! { <div class="storage-notice" role="alert">{notices::NOT_SAVED}" "{remedy()}</div> }.into_any(),
        false => ().into_any(),
    }
}

/// Saves the file without the dialog, which an embed doesn't have.
#[component]
fn SaveButton() -> impl IntoView {
    let keep = Keep::use_context();
    view! { <Late class="save-late" part=move || late_save_button(keep)/> }
}

chunk! { progress_file:
fn late_save_button(keep: Keep) -> AnyView {
    let save = move |_| download_file(&ProgressFile::of(keep));
    view! { <button class="button-plain" type="button" on:click=save>{words::SAVE_NOW}</button> }.into_any()
}
}

pub fn download_file(file: &ProgressFile) {
    download(words::FILE_NAME, "application/json", &file.encode());
}
