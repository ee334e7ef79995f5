//! Fault rules for the messages of simulated clients.

use super::{Disposition, RequestFacts};
use crate::client::{ApiKey, ErrorCode};
use crate::command::Acks;
use crate::event::{EventKind, NetworkEvent};
use crate::features::{FaultAction, FaultRefusal, FaultRule, Stage};
use crate::groups::classic::{Answer, GroupError};
use crate::groups::consumer::ConsumerGroupError;
use crate::groups::{GroupAnswer, GroupRequest, Who};
use crate::ids::{BrokerId, Endpoint, GroupId, MessageId, MessageKind, PartitionId, Tick};
use crate::pairs::sort_by_key;
use crate::transactions::{TransactionError, TransactionRequest};
use crate::world::network::connections::shares_connection;
use crate::world::{Acting, Body, Message, Part, World};
use std::sync::Arc;

#[rustfmt::skip]
const PRODUCER_APIS: &[ApiKey] = &[
    ApiKey::Metadata, ApiKey::Produce, ApiKey::InitProducerId, ApiKey::AddPartitionsToTxn, ApiKey::TxnOffsetCommit,
    ApiKey::EndTxn,
];
#[rustfmt::skip]
const CONSUMER_APIS: &[ApiKey] = &[
    ApiKey::Metadata, ApiKey::Fetch, ApiKey::OffsetForLeaderEpoch, ApiKey::OffsetCommit, ApiKey::JoinGroup,
    ApiKey::SyncGroup, ApiKey::Heartbeat, ApiKey::LeaveGroup, ApiKey::ConsumerGroupHeartbeat,
];

fn group_answer(api: ApiKey, error: ErrorCode) -> Option<GroupAnswer> {
    let error = match (error, api) {
        (ErrorCode::NotCoordinator, _) => return Some(GroupAnswer::NotCoordinator),
        (ErrorCode::CoordinatorNotAvailable | ErrorCode::CoordinatorLoadInProgress, _) => {
            return Some(GroupAnswer::Unavailable(error));
        }
        (ErrorCode::FencedInstanceId, ApiKey::ConsumerGroupHeartbeat) => {
            return Some(GroupAnswer::Consumer(Err(ConsumerGroupError::FencedInstanceId)));
        }
        (ErrorCode::UnknownMemberId, ApiKey::ConsumerGroupHeartbeat) => {
            return Some(GroupAnswer::Consumer(Err(ConsumerGroupError::UnknownMemberId)));
        }
        (ErrorCode::FencedMemberEpoch, _) => {
            return Some(GroupAnswer::Consumer(Err(ConsumerGroupError::FencedMemberEpoch)));
        }
        (ErrorCode::UnknownMemberId, _) => GroupError::UnknownMemberId,
        (ErrorCode::FencedInstanceId, _) => GroupError::FencedInstanceId,
        (ErrorCode::IllegalGeneration, _) => GroupError::IllegalGeneration,
        (ErrorCode::RebalanceInProgress, _) => GroupError::RebalanceInProgress,
        _ => return None,
    };
    Some(match api {
        ApiKey::JoinGroup | ApiKey::SyncGroup => GroupAnswer::Classic(Answer::Refused { error, member: None }),
        _ => GroupAnswer::Heard(Err(error)),
    })
}

/// `None` if simulated clients don't know the error.
fn error_body(request: MessageId, api: ApiKey, error: ErrorCode) -> Option<Body> {
    Some(match api {
        ApiKey::Produce => Body::ProduceResponse { request, answer: Err(error) },
        // `poll()` throws, and what happens then is up to the application.
        ApiKey::Fetch if error == ErrorCode::CorruptMessage => return None,
        ApiKey::Fetch => Body::FetchResponse { request, answer: Err(error) },
        ApiKey::OffsetForLeaderEpoch => Body::OffsetForLeaderEpochResponse { request, answer: Err(error) },
        ApiKey::OffsetCommit => Body::OffsetCommitResponse { request, answer: Err(error) },
        ApiKey::TxnOffsetCommit => Body::TxnOffsetCommitResponse { request, answer: Err(error) },
        ApiKey::InitProducerId | ApiKey::AddPartitionsToTxn | ApiKey::EndTxn => {
            let known = [
                TransactionError::ConcurrentTransactions,
                TransactionError::CoordinatorLoadInProgress,
                TransactionError::CoordinatorNotAvailable,
                TransactionError::InvalidProducerIdMapping,
                TransactionError::InvalidTxnState,
                TransactionError::NotCoordinator,
                TransactionError::ProducerFenced,
            ];
            Body::TransactionResponse { request, answer: Err(known.into_iter().find(|it| it.name() == error.name())?) }
        }
        _ => Body::GroupResponse { request, answer: Arc::new(group_answer(api, error)?) },
    })
}

pub(super) fn knows_error(api: ApiKey, error: ErrorCode) -> bool {
    let anywhere = Endpoint::Broker(BrokerId(1));
    error_body(MessageId { kind: MessageKind::Metadata, from: anywhere, to: anywhere, count: 0 }, api, error).is_some()
}

fn has_succeeded(response: &Body) -> bool {
    match response {
        Body::Parts(parts) => parts.iter().all(|part| has_succeeded(&part.body)),
        Body::ProduceResponse { answer, .. } | Body::OffsetCommitResponse { answer, .. } => answer.is_ok(),
        Body::TxnOffsetCommitResponse { answer, .. } => answer.is_ok(),
        Body::TransactionResponse { answer, .. } => answer.is_ok(),
        _ => false,
    }
}

/// The request that a message is or answers.
fn leg(message: &Message) -> (MessageId, Stage) {
    message.body.request().map_or((message.id, Stage::Request), |request| (request, Stage::Response))
}

/// A request's API, and the member that it says it is from.
fn classify(body: &Body) -> Option<(ApiKey, Option<Who>)> {
    let who = |member: &str, instance: &Option<String>, generation| {
        Some(Who { member: member.to_owned(), instance: instance.clone(), generation })
    };
    Some(match body {
        Body::Metadata => (ApiKey::Metadata, None),
        Body::Produce { .. } => (ApiKey::Produce, None),
        Body::Fetch { .. } => (ApiKey::Fetch, None),
        Body::OffsetForLeaderEpoch { .. } => (ApiKey::OffsetForLeaderEpoch, None),
        Body::OffsetCommit { who, .. } => (ApiKey::OffsetCommit, who.as_deref().cloned()),
        Body::TxnOffsetCommit { said, .. } => (ApiKey::TxnOffsetCommit, said.who.as_deref().cloned()),
        Body::Transaction { said, .. } => match **said {
            TransactionRequest::InitProducerId(_) => (ApiKey::InitProducerId, None),
            TransactionRequest::EndTxn(_) => (ApiKey::EndTxn, None),
            _ => (ApiKey::AddPartitionsToTxn, None),
        },
        Body::Group { said, .. } => match &**said {
            GroupRequest::Join(join) => (ApiKey::JoinGroup, who(&join.member, &join.instance, -1)),
            GroupRequest::Sync { who, .. } => (ApiKey::SyncGroup, Some(who.clone())),
            GroupRequest::Heartbeat(who) => (ApiKey::Heartbeat, Some(who.clone())),
            GroupRequest::Leave(who) => (ApiKey::LeaveGroup, Some(who.clone())),
            GroupRequest::Consumer(it) => {
                (ApiKey::ConsumerGroupHeartbeat, who(&it.member, &it.instance, it.epoch).filter(|_| it.epoch > 0))
            }
        },
        _ => return None,
    })
}

impl World {
    /// Refuses a rule that only simulated clients could match, unless they can.
    pub(super) fn check_reach(&self, rule: &FaultRule) -> Result<(), FaultRefusal> {
        let producers = self.producers.keys().map(|id| (Endpoint::from(*id), PRODUCER_APIS));
        let consumers = self.consumers.keys().map(|id| {
            // Rules don't see a share consumer's requests.
            (Endpoint::from(*id), if self.share_consumer(*id).is_some() { &[] } else { CONSUMER_APIS })
        });
        let is_named = |(client, _): &(Endpoint, _)| rule.filter.client_id == Some(self.client_id(*client));
        let apis = match producers.chain(consumers).find(is_named) {
            Some((_, apis)) => apis.to_vec(),
            None if self.is_served() || self.has_external_clients() => return Ok(()),
            None => [PRODUCER_APIS, CONSUMER_APIS].concat(),
        };
        let api = apis.into_iter().find(|api| rule.filter.api.is_none_or(|wanted| wanted == *api));
        match (api, &rule.action) {
            (None, _) => Err(FaultRefusal::RequestNotSimulated),
            (Some(api), FaultAction::Fail(error)) if !knows_error(api, *error) => Err(FaultRefusal::ErrorNotSimulated),
            _ => Ok(()),
        }
    }

    /// Whether a rule has taken one of this client's fetches, or could match one.
    pub(in crate::world) fn intercepts_fetches_of(&self, client: Endpoint) -> bool {
        let mut filters = self.faults().rules.iter().filter(|it| !it.is_exhausted()).map(|it| &it.rule.filter);
        self.faults().interceptions.iter().any(|(id, _)| (id.kind, id.from) == (MessageKind::Fetch, client))
            || filters.any(|filter| {
                filter.api.is_none_or(|api| api == ApiKey::Fetch)
                    && filter.client_id.as_ref().is_none_or(|id| *id == self.client_id(client))
            })
    }

    fn client_id(&self, client: Endpoint) -> String {
        let Endpoint::Consumer(id) = client else { return self.names.resolve(client) };
        let own = self.consumers.get(&id).and_then(|consumer| consumer.settings.member?.client_id);
        own.map_or_else(|| self.names.resolve(client), |id| self.names.resolve(id))
    }

    fn describe_message(&self, message: &Message) -> Option<RequestFacts> {
        let (id, (_, body)) = (message.id, message.parts().next()?);
        let (api, member) =
            classify(body).filter(|_| matches!(id.from, Endpoint::Producer(_) | Endpoint::Consumer(_)))?;
        let fields = message.fields();
        let topics = match body {
            Body::Metadata => self.requested_topics(id.from),
            Body::Group { .. } => Vec::new(),
            Body::TxnOffsetCommit { said, .. } => said.offsets.iter().map(|(partition, _)| partition.topic).collect(),
            Body::Transaction { said, .. } => match &**said {
                TransactionRequest::AddPartitions { partitions, .. } => partitions.iter().map(|it| it.topic).collect(),
                _ => Vec::new(),
            },
            _ => message.parts().map(|(partition, _)| partition.topic).collect(),
        };
        let group = fields.group.map(|group| match group {
            GroupId::Named(group) => self.names.resolve(group),
            GroupId::Alone(consumer) => self.names.resolve(consumer),
        });
        let transaction =
            if let Body::Transaction { id, .. } = body { Some(*id) } else { fields.transaction.map(|it| it.id) };
        Some(RequestFacts {
            id,
            api,
            connection: None,
            partitions: message.parts().map(|(partition, _)| partition).collect(),
            client_id: self.client_id(id.from),
            topics,
            groups: group.into_iter().collect(),
            transactional_ids: transaction.map(|id| self.names.resolve(id)).into_iter().collect(),
            member,
            acks: fields.acks,
            requires_stable: false,
            is_idempotent: matches!(body, Body::Produce { batch, .. } if batch.batch.producer_id.0 >= 0),
        })
    }

    /// Whether the client has closed the request's connection, by giving up or by ending.
    fn is_abandoned(&self, request: MessageId) -> bool {
        let acks = self.network.on_the_way.get(&request).and_then(|it| it.message.fields().acks);
        match (request.from, acks) {
            (Endpoint::Producer(id), Some(Acks::None)) => self.producers.get(&id).is_none_or(|it| it.ended),
            _ => self.partition(PartitionId::FIRST).awaited_in(request).is_none(),
        }
    }

    /// When the rules let a message arrive. A connection keeps its order, so it also waits for those before it.
    #[must_use]
    pub fn message_released_at(&self, message: &Message) -> Option<Tick> {
        let mut latest = Tick::ZERO;
        for (other, _) in self.faults().interceptions.iter().filter(|(_, it)| it.connection.is_none()) {
            let (request, stage) = leg(message);
            if *other == request || shares_connection(*other, request) {
                match self.released_at(*other, stage) {
                    Some(at) if *other == request || at <= latest => latest = latest.max(at),
                    _ if self.is_abandoned(*other) => {}
                    at => latest = latest.max(at?),
                }
            }
        }
        Some(latest)
    }
}

impl Acting<'_> {
    /// Returns whether the message still has to be delivered now.
    pub(in crate::world) fn passes_rules(&mut self, message: &Arc<Message>) -> bool {
        if self.world.faults().is_idle() {
            return true;
        }
        let (request, stage) = leg(message);
        if self.world.released_at(request, stage).is_none() && self.world.is_abandoned(request) {
            self.emit(EventKind::Network(NetworkEvent::MessageDropped { message: Arc::clone(message) }));
            return false;
        }
        let disposition = match stage {
            Stage::Request => self.intercept_request(request, |world| {
                world.describe_message(&world.network.on_the_way.get(&request)?.message)
            }),
            Stage::Response => self.intercept_response(request),
        };
        match disposition {
            Disposition::Deliver => return true,
            Disposition::Defer => {}
            Disposition::Disconnect => self.reset_connection(request),
            Disposition::Reject(error) => self.reject_message(message, error),
        }
        false
    }

    /// Loses everything that is in flight on a request's connection, and fails the requests that wait on it.
    fn reset_connection(&mut self, request: MessageId) {
        let mut requests = self.sharing_connection(request);
        requests.insert(0, request);
        let in_flight = self.world.network.on_the_way.values().map(|travel| &travel.message);
        for message in Vec::from_iter(in_flight.filter(|it| requests.contains(&leg(it).0)).cloned()) {
            self.on(message.partition, |acting| {
                acting.emit(EventKind::Network(NetworkEvent::MessageDropped { message }))
            });
        }
        requests.into_iter().for_each(|request| self.connection_lost(request));
    }

    fn reject_message(&mut self, message: &Arc<Message>, error: ErrorCode) {
        let (id, network) = (message.id, &self.world.network);
        let (Endpoint::Broker(broker), Some(taken)) = (id.to, network.faults.interceptions.get(&id).cloned()) else {
            return;
        };
        self.emit_then(EventKind::Network(NetworkEvent::MessageDelivered { message: Arc::clone(message) }));
        let (failing, others): (Vec<_>, Vec<_>) = message
            .parts()
            .map(|(partition, body)| Part { partition, body: body.clone() })
            .partition(|part| taken.partitions.contains(&part.partition));
        if !others.is_empty() {
            self.handle_request(broker, &Message { body: Body::Parts(others), ..(**message).clone() });
        } else if let Some(body) = error_body(id, taken.api, error).filter(|_| taken.expects_response) {
            self.send(id.to, id.from, body, false);
        }
        for Part { partition, body } in failing {
            if let Body::Produce { batch, acks: Acks::None, .. } = body {
                self.on(partition, |acting| acting.close_after_rejecting(broker, id, &batch, error));
            }
        }
    }

    /// The response with a rule's error in it, if it is to have one.
    pub(in crate::world) fn with_injected_error(&mut self, response: &Body) -> Option<Body> {
        let request = response.request().filter(|request| self.fails_response(*request, || has_succeeded(response)))?;
        let (error, taken) = self.world.injected_error(request)?;
        let failure = error_body(request, taken.api, error)?;
        let mut parts = match response {
            Body::Parts(parts) => parts.clone(),
            _ if !super::fails_by_partition(taken.api) => Vec::new(),
            body => vec![Part { partition: self.partition, body: body.clone() }],
        };
        parts.retain(|part| !taken.partitions.contains(&part.partition));
        parts.extend(taken.partitions.iter().map(|&partition| Part { partition, body: failure.clone() }));
        sort_by_key(&mut parts, |part| part.partition);
        Some(if parts.len() > 1 { Body::Parts(parts) } else { failure })
    }
}
