//! A line to a worker of one's own: the last request counts, and what comes for an older one is not heard.

use js_sys::Date;
use kafka_lab_checker::worst_case::{Answer, Ask, Looked, Reply, Request};
use leptos::prelude::*;
use wasm_bindgen::JsValue;

use super::words;
use web_platform::worker::{LazyWorker, Trade};

/// A handle that is copied freely. The worker ends with the part of the page that it belongs to.
#[derive(Clone, Copy, Default)]
pub(super) struct Line {
    /// Something is still being worked out, be it after a verdict.
    pub(super) is_working: RwSignal<bool>,
    /// It was cancelled or has failed, so what is missing is not known.
    pub(super) is_cut_short: RwSignal<bool>,
    pub(super) looked: RwSignal<Looked>,
    /// How long the search has taken. The next request adds to it.
    pub(super) took_ms: RwSignal<f64>,
    /// Why the worker is gone. The next request gets another one.
    pub(super) failed: RwSignal<Option<String>>,
    began_ms: StoredValue<f64>,
    number: StoredValue<u32>,
    worker: LazyWorker,
}

impl Line {
    /// Asks in the place of what was asked before, or cancels that. `take` is given the results.
    pub(super) fn ask(self, ask: Ask, take: impl Fn(Answer) + 'static) {
        let cancels = matches!(ask, Ask::Cancel);
        self.is_cut_short.set(cancels);
        if !cancels {
            *self.number.write_value() += 1;
            self.failed.set(None);
            self.looked.set(Looked::default());
            self.is_working.set(true);
            self.began_ms.set_value(Date::now() - self.took_ms.get_untracked());
        }
        let request = Request { id: self.number.get_value(), ask };
        self.worker.ask(Trade::Checker, &request, &JsValue::NULL, move |reply| self.hear(reply, &take));
    }

    fn hear(self, reply: Result<Reply, String>, take: &dyn Fn(Answer)) {
        let answer = match reply {
            Ok(reply) if self.number.try_get_value() == Some(reply.id) => reply.answer,
            // To a question that nobody asks any more.
            Ok(_) => return,
            Err(problem) => {
                self.is_cut_short.set(true);
                self.failed.set(Some(format!("{}{problem}", words::NO_WORKER)));
                Answer::Done
            }
        };
        if matches!(answer, Answer::Looking(_) | Answer::Verdict(_) | Answer::Row(_)) {
            self.took_ms.set(Date::now() - self.began_ms.get_value());
        }
        match answer {
            Answer::Looking(looked) => self.looked.set(looked),
            Answer::Done => self.is_working.set(false),
            result => take(result),
        }
    }
}
