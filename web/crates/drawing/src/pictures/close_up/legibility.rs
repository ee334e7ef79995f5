//! The checks that tests apply to a close-up.

use kafka_lab_picture::close_up::CloseUp;
use kafka_lab_picture::cluster::Target;
use kafka_lab_play::actions;

use super::drawing::Drawing;
use super::fit;
use super::tight::Tightness;
use crate::kit::machine::FOLDED;
use crate::paint::shape::{Bounds, Role, Shape, collisions, grow, point};
use crate::paint::subject::endpoint;
use crate::paint::viewport::Viewport;

/// What a lesson draws on a stage of this size.
#[must_use]
pub fn lesson_picture(close_up: &CloseUp, size: (f64, Option<f64>)) -> (Vec<Shape>, Viewport) {
    let drawing = fit(close_up, size, true, Tightness::Full);
    (drawing.shapes, Viewport::scaled(drawing.width, drawing.height, drawing.scale))
}

/// # Panics
/// At some size, a text or a button collides with another, or leaves the picture, or a slot isn't on its machine.
pub fn assert_legible(close_up: &CloseUp) {
    let sizes = [
        (320.0, None),
        (390.0, None),
        (360.0, Some(296.0)),
        (424.0, Some(568.0)),
        (863.0, Some(444.0)),
        (967.0, Some(682.0)),
        (460.0, Some(560.0)),
        (807.0, Some(470.0)),
        (920.0, Some(620.0)),
        (1_440.0, Some(520.0)),
    ];
    for (size, is_lesson) in sizes.into_iter().flat_map(|size| [(size, false), (size, true)]) {
        let problems = problems_in(&fit(close_up, size, is_lesson, Tightness::Full), size.0);
        assert!(problems.is_empty(), "at {size:?}: {problems:#?}\n{}", close_up.describe());
    }
}

/// What keeps a lesson's picture from being whole in a box of this size.
#[must_use]
pub fn problems_in_box(close_up: &CloseUp, (width, height): (f64, f64)) -> Vec<String> {
    let drawing = fit(close_up, (width, Some(height)), true, Tightness::Full);
    let mut problems = problems_in(&drawing, width);
    if drawing.height * drawing.scale > height + 0.5 {
        problems.push(format!("it is {:.0} px high", drawing.height * drawing.scale));
    }
    for shape in &drawing.shapes {
        let elided = shape.texts().filter(|text| text.starts_with('…') || text.ends_with('…'));
        problems.extend(elided.map(|text| format!("`{text}` is elided")));
    }
    if drawing.shapes.iter().all(|it| it.key != "subject") {
        problems.push(format!("the subject, {:?}, isn't drawn", close_up.subject));
    }
    // Every machine of the full picture can still be selected, and one that the stop names isn't folded.
    let full = fit(close_up, (super::WIDTH_MAX, None), true, Tightness::Full);
    for button in full.buttons.iter().filter(|it| it.entity().and_then(endpoint).is_some()) {
        if drawing.buttons.iter().all(|it| it.target != button.target) {
            problems.push(format!("{} can't be selected", button.name));
        }
    }
    for shape in drawing.shapes.iter().filter(|it| it.class == FOLDED) {
        let name = shape.texts().next().unwrap_or_default();
        if close_up.mentions.includes(name) {
            problems.push(format!("{name} is named, but folded"));
        }
    }
    // What is neither a machine nor a wire has no card, so its button has to stay.
    let has_card = |target: actions::Target| target.node().is_some() || matches!(target, actions::Target::Link(_));
    for slot in full.shapes.iter().filter(|it| matches!(it.role, Role::Slot(target) if !has_card(target))) {
        if drawing.shapes.iter().all(|it| it.role != slot.role) {
            problems.push(format!("{} is missing", slot.key));
        }
    }
    problems
}

fn problems_in(drawing: &Drawing, width: f64) -> Vec<String> {
    let is_inside =
        |it: Bounds| it.x >= 0.0 && it.y >= 0.0 && it.right() <= drawing.width && it.bottom() <= drawing.height;
    let slots = drawing.shapes.iter().filter(|it| matches!(it.role, Role::Slot(_)));
    let slots = slots.filter_map(|it| Some((it.key.as_str(), it.first_rect()?.moved(it.at))));
    let texts = drawing.shapes.iter().flat_map(Shape::text_bounds).chain(slots).collect();
    let buttons = drawing.buttons.iter().map(|it| (it.name.as_str(), it.bounds)).collect();
    let mut problems = Vec::new();
    for things in [texts, buttons] {
        let things: Vec<(&str, Bounds)> = things;
        problems.extend(things.iter().filter(|it| !is_inside(it.1)).map(|(name, _)| format!("`{name}` is clipped")));
        // They may touch.
        problems.extend(collisions(&things.iter().map(|(name, area)| (name, grow(*area, -0.05))).collect::<Vec<_>>()));
    }
    if drawing.width * drawing.scale > width + 0.5 {
        problems.push("it is too wide".into());
    }
    for (index, button) in drawing.buttons.iter().enumerate() {
        if button.bounds.height < 24.0 || drawing.buttons[..index].iter().any(|it| it.name == button.name) {
            problems.push(format!("the button `{}` is too low, or isn't the only one", button.name));
        }
    }
    for (target, bounds) in drawing.machines.iter().filter(|_| drawing.has_slots) {
        let Target::Entity(entity) = target else { continue };
        let (Some(owner), area) = (endpoint(*entity), grow(*bounds, 0.1)) else { continue };
        let slot = drawing.shapes.iter().find(|shape| shape.role == Role::Slot(owner.into()));
        let is_on_it = slot
            .and_then(|slot| Some(slot.first_rect()?.moved(slot.at)))
            .is_some_and(|it| area.contains(point(it.x, it.y)) && area.contains(point(it.right(), it.bottom())));
        if !is_on_it {
            problems.push(format!("{owner} lacks its slot"));
        }
    }
    for (index, shape) in drawing.shapes.iter().enumerate() {
        if drawing.shapes[..index].iter().any(|it| it.key == shape.key) {
            problems.push(format!("there are two of {}", shape.key));
        }
    }
    problems
}
