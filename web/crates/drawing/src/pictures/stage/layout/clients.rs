//! Bodies without logs, side by side.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame::Frame;
use kafka_lab_picture::frame::picture::Host;

use super::cast::{Member, host_key};
use super::{Detail, Layout, Metrics, SizeClass};
use crate::kit::button;
use crate::kit::machine::{Density, PADDING};
use crate::paint::shape::{Bounds, Role, Target, rect};
use crate::paint::subject::Subject;
use crate::pictures::stage::instruments::{self, Block};
use crate::pictures::stage::labels;

/// The narrowest that a body gets, without and with instruments.
const PLAIN_PX: f64 = 110.0;
const EQUIPPED_PX: f64 = 166.0;
/// Above and below what a body holds.
const INSET: f64 = 8.0;

impl Layout {
    pub(super) fn fits_one_row(&self, row: &[&Member<'_>]) -> bool {
        let gap = self.metrics.gap;
        row.iter().map(|member| self.width_min(member) + gap).sum::<f64>() <= self.inner_width() + gap
    }

    /// Whether it is the first to give up room.
    pub(super) fn is_idle(&self, member: &Member<'_>) -> bool {
        self.metrics.pick(member.is_quiet, member.is_folded)
    }

    /// Whether a row keeps its idle machines. A lean picture would rather have the others as low as they can be.
    pub(super) fn has_room_for_idle(&self, row: &[&Member<'_>]) -> bool {
        if self.metrics.detail < Some(Detail::NamedOnly) {
            return self.fits_one_row(row);
        }
        let widths = row.iter().map(|member| self.compact_widths(member)[if member.is_folded { 0 } else { 2 }]);
        widths.map(|width| width + self.metrics.gap).sum::<f64>() <= self.inner_width() + 60.0 && self.fits_one_row(row)
    }

    pub(super) fn stack_clients(&mut self, frame: &Frame, members: &[&Member<'_>]) {
        let split = |rows: usize| members.chunks(members.len().div_ceil(rows));
        let rows = (1..members.len()).find(|rows| split(*rows).all(|row| self.fits_one_row(row)));
        for row in split(rows.unwrap_or(members.len())) {
            self.stack_row(frame, row);
            self.height_px += self.metrics.gap;
        }
        self.height_px -= self.metrics.gap;
    }

    fn width_min(&self, member: &Member<'_>) -> f64 {
        if self.metrics.detail.is_some() {
            return self.compact_widths(member)[0];
        }
        // Peers that come in threes are easier to compare in one row.
        let is_peer = matches!(member.host, Host::Node(Endpoint::Broker(_)))
            || !self.groups.is_empty()
            || member.column() == 0 && self.writers > 2;
        // On a phone, a dimmed writer leaves the width to the client that the step is about.
        if member.is_quiet && member.is_plain && member.column() == 0 && self.size == SizeClass::Phone {
            return member.short_name_width() + 6.0;
        }
        let least = match () {
            () if is_peer => PLAIN_PX,
            () if member.is_plain => PLAIN_PX + if self.has_buttons { 30.0 } else { -14.0 },
            () => EQUIPPED_PX - if self.has_buttons { 0.0 } else { 24.0 },
        };
        let band = member.short_name_width() + 12.0 + if self.has_buttons && !is_peer { button::WIDTH } else { 0.0 };
        let least = least.max(member.controls_width() + 2.0 * PADDING);
        least.max(band).max((member.note_width() / 2.0).min(200.0) + 2.0 * PADDING)
    }

    /// The widths at which a body's band is whole, and at which its contents also fit on one line.
    fn widths_wanted(&mut self, member: &Member<'_>) -> [f64; 2] {
        let key = host_key(&member.host);
        if self.metrics.detail.is_some() {
            let [_, named, whole] = self.compact_widths(member);
            return [named, self.fit.reserve(format!("width {key}"), whole)];
        }
        let content = self.contents_of(member, 0, self.inner_width() - 2.0 * PADDING).width.ceil() + 2.0 * PADDING;
        let slot = match self.size {
            _ if !self.has_buttons => 0.0,
            SizeClass::Wide if member.column() != 1 => 2.0 * button::WIDTH,
            _ => button::WIDTH,
        };
        let band = member.name_width() + slot + 14.0;
        let note = if member.instruments.is_empty() && member.note_width() > 0.0 {
            member.note_width().min(150.0) + 10.0
        } else {
            0.0
        };
        let is_under_chart = (self.metadata.is_some() || !self.groups.is_empty()) && member.column() > 0;
        let whole = if is_under_chart { self.inner_width() } else { content.max(band + note) };
        [
            self.fit.reserve(format!("least {key}"), (band - slot / 2.0).max(content.min(260.0))),
            self.fit.reserve(format!("width {key}"), whole),
        ]
    }

    fn stack_row(&mut self, frame: &Frame, row: &[&Member<'_>]) {
        let (gap, count) = (self.metrics.gap, row.len() as f64);
        let mut widths: Vec<f64> = row.iter().map(|member| self.width_min(member)).collect();
        let wanted: Vec<[f64; 2]> = row.iter().map(|member| self.widths_wanted(member)).collect();
        let mut spare = (self.inner_width() - gap * (count - 1.0) - widths.iter().sum::<f64>()).max(0.0);
        let rounds: &[_] = match self.metrics.detail {
            None => &[(0, false), (1, false), (1, true)],
            Some(Detail::Full) => &[(0, false), (0, true), (1, false), (1, true)],
            Some(_) => &[(0, false), (1, false), (0, true), (1, true)],
        };
        for &(level, is_idle) in rounds {
            // The narrowest body that wants more gets it first.
            while spare >= 1.0 {
                let is_hungry = |at: &usize| self.is_idle(row[*at]) == is_idle && widths[*at] < wanted[*at][level];
                let Some(at) = (0..row.len()).filter(is_hungry).min_by_key(|at| widths[*at] as i64) else { break };
                (widths[at], spare) = (widths[at] + 1.0, spare - 1.0);
            }
        }
        // A chip that has no room for its name is no wider than its icon.
        for (index, member) in row.iter().enumerate().filter(|(_, member)| member.density == Density::Chip) {
            if widths[index] < wanted[index][0] {
                spare += widths[index] - self.width_min(member);
                widths[index] = self.width_min(member);
            }
        }
        // The row lines up with the brokers if it has the room.
        let gutters: f64 = self.metrics.gutters.iter().chain(&self.metrics.flanks).sum();
        let (mut x, mut height) = (self.metrics.margin, 0.0_f64);
        if spare >= gutters {
            (x, spare) = (self.broker_span().start, spare - gutters);
        }
        for (member, width) in row.iter().zip(widths) {
            let area = rect(x + (spare * f64::from(member.column()) / 2.0).floor(), self.height_px, width, 0.0);
            let body = if self.metrics.detail.is_some() {
                self.add_compact_client(frame, member, area)
            } else {
                let is_narrow = width < member.short_name_width() + 12.0 + button::WIDTH;
                let content = self.fill_client(frame, member, width, is_narrow);
                self.add_body(member, Bounds { height: content.height, ..area }, content)
            };
            height = height.max(body.bounds.height);
            x += width + gap;
        }
        self.height_px += height;
    }

    /// Its instruments, and its notes from `first_note` on.
    pub(super) fn contents_of(&self, member: &Member<'_>, first_note: usize, width: f64) -> Block {
        let metrics = Metrics { detail: self.detail_of(member), ..self.metrics };
        let instruments = instruments::draw(&member.host, &member.instruments, width, &metrics, self);
        let notes = if self.flow.is_some() { Block::default() } else { member.notes(first_note, width, false) };
        Block::wrapped(vec![instruments, notes], width, self.metrics.pick(12.0, 8.0))
    }

    /// The slot at the right of a band that is this wide.
    pub(super) fn band_slot(&self, member: &Member<'_>, width: f64) -> Option<Bounds> {
        let spare = width - member.name_width() - if member.logs.is_empty() { 14.0 } else { 300.0 };
        let is_roomy = self.size == SizeClass::Wide && spare >= 2.0 * button::WIDTH;
        let (slot, inset) =
            (button::WIDTH * if is_roomy { 2.0 } else { 1.0 }, (self.metrics.band - button::HEIGHT) / 2.0);
        self.has_slot(member).then(|| rect(width - inset - 1.0 - slot, inset, slot, button::HEIGHT))
    }

    pub(super) fn has_slot(&self, member: &Member<'_>) -> bool {
        // Where traffic flows, only brokers have one.
        self.has_buttons && matches!(member.host, Host::Node(_)) && (self.flow.is_none() || !member.logs.is_empty())
    }

    /// Everything in a body. A narrow one has its button right under its band, where its contents can't move it.
    pub(super) fn fill_client(&mut self, frame: &Frame, member: &Member<'_>, width: f64, is_narrow: bool) -> Block {
        let (band, inner) = (self.metrics.band, width - 2.0 * PADDING);
        let mut slot = self.band_slot(member, width).filter(|_| !is_narrow);
        let (mut content, shown) = member.heading((slot.map_or(width, |slot| slot.x) - 5.0, band));
        if is_narrow && self.has_slot(member) {
            content.height = slot.insert(rect(PADDING, band + INSET, inner, button::HEIGHT)).bottom();
        }
        content.add(self.contents_of(member, shown, inner), PADDING, content.height + INSET);
        content.shapes.extend(slot.and_then(|area| member.slot(area, !is_narrow)));
        make_table_selectable(frame, member, &mut content);
        let height = if content.height > band { content.height + INSET + 1.0 } else { band };
        Block { height: self.fit.reserve(format!("height {}", host_key(&member.host)), height), ..content }
    }
}

pub(super) fn make_table_selectable(frame: &Frame, member: &Member<'_>, content: &mut Block) -> Option<()> {
    let Host::Node(Endpoint::Consumer(id)) = member.host else { return None };
    let table = frame.actors.iter().find(|actor| actor.id == id.into())?.table.as_ref()?;
    let paper = content.shapes.iter_mut().find(|shape| shape.role == Role::Table)?;
    let area = paper.first_rect()?;
    let hit = rect(0.0, 0.0, area.width, area.height.max(24.0));
    paper.target = Some(Target { subject: Subject::Table(id), label: labels::table(id, table), hit });
    Some(())
}
