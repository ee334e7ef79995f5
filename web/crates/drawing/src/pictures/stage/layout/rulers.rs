//! Gives each partition its own ruler, so that logs of very different lengths all show their newest records.

use std::mem::take;

use kafka_lab_picture::frame::{Frame, TapeId};

use super::{Layout, drawn_end};
use crate::paint::shape::Shape;

impl Layout {
    /// Draws something that depends on offsets, once for each ruler.
    pub(in crate::pictures::stage) fn per_ruler(&self, draw: &dyn Fn(&Layout) -> Vec<Shape>) -> Vec<Shape> {
        self.own_rulers.as_ref().map_or_else(|| draw(self), |rulers| rulers.iter().flat_map(draw).collect())
    }

    /// The layout that has this log's offsets.
    pub(in crate::pictures::stage) fn ruler_of(&self, id: &TapeId) -> &Layout {
        self.own_rulers.iter().flatten().find(|ruler| ruler.tape_row(id).is_some()).unwrap_or(self)
    }

    /// Moves each log to the right, until it ends with the longest or its start is in view.
    pub(super) fn split_rulers(&mut self, frame: &Frame) {
        if self.own_rulers.take().is_none() {
            return;
        }
        // These grow with the number of logs, so the copies go without.
        let (rows, contents, fit) = (take(&mut self.tapes), take(&mut self.contents), take(&mut self.fit));
        let hidden_columns = ((self.content_width_px - self.width_px) / self.metrics.pitch).round() as i64;
        let spare = i64::from(self.flow.is_some());
        let rulers = rows.iter().filter_map(|row| {
            let live_end = drawn_end(frame, frame.tapes.iter().find(|tape| tape.id == row.id)?);
            let shift = (self.live_end.0 - spare - live_end.0).min(hidden_columns);
            let visible = (self.visible.start - shift).max(self.origin.0)..self.visible.end - shift;
            Some(Layout {
                origin: self.origin.plus(-shift),
                live_end,
                visible,
                tapes: vec![row.clone()],
                ..self.clone()
            })
        });
        self.own_rulers = Some(rulers.collect());
        (self.tapes, self.contents, self.fit) = (rows, contents, fit);
    }
}
