//! What every step shows of its clients, whatever its ideas are.

use super::{Context, draw, parcels};
use crate::command::Command;
use crate::event::{EventKind, ProducerEvent};
use crate::frame::picture::{Host, Instrument, Parcel, ParcelState, Tone};
use crate::frame::{Actor, FlyingMessage, Frame, TapeId};
use crate::ids::{ConsumerIndex, Endpoint, ProducerIndex};
use crate::queries::is_down;
use crate::world::{Consumer, World};

/// A producer's unanswered records, and those that a consumer has fetched but not yet returned from `poll()`.
pub(super) fn show_buffers(context: &Context<'_>, frame: &mut Frame) {
    for node in Vec::from_iter(frame.actors.iter().map(|actor| actor.id)) {
        let host = Host::Node(node);
        // Ideas about a producer draw its records themselves.
        let is_drawn = |(at, it): &(Host, Instrument)| *at == host && !matches!(it, Instrument::Note { .. });
        let (label, records) = match node {
            _ if frame.picture.quiet.contains(&node) || frame.tapes.is_empty() => continue,
            _ if is_down(context.world, node) => continue,
            Endpoint::Producer(id) if !frame.picture.instruments.iter().any(is_drawn) => {
                ("waits for a reply", unanswered(context.world, id))
            }
            Endpoint::Consumer(id) => ("fetched", fetched(context.world, id)),
            _ => continue,
        };
        if !records.is_empty() {
            // A producer's own lines say what it waits for.
            if matches!(node, Endpoint::Consumer(_))
                || frame.actors.iter().any(|it| it.id == node && it.lines.is_empty())
            {
                let names = Vec::from_iter(records.iter().map(draw::record_name)).join(", ");
                draw::speak(frame, &host, &format!("{label}, {names}"));
            }
            frame.picture.add(host, Instrument::Tray { label: label.into(), records, slots: 0, tone: Tone::Quiet });
        }
    }
}

/// The call that each consumer's program is waiting in.
pub(super) fn show_blocking_calls(world: &World, frame: &mut Frame) {
    for id in world.consumers.keys().copied() {
        if let Some(call) = world.blocking_call(id).filter(|_| draw::is_drawn(frame, id)) {
            draw::note(frame, id, format!("waits in {call}"), Tone::Warning);
        }
    }
}

fn unanswered(world: &World, id: ProducerIndex) -> Vec<Parcel> {
    let batches = world.producer_views(id).flat_map(|it| it.retries().chain(it.in_flight().map(|(_, batch)| batch)));
    batches.flat_map(parcels).map(|(_, record)| Parcel { state: ParcelState::Waiting, ..record }).collect()
}

fn fetched(world: &World, id: ConsumerIndex) -> Vec<Parcel> {
    let buffered = world.places(id).flat_map(|(_, place)| {
        place.buffer.iter().flat_map(|batch| parcels(batch)).filter(move |(offset, _)| *offset >= place.position)
    });
    buffered.map(|(_, record)| record).collect()
}

/// If a step hides every producer, the last one to write stays, dimmed, so that records still come from somewhere.
/// `messages` are the frame's from before any were hidden.
pub(super) fn keep_writer(context: &Context<'_>, messages: Vec<FlyingMessage>, frame: &mut Frame) {
    if frame.tapes.is_empty() || frame.actors.iter().any(|actor| matches!(actor.id, Endpoint::Producer(_))) {
        return;
    }
    let writer = context.events().iter().rev().find_map(|event| match event.kind {
        EventKind::Producer(producer, ProducerEvent::RecordAccumulated { .. }) => Some(Endpoint::from(producer)),
        _ => None,
    });
    let Some(id) = writer else { return };
    add_dimmed(id, frame);
    frame.messages.retain(|message| message.id.from != id);
    frame.messages.extend(messages.into_iter().filter(|it| it.id.from == id && !it.records.is_empty()));
}

/// So does each consumer that has read something, unless its group reads another topic.
pub(super) fn keep_readers(world: &World, frame: &mut Frame) {
    let is_about_logs = |consumer: &&Consumer| {
        let mut tapes = frame.tapes.iter();
        consumer.membership.is_none()
            || tapes.any(|tape| matches!(tape.id, TapeId::Partition(id) if consumer.subscribes_to(id.topic)))
    };
    for consumer in Vec::from_iter(world.consumers.values().filter(|it| it.read > 0).filter(is_about_logs)) {
        if !frame.tapes.is_empty() && !draw::is_drawn(frame, consumer.id) {
            add_dimmed(consumer.id.into(), frame);
        }
    }
}

/// The consumers with a table that the learner has just polled.
pub(super) fn polled_tables(since_action: &Context<'_>, frame: &Frame) -> Vec<Actor> {
    let events = &since_action.events()[since_action.step_start..];
    let was_polled = |actor: &&Actor| {
        events.iter().any(|event| match event.kind {
            EventKind::Commanded(Command::Poll { consumer }) => actor.id == consumer.into(),
            _ => false,
        })
    };
    frame.actors.iter().filter(|actor| actor.table.is_some()).filter(was_polled).cloned().collect()
}

/// Draws these actors, even if the step hides them.
pub(super) fn bring_back(actors: Vec<Actor>, frame: &mut Frame) {
    for actor in actors {
        if !draw::is_drawn(frame, actor.id) {
            insert(actor, frame);
        }
    }
}

fn insert(actor: Actor, frame: &mut Frame) {
    let index = frame.actors.iter().position(|other| other.id > actor.id).unwrap_or(frame.actors.len());
    frame.actors.insert(index, actor);
}

fn add_dimmed(id: Endpoint, frame: &mut Frame) {
    insert(Actor { id, lines: Vec::new(), pending: Vec::new(), table: None }, frame);
    frame.picture.quiet.push(id);
}
