//! How records change a consumer's table.

use super::{Context, announce, consumers, draw, flow, logs, only, partition_of, written};
use crate::event::{ConsumerEvent, Event, EventKind};
use crate::frame::picture::{Counter, Instrument, Row, Tone};
use crate::frame::{CellKind, Frame};
use crate::ids::{ConsumerIndex, Endpoint, Offset, PartitionId};
use crate::rules::fold::Fold;
use crate::words::count;

/// What one record did to its row.
struct Update<'a> {
    partition: PartitionId,
    offset: Offset,
    key: &'a str,
    /// The row before and after, or why the program left it alone.
    change: Result<(Option<i64>, Option<i64>), Fold>,
}

/// Newest first, back to when the table was last emptied.
fn updates<'a>(context: &Context<'a>, id: ConsumerIndex) -> impl Iterator<Item = Update<'a>> + use<'a> {
    let empties = move |event: &Event| match event.kind {
        EventKind::Consumer(
            consumer,
            ConsumerEvent::ProgramDeployed { .. } | ConsumerEvent::ConsumerRestarted { .. },
        ) => consumer == id,
        _ => false,
    };
    context.events().iter().rev().take_while(move |event| !empties(event)).filter_map(move |event| {
        let (consumer, offset, key, change) = match &event.kind {
            EventKind::Consumer(consumer, ConsumerEvent::RowChanged { offset, key, from, to }) => {
                (consumer, offset, key, Ok((*from, *to)))
            }
            EventKind::Consumer(consumer, ConsumerEvent::RowLeft { offset, key, why }) => {
                (consumer, offset, key, Err(*why))
            }
            _ => return None,
        };
        (*consumer == id).then(|| Update { partition: partition_of(event), offset: *offset, key, change })
    })
}

/// The record that is entering each table.
pub(super) fn fold(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let mut ids = consumers(context, args, frame);
    ids.retain(|id| context.world.consumers.get(id).is_some_and(|consumer| consumer.settings.program.is_some()));
    let is_current = |id| {
        context.step_events().iter().any(|event| match event.kind {
            EventKind::Consumer(consumer, ConsumerEvent::RowChanged { .. } | ConsumerEvent::RowLeft { .. }) => {
                consumer == id
            }
            _ => false,
        })
    };
    // A row that changed in an earlier step would draw the eye for no reason.
    for actor in &mut frame.actors {
        if let (Endpoint::Consumer(id), Some(table)) = (actor.id, &mut actor.table) {
            table.folded.take_if(|_| !is_current(id));
        }
    }
    for id in ids {
        draw::clear_notes(frame, id);
        let Some(Update { partition, offset, key, change }) = updates(context, id).next().filter(|_| is_current(id))
        else {
            continue;
        };
        let text = |row: Option<i64>| row.map_or("none".into(), |row| row.to_string());
        let row = text(context.world.consumers.get(&id).and_then(|consumer| consumer.table.get(key).copied()));
        let (value, tone, effect) = match change {
            Ok((_, None)) => ("deleted".into(), Tone::Warning, format!("deletes {key}'s row")),
            Ok((None, _)) => (format!("new: {row}"), Tone::Accent, format!("adds a row for {key}")),
            Ok((from, _)) => (format!("{} → {row}", text(from)), Tone::Accent, format!("sets {key}'s row to {row}")),
            Err(_) => (format!("still {row}"), Tone::Danger, format!("leaves {key}'s row as it was")),
        };
        let record = written(context, partition, only(offset)).pop().map(|(_, record)| record);
        flow(frame, id, record, vec![Counter::new(format!("{key}'s row"), value, tone)]);
        draw::caption(frame, format!("The record at offset {offset} {effect}."));
        if change == Err(Fold::DropRefund) {
            announce(frame, id, format!("{id} ignored the refund"), "the table is wrong, the log is right", tone);
        }
        for log in logs(context.world, frame).iter().filter(|log| log.partition == partition) {
            if log.tape.cells.iter().any(|cell| cell.offset == offset && cell.kind != CellKind::Gap) {
                log.ring(frame, offset, tone);
            }
        }
    }
}

/// Each consumer's table, and how many records it was built from.
pub(super) fn tables(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let ids = consumers(context, args, frame);
    let tables = || ids.iter().filter_map(|id| Some((*id, &context.world.consumers.get(id)?.table)));
    let slots = tables().map(|(_, table)| table.iter().count()).max().unwrap_or_default();
    for (id, table) in tables() {
        let row =
            |(key, value): (&String, &i64)| Row { key: key.clone(), value: value.to_string(), tone: Tone::Normal };
        let label = format!("from {}", count(updates(context, id).count(), "record"));
        draw::clear_notes(frame, id);
        frame.picture.add(id, Instrument::Table { label, rows: table.iter().map(row).collect(), slots });
    }
}

/// Under each record, what one consumer's row was after it.
pub(super) fn running_totals(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let [id] = consumers(context, args, frame)[..] else { return };
    let table = frame.actors.iter().find(|actor| actor.id == id.into()).and_then(|actor| actor.table.as_ref());
    let current_key = table.and_then(|table| Some(table.folded.as_ref()?.key.clone()));
    for log in logs(context.world, frame) {
        let updates: Vec<_> =
            updates(context, id).filter(|update| update.partition == log.partition).take(40).collect();
        for update in updates.iter().rev() {
            let is_current_row = current_key.as_deref() == Some(update.key);
            let (text, tone) = match update.change {
                Ok((_, Some(row))) => (format!("= {row}"), if is_current_row { Tone::Accent } else { Tone::Quiet }),
                Ok((_, None)) => ("no row".into(), Tone::Quiet),
                Err(_) => ("skip".into(), Tone::Danger),
            };
            log.stamp(frame, update.offset, &text, tone);
        }
        let program = context.world.consumers.get(&id).and_then(|consumer| consumer.settings.program);
        if let (Some(first), Some(last), Some(program)) = (updates.last(), updates.first(), program) {
            let label = format!("{id} ran {}", program.word());
            draw::span(frame, &log.tape.id, first.offset..last.offset.plus(1), label, Tone::Normal);
        }
    }
}

/// A row that came out differently when a consumer rebuilt its table from the same records in this step.
pub(super) fn rebuilt(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let before = context.run.world_at(context.step_start);
    for id in consumers(context, args, frame) {
        let Some((old, new)) = before.consumers.get(&id).zip(context.world.consumers.get(&id)) else { continue };
        let [old_end, new_end] = [old, new].map(|consumer| consumer.folded.as_ref().map(|last| last.offset));
        if old.settings.program == new.settings.program || old_end != new_end {
            continue;
        }
        let mut rows = new.table.iter().filter_map(|(key, row)| Some((key, row, old.table.get(key)?)));
        if let Some((key, row, was)) = rows.find(|(_, row, was)| row != was) {
            let detail = format!("{key} now has {row}, not {was}");
            announce(frame, id, format!("{id} rebuilt its table"), detail, Tone::Good);
        }
    }
}

/// Rows that outlive their key, because the tombstone was removed before the consumer reached it.
pub(super) fn missed_tombstones(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let [log] = &logs(context.world, frame)[..] else { return };
    let history = written(context, log.partition, Offset::ZERO..log.tape.log_end);
    let removed_tombstone = |key: &str| {
        let (at, last) = history.iter().rfind(|(_, record)| record.key.as_deref() == Some(key))?;
        (last.value.is_none() && log.tape.cells.iter().all(|cell| cell.record != last.record)).then_some(*at)
    };
    for id in consumers(context, args, frame) {
        let Some(consumer) = context.world.consumers.get(&id).filter(|it| it.settings.program.is_some()) else {
            continue;
        };
        let mut rows = Vec::new();
        for (key, value) in consumer.table.iter() {
            let mut tone = Tone::Normal;
            if let Some(at) = removed_tombstone(key) {
                log.ghosts(context, frame, only(at));
                draw::span(frame, &log.tape.id, only(at), "tombstone removed", Tone::Danger);
                let position = context.world.partition(log.partition).place(id).map_or(at, |place| place.position);
                frame.picture.scroll_to = Some(at.min(position));
                if position > at {
                    tone = Tone::Danger;
                    let detail = format!("it never saw that {key} was deleted");
                    announce(frame, id, format!("{id} still has {key}"), detail, tone);
                }
            }
            rows.push(Row { key: key.clone(), value: value.to_string(), tone });
        }
        draw::clear_notes(frame, id);
        frame.picture.add(id, Instrument::Table { label: count(rows.len(), "row"), rows, slots: 3 });
    }
}
