//! The worker: it reads log files ([`files`], [`jobs`]), searches all runs ([`checker`]), audits clusters
//! ([`audit`]) and finds a design's [`neighbours`]. Its protocol is in [`message`].
//!
//! It is a separate wasm because the codecs are large, and searches need optimising for speed.

mod audit;
mod checker;
mod cleaning;
mod files;
mod jobs;
pub mod message;
mod neighbours;
mod sources;

use message::{Asked, Said, Trade};
use serde::Serialize;
use wasm_bindgen::prelude::*;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

/// Starts to answer the page's requests.
pub fn start() {
    console_error_panic_hook::set_once();
    let (files, checker) = (files::Bench::new(), checker::Bench::new());
    let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        match serde_wasm_bindgen::from_value(event.data()) {
            Ok(Asked { trade: Trade::Files, request, files: handles }) => files::take(&files, &request, &handles),
            Ok(Asked { trade: Trade::Job, request, files: handles }) => jobs::take(&request, &handles),
            Ok(Asked { trade: Trade::Checker, request, .. }) => checker::take(&checker, &request),
            Ok(Asked { trade: Trade::Audit, request, files: handles }) => audit::take(&request, &handles),
            Ok(Asked { trade: Trade::Neighbours, request, .. }) => neighbours::take(&request),
            // The page is built with this worker: it sends nothing else.
            Err(problem) => say(&Said::Failed(problem.to_string())),
        }
    });
    scope().set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    // As long as the worker.
    on_message.forget();
    say(&Said::Ready);
}

/// The time of the day, in milliseconds since 1970.
#[expect(clippy::cast_possible_truncation, reason = "whole milliseconds, far below 2⁵³")]
fn now_ms() -> i64 {
    js_sys::Date::now() as i64
}

fn scope() -> DedicatedWorkerGlobalScope {
    js_sys::global().unchecked_into()
}

fn say(said: &Said) {
    if let Ok(message) = serde_wasm_bindgen::to_value(said) {
        // Bytes and text can always be sent; a page that is gone needs no answer.
        let _ = scope().post_message(&message);
    }
}

/// Sends replies, each by itself.
fn answer(replies: &[impl Serialize]) {
    for reply in replies {
        // Postcard writes everything but maps of unknown length.
        if let Ok(bytes) = postcard::to_vec(reply) {
            say(&Said::Reply(bytes));
        }
    }
}
