//! Where a group's partitions stand, and where on them a moment is.

use std::ops::Range;

use kafka_lab_model::ids::{GroupIndex, PartitionId, Tick};
use kafka_lab_picture::frame::{Frame, GroupView, TapeId};

use super::{Layout, SizeClass};

/// A group over time: a row for each partition, under a row for its name and for who came and went.
#[derive(Clone, Debug, PartialEq)]
pub struct GroupPlace {
    pub group: GroupIndex,
    pub top: f64,
    /// Tops of the rows, by partition.
    pub lanes: Vec<(PartitionId, f64)>,
    pub bottom: f64,
    /// Where the lanes end. Their instruments are to the right of that.
    right: f64,
    window: Option<Range<Tick>>,
}

impl GroupPlace {
    /// One row for the group, and one for who comes and goes.
    const HEAD: f64 = 42.0;
    /// For the seconds under the rows.
    pub const FOOT: f64 = 20.0;
}

/// What a span of time is drawn on.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TimeAxis {
    pub from: Tick,
    pub until: Tick,
    pub left: f64,
    pub right: f64,
    pub lane_height: f64,
}

impl TimeAxis {
    /// Where a moment is; at an end, if it lies beyond.
    #[must_use]
    pub fn x(&self, at: Tick) -> f64 {
        let at = at.0.clamp(self.from.0, self.until.0);
        let share = f64_of(at - self.from.0) / f64_of((self.until.0 - self.from.0).max(1));
        self.left + share * (self.right - self.left)
    }

    #[must_use]
    pub fn shows(&self, at: Tick) -> bool {
        at >= self.from && at <= self.until
    }
}

#[expect(clippy::cast_precision_loss, reason = "milliseconds of a run, far fewer than 2^52")]
fn f64_of(ms: i64) -> f64 {
    ms as f64
}

impl Layout {
    #[must_use]
    pub fn lane_height(&self) -> f64 {
        if self.metrics.is_brief() { 16.0 } else { 22.0 }
    }

    pub(super) fn stack_groups(&mut self, frame: &Frame) {
        let side = (self.width_px * 0.2).floor();
        for GroupView { group, lanes, .. } in &frame.groups {
            let (top, edge) = (self.height_px, self.width_px - self.metrics.margin);
            let (mut y, mut right, mut placed) = (top + GroupPlace::HEAD, edge, Vec::new());
            for lane in lanes {
                let block = self.log_instruments(frame, &TapeId::Partition(lane.partition), side);
                if block.height > 0.0 {
                    right = edge - side - 6.0;
                }
                // The first lane's instrument may have a title, which serves as the column's heading.
                let lift = if placed.is_empty() { (block.height - self.lane_height()).clamp(0.0, 20.0) } else { 0.0 };
                let pitch = (self.lane_height() + self.metrics.pick(4.0, 1.0)).max(block.height - lift + 4.0);
                self.contents.add(block, edge - side, y - lift);
                placed.push((lane.partition, y));
                y += pitch + self.spacing.row_gap_px;
            }
            let bottom = y + GroupPlace::FOOT;
            let window = frame.picture.time_window.clone();
            self.groups.push(GroupPlace { group: *group, top, lanes: placed, bottom, right, window });
            self.height_px = bottom + self.metrics.gap + 4.0;
        }
    }

    /// The last 40 seconds, or less where there is less room. It moves on in steps, so that most of the time it is the
    /// end that moves, and not all that was.
    #[must_use]
    pub fn time_axis(&self) -> TimeAxis {
        const STEPS: i64 = 4;
        let (shown_ms, left) = match self.size {
            SizeClass::Phone => (24_000, self.metrics.margin + 20.0),
            SizeClass::Wide => (40_000, self.metrics.margin + 96.0),
        };
        let right = self.groups.iter().map(|group| group.right).fold(self.width_px, f64::min);
        if let Some(window) = self.groups.first().and_then(|group| group.window.as_ref()) {
            return TimeAxis { from: window.start, until: window.end, left, right, lane_height: self.lane_height() };
        }
        let step_ms = shown_ms / STEPS;
        let is_over_ms = (self.tick.0 - shown_ms + step_ms / 2).max(0);
        let from = Tick((is_over_ms + step_ms - 1) / step_ms * step_ms);
        TimeAxis { from, until: from.plus_ms(shown_ms), left, right, lane_height: self.lane_height() }
    }
}
