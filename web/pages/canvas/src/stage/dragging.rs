//! Dragging a box, a connection from a box, or a new box from the palette. Each can also be done by pressing.

use kafka_lab_design::topology::{NodeId, NodeKind};
use leptos::ev::{self, PointerEvent};
use leptos::prelude::*;

use crate::board::Board;
use crate::diagram::{Layout, dragged_box, dragged_wire};
use web_drawing::stage::shape::{Point, Shape, point};
use web_platform::dom::bounds_of;
use web_platform::events::use_window_event;

/// A shorter movement is a press.
const THRESHOLD_PX: f64 = 10.0;

#[derive(Clone, Copy)]
pub(super) enum Dragged {
    Wire(NodeId),
    Box(NodeKind),
    Moved(NodeId),
}

/// A handle that is copied freely. Points are in the window's coordinates.
#[derive(Clone, Copy, Default)]
pub(super) struct Dragging {
    pressed: StoredValue<Option<(Dragged, Point)>>,
    moving: RwSignal<Option<(Dragged, Point)>>,
}

fn position(event: &PointerEvent) -> Point {
    point(event.client_x().into(), event.client_y().into())
}

fn on_drawing(at: Point, layout: &Layout) -> Option<Point> {
    let drawing = bounds_of(".design-canvas")?;
    let scale = layout.width / drawing.width();
    Some(point((at.x - drawing.x()) * scale, (at.y - drawing.y()) * scale))
}

impl Dragging {
    pub(super) fn new(board: Board, layout: Memo<Option<Layout>>) -> Dragging {
        let dragging = Dragging::default();
        use_window_event(ev::pointermove, move |event| dragging.follow(board, position(&event)));
        use_window_event(ev::pointerup, move |event| dragging.release(board, layout, Some(position(&event))));
        use_window_event(ev::pointercancel, move |_| dragging.release(board, layout, None));
        dragging
    }

    pub(super) fn press(self, dragged: Dragged, event: &PointerEvent) {
        self.pressed.set_value((event.button() == 0).then(|| (dragged, position(event))));
    }

    fn follow(self, board: Board, at: Point) {
        let Some((dragged, start)) = self.pressed.get_value() else { return };
        if self.moving.get_untracked().is_none() {
            if (at.x - start.x).abs().max((at.y - start.y).abs()) < THRESHOLD_PX {
                return;
            }
            match dragged {
                Dragged::Wire(from) => board.start_connection(from),
                Dragged::Moved(_) => _ = board.dismiss(),
                Dragged::Box(_) => {}
            }
        }
        self.moving.set(Some((dragged, at)));
    }

    fn release(self, board: Board, layout: Memo<Option<Layout>>, at: Option<Point>) {
        self.pressed.set_value(None);
        let Some((dragged, _)) = self.moving.get_untracked() else { return };
        self.moving.set(None);
        let under = |selector| document().element_from_point(at?.x as f32, at?.y as f32)?.closest(selector).ok()?;
        let name = under("[data-node]").and_then(|element| element.get_attribute("data-node"));
        let target = board.system.get_untracked().nodes().into_iter().find(|node| Some(node.id.to_string()) == name);
        // Escape may have cancelled the connection.
        match (dragged, board.editing.connecting.get_untracked().zip(target)) {
            (Dragged::Box(kind), _) => _ = under(".design-area").map(|_| board.add(kind)),
            (Dragged::Moved(node), _) => {
                let Some(layout) = under(".canvas-stage").and(layout.get_untracked()) else { return };
                let cell = at.and_then(|at| on_drawing(at, &layout)).map(|at| layout.cell_at(at));
                if cell != layout.node(node).map(|placed| placed.cell) {
                    board.move_to(&layout, node, cell);
                }
            }
            (Dragged::Wire(_), Some((from, to))) if from != to.id => board.connect(from, to.id),
            (Dragged::Wire(_), _) => board.editing.connecting.set(None),
        }
    }

    pub(super) fn shape(self, board: Board, layout: &Layout) -> Option<Shape> {
        let (dragged, at) = self.moving.get()?;
        let at = on_drawing(at, layout)?;
        Some(match dragged {
            Dragged::Wire(_) => dragged_wire(layout.port(layout.node(board.editing.connecting.get()?)?), at),
            Dragged::Box(kind) => dragged_box(kind, at),
            Dragged::Moved(node) => dragged_box(layout.node(node)?.node.kind, at),
        })
    }
}
