//! How the parts of a world change, each by itself: what `apply` calls.

use crate::command::Link;
use crate::ids::MessageId;
use crate::state::{Network, RequestFields, UnansweredRequest};
use std::sync::Arc;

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

    /// A broker starts on a request that didn't travel as a message.
    pub(in crate::world) fn begin_request(&mut self, id: MessageId, fields: &Arc<RequestFields>) {
        self.unanswered.insert(id, UnansweredRequest { connection: 0, is_read: true, fields: Arc::clone(fields) });
    }

    /// The message is no longer on its way.
    pub(in crate::world) fn forget(&mut self, message: MessageId) {
        self.on_the_way.remove(&message);
    }
}
