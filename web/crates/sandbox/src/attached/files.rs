//! Saves and opens recordings.

use kafka_lab_model::ids::Tick;
use kafka_lab_play::served::recording::{Recording, RecordingError};
use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::JsValue;

use super::state::Viewer;
use super::words;
use web_platform::dropped::{file_size, read_file, take_chosen};
use web_widgets::share::download_bytes;

/// It saves the page's own copy, so it works after the server has gone.
pub(super) fn save(viewer: Viewer) {
    let bytes = viewer.recording.read_untracked().encode(Tick::ZERO);
    spawn_local(async move {
        if let Err(error) = download_bytes(words::FILE_NAME, bytes).await {
            web_sys::console::error_1(&error);
        }
    });
}

pub(super) fn open_field(viewer: Viewer) -> AnyView {
    let pick = move |event| {
        let Some((name, file)) = take_chosen(&event).pop() else { return };
        spawn_local(async move {
            match read(&file).await {
                _ if viewer.recording.is_disposed() => {}
                Ok(recording) => {
                    viewer.replay(recording);
                    viewer.status.set(words::opened(&name));
                }
                Err(reason) => viewer.status.set(words::not_opened(&name, reason)),
            }
        });
    };
    view! { <label class="button live-open">{words::OPEN}<input class="unseen" type="file" on:change=pick/></label> }
        .into_any()
}

async fn read(file: &JsValue) -> Result<Recording, String> {
    if file_size(file) > Recording::BYTES_MAX as u64 {
        return Err(RecordingError::TooLarge.to_string());
    }
    let recording = Recording::decode(&read_file(file).await.ok_or(words::UNREADABLE)?).map_err(|it| it.to_string())?;
    if recording.is_empty() { Err(words::EMPTY.to_owned()) } else { Ok(recording) }
}
