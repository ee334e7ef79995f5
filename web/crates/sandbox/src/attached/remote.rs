//! Requests to the `kafka-lab serve` that the page came from. Errors are sentences for the reader.

use js_sys::{Promise, Uint8Array};
use kafka_lab_model::ids::Tick;
use kafka_lab_picture::cluster::Target;
use kafka_lab_play::actions::menu::Menu;
use kafka_lab_play::served::recording::Recording;
use leptos::prelude::window;
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

use super::words;
use web_platform::dropped::call;

#[derive(Serialize)]
struct RequestInit<'a> {
    method: &'a str,
    body: Option<&'a str>,
}

#[derive(Deserialize)]
struct Failure {
    error: String,
}

pub(super) async fn recording(after: Tick) -> Option<Recording> {
    Recording::decode(&request(&format!("/v1/recording?after={}", after.0), None).await.ok()?).ok()
}

pub(super) async fn bootstrap_servers() -> Option<String> {
    serde_json::from_slice(&request("/page/bootstrap", None).await.ok()?).ok()
}

pub(super) async fn menu(target: Target) -> Option<Menu> {
    serde_json::from_slice(&request("/page/menu", Some(&serde_json::to_string(&target).ok()?)).await.ok()?).ok()
}

pub(super) async fn execute(lines: &str) -> Result<(), String> {
    request("/v1/commands", Some(lines)).await.map(drop)
}

async fn request(path: &str, body: Option<&str>) -> Result<Vec<u8>, String> {
    match exchange(path, body).await {
        Some((true, bytes)) => Ok(bytes),
        Some((false, bytes)) if let Ok(Failure { error }) = serde_json::from_slice(&bytes) => Err(error),
        _ => Err(words::DISCONNECTED.to_owned()),
    }
}

/// Whether the status is a success, and the body.
async fn exchange(path: &str, body: Option<&str>) -> Option<(bool, Vec<u8>)> {
    let init = serde_wasm_bindgen::to_value(&RequestInit { method: body.map_or("GET", |_| "POST"), body }).ok()?;
    let pending: Promise = call(&window(), "fetch", &[&path.into(), &init]).dyn_into().ok()?;
    let response: Response = JsFuture::from(pending).await.ok()?.dyn_into().ok()?;
    let bytes = JsFuture::from(response.array_buffer().ok()?).await.ok()?;
    Some((response.ok(), Uint8Array::new(&bytes).to_vec()))
}
