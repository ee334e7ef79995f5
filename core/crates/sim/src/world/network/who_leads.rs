//! How a client finds out who leads, and whom it can send to (Kafka: `Metadata`, `NetworkClient`).

use crate::command::Link;
use crate::command::METADATA_MAX_AGE_MS;
use crate::event::{ClientEvent, EventKind, NetworkEvent};
use crate::ids::{BrokerId, Endpoint, LeaderEpoch, MessageId, PartitionId, TopicName};
use crate::rules::produce_retry::retry_backoff_ms;
use crate::state::MetadataRefresh;
use crate::world::{Acting, Asking, Body, LeaderKnown, Part, PartitionView, Process, World};

impl Acting<'_> {
    /// Something went wrong at the one who should lead: the client asks anew.
    pub(in crate::world) fn doubt_leader(&mut self, client: Endpoint) {
        let Some(known) = self.view().leader_known(client) else { return };
        if !known.stale {
            self.emit(EventKind::Client(ClientEvent::LeaderDoubted { client }));
        }
        self.ask_who_leads(client);
    }

    /// Asks one broker after the other who leads.
    pub(in crate::world) fn ask_who_leads(&mut self, client: Endpoint) {
        let Some(known) = self.view().leader_known(client) else { return };
        if known.asks.may_ask_at(self.world.tick).is_some_and(|at| at <= self.world.tick) {
            self.send(client, Endpoint::Broker(self.world.next_to_ask(&known)), Body::Metadata, true);
        }
    }

    /// Whom the client can send to. It has no connection to a leader that is gone: then what it would send stays with
    /// it, no attempt is spent, and it asks who leads (Kafka: `Sender.sendProducerData`, `NetworkClient.ready`).
    pub(in crate::world) fn connected_leader(&mut self, client: Endpoint) -> Option<BrokerId> {
        match self.view().leader_known(client)?.usable() {
            Some(leader) if self.try_connect(client, leader) => return Some(leader),
            Some(_) => self.doubt_leader(client),
            None => self.ask_who_leads(client),
        }
        None
    }

    /// A broker says what it believes of each partition.
    pub(in crate::world) fn metadata_for_client(&mut self, id: BrokerId, request: MessageId) {
        let mut parts = Vec::new();
        self.on_each(|acting| {
            let partition = acting.partition;
            let Some(broker) = acting.view().broker(id) else { return };
            let known = &broker.known.partition;
            if known.is_known() || partition == PartitionId::FIRST {
                let body = Body::MetadataResponse { request, leader: known.leader, leader_epoch: known.leader_epoch };
                parts.push((Part { partition, body }, true));
            }
        });
        self.send_parts(Endpoint::Broker(id), request.from, parts);
        if self.world.can_auto_create_topics(id) {
            self.create_missing_topics(self.world.requested_topics(request.from));
        }
    }

    /// The client takes what is not older than what it knows. If nobody leads, or only who is gone, it asks another
    /// broker a little later.
    pub(in crate::world) fn leaders_told(&mut self, request: MessageId, told: &[LeaderTold]) {
        let client = request.from;
        let in_vain = self.view().leader_known(client).map_or(0, |known| known.in_vain);
        let mut helps = false;
        for (partition, leader, epoch) in told {
            helps |= self.on(*partition, |acting| acting.leader_told(client, *leader, *epoch));
        }
        if let Endpoint::Consumer(id) = client {
            self.on_member_metadata(
                id,
                told.iter().filter(|(.., epoch)| epoch.0 >= 0).map(|(partition, ..)| *partition),
            );
        }
        if !helps {
            let until = Some(self.world.tick.plus_ms(retry_backoff_ms(in_vain)));
            self.emit(EventKind::Network(NetworkEvent::AskLater { request, until }));
        }
        if let Endpoint::Producer(id) = client {
            self.handle_producer_metadata(id);
        }
    }

    /// Says whether that helps the client.
    fn leader_told(&mut self, client: Endpoint, leader: Option<BrokerId>, epoch: LeaderEpoch) -> bool {
        let Some(known) = self.view().leader_known(client) else { return false };
        let (is_news, is_new) = ((leader, epoch) != (known.leader, known.epoch), known.epoch.0 < 0);
        let helps = is_news || known.stale && leader.is_some_and(|leader| self.try_connect(client, leader));
        let learns = leader.is_some() && epoch >= known.epoch && helps;
        if learns {
            self.emit_then(EventKind::Client(ClientEvent::LeaderLearnt { client, leader, epoch }));
        }
        if let (Endpoint::Consumer(id), true, true) = (client, learns, is_new) {
            self.on_partition_discovered(id);
        }
        learns
    }
}

/// Who leads a partition, as a broker says.
pub(in crate::world) type LeaderTold = (PartitionId, Option<BrokerId>, LeaderEpoch);

impl LeaderKnown {
    /// Whom to send to, unless that is in doubt.
    #[must_use]
    pub fn usable(&self) -> Option<BrokerId> {
        self.leader.filter(|_| !self.stale)
    }
}

impl World {
    /// Whether a client can connect to the broker. One that stands still has its connections open; one that starts
    /// opens its door when it has caught up with the metadata (`BrokerServer.startup`).
    pub(crate) fn accepts_connections(&self, id: BrokerId) -> bool {
        !self.is_down(id.into()) && self.brokers.get(&id).is_some_and(|broker| broker.duties.caught_up)
    }

    /// The topics that a client's `Metadata` request names.
    pub(in crate::world) fn requested_topics(&self, client: Endpoint) -> Vec<TopicName> {
        match client {
            Endpoint::Producer(id) => self.topics_in_use(id),
            Endpoint::Consumer(id) => {
                let subscriber =
                    self.consumers.get(&id).filter(|it| it.settings.member.is_none_or(|it| !it.every_topic));
                subscriber.map(|it| it.member().map_or(vec![it.topic()], |it| it.topics())).unwrap_or_default()
            }
            Endpoint::Broker(_) | Endpoint::Controller(_) => Vec::new(),
        }
    }

    /// A broker that would answer this client now.
    pub(in crate::world) fn reachable_broker(&self, client: Endpoint) -> Option<BrokerId> {
        let is_up = |link: Link| !self.network.cut.contains_key(&link) && !self.network.held.contains_key(&link);
        self.brokers.keys().copied().find(|id| {
            let link = Link { from: client, to: (*id).into() };
            self.accepts_connections(*id) && self.process(link.to) == Process::Up && is_up(link) && is_up(link.back())
        })
    }

    /// Whom a client asks next who leads: one broker after the other, of those that it can connect to, and not first
    /// the one that it doubts (Kafka: `NetworkClient.leastLoadedNode`).
    fn next_to_ask(&self, known: &LeaderKnown) -> BrokerId {
        let doubted = known.leader.filter(|_| known.stale && known.in_vain == 0);
        let all = || self.brokers.keys().copied();
        let in_turn = all().filter(|id| *id >= known.next).chain(all().filter(|id| *id < known.next));
        let fit: Vec<BrokerId> = in_turn.filter(|id| self.accepts_connections(*id)).collect();
        let other = fit.iter().copied().find(|id| Some(*id) != doubted);
        let next = || self.topic.config.broker.ids().find(|id| *id >= known.next);
        other.or_else(|| fit.first().copied()).or_else(next).unwrap_or(known.next)
    }

    /// How old a client lets its metadata grow.
    pub(in crate::world) fn metadata_max_age_ms(&self, client: Endpoint) -> i64 {
        match client {
            Endpoint::Producer(id) => self.producer_settings(id).map(|settings| settings.metadata_max_age_ms),
            _ => self.client_options(client).and_then(|it| it.metadata_max_age_ms),
        }
        .unwrap_or(METADATA_MAX_AGE_MS)
        .into()
    }

    pub(in crate::world) fn metadata_refresh(&self, client: Endpoint) -> MetadataRefresh {
        self.client_metadata.get(&client).map_or(MetadataRefresh::IDLE, |metadata| metadata.refresh)
    }
}

impl PartitionView<'_> {
    /// Clients that have been sending to this broker and wait for nothing: they too notice that it is gone. While they
    /// can connect to no other broker, there is nobody to ask.
    pub(in crate::world) fn idle_clients_of(&self, leader: BrokerId) -> Vec<Endpoint> {
        if !self.world.brokers.keys().any(|id| self.world.accepts_connections(*id)) {
            return Vec::new();
        }
        let producers = self.world.producers.values().filter(|it| !it.ended).map(|it| Endpoint::Producer(it.id));
        let clients = producers.chain(self.world.consumers.keys().map(|id| Endpoint::Consumer(*id)));
        let knows = |client: &Endpoint| self.leader_known(*client).is_some_and(|known| known.usable() == Some(leader));
        clients.filter(|client| self.world.process(*client) == Process::Up).filter(knows).collect()
    }

    /// What a client that has just come knows: who leads now, without a message.
    pub(in crate::world) fn first_known(&self) -> LeaderKnown {
        let leader = self.leader().map(|(broker, leading)| (broker.id, leading.epoch));
        LeaderKnown {
            leader: leader.map(|(id, _)| id),
            epoch: leader.map_or(LeaderEpoch(-1), |(_, epoch)| epoch),
            asks: Asking::Idle,
            stale: leader.is_none(),
            next: BrokerId(1),
            in_vain: 0,
            answered: self.world.tick,
        }
    }
}
