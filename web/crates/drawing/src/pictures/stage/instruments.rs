//! Draws instruments side by side, wrapped to a width.

use kafka_lab_view::frame::picture::{Chip, Counter, Instrument, Knob, Parcel, Row, Tone};

use super::epoch_stamp;
use super::layout::Metrics;
use super::layout::host_key;
use crate::kit::key_fill;
use crate::kit::mark;
use crate::kit::record::{self, tone_class};
use crate::paint::path::Path;
use crate::paint::shape::{Point, Role, Shape, TextStyle, grow, label, point, rect};
use crate::paint::subject::Subject;
use crate::paint::text::{elide, width_px, wrap};
use kafka_lab_model::ids::Endpoint;
use kafka_lab_view::frame::picture::Host;

const LINE: f64 = 14.0;
const COUNTER_PX: f64 = 38.0;
pub(super) const ROW_PX: f64 = 20.0;
const TABLE_ROWS_MAX: usize = 6;

/// Shapes, relative to the corner of the space that they take up.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Block {
    pub width: f64,
    pub height: f64,
    pub shapes: Vec<Shape>,
}

impl Block {
    pub(super) fn of(shape: Shape, width: f64, height: f64) -> Block {
        Block { width, height, shapes: vec![shape.fixed()] }
    }

    pub(super) fn add(&mut self, other: Block, x: f64, y: f64) {
        if other.height > 0.0 {
            (self.width, self.height) = (self.width.max(x + other.width), self.height.max(y + other.height));
        }
        for shape in other.shapes {
            self.shapes.push(Shape { at: point(shape.at.x + x, shape.at.y + y), ..shape });
        }
    }

    pub(super) fn wrapped(blocks: Vec<Block>, width: f64, gap: f64) -> Block {
        let (mut all, mut x, mut y) = (Block::default(), 0.0, 0.0);
        for block in blocks.into_iter().filter(|block| block.height > 0.0) {
            if x > 0.0 && x + block.width > width + 0.01 {
                (x, y) = (0.0, all.height + gap.min(6.0));
            }
            let next = x + block.width + gap;
            all.add(block, x, y);
            x = next;
        }
        all
    }
}

/// `host` keeps the shapes' keys apart from those of other bodies.
pub(super) fn draw(host: &Host, instruments: &[Instrument], width: f64, metrics: &Metrics) -> Block {
    let blocks = instruments.iter().enumerate().map(|(index, instrument)| {
        let pen = Pen { host, index, width, metrics };
        match instrument {
            Instrument::Counter(counter) => pen.counter(0, counter),
            Instrument::Knob(knob, counter) => pen.knob(*knob, counter),
            Instrument::Flow { record, steps } => pen.flow(record.as_ref(), steps),
            Instrument::Gauge { label, text, value, max, tone } => pen.gauge(label, text, (*value, *max), *tone),
            Instrument::Tray { label, records, slots, tone } => pen.titled(label, *tone, pen.tray(records, *slots)),
            Instrument::Pile { label, keys, count, tone } => pen.titled(label, *tone, pen.pile(keys, *count, *tone)),
            Instrument::Table { label, rows, slots } => pen.titled(label, Tone::Quiet, pen.table(rows, *slots)),
            Instrument::Chips { label, chips } => pen.chips(label, chips),
            Instrument::Note { text, tone } => pen.text(text, TextStyle::Bold, *tone),
            Instrument::EpochCounter(ticks) => epoch_stamp::counter(ticks, width),
            Instrument::EpochStamp(epoch) => epoch_stamp::of_leader(*epoch),
        }
    });
    Block::wrapped(blocks.collect(), width, 10.0)
}

pub(super) fn row_key(host: &Host, key: &str) -> String {
    format!("table-row/{}/{key}", host_key(host))
}

/// Draws one instrument.
struct Pen<'a> {
    host: &'a Host,
    index: usize,
    width: f64,
    metrics: &'a Metrics,
}

impl Pen<'_> {
    fn shape(&self, part: &str, tone: Tone) -> Shape {
        Shape::new(format!("{part}/{}/{}", host_key(self.host), self.index), Point::default(), tone_class(tone))
    }

    fn text(&self, text: &str, style: TextStyle, tone: Tone) -> Block {
        let (mut shape, mut width, mut height) = (self.shape("label", tone), 0.0_f64, 0.0);
        for line in wrap(text, style, self.width) {
            width = width.max(width_px(&line, style));
            shape = shape.text(label(0.0, height + 12.0, line, "tone-text").styled(style));
            height += LINE + 1.0;
        }
        Block::of(shape, width, height)
    }

    fn titled(&self, title: &str, tone: Tone, content: Block) -> Block {
        let mut block = self.text(title, TextStyle::Small, tone);
        block.add(content, 0.0, if title.is_empty() { 0.0 } else { block.height + 4.0 });
        block
    }

    fn counter(&self, step: usize, counter: &Counter) -> Block {
        let is_long = width_px(&counter.value, TextStyle::Large) + 14.0 > self.width.min(self.metrics.pitch * 2.6);
        let style = if is_long { TextStyle::Bold } else { TextStyle::Large };
        let value = elide(&counter.value, style, self.width - 14.0);
        let box_width = (width_px(&value, style) + 14.0).max(42.0);
        let lines = wrap(&counter.label, TextStyle::Small, self.width.min(box_width.max(self.metrics.pitch * 2.0)));
        let width = lines.iter().map(|line| width_px(line, TextStyle::Small)).fold(box_width, f64::max);
        let baseline = COUNTER_PX / 2.0 + style.size_px() * 0.35;
        let mut shape = self
            .shape(&format!("counter-{step}"), counter.tone)
            .rect(rect((width - box_width) / 2.0, 0.0, box_width, COUNTER_PX), 8.0, "tone-box")
            .text(label(width / 2.0, baseline, value, "tone-fill").styled(style).centred());
        let mut y = COUNTER_PX;
        for line in lines {
            y += LINE;
            shape = shape.text(label(width / 2.0, y, line, "tone-text").centred());
        }
        Block::of(shape, width, y + 2.0)
    }

    /// A counter with a menu's arrow under its value. Its width doesn't depend on the value, so no knob moves another.
    fn knob(&self, knob: Knob, counter: &Counter) -> Block {
        let Block { width, height, shapes } = self.counter(0, counter);
        let widest = if knob == Knob::Acks { "all/1" } else { "off" };
        let slot = self.counter(0, &Counter { value: widest.to_owned(), ..counter.clone() }).width.max(width);
        let clickable = |shape: Shape| {
            let shape = shape.path(Path::at((width / 2.0).trunc() - 4.0, 31.0).glyph("h8l-4 5z"), "tone-fill");
            let name = format!("the setting {}", knob.setting());
            let shape = Shape { at: shape.at + point((slot - width) / 2.0, 0.0), ..shape };
            shape.target(Subject::Knob(knob), name, rect(0.0, 0.0, width, height))
        };
        Block { width: slot, height, shapes: shapes.into_iter().map(clickable).collect() }
    }

    fn flow(&self, record: Option<&Parcel>, steps: &[Counter]) -> Block {
        let mut blocks: Vec<Block> = record.iter().map(|record| self.parcel(0, record)).collect();
        for (step, counter) in steps.iter().enumerate() {
            let mut block = Block::default();
            if !blocks.is_empty() {
                let arrow = self.shape(&format!("arrow-{step}"), Tone::Quiet);
                block = Block::of(arrow.path("M0 21h14m-5 -5l5 5l-5 5", "tone-line"), 18.0, COUNTER_PX);
            }
            block.add(self.counter(step, counter), block.width, 2.0);
            blocks.push(block);
        }
        Block::wrapped(blocks, self.width, 4.0)
    }

    fn gauge(&self, title: &str, reading: &str, share: (i64, i64), tone: Tone) -> Block {
        let mut block = self.text(title, TextStyle::Small, tone);
        let reading = elide(reading, TextStyle::Bold, self.width);
        let needed = block.width + 8.0 + width_px(&reading, TextStyle::Bold);
        // With room, the bar follows its reading on the same line.
        if self.width >= needed + 90.0 {
            let (left, width) = ((needed / 20.0).ceil() * 20.0 + 8.0, self.width.min(needed.max(170.0) + 170.0));
            let text = label(block.width + 6.0, 12.0, reading, "tone-fill").styled(TextStyle::Bold);
            let shape = mark::meter(
                self.shape("gauge", tone).text(text),
                rect(left, 4.0, width - left, 8.0),
                share,
                "tone-fill",
            );
            block.add(Block::of(shape, width, LINE + 1.0), 0.0, 0.0);
            return block;
        }
        let width = needed.max(170.0).min(self.width);
        let shape = self.shape("gauge", tone);
        let shape = shape.text(label(width, 12.0, reading, "tone-fill").styled(TextStyle::Bold).right_aligned());
        let shape = mark::meter(shape, rect(0.0, 18.0, width, 10.0), share, "tone-fill");
        block.add(Block::of(shape, width, 29.0), 0.0, if needed > width + 0.01 { block.height } else { 0.0 });
        block
    }

    fn parcel(&self, position: usize, parcel: &Parcel) -> Block {
        let name = parcel.record.map_or_else(|| position.to_string(), |record| record.to_string());
        let key = format!("parcel/{}/{name}", host_key(self.host));
        let Metrics { cell_width, cell_height, .. } = *self.metrics;
        let width = width_px(&parcel.note, TextStyle::Small).min(52.0).max(cell_width);
        let mut shape = record::parcel(key, point((width - cell_width) / 2.0, 0.0), parcel, self.metrics.cell());
        if matches!(self.host, Host::Node(Endpoint::Producer(_))) {
            shape.role = Role::Unsent;
        }
        Block::of(shape, width, cell_height + if parcel.note.is_empty() { 0.0 } else { LINE + 1.0 })
    }

    /// Takes at most two rows.
    fn tray(&self, records: &[Parcel], slots: usize) -> Block {
        const GAP: f64 = 5.0;
        let area = rect(0.0, 0.0, self.metrics.cell_width, self.metrics.cell_height);
        let columns = (((self.width + GAP + 0.01) / (area.width + GAP)) as usize).max(1);
        let hidden = if records.len() > 2 * columns { records.len() + 1 - 2 * columns } else { 0 };
        let mut blocks = Vec::new();
        if hidden > 0 {
            let line = |y, text| label(area.width / 2.0, area.height / 2.0 + y, text, "tone-text").centred();
            let more = self.shape("more", Tone::Quiet).text(line(-3.0, hidden.to_string()));
            blocks.push(Block::of(more.text(line(11.0, "more".into())), area.width, area.height));
        }
        blocks.extend(records.iter().enumerate().skip(hidden).map(|(position, record)| self.parcel(position, record)));
        for slot in records.len()..slots.min(columns) {
            let empty =
                self.shape(&format!("slot-{slot}"), Tone::Quiet).rect(grow(area, -0.5), record::RADIUS, "log-track");
            blocks.push(Block::of(empty, area.width, area.height));
        }
        Block::wrapped(blocks, self.width, GAP)
    }

    fn pile(&self, keys: &[Option<String>], count: i64, tone: Tone) -> Block {
        const PITCH: f64 = 11.0;
        let (width, number) = (self.width.min(170.0), count.to_string());
        let left = width_px(&number, TextStyle::Large).max(24.0);
        let number = label(left, 18.0, number, "tone-fill").styled(TextStyle::Large).right_aligned();
        let mut shape = self.shape("pile", tone).text(number);
        for index in 0..(count.max(0) as usize).min(2 * ((width - left - 5.0) / PITCH) as usize) {
            let square = rect(left + 6.0 + (index / 2) as f64 * PITCH, (1 - index % 2) as f64 * PITCH, 9.5, 9.5);
            shape =
                shape.rect(square, 1.5, keys.get(index).map_or("tone-fill", |key| key_fill::swatch(key.as_deref())));
        }
        Block::of(shape, width, 22.0)
    }

    /// If there are too many rows, the last line counts the rest. The highlighted row is always shown.
    fn table(&self, rows: &[Row], slots: usize) -> Block {
        let longest =
            rows.iter().map(|row| width_px(&row.key, TextStyle::Bold) + width_px(&row.value, TextStyle::Bold));
        let width = (longest.fold(140.0, f64::max) + 34.0).min(self.width).min(280.0);
        let height = rows.len().max(slots).clamp(1, TABLE_ROWS_MAX) as f64 * ROW_PX;
        let shown = if rows.len() > TABLE_ROWS_MAX { TABLE_ROWS_MAX - 1 } else { rows.len() };
        let note = match rows.len() - shown {
            0 if shown == 0 => "empty".to_owned(),
            0 => String::new(),
            more => format!("{more} more"),
        };
        let paper = Shape::new(format!("table/{}", host_key(self.host)), Point::default(), "tone-quiet")
            .with_role(Role::Table)
            .rect(rect(0.0, 0.0, width, height), 6.0, "tone-box")
            .text(label(6.0, shown as f64 * ROW_PX + 14.0, note, "quiet"));
        let mut block = Block::of(paper, width, height);
        let is_loud = |row: &&Row| !matches!(row.tone, Tone::Quiet | Tone::Normal);
        for (line, row) in rows.iter().enumerate().take(shown) {
            let row = rows[line..].iter().find(is_loud).filter(|_| line + 1 == shown).unwrap_or(row);
            let style = if is_loud(&row) { TextStyle::Bold } else { TextStyle::Body };
            let value = elide(&row.value, style, width - 52.0);
            let key = elide(&row.key, style, width - 28.0 - width_px(&value, style));
            let shape = Shape::new(row_key(self.host, &row.key), Point::default(), tone_class(row.tone))
                .with_role(Role::TableRow)
                .rect(rect(0.0, 0.0, width, ROW_PX), 6.0, "table-row")
                .rect(rect(4.0, 4.0, 12.0, 12.0), 3.0, key_fill::swatch(Some(&row.key)))
                .text(label(20.0, 14.5, key, "tone-fill").styled(style))
                .text(label(width - 6.0, 14.5, value, "tone-fill").styled(style).right_aligned());
            block.add(Block::of(shape, width, ROW_PX), 0.0, line as f64 * ROW_PX);
        }
        block
    }

    fn chips(&self, title: &str, chips: &[Chip]) -> Block {
        let mut blocks = vec![Block::default()];
        blocks[0].add(self.text(title, TextStyle::Small, Tone::Quiet), 0.0, 2.0);
        for one in chips {
            // A solid chip has the same key in every body, so it moves when it is handed over.
            let key = format!("chip/{}/{}", if one.solid { String::new() } else { host_key(self.host) }, one.text);
            blocks.push(chip(key, one, self.width));
        }
        let block = Block::wrapped(blocks, self.width, 4.0);
        Block { height: block.height.max(ROW_PX), ..block }
    }
}

pub(super) fn chip(key: String, chip: &Chip, width_max: f64) -> Block {
    let lines = wrap(&chip.text, TextStyle::Small, width_max - 9.0);
    let width = lines.iter().map(|line| width_px(line, TextStyle::Small) + 9.0).fold(16.0, f64::max);
    let height = lines.len().max(1) as f64 * LINE + 6.0;
    let (fill, ink) = if chip.solid { ("tone-fill", "flag-words") } else { ("tone-outline", "tone-fill") };
    let mut shape =
        Shape::new(key, Point::default(), tone_class(chip.tone)).rect(rect(0.0, 0.5, width, height - 1.0), 5.0, fill);
    for (row, line) in (1_u8..).zip(lines) {
        shape = shape.text(label(width / 2.0, f64::from(row) * LINE, line, ink).styled(TextStyle::SmallBold).centred());
    }
    Block::of(shape, width, height)
}
