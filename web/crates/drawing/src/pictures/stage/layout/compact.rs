//! Machines as rows and chips, for a picture that is short of room.

use std::mem::take;

use kafka_lab_picture::frame::Frame;
use kafka_lab_picture::frame::picture::Instrument;

use super::brokers::log_name;
use super::cast::Member;
use super::detail::{Detail, Relevance};
use super::fit::SIDE;
use super::{Body, Layout};
use crate::kit::button;
use crate::kit::machine::{Band, CHIP_HEIGHT, Density, ROW_BAND, ROW_PADDING};
use crate::paint::shape::{Bounds, rect};
use crate::pictures::stage::instruments::{self, Block};

/// Around what a machine holds.
pub(super) const INSET: f64 = 5.0;
/// A line of text in a row's band.
const LINE: f64 = 14.0;
/// The narrowest that a client with instruments gets, and one with a chain of counters.
const EQUIPPED_PX: f64 = 96.0;
const FLOW_PX: f64 = 124.0;
const SLOT_PX: f64 = button::WIDTH + INSET;

/// Half of a phone.
pub(crate) const NARROW_WORLD_PX: f64 = 220.0;

impl Layout {
    /// The width of the brokers' bands, in rows.
    pub(super) fn row_band_px(&mut self, frame: &Frame) -> f64 {
        let (least, most) = if self.width_px < 600.0 { (ROW_BAND + 4.0, 94.0) } else { (112.0, 150.0) };
        let names = frame.tapes.iter().map(|tape| log_name(frame, tape, most - 6.0, false).width + 6.0);
        self.fit.reserve(SIDE.into(), names.fold(least, f64::max).ceil())
    }

    /// A broker's name and state are to the left of its logs. Instruments that are only words go there too.
    pub(super) fn stack_broker_row(&mut self, frame: &Frame, member: &Member<'_>) {
        let (span, top) = (self.broker_span(), self.height_px);
        let (width, side) = (span.end - span.start, self.metrics.tape_x - self.metrics.body_inset - span.start);
        let inner = self.log_window().right() - self.metrics.tape_x;
        // A control is under the log, and so under the button too.
        let inner = if self.flow.is_some() { span.end - self.metrics.tape_x - 2.0 } else { inner };
        let is_drawn = |it: &&Instrument| !matches!(it, Instrument::Note { .. } | Instrument::EpochStamp(_));
        let own: Vec<Instrument> = member.instruments.iter().filter(is_drawn).cloned().collect();
        let mut own = instruments::draw(&member.host, &own, inner, &self.metrics, self);
        let notes = member.row_notes(side - ROW_PADDING - 2.0);
        let lines_min = match member.relevance {
            _ if frame.has_lanes() => usize::from(member.has_fault()),
            _ if !self.spares(member.relevance) => 1,
            Relevance::Subject => 3,
            _ => 2,
        };
        let heading_px = if frame.has_lanes() { 9.0 } else { 4.0 } + LINE * (1 + notes.len().min(lines_min)) as f64;
        let slot = rect(width - SLOT_PX, 4.0, button::WIDTH, button::HEIGHT);
        let slot_bottom = if self.has_slot(member) { slot.bottom() + 4.0 } else { 0.0 };
        let (mut content, mut y) = (Block::default(), 0.0);
        for (index, tape) in member.logs.iter().enumerate() {
            y += if index > 0 { self.next_log_pad_px() } else { 0.0 };
            let (row_top, name) = (y, log_name(frame, tape, side - 6.0, false));
            let name_top = if index == 0 { heading_px - 4.0 } else { y + 3.0 };
            let name_bottom = name_top + name.height + if name.height > 0.0 { 2.0 } else { 0.0 };
            content.add(name, 3.0, name_top);
            y = self.stack_log(frame, tape, top + y, member.relevance) - top;
            let below = self.under_log(frame, member, tape, take(&mut own), inner);
            y += if below.height > 0.0 && self.flow.is_some() { 2.0 } else { 0.0 };
            let bottom = y + if below.height > 0.0 { below.height + 2.0 } else { 0.0 };
            content.add(below, side + self.metrics.body_inset - 2.0, y - 2.0);
            y = self.close_log(tape, top + row_top, bottom.max(name_bottom).max(slot_bottom) - row_top) - top;
        }
        let heading = member.row_heading(&notes, (side, if frame.has_lanes() { heading_px } else { y }));
        content.shapes.splice(..0, heading.shapes);
        content.shapes.extend(member.slot(slot, false).filter(|_| self.has_slot(member)));
        self.add_body(member, rect(span.start, top, width, y), content).heading = Band::Side(side);
        self.height_px += y;
    }

    /// Records that only pass through a producer are small, so that it is no higher with them than without.
    pub(super) fn detail_of(&self, member: &Member<'_>) -> Option<Detail> {
        let is_passing = member.is_plain && !member.instruments.is_empty();
        self.metrics.detail.map(|detail| if is_passing { detail.max(Detail::Brief) } else { detail })
    }

    fn slot_px(&self, member: &Member<'_>) -> f64 {
        if self.has_slot(member) { SLOT_PX } else { 0.0 }
    }

    /// The least that a machine without logs can do with, then what it takes to be named, and then to be as low as it
    /// can be.
    pub(super) fn compact_widths(&self, member: &Member<'_>) -> [f64; 3] {
        // A toy's narrow world has its figures beside the chip, where a fault shows in its colour and its icon.
        let is_narrow = self.flow.is_some() && self.width_px < NARROW_WORLD_PX;
        let most = if is_narrow { member.plain_chip_width() } else { f64::INFINITY };
        let [icon, name, whole] = member.chip_widths().map(|width| width.min(most) + self.slot_px(member));
        if member.density == Density::Chip || is_narrow && member.instruments.is_empty() {
            let is_lean = self.metrics.detail >= Some(Detail::SubjectOnly) && !member.has_fault();
            return [if member.is_folded || is_lean { icon } else { name }, name, whole];
        }
        let contents = self.contents_of(member, 0, self.inner_width() - 2.0 * INSET).width.ceil() + 2.0 * INSET + 2.0;
        let beside = if self.detail_of(member) >= Some(Detail::ClientRows) { name } else { 0.0 };
        let has_flow = member.instruments.iter().any(|it| matches!(it, Instrument::Flow { .. }));
        let least = name.max(contents.min(if has_flow { FLOW_PX } else { EQUIPPED_PX }));
        let least = least.max(member.controls_width() + 2.0 * INSET + 2.0);
        [least, least.max(contents.min(150.0)), whole.max(contents + beside)]
    }

    /// Adds a machine without logs, with its top left corner and its width as given.
    pub(super) fn add_compact_client(&mut self, frame: &Frame, member: &Member<'_>, area: Bounds) -> &mut Body {
        let (width, slot_px) = (area.width, self.slot_px(member));
        let mut heading = Band::Top(CHIP_HEIGHT);
        let (mut content, shown) = member.chip_heading((width - slot_px, CHIP_HEIGHT));
        let has_more_notes = shown < member.note_count() && self.flow.is_none();
        if member.density != Density::Chip && (!member.instruments.is_empty() || has_more_notes) {
            (heading, content) = self.card_or_row(member, width);
        }
        let slot = rect(width - slot_px + 3.0, 2.0, button::WIDTH, button::HEIGHT);
        content.shapes.extend(member.slot(slot, matches!(heading, Band::Top(_))).filter(|_| slot_px > 0.0));
        super::clients::make_table_selectable(frame, member, &mut content);
        let body = self.add_body(member, Bounds { height: content.height, ..area }, content);
        body.heading = heading;
        body
    }

    fn card_or_row(&self, member: &Member<'_>, width: f64) -> (Band, Block) {
        let (band, slot_px) = (self.metrics.band, self.slot_px(member));
        let (mut card, shown) = member.chip_heading((width - slot_px, band));
        card.add(self.contents_of(member, shown, width - 2.0 * INSET - 2.0), INSET + 1.0, band + INSET);
        card.height += INSET;
        let side = member.chip_widths()[1];
        let room = width - side - slot_px - 2.0 * INSET;
        let room_min = if member.is_plain && member.note_count() == 0 { 26.0 } else { 60.0 };
        if self.detail_of(member) < Some(Detail::ClientRows) || room < room_min {
            return (Band::Top(band), card);
        }
        let contents = self.contents_of(member, 0, room);
        let height = (contents.height + 2.0 * INSET - 2.0).max(CHIP_HEIGHT);
        if height >= card.height || contents.omitted > card.omitted {
            return (Band::Top(band), card);
        }
        let mut row = member.row_heading(&[], (side, height));
        let y = (height - contents.height) / 2.0;
        row.add(contents, side + INSET, y);
        (Band::Side(side), Block { height, ..row })
    }
}
