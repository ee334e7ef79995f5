//! A toy's wires: from each client to the log that it uses, and from each follower to its leader.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::cluster::Health;
use kafka_lab_play::toy::WorldFrame;
use kafka_lab_sim::command::Link;

use super::places::{CARD_BAND, Places, by_broker};
use super::{Drawing, Slot};
use crate::kit::fault;
use crate::kit::wire::{Curve, Route, port};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Role, Shape, grow, point, rect};

pub(super) struct Wire {
    /// From the end that opened it.
    pub(super) link: Link,
    /// Tells apart the wires of one link.
    name: String,
    class: &'static str,
    line: Line,
}

struct Line {
    path: Path,
    ends: [Point; 2],
    middle: Point,
}

impl From<Curve> for Line {
    fn from(curve: Curve) -> Line {
        Line { path: curve.path(), ends: [curve.0[0], curve.0[3]], middle: curve.at(0.5) }
    }
}

fn route(start: Point, via: &[Point], end: Point) -> Line {
    let route = Route::new(start, via, end, 6.0);
    Line { path: route.path(), ends: [start, end], middle: route.at(0.5) }
}

pub(super) fn of(world: &WorldFrame, places: &Places) -> Vec<Wire> {
    let brokers = || by_broker(world).map(|logs| logs[0].broker.id).zip(&places.brokers);
    let broker_at = |id: Endpoint| brokers().find(|(other, _)| *other == id).map(|(_, place)| *place);
    let reader_at = |id| world.readers.iter().zip(&places.readers).find(|(it, _)| it.machine.id == id).map(|it| *it.1);
    let mut wires = Vec::new();
    for (log, row) in world.logs.iter().zip(&places.logs) {
        let (to, name) = (log.broker.id, log.partition.clone().unwrap_or_default());
        let Some(broker) = broker_at(to) else { continue };
        let (left, right) = (point(broker.x, row.center().y - 6.0), point(broker.right(), row.center().y));
        let mut add =
            |from, to, class, line| wires.push(Wire { link: Link { from, to }, name: name.clone(), class, line });
        if log.is_written {
            add(world.writer.id, to, "cv-producer", from_writer(places, broker, left));
        }
        if let Some((id, leader)) = log.follows.and_then(|id| Some((id, broker_at(id)?))) {
            add(to, id, "cv-copy", between_brokers(places, broker, leader));
        }
        let readers = log.positions.iter().map(|(id, _)| (*id, "cv-consumer"));
        for (id, class) in readers.chain(log.fed_by.map(|id| (id, "cv-producer"))) {
            let is_lowest = Some(row) == places.logs.last();
            if let Some(reader) = reader_at(id) {
                add(id, to, class, to_reader(places, (broker, right), reader, is_lowest));
            }
        }
    }
    wires
}

fn from_writer(places: &Places, broker: Bounds, end: Point) -> Line {
    let writer = places.writer;
    let x = writer.center().x;
    match places.is_cards {
        true if broker.x < x => route(point(x, writer.bottom()), &[], point(x, broker.y)),
        true => Curve::horizontal(point(writer.right(), writer.y + CARD_BAND + 38.0), end).into(),
        false => route(point(writer.x + 6.0, writer.bottom()), &[point(writer.x + 6.0, end.y)], end),
    }
}

fn between_brokers(places: &Places, follower: Bounds, leader: Bounds) -> Line {
    let end = |place: Bounds| point(place.x, place.y + 0.78 * place.height);
    let steps = ((follower.y - leader.y).abs() / follower.height).floor();
    let bulge = point(if places.is_cards { 4.0 + 36.0 * steps } else { 5.0 + 8.0 * steps }, 0.0);
    Curve([end(follower), end(follower) - bulge, end(leader) - bulge, end(leader)]).into()
}

/// `is_lowest` says that no other log of the broker lies below `start`.
fn to_reader(places: &Places, (broker, start): (Bounds, Point), reader: Bounds, is_lowest: bool) -> Line {
    let y = reader.center().y;
    if places.is_cards && reader.bottom() < broker.y && reader.x < broker.right() {
        return route(point(reader.x - 24.0, broker.y), &[point(reader.x - 24.0, y)], point(reader.x, y));
    }
    if places.reader_column.width > 0.0 {
        return Curve::horizontal(start, point(reader.x, y)).into();
    }
    let end = point(reader.center().x, reader.y);
    match is_lowest {
        true => route(point(end.x - 24.0, broker.bottom()), &[], point(end.x - 24.0, end.y)),
        false => {
            let (x, y) = (start.x + 9.0, end.y - 6.0);
            route(start, &[point(x, start.y), point(x, y), point(end.x, y)], end)
        }
    }
}

/// Short wires have no buttons. They are cut from their machines' menus.
pub(super) fn draw(drawing: &mut Drawing, prefix: &str, world: &WorldFrame, wires: &[Wire], has_buttons: bool) {
    let machines = || world.logs.iter().map(|it| &it.broker).chain(world.readers.iter().map(|it| &it.machine));
    let is_idle = |id| machines().chain([&world.writer]).any(|it| it.id == id && it.health != Health::Up);
    for (index, Wire { link, name, class, line }) in wires.iter().enumerate() {
        let key = format!("{prefix}wire/{}-{}/{name}", link.from, link.to);
        let faulty = world.faulty_wires.iter().find(|it| it.link == *link || it.link.back() == *link);
        let fault = faulty.and_then(fault::class);
        let stalled = (is_idle(link.from) || is_idle(link.to)).then_some(fault::STALLED);
        let shape = Shape::new(key.clone(), Point::default(), fault.or(stalled).unwrap_or(class));
        let shape = shape.with_role(Role::Wire).path(line.path.clone(), "wire-line");
        drawing.shapes.push(line.ends.into_iter().fold(shape, port));
        if wires[..index].iter().any(|earlier| earlier.link == *link) {
            continue;
        }
        drawing.shapes.extend(fault.map(|class| fault::sign(format!("{key}/sign"), line.middle, class)));
        if has_buttons {
            drawing.slots.push((Slot::Wire(*link), grow(rect(line.middle.x, line.middle.y, 0.0, 0.0), 12.0)));
        }
    }
}
