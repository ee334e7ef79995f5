//! Fetches and decodes content files.

use leptos::prelude::window;
use serde::de::DeserializeOwned;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{RequestCredentials, RequestInit, RequestMode};

use crate::build::{IS_BROWSER, IS_HOSTED};
use crate::dom::find;

/// Why a file is not there, in English, for the notice beside "try again".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotFetched(pub String);

/// The file's bytes.
pub async fn fetch(name: &str) -> Result<Vec<u8>, NotFetched> {
    let address = if IS_HOSTED {
        let missing = || NotFetched(format!("this page has no file {name}"));
        late_address(name).ok_or_else(missing).inspect_err(|_| report_load_error())?
    } else {
        format!("./content/{name}")
    };
    fetch_address(name, &address).await
}

/// Fetches one of the site's own files. `name` is what an error calls it.
pub async fn fetch_address(name: &str, address: &str) -> Result<Vec<u8>, NotFetched> {
    download(name, address).await.inspect_err(|_| report_load_error())
}

/// Makes the page check whether the site has been updated since it was opened (`web/site/recovery.js`).
pub(crate) fn report_load_error() {
    if IS_BROWSER {
        // The caller shows its own error either way.
        let _ = web_sys::Event::new("kafka-lab-load-error").and_then(|event| window().dispatch_event(&event));
    }
}

async fn download(name: &str, address: &str) -> Result<Vec<u8>, NotFetched> {
    let said = |problem: wasm_bindgen::JsValue| {
        let error = problem.dyn_ref::<js_sys::Error>().map(js_sys::Error::message);
        NotFetched(error.map_or_else(|| format!("{problem:?}"), String::from))
    };
    let options = RequestInit::new();
    // These match the page's preloads (`web/site/src/page.rs`). The offline file has none, and no origin either.
    if !address.starts_with("blob:") {
        options.set_mode(RequestMode::NoCors);
        options.set_credentials(RequestCredentials::Include);
    }
    let answer = JsFuture::from(window().fetch_with_str_and_init(address, &options)).await.map_err(said)?;
    let answer: web_sys::Response = answer.dyn_into().map_err(said)?;
    if !answer.ok() {
        return Err(NotFetched(format!("{name}: the server answered {}", answer.status())));
    }
    let bytes = JsFuture::from(answer.array_buffer().map_err(said)?).await.map_err(said)?;
    let bytes = js_sys::Uint8Array::new(&bytes).to_vec();
    // Some hosts answer a request for a missing file with the front page, and status 200.
    if bytes.starts_with(b"<!doctype html>") {
        return Err(NotFetched(format!("{name}: the server doesn't have this file")));
    }
    Ok(bytes)
}

/// What postcard packed.
pub fn read<T: DeserializeOwned>(name: &str, bytes: &[u8]) -> Result<T, NotFetched> {
    postcard::from_bytes(bytes).map_err(|problem| {
        report_load_error();
        NotFetched(format!("{name}: {problem}"))
    })
}

/// Where the site keeps the file: `<meta name="kafka-lab-files" content="02.bin=../02-1f….bin …">`.
pub fn late_address(name: &str) -> Option<String> {
    let list = find("meta[name=kafka-lab-files]")?.get_attribute("content")?;
    let pairs = list.split(' ').filter_map(|pair| pair.split_once('='));
    pairs.into_iter().find(|(file, _)| *file == name).map(|(_, address)| address.to_owned())
}
