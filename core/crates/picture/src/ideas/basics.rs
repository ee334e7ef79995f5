//! The course's first pictures: what each producer has sent, and what each consumer has received.

use std::sync::Arc;

use super::{Context, draw};
use crate::event::{ConsumerEvent, Event, EventKind, LogEvent, ProducerEvent};
use crate::frame::Frame;
use crate::frame::picture::{Annotation, Instrument, Parcel, ParcelState, Tone};
use crate::ids::{ConsumerIndex, Endpoint, ProducerIndex};
use crate::queries::is_down;
use crate::words::{Sentence, count};

/// Replaces the clients' notes with their records, and rings the record that this step wrote last.
pub(super) fn records_only(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    frame.caption = Sentence::new();
    frame.picture.fits_records = true;
    frame.actors.iter_mut().for_each(|actor| actor.lines.clear());
    for id in frame.actors.iter().map(|actor| actor.id).collect::<Vec<_>>() {
        if let Endpoint::Consumer(consumer) = id
            && !is_down(context.world, consumer)
        {
            show_received(context.events(), "has read", consumer, frame);
        }
    }
    let written = context.step_events().iter().rev().find_map(|event| match &event.kind {
        EventKind::Log(LogEvent::BatchAppended { batch, .. }) => batch.names.last().copied(),
        _ => None,
    });
    for tape in &frame.tapes {
        if let Some(cell) = tape.cells.iter().find(|cell| written.is_some() && cell.record == written) {
            frame.picture.annotate(&tape.id, Annotation::Ring { at: cell.offset, tone: Tone::Accent });
        }
    }
}

/// The records that each consumer has read in this step.
pub(super) fn received(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    for id in context.world.consumers.keys().copied().filter(|id| !is_down(context.world, *id)) {
        draw::clear_notes(frame, id);
        show_received(context.step_events(), "just read", id, frame);
    }
}

fn show_received(events: &[Arc<Event>], verb: &str, id: ConsumerIndex, frame: &mut Frame) {
    let read = events.iter().flat_map(|event| match &event.kind {
        EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. }) if *consumer == id => {
            records.as_slice()
        }
        _ => &[],
    });
    let cells = || frame.tapes.iter().flat_map(|tape| &tape.cells);
    let found = read.filter_map(|(_, record)| cells().find(|cell| cell.record == Some(*record)));
    let records: Vec<Parcel> = found.map(Parcel::from).collect();
    let label = format!("{verb} {}", count(records.len(), "record"));
    frame.picture.spoken.push(frame.names.resolve(format!("Consumer {id} {label}.")));
    frame.picture.add(id, Instrument::Tray { label, records, slots: 1, tone: Tone::Normal });
}

/// The records that each producer has sent in this step, and whether they have been acknowledged.
pub(super) fn receipts(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    for id in context.world.producers.keys().copied() {
        let records = sent_by(context, id);
        for Parcel { key, note, .. } in &records {
            frame.picture.spoken.push(format!("The record for {}: {note}.", key.as_deref().unwrap_or("no key")));
        }
        frame.actors.iter_mut().filter(|actor| actor.id == id.into()).for_each(|actor| actor.pending.clear());
        frame.picture.add(id, Instrument::Tray { label: "new orders".into(), records, slots: 1, tone: Tone::Normal });
    }
}

/// Includes earlier records that were still waiting when the step began.
fn sent_by(context: &Context<'_>, id: ProducerIndex) -> Vec<Parcel> {
    let mut parcels: Vec<Parcel> = Vec::new();
    for (index, event) in context.events().iter().enumerate() {
        let (records, state, note) = match &event.kind {
            EventKind::Producer(producer, ProducerEvent::RecordAccumulated { record, .. }) if *producer == id => {
                let (key, value, state) = (record.key.clone(), record.value.clone(), ParcelState::Waiting);
                parcels.push(Parcel { record: Some(record.name), key, value, state, note: "waiting".into() });
                continue;
            }
            EventKind::Producer(producer, ProducerEvent::ProducerEnded { .. }) if *producer == id => {
                parcels.clear();
                continue;
            }
            EventKind::Producer(_, ProducerEvent::Acknowledged { records, .. }) => {
                (records, ParcelState::Highlighted(Tone::Good), "stored")
            }
            EventKind::Producer(_, ProducerEvent::SendFailed { records, .. }) => {
                (records, ParcelState::Refused, "failed")
            }
            _ => continue,
        };
        let is_settled = |parcel: &Parcel| parcel.record.is_some_and(|record| records.contains(&record));
        parcels.retain(|parcel| index >= context.step_start || !is_settled(parcel));
        for parcel in parcels.iter_mut().filter(|parcel| is_settled(parcel)) {
            (parcel.state, parcel.note) = (state, note.into());
        }
    }
    parcels
}
