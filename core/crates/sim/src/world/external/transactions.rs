//! Requests to a transaction coordinator, and producer ids.

use super::connections::Channel;
use super::dispatch::{Dispatch, Forward, HandlerReply};
use crate::client::{
    AddOffsetsToTxnRequest, AddPartitionsToTxnRequest, ApiError, ApiKey, ApiResult, EndTxnRequest, ErrorCode,
    InitProducerIdRequest, Request, Response,
};
use crate::event::ConnectionEventKind;
use crate::ids::{PartitionId, ProducerEpoch, ProducerId, ProducerIdAndEpoch, TopicName, TransactionalId};
use crate::state::Body;
use crate::transactions::{
    EndTxn, InitProducerId, TransactionAnswer, TransactionError, TransactionRequest, TransactionVersion,
};
use crate::world::Acting;
use std::collections::BTreeSet;
use std::sync::Arc;

impl Acting<'_> {
    fn forward_to_coordinator(
        &mut self,
        channel: Channel,
        name: &str,
        request: TransactionRequest,
    ) -> ApiResult<Forward> {
        super::handles::check_name(name, ErrorCode::InvalidRequest)?;
        self.world.coordinated_partition(channel.broker, TopicName::TRANSACTIONS, name)?;
        Ok(Forward::of(Body::Transaction { id: self.bind_transactional_id(channel, name)?, said: Arc::new(request) }))
    }

    /// The id in a write, which only a coordinator looks at. An empty one stands for an id that no client has.
    pub(super) fn bind_verified_id(&mut self, channel: Channel, name: &str) -> ApiResult<TransactionalId> {
        self.bind_transactional_id(channel, if name.is_empty() { "\0" } else { name })
    }

    pub(super) fn validate_init_producer_id(
        &mut self,
        channel: Channel,
        request: &InitProducerIdRequest,
    ) -> ApiResult<Dispatch> {
        let expected = request.producer;
        if (expected.id == ProducerId::NONE) != (expected.epoch == ProducerEpoch::NONE) {
            return Err(ErrorCode::InvalidRequest.with_message("send both a producer id and an epoch, or neither"));
        }
        if let Some(name) = &request.transactional_id {
            let init = InitProducerId { timeout_ms: request.transaction_timeout_ms, expected };
            return self
                .forward_to_coordinator(channel, name, TransactionRequest::InitProducerId(init))
                .map(Dispatch::Forward);
        }
        if !self.world.can_issue_producer_id(channel.broker) {
            return Err(ErrorCode::CoordinatorLoadInProgress.into());
        }
        let id = self.world.next_producer_id;
        self.emit_on(channel, ConnectionEventKind::ProducerIdIssued(id));
        Ok(Dispatch::Respond(Response::InitProducerId(Ok(ProducerIdAndEpoch { id, epoch: ProducerEpoch(0) }))))
    }

    /// Adds all of the partitions or none.
    pub(super) fn validate_add_partitions(
        &mut self,
        channel: Channel,
        request: &AddPartitionsToTxnRequest,
    ) -> ApiResult<Dispatch> {
        let cache = self.world.metadata_cache(channel.broker);
        let id = |name| match cache.partition(name)? {
            (id, _) if id.topic.is_internal() => Err(ErrorCode::TopicAuthorizationFailed.into()),
            (id, _) => Ok(id),
        };
        let partitions: Vec<_> = request.partitions.iter().map(id).collect();
        let Ok(ids) = partitions.iter().copied().collect::<ApiResult<_>>() else {
            let results = partitions.iter().map(|id| id.and(Err(ErrorCode::OperationNotAttempted.into())));
            return Ok(Dispatch::Respond(Response::AddPartitionsToTxn(results.collect())));
        };
        let forward = self.forward_to_coordinator(channel, &request.transactional_id, add(request.producer, ids))?;
        Ok(Dispatch::Forward(Forward { partitions, ..forward }))
    }

    pub(super) fn validate_add_offsets(
        &mut self,
        channel: Channel,
        request: &AddOffsetsToTxnRequest,
    ) -> ApiResult<Forward> {
        let home = self.world.partition_for(TopicName::OFFSETS, || request.group_id.clone());
        let home = home.ok_or(ErrorCode::CoordinatorNotAvailable)?;
        self.forward_to_coordinator(channel, &request.transactional_id, add(request.producer, [home].into()))
    }

    pub(super) fn validate_end_txn(
        &mut self,
        channel: Channel,
        request: &EndTxnRequest,
        version: i16,
    ) -> ApiResult<Forward> {
        let version = TransactionVersion::of_end_txn(version);
        let end = EndTxn { producer: request.producer, aborts: !request.committed, version };
        self.forward_to_coordinator(channel, &request.transactional_id, TransactionRequest::EndTxn(end))
    }
}

/// A coordinator calls an empty id invalid, not unknown.
pub(super) fn verification_error(reply: &HandlerReply, error: ErrorCode) -> ApiError {
    let id = match &*reply.envelope.request {
        Request::Produce(it) => it.transactional_id.as_deref(),
        Request::TxnOffsetCommit(it) => Some(it.transactional_id.as_str()),
        _ => None,
    };
    let error = ApiError::from(error);
    if id == Some("") && error.error == ErrorCode::InvalidProducerIdMapping {
        ErrorCode::InvalidRequest.into()
    } else {
        error
    }
}

fn add(producer: ProducerIdAndEpoch, partitions: BTreeSet<PartitionId>) -> TransactionRequest {
    TransactionRequest::AddPartitions { producer, partitions, version: TransactionVersion::V0 }
}

pub(super) fn response(reply: &HandlerReply, answer: TransactionAnswer) -> Response {
    let (request, version) = (&*reply.envelope.request, reply.envelope.header.api_version);
    let knows_fenced = version >= if request.api_key() == ApiKey::InitProducerId { 4 } else { 2 };
    let result = answer.map_err(|error| match error {
        TransactionError::ProducerFenced if !knows_fenced => ErrorCode::InvalidProducerEpoch.into(),
        error => error.into(),
    });
    match request {
        Request::InitProducerId(_) => Response::InitProducerId(result.map(Option::unwrap_or_default)),
        Request::EndTxn(sent) => Response::EndTxn(result.map(|next| next.unwrap_or(sent.producer))),
        Request::AddOffsetsToTxn(_) => Response::AddOffsetsToTxn(result.map(|_| ())),
        _ => Response::AddPartitionsToTxn(reply.for_all(result.map(|_| ()))),
    }
}
