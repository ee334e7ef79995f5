//! Draws instruments side by side, wrapped to a width.

use kafka_lab_picture::cluster::KeyColours;
use kafka_lab_picture::frame::picture::{Chip, Counter, Host, Instrument, Knob, Parcel, Row, Size, Tone};

use super::epoch_stamp;
use super::layout::{Detail, Layout, Metrics, host_key};
use crate::kit::key_fill;
use crate::kit::mark;
use crate::kit::record::{self, tone_class};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Role, Shape, TextStyle, grow, label, point, rect};
use crate::paint::subject::Subject;
use crate::paint::text::{elide, width_px, wrap};
use kafka_lab_model::ids::Endpoint;

const LINE: f64 = 14.0;
/// A compact picture's counters and knobs.
const PILL_PX: f64 = 24.0;
const CHIP_PX: f64 = 20.0;
const FLOW_TITLE_PX: f64 = 118.0;
const TABLE_ROWS_MAX: usize = 6;

/// Shapes, relative to the corner of the space that they take up.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Block {
    pub width: f64,
    pub height: f64,
    pub shapes: Vec<Shape>,
    /// How many records and texts had to be left out or cut short.
    pub omitted: usize,
}

impl Block {
    pub(super) fn of(shape: Shape, width: f64, height: f64) -> Block {
        let omitted = shape.texts().filter(|text| text.ends_with('…')).count();
        Block { width, height, shapes: vec![shape.fixed()], omitted }
    }

    pub(super) fn add(&mut self, other: Block, x: f64, y: f64) {
        if other.height > 0.0 {
            (self.width, self.height) = (self.width.max(x + other.width), self.height.max(y + other.height));
        }
        self.omitted += other.omitted;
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
pub(super) fn draw(host: &Host, instruments: &[Instrument], width: f64, metrics: &Metrics, layout: &Layout) -> Block {
    let blocks = instruments.iter().enumerate().map(|(index, instrument)| {
        let pen = Pen { host, index, width, metrics, colours: &layout.key_colours, is_flowing: layout.flow.is_some() };
        match instrument {
            Instrument::Counter(counter) if metrics.detail.is_some() => pen.inline_counter(counter),
            Instrument::Counter(counter) => pen.counter(0, counter),
            Instrument::Knob(knob, counter) if metrics.detail.is_some() => pen.inline_knob(*knob, counter),
            Instrument::Knob(knob, counter) => pen.knob(*knob, counter),
            Instrument::Flow { record, steps } => pen.flow(record.as_ref(), steps),
            Instrument::Gauge { label, text, value, max, tone } => pen.gauge(label, text, (*value, *max), *tone),
            Instrument::Tray { label, records, slots, tone } => pen.titled(label, *tone, pen.tray(records, *slots)),
            Instrument::Pile { label, keys, count, tone } => pen.titled(label, *tone, pen.pile(keys, *count, *tone)),
            Instrument::Table { label, rows, slots } => pen.titled(label, Tone::Quiet, pen.table(rows, *slots)),
            Instrument::Chips { label, chips } => pen.chips(label, chips),
            Instrument::Note { text, tone } => pen.text(text, TextStyle::Bold, *tone),
            Instrument::EpochCounter(ticks) => epoch_stamp::counter(ticks, width, metrics, layout.naming().cast),
            Instrument::EpochStamp(epoch) => epoch_stamp::of_leader(*epoch),
            Instrument::Control { index, sizes } => pen.control(*index, sizes),
        }
    });
    let has_knobs = matches!(instruments.first(), Some(Instrument::Knob(..)));
    Block::wrapped(blocks.collect(), width, metrics.pick(10.0, if has_knobs { 3.0 } else { 8.0 }))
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
    colours: &'a KeyColours,
    is_flowing: bool,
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
        // Where traffic flows, a title keeps changing, and must not move anything.
        if self.is_flowing {
            let is_long = width_px(title, TextStyle::Small) > self.width;
            let title = title.split_once(" for ").filter(|_| is_long).map_or(title, |(start, _)| start);
            let text = label(0.0, 12.0, elide(title, TextStyle::Small, self.width), "tone-text");
            block = Block::of(self.shape("label", tone).text(text), FLOW_TITLE_PX.min(self.width), LINE + 1.0);
            block.omitted = usize::from(self.width < FLOW_TITLE_PX);
        }
        // Where height is short, a title goes before a single row.
        let is_beside = self.metrics.detail >= Some(Detail::ClientRows)
            && block.width + 6.0 + content.width <= self.width
            && content.height < 50.0;
        if title.is_empty() || !is_beside {
            block.add(content, 0.0, if title.is_empty() { 0.0 } else { block.height + self.metrics.pick(4.0, 2.0) });
            return block;
        }
        let (mut line, x) = (Block::default(), block.width + 6.0);
        line.add(block, 0.0, (content.height.min(self.metrics.cell_height) - LINE - 2.0) / 2.0);
        line.add(content, x, 0.0);
        line
    }

    fn control(&self, index: usize, sizes: &[Size]) -> Block {
        let fitting = sizes.iter().find(|size| f64::from(size.width) <= self.width);
        let Some(size) = fitting.or(sizes.last()) else { return Block::default() };
        let area = rect(0.0, 0.0, f64::from(size.width).min(self.width), size.height.into());
        let shape = self.shape("control", Tone::Quiet).with_role(Role::Control(index)).rect(area, 0.0, "hit");
        Block { omitted: usize::from(fitting.is_none()), ..Block::of(shape, area.width, area.height) }
    }

    fn counter_px(&self) -> f64 {
        self.metrics.pick(38.0, PILL_PX)
    }

    /// Its label is beside its value, if that fits.
    fn inline_counter(&self, counter: &Counter) -> Block {
        let box_width = (width_px(&counter.value, TextStyle::Medium) + 12.0).max(PILL_PX + 4.0);
        let width = box_width + 4.0 + width_px(&counter.label, TextStyle::Small);
        if width > self.width {
            return self.counter(0, counter);
        }
        let shape = self
            .shape("counter-0", counter.tone)
            .rect(rect(0.0, 0.0, box_width, PILL_PX), 8.0, "tone-box")
            .text(label(box_width / 2.0, 17.5, counter.value.clone(), "tone-fill").styled(TextStyle::Medium).centred())
            .text(label(box_width + 4.0, 16.5, counter.label.clone(), "tone-text"));
        Block::of(shape, width, PILL_PX)
    }

    /// A pill with its name, its value and a menu's arrow.
    fn inline_knob(&self, knob: Knob, counter: &Counter) -> Block {
        let value_x = 8.0 + width_px(&counter.label, TextStyle::Small);
        let width = (value_x + width_px(&counter.value, TextStyle::Bold) + 12.0).ceil();
        let area = rect(0.0, 0.0, width, PILL_PX);
        let shape = self
            .shape("counter-0", counter.tone)
            .rect(area, 8.0, "tone-box")
            .text(label(5.0, 16.5, counter.label.clone(), "tone-text"))
            .text(label(value_x, 16.5, counter.value.clone(), "tone-fill").styled(TextStyle::Bold))
            .path(Path::at(width - 10.0, 11.0).glyph("h7l-3.5 4z"), "tone-fill");
        Block::of(shape.target(Subject::Knob(knob), format!("the setting {}", knob.setting()), area), width, PILL_PX)
    }

    fn counter(&self, step: usize, counter: &Counter) -> Block {
        let is_long = width_px(&counter.value, TextStyle::Large) + 14.0 > self.width.min(self.metrics.pitch * 2.6);
        let style = if is_long { TextStyle::Bold } else { self.metrics.pick(TextStyle::Large, TextStyle::Medium) };
        let value = elide(&counter.value, style, self.width - 14.0);
        let box_width = (width_px(&value, style) + 14.0).max(self.counter_px() + 4.0);
        let lines = wrap(
            &counter.label,
            TextStyle::Small,
            self.width.min(box_width.max(self.metrics.pick(self.metrics.pitch * 2.0, 100.0))),
        );
        let width = lines.iter().map(|line| width_px(line, TextStyle::Small)).fold(box_width, f64::max);
        let baseline = self.counter_px() / 2.0 + style.size_px() * 0.35;
        let mut shape = self
            .shape(&format!("counter-{step}"), counter.tone)
            .rect(rect((width - box_width) / 2.0, 0.0, box_width, self.counter_px()), 8.0, "tone-box")
            .text(label(width / 2.0, baseline, value, "tone-fill").styled(style).centred());
        let mut y = self.counter_px();
        for line in lines {
            y += LINE;
            shape = shape.text(label(width / 2.0, y, line, "tone-text").centred());
        }
        Block::of(shape, width, y + 2.0)
    }

    /// A counter with a menu's arrow under its value. Its width doesn't depend on the value, so no knob moves another.
    fn knob(&self, knob: Knob, counter: &Counter) -> Block {
        let Block { width, height, shapes, omitted } = self.counter(0, counter);
        let widest = if knob == Knob::Acks { "all/1" } else { "off" };
        let slot = self.counter(0, &Counter { value: widest.to_owned(), ..counter.clone() }).width.max(width);
        let clickable = |shape: Shape| {
            let shape = shape.path(Path::at((width / 2.0).trunc() - 4.0, 31.0).glyph("h8l-4 5z"), "tone-fill");
            let name = format!("the setting {}", knob.setting());
            let shape = Shape { at: shape.at + point((slot - width) / 2.0, 0.0), ..shape };
            shape.target(Subject::Knob(knob), name, rect(0.0, 0.0, width, height))
        };
        Block { width: slot, height, omitted, shapes: shapes.into_iter().map(clickable).collect() }
    }

    fn flow(&self, record: Option<&Parcel>, steps: &[Counter]) -> Block {
        let mut blocks: Vec<Block> = record.iter().map(|record| self.parcel(0, record, self.metrics.cell())).collect();
        for (step, counter) in steps.iter().enumerate() {
            let mut block = Block::default();
            if !blocks.is_empty() {
                let arrow = self.shape(&format!("arrow-{step}"), Tone::Quiet);
                let length = self.metrics.pick(14.0, 9.0);
                let path = Path::at(0.0, self.counter_px() / 2.0 + 2.0).horizontal_to(length).glyph("m-5 -5l5 5l-5 5");
                block = Block::of(arrow.path(path, "tone-line"), length + 4.0, self.counter_px());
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
        if self.width >= needed + self.metrics.pick(90.0, 60.0) {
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

    fn parcel(&self, position: usize, parcel: &Parcel, area: Bounds) -> Block {
        // Where traffic flows, records take each other's places without sliding over each other.
        let name = parcel
            .record
            .filter(|_| !self.is_flowing)
            .map_or_else(|| position.to_string(), |record| record.to_string());
        let key = format!("parcel/{}/{name}", host_key(self.host));
        let (cell_width, cell_height) = (area.width, area.height);
        let width = width_px(&parcel.note, TextStyle::Small).min(52.0).max(cell_width);
        let mut shape = record::parcel(self.colours, key, point((width - cell_width) / 2.0, 0.0), parcel, area);
        if matches!(self.host, Host::Node(Endpoint::Producer(_))) {
            shape.role = Role::Unsent;
        }
        Block::of(shape, width, cell_height + if parcel.note.is_empty() { 0.0 } else { LINE + 1.0 })
    }

    /// Takes at most two rows, or one in a lean picture. In a compact one, records get smaller before any is left out.
    fn tray(&self, records: &[Parcel], slots: usize) -> Block {
        let gap = if self.is_flowing { 2.0 } else { self.metrics.pick(5.0, 3.0) };
        let notes = records
            .iter()
            .map(|record| width_px(&record.note, TextStyle::Small))
            .filter(|_| self.metrics.detail.is_some());
        let note_px = notes.fold(0.0, f64::max).min(52.0);
        let columns_of = |width: f64| (((self.width + gap + 0.01) / (width.max(note_px) + gap)) as usize).max(1);
        let is_crowded = columns_of(self.metrics.cell_width) < records.len().max(slots.min(2));
        let is_small = self.is_flowing || self.metrics.is_brief() || self.metrics.detail.is_some() && is_crowded;
        let area = if is_small {
            rect(0.0, 0.0, if self.is_flowing { 28.0 } else { 26.0 }, 22.0)
        } else {
            self.metrics.cell()
        };
        let columns = columns_of(area.width);
        let room = match () {
            () if self.is_flowing => columns.min(slots),
            () if self.metrics.detail >= Some(Detail::NamedOnly) => columns.max(2),
            () => 2 * columns,
        };
        let hidden = if records.len() > room { records.len() + 1 - room } else { 0 };
        let mut blocks = Vec::new();
        if hidden > 0 {
            let line = |y, text| label(area.width / 2.0, area.height / 2.0 + y, text, "tone-text").centred();
            let more = match self.shape("more", Tone::Quiet) {
                shape if is_small => shape.text(line(4.0, format!("+{hidden}"))),
                shape => shape.text(line(-3.0, hidden.to_string())).text(line(11.0, "more".into())),
            };
            blocks.push(Block { omitted: hidden, ..Block::of(more, area.width, area.height) });
        }
        blocks.extend(
            records.iter().enumerate().skip(hidden).map(|(position, record)| self.parcel(position, record, area)),
        );
        for slot in records.len()..slots.min(columns) {
            let empty =
                self.shape(&format!("slot-{slot}"), Tone::Quiet).rect(grow(area, -0.5), record::RADIUS, "log-track");
            blocks.push(Block::of(empty, area.width, area.height));
        }
        let mut tray = Block::wrapped(blocks, self.width, gap);
        // A badge reaches over the next record.
        if self.metrics.detail.is_some() {
            tray.shapes.reverse();
        }
        tray
    }

    fn pile(&self, keys: &[Option<String>], count: i64, tone: Tone) -> Block {
        const PITCH: f64 = 11.0;
        let (width, number) = (self.width.min(170.0), count.to_string());
        let left = width_px(&number, TextStyle::Large).max(24.0);
        let number = label(left, 18.0, number, "tone-fill").styled(TextStyle::Large).right_aligned();
        let mut shape = self.shape("pile", tone).text(number);
        for index in 0..(count.max(0) as usize).min(2 * ((width - left - 5.0) / PITCH) as usize) {
            let square = rect(left + 6.0 + (index / 2) as f64 * PITCH, (1 - index % 2) as f64 * PITCH, 9.5, 9.5);
            shape = shape.rect(
                square,
                1.5,
                keys.get(index).map_or("tone-fill", |key| key_fill::hue_in(self.colours, key.as_deref()).swatch),
            );
        }
        Block::of(shape, width, 22.0)
    }

    /// If there are too many rows, the last line counts the rest. The highlighted row is always shown.
    fn table(&self, rows: &[Row], slots: usize) -> Block {
        let longest =
            rows.iter().map(|row| width_px(&row.key, TextStyle::Bold) + width_px(&row.value, TextStyle::Bold));
        let row_px = self.metrics.pick(20.0, 17.0);
        let baseline = row_px / 2.0 + 4.5;
        let longest = longest.filter(|_| !self.is_flowing);
        let width = (longest.fold(self.metrics.pick(140.0, 60.0), f64::max) + 34.0).min(self.width).min(280.0);
        let height = rows.len().max(slots).clamp(1, TABLE_ROWS_MAX) as f64 * row_px;
        let shown = if rows.len() > TABLE_ROWS_MAX { TABLE_ROWS_MAX - 1 } else { rows.len() };
        let note = match rows.len() - shown {
            0 if shown == 0 => "empty".to_owned(),
            0 => String::new(),
            more => format!("{more} more"),
        };
        let paper = Shape::new(format!("table/{}", host_key(self.host)), Point::default(), "tone-quiet")
            .with_role(Role::Table)
            .rect(rect(0.0, 0.0, width, height), 6.0, "tone-box")
            .text(label(6.0, shown as f64 * row_px + baseline - 0.5, note, "quiet"));
        let mut block = Block::of(paper, width, height);
        let is_loud = |row: &&Row| !matches!(row.tone, Tone::Quiet | Tone::Normal);
        for (line, row) in rows.iter().enumerate().take(shown) {
            let row = rows[line..].iter().find(is_loud).filter(|_| line + 1 == shown).unwrap_or(row);
            let style = if is_loud(&row) { TextStyle::Bold } else { TextStyle::Body };
            let value = elide(&row.value, style, width - 52.0);
            let key = elide(&row.key, style, width - 28.0 - width_px(&value, style));
            let shape = Shape::new(row_key(self.host, &row.key), Point::default(), tone_class(row.tone))
                .with_role(Role::TableRow)
                .rect(rect(0.0, 0.0, width, row_px), 6.0, "table-row")
                .rect(
                    rect(4.0, row_px / 2.0 - 6.0, 12.0, 12.0),
                    3.0,
                    key_fill::hue_in(self.colours, Some(&row.key)).swatch,
                )
                .text(label(20.0, baseline, key, "tone-fill").styled(style))
                .text(label(width - 6.0, baseline, value, "tone-fill").styled(style).right_aligned());
            block.add(Block::of(shape, width, row_px), 0.0, line as f64 * row_px);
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
        Block { height: block.height.max(CHIP_PX), ..block }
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
