//! The records in a box: a topic's partitions, a group's backlog, a destination's rows.

use kafka_lab_design::topology::{Chip, Lane, Mark, NodeFlow, NodeId, NodeKind};

use super::layout::{Layout, PlacedNode};
use crate::words;
use web_drawing::kit::key_fill;
use web_drawing::kit::log;
use web_drawing::kit::machine::{PADDING, SPACE};
use web_drawing::kit::record::{self, Face, Record, State};
use web_drawing::paint::path::Path;
use web_drawing::paint::shape::{Bounds, Shape, TextStyle, label, point, rect};
use web_drawing::paint::text::{elide, width_px};

pub(crate) const CELL_HEIGHT: f64 = 20.0;
const GAP: f64 = 3.0;
const PITCH: f64 = CELL_HEIGHT + GAP;
const PILE_MIN: usize = 3;
const PILE_MAX: usize = 14;

fn lines(kind: NodeKind) -> usize {
    match kind {
        NodeKind::Database | NodeKind::Service | NodeKind::OutputTopic | NodeKind::Region => 4,
        NodeKind::Topic | NodeKind::Table | NodeKind::Join => 3,
        _ => 1,
    }
}

pub(super) fn height(kind: NodeKind) -> f64 {
    lines(kind) as f64 * PITCH
}

#[derive(Clone, Copy)]
pub(super) struct Style {
    /// Cells show their keys wherever there is room.
    pub is_labelled: bool,
    pub selected: Option<u32>,
}

impl Style {
    fn highlight(self, shape: Shape, bounds: Bounds, chip: &Chip) -> Shape {
        if self.selected == Some(chip.number) { record::highlight(shape, bounds) } else { shape }
    }
}

pub(super) fn held(
    layout: &Layout,
    PlacedNode { node, bounds, interior, .. }: &PlacedNode,
    flow: Option<&NodeFlow>,
    style: Style,
) -> Shape {
    let (lanes, unmatched) = flow.map_or((&[][..], &[][..]), |flow| (&flow.lanes, &flow.unmatched));
    let corner = point(bounds.x + PADDING, bounds.y + interior.records_y);
    let (shape, width) =
        (Shape::new(format!("in-{}", node.id), corner, "design-records"), bounds.width - 2.0 * PADDING);
    let line = |index: usize| rect(0.0, index as f64 * PITCH, width, CELL_HEIGHT);
    let slots = |shape: Shape, count| (0..count).fold(shape, |shape, index| log::slot(shape, line(index)));
    match (node.id, lanes) {
        (NodeId::Destination(_), _) => {
            let records = lanes.first().map(|lane| latest(&lane.records, lines(node.kind))).unwrap_or_default();
            let shape = slots(shape, lines(node.kind));
            records
                .into_iter()
                .enumerate()
                .fold(shape, |shape, (index, chip)| style.highlight(row(shape, line(index), chip), line(index), chip))
        }
        (NodeId::Topic(_), _) => {
            let mut shown: Vec<&Lane> = lanes.iter().collect();
            if shown.len() > lines(node.kind) {
                shown.sort_by_key(|lane| lane.records.is_empty());
                shown.truncate(lines(node.kind));
            }
            let indent = shown.iter().map(|lane| width_px(&lane.label, TextStyle::Small) + SPACE).fold(0.0, f64::max);
            shown.iter().enumerate().fold(slots(shape, shown.len().max(1)), |shape, (index, lane)| {
                let shape = shape.text(label(GAP, line(index).y + 14.0, lane.label.clone(), "quiet"));
                let room = Bounds { x: indent, width: width - indent, ..line(index) };
                let (shape, cells) = tape(shape, room, &lane.records, style);
                lane.uncommitted.into_iter().fold(shape, |shape, beyond| bookmark(shape, room, &cells, beyond))
            })
        }
        // Each consumer's backlog takes the place of its bar.
        (NodeId::Worker(_), [_, _, ..]) => {
            let members = &lanes[..lanes.len().min(node.load.as_ref().map_or(1, |load| load.members.len()))];
            let top = height(node.kind) - members.len() as f64 * PITCH;
            members.iter().enumerate().fold(shape, |shape, (index, lane)| {
                let line = Bounds { y: top + line(index).y, ..line(0) };
                queue(log::slot(shape, line), line, &lane.label, lane, Style { is_labelled: false, ..style })
            })
        }
        (NodeId::Worker(_) | NodeId::Relay, [lane, ..]) => {
            let inputs =
                layout.wires.iter().filter(|it| it.edge.to == node.id).filter_map(|it| layout.node(it.edge.from));
            let tables = unmatched.iter().zip(inputs).enumerate();
            let shape = tables.fold(slots(shape, lines(node.kind)), |shape, (index, (lane, input))| {
                let name = if lane.total == 0 { input.node.name.clone() } else { words::partition(&lane.label) };
                queue(shape, line(index), &elide(&name, TextStyle::Small, width - SPACE), lane, style)
            });
            pile(
                queue(shape, line(lines(node.kind) - 1), "", lane, Style { is_labelled: false, ..style }),
                lane,
                layout,
                node.id,
            )
        }
        (_, [lane, ..]) => tape(shape, line(0), &lane.records, style).0,
        (_, []) => shape,
    }
}

/// The committed offset, in front of the last few of these cells.
fn bookmark(shape: Shape, line: Bounds, cells: &[Bounds], beyond: usize) -> Shape {
    let committed = cells[..cells.len().saturating_sub(beyond)].last();
    let x = committed.map_or(line.x - GAP, |cell| cell.right()) + GAP / 2.0;
    shape.path(Path::at(x - 5.0, line.y - 3.0).glyph("h10l-3.5 6v19h-3v-19z"), "design-bookmark")
}

/// A name, the records that fit, and the number of those that don't.
fn queue(shape: Shape, line: Bounds, name: &str, lane: &Lane, style: Style) -> Shape {
    let indent = if name.is_empty() { 0.0 } else { width_px(name, TextStyle::Small) + SPACE };
    let reserved = if lane.total > 1 { width_px(&format!("+{}", lane.total), TextStyle::Small) + GAP } else { 0.0 };
    let room = Bounds { x: indent, width: line.width - indent - reserved, ..line };
    let (shape, cells) = tape(shape, room, &lane.records, style);
    let more = if lane.total > cells.len() { format!("+{}", lane.total - cells.len()) } else { String::new() };
    shape
        .text(label(GAP, line.y + 14.0, name.to_owned(), "quiet"))
        .text(label(line.width, line.y + 14.0, more, "cv-danger").right_aligned())
}

/// Waiting records pile up in front of their box.
fn pile(shape: Shape, lane: &Lane, layout: &Layout, id: NodeId) -> Shape {
    let Some([.., before, end]) = layout.input(id).map(|wire| &wire.points[..]).filter(|_| lane.total >= PILE_MIN)
    else {
        return shape;
    };
    let (x, y) = (end.x - shape.at.x, end.y - shape.at.y);
    lane.records.iter().cycle().take(lane.total.min(PILE_MAX)).zip(0..).fold(shape, |shape, (chip, index)| {
        let offset = 13.0 + f64::from(index) * 5.0;
        let slab = match before.y < end.y {
            true => rect(x + offset, y - 20.0, 5.0, 17.0),
            false => rect(if before.x < end.x { x - 23.0 } else { x + 3.0 }, y - offset - 5.0, 20.0, 5.0),
        };
        Record::coloured(hue(chip), Face::Blank).draw(shape, slab).rect(slab, 1.0, "design-waiting")
    })
}

/// The last records, except that a marked record and its copies are the last to give way.
fn latest(records: &[Chip], count: usize) -> Vec<&Chip> {
    let matters = |chip: &Chip| records.iter().any(|other| other.number == chip.number && other.mark != Mark::Plain);
    let mut kept: Vec<&Chip> = records.iter().collect();
    while kept.len() > count {
        kept.remove(kept.iter().position(|chip| !matters(chip)).unwrap_or(0));
    }
    kept
}

pub(super) fn short_label(chip: &Chip) -> String {
    (chip.number % 1_000).to_string()
}

pub(super) fn cell_width(text: &str) -> f64 {
    (width_px(text, TextStyle::Small) + 6.0).max(21.0).ceil()
}

/// Cells side by side, and where those that fit are.
pub(super) fn tape(shape: Shape, line: Bounds, records: &[Chip], style: Style) -> (Shape, Vec<Bounds>) {
    let widest = |text: fn(&Chip) -> String| records.iter().map(|chip| cell_width(&text(chip))).fold(0.0, f64::max);
    let room = |text| ((line.width + GAP) / (widest(text) + GAP)) as usize;
    let full: fn(&Chip) -> String = |chip| chip.label.clone();
    let text = if style.is_labelled && room(full) >= records.len() { full } else { short_label };
    let (shown, width) = (latest(records, room(text)), widest(text));
    let cells: Vec<_> =
        (0..shown.len()).map(|index| Bounds { x: line.x + index as f64 * (width + GAP), width, ..line }).collect();
    let add = |shape, (chip, at): (&Chip, &Bounds)| style.highlight(cell(shape, *at, chip, text(chip)), *at, chip);
    (shown.into_iter().zip(&cells).fold(shape, add), cells)
}

pub(super) fn cell(shape: Shape, bounds: Bounds, chip: &Chip, text: String) -> Shape {
    let (shape, ink) = frame(shape, bounds, chip);
    shape.text(label(bounds.center().x, bounds.center().y + 4.0, text, ink).centred())
}

/// A whole line, with the mark in a word.
fn row(shape: Shape, bounds: Bounds, chip: &Chip) -> Shape {
    let (shape, ink) = frame(shape, bounds, chip);
    let mark = if chip.mark == Mark::Plain { "" } else { chip.mark.word() };
    let mark = elide(mark, TextStyle::Small, bounds.width - 40.0);
    let text = elide(&chip.label, TextStyle::Small, bounds.width - 14.0 - width_px(&mark, TextStyle::Small));
    let mark = label(bounds.right() - 5.0, bounds.y + 14.0, mark, ink).styled(TextStyle::SmallBold);
    shape.text(label(5.0, bounds.y + 14.0, text, ink)).text(mark.right_aligned())
}

fn hue(chip: &Chip) -> &'static key_fill::Hue {
    chip.colour.map_or(key_fill::hue(None), key_fill::hue_at)
}

/// A record's box, and the class of its text.
fn frame(shape: Shape, bounds: Bounds, chip: &Chip) -> (Shape, &'static str) {
    let state = match chip.mark {
        Mark::Bad | Mark::Failed => return (shape.rect(bounds, 5.0, "cv-danger"), "cv-cover"),
        Mark::Plain => State::Plain,
        Mark::Tombstone => State::Tombstone,
        Mark::Missing => State::Lost,
        Mark::Duplicate | Mark::Late => State::Wrong,
        Mark::Aborted => State::Aborted,
    };
    let record = Record::coloured(hue(chip), Face::Blank).with_state(state);
    (record.draw(shape, bounds), record.inks()[1])
}
