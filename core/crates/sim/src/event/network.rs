//! Links, and the messages on them.

use super::Subject;
use crate::command::Link;
use crate::ids::{Endpoint, MessageId, MessageKind, Tick};
use crate::state::{ErrorCode, Message};
use std::sync::Arc;

#[derive(Debug, PartialEq, Eq)]
#[rustfmt::skip]
pub enum NetworkEvent {
    /// The latency of every link was set.
    NetworkSet { latency_ms: u32, jitter_ms: u32 },
    /// The latency of one direction was set.
    LinkSet { link: Link, latency_ms: u32 },
    /// Messages of this direction wait.
    LinkHeld { link: Link },
    LinkReleased { link: Link },
    /// Messages of this direction are lost from now on.
    LinkCut { link: Link },
    LinkHealed { link: Link },
    /// The next message of this kind in this direction will be lost.
    NextWillBeLost { kind: MessageKind, link: Link },
    /// A message left its sender.
    MessageSent { message: Arc<Message>, due: Tick },
    MessageDelivered { message: Arc<Message> },
    MessageDropped { message: Arc<Message> },
    /// No answer came within the time-out; the follower waits a little and asks again, a consumer asks again.
    RequestGivenUp { request: MessageId, error: ErrorCode, retry_at: Tick },
    /// An answer was an error: its sender asks again, not before `until`, or not before it hears of new metadata.
    AskLater { request: MessageId, until: Option<Tick> },
}

impl NetworkEvent {
    pub(super) fn subjects(&self) -> Vec<Subject> {
        match self {
            Self::NetworkSet { .. } => vec![Subject::Network],
            Self::LinkSet { link, .. } | Self::LinkHeld { link } | Self::LinkReleased { link } => {
                vec![Subject::Link(*link)]
            }
            Self::MessageSent { message, .. } => vec![Subject::Message(message.id)],
            Self::MessageDelivered { message } => match (message.id.kind, message.id.to) {
                (MessageKind::FetchResponse, Endpoint::Broker(follower)) => {
                    vec![Subject::Message(message.id), Subject::Fetcher(follower)]
                }
                _ => vec![Subject::Message(message.id)],
            },
            Self::MessageDropped { message } => vec![Subject::Message(message.id)],
            // Not the request: its receiver doesn't notice, and still answers for reasons of its own.
            Self::RequestGivenUp { request, .. } => match request.from {
                Endpoint::Broker(follower) => vec![Subject::Fetcher(follower)],
                client => vec![Subject::Leader(client)],
            },
            Self::LinkCut { link } | Self::LinkHealed { link } | Self::NextWillBeLost { link, .. } => {
                vec![Subject::Link(*link)]
            }
            Self::AskLater { request, .. } => match (request.kind, request.from) {
                (MessageKind::Fetch | MessageKind::OffsetForLeaderEpoch, Endpoint::Broker(broker)) => {
                    vec![Subject::Message(*request), Subject::Fetcher(broker)]
                }
                (_, Endpoint::Broker(broker)) => vec![Subject::Message(*request), Subject::Duties(broker)],
                (_, Endpoint::Controller(id)) => vec![Subject::Message(*request), Subject::Quorum(id)],
                _ => vec![Subject::Message(*request)],
            },
        }
    }
}
