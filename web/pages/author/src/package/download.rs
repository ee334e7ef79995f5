//! Has `web/package/builder.mjs` write the zip in a worker, and saves it.

use gloo_timers::callback::Timeout;
use js_sys::Promise;
use kafka_lab_content::catalogue::Item;
use leptos::prelude::*;
use leptos::task::spawn_local;
use serde::Serialize;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_platform::build::IS_HOSTED;
use web_sys::Worker;

use super::words;
use web_platform::dropped::call;
use web_platform::links::site_root;
use web_platform::worker::part;
use web_widgets::controls::guarded_button;
use web_widgets::share::download_url;

const BUILDER: &str = "scorm-builder.js";
/// How long the browser has to start saving the zip.
const URL_LIFETIME_MS: u32 = 60_000;

/// See `Course` in `web/package/record.mjs`.
#[derive(Serialize)]
pub(super) struct Course {
    pub(super) title: String,
    pub(super) completion: u8,
    pub(super) seed: u32,
    pub(super) items: Vec<Item>,
}

/// `course` runs on each press, and its error is shown.
pub(super) fn download_button(course: impl Fn() -> Result<Course, String> + 'static) -> AnyView {
    let status = RwSignal::new(String::new());
    let press = move || match untrack(&course) {
        Err(problem) => status.set(problem),
        Ok(course) => {
            status.set(words::WORKING.to_owned());
            spawn_local(async move {
                let failure = if IS_HOSTED { words::FAILED } else { words::DEVELOPMENT };
                status.try_set(save(&course).await.unwrap_or_else(|| failure.to_owned()));
            });
        }
    };
    view! {
        <div class="share-row package-download">
            {guarded_button("button primary", words::DOWNLOAD, move || *status.read() != words::WORKING, press)}
            <span role="status">{move || status.get()}</span>
        </div>
    }
    .into_any()
}

/// Returns what to tell the teacher, or `None` if the builder or the app's files couldn't be loaded.
async fn save(course: &Course) -> Option<String> {
    let reply = ask_builder(course).await?;
    let Some(name) = part(&reply, "name").as_string() else { return part(&reply, "refusal").as_string() };
    let urls = part(&window(), "URL");
    let url = call(&urls, "createObjectURL", &[&part(&reply, "zip")]);
    download_url(&name, &url.as_string()?);
    Timeout::new(URL_LIFETIME_MS, move || _ = call(&urls, "revokeObjectURL", &[&url])).forget();
    Some(format!("{}{name}", words::DOWNLOADING))
}

async fn ask_builder(course: &Course) -> Option<JsValue> {
    let worker = Worker::new(&format!("{}{BUILDER}", site_root())).ok()?;
    worker.post_message(&serde_json::to_string(course).ok()?.into()).ok()?;
    let event = JsFuture::from(Promise::new(&mut |resolve, reject| {
        worker.set_onmessage(Some(&resolve));
        worker.set_onerror(Some(&reject));
    }));
    let reply = event.await.ok().map(|event| part(&event, "data"));
    worker.terminate();
    reply
}
