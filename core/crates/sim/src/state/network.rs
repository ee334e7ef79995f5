//! The network, and what is on the way.

use super::message::Message;
use super::{RequestFields, TopicId};
use crate::command::Link;
use crate::ids::{Endpoint, MessageId, MessageKind, Tick, TopicName};
use crate::state::connection::Connections;
use crate::state::faults::Faults;
use litemap::LiteMap;
use std::sync::Arc;

/// Its maps are sorted vectors: a world has few of each thing, and a tree of each type would be a tenth of the wasm.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Network {
    pub latency_ms: u32,
    pub jitter_ms: u32,
    /// Links with a latency of their own.
    pub links: LiteMap<Link, u32>,
    /// Links that deliver nothing.
    pub held: LiteMap<Link, ()>,
    /// Links on which everything is lost.
    pub cut: LiteMap<Link, ()>,
    /// The next message of this kind on this link will be lost.
    pub drop_next: LiteMap<(MessageKind, Endpoint, Endpoint), ()>,
    pub on_the_way: LiteMap<MessageId, OnTheWay>,
    /// How many messages of a kind went each way so far.
    pub counts: LiteMap<(MessageKind, Endpoint, Endpoint), u32>,
    /// Client requests that a broker has yet to respond to.
    pub(crate) unanswered: LiteMap<MessageId, UnansweredRequest>,
    pub(crate) external: Connections,
    pub(crate) faults: Faults,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct UnansweredRequest {
    /// Tells a client's connection from earlier ones on which the broker still has work.
    pub connection: u32,
    /// The broker is working on it.
    pub is_read: bool,
    pub fields: Arc<RequestFields>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OnTheWay {
    pub message: Arc<Message>,
    pub sent: Tick,
    pub due: Tick,
    /// For a metadata response: the sender's ids for topics that it has seen deleted.
    pub(crate) topic_ids: Vec<(TopicName, TopicId)>,
}

impl Network {
    /// The number of the next message of this kind on this link.
    pub(crate) fn next_count(&self, kind: MessageKind, from: Endpoint, to: Endpoint) -> u32 {
        self.counts.get(&(kind, from, to)).copied().unwrap_or(0).wrapping_add(1)
    }
}
