//! Exactly-once: stamped requests that pass or stop at walls, and the transaction that ties a record to an offset.

mod compact;
mod layout;
mod logs;
mod requests;

use kafka_lab_picture::close_up::{Fences, Program, Progress, Transaction};
use kafka_lab_picture::cluster::Health;
use kafka_lab_play::toy::Site;

use self::layout::Layout;
pub(super) use self::layout::width_wanted;
use super::drawing::{BAND, Drawing, PADDING, Status, owner, style};
use super::seats::SEAT_GAP;
use super::tight::Tightness;
use super::ways::Client;
use crate::kit::machine::{Icon, SPACE};
use crate::kit::record;
use crate::kit::wire::{self, Curve, Route};
use crate::paint::shape::{Bounds, Point, Role, Shape, TextStyle, grow, label, point, rect};
use crate::paint::text::{elide, width_px};
use crate::pictures::cluster::tone_class;

const TRANSACTION: &str = "cv-transaction";
const TIE: &str = "both count, or neither";

const OF_CONSUMER: &str = "'s consumer";

pub(super) fn draw(fences: &Fences, mut drawing: Drawing) -> Drawing {
    name_consumers(&mut drawing, fences);
    for ledger in [&fences.input, &fences.output] {
        drawing.stand_for(&format!("topic/{}", ledger.name), drawing.wiring.host(ledger.partition));
    }
    drawing.stand_for("coordinator", drawing.wiring.transaction_coordinator);
    drawing.stand_for("group", drawing.wiring.group_coordinator);
    let layout = Layout::new(fences, &drawing);
    // The narrow layout has no room for a toy's controls.
    if drawing.tightness > Tightness::Full || drawing.is_flowing() && !layout.is_wide {
        return compact::draw(fences, drawing);
    }
    logs::add_input(&mut drawing, fences, &layout);
    let open = logs::add_output(&mut drawing, fences, &layout);
    if let Some(source) = &fences.source {
        let Layout { source: area, input, .. } = layout;
        drawing.add_body(source, area, Status::Beside, "");
        let curve = match layout.is_wide {
            true => Curve::horizontal(point(area.right(), area.center().y), point(input.x, area.center().y)),
            false => Curve::vertical(point(60.0, area.bottom()), point(60.0, input.y)),
        };
        let ends = (owner(source), drawing.wiring.host(fences.input.partition));
        drawing.add_curve("wire/source", curve, "cv-producer", ends);
        drawing.add_way(Client::AnyProducer, fences.input.partition, curve.route(), None);
    }
    if layout.has_transactions {
        add_coordinators(&mut drawing, fences, &layout);
        add_ties(&mut drawing, fences, &layout, open);
        logs::add_reader(&mut drawing, fences, &layout);
    }
    for (program, area) in fences.programs.iter().zip(&layout.programs) {
        add_program(&mut drawing, program, *area);
        add_wires(&mut drawing, fences, program, *area, &layout);
    }
    fences.gates.iter().for_each(|gate| requests::add_gate(&mut drawing, fences, gate, &layout));
    _ = add_seats(&mut drawing, &layout);
    let is_about_offset = requests::add_requests(&mut drawing, fences, &layout) || fences.pending.is_some();
    let (top, bottom) = if is_about_offset {
        (layout.output.y + 80.0, layout.group.bottom())
    } else {
        (layout.output.y - 90.0, layout.output.bottom())
    };
    Drawing { height: layout.height, focus: Some(rect(0.0, top, drawing.width, bottom + 4.0 - top)), ..drawing }
}

/// A toy's controls hang under the first program, and above its wire.
fn add_seats(drawing: &mut Drawing, layout: &Layout) -> Option<()> {
    let (program, right) = (*layout.programs.first()?, layout.output.x - 2.0 * PADDING);
    drawing.add_seats(
        Site::Readers,
        rect(program.x, program.bottom() + 4.0 * SEAT_GAP, right - program.x, 0.0),
        program,
    );
    let port = layout.port(program, false);
    let wire = rect(port.x + SEAT_GAP, port.y, right - port.x, 0.0);
    let height = drawing.seat_height(Site::Link, wire.width);
    drawing.add_seats(Site::Link, Bounds { y: wire.y - 3.0 * SEAT_GAP - height, ..wire }, wire);
    Some(())
}

fn look(program: &Program) -> (&'static str, Icon) {
    if program.is_zombie { ("cv-fenced", Icon::Frozen) } else { style(&program.writer) }
}

/// The class of one of a program's wires, which is `usual` unless it is idle.
fn wire_class(program: &Program, usual: &'static str) -> &'static str {
    // With two programs, the wires that matter stand out.
    let is_idle = !program.is_reading && program.requests.iter().all(|it| it.progress == Progress::Handled);
    if is_idle || program.writer.health != Health::Up { wire::UNUSED } else { usual }
}

/// Its producer's state and button, and then its consumer's.
fn add_program(drawing: &mut Drawing, program: &Program, area: Bounds) {
    let Program { writer, reader, .. } = program;
    let name = drawing.cast.name(&writer.name);
    let note = match program.blocking_call {
        _ if program.is_zombie => "zombie",
        Some(_) => "blocked",
        None => "",
    };
    drawing.add_machine(&writer.full_name(), area, look(program), [&name, note]);
    let (half, inner) = ((area.height - BAND) / 2.0, area.width - 2.0 * PADDING);
    let reads = match program.blocking_call {
        Some(call) => format!("in {call}"),
        None => format!("{}: {}", reader_name(drawing, program), reader.status),
    };
    for (body, text, top) in [(writer, &writer.status, area.y + BAND), (reader, &reads, area.y + BAND + half)] {
        let text = label(0.0, 0.0, elide(&drawing.cast.label(text), TextStyle::Small, inner), tone_class(body.tone));
        drawing.add(Shape::new(format!("status/{}", body.name), point(area.x + PADDING, top + 15.0), "").text(text));
        if let Some(node) = owner(body) {
            drawing.add_slot(node.into(), point(area.x + PADDING, top + 21.0), inner);
        }
    }
    drawing.add_button(writer, Bounds { height: BAND + half, ..area });
    drawing.add_button(reader, Bounds { y: area.y + BAND + half, height: half, ..area });
}

/// A program's halves share a name, but each has buttons of its own, which a screen reader has to tell apart.
fn name_consumers(drawing: &mut Drawing, fences: &Fences) {
    for Program { reader, writer, .. } in &fences.programs {
        let name = drawing.cast.name(&writer.name);
        if drawing.cast.name(&reader.name) == name {
            drawing.cast.rename(&reader.name, &format!("{name}{OF_CONSUMER}"));
        }
    }
}

/// Inside a box that already has the program's name.
fn reader_name(drawing: &Drawing, program: &Program) -> String {
    let name = drawing.cast.name(&program.reader.name);
    if name.ends_with(OF_CONSUMER) { "input".to_owned() } else { name }
}

fn with_ports(key: String, route: &Route, class: &'static str) -> Shape {
    route.ends().into_iter().fold(wire::line(key, route, class), wire::port)
}

/// A line that is no link between two processes.
fn add_route(drawing: &mut Drawing, key: String, route: &Route, class: &'static str) {
    drawing.add(with_ports(key, route, class).with_role(Role::Plain));
}

fn add_wires(drawing: &mut Drawing, fences: &Fences, program: &Program, area: Bounds, layout: &Layout) {
    let (input, id) = (layout.input, program.id);
    let reads = match layout.is_wide {
        true => {
            let (from, to) = (point(input.x + 24.0, input.bottom()), point(area.x, area.y + BAND / 2.0));
            Route::new(from, &[point(from.x, from.y + 8.0), point(9.0, from.y + 8.0), point(9.0, to.y)], to, 12.0)
        }
        false => Route::new(point(area.center().x, input.bottom()), &[], point(area.center().x, area.y), 0.0),
    };
    if program.is_reading {
        let ends = (owner(&program.reader), drawing.wiring.host(fences.input.partition));
        drawing.add_wire(with_ports(format!("reads/{id}"), &reads, "cv-consumer"), |t| reads.at(t), ends);
        drawing.add_way(Client::Node(owner(&program.reader).unwrap_or(id.into())), fences.input.partition, reads, None);
    }
    let [records, offsets] = [false, true].map(|is_offset| layout.port(area, is_offset));
    let coordinator = point(layout.coordinator.x, layout.coordinator.y + BAND / 2.0);
    let wires = [
        ("records", records, layout.entrance(false), "cv-producer", drawing.host()),
        (
            "transaction",
            records.lerp(offsets, 0.5),
            coordinator,
            "cv-transaction is-thin",
            drawing.wiring.transaction_coordinator,
        ),
        ("offsets", offsets, layout.entrance(true), "cv-producer", drawing.wiring.group_coordinator),
    ];
    for (lane, (name, from, to, class, broker)) in
        (1_u8..).zip(wires).take(if program.is_transactional { 3 } else { 1 })
    {
        let (x, y) = (to.x - 2.0 - 8.0 * f64::from(lane), layout.output.y - 5.0 * f64::from(lane));
        let via = match layout.is_wide {
            true => vec![point(x, from.y), point(x, to.y)],
            false => vec![point(from.x, y), point(x, y), point(x, to.y)],
        };
        let route = Route::new(from, &via, to, 12.0);
        let shape = with_ports(format!("{name}/{id}"), &route, wire_class(program, class));
        drawing.add_wire(shape, |t| route.at(t), (Some(id.into()), broker));
        if name == "records" {
            drawing.add_way(Client::Node(id.into()), fences.output.partition, route, None);
        }
    }
}

/// The transaction's coordinator as only a band, with as much of its transactions as fits.
fn add_coordinator_band(drawing: &mut Drawing, fences: &Fences, area: Bounds, class: &'static str) {
    let list = |text: fn(&Transaction) -> String| fences.transactions.iter().map(text).collect::<Vec<_>>().join(" · ");
    let open = fences.transactions.iter().max_by_key(|it| (it.state == "open", it.name == fences.writer));
    let notes = [
        list(Transaction::describe),
        list(|it| format!("{} {}", it.name, it.state)),
        open.map(Transaction::describe).unwrap_or_default(),
    ];
    let notes = notes.map(|note| drawing.cast.label(note));
    let mut choices = notes.iter().flat_map(|note| ["transaction coordinator", "transaction"].map(|name| [name, note]));
    let fits = |[name, note]: &[&str; 2]| {
        width_px(name, TextStyle::Bold) + width_px(note, TextStyle::Small) + 3.0 * SPACE <= area.width
    };
    drawing.add_slim("coordinator", (area, area.height), class, choices.find(fits).unwrap_or(["transaction", ""]));
}

fn add_coordinators(drawing: &mut Drawing, fences: &Fences, layout: &Layout) {
    if layout.is_low {
        add_coordinator_band(drawing, fences, layout.coordinator, TRANSACTION);
    } else {
        let look = (TRANSACTION, Icon::Transaction);
        drawing.add_machine("coordinator", layout.coordinator, look, ["transaction coordinator", ""]);
        for (row, it) in (1_u8..).zip(&fences.transactions) {
            let at = point(layout.coordinator.x + PADDING, layout.coordinator.y + BAND + 16.0 * f64::from(row));
            let text = label(0.0, 0.0, drawing.cast.label(it.describe()), "tone-fill").styled(TextStyle::Bold);
            drawing.add(Shape::new(format!("transactional-id/{}", it.name), at, TRANSACTION).text(text));
        }
    }
    drawing.add_machine("group", layout.group, ("cv-server", Icon::Group), ["group coordinator", ""]);
    let (pending, entrance) = (layout.pending(), layout.entrance(true));
    let committed = pending.moved(point(-64.0, 0.0));
    drawing.add(wire::line(
        "lane/offsets".into(),
        &Route::new(entrance, &[], point(committed.x, entrance.y), 0.0),
        "cv-producer",
    ));
    let is_aborted = fences.pending.is_some_and(|it| it.is_aborted);
    for (key, name, area) in
        [("committed", "committed", committed), ("pending", if is_aborted { "aborted" } else { "pending" }, pending)]
    {
        drawing.add_track(key, area);
        drawing.add(
            Shape::new(format!("heading/{key}"), point(area.center().x, area.y - 12.0), "")
                .text(label(0.0, 0.0, name.into(), "quiet").centred()),
        );
    }
    add_offsets(drawing, fences, [committed, pending], ["offset"; 2], entrance);
}

/// The committed offset, and the pending one, which comes in through `entrance`.
fn add_offsets(drawing: &mut Drawing, fences: &Fences, areas: [Bounds; 2], names: [&str; 2], entrance: Point) {
    let face = |place: usize| areas[place].moved(Point::default() - areas[place].center());
    // A pending offset that commits keeps its key, and so slides over.
    let offset = |number: i64, suffix: &str, place: usize, class| {
        let shape = Shape::new(format!("offset/{number}{suffix}"), areas[place].center(), class);
        requests::offset_face(shape, face(place), names[place], number)
    };
    drawing.add(offset(fences.committed, "", 0, "tone-good loud"));
    let Some(it) = fences.pending else { return };
    let suffix = if it.offset == fences.committed { "/again" } else { "" };
    let shape = offset(it.offset, suffix, 1, if it.is_aborted { "tone-quiet" } else { "tone-transaction loud" });
    drawing.add_from(Some(entrance), if it.is_aborted { record::strike(shape, face(1), "tone-line") } else { shape });
}

/// One line from the open record, through the coordinator, to the pending offset.
fn add_ties(drawing: &mut Drawing, fences: &Fences, layout: &Layout, open: Option<Bounds>) {
    let (coordinator, pending) = (layout.coordinator, grow(layout.pending(), 3.0));
    if let Some(record) = open {
        let x = record.center().x;
        add_route(
            drawing,
            "tie/record".into(),
            &Route::new(point(x, record.bottom()), &[], point(x, coordinator.y), 0.0),
            TRANSACTION,
        );
    }
    if fences.pending.is_none_or(|it| it.is_aborted) {
        return;
    }
    let (from, to) =
        (point(coordinator.right(), coordinator.y + BAND / 2.0), point(pending.right(), pending.center().y));
    let route = Route::new(from, &[point(from.x + 9.0, from.y), point(from.x + 9.0, to.y)], to, 9.0);
    add_route(drawing, "tie/offset".into(), &route, TRANSACTION);
    let words = open.map(|record| {
        label(
            record.center().x - 10.0,
            (coordinator.y - 9.0).max(layout.output.bottom() + 15.0),
            TIE.into(),
            "tone-fill",
        )
        .styled(TextStyle::Bold)
        .right_aligned()
    });
    drawing.add(
        words
            .into_iter()
            .fold(Shape::new("tie".into(), Point::default(), TRANSACTION).rect(pending, 10.0, "tone-bar"), Shape::text),
    );
}
