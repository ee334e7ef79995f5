//! What the brokers have seen of each client id: its connections, its requests and its records.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use kafka_lab_sim::client::admin::AdminRequest;
use kafka_lab_sim::client::{
    ApiKey, CloseReason, ConnectionId, EXTERNAL_PRODUCER, Envelope, ErrorCode, Request, Response,
};
use kafka_lab_sim::event::{ConnectionEvent, ConnectionEventKind, ControllerEvent, EventKind, LogEvent};
use kafka_lab_sim::features::ShareEvent;

use super::refetches::Refetches;
use crate::bytes::Record;
use crate::command::{Acks, ConsumerSettings};
use crate::event::{ConsumerEvent, Event, ProducerEvent};
use crate::external::{ClientState, Delivery, offset_ranges};
use crate::ids::{BrokerId, ConsumerIndex, NameKind, Offset, PartitionId, ProducerIndex, RecordId, Tick};
use crate::summary::ledger::{Acknowledgement, Ledger, RecordExcerpt, Writer};

/// Beyond this many, the client id that has been gone longest is forgotten.
const CLIENTS_MAX: usize = 500;
/// More than can be active at once.
const GROUPS_PER_CLIENT_MAX: usize = 64;

/// A client's requests of one API.
#[derive(Clone, Debug)]
pub struct Requests {
    pub api: ApiKey,
    pub count: usize,
    /// How many responses had each error as their first.
    pub errors: BTreeMap<&'static str, usize>,
    pub last_response: Option<LastResponse>,
}

#[derive(Clone, Copy, Debug)]
pub struct LastResponse {
    pub broker: BrokerId,
    pub latency_ms: i64,
    pub error: Option<ErrorCode>,
}

#[derive(Clone, Debug, Default)]
pub struct ClientTotals {
    pub connections: usize,
    /// Records in its produce requests, including retries.
    pub sent: usize,
    pub acknowledged: usize,
    /// Records in its fetch responses, including repeats and aborted ones.
    pub fetched: usize,
    /// In the order of their first use.
    pub requests: Vec<Requests>,
}

impl ClientTotals {
    fn requests_of(&mut self, api: ApiKey) -> &mut Requests {
        let index = self.requests.iter().position(|it| it.api == api).unwrap_or_else(|| {
            self.requests.push(Requests { api, count: 0, errors: BTreeMap::new(), last_response: None });
            self.requests.len() - 1
        });
        &mut self.requests[index]
    }
}

/// What a client id is doing. It can produce and consume at once.
#[derive(Debug, Default)]
pub(super) struct Roles {
    pub producer: Option<(ClientState, Acks)>,
    pub consumer: ClientState,
    /// The groups that it has joined. Its fetches name none.
    groups: Vec<String>,
    /// The offset after what it has fetched.
    pub positions: BTreeMap<PartitionId, Offset>,
    /// Only the latest of each partition, because nobody may be taking them.
    pub deliveries: BTreeMap<PartitionId, Delivery>,
}

/// Newest first.
#[derive(Debug, Default)]
pub(super) struct Latest(pub VecDeque<(PartitionId, RecordExcerpt)>);

impl Latest {
    const MAX: usize = 3;

    /// The records' offsets count from `base`.
    fn add(&mut self, partition: PartitionId, base: Offset, records: &[Record]) {
        for record in &records[records.len().saturating_sub(Self::MAX)..] {
            self.0.truncate(Self::MAX - 1);
            self.0.push_front((partition, RecordExcerpt::new(base.plus(record.offset.0), record)));
        }
    }
}

#[derive(Debug, Default)]
pub(super) struct RealClient {
    pub totals: ClientTotals,
    pub roles: Roles,
    /// The last records that were acknowledged to it, and the last that it fetched.
    pub written: Latest,
    pub read: Latest,
    /// When and why its last connection closed, unless it has one.
    pub gone: Option<(Tick, CloseReason)>,
}

#[derive(Debug)]
struct Pending {
    envelope: Envelope,
    sent_at: Tick,
    /// Empty until the broker has validated the request.
    partitions: Vec<Option<PartitionId>>,
}

impl Pending {
    fn partition(&self, index: usize) -> Option<PartitionId> {
        self.partitions.get(index).copied().flatten()
    }

    /// The batches that the response acknowledges.
    fn acknowledgements(&self, response: &Response, writer: impl Fn(Acks) -> Writer) -> Vec<Acknowledgement<'_>> {
        let (Request::Produce(request), Response::Produce(results), Some((mut next, acks))) =
            (&*self.envelope.request, response, self.envelope.produces())
        else {
            return Vec::new();
        };
        let batches = request.partitions.iter().zip(results).enumerate().filter_map(|(index, ((_, batch), result))| {
            let (partition, first_record, count) = (self.partition(index)?, next, batch.decoded().records.len());
            next.count = next.count.wrapping_add(count as u32);
            let offsets = result.map(|it| it.base_offset..it.base_offset.plus(count as i64)).ok()?;
            Some(Acknowledgement {
                writer: writer(acks),
                partition,
                offsets,
                first_record,
                sent: Some(batch.decoded()),
            })
        });
        batches.collect()
    }
}

#[derive(Debug, Default)]
struct Connection {
    unread: VecDeque<Pending>,
    /// The last one may still be in progress. The others' responses are on their way.
    read: VecDeque<Pending>,
}

#[derive(Debug, Default)]
pub(super) struct Traffic {
    pub clients: BTreeMap<Arc<str>, RealClient>,
    pub handles: BTreeMap<ProducerIndex, Arc<str>>,
    pub fetched: usize,
    pub refetches: Refetches,
    /// The group of each simulated consumer that has one.
    members: BTreeMap<ConsumerIndex, String>,
    connections: BTreeMap<ConnectionId, Connection>,
    /// The produce requests that brokers are handling, with the numbers of their records.
    producing: Vec<(ConnectionId, std::ops::Range<u32>, Writer)>,
    simulated: BTreeMap<ProducerIndex, Writer>,
}

impl Traffic {
    pub(super) fn writer_of(&self, record: RecordId) -> Option<Writer> {
        if record.producer != EXTERNAL_PRODUCER {
            return self.simulated.get(&record.producer).cloned();
        }
        self.producing.iter().rfind(|(_, records, _)| records.contains(&record.count)).map(|it| it.2.clone())
    }

    pub(super) fn push(&mut self, event: &Event, ledger: &mut Ledger) {
        let partition = event.partition.unwrap_or(PartitionId::FIRST);
        match &event.kind {
            EventKind::Producer(producer, ProducerEvent::External(detail)) => {
                self.push_external(event, (*producer, detail), ledger);
            }
            EventKind::Controller(ControllerEvent::TopicDeleted { topic, .. }) => {
                self.refetches.forget_topic(*topic);
                for Roles { producer, consumer, positions, deliveries, .. } in
                    self.clients.values_mut().map(|it| &mut it.roles)
                {
                    consumer.topic_ids.remove(topic);
                    let states = producer.iter_mut().map(|(state, _)| state).chain([consumer]);
                    states.for_each(|state| state.leaders.retain(|id, _| id.topic != *topic));
                    positions.retain(|id, _| id.topic != *topic);
                    deliveries.retain(|id, _| id.topic != *topic);
                }
            }
            &EventKind::Producer(handle, ProducerEvent::ProducerAdded { ref settings }) => {
                self.simulated.insert(handle, Writer { handle, name: handle.to_string().into(), acks: settings.acks });
            }
            EventKind::Consumer(consumer, ConsumerEvent::ConsumerAdded { settings, .. }) => {
                self.add_member(event, *consumer, settings)
            }
            EventKind::Consumer(consumer, ConsumerEvent::Created(settings)) => {
                self.add_member(event, *consumer, settings)
            }
            _ if partition.topic.is_internal() => {}
            EventKind::Log(LogEvent::BatchAppended { batch, .. }) => {
                self.refetches.appended(partition, batch.base_offset())
            }
            EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. }) => {
                self.fetched += records.len();
                let ranges = offset_ranges(records.iter().map(|(offset, _)| *offset));
                self.refetches.add(self.members.get(consumer).map_or(&[], std::slice::from_ref), partition, &ranges);
            }
            EventKind::Share(group, ShareEvent::Polled { records, .. }) => {
                self.refetches.add(&[group.to_string()], partition, &offset_ranges(records.iter().map(|it| it.offset)));
            }
            EventKind::Producer(_, ProducerEvent::Acknowledged { records, base, .. })
                if let Some(&first_record) = records.first()
                    && let Some(writer) = self.writer_of(first_record) =>
            {
                let offsets = *base..base.plus(records.len() as i64);
                ledger.acknowledge(event, &Acknowledgement { writer, partition, offsets, first_record, sent: None });
            }
            _ => {}
        }
    }

    fn add_member(&mut self, event: &Event, consumer: ConsumerIndex, settings: &ConsumerSettings) {
        self.members.remove(&consumer);
        self.members.extend(settings.member.map(|member| (consumer, event.names.resolve(member.group))));
    }

    fn push_external(
        &mut self,
        event: &Event,
        on: (ProducerIndex, &ConnectionEvent),
        ledger: &mut Ledger,
    ) -> Option<()> {
        let (handle, &ConnectionEvent { connection: id, broker, ref kind, .. }) = on;
        match kind {
            ConnectionEventKind::NameBound { id, name } if id.kind == NameKind::Producer => {
                self.handles.insert(handle, name.as_str().into());
            }
            ConnectionEventKind::Opened => self.open(Arc::clone(self.handles.get(&handle)?), id),
            ConnectionEventKind::RequestCompleted { .. } | ConnectionEventKind::Closed(_) => {
                self.producing.retain(|(connection, ..)| *connection != id);
            }
            _ => {}
        }
        let (name, connection) = (self.handles.get(&handle)?, self.connections.get_mut(&id)?);
        let (client, writer) = (self.clients.get_mut(name)?, |acks| Writer { handle, name: Arc::clone(name), acks });
        match kind {
            ConnectionEventKind::RequestSent { envelope, .. } => {
                let pending = Pending { envelope: envelope.clone(), sent_at: event.tick, partitions: Vec::new() };
                connection.unread.push_back(pending);
            }
            ConnectionEventKind::RequestRead(api) => {
                let pending = connection.read.push_back_mut(connection.unread.pop_front()?);
                client.totals.requests_of(*api).count += 1;
                client.roles.note_group(&pending.envelope.request);
                let ((first, acks), count) = (pending.envelope.produces()?, pending.envelope.record_count());
                client.totals.sent += count as usize;
                let producer = (ClientState { is_producer: true, ..ClientState::default() }, acks);
                client.roles.producer.get_or_insert(producer).1 = acks;
                self.producing.push((id, first.count..first.count.saturating_add(count), writer(acks)));
            }
            ConnectionEventKind::RequestValidated(_, validated) => {
                let pending = connection.read.back_mut()?;
                pending.partitions = validated.partitions().collect();
                client.roles.observe(broker, pending);
            }
            ConnectionEventKind::RequestCompleted { response: None, .. } => _ = connection.read.pop_back(),
            ConnectionEventKind::ResponseReceived(received) => {
                let pending = connection.read.pop_front()?;
                for ack in pending.acknowledgements(&received.response, writer) {
                    client.totals.acknowledged += ledger.acknowledge(event, &ack);
                    client.written.add(ack.partition, ack.offsets.start, ack.sent.map_or(&[], |it| &it.records));
                }
                self.fetched += client.receive(broker, &pending, &received.response, event.tick, &mut self.refetches);
            }
            ConnectionEventKind::Closed(reason) => {
                self.connections.remove(&id);
                client.totals.connections -= 1;
                client.roles.deliveries.retain(|_, _| client.totals.connections > 0);
                client.gone = (client.totals.connections == 0).then_some((event.tick, *reason));
            }
            _ => {}
        }
        Some(())
    }

    fn open(&mut self, name: Arc<str>, id: ConnectionId) {
        self.connections.insert(id, Connection::default());
        let client = self.clients.entry(name).or_default();
        client.totals.connections += 1;
        if let Some((_, CloseReason::ByClient)) = client.gone.take() {
            client.roles = Roles::default();
        }
        if self.clients.len() > CLIENTS_MAX {
            let gone = self.clients.iter().filter_map(|(name, client)| Some((client.gone?.0, Arc::clone(name))));
            gone.min().and_then(|(_, name)| self.clients.remove(&name));
        }
    }
}

impl Roles {
    fn note_group(&mut self, request: &Request) {
        let group = match request {
            Request::JoinGroup(it) => &it.member.group_id,
            Request::Heartbeat(it) => &it.member.group_id,
            Request::ConsumerGroupHeartbeat(it) => &it.member.group_id,
            Request::Admin(_, admin) if let AdminRequest::ShareGroupHeartbeat(it) = &**admin => &it.group_id,
            _ => return,
        };
        if !self.groups.contains(group) && self.groups.len() < GROUPS_PER_CLIENT_MAX {
            self.groups.push(group.clone());
        }
    }

    fn observe(&mut self, broker: BrokerId, pending: &Pending) {
        let request = &*pending.envelope.request;
        let state = match (request, &mut self.producer) {
            (Request::Produce(_), Some((producer, _))) => producer,
            _ => &mut self.consumer,
        };
        state.observe(broker, request, &|index, _| pending.partition(index));
        if let Request::Fetch(fetch) = request {
            let asked = pending.partitions.iter().zip(&fetch.partitions);
            self.positions.extend(asked.filter_map(|(id, (_, asked))| Some(((*id)?, asked.fetch_offset))));
        }
    }
}

impl RealClient {
    /// Returns how many records the response has.
    fn receive(
        &mut self,
        broker: BrokerId,
        pending: &Pending,
        response: &Response,
        now: Tick,
        refetches: &mut Refetches,
    ) -> usize {
        let (request, error) = (&pending.envelope.request, response.first_error().map(|it| it.error));
        let requests = self.totals.requests_of(request.api_key());
        requests.last_response = Some(LastResponse { broker, latency_ms: now.0 - pending.sent_at.0, error });
        error.into_iter().for_each(|error| *requests.errors.entry(error.name()).or_default() += 1);
        let mut fetched = 0;
        for delivery in self.roles.consumer.receive(broker, request, response, &|index, _| pending.partition(index)) {
            fetched += delivery.records;
            refetches.add(&self.roles.groups, delivery.partition, &delivery.ranges);
            self.read.add(delivery.partition, Offset::ZERO, &delivery.latest);
            self.roles.positions.insert(delivery.partition, Offset(delivery.offsets.end));
            self.roles.deliveries.insert(delivery.partition, delivery);
        }
        self.totals.fetched += fetched;
        fetched
    }
}
