//! Inside a consumer: its two offsets, what its polls returned, and what its program did with that.

use std::ops::Range;

use super::{Context, announce, consumers, draw, drawn_consumers, logs, marked, partition_of, tray, written};
use crate::command::OffsetReset;
use crate::event::{ConsumerEvent, EventKind, ProcessEvent};
use crate::frame::Frame;
use crate::frame::picture::{Parcel, ParcelState, Tone};
use crate::goal::work::progress;
use crate::ids::{ConsumerIndex, Endpoint, Offset, PartitionId, Tick};
use crate::queries::{live_position, readable_replica};
use crate::state::Place;
use crate::words::count;

/// The position and the committed offset of consumers that read a single partition.
pub(super) fn offsets(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    for id in drawn_consumers(context, args, frame) {
        let [(partition, _)] = context.world.places(id).collect::<Vec<_>>()[..] else { continue };
        let view = context.world.partition(partition);
        draw::clear_notes(frame, id);
        draw::counter(frame, id, "position", live_position(view, id), Tone::Normal);
        draw::counter(frame, id, "committed", view.committed(id), Tone::Good);
    }
}

/// The step's last change of a position that wasn't made by reading.
pub(super) fn jump(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    for id in consumers(context, args, frame) {
        let mut next_read = None;
        let jump = context.step_events().iter().rev().find_map(|event| match &event.kind {
            EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. }) if *consumer == id => {
                next_read = records.first().map(|(offset, _)| *offset);
                None
            }
            EventKind::Consumer(consumer, ConsumerEvent::PositionSought { from, to }) if *consumer == id => {
                Some(match next_read {
                    Some(got) if got > *to => {
                        (format!("{id} got offset {got}, not {to}"), "the next record that still exists")
                    }
                    Some(_) if to < from => (format!("{id} replayed from offset {to}"), ""),
                    _ => (format!("{id} jumped from {from} to {to}"), ""),
                })
            }
            EventKind::Consumer(consumer, ConsumerEvent::ConsumerRestarted { from, to })
                if *consumer == id && from > to =>
            {
                Some((format!("{id} crashed: back from {from} to {to}"), "its position was only in memory"))
            }
            _ => None,
        });
        // Records on their way need the room.
        let is_receiving =
            frame.messages.iter().any(|message| message.id.to == id.into() && !message.records.is_empty());
        if let Some((headline, detail)) = jump.filter(|_| !is_receiving) {
            announce(frame, id, headline, detail, Tone::Warning);
        }
    }
}

/// What each consumer last received, or else the records that were deleted before it could read them.
pub(super) fn last_poll(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    for id in consumers(context, args, frame) {
        let (mut records, mut missed, mut why) = (Vec::new(), 0, "");
        for (moment, event) in context.events().iter().enumerate().rev() {
            match &event.kind {
                EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records: read, position, .. })
                    if *consumer == id =>
                {
                    let first = read.first().map_or(*position, |(offset, _)| *offset);
                    records = written(context, partition_of(event), first..*position);
                    records.retain(|(at, _)| read.binary_search_by_key(at, |(offset, _)| *offset).is_ok());
                }
                EventKind::Consumer(consumer, ConsumerEvent::PositionReset { from, to, reset }) if *consumer == id => {
                    why = match reset {
                        OffsetReset::Earliest => "deleted before it could read them",
                        _ => "its position was no longer in the log",
                    };
                    missed = if moment >= context.step_start { to.0 - from.0 } else { 0 };
                }
                EventKind::Consumer(
                    consumer,
                    ConsumerEvent::PositionSought { .. } | ConsumerEvent::ConsumerRestarted { .. },
                ) if *consumer == id => {}
                _ => continue,
            }
            break;
        }
        draw::clear_notes(frame, id);
        frame.actors.iter_mut().filter(|actor| actor.id == id.into()).for_each(|actor| actor.table = None);
        let label = format!("got {}", count(records.len(), "record"));
        tray(frame, id, label, records.into_iter().map(|(_, record)| record).collect(), 2);
        if missed > 0 {
            let headline = format!("{id} missed {}", count(missed, "record"));
            announce(frame, id, headline, why, Tone::Danger);
        }
    }
}

/// The records that were already in the logs when a consumer started after them.
pub(super) fn late_start(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    for id in consumers(context, args, frame) {
        let mut skipped = 0;
        for log in logs(context.world, frame) {
            let events = context.events().iter().rev().filter(|event| partition_of(event) == log.partition);
            let starts = events.filter_map(|event| match &event.kind {
                EventKind::Consumer(consumer, ConsumerEvent::ConsumerAdded { position, .. }) if *consumer == id => {
                    Some(*position)
                }
                EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. }) if *consumer == id => {
                    Some(records.first()?.0)
                }
                _ => None,
            });
            let start = starts.min().unwrap_or_default().max(log.tape.log_start);
            skipped += start.0 - log.tape.log_start.0;
            draw::span(frame, &log.tape.id, log.tape.log_start..start, "skipped", Tone::Warning);
        }
        if skipped > 0 {
            let headline = format!("{id} skips {}", count(skipped, "old record"));
            announce(frame, id, headline, "a new reader starts at the end", Tone::Warning);
        }
    }
}

/// The work that consumers have done, repeated and skipped. The first argument names the work: `work packed c1`.
pub(super) fn work(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let (verb, args) = args.split_first().unwrap_or((&"done", &[]));
    for id in drawn_consumers(context, args, frame) {
        let records = work_of(context, id);
        let names = |state| {
            let found: Vec<_> = records.iter().filter(|record| record.state == state).collect();
            match found[..] {
                [] => None,
                [record] => Some(draw::record_name(record)),
                _ => Some(count(found.len(), "order")),
            }
        };
        let cause = |is_skip| cause_of(context, id, is_skip);
        let is_committed =
            |(partition, place): (_, &Place)| context.world.partition(partition).committed(id) == Some(place.position);
        if names(ParcelState::Waiting).is_some() && context.world.places(id).all(is_committed) {
            announce(frame, id, format!("{id} has already committed"), "but the work isn't finished", Tone::Warning);
        } else if let Some(names) = names(ParcelState::Doubled) {
            announce(frame, id, format!("{names} {verb} again"), cause(false), Tone::Danger);
        }
        if let Some(names) = names(ParcelState::Missing) {
            // It has yet to find out about some of them.
            let is_unaware = context.world.assigned_partitions(id).any(|it| !deleted_ahead(context, it, id).is_empty());
            let cause = if is_unaware { String::new() } else { cause(true) };
            announce(frame, id, format!("{names} never {verb}"), cause, Tone::Danger);
        }
        draw::clear_notes(frame, id);
        tray(frame, id, format!("orders {verb}"), records, 3);
    }
}

/// The offsets that were deleted before a consumer had fetched them, and that it has yet to jump over.
fn deleted_ahead(context: &Context<'_>, partition: PartitionId, id: ConsumerIndex) -> Range<Offset> {
    let view = context.world.partition(partition);
    let (Some((_, replica)), Some(place)) = (readable_replica(view), view.place(id).filter(|_| !context.asking)) else {
        return Offset::ZERO..Offset::ZERO;
    };
    let fetched_to = place.buffer.last().map_or(place.position, |batch| batch.next_offset());
    fetched_to..replica.log.log_start
}

fn work_of(context: &Context<'_>, id: ConsumerIndex) -> Vec<Parcel> {
    let progress = progress(context.events(), context.world, id);
    let mut records = Vec::new();
    for view in context.world.assigned_partitions(id).map(|partition| context.world.partition(partition)) {
        let (partition, next) = (view.id, live_position(view, id).or(view.committed(id)));
        let deleted = deleted_ahead(context, partition, id);
        for (offset, record) in written(context, partition, Offset::ZERO..Offset(i64::MAX)) {
            if deleted.contains(&offset) && !progress.contains_key(&(partition, offset)) {
                records.push(marked(record, ParcelState::Missing, "never"));
                continue;
            }
            records.extend(progress.get(&(partition, offset)).and_then(|work| match work.done {
                0 if work.is_skipped && next.is_some_and(|next| offset < next) => {
                    Some(marked(record, ParcelState::Missing, "never"))
                }
                0 => work.in_hand.then(|| marked(record, ParcelState::Waiting, "to do")),
                1 if work.in_hand || next.is_some_and(|next| offset >= next) => {
                    Some(marked(record, ParcelState::Highlighted(Tone::Warning), "again"))
                }
                1 => Some(marked(record, ParcelState::Normal, "done")),
                2 => Some(marked(record, ParcelState::Doubled, "twice")),
                times => Some(marked(record, ParcelState::Doubled, format!("{times} times"))),
            }));
        }
    }
    records
}

/// Why the consumer skipped or repeated records. Empty if there is more than one possible reason.
fn cause_of(context: &Context<'_>, id: ConsumerIndex, is_skip: bool) -> String {
    let was_working = |time: Tick| {
        let span = context.world.timeline(id).and_then(|timeline| timeline.poll_loop.at(time.plus_ms(-1)));
        span.is_some_and(|span| span.value.record().is_some())
    };
    let (mut causes, mut crashed_at) = (Vec::new(), None);
    for event in context.events() {
        causes.push(match &event.kind {
            EventKind::Process(ProcessEvent::Crashed { at, .. }) if *at == id.into() => {
                crashed_at = Some(event.tick);
                continue;
            }
            EventKind::Consumer(consumer, ConsumerEvent::ConsumerRestarted { from, to }) if *consumer == id => {
                let was_busy = was_working(crashed_at.take().unwrap_or(event.tick));
                match is_skip {
                    false if to < from => "crashed before it committed",
                    true if to == from && was_busy => "committed first, then crashed",
                    true if to > from => "restarted at a later offset",
                    _ => continue,
                }
            }
            EventKind::Consumer(consumer, ConsumerEvent::PositionReset { from, to, reset })
                if *consumer == id && is_skip && to > from =>
            {
                match reset {
                    OffsetReset::Earliest => "came back after they were deleted",
                    _ => "was reset to a later offset",
                }
            }
            EventKind::Consumer(consumer, ConsumerEvent::PositionSought { from, to })
                if *consumer == id && is_skip == (to > from) =>
            {
                "jumped to another offset"
            }
            _ => continue,
        });
    }
    causes.dedup();
    if let [cause] = causes[..] { format!("{id} {cause}") } else { String::new() }
}

/// Shows consumers only by their positions in the logs.
pub(super) fn pins_only(_: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let is_consumer = |node| matches!(node, Endpoint::Consumer(_));
    frame.actors.retain(|actor| !is_consumer(actor.id));
    frame.messages.retain(|message| !is_consumer(message.id.from) && !is_consumer(message.id.to));
}
