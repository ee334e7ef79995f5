//! The worker (`web/worker`) as the page sees it: requests out, replies in, or that it could not be started.
//!
//! A [`Client`] knows only bytes, so that its listeners name nothing of the pages that talk to a worker: what makes a
//! closure for JavaScript is loaded with the first page, with all that it names.

use std::cell::RefCell;
use std::rc::Rc;

use crate::build::IS_HOSTED;
use js_sys::Reflect;
use leptos::prelude::*;
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::prelude::*;
use web_sys::{Event, MessageEvent, Worker, WorkerOptions, WorkerType};

pub use message::Trade;
use message::{Asked, Said};

#[path = "../../../worker/src/message/envelope.rs"]
mod message;

/// A worker that starts with the first request, and ends with the component that made it.
#[derive(Clone, Copy, Default)]
pub struct LazyWorker {
    client: StoredValue<Option<Client>, LocalStorage>,
    /// The files that a job has made.
    pub files: StoredValue<JsValue, LocalStorage>,
}

impl LazyWorker {
    /// If this request starts the worker, `hear` gets every reply from then on. An error ends the worker.
    pub fn ask<T: DeserializeOwned>(
        self,
        trade: Trade,
        request: &impl Serialize,
        files: &JsValue,
        hear: impl Fn(Result<T, String>) + 'static,
    ) {
        let hear = Rc::new(move |bytes: Heard| {
            let reply = bytes.and_then(|bytes| postcard::from_bytes(&bytes).map_err(|problem| problem.to_string()));
            hear(reply.inspect_err(|_| self.stop()));
        });
        if !self.is_started() {
            self.client.set_value(Client::begin(hear.clone(), self.files).map_err(|problem| hear(Err(problem))).ok());
        }
        if let (Some(client), Ok(request)) = (&*self.client.read_value(), postcard::to_vec(request)) {
            client.ask(&Asked { trade, request, files: files.clone() });
        }
    }

    fn is_started(self) -> bool {
        self.client.read_value().is_some()
    }

    pub fn stop(self) {
        self.client.set_value(None);
    }
}

/// A reply as postcard wrote it, or why the worker has stopped or never began.
type Heard = Result<Vec<u8>, String>;

/// A running worker; dropping it ends it.
struct Client {
    worker: Worker,
    /// What is to be sent once it can be asked; none from then on.
    waiting: Rc<RefCell<Option<Vec<JsValue>>>>,
    _listeners: [Closure<dyn FnMut(Event)>; 2],
}

impl Client {
    /// Starts a worker; `hear` is called with all that comes from it.
    fn begin(hear: Rc<dyn Fn(Heard)>, made: StoredValue<JsValue, LocalStorage>) -> Result<Client, String> {
        let options = WorkerOptions::new();
        // The hosted worker also runs in the offline file, where Chromium refuses module workers.
        options.set_type(if IS_HOSTED { WorkerType::Classic } else { WorkerType::Module });
        let worker = Worker::new_with_options(&address()?, &options).map_err(|problem| format!("{problem:?}"))?;
        let waiting = Rc::new(RefCell::new(Some(Vec::new())));
        let starting = Rc::clone(&waiting);
        let hear = Rc::new(move |heard: Heard| {
            if heard.is_err() && starting.borrow().is_some() {
                crate::fetch::report_load_error();
            }
            hear(heard);
        });
        let (ready, port, hear_error) = (Rc::clone(&waiting), worker.clone(), Rc::clone(&hear));
        let on_message = Closure::<dyn FnMut(Event)>::new(move |event: Event| {
            match serde_wasm_bindgen::from_value(event.unchecked_into::<MessageEvent>().data()) {
                Ok(Said::Ready) => {
                    let held = ready.borrow_mut().take();
                    held.into_iter().flatten().for_each(|message| send(&port, &message));
                }
                Ok(Said::Reply(bytes)) => hear(Ok(bytes)),
                Ok(Said::Files(files)) => made.set_value(files),
                Ok(Said::Failed(problem)) => hear(Err(problem)),
                Err(problem) => hear(Err(problem.to_string())),
            }
        });
        let on_error = Closure::<dyn FnMut(Event)>::new(move |event: Event| {
            event.prevent_default();
            hear_error(Err(part(&event, "message").as_string().unwrap_or_else(|| "worker.js".to_owned())));
        });
        worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        Ok(Client { worker, waiting, _listeners: [on_message, on_error] })
    }

    fn ask(&self, asked: &Asked) {
        // Bytes and the browser's own handles can always be written.
        let Ok(message) = serde_wasm_bindgen::to_value(asked) else { return };
        match self.waiting.borrow_mut().as_mut() {
            Some(waiting) => waiting.push(message),
            None => send(&self.worker, &message),
        }
    }
}

/// The worker's script, told by the fragment where its wasm is: both lie in one folder.
#[cfg(feature = "split")]
fn address() -> Result<String, String> {
    use crate::fetch::late_address;
    let script = late_address("worker.js").ok_or("worker.js")?;
    let wasm = late_address("worker.wasm").ok_or("worker.wasm")?;
    Ok(format!("{script}#{}", wasm.rsplit('/').next().unwrap_or_default()))
}

/// As Trunk names it.
#[cfg(not(feature = "split"))]
fn address() -> Result<String, String> {
    Ok("./dev-worker_loader.js".to_owned())
}

impl Drop for Client {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

fn send(worker: &Worker, message: &JsValue) {
    // Bytes and files can always be sent.
    let _ = worker.post_message(message);
}

/// A property of what comes from the browser; undefined where there is none. By name, because each typed getter would
/// have glue of its own, which is loaded with the first page.
pub fn part(of: &JsValue, name: &str) -> JsValue {
    Reflect::get(of, &name.into()).unwrap_or(JsValue::UNDEFINED)
}
