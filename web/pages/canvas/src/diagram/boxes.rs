//! A box's body with its name, facts and load, and the labels that are attached to it.

use kafka_lab_design::topology::{Node, NodeKind};

use super::layout::{Layout, PlacedNode};
use crate::words;
use web_drawing::kit::machine::{Band, Duty, Kind, LINE, Machine, NAME_X, PADDING, RADIUS, SPACE, chassis, nameplate};
use web_drawing::kit::mark::meter;
use web_drawing::paint::shape::{Bounds, Line, Plane, Shape, TextStyle, grow, label, point, rect};
use web_drawing::paint::text::{elide, width_px, wrap};

/// From a box's left edge to the wires at its top and bottom, which leaves the rest for labels.
pub(super) const DROP_X: f64 = 22.0;
const LABEL_X: f64 = DROP_X + 14.0;
/// For one consumer's bar.
const BAR_PITCH: f64 = 14.0;
const BAND: f64 = 28.0;
/// A wider box has its kind beside its name.
const WIDE: f64 = 260.0;
const FULL: i64 = 1_000_000;

fn machine_of(kind: NodeKind) -> Machine {
    match kind {
        NodeKind::Source | NodeKind::Relay => Machine::running(Kind::Producer),
        NodeKind::Topic | NodeKind::Table | NodeKind::DeadLetters | NodeKind::RetryTopic | NodeKind::OutputTopic => {
            Machine::LEADER
        }
        NodeKind::Processor | NodeKind::Join | NodeKind::Consumer | NodeKind::ShareGroup => {
            Machine::running(Kind::Consumer)
        }
        NodeKind::Region => Machine::running(Kind::Broker).on_duty(Duty::Standby),
        NodeKind::Database => Machine::running(Kind::Store),
        NodeKind::Service | NodeKind::Cluster => Machine::running(Kind::Broker),
    }
}

/// The class that colours a box and its wires.
pub(super) fn tone(kind: NodeKind) -> &'static str {
    machine_of(kind).class()
}

/// The baseline of the kind, or the band's lower edge if the kind is in it.
pub(super) fn top(width: f64) -> f64 {
    if width > WIDE { BAND } else { BAND + 14.0 }
}

pub(super) fn load_height(node: &Node) -> f64 {
    node.load.as_ref().map_or(0.0, |load| 4.0 + load.members.len() as f64 * BAR_PITCH + LINE)
}

/// Facts share a line where they fit.
pub(super) fn fact_lines(facts: &[String], width: f64) -> Vec<String> {
    let (inner, mut lines) = (width - 2.0 * PADDING, Vec::<String>::new());
    for fact in facts {
        let joined = lines.last().map(|last| format!("{last} \u{b7} {fact}"));
        match joined.filter(|line| width_px(line, TextStyle::Small) <= inner).zip(lines.last_mut()) {
            Some((joined, last)) => *last = joined,
            None => {
                lines.extend(wrap(fact, TextStyle::Small, inner).iter().map(|it| elide(it, TextStyle::Small, inner)))
            }
        }
    }
    lines
}

/// The kit's machine, with its icon and name.
pub(super) fn machine(key: String, bounds: Bounds, (kind, name): (NodeKind, &str), is_down: bool) -> Shape {
    let (class, icon) = machine_of(kind).crashed_if(is_down).look();
    let shape = chassis(key, bounds, Band::Top(BAND), class);
    let beside = if bounds.width > WIDE { width_px(kind.word(), TextStyle::Small) + 50.0 } else { 4.0 };
    // The user's name keeps its first word.
    let name = elide(name, TextStyle::Bold, bounds.width - beside - NAME_X - 0.1);
    Shape { plane: Plane::Scrolled, ..nameplate(shape, icon, &name, (bounds.width - beside, BAND)).0 }
}

/// The kind and the facts, and the last baseline.
fn heading(PlacedNode { node, bounds, interior, .. }: &PlacedNode) -> (Vec<Line>, f64) {
    let kind = Some(node.kind.word()).filter(|kind| *kind != node.name).unwrap_or_default();
    let (width, count) = (bounds.width, node.instances.map(words::instances).unwrap_or_default());
    let kind = elide(kind, TextStyle::Small, width - PADDING - width_px(&count, TextStyle::Small)) + &count;
    let mut lines = match width > WIDE {
        true => vec![label(width - PADDING, 19.0, kind, "on-band").right_aligned()],
        false => vec![label(PADDING, top(width), kind, "design-kind")],
    };
    let mut y = interior.facts_y;
    for fact in &interior.facts {
        y += LINE;
        lines.push(label(PADDING, y, fact.clone(), "quiet"));
    }
    (lines, y)
}

#[derive(Clone, Copy)]
pub(super) struct Look {
    pub is_down: bool,
    pub is_harmed: bool,
    pub shows_load: bool,
}

pub(super) fn veil(PlacedNode { node, bounds, .. }: &PlacedNode) -> Shape {
    Shape::new(format!("veil-{}", node.id), point(0.0, 0.0), "design-veil").rect(grow(*bounds, 3.0), 0.0, "")
}

pub(super) fn body(
    placed @ PlacedNode { node, bounds, .. }: &PlacedNode,
    Look { is_down, is_harmed, shows_load }: Look,
) -> Shape {
    let (mut shape, (lines, y)) =
        (machine(node.id.to_string(), *bounds, (node.kind, &node.name), is_down), heading(placed));
    if is_harmed {
        shape = shape.rect(rect(0.0, 0.0, bounds.width, bounds.height), RADIUS, "record-wrong is-harmed");
    }
    let shape = lines.into_iter().fold(shape, Shape::text);
    let Some(load) = node.load.as_ref().filter(|_| shows_load) else { return shape };
    let (inner, figure) = (bounds.width - 2.0 * PADDING, |text| width_px(text, TextStyle::Small) + SPACE);
    let track = inner - load.members.iter().map(|(_, percent)| figure(percent)).fold(0.0, f64::max).min(inner - SPACE);
    let (shape, y) = load.members.iter().fold((shape, y + 4.0), |(shape, y), (millionths, percent)| {
        let value = i64::try_from(*millionths).unwrap_or(i64::MAX);
        let (fill, ink) = if value > FULL { ("cv-danger", "cv-danger") } else { ("tone-fill", "quiet") };
        let percent = label(PADDING + inner, y + 13.0, elide(percent, TextStyle::Small, inner), ink).right_aligned();
        (meter(shape, rect(PADDING, y + 5.0, track, 7.0), (value, FULL), fill).text(percent), y + BAR_PITCH)
    });
    let (text, ink) = load.lag.as_ref().map_or((&load.says, "quiet"), |lag| (lag, "cv-danger"));
    shape.text(label(PADDING, y + LINE, elide(text, TextStyle::Small, inner), ink))
}

/// Two lines at most.
fn two_lines(text: &str, style: TextStyle, width: f64) -> Vec<String> {
    let mut lines = wrap(text, style, width);
    if lines.len() > 2 {
        let rest = lines.split_off(1).join(" ");
        lines.push(rest);
    }
    lines.iter().map(|line| elide(line, style, width)).collect()
}

/// Text on a plate. `place` gets the plate's width and height, and returns its corner.
fn plate(shape: Shape, lines: Vec<String>, style: TextStyle, place: impl Fn(f64, f64) -> (f64, f64)) -> Shape {
    let (size, text_width) = (style.size_px(), lines.iter().map(|line| width_px(line, style)).fold(0.0, f64::max));
    let (width, height) = (text_width + size, lines.len() as f64 * (size + 1.0) + size / 2.0);
    let (x, y) = place(width, height);
    let shape = Shape { at: point(x, y), ..shape }.rect(rect(0.0, 0.0, width, height), 4.0, "tone-fill");
    lines.into_iter().zip(1..).fold(shape, |shape, (line, row)| {
        shape.text(label(width / 2.0, f64::from(row) * (size + 1.0), line, "cv-cover").styled(style).centred())
    })
}

/// What is happening to a box, on its top edge.
pub(super) fn note(PlacedNode { node, bounds, .. }: &PlacedNode, text: &str, is_down: bool) -> Shape {
    let tone = if is_down { "tone-danger" } else { "tone-warning" };
    let lines = two_lines(text, TextStyle::SmallBold, bounds.width - 12.0);
    let shape = Shape::new(format!("note-{}", node.id), point(0.0, 0.0), tone);
    plate(shape, lines, TextStyle::SmallBold, |width, height| (bounds.right() - width, bounds.y + 8.0 - height))
}

pub(super) fn pinned_harm(layout: &Layout, PlacedNode { node, bounds, .. }: &PlacedNode, harm: &str) -> Shape {
    let has_drop = layout.wires.iter().any(|it| it.points[0] == point(bounds.x + DROP_X, bounds.bottom()));
    let width = bounds.width - if has_drop { LABEL_X } else { 0.0 };
    let shape = Shape::new(format!("pinned-{}", node.id), point(bounds.right(), bounds.bottom()), "design-pinned");
    let lines = two_lines(harm, TextStyle::SmallBold, width).into_iter().zip(1..);
    lines.fold(shape, |shape, (line, row)| {
        shape.text(label(0.0, f64::from(row) * 13.0 + 2.0, line, "cv-danger").right_aligned())
    })
}

/// The loudest thing at the end of a replay.
pub(super) fn callout(layout: &Layout, placed: &PlacedNode, harm: &str, class: &'static str) -> Shape {
    let (bounds, room) = (placed.bounds, layout.width - 40.0);
    let style = if width_px(harm, TextStyle::Large) <= room { TextStyle::Large } else { TextStyle::Medium };
    let shape = Shape::new("harm".to_owned(), point(0.0, 0.0), class);
    plate(shape, two_lines(harm, style, room), style, |width, height| {
        let x = (bounds.center().x - width / 2.0).min(layout.width - SPACE - width).max(SPACE);
        (x, bounds.bottom() + 23.0 - height / 2.0)
    })
}
