//! Connections, the records that travel along them, and whatever is being dragged.

use kafka_lab_design::topology::{NodeKind, Transfer};

use super::layout::{Layout, Wire};
use super::{boxes, records};
use web_drawing::kit::wire::Route;
use web_drawing::paint::shape::{Bounds, Point, Role, Shape, TextStyle, label, point, rect};
use web_drawing::paint::text::elide;

fn route(points: &[Point]) -> Option<Route> {
    let [start, via @ .., end] = points else { return None };
    Some(Route::new(*start, via, *end, 9.0))
}

/// A wire with an arrowhead at its last point.
fn arrow(shape: Shape, points: &[Point], class: &'static str) -> Shape {
    let Some(route) = route(points) else { return shape };
    shape.path(route.path(), class).path(route.tip(false), "tone-fill")
}

pub(super) fn wire(layout: &Layout, wire: &Wire) -> Shape {
    let (edge, end) = (wire.edge, wire.points[wire.points.len() - 1]);
    let from = layout.node(edge.from).filter(|_| !edge.carries_failures());
    let tone = from.map_or("tone-quiet", |from| boxes::tone(from.node.kind));
    let shape = Shape::new(format!("{}-to-{}", edge.from, edge.to), point(0.0, 0.0), tone).with_role(Role::Wire);
    let room = layout.node(edge.to).map_or(0.0, |to| to.bounds.right() - end.x);
    let text = elide(wire.label.as_deref().unwrap_or_default(), TextStyle::Small, room);
    arrow(shape, &wire.points, if edge.carries_failures() { "tone-line verdict-path" } else { "wire-line" })
        .text(label(end.x + 12.0, end.y - 5.0, text, "quiet"))
}

/// With `is_labelled`, each record shows its key as well as its number.
pub(crate) fn transfers(layout: &Layout, transfers: &[Transfer], is_labelled: bool) -> Vec<Shape> {
    let shape = |(index, Transfer { from, to, chip, progress }): (usize, &Transfer)| {
        let wire = layout.wires.iter().find(|wire| (wire.edge.from, wire.edge.to) == (*from, *to))?;
        let text = if is_labelled { elide(&chip.label, TextStyle::Small, 140.0) } else { records::short_label(chip) };
        let (width, at) = (records::cell_width(&text), wire.at(f64::from(*progress) / 1_000.0));
        let corner = point((at.x - width / 2.0).min(layout.width - width).max(0.0), at.y - records::CELL_HEIGHT / 2.0);
        let shape = Shape::new(format!("transfer-{index}"), corner, "design-transfer").fixed();
        Some(records::cell(shape, rect(0.0, 0.0, width, records::CELL_HEIGHT), chip, text))
    };
    transfers.iter().enumerate().filter_map(shape).collect()
}

pub(crate) fn dragged_wire(from: Point, to: Point) -> Shape {
    let shape = Shape::new("dragged-wire".to_owned(), point(0.0, 0.0), "tone-normal").fixed();
    arrow(shape, &[from, to], "tone-line verdict-path")
}

pub(crate) fn dragged_box(kind: NodeKind, at: Point) -> Shape {
    boxes::machine("dragged-box".to_owned(), rect(at.x - 70.0, at.y - 30.0, 140.0, 60.0), (kind, kind.word()), false)
        .fixed()
}

pub(crate) fn selected_wire(wire: &Wire) -> Shape {
    Shape::new("selected-wire".to_owned(), point(0.0, 0.0), "")
        .fixed()
        .path(route(&wire.points).map(|it| it.path()).unwrap_or_default(), "design-selected")
}

pub(crate) fn marquee(area: Bounds) -> Shape {
    Shape::new("marquee".to_owned(), point(0.0, 0.0), "").fixed().rect(area, 0.0, "design-marquee")
}
