//! Readers: a pin where a consumer reads next, a bookmark ribbon where it has committed.

use kafka_lab_model::ids::{ConsumerIndex, Offset};
use kafka_lab_picture::frame::{Frame, ReaderMarkKind, Tape, TapeId, Term};

use super::tape_key;
use crate::paint::path::Path;
use crate::paint::shape::{Anchor, Bounds, Line, Role, Shape, TextStyle, label, point};
use crate::paint::subject::{MarkName, Subject};
use crate::paint::text;
use crate::pictures::stage::layout::{Layout, SizeClass, TapeRow};

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (tape, row) in layout.rows(frame) {
        for place in places(tape, row, layout) {
            shapes.extend(ribbons(tape, &place, row, layout));
            shapes.extend(pins(tape, &place, row, layout));
            shapes.extend(words(tape, &place));
        }
        shapes.extend(further_back(tape, row, layout).map(|line| {
            let arrow = Path::at(-10.0, -4.0).glyph("l6 -4.5v9z");
            let shape = Shape::new(format!("further-back/{}", tape_key(&tape.id)), line.at, "reader").fixed();
            shape.path(arrow, "pin-head").text(Line { at: point(0.0, 0.0), ..line })
        }));
    }
    shapes
}

/// Where traffic flows, names the readers that the log has scrolled away from.
fn further_back(tape: &Tape, row: &TapeRow, layout: &Layout) -> Option<Line> {
    let is_hidden = |offset| pin_x(offset, layout) < layout.scroll_px + layout.metrics.tape_x;
    let hidden = Vec::from_iter(tape.marks.iter().filter(|mark| layout.flow.is_some() && is_hidden(mark.offset)));
    let text = match hidden[..] {
        [] => return None,
        [one] => format!("{} at {}", one.consumer, one.offset),
        _ => names(&Vec::from_iter(hidden.iter().map(|mark| mark.consumer))),
    };
    let line =
        label(layout.metrics.tape_x + 10.0, baseline(row, layout), layout.naming().resolve(text), "consumer-words");
    Some(line.styled(TextStyle::SmallBold))
}

fn baseline(row: &TapeRow, layout: &Layout) -> f64 {
    row.reader_top + if layout.size == SizeClass::Phone { 13.0 } else { 12.0 }
}

/// What pins, ribbons and their words cover under a tape, so that epochs can keep clear.
pub(super) fn taken(tape: &Tape, row: &TapeRow, layout: &Layout) -> Vec<Bounds> {
    let mut boxes = Vec::new();
    for place in places(tape, row, layout) {
        boxes.extend(place.glyphs(row, layout));
        boxes.extend(place.line.iter().map(text::bounds));
    }
    boxes
}

/// The height that their marks and words take. In a compact picture, words that have no room get a second line.
pub(in crate::pictures::stage) fn height_px(tape: &Tape, has_details: bool, layout: &Layout) -> f64 {
    // Where traffic flows, a log keeps its height while readers come and go.
    if layout.flow.is_some() {
        return if tape.terms.contains(Term::Position) { layout.metrics.pick(ROW, 15.0) } else { 0.0 };
    }
    if tape.marks.is_empty() && !matches!(tape.id, TapeId::File(_)) {
        return 0.0;
    }
    if layout.metrics.detail.is_none() {
        return ROW;
    }
    let places = places(tape, &TapeRow::at_top(tape.id.clone(), has_details), layout);
    places.iter().filter_map(|place| Some(place.line.as_ref()?.at.y + 2.0)).fold(15.0, f64::max)
}

/// The readers that stand at one offset, and where their words stand.
#[derive(Debug)]
struct Place {
    offset: Offset,
    at: Vec<ConsumerIndex>,
    committed: Vec<ConsumerIndex>,
    /// On the plane, not relative; `None` where there was no room at all.
    line: Option<Line>,
}

impl Place {
    fn glyphs(&self, row: &TapeRow, layout: &Layout) -> Vec<Bounds> {
        let mut boxes = Vec::new();
        let foot = foot(row, layout);
        if !self.at.is_empty() {
            let x = pin_x(self.offset, layout) - PIN_HALF;
            boxes.push(Bounds { x, y: row.epoch_top, width: 2.0 * PIN_HALF, height: foot });
        }
        if !self.committed.is_empty() {
            let x = ribbon_x(self.offset, layout);
            boxes.push(Bounds { x, y: row.epoch_top, width: RIBBON_WIDTH, height: foot });
        }
        boxes
    }
}

const ROW: f64 = 18.0;
const SECOND_LINE: f64 = 14.0;
/// Words keep this clear of the stage's edge, of their own marks, and of others.
const EDGE: f64 = 4.0;
const BESIDE: f64 = 5.0;
const CLEAR: f64 = 3.5;
const PIN_HALF: f64 = 5.0;
const PIN_HEAD: f64 = 9.0;
const RIBBON_WIDTH: f64 = 9.0;

fn pin_x(offset: Offset, layout: &Layout) -> f64 {
    layout.x_from_offset(offset) + layout.metrics.cell_width / 2.0
}

fn ribbon_x(offset: Offset, layout: &Layout) -> f64 {
    layout.x_from_offset(offset) + 3.0
}

/// How far pins and ribbons reach down from the cells.
fn foot(row: &TapeRow, layout: &Layout) -> f64 {
    if layout.size == SizeClass::Phone { 14.0 } else { row.reader_top - row.epoch_top + 13.0 }
}

fn places(tape: &Tape, row: &TapeRow, layout: &Layout) -> Vec<Place> {
    let mut places: Vec<Place> = Vec::new();
    for mark in tape.marks.iter().filter(|mark| layout.shows(mark.offset)) {
        let here = places.iter().position(|place| place.offset >= mark.offset).unwrap_or(places.len());
        if places.get(here).is_none_or(|place| place.offset != mark.offset) {
            places.insert(here, Place { offset: mark.offset, at: Vec::new(), committed: Vec::new(), line: None });
        }
        match mark.kind {
            ReaderMarkKind::Position => places[here].at.push(mark.consumer),
            ReaderMarkKind::Committed => places[here].committed.push(mark.consumer),
        }
    }
    let mut taken: Vec<Bounds> = places.iter().flat_map(|place| place.glyphs(row, layout)).collect();
    taken.extend(further_back(tape, row, layout).map(|line| text::bounds(&line).moved(point(layout.scroll_px, 0.0))));
    let mut said = Vec::with_capacity(places.len());
    for mut place in places {
        let parts = apart(&place, row, layout, &taken).map_or_else(
            || {
                place.line = free_line(&place, row, layout, &taken);
                vec![place]
            },
            Vec::from,
        );
        taken.extend(parts.iter().filter_map(|part| part.line.as_ref()).map(text::bounds));
        said.extend(parts);
    }
    said
}

/// Where a ribbon and a pin at one offset aren't one reader's, each has its own words, if there is room for both.
fn apart(place: &Place, row: &TapeRow, layout: &Layout, taken: &[Bounds]) -> Option<[Place; 2]> {
    if place.at.is_empty() || place.committed.is_empty() || place.at.len() == 1 && place.at == place.committed {
        return None;
    }
    let part = |at: &[ConsumerIndex], committed: &[ConsumerIndex]| {
        let part = Place { offset: place.offset, at: at.to_vec(), committed: committed.to_vec(), line: None };
        Some(Place { line: Some(free_line(&part, row, layout, taken)?), ..part })
    };
    Some([part(&[], &place.committed)?, part(&place.at, &[])?])
}

/// The first wording, at the right of the marks or at their left, that is seen whole and touches nothing.
fn free_line(place: &Place, row: &TapeRow, layout: &Layout, taken: &[Bounds]) -> Option<Line> {
    let baseline = baseline(row, layout);
    let glyphs = place.glyphs(row, layout);
    let right = glyphs.iter().map(|glyph| glyph.right()).fold(f64::MIN, f64::max) + BESIDE;
    let left = glyphs.iter().map(|glyph| glyph.x).fold(f64::MAX, f64::min) - BESIDE;
    let fits = |line: &Line, to: f64| {
        let bounds = text::bounds(line);
        let is_whole = bounds.x - layout.scroll_px >= layout.metrics.tape_x && bounds.right() - layout.scroll_px <= to;
        let around = Bounds { x: bounds.x - CLEAR, width: bounds.width + 2.0 * CLEAR, ..bounds };
        is_whole && !taken.iter().any(|other| other.overlaps(around))
    };
    let said = |texts: &[String]| -> Vec<Line> {
        let sides = [(right, Anchor::Start), (left, Anchor::End)].into_iter();
        let lines = sides.flat_map(|(x, anchor)| texts.iter().map(move |text| (x, anchor, text.clone())));
        let style = TextStyle::SmallBold;
        lines
            .map(|(x, anchor, text)| label(x, baseline, text, "consumer-words haloed").styled(style).anchored(anchor))
            .collect()
    };
    let wordings = wordings(place).iter().map(|text| layout.naming().resolve(text)).collect::<Vec<_>>();
    // A name alone is the last resort.
    let (name, whole) = wordings.split_last()?;
    let (whole, name) = (said(whole), said(std::slice::from_ref(name)));
    // On the second line, they begin or end under their marks.
    let has_second = layout.metrics.detail.is_some() && row.has_details && layout.flow.is_none();
    let below = whole.iter().filter(|_| has_second).map(|line| {
        let x = if line.anchor == Anchor::Start { left + BESIDE } else { right - BESIDE };
        Line { at: point(x, baseline + SECOND_LINE), ..line.clone() }
    });
    let mut lines: Vec<Line> = below.collect();
    if layout.metrics.is_brief() {
        lines.splice(..0, name);
    } else {
        lines.extend(name);
    }
    whole.into_iter().chain(lines).find(|line| fits(line, layout.log_window().right() - EDGE))
}

/// What can be said at one offset, longest first.
fn wordings(place: &Place) -> Vec<String> {
    let at = names(&place.at);
    let committed = names(&place.committed);
    let offset = place.offset;
    match (place.at.is_empty(), place.committed.is_empty()) {
        (false, true) => vec![format!("{at} at {offset}"), at],
        // The members of a group share one committed offset, whoever of them has committed it.
        (true, false) if place.committed.len() > 1 => vec![format!("committed {offset}"), "group".to_owned()],
        (true, false) => vec![format!("{committed} committed {offset}"), committed],
        (false, false) if place.at == place.committed => {
            vec![format!("{at} at {offset}, committed"), format!("{at} at {offset}"), at]
        }
        (false, false) => {
            // In the order of the marks, and the bookmark keeps its owner as long as there is room.
            let both = format!("{committed} committed {offset} \u{b7} {at}");
            vec![format!("{both} at {offset}"), both, format!("{at} at {offset}"), at]
        }
        (true, true) => Vec::new(),
    }
}

fn names(consumers: &[ConsumerIndex]) -> String {
    consumers.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}

/// A head that touches the cell, on a stem that leads to the words.
fn pins(tape: &Tape, place: &Place, row: &TapeRow, layout: &Layout) -> Vec<Shape> {
    let foot = foot(row, layout);
    let head = Path::at(0.0, 0.5).line_to(PIN_HALF, PIN_HEAD).horizontal_to(-PIN_HALF).close();
    let shapes = place.at.iter().map(|consumer| {
        let key = format!("position/{}/{consumer}", tape_key(&tape.id));
        Shape::new(key, point(pin_x(place.offset, layout), row.epoch_top), "reader")
            .with_role(Role::Mark)
            .path(Path::at(0.0, PIN_HEAD).vertical_to(foot), "pin-stem")
            .path(head.clone(), "pin-head")
            .target(
                Subject::Mark { tape: tape.id.clone(), mark: MarkName::Position(*consumer) },
                format!("consumer {consumer} reads offset {} next", place.offset),
                Bounds { x: -PIN_HALF, y: 0.0, width: 2.0 * PIN_HALF, height: foot },
            )
    });
    shapes.collect()
}

fn ribbons(tape: &Tape, place: &Place, row: &TapeRow, layout: &Layout) -> Vec<Shape> {
    let foot = foot(row, layout);
    let ribbon = Path::at(0.0, 0.0).horizontal_to(RIBBON_WIDTH).vertical_to(foot);
    let ribbon = ribbon.line_to(RIBBON_WIDTH / 2.0, foot - 5.0).line_to(0.0, foot).close();
    let shapes = place.committed.iter().map(|consumer| {
        let key = format!("committed/{}/{consumer}", tape_key(&tape.id));
        Shape::new(key, point(ribbon_x(place.offset, layout), row.epoch_top), "reader")
            .with_role(Role::Mark)
            .path(ribbon.clone(), "ribbon")
            .target(
                Subject::Mark { tape: tape.id.clone(), mark: MarkName::Committed(*consumer) },
                format!("consumer {consumer} has committed offset {}", place.offset),
                Bounds { x: 0.0, y: 0.0, width: RIBBON_WIDTH, height: foot },
            )
    });
    shapes.collect()
}

/// The words move with the first reader that they name.
fn words(tape: &Tape, place: &Place) -> Option<Shape> {
    let line = place.line.clone()?;
    let first = place.at.iter().chain(&place.committed).next()?;
    let key = format!("reader-words/{}/{first}/{}", tape_key(&tape.id), place.at.is_empty());
    let at = line.at;
    Some(Shape::new(key, at, "reader").text(Line { at: point(0.0, 0.0), ..line }))
}
