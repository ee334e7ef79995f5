//! The check that tests apply to a close-up.

use kafka_lab_view::close_up::CloseUp;

use super::fit;
use crate::kit::button::SLOT_PREFIX;
use crate::paint::shape::{Bounds, Shape, grow};

/// # Panics
/// At some size, a text or a slot collides with another, or leaves the picture.
pub fn assert_legible(close_up: &CloseUp) {
    let sizes = [
        (320.0, None),
        (390.0, None),
        (460.0, Some(560.0)),
        (807.0, Some(470.0)),
        (920.0, Some(620.0)),
        (1_440.0, Some(520.0)),
    ];
    for (size, has_slots) in sizes.into_iter().flat_map(|size| [(size, false), (size, true)]) {
        let (drawing, context) = (fit(close_up, size, has_slots), format!("at {size:?}:\n{}", close_up.describe()));
        let is_inside =
            |it: Bounds| it.x >= 0.0 && it.y >= 0.0 && it.right() <= drawing.width && it.bottom() <= drawing.height;
        assert!(drawing.width * drawing.scale <= size.0 + 0.5, "too wide {context}");
        let slots = drawing.shapes.iter().filter(|it| it.key.starts_with(SLOT_PREFIX));
        let slots = slots.filter_map(|it| Some((it.key.as_str(), it.first_rect()?.moved(it.at))));
        let texts: Vec<_> = drawing.shapes.iter().flat_map(Shape::text_bounds).chain(slots).collect();
        for (index, (text, bounds)) in texts.iter().enumerate() {
            assert!(is_inside(*bounds), "`{text}` is clipped {context}");
            let hit = texts[..index].iter().find(|(_, other)| other.overlaps(grow(*bounds, -0.1)));
            assert_eq!(hit, None, "`{text}` collides {context}");
        }
        for (index, button) in drawing.buttons.iter().enumerate() {
            let is_free = drawing.buttons[..index].iter().all(|it| !it.bounds.overlaps(grow(button.bounds, -0.1)));
            assert!(is_free && is_inside(button.bounds) && button.bounds.height >= 24.0, "{button:?} {context}");
        }
        for (index, shape) in drawing.shapes.iter().enumerate() {
            assert!(drawing.shapes[..index].iter().all(|it| it.key != shape.key), "two of {} {context}", shape.key);
        }
    }
}
