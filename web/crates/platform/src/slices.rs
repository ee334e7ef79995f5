//! Long work on the page's own thread, in slices, so that the page keeps responding.

use gloo_timers::callback::Timeout;
use js_sys::Date;
use leptos::prelude::*;

const SLICE_MS: f64 = 40.0;

/// Runs one job at a time, until it is done or its component is gone. It holds the number of the latest job.
#[derive(Clone, Copy, Default)]
pub struct Slices(StoredValue<u32>);

impl Slices {
    /// Calls `step` for as long as it says that there is more to do.
    pub fn run(self, step: impl FnMut() -> bool + 'static) {
        self.stop();
        self.schedule(self.0.get_value(), Box::new(step));
    }

    pub fn stop(self) {
        self.0.update_value(|latest| *latest += 1);
    }

    fn schedule(self, job: u32, mut step: Box<dyn FnMut() -> bool>) {
        let slice = move || {
            let began_ms = Date::now();
            while self.0.try_get_value() == Some(job) && step() {
                if Date::now() - began_ms > SLICE_MS {
                    return self.schedule(job, step);
                }
            }
        };
        Timeout::new(0, slice).forget();
    }
}
