//! The wires between clients and leaders, the rails between replicas, and links that are cut.

use kafka_lab_model::ids::PartitionId;
use kafka_lab_picture::cluster::{ClusterState, Entity, Health, ReplicaRole};
use kafka_lab_sim::command::Link;

use crate::kit::fault;
use crate::kit::wire::{Curve, Fault, Route, Wire, port};
use crate::paint::path::Path;
use crate::paint::shape::{Point, Role, Shape, point};
use crate::paint::subject::endpoint;
use crate::pictures::cluster::layout::{Card, Layout, grow, rect};

/// In a single column, clients' wires run this far from the picture's edges.
const LANE_PX: f64 = 8.0;

/// The way from a client to a broker's replica.
pub(super) enum Course {
    /// Between two columns. From the curve's end it goes straight across the rails, to this port.
    Across(Curve, Point),
    /// Along an edge of the picture: the left one for a producer, and the right one for a consumer.
    Around(Route),
}

impl Course {
    pub(super) fn new(layout: &Layout, client: &Card, broker: &Card, partition: PartitionId) -> Course {
        let (left, right) = (
            |card: &Card| card.left_port(Some(partition)),
            |card: &Card| point(card.bounds.right(), card.level(Some(partition))),
        );
        let around = |from: Point, x, to: Point| Route::new(from, &[point(x, from.y), point(x, to.y)], to, 10.0);
        match (matches!(client.entity, Entity::Producer(_)), layout.is_stacked) {
            (true, true) => Course::Around(around(left(client), LANE_PX, left(broker))),
            (false, true) => Course::Around(around(right(client), layout.bounds.width - LANE_PX, right(broker))),
            (true, false) => {
                let before_rails = left(broker) - point(layout.rails.width(), 0.0);
                Course::Across(Curve::horizontal(right(client), before_rails), left(broker))
            }
            (false, false) => Course::Across(Curve::horizontal(left(client), right(broker)), right(broker)),
        }
    }

    /// The point at `t`, which is 0 at the client and 1 at the broker.
    pub(super) fn at(&self, t: f64) -> Point {
        match self {
            Course::Around(route) => route.at(t),
            Course::Across(curve, port) => {
                let [start, .., end] = curve.0;
                let on_curve = start.distance(end) / (start.distance(end) + end.distance(*port));
                if t <= on_curve { curve.at(t / on_curve) } else { end.lerp(*port, (t - on_curve) / (1.0 - on_curve)) }
            }
        }
    }

    fn path_and_ends(&self) -> (Path, [Point; 2]) {
        match self {
            Course::Around(route) => (route.path(), route.ends()),
            Course::Across(curve, port) => (curve.path().line_to(port.x, port.y), [curve.0[0], *port]),
        }
    }
}

/// From the side of one card to the side of another.
fn between(layout: &Layout, from: &Card, to: &Card) -> Curve {
    let (a, b, y0, y1) = (from.bounds, to.bounds, from.level(None), to.level(None));
    let curve = |x0, bend, x1| Curve([point(x0, y0), point(bend, y0), point(bend, y1), point(x1, y1)]);
    let bulge = (14.0 + (y1 - y0).abs() / 16.0).min(if layout.is_stacked { 19.0 } else { 44.0 });
    if a.right() < b.x {
        curve(a.right(), a.right().midpoint(b.x), b.x)
    } else if b.right() < a.x {
        curve(a.x, a.x.midpoint(b.right()), b.right())
    } else if [from, to].iter().any(|card| matches!(card.entity, Entity::Member(_))) {
        curve(a.right(), a.right().max(b.right()) + bulge, b.right())
    } else {
        curve(a.x, a.x.min(b.x) - bulge - layout.rails.width(), b.x)
    }
}

/// A wire goes by its partition, so it swings over to a new leader.
pub(super) fn connections(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (client, card) in state.clients().filter_map(|client| Some((client, layout.card(client.node.entity)?))) {
        let (is_producer, name) = (matches!(card.entity, Entity::Producer(_)), client.node.full_name());
        let mut drawn = Vec::new();
        for (partition, leader) in &client.connections {
            let broker = state.brokers.iter().find(|at| at.node.entity == Entity::Broker(*leader));
            let Some((broker, target)) = broker.zip(layout.card(Entity::Broker(*leader))) else { continue };
            let is_stalled = [&broker.node, &client.node].iter().any(|node| node.health != Health::Up)
                || is_producer && client.backlog.delayed.contains(partition);
            let course = Course::new(layout, card, target, *partition);
            let (path, ends) = course.path_and_ends();
            if add_once(&mut drawn, (ends, is_stalled)) {
                let is_cut = is_cut(state, card.entity, target.entity);
                let fault = if is_cut { Some(Fault::Cut) } else { is_stalled.then_some(Fault::Stalled) };
                let Some(from) = endpoint(card.entity) else { continue };
                let wire = Wire { link: Link { from, to: (*leader).into() }, fault, is_in_use: true };
                let line = Shape::new(format!("wire/{name}/{partition}"), Point::default(), wire.class())
                    .with_role(Role::Wire)
                    .path(path, "wire-line cv-wire");
                shapes.push(ends.into_iter().fold(line, port));
                if is_cut {
                    shapes.push(fault::sign(format!("sign/{name}/{partition}"), course.at(0.5), Fault::Cut));
                }
            }
        }
    }
    shapes
}

/// In a large cluster, many partitions share a wire. Returns whether it is new.
fn add_once<T: PartialEq>(all: &mut Vec<T>, item: T) -> bool {
    let is_new = !all.contains(&item);
    all.extend(is_new.then_some(item));
    is_new
}

/// Where a replica's wire leaves its broker.
#[derive(PartialEq)]
struct Port {
    broker: Entity,
    at: Point,
    leads: bool,
    /// Where it joins a rail that passes by. The first and the last port are the rail's own ends.
    junction: Option<Point>,
}

/// A rail joins a partition's leader, which has a solid port, to each running follower that can reach it.
pub(super) fn rails(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let mut replicas = Vec::new();
    for broker in state.brokers.iter().filter(|broker| broker.node.health == Health::Up) {
        let Some(card) = layout.card(broker.node.entity).filter(|_| layout.rails.width() > 0.0) else { continue };
        replicas.extend(broker.replicas.iter().map(|row| (row, card.left_port(Some(row.partition)), card.entity)));
    }
    let (mut shapes, mut rails, mut ports) = (Vec::new(), Vec::new(), Vec::new());
    for (leader, _, source) in replicas.iter().filter(|(row, ..)| row.role == ReplicaRole::Leader) {
        let joined = replicas.iter().filter(|(row, _, broker)| {
            let follows = matches!(row.role, ReplicaRole::InSync | ReplicaRole::OutOfSync);
            row.partition == leader.partition && (broker == source || follows && !is_cut(state, *source, *broker))
        });
        let joined: Vec<_> = joined.collect();
        let [(_, top, _), .., (_, bottom, _)] = joined[..] else { continue };
        for (_, at, broker) in joined {
            let junction = (at != top && at != bottom).then(|| layout.rails.junction(*at, leader.partition));
            add_once(&mut ports, Port { broker: *broker, at: *at, leads: broker == source, junction });
        }
        if add_once(&mut rails, (layout.rails.junction(*top, leader.partition), bottom)) {
            let shape = Shape::new(format!("rail/{}", leader.partition), Point::default(), "cv-copy");
            shapes.push(shape.path(layout.rails.route(*top, *bottom, leader.partition).path(), "cv-rail"));
        }
    }
    ports.sort_by_key(|port| (port.broker, port.leads));
    shapes.extend(ports.chunk_by(|a, b| a.broker == b.broker).filter_map(|own| port_dots(own, layout)));
    shapes
}

/// One broker's ports. They move with its card.
fn port_dots(ports: &[Port], layout: &Layout) -> Option<Shape> {
    let card = layout.card(ports.first()?.broker)?;
    let junctions = ports.iter().filter_map(|port| Some(port.junction? - card.origin()));
    let stubs: Path = junctions.map(|at| Path::at(at.x, at.y).horizontal_to(0.0)).collect();
    let shape = Shape::new(format!("junctions/{}", endpoint(card.entity)?), card.origin(), "cv-copy");
    Some(ports.iter().fold(shape.path(stubs, "cv-rail"), |shape, port| {
        let (radius, class) = if port.leads { (4.25, "cv-notice") } else { (3.0, "cv-junction") };
        shape.rect(grow(rect(0.0, port.at.y - card.bounds.y, 0.0, 0.0), radius), radius, class)
    }))
}

fn is_cut(state: &ClusterState, a: Entity, b: Entity) -> bool {
    state.broken_links.iter().any(|link| [(a, b), (b, a)].contains(&(link.from.into(), link.to.into())))
}

/// The cut links that aren't a client's connection. Those to controllers would run across other boxes, so they are
/// only drawn as a badge on the machine that has lost them.
pub(super) fn broken(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let connects = |client: Entity, broker: Entity| {
        let mut connections = state.clients().filter(|it| it.node.entity == client).flat_map(|it| &it.connections);
        connections.any(|(_, leader)| broker == Entity::Broker(*leader))
    };
    let (mut shapes, mut badged) = (Vec::new(), Vec::new());
    for link in &state.broken_links {
        let (Some(from), Some(to)) = (layout.card(link.from.into()), layout.card(link.to.into())) else { continue };
        if [from, to].iter().any(|card| matches!(card.entity, Entity::Controller(_))) {
            let count = |end| state.broken_links.iter().filter(|it| it.from == end || it.to == end).count();
            let (end, card) = if count(link.from) >= count(link.to) { (link.from, from) } else { (link.to, to) };
            if add_once(&mut badged, end) {
                shapes.push(fault::cut_off_badge(&end.to_string(), card.bounds));
            }
        } else if !connects(from.entity, to.entity) && !connects(to.entity, from.entity) {
            let curve = between(layout, from, to);
            shapes.push(curve.wire(format!("cut/{link}"), Fault::Cut.class()));
            shapes.push(fault::sign(format!("sign/{link}"), curve.at(0.5), Fault::Cut));
        }
    }
    shapes
}
