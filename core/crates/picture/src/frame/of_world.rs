//! A world as a frame.

use super::links::{faulty_wires, wires};
use super::standing::Current;
use super::{
    Actor, BatchSpan, Cell, CellKind, CellState, EpochBand, FlyingMessage, Frame, PendingRecord, ReaderMark,
    ReaderMarkKind, ReplicaRole, SegmentBorder, TableView, Tape, TapeId, Terms, compaction, group_records, groups,
    lanes, metadata, transactions,
};
use crate::bytes::Record;
use crate::command::Schedule;
use crate::format::readable;
use crate::ids::{BrokerId, Endpoint, MessageId, Offset, PartitionId, RecordId, TopicName};
use crate::narration;
use crate::queries::is_down;
use crate::records::OffsetCommit;
use crate::world::{
    Body, BrokerView, Consumer, ControllerView, Message, OnTheWay, PartitionView, Process, Producer, ProducerView,
    Role, StoredBatch, World,
};

/// The offsets that a frame shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Window {
    pub from: Offset,
    /// The first offset not shown.
    pub to: Offset,
}

impl Window {
    /// Everything; for small worlds.
    pub const ALL: Window = Window { from: Offset(0), to: Offset(i64::MAX) };

    fn shows(self, batch: &StoredBatch) -> bool {
        batch.last_offset() >= self.from && batch.base_offset() < self.to
    }
}

/// The frame of this world. Costs what is inside the window, not what is in the logs.
#[must_use]
pub fn of_world(world: &World, window: Window) -> Frame {
    if world.partitions().len() == 1 {
        return replicas(world.default_partition(), window);
    }
    if let Some(frame) = groups::frame(world.default_partition()) {
        return frame.finish(world.default_partition());
    }
    of_lanes(world, lanes::tapes(world, window))
}

/// The last `count` offsets of the users' partitions: of a single one's replicas, or else of each one's leader.
#[must_use]
pub fn of_newest(world: &World, count: i64) -> Frame {
    let window = |view: PartitionView<'_>| {
        let end = view.brokers().map(|broker| broker.log.log_end().0).max().unwrap_or(0);
        Window { from: Offset((end - count).max(0)), ..Window::ALL }
    };
    let views = Vec::from_iter(world.partitions_of_users().into_iter().map(|id| world.partition(id)));
    match views[..] {
        [view] => without_doubtful_losses(replicas(view, window(view))),
        _ => of_lanes(world, views.iter().filter_map(|view| lanes::lane(*view, window(*view))).collect()),
    }
}

fn of_lanes(world: &World, tapes: Vec<Tape>) -> Frame {
    let messages = travels(world)
        .into_iter()
        .flat_map(|travel| lanes::flying(world.default_partition(), &tapes, travel))
        .collect();
    Frame {
        tick: world.tick,
        tapes,
        groups: Vec::new(),
        actors: actors(world.default_partition()),
        wires: faulty_wires(world),
        metadata: metadata::view(world),
        topic: None,
        messages,
        caption: match world.partitions_of_users().len() {
            0 if world.infers_topics() => narration::caption(world),
            1 => narration::caption(world),
            _ => narration::caption_of_partitions(world),
        },
        ..Frame::default()
    }
    .finish(world.default_partition())
}

/// One partition of several, with the logs of all its replicas.
#[must_use]
pub fn of_partition(world: &World, partition: PartitionId, window: Window) -> Frame {
    replicas(world.partition(partition), window)
}

/// The logs of one partition's replicas.
fn replicas(view: PartitionView<'_>, window: Window) -> Frame {
    let current = Current::of(view);
    let tapes: Vec<Tape> = view.brokers().map(|broker| tape(view, broker, &current, window)).collect();
    let differs = view.world.brokers.keys().zip(&tapes).find_map(|(id, tape)| Some((*id, tape.parts_at?)));
    let caption = differs.map_or_else(|| narration::caption_in(view), |(id, at)| narration::differs_caption(id, at));
    Frame {
        tick: view.world.tick,
        tapes,
        groups: Vec::new(),
        actors: actors(view),
        wires: wires(view.world),
        metadata: metadata::view(view.world),
        topic: current.topic(),
        messages: travels(view.world).into_iter().filter_map(|travel| about_partition(view, travel)).collect(),
        caption,
        ..Frame::default()
    }
    .finish(view)
}

fn actors(view: PartitionView<'_>) -> Vec<Actor> {
    let clients = clients(view, view.world.consumers.values());
    clients.into_iter().chain(view.controllers().map(|it| controller(view, it))).collect()
}

/// All producers, and these consumers.
pub(super) fn clients<'a>(view: PartitionView<'_>, consumers: impl Iterator<Item = &'a Consumer>) -> Vec<Actor> {
    let producers = view.world.producers.values().map(|producer| writer(view, producer));
    producers.chain(consumers.map(|consumer| reader(view, consumer))).collect()
}

/// In order of departure; what leaves together is in order of its id, as it is kept.
pub(super) fn travels(world: &World) -> Vec<&OnTheWay> {
    let mut travels = Vec::from_iter(world.network.on_the_way.values());
    travels.sort_by_key(|travel| travel.sent);
    travels
}

/// These messages, each once for every user's partition that it is about. Of a request or a fetch's response, only the
/// parts with records count.
#[must_use]
pub fn flying_by_partition(world: &World, ids: &[MessageId]) -> Vec<FlyingMessage> {
    let mut messages = Vec::new();
    for travel in ids.iter().filter_map(|id| world.network.on_the_way.get(id)) {
        for (partition, body) in travel.message.parts().filter(|(partition, _)| !partition.topic.is_internal()) {
            let records = carried(body);
            if !records.is_empty() || matches!(body, Body::ProduceResponse { .. }) {
                let whole = flying(world.partition(partition), travel);
                messages.push(FlyingMessage { lane: Some(partition), records, ..whole });
            }
        }
    }
    messages
}

/// What a message says of this partition, if it says anything of it.
fn about_partition(view: PartitionView<'_>, travel: &OnTheWay) -> Option<FlyingMessage> {
    let whole = flying(view, travel);
    if view.world.partitions().len() == 1 || travel.message.id.kind.is_of_metadata() {
        return Some(whole);
    }
    let (_, body) = travel.message.parts().find(|(partition, _)| *partition == view.id)?;
    let (label, records) = (narration::label(body), carried(body));
    Some(FlyingMessage {
        label,
        records,
        routine: travel.message.routine || narration::says_nothing_new(body),
        ..whole
    })
}

/// The same as a stage shows it, whole. Of several partitions one may be unfolded: then its replicas are shown instead.
#[must_use]
pub fn on_stage(world: &World, unfolded: Option<PartitionId>) -> Frame {
    let unfolded = unfolded.filter(|partition| world.partitions().contains(partition));
    without_doubtful_losses(match unfolded {
        Some(partition) => of_partition(world, partition, Window::ALL),
        None => of_world(world, Window::ALL),
    })
}

/// A record is only lost once somebody leads without it.
fn without_doubtful_losses(mut frame: Frame) -> Frame {
    for tape in frame.tapes.iter_mut().filter(|tape| tape.role != ReplicaRole::Leader) {
        tape.cells.retain(|cell| cell.state != CellState::Lost);
    }
    frame
}

pub(super) fn tape(view: PartitionView<'_>, broker: BrokerView<'_>, current: &Current<'_>, window: Window) -> Tape {
    let shown = || broker.log.batches_from(window.from).take_while(|batch| window.shows(batch));
    let cells = shown().flat_map(|batch| transactions::mark(&broker.log, batch, cells(view.world, batch, broker)));
    let leads = matches!(broker.role, Role::Leader(_));
    let standing = current.standing(broker);
    let reference = current.reference();
    let is_reference = reference.is_some_and(|other| other.id == broker.id);
    let mut cells: Vec<Cell> = cells.filter(|cell| cell.offset >= window.from && cell.offset < window.to).collect();
    compaction::fill_gaps(view, broker, &mut cells, window);
    if is_reference {
        cells.extend(lost(view, broker).into_iter().filter(|cell| cell.offset < window.to));
    }
    Tape {
        id: TapeId::Broker(broker.id),
        role: if leads { ReplicaRole::Leader } else { ReplicaRole::Follower },
        in_sync: standing.membership.is_in(),
        led_by: None,
        standing: Some(standing),
        parts_at: reference.and_then(|other| broker.log.parts_at(&other.log, window.from)),
        cells,
        batches: shown().map(|batch| span(batch, broker.log.size_bytes(batch))).collect(),
        segments: broker.log.segments.iter().map(|segment| border(segment.base)).collect(),
        epochs: epochs(shown().map(AsRef::as_ref)),
        log_start: broker.log.log_start,
        high_watermark: broker.high_watermark,
        last_stable: view.world.has_transactions().then(|| broker.last_stable_offset()),
        log_end: broker.log.log_end(),
        compaction: compaction::view(view.world, broker, window),
        marks: reader_marks(view, broker.id, reference.map(|other| other.id)),
        terms: Terms::ALL,
    }
}

/// Acknowledged records that would stand where this log, the leader's, has ended: they are gone.
fn lost(view: PartitionView<'_>, leader: BrokerView<'_>) -> Vec<Cell> {
    let mut lost: Vec<Cell> = Vec::new();
    for (record, offset) in view.state.ledger.acknowledged.iter().filter(|(_, offset)| **offset >= leader.log.log_end())
    {
        let place = lost.partition_point(|cell| cell.offset < *offset);
        // Of two that were promised the same offset one is enough to see that it is lost.
        if lost.get(place).is_none_or(|cell| cell.offset != *offset) {
            let (kind, state) = (CellKind::Record, CellState::Lost);
            lost.insert(place, Cell { offset: *offset, kind, state, record: Some(*record), key: None, value: None });
        }
    }
    lost
}

fn border(base: Offset) -> SegmentBorder {
    SegmentBorder { base, file_name: format!("{base:020}.log") }
}

fn span(batch: &StoredBatch, size_bytes: u64) -> BatchSpan {
    let size_bytes = u32::try_from(size_bytes).unwrap_or(u32::MAX);
    BatchSpan { base: batch.base_offset(), last: batch.last_offset(), size_bytes }
}

fn cells(world: &World, batch: &StoredBatch, broker: BrokerView<'_>) -> impl Iterator<Item = Cell> {
    batch.batch.records.iter().zip(&batch.names).map(move |(record, name)| cell(world, record, *name, broker))
}

fn cell(world: &World, record: &Record, name: RecordId, broker: BrokerView<'_>) -> Cell {
    let is_down = matches!(broker.node.process, Process::Down { .. });
    let (key, value) = texts(world, record);
    let tombstone = record.key.is_some() && record.value.is_none();
    Cell {
        offset: record.offset,
        kind: if tombstone { CellKind::Tombstone } else { CellKind::Record },
        state: match record.offset {
            offset if offset < broker.log.log_start => CellState::BelowLogStart,
            // What a broker that is down has saved of its mark says nothing of these.
            offset if offset < broker.high_watermark || is_down => CellState::Committed,
            _ => CellState::NotCommitted,
        },
        record: Some(name),
        key,
        value,
    }
}

/// Key and value; of a committed offset whose it is, and what it says.
fn texts(world: &World, record: &Record) -> (Option<String>, Option<String>) {
    let (key, value) = (record.key.as_deref(), record.value.as_deref());
    if let Some(texts) = transactions::texts(key, value) {
        return texts;
    }
    if let Some((key, value)) = key.and_then(|key| group_records::texts(world, key, value)) {
        return (Some(key), value);
    }
    let Some((group, topic, partition)) = key.and_then(OffsetCommit::read_key) else {
        return (key.map(readable), value.map(readable));
    };
    let whose = match topic == TopicName::FIRST.as_str() {
        true => format!("{group}/{partition}"),
        false => format!("{group}/{topic}-{partition}"),
    };
    let commit = key.zip(value).and_then(|(key, value)| OffsetCommit::read(key, value));
    (Some(whose), commit.map(|commit| commit.offset.to_string()))
}

fn epochs<'a>(batches: impl Iterator<Item = &'a StoredBatch>) -> Vec<EpochBand> {
    let mut bands: Vec<EpochBand> = Vec::new();
    for batch in batches {
        if bands.last().is_none_or(|band| band.epoch != batch.leader_epoch()) {
            bands.push(EpochBand { epoch: batch.leader_epoch(), start: batch.base_offset() });
        }
    }
    bands
}

/// The consumers that read from this broker, or take nobody for the leader while this one is held to be it.
fn reader_marks(view: PartitionView<'_>, broker: BrokerId, reference: Option<BrokerId>) -> Vec<ReaderMark> {
    let mut marks = Vec::new();
    for consumer in view.consumers() {
        let reads_from = view.leader_known(consumer.id.into()).and_then(|known| known.leader).or(reference);
        if reads_from != Some(broker) {
            continue;
        }
        let mark = |kind, offset| ReaderMark { consumer: consumer.id, kind, offset };
        if !is_down(view.world, consumer.id) {
            marks.push(mark(ReaderMarkKind::Position, consumer.position));
        }
        if let Some(offset) = view.committed(consumer.id) {
            marks.push(mark(ReaderMarkKind::Committed, offset));
        }
    }
    marks
}

fn writer(view: PartitionView<'_>, producer: &Producer) -> Actor {
    Actor {
        id: Endpoint::Producer(producer.id),
        lines: narration::producer_lines_in(view, producer),
        pending: view.world.producer_views(producer.id).flat_map(ProducerView::unsent).map(pending).collect(),
        table: None,
    }
}

fn reader(view: PartitionView<'_>, consumer: &Consumer) -> Actor {
    let has_memory = !is_down(view.world, consumer.id);
    let rows = || consumer.table.iter().filter(|_| has_memory).map(|(key, row)| (key.clone(), *row)).collect();
    Actor {
        id: Endpoint::Consumer(consumer.id),
        lines: narration::consumer_lines_in(view, consumer),
        pending: Vec::new(),
        table: consumer.settings.program.map(|program| TableView {
            program,
            rows: rows(),
            folded: consumer.folded.clone().filter(|_| has_memory),
        }),
    }
}

fn controller(view: PartitionView<'_>, controller: ControllerView<'_>) -> Actor {
    let id = Endpoint::Controller(controller.id);
    // Without `t1`, the overview has no topic of its own.
    let topics = if view.is_deleted() { view.world.user_topics() } else { vec![view.id.topic] };
    let allows_unclean = |topic: &&TopicName| {
        let first = view.world.partition(PartitionId { topic: **topic, index: 0 });
        first.state.known.get(&id).is_some_and(|known| known.topic.unclean_elections)
    };
    let unclean = topics.iter().filter(allows_unclean).count();
    Actor {
        id,
        lines: narration::controller_lines_in(controller.node, (unclean, topics.len())),
        pending: Vec::new(),
        table: None,
    }
}

fn pending((id, record): &(RecordId, Record)) -> PendingRecord {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    PendingRecord {
        record: *id,
        key: record.key.as_deref().map(text),
        value: record.value.as_deref().map(text),
        begins_batch: record.offset == Offset::ZERO,
    }
}

pub(super) fn flying(view: PartitionView<'_>, travel: &OnTheWay) -> FlyingMessage {
    let message = &travel.message;
    let moves = view.world.schedule == Schedule::Automatic
        && !view.world.network.held.contains_key(&message.link())
        && view.world.message_released_at(message).is_some();
    FlyingMessage {
        id: message.id,
        lane: None,
        label: narration::message_label(message),
        sent: travel.sent,
        due: moves.then_some(travel.due),
        routine: message.is_quiet() && !will_find_records(view, message),
        is_refusal: message.parts().any(|(_, body)| matches!(body, Body::ProduceResponse { answer: Err(_), .. })),
        records: carried(&message.body),
    }
}

/// Whether it is a fetch for records that its broker already has. That is news, however often it was asked before.
fn will_find_records(view: PartitionView<'_>, message: &Message) -> bool {
    let (Body::Fetch { offset, .. }, Endpoint::Broker(to)) = (&message.body, message.id.to) else { return false };
    let leader = view.leading(to).map(|(leader, _)| leader);
    leader.is_some_and(|leader| match message.id.from {
        Endpoint::Broker(_) => *offset < leader.log.log_end(),
        _ => *offset < leader.high_watermark,
    })
}

/// The records that a message carries.
pub(super) fn carried(body: &Body) -> Vec<PendingRecord> {
    let of_batch = |batch: &StoredBatch| -> Vec<PendingRecord> {
        let records = batch.batch.records.iter().zip(&batch.names).enumerate();
        let named = |(place, (record, name)): (usize, (&Record, &RecordId))| PendingRecord {
            begins_batch: place == 0,
            record: *name,
            key: record.key.as_deref().map(readable),
            value: record.value.as_deref().map(readable),
        };
        records.map(named).collect()
    };
    match body {
        Body::Parts(parts) => parts.iter().flat_map(|part| carried(&part.body)).collect(),
        Body::Produce { batch, .. } => of_batch(batch),
        Body::FetchResponse { answer: Ok(fetched), .. } => {
            fetched.batches.iter().flat_map(|batch| of_batch(batch)).collect()
        }
        _ => Vec::new(),
    }
}
