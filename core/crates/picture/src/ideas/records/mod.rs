//! Ideas about records: batches, tables, offsets, partitions, compaction and groups.

mod batches;
mod compaction;
mod groups;
mod partitions;
mod reading;
mod retention;
mod tables;
#[cfg(test)]
mod tests;

pub use compaction::show_sweep;

use std::ops::Range;

use super::{Context, Idea, draw, is_selected, parcels};
use crate::event::{Event, EventKind, LogEvent, PendingSend, ProducerEvent};
use crate::frame::picture::{Annotation, Counter, Host, Instrument, Parcel, ParcelState, Tone};
use crate::frame::{Frame, Tape, TapeId};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, Offset, PartitionId, ProducerIndex};
use crate::queries::is_down;
use crate::world::World;

pub(super) const IDEAS: &[(&str, Idea)] = &[
    ("bootstrap", batches::bootstrap),
    ("next-record", batches::next_record),
    ("batches", batches::batches),
    ("offsets", reading::offsets),
    ("jump", reading::jump),
    ("last-poll", reading::last_poll),
    ("late-start", reading::late_start),
    ("work", reading::work),
    ("pins-only", reading::pins_only),
    ("fold", tables::fold),
    ("running-totals", tables::running_totals),
    ("rebuilt", tables::rebuilt),
    ("missed-tombstones", tables::missed_tombstones),
    ("deleted", retention::deleted),
    ("kept", retention::kept),
    ("segments", retention::segments),
    ("hash", partitions::hash),
    ("librdkafka", partitions::librdkafka),
    ("keys", partitions::keys),
    ("moved-share", partitions::moved_share),
    ("overtaking", partitions::overtaking),
    ("backlog", partitions::backlog),
    ("outdated", compaction::outdated),
    ("cleaner", compaction::cleaner),
    ("sweep", compaction::sweep),
    ("tables", tables::tables),
    ("dirty-ratio", compaction::dirty_ratio),
    ("tombstones", compaction::tombstones),
    ("seconds", groups::seconds),
    ("members", groups::members),
    ("pauses", groups::pauses),
    ("poll-timer", groups::poll_timer),
    ("refused-commit", groups::refused_commit),
];

/// A log on the stage that consumers read from.
struct Log {
    partition: PartitionId,
    leader: BrokerId,
    /// A copy, so that the frame can be changed meanwhile.
    tape: Tape,
}

/// Leaves out followers and internal topics.
fn logs(world: &World, frame: &Frame) -> Vec<Log> {
    let log = |tape: &Tape| {
        let partition = if let TapeId::Partition(id) = tape.id { id } else { world.default_partition().id };
        let (leader, _) = world.leader_of(partition).filter(|_| !partition.topic.is_internal())?;
        let is_leaders = [TapeId::Partition(partition), TapeId::Broker(leader)].contains(&tape.id);
        is_leaders.then(|| Log { partition, leader, tape: tape.clone() })
    };
    frame.tapes.iter().filter_map(log).collect()
}

impl Log {
    fn edit(&self, frame: &mut Frame, change: impl FnMut(&mut Tape)) {
        frame.tapes.iter_mut().filter(|tape| tape.id == self.tape.id).for_each(change);
    }

    fn ring(&self, frame: &mut Frame, at: Offset, tone: Tone) {
        draw::annotate(frame, &self.tape.id, Annotation::Ring { at, tone });
    }

    fn stamp(&self, frame: &mut Frame, at: Offset, text: &str, tone: Tone) {
        draw::annotate(frame, &self.tape.id, Annotation::Stamp { at, lines: vec![text.into()], tone });
    }

    /// Draws the outlines of the records that used to be at these offsets.
    fn ghosts(&self, context: &Context<'_>, frame: &mut Frame, offsets: Range<Offset>) {
        self.edit(frame, |tape| tape.cells.retain(|cell| !offsets.contains(&cell.offset)));
        for (at, record) in written(context, self.partition, offsets) {
            let record = Parcel { state: ParcelState::Removed, ..record };
            draw::annotate(frame, &self.tape.id, Annotation::Ghost { at, record });
        }
    }
}

/// The consumers on the stage that `args` select.
fn drawn_consumers(context: &Context<'_>, args: &[&str], frame: &Frame) -> Vec<ConsumerIndex> {
    context.world.consumers.keys().copied().filter(|id| is_selected(args, *id) && draw::is_drawn(frame, *id)).collect()
}

/// Those of them that have anything in memory.
fn consumers(context: &Context<'_>, args: &[&str], frame: &Frame) -> Vec<ConsumerIndex> {
    drawn_consumers(context, args, frame).into_iter().filter(|id| !is_down(context.world, *id)).collect()
}

fn partition_of(event: &Event) -> PartitionId {
    event.partition.unwrap_or(PartitionId::FIRST)
}

/// The records that were last written at these offsets, including those that have since been deleted. Ascending.
fn written(context: &Context<'_>, partition: PartitionId, offsets: Range<Offset>) -> Vec<(Offset, Parcel)> {
    let mut records: Vec<(Offset, Parcel)> = Vec::new();
    for event in context.events() {
        let EventKind::Log(LogEvent::BatchAppended { batch, .. }) = &event.kind else { continue };
        let overlaps = batch.base_offset() < offsets.end && batch.next_offset() > offsets.start;
        if overlaps && partition_of(event) == partition {
            records.truncate(records.partition_point(|(offset, _)| *offset < batch.base_offset()));
            records.extend(parcels(batch).filter(|(offset, _)| offsets.contains(offset)));
        }
    }
    records
}

fn only(offset: Offset) -> Range<Offset> {
    offset..offset.plus(1)
}

/// The record that this event hands to a producer.
fn sent(event: &Event) -> Option<(ProducerIndex, Parcel)> {
    let EventKind::Producer(producer, ProducerEvent::RecordAccumulated { record, .. }) = &event.kind else {
        return None;
    };
    let PendingSend { name, key, value, .. } = record.clone();
    Some((*producer, Parcel { record: Some(name), key, value, ..Parcel::default() }))
}

fn next_sent(context: &Context<'_>) -> Option<(ProducerIndex, Parcel)> {
    context.run.events().iter().skip(context.moment).find_map(|event| sent(event))
}

/// For ideas that draw a producer's unsent records themselves.
fn clear_pending(frame: &mut Frame, id: ProducerIndex) {
    frame.actors.iter_mut().filter(|actor| actor.id == id.into()).for_each(|actor| actor.pending.clear());
}

fn marked(record: Parcel, state: ParcelState, note: impl Into<String>) -> Parcel {
    Parcel { state, note: note.into(), ..record }
}

fn tray(frame: &mut Frame, host: impl Into<Host>, label: String, records: Vec<Parcel>, slots: usize) {
    let name = |record: &Parcel| match record.note.as_str() {
        "" => draw::record_name(record),
        note => format!("{} ({note})", draw::record_name(record)),
    };
    let (host, list) = (host.into(), records.iter().map(name).collect::<Vec<_>>().join(", "));
    draw::speak(frame, &host, &format!("{label}: {}", if list.is_empty() { "nothing" } else { &list }));
    frame.picture.add(host, Instrument::Tray { label, records, slots, tone: Tone::Normal });
}

fn flow(frame: &mut Frame, host: impl Into<Host>, record: Option<Parcel>, steps: Vec<Counter>) {
    let values = steps.iter().map(|step| format!("{} {}", step.label, step.value));
    let (host, parts) = (host.into(), record.iter().map(draw::record_name).chain(values).collect::<Vec<_>>());
    draw::speak(frame, &host, &parts.join(", "));
    frame.picture.add(host, Instrument::Flow { record, steps });
}

/// Adds a headline next to a body, and makes it the caption. Unlike a sentence, it may start with a key or a name.
fn announce(frame: &mut Frame, to: impl Into<Endpoint>, headline: String, detail: impl Into<String>, tone: Tone) {
    let (headline, detail) = (frame.names.resolve(headline), frame.names.resolve(detail.into()));
    let text = if detail.is_empty() { headline.clone() } else { format!("{headline}: {detail}") };
    draw::speak(frame, &Host::Top, &text);
    draw::caption(frame, text + ".");
    frame.picture.verdicts.push(draw::headline(to, headline, detail, tone));
}
