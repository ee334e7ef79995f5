//! Which part of long logs is in view.

use std::ops::Range;

use kafka_lab_model::ids::Offset;
use kafka_lab_picture::frame::picture::Annotation;
use kafka_lab_picture::frame::{Frame, Tape};

use super::{Detail, Layout, View, drawn_end};
use crate::kit::record::TWO_LINES;
use crate::paint::shape::TextStyle;
use crate::paint::text::width_px;
use crate::pictures::stage::layers::marks;

/// Columns that stay on the ruler before a log that does not begin at 0, where not all have room: where something was,
/// one sees that it was.
const RUINS: i64 = 4;
/// Columns that are drawn outside of what can be seen, at each side.
const MARGIN_COLUMNS: i64 = 24;
/// A compact picture shows at least this many columns of a long log, if it can.
const COLUMNS_MIN: i64 = 6;
/// Where traffic flows, at least this many are in view.
const FLOW_COLUMNS_MIN: u32 = 4;
/// The narrowest record that holds a key of three letters.
const CELL_MIN_PX: f64 = 26.0;
/// A record doesn't grow beyond this for its value.
const CELL_MAX_PX: f64 = 160.0;
/// Records widen for their values as long as this many are in view, in a roomy picture and in a compact one.
const WIDE_COLUMNS_MIN: [i64; 2] = [8, 4];

/// The offsets that a step points at, and those of its readers.
fn marked_offsets<'a>(frame: &'a Frame, tape: &'a Tape) -> impl Iterator<Item = Range<Offset>> + 'a {
    let annotated = frame.picture.annotations_of(&tape.id).map(|annotation| match annotation {
        // The end of a long stretch says more than its start.
        Annotation::Span { offsets, .. } | Annotation::Region { offsets, .. } => {
            offsets.start.max(offsets.end.plus(-RUINS))..offsets.end
        }
        Annotation::Replacement { old, new, .. } => *old..new.plus(1),
        Annotation::Truncation { at, .. } => at.plus(-1)..drawn_end(frame, tape),
        Annotation::Cut { at, .. }
        | Annotation::Stamp { at, .. }
        | Annotation::Ring { at, .. }
        | Annotation::EpochEnd { at }
        | Annotation::Ghost { at, .. } => *at..at.plus(1),
    });
    let readers = tape.marks.iter().filter(|mark| !frame.picture.quiet.contains(&mark.consumer.into()));
    annotated.chain(readers.map(|mark| mark.offset..mark.offset.plus(1)))
}

/// The least width at which a record's texts and stamps are whole.
fn narrowest_cell_px(frame: &Frame, gap: f64) -> f64 {
    let cells = frame.tapes.iter().flat_map(|tape| &tape.cells).filter(|_| frame.picture.fits_records);
    let keys = cells.filter_map(|cell| cell.key.as_ref()).map(|key| width_px(key, TextStyle::Small) + 3.0);
    let stamps = frame.picture.annotations.iter().flat_map(|(_, annotation)| match annotation {
        Annotation::Stamp { lines, .. } => &lines[..],
        _ => &[],
    });
    let stamps = stamps.map(|line| width_px(line, TextStyle::Small) + 1.0 - gap);
    // Kafka's own records have words for values.
    let least = match frame.tapes.iter().any(marks::is_kafkas_own) {
        true => 34.0,
        false if frame.picture.has_epoch_stamps => 28.0,
        false => CELL_MIN_PX,
    };
    keys.chain(stamps).fold(least, f64::max).ceil()
}

impl Layout {
    /// The offsets that a compact picture tries to keep in view: whatever is marked, and where replicas differ.
    fn offsets_of_interest(&self, frame: &Frame) -> Option<Range<Offset>> {
        let marked = frame.tapes.iter().flat_map(|tape| marked_offsets(frame, tape));
        let replicas = frame.tapes.iter().filter(|_| !frame.has_lanes() && frame.tapes.len() > 1);
        let ends = replicas.map(|tape| tape.parts_at.unwrap_or(tape.log_end).plus(-1)..tape.log_end);
        let named = frame.tapes.iter().filter(|tape| marks::has_tag(frame, tape, self));
        let high_watermarks = named.map(|tape| tape.high_watermark.plus(-1)..tape.high_watermark);
        marked.chain(ends).chain(high_watermarks).reduce(|a, b| a.start.min(b.start)..a.end.max(b.end))
    }

    /// Narrows a compact picture's records until its logs are whole, or else until what is of interest is in view.
    pub(super) fn narrow_cells(&mut self, frame: &Frame, first: Offset) {
        let gap = self.metrics.pitch - self.metrics.cell_width;
        let narrowest = narrowest_cell_px(frame, gap).min(self.metrics.cell_width);
        let recent = self.live_end.plus(-COLUMNS_MIN);
        let marked = self.offsets_of_interest(frame).map_or(recent, |offsets| offsets.start.min(recent));
        let starts = [Offset::ZERO.min(first), first, marked.max(first)];
        let (widest, origin) = (self.metrics.cell_width, self.origin);
        let mut width = widest;
        for start in starts {
            self.origin = start;
            let widths = (0_u8..).map(|step| widest - 2.0 * f64::from(step)).take_while(|width| *width >= narrowest);
            let fitting = widths.chain([narrowest]).find(|width| {
                (self.metrics.cell_width, self.metrics.pitch) = (*width, width + gap);
                self.overhang_px(frame) <= 0.0
            });
            width = fitting.unwrap_or(narrowest);
            if fitting.is_some() {
                break;
            }
        }
        let width = widest - self.fit.reserve("narrowing".into(), widest - width);
        (self.origin, self.metrics.cell_width, self.metrics.pitch) = (origin, width, width + gap);
    }

    /// Widens records to their longest value, if the frame asks for it and as far as there is room.
    pub(super) fn widen_cells(&mut self, frame: &Frame, first: Offset) {
        const PADDING: f64 = 4.0;
        if !frame.picture.fits_records || self.flow.is_some() || self.metrics.cell_height < TWO_LINES {
            return;
        }
        let cells = frame.tapes.iter().filter(|tape| !marks::is_kafkas_own(tape)).flat_map(|tape| &tape.cells);
        let values = cells.filter_map(|cell| cell.value.as_deref());
        let needed = values.map(|value| width_px(value, TextStyle::SmallBold).ceil() + PADDING).fold(0.0, f64::max);
        let [roomy, compact] = WIDE_COLUMNS_MIN;
        let columns = (self.live_end.0 - first.0).clamp(1, self.metrics.pick(roomy, compact));
        let gap = self.metrics.pitch - self.metrics.cell_width;
        let room = (self.width_px - self.tail_px(frame) - self.metrics.tape_x) / columns as f64 - gap;
        let width = needed.min(room.floor()).min(CELL_MAX_PX);
        if width > self.metrics.cell_width {
            (self.metrics.cell_width, self.metrics.pitch) = (width, width + gap);
        }
    }

    /// Makes records so wide that a whole number of them fills the window, and at least this many.
    pub(super) fn fit_columns(&mut self, frame: &Frame, least: u32) {
        let room = self.width_px - self.tail_px(frame) - self.metrics.tape_x;
        let columns = (room / self.metrics.pitch).round().max(least.max(FLOW_COLUMNS_MIN).into());
        // In eighths, so that columns add up without rounding errors.
        let pitch = (room / columns * 8.0).floor() / 8.0;
        let gap = if pitch < 20.0 { 1.5 } else { (self.metrics.pitch - self.metrics.cell_width).min(pitch / 9.0) };
        (self.metrics.pitch, self.metrics.cell_width) = (pitch, pitch - gap);
        // Several partitions in a low box only have room for initials.
        let is_flat = frame.has_lanes() && self.metrics.detail >= Some(Detail::SmallRecords);
        let highest = if is_flat { 15.0 } else { (1.5 * pitch).round().max(24.0) };
        self.metrics.cell_height = self.metrics.cell_height.min(highest);
    }

    pub(super) fn scroll(&mut self, frame: &Frame, view: &View, first: Offset) {
        // Two frames beside each other have one ruler.
        if self.is_beside || self.overhang_px(frame) > 0.0 {
            self.origin = Offset(first.0.saturating_sub(RUINS).max(0)).min(first);
        }
        // Whole columns: at the live end no cell is cut at the left.
        let columns = |px: f64| (px.max(0.0) / self.metrics.pitch).ceil() * self.metrics.pitch;
        let furthest_px = columns(self.overhang_px(frame));
        let is_asked = self.answer.as_ref().is_some_and(|answer| answer.question.on_tape().is_some());
        let left_px = |offset: Offset| self.x_from_offset(offset) - self.metrics.tape_x;
        let wanted_px = match self.offsets_of_interest(frame) {
            _ if is_asked => None,
            Some(offsets) if self.metrics.detail.is_some() && self.own_rulers.is_none() && !self.is_beside => {
                let tail_px = if offsets.end >= self.live_end { self.tail_px(frame) } else { self.metrics.log_inset };
                let shows_end_px = columns(self.x_from_offset(offsets.end) + tail_px - self.width_px);
                Some(frame.picture.scroll_to.map_or(left_px(offsets.start).max(shows_end_px), left_px))
            }
            _ => frame.picture.scroll_to.map(|offset| left_px(offset.plus(-1))),
        };
        self.content_width_px = self.width_px + furthest_px;
        self.follows_end = wanted_px.is_none_or(|px| px >= furthest_px);
        self.scroll_px = view.scroll_px.or(wanted_px).unwrap_or(furthest_px).min(furthest_px).max(0.0);
        let right = self.scroll_px + self.log_window().right();
        if !self.follows_end && view.scroll_px.is_none() && self.offset_from_x(right) < self.live_end {
            self.partial_column_px = right - self.border_x(self.offset_from_x(right));
        }
        // Nobody scrolls a picture in which traffic flows.
        let margin = if self.flow.is_some() { 2 } else { MARGIN_COLUMNS };
        let first = self.offset_from_x(self.scroll_px).0 - margin;
        let last = self.offset_from_x(self.scroll_px + self.width_px).0 + margin;
        self.visible = first.max(self.origin.0)..last;
    }

    /// How far the logs reach beyond the stage.
    pub(super) fn overhang_px(&self, frame: &Frame) -> f64 {
        self.x_from_offset(self.live_end) + self.tail_px(frame) - self.width_px
    }
}
