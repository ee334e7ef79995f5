//! Who waits for which answer, and what becomes of a request that gets none.

use crate::command::Link;
use crate::event::{BrokerEvent, EventKind, NetworkEvent};
use crate::ids::{BrokerId, Endpoint, MessageId, MessageKind, PartitionId, Tick};
use crate::rules::controller_contact::ControllerContact;
use crate::rules::produce_retry::RETRY_BACKOFF_MS;
use crate::rules::quorum_timer;
use crate::rules::reconnect::{RECONNECT_BACKOFF_MAX_MS, reconnect_backoff_ms};
use crate::state::Asked;
use crate::world::{
    Acting, Asking, Body, Broker, CONTROLLER_SOCKET_TIMEOUT_MS, ErrorCode, FETCH_BACKOFF_MS, PartitionView,
    REQUEST_TIMEOUT_MS, World,
};

impl Broker {
    /// The state of its request of this kind to the controller, unless that kind is about a partition.
    pub(in crate::world) fn duty(&self, kind: MessageKind) -> Option<&Asking> {
        match kind {
            MessageKind::BrokerRegistration => Some(&self.duties.registration),
            MessageKind::BrokerHeartbeat => Some(&self.duties.heartbeat),
            MessageKind::FetchMetadata => Some(&self.duties.metadata),
            _ => None,
        }
    }

    /// Its requests for markers that wait for an answer.
    pub(in crate::world) fn asked_of_markers(&self) -> impl Iterator<Item = Asked> {
        let markers = self.transactions.values().flat_map(|known| known.markers.values());
        markers.filter_map(Asking::asked)
    }

    fn awaits_marker(&self, request: MessageId) -> bool {
        self.asked_of_markers().any(|asked| asked.request == request)
    }

    /// The kinds of request that are about no partition.
    const DUTIES: [MessageKind; 3] =
        [MessageKind::BrokerRegistration, MessageKind::BrokerHeartbeat, MessageKind::FetchMetadata];

    /// Its requests to the controller that wait for an answer.
    pub(in crate::world) fn asked_of_duty(&self) -> impl Iterator<Item = Asked> {
        Broker::DUTIES.into_iter().filter_map(|kind| self.duty(kind)?.asked())
    }
}

impl Asking {
    /// Whether this request is the one that is waited for.
    #[must_use]
    pub fn waits_for(&self, request: MessageId) -> bool {
        matches!(self, Asking::Asked(asked) if asked.request == request)
    }

    /// When it may be asked again, at the earliest; none while it waits.
    #[must_use]
    pub fn may_ask_at(&self, now: Tick) -> Option<Tick> {
        match self {
            Asking::Idle => Some(now),
            Asking::BackOff { until } => Some(*until),
            Asking::Asked(_) | Asking::AwaitsMetadata => None,
        }
    }
}

impl Body {
    /// The request that this answers.
    #[must_use]
    pub fn request(&self) -> Option<MessageId> {
        match self {
            Body::ProduceResponse { request, .. }
            | Body::FetchResponse { request, .. }
            | Body::OffsetCommitResponse { request, .. }
            | Body::OffsetForLeaderEpochResponse { request, .. }
            | Body::MetadataResponse { request, .. }
            | Body::BrokerRegistrationResponse { request, .. }
            | Body::BrokerHeartbeatResponse { request, .. }
            | Body::FetchMetadataResponse { request, .. }
            | Body::AlterPartitionResponse { request, .. }
            | Body::FetchQuorumResponse { request, .. }
            | Body::TransactionResponse { request, .. }
            | Body::WriteTxnMarkersResponse { request, .. }
            | Body::TxnOffsetCommitResponse { request, .. }
            | Body::ShareAcknowledgeResponse { request, .. }
            | Body::ShareFetchResponse { request, .. }
            | Body::GroupResponse { request, .. } => Some(*request),
            Body::Parts(parts) => parts.first()?.body.request(),
            Body::Produce { .. }
            | Body::Fetch { .. }
            | Body::OffsetCommit { .. }
            | Body::Group { .. }
            | Body::Transaction { .. }
            | Body::WriteTxnMarkers { .. }
            | Body::TxnOffsetCommit { .. }
            | Body::ShareAcknowledge { .. }
            | Body::OffsetForLeaderEpoch { .. }
            | Body::Metadata
            | Body::BrokerRegistration { .. }
            | Body::BrokerHeartbeat { .. }
            | Body::FetchMetadata { .. }
            | Body::AlterPartition { .. }
            | Body::Quorum(_)
            | Body::FetchQuorum(_) => None,
        }
    }
}

impl World {
    /// The partitions for which a client awaits the response, or `None` if the request isn't about partitions.
    fn client_request_partitions(&self, request: MessageId) -> Option<Vec<PartitionId>> {
        let (MessageKind::Produce, Endpoint::Producer(id)) = (request.kind, request.from) else {
            return self.consumer_request_partitions(request);
        };
        let in_flight = self.producers.get(&id)?.accumulator.in_flight.get(request);
        Some(in_flight.into_iter().flat_map(|in_flight| &in_flight.partitions).copied().collect())
    }

    /// How long the sender of a request waits for its answer.
    pub(in crate::world) fn patience_ms(&self, request: MessageId) -> i64 {
        match (request.from, request.kind) {
            (Endpoint::Controller(_), _) => quorum_timer::REQUEST_TIMEOUT_MS,
            (Endpoint::Producer(id), _) => {
                let settings = self.producer_settings(id);
                settings.map_or(REQUEST_TIMEOUT_MS, |settings| i64::from(settings.request_timeout_ms))
            }
            (_, MessageKind::BrokerRegistration | MessageKind::BrokerHeartbeat) => self.broker_heartbeat_ms(),
            (_, MessageKind::FetchMetadata) => quorum_timer::REQUEST_TIMEOUT_MS,
            (_, MessageKind::AlterPartition) => CONTROLLER_SOCKET_TIMEOUT_MS,
            (Endpoint::Consumer(id), kind) => self.consumer_request_timeout_ms(id, kind),
            _ => REQUEST_TIMEOUT_MS,
        }
    }

    /// How long a broker waits after a request that got no answer.
    fn pause_of_broker_ms(&self, id: BrokerId, kind: MessageKind, error: ErrorCode) -> i64 {
        match kind {
            MessageKind::Fetch | MessageKind::OffsetForLeaderEpoch => FETCH_BACKOFF_MS,
            MessageKind::WriteTxnMarkers | MessageKind::AddPartitionsToTxn => RETRY_BACKOFF_MS,
            _ if self.next_controller(id).is_none() => RECONNECT_BACKOFF_MAX_MS,
            MessageKind::BrokerRegistration | MessageKind::BrokerHeartbeat if error == ErrorCode::RequestTimedOut => {
                self.next_contact_ms(ControllerContact::Failed)
            }
            _ => self.next_contact_ms(ControllerContact::NoController),
        }
    }
}

impl Asking {
    fn request(&self) -> Option<MessageId> {
        self.asked().map(|asked| asked.request)
    }
}

impl Acting<'_> {
    /// A client closes the connection, which fails its other requests too (`NetworkClient.handleTimedOutRequests`).
    pub(in crate::world) fn time_out(&mut self, request: MessageId) {
        let others = self.sharing_connection(request);
        self.give_up(request, ErrorCode::RequestTimedOut);
        for other in others {
            if let Some(partition) = self.view().awaited_in(other) {
                self.on(partition, |acting| acting.give_up(other, ErrorCode::RequestTimedOut));
            }
        }
    }

    /// The connection that a request was sent on is gone.
    pub(in crate::world) fn connection_lost(&mut self, request: MessageId) {
        if let Some(partition) = self.view().awaited_in(request) {
            self.on(partition, |acting| acting.give_up(request, ErrorCode::NetworkException));
        }
    }

    fn give_up(&mut self, request: MessageId, error: ErrorCode) {
        let before = self.trigger;
        let pause_ms = match (request.from, error) {
            (Endpoint::Broker(broker), _) => self.world.pause_of_broker_ms(broker, request.kind, error),
            (Endpoint::Controller(_), _) => quorum_timer::RETRY_BACKOFF_MS,
            (client, ErrorCode::NetworkException) => {
                reconnect_backoff_ms(self.view().leader_known(client).map_or(0, |known| known.in_vain))
            }
            _ => 0,
        };
        let retry_at = self.world.tick.plus_ms(pause_ms);
        let partitions = self.view().awaiting(request);
        self.emit_then(EventKind::Network(NetworkEvent::RequestGivenUp { request, error, retry_at }));
        if request.kind.is_of_transaction() || request.kind == MessageKind::TxnOffsetCommit {
            self.transaction_not_heard(request);
            self.trigger = before;
            return;
        }
        match request.from {
            Endpoint::Producer(producer) => {
                if request.kind == MessageKind::Produce {
                    for partition in partitions {
                        self.on(partition, |acting| acting.complete_batch(producer, request, Err(error)));
                    }
                }
            }
            Endpoint::Broker(broker) => self.controller_is_silent(broker, request),
            Endpoint::Consumer(consumer) => self.on_consumer_request_failed(consumer, request, error),
            Endpoint::Controller(_) => {}
        }
        if matches!(request.from, Endpoint::Producer(_)) {
            self.doubt_leader(request.from);
        }
        self.trigger = before;
    }

    /// A controller that does not answer may be gone: the next one is tried.
    fn controller_is_silent(&mut self, id: BrokerId, request: MessageId) {
        let Some(broker) = self.world.brokers.get(&id) else { return };
        let silent = request.to == Endpoint::Controller(broker.duties.controller);
        let next = self.world.next_controller(id).filter(|next| silent && broker.duties.controller != *next);
        if let Some(controller) = next {
            self.emit(EventKind::Broker(BrokerEvent::ControllerKnown { broker: id, controller }));
        }
    }
}

impl PartitionView<'_> {
    /// The partitions about which the sender of a request waits for its answer, ascending.
    pub(in crate::world) fn awaiting(&self, request: MessageId) -> Vec<PartitionId> {
        if let Some(partitions) = self.world.client_request_partitions(request) {
            return partitions;
        }
        let mut all: Vec<PartitionId> = self.others_awaiting(request).collect();
        if self.awaits_here(request) {
            all.insert(all.partition_point(|other| *other < self.id), self.id);
        }
        all
    }

    /// The partition that the request is about, if its sender still waits for the answer: a time-out or a
    /// restart may have come first.
    pub(in crate::world) fn awaited_in(&self, request: MessageId) -> Option<PartitionId> {
        if let Some(partitions) = self.world.client_request_partitions(request) {
            return partitions.iter().find(|id| **id == self.id).or(partitions.first()).copied();
        }
        if self.awaits_here(request) {
            return Some(self.id);
        }
        self.others_awaiting(request).next()
    }

    fn others_awaiting(&self, request: MessageId) -> impl Iterator<Item = PartitionId> {
        let sender = if let Endpoint::Broker(id) = request.from { Some(id) } else { None };
        let active = sender.into_iter().flat_map(move |id| self.world.maybe_awaiting(id, request));
        active.filter(move |other| other.id != self.id && other.state.awaits(request)).map(|other| other.id)
    }

    fn awaits_here(&self, request: MessageId) -> bool {
        let awaited_by_node = match request.from {
            Endpoint::Broker(id) => self.world.brokers.get(&id).is_some_and(|broker| {
                broker.duty(request.kind).is_some_and(|asking| asking.waits_for(request))
                    || broker.awaits_marker(request)
            }),
            Endpoint::Producer(id) => self.world.transacting(id).is_some_and(|at| at.asking.waits_for(request)),
            Endpoint::Consumer(id) => {
                self.world.membership(id).and_then(|at| at.asked).is_some_and(|asked| asked.request == request)
            }
            Endpoint::Controller(id) => {
                self.world.controllers.get(&id).is_some_and(|controller| controller.fetch.waits_for(request))
            }
        };
        awaited_by_node
            || self.world.metadata_refresh(request.from).request.waits_for(request)
            || self.state.awaits(request)
    }

    /// Requests whose answers somebody waits for on this link.
    pub(in crate::world) fn requests_on(&self, link: Link) -> Vec<MessageId> {
        let mut asked = self.requests_to(link.to);
        asked.retain(|request| request.from == link.from);
        asked.dedup();
        asked
    }

    /// Requests whose answers others wait for from here.
    pub(in crate::world) fn requests_to(&self, at: Endpoint) -> Vec<MessageId> {
        let of_brokers = self.brokers().flat_map(|broker| {
            broker.replica.asked().chain(broker.node.asked_of_duty()).chain(broker.node.asked_of_markers())
        });
        let of_producers = self.world.producers.values().flat_map(|producer| {
            let sent = producer.accumulator.in_flight.iter().map(|(request, _)| *request);
            let of_transaction = producer.transacting.as_ref().and_then(|at| at.asking.request());
            sent.chain(self.world.metadata_refresh(producer.id.into()).request.request()).chain(of_transaction)
        });
        let of_consumers = self.consumers().flat_map(|consumer| {
            let asked = consumer.node.in_flight().map(|asked| asked.request);
            asked.chain(self.world.metadata_refresh(consumer.id.into()).request.request())
        });
        let share_consumers = self.world.feature_state().share_consumers.values();
        let of_share_consumers = share_consumers.flat_map(|consumer| &consumer.in_flight);
        let of_controllers = self.world.controllers.values().filter_map(|controller| controller.fetch.request());
        of_brokers
            .map(|asked| asked.request)
            .chain(of_producers)
            .chain(of_consumers)
            .chain(of_share_consumers.map(|pending| pending.asked.request))
            .chain(of_controllers)
            .chain(self.others().flat_map(|other| other.state.asked()))
            .filter(|request| request.to == at)
            .collect()
    }
}
