//! Programs at the left and the machines that check them at the right, or one above the other in a narrow picture.

use kafka_lab_picture::close_up::{Fence, Fences};

use super::super::drawing::{BAND, Drawing, MARGIN};
use crate::paint::shape::{Bounds, Point, point, rect};

pub(super) const CELL: f64 = 44.0;
/// From one wall to the next: room for a request that is stopped.
const WALL_PITCH: f64 = 76.0;

/// A picture that is this much narrower than it wants still has its programs at the left.
const SLACK: f64 = 90.0;

/// The height of a wide picture with a transaction, without its coordinator's lines.
const FULL_HEIGHT: f64 = 512.0;
/// The height of the input as a row.
pub(super) const INPUT_ROW: f64 = CELL + 12.0;

/// It is only enlarged for as long as it keeps this width.
pub(crate) fn width_wanted(fences: &Fences) -> f64 {
    if fences.transactions.is_empty() { 700.0 } else { 870.0 }
}

pub(super) struct Layout {
    pub is_wide: bool,
    pub is_low: bool,
    pub source: Bounds,
    pub input: Bounds,
    pub programs: Vec<Bounds>,
    pub output: Bounds,
    /// These three join the picture with the first transaction.
    pub coordinator: Bounds,
    pub group: Bounds,
    pub reader: Bounds,
    pub has_transactions: bool,
    pub height: f64,
    has_epoch: bool,
}

impl Layout {
    pub(super) fn new(fences: &Fences, drawing: &Drawing) -> Self {
        let Drawing { width, has_slots, room, .. } = *drawing;
        let (is_wide, has_transactions, count) =
            (width >= width_wanted(fences) - SLACK, !fences.transactions.is_empty(), fences.programs.len());
        let lines = 16.0 * fences.transactions.len() as f64;
        // On a small laptop, the input is a row and the transaction's coordinator a band.
        let is_low = is_wide && has_transactions && room < FULL_HEIGHT + lines;
        let left = if is_wide { 326.0 } else { 34.0 };
        let right = width
            - MARGIN
            - match (has_transactions, is_wide) {
                (false, _) => 0.0,
                (true, true) => 122.0,
                (true, false) => 10.0,
            };
        let row = |y, height| rect(left, y, right - left, height);
        let input = row(if is_wide { 4.0 } else { BAND + 20.0 }, if is_low { INPUT_ROW } else { 96.0 });
        let program_height = if has_slots || has_transactions { 140.0 } else { 80.0 };
        let programs = Vec::from_iter((0..count).map(|index| match is_wide {
            true => rect(24.0, if is_low { 104.0 } else { 192.0 } + 162.0 * index as f64, 158.0, program_height),
            false => {
                let pitch = (width - 2.0 * MARGIN + 6.0) / count.max(2) as f64;
                rect(MARGIN + pitch * index as f64, input.bottom() + 18.0, pitch - 6.0, program_height)
            }
        }));
        let output = row(input.bottom() + if is_wide { 14.0 } else { program_height + 104.0 }, 192.0);
        let coordinator =
            if is_low { row(output.bottom() + 20.0, 30.0) } else { row(output.bottom() + 28.0, BAND + 8.0 + lines) };
        let group = row(coordinator.bottom() + if is_low { 6.0 } else { 12.0 }, 118.0);
        let source_y = if is_low { input.center().y - BAND / 2.0 } else { input.y + 48.0 };
        let reader = match is_wide {
            true => rect(right + 20.0, output.y, 102.0, 232.0),
            false => row(group.bottom() + 12.0, 106.0),
        };
        let bottom = if has_transactions { group.bottom().max(reader.bottom()) } else { output.bottom() };
        Layout {
            is_wide,
            is_low,
            source: if is_wide { rect(24.0, source_y, 262.0, BAND) } else { rect(MARGIN, 2.0, 262.0, BAND) },
            height: programs.iter().map(|it| it.bottom()).fold(bottom, f64::max) + if is_low { 4.0 } else { MARGIN },
            has_epoch: fences.gates.iter().any(|it| it.fence == Fence::Epoch),
            input,
            programs,
            output,
            coordinator,
            group,
            reader,
            has_transactions,
        }
    }

    /// Where offsets, or records, enter the machine that checks them.
    pub(super) fn entrance(&self, is_offset: bool) -> Point {
        point(self.output.x, if is_offset { self.group.y + 86.0 } else { self.output.y + 122.0 })
    }

    pub(super) fn wall(&self, fence: Fence) -> Point {
        let walls_before = f64::from(u8::from(fence == Fence::Sequence && self.has_epoch));
        self.entrance(fence == Fence::Generation) + point(WALL_PITCH * (walls_before + 1.0) - 6.0, 0.0)
    }

    /// The area of the output's records.
    pub(super) fn log(&self) -> Bounds {
        let at = self.wall(Fence::Sequence) + point(20.0, -CELL / 2.0);
        rect(at.x, at.y, self.output.right() - 14.0 - at.x, CELL)
    }

    /// Where the wire for a program's offsets, or records, leaves it.
    pub(super) fn port(&self, program: Bounds, is_offset: bool) -> Point {
        match self.is_wide {
            true => point(program.right(), program.y + if is_offset { 126.0 } else { 44.0 }),
            false => point(program.center().x + if is_offset { -12.0 } else { 12.0 }, program.bottom()),
        }
    }

    /// The centre of a request that is on its wire.
    pub(super) fn on_wire(&self, program: Bounds, is_offset: bool) -> Point {
        self.port(program, is_offset) + if self.is_wide { point(58.0, 0.0) } else { point(0.0, 50.0) }
    }

    pub(super) fn pending(&self) -> Bounds {
        rect(self.group.right() - CELL - 18.0, self.entrance(true).y - CELL / 2.0, CELL, CELL)
    }
}
