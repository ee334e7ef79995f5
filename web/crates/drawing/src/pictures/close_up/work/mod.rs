//! Draws work that can fail: the orders, the programs that charge them, their service, the topics where they set orders
//! aside, and a card of what they have been doing.

mod layout;
mod logs;
mod programs;
mod score;
mod service;

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::close_up::{Body, HandState, OrderLog, Work, WorkProgram};
use kafka_lab_picture::consumer_chart::{ConsumerChart, SpanKind};
use kafka_lab_play::toy::Site;

use self::layout::Layout;
use super::drawing::{Drawing, Status, around, owner};
use super::tight::{self, Tightness};
use super::ways::Client;
use crate::kit::wire::{self, Curve, Fault, Route};
use crate::paint::shape::{Bounds, Shape, point};
use crate::pictures::consumer_chart::ChartCard;

/// The widest that it is laid out, and the narrowest that it is enlarged from.
pub(super) const WIDTH_MAX: f64 = 1_000.0;
pub(super) const WIDTH_WANTED: f64 = 900.0;
/// A narrower picture has no room for a button beside a program's status.
const SLOTS_WIDTH: f64 = 800.0;
/// From a machine's left edge to a wire that leaves it downwards.
const PORT_X: f64 = 44.0;

pub(super) fn draw(work: &Work, mut drawing: Drawing, spare: f64) -> Drawing {
    let has_rows = work.programs.len() > 1;
    drawing.has_slots &= drawing.width >= SLOTS_WIDTH && !has_rows;
    let layout = Layout::new(work, &drawing, spare);
    // A toy has figures of its own.
    if !drawing.is_flowing() {
        score::add(&mut drawing, work, layout.score);
    }
    let source = point(layout.source.x + PORT_X, layout.source.y);
    logs::add_input(&mut drawing, &work.input, layout.input, source);
    for (log, bounds) in layout.outputs(work) {
        logs::add_output(&mut drawing, log, bounds);
    }
    let rows = programs::places(layout.programs, work.programs.len());
    let readers: Vec<_> = work.programs.iter().zip(rows).chain(work.retrier.iter().zip(layout.retrier)).collect();
    let held: Vec<_> = readers.iter().flat_map(|(it, bounds)| programs::add(&mut drawing, it, *bounds)).collect();
    if let Some(it) = &work.service {
        service::add(&mut drawing, it, layout.service);
    }
    if let Some(source) = &work.source {
        add_source(&mut drawing, source, &layout);
    }
    add_wires(&mut drawing, work, &layout, &readers);
    drawing.shapes.extend(held);
    drawing.add_seats(Site::Readers, layout.reader_seats, layout.programs);
    drawing.add_seats(Site::Service, layout.service_seats, layout.service);
    let height = add_chart(&mut drawing, work, layout.chart);
    Drawing { focus: Some(layout.input.union(layout.service)), height, ..drawing }
}

fn add_source(drawing: &mut Drawing, source: &Body, layout: &Layout) {
    let band = layout.source;
    if layout.is_wide {
        drawing.add_body(source, band, Status::Beside, "");
    } else {
        drawing.add_chip(source, band, false);
    }
    let curve = Curve::vertical(point(band.x + PORT_X, band.bottom()), point(band.x + PORT_X, layout.input.y));
    drawing.add_way(Client::AnyProducer, drawing.partition, curve.route(), None);
    drawing.add_seats_beside(Site::Writer, band, layout.input.right());
    drawing.add_curve("wire/writer", curve, "cv-producer", (owner(source), drawing.host()));
}

/// From the right of one box to the left of the next, level with the lower of the two in height.
fn across(from: Bounds, to: Bounds) -> Curve {
    let y = if from.height < to.height { from.center().y } else { to.center().y };
    Curve::horizontal(point(from.right(), y), point(to.x, y))
}

fn add_wires(drawing: &mut Drawing, work: &Work, layout: &Layout, readers: &[(&WorkProgram, Bounds)]) {
    for (index, &(program, bounds)) in readers.iter().enumerate() {
        if let Some((log, from)) = work.retries.as_ref().zip(layout.retries).filter(|_| index == work.programs.len()) {
            add_reading_wire(drawing, program, log, across(from, bounds));
            let x = layout.service.center().x;
            add_calling_wire(
                drawing,
                work,
                program,
                Curve::vertical(point(x, bounds.y), point(x, layout.service.bottom())),
            );
            continue;
        }
        // Where the programs are under the log, the first one's wire stands for the others.
        if layout.is_wide {
            add_reading_wire(drawing, program, &work.input, across(layout.input, bounds));
        } else if index == 0 {
            let x = bounds.center().x;
            let curve = Curve::vertical(point(x, layout.input.bottom()), point(x, bounds.y));
            add_reading_wire(drawing, program, &work.input, curve);
        }
        add_calling_wire(drawing, work, program, across(bounds, layout.service));
    }
    let producer = work.programs.last().and_then(|program| program.producer).map(Endpoint::from);
    for (log, bounds) in layout.outputs(work) {
        let (key, route) = (format!("writes/{}", log.name), layout.route_to(bounds));
        drawing.add_way(Client::AnyProducer, Some(log.partition), route.clone(), None);
        let shape = route.ends().into_iter().fold(wire::line(key, &route, "cv-producer"), wire::port);
        drawing.add_wire(shape, |t| Route::at(&route, t), (producer, drawing.wiring.host(log.partition)));
    }
}

fn add_reading_wire(drawing: &mut Drawing, program: &WorkProgram, log: &OrderLog, curve: Curve) {
    let (name, ends) = (&program.body.name, (owner(&program.body), drawing.wiring.host(log.partition)));
    let class = if program.is_out { Fault::Stalled.class() } else { "cv-consumer" };
    drawing.add_way(Client::Node(program.id.into()), Some(log.partition), curve.route(), None);
    drawing.add_curve(&format!("reads/{name}"), curve, class, ends);
    if program.is_paused {
        let radius = (curve.0[0].distance(curve.0[3]) / 2.0 - wire::PORT).clamp(8.0, 14.0);
        let sign = Shape::new(format!("paused/{name}"), curve.at(0.5), "cv-consumer");
        drawing.add(sign.rect(around(radius), radius, "wire-port").path("M-2.5 -4v8m5 0v-8", "tone-line"));
    }
}

/// It lights up during a call.
fn add_calling_wire(drawing: &mut Drawing, work: &Work, program: &WorkProgram, curve: Curve) {
    let Some(service) = &work.service else { return };
    let is_calling = program.hands.iter().any(|hand| matches!(hand.state, HandState::Working { is_calling: true, .. }));
    let class = match (is_calling, service.outage) {
        (true, None) => "cv-consumer",
        (true, Some(_)) => Fault::Amiss.class(),
        (false, None) => wire::UNUSED,
        (false, Some(_)) => Fault::Stalled.class(),
    };
    drawing.add(tight::wire(&format!("calls/{}", program.body.name), curve, class));
}

/// Returns the picture's height. The tightest layout only has a card if there is room left for one.
fn add_chart(drawing: &mut Drawing, work: &Work, area: Bounds) -> f64 {
    let Some(mut chart) = work.chart.clone() else { return area.y };
    adapt(&mut chart, drawing);
    let card = ChartCard::within(&chart, area);
    let is_optional = drawing.tightness == Tightness::Least;
    let height = if is_optional { card.as_ref().map_or(area.y, |card| card.bounds.bottom()) } else { area.bottom() };
    for shape in card.into_iter().flat_map(|card| card.shapes) {
        // A new span is there at once, or the card would flicker.
        drawing.add_from(Some(shape.at), Shape { key: format!("chart/{}", shape.key).into(), ..shape });
    }
    height
}

/// Gives the chart the lesson's names, and leaves out what would distract from the work.
fn adapt(chart: &mut ConsumerChart, drawing: &Drawing) {
    const ROUTINE_MS: i64 = 100;
    chart.subject = drawing.cast.label(&chart.subject);
    for member in &mut chart.members {
        member.name = drawing.cast.name(&member.name);
        for lane in &mut member.lanes {
            lane.spans.retain(|span| span.kind != SpanKind::Committing || span.ms() > ROUTINE_MS);
        }
        // A toy comes before the step that explains the poll interval.
        if drawing.is_flowing() {
            member.longest_gap = None;
        }
    }
}
