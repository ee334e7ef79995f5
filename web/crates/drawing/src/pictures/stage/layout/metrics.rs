//! The sizes that a picture is drawn with, before it is scaled.

use kafka_lab_picture::frame::{Frame, TapeId};

use super::Detail;
use crate::paint::shape::{Bounds, TextStyle, rect};
use crate::paint::text::width_px;

/// Chosen by the stage's own width.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SizeClass {
    /// Under 560 px: a phone, an embedded frame (the smallest supported is 360), or one of a pair.
    Phone,
    Wide,
}

impl SizeClass {
    #[must_use]
    pub fn of_width(width_px: f64) -> Self {
        if width_px < 560.0 { SizeClass::Phone } else { SizeClass::Wide }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Metrics {
    /// Only a compact picture has one.
    pub detail: Option<Detail>,
    pub cell_width: f64,
    pub cell_height: f64,
    /// From one offset's column to the next.
    pub pitch: f64,
    /// Where the first offset's column begins when nothing is scrolled.
    pub tape_x: f64,
    /// Left and right of all bodies.
    pub margin: f64,
    /// The width of the clients' columns to the left and right of the brokers, or 0.
    pub flanks: [f64; 2],
    /// The room for wires to the left and right of the brokers.
    pub gutters: [f64; 2],
    /// From the logs' right end to the picture's edge.
    pub log_inset: f64,
    /// From the edge of a body, or of its band, to its first record.
    pub body_inset: f64,
    /// The height of a machine's band.
    pub band: f64,
    /// The space between two rows of bodies that send each other messages.
    pub channel: f64,
    /// Between other neighbours.
    pub gap: f64,
    pub ruler: f64,
    pub flag_row: f64,
    /// Under the cells: epochs and, on a phone, readers too.
    pub epoch_row: f64,
}

impl Metrics {
    /// A compact picture that is narrower has no slots. A machine's buttons appear when it is selected.
    pub(super) const SLOTS_MIN_PX: f64 = 600.0;

    /// The first value in a roomy picture, and the second in a compact one.
    pub(crate) fn pick<T>(&self, roomy: T, compact: T) -> T {
        if self.detail.is_some() { compact } else { roomy }
    }

    pub(crate) fn is_brief(&self) -> bool {
        self.detail >= Some(Detail::Brief)
    }

    pub(super) fn compact(detail: Detail, width_px: f64) -> Self {
        let is_wide = width_px >= Self::SLOTS_MIN_PX;
        let (cell_width, cell_height) = match detail {
            Detail::Full => (40.0, 38.0),
            _ if detail >= Detail::SmallRecords => (34.0, 24.0),
            _ => (if is_wide { 40.0 } else { 34.0 }, 32.0),
        };
        Metrics {
            detail: Some(detail),
            cell_width,
            cell_height,
            pitch: cell_width + 3.0,
            margin: if is_wide { 18.0 } else { 5.0 },
            gutters: if is_wide { [64.0, 30.0] } else { [23.0, 11.0] },
            body_inset: 9.0,
            band: if is_wide { 30.0 } else { 26.0 },
            channel: 16.0,
            gap: 5.0,
            ruler: 12.0,
            epoch_row: 17.0,
            ..Metrics::of(SizeClass::Phone)
        }
    }

    /// The side of a record that travels small. Its lane is 3 px higher.
    pub(crate) fn traveller_px(&self) -> f64 {
        self.pick(13.0, 10.0)
    }

    /// The same in a step, where it has to fit into the gap above a log.
    pub(crate) fn gap_lane_px(&self) -> f64 {
        self.pick(8.0, 6.0)
    }

    /// A record at the origin.
    pub(crate) fn cell(&self) -> Bounds {
        rect(0.0, 0.0, self.cell_width, self.cell_height)
    }

    /// Widens cells to the frame's longest key, up to three times, if the frame asks for it.
    pub(super) fn fitted(self, frame: &Frame) -> Self {
        const PADDING: f64 = 8.0;
        let is_internal = |id: &TapeId| matches!(id, TapeId::Partition(partition) if partition.topic.is_internal());
        let tapes = frame.tapes.iter().filter(|tape| frame.picture.fits_records && !is_internal(&tape.id));
        let keys = tapes.flat_map(|tape| &tape.cells).filter_map(|cell| cell.key.as_deref());
        // Kafka's own records have longer keys than a compact cell holds.
        let has_internal = frame.tapes.iter().any(|tape| is_internal(&tape.id));
        let least = if has_internal { self.pick(self.cell_width, 50.0) } else { self.cell_width };
        let needed = keys.map(|key| width_px(key, TextStyle::Small).ceil() + PADDING).fold(least, f64::max);
        let cell_width = needed.min(3.0 * self.cell_width);
        // A travelling record has to get past the start of a log.
        let body_inset = self.body_inset + if frame.picture.flow.is_some() { 2.0 } else { 0.0 };
        Metrics { cell_width, pitch: self.pitch - self.cell_width + cell_width, body_inset, ..self }
    }

    /// For a wide picture that is short of height.
    pub(super) fn dense() -> Self {
        let Metrics { margin, gutters, log_inset, epoch_row, .. } = Metrics::of(SizeClass::Wide);
        Metrics {
            margin,
            gutters,
            log_inset,
            epoch_row,
            cell_width: 45.0,
            cell_height: 38.0,
            pitch: 49.0,
            ..Metrics::of(SizeClass::Phone)
        }
    }

    pub(super) fn of(size: SizeClass) -> Self {
        match size {
            SizeClass::Wide => Metrics {
                detail: None,
                body_inset: 14.0,
                cell_width: 50.0,
                cell_height: 48.0,
                pitch: 55.0,
                tape_x: 32.0,
                margin: 18.0,
                flanks: [0.0; 2],
                gutters: [84.0, 40.0],
                log_inset: 18.0,
                band: 36.0,
                channel: 36.0,
                gap: 12.0,
                ruler: 15.0,
                flag_row: 20.0,
                epoch_row: 20.0,
            },
            SizeClass::Phone => Metrics {
                detail: None,
                body_inset: 14.0,
                cell_width: 41.0,
                cell_height: 40.0,
                pitch: 44.0,
                tape_x: 20.0,
                margin: 8.0,
                flanks: [0.0; 2],
                gutters: [44.0, 14.0],
                log_inset: 8.0,
                band: 32.0,
                channel: 26.0,
                gap: 8.0,
                ruler: 14.0,
                flag_row: 17.0,
                epoch_row: 15.0,
            },
        }
    }
}
