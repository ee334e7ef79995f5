//! A job (`crate::platform::worker::Job`) that runs beside the page, in a worker of its own.

use std::rc::Rc;
use std::sync::Arc;

use js_sys::Array;
use leptos::prelude::*;
use wasm_bindgen::JsCast;

use super::words;
use crate::platform::worker::{Client, Heard, Job, JobTold, Made, Trade};

/// A handle that is copied freely. The job ends with the component that made it.
#[derive(Clone, Copy)]
pub(super) struct Running {
    /// What was told last.
    pub(super) told: RwSignal<Option<Arc<JobTold>>>,
    pub(super) is_running: RwSignal<bool>,
    /// Files that it has made.
    pub(super) files: StoredValue<Option<Array>, LocalStorage>,
    /// Where it is said if it can't be done.
    notice: RwSignal<Option<String>>,
    client: StoredValue<Option<Client>, LocalStorage>,
}

impl Running {
    pub(super) fn new(notice: RwSignal<Option<String>>) -> Running {
        Running {
            told: RwSignal::new(None),
            is_running: RwSignal::new(false),
            files: StoredValue::new_local(None),
            notice,
            client: StoredValue::new_local(None),
        }
    }

    /// Begins a job in the place of the last one.
    pub(super) fn begin(self, job: &Job, files: &Array) {
        self.clear();
        let Ok(job) = postcard::to_allocvec(job) else { return };
        match Client::begin(Rc::new(move |heard| self.hear(heard))) {
            Ok(client) => {
                client.ask(Trade::Job, &job, files);
                self.client.set_value(Some(client));
                self.is_running.set(true);
            }
            Err(problem) => self.fail(format!("{}{problem}", words::NO_WORKER)),
        }
    }

    /// What has been told stays.
    pub(super) fn cancel(self) {
        self.client.set_value(None);
        self.is_running.set(false);
    }

    pub(super) fn clear(self) {
        self.cancel();
        self.told.set(None);
    }

    /// How much has been read, and how much there is.
    pub(super) fn read(self) -> (u64, u64) {
        self.told.with(|told| told.as_ref().map_or((0, 0), |told| (told.read_bytes, told.size_bytes)))
    }

    fn hear(self, heard: Heard) {
        let told = match heard {
            Heard::Reply(bytes) => postcard::from_bytes::<JobTold>(&bytes).map_err(|problem| problem.to_string()),
            Heard::Files(files) => return self.files.set_value(files.dyn_into().ok()),
            Heard::Failed(problem) => Err(problem),
        };
        match told {
            Ok(JobTold { made: Made::Unreadable { file, position }, .. }) => {
                self.fail(words::unreadable(&file, position));
            }
            Ok(told) => {
                // A file that was made is gone with its worker.
                if told.is_over && !matches!(told.made, Made::Salvage { .. }) {
                    self.client.set_value(None);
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
