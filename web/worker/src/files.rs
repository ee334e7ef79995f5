//! Reads log files: the worker holds them, and a [`Desk`] says which bytes of them are needed.
//!
//! With a request that opens a folder come its files. Between two ranges of a file new requests are taken, so that what
//! is no longer wanted ends there.

use std::cell::RefCell;
use std::mem;
use std::rc::Rc;

use kafka_lab_inspect::inspect::{Desk, Request};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;

use crate::sources::{Sources, read};
use crate::{answer, now_ms};

#[derive(Debug, Default)]
pub(crate) struct Bench {
    desk: Desk,
    files: Sources,
    is_reading: bool,
}

impl Bench {
    pub(crate) fn new() -> Rc<RefCell<Bench>> {
        Rc::new(RefCell::new(Bench::default()))
    }
}

pub(crate) fn take(bench: &Rc<RefCell<Bench>>, request: &[u8], files: &JsValue) {
    let Ok(request) = postcard::from_bytes::<Request>(request) else { return };
    let mut held = bench.borrow_mut();
    if let Some(files) = Sources::of(files) {
        held.files = files;
    }
    // A page may stay open for days.
    held.desk = mem::take(&mut held.desk).at(now_ms());
    answer(&held.desk.ask(request));
    if !held.is_reading {
        held.is_reading = true;
        spawn_local(read_on(Rc::clone(bench)));
    }
}

/// Reads what the desk wants, until it wants no more.
async fn read_on(bench: Rc<RefCell<Bench>>) {
    loop {
        let Some(want) = bench.borrow().desk.wants() else { break };
        let file = bench.borrow().files.file(want.handle);
        let bytes = read(file, &want.range).await;
        let replies = bench.borrow_mut().desk.feed(&want, &bytes);
        answer(&replies);
    }
    bench.borrow_mut().is_reading = false;
}
