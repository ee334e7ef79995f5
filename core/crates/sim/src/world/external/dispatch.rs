//! Turns an external request into the message that a simulated client would send, and the reply into a response.

use super::connections::Channel;
use crate::client::{ApiResult, CloseReason, Envelope, ErrorCode, ProduceRequest, Request, Response, TopicPartition};
use crate::event::ConnectionEventKind;
use crate::groups::GroupRequest;
use crate::ids::{BrokerId, PartitionId};
use crate::pairs::InOrder;
use crate::state::connection::Validated;
use crate::state::{Body, Message, RequestFields};
use crate::world::{Acting, Part, World};
use std::collections::BTreeMap;
use std::sync::Arc;

pub(super) enum Dispatch {
    Respond(Response),
    Forward(Forward),
    Delayed,
}

/// A request in the handlers' terms.
#[derive(Default)]
pub(super) struct Forward {
    /// For each partition in the request: its id, or why it is left out.
    pub partitions: Vec<ApiResult<PartitionId>>,
    pub parts: Vec<Part>,
    pub fields: Option<RequestFields>,
}

impl Forward {
    pub(super) fn of(body: Body) -> Self {
        Forward { parts: vec![Part { partition: PartitionId::FIRST, body }], ..Forward::default() }
    }
}

/// What the handlers replied to a [`Forward`].
pub(super) struct HandlerReply<'a> {
    pub broker: BrokerId,
    pub envelope: &'a Envelope,
    pub partitions: &'a [ApiResult<PartitionId>],
    pub parts: &'a [Part],
}

impl HandlerReply<'_> {
    /// A result for each partition in the request. A handler only omits one whose topic it has deleted meanwhile.
    pub(super) fn by_partition<T>(
        &self,
        convert: impl Fn(PartitionId, &Body) -> Option<ApiResult<T>>,
    ) -> Vec<ApiResult<T>> {
        let bodies: BTreeMap<_, _> = self.parts.iter().map(|part| (part.partition, &part.body)).in_order();
        let result = |id| bodies.get(&id).and_then(|body| convert(id, body));
        self.partitions
            .iter()
            .map(|id| result((*id)?).unwrap_or(Err(ErrorCode::UnknownTopicOrPartition.into())))
            .collect()
    }

    /// Gives one result to every partition that was forwarded.
    pub(super) fn for_all(&self, result: ApiResult<()>) -> Vec<ApiResult<()>> {
        self.partitions.iter().map(|id| id.and(result)).collect()
    }

    pub(super) fn body(&self) -> Option<&Body> {
        self.parts.first().map(|part| &part.body)
    }
}

impl World {
    /// Forwards a part for each partition that the broker knows and `to_body` accepts.
    pub(super) fn forward_partitions<T>(
        &self,
        broker: BrokerId,
        items: &[(TopicPartition, T)],
        mut fields: RequestFields,
        mut to_body: impl FnMut(PartitionId, &T, &mut RequestFields) -> ApiResult<Body>,
    ) -> Forward {
        let (topics, mut bodies) = (self.metadata_cache(broker), BTreeMap::new());
        let partitions = items.iter().map(|(name, item)| {
            let (id, known) = topics.partition(name)?;
            if bodies.contains_key(&id) {
                return Err(ErrorCode::InvalidRequest.with_message("the request lists this partition twice"));
            }
            bodies.insert(id, to_body(id, item, &mut fields)?);
            fields.topic_ids.insert(id, known.topic_id);
            Ok(id)
        });
        let partitions = partitions.collect();
        let parts = bodies.into_iter().map(|(partition, body)| Part { partition, body }).collect();
        Forward { partitions, parts, fields: Some(fields) }
    }

    fn to_response(&self, reply: &HandlerReply) -> Response {
        let request = &*reply.envelope.request;
        match (request, reply.body()) {
            (Request::Produce(_), _) => self.produce_response(reply),
            (Request::Fetch(_), _) => self.fetch_response(reply),
            (Request::OffsetForLeaderEpoch(_), _) => super::fetch::epoch_end_response(reply),
            (Request::OffsetCommit(_), _) => Response::OffsetCommit(super::offsets::commit_results(reply)),
            (Request::TxnOffsetCommit(_), _) => Response::TxnOffsetCommit(super::offsets::commit_results(reply)),
            (_, Some(Body::GroupResponse { answer, .. })) => self.group_response(reply, answer),
            (_, Some(Body::TransactionResponse { answer, .. })) => super::transactions::response(reply, *answer),
            _ => request.error_response(ErrorCode::UnknownServerError.into()),
        }
    }
}

impl Acting<'_> {
    pub(super) fn dispatch(&mut self, channel: Channel, envelope: &Envelope) {
        let (id, broker) = (envelope.id, channel.broker);
        let dispatch = self.validate(channel, envelope);
        let has_error = !matches!(&dispatch, Ok(Dispatch::Forward(it)) if it.partitions.iter().all(Result::is_ok));
        let response = match dispatch {
            Err(error) => Some(envelope.request.error_response(error)),
            Ok(Dispatch::Respond(response)) => Some(response),
            Ok(Dispatch::Delayed) => None,
            Ok(Dispatch::Forward(Forward { partitions, parts, .. })) if parts.is_empty() => {
                Some(self.world.to_response(&HandlerReply { broker, envelope, partitions: &partitions, parts: &[] }))
            }
            Ok(Dispatch::Forward(Forward { partitions, parts, fields })) => {
                let fields = fields.map(Arc::new);
                let validated = Validated { partitions, fields: fields.clone() };
                self.emit_on(channel, ConnectionEventKind::RequestValidated(id, validated));
                let message =
                    Message { id, partition: PartitionId::FIRST, body: Body::Parts(parts), routine: false, fields };
                self.handle_request(broker, &message);
                None
            }
        };
        if matches!(*envelope.request, Request::Produce(ProduceRequest { acks: 0, .. })) {
            self.close_connections(CloseReason::ProduceFailed, &|it| has_error && it.is_handling(id));
            self.complete_request(id, None);
        } else if response.is_some() {
            self.complete_request(id, response);
        }
    }

    fn validate(&mut self, channel: Channel, envelope: &Envelope) -> ApiResult<Dispatch> {
        let (broker, version) = (channel.broker, envelope.header.api_version);
        if !envelope.request.api_key().versions().contains(&version) {
            return Err(ErrorCode::UnsupportedVersion.into());
        }
        self.world.check_memory_reserve(envelope.request.api_key())?;
        let respond = |response| Ok(Dispatch::Respond(response));
        let forward = match &*envelope.request {
            Request::Admin(_, it) => {
                let result = self.handle_share_or_admin(channel, envelope.id, it).transpose();
                return Ok(result.map(Response::admin).map_or(Dispatch::Delayed, Dispatch::Respond));
            }
            Request::Metadata(it) => {
                self.auto_create_topics(channel, it);
                return respond(self.world.metadata_cache(broker).metadata(it));
            }
            Request::FindCoordinator(it) => return respond(self.world.metadata_cache(broker).find_coordinator(it)),
            Request::ListOffsets(it) => return respond(self.world.list_offsets(broker, it, version)),
            Request::OffsetFetch(it) => return respond(self.world.offset_fetch(broker, it, version)),
            Request::InitProducerId(it) => return self.validate_init_producer_id(channel, it),
            Request::AddPartitionsToTxn(it) => return self.validate_add_partitions(channel, it),
            Request::Produce(it) => self.validate_produce(channel, it, envelope)?,
            Request::Fetch(it) => self.world.validate_fetch(broker, it),
            Request::OffsetForLeaderEpoch(it) => self.world.validate_offset_for_leader_epoch(broker, it),
            Request::OffsetCommit(it) => {
                let validate = |acting: &mut Self| acting.validate_offset_commit(channel, it, version);
                return Ok(self.with_known_partitions(channel, it, Response::OffsetCommit, validate));
            }
            Request::TxnOffsetCommit(it) => {
                let validate = |acting: &mut Self| acting.validate_txn_offset_commit(channel, it, version);
                return Ok(self.with_known_partitions(channel, &it.commit, Response::TxnOffsetCommit, validate));
            }
            Request::JoinGroup(it) => self.validate_join(channel, it, version)?,
            Request::SyncGroup(it) => self.validate_sync(channel, it, version)?,
            Request::Heartbeat(it) => self.forward_from_member(channel, &it.member, GroupRequest::Heartbeat)?,
            Request::LeaveGroup(it) => return self.validate_leave(channel, it, envelope),
            Request::ConsumerGroupHeartbeat(it) => self.validate_consumer_heartbeat(channel, it, envelope)?,
            Request::AddOffsetsToTxn(it) => self.validate_add_offsets(channel, it)?,
            Request::EndTxn(it) => self.validate_end_txn(channel, it, version)?,
        };
        Ok(Dispatch::Forward(forward))
    }

    /// Takes the place of sending a message.
    pub(in crate::world) fn respond_externally(&mut self, body: Body) {
        let Some(id) = body.request() else { return };
        let parts = if let Body::Parts(parts) = body { parts } else { vec![Part { partition: self.partition, body }] };
        let response = self.world.connection_handling(id).and_then(|(_, connection)| {
            let (envelope, partitions) = connection.in_progress.as_ref()?;
            Some(self.world.to_response(&HandlerReply {
                broker: connection.broker,
                envelope,
                partitions,
                parts: &parts,
            }))
        });
        self.complete_request(id, response);
    }
}
