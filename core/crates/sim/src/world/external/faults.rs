//! Fault rules for the requests of external clients.

use super::connections::Channel;
use crate::client::admin::AdminRequest;
use crate::client::{
    ApiError, ApiResult, CloseReason, ConnectionId, CoordinatorType, Envelope, ErrorCode, MemberIdentity,
    ProduceRequest, Request, Response, TopicPartition, TopicRef,
};
use crate::command::Acks;
use crate::event::ConnectionEventKind;
use crate::features::FaultAction;
use crate::features::InterceptionState;
use crate::ids::{BrokerId, Endpoint, MessageId, TopicName};
use crate::world::fault_rules::{Disposition, RequestFacts, fails_by_partition};
use crate::world::{Acting, World};
use std::sync::Arc;

fn topics_of<T>(items: &[(TopicPartition, T)]) -> Vec<TopicRef> {
    items.iter().map(|(name, _)| name.topic.clone()).collect()
}

/// For an API that [fails by partition](fails_by_partition), there is one for each of its results.
fn topics(request: &Request) -> Vec<TopicRef> {
    let named = |name: &String| TopicRef::Name(name.clone());
    match request {
        Request::Produce(it) => topics_of(&it.partitions),
        Request::Fetch(it) => topics_of(&it.partitions),
        Request::ListOffsets(it) => topics_of(&it.partitions),
        Request::OffsetForLeaderEpoch(it) => topics_of(&it.partitions),
        Request::OffsetCommit(it) => topics_of(&it.offsets),
        Request::TxnOffsetCommit(it) => topics_of(&it.commit.offsets),
        Request::Metadata(it) => it.topics.clone().unwrap_or_default(),
        Request::OffsetFetch(it) => {
            it.groups.iter().flat_map(|it| &it.1).flatten().map(|it| it.topic.clone()).collect()
        }
        Request::AddPartitionsToTxn(it) => it.partitions.iter().map(|it| it.topic.clone()).collect(),
        Request::Admin(_, admin) => match &**admin {
            AdminRequest::CreateTopics(it) => it.topics.iter().map(|it| named(&it.name)).collect(),
            AdminRequest::CreatePartitions(it) => it.topics.iter().map(|it| named(&it.topic)).collect(),
            AdminRequest::DeleteTopics(it) => it.topics.clone(),
            AdminRequest::DeleteRecords(it) => it.partitions.iter().map(|(it, _)| named(&it.topic)).collect(),
            _ => Vec::new(),
        },
        _ => Vec::new(),
    }
}

fn member(request: &Request) -> Option<&MemberIdentity> {
    match request {
        Request::JoinGroup(it) => Some(&it.member),
        Request::SyncGroup(it) => Some(&it.member),
        Request::Heartbeat(it) => Some(&it.member),
        Request::ConsumerGroupHeartbeat(it) => Some(&it.member),
        Request::OffsetCommit(it) => Some(&it.member),
        Request::TxnOffsetCommit(it) => Some(&it.commit.member),
        _ => None,
    }
}

fn groups(request: &Request) -> Vec<String> {
    match request {
        Request::LeaveGroup(it) => vec![it.group_id.clone()],
        Request::AddOffsetsToTxn(it) => vec![it.group_id.clone()],
        Request::OffsetFetch(it) => it.groups.iter().map(|(member, _)| member.group_id.clone()).collect(),
        Request::FindCoordinator(it) if it.key_type == CoordinatorType::Group => it.keys.clone(),
        Request::Admin(_, admin) => match &**admin {
            AdminRequest::DescribeGroups(it) => it.groups.clone(),
            AdminRequest::ConsumerGroupDescribe(it) => it.groups.clone(),
            AdminRequest::DeleteGroups(it) => it.groups.clone(),
            AdminRequest::OffsetDelete(it) => vec![it.group_id.clone()],
            AdminRequest::ShareGroupHeartbeat(it) => vec![it.group_id.clone()],
            AdminRequest::ShareFetch(it) => vec![it.session.group_id.clone()],
            AdminRequest::ShareAcknowledge(it) => vec![it.group_id.clone()],
            _ => Vec::new(),
        },
        _ => member(request).map(|it| it.group_id.clone()).into_iter().collect(),
    }
}

fn transactional_ids(request: &Request) -> Vec<String> {
    match request {
        Request::Produce(it) => it.transactional_id.iter().cloned().collect(),
        Request::InitProducerId(it) => it.transactional_id.iter().cloned().collect(),
        Request::AddPartitionsToTxn(it) => vec![it.transactional_id.clone()],
        Request::AddOffsetsToTxn(it) => vec![it.transactional_id.clone()],
        Request::TxnOffsetCommit(it) => vec![it.transactional_id.clone()],
        Request::EndTxn(it) => vec![it.transactional_id.clone()],
        Request::FindCoordinator(it) if it.key_type == CoordinatorType::Transaction => it.keys.clone(),
        _ => Vec::new(),
    }
}

fn fail_some<T>(results: &mut [ApiResult<T>], is_failing: &[bool], error: ApiError) {
    results.iter_mut().zip(is_failing).filter(|(_, fails)| **fails).for_each(|(result, _)| *result = Err(error));
}

impl World {
    /// Whether a rule holds one of this connection's messages.
    #[must_use]
    pub fn is_holding(&self, connection: ConnectionId) -> bool {
        let mut interceptions = self.faults().interceptions.values();
        interceptions.any(|it| it.connection == Some(connection) && it.state == InterceptionState::Held)
    }

    /// A topic that is given by name needn't exist.
    fn topic_handle(&self, broker: BrokerId, topic: &TopicRef) -> Option<TopicName> {
        if let TopicRef::Name(name) = topic {
            TopicName::handle(name)
        } else {
            self.metadata_cache(broker).topic(topic).ok()
        }
    }

    fn describe_request(&self, channel: Channel, envelope: &Envelope) -> RequestFacts {
        let request = &*envelope.request;
        let batches = if let Request::Produce(produce) = request { produce.partitions.as_slice() } else { &[] };
        let is_joining = matches!(request, Request::ConsumerGroupHeartbeat(it) if it.member.generation_or_epoch <= 0);
        RequestFacts {
            id: envelope.id,
            api: request.api_key(),
            connection: Some(channel.connection),
            partitions: Vec::new(),
            client_id: self.names.resolve(channel.client),
            topics: topics(request).iter().filter_map(|topic| self.topic_handle(channel.broker, topic)).collect(),
            groups: groups(request),
            transactional_ids: transactional_ids(request),
            member: member(request).filter(|_| !is_joining).map(MemberIdentity::who),
            acks: envelope.produces().map(|(_, acks)| acks),
            requires_stable: matches!(request, Request::OffsetFetch(fetch) if fetch.require_stable),
            is_idempotent: batches.iter().any(|(_, batch)| batch.decoded().producer_id.0 >= 0),
        }
    }

    /// For each of a request's partitions, whether its error is for it. `None` if the whole request fails.
    fn failing_partitions(&self, envelope: &Envelope) -> Option<Vec<bool>> {
        let ((_, taken), Endpoint::Broker(broker)) = (self.injected_error(envelope.id)?, envelope.id.to) else {
            return None;
        };
        let topic = taken.rule.filter.topic.filter(|_| fails_by_partition(taken.api))?;
        let failing =
            Vec::from_iter(topics(&envelope.request).iter().map(|it| self.topic_handle(broker, it) == Some(topic)));
        failing.contains(&false).then_some(failing)
    }

    fn failed_response(&self, envelope: &Envelope, mut response: Response) -> Option<Response> {
        let (error, taken) = self.injected_error(envelope.id)?;
        // Older versions lack this error.
        let is_too_new = error == ErrorCode::ProducerFenced && envelope.header.api_version < 2;
        let error = ApiError::from(if is_too_new { ErrorCode::InvalidProducerEpoch } else { error });
        match (&mut response, self.failing_partitions(envelope)) {
            (Response::Produce(results), Some(failing)) => fail_some(results, &failing, error),
            (Response::Fetch(results), Some(failing)) => fail_some(results, &failing, error),
            (Response::ListOffsets(results), Some(failing)) => fail_some(results, &failing, error),
            (Response::OffsetForLeaderEpoch(results), Some(failing)) => fail_some(results, &failing, error),
            (Response::OffsetFetch(groups), _)
                if taken.rule.action == FaultAction::Fail(ErrorCode::UnstableOffsetCommit) =>
            {
                groups.iter_mut().flatten().flatten().for_each(|(_, offset)| *offset = Err(error));
            }
            (Response::Metadata(Ok(cluster)), _) => {
                let wanted = taken.rule.filter.topic;
                let topics = cluster.topics.iter_mut().flatten();
                let topics = topics.filter(|it| wanted.is_none() || wanted == TopicName::handle(&it.name));
                topics.flat_map(|it| &mut it.partitions).for_each(|partition| partition.leader = Err(error));
            }
            _ => response = envelope.request.error_response(error),
        }
        Some(response)
    }
}

impl Acting<'_> {
    /// Reads a connection's next request, unless a rule intervenes.
    pub(super) fn read_request(&mut self, channel: Channel, envelope: &Envelope) {
        let disposition = self.intercept_request(envelope.id, |world| Some(world.describe_request(channel, envelope)));
        if !self.proceeds(channel, disposition) {
            return;
        }
        self.trigger = Some(self.emit_on(channel, ConnectionEventKind::RequestRead(envelope.request.api_key())));
        let Disposition::Reject(error) = disposition else { return self.dispatch(channel, envelope) };
        match (&*envelope.request, self.world.failing_partitions(envelope)) {
            // The broker skips partitions that it doesn't know, and their results are replaced afterwards.
            (Request::Produce(produce), Some(failing)) => {
                let mut partitions = produce.partitions.clone();
                partitions.iter_mut().zip(failing).filter(|(_, fails)| *fails).for_each(|(it, _)| it.0.partition = -1);
                let request = Arc::new(ProduceRequest { partitions, ..produce.clone() }.into());
                self.dispatch(channel, &Envelope { request, ..envelope.clone() });
            }
            (_, Some(_)) => self.dispatch(channel, envelope),
            _ if matches!(envelope.produces(), Some((_, Acks::None))) => {
                self.emit_on(channel, ConnectionEventKind::Closed(CloseReason::ProduceFailed));
                self.complete_request(envelope.id, None);
            }
            (request, None) => self.complete_request(envelope.id, Some(request.error_response(error.into()))),
        }
    }

    /// Whether a message arrives now.
    pub(super) fn proceeds(&mut self, channel: Channel, disposition: Disposition) -> bool {
        if disposition == Disposition::Disconnect {
            self.emit_on(channel, ConnectionEventKind::Closed(CloseReason::Reset));
        }
        matches!(disposition, Disposition::Deliver | Disposition::Reject(_))
    }

    /// Puts a rule's error in a response, if it is to have one.
    pub(super) fn inject_error(&mut self, request: MessageId, response: Response) -> Response {
        if !self.fails_response(request, || response.first_error().is_none()) {
            return response;
        }
        let envelope = self.world.connection_handling(request).and_then(|(_, it)| it.in_progress.as_ref());
        envelope.and_then(|(envelope, _)| self.world.failed_response(envelope, response.clone())).unwrap_or(response)
    }
}
