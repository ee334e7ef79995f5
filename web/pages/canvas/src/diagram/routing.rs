//! Finds a way for a wire that crosses no box.

use kafka_lab_design::topology::Edge;

use super::boxes::DROP_X;
use super::grid::is_return;
use super::layout::{Layout, PlacedNode};
use web_drawing::paint::shape::{Point, grow, point, rect};

/// Between parallel wires.
const TRACK: f64 = 6.0;
/// A wire from another row arrives this far above or below one from the same row.
const ENTRY: f64 = 12.0;

/// The simplest way that is clear.
pub(super) fn route(layout: &Layout, edge: Edge) -> Option<Vec<Point>> {
    let (from, to) = (layout.node(edge.from)?, layout.node(edge.to)?);
    let track = (from.cell.row % 3) as f64 * TRACK;
    let ends = |leaves_right: bool, enters_right: bool| {
        let (start, end) = (from.side(leaves_right), to.side(enters_right));
        let [start_dy, end_dy] = match from.cell.row.cmp(&to.cell.row) {
            std::cmp::Ordering::Less => [0.0, -ENTRY],
            std::cmp::Ordering::Equal => [if is_return(edge) { ENTRY } else { 0.0 }; 2],
            std::cmp::Ordering::Greater => [0.0, ENTRY],
        };
        (point(start.x, start.y + start_dy), point(end.x, end.y + end_dy))
    };
    let beside = |at: Point, is_right: bool, distance: f64| at.x + if is_right { distance } else { -distance };
    let via = |(start, end): (Point, Point), x: f64| vec![start, point(x, start.y), point(x, end.y), end];
    let above = to.bounds.y - 12.0 - track / 2.0;
    let around = |is_right: bool| {
        let (start, end) = ends(is_right, is_right);
        let outer = if is_right == (start.x > end.x) { start } else { end };
        via((start, end), beside(outer, is_right, 13.0 + track * 2.0 / 3.0))
    };
    let ways = if from.cell.column == to.cell.column {
        vec![straight(from, to, is_return(edge)), around(from.cell.column > 0), around(from.cell.column == 0)]
    } else {
        let is_rightward = from.cell.column < to.cell.column;
        let ((start, end), middle) = (ends(is_rightward, !is_rightward), (layout.gap / 2.0).floor());
        let (near, far) =
            (beside(start, is_rightward, middle + TRACK - track), beside(end, !is_rightward, middle - TRACK + track));
        let over = vec![start, point(near, start.y), point(near, above), point(far, above), point(far, end.y), end];
        let direct = if from.cell.row == to.cell.row { vec![start, end] } else { via((start, end), far) };
        vec![direct, via((start, end), near), over, around(true)]
    };
    Some(ways.into_iter().find(|way| is_clear(layout, way)).unwrap_or_else(|| by_margin(layout, from, to, above)))
}

/// Up or down a column.
fn straight(from: &PlacedNode, to: &PlacedNode, is_return: bool) -> Vec<Point> {
    let x = from.bounds.x + if is_return { DROP_X - ENTRY } else { DROP_X };
    match from.cell.row < to.cell.row {
        true => vec![point(x, from.bounds.bottom()), point(x, to.bounds.y)],
        false => vec![point(x, from.bounds.y), point(x, to.bounds.bottom())],
    }
}

/// The gaps between rows and the left margin are clear, unless a row has moved up beside a taller box.
fn by_margin(layout: &Layout, from: &PlacedNode, to: &PlacedNode, above: f64) -> Vec<Point> {
    let row = layout.nodes.iter().filter(|it| it.cell.row == from.cell.row);
    let below = row.map(|it| it.bounds.bottom()).fold(0.0, f64::max) + 16.0;
    let margin = layout.nodes.iter().map(|it| it.bounds.x).fold(f64::MAX, f64::min) - 9.0;
    let (start, end) = (from.bounds.x + DROP_X, to.bounds.x + DROP_X + ENTRY);
    let corners = [(start, below), (margin, below), (margin, above), (end, above), (end, to.bounds.y)];
    [(start, from.bounds.bottom())].into_iter().chain(corners).map(|(x, y)| point(x, y)).collect()
}

pub(super) fn is_clear(layout: &Layout, way: &[Point]) -> bool {
    way.windows(2).all(|ends| {
        let (from, to) = (ends[0], ends[1]);
        let line = rect(from.x.min(to.x), from.y.min(to.y), (from.x - to.x).abs(), (from.y - to.y).abs());
        (1.0..layout.width - 1.0).contains(&to.x) && layout.nodes.iter().all(|it| !grow(it.bounds, -1.0).overlaps(line))
    })
}
