//! What tests look at to find labels that collide or are clipped.

use super::Layout;
use crate::paint::shape::{Bounds, Plane, Shape, point};

/// All text, except what is scrolled out of view.
pub fn seen_texts(shapes: &[Shape], layout: &Layout) -> Vec<(String, Bounds)> {
    let gutter = layout.log_window().x;
    let mut texts = Vec::new();
    for shape in shapes {
        for (words, bounds) in shape.text_bounds() {
            let named = (format!("{}: {words}", shape.key), bounds);
            if shape.plane == Plane::Fixed {
                texts.push(named);
                continue;
            }
            let bounds = bounds.moved(point(-layout.scroll_px, 0.0));
            if bounds.x >= gutter && bounds.x < layout.log_window().right() {
                texts.push((named.0, bounds));
            }
        }
    }
    texts
}
