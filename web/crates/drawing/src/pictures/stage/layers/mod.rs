//! The layers of a stage, each a pure function of a frame and its layout.

pub mod annotations;
pub mod answer;
pub mod batches;
pub mod beside;
pub mod bodies;
pub mod cells;
pub mod compaction;
pub mod epochs;
pub mod isr;
pub mod load;
pub mod marks;
pub mod messages;
pub mod metadata;
pub mod parted;
pub mod readers;
pub mod readers_over_time;
pub mod ruler;
pub mod traffic;
pub mod truncation;
pub mod verdicts;
pub mod wires;

use std::sync::Arc;

use kafka_lab_picture::frame::{Frame, TapeId};

use super::layout::Layout;
use crate::paint::shape::Shape;

/// Draws one idea. Shapes of later layers lie over those of earlier ones.
pub type Layer = fn(&Frame, &Layout) -> Vec<Shape>;

/// What lies over the standard layers: one that knows more than the frame.
pub type More = Arc<dyn Fn(&Layout) -> Vec<Shape> + Send + Sync>;

/// What every stage shows, from the back to the front.
pub const STANDARD: &[Layer] = &[
    bodies::subject,
    machines,
    verdicts::layer,
    logs,
    traffic::lanes,
    bodies::contents,
    isr::layer,
    readers_over_time::layer,
    metadata::layer,
    answer::layer,
    wires::layer,
    messages::layer,
];

/// Wires lie under the machines, and their ports over them.
fn machines(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let (lines, ports) = wires::lines_and_ports(frame, layout);
    lines.into_iter().chain(bodies::boxes(frame, layout)).chain(ports).collect()
}

/// Everything that is placed by its offset.
fn logs(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    const LAYERS: [Layer; 12] = [
        ruler::layer,
        ruler::margin,
        epochs::layer,
        batches::layer,
        cells::layer,
        compaction::layer,
        parted::layer,
        annotations::layer,
        marks::layer,
        readers::layer,
        truncation::layer,
        epochs::stamps,
    ];
    layout.per_ruler(&|layout| LAYERS.iter().flat_map(|layer| layer(frame, layout)).collect())
}

/// All shapes of a frame at rest, back to front.
#[must_use]
pub fn draw(layers: &[Layer], frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes = shapes(layers, frame, layout);
    let flights = messages::place(&mut shapes, frame, layout, &|it| messages::resting_progress(it, frame.tick));
    messages::park(&mut shapes, &flights, layout);
    shapes
}

/// The same, before the messages have been placed.
#[must_use]
pub fn shapes(layers: &[Layer], frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes: Vec<Shape> = layers.iter().flat_map(|layer| layer(frame, layout)).collect();
    for target in shapes.iter_mut().filter_map(|shape| shape.target.as_mut()) {
        target.label = layout.naming().resolve(&target.label);
    }
    shapes
}

/// A tape's part in the keys of its shapes.
pub(super) fn tape_key(id: &TapeId) -> String {
    match id {
        TapeId::Broker(broker) => format!("b{broker}"),
        TapeId::Partition(partition) => partition.to_string(),
        TapeId::File(name) => format!("file:{name}"),
    }
}
