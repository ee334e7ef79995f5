//! Carries external requests and responses over the simulated links (Kafka: `SocketServer`).

use crate::client::{
    CLIENT_ID_BYTES_MAX, CONNECTIONS_PER_BROKER_MAX, CloseReason, ConnectionError, ConnectionId, Envelope, Input,
    NodeId, QUEUED_MESSAGES_MAX, Request, RequestHeader, Response, ResponseEnvelope,
};
use crate::command::Link;
use crate::event::{ConnectionEvent, ConnectionEventKind, EventKind, ProducerEvent};
use crate::features::Stage;
use crate::ids::{BrokerId, Endpoint, EventId, MessageId, MessageKind, ProducerIndex, Tick};
use crate::state::Process;
use crate::state::connection::Connection;
use crate::world::{Acting, World};
use std::sync::Arc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::world) enum Step {
    DeliverResponse,
    ReadRequest,
    Resume,
    Close,
}

/// The ends of a connection, which every event of it names.
#[derive(Clone, Copy, Debug)]
pub(super) struct Channel {
    pub connection: ConnectionId,
    pub client: ProducerIndex,
    pub broker: BrokerId,
}

impl Channel {
    pub(super) fn of(id: ConnectionId, connection: &Connection) -> Self {
        Channel { connection: id, client: connection.client, broker: connection.broker }
    }
}

fn response_kind(request: MessageKind) -> MessageKind {
    MessageKind::ALL[request as usize + 1]
}

impl World {
    /// What happens next on a connection, and when.
    pub(in crate::world) fn next_step(&self, connection: &Connection) -> Option<(Tick, Step)> {
        let (link, is_closed) = (connection.link(), connection.is_closed_by_client);
        let arrival = |due: Tick, request, stage| Some(due.max(self.released_at(request, stage)?));
        let request_due = connection.requests.front().and_then(|(due, it)| arrival(*due, it.id, Stage::Request));
        // A request that a rule is holding goes with its client.
        if connection.has_lost_message || is_closed && request_due.is_none() {
            // A reset doesn't cross a cut link either.
            let is_cut = [link, link.back()].iter().any(|link| self.network.cut.contains_key(link));
            return (is_closed || !is_cut).then_some((self.tick, Step::Close));
        }
        if connection.requests.is_empty() && connection.responses.is_empty() && connection.delayed.is_none() {
            return None;
        }
        let is_open = |link| !self.network.held.contains_key(&link);
        let is_muted = connection.in_progress.is_some() && !is_closed || connection.delayed.is_some();
        let can_read = || !is_muted && is_open(link) && self.process(link.to) == Process::Up;
        let request = request_due.filter(|_| can_read()).map(|at| (at, Step::ReadRequest));
        let response = connection.responses.front().filter(|_| !is_closed && is_open(link.back()));
        let response_due = response.and_then(|(due, request, _)| arrival(*due, *request, Stage::Response));
        let resume = connection.delayed.as_ref().and_then(|it| self.resume_time(connection.broker, it));
        let request = request.or(resume.map(|at| (at, Step::Resume)));
        request.into_iter().chain(response_due.map(|at| (at, Step::DeliverResponse))).min()
    }

    /// How many of a connection's requests its broker hasn't completed.
    #[must_use]
    pub fn pending_requests(&self, id: ConnectionId) -> usize {
        self.network.external.open.get(&id).map_or(0, |it| it.requests.len() + usize::from(it.in_progress.is_some()))
    }

    fn open_connection(&self, id: ConnectionId) -> Result<&Connection, ConnectionError> {
        let connection = self.network.external.open.get(&id).filter(|it| !it.is_closed_by_client);
        connection.map(Arc::as_ref).ok_or(ConnectionError::Closed)
    }

    pub(super) fn connection_handling(&self, request: MessageId) -> Option<(ConnectionId, &Connection)> {
        self.network.external.open.iter().find(|(_, it)| it.is_handling(request)).map(|(id, it)| (*id, &**it))
    }
}

impl Acting<'_> {
    pub(super) fn emit_on(&mut self, channel: Channel, kind: ConnectionEventKind) -> EventId {
        let event = ConnectionEvent { connection: channel.connection, broker: channel.broker, kind };
        self.emit(EventKind::Producer(channel.client, ProducerEvent::External(event)))
    }

    pub(super) fn submit(&mut self, input: &Input) -> Result<(), ConnectionError> {
        match input {
            Input::StartClock(at) => _ = self.emit(EventKind::TimePassed { ms: (at.0 - self.world.tick.0).max(0) }),
            Input::Connect { client_id, node } => self.accept(client_id, *node)?,
            Input::Send(id, header, request) => self.enqueue_request(*id, *header, request)?,
            Input::Close(id) => {
                self.emit_on(Channel::of(*id, self.world.open_connection(*id)?), ConnectionEventKind::ClosedByClient);
            }
        }
        Ok(())
    }

    fn accept(&mut self, client_id: &str, node: NodeId) -> Result<(), ConnectionError> {
        let (world, external) = (&*self.world, &self.world.network.external);
        let broker = world.brokers.keys().copied().find(|id| world.node_id(*id) == node);
        let broker = broker.ok_or(ConnectionError::UnknownNode(node))?;
        if !world.accepts_connections(broker) {
            return Err(ConnectionError::Refused(node));
        }
        if external.open.values().filter(|it| it.broker == broker).count() >= CONNECTIONS_PER_BROKER_MAX {
            return Err(ConnectionError::TooManyConnections(node));
        }
        if client_id.len() > CLIENT_ID_BYTES_MAX {
            return Err(ConnectionError::ClientIdTooLong);
        }
        let client_id = world.effective_client_id(client_id);
        let id = world.client_handle(client_id).ok_or(ConnectionError::TooManyClients)?;
        let channel =
            Channel { connection: ConnectionId(external.next_connection), client: ProducerIndex(id.index), broker };
        if world.names.get(id) != Some(client_id) {
            self.emit_on(channel, ConnectionEventKind::NameBound { id, name: client_id.to_owned() });
        }
        self.emit_on(channel, ConnectionEventKind::Opened);
        Ok(())
    }

    fn enqueue_request(
        &mut self,
        id: ConnectionId,
        header: RequestHeader,
        request: &Arc<Request>,
    ) -> Result<(), ConnectionError> {
        let (connection, external) = (self.world.open_connection(id)?, &self.world.network.external);
        if connection.requests.len() + connection.responses.len() >= QUEUED_MESSAGES_MAX {
            return Err(ConnectionError::QueueFull);
        }
        let (channel, link) = (Channel::of(id, connection), connection.link());
        let kind = request.api_key().message_kind().unwrap_or(MessageKind::Metadata);
        let id = MessageId { kind, from: link.from, to: link.to, count: external.next_request };
        let batches = if let Request::Produce(produce) = &**request { produce.partitions.as_slice() } else { &[] };
        let count: usize = batches.iter().map(|(_, batch)| batch.decoded().records.len()).sum();
        let records = external.next_record..external.next_record.wrapping_add(count as u32);
        let envelope = Envelope { header, request: Arc::clone(request), id, records };
        self.emit_on(channel, ConnectionEventKind::RequestSent { envelope, due: self.due(link, id) });
        Ok(())
    }

    pub(in crate::world) fn poll_connection(&mut self, id: ConnectionId) {
        let Some(connection) = self.world.network.external.open.get(&id) else { return };
        let (channel, link) = (Channel::of(id, connection), connection.link());
        match self.world.next_step(connection) {
            Some((_, Step::ReadRequest)) => {
                let envelope = connection.requests[0].1.clone();
                if self.arrives(channel, envelope.request.api_key().message_kind(), link) {
                    self.read_request(channel, &envelope);
                }
            }
            Some((_, Step::DeliverResponse)) => {
                let (_, request, response) = connection.responses[0].clone();
                if self.arrives(channel, response.api_key.message_kind().map(response_kind), link.back()) {
                    let disposition = self.intercept_response(request);
                    if self.proceeds(channel, disposition) {
                        self.emit_on(channel, ConnectionEventKind::ResponseReceived(response));
                    }
                }
            }
            Some((_, Step::Resume)) => {
                if let Some(((envelope, _), delayed)) = connection.in_progress.clone().zip(connection.delayed.clone()) {
                    self.resume_admin(channel, &envelope, &delayed);
                }
            }
            Some((_, Step::Close)) => {
                let reason = if connection.is_closed_by_client { CloseReason::ByClient } else { CloseReason::Reset };
                self.emit_on(channel, ConnectionEventKind::Closed(reason));
            }
            None => {}
        }
    }

    /// Whether a message survives its link. If not, the loss is recorded.
    fn arrives(&mut self, channel: Channel, kind: Option<MessageKind>, link: Link) -> bool {
        let network = &self.world.network;
        let is_dropped = kind.is_some_and(|kind| network.drop_next.contains_key(&(kind, link.from, link.to)));
        let is_lost = is_dropped || network.cut.contains_key(&link);
        if is_lost {
            self.emit_on(channel, ConnectionEventKind::MessageLost { kind, link });
        }
        !is_lost
    }

    /// Ends the broker's work on a request, even if its connection has closed since.
    pub(super) fn complete_request(&mut self, id: MessageId, response: Option<Response>) {
        let (Endpoint::Producer(client), Endpoint::Broker(broker)) = (id.from, id.to) else { return };
        let response = response.map(|response| self.inject_error(id, response));
        let handling = self.world.connection_handling(id);
        let response = handling.zip(response).and_then(|((_, connection), response)| {
            let (Envelope { header, request, .. }, partitions) = connection.in_progress.as_ref()?;
            let link = connection.link().back();
            let due = self.due(link, MessageId { kind: response_kind(id.kind), from: link.from, to: link.to, ..id });
            let (api_key, correlation_id) = (request.api_key(), header.correlation_id);
            let record_errors = self.world.record_errors(request, partitions, &response);
            Some((due, ResponseEnvelope { api_key, correlation_id, response: Arc::new(response), record_errors }))
        });
        let connection = handling.map_or(ConnectionId::CLOSED, |(id, _)| id);
        self.emit_on(Channel { connection, client, broker }, ConnectionEventKind::RequestCompleted { id, response });
    }

    pub(in crate::world) fn close_connections(
        &mut self,
        reason: CloseReason,
        is_affected: &dyn Fn(&Connection) -> bool,
    ) {
        let affected = self.world.network.external.open.iter().filter(|(_, it)| is_affected(it));
        for channel in affected.map(|(id, it)| Channel::of(*id, it)).collect::<Vec<_>>() {
            self.emit_on(channel, ConnectionEventKind::Closed(reason));
        }
    }
}
