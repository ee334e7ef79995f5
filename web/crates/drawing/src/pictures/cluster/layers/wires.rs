//! The wires between clients and leaders, the rails between replicas, and links that are cut.

use kafka_lab_model::ids::PartitionId;
use kafka_lab_view::cluster::{ClusterState, Entity, Health, ReplicaRole};

use super::{cross, xy};
use crate::kit::machine::PADDING;
use crate::kit::wire::{Curve, port};
use crate::paint::shape::{Point, Shape, point};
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

pub(super) fn connections(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let shapes = state.clients().filter_map(|client| {
        let card = layout.card(client.node.entity)?;
        let is_producer = matches!(card.entity, Entity::Producer(_));
        let (mut flowing, mut stalled) = (Vec::<Curve>::new(), Vec::new());
        for (partition, leader) in &client.connections {
            let Some(broker) = state.brokers.iter().find(|at| at.node.entity == Entity::Broker(*leader)) else {
                continue;
            };
            let is_stalled = [&broker.node, &client.node].iter().any(|node| node.health != Health::Up)
                || is_producer && client.backlog.delayed.contains(partition);
            let curve = Curve::between(layout, card, layout.card(broker.node.entity)?, Some(*partition));
            add_once(if is_stalled { &mut stalled } else { &mut flowing }, curve);
        }
        let class = if is_producer { "cv-producer" } else { "cv-consumer" };
        let shape = Shape::new(format!("wires/{}", client.node.full_name()), Point::default(), class);
        let mut ports = Vec::new();
        flowing.iter().chain(&stalled).flat_map(|it| [it.0[0], it.0[3]]).for_each(|at| add_once(&mut ports, at));
        let [flowing, stalled] =
            [flowing, stalled].map(|curves| curves.into_iter().map(Curve::path).collect::<String>());
        Some(
            ports
                .into_iter()
                .fold(shape.path(flowing, "wire-line cv-wire").path(stalled, "wire-line cv-wire cv-stalled"), port),
        )
    });
    shapes.collect()
}

/// In a large cluster, many partitions share a wire.
fn add_once<T: PartialEq>(all: &mut Vec<T>, item: T) {
    if !all.contains(&item) {
        all.push(item);
    }
}

/// A rail joins a partition's leader, which has a solid dot, to each running follower that can reach it.
pub(super) fn rails(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let mut replicas = Vec::new();
    for broker in state.brokers.iter().filter(|broker| broker.node.health == Health::Up) {
        let Some(card) = layout.card(broker.node.entity).filter(|_| layout.rails.width() > 0.0) else { continue };
        replicas.extend(broker.replicas.iter().map(|row| (row, layout.rails.junction(card, row.partition), card)));
    }
    let (mut rails, mut stubs, mut leaders, mut followers) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for (leader, source, card) in replicas.iter().filter(|(row, ..)| row.role == ReplicaRole::Leader) {
        let (mut top, mut bottom, chip_x) = (*source, *source, card.bounds.x + layout.rails.width() + PADDING - 1.0);
        add_once(&mut leaders, *source);
        add_once(&mut stubs, (point(card.bounds.x, source.y), point(chip_x, source.y)));
        for (row, junction, other) in &replicas {
            if row.partition == leader.partition
                && matches!(row.role, ReplicaRole::InSync | ReplicaRole::OutOfSync)
                && !is_cut(state, card.entity, other.entity)
            {
                (top.y, bottom.y) = (top.y.min(junction.y), bottom.y.max(junction.y));
                add_once(&mut followers, *junction);
                add_once(&mut stubs, (*junction, point(chip_x, junction.y)));
            }
        }
        add_once(&mut rails, (top, bottom));
    }
    let path = |lines: Vec<_>| lines.into_iter().map(|(a, b)| format!("M{}L{}", xy(a), xy(b))).collect::<String>();
    let shape = Shape::new("rails".into(), Point::default(), "cv-copy");
    let mut shape = shape.path(path(stubs), "cv-stub").path(path(rails), "cv-rail");
    for (dots, radius, class) in [(followers, 2.75, "cv-junction"), (leaders, 4.25, "cv-notice")] {
        shape =
            dots.iter().fold(shape, |shape, at| shape.rect(grow(rect(at.x, at.y, 0.0, 0.0), radius), radius, class));
    }
    vec![shape]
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
                shape = shape.path(format!("M{}q16 0 16 -16", xy(start)), "cv-cut");
                marks.push(point(start.x + 16.0, start.y - 16.0));
            }
        } else {
            let curve = Curve::between(layout, from, to, None);
            shape = shape.path(curve.path(), "cv-cut");
            marks.push(curve.at(0.5));
        }
    }
    let mark = |shape: Shape, at: Point| {
        shape.rect(grow(rect(at.x, at.y, 0.0, 0.0), 7.5), 7.5, "cv-danger").path(cross(at, 3), "cv-cross")
    };
    vec![marks.into_iter().fold(shape, mark)]
}
