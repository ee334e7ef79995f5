//! Where things stand: computed from a frame and the width there is.
//!
//! A phone's stage is laid out again, never a wide one shrunk: names move above their tapes, cells keep
//! at least 40 px and text 12 px, and all tapes share one sideways scroll.

mod answer;
mod group;
mod metrics;

use std::ops::Range;

use kafka_lab::frame::{Actor, Frame, Membership, ReplicaRole, Tape, TapeId, Term};
use kafka_lab::ids::{ConsumerIndex, Endpoint, Names, Offset, Tick};
use kafka_lab::words::standing_lines;

pub use self::answer::Answer;
pub use self::group::{GroupPlace, TimeAxis};
pub use self::metrics::{Metrics, SizeClass};
use super::labels;
use super::layers::{marks, metadata};
use super::shape::{Bounds, Point, TextStyle, point};
use super::text;

/// One tape's rows, as y on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct TapeRow {
    pub id: TapeId,
    pub top: f64,
    pub flag_top: f64,
    pub cell_top: f64,
    pub cell_bottom: f64,
    /// Top of the row of epochs, right under the cells.
    pub epoch_top: f64,
    /// Top of the row of readers; equal to `epoch_top` where they share one.
    pub reader_top: f64,
    /// Top of what is said of a compacted log.
    pub clean_top: f64,
    pub bottom: f64,
}

impl TapeRow {
    /// The middle of its cells, where messages leave and arrive.
    #[must_use]
    pub fn middle(&self) -> f64 {
        f64::midpoint(self.cell_top, self.cell_bottom)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ActorRow {
    pub id: Endpoint,
    pub top: f64,
    pub bottom: f64,
}

/// Where a consumer's table stands.
#[derive(Clone, Debug, PartialEq)]
pub struct TablePlace {
    pub id: ConsumerIndex,
    pub bounds: Bounds,
    /// Which line of tables, from the top.
    pub line: usize,
}

impl TablePlace {
    /// The height of the line with the program's name.
    pub const HEAD: f64 = 24.0;
}

/// What a layout depends on besides the frame.
#[derive(Clone, Debug, PartialEq)]
pub struct View {
    /// Of the stage, in CSS pixels.
    pub width_px: f64,
    /// How far the tapes are scrolled; `None` follows the live end.
    pub scroll_px: Option<f64>,
    pub answer: Option<Answer>,
    /// Draws routine messages too.
    pub with_routine: bool,
    /// Only tapes that reach into these heights are drawn: for when very much moves.
    pub heights: Option<(f64, f64)>,
}

impl View {
    /// A stage of this width that follows the live end.
    #[must_use]
    pub fn of_width(width_px: f64) -> Self {
        View { width_px, scroll_px: None, answer: None, with_routine: false, heights: None }
    }
}

/// Where everything of one frame stands.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    /// The frame's names, which text needs before it can be measured.
    pub names: Names,
    pub size: SizeClass,
    pub metrics: &'static Metrics,
    pub width_px: f64,
    pub height_px: f64,
    /// Of the scrolled plane; at least `width_px`.
    pub content_width_px: f64,
    pub scroll_px: f64,
    /// The first offset on the ruler.
    pub origin: Offset,
    /// The largest end of what is drawn of all tapes.
    pub live_end: Offset,
    /// The ruler is that of two frames beside each other.
    pub is_beside: bool,
    /// The offsets near what can be seen; others need not be drawn.
    pub visible: Range<i64>,
    /// Top of the metadata log, if it is shown.
    pub metadata_top: Option<f64>,
    pub ruler_y: f64,
    pub tapes: Vec<TapeRow>,
    pub groups: Vec<GroupPlace>,
    pub actors: Vec<ActorRow>,
    pub tables: Vec<TablePlace>,
    pub answer: Option<Answer>,
    pub with_routine: bool,
    heights: Option<(f64, f64)>,
    /// The frame's virtual time.
    pub tick: Tick,
}

/// From a log end to its words.
pub const LOG_END_WORDS_X: f64 = 15.0;
const LOG_END_BRACKET_PX: f64 = 10.0;
/// So far a flag may reach into the lane: at its height, no line has come out of the tape yet.
const INTO_LANE_PX: f64 = 8.0;
/// On a narrower stage the high watermark is called the mark, as on a phone.
const NAMES_MARK_PX: f64 = 700.0;

/// Columns that stay on the ruler before a log that does not begin at 0, where not all have room: where something was,
/// one sees that it was.
const RUINS: i64 = 4;

/// Columns that are drawn outside of what can be seen, at each side.
const MARGIN_COLUMNS: i64 = 24;

impl Layout {
    #[must_use]
    pub fn of(frame: &Frame, view: &View) -> Self {
        let size = SizeClass::of_width(view.width_px);
        let has_flags = frame.tapes.iter().any(|tape| tape.terms.contains(Term::HighWatermark));
        let metrics = match frame.has_lanes() {
            true => Metrics::of_lanes(view.width_px, has_flags),
            false if can_stand_close(frame) => Metrics::of_replicas(view.width_px),
            false => Metrics::of_width(view.width_px),
        };
        let first = frame.tapes.iter().map(first_offset).min().unwrap_or_default();
        let live_end = frame.tapes.iter().map(Tape::drawn_end).max().unwrap_or_default();
        let (first, live_end) = frame.ruler.unwrap_or((first, live_end));
        let mut layout = Layout {
            names: frame.names.clone(),
            size,
            metrics,
            width_px: view.width_px,
            height_px: 0.0,
            content_width_px: view.width_px,
            scroll_px: 0.0,
            origin: Offset::ZERO.min(first),
            live_end,
            is_beside: frame.ruler.is_some(),
            visible: 0..live_end.0,
            metadata_top: None,
            ruler_y: 0.0,
            tapes: Vec::new(),
            groups: Vec::new(),
            actors: Vec::new(),
            tables: Vec::new(),
            answer: view.answer.clone(),
            with_routine: view.with_routine,
            heights: view.heights,
            tick: frame.tick,
        };
        layout.stack_rows(frame);
        let overhang_px = |layout: &Layout| layout.x_from_offset(live_end) + layout.tail_px(frame) - view.width_px;
        // Two frames beside each other have one ruler.
        if layout.is_beside || overhang_px(&layout) > 0.0 {
            layout.origin = Offset(first.0.saturating_sub(RUINS).max(0)).min(first);
        }
        // Whole columns: at the live end no cell is cut at the left.
        let furthest_px = (overhang_px(&layout).max(0.0) / metrics.pitch).ceil() * metrics.pitch;
        layout.content_width_px = view.width_px + furthest_px;
        layout.scroll_px = view.scroll_px.unwrap_or(furthest_px).min(furthest_px).max(0.0);
        let first = layout.offset_from_x(layout.scroll_px).0 - MARGIN_COLUMNS;
        let last = layout.offset_from_x(layout.scroll_px + view.width_px).0 + MARGIN_COLUMNS;
        layout.visible = first.max(layout.origin.0)..last;
        layout
    }

    /// Producers above, tapes under one ruler, consumers below: what is written flows down. Controllers stand last, or
    /// at their log.
    fn stack_rows(&mut self, frame: &Frame) {
        let metrics = self.metrics;
        let mut y = metrics.top;
        if frame.metadata.is_some() {
            self.metadata_top = Some(y);
            y += metadata::ROW_PX + if self.size == SizeClass::Phone { metadata::NAME_PX } else { 0.0 };
            y = self.stack_actors(frame, y, is_controller);
        }
        let writers = || frame.actors.iter().filter(|actor| writes(actor));
        let height = if writers().count() > 1 { metrics.producers_row } else { metrics.producer_row };
        for actor in writers() {
            self.actors.push(ActorRow { id: actor.id, top: y, bottom: y + height });
            y += height;
        }
        self.ruler_y = y;
        y = self.stack_groups(frame, y);
        y += if frame.groups.is_empty() { metrics.ruler } else { 0.0 };
        for tape in &frame.tapes {
            let row = tape_row(tape, y, metrics);
            y = row.bottom;
            self.tapes.push(row);
        }
        let is_placed = |actor: &Actor| writes(actor) || frame.metadata.is_some() && is_controller(actor);
        y = self.stack_actors(frame, y, |actor| !is_placed(actor));
        y = self.stack_tables(frame, y);
        self.height_px = y + metrics.tape_gap.max(4.0);
    }

    /// Those that are meant, in their order. Returns their bottom.
    fn stack_actors(&mut self, frame: &Frame, mut y: f64, are_meant: impl Fn(&Actor) -> bool) -> f64 {
        for actor in frame.actors.iter().filter(|actor| are_meant(actor)) {
            let Metrics { controller_row, consumer_row, .. } = *self.metrics;
            let height = match (is_controller(actor), frame.metadata.is_some() || actor.lines.len() > 1) {
                (true, true) => controller_row,
                // One line needs less room.
                (true, false) => controller_row.min(consumer_row),
                (false, _) => consumer_row,
            };
            self.actors.push(ActorRow { id: actor.id, top: y, bottom: y + height });
            y += height;
        }
        y
    }

    /// Tables side by side under the consumers, so that two of them can be compared row by row. Returns their bottom.
    fn stack_tables(&mut self, frame: &Frame, top: f64) -> f64 {
        const GAP: f64 = 12.0;
        const WIDEST: f64 = 240.0;
        const ABOVE: f64 = 6.0;
        let Metrics { name_x, tape_x, table_width, table_line, table_lines, .. } = *self.metrics;
        let x = if self.size == SizeClass::Phone { name_x } else { tape_x };
        let room = self.width_px - x - name_x;
        let columns = ((room + GAP) / (table_width + GAP)).floor().max(1.0);
        let width = ((room - GAP * (columns - 1.0)) / columns).min(WIDEST);
        #[expect(clippy::cast_precision_loss, reason = "a handful of lines")]
        let height = TablePlace::HEAD + table_lines as f64 * table_line + 5.0;
        let mut at = Bounds { x, y: top + ABOVE, width, height };
        let mut line = 0;
        let keeps = |actor: &&Actor| actor.table.is_some();
        for actor in frame.actors.iter().filter(keeps) {
            let Endpoint::Consumer(id) = actor.id else { continue };
            if at.right() > x + room + 0.5 {
                at = Bounds { x, y: at.bottom() + ABOVE, ..at };
                line += 1;
            }
            self.tables.push(TablePlace { id, bounds: at, line });
            at.x += width + GAP;
        }
        self.tables.last().map_or(top, |last| last.bounds.bottom() + 2.0)
    }

    /// What stands right of the last log end: its label, a flag that may point there, the lane. What the reader has not
    /// been told of is not there.
    fn tail_px(&self, frame: &Frame) -> f64 {
        let parted = frame.tapes.iter().filter_map(|tape| tape.parts_at).next();
        let parted = parted.map_or(0.0, |at| text::width_px(&Self::parted_words(at), TextStyle::SmallBold));
        let knows = |term| move |tape: &&Tape| tape.terms.contains(term);
        let says_end = frame.tapes.iter().any(|tape| knows(Term::LogEndOffset)(&tape));
        let end = if says_end { text::width_px(&self.log_end_words(self.live_end), TextStyle::Small) } else { 0.0 };
        let words = end.max(parted);
        let label = if words > 0.0 { words + LOG_END_WORDS_X + 5.0 } else { LOG_END_BRACKET_PX };
        let at_end = frame.tapes.iter().filter(|tape| tape.log_end == self.live_end);
        let flag = at_end.filter(knows(Term::HighWatermark)).map(|tape| {
            let behind = self.x_from_offset(self.live_end) - self.x_from_offset(tape.high_watermark);
            marks::flag_width(&self.flag_words(tape)) - INTO_LANE_PX - behind
        });
        let tail = flag.fold(label, f64::max).max(self.reader_tail_px(frame));
        (tail + self.metrics.lane).max(self.answer_tail_px(frame))
    }

    /// Who has read all has its name there; on a phone, where there is room for it.
    fn reader_tail_px(&self, frame: &Frame) -> f64 {
        const PIN_PX: f64 = 14.0;
        if self.size == SizeClass::Phone || frame.tapes.iter().all(|tape| tape.marks.is_empty()) {
            return 0.0;
        }
        let words = format!("c1 at {}", self.live_end);
        self.metrics.cell_width / 2.0 + PIN_PX + text::width_px(&words, TextStyle::Small)
    }

    /// The left border of an offset's column, on the scrolled plane.
    #[must_use]
    pub fn x_from_offset(&self, offset: Offset) -> f64 {
        #[expect(clippy::cast_precision_loss, reason = "columns on one stage, far fewer than 2^52")]
        let columns = offset.0.saturating_sub(self.origin.0) as f64;
        self.metrics.tape_x + columns * self.metrics.pitch
    }

    /// The offset in whose column `x` lies. Left of the ruler this is less than its first offset.
    #[must_use]
    pub fn offset_from_x(&self, x: f64) -> Offset {
        #[expect(clippy::cast_possible_truncation, reason = "`as` saturates; x is a place on a screen")]
        let columns = ((x - self.metrics.tape_x) / self.metrics.pitch).floor() as i64;
        self.origin.plus(columns)
    }

    /// The border between two columns that lies nearest to `x`, as the offset right of it.
    #[must_use]
    pub fn border_from_x(&self, x: f64) -> Offset {
        self.offset_from_x(x + self.metrics.pitch / 2.0)
    }

    /// Where a mark between two cells stands: the middle of the gap left of the offset's cell.
    #[must_use]
    pub fn border_x(&self, offset: Offset) -> f64 {
        self.x_from_offset(offset) - (self.metrics.pitch - self.metrics.cell_width) / 2.0
    }

    /// The box of an offset's cell on a tape.
    #[must_use]
    pub fn cell_bounds(&self, row: &TapeRow, offset: Offset) -> Bounds {
        let Metrics { cell_width: width, cell_height: height, .. } = *self.metrics;
        Bounds { x: self.x_from_offset(offset), y: row.cell_top, width, height }
    }

    /// The tapes that are drawn, each with its rows.
    pub fn rows<'a>(&'a self, frame: &'a Frame) -> impl Iterator<Item = (&'a Tape, &'a TapeRow)> {
        let is_seen = |row: &TapeRow| self.heights.is_none_or(|(top, bottom)| row.bottom >= top && row.top <= bottom);
        frame.tapes.iter().zip(&self.tapes).filter(move |(_, row)| is_seen(row))
    }

    #[must_use]
    pub fn tape_row(&self, id: &TapeId) -> Option<&TapeRow> {
        self.tapes.iter().find(|row| row.id == *id)
    }

    #[must_use]
    pub fn actor_row(&self, id: Endpoint) -> Option<&ActorRow> {
        self.actors.iter().find(|row| row.id == id)
    }

    /// Whether an offset is near enough to what can be seen to be drawn.
    #[must_use]
    pub fn shows(&self, offset: Offset) -> bool {
        self.visible.contains(&offset.0)
    }

    /// Where messages leave and arrive, on the fixed plane. `None` for an end that is not on the stage.
    #[must_use]
    pub fn port(&self, end: Endpoint) -> Option<Point> {
        let y = match end {
            Endpoint::Broker(id) => return self.port_of_tape(&TapeId::Broker(id)),
            Endpoint::Producer(_) | Endpoint::Consumer(_) | Endpoint::Controller(_) => {
                let row = self.actor_row(end)?;
                f64::midpoint(row.top, row.bottom)
            }
        };
        Some(point(self.width_px - self.metrics.lane, y))
    }

    /// The same of a log.
    #[must_use]
    pub fn port_of_tape(&self, id: &TapeId) -> Option<Point> {
        Some(point(self.width_px - self.metrics.lane, self.tape_row(id)?.middle()))
    }

    #[must_use]
    pub fn flag_words(&self, tape: &Tape) -> String {
        let high_watermark = tape.high_watermark;
        match tape.role {
            _ if labels::is_down(tape) => format!("saved mark {high_watermark}"),
            ReplicaRole::Follower => format!("knows {high_watermark}"),
            _ if self.width_px < NAMES_MARK_PX => format!("mark {high_watermark}"),
            _ => format!("high watermark {high_watermark}"),
        }
    }

    /// What stands under the log end of a tape that parts from the leader's.
    #[must_use]
    pub fn parted_words(at: Offset) -> String {
        format!("diverges at {at}")
    }

    /// How far right of a log end its words begin: behind what is lost, and beside another frame behind all that the
    /// other may have there. None if an answer leaves no room for them.
    #[must_use]
    pub fn log_end_gap_px(&self, tape: &Tape, words_px: f64) -> Option<f64> {
        let behind = if self.is_beside { self.live_end } else { tape.drawn_end() };
        let behind = match self.answer_span(&tape.id) {
            Some((from, _)) if from > behind => {
                let words_end = self.border_x(behind) + LOG_END_WORDS_X + words_px;
                // Behind the answer they would be taken for its own.
                if self.border_x(from) - 8.0 < words_end {
                    return None;
                }
                behind
            }
            Some((_, to)) => behind.max(to),
            None => behind,
        };
        Some(self.x_from_offset(behind) - self.x_from_offset(tape.log_end))
    }

    #[must_use]
    pub fn log_end_words(&self, log_end: Offset) -> String {
        match self.size {
            SizeClass::Phone => format!("end {log_end}"),
            _ => format!("log end {log_end}"),
        }
    }
}

/// Whether there are enough replicas to need it, and the lines under their names leave room for it.
fn can_stand_close(frame: &Frame) -> bool {
    frame.tapes.len() > 2 && frame.metadata.is_none() && frame.tapes.iter().all(|tape| standing_lines(tape).len() <= 3)
}

fn is_controller(actor: &Actor) -> bool {
    matches!(actor.id, Endpoint::Controller(_))
}

fn writes(actor: &Actor) -> bool {
    matches!(actor.id, Endpoint::Producer(_))
}

fn first_offset(tape: &Tape) -> Offset {
    tape.cells.first().map_or(tape.log_start, |cell| cell.offset.min(tape.log_start))
}

fn tape_row(tape: &Tape, top: f64, metrics: &Metrics) -> TapeRow {
    let flag_top = top + metrics.name_row;
    // Where its name stands above it, a broker without a replica needs no more room than that.
    let is_elsewhere = tape.standing.as_ref().is_some_and(|at| at.membership == Membership::NoReplica);
    if is_elsewhere && tape.cells.is_empty() && metrics.name_row > 0.0 {
        let (id, y) = (tape.id.clone(), flag_top);
        let bottom = y + metrics.tape_gap;
        return TapeRow {
            id,
            top,
            flag_top,
            cell_top: y,
            cell_bottom: y,
            epoch_top: y,
            reader_top: y,
            clean_top: y,
            bottom,
        };
    }
    let cell_top = flag_top + metrics.flag_row;
    let cell_bottom = cell_top + metrics.cell_height;
    let reader_top = if metrics.reader_row > 0.0 { cell_bottom + metrics.epoch_row } else { cell_bottom };
    let clean_top = cell_bottom + metrics.epoch_row + metrics.reader_row;
    let clean_row = if tape.compaction.is_some() { metrics.clean_row } else { 0.0 };
    TapeRow {
        id: tape.id.clone(),
        top,
        flag_top,
        cell_top,
        cell_bottom,
        epoch_top: cell_bottom,
        reader_top,
        clean_top,
        bottom: clean_top + clean_row + metrics.tape_gap,
    }
}

#[cfg(test)]
pub(super) mod tests;
