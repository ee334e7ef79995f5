//! The worker (`web/worker`) as the page sees it: requests out, replies in, or that it could not be started.
//!
//! It knows bytes and no more, so that its listeners name nothing of the pages that talk to a worker: what makes a
//! closure for JavaScript is loaded with the first page, with all that it names.

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::Reflect;
use wasm_bindgen::prelude::*;
use web_sys::{Event, MessageEvent, Worker, WorkerOptions, WorkerType};

use message::{Asked, Said};
pub(crate) use message::{AuditReply, AuditRequest, AuditResult, Job, JobTold, Made, Trade};

#[path = "../../worker/src/message.rs"]
mod message;

/// What comes from the worker.
#[derive(Debug)]
pub(crate) enum Heard {
    /// A reply, as postcard wrote it.
    Reply(Vec<u8>),
    /// Files that a job has made.
    Files(JsValue),
    /// It has stopped, or never began.
    Failed(String),
}

/// A running worker; dropping it ends it.
pub(crate) struct Client {
    worker: Worker,
    /// What is to be sent once it can be asked; none from then on.
    waiting: Rc<RefCell<Option<Vec<JsValue>>>>,
    _listeners: [Closure<dyn FnMut(Event)>; 2],
}

impl Client {
    /// Starts a worker; `hear` is called with all that comes from it.
    pub(crate) fn begin(hear: Rc<dyn Fn(Heard)>) -> Result<Client, String> {
        let options = WorkerOptions::new();
        // The hosted worker also runs in the offline file, where Chromium refuses module workers.
        options.set_type(if cfg!(feature = "split") { WorkerType::Classic } else { WorkerType::Module });
        let worker = Worker::new_with_options(&address()?, &options).map_err(|problem| format!("{problem:?}"))?;
        let waiting = Rc::new(RefCell::new(Some(Vec::new())));
        let starting = Rc::clone(&waiting);
        let hear = Rc::new(move |heard: Heard| {
            if matches!(heard, Heard::Failed(_)) && starting.borrow().is_some() {
                crate::platform::fetch::report_load_error();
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
                Ok(Said::Reply(bytes)) => hear(Heard::Reply(bytes)),
                Ok(Said::Files(files)) => hear(Heard::Files(files)),
                Ok(Said::Failed(problem)) => hear(Heard::Failed(problem)),
                Err(problem) => hear(Heard::Failed(problem.to_string())),
            }
        });
        let on_error = Closure::<dyn FnMut(Event)>::new(move |event: Event| {
            event.prevent_default();
            let said = part(&event, "message").as_string().unwrap_or_else(|| "worker.js".to_owned());
            hear_error(Heard::Failed(said));
        });
        worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        Ok(Client { worker, waiting, _listeners: [on_message, on_error] })
    }

    /// Sends a request as postcard's bytes, with the files where some are opened.
    pub(crate) fn ask(&self, trade: Trade, request: &[u8], files: &JsValue) {
        let asked = Asked { trade, request: request.to_vec(), files: files.clone() };
        // Bytes and the browser's own handles can always be written.
        let Ok(message) = serde_wasm_bindgen::to_value(&asked) else { return };
        match self.waiting.borrow_mut().as_mut() {
            Some(waiting) => waiting.push(message),
            None => send(&self.worker, &message),
        }
    }
}

/// The worker's script, told by the fragment where its wasm is: both lie in one folder.
#[cfg(feature = "split")]
fn address() -> Result<String, String> {
    use crate::platform::fetch::late_address;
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
pub(crate) fn part(of: &JsValue, name: &str) -> JsValue {
    Reflect::get(of, &name.into()).unwrap_or(JsValue::UNDEFINED)
}
