//! Turns cells into pixels, and pixels into cells.

use kafka_lab_design::topology::{Edge, Node, NodeId, Position as Cell, System};

use super::grid::{self, Cells, VERTICAL_COLUMNS};
use super::interior::{Detail, Interior};
use super::{boxes, routing};
use web_drawing::paint::shape::{Bounds, Point, point, rect};

const MARGIN: f64 = 24.0;
const BOX_WIDTH_MIN: f64 = 150.0;
/// For a box and its gap, when another column is worth the squeeze. A frame of 680 px has four beside its scrollbar.
const PITCH_MIN: f64 = 163.0;
const BOX_WIDTH_MAX: f64 = 250.0;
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
    /// How many columns there is room for.
    columns_max: usize,
    left: f64,
    pub(super) gap: f64,
    pitch: f64,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PlacedNode {
    pub node: Node,
    pub bounds: Bounds,
    pub cell: Cell,
    pub interior: Interior,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Wire {
    pub edge: Edge,
    /// At least two. Each stretch is horizontal or vertical.
    pub points: Vec<Point>,
    pub label: Option<String>,
}

/// The cells, and how many columns there is room for. Saved cells are used if they fit.
fn arrange(nodes: &[Node], edges: &[Edge], saved: &Cells, room: f64) -> (Cells, usize) {
    let columns =
        [BOX_WIDTH_MIN + GAP_MIN, PITCH_MIN].map(|pitch| (((room + GAP_MIN) / pitch) as usize).max(VERTICAL_COLUMNS));
    let [roomy, tight] = columns.map(|columns| (grid::arrange(nodes, edges, columns), columns));
    if !saved.is_empty() && saved.values().all(|cell| cell.column < tight.1) {
        return (grid::restore(saved, tight.0), tight.1);
    }
    let last_row = |cells: &Cells| cells.values().map(|cell| cell.row).max().unwrap_or(0);
    let avoids_turning = grid::ranks(edges).into_values().max() == Some(roomy.1);
    if avoids_turning || last_row(&tight.0) + 2 <= last_row(&roomy.0) { tight } else { roomy }
}

impl Layout {
    /// For a still picture.
    pub(crate) fn new(system: &System, width: f64) -> Layout {
        Layout::with_detail(system, width, &Detail::default())
    }

    pub(crate) fn with_detail(system: &System, width: f64, detail: &Detail) -> Layout {
        let (mut nodes, edges, room) = (system.nodes(), system.edges(), width - 2.0 * MARGIN);
        let (cells, columns_max) = arrange(&nodes, &edges, &system.topology.positions, room);
        let is_vertical = columns_max == VERTICAL_COLUMNS;
        let columns = cells.values().map(|cell| cell.column + 1).fold(VERTICAL_COLUMNS, usize::max) as f64;
        let spare = (room - columns * BOX_WIDTH_MIN) / (columns - 1.0);
        let gap = (GAP_MIN + (spare - GAP_MIN) * 0.2).clamp(GAP_MIN, GAP_MAX).floor();
        let box_width = ((room - (columns - 1.0) * gap) / columns).min(BOX_WIDTH_MAX).floor();
        let left = ((width - columns * (box_width + gap) + gap) / 2.0).floor();
        // Only a wire that drops straight down has room for its label. Otherwise, the box that it feeds shows it.
        let drops = |edge: &Edge| {
            cells.get(&edge.from).map(|from| Cell { row: from.row + 1, ..*from }) == cells.get(&edge.to).copied()
        };
        nodes.sort_by_key(|node| cells.get(&node.id));
        let (height, pitch) = (MARGIN, box_width + gap);
        let mut layout =
            Layout { width, height, is_vertical, nodes: Vec::new(), wires: Vec::new(), columns_max, left, gap, pitch };
        let targets = system.crash_targets();
        for mut node in nodes {
            let Some(&cell) = cells.get(&node.id) else { continue };
            let input = edges.iter().find(|edge| edge.to == node.id).filter(|edge| !drops(edge));
            node.facts.retain(|fact| fact != node.kind.word());
            node.facts.extend(input.and_then(|edge| system.edge_label(*edge)));
            let is_wide = is_vertical && !cells.values().any(|other| *other == Cell { column: 1, ..cell });
            let own_width = if is_wide { 2.0 * box_width + gap } else { box_width };
            let beside = layout.nodes.last().filter(|last| last.cell.row == cell.row);
            let (x, y) = (left + cell.column as f64 * pitch, beside.map_or(layout.height, |it| it.bounds.y));
            let interior = Interior::new(system, &node, own_width, detail, &targets);
            let bounds = rect(x, y, own_width, interior.height);
            layout.height = layout.height.max(bounds.bottom() + ROW_GAP);
            layout.nodes.push(PlacedNode { node, bounds, cell, interior });
        }
        let wired = |layout: Layout| {
            let wire = |edge: &Edge| {
                let points = routing::route(&layout, *edge)?;
                Some(Wire { edge: *edge, points, label: system.edge_label(*edge).filter(|_| drops(edge)) })
            };
            Layout { wires: edges.iter().filter_map(wire).collect(), ..layout }
        };
        let is_clear = |layout: &Layout| layout.wires.iter().all(|wire| routing::is_clear(layout, &wire.points));
        layout.packed().map(wired).filter(is_clear).unwrap_or_else(|| wired(layout))
    }

    /// Each row moves up beside any topic whose copies make it tall. `None` if there is no such topic.
    fn packed(&self) -> Option<Layout> {
        self.nodes.iter().find(|it| !it.interior.sites.is_empty() && !self.is_vertical)?;
        let mut packed = Layout { nodes: Vec::new(), height: MARGIN, ..self.clone() };
        for row in self.nodes.chunk_by(|one, other| one.cell.row == other.cell.row) {
            let columns = row[0].cell.column..=row[row.len() - 1].cell.column;
            let above =
                packed.nodes.iter().filter(|it| it.interior.sites.is_empty() || columns.contains(&it.cell.column));
            let below_last = packed.nodes.last().map_or(MARGIN, |last| last.bounds.y + PORT_Y + ROW_GAP);
            let y = above.map(|it| it.bounds.bottom() + ROW_GAP).fold(below_last, f64::max);
            for placed in row {
                packed.height = packed.height.max(y + placed.bounds.height + ROW_GAP);
                packed.nodes.push(PlacedNode { bounds: Bounds { y, ..placed.bounds }, ..placed.clone() });
            }
        }
        Some(packed)
    }

    /// These boxes, one below the other.
    pub(super) fn column(nodes: &[Node], edges: &[Edge], width: f64) -> Layout {
        let (left, gap, pitch) = (MARGIN - 4.0, GAP_MIN, width - 2.0 * MARGIN + 14.0);
        let (height, wires) = (MARGIN / 2.0, Vec::new());
        let mut layout =
            Layout { width, height, is_vertical: true, nodes: Vec::new(), wires, columns_max: 1, left, gap, pitch };
        for (row, node) in nodes.iter().enumerate() {
            let interior = Interior::still(node, pitch);
            let bounds = rect(left, layout.height, pitch, interior.height);
            layout.height = bounds.bottom() + if row + 1 < nodes.len() { GAP_MIN } else { ROW_GAP };
            layout.nodes.push(PlacedNode { node: node.clone(), bounds, cell: Cell { row, column: 0 }, interior });
        }
        let wire = |edge: &Edge| Some(Wire { edge: *edge, points: routing::route(&layout, *edge)?, label: None });
        layout.wires = edges.iter().filter_map(wire).collect();
        layout
    }

    pub(crate) fn node(&self, id: NodeId) -> Option<&PlacedNode> {
        self.nodes.iter().find(|placed| placed.node.id == id)
    }

    /// The cell that a box gets if it is dropped here.
    pub(crate) fn cell_at(&self, at: Point) -> Cell {
        let column = (((at.x - self.left + self.gap / 2.0) / self.pitch).max(0.0) as usize).min(self.columns_max - 1);
        let above = self.nodes.iter().rfind(|it| it.bounds.y - ROW_GAP / 2.0 <= at.y).or(self.nodes.first());
        let row = above.filter(|_| at.y < self.height - ROW_GAP / 2.0).map(|it| it.cell.row);
        Cell { row: row.unwrap_or_else(|| self.nodes.last().map_or(0, |last| last.cell.row + 1)), column }
    }

    /// Every box's cell after this one has moved, `with` these beside it. Any box in their way takes a cell that they
    /// have left. `None` if one would leave the grid.
    pub(crate) fn moved(&self, id: NodeId, to: Cell, with: &[NodeId]) -> Option<Cells> {
        let from = self.node(id)?.cell;
        let shifted = |cell: Cell| {
            let column = (cell.column + to.column).checked_sub(from.column).filter(|it| *it < self.columns_max)?;
            Some(Cell { row: (cell.row + to.row).checked_sub(from.row)?, column })
        };
        let (moving, others): (Vec<_>, Vec<_>) =
            self.nodes.iter().partition(|it| it.node.id == id || with.contains(&it.node.id));
        let mut cells: Cells = moving.iter().map(|it| Some((it.node.id, shifted(it.cell)?))).collect::<Option<_>>()?;
        let taken = Vec::from_iter(cells.values().copied());
        let mut vacated = moving.iter().map(|it| it.cell).filter(|cell| !taken.contains(cell));
        for other in others {
            cells.insert(other.node.id, if taken.contains(&other.cell) { vacated.next()? } else { other.cell });
        }
        // An empty row takes no room, so it gets no number.
        let rank = |row| (0..row).filter(|above| cells.values().any(|it| it.row == *above)).count();
        Some(cells.iter().map(|(id, cell)| (*id, Cell { row: rank(cell.row), ..*cell })).collect())
    }

    /// The first wire that leads to this box.
    pub(crate) fn input(&self, id: NodeId) -> Option<&Wire> {
        self.wires.iter().find(|wire| wire.edge.to == id)
    }

    /// The first wire that leaves this box, not counting failed records.
    pub(crate) fn output(&self, id: NodeId) -> Option<&Wire> {
        self.wires.iter().find(|wire| wire.edge.from == id && !wire.edge.carries_failures())
    }

    /// Where a new connection starts.
    pub(crate) fn port(&self, placed: &PlacedNode) -> Point {
        let has_neighbour = self.nodes.iter().any(|other| other.cell == Cell { column: 1, ..placed.cell });
        let is_fed_from_right = self
            .input(placed.node.id)
            .and_then(|it| it.points.last())
            .is_some_and(|end| end.x >= placed.bounds.right());
        match self.output(placed.node.id) {
            Some(wire) => wire.points[0],
            None if self.is_vertical && !has_neighbour => {
                point(placed.bounds.x + boxes::DROP_X, placed.bounds.bottom())
            }
            None => placed.side(!is_fed_from_right),
        }
    }
}

impl PlacedNode {
    pub(super) fn side(&self, is_right: bool) -> Point {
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
