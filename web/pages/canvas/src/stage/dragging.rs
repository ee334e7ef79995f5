//! Dragging a box, a connection from a box, or a new box from the palette. Each can also be done by pressing.

use kafka_lab_design::topology::{NodeId, NodeKind};
use leptos::ev::{self, PointerEvent};
use leptos::prelude::*;

use crate::board::Board;
use crate::diagram::{Layout, dragged_box, dragged_wire, marquee};
use crate::selection::Selection;
use web_drawing::paint::shape::{Bounds, Point, Shape, grow, point, rect};
use web_platform::dom::{bounds_of, find};
use web_platform::events::{closest, use_window_event};
use web_platform::focus::focus_without_scrolling;

/// A shorter movement is a press.
const THRESHOLD_PX: f64 = 10.0;

#[derive(Clone, Copy)]
pub(super) enum Dragged {
    Wire(NodeId),
    Box(NodeKind),
    Moved(NodeId),
    /// From this corner.
    Marquee(Point),
}

/// A handle that is copied freely. Points are in the window's coordinates.
#[derive(Clone, Copy)]
pub(super) struct Dragging {
    /// From the drawing's pixels to the window's.
    pub scale: Memo<f64>,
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

fn spanning(one: Point, other: Point) -> Bounds {
    rect(one.x.min(other.x), one.y.min(other.y), (one.x - other.x).abs(), (one.y - other.y).abs())
}

fn overlap(one: Bounds, other: Bounds) -> bool {
    one.x <= other.right() && other.x <= one.right() && one.y <= other.bottom() && other.y <= one.bottom()
}

impl Dragging {
    pub(super) fn new(board: Board, layout: Memo<Option<Layout>>, scale: Memo<f64>) -> Dragging {
        let dragging = Dragging { scale, pressed: StoredValue::default(), moving: RwSignal::default() };
        use_window_event(ev::pointermove, move |event| dragging.follow(board, position(&event)));
        use_window_event(ev::pointerup, move |event| dragging.release(board, layout, Some(position(&event))));
        use_window_event(ev::pointercancel, move |_| dragging.release(board, layout, None));
        dragging
    }

    pub(super) fn press(self, dragged: Dragged, event: &PointerEvent) {
        self.pressed.set_value((event.button() == 0).then(|| (dragged, position(event))));
    }

    /// Selects the arrow under the pointer, or starts a marquee.
    pub(super) fn press_background(self, board: Board, layout: &Layout, event: &PointerEvent) {
        let is_free = closest(event, "button, .design-control").is_none()
            && !board.player.is_watching()
            && board.blaming.asked.get().is_none();
        let Some(at) = on_drawing(position(event), layout).filter(|_| is_free) else { return };
        let is_near = |ends: &[Point]| overlap(spanning(ends[0], ends[1]), grow(spanning(at, at), THRESHOLD_PX));
        let arrow = layout.wires.iter().find(|wire| wire.points.windows(2).any(is_near)).map(|wire| wire.edge);
        board.editing.selection.set(Selection { boxes: Vec::new(), arrow });
        request_animation_frame(|| _ = find(".design").inspect(focus_without_scrolling));
        if event.pointer_type() == "mouse" {
            self.press(Dragged::Marquee(position(event)), event);
        }
    }

    fn follow(self, board: Board, at: Point) {
        let Some((dragged, start)) = self.pressed.get_value() else { return };
        if self.moving.get_untracked().is_none() {
            if (at.x - start.x).abs().max((at.y - start.y).abs()) < THRESHOLD_PX {
                return;
            }
            match dragged {
                Dragged::Wire(from) => board.start_connection(from),
                Dragged::Moved(node) => board.select_boxes(board.selected_with(node)),
                Dragged::Box(_) | Dragged::Marquee(_) => {}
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
            (Dragged::Marquee(from), _) => {
                let Some((layout, at)) = layout.get_untracked().zip(at) else { return };
                let area = on_drawing(from, &layout).zip(on_drawing(at, &layout)).map(|(from, to)| spanning(from, to));
                let boxes = layout.nodes.iter().filter(|it| area.is_some_and(|area| overlap(area, it.bounds)));
                board.select_boxes(boxes.map(|it| it.node.id).collect());
            }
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
            Dragged::Marquee(from) => marquee(spanning(on_drawing(from, layout)?, at)),
            Dragged::Moved(node) => dragged_box(layout.node(node)?.node.kind, at),
        })
    }
}
