//! What several boards have: a log in a row, marks on it, a machine's chip and a row of options.

use kafka_lab_parts::round::LogEntry;
use kafka_lab_picture::cluster::KeyColours;

use super::{Drawing, HEIGHT, Input, InputKind, WIDTH};
use crate::kit::machine::{self, Band, CHIP_HEIGHT, Icon, ROW_BAND};
use crate::kit::record::{self, Record};
use crate::kit::wire::{self, Route};
use crate::kit::{button, log, mark};
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, grow, label, point, rect};

pub(super) const MARGIN: f64 = 8.0;
pub(super) const INNER_WIDTH: f64 = WIDTH - 2.0 * MARGIN;
pub(super) const ROW_HEIGHT: f64 = 54.0;
pub(super) const CELL_HEIGHT: f64 = 38.0;
const CELLS_X: f64 = MARGIN + ROW_BAND + 6.0;
const CELLS_WIDTH: f64 = WIDTH - GRIP_RADIUS - 2.0 - CELLS_X;
/// Between two records, where a mark stands.
const GAP: f64 = 6.0;
const GRIP_RADIUS: f64 = 15.0;

/// The columns that a board's rows share.
#[derive(Clone, Copy)]
pub(super) struct Columns {
    count: i64,
    pitch: f64,
}

impl Columns {
    pub(super) fn new(count: i64) -> Columns {
        Columns { count, pitch: CELLS_WIDTH / count.max(6) as f64 }
    }

    /// The border before this column.
    pub(super) fn x(self, column: i64) -> f64 {
        CELLS_X + self.pitch * column as f64
    }

    pub(super) fn cell(self, column: i64, row_top: f64) -> Bounds {
        rect(self.x(column) + GAP / 2.0, row_top + (ROW_HEIGHT - CELL_HEIGHT) / 2.0, self.pitch - GAP, CELL_HEIGHT)
    }
}

/// The same area, for a shape that stands at its corner.
pub(super) fn at_origin(area: Bounds) -> Bounds {
    Bounds { x: 0.0, y: 0.0, ..area }
}

pub(super) fn shape_at(key: String, area: Bounds, class: &'static str) -> Shape {
    Shape::new(key, point(area.x, area.y), class)
}

impl Drawing {
    pub(super) fn input(&mut self, field: usize, kind: InputKind, label: String, bounds: Bounds) {
        self.inputs.push(Input { field, kind, label, bounds });
    }

    pub(super) fn text(&mut self, key: &str, at: Point, text: String, (style, class): (TextStyle, &'static str)) {
        self.shapes.push(Shape::new(key.to_owned(), at, "board").text(label(0.0, 0.0, text, class).styled(style)));
    }

    /// A machine with an empty track.
    pub(super) fn row(&mut self, top: f64, class: &'static str, name: &str, note: &str) {
        let area = rect(MARGIN, top, INNER_WIDTH, ROW_HEIGHT);
        let chassis = machine::chassis(format!("row/{name}"), area, Band::Side(ROW_BAND), class);
        self.shapes.push(machine::row_nameplate(chassis, name, &[note.to_owned()], (ROW_BAND, ROW_HEIGHT)));
        let records = rect(CELLS_X + GAP / 2.0, top + 8.0, CELLS_WIDTH - GAP, CELL_HEIGHT);
        self.shapes.push(log::track(format!("track/{name}"), records));
    }

    pub(super) fn record(
        &mut self,
        key: String,
        area: Bounds,
        entry: &LogEntry,
        class: &'static str,
        is_striped: bool,
    ) {
        let shape = shape_at(key, area, class);
        let record = Record::new(KeyColours::USUAL, entry.key.as_deref(), entry.value.as_deref());
        self.shapes.push(record.striped(is_striped).draw(shape, at_origin(area)));
    }

    pub(super) fn ring(&mut self, area: Bounds) {
        self.shapes.push(record::highlight(shape_at("ring".to_owned(), area, "board"), at_origin(area)));
    }

    pub(super) fn ruler(&mut self, columns: Columns, row_top: f64) {
        for column in 0..columns.count {
            let at = point(columns.cell(column, row_top).center().x, row_top - 6.0);
            self.shapes.push(log::offset(format!("offset/{column}"), at, column.to_string()));
        }
    }

    /// A machine at the top left, with a wire down to the row at this height.
    pub(super) fn peer(&mut self, look: (&'static str, Icon), texts: [&str; 2], row_top: f64) -> Bounds {
        let area = rect(MARGIN, 6.0, machine::chip_width(texts[0], texts[1]), CHIP_HEIGHT);
        let route = Route::new(point(MARGIN + 20.0, area.bottom()), &[], point(MARGIN + 20.0, row_top), 0.0);
        self.shapes.push(wire::line("wire".to_owned(), &route, look.0));
        self.shapes.push(machine::chip("peer".to_owned(), area, look, texts));
        area
    }

    /// A mark that can't be moved, with its tag above the ruler.
    pub(super) fn mark(&mut self, x: f64, (top, bottom): (f64, f64), class: &'static str, text: String) {
        let tag = centred_tag(x, top - 38.0, &text);
        let bar = mark::bar(Shape::new("mark".to_owned(), point(x, 0.0), class), tag.bottom(), bottom);
        self.shapes.push(mark::tag(bar, tag, text));
    }

    /// A mark that is dragged from border to border, with its grip and its tag under the rows.
    pub(super) fn slider(&mut self, columns: Columns, at: i64, span: (f64, f64), class: &'static str, name: &str) {
        let ((top, bottom), x, text) = (span, columns.x(at), format!("{name} {at}"));
        let grip = grow(rect(0.0, bottom + 4.0 + GRIP_RADIUS, 0.0, 0.0), GRIP_RADIUS);
        let arrows = crate::paint::path::Path::at(-4.0, grip.center().y - 5.0).glyph("l-5 5l5 5m8 -10l5 5l-5 5");
        let tag = centred_tag(x, grip.bottom() + 4.0, &text);
        let shape = mark::bar(Shape::new("slider".to_owned(), point(x, 0.0), class), top - 2.0, grip.y)
            .rect(grip, GRIP_RADIUS, "verdict-card")
            .path(arrows, "tone-line");
        self.shapes.push(mark::tag(shape, tag, text));
        let reach = rect(columns.x(0), top, columns.x(columns.count) - columns.x(0), tag.bottom() - top);
        self.input(0, InputKind::Slider, name.to_owned(), reach);
    }

    /// One of the first field's numbers, as a button.
    pub(super) fn option(&mut self, area: Bounds, number: i64, chosen: i64, text: &str) {
        let class = if number == chosen { "board-option is-chosen" } else { "board-option" };
        let line = label(area.width / 2.0, area.height / 2.0 + 4.5, text.to_owned(), "").styled(TextStyle::Bold);
        let shape = shape_at(format!("option/{number}"), area, "board").rect(at_origin(area), 8.0, class);
        self.shapes.push(shape.text(line.centred()));
        self.input(0, InputKind::Radio(number), text.to_owned(), area);
    }

    /// They fill the board's last line.
    pub(super) fn options(&mut self, texts: &[&str], chosen: i64) {
        for (number, (text, area)) in (0..).zip(texts.iter().zip(thirds(OPTIONS_TOP, button::TOUCH_HEIGHT))) {
            self.option(area, number, chosen, text);
        }
    }
}

pub(super) const OPTIONS_TOP: f64 = HEIGHT - button::TOUCH_HEIGHT - 4.0;

pub(super) fn thirds(top: f64, height: f64) -> [Bounds; 3] {
    let width = (INNER_WIDTH - 2.0 * MARGIN) / 3.0;
    [0.0, 1.0, 2.0].map(|index| rect(MARGIN + index * (width + MARGIN), top, width, height))
}

/// Relative to `x`, and as near to it as the board's edges allow.
fn centred_tag(x: f64, top: f64, text: &str) -> Bounds {
    let area = mark::tag_area(0.0, top, text);
    Bounds { x: (-area.width / 2.0).min(WIDTH - MARGIN - area.width - x), ..area }
}
