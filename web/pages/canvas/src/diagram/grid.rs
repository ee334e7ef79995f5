//! Gives each box a cell. Records flow to the right and turn back at the edge, or downwards if there are two columns.

use std::collections::BTreeMap;

use kafka_lab_design::topology::{Edge, Node, NodeId, NodeKind};

/// Room for a source, a topic, a consumer and a destination, so that the first boxes move nothing.
const COLUMNS_MIN: usize = 4;
pub(super) const VERTICAL_COLUMNS: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Cell {
    pub row: usize,
    pub column: usize,
}

struct Grid<'a> {
    nodes: &'a [Node],
    parents: BTreeMap<NodeId, NodeId>,
    columns: usize,
    cells: BTreeMap<NodeId, Cell>,
}

pub(super) fn arrange(nodes: &[Node], edges: &[Edge], columns: usize) -> BTreeMap<NodeId, Cell> {
    let parents = edges.iter().filter(|edge| edge.from != NodeId::Gateway).map(|edge| (edge.to, edge.from)).collect();
    let mut grid = Grid { nodes, parents, columns, cells: BTreeMap::new() };
    while let Some((child, parent)) = nodes.iter().find_map(|node| Some((node.id, grid.likely_parent(node)?))) {
        grid.parents.insert(child, parent);
    }
    if grid.is_vertical() && nodes.iter().any(|node| node.id == NodeId::Gateway) {
        grid.cells.insert(NodeId::Gateway, Cell { row: 0, column: 1 });
    }
    grid.place(NodeId::Source, Cell { row: 0, column: 0 }, 1);
    for node in nodes {
        if !grid.cells.contains_key(&node.id) && !grid.parents.contains_key(&node.id) {
            grid.place(node.id, grid.cell_for_root(node.id), 1);
        }
    }
    grid.cells
}

impl<'a> Grid<'a> {
    fn is_vertical(&self) -> bool {
        self.columns <= VERTICAL_COLUMNS
    }

    fn children(&self, parent: NodeId) -> Vec<&'a Node> {
        self.nodes.iter().filter(|node| self.parents.get(&node.id) == Some(&parent)).collect()
    }

    /// How many boxes follow this one on its longest path.
    fn depth(&self, id: NodeId) -> usize {
        self.children(id).iter().map(|child| 1 + self.depth(child.id)).max().unwrap_or(0)
    }

    fn is_fed(&self, id: NodeId) -> bool {
        id == NodeId::Source || self.parents.get(&id).is_some_and(|parent| self.is_fed(*parent))
    }

    /// An unconnected box waits where it will probably be connected, so that connecting it doesn't move it.
    fn likely_parent(&self, node: &Node) -> Option<NodeId> {
        let suits = |parent: &&Node| {
            let children = self.children(parent.id);
            let is_open = children.iter().all(|child| child.kind == NodeKind::DeadLetters);
            match (node.id, parent.kind) {
                (NodeId::Relay, NodeKind::Database) => self.parents.get(&parent.id) == Some(&NodeId::Source),
                (NodeId::Topic(_), NodeKind::Source) => parent.id == NodeId::Source && self.lacks_first_hop(),
                (NodeId::Topic(_), NodeKind::Relay | NodeKind::Processor)
                | (NodeId::Worker(_), NodeKind::Topic | NodeKind::Table)
                | (NodeId::Destination(_), NodeKind::Consumer | NodeKind::ShareGroup) => is_open,
                _ => false,
            }
        };
        let candidates = self.nodes.iter().filter(|_| !self.parents.contains_key(&node.id));
        candidates.filter(suits).map(|parent| parent.id).find(|parent| self.is_fed(*parent))
    }

    fn lacks_first_hop(&self) -> bool {
        self.nodes.iter().all(|node| node.id != NodeId::Relay)
            && !self.children(NodeId::Source).iter().any(|child| matches!(child.id, NodeId::Topic(_)))
    }

    fn is_free(&self, cell: Cell) -> bool {
        self.cells.values().all(|taken| *taken != cell)
    }

    fn new_row(&self, column: usize) -> Cell {
        Cell { row: self.rows_from(0), column }
    }

    /// How many rows are in use in this column and to its right.
    fn rows_from(&self, column: usize) -> usize {
        self.cells.values().filter(|cell| cell.column >= column).map(|cell| cell.row + 1).max().unwrap_or(0)
    }

    fn cell_for_root(&self, id: NodeId) -> Cell {
        let column = match id {
            _ if self.is_vertical() => return self.new_row(0),
            NodeId::Source | NodeId::Gateway | NodeId::Cluster => 0,
            NodeId::Relay | NodeId::Topic(_) => 1,
            NodeId::Worker(_) => 2,
            NodeId::Destination(_) => self.cells.values().map(|cell| cell.column).fold(COLUMNS_MIN - 1, usize::max),
        };
        let last = self.new_row(column.min(self.columns - 1));
        let mut above = (0..last.row).map(|row| Cell { row, ..last });
        above.find(|cell| self.depth(id) == 0 && self.is_free(*cell)).unwrap_or(last)
    }

    /// `direction` is 1 while records flow to the right, and -1 on the way back.
    fn place(&mut self, id: NodeId, cell: Cell, direction: isize) {
        self.cells.insert(id, cell);
        let ahead = cell.column.checked_add_signed(direction).filter(|column| *column < self.columns);
        let room = if direction > 0 { self.columns - 1 - cell.column } else { cell.column };
        let mut children = self.children(id);
        // A branch that turns back would cross the wires to any later ones.
        children.sort_by_key(|child| {
            let is_dead_end = child.kind == NodeKind::DeadLetters;
            let depth = self.depth(child.id);
            let length = if self.is_vertical() { depth } else { depth.saturating_sub(room) };
            (length, is_dead_end == (self.is_vertical() || ahead.is_none()))
        });
        for child in children {
            let is_leaf = self.depth(child.id) == 0;
            let is_dead_end = is_leaf && child.kind == NodeKind::DeadLetters;
            let is_end = is_dead_end || is_leaf && matches!(child.id, NodeId::Destination(_));
            let below = Cell { row: cell.row + 1, ..cell };
            let (wanted, column, direction) = match ahead {
                _ if self.is_vertical() => (is_end.then_some(Cell { column: 1, ..cell }), 0, 1),
                // A long branch that has lost its row to a sibling turns back early, which saves rows.
                Some(column)
                    if room == 1
                        && self.depth(child.id) > 1
                        && !self.is_free(Cell { column, ..cell })
                        && self.is_free(below) =>
                {
                    (Some(below), cell.column, -direction)
                }
                Some(column) if !is_dead_end => (Some(Cell { column, ..cell }), column, direction),
                _ => (is_leaf.then_some(below), cell.column, -direction),
            };
            let next = wanted.filter(|cell| self.is_free(*cell)).unwrap_or_else(|| {
                // A branch to the right only has to clear the boxes on that side.
                let leftmost = if column > cell.column { column } else { 0 };
                Cell { row: self.rows_from(leftmost), column }
            });
            self.place(child.id, next, direction);
        }
    }
}
