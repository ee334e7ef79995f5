//! The wires between clients and leaders, the rails between replicas, and links that are cut.

use kafka_lab_model::ids::PartitionId;
use kafka_lab_view::cluster::{ClusterState, Entity, Health, ReplicaRole};

use super::cross;
use crate::kit::machine::PADDING;
use crate::kit::wire::{Curve, port};
use crate::paint::path::Path;
use crate::paint::shape::{Point, Role, Shape, point};
use crate::paint::subject::endpoint;
use crate::pictures::cluster::layout::{Card, Layout, grow, rect};

impl Curve {
    /// From the side of one card to the side of another. At a broker, it is level with the partition's replica.
    pub(super) fn between(layout: &Layout, from: &Card, to: &Card, partition: Option<PartitionId>) -> Curve {
        let (a, b, y0, y1) = (from.bounds, to.bounds, from.level(partition), to.level(partition));
        let curve = |x0, bend, x1| Curve([point(x0, y0), point(bend, y0), point(bend, y1), point(x1, y1)]);
        let bulge = (14.0 + (y1 - y0).abs() / 16.0).min(if layout.is_stacked { 19.0 } else { 44.0 });
        if a.right() < b.x {
            curve(a.right(), a.right().midpoint(b.x), b.x)
        } else if b.right() < a.x {
            curve(a.x, a.x.midpoint(b.right()), b.right())
        } else if [from, to].iter().any(|card| matches!(card.entity, Entity::Member(_))) {
            curve(a.right(), a.right().max(b.right()) + bulge, b.right())
        } else {
            curve(a.x, a.x.min(b.x) - bulge, b.x)
        }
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
            let curve = Curve::between(layout, card, target, Some(*partition));
            if add_once(&mut drawn, (curve, is_stalled)) {
                let class = if is_producer { "cv-producer" } else { "cv-consumer" };
                let line = Shape::new(format!("wire/{name}/{partition}"), Point::default(), class)
                    .with_role(Role::Wire)
                    .path(curve.path(), if is_stalled { "wire-line cv-wire cv-stalled" } else { "wire-line cv-wire" });
                shapes.push([curve.0[0], curve.0[3]].into_iter().fold(line, port));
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

/// A rail joins a partition's leader, which has a solid dot, to each running follower that can reach it.
pub(super) fn rails(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let mut replicas = Vec::new();
    for broker in state.brokers.iter().filter(|broker| broker.node.health == Health::Up) {
        let Some(card) = layout.card(broker.node.entity).filter(|_| layout.rails.width() > 0.0) else { continue };
        replicas.extend(broker.replicas.iter().map(|row| (row, layout.rails.junction(card, row.partition), card)));
    }
    let (mut shapes, mut rails, mut junctions) = (Vec::new(), Vec::new(), Vec::new());
    for (leader, source, card) in replicas.iter().filter(|(row, ..)| row.role == ReplicaRole::Leader) {
        let (mut top, mut bottom) = (*source, *source);
        add_once(&mut junctions, (card.entity, *source, true));
        for (row, junction, other) in &replicas {
            if row.partition == leader.partition
                && matches!(row.role, ReplicaRole::InSync | ReplicaRole::OutOfSync)
                && !is_cut(state, card.entity, other.entity)
            {
                (top.y, bottom.y) = (top.y.min(junction.y), bottom.y.max(junction.y));
                add_once(&mut junctions, (other.entity, *junction, false));
            }
        }
        if add_once(&mut rails, (top, bottom)) {
            let shape = Shape::new(format!("rail/{}", leader.partition), Point::default(), "cv-copy");
            shapes.push(shape.path(Path::through(&[top, bottom]), "cv-rail"));
        }
    }
    junctions.sort_by_key(|(broker, _, leads)| (*broker, *leads));
    shapes.extend(junctions.chunk_by(|a, b| a.0 == b.0).filter_map(|own| junction_dots(own, layout)));
    shapes
}

/// One broker's junctions, each with whether it leads there. They move with its card.
fn junction_dots(junctions: &[(Entity, Point, bool)], layout: &Layout) -> Option<Shape> {
    let (card, chip_x) = (layout.card(junctions.first()?.0)?, layout.rails.width() + PADDING - 1.0);
    let dots = junctions.iter().map(|(_, at, leads)| (*at - card.origin(), *leads));
    let stubs = dots.clone().map(|(at, leads)| Path::at(if leads { 0.0 } else { at.x }, at.y).horizontal_to(chip_x));
    let shape = Shape::new(format!("junctions/{}", endpoint(card.entity)?), card.origin(), "cv-copy");
    Some(dots.fold(shape.path(stubs.collect::<Path>(), "cv-stub"), |shape, (at, leads)| {
        let (radius, class) = if leads { (4.25, "cv-notice") } else { (2.75, "cv-junction") };
        shape.rect(grow(rect(at.x, at.y, 0.0, 0.0), radius), radius, class)
    }))
}

fn is_cut(state: &ClusterState, a: Entity, b: Entity) -> bool {
    state.broken_links.iter().any(|link| [(a, b), (b, a)].contains(&(link.from.into(), link.to.into())))
}

/// Links to controllers would run across other boxes, so they are only drawn as a severed stub.
pub(super) fn broken(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let is_controller = |card: &Card| matches!(card.entity, Entity::Controller(_));
    let mut shape = Shape::new("broken-links".into(), Point::default(), "cv-broken");
    let mut marks = Vec::new();
    for link in &state.broken_links {
        let (Some(from), Some(to)) = (layout.card(link.from.into()), layout.card(link.to.into())) else { continue };
        if is_controller(from) || is_controller(to) {
            for card in [from, to].into_iter().filter(|card| !is_controller(card)) {
                let start = point(card.bounds.right(), card.bounds.y + 14.0);
                shape = shape.path(Path::at(start.x, start.y).glyph("q16 0 16 -16"), "cv-cut");
                marks.push(point(start.x + 16.0, start.y - 16.0));
            }
        } else {
            let curve = Curve::between(layout, from, to, None);
            shape = shape.path(curve.path(), "cv-cut");
            marks.push(curve.at(0.5));
        }
    }
    let mark = |shape: Shape, at: Point| {
        shape.rect(grow(rect(at.x, at.y, 0.0, 0.0), 7.5), 7.5, "cv-danger").path(cross(at, 3.0), "cv-cross")
    };
    vec![marks.into_iter().fold(shape, mark)]
}
