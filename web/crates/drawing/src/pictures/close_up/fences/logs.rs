//! The input, the output with its markers, and what a `read_committed` reader gets of it.

use kafka_lab_view::close_up::{Entry, EntryState, Fences, Ledger};

use super::super::drawing::{BAND, Drawing, PADDING, around};
use super::layout::{CELL, Layout};
use super::{TRANSACTION, add_route};
use crate::kit::machine::Icon;
use crate::kit::wire::{self, Route};
use crate::kit::{mark, record};
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, grow, label, point, rect};

const PITCH: f64 = CELL + 6.0;
const MARKER_PITCH: f64 = 24.0;

/// Where each offset starts, for as many of the newest as fit, and then where the log ends.
fn columns(ledger: &Ledger, area: Bounds) -> Vec<(i64, f64)> {
    let markers = ledger.markers.iter().map(|(offset, _)| (*offset, MARKER_PITCH));
    let mut all =
        Vec::from_iter(ledger.entries.iter().map(|it| (it.offset, PITCH)).chain(markers).chain([(i64::MAX, 0.0)]));
    all.sort_by_key(|(offset, _)| *offset);
    let mut rest: f64 = all.iter().map(|(_, width)| width).sum();
    let mut x = area.x;
    all.retain(|(_, width)| {
        let fits = rest <= area.width + 6.0;
        rest -= width;
        fits
    });
    // Without its records, a marker would seem to be about the next one.
    all.into_iter()
        .skip_while(|(offset, _)| ledger.markers.iter().any(|(at, _)| at == offset))
        .map(|(offset, width)| {
            x += width;
            (offset, x - width)
        })
        .collect()
}

fn border(columns: &[(i64, f64)], offset: i64) -> f64 {
    columns.iter().find(|(at, _)| *at >= offset).map_or(0.0, |(_, x)| x - 3.0)
}

fn add_broker(drawing: &mut Drawing, ledger: &Ledger, area: Bounds) {
    let (look, note) = match ledger.leader {
        Some(id) => (("cv-leading", Icon::Broker), format!("on broker {id}")),
        None => (("cv-crashed", Icon::Stopped), "no leader".to_owned()),
    };
    drawing.add_machine(&format!("topic/{}", ledger.name), area, look, [&ledger.name, &note]);
}

fn entry(key: String, at: Point, it: &Entry, size: f64) -> Shape {
    let cell = rect(0.0, 0.0, size, size);
    let class = match it.state {
        EntryState::Aborted => "asleep tone-quiet",
        EntryState::Twice => "tone-danger loud",
        _ => TRANSACTION,
    };
    let shape = record::face(Shape::new(key, at, class), cell, Some(&it.key), Some(&it.value), false);
    match it.state {
        EntryState::Counts => shape,
        EntryState::Aborted => record::strike(shape, cell, "aborted-strike"),
        EntryState::Open | EntryState::Twice => shape.rect(grow(cell, 1.0), record::RADIUS + 1.0, "tone-bar"),
    }
}

fn add_log(drawing: &mut Drawing, ledger: &Ledger, area: Bounds, origin: Point) -> Vec<(i64, f64)> {
    let columns = columns(ledger, area);
    drawing.add_track(&ledger.name, area);
    for &(offset, x) in &columns {
        let key = format!("record/{}/{offset}", ledger.name);
        if let Some(it) = ledger.entries.iter().find(|it| it.offset == offset) {
            drawing.add_record_button(
                ledger.partition,
                offset,
                format!("{} {} {}", it.key, it.value, it.state.word()).trim_end(),
                rect(x, area.y, CELL, CELL),
            );
            let word = if it.state == EntryState::Open { "" } else { it.state.word() };
            drawing.add_from(
                Some(origin),
                entry(key, point(x, area.y), it, CELL)
                    .text(label(CELL / 2.0, CELL + 18.0, word.into(), "tone-text").centred()),
            );
        } else if let Some((_, aborts)) = ledger.markers.iter().find(|(at, _)| *at == offset) {
            let shape = record::marker(Shape::new(key, point(x + 9.0, area.center().y), ""), around(9.5), *aborts);
            drawing.add_record_button(ledger.partition, offset, "marker", around(12.0).moved(shape.at));
            drawing.add_from(Some(shape.at + point(0.0, 100.0)), shape);
        }
    }
    columns
}

pub(super) fn add_input(drawing: &mut Drawing, fences: &Fences, layout: &Layout) {
    let area = rect(layout.input.x + 14.0, layout.input.y + BAND + 10.0, layout.input.width - 28.0, CELL);
    add_broker(drawing, &fences.input, layout.input);
    let columns = add_log(drawing, &fences.input, area, point(layout.source.right() - CELL, layout.source.y));
    drawing.add(mark::bar(
        Shape::new("committed".into(), point(border(&columns, fences.committed), area.y), "tone-good"),
        -7.0,
        CELL + 7.0,
    ));
    let note = label(-PADDING, 21.0, format!("committed {}", fences.committed), "on-band").styled(TextStyle::SmallBold);
    if layout.input.width > 320.0 && fences.input.leader.is_some() {
        drawing.add(
            Shape::new("offset".into(), point(layout.input.right(), layout.input.y), "cv-leading")
                .text(note.right_aligned()),
        );
    }
}

/// Returns where the newest open record is, of the transaction that has the pending offset if there is one.
pub(super) fn add_output(drawing: &mut Drawing, fences: &Fences, layout: &Layout) -> Option<Bounds> {
    let (ledger, area, entrance) = (&fences.output, layout.log(), layout.entrance(false));
    add_broker(drawing, ledger, layout.output);
    drawing.add(wire::line(
        "lane/records".into(),
        &Route::new(entrance, &[], point(area.x, entrance.y), 0.0),
        "cv-producer",
    ));
    let columns = add_log(drawing, ledger, area, point(entrance.x + 20.0, area.y));
    let hidden = ledger.entries.iter().filter(|it| it.offset < columns[0].0).count();
    if hidden > 0 && layout.output.width >= 270.0 {
        let note = label(-PADDING, 21.0, format!("+{hidden} older"), "on-band").right_aligned();
        drawing.add(
            Shape::new(
                "older".into(),
                point(layout.output.right(), layout.output.y),
                if ledger.leader.is_some() { "cv-leading" } else { "cv-crashed" },
            )
            .text(note),
        );
    }
    if layout.has_transactions {
        let (x, words) = (border(&columns, ledger.last_stable_offset), "last stable offset");
        let tag = mark::tag_area(0.0, -7.0 - mark::TAG_HEIGHT, words);
        let tag = Bounds { x: (1.5 - tag.width).max(area.x - 4.5 - x), ..tag };
        let shape = mark::bar(Shape::new("last-stable".into(), point(x, area.y), TRANSACTION), -10.0, CELL + 6.0);
        drawing.add(mark::tag(shape, tag, words.into()));
    }
    let is_tied = |it: &&Entry| {
        it.state == EntryState::Open && fences.pending.is_none_or(|offset| offset.producer == it.producer)
    };
    let open = ledger.entries.iter().rfind(is_tied)?;
    columns.iter().find(|(at, _)| *at == open.offset).map(|(_, x)| rect(*x, area.y, CELL, CELL + 2.0))
}

pub(super) fn add_reader(drawing: &mut Drawing, fences: &Fences, layout: &Layout) {
    const STEP: f64 = 43.0;
    let (area, from) = (layout.reader, point(layout.output.right(), layout.entrance(false).y));
    drawing.add_machine("reader", area, ("cv-consumer", Icon::Consumer), ["readers", ""]);
    let route = match layout.is_wide {
        true => Route::new(from, &[], point(area.x, from.y), 0.0),
        false => {
            let to = point(area.right(), area.y + BAND / 2.0);
            Route::new(from, &[point(to.x + 15.0, from.y), point(to.x + 15.0, to.y)], to, 12.0)
        }
    };
    add_route(drawing, "wire/reader".into(), &route, "cv-consumer");
    drawing.add(Shape::new("isolation".into(), point(area.x + 7.0, area.y + BAND + 16.0), "").text(label(
        0.0,
        0.0,
        "read_committed".into(),
        "quiet",
    )));
    let (columns, rows) = (((area.width - 12.0) / STEP) as usize, ((area.height - BAND - 26.0) / STEP) as usize);
    let hidden = fences.output.readable().count().saturating_sub(columns * rows);
    for (index, it) in fences.output.readable().skip(hidden).enumerate() {
        let at = point(
            area.x + PADDING + (index % columns) as f64 * STEP,
            area.y + BAND + 24.0 + (index / columns) as f64 * STEP,
        );
        drawing.add_copy(fences.output.partition, it.offset, rect(at.x, at.y, STEP - 3.0, STEP - 3.0));
        drawing.add(
            entry(format!("read/{}", it.offset), at, it, STEP - 3.0)
                .entering_from(format!("record/{}/{}", fences.output.name, it.offset)),
        );
    }
}
