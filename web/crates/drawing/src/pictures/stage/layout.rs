//! Where everything goes, given a frame and the box that there is for it.
//!
//! A picture is laid out in its own pixels and then scaled to fill the box. It is never scaled down, but
//! laid out again, so that text keeps 12 px. One that is still too high becomes compact, and gives up `detail` until it
//! fits. All logs share one sideways scroll.

mod answer;
mod bands;
mod brokers;
mod cast;
mod cleaner;
mod clients;
mod columns;
mod compact;
mod detail;
mod fit;
mod flanks;
mod group;
mod metrics;
mod rulers;
mod spacing;
mod window;

use std::ops::Range;

use kafka_lab_analysis::cast::Cast;
use kafka_lab_analysis::mentions::Mentions;
use kafka_lab_model::ids::{Endpoint, Names, Offset, Tick};
use kafka_lab_picture::cluster::KeyColours;
use kafka_lab_picture::frame::picture::{Flow, Host};
use kafka_lab_picture::frame::{Frame, Tape, TapeId, Term, in_sync_set};

pub use self::answer::Answer;
pub use self::bands::{Body, VerdictPlace};
pub(super) use self::cast::host_key;
pub use self::detail::{Detail, Relevance};
pub use self::fit::{Fit, Stop};
pub use self::flanks::Flanks;
pub use self::group::{GroupPlace, TimeAxis};
pub use self::metrics::{Metrics, SizeClass};
use self::spacing::Spacing;
use super::instruments::Block;
use super::layers::{annotations, truncation};
use super::naming::Naming;
use crate::paint::shape::{Bounds, TextStyle, rect};
use crate::paint::text;
use crate::paint::viewport::Viewport;
pub(crate) use compact::NARROW_WORLD_PX;

/// One tape's rows, as y on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct TapeRow {
    pub id: TapeId,
    pub top: f64,
    /// The middle of the lane in which records come to their slots.
    pub lane_y: f64,
    pub has_ruler: bool,
    pub flag_top: f64,
    pub cell_top: f64,
    pub cell_bottom: f64,
    /// Top of the row of epochs, right under the cells.
    pub epoch_top: f64,
    /// Top of the row of readers; equal to `epoch_top` where they share one.
    pub reader_top: f64,
    /// Top of what is said of a compacted log.
    pub clean_top: f64,
    /// Top of a step's annotations.
    pub notes_top: f64,
    /// Top of the high watermark's tag, if it has one.
    pub tag_top: Option<f64>,
    /// It has the rows that only add to its records: its epochs, and its annotations' labels.
    pub has_details: bool,
    pub bottom: f64,
}

impl TapeRow {
    /// A row without a height, for measuring what goes into one.
    pub(super) fn at_top(id: TapeId, has_details: bool) -> Self {
        let [top, flag_top, cell_top, cell_bottom, epoch_top, reader_top, clean_top, notes_top, bottom] = [0.0; 9];
        let tag_top = None;
        TapeRow {
            id,
            top,
            lane_y: 0.0,
            has_ruler: false,
            flag_top,
            cell_top,
            cell_bottom,
            epoch_top,
            reader_top,
            clean_top,
            notes_top,
            tag_top,
            has_details,
            bottom,
        }
    }

    /// The middle of its cells, where messages leave and arrive.
    #[must_use]
    pub fn middle(&self) -> f64 {
        f64::midpoint(self.cell_top, self.cell_bottom)
    }
}

/// What a layout depends on besides the frame.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct View {
    /// Of the stage, in CSS pixels.
    pub width_px: f64,
    /// The height to fill. Without one, the picture isn't scaled and is as high as it needs to be.
    pub height_px: Option<f64>,
    /// A picture that is still too high is scaled down, instead of scrolled.
    pub shrinks: bool,
    /// The proportions of the picture before this one.
    pub fit: Option<Fit>,
    /// How far the tapes are scrolled; `None` follows the live end.
    pub scroll_px: Option<f64>,
    pub answer: Option<Answer>,
    /// What the stop's caption and question name.
    pub mentions: Mentions,
    pub flanks: Flanks,
    /// Machines keep a slot for a button.
    pub has_buttons: bool,
    /// Dimmed clients are drawn even without buttons, so that they don't come and go while it plays.
    pub keeps_idle_clients: bool,
    /// Only tapes that reach into these heights are drawn: for when very much moves.
    pub heights: Option<(f64, f64)>,
}

impl View {
    /// A stage of this width that follows the live end.
    #[must_use]
    pub fn of_width(width_px: f64) -> Self {
        View { width_px, has_buttons: true, ..View::default() }
    }

    /// A stage that is only watched.
    #[must_use]
    pub fn without_buttons(self) -> Self {
        View { has_buttons: false, keeps_idle_clients: true, ..self }
    }

    fn draws_idle_clients(&self) -> bool {
        self.has_buttons || self.keeps_idle_clients
    }

    /// The same stage at a stop.
    #[must_use]
    pub fn at(&self, stop: &Stop) -> Self {
        View { answer: stop.answer.clone(), mentions: stop.mentions.clone(), ..self.clone() }
    }

    /// One of a pair in a large window is drawn as on a phone and enlarged, because it is as upright as one.
    fn size_class(&self) -> SizeClass {
        let is_upright = self.height_px.is_some_and(|height| height > 1.1 * self.width_px);
        if is_upright && self.width_px < 760.0 { SizeClass::Phone } else { SizeClass::of_width(self.width_px) }
    }
}

/// Where everything of one frame stands.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    /// The frame's names, which text needs before it can be measured.
    pub names: Names,
    cast: Cast,
    pub(super) key_colours: KeyColours,
    pub flow: Option<Flow>,
    pub size: SizeClass,
    pub metrics: Metrics,
    pub fit: Fit,
    pub width_px: f64,
    pub height_px: f64,
    /// Of the scrolled plane; at least `width_px`.
    pub content_width_px: f64,
    pub scroll_px: f64,
    /// Unless the reader scrolls it, it shows the end of its logs.
    pub follows_end: bool,
    /// What can be seen of the last column, where logs go on to the right.
    partial_column_px: f64,
    /// The first offset on the ruler.
    pub origin: Offset,
    /// The largest end of what is drawn of all tapes.
    pub live_end: Offset,
    /// The ruler is that of two frames beside each other.
    pub is_beside: bool,
    /// The offsets near what can be seen; others need not be drawn.
    pub visible: Range<i64>,
    /// The runs of gaps that take one column each.
    folds: Vec<Range<Offset>>,
    spacing: Spacing,
    pub metadata: Option<Bounds>,
    /// If each partition has its own ruler, a layout for each that has only its log.
    own_rulers: Option<Vec<Layout>>,
    pub tapes: Vec<TapeRow>,
    pub groups: Vec<GroupPlace>,
    pub bodies: Vec<Body>,
    /// The heights at which messages cross the picture: above each row of bodies, and below the last.
    pub channels: Vec<f64>,
    pub verdicts: Vec<VerdictPlace>,
    /// Instruments that belong to no body.
    pub strips: Vec<(Host, Bounds)>,
    /// The names, notes and instruments of all bodies.
    pub(super) contents: Block,
    pub answer: Option<Answer>,
    heights: Option<(f64, f64)>,
    pub has_buttons: bool,
    /// How many producers there are. With several, a verdict says whose it is.
    pub(super) writers: usize,
    /// The frame's virtual time.
    pub tick: Tick,
}

/// From a log end to its words.
pub const LOG_END_WORDS_X: f64 = 15.0;
const LOG_END_BRACKET_PX: f64 = 14.0;

impl Layout {
    fn with(frame: &Frame, view: &View, fit: Fit, spacing: Spacing) -> Self {
        let size = if fit.detail().is_some() { SizeClass::Phone } else { view.size_class() };
        let metrics = match fit.detail() {
            Some(detail) => Metrics::compact(detail, view.width_px),
            None if fit.is_dense() => Metrics::dense(),
            None => Metrics::of(size),
        };
        let first = frame.tapes.iter().map(|tape| first_offset(frame, tape)).min().unwrap_or_default();
        let live_end = frame.tapes.iter().map(|tape| drawn_end(frame, tape)).max().unwrap_or_default();
        let (first, live_end) = frame.ruler.map_or((first, live_end), |(first, end)| (first, end.max(live_end)));
        let is_flowing = frame.picture.flow.is_some();
        let has_own_rulers = (frame.picture.fits_records || is_flowing) && frame.has_lanes() && view.answer.is_none();
        let mut layout = Layout {
            names: frame.names.clone(),
            cast: frame.picture.cast.clone(),
            key_colours: frame.picture.key_colours.clone(),
            flow: frame.picture.flow.clone(),
            size,
            metrics: metrics.fitted(frame),
            has_buttons: view.has_buttons
                && (is_flowing || metrics.detail.is_none() || view.width_px >= Metrics::SLOTS_MIN_PX),
            width_px: view.width_px / fit.scale(),
            fit,
            height_px: 0.0,
            content_width_px: 0.0,
            scroll_px: 0.0,
            follows_end: true,
            partial_column_px: 0.0,
            origin: Offset::ZERO.min(first),
            live_end,
            is_beside: frame.ruler.is_some(),
            visible: 0..live_end.0,
            folds: Vec::new(),
            spacing,
            metadata: None,
            own_rulers: has_own_rulers.then(Vec::new),
            tapes: Vec::new(),
            groups: Vec::new(),
            bodies: Vec::new(),
            channels: Vec::new(),
            verdicts: Vec::new(),
            strips: Vec::new(),
            contents: Block::default(),
            answer: view.answer.clone(),
            heights: view.heights,
            writers: frame.actors.iter().filter(|actor| matches!(actor.id, Endpoint::Producer(_))).count(),
            tick: frame.tick,
        };
        layout.arrange(frame, view, first);
        layout
    }

    /// `first` is the least offset that is drawn.
    fn arrange(&mut self, frame: &Frame, view: &View, first: Offset) {
        let is_compact = self.metrics.detail.is_some();
        if view.height_px.is_some() && self.fit.is_tight() && !is_compact {
            self.metrics.channel = Metrics::of(SizeClass::Phone).channel;
        }
        let mut members = cast::members(frame, view, self.metrics.detail);
        // A dimmed client that holds nothing is only there for its button.
        members.retain(|it| {
            let is_named = is_compact && it.relevance > Relevance::Other;
            view.draws_idle_clients() || is_named || !it.is_quiet || it.column() == 1 || !it.instruments.is_empty()
        });
        let are_files = frame.tapes.iter().any(|tape| matches!(tape.id, TapeId::File(_)));
        if !are_files {
            self.divide_width(frame, &members, if is_compact { Flanks::default() } else { view.flanks });
        }
        // An answer may be dragged to any offset, and other rulers have no room for another's folds.
        let is_asked = view.answer.as_ref().is_some_and(|answer| answer.question.on_tape().is_some());
        let is_short = self.flow.is_some() || !self.is_beside && self.overhang_px(frame) > 0.0;
        if !is_asked && self.own_rulers.is_none() && is_short {
            self.folds = columns::folds(frame);
        }
        if let Some(columns) = self.flow.as_ref().map(|flow| flow.columns) {
            self.fit_columns(frame, columns);
        } else if is_compact {
            self.narrow_cells(frame, first);
            // Logs that are whole can share a ruler, which saves its height.
            if self.overhang_px(frame) <= 0.0 {
                self.own_rulers = None;
            }
        }
        self.widen_cells(frame, first);
        self.scroll(frame, view, first);
        if are_files {
            for tape in &frame.tapes {
                self.height_px = self.stack_log(frame, tape, self.height_px + 14.0, Relevance::Subject);
            }
        } else {
            self.stack(frame, &members);
        }
        self.split_rulers(frame);
    }

    /// Whether a machine with logs keeps its instruments, and the rows under those.
    fn spares(&self, relevance: Relevance) -> bool {
        self.metrics.detail.is_none_or(|detail| detail.spares(relevance, true))
    }

    /// Whether the in-sync replicas have their bracket. Without it, a broker's band still says if it isn't one.
    pub(super) fn shows_isr(&self, frame: &Frame) -> bool {
        in_sync_set(frame).is_some() && !(self.flow.is_some() && self.metrics.is_brief())
    }

    pub(super) fn naming(&self) -> Naming<'_> {
        Naming { names: &self.names, cast: &self.cast }
    }

    pub fn viewport(&self) -> Viewport {
        let (scale, window) = (self.fit.scale(), self.clip_window());
        // At either end of the logs there is nothing to hide, and a record may come in from outside.
        let left = if self.content_width_px > self.width_px || self.flow.is_some() { window.x } else { 0.0 };
        let is_at_end = self.scroll_px + self.width_px >= self.content_width_px && self.flow.is_none();
        let right = if is_at_end { 0.0 } else { self.width_px - window.right() };
        Viewport {
            content_width: self.content_width_px * scale,
            scroll: self.scroll_px * scale,
            insets: [left * scale, right * scale],
            ..Viewport::scaled(self.width_px, self.height_px, scale)
        }
    }

    /// From the brokers' left edge to their right.
    pub(super) fn broker_span(&self) -> Range<f64> {
        let inset = |side: usize| self.metrics.margin + self.metrics.flanks[side] + self.metrics.gutters[side];
        inset(0)..self.width_px - inset(1)
    }

    /// The part of the picture in which the scrolled plane can be seen.
    #[must_use]
    pub fn log_window(&self) -> Bounds {
        let gap = if self.flow.is_some() { 1.0 } else { 3.0 };
        let left = self.metrics.tape_x - if self.scroll_px > 0.0 { gap } else { 6.0 };
        rect(left, 0.0, self.width_px - self.metrics.log_inset - 1.0 - left, self.height_px)
    }

    /// The same without a record that is only partly in it.
    #[must_use]
    pub fn clip_window(&self) -> Bounds {
        let window = self.log_window();
        Bounds { width: window.width - self.partial_column_px, ..window }
    }

    /// What stands right of the last log end: its label, a reader, an answer. What the reader has not
    /// been told of is not there.
    fn tail_px(&self, frame: &Frame) -> f64 {
        let parted = frame.tapes.iter().filter_map(|tape| tape.parts_at).next();
        let parted = parted.map_or(0.0, |at| text::width_px(&Self::parted_words(at), TextStyle::SmallBold));
        let knows = |term| move |tape: &&Tape| tape.terms.contains(term);
        let says_end = frame.tapes.iter().any(|tape| knows(Term::LogEndOffset)(&tape));
        let end = if says_end { text::width_px(&self.log_end_words(self.live_end), TextStyle::Small) } else { 0.0 };
        let words = if says_end { end.max(parted) } else { 0.0 };
        let bracket = if self.flow.is_some() { 1.0 } else { LOG_END_BRACKET_PX };
        let label = if words > 0.0 { words + LOG_END_WORDS_X + 5.0 } else { bracket };
        let tail = label.max(self.reader_tail_px(frame));
        (tail + self.metrics.log_inset).max(self.answer_tail_px(frame))
    }

    /// A consumer that has read everything has its pin after the last cell.
    fn reader_tail_px(&self, frame: &Frame) -> f64 {
        // Where traffic flows, the ruler has a spare column anyway.
        if self.flow.is_some() || frame.tapes.iter().all(|tape| tape.marks.is_empty()) {
            0.0
        } else {
            self.metrics.pitch * 0.7
        }
    }

    /// A log's share of its broker's box.
    pub(super) fn log_bounds(&self, row: &TapeRow) -> Bounds {
        let span = self.broker_span();
        rect(span.start, row.top - 3.0, span.end - span.start, row.bottom - row.top + 3.0)
    }

    /// The box of an offset's cell on a tape.
    #[must_use]
    pub fn cell_bounds(&self, row: &TapeRow, offset: Offset) -> Bounds {
        let Metrics { cell_width: width, cell_height: height, .. } = self.metrics;
        Bounds { x: self.x_from_offset(offset), y: row.cell_top, width, height }
    }

    /// The tapes that are drawn, each with its rows.
    pub fn rows<'a>(&'a self, frame: &'a Frame) -> impl Iterator<Item = (&'a Tape, &'a TapeRow)> {
        let rows = frame.tapes.iter().filter_map(|tape| Some((tape, self.tape_row(&tape.id)?)));
        rows.filter(|(_, row)| self.is_drawn(row.top, row.bottom))
    }

    fn is_drawn(&self, top: f64, bottom: f64) -> bool {
        self.heights.is_none_or(|(from, to)| bottom >= from && top <= to)
    }

    #[must_use]
    pub fn tape_row(&self, id: &TapeId) -> Option<&TapeRow> {
        self.tapes.iter().find(|row| row.id == *id)
    }

    #[must_use]
    pub fn body(&self, node: Endpoint) -> Option<&Body> {
        self.bodies.iter().find(|body| body.host == Host::Node(node))
    }

    /// Whether an offset is near enough to what can be seen to be drawn.
    #[must_use]
    pub fn shows(&self, offset: Offset) -> bool {
        self.visible.contains(&offset.0)
    }

    /// What stands under the log end of a tape that parts from the leader's.
    #[must_use]
    pub fn parted_words(at: Offset) -> String {
        format!("diverges at {at}")
    }

    /// How far right of a log end its words begin: behind what is lost, and beside another frame behind all that the
    /// other may have there. None if an answer leaves no room for them.
    #[must_use]
    pub fn log_end_gap_px(&self, frame: &Frame, tape: &Tape, words_px: f64) -> Option<f64> {
        let behind = if self.is_beside { self.live_end } else { drawn_end(frame, tape) };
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

/// The first offset after a log's cells and removed records.
fn drawn_end(frame: &Frame, tape: &Tape) -> Offset {
    let removed = annotations::ghosts(frame, tape).chain(truncation::columns(frame, tape));
    removed.map(|offset| offset.plus(1)).fold(tape.drawn_end(), Offset::max)
}

fn first_offset(frame: &Frame, tape: &Tape) -> Offset {
    annotations::ghosts(frame, tape).chain(tape.cells.first().map(|cell| cell.offset)).fold(tape.log_start, Offset::min)
}

#[cfg(test)]
mod tests;
#[cfg(not(target_family = "wasm"))]
mod visible_text;

#[cfg(not(target_family = "wasm"))]
pub use visible_text::seen_texts;
