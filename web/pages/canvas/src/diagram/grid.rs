//! Gives each box a cell. Records flow to the right and turn back at the edge, or downwards if there are two columns.

use std::collections::BTreeMap;

use kafka_lab_design::topology::{Edge, EdgeKind, Node, NodeId, NodeKind, Position as Cell};

/// Room for a source, a topic, a consumer and a destination, so that the first boxes move nothing.
const COLUMNS_MIN: usize = 4;
pub(super) const VERTICAL_COLUMNS: usize = 2;

struct Grid<'a> {
    nodes: &'a [Node],
    edges: &'a [Edge],
    /// A box is placed behind one of its inputs.
    parents: BTreeMap<NodeId, NodeId>,
    columns: usize,
    cells: Cells,
}

pub(super) type Cells = BTreeMap<NodeId, Cell>;

/// From a retry topic back to its group.
pub(super) fn is_return(edge: Edge) -> bool {
    edge.kind == EdgeKind::Retries && matches!(edge.from, NodeId::Topic(_))
}

fn holds_failures(node: &Node) -> bool {
    matches!(node.kind, NodeKind::DeadLetters | NodeKind::RetryTopic)
}

/// The length of the longest path to each box that has an input.
pub(super) fn ranks(edges: &[Edge]) -> BTreeMap<NodeId, usize> {
    let (mut ranks, mut has_grown) = (BTreeMap::new(), true);
    // Apart from the return wires, a design has no loops.
    while std::mem::take(&mut has_grown) {
        for edge in edges.iter().filter(|edge| !is_return(**edge)) {
            let rank = ranks.get(&edge.from).map_or(1, |rank| rank + 1);
            if ranks.get(&edge.to).is_none_or(|known| *known < rank) {
                ranks.insert(edge.to, rank);
                has_grown = true;
            }
        }
    }
    ranks
}

pub(super) fn arrange(nodes: &[Node], edges: &[Edge], columns: usize) -> Cells {
    let ranks = ranks(edges);
    let mut forward: Vec<_> = edges.iter().rev().filter(|it| it.from != NodeId::Gateway && !is_return(**it)).collect();
    // The last one wins, which is the first of the longest paths.
    forward.sort_by_key(|edge| ranks.get(&edge.from));
    let parents = forward.into_iter().map(|edge| (edge.to, edge.from)).collect();
    let mut grid = Grid { nodes, edges, parents, columns, cells: Cells::new() };
    while let Some((child, parent)) = nodes.iter().find_map(|node| Some((node.id, grid.likely_parent(node)?))) {
        grid.parents.insert(child, parent);
    }
    if grid.is_vertical() && nodes.iter().any(|node| node.id == NodeId::Gateway) {
        grid.cells.insert(NodeId::Gateway, Cell { row: 0, column: 1 });
    }
    let mut roots: Vec<_> = nodes.iter().map(|node| node.id).filter(|id| !grid.parents.contains_key(id)).collect();
    if grid.is_vertical() && !grid.cells.contains_key(&NodeId::Gateway) {
        // Short branches go first, so that their wires also point down.
        roots.sort_by_key(|id| !grid.feeds_another_branch(*id));
    }
    for root in roots {
        if !grid.cells.contains_key(&root) {
            grid.place(root, grid.cell_for_root(root), 1);
        }
    }
    grid.cells
}

/// Boxes keep their saved cells. The others get a free cell under the one that they would have had.
pub(super) fn restore(saved: &Cells, arranged: Cells) -> Cells {
    let mut cells = Cells::new();
    let (known, new): (Vec<_>, Vec<_>) = arranged.into_iter().partition(|(id, _)| saved.contains_key(id));
    for (id, mut cell) in known.into_iter().map(|(id, _)| (id, saved[&id])).chain(new) {
        while cells.values().any(|taken| *taken == cell) {
            cell.row += 1;
        }
        cells.insert(id, cell);
    }
    cells
}

impl<'a> Grid<'a> {
    fn feeds_another_branch(&self, id: NodeId) -> bool {
        self.edges.iter().any(|it| it.from == id && !is_return(*it) && self.parents.get(&it.to) != Some(&id))
            || self.children(id).iter().any(|child| self.feeds_another_branch(child.id))
    }

    fn is_fed(&self, id: NodeId) -> bool {
        matches!(id, NodeId::Source(_)) || self.parents.get(&id).is_some_and(|parent| self.is_fed(*parent))
    }

    /// An unconnected box waits where it will probably be connected, so that connecting it doesn't move it.
    fn likely_parent(&self, node: &Node) -> Option<NodeId> {
        let suits = |parent: &&Node| {
            let outputs = self.edges.iter().filter(|it| it.from == parent.id && !it.carries_failures());
            let children = self.children(parent.id).into_iter().filter(|child| !holds_failures(child));
            let mut outputs = outputs.map(|edge| edge.to).chain(children.map(|child| child.id));
            match (node.id, parent.id, parent.kind) {
                (NodeId::Relay, _, NodeKind::Database) => self.parents.get(&parent.id) == Some(&NodeId::SOURCE),
                (NodeId::Topic(_), NodeId::SOURCE, _) if self.nodes.iter().any(|it| it.id == NodeId::Relay) => false,
                (NodeId::Topic(_), NodeId::Source(_), _) => !outputs.any(|to| matches!(to, NodeId::Topic(_))),
                (NodeId::Topic(_), _, NodeKind::Relay | NodeKind::Processor | NodeKind::Join)
                | (NodeId::Worker(_), _, NodeKind::Topic | NodeKind::Table)
                | (NodeId::Destination(_), _, NodeKind::Consumer | NodeKind::ShareGroup) => outputs.next().is_none(),
                _ => false,
            }
        };
        let candidates = self.nodes.iter().filter(|_| !self.parents.contains_key(&node.id));
        candidates.filter(suits).map(|parent| parent.id).find(|parent| self.is_fed(*parent))
    }

    fn cell_for_root(&self, id: NodeId) -> Cell {
        let column = match id {
            NodeId::SOURCE if self.is_free(Cell { row: 0, column: 0 }) => return Cell { row: 0, column: 0 },
            _ if self.is_vertical() => return self.new_row(0),
            NodeId::Source(_) | NodeId::Gateway | NodeId::Cluster => 0,
            NodeId::Relay | NodeId::Topic(_) => 1,
            NodeId::Worker(_) => 2,
            NodeId::Destination(_) => self.cells.values().map(|cell| cell.column).fold(COLUMNS_MIN - 1, usize::max),
        };
        let (last, depth) = (self.new_row(column.min(self.columns - 1)), self.depth(id));
        let has_room = |row: &usize| {
            (last.column..=last.column + depth)
                .all(|column| column < self.columns && self.is_free(Cell { row: *row, column }))
        };
        Cell { row: (0..last.row).find(has_room).unwrap_or(last.row), ..last }
    }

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

    /// `direction` is 1 while records flow to the right, and -1 on the way back.
    fn place(&mut self, id: NodeId, cell: Cell, direction: isize) {
        self.cells.insert(id, cell);
        let ahead = cell.column.checked_add_signed(direction).filter(|column| *column < self.columns);
        let room = if direction > 0 { self.columns - 1 - cell.column } else { cell.column };
        let mut children = self.children(id);
        // A branch that turns back would cross the wires to any later ones.
        children.sort_by_key(|child| {
            let is_dead_end = holds_failures(child);
            let depth = self.depth(child.id);
            let length = if self.is_vertical() { depth } else { depth.saturating_sub(room) };
            (length, is_dead_end == (self.is_vertical() || ahead.is_none()))
        });
        for child in children {
            let is_leaf = self.depth(child.id) == 0;
            let is_dead_end = is_leaf && holds_failures(child);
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
            let diagonal = ahead.filter(|_| is_dead_end && !self.is_vertical()).map(|column| Cell { column, ..below });
            let next = wanted.into_iter().chain(diagonal).find(|cell| self.is_free(*cell)).unwrap_or_else(|| {
                // A branch to the right only has to clear the boxes on that side.
                let leftmost = if column > cell.column { column } else { 0 };
                Cell { row: self.rows_from(leftmost), column }
            });
            self.place(child.id, next, direction);
        }
    }
}
