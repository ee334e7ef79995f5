//! A broker's box, with its logs on the shared ruler. Its name and instruments are to their left, or above and below.

use kafka_lab_view::frame::picture::{Chip, Host, Tone};
use kafka_lab_view::frame::{Frame, Membership, Tape, TapeId, Term};

use super::cast::{Member, host_key, instruments_of};
use super::fit::SIDE;
use super::{Layout, SizeClass, TapeRow};
use crate::stage::body::PADDING;
use crate::stage::instruments::{self, Block};
use crate::stage::layers::{annotations, load, tape_key};
use crate::stage::shape::{TextStyle, rect};
use crate::stage::subject::Subject;
use crate::stage::{labels, text};

const READER_ROW: f64 = 16.0;
const COMPACTION_ROW: f64 = 46.0;

impl Layout {
    /// The width of the column to the left of all logs.
    pub(super) fn side_width(&mut self, frame: &Frame, members: &[Member<'_>]) -> f64 {
        let width_max = (self.width_px * 0.27).max(150.0).floor();
        let mut width = 88.0_f64;
        for member in members.iter().filter(|member| !member.logs.is_empty()) {
            width = width.max(instruments::draw("", &member.instruments, width_max, &self.metrics).width);
            width = width.max((member.text_width() - 2.0 * PADDING).min(124.0));
            for tape in &member.logs {
                width = width.max(self.log_instruments(frame, &tape.id, width_max).width);
                width = width.max(text::width_px(&labels::tape(&tape.id), TextStyle::Small) + 11.0);
            }
        }
        self.fit.reserve(SIDE.into(), width.min(width_max.max(164.0)).ceil() + PADDING + 4.0)
    }

    pub(super) fn log_instruments(&self, frame: &Frame, id: &TapeId, width: f64) -> Block {
        instruments::draw(&tape_key(id), &instruments_of(frame, &Host::Log(id.clone())), width, &self.metrics)
    }

    pub(super) fn stack_broker(&mut self, frame: &Frame, member: &Member<'_>) {
        let (left, top, is_stacked) = (self.metrics.margin, self.height_px, self.fit.is_stacked);
        let width = self.width_px - self.metrics.lane - left;
        let side = if is_stacked { width } else { self.metrics.tape_x - left - 4.0 };
        let inner = side - 2.0 * PADDING;
        let (lines, heading) = member.heading(side);
        let name_end = lines.iter().map(|line| text::bounds(line).right()).fold(0.0, f64::max) + PADDING;
        let mut content = Block::of(member.button(lines, rect(0.0, 0.0, name_end, heading)), side, heading - 4.0);
        let mut own = instruments::draw(&host_key(&member.host), &member.instruments, inner, &self.metrics);
        let mut y = 3.0_f64;
        for (index, tape) in member.logs.iter().enumerate() {
            if index > 0 {
                let pad = self.next_log_pad_px();
                y += pad;
                content.height += if is_stacked { pad } else { 0.0 };
            }
            let name = log_name(frame, tape, inner);
            let name_right = name_end + name.width;
            if is_stacked && index == 0 && name_right <= width - PADDING {
                content.add(name, name_end, 4.0);
            } else {
                content.add(name, PADDING, content.height.max(y) + 4.0);
            }
            if is_stacked && index == 0 && own.height > 0.0 && own.width <= width - PADDING - name_right {
                let x = width - PADDING - own.width;
                content.add(std::mem::take(&mut own), x, 6.0);
            }
            let row_top = top + y;
            y = self.stack_log(frame, tape, top + if is_stacked { content.height } else { y }) - top;
            if is_stacked {
                content.height = y - 4.0;
            }
            content.add(self.log_instruments(frame, &tape.id, inner), PADDING, content.height + 5.0);
            content.add(std::mem::take(&mut own), PADDING, content.height + 5.0);
            y = self.fit.reserve(format!("log {}", tape_key(&tape.id)), y.max(content.height + 5.0) + top - row_top);
            y += row_top - top;
            if let Some(row) = self.tapes.last_mut() {
                (row.top, row.bottom) = (row_top, top + y);
            }
        }
        self.add_body(member, rect(left, top, width, y), content);
        self.height_px += y;
    }

    /// Gives a log only the rows that it needs, and returns its bottom. The first log has the shared ruler.
    pub(super) fn stack_log(&mut self, frame: &Frame, tape: &Tape, top: f64) -> f64 {
        let metrics = self.metrics;
        let is_file = matches!(tape.id, TapeId::File(_));
        let when = |is_needed: bool, height: f64| if is_needed || is_file { height } else { 0.0 };
        let mut flag_top = top;
        if self.tapes.is_empty() || self.own_rulers.is_some() {
            flag_top += metrics.ruler;
        }
        let is_elsewhere = tape.standing.as_ref().is_some_and(|at| at.membership == Membership::NoReplica);
        let has_log = !is_elsewhere || !tape.cells.is_empty();
        let has_flags = tape.terms.contains(Term::HighWatermark)
            || tape.last_stable.is_some()
            || tape.segments.len() > 1
            || self.answer_span(&tape.id).is_some_and(|(from, to)| from == to);
        let cell_top = flag_top + when(has_log, when(has_flags, metrics.flag_row).max(7.0));
        let cell_bottom = cell_top + when(has_log, metrics.cell_height);
        let epoch_top = cell_bottom + annotations::stamps_px(frame, tape);
        let epoch_bottom = epoch_top + when(!tape.epochs.is_empty(), metrics.epoch_row);
        let reader_top = if self.size == SizeClass::Phone { epoch_top } else { epoch_bottom.max(epoch_top + 3.0) };
        let clean_top = epoch_bottom.max(reader_top + when(!tape.marks.is_empty(), READER_ROW));
        let notes_top = clean_top + if tape.compaction.is_some() { COMPACTION_ROW } else { 0.0 };
        let bottom = (notes_top + annotations::notes_px(frame, tape, self) + 3.0).max(cell_bottom + 7.0);
        let id = tape.id.clone();
        self.tapes.push(TapeRow {
            id,
            top,
            flag_top,
            cell_top,
            cell_bottom,
            epoch_top,
            reader_top,
            clean_top,
            notes_top,
            bottom,
        });
        bottom
    }
}

/// A partition's chip and load. A replica needs neither, because its broker's name is its own.
fn log_name(frame: &Frame, tape: &Tape, width: f64) -> Block {
    let TapeId::Partition(partition) = tape.id else { return Block::default() };
    let chip = Chip { text: labels::tape(&tape.id), solid: !partition.topic.is_internal(), tone: Tone::Accent };
    let mut block = instruments::chip(format!("name/{partition}"), &chip, width);
    let hit = rect(0.0, 0.0, block.width, block.height);
    let button =
        block.shapes.pop().map(|chip| chip.target(Subject::Tape(tape.id.clone()), labels::standing(tape), hit));
    block.shapes.extend(button);
    let bar = load::bar(frame, tape);
    let (x, y) = if block.width + 8.0 + bar.width <= width { (block.width + 8.0, 4.0) } else { (0.0, 24.0) };
    block.add(bar, x, y);
    block
}
