//! Saves and opens recordings.

use gloo_timers::callback::Timeout;
use kafka_lab_model::ids::Tick;
use kafka_lab_view::served::recording::{Recording, RecordingError};
use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

use super::state::Viewer;
use super::words;
use web_platform::dropped::{call, file_size, read_file, take_chosen};
use web_platform::worker::part;
use web_widgets::share::download_url;

/// How long the browser has to start a download.
const URL_LIFETIME_MS: u32 = 60_000;

/// It saves the page's own copy, so it works after the server has gone.
pub(super) fn save(viewer: Viewer) {
    let bytes = viewer.recording.read_untracked().encode(Tick::ZERO);
    spawn_local(async move {
        if let Err(error) = download(bytes).await {
            web_sys::console::error_1(&error);
        }
    });
}

async fn download(mut bytes: Vec<u8>) -> Result<(), JsValue> {
    let blob = JsFuture::from(Response::new_with_opt_u8_array(Some(&mut bytes))?.blob()?).await?;
    let urls = part(&window(), "URL");
    let url = call(&urls, "createObjectURL", &[&blob]);
    download_url(words::FILE_NAME, &url.as_string().unwrap_or_default());
    Timeout::new(URL_LIFETIME_MS, move || _ = call(&urls, "revokeObjectURL", &[&url])).forget();
    Ok(())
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
