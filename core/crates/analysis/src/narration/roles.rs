//! Which colour a broker wears: that of its role in the moment that a sentence is about.

use super::{Noun, Sentence, Span};
use crate::event::{ClientEvent, ClusterEvent, Event, EventKind, LogEvent, NetworkEvent, ReplicaEvent};
use crate::ids::{BrokerId, Endpoint, MessageId, MessageKind};
use crate::timeline::Run;
use crate::world::PartitionView;

impl Sentence {
    /// Each broker in the colour of its role; who has none stays without.
    pub(super) fn with_roles(mut self, role: impl Fn(BrokerId) -> Option<Noun>) -> Sentence {
        for span in &mut self.spans {
            if let Span::Noun(noun, _) = span
                && let Noun::Broker(id) = *noun
            {
                *noun = role(id).unwrap_or(*noun);
            }
        }
        self
    }
}

/// As they are in a world: who leads, and all others.
pub(super) fn roles_now(view: PartitionView<'_>) -> impl Fn(BrokerId) -> Option<Noun> {
    let leader = view.leader().map(|(leader, _)| leader.id);
    move |id| Some(if leader == Some(id) { Noun::Leader } else { Noun::Follower })
}

/// As an event itself tells: who appends leads, who copies follows, and a fetch goes from one to the other.
pub(super) fn roles_in(kind: &EventKind) -> impl Fn(BrokerId) -> Option<Noun> {
    let (leader, follower) = pair(kind);
    move |id| match id {
        _ if leader == Some(id) => Some(Noun::Leader),
        _ if follower == Some(id) => Some(Noun::Follower),
        _ => None,
    }
}

/// Like [`roles_in`], but without a role for the broker of a consumer's fetch if that could be a follower.
pub(super) fn roles_in_run(run: &Run, event: &Event) -> impl Fn(BrokerId) -> Option<Noun> {
    let is_consumer_fetch = |id: MessageId| {
        matches!(
            (id.kind, id.from, id.to),
            (MessageKind::Fetch, Endpoint::Consumer(_), _) | (MessageKind::FetchResponse, _, Endpoint::Consumer(_))
        )
    };
    let is_unknown = run.end().has_rack_aware_selector() && message_of(&event.kind).is_some_and(is_consumer_fetch);
    let roles = roles_in(&event.kind);
    move |id| roles(id).filter(|_| !is_unknown)
}

fn message_of(kind: &EventKind) -> Option<MessageId> {
    match kind {
        EventKind::Network(
            NetworkEvent::MessageSent { message, .. }
            | NetworkEvent::MessageDelivered { message }
            | NetworkEvent::MessageDropped { message },
        ) => Some(message.id),
        EventKind::Replica(ReplicaEvent::RequestParked { waiting, .. }) => Some(waiting.request),
        EventKind::Network(NetworkEvent::RequestGivenUp { request, .. } | NetworkEvent::AskLater { request, .. }) => {
            Some(*request)
        }
        _ => None,
    }
}

/// The one that leads and the one that follows, as far as it can be told.
fn pair(kind: &EventKind) -> (Option<BrokerId>, Option<BrokerId>) {
    match kind {
        EventKind::Cluster(ClusterEvent::ClusterStarted(_)) => (Some(BrokerId(1)), None),
        _ if let Some(message) = message_of(kind) => between(message),
        EventKind::Replica(
            ReplicaEvent::FollowerNoted { leader, follower, .. } | ReplicaEvent::FollowerSeen { leader, follower, .. },
        ) => (Some(*leader), Some(*follower)),
        EventKind::Log(LogEvent::BatchAppended { broker, .. } | LogEvent::DuplicateFound { broker, .. })
        | EventKind::Replica(
            ReplicaEvent::HighWatermarkAdvanced { broker, .. }
            | ReplicaEvent::BecameLeader { broker, .. }
            | ReplicaEvent::IsrProposed { broker, .. }
            | ReplicaEvent::IsrCommitted { broker, .. }
            | ReplicaEvent::IsrRefused { broker, .. },
        ) => (Some(*broker), None),
        EventKind::Client(ClientEvent::LeaderLearnt { leader, .. }) => (*leader, None),
        EventKind::Replica(ReplicaEvent::BecameFollower { broker, following }) => {
            (Some(following.leader), Some(*broker))
        }
        EventKind::Log(LogEvent::BatchCopied { broker, .. })
        | EventKind::Replica(ReplicaEvent::HighWatermarkLearned { broker, .. })
        | EventKind::Log(LogEvent::LogTruncated { broker, .. })
        | EventKind::Replica(ReplicaEvent::EpochEndTold { broker, .. } | ReplicaEvent::BackOffEnded { broker }) => {
            (None, Some(*broker))
        }
        // Of all others a broker's role cannot be told, or they name none.
        _ => (None, None),
    }
}

fn between(message: MessageId) -> (Option<BrokerId>, Option<BrokerId>) {
    let broker = |end| if let Endpoint::Broker(id) = end { Some(id) } else { None };
    match message.kind {
        MessageKind::Produce | MessageKind::Fetch | MessageKind::OffsetCommit | MessageKind::OffsetForLeaderEpoch => {
            (broker(message.to), broker(message.from))
        }
        MessageKind::ProduceResponse
        | MessageKind::FetchResponse
        | MessageKind::OffsetCommitResponse
        | MessageKind::OffsetForLeaderEpochResponse => (broker(message.from), broker(message.to)),
        _ => (None, None),
    }
}
