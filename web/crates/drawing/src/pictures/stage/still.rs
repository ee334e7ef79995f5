//! A stage as SVG text, for prerendering and tests.

use kafka_lab_picture::frame::Frame;

use super::layers::{self, Layer};
use super::layout::{Layout, View};
use crate::paint::shape::Bounds;
use crate::paint::svg_text::document;

/// The whole picture of a frame on a stage of the view's size.
#[must_use]
pub fn picture(layers: &[Layer], frame: &Frame, view: &View, label: &str) -> String {
    of_layout(layers, frame, &Layout::of(frame, view), label)
}

/// In the layout's own units, so it isn't enlarged.
#[must_use]
pub fn of_layout(layers: &[Layer], frame: &Frame, layout: &Layout, label: &str) -> String {
    let shapes = layers::draw(layers, frame, layout);
    let viewport = Bounds { x: layout.scroll_px, y: 0.0, width: layout.width_px, height: layout.height_px };
    document(&shapes, viewport, Some(layout.clip_window()), label)
}

#[cfg(test)]
mod tests;
