//! Lets a gateway drive a run that someone else owns, and can rewind.

use super::{Gateway, Mode};
use crate::command::Script;
use crate::event::Event;
use crate::timeline::LiveRun;
use std::mem;
use std::sync::Arc;

impl Gateway {
    /// Swaps in another run, until [`Gateway::return_run`]. Inputs are inserted into that run's script.
    pub fn borrow_run(&mut self, run: &mut LiveRun, script: &mut Script) {
        self.swap(run, script);
        self.mode = Mode::Borrowed;
    }

    /// Swaps the run back, and returns what has happened in it.
    pub fn return_run(&mut self, run: &mut LiveRun, script: &mut Script) -> Vec<Arc<Event>> {
        self.swap(run, script);
        self.mode = Mode::Recorded;
        self.take_events()
    }

    /// The script that decides how a new line is parsed.
    #[must_use]
    pub fn parsing_context(&self) -> &Script {
        if self.mode == Mode::Borrowed { &self.inputs } else { &self.script }
    }

    fn swap(&mut self, run: &mut LiveRun, script: &mut Script) {
        mem::swap(&mut self.run, run);
        mem::swap(&mut self.inputs, script);
    }
}
