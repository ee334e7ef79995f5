//! What is read, and who reads it: a worker in the browser; at build time the inspector itself, whose answers are there
//! at once.

use std::sync::Arc;

use js_sys::{Array, Reflect, Uint8Array};
use kafka_lab_inspect::inspect::{Ask, FolderGiven, Reply, Request};
use leptos::prelude::*;
use wasm_bindgen::JsValue;

use super::reading::Reading;
use super::words;
use web_platform::build::IS_PRERENDER;
use web_platform::worker::{Trade, part};

/// The bytes of the files, by their handles.
#[derive(Clone, Debug)]
pub(super) enum Sources {
    /// Files of the reader's, or arrays of bytes, for the worker.
    Browser(Array),
    /// At build time.
    BuiltIn(Arc<Vec<Vec<u8>>>),
}

impl Sources {
    /// Files whose bytes the page has.
    pub(super) fn of_bytes(files: Vec<Vec<u8>>) -> Sources {
        if IS_PRERENDER {
            return Sources::BuiltIn(Arc::new(files));
        }
        Sources::Browser(files.iter().map(|file| JsValue::from(Uint8Array::from(file.as_slice()))).collect())
    }

    /// The files of these folders alone, each at its place: a data folder has thousands of others.
    pub(super) fn of(&self, folders: &[FolderGiven]) -> Array {
        let some = Array::new();
        if let Sources::Browser(all) = self {
            for file in folders.iter().flat_map(|folder| &folder.files) {
                // An array takes everything.
                let _ = Reflect::set(&some, &file.handle.into(), &part(all, &file.handle.to_string()));
            }
        }
        some
    }
}

impl Reading {
    /// Asks; what is answered is heard in `hearing`. With folders that are to be opened go their files.
    pub(super) fn send(self, request: &Request) {
        let sources = self.sources.get_value();
        if let Some(Sources::BuiltIn(files)) = &sources {
            return answers(request, files).into_iter().for_each(|reply| self.hear(reply));
        }
        let files = match (&request.ask, sources) {
            (Ask::Open(folders), Some(sources)) => sources.of(folders).into(),
            _ => JsValue::NULL,
        };
        self.worker.ask(Trade::Files, request, &files, move |reply| match reply {
            Ok(reply) => self.hear(reply),
            Err(problem) => self.failed.set(Some(format!("{}{problem}", words::NO_WORKER))),
        });
    }
}

/// Asks, reads all that is wanted, and gives the answers.
#[cfg(not(target_family = "wasm"))]
fn answers(request: &Request, sources: &[Vec<u8>]) -> Vec<Reply> {
    use std::cell::RefCell;

    use kafka_lab_inspect::inspect::Desk;

    thread_local!(static DESK: RefCell<Desk> = RefCell::default());
    DESK.with_borrow_mut(|desk| {
        let mut replies = desk.ask(request.clone());
        while let Some(want) = desk.wants() {
            let range = usize::try_from(want.range.start).ok().zip(usize::try_from(want.range.end).ok());
            let file = sources.get(want.handle as usize);
            let bytes = file.zip(range).and_then(|(file, (start, end))| file.get(start..end)).unwrap_or_default();
            replies.extend(desk.feed(&want, bytes));
        }
        replies
    })
}

/// The browser's build has no inspector: its worker has.
#[cfg(target_family = "wasm")]
fn answers(_: &Request, _: &[Vec<u8>]) -> Vec<Reply> {
    Vec::new()
}
