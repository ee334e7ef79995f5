//! What every request and reply travels in. `web_platform::worker` is built from this file too.

use serde::{Deserialize, Serialize};
use wasm_bindgen::JsValue;

/// Who of the worker is spoken to.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Trade {
    /// Reads log files.
    Files,
    /// Does one `Job`.
    Job,
    /// Searches all runs.
    Checker,
    /// Answers one `AuditRequest`.
    Audit,
    /// Answers one `NeighbourRequest`.
    Neighbours,
}

/// From the page.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Asked {
    pub(crate) trade: Trade,
    /// As postcard wrote it: one buffer instead of an object for each part.
    #[serde(with = "serde_bytes")]
    pub(crate) request: Vec<u8>,
    /// The browser's own handles of the files that are opened.
    #[serde(with = "serde_wasm_bindgen::preserve")]
    pub(crate) files: JsValue,
}

/// From the worker.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Said {
    /// Once, when it can be asked.
    Ready,
    /// As postcard wrote it.
    Reply(#[serde(with = "serde_bytes")] Vec<u8>),
    /// Files that a job has made, before it says that it is over.
    Files(#[serde(with = "serde_wasm_bindgen::preserve")] JsValue),
    /// It has stopped, or never began; `start.js` says it too.
    Failed(String),
}
