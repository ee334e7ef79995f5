//! A job ([`Job`]) that runs beside the page, in a worker of its own.

use std::sync::Arc;

use js_sys::Array;
use leptos::prelude::*;

use super::far::Far;
use super::words;
use crate::message::{Job, JobTold, Made};
use web_platform::worker::{LazyWorker, Trade};
use web_widgets::controls::guarded_button;

/// A handle that is copied freely. The job ends with the component that made it.
#[derive(Clone, Copy, Default)]
pub(super) struct Running {
    /// What was told last.
    pub(super) told: RwSignal<Option<Arc<JobTold>>>,
    pub(super) is_running: RwSignal<bool>,
    /// Where it is said if it can't be done.
    notice: RwSignal<Option<String>>,
    pub(super) worker: LazyWorker,
}

impl Running {
    pub(super) fn new(notice: RwSignal<Option<String>>) -> Running {
        Running { notice, ..Running::default() }
    }

    /// Begins a job in the place of the last one.
    pub(super) fn begin(self, job: &Job, files: &Array) {
        self.clear();
        self.is_running.set(true);
        self.worker.ask(Trade::Job, job, files, move |told| self.hear(told));
    }

    /// What has been told stays.
    pub(super) fn cancel(self) {
        self.worker.stop();
        self.is_running.set(false);
    }

    pub(super) fn clear(self) {
        self.cancel();
        self.told.set(None);
    }

    pub(super) fn button(self, label: &'static str, begin: impl Fn() + 'static) -> AnyView {
        guarded_button("button", label, move || !self.is_running.get(), begin)
    }

    /// While it runs: how much has been read, and the way to cancel it.
    pub(super) fn progress(self) -> impl IntoView {
        let read = move || self.told.read().as_ref().map_or((0, 0), |told| (told.read_bytes, told.size_bytes));
        view! { <Show when=move || self.is_running.get()><Far read cancel=move || self.cancel()/></Show> }
    }

    fn hear(self, told: Result<JobTold, String>) {
        match told {
            Ok(JobTold { made: Made::Unreadable { file, position }, .. }) => {
                self.fail(words::unreadable(&file, position));
            }
            Ok(told) => {
                // A file that was made is gone with its worker.
                if told.is_over && !matches!(told.made, Made::Salvage { .. }) {
                    self.worker.stop();
                }
                self.is_running.set(!told.is_over);
                self.told.set(Some(Arc::new(told)));
            }
            Err(problem) => self.fail(format!("{}{problem}", words::NO_WORKER)),
        }
    }

    fn fail(self, said: String) {
        self.cancel();
        self.notice.set(Some(said));
    }
}
