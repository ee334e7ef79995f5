//! How the parts of a world change, each by itself: what `apply` calls.

use crate::command::Link;
use crate::ids::{MessageId, Offset, Tick};
use crate::state::{Consumer, Network, Place};

impl Network {
    pub(in crate::world) fn set(&mut self, latency_ms: u32, jitter_ms: u32) {
        self.latency_ms = latency_ms;
        self.jitter_ms = jitter_ms;
    }

    pub(in crate::world) fn set_link(&mut self, link: Link, latency_ms: u32) {
        self.links.insert(link, latency_ms);
    }

    pub(in crate::world) fn hold(&mut self, link: Link) {
        self.held.insert(link, ());
    }

    pub(in crate::world) fn release(&mut self, link: Link) {
        self.held.remove(&link);
    }

    /// The message is no longer on its way.
    pub(in crate::world) fn forget(&mut self, message: MessageId) {
        self.on_the_way.remove(&message);
    }
}

impl Consumer {
    /// A poll returns so many records, and the program works on them.
    pub(in crate::world) fn take(&mut self, records: usize, busy_until: Tick) {
        self.read += u64::try_from(records).unwrap_or(u64::MAX);
        self.busy_until = busy_until;
    }

    pub(in crate::world) fn set_row(&mut self, key: &str, to: Option<i64>) {
        match to {
            Some(to) => self.table.insert(key.to_owned(), to),
            None => self.table.remove(key),
        };
    }

    /// A new process: what was only in memory is gone.
    pub(in crate::world) fn start_anew(&mut self) {
        self.table.clear();
        self.folded = None;
        self.busy_until = Tick::ZERO;
        self.stopped = None;
    }
}

impl Place {
    /// Another place: what was fetched for the old one is of no use.
    pub(in crate::world) fn move_to(&mut self, to: Offset) {
        self.position = to;
        self.position_epoch = None;
        self.validates = false;
        self.buffer.clear();
    }
}
