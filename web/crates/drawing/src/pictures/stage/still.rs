//! A stage as SVG text, for prerendering and tests.

use kafka_lab_view::frame::Frame;

use super::layers::{self, Layer};
use super::layout::{Layout, View};
use crate::paint::shape::Bounds;
use crate::paint::svg_text::document;

/// The whole picture of a frame on a stage of the view's size.
#[must_use]
pub fn picture(layers: &[Layer], frame: &Frame, view: &View, label: &str) -> String {
    let layout = Layout::of(frame, view);
    let shapes = layers::draw(layers, frame, &layout);
    let viewport = Bounds { x: layout.scroll_px, y: 0.0, width: layout.width_px, height: layout.height_px };
    document(&shapes, viewport, Some(layout.clip_window()), label)
}

#[cfg(test)]
mod tests;
