//! Draws, from top to bottom: the input, the programs, their wires, the three fences and the output.

use kafka_lab_view::close_up::{Entry, EntryState, Fences, Gate, Ledger, Program};

use super::drawing::{Curve, Drawing, MARGIN, PADDING, Status, around, line};
use crate::kit::body::outline;
use crate::kit::record::face;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::{elide, width_px};

const GAP: f64 = 6.0;
const CELL_HEIGHT: f64 = 36.0;

pub(super) fn draw(fences: &Fences, width: f64, spare: f64) -> Drawing {
    let (mut drawing, inner, extra) = (Drawing::new(width), width - 2.0 * MARGIN, (spare / 5.0).min(20.0));
    let share = |count: usize, index: usize, y, height| {
        let pitch = (inner + GAP) / count as f64;
        rect(MARGIN + index as f64 * pitch, y, pitch - GAP, height)
    };
    let source = rect(MARGIN, 3.0, (inner * 0.25).max(118.0), 56.0);
    fences.source.iter().for_each(|body| drawing.add_body(body, source, Status::Beside, 0.0));
    let input = rect(source.right() + 2.0 * GAP, 3.0, inner - source.width - 2.0 * GAP, 56.0);
    let x = add_ledger(&mut drawing, &fences.input, input, |_| Some(source.center()));
    let done = fences.input.entries.iter().filter(|it| it.offset < fences.committed).count();
    drawing.add(Shape::new("committed".into(), point(x(done) - 3.0, input.y + 16.0), "tone-good").rect(
        rect(0.0, 0.0, 3.0, 42.0),
        0.0,
        "tone-fill",
    ));
    let note = format!("{} {}", if width < 500.0 { "committed" } else { "committed offset" }, fences.committed);
    drawing.add(
        Shape::new("offset".into(), point(input.right(), input.y + 12.0), "")
            .text(label(0.0, 0.0, note, "tone-good loud").right_aligned()),
    );

    let slot = |index| share(fences.programs.len().max(2), index, input.bottom() + 8.0 + extra, 124.0);
    let gate = |index| share(3, index, slot(0).bottom() + 48.0 + 2.0 * extra, 98.0);
    for (index, program) in fences.programs.iter().enumerate() {
        add_program(&mut drawing, program, slot(index), gate(0).y);
    }
    for (index, it) in fences.gates.iter().enumerate() {
        let sender = it
            .check
            .as_ref()
            .and_then(|check| fences.programs.iter().position(|it| check.request.from == it.id.into()));
        add_gate(
            &mut drawing,
            it,
            gate(index),
            sender.map(|index| point(slot(index).center().x, slot(index).bottom())),
        );
    }
    let output = rect(MARGIN, gate(0).bottom() + 6.0 + extra, inner, 72.0);
    let origin =
        |entry: &Entry| fences.programs.iter().position(|it| it.id == entry.writer).map(|index| slot(index).center());
    _ = add_ledger(&mut drawing, &fences.output, output, origin);
    Drawing { height: output.bottom(), ..drawing }
}

/// Returns where the entry with an index begins.
fn add_ledger<F: Fn(&Entry) -> Option<Point>>(
    drawing: &mut Drawing,
    ledger: &Ledger,
    area: Bounds,
    origin: F,
) -> impl Fn(usize) -> f64 + use<F> {
    let name = &ledger.name;
    let title = label(0.0, 12.0, elide(name, TextStyle::Bold, 70.0), "").styled(TextStyle::Bold);
    drawing.add(Shape::new(format!("topic/{name}"), point(area.x, area.y), "").text(title));
    let pitch = (area.width / ledger.entries.len().max(1) as f64).clamp(35.0, 62.0);
    let hidden = ledger.entries.len().saturating_sub((area.width / pitch + 0.01) as usize);
    let x = move |index: usize| area.x + index.saturating_sub(hidden) as f64 * pitch;
    let cell = rect(0.0, 0.0, pitch - 3.0, CELL_HEIGHT);
    for (index, entry) in ledger.entries.iter().enumerate().skip(hidden) {
        let class = if entry.state == EntryState::Aborted { "asleep" } else { "" };
        let shape = Shape::new(format!("record/{name}/{}", entry.offset), point(x(index), area.y + 19.0), class);
        let shape = face(shape, cell, Some(&entry.key), Some(&entry.value), entry.state == EntryState::Open);
        let (shape, tone) = match entry.state {
            EntryState::Aborted => {
                (shape.path(line(point(0.0, CELL_HEIGHT), point(cell.width, 0.0)), "tone-quiet tone-line"), "quiet")
            }
            EntryState::Twice => (shape.rect(cell, 3.0, "tone-danger tone-bar"), "cv-danger"),
            EntryState::Counts | EntryState::Open => (shape, "cv-warning"),
        };
        let word =
            Some(entry.state.word()).filter(|word| area.height > 60.0 && width_px(word, TextStyle::Small) <= pitch);
        let word = label(cell.width / 2.0, CELL_HEIGHT + 13.0, word.unwrap_or_default().into(), tone).centred();
        drawing.add_from(origin(entry), shape.text(word));
    }
    x
}

fn add_program(drawing: &mut Drawing, program: &Program, area: Bounds, fence_y: f64) {
    let (class, note) = if program.is_zombie { ("cv-fenced", "zombie") } else { ("cv-server", "") };
    let name = elide(&program.name, TextStyle::Bold, area.width - 66.0);
    drawing.add(
        outline(format!("program/{}", program.id), area, class, None)
            .text(label(PADDING, 15.0, name, "cv-name").styled(TextStyle::Bold))
            .text(label(area.width - PADDING, 15.0, note.into(), "cv-danger").right_aligned()),
    );
    let half = |y, height| rect(area.x + 4.0, area.y + y, area.width - 8.0, height);
    drawing.add_body(&program.reader, half(21.0, 40.0), Status::Beside, 0.0);
    drawing.add_body(&program.writer, half(64.0, 56.0), Status::Beside, 0.0);
    let (from, to) = (point(area.center().x, area.bottom()), point(area.center().x, fence_y));
    drawing.add(
        Shape::new(format!("wire/{}", program.id), Point::default(), "cv-producer").path(line(from, to), "connection"),
    );
    if let Some((what, request)) = &program.trouble {
        let width = area.width.min(180.0);
        let capsule = Shape::new(format!("request/{}", program.id), from.lerp(to, 0.5), "tone-danger loud")
            .rect(rect(-width / 2.0, -18.0, width, 36.0), 12.0, "tone-box")
            .text(
                label(0.0, -3.0, elide(request, TextStyle::SmallBold, width), "")
                    .styled(TextStyle::SmallBold)
                    .centred(),
            )
            .text(label(0.0, 12.0, (*what).into(), "cv-danger").centred());
        drawing.add_from(Some(from), capsule);
    }
}

fn add_gate(drawing: &mut Drawing, gate: &Gate, area: Bounds, sender: Option<Point>) {
    let name = gate.fence.name();
    let class = if gate.is_on { "cv-leading" } else { "cv-crashed" };
    let title =
        elide(&format!("{name}{}", if gate.is_on { "" } else { " off" }), TextStyle::Bold, area.width - PADDING);
    let shape = outline(format!("gate/{name}"), area, class, None)
        .text(label(PADDING, 18.0, title, "cv-name").styled(TextStyle::Bold));
    drawing.add(if gate.is_on { shape.rect(rect(0.0, -2.0, area.width, 5.0), 2.0, "tone-fill") } else { shape });
    if gate.counter.is_none() {
        let note = label(PADDING, 40.0, "starts at 0".into(), "quiet");
        drawing.add(Shape::new(format!("unused/{name}"), point(area.x, area.y), "").text(note));
    }
    let count = ((area.width - PADDING) / 25.0) as i64;
    for (index, number) in gate.counter.into_iter().flat_map(|now| (now + 1 - count).max(0)..=now).enumerate() {
        let (disc, text) =
            if Some(number) == gate.counter { ("tone-fill", "flag-words") } else { ("tone-outline", "quiet") };
        let at = point(area.x + PADDING + 10.0 + 25.0 * index as f64, area.y + 36.0);
        let tick = Shape::new(format!("tick/{name}/{number}"), at, "tone-accent").rect(around(10.0), 10.0, disc);
        let origin = Some(point(at.x - 25.0, at.y)).filter(|_| index > 0);
        drawing.add_from(origin, tick.text(label(0.0, 4.0, number.to_string(), text).centred()));
    }
    let Some(check) = &gate.check else { return };
    let (tone, top) =
        (if check.has_passed { "tone-danger loud" } else { "tone-good loud" }, point(area.center().x, area.y - 3.0));
    if let Some(from) = sender {
        let path = Curve::via(from, (from.y + top.y) / 2.0, top).path();
        drawing.add(
            Shape::new(format!("way/{name}"), Point::default(), "tone-danger").path(path, "tone-line verdict-path"),
        );
    }
    let outcome = check.outcome(gate.fence);
    let outcome = if area.width > 190.0 { format!("{}: {outcome}", check.subject) } else { outcome.to_owned() };
    let verdict = Shape::new(format!("check/{name}"), point(top.x, area.y + 71.0), "")
        .text(label(0.0, 0.0, check.comparison(), tone).styled(TextStyle::Large).centred())
        .text(label(0.0, 18.0, elide(&outcome, TextStyle::Small, area.width), tone).centred());
    drawing.add_from(sender, verdict);
}
