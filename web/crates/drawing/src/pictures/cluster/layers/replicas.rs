//! Each replica: a chip that shows its role, the end of its log, and its most important note.

use kafka_lab_picture::cluster::{Cell, ClusterState, Health, KeyColours, Note, ReplicaRole, ReplicaRow, Tone};
use kafka_lab_picture::frame::Term;

use crate::kit::log;
use crate::kit::record::{self, Face, Record, State};
use crate::paint::path::Path;
use crate::paint::shape::{Anchor, Bounds, Line, Shape, TextStyle, point};
use crate::paint::text::{elide, width_px};
use crate::pictures::cluster::layout::{Layout, Tile, grow, label, rect, tone_class};

pub(super) fn rows(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let (mut shapes, has_ruler) = (Vec::new(), layout.has_ruler());
    for broker in &state.brokers {
        let Some(card) = layout.card(broker.node.entity) else { continue };
        let is_down = matches!(broker.node.health, Health::Crashed | Health::Stopped);
        for (row, tile) in broker.replicas.iter().zip(&card.tiles) {
            let class = match row.role {
                ReplicaRole::Leader => "cv-leader",
                ReplicaRole::DeadLeader => "cv-false-leader cv-offline",
                ReplicaRole::StaleLeader => "cv-false-leader",
                _ if is_down => "cv-offline",
                ReplicaRole::InSync => "cv-follower",
                ReplicaRole::OutOfSync => "cv-follower cv-out-of-sync",
            };
            let shape = Shape::new(format!("{}/{}", broker.node.name, row.partition), card.origin(), class);
            for (offset, cell) in tile.window.clone().filter(|_| has_ruler).filter_map(|at| Some((at, tile.cell(at)?)))
            {
                let step = (width_px(&tile.window.end.to_string(), TextStyle::Offset) / cell.width).ceil() as i64;
                let (key, at) = (format!("offset/{}/{offset}", broker.node.name), point(cell.center().x, cell.y - 4.0));
                shapes.extend((offset % step == 0).then(|| log::offset(key, at + card.origin(), offset.to_string())));
            }
            let shape = records(
                chip(shape, row, tile, state),
                row,
                tile,
                !is_down && state.shows(Term::Committed),
                &state.key_colours,
            );
            shapes.push(note(marks(shape, row, tile, state), row, tile));
        }
    }
    shapes
}

fn chip(mut shape: Shape, row: &ReplicaRow, tile: &Tile, state: &ClusterState) -> Shape {
    let mut name = row.partition.index.to_string();
    if tile.has_full_name() {
        let room = tile.chip.width - 10.0 - width_px(&name, TextStyle::Small);
        name = format!("{}-{name}", elide(state.topic_name(&row.partition.topic), TextStyle::Small, room));
    }
    if row.notes.contains(&Note::NewLeader) {
        shape = shape.rect(grow(tile.bounds, -0.5), 4.0, "cv-elected").rect(grow(tile.chip, 2.5), 5.0, "cv-halo");
    }
    let centre = tile.chip.center();
    let name = Line { anchor: Anchor::Middle, ..label(centre.x, centre.y + 4.0, name, "cv-chip-name") };
    shape.rect(tile.chip, 5.0, "cv-chip").text(name)
}

/// With `has_stripes`, a record is striped until this replica knows that it is committed.
fn records(mut shape: Shape, row: &ReplicaRow, tile: &Tile, has_stripes: bool, colours: &KeyColours) -> Shape {
    shape = tile.records().into_iter().fold(shape, log::narrow_track);
    for cell in &row.tail {
        let Some(bounds) = tile.cell(cell.offset) else { continue };
        shape = record(shape, cell, bounds, has_stripes && cell.offset >= row.high_watermark, colours);
    }
    shape
}

fn marks(mut shape: Shape, row: &ReplicaRow, tile: &Tile, state: &ClusterState) -> Shape {
    let leads = matches!(row.role, ReplicaRole::Leader | ReplicaRole::StaleLeader);
    let missing = (row.log_end.max(tile.window.start)..row.target_end).filter_map(|offset| tile.cell(offset));
    shape = missing.fold(shape, |shape, bounds| shape.rect(bounds, 2.0, "cv-missing"));
    shape = older(removed(shape, row, tile), row, tile);
    if let Some(bounds) = row.marked.filter(|offset| *offset < row.log_end).and_then(|offset| tile.cell(offset)) {
        shape = record::highlight(shape, bounds);
    }
    if let Some(x) =
        tile.boundary(row.last_stable_offset).filter(|_| leads && row.last_stable_offset < row.high_watermark)
    {
        shape = log::last_stable(shape, x, tile.chip.y..tile.chip.bottom());
    }
    match tile.boundary(row.high_watermark).filter(|_| leads && state.shows(Term::HighWatermark)) {
        Some(x) => log::high_watermark(shape, x, tile.chip.y..tile.chip.bottom()),
        None => shape,
    }
}

fn record(shape: Shape, cell: &Cell, bounds: Bounds, is_striped: bool, colours: &KeyColours) -> Shape {
    // A copy that the leader lacks isn't necessarily lost: its producer may send it again.
    if cell.diverged {
        return shape.rect(bounds, 3.0, "cv-diverged");
    }
    Record::hashed(colours, cell.key).with_state(cell.kind.into()).striped(is_striped).draw(shape, bounds)
}

/// A dash for each offset that has been compacted away or deleted, and a bracket at the log start.
fn removed(shape: Shape, row: &ReplicaRow, tile: &Tile) -> Shape {
    let is_gone =
        |offset: &i64| *offset < row.log_end && row.tail.binary_search_by_key(offset, |cell| cell.offset).is_err();
    let gaps = tile.window.clone().filter(is_gone).filter_map(|offset| tile.cell(offset));
    let mut path: Path = gaps.map(|cell| Path::at(cell.center().x - 2.0, cell.center().y).glyph("h4")).collect();
    if let Some(x) = tile.boundary(row.log_start).filter(|_| row.log_start > 0) {
        path = path.move_to(x + 4.0, tile.chip.y - 1.0).glyph("h-4").vertical_to(tile.chip.bottom() + 1.0).glyph("h4");
    }
    if path.is_empty() { shape } else { shape.path(path, "cv-removed") }
}

/// A chevron where the log goes on beyond the start of its row.
fn older(shape: Shape, row: &ReplicaRow, tile: &Tile) -> Shape {
    match tile.boundary(tile.window.start).filter(|_| row.log_start < tile.window.start.min(row.log_end)) {
        Some(x) => log::older(shape, point(x, tile.chip.center().y)),
        None => shape,
    }
}

/// A tile without room for text gets a mark on its chip's corner instead.
fn note(mut shape: Shape, row: &ReplicaRow, tile: &Tile) -> Shape {
    let Some(note) = row.notes.first() else { return shape };
    let middle = tile.bounds.center().y;
    let mut mark = rect(tile.chip.right() - 7.0, tile.chip.y - 3.0, 10.0, 10.0);
    if let Some(room) = tile.note_px {
        let mut text = note.to_string();
        // A shortened id could be taken for another broker's.
        if matches!(note, Note::WaitingFor(_)) && width_px(&text, TextStyle::Small) > room {
            text = text.replace("broker ", "");
        }
        let text = elide(&text, TextStyle::Small, room);
        mark = rect(tile.bounds.right() - width_px(&text, TextStyle::Small) - 24.0, middle - 7.5, 15.0, 15.0);
        let line = label(tile.bounds.right() - 3.0, middle + 4.0, text, tone_class(note.tone()));
        shape = shape.text(Line { anchor: Anchor::End, ..line });
    }
    match (note, note.tone()) {
        (Note::Lost(_), _) => Record::grey(Face::Swatch(None)).with_state(State::Lost).draw(shape, mark),
        (Note::Truncated { to, .. }, _) => {
            let top = Path::at(tile.boundary(*to).unwrap_or(mark.center().x) - 2.0, middle - 10.0);
            shape.path(top.glyph("l4 4l-4 4l4 4l-4 4l4 4"), "cv-tear")
        }
        (Note::Role(_), _) | (_, Tone::Quiet | Tone::Notice) => shape,
        (_, tone) if tile.note_px.is_none() => {
            shape.rect(mark, 5.0, "cv-cover").rect(grow(mark, -1.5), 4.0, tone_class(tone))
        }
        _ => shape,
    }
}
