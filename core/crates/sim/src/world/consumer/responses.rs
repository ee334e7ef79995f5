//! Passes a consumer's responses and failed requests to the part of it that sent them.

use crate::ids::{ConsumerIndex, Endpoint, MessageId, MessageKind, PartitionId};
use crate::world::{Acting, Body, ErrorCode, Message, REQUEST_TIMEOUT_MS, World, handlers};

/// `JOIN_GROUP_TIMEOUT_LAPSE`.
const JOIN_GRACE_MS: i64 = 5_000;

impl World {
    pub(in crate::world) fn consumer_request_timeout_ms(&self, id: ConsumerIndex, kind: MessageKind) -> i64 {
        match (kind, self.membership(id).map(|membership| &membership.member)) {
            // A join lasts until the slowest member has polled.
            (MessageKind::JoinGroup, Some(member)) => {
                REQUEST_TIMEOUT_MS.max(i64::from(member.settings.max_poll_interval_ms) + JOIN_GRACE_MS)
            }
            (MessageKind::GroupHeartbeat, Some(member)) => {
                member.session_deadline().map_or(REQUEST_TIMEOUT_MS, |at| REQUEST_TIMEOUT_MS.min(at.0 - self.tick.0))
            }
            _ => REQUEST_TIMEOUT_MS,
        }
    }

    /// The partitions of a request, if it is a consumer's fetch, validation, commit or acknowledgement in flight.
    pub(in crate::world) fn consumer_request_partitions(&self, request: MessageId) -> Option<Vec<PartitionId>> {
        let Endpoint::Consumer(id) = request.from else { return None };
        if request.kind.is_of_share_session() {
            return Some(vec![self.share_consumer(id)?.pending(request)?.partition]);
        }
        self.consumers.get(&id)?.partitions_of(request)
    }
}

impl Acting<'_> {
    /// Handles any response but metadata.
    pub(in crate::world) fn on_consumer_response(&mut self, id: ConsumerIndex, message: &Message) {
        let Endpoint::Broker(broker) = message.id.from else { return };
        match (message.id.kind, &message.body) {
            (MessageKind::FetchResponse, _) => self.on_fetch_response(id, broker, message),
            (MessageKind::OffsetCommitResponse, _) => self.on_commit_response(id, message),
            (kind, body) if kind.is_of_share_session() => (handlers::features().on_share_response)(self, id, body),
            (_, Body::GroupResponse { answer, .. }) => self.on_group_response(id, answer),
            _ => {
                for (partition, body) in message.parts() {
                    if let Body::OffsetForLeaderEpochResponse { answer, .. } = *body {
                        self.on(partition, |acting| acting.on_validation_response(id, broker, answer));
                    }
                }
                self.resume_manual_poll(id, message);
            }
        }
    }

    /// The request has timed out, or its connection has closed.
    pub(in crate::world) fn on_consumer_request_failed(
        &mut self,
        id: ConsumerIndex,
        request: MessageId,
        error: ErrorCode,
    ) {
        if request.kind.is_of_group() {
            self.on_group_request_failed(id);
        } else if request.kind.is_of_share_session() {
            (handlers::features().on_share_request_failed)(self, id, request, error);
        } else if request.kind == MessageKind::OffsetCommit {
            self.on_commit_error(id, error);
        } else {
            self.leave_read_replica(id, request.to);
            self.doubt_leader(id.into());
        }
    }
}
