//! Requests with their stamps, the walls that check them, and their replies.

use kafka_lab_picture::close_up::{Cargo, Fence, Fences, Gate, Progress, Request};
use kafka_lab_picture::cluster::KeyColours;

use super::super::drawing::{Drawing, around};
use super::layout::{CELL, Layout};
use crate::kit::mark;
use crate::kit::record::{self, Record};
use crate::paint::shape::{Bounds, Line, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::{elide, width_px};

/// From a wall to the centre of a request in front of it.
const STANDOFF: f64 = CELL / 2.0 + 6.0;
/// From one name's epoch to the next.
const READING_PITCH: f64 = 12.0;

/// `face` is around the shape's place.
pub(super) fn offset_face(shape: Shape, face: Bounds, name: &str, offset: i64) -> Shape {
    let (above, below) = if face.height < CELL { (-5.0, 14.0) } else { (-7.0, 14.0) };
    shape
        .rect(face, record::RADIUS, "tone-box")
        .text(label(0.0, above, name.into(), "quiet").centred())
        .text(label(0.0, below, offset.to_string(), "tone-fill").styled(TextStyle::Large).centred())
}

/// Whether a request is stopped at this wall.
pub(super) fn is_hit(fences: &Fences, gate: &Gate) -> bool {
    fences.programs.iter().flat_map(|it| &it.requests).any(|it| it.progress == Progress::Stopped(gate.fence))
}

/// A wall of this height.
pub(super) fn wall(fences: &Fences, gate: &Gate, at: Point, height: f64) -> Shape {
    let class = match () {
        () if !gate.is_on => "tone-quiet",
        () if is_hit(fences, gate) => "tone-danger",
        () => "tone-accent",
    };
    mark::wall(Shape::new(format!("gate/{}", gate.fence.name()), at, class), height, gate.is_on)
}

/// Adds a wall's number, as `place` sets it. Several names get a small line each, the last one at `bottom`.
pub(super) fn with_readings(
    wall: Shape,
    (gate, drawing): (&Gate, &Drawing),
    bottom: f64,
    place: impl Fn(String) -> Line,
) -> Shape {
    let readings = if gate.is_on { gate.readings("–") } else { vec!["off".into()] };
    if let [number] = &readings[..] {
        return wall.text(place(number.clone()));
    }
    readings.iter().rev().zip(0_u8..).fold(wall, |wall, (text, row)| {
        let line = label(0.0, bottom - READING_PITCH * f64::from(row), drawing.cast.label(text), "tone-fill");
        wall.text(line.styled(TextStyle::SmallBold).centred())
    })
}

/// The two numbers of a wall's latest check, what came of it, and whether that is the point now.
pub(super) fn verdict(fences: &Fences, gate: &Gate) -> Option<([String; 2], bool)> {
    let check = gate.check.as_ref()?;
    let is_loud = is_hit(fences, gate) || check.has_passed;
    // Under a counter that has moved on since, the comparison would look wrong.
    let is_old = !is_loud && gate.counter != Some(check.known);
    Some(([check.comparison(), if is_old { "earlier" } else { check.outcome(gate.fence) }.to_owned()], is_loud))
}

pub(super) fn add_gate(drawing: &mut Drawing, fences: &Fences, gate: &Gate, layout: &Layout) {
    let (name, at, is_low) = (gate.fence.name(), layout.wall(gate.fence), gate.fence == Fence::Generation);
    let shape = wall(fences, gate, at, if is_low { 54.0 } else { 64.0 }).text(match is_low {
        true => label(2.0, -38.0, name.into(), "quiet"),
        false => label(0.0, -73.0, name.into(), "quiet").centred(),
    });
    let mut shape = with_readings(shape, (gate, drawing), -48.0, |number| match is_low {
        true => label(10.0, -14.0, number, "tone-fill").styled(TextStyle::Large),
        false => label(0.0, -52.0, number, "tone-fill").styled(TextStyle::Large).centred(),
    });
    if gate.fence == Fence::Sequence && !fences.writer.is_empty() {
        let whose = elide(
            &format!("last seen from {}", drawing.cast.label(&fences.writer)),
            TextStyle::Small,
            layout.output.right() - at.x - 36.0,
        );
        shape = shape.text(label(30.0, -55.0, whose, "cv-notice"));
    }
    drawing.add(shape);
    let Some(([comparison, outcome], is_loud)) = verdict(fences, gate) else { return };
    let [comparison, outcome] = match is_low {
        true => [
            label(10.0, 24.0, comparison, "tone-fill"),
            label(64.0, 22.0, if layout.group.width > 340.0 { outcome } else { String::new() }, "tone-text"),
        ],
        false => [
            label(-STANDOFF - 4.0, 47.0, comparison, "tone-fill").centred(),
            label(-STANDOFF - 4.0, 63.0, outcome, "tone-text").centred(),
        ],
    };
    let shape = Shape::new(format!("check/{name}"), at, if is_loud { "tone-danger loud" } else { "tone-quiet" });
    drawing.add(shape.text(comparison.styled(TextStyle::Large)).text(outcome));
}

/// Returns whether an offset has come to the group's coordinator.
pub(super) fn add_requests(drawing: &mut Drawing, fences: &Fences, layout: &Layout) -> bool {
    let mut has_offset = false;
    for (program, area) in fences.programs.iter().zip(&layout.programs) {
        // In a narrow picture, a program's wires have room for one thing, and the newest gets it.
        let mut has_room = true;
        for request in program.requests.iter().rev() {
            let (is_offset, spot) = (request.is_offset(), layout.on_wire(*area, request.is_offset()));
            let front = |fence| layout.wall(fence) - point(STANDOFF, 0.0);
            let at = match request.progress {
                _ if is_travelling(drawing, request) => None,
                Progress::Sent | Progress::Delayed | Progress::Lost => has_room.then_some(spot),
                Progress::Arrived => Some(front(if is_offset { Fence::Generation } else { Fence::Epoch })),
                Progress::Stopped(fence) => Some(front(fence)),
                Progress::Handled => None,
            };
            if let Some(at) = at {
                drawing.add_from(
                    Some(layout.port(*area, is_offset)),
                    Shape { at, ..stamped(request, fences, layout.is_wide) },
                );
            }
            let reply = reply(drawing, request).filter(|_| has_room).map(|shape| Shape { at: spot, ..shape });
            has_room &= layout.is_wide || at != Some(spot) && reply.is_none();
            has_offset |= is_offset && at.is_some_and(|at| at != spot);
            reply.into_iter().for_each(|shape| drawing.add_from(Some(layout.entrance(is_offset)), shape));
        }
    }
    has_offset
}

/// Where traffic flows, a record that is on its way is placed by the clock.
pub(super) fn is_travelling(drawing: &Drawing, request: &Request) -> bool {
    let is_under_way = matches!(request.progress, Progress::Sent | Progress::Delayed | Progress::Arrived);
    drawing.is_flowing() && is_under_way && !request.is_offset()
}

/// A request's record or offset, with `face` around its place, and the word for its trouble.
pub(super) fn parcel(request: &Request, face: Bounds) -> (Shape, &'static str) {
    let (class, note) = match request.progress {
        Progress::Stopped(_) => ("tone-danger loud", ""),
        Progress::Lost => ("tone-danger loud missing", "lost"),
        Progress::Delayed => ("tone-warning loud", "delayed"),
        _ => ("cv-producer loud", ""),
    };
    let shape = Shape::new(format!("request/{}", request.id), point(0.0, 0.0), class);
    match &request.cargo {
        Cargo::Record { key, value, .. } => {
            (Record::new(KeyColours::USUAL, Some(key), Some(value)).draw(shape, face), note)
        }
        Cargo::Offset { offset, .. } => (offset_face(shape, face, "offset", *offset), note),
    }
}

/// It is only stamped with the numbers that a wall checks. Once it is stopped, only the number that stopped it is left.
pub(super) fn stamps(request: &Request, fences: &Fences) -> Vec<String> {
    let mut stamps = match request.cargo {
        Cargo::Record { epoch, sequence, .. } => {
            vec![(Fence::Epoch, "epoch", epoch), (Fence::Sequence, "seq", sequence)]
        }
        Cargo::Offset { generation, .. } => vec![(Fence::Generation, "gen", generation)],
    };
    stamps.retain(|(fence, _, number)| match request.progress {
        Progress::Stopped(by) => by == *fence,
        _ => *number >= 0 && fences.gates.iter().any(|it| it.fence == *fence),
    });
    stamps.iter().map(|(_, name, number)| format!("{name} {number}")).collect()
}

fn stamped(request: &Request, fences: &Fences, is_wide: bool) -> Shape {
    let ((mut shape, note), words) = (parcel(request, around(CELL / 2.0)), stamps(request, fences).join(", "));
    if !words.is_empty() {
        let tag = mark::tag_area(0.0, -CELL / 2.0 - mark::TAG_HEIGHT - 2.0, &words);
        let is_at_wall = matches!(request.progress, Progress::Arrived | Progress::Stopped(_));
        let x = if is_at_wall { CELL / 2.0 - tag.width } else { -tag.width / 2.0 };
        shape = mark::tag(shape, Bounds { x, ..tag }, words);
    }
    let note = |x, y| label(x, y, note.into(), "wire-words");
    shape.text(if is_wide { note(0.0, CELL / 2.0 + 13.0).centred() } else { note(CELL / 2.0 + 4.0, 4.0) })
}

/// The reply to a request that was stopped stays in view, because it is the point.
pub(super) fn reply(drawing: &Drawing, request: &Request) -> Option<Shape> {
    let (words, class) = match (request.reply?, request.progress) {
        ((_, Progress::Lost), _) => ("reply lost", "tone-danger"),
        ((_, Progress::Sent), _) if drawing.is_flowing() => return None,
        ((true, Progress::Arrived), Progress::Handled) => return None,
        ((true, _), _) => ("acknowledged", "tone-good"),
        ((false, _), _) => ("refused", "tone-danger"),
    };
    let width = width_px(words, TextStyle::SmallBold) + 18.0;
    let shape = Shape::new(format!("reply/{}", request.id), point(0.0, 0.0), class).rect(
        rect(-width / 2.0, -12.0, width, 24.0),
        12.0,
        "verdict-card",
    );
    Some(shape.text(label(0.0, 4.0, words.into(), "tone-fill").styled(TextStyle::SmallBold).centred()))
}
