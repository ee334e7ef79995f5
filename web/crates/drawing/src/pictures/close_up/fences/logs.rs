//! The input, the output with its markers, and what a `read_committed` reader gets of it.

use kafka_lab_analysis::cast::Cast;
use kafka_lab_picture::close_up::{Entry, EntryState, Fences, Ledger};
use kafka_lab_picture::cluster::KeyColours;

use super::super::drawing::{BAND, Drawing, PADDING, around};
use super::super::ways::Landing;
use super::layout::{CELL, INPUT_ROW, Layout};
use super::{TRANSACTION, add_route};
use crate::kit::machine::{self, Band, Icon, Kind, Machine};
use crate::kit::record::{Face, Record, State};
use crate::kit::wire::{self, Route};
use crate::kit::{log, mark};
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};

const MARKER_PITCH: f64 = 24.0;
/// A lower record only has its key.
const LOW: f64 = 34.0;

/// The face of a record on a log that is this high.
fn cell(height: f64) -> Bounds {
    rect(0.0, 0.0, height.max(LOW), height)
}

fn pitch(height: f64) -> f64 {
    cell(height).width + 6.0
}

/// Where each offset starts, and then where the log ends.
type Columns = Vec<(i64, f64)>;

/// For as many of the newest as fit.
pub(super) fn columns(ledger: &Ledger, area: Bounds) -> Columns {
    let markers = ledger.markers.iter().map(|(offset, _)| (*offset, MARKER_PITCH));
    let mut all = Vec::from_iter(
        ledger.entries.iter().map(|it| (it.offset, pitch(area.height))).chain(markers).chain([(i64::MAX, 0.0)]),
    );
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

/// How a topic's machine looks, and which broker that is.
pub(super) fn broker(ledger: &Ledger, cast: &Cast) -> ((&'static str, Icon), String) {
    match ledger.leader {
        Some(id) => (Machine::LEADER.look(), cast.label(format!("on broker {id}"))),
        None => (Machine::LEADER.crashed_if(true).look(), "no leader".to_owned()),
    }
}

fn add_broker(drawing: &mut Drawing, ledger: &Ledger, area: Bounds) {
    let (look, note) = broker(ledger, &drawing.cast);
    let name = drawing.cast.name(&ledger.name);
    drawing.add_machine(&format!("topic/{}", ledger.name), area, look, [&name, &note]);
}

pub(super) fn entry(key: String, at: Point, it: &Entry, cell: Bounds) -> Shape {
    let (class, state) = match it.state {
        EntryState::Counts => (TRANSACTION, State::Plain),
        EntryState::Open => (TRANSACTION, State::Open),
        EntryState::Aborted => ("asleep tone-quiet", State::Aborted),
        EntryState::Twice => ("tone-danger loud", State::Wrong),
    };
    let record = match () {
        () if cell.width < LOW => Record::small(KeyColours::USUAL, Some(&it.key)),
        () => Record::new(KeyColours::USUAL, Some(&it.key), Some(&it.value)),
    };
    record.with_state(state).draw(Shape::new(key, at, class), cell)
}

/// Adds the records and markers that fit, without their track. With `has_words`, a record's state is named under it.
pub(super) fn add_log(drawing: &mut Drawing, ledger: &Ledger, area: Bounds, origin: Point, has_words: bool) -> Columns {
    let (columns, cell) = (columns(ledger, area), cell(area.height));
    let slot = cell.moved(point(border(&columns, i64::MAX) + 3.0, area.y));
    drawing.landings.push(Landing { partition: ledger.partition, holder: None, log: area, slot });
    for &(offset, x) in &columns {
        let (key, at) = (format!("record/{}/{offset}", ledger.name), point(x, area.y));
        if let Some(it) = ledger.entries.iter().find(|it| it.offset == offset) {
            let name = format!("{} {} {}", it.key, it.value, it.state.word());
            drawing.add_record_button(ledger.partition, offset, name.trim_end(), cell.moved(at));
            let word = if it.state == EntryState::Open || !has_words { "" } else { it.state.word() };
            let word = label(cell.center().x, cell.height + 18.0, word.into(), "tone-text").centred();
            drawing.add_from(Some(origin), entry(key, at, it, cell).text(word));
        } else if let Some((_, aborts)) = ledger.markers.iter().find(|(at, _)| *at == offset) {
            let shape = Record::grey(Face::Blank)
                .with_state(State::Marker { aborts: *aborts })
                .draw(Shape::new(key, point(x + 9.0, area.center().y), ""), around(11.0));
            drawing.add_record_button(ledger.partition, offset, "marker", around(12.0).moved(shape.at));
            drawing.add_from(Some(shape.at + point(0.0, 100.0)), shape);
        }
    }
    columns
}

/// How many records are too old to be shown.
pub(super) fn hidden(ledger: &Ledger, columns: &Columns) -> usize {
    ledger.entries.iter().filter(|it| it.offset < columns[0].0).count()
}

/// The input's records, and the bar at the committed offset, which sticks out by `overhang`.
fn add_input_log(drawing: &mut Drawing, fences: &Fences, area: Bounds, origin: Point, overhang: f64) -> Columns {
    let columns = add_log(drawing, &fences.input, area, origin, false);
    let bar = Shape::new("committed".into(), point(border(&columns, fences.committed), area.y), "tone-good");
    drawing.add(mark::bar(bar, -overhang, area.height + overhang));
    columns
}

/// The input with its band at the left. Where records don't fit, their number takes the first one's place.
pub(super) fn add_input_row(drawing: &mut Drawing, fences: &Fences, row: Bounds, origin: Point) {
    const COUNT: f64 = 22.0;
    let (ledger, ((class, _), note)) = (&fences.input, broker(&fences.input, &drawing.cast));
    let is_low = row.height < INPUT_ROW;
    let note = if ledger.leader.is_none() { note } else { format!("committed {}", fences.committed) };
    let (band, notes) = if is_low && ledger.leader.is_some() { (72.0, vec![]) } else { (92.0, vec![note]) };
    let chassis = machine::chassis(format!("topic/{}", ledger.name), row, Band::Side(band), class);
    drawing.add(machine::row_nameplate(chassis, &drawing.cast.name(&ledger.name), &notes, (band, row.height)));
    let height = if is_low { 24.0 } else { CELL };
    let mut area = rect(row.x + band + 7.0, row.center().y - height / 2.0, row.width - band - 13.0, height);
    drawing.add(log::narrow_track(Shape::new(format!("track/{}", ledger.name), Point::default(), "log"), area));
    let at = point(area.x + COUNT / 2.0 - 2.0, area.center().y + 4.0);
    if hidden(ledger, &columns(ledger, area)) > 0 {
        area = Bounds { x: area.x + COUNT, width: area.width - COUNT, ..area };
    }
    let columns = add_input_log(drawing, fences, area, origin, 3.0);
    add_count(drawing, "older/input", at, hidden(ledger, &columns));
}

/// Marks the records that are left out.
pub(super) fn add_count(drawing: &mut Drawing, key: &str, at: Point, hidden: usize) {
    if hidden > 0 {
        drawing.add(Shape::new(key.into(), at, "").text(label(0.0, 0.0, format!("+{hidden}"), "quiet").centred()));
    }
}

pub(super) fn add_input(drawing: &mut Drawing, fences: &Fences, layout: &Layout) {
    let origin = point(layout.source.right() - CELL, layout.source.y);
    if layout.is_low {
        return add_input_row(drawing, fences, layout.input, origin);
    }
    let area = rect(layout.input.x + 14.0, layout.input.y + BAND + 10.0, layout.input.width - 28.0, CELL);
    add_broker(drawing, &fences.input, layout.input);
    drawing.add_track(&fences.input.name, area);
    add_input_log(drawing, fences, area, origin, 7.0);
    let note = label(-PADDING, 21.0, format!("committed {}", fences.committed), "on-band").styled(TextStyle::SmallBold);
    if layout.input.width > 320.0 && fences.input.leader.is_some() {
        drawing.add(
            Shape::new("offset".into(), point(layout.input.right(), layout.input.y), "cv-leading")
                .text(note.right_aligned()),
        );
    }
}

/// Returns where the open record is.
pub(super) fn add_output(drawing: &mut Drawing, fences: &Fences, layout: &Layout) -> Option<Bounds> {
    let (ledger, area, entrance) = (&fences.output, layout.log(), layout.entrance(false));
    add_broker(drawing, ledger, layout.output);
    drawing.add(wire::line(
        "lane/records".into(),
        &Route::new(entrance, &[], point(area.x, entrance.y), 0.0),
        "cv-producer",
    ));
    drawing.add_track(&ledger.name, area);
    let columns = add_log(drawing, ledger, area, point(entrance.x + 20.0, area.y), true);
    let hidden = hidden(ledger, &columns);
    if hidden > 0 && layout.output.width >= 270.0 {
        let note = label(-PADDING, 21.0, format!("+{hidden} older"), "on-band").right_aligned();
        let ((class, _), _) = broker(ledger, &drawing.cast);
        drawing.add(Shape::new("older".into(), point(layout.output.right(), layout.output.y), class).text(note));
    }
    if layout.has_transactions {
        add_last_stable(drawing, ledger, (area, &columns), 6.0);
    }
    open_record(fences, area, &columns)
}

/// Its bar sticks out of the log by `overhang`.
pub(super) fn add_last_stable(
    drawing: &mut Drawing,
    ledger: &Ledger,
    (area, columns): (Bounds, &Columns),
    overhang: f64,
) {
    let (x, words) = (border(columns, ledger.last_stable_offset), "last stable offset");
    let tag = mark::tag_area(0.0, -1.0 - overhang - mark::TAG_HEIGHT, words);
    let tag = Bounds { x: (1.5 - tag.width).max(area.x - 4.5 - x), ..tag };
    let shape = Shape::new("last-stable".into(), point(x, area.y), TRANSACTION);
    drawing.add(mark::tag(mark::bar(shape, -10.0, area.height + overhang), tag, words.into()));
}

/// Where the newest open record is, of the transaction that has the pending offset if there is one.
pub(super) fn open_record(fences: &Fences, area: Bounds, columns: &Columns) -> Option<Bounds> {
    let is_tied = |it: &&Entry| {
        it.state == EntryState::Open && fences.pending.is_none_or(|offset| offset.producer == it.producer)
    };
    let open = fences.output.entries.iter().rfind(is_tied)?;
    let (_, x) = columns.iter().find(|(at, _)| *at == open.offset)?;
    Some(rect(*x, area.y, area.height, area.height + 2.0))
}

pub(super) fn add_reader(drawing: &mut Drawing, fences: &Fences, layout: &Layout) {
    const STEP: f64 = 43.0;
    let (area, from) = (layout.reader, point(layout.output.right(), layout.entrance(false).y));
    drawing.add_machine("reader", area, Machine::running(Kind::Consumer).look(), ["readers", ""]);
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
            entry(format!("read/{}", it.offset), at, it, cell(STEP - 3.0))
                .entering_from(format!("record/{}/{}", fences.output.name, it.offset)),
        );
    }
}
