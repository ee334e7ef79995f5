//! Turns cells into pixels, and routes the wires between the boxes.

use std::collections::BTreeMap;

use kafka_lab_design::topology::{Edge, Node, NodeId, System};

use super::boxes;
use super::grid::{self, Cell, VERTICAL_COLUMNS};
use web_drawing::stage::shape::{Bounds, Point, point, rect};

const MARGIN: f64 = 24.0;
const BOX_WIDTH_MIN: f64 = 150.0;
/// For a box and its gap, when another column is worth the squeeze.
const PITCH_MIN: f64 = 170.0;
const BOX_WIDTH_MAX: f64 = 224.0;
const GAP_MIN: f64 = 36.0;
const GAP_MAX: f64 = 110.0;
/// Also holds the harm under a box.
const ROW_GAP: f64 = 46.0;
/// From a box's top to the wires at its sides.
const PORT_Y: f64 = 62.0;
const HANDLE: f64 = 16.0;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Layout {
    pub width: f64,
    pub height: f64,
    pub is_vertical: bool,
    /// Row by row.
    pub nodes: Vec<PlacedNode>,
    pub wires: Vec<Wire>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PlacedNode {
    pub node: Node,
    pub bounds: Bounds,
    cell: Cell,
    /// Where a wire leaves its bottom.
    drop_x: f64,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Wire {
    pub edge: Edge,
    /// At least two. Each stretch is horizontal or vertical.
    pub points: Vec<Point>,
    pub label: Option<String>,
}

/// The cells, and whether records flow downwards.
fn arrange(nodes: &[Node], edges: &[Edge], room: f64) -> (BTreeMap<NodeId, Cell>, bool) {
    let columns =
        [BOX_WIDTH_MIN + GAP_MIN, PITCH_MIN].map(|pitch| (((room + GAP_MIN) / pitch) as usize).max(VERTICAL_COLUMNS));
    let [roomy, tight] = columns.map(|columns| (grid::arrange(nodes, edges, columns), columns == VERTICAL_COLUMNS));
    let last_row = |cells: &BTreeMap<NodeId, Cell>| cells.values().map(|cell| cell.row).max().unwrap_or(0);
    if last_row(&tight.0) + 2 <= last_row(&roomy.0) { tight } else { roomy }
}

impl Layout {
    pub(crate) fn new(system: &System, width: f64) -> Layout {
        let (mut nodes, edges, room) = (system.nodes(), system.edges(), width - 2.0 * MARGIN);
        let (cells, is_vertical) = arrange(&nodes, &edges, room);
        let columns = cells.values().map(|cell| cell.column + 1).fold(VERTICAL_COLUMNS, usize::max) as f64;
        let spare = (room - columns * BOX_WIDTH_MIN) / (columns - 1.0);
        let gap = (GAP_MIN + (spare - GAP_MIN) * 0.35).clamp(GAP_MIN, GAP_MAX).floor();
        let box_width = ((room - (columns - 1.0) * gap) / columns).min(BOX_WIDTH_MAX).floor();
        let left = ((width - columns * (box_width + gap) + gap) / 2.0).floor();
        // Only a wire that drops straight down has room for its label. Otherwise, the box that it feeds shows it.
        let drops = |edge: &Edge| {
            cells.get(&edge.from).map(|from| Cell { row: from.row + 1, ..*from }) == cells.get(&edge.to).copied()
        };
        nodes.sort_by_key(|node| cells.get(&node.id));
        let mut layout = Layout { width, height: MARGIN, is_vertical, nodes: Vec::new(), wires: Vec::new() };
        for mut node in nodes {
            let Some(&cell) = cells.get(&node.id) else { continue };
            let input = edges.iter().find(|edge| edge.to == node.id).filter(|edge| !drops(edge));
            node.facts.retain(|fact| fact != node.kind.word());
            node.facts.extend(input.and_then(|edge| system.edge_label(*edge)));
            let is_wide = is_vertical && cells.values().filter(|other| other.row == cell.row).count() == 1;
            let own_width = if is_wide { 2.0 * box_width + gap } else { box_width };
            let beside = layout.nodes.last().filter(|last| last.cell.row == cell.row);
            let (x, y) =
                (left + cell.column as f64 * (box_width + gap), beside.map_or(layout.height, |it| it.bounds.y));
            let bounds = rect(x, y, own_width, boxes::height(&node, own_width));
            layout.height = layout.height.max(bounds.bottom() + ROW_GAP);
            layout.nodes.push(PlacedNode { node, bounds, cell, drop_x: x + boxes::DROP_X });
        }
        let wire = |edge: &Edge| {
            let points = layout.route(layout.node(edge.from)?, layout.node(edge.to)?);
            Some(Wire { edge: *edge, points, label: system.edge_label(*edge).filter(|_| drops(edge)) })
        };
        layout.wires = edges.iter().filter_map(wire).collect();
        layout
    }

    pub(crate) fn node(&self, id: NodeId) -> Option<&PlacedNode> {
        self.nodes.iter().find(|placed| placed.node.id == id)
    }

    /// The wire that leads to this box.
    pub(crate) fn input(&self, id: NodeId) -> Option<&Wire> {
        self.wires.iter().find(|wire| wire.edge.to == id)
    }

    /// The first wire that leaves this box, not counting dead letters.
    pub(crate) fn output(&self, id: NodeId) -> Option<&Wire> {
        self.wires.iter().find(|wire| wire.edge.from == id && !wire.edge.is_dead_letter)
    }

    /// Where a new connection starts.
    pub(crate) fn port(&self, placed: &PlacedNode) -> Point {
        let has_neighbour = self.nodes.iter().any(|other| other.cell == Cell { column: 1, ..placed.cell });
        let is_fed_from_right = self.input(placed.node.id).is_some_and(|it| it.points.contains(&placed.side(true)));
        match self.output(placed.node.id) {
            Some(wire) => wire.points[0],
            None if self.is_vertical && !has_neighbour => point(placed.drop_x, placed.bounds.bottom()),
            None => placed.side(!is_fed_from_right),
        }
    }

    fn route(&self, from: &PlacedNode, to: &PlacedNode) -> Vec<Point> {
        let drop = rect(from.drop_x, from.bounds.bottom(), 1.0, to.bounds.y - from.bounds.bottom());
        let is_above = drop.height > 0.0 && (to.bounds.x..to.bounds.right()).contains(&drop.x);
        if is_above && self.nodes.iter().all(|other| !other.bounds.overlaps(drop)) {
            return vec![point(drop.x, drop.y), point(drop.x, drop.bottom())];
        }
        let (start, end, x) = if from.cell.column == to.cell.column {
            let is_right = from.cell.column > 0;
            // The wires of different boxes get different tracks.
            let distance = 13.0 + (from.cell.row % 3) as f64 * 4.0;
            let start = from.side(is_right);
            (start, to.side(is_right), start.x + if is_right { distance } else { -distance })
        } else {
            let is_rightward = from.cell.column < to.cell.column;
            let (start, end) = (from.side(is_rightward), to.side(!is_rightward));
            (start, end, ((start.x + end.x) / 2.0).floor())
        };
        if from.cell.row == to.cell.row {
            vec![start, end]
        } else {
            vec![start, point(x, start.y), point(x, end.y), end]
        }
    }
}

impl PlacedNode {
    fn side(&self, is_right: bool) -> Point {
        point(if is_right { self.bounds.right() } else { self.bounds.x }, self.bounds.y + PORT_Y)
    }
}

impl Wire {
    /// Where a record is after this fraction of its way. It starts clear of the handle.
    pub(super) fn at(&self, fraction: f64) -> Point {
        let length = |ends: &[Point]| (ends[1].x - ends[0].x).abs() + (ends[1].y - ends[0].y).abs();
        let mut left = HANDLE + fraction * (self.points.windows(2).map(length).sum::<f64>() - HANDLE);
        for ends in self.points.windows(2) {
            if left < length(ends) {
                return ends[0].lerp(ends[1], left / length(ends));
            }
            left -= length(ends);
        }
        self.points[self.points.len() - 1]
    }
}
