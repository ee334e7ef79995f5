//! The wires down the gutter, the requests on them, and the walls that they meet.

use kafka_lab_picture::close_up::{Fence, Fences, Progress, Request};

use super::super::super::drawing::Drawing;
use super::super::super::ways::Client;
use super::super::{requests, wire_class};
use super::layout::Layout;
use super::{READER_WIDTH, add_line};
use crate::kit::mark;
use crate::kit::wire::Route;
use crate::paint::shape::{Bounds, Shape, TextStyle, label, point, rect};
use crate::pictures::close_up::drawing::owner;

pub(super) const VERDICT_HEIGHT: f64 = 38.0;

/// Each program's wires join one trunk, which branches to the output and to the group's coordinator.
pub(super) fn add_wires(drawing: &mut Drawing, fences: &Fences, layout: &Layout) {
    let mut programs: Vec<_> = fences.programs.iter().zip(&layout.programs).collect();
    // Where they share the trunk, a wire that is in use lies on top.
    programs.sort_by_key(|(program, _)| wire_class(program, "").is_empty());
    for (program, area) in programs {
        let from = point(area.x + layout.trunk_x - layout.programs[0].x, area.bottom());
        let y = layout.seats.bottom().midpoint(layout.output.y) + 1.0;
        let has_offsets = program.is_transactional && !fences.transactions.is_empty() && !layout.is_group_folded;
        for (name, is_offset) in [("offsets", true), ("records", false)].into_iter().skip(usize::from(!has_offsets)) {
            let to = layout.entrance(is_offset);
            let route =
                Route::new(from, &[point(from.x, y), point(layout.trunk_x, y), point(layout.trunk_x, to.y)], to, 9.0);
            let broker = if is_offset { drawing.wiring.group_coordinator } else { drawing.host() };
            let (key, ends) = (format!("{name}/{}", program.id), (Some(program.id.into()), broker));
            drawing.add_route(&key, &route, wire_class(program, "cv-producer"), ends);
            if !is_offset {
                drawing.add_way(Client::Node(program.id.into()), fences.output.partition, route, None);
            }
        }
        let x = (area.right() - READER_WIDTH / 2.0).min(layout.input.right() - 16.0).max(layout.input.x + 16.0);
        if program.is_reading && (area.x + 8.0..area.right() - 8.0).contains(&x) {
            let route = Route::new(point(x, layout.input.bottom()), &[], point(x, area.y), 0.0);
            let ends = (owner(&program.reader), drawing.wiring.host(fences.input.partition));
            drawing.add_route(&format!("reads/{}", program.id), &route, "cv-consumer", ends);
            drawing.add_way(Client::Node(ends.0.unwrap_or(program.id.into())), fences.input.partition, route, None);
        }
    }
    if !fences.transactions.is_empty() && layout.readers.y > layout.input.bottom() {
        let x = layout.readers.center().x;
        add_line(drawing, "wire/reader", [point(x, layout.output.y), point(x, layout.readers.bottom())], "cv-consumer");
    }
}

pub(super) fn add_gates(drawing: &mut Drawing, fences: &Fences, layout: &Layout) {
    for gate in &fences.gates {
        let (at, name, half) = (layout.wall(gate.fence), gate.fence.name().to_owned(), layout.cell / 2.0);
        let is_low = gate.fence == Fence::Generation;
        let wall = requests::wall(fences, gate, at, layout.cell - if is_low { 4.0 } else { 0.0 });
        // The last stable offset's tag starts just after the last wall.
        let style = if gate.is_on { TextStyle::Large } else { TextStyle::Medium };
        let wall = wall.text(match is_low {
            true => label(9.0, 15.0, name, "quiet"),
            false => label(0.0, -half - 27.0, name, "quiet").centred(),
        });
        let wall = requests::with_readings(wall, (gate, drawing), -half - 3.0, |number| match is_low {
            true => label(9.0, -5.0, number, "tone-fill").styled(TextStyle::Medium),
            false => label(0.0, -half - 6.0, number, "tone-fill").styled(style).centred(),
        });
        drawing.add(wall);
    }
}

/// The records' lane, or the offsets'. It has a place in the gutter and one in front of each wall, and room for the
/// stamps of one request. Without those, it has room for a check's verdict and for a reply.
pub(super) fn add_lane(drawing: &mut Drawing, fences: &Fences, layout: &Layout, is_offset: bool) {
    let all = fences
        .programs
        .iter()
        .zip(&layout.programs)
        .flat_map(|(it, area)| it.requests.iter().map(move |it| (it, area)));
    let mut all: Vec<_> = all.filter(|(it, _)| it.is_offset() == is_offset).collect();
    // What is stuck keeps its place, and what passes it waits at the wall.
    all.sort_by_key(|(it, _)| !matches!(it.progress, Progress::Delayed | Progress::Lost));
    let (entrance, half) = (layout.entrance(is_offset), layout.cell / 2.0);
    let (spot, first) = (point(layout.trunk_x, entrance.y), if is_offset { Fence::Generation } else { Fence::Epoch });
    let front = |fence| layout.wall(fence) - point(half + 6.0, 0.0);
    let height = layout.cell - if is_offset { 4.0 } else { 0.0 };
    let face = rect(-half, -height / 2.0, layout.cell, height);
    let (mut taken, mut is_stamped) = (Vec::new(), false);
    for (request, program) in &all {
        let places = match request.progress {
            _ if requests::is_travelling(drawing, request) => continue,
            Progress::Sent | Progress::Delayed | Progress::Lost => vec![spot, front(first)],
            Progress::Arrived => vec![front(first)],
            Progress::Stopped(fence) => vec![front(fence)],
            Progress::Handled => continue,
        };
        let Some(at) = places.into_iter().find(|at| !taken.contains(at)) else { continue };
        let (mut shape, note) = requests::parcel(request, face);
        if !is_stamped && !matches!(request.progress, Progress::Stopped(_)) {
            shape = stamp(shape, (request, note), fences, (spot.x - at.x, half));
            is_stamped = true;
        }
        taken.push(at);
        drawing.add_from(Some(point(program.x + layout.trunk_x, program.bottom())), Shape { at, ..shape });
    }
    if is_stamped {
        return;
    }
    let has_verdict = add_verdict(drawing, fences, layout, is_offset);
    // A verdict already says that a request was refused.
    let is_told = |it: &Request| has_verdict && (is_offset || matches!(it.reply, Some((false, _))));
    let replies = all.iter().filter(|(it, _)| !is_told(it)).filter_map(|(it, _)| requests::reply(drawing, it));
    if let Some(reply) = { replies }.next_back() {
        let at = if taken.is_empty() { spot } else { spot - point(0.0, half + 15.0) };
        drawing.add_from(Some(entrance), Shape { at, ..reply });
    }
}

/// The tag stays over the gutter, which is at `x` from the request. The offsets' lane has no room for a note below.
fn stamp(shape: Shape, (request, note): (&Request, &str), fences: &Fences, (x, half): (f64, f64)) -> Shape {
    let (mut stamps, mut below) = (requests::stamps(request, fences), note);
    if request.is_offset() && !note.is_empty() {
        stamps.push(std::mem::take(&mut below).to_owned());
    }
    let (words, shape) = (stamps.join(", "), shape.text(label(0.0, half + 13.0, below.into(), "wire-words").centred()));
    let tag = mark::tag_area(0.0, -half - mark::TAG_HEIGHT - 2.0, &words);
    if words.is_empty() { shape } else { mark::tag(shape, Bounds { x: x - tag.width / 2.0, ..tag }, words) }
}

/// The two numbers that a wall compared, for the check that matters most. Returns whether there is one.
fn add_verdict(drawing: &mut Drawing, fences: &Fences, layout: &Layout, is_offset: bool) -> bool {
    let gates = fences.gates.iter().filter(|it| (it.fence == Fence::Generation) == is_offset);
    let verdicts = gates.filter_map(|gate| Some((gate, requests::verdict(fences, gate)?)));
    let loudest = verdicts.max_by_key(|(gate, (_, is_loud))| (requests::is_hit(fences, gate), *is_loud));
    let Some((gate, ([comparison, outcome], is_loud))) = loudest else { return false };
    // A record's is under its lane. An offset's is on it, because that lane is at the bottom.
    let (entrance, half) = (layout.entrance(is_offset), layout.cell / 2.0);
    let top = match is_offset {
        true => point(layout.wall(gate.fence).x - layout.cell - 47.0, entrance.y - VERDICT_HEIGHT / 2.0),
        false => point(layout.trunk_x, entrance.y + half + 3.0),
    };
    let (class, card, ink) =
        if is_loud { ("tone-danger", "tag", "tag-text") } else { ("tone-quiet", "verdict-card", "tone-fill") };
    drawing.add(
        Shape::new(format!("check/{}", gate.fence.name()), top, class)
            .rect(rect(-39.0, 0.0, 78.0, VERDICT_HEIGHT), 6.0, card)
            .text(label(0.0, 17.0, comparison, ink).styled(TextStyle::Medium).centred())
            .text(label(0.0, 32.0, outcome, ink).styled(TextStyle::SmallBold).centred()),
    );
    true
}
