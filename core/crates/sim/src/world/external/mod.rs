//! Serves external clients: carries their requests, validates them, and passes them to the brokers' handlers.

mod admin;
mod connections;
mod dispatch;
mod fetch;
mod groups;
mod handles;
mod memory;
mod metadata;
mod offsets;
mod produce;
mod transactions;

use crate::client::admin::DelayedRequest;
use crate::client::{ConnectionError, ConnectionId, ExternalInput, Input};
use crate::event::{ClusterRefusal, EventKind};
use crate::features::SessionKey;
use crate::groups::GroupTopics;
use crate::ids::names::DYNAMIC;
use crate::ids::{BrokerId, Endpoint, PartitionId, Tick};
use crate::state::{Body, Fetched};
use crate::world::{Acting, PartitionView, Recording, World};
use std::collections::BTreeSet;
use std::fmt;
use std::hash::{Hash, Hasher};

/// The entry points of this module. They arrive with an external input, so a program that has none, such as a lesson,
/// doesn't link the code. All values are equal.
#[derive(Clone, Copy)]
pub struct RequestHandler {
    submit: fn(&mut Acting<'_>, &Input) -> Result<(), ConnectionError>,
    pub(super) poll: fn(&mut Acting<'_>, ConnectionId),
    pub(super) respond: fn(&mut Acting<'_>, Body),
    pub(super) answer_share_fetch: fn(&mut Acting<'_>, &SessionKey),
    pub(super) match_topics: fn(&World, &GroupTopics, &str) -> Option<BTreeSet<String>>,
    resume_time: fn(&World, BrokerId, &DelayedRequest) -> Option<Tick>,
    pub(super) max_message_bytes: fn(PartitionView<'_>, BrokerId) -> Option<u32>,
    pub(super) throttle_ms: fn(PartitionView<'_>, BrokerId, &Fetched) -> u32,
}

impl RequestHandler {
    pub(crate) fn new() -> Self {
        super::features::install();
        RequestHandler {
            submit: |acting, input| acting.submit(input),
            poll: |acting, id| acting.poll_connection(id),
            respond: |acting, body| acting.respond_externally(body),
            answer_share_fetch: |acting, key| acting.answer_share_fetch(key),
            match_topics: World::match_topics,
            resume_time: World::resume_time,
            max_message_bytes: |view, broker| view.broker_max_message_bytes(broker),
            throttle_ms: |view, follower, fetched| view.throttle_ms(follower, fetched),
        }
    }
}

impl PartialEq for RequestHandler {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for RequestHandler {}

impl Hash for RequestHandler {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl fmt::Debug for RequestHandler {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RequestHandler")
    }
}

impl World {
    /// `None` unless this endpoint is an external client.
    pub(super) fn external_handler(&self, client: Endpoint) -> Option<RequestHandler> {
        self.network.external.handler.filter(|_| matches!(client, Endpoint::Producer(id) if DYNAMIC.contains(&id.0)))
    }

    pub(super) fn handle_external_input(&mut self, external: &ExternalInput, recording: &mut Recording) {
        self.act(PartitionId::FIRST, recording, |acting| {
            if let Err(error) = (external.handler.submit)(acting, &external.input) {
                acting.emit(EventKind::Refused(ClusterRefusal::Connection(error).into()));
            }
            acting.end_step();
        });
    }
}
