//! A decision that is made by hand: what the rule knows, with the answer drawn into it.
//!
//! Every board has the same small size, which fits a phone, and is enlarged to its box. It also says where the page
//! lays real inputs over it.

mod clients;
mod parts;
mod replication;

use kafka_lab_model::seam::Question;
use kafka_lab_parts::round::{Answer, Board};
use leptos::prelude::*;
use web_platform::signals::set_if_changed;

use crate::host::{Host, Picture};
use crate::paint::shape::{Bounds, Plane, Shape, point, rect};
use crate::paint::viewport::Viewport;

pub const WIDTH: f64 = 360.0;
pub const HEIGHT: f64 = 274.0;
const SCALE_MAX: f64 = 2.0;

/// The place of an input for one of the answer's numbers.
#[derive(Clone, Debug, PartialEq)]
pub struct Input {
    pub field: usize,
    pub kind: InputKind,
    pub label: String,
    /// A slider's reach from its first value to its last.
    pub bounds: Bounds,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InputKind {
    Slider,
    Checkbox,
    /// It sets the field to this number.
    Radio(i64),
}

#[derive(Clone, Debug, Default)]
pub struct Drawing {
    pub shapes: Vec<Shape>,
    pub inputs: Vec<Input>,
}

/// The board must allow the answer.
#[must_use]
pub fn draw(board: &Board, Answer(numbers): &Answer) -> Drawing {
    let mut drawing = Drawing::default();
    match board.question() {
        Question::HighWatermark { .. } => replication::high_watermark(&mut drawing, board, numbers[0]),
        Question::ChooseLeader { .. } => replication::election(&mut drawing, board, numbers[0]),
        Question::HandleWrite { .. } => replication::write(&mut drawing, board, numbers[0]),
        Question::TruncateTo { .. } => replication::truncation(&mut drawing, board, numbers[0]),
        Question::KeepRecord { .. } => clients::cleaning(&mut drawing, board, numbers),
        Question::AssignPartitions { .. } => clients::assignment(&mut drawing, board, numbers),
        Question::CheckBatch { .. } => clients::batch(&mut drawing, board, numbers[0]),
        Question::ApplyRecord { .. } | Question::SegmentsToDelete { .. } | Question::PartitionForKey { .. } => {}
    }
    drawing
}

/// `inputs` gets the inputs' places in the box, in CSS pixels.
pub fn board_view(label: &'static str, shown: Memo<(Board, Answer)>, inputs: RwSignal<Vec<Input>>) -> AnyView {
    let picture = move |(width, height): (f64, Option<f64>)| {
        let scale = (width / WIDTH).min(SCALE_MAX).min(height.map_or(1.5, |height| height.floor() / HEIGHT));
        let room = point(width / scale, height.map_or(HEIGHT, |height| height.floor() / scale));
        let margin = point((room.x - WIDTH) / 2.0, (room.y - HEIGHT) / 2.0);
        let mut drawing = shown.with(|(board, answer)| draw(board, answer));
        // The rule needs all that is drawn, so the whole board is the picture's subject.
        let subject = Shape::new("subject".into(), point(0.0, 0.0), "is-subject");
        drawing.shapes.insert(0, subject.rect(rect(0.0, 0.0, WIDTH, HEIGHT), 0.0, "board-whole"));
        for shape in &mut drawing.shapes {
            (shape.at, shape.plane) = (shape.at + margin, Plane::Scrolled);
        }
        drawing.inputs.iter_mut().for_each(|input| input.bounds = input.bounds.moved(margin).scaled(scale));
        set_if_changed(inputs, drawing.inputs);
        let viewport = Viewport::scaled(room.x, room.y, scale);
        (Picture { shapes: drawing.shapes, viewport, ..Picture::default() }, None)
    };
    Host::animated().derived_view(label, picture, None)
}
