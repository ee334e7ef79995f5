//! The same picture for a tight box. The output with its walls keeps its size, and the rest are rows, bands or chips.

mod layout;
mod traffic;

use kafka_lab_picture::close_up::{Entry, EntryState, Fences, Program};
use kafka_lab_picture::cluster::{Health, Tone};
use kafka_lab_play::toy::Site;

use self::layout::Layout;
use super::super::drawing::Drawing;
use super::super::seats::SEAT_GAP;
use super::super::ways::Client;
use super::{TIE, TRANSACTION, add_coordinator_band, add_offsets, logs, look};
use crate::kit::machine::{self, Band, Duty, FOLDED, Kind, Machine, ROW_PADDING};
use crate::kit::wire::{self, Route};
use crate::paint::shape::{Bounds, Point, Role, Shape, TextStyle, grow, label, point, rect};
use crate::paint::text::{elide, width_px};
use crate::pictures::cluster::tone_class;

/// The part of a program that is its consumer.
const READER_WIDTH: f64 = 64.0;

pub(super) fn draw(fences: &Fences, mut drawing: Drawing) -> Drawing {
    let layout = Layout::new(fences, &drawing);
    traffic::add_wires(&mut drawing, fences, &layout);
    add_head(&mut drawing, fences, &layout);
    add_seats(&mut drawing, &layout);
    for (program, area) in fences.programs.iter().zip(&layout.programs) {
        add_program(&mut drawing, program, *area);
    }
    let open = add_output(&mut drawing, fences, &layout);
    if !fences.transactions.is_empty() {
        add_readers(&mut drawing, fences, &layout);
        add_coordinators(&mut drawing, fences, &layout, open);
    }
    traffic::add_gates(&mut drawing, fences, &layout);
    traffic::add_lane(&mut drawing, fences, &layout, false);
    if !fences.transactions.is_empty() && !layout.is_group_folded {
        traffic::add_lane(&mut drawing, fences, &layout, true);
    }
    Drawing { height: layout.height, focus: Some(layout.output), ..drawing }
}

/// A toy's controls are in the programs' foot, and under the end of their wire.
fn add_seats(drawing: &mut Drawing, layout: &Layout) {
    let (foot, entrance) = (layout.seats, layout.entrance(false));
    if foot.height > 0.0 {
        let tray = rect(0.0, -machine::RADIUS, foot.width, foot.height + machine::RADIUS);
        let shape = Shape::new("foot".into(), point(foot.x, foot.y), "cv-producer");
        drawing.add(shape.rect(tray, machine::RADIUS, "machine-band"));
        drawing.add_seats(Site::Readers, foot.moved(point(0.0, SEAT_GAP / 2.0)), foot);
    }
    let wire = rect(layout.trunk_x, entrance.y, entrance.x - layout.trunk_x, 0.0);
    drawing.add_seats(Site::Link, layout.link_seats, wire);
}

/// A line that is no link between two processes.
fn add_line(drawing: &mut Drawing, key: &str, [from, to]: [Point; 2], class: &'static str) {
    drawing.add(wire::line(key.into(), &Route::new(from, &[], to, 0.0), class).with_role(Role::Plain));
}

fn add_head(drawing: &mut Drawing, fences: &Fences, layout: &Layout) {
    let (ledger, input) = (&fences.input, layout.input);
    if let Some((source, area)) = fences.source.as_ref().zip(layout.source) {
        drawing.add_chip(source, area, drawing.is_idle(source));
        let [from, to] = [area.right(), input.x].map(|x| point(x, area.center().y));
        drawing.add_way(Client::AnyProducer, ledger.partition, Route::new(from, &[], to, 0.0), None);
    }
    if layout.is_input_folded {
        let ((class, icon), note) = logs::broker(ledger, &drawing.cast);
        let (class, note) = if ledger.leader.is_some() { (FOLDED, "") } else { (class, note.as_str()) };
        let name = drawing.cast.name(&ledger.name);
        drawing.add(machine::chip(format!("topic/{}", ledger.name), input, (class, icon), [&name, note]));
    } else {
        logs::add_input_row(drawing, fences, input, point(layout.source.unwrap_or(input).x, input.y));
    }
}

/// Its producer is the band, and its consumer the body.
fn add_program(drawing: &mut Drawing, program: &Program, area: Bounds) {
    let (writer, reader) = (drawing.marked(&program.writer), drawing.marked(&program.reader));
    let (band, middle) = (area.width - READER_WIDTH.max(area.width * 0.35), area.height / 2.0);
    let line = |x, y, text: &str, room: f64, class| label(x, y, elide(text, TextStyle::Small, room), class);
    let name = elide(&drawing.cast.name(&writer.name), TextStyle::Bold, band - ROW_PADDING);
    let end = ROW_PADDING + width_px(&name, TextStyle::Bold) + 4.0;
    let status = drawing.cast.label(&writer.status);
    drawing.add(
        machine::chassis(writer.full_name(), area, Band::Side(band), look(program).0)
            .text(label(ROW_PADDING, middle - 2.5, name, "on-band").styled(TextStyle::Bold))
            .text(line(end, middle - 2.5, if program.is_zombie { "zombie" } else { "" }, band - end, "on-band"))
            .text(line(ROW_PADDING, middle + 11.5, &status, band - ROW_PADDING, machine::note_class(writer.tone))),
    );
    let ink = match () {
        () if program.is_reading && reader.tone != Tone::Danger => "tone-good loud",
        () if reader.health == Health::Up && reader.tone == Tone::Quiet => "quiet",
        () => tone_class(reader.tone),
    };
    let room = area.width - band - ROW_PADDING - 2.0;
    drawing.add(
        Shape::new(format!("status/{}", reader.name), point(area.x + band + ROW_PADDING, area.y + middle), "")
            .text(line(0.0, -2.5, &super::reader_name(drawing, program), room, ""))
            .text(line(0.0, 11.5, &drawing.cast.label(&reader.status), room, ink)),
    );
    drawing.add_button(&writer, Bounds { width: band, ..area });
    drawing.add_button(&reader, Bounds { x: area.x + band, width: area.width - band, ..area });
}

/// Returns where the open record is.
fn add_output(drawing: &mut Drawing, fences: &Fences, layout: &Layout) -> Option<Bounds> {
    let (ledger, area, entrance) = (&fences.output, layout.log(), layout.entrance(false));
    let ((class, _), mut note) = logs::broker(ledger, &drawing.cast);
    let hidden = logs::hidden(ledger, &logs::columns(ledger, area));
    if hidden > 0 && ledger.leader.is_some() {
        note = format!("+{hidden} older");
    }
    let name = drawing.cast.name(&ledger.name);
    drawing.add_slim(&format!("topic/{}", ledger.name), (layout.output, layout.band), class, [&name, &note]);
    add_line(drawing, "lane/records", [entrance, point(area.x, entrance.y)], "cv-producer");
    drawing.add_track(&ledger.name, area);
    let has_words = layout.output.bottom() - area.bottom() >= 22.0;
    let columns = logs::add_log(drawing, ledger, area, point(entrance.x - layout.cell / 2.0, area.y), has_words);
    if !fences.transactions.is_empty() {
        logs::add_last_stable(drawing, ledger, (area, &columns), 3.0);
    }
    logs::open_record(fences, area, &columns)
}

/// What a `read_committed` reader gets: any record that counts twice, or else the newest.
fn add_readers(drawing: &mut Drawing, fences: &Fences, layout: &Layout) {
    const COUNT: f64 = 20.0;
    let (area, ledger) = (layout.readers, &fences.output);
    if layout.are_readers_folded {
        return drawing.add(machine::chip(
            "reader".into(),
            area,
            Machine::running(Kind::Consumer).on_duty(Duty::Folded).look(),
            ["readers", ""],
        ));
    }
    let is_doubled =
        |it: &&Entry| ledger.readable().any(|other| other.state == EntryState::Twice && other.key == it.key);
    let has_doubles = ledger.readable().any(|it| is_doubled(&it));
    let (band, notes, pitch) =
        if has_doubles { (60.0, vec![], 39.0) } else { (104.0, vec!["read_committed".into()], 20.0) };
    let chassis = machine::chassis("reader".into(), area, Band::Side(band), "cv-consumer");
    drawing.add(machine::row_nameplate(chassis, "readers", &notes, (band, area.height)));
    let wanted: Vec<&Entry> = ledger.readable().filter(|it| !has_doubles || is_doubled(it)).collect();
    let (total, room, mut x) = (ledger.readable().count(), area.width - band - 7.0, area.x + band + 5.0);
    let is_whole = wanted.len() == total && total as f64 * pitch <= room;
    let count = wanted.len().min(((room - if is_whole { 0.0 } else { COUNT }) / pitch) as usize);
    // A double is only shown with its twin.
    let count = if has_doubles { count - count % 2 } else { count };
    logs::add_count(drawing, "older/read", point(x + COUNT / 2.0 - 2.0, area.center().y + 4.0), total - count);
    x += if is_whole { 0.0 } else { COUNT };
    for it in &wanted[wanted.len() - count..] {
        let (at, cell) =
            (point(x, area.center().y - 11.0), rect(0.0, 0.0, pitch - if has_doubles { 5.0 } else { 2.0 }, 22.0));
        drawing.add_copy(ledger.partition, it.offset, cell.moved(at));
        let shape = logs::entry(format!("read/{}", it.offset), at, it, cell);
        drawing.add(shape.entering_from(format!("record/{}/{}", ledger.name, it.offset)));
        x += pitch;
    }
}

/// One line ties the open record, through the transaction's coordinator, to the pending offset.
fn add_coordinators(drawing: &mut Drawing, fences: &Fences, layout: &Layout, open: Option<Bounds>) {
    let Layout { coordinator, group, .. } = *layout;
    let is_folded = layout.is_group_folded && !drawing.mentions.includes("transaction");
    add_coordinator_band(drawing, fences, coordinator, if is_folded { FOLDED } else { TRANSACTION });
    if let Some(record) = open.filter(|_| !is_folded) {
        let x = record.center().x;
        add_line(drawing, "tie/record", [point(x, record.bottom()), point(x, coordinator.y)], TRANSACTION);
    }
    if layout.is_group_folded {
        return drawing.add_slim("group", (group, group.height), FOLDED, ["group", ""]);
    }
    drawing.add_slim("group", (group, layout.band), "cv-server", ["group coordinator", ""]);
    let (entrance, [committed, pending]) = (layout.entrance(true), layout.offsets());
    add_line(drawing, "lane/offsets", [entrance, point(committed.x, entrance.y)], "cv-producer");
    let name = if fences.pending.is_some_and(|it| it.is_aborted) { "aborted" } else { "pending" };
    let vacant = label(0.0, 4.0, if fences.pending.is_none() { name } else { "" }.into(), "quiet").centred();
    let track = pending.moved(Point::default() - pending.center());
    drawing.add(Shape::new("track/pending".into(), pending.center(), "").rect(track, 7.0, "log-track").text(vacant));
    add_offsets(drawing, fences, [committed, pending], ["committed", name], entrance);
    if fences.pending.is_none_or(|it| it.is_aborted) {
        return;
    }
    let x = pending.center().x;
    add_line(drawing, "tie/offset", [point(x, coordinator.bottom()), point(x, pending.y)], TRANSACTION);
    let mut tie = Shape::new("tie".into(), Point::default(), TRANSACTION).rect(grow(pending, 0.5), 8.0, "tone-bar");
    let gap = coordinator.y - layout.output.bottom();
    if let Some(record) = open.filter(|_| gap >= 17.0) {
        let words = label(record.center().x - 8.0, coordinator.y - gap / 2.0 + 5.0, TIE.into(), "tone-fill");
        tie = tie.text(words.styled(TextStyle::SmallBold).right_aligned());
    }
    drawing.add(tie);
}
