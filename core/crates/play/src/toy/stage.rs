//! One of a toy's worlds as a frame of the stage, with only what its goal needs.

use super::Detail;
use super::game::Game;
use super::simulation::Simulation;
use crate::event::{ConsumerEvent, EventKind};
use crate::frame::picture::{Flow, Focus, Instrument, Parcel, ParcelState, Row, Tone};
use crate::frame::{Frame, Tape, TapeId, Term, of_newest, standing_lines};
use crate::goal::Fate;
use crate::goal::sends::{self, SentRecord};
use crate::ideas::{show_cuts, show_sweep};
use crate::ids::{ConsumerIndex, Endpoint, Offset, RecordId};
use crate::lag::first_unprocessed;
use crate::narration::{Sentence, count};
use crate::queries::{Health, has_left, is_down, live_position};

/// How many of a log's newest offsets a frame has.
const OFFSETS: i64 = 40;
/// How many records a client shows, and a writer that collects them into batches.
const TRAY_SLOTS: usize = 4;
const BATCH_SLOTS: usize = 6;
const TABLE_ROWS: usize = 6;
/// A cut drops a record this many columns behind the end of its log.
const DROP_COLUMNS: i64 = 2;
/// For how long a cut is shown.
const CUT_MS: i64 = 6_000;

impl Game {
    pub(super) fn stage(&self, world: &Simulation) -> Frame {
        let toy = &self.toy;
        let mut frame = of_newest(world.world(), if toy.shows(Detail::Sweep) { i64::MAX } else { OFFSETS });
        let mut messages = std::mem::take(&mut frame.messages);
        frame.keep_to(toy.terms());
        // Of a message about several partitions, only the parts with records travel.
        messages.retain(|it| world.traffic.contains(&it.id) && (it.lane.is_none() || !it.records.is_empty()));
        messages.iter_mut().for_each(|message| message.routine = false);
        (frame.messages, frame.tick, frame.caption) = (messages, world.now(), Sentence::new());
        // The next record needs a slot to land in.
        let spare = if toy.shows(Detail::Cuts) { DROP_COLUMNS } else { 1 };
        frame.ruler = frame.tapes.iter().map(|tape| (Offset::ZERO, tape.log_end.plus(spare))).max();
        frame.picture.cast = self.cast.clone();
        frame.picture.subject = Some(Focus::Logs);
        frame.picture.flow = Some(Flow {
            columns: toy.picture.columns,
            watermark: toy.picture.watermark.clone(),
            has_label_row: toy.shows(Detail::Sweep),
        });
        if !self.is_about_commits() {
            frame.tapes.iter_mut().for_each(|tape| mark_unfinished_work(world, tape));
        }
        if toy.shows(Detail::Sweep) {
            show_sweep(world.world(), world.window.events(), &mut frame);
        }
        if toy.shows(Detail::Cuts) {
            let events = world.window.since(world.now().plus_ms(-CUT_MS));
            show_cuts(world.partition(), events, &|index| world.window.world_before(&events[index]), &mut frame);
        }
        frame.picture.scroll_to = None;
        frame.picture.spoken.clear();
        self.show_clients(world, &mut frame);
        for tape in &frame.tapes {
            let (TapeId::Broker(id), lines) = (&tape.id, standing_lines(tape)) else { continue };
            frame.picture.spoken.extend(lines.last().map(|line| format!("broker {id}: {line}")));
        }
        frame
    }

    /// Then a reader's pin is its true position, and its tray has what it hasn't finished.
    fn is_about_commits(&self) -> bool {
        self.toy.terms().contains(Term::CommittedOffset)
    }

    fn show_clients(&self, world: &Simulation, frame: &mut Frame) {
        frame.actors.retain(|actor| match actor.id {
            Endpoint::Consumer(id) => world.world().consumers.get(&id).is_some_and(|it| !has_left(it)),
            _ => true,
        });
        for actor in &mut frame.actors {
            let instrument = match actor.id {
                Endpoint::Producer(_) => self.writers_tray(world),
                Endpoint::Consumer(id) => match &actor.table {
                    Some(view) => table(&view.rows),
                    None => readers_tray(world, id, self.is_about_commits()),
                },
                _ => continue,
            };
            (actor.lines, actor.pending) = Default::default();
            if let Instrument::Tray { label, .. } | Instrument::Table { label, .. } = &instrument {
                frame.picture.spoken.push(format!("{}: {label}", self.name(actor.id)));
            }
            frame.picture.add(actor.id, instrument);
        }
        for (id, health) in &mut frame.unhealthy {
            if *id == world.writer.into() && world.is_restarting() {
                *health = Health::Stopped;
            }
        }
    }

    /// Where replies don't travel, it only says what has been sent.
    fn writers_tray(&self, world: &Simulation) -> Instrument {
        let slots = if self.toy.terms().contains(Term::Batch) { BATCH_SLOTS } else { TRAY_SLOTS };
        let (orders, unsent) = (sends::records(world.window.all(), world.writer), world.unsent());
        let is_up = !is_down(world.world(), world.writer);
        if !self.toy.shows(Detail::Replies) {
            let latest = orders.take(if is_up { slots } else { 0 }).map(|order| parcel(order, ParcelState::Normal));
            let placed = world.world().producers.get(&world.writer).map_or(0, |writer| writer.given as usize);
            return tray(format!("{} placed", count(placed, "order")), oldest_first(latest), slots);
        }
        let state = |id| if unsent.contains(&id) { ParcelState::Normal } else { ParcelState::Waiting };
        let pending = orders.filter(|order| order.fate == Fate::Waits);
        let records = oldest_first(pending.map(|order| parcel(order, state(order.id))));
        let label = match (unsent.len(), records.len().saturating_sub(unsent.len())) {
            _ if world.is_restarting() => "restarting".to_owned(),
            _ if !is_up => "not running".to_owned(),
            _ if world.is_flushing() => "in flush()".to_owned(),
            (0, 0) => "nothing waiting".to_owned(),
            (0, sent @ ..10) => format!("{sent} waiting for a reply"),
            (0, sent) => format!("{sent} without a reply"),
            (unsent, 0) => format!("{unsent} not sent yet"),
            (unsent, sent) => format!("{sent} sent, {unsent} not yet"),
        };
        tray(label, records, slots)
    }
}

/// A reader's pin stands at the first record that it hasn't finished, which may be before its position.
fn mark_unfinished_work(world: &Simulation, tape: &mut Tape) {
    let view = if let TapeId::Partition(id) = tape.id { world.world().partition(id) } else { world.partition() };
    tape.marks.retain_mut(|mark| {
        let Some(position) = live_position(view, mark.consumer) else { return false };
        let unprocessed = first_unprocessed(world.cluster.summarizer(), mark.consumer);
        mark.offset = unprocessed.get(&view.id).copied().unwrap_or(position);
        true
    });
}

impl Simulation {
    /// The orders that haven't left the writer.
    pub(super) fn unsent(&self) -> Vec<RecordId> {
        let views = self.world().producer_views(self.writer);
        views.flat_map(|view| view.unsent().map(|(id, _)| *id)).collect()
    }
}

/// The latest orders that it has polled, or only those that it still has to finish.
fn readers_tray(world: &Simulation, id: ConsumerIndex, only_unfinished: bool) -> Instrument {
    if is_down(world.world(), id) {
        return tray("not running".to_owned(), Vec::new(), TRAY_SLOTS);
    }
    let (events, unfinished) = (world.window.all(), world.cluster.summarizer().unprocessed(id).count());
    let polls = events.iter().rev().filter_map(|event| match &event.kind {
        EventKind::Consumer(reader, ConsumerEvent::RecordsRead { records, .. }) if *reader == id => Some(records),
        _ => None,
    });
    let shown = if only_unfinished { unfinished.min(TRAY_SLOTS) } else { TRAY_SLOTS };
    let latest = polls.flat_map(|records| records.iter().rev()).take(shown);
    let orders = latest.filter_map(|(_, id)| sends::records(events, world.writer).find(|order| order.id == *id));
    let label = match world.world().consumers.get(&id).map_or(0, |reader| reader.read) {
        _ if world.partitions().all(|view| live_position(view, id).is_none()) => "has no partition".to_owned(),
        _ if only_unfinished => format!("{unfinished} to finish"),
        total => format!("has read {total}"),
    };
    tray(label, oldest_first(orders.map(|order| parcel(order, ParcelState::Normal))), TRAY_SLOTS)
}

fn oldest_first(newest_first: impl Iterator<Item = Parcel>) -> Vec<Parcel> {
    let mut parcels: Vec<_> = newest_first.collect();
    parcels.reverse();
    parcels
}

fn table(rows: &[(String, i64)]) -> Instrument {
    let row = |(key, value): &(String, i64)| Row { key: key.clone(), value: value.to_string(), tone: Tone::Normal };
    Instrument::Table { label: count(rows.len(), "row"), rows: rows.iter().map(row).collect(), slots: TABLE_ROWS }
}

fn tray(label: String, records: Vec<Parcel>, slots: usize) -> Instrument {
    Instrument::Tray { label, records, slots, tone: Tone::Quiet }
}

fn parcel(order: SentRecord<'_>, state: ParcelState) -> Parcel {
    let (key, value) = (order.key.map(str::to_owned), order.value.map(str::to_owned));
    Parcel { record: Some(order.id), key, value, state, note: String::new() }
}
