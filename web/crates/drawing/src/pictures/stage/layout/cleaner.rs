//! The log cleaner: a panel inside its broker, under the log.

use kafka_lab_picture::frame::Frame;
use kafka_lab_picture::frame::picture::{Host, Instrument, Row};

use super::Layout;
use super::cast::instruments_of;
use crate::kit::machine::{self, Icon, PADDING};
use crate::kit::record::Record;
use crate::paint::shape::{Point, Role, Shape, TextStyle, label, rect};
use crate::paint::text::{elide, width_px};
use crate::pictures::stage::instruments::{self, Block};

const HEADING: f64 = 32.0;
const ENTRY: f64 = 20.0;

impl Layout {
    pub(super) fn cleaner(&self, frame: &Frame, width: f64) -> Block {
        let (all, inner) = (instruments_of(frame, &Host::Cleaner), width - 2.0 * PADDING);
        let shape = |key: &str| Shape::new(key.into(), Point::default(), "cv-cleaner");
        let (name, end) = machine::nameplate(shape("actor/cleaner"), Icon::Cleaner, "log cleaner", (width, HEADING));
        if self.metrics.detail.is_some() && !all.is_empty() {
            return self.compact_cleaner(&all, width);
        }
        let (note, content, x, y) = match &all[..] {
            [] => return Block::default(),
            [Instrument::Table { rows, .. }] if self.fit.is_dense() => (
                "",
                Block::wrapped(rows.iter().map(|row| entry(row, self)).collect(), inner - end, 12.0),
                end + PADDING,
                6.0,
            ),
            [Instrument::Table { label, rows, .. }] => (
                label.as_str(),
                Block::wrapped(rows.iter().map(|row| entry(row, self)).collect(), inner, 16.0),
                PADDING,
                HEADING + 4.0,
            ),
            _ => (
                "",
                instruments::draw(&Host::Cleaner, &all, inner - end, &self.metrics, self),
                end + 2.0 * PADDING,
                4.0,
            ),
        };
        let height = (y + content.height + 6.0).max(if self.fit.is_dense() { HEADING } else { HEADING + ENTRY + 14.0 });
        let mut panel =
            Block::of(shape("body/cleaner").rect(rect(0.0, 0.0, width, height), 9.0, "log-track"), width, height);
        let note = label(end + PADDING, 21.0, elide(note, TextStyle::Small, inner - end), "quiet");
        panel.shapes.push(name.text(note).fixed());
        panel.add(content, x, y);
        panel
    }

    /// Its name and what it holds run on like words.
    fn compact_cleaner(&self, all: &[Instrument], width: f64) -> Block {
        let shape = |key: &str| Shape::new(key.into(), Point::default(), "cv-cleaner");
        let name = label(2.0, 15.5, "log cleaner".into(), "on-band").styled(TextStyle::Bold);
        let name_px = width_px(&name.text, name.style) + 2.0;
        let mut blocks = vec![Block::of(shape("actor/cleaner").text(name), name_px, ENTRY)];
        match all {
            [Instrument::Table { rows, .. }] => blocks.extend(rows.iter().map(|row| entry(row, self))),
            _ => blocks.push(instruments::draw(&Host::Cleaner, all, width - name_px - 20.0, &self.metrics, self)),
        }
        let content = Block::wrapped(blocks, width - 10.0, 10.0);
        let area = rect(0.0, 0.0, width, content.height + 6.0);
        let mut panel = Block::of(shape("body/cleaner").rect(area, 9.0, "log-track"), width, area.height);
        panel.add(content, 5.0, 3.0);
        panel
    }
}

/// One key of the offset map.
fn entry(row: &Row, layout: &Layout) -> Block {
    let text = format!("{} → {}", elide(&row.key, TextStyle::Bold, 80.0), row.value);
    let width = ENTRY + 5.0 + width_px(&text, TextStyle::Bold);
    let shape = Shape::new(format!("table-row/cleaner/{}", row.key), Point::default(), "").with_role(Role::TableRow);
    let shape = Record::small(&layout.key_colours, Some(&row.key)).draw(shape, rect(0.0, 0.0, ENTRY, ENTRY));
    Block::of(shape.text(label(ENTRY + 5.0, 14.5, text, "").styled(TextStyle::Bold)), width, ENTRY)
}
