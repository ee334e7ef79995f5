//! A whole frame as text.

pub(super) mod differences;
pub(super) mod space_time;
pub(super) mod standing;

use crate::frame::{
    Cell, CellKind, CellState, CompactionView, Frame, GroupView, MetadataCell, MetadataView, ReaderMarkKind, TableView,
    Tape, TapeId, Term,
};
use crate::ids::{Offset, Tick};
use crate::narration::aging::percent;
use crate::narration::names::{endpoint_name, key_and_value, offsets, partition_first, partition_name, route};
use crate::narration::stopped_words;
use crate::narration::time::{clock, duration};
use crate::world::Folded;
use standing::{in_sync_floor, in_sync_set, standing_lines, wire_words};
use std::fmt::Write;

/// The whole frame as text: what a screen reader reads and what the tests compare.
#[must_use]
pub fn describe(frame: &Frame) -> String {
    let mut text = String::new();
    let _ = writeln!(text, "At {}.", duration(frame.tick.0));
    for tape in &frame.tapes {
        describe_tape(tape, &mut text);
    }
    for group in &frame.groups {
        describe_group(group, frame.tick, &mut text);
    }
    if let Some(metadata) = &frame.metadata {
        describe_metadata(metadata, &mut text);
    }
    if let Some(set) = in_sync_set(frame) {
        let floor = in_sync_floor(frame).map_or_else(String::new, |floor| format!(", {floor}"));
        let _ = writeln!(text, "{set}{floor}.");
    }
    for actor in &frame.actors {
        let lines: Vec<String> = actor.lines.iter().map(ToString::to_string).collect();
        text += &endpoint_name(actor.id);
        let _ = if lines.is_empty() { write!(text, ".") } else { write!(text, ": {}.", lines.join(", ")) };
        if !actor.pending.is_empty() {
            let held = actor.pending.iter().map(|record| key_and_value(record.key.as_deref(), record.value.as_deref()));
            let _ = write!(text, " In its open batch: {}.", held.collect::<Vec<String>>().join(", "));
        }
        if let Some(table) = &actor.table {
            let _ = write!(text, " Its {}", describe_table(table));
        }
        text.push('\n');
    }
    for message in &frame.messages {
        let when = match message.due {
            Some(due) if due >= frame.tick => format!(", due at {}", duration(due.0)),
            _ => String::from(", waiting"),
        };
        let _ = writeln!(text, "On its way from {}: {}{when}.", route(message.id.from, message.id.to), message.label);
    }
    for wire in &frame.wires {
        let amiss = wire_words(wire);
        if !amiss.is_empty() {
            let (from, to) = (endpoint_name(wire.link.from), endpoint_name(wire.link.to));
            let _ = writeln!(text, "Between {from} and {to}: {amiss}.");
        }
    }
    for sentence in &frame.picture.spoken {
        let _ = writeln!(text, "{sentence}");
    }
    let _ = writeln!(text, "{}", frame.caption);
    frame.picture.cast.label(frame.names.resolve(text))
}

fn describe_metadata(view: &MetadataView, text: &mut String) {
    let _ = writeln!(text, "Controller {}'s copy of the metadata log:", view.of);
    for MetadataCell { offset, about, says, is_committed } in &view.records {
        let _ = writeln!(text, "  {offset}: {about} {says}{}", if *is_committed { "" } else { ", not committed" });
    }
    let read = view.readers.iter().map(|(who, to)| format!("{to} ({})", endpoint_name(*who)));
    let _ = writeln!(text, "  read up to: {}", read.collect::<Vec<String>>().join(", "));
}

/// "table (balances-v1): ada 80, bo 20. The record at 5 changed bo."
#[must_use]
pub fn describe_table(table: &TableView) -> String {
    let rows: Vec<String> = table.rows.iter().map(|(key, row)| format!("{key} {row}")).collect();
    let rows = if rows.is_empty() { String::from("empty") } else { rows.join(", ") };
    let last = table.folded.as_ref().map_or_else(String::new, |Folded { offset, key, changed }| {
        let did = if *changed { "changed" } else { "didn't change" };
        format!(" The record at offset {offset} {did} {key}'s row.")
    });
    format!("table ({}): {rows}.{last}", table.program.word())
}

fn describe_tape(tape: &Tape, text: &mut String) {
    let name = match &tape.id {
        TapeId::Broker(id) => format!("Broker {id}"),
        TapeId::Partition(id) => partition_first(*id),
        TapeId::File(name) => name.clone(),
    };
    let _ = write!(text, "{name}");
    for line in standing_lines(tape) {
        let _ = write!(text, ", {line}");
    }
    let _ = match tape.log_end.plus(-1) {
        last if last < tape.log_start => write!(text, ": no records, next offset {}", tape.log_end),
        last => write!(text, ": {}", offsets(tape.log_start, last)),
    };
    if tape.terms.contains(Term::HighWatermark) {
        let _ = write!(text, ", high watermark {}", tape.high_watermark);
    }
    let _ = match tape.parts_at {
        Some(at) => writeln!(text, ". It differs from the leader's log, starting at offset {at}."),
        None => writeln!(text, "."),
    };
    for cell in &tape.cells {
        let _ = writeln!(text, "  {}", describe_cell(cell));
    }
    if let Some(view) = &tape.compaction {
        describe_compaction(tape, view, text);
    }
    for mark in &tape.marks {
        let kind = match mark.kind {
            ReaderMarkKind::Position => "position",
            ReaderMarkKind::Committed => "committed offset",
        };
        let _ = writeln!(text, "  consumer {}'s {kind}: {}", mark.consumer, mark.offset);
    }
}

fn describe_compaction(tape: &Tape, view: &CompactionView, text: &mut String) {
    let part = |from: Offset, to: Offset| (from < to).then(|| offsets(from, to.plus(-1)));
    if let Some(clean) = part(tape.log_start, view.clean_to) {
        let _ = writeln!(text, "  clean: {clean}");
    }
    if let Some(dirty) = part(view.clean_to, view.cleanable_to) {
        let _ = writeln!(text, "  {}, {dirty}", dirty_words(view));
    }
    if let Some(latest) = &view.latest {
        let named = tape.cells.iter().filter(|cell| latest.contains(&cell.offset));
        let notes = named.map(|cell| format!("{} {}", cell.key.as_deref().unwrap_or("null"), cell.offset));
        let _ = writeln!(text, "  latest offsets: {}", notes.collect::<Vec<String>>().join(", "));
    }
    for (offset, from) in &view.horizons {
        let _ = writeln!(text, "  offset {offset} can be removed after {}", clock(*from));
    }
}

/// "4: ada +50, not known to be committed". A follower or a new leader learns of a commit late.
#[must_use]
pub fn describe_cell(cell: &Cell) -> String {
    let epoch = || cell.value.as_ref().map(|epoch| format!(" from producer epoch {epoch}")).unwrap_or_default();
    let what = match cell.kind {
        _ if cell.state == CellState::Lost => String::from("an acknowledged record"),
        CellKind::Record => key_and_value(cell.key.as_deref(), cell.value.as_deref()),
        CellKind::Tombstone => format!("tombstone for {}", cell.key.as_deref().unwrap_or("null")),
        CellKind::CommitMarker => format!("commit marker{}", epoch()),
        CellKind::AbortMarker => format!("abort marker{}", epoch()),
        CellKind::OtherControl => String::from("control record"),
        CellKind::Aborted => format!("aborted: {}", key_and_value(cell.key.as_deref(), cell.value.as_deref())),
        CellKind::EmptyBatch => String::from("empty batch"),
        CellKind::Gap => String::from("gap"),
    };
    let state = match cell.state {
        CellState::Committed => "",
        CellState::NotCommitted => ", not known to be committed",
        CellState::BelowLogStart => ", before the log start",
        CellState::Lost => ", lost",
    };
    format!("{}: {what}{state}", cell.offset)
}

fn describe_group(group: &GroupView, now: Tick, text: &mut String) {
    let _ = writeln!(text, "Group {}:", group.group);
    for lane in &group.lanes {
        let _ = write!(text, "  {}: ", partition_name(lane.partition));
        let _ = match (lane.reader(), lane.lane.spans.last()) {
            (Some(reader), _) => write!(text, "read by {reader}"),
            (None, Some(last)) => {
                write!(text, "nobody has read it for {}", duration(now.0 - last.until.unwrap_or(now).0))
            }
            (None, None) => write!(text, "nobody has read it yet"),
        };
        for behind in lane.left_behind() {
            let _ = write!(text, " ({behind} is still working on it)");
        }
        let _ = match lane.committed {
            Some(offset) => writeln!(text, ", committed offset {offset}."),
            None => writeln!(text, "."),
        };
    }
    if group.stopped_ms > 0 {
        let (stopped, rest) = stopped_words(group.stopped_ms);
        let _ = writeln!(text, "  In total, {stopped} {rest}.");
    }
}

/// "dirty: 60%", which has to be more than the second number for the cleaner to begin.
#[must_use]
pub fn dirty_words(view: &CompactionView) -> String {
    let (dirty, least) = (percent(view.dirty_millionths), percent(view.min_dirty_millionths));
    // Just more than enough must not look like enough.
    match dirty == least && view.dirty_millionths > view.min_dirty_millionths {
        true => format!("dirty: over {dirty}"),
        false => format!("dirty: {dirty}"),
    }
}
