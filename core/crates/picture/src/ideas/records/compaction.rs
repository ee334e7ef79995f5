//! The log cleaner: when it starts, the offset map that it builds, and its sweep through the log.

use std::sync::Arc;

use super::{Context, Log, announce, draw, logs, only, partition_of, written};
use crate::event::{Event, EventKind, LogEvent};
use crate::frame::picture::{Annotation, Host, Instrument, Parcel, ParcelState, Row, Tone};
use crate::frame::{Cell, CellKind, CompactionView, Frame, dirty_words};
use crate::ids::{Offset, Tick};
use crate::rules::record_retention::RecordRetention;
use crate::seam::Part;
use crate::state::RunningCleaning;
use crate::words::{count, duration};
use crate::world::World;

/// Marks the records that a later one with the same key has replaced.
pub(super) fn outdated(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    for log in logs(context.world, frame) {
        for (index, cell) in log.tape.cells.iter().enumerate().filter(|(_, cell)| cell.key.is_some()) {
            if log.tape.cells[index + 1..].iter().any(|later| later.key == cell.key) {
                log.stamp(frame, cell.offset, "old", Tone::Warning);
            }
        }
    }
}

pub(super) fn sweep(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    show_sweep(context.world, context.step_events(), frame);
}

/// A cleaning in brief, at the frame's time: the replaced records are struck out as the sweep passes them, and then
/// vanish. The sweep spends no time on the gaps that earlier cleanings have left.
pub fn show_sweep(world: &World, events: &[Arc<Event>], frame: &mut Frame) {
    let compacted = logs(world, frame).into_iter().find(|log| log.tape.compaction.is_some());
    let cleaning = compacted.and_then(|log| last_cleaning(events, &log));
    let Some((log, view)) = take_compacted(world, frame) else { return };
    let Some((began, cleaning)) = cleaning.filter(|_| view.latest.is_some()) else { return };
    let is_ahead = |cell: &&Cell| cell.kind != CellKind::Gap && cell.offset < cleaning.upper_bound;
    let ahead = Vec::from_iter(log.tape.cells.iter().filter(is_ahead));
    let passed = ahead.len() as i64 * (frame.tick.0 - began.0) / (cleaning.until.0 - began.0).max(1);
    let swept = ahead.get(passed as usize).map_or(cleaning.upper_bound, |cell| cell.offset);
    let is_gone = |cell: &Cell| cell.offset < swept && cleaning.cleaned.gone.iter().any(|it| it.offset == cell.offset);
    log.edit(frame, |tape| tape.cells.retain(|cell| !is_gone(cell)));
    for cell in log.tape.cells.iter().filter(|cell| is_gone(cell)) {
        let record = Parcel { state: ParcelState::Removed, ..cell.into() };
        draw::annotate(frame, &log.tape.id, Annotation::Ghost { at: cell.offset, record });
    }
    cleaning.latest.iter().filter(|offset| **offset < swept).for_each(|kept| log.ring(frame, *kept, Tone::Good));
    frame.picture.scroll_to = Some(swept.plus(-3));
    draw::annotate(frame, &log.tape.id, Annotation::Cut { at: swept, label: "cleaner".into(), tone: Tone::Accent });
}

/// The first compacted log. The caller draws its state, so this takes that out of the frame.
fn take_compacted(world: &World, frame: &mut Frame) -> Option<(Log, CompactionView)> {
    let mut logs = logs(world, frame).into_iter();
    let (view, log) = logs.find_map(|mut log| Some((log.tape.compaction.take()?, log)))?;
    log.edit(frame, |tape| {
        tape.compaction = None;
        tape.segments.clear();
    });
    Some((log, view))
}

/// How dirty the log is, against the threshold for cleaning it.
pub(super) fn dirty_ratio(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let Some((log, view)) = take_compacted(context.world, frame) else { return };
    let id = &log.tape.id;
    draw::span(frame, id, log.tape.log_start..view.clean_to, "clean", Tone::Good);
    let offsets = view.clean_to..view.cleanable_to;
    draw::annotate(frame, id, Annotation::Region { offsets, label: dirty_words(&view), tone: Tone::Warning });
    draw::span(frame, id, view.cleanable_to..log.tape.log_end, "open", Tone::Quiet);
    let percent = |millionths: u32| Some(format!("{}%", millionths / 10_000));
    draw::counter(frame, Host::Cleaner, "dirty", percent(view.dirty_millionths), Tone::Warning);
    draw::counter(frame, Host::Cleaner, "threshold", percent(view.min_dirty_millionths), Tone::Normal);
    let is_due = view.dirty_millionths > view.min_dirty_millionths;
    let state = if is_due { "dirty enough" } else { "not dirty enough" };
    announce(frame, log.leader, format!("{state} to clean"), "", if is_due { Tone::Accent } else { Tone::Warning });
    draw::caption(frame, format!("The log is {state} to clean."));
}

/// The step's latest cleaning, or else the dirty ratio.
///
/// The simulator gives a cleaning a duration but no phases. The first half is drawn as building the offset map, and the
/// second as the sweep.
pub(super) fn cleaner(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let compacted = logs(context.world, frame).into_iter().find(|log| log.tape.compaction.is_some());
    let Some((began, cleaning)) = compacted.and_then(|log| last_cleaning(context.step_events(), &log)) else {
        return dirty_ratio(context, args, frame);
    };
    let Some((log, view)) = take_compacted(context.world, frame) else { return };
    let (start, end, id) = (log.tape.log_start, cleaning.upper_bound, &log.tape.id);
    let (half_ms, elapsed_ms) = (((cleaning.until.0 - began.0) / 2).max(1), context.world.tick.0 - began.0);
    let cursor = |from: Offset, ms: i64| from.plus((end.0 - from.0) * ms.clamp(0, half_ms) / half_ms);
    let (mapped, swept) = (cursor(cleaning.first_dirty, elapsed_ms), cursor(start, elapsed_ms - half_ms));
    let is_mapping = elapsed_ms <= half_ms;
    offset_map(context, frame, &log, cleaning.first_dirty..mapped);
    // Another rule may keep older records too, and remove these.
    let stamp = if context.world.replaces(Part::KeepRecord) { "latest" } else { "kept" };
    for kept in cleaning.latest.iter().filter(|offset| **offset < swept) {
        log.stamp(frame, *kept, stamp, Tone::Accent);
    }
    for gone in cleaning.cleaned.gone.iter().filter(|gone| gone.offset < swept) {
        log.ghosts(context, frame, only(gone.offset));
        log.stamp(frame, gone.offset, "gone", Tone::Quiet);
    }
    replacements(context, frame, &log, cleaning, swept);
    let [noun, result, sweeping, sweep_caption] = if context.world.replaces(Part::KeepRecord) {
        ["record", "as its rule decided", "applying its rule", "The cleaner only copies what its rule keeps."]
    } else {
        let caption = "The cleaner rewrites the log without the records that were replaced.";
        let result = if cleaning.cleaned.gone.iter().any(|gone| gone.why == RecordRetention::Expired) {
            "an expired tombstone takes its key with it"
        } else {
            "the latest of each key stays in place"
        };
        ["old record", result, "removing the older ones", caption]
    };
    if view.latest.is_none() {
        let headline = format!("{} removed", count(cleaning.cleaned.gone.len(), noun));
        draw::span(frame, id, start..end, "cleaned", Tone::Good);
        announce(frame, log.leader, headline, result, Tone::Danger);
    } else if is_mapping {
        draw::span(frame, id, cleaning.first_dirty..mapped, "scanned", Tone::Accent);
        announce(frame, log.leader, "finding each key's latest".into(), "", Tone::Accent);
        draw::caption(frame, "The cleaner notes the latest offset of each key in the dirty part.");
    } else {
        draw::annotate(frame, id, Annotation::Cut { at: swept, label: "sweep".into(), tone: Tone::Accent });
        announce(frame, log.leader, sweeping.into(), "", Tone::Accent);
        draw::caption(frame, sweep_caption);
    }
    draw::span(frame, id, view.cleanable_to..log.tape.log_end, "open", Tone::Quiet);
}

/// Leads from each record that has been swept away to the one that replaced it.
fn replacements(context: &Context<'_>, frame: &mut Frame, log: &Log, cleaning: &RunningCleaning, swept: Offset) {
    let records = written(context, log.partition, Offset::ZERO..cleaning.upper_bound);
    let key_at = |offset| records.iter().find(|(at, _)| *at == offset).and_then(|(_, record)| record.key.as_ref());
    for gone in cleaning.cleaned.gone.iter().filter(|it| it.offset < swept) {
        if let Some(key) = key_at(gone.offset)
            && let Some(new) = cleaning.latest.iter().copied().find(|latest| key_at(*latest) == Some(key))
            && new > gone.offset
        {
            draw::annotate(frame, &log.tape.id, Annotation::Replacement { old: gone.offset, new, key: key.clone() });
        }
    }
}

/// When it began. A cleaning that was abandoned, such as by a crash, doesn't count.
fn last_cleaning<'a>(events: &'a [Arc<Event>], log: &Log) -> Option<(Tick, &'a RunningCleaning)> {
    let mut counts = log.tape.compaction.as_ref()?.latest.is_some();
    for event in events.iter().rev().filter(|event| partition_of(event) == log.partition) {
        match &event.kind {
            EventKind::Log(LogEvent::LogCleaned { broker, .. }) if *broker == log.leader => counts = true,
            EventKind::Log(LogEvent::CleaningBegan { broker, cleaning, .. }) if *broker == log.leader => {
                return counts.then_some((event.tick, cleaning));
            }
            _ => {}
        }
    }
    None
}

fn offset_map(context: &Context<'_>, frame: &mut Frame, log: &Log, scanned: std::ops::Range<Offset>) {
    let mut latest: Vec<(String, Offset)> = Vec::new();
    for (offset, record) in written(context, log.partition, scanned) {
        let Some(key) = record.key else { continue };
        match latest.iter_mut().find(|(known, _)| *known == key) {
            Some(entry) => entry.1 = offset,
            None => latest.push((key, offset)),
        }
    }
    let mut rows = Vec::new();
    for (key, offset) in latest {
        log.ring(frame, offset, Tone::Accent);
        draw::speak(frame, &Host::Cleaner, &format!("The cleaner's map has {key} at offset {offset}"));
        rows.push(Row { key, value: format!("offset {offset}"), tone: Tone::Accent });
    }
    frame.picture.add(Host::Cleaner, Instrument::Table { label: "latest in the scanned part".into(), rows, slots: 3 });
}

/// Names each tombstone, with the time that it has left. It must come before the ideas about the cleaner.
pub(super) fn tombstones(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    for log in logs(context.world, frame) {
        let horizons = log.tape.compaction.as_ref().map_or(&[][..], |view| &view.horizons);
        for Cell { offset, .. } in log.tape.cells.iter().filter(|cell| cell.kind == CellKind::Tombstone) {
            let horizon = horizons.iter().find(|(at, _)| at == offset);
            let label = match horizon.map(|(_, horizon)| horizon.0 - context.world.tick.0) {
                None => "tombstone".into(),
                Some(..=0) => "tombstone: expired, but still here".into(),
                Some(left_ms) => format!("tombstone: expires in {}", duration(left_ms)),
            };
            draw::span(frame, &log.tape.id, only(*offset), label, Tone::Warning);
        }
    }
}
