//! A broker's box, with its logs on the shared ruler. Its band is above them, or to their left in a compact row.

use std::mem::take;

use kafka_lab_picture::frame::picture::{Chip, Host, Instrument, Tone};
use kafka_lab_picture::frame::{Frame, Membership, Tape, TapeId};

use super::cast::{Member, instruments_of};
use super::fit::SIDE;
use super::flanks::{self, Flanks};
use super::{Layout, Relevance, SizeClass, TapeRow};
use crate::kit::machine::Band;
use crate::kit::machine::PADDING;
use crate::kit::{button, mark};
use crate::paint::shape::rect;
use crate::paint::subject::Subject;
use crate::pictures::stage::instruments::{self, Block};
use crate::pictures::stage::labels;
use crate::pictures::stage::layers::marks;
use crate::pictures::stage::layers::{annotations, epochs, load, readers, tape_key};

const COMPACTION_ROW: f64 = 46.0;

impl Layout {
    /// Shares the width between flanks, gutters, compact bands, logs and buttons.
    pub(super) fn divide_width(&mut self, frame: &Frame, members: &[Member<'_>], Flanks(flanks): Flanks) {
        let brokers = || members.iter().filter(|member| !member.logs.is_empty());
        let (count, [wide, narrow]) = (brokers().count(), self.metrics.gutters);
        let flanks = flanks.map(|has| has && count > 0 && frame.groups.is_empty() && frame.metadata.is_none());
        let has_replicas = count > 1 && !frame.has_lanes();
        let has_right_wires = members.iter().any(|it| it.logs.is_empty() && it.column() > 0 && !it.is_folded);
        self.metrics.flanks = flanks.map(|has| if has { flanks::WIDTH } else { 0.0 });
        self.metrics.gutters = [0, 1].map(|side| match () {
            () if side == 0 && has_replicas => wide,
            () if flanks[side] => narrow + 12.0,
            // Wires pass outside the ISR's bracket.
            () if side == 1 && has_replicas && self.metrics.detail.is_some() && has_right_wires => narrow + 8.0,
            () if count > 1 || self.shows_isr(frame) && side == 1 => narrow,
            // A writer's wire leads to the lane, and not through the band.
            () if side == 0 && self.flow.is_some() => narrow.min(24.0),
            () => 0.0,
        });
        let span = self.broker_span();
        (self.metrics.tape_x, self.metrics.log_inset) =
            (span.start + self.metrics.body_inset, self.width_px - span.end + self.metrics.pick(8.0, 4.0));
        if !self.fit.is_stacked && self.metrics.detail.is_some() {
            self.metrics.tape_x += self.row_band_px(frame);
            self.metrics.log_inset += if self.has_buttons { button::WIDTH + 6.0 } else { 0.0 };
        } else if !self.fit.is_stacked {
            self.metrics.gap = 8.0;
            let names = frame.tapes.iter().map(|tape| log_name(frame, tape, 130.0, true).width + 2.0 * PADDING);
            let side = brokers().map(|it| it.name_width() + 8.0).chain(names).fold(0.0, f64::max).min(164.0);
            self.metrics.tape_x += self.fit.reserve(SIDE.into(), side.ceil());
            self.metrics.log_inset += if self.has_buttons { button::WIDTH + 6.0 } else { 0.0 };
        }
    }

    pub(super) fn log_instruments(&self, frame: &Frame, id: &TapeId, width: f64) -> Block {
        let host = Host::Log(id.clone());
        instruments::draw(&host, &instruments_of(frame, &host), width, &self.metrics, self)
    }

    pub(super) fn stack_broker(&mut self, frame: &Frame, member: &Member<'_>) {
        let (span, top, is_stacked) = (self.broker_span(), self.height_px, self.fit.is_stacked);
        let (width, side) = (span.end - span.start, self.metrics.tape_x - self.metrics.body_inset - span.start);
        let inner = self.log_window().right() - self.metrics.tape_x;
        let mut slot = self.band_slot(member, width);
        let band_end = if is_stacked { slot.map_or(width, |slot| slot.x) } else { side } - 5.0;
        let (mut content, shown) = match self.flow.is_some() && self.metrics.detail.is_some() {
            true => member.chip_heading((band_end + 5.0, self.metrics.band)),
            false => member.heading((band_end, self.metrics.band)),
        };
        let (name_end, mut y) = (content.width + 10.0, if is_stacked { self.metrics.band } else { 0.0 });
        let mut own = match is_stacked {
            true => self.contents_of(member, shown, inner),
            false => {
                content.add(member.notes(shown, side - 1.5 * PADDING, true), PADDING, self.metrics.band - 5.0);
                instruments::draw(&member.host, &member.instruments, inner, &self.metrics, self)
            }
        };
        let mut side_bottom = content.height;
        // A band has room for a broker's controls, and they then stay in place whatever is drawn under its log.
        let controls_x = band_end - own.width;
        if member.controls_width() > 0.0 && is_stacked && own.height < y && controls_x >= member.name_width() + 100.0 {
            let top = (y - own.height) / 2.0;
            content.add(take(&mut own), controls_x, top);
        }
        // A leader's stamp belongs to its name.
        if matches!(member.instruments[..], [Instrument::EpochStamp(_)])
            && own.shapes.iter().filter(|it| !it.inks.is_empty()).count() == 1
        {
            if !is_stacked {
                content.add(take(&mut own), PADDING, side_bottom + 2.0);
                side_bottom = content.height;
            } else if name_end + own.width <= band_end {
                let y = (self.metrics.band - own.height) / 2.0;
                content.add(take(&mut own), name_end, y);
            }
        }
        for (index, tape) in member.logs.iter().enumerate() {
            y += if index > 0 { self.next_log_pad_px() } else { 0.0 };
            let (row_top, name) = (
                if index > 0 { y } else { 3.0 },
                log_name(frame, tape, if is_stacked { inner } else { side - 1.5 * PADDING }, true),
            );
            if !is_stacked {
                let at = side_bottom.max(y + 8.0);
                side_bottom = at + name.height;
                content.add(on_band(name, member), PADDING, at);
            } else if member.logs.len() == 1 && name_end + name.width <= band_end {
                content.add(on_band(name, member), name_end, self.metrics.band / 2.0 - 10.0);
            } else if name.height > 0.0 {
                let height = name.height;
                content.add(name, PADDING, y + 5.0);
                y += height + 3.0;
            }
            y = self.stack_log(frame, tape, top + y, member.relevance) - top;
            let below = self.under_log(frame, member, tape, take(&mut own), inner);
            let below_px = if below.height > 0.0 { below.height + self.metrics.pick(7.0, 4.0) } else { 0.0 };
            // In a compact toy, a control follows the log's track at once.
            y -= if below_px > 0.0 && member.controls_width() > 0.0 { self.metrics.pick(0.0, 2.0) } else { 0.0 };
            content.add(below, side + self.metrics.body_inset - 2.0, y);
            y = self.close_log(tape, top + row_top, (y + below_px).max(side_bottom + 6.0) - row_top) - top;
        }
        if !is_stacked {
            slot = slot.map(|_| rect(width - button::WIDTH - 8.0, 9.0, button::WIDTH, button::HEIGHT));
        }
        content.shapes.extend(slot.and_then(|area| member.slot(area, is_stacked)));
        let heading = if is_stacked { Band::Top(self.metrics.band) } else { Band::Side(side) };
        self.add_body(member, rect(span.start, top, width, y), content).heading = heading;
        self.height_px += y;
    }

    /// A log's instruments, those of its broker, and the cleaner.
    pub(super) fn under_log(&self, frame: &Frame, member: &Member<'_>, tape: &Tape, own: Block, width: f64) -> Block {
        if !self.spares(member.relevance) {
            return Block::default();
        }
        let cleaner = if self.tapes.len() == 1 { self.cleaner(frame, width) } else { Block::default() };
        Block::wrapped(vec![self.log_instruments(frame, &tape.id, width), own, cleaner], width, 14.0)
    }

    /// Gives the last log's row its final extent, which never shrinks within a fit, and returns its bottom.
    pub(super) fn close_log(&mut self, tape: &Tape, top: f64, height: f64) -> f64 {
        // Where traffic flows, leaders come and go for good, and each would keep the room for its tag.
        let height =
            if self.flow.is_some() { height } else { self.fit.reserve(format!("log {}", tape_key(&tape.id)), height) };
        let bottom = top + height;
        if let Some(row) = self.tapes.last_mut() {
            (row.top, row.bottom) = (top, bottom);
        }
        bottom
    }

    /// Gives a log only the rows that it needs, and returns its bottom. The first log has the shared ruler.
    pub(super) fn stack_log(&mut self, frame: &Frame, tape: &Tape, top: f64, relevance: Relevance) -> f64 {
        let (metrics, has_details) = (self.metrics, self.spares(relevance));
        let is_file = matches!(tape.id, TapeId::File(_));
        let when = |is_needed: bool, height: f64| if is_needed || is_file { height } else { 0.0 };
        let is_flowing = self.flow.is_some();
        let lane_px = if is_flowing { metrics.traveller_px() + 3.0 } else { 0.0 };
        let has_ruler = match self.own_rulers {
            _ if is_flowing && (metrics.is_brief() || metrics.pitch < 24.0 || frame.has_lanes()) => false,
            Some(_) => has_details && metrics.pick(true, !tape.cells.is_empty()),
            None => self.tapes.is_empty(),
        };
        let flag_top = top + lane_px + if has_ruler { metrics.ruler + 3.0 } else { 0.0 };
        let is_elsewhere = tape.standing.as_ref().is_some_and(|at| at.membership == Membership::NoReplica);
        let has_log = !is_elsewhere || !tape.cells.is_empty();
        let has_flags = tape.last_stable.is_some_and(|offset| metrics.pick(true, offset < tape.high_watermark))
            || tape.segments.len() > 1 && metrics.detail.is_none()
            || self.answer_span(&tape.id).is_some_and(|(from, to)| from == to);
        let above = match (has_ruler, frame.picture.has_epoch_stamps) {
            _ if is_flowing => metrics.pick(5.0, 3.0),
            (true, has_stamps) => metrics.pick(6.0, if has_stamps { 9.0 } else { 4.0 }),
            (false, has_stamps) => metrics.pick(11.0, if has_stamps { 12.0 } else { 7.0 }),
        };
        let cell_top = flag_top + when(has_log, when(has_flags, metrics.flag_row).max(above));
        let cell_bottom = cell_top + when(has_log, metrics.cell_height);
        let epoch_top = cell_bottom + 3.0 + annotations::stamps_px(frame, tape);
        let epoch_bottom = epoch_top + when(epochs::has_bands(frame, tape, has_details, self), metrics.epoch_row);
        let reader_top = if self.size == SizeClass::Phone { epoch_top } else { epoch_bottom };
        let clean_top = epoch_bottom.max(reader_top + readers::height_px(tape, has_details, self));
        let notes_top = clean_top + if tape.compaction.is_some() { COMPACTION_ROW } else { 0.0 };
        let has_tag = is_file || has_details && marks::has_tag(frame, tape, self);
        let labels_top = notes_top + annotations::ghosts_px(frame, tape, self);
        let tag_top = has_tag.then(|| labels_top + metrics.pick(4.0, 3.0));
        let labels_px = when(has_details, annotations::labels_px(frame, tape, self));
        let lane_y = match is_flowing {
            true => top + lane_px / 2.0 + metrics.pick(1.5, 0.5),
            false => cell_top - metrics.gap_lane_px() / 2.0 - 0.5,
        };
        let bottom = (labels_top + labels_px + metrics.pick(3.0, 2.0)).max(cell_bottom + metrics.pick(11.0, 7.0));
        let bottom = bottom.max(tag_top.map_or(0.0, |top| top + mark::TAG_HEIGHT + metrics.pick(6.0, 2.0)));
        let id = tape.id.clone();
        self.tapes.push(TapeRow {
            id,
            top,
            lane_y,
            has_ruler,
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
        });
        bottom
    }
}

/// Gives the load beside a partition's chip the colours of a band.
fn on_band(mut name: Block, member: &Member<'_>) -> Block {
    for shape in name.shapes.iter_mut().skip(1) {
        shape.class = member.class;
        shape.lines_mut().for_each(|line| line.class = "on-band");
    }
    name
}

/// A partition's chip, and its load if the picture `is_roomy`. A replica needs neither, because its broker's name is
/// its own.
pub(super) fn log_name(frame: &Frame, tape: &Tape, width: f64, is_roomy: bool) -> Block {
    let TapeId::Partition(partition) = tape.id else { return Block::default() };
    let chip = Chip {
        text: frame.picture.cast.label(labels::tape(&tape.id)),
        solid: !partition.topic.is_internal() || !is_roomy,
        tone: if partition.topic.is_internal() && !is_roomy { Tone::Quiet } else { Tone::Accent },
    };
    let mut block = instruments::chip(format!("name/{partition}"), &chip, width);
    let hit = rect(0.0, 0.0, block.width, block.height);
    let button =
        block.shapes.pop().map(|chip| chip.target(Subject::Tape(tape.id.clone()), labels::standing(tape), hit));
    block.shapes.extend(button);
    let bar = if is_roomy { load::bar(frame, tape) } else { Block::default() };
    let (x, y) = if block.width + 8.0 + bar.width <= width { (block.width + 8.0, 4.0) } else { (0.0, 24.0) };
    block.add(bar, x, y);
    block
}
