//! Applies the events of external connections.

use crate::command::Link;
use crate::event::{ConnectionEvent, ConnectionEventKind};
use crate::ids::{
    BrokerId, Endpoint, GroupId, GroupIndex, MessageId, MessageKind, NameId, NameKind, ProducerIndex, TransactionalId,
};
use crate::state::Asking;
use crate::state::connection::{Connection, Validated};
use crate::world::World;
use std::collections::VecDeque;
use std::sync::Arc;

impl World {
    pub(super) fn apply_to_connection(&mut self, client: ProducerIndex, event: &ConnectionEvent) {
        let ConnectionEvent { connection: id, broker, ref kind } = *event;
        let external = &mut self.network.external;
        if let Some(connection) = external.open.get_mut(&id) {
            Arc::make_mut(connection).apply(kind);
        }
        match kind {
            ConnectionEventKind::Opened => {
                let connection = Connection {
                    client,
                    broker,
                    requests: VecDeque::new(),
                    responses: VecDeque::new(),
                    in_progress: None,
                    delayed: None,
                    is_closed_by_client: false,
                    has_lost_message: false,
                };
                external.open.insert(id, Arc::new(connection));
                external.next_connection = id.0 + 1;
            }
            ConnectionEventKind::RequestSent { envelope, .. } => {
                (external.next_request, external.next_record) =
                    (envelope.id.count.wrapping_add(1), envelope.records.end);
            }
            ConnectionEventKind::Closed(_) => _ = external.open.remove(&id),
            ConnectionEventKind::NameBound { id, name } => self.rebind(*id, name),
            ConnectionEventKind::RequestValidated(id, Validated { fields: Some(fields), .. }) => {
                self.network.begin_request(*id, fields)
            }
            ConnectionEventKind::ConfigsChanged(update) => self.topic.config = Arc::clone(&update.0),
            &ConnectionEventKind::FetchRescheduled { partition, follower, until } => {
                self.at_asking(partition, follower, MessageKind::Fetch, |fetch| *fetch = Asking::BackOff { until })
            }
            ConnectionEventKind::OffsetDeleted { group, partition } => {
                let state = self.partition_mut(*partition);
                state.committed.remove(group);
                state.committed_at.remove(group);
            }
            ConnectionEventKind::ProducerIdIssued(id) => self.claim_producer_id(broker, *id),
            ConnectionEventKind::RequestCompleted { id, .. } => self.end_request(broker, *id),
            ConnectionEventKind::MessageLost { kind: Some(kind), link } => {
                _ = self.network.drop_next.remove(&(*kind, link.from, link.to))
            }
            _ => {}
        }
    }

    fn end_request(&mut self, broker: BrokerId, request: MessageId) {
        self.network.unanswered.remove(&request);
        self.at_broker(broker, |it| it.answered.retain(|part| part.request != request));
        for partition in self.delayed_in(broker, request) {
            self.at_leader(partition, broker, |it| it.waiting.retain(|waiting| waiting.request != request));
        }
    }

    /// Drops what is in memory under a handle. A coordinator's log keeps it by name.
    fn rebind(&mut self, id: NameId, name: &str) {
        self.names.rebind(id, name);
        match id.kind {
            NameKind::Topic => {}
            NameKind::Group => {
                self.brokers.iter_mut().for_each(|(_, broker)| _ = broker.groups.remove(&GroupIndex(id.index)));
                let group = GroupId::Named(GroupIndex(id.index));
                for partition in self.partitions() {
                    if self.partition(partition).state.committed.contains_key(&group) {
                        let state = self.partition_mut(partition);
                        state.committed.remove(&group);
                        state.committed_at.remove(&group);
                    }
                }
            }
            NameKind::TransactionalId => {
                self.brokers
                    .iter_mut()
                    .for_each(|(_, broker)| _ = broker.transactions.remove(&TransactionalId(id.index)));
            }
            _ => {
                let (client, network) = (Endpoint::Producer(ProducerIndex(id.index)), &mut self.network);
                let is_other = |link: &Link| link.from != client && link.to != client;
                network.links.retain(|link, _| is_other(link));
                for links in [&mut network.held, &mut network.cut] {
                    links.retain(|link, ()| is_other(link));
                }
                network.drop_next.retain(|&(_, from, to), ()| is_other(&Link { from, to }));
            }
        }
    }
}

impl Connection {
    fn apply(&mut self, event: &ConnectionEventKind) {
        match event {
            ConnectionEventKind::RequestSent { envelope, due } => self.requests.push_back((*due, envelope.clone())),
            ConnectionEventKind::RequestRead(_) => {
                self.in_progress = self.requests.pop_front().map(|(_, envelope)| (envelope, Vec::new()))
            }
            ConnectionEventKind::RequestValidated(_, validated) => {
                self.in_progress.iter_mut().for_each(|(_, partitions)| partitions.clone_from(&validated.partitions));
            }
            ConnectionEventKind::RequestCompleted { id, response } => {
                (self.in_progress, self.delayed) = (None, None);
                self.responses.extend(response.clone().map(|(due, envelope)| (due, *id, envelope)));
            }
            ConnectionEventKind::RequestDelayed(delayed) => self.delayed = Some(delayed.clone()),
            ConnectionEventKind::ResponseReceived(_) => _ = self.responses.pop_front(),
            ConnectionEventKind::MessageLost { .. } => self.has_lost_message = true,
            ConnectionEventKind::ClosedByClient => self.is_closed_by_client = true,
            _ => {}
        }
    }
}
