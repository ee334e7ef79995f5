//! Bodies without logs, side by side.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_view::frame::Frame;
use kafka_lab_view::frame::picture::{Host, Instrument, Tone};

use super::cast::{Member, host_key};
use super::{Layout, SizeClass};
use crate::stage::body::PADDING;
use crate::stage::instruments::{self, Block};
use crate::stage::labels;
use crate::stage::shape::{Line, Target, rect};
use crate::stage::subject::Subject;

/// The narrowest that a body gets, without and with instruments.
const PLAIN_PX: f64 = 110.0;
const EQUIPPED_PX: f64 = 166.0;

impl Layout {
    pub(super) fn stack_clients(&mut self, frame: &Frame, members: &[&Member<'_>]) {
        let (room, gap) = (self.inner_width(), self.metrics.gap);
        let mut rows = 1;
        let fits =
            |row: &[&Member<'_>]| row.iter().map(|member| self.width_min(member) + gap).sum::<f64>() <= room + gap;
        while rows < members.len() && !members.chunks(members.len().div_ceil(rows)).all(fits) {
            rows += 1;
        }
        for row in members.chunks(members.len().div_ceil(rows)) {
            self.stack_row(frame, row);
            self.height_px += gap;
        }
        self.height_px -= gap;
    }

    fn instruments(&self, member: &Member<'_>, width: f64) -> Block {
        instruments::draw(&host_key(&member.host), &member.instruments, width, &self.metrics)
    }

    fn width_min(&self, member: &Member<'_>) -> f64 {
        // Peers that come in threes are easier to compare in one row.
        let is_peer = matches!(member.host, Host::Node(Endpoint::Broker(_))) || !self.groups.is_empty();
        let is_small = matches!(
            member.instruments[..],
            [Instrument::Counter(_)] | [Instrument::Counter(_), Instrument::Tray { slots: 0, .. }]
        );
        member.word_width().max(if member.is_plain || is_peer || is_small { PLAIN_PX } else { EQUIPPED_PX })
    }

    /// The widths at which a body's instruments fit on one line: under its heading, and beside it.
    fn widths_wanted(&mut self, member: &Member<'_>) -> [f64; 2] {
        let key = host_key(&member.host);
        let content = self.instruments(member, self.inner_width() - 2.0 * PADDING).width;
        let content = content.max(if has_outbox(member) { self.metrics.cell_width } else { 0.0 });
        let content = self.fit.reserve(format!("content {key}"), content.ceil());
        let text = self.fit.reserve(format!("text {key}"), member.text_width().clamp(140.0, 210.0));
        // A phone is short of height, so a body takes all the width it can. So do those under a full-width chart.
        let roomy = if self.size == SizeClass::Phone
            || (self.metadata.is_some() || !self.groups.is_empty()) && !has_outbox(member)
        {
            self.inner_width()
        } else {
            text.max(if member.is_plain { 210.0 } else { 0.0 }) + content + PADDING
        };
        [text.max(content + 2.0 * PADDING), roomy]
    }

    fn stack_row(&mut self, frame: &Frame, row: &[&Member<'_>]) {
        let (gap, count) = (self.metrics.gap, row.len() as f64);
        let mut widths: Vec<f64> = row.iter().map(|member| self.width_min(member)).collect();
        let wanted: Vec<[f64; 2]> = row.iter().map(|member| self.widths_wanted(member)).collect();
        let mut spare = (self.inner_width() - gap * (count - 1.0) - widths.iter().sum::<f64>()).max(0.0);
        for level in 0..2 {
            // The narrowest body that wants more gets it first.
            while spare >= 1.0 {
                let hungry = widths.iter_mut().zip(&wanted).filter(|(width, wanted)| **width < wanted[level]);
                let Some((width, _)) = hungry.min_by(|a, b| a.0.total_cmp(b.0)) else { break };
                (*width, spare) = (*width + 1.0, spare - 1.0);
            }
        }
        let filled: Vec<_> = row.iter().zip(&widths).map(|(member, width)| self.fill(member, *width)).collect();
        let height = filled.iter().map(|(_, content)| content.height).fold(0.0, f64::max);
        let height = self.fit.reserve(format!("height {}", host_key(&row[0].host)), height);
        // A single body above the logs starts the picture at the left, and one below them ends it at the right.
        let lead = match (row.len(), self.tapes.is_empty()) {
            (1, _) if frame.tapes.is_empty() => spare / 2.0,
            (1, false) => (spare - self.metrics.lane + self.metrics.margin).max(0.0),
            _ => 0.0,
        };
        let mut x = self.metrics.margin + lead;
        for ((member, width), (lines, mut content)) in row.iter().zip(widths).zip(filled) {
            make_table_selectable(frame, member, &mut content);
            content.shapes.insert(0, member.button(lines, rect(0.0, 0.0, width, height)).fixed());
            self.add_body(member, rect(x, self.height_px, width, height), content);
            x += width + gap + spare / (count - 1.0).max(1.0);
        }
        self.height_px += height;
    }

    /// Puts the instruments beside the heading if that is lower than putting them under it.
    fn fill(&self, member: &Member<'_>, width: f64) -> (Vec<Line>, Block) {
        const INSET: f64 = 7.0;
        let mut block = self.instruments(member, width - 2.0 * PADDING);
        if has_outbox(member) && block.height <= 0.0 && width >= 180.0 {
            let empty = Instrument::Tray { label: String::new(), records: Vec::new(), slots: 1, tone: Tone::Quiet };
            block = instruments::draw(&host_key(&member.host), &[empty], width, &self.metrics);
        }
        let (mut lines, mut height) = member.heading(width);
        let (mut x, mut y) = (PADDING, height);
        let beside = width - block.width - PADDING;
        if block.height > 0.0 && beside >= member.text_width().min(128.0).max(member.word_width()) {
            let (narrow, narrow_height) = member.heading(beside);
            if narrow_height < height + block.height {
                (lines, height, x, y) = (narrow, narrow_height, beside, INSET);
            }
        }
        let mut content = Block::default();
        content.add(block, x, y);
        content.height = (content.height + INSET).max(height + 1.0);
        (lines, content)
    }
}

/// A producer keeps room for one record, so that sending it moves nothing else.
fn has_outbox(member: &Member<'_>) -> bool {
    member.is_plain && matches!(member.host, Host::Node(Endpoint::Producer(_)))
}

fn make_table_selectable(frame: &Frame, member: &Member<'_>, content: &mut Block) -> Option<()> {
    let Host::Node(Endpoint::Consumer(id)) = member.host else { return None };
    let table = frame.actors.iter().find(|actor| actor.id == id.into())?.table.as_ref()?;
    let paper = content.shapes.iter_mut().find(|shape| shape.key.starts_with("table/"))?;
    let area = paper.first_rect()?;
    let hit = rect(0.0, 0.0, area.width, area.height.max(24.0));
    paper.target = Some(Target { subject: Subject::Table(id), label: labels::table(id, table), hit });
    Some(())
}
