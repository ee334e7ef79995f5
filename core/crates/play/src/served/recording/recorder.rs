//! Samples the sandbox's picture of a served cluster, with its real clients drawn in.

use std::collections::BTreeSet;

use kafka_lab_sim::client::{CloseReason, EXTERNAL_PRODUCER};

use super::{Details, PackedSample, Recording, Sample, details};
use crate::cluster::{
    Activity, Client, ClusterState, Entity, HOP_MS, LagCounter, Note, SAMPLE_INTERVAL_MS, Source, TREND_INTERVAL_MS,
    Transfer, groups_with_offsets,
};
use crate::event::{Event, EventKind, NetworkEvent, ProcessEvent};
use crate::external::ClientState;
use crate::groups::GroupPhase;
use crate::ids::{ConsumerIndex, Endpoint, GroupId, GroupIndex, NameKind, Offset, PartitionId, ProducerIndex, Tick};
use crate::narration::printable::{NAME_CHARS_MAX, printable_start};
use crate::served::Observer;
use crate::served::traffic::RealClient;
use crate::world::World;

/// A client's card stays this long after it has closed, so that a short-lived one is seen.
const LINGER_MS: i64 = 10_000;
/// One whose brokers went away will probably come back.
const RECONNECT_MS: i64 = 60_000;
/// Twice the default `auto.commit.interval.ms`. A younger lag isn't pointed out.
const DELAYED_MS: i64 = 10_000;
const GONE_CLIENTS_MAX: usize = 6;
const EMPTY_GROUPS_MAX: usize = 3;
const LOSSES_MAX: usize = 12;
const DELIVERIES_MAX: usize = 96;

#[derive(Debug)]
pub struct Recorder {
    pub recording: Recording,
    activity: Activity,
    has_fault: bool,
    deliveries: Vec<Transfer>,
    delivery_count: u64,
    /// The latest losses, and how many records were lost when they were described.
    losses: (Vec<Details>, usize),
    next_sample: Tick,
}

impl Recorder {
    /// Records from `world` onwards. It must be given every later event.
    #[must_use]
    pub fn new(&Observer { started, .. }: &Observer, world: &World) -> Self {
        let mut activity = Activity::default();
        // An election is only described if the previous leader is known.
        let leader = |id| Some((id, world.partition(id).leader()?.0.id));
        activity.leaders.extend(world.partitions_of_users().into_iter().filter_map(leader));
        activity.thin_transfers(Recording::INTERVAL_MS.into());
        Recorder {
            recording: Recording::new(started),
            activity,
            has_fault: false,
            deliveries: Vec::new(),
            delivery_count: 0,
            losses: Default::default(),
            next_sample: started,
        }
    }

    pub fn push(&mut self, event: &Event) {
        self.activity.push(event);
        if matches!(
            event.kind,
            EventKind::Process(
                ProcessEvent::Crashed { .. } | ProcessEvent::Froze { .. } | ProcessEvent::Stopped { .. }
            ) | EventKind::Network(NetworkEvent::LinkCut { .. } | NetworkEvent::LinkHeld { .. })
        ) {
            self.has_fault = true;
            self.deliveries.clear();
        }
    }

    #[must_use]
    pub fn next_sample(&self) -> Tick {
        self.next_sample
    }

    /// Adds a sample to the recording if one is due. Both folds must have seen the events that led to `world`.
    pub fn poll(&mut self, observer: &mut Observer, world: &World, now: Tick) {
        if now < self.next_sample {
            return;
        }
        let (previous, interval_ms) = (self.recording.end(), i64::from(Recording::INTERVAL_MS));
        let is_due = |every_ms: i64| now.0 / every_ms > previous.0 / every_ms;
        self.next_sample = now.plus_ms(interval_ms - now.0 % interval_ms);
        self.activity.update_census(world);
        if is_due(SAMPLE_INTERVAL_MS) {
            self.activity.sample_metrics(world, now);
        }
        if observer.ledger.lost() != self.losses.1 {
            let losses = observer.ledger.losses(world);
            let latest = losses.iter().rev().take(LOSSES_MAX);
            self.losses = (latest.map(|loss| details::loss(world.names(), loss)).collect(), observer.ledger.lost());
        }
        self.take_deliveries(observer, now);
        let sample = self.sample(observer, world, now);
        if is_due(TREND_INTERVAL_MS) {
            self.activity.extend_trends(sample.frame.state.clients().cloned().collect());
        }
        self.has_fault = false;
        self.recording.push(PackedSample::new(&sample));
    }

    fn take_deliveries(&mut self, Observer { traffic, .. }: &mut Observer, now: Tick) {
        self.deliveries.retain(|it| now < it.start.plus_ms(HOP_MS));
        for (handle, name) in &traffic.handles {
            let Some(client) = traffic.clients.get_mut(name) else { continue };
            // A replay must not suggest that a dead process or link is still working.
            let room = if self.has_fault { 0 } else { DELIVERIES_MAX - self.deliveries.len() };
            for delivery in std::mem::take(&mut client.roles.deliveries).into_values().take(room) {
                self.deliveries.push(delivery.into_transfer(self.delivery_count, ConsumerIndex(handle.0).into(), now));
                self.delivery_count += 1;
            }
        }
    }

    fn sample(&self, observer: &Observer, world: &World, now: Tick) -> Sample {
        let Observer { ledger, traffic, .. } = observer;
        let source = Source { world, activity: &self.activity, records: ledger, now, census: &self.activity.census };
        let (mut state, clients) = (source.state(), recent_clients(observer));
        add_groups(source, &mut state);
        for &(handle, _, client) in clients.iter().filter(|(.., client)| is_drawn(client, now)) {
            add_cards(source, handle, client, &mut state);
        }
        let mut frame = source.frame(state, ledger.lost());
        for transfer in frame.transfers.iter_mut().filter(|it| it.from == EXTERNAL_PRODUCER.into()) {
            if let Some((_, Some(writer))) = ledger.origin(transfer.partition, Offset(transfer.offsets.start)) {
                transfer.from = writer.handle.into();
            }
        }
        frame.transfers.extend_from_slice(&self.deliveries);
        let groups =
            frame.state.nodes().filter_map(|it| if let Entity::Group(id) = it.entity { Some(id) } else { None });
        Sample {
            groups: groups.map(|id| details::group(world, id)).collect(),
            clients: clients.iter().map(|(handle, name, it)| details::client(world, *handle, name, it)).collect(),
            frame,
            metrics: self.activity.samples(world, now),
            has_fault: self.has_fault,
            acknowledged: ledger.acknowledged,
            fetched: traffic.fetched,
            lost: ledger.lost(),
            losses: self.losses.0.clone(),
        }
    }
}

/// Those that are connected, and the last few to leave.
fn recent_clients(Observer { traffic, .. }: &Observer) -> Vec<(ProducerIndex, &str, &RealClient)> {
    let all =
        || traffic.handles.iter().filter_map(|(handle, name)| Some((*handle, &**name, traffic.clients.get(name)?)));
    let departures: BTreeSet<_> = all().filter_map(|(.., client)| Some(client.gone?.0)).collect();
    let too_old = departures.into_iter().nth_back(GONE_CLIENTS_MAX);
    all().filter(|(.., client)| client.gone.is_none_or(|(at, _)| Some(at) > too_old)).collect()
}

fn is_drawn(client: &RealClient, now: Tick) -> bool {
    client
        .gone
        .is_none_or(|(at, why)| now < at.plus_ms(if why == CloseReason::ByClient { LINGER_MS } else { RECONNECT_MS }))
}

/// Every group that has members, and a few that only have offsets, whose lag is still growing.
fn add_groups(source: Source<'_>, state: &mut ClusterState) {
    let world = source.world;
    let is_empty = |id: &GroupIndex| matches!(world.group_state(*id), Some((GroupPhase::Empty, _)));
    let (empty, mut ids): (BTreeSet<_>, BTreeSet<_>) = groups_with_offsets(world).into_iter().partition(is_empty);
    ids.extend(world.brokers.values().flat_map(|it| it.groups.keys().copied()).filter(|id| !is_empty(id)));
    ids.extend(empty.into_iter().rev().take(EMPTY_GROUPS_MAX));
    ids.retain(|id| state.nodes().all(|node| node.entity != Entity::Group(*id)));
    state.groups.extend(ids.into_iter().map(|id| source.group(Some(id), &[])));
}

fn add_cards(source: Source<'_>, handle: ProducerIndex, client: &RealClient, state: &mut ClusterState) {
    let (node, roles) = (source.node(handle.into()), &client.roles);
    let card = |role: &ClientState, endpoint: Endpoint, notes: &[Note]| {
        let mut card = role.card(endpoint.into(), printable_start(&node.name, NAME_CHARS_MAX));
        if client.gone.is_some() {
            (card.node.notes, card.connections) = (vec![Note::Disconnected], Vec::new());
        }
        card.node.notes.extend(node.notes.iter().chain(notes).cloned());
        card
    };
    if let Some((role, acks)) = &roles.producer {
        role.add_card(card(role, handle.into(), &[Note::Acks(*acks), Note::Produced(client.totals.sent)]), state);
    }
    if roles.consumer.is_active() {
        let consumer = ConsumerIndex(handle.0).into();
        let mut card = card(&roles.consumer, consumer, &[Note::Fetched(client.totals.fetched)]);
        add_lag(source, client, &mut card);
        roles.consumer.add_card(card, state);
        // The world knows every client id as a producer.
        let ends = state.broken_links.iter_mut().flat_map(|link| [&mut link.from, &mut link.to]);
        ends.filter(|end| roles.producer.is_none() && **end == handle.into()).for_each(|end| *end = consumer);
    }
}

/// Counts from its group's committed offset, or from what it has fetched where there is none.
fn add_lag(source: Source<'_>, RealClient { roles, .. }: &RealClient, card: &mut Client) {
    let group = roles.consumer.group.as_ref().and_then(|name| source.world.names().index_of(NameKind::Group, name));
    let position = |id: PartitionId| {
        let committed = &source.world.partition(id).state.committed;
        let committed = group.and_then(|index| committed.get(&GroupId::Named(GroupIndex(index))));
        committed.or(roles.positions.get(&id)).map(|offset| Offset::ZERO.max(*offset))
    };
    for &(id, _) in &card.connections {
        source.add_lag(&mut card.backlog, id, position(id));
        card.backlog.counter = LagCounter::Lag;
    }
    card.backlog.delayed.retain(|id| position(*id).is_some_and(|offset| source.age_ms(*id, offset) > DELAYED_MS));
    card.backlog.trend = source.activity.trend(card.node.entity);
}
