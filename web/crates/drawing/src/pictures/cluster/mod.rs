//! The cluster view: producers, brokers, controllers and groups, with records travelling between them.
//!
//! A `layout` places everything in a frame, and `layers` turn both into shapes for the host, which lays real
//! `buttons` over them.

mod buttons;
mod changes;
mod controller;
mod folding;
mod layers;
mod layout;
pub mod legibility;
#[cfg(test)]
mod tests;
mod turns;
mod view;

pub use controller::Selection;
pub use folding::folded;
pub use kafka_lab_picture::cluster::Entity;
pub use layout::Pin;
pub(crate) use layout::tone_class;
pub use turns::{Turn, Turns};
pub use view::ClusterView;

use kafka_lab_picture::cluster::ClusterFrame;

use crate::paint::svg_text;

/// A still picture as SVG text. It is taller than `height_px` if even its most compact layout doesn't fit.
#[must_use]
pub fn picture(frame: &ClusterFrame, width_px: f64, height_px: f64) -> String {
    let layout = layout::Layout::new(&frame.state, width_px, height_px);
    let mut shapes = layers::still(&frame.state, &layout);
    shapes.extend(layers::moving(frame, frame.now, &layout, true));
    svg_text::of_shapes(&shapes, layout.bounds, &frame.describe())
}

/// Whether some layout is no higher than this.
#[must_use]
pub fn fits(frame: &ClusterFrame, width_px: f64, height_px: f64) -> bool {
    layout::Layout::new(&frame.state, width_px, height_px).bounds.height <= height_px
}
