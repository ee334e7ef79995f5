//! A close-up as a toy's stage.

use kafka_lab_content::picture::View;
use kafka_lab_picture::cluster::Target;
use kafka_lab_play::toy::Game;

use super::tight::Tightness;
use super::{Boxed, Fit};
use crate::kit::clearance::Obstacles;
use crate::paint::shape::{Bounds, Plane, Role, point};
use crate::paint::subject::endpoint;
use crate::paint::viewport::Viewport;
use crate::pictures::toy::{Slot, Stage};

/// At each side, for records on a wire that runs along the edge.
const EDGE: f64 = 5.0;

/// It keeps the `earlier` fit for as long as that has room. `None` if the toy has no close-up.
#[must_use]
pub fn toy_stage(game: &Game, area: Bounds, hidden_controls: &[usize], earlier: Option<Fit>) -> Option<Stage> {
    let close_up = game.close_up(View::close_up_named(game.toy().picture.close_up.as_deref()?)?);
    let size = point(area.width - 2.0 * EDGE, area.height);
    let boxed = Boxed { close_up: &close_up, size, is_lesson: false, toy: Some(game.toy()), hidden_controls };
    let mut fit = earlier.unwrap_or_else(|| boxed.fit(Tightness::Full));
    let mut drawing = boxed.draw(fit);
    if drawing.height * fit.scale > area.height + 0.5 {
        fit = boxed.fit(fit.tightness);
        drawing = boxed.draw(fit);
    }
    let drawing = drawing.centred(point(area.width / fit.scale, area.height / fit.scale));
    let viewport = Viewport::scaled(drawing.width, drawing.height.max(area.height / fit.scale), fit.scale);
    let trips = game.traffic().iter().filter_map(|message| drawing.trip(message)).collect();
    let mut slots = Vec::new();
    for button in &drawing.buttons {
        let node = if let Some(Target::Entity(entity)) = button.target { endpoint(entity) } else { None };
        slots.extend(node.map(|id| (Slot::Machine(id, None), button.bounds)));
    }
    let records = drawing.records.iter().map(|it| it.location).collect();
    let is_cramped = drawing.is_cramped;
    let obstacles = Obstacles::of(drawing.shapes.iter(), viewport);
    let mut shapes = Vec::new();
    // The fixed plane has a step's replays, which would be late here.
    for shape in drawing.shapes.into_iter().filter(|shape| shape.plane != Plane::Fixed) {
        match (shape.role, shape.first_rect()) {
            (Role::Control(index), Some(seat)) => slots.push((Slot::Control(index), seat.moved(shape.at))),
            _ => shapes.push(shape),
        }
    }
    Some(Stage {
        area,
        viewport,
        shapes,
        cursors: Vec::new(),
        trips,
        obstacles,
        slots,
        close_up: Some(fit),
        records,
        is_cramped,
    })
}
