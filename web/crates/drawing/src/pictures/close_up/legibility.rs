//! The check that tests apply to a close-up.

use kafka_lab_view::actions::menu::Target;
use kafka_lab_view::close_up::CloseUp;

use super::fit;
use super::tight::Tightness;
use crate::paint::shape::{Bounds, Role, Shape, grow, point};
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
        (424.0, Some(568.0)),
        (863.0, Some(444.0)),
        (967.0, Some(682.0)),
        (460.0, Some(560.0)),
        (807.0, Some(470.0)),
        (920.0, Some(620.0)),
        (1_440.0, Some(520.0)),
    ];
    for (size, is_lesson) in sizes.into_iter().flat_map(|size| [(size, false), (size, true)]) {
        let (drawing, context) =
            (fit(close_up, size, is_lesson, Tightness::Full), format!("at {size:?}:\n{}", close_up.describe()));
        let is_inside =
            |it: Bounds| it.x >= 0.0 && it.y >= 0.0 && it.right() <= drawing.width && it.bottom() <= drawing.height;
        assert!(drawing.width * drawing.scale <= size.0 + 0.5, "too wide {context}");
        let slots = drawing.shapes.iter().filter(|it| matches!(it.role, Role::Slot(_)));
        let slots = slots.filter_map(|it| Some((it.key.as_str(), it.first_rect()?.moved(it.at))));
        let texts: Vec<_> = drawing.shapes.iter().flat_map(Shape::text_bounds).chain(slots).collect();
        for (index, (text, bounds)) in texts.iter().enumerate() {
            assert!(is_inside(*bounds), "`{text}` is clipped {context}");
            let hit = texts[..index].iter().find(|(_, other)| other.overlaps(grow(*bounds, -0.1)));
            assert_eq!(hit, None, "`{text}` collides {context}");
        }
        for (index, button) in drawing.buttons.iter().enumerate() {
            let is_free = drawing.buttons[..index]
                .iter()
                .all(|it| it.name != button.name && !it.bounds.overlaps(grow(button.bounds, -0.1)));
            assert!(is_free && is_inside(button.bounds) && button.bounds.height >= 24.0, "{button:?} {context}");
        }
        for (target, bounds) in &drawing.machines {
            let Target::Entity(entity) = target else { continue };
            let (Some(owner), area) = (endpoint(*entity), grow(*bounds, 0.1)) else { continue };
            let slot = drawing.shapes.iter().find(|shape| shape.role == Role::Slot(owner.into()));
            let is_on_it = slot
                .and_then(|slot| Some(slot.first_rect()?.moved(slot.at)))
                .is_some_and(|it| area.contains(point(it.x, it.y)) && area.contains(point(it.right(), it.bottom())));
            assert!(is_on_it || !drawing.has_slots, "{owner} lacks its slot {context}");
        }
        for (index, shape) in drawing.shapes.iter().enumerate() {
            assert!(drawing.shapes[..index].iter().all(|it| it.key != shape.key), "two of {} {context}", shape.key);
        }
    }
}
