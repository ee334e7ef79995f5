//! One world's machines, and what its clients hold.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::cluster::Health;
use kafka_lab_play::toy::{Cell, Detail, Log, Machine, Reader, Toy, WorldFrame};

use super::logs::{self, cell};
use super::places::{CARD_BAND, Places, by_broker};
use super::wires::{self, Wire};
use super::{Drawing, Slot, centred};
use crate::kit::machine::{self, Band, Icon, PADDING, ROW_BAND};
use crate::kit::{fault, mark};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::width_px;

const NO_REPLY: &str = "waiting for a reply";
const IN_SYNC: &str = "in sync";

/// `class` is for a machine that is running.
fn look(machine: &Machine, class: &'static str) -> (&'static str, Icon) {
    match (machine.health, machine.id) {
        (Health::Crashed, _) => ("cv-crashed", Icon::Stopped),
        (Health::Stopped, _) => ("cv-stopped", Icon::Stopped),
        (Health::Frozen, _) => ("cv-frozen", Icon::Frozen),
        (Health::Up, Endpoint::Producer(_)) => (class, Icon::Producer),
        (Health::Up, Endpoint::Consumer(_)) => (class, Icon::Consumer),
        (Health::Up, Endpoint::Controller(_)) => (class, Icon::Controller),
        (Health::Up, _) => (class, Icon::Broker),
    }
}

fn broker_class(world: &WorldFrame, log: &Log) -> &'static str {
    match () {
        () if by_broker(world).count() == 1 => "cv-server",
        () if log.is_leader => "cv-leading",
        () if log.is_in_sync => "cv-following",
        () => "cv-lagging",
    }
}

/// Draws into one world of a picture.
struct Pen<'a> {
    drawing: &'a mut Drawing,
    /// Keeps the keys of two worlds apart.
    prefix: &'a str,
    wires: &'a [Wire],
}

impl Drawing {
    pub(super) fn world(&mut self, prefix: &str, toy: &Toy, world: &WorldFrame, places: &Places) {
        let wires = wires::of(world, places);
        let mut pen = Pen { drawing: self, prefix, wires: &wires };
        pen.writer(world, places);
        for (controller, place) in world.controllers.iter().zip(&places.controllers) {
            let class = if controller.note.is_empty() { "cv-standby" } else { "cv-server" };
            pen.machine(controller, class, *place, Band::Top(place.height), true);
        }
        let band = places.broker_band(toy, world);
        for (logs, place) in by_broker(world).zip(&places.brokers) {
            pen.machine(&logs[0].broker, broker_class(world, &logs[0]), *place, band, true);
            if toy.shows(Detail::Crashes) {
                let button = match band {
                    Band::Top(height) => rect(place.right() - 70.0, place.y + 4.0, 62.0, height - 8.0),
                    Band::Side(_) => centred(Bounds { x: place.right() - 53.0, width: 49.0, ..*place }, 28.0),
                };
                pen.drawing.slots.push((Slot::Crash(logs[0].broker.id), button));
            }
        }
        for (reader, place) in world.readers.iter().zip(&places.readers) {
            pen.reader(reader, *place, places.is_cards);
        }
        logs::draw(&mut self.shapes, prefix, toy, world, places);
        if toy.shows(Detail::InSync) && places.is_cards {
            self.shapes.extend(in_sync_bracket(world, places));
        }
        wires::draw(self, prefix, world, &wires, places.is_cards);
    }
}

impl Pen<'_> {
    fn machine(&mut self, it: &Machine, class: &'static str, place: Bounds, band: Band, has_note: bool) {
        let (class, icon) = look(it, class);
        let shape = machine::chassis(format!("{}body/{}", self.prefix, it.id), place, band, class);
        let note = if has_note { it.note.as_str() } else { "" };
        self.drawing.shapes.push(match band {
            Band::Side(width) => machine::row_nameplate(shape, &it.name, &[note.to_owned()], (width, place.height)),
            Band::Top(height) if height < CARD_BAND => {
                machine::band_nameplate(shape, icon, [&it.name, note], (place.width, height))
            }
            Band::Top(height) => {
                let (shape, end) = machine::nameplate(shape, icon, &it.name, (place.width - 4.0, height));
                shape.text(label(end + 8.0, height / 2.0 + 5.0, note.to_owned(), "on-band"))
            }
        });
        if it.is_cut_off {
            self.drawing.shapes.push(fault::cut_off_badge(&format!("{}{}", self.prefix, it.id), place));
        }
        let link = self.wires.iter().map(|wire| wire.link).find(|link| link.from == it.id);
        // The writer's controls are in its body.
        let button = match (it.id, band) {
            (Endpoint::Producer(_), Band::Top(height)) => Bounds { height, ..place },
            _ => place,
        };
        self.drawing.slots.push((Slot::Machine(it.id, link), button));
    }

    fn note(&mut self, name: &str, at: Point, text: &str) {
        let shape = Shape::new(format!("{}note/{name}", self.prefix), at, "tone-quiet");
        self.drawing.shapes.push(shape.text(label(0.0, 0.0, text.to_owned(), "tone-text")));
    }

    fn writer(&mut self, world: &WorldFrame, places: &Places) {
        let band = Band::Top(if places.is_cards { CARD_BAND } else { places.writer.height });
        self.machine(&world.writer, "cv-producer", places.writer, band, true);
        let area = places.pending;
        if places.is_cards {
            self.note("pending", point(area.x, area.y - 7.0), NO_REPLY);
        }
        let size = if places.is_cards { (43.0, 32.0) } else { (32.0, area.height) };
        self.grid("pending", &world.pending, area, size);
    }

    fn reader(&mut self, reader: &Reader, place: Bounds, is_card: bool) {
        let (it, name) = (&reader.machine, reader.machine.id.to_string());
        let Bounds { x, y, width, height } = place;
        match (&reader.rows, is_card) {
            (None, false) => self.machine(it, "cv-consumer", place, Band::Top(height), true),
            (None, true) => {
                self.machine(it, "cv-consumer", place, Band::Top(CARD_BAND), false);
                self.note(&name, point(x + PADDING, y + CARD_BAND + 15.0), &it.note);
            }
            (Some(rows), false) => {
                self.machine(it, "cv-consumer", place, Band::Side(ROW_BAND), true);
                let area = rect(x + ROW_BAND + 5.0, y + 5.0, width - ROW_BAND - 10.0, height - 10.0);
                self.grid(&name, rows, area, (((area.width + 3.0) / 12.0 - 3.01).min(40.0), area.height));
            }
            (Some(rows), true) => {
                self.machine(it, "cv-consumer", place, Band::Top(CARD_BAND), true);
                let area = rect(x + GRID_INSET, y + CARD_BAND + GRID_INSET, width - 2.0 * GRID_INSET, height - 50.0);
                self.grid(&name, rows, area, (39.0, 44.0));
            }
        }
    }

    /// As many records as fit, and the number of the others.
    fn grid(&mut self, name: &str, cells: &[Cell], area: Bounds, (width, height): (f64, f64)) {
        let per_row = (((area.width + 3.0) / (width + 3.0)) as usize).max(1);
        let room = per_row * (((area.height + 3.0) / (height + 3.0)) as usize).max(1);
        let shown = if cells.len() > room { room - 1 } else { cells.len() };
        let corner = |index: usize| {
            point(area.x + (index % per_row) as f64 * (width + 3.0), area.y + (index / per_row) as f64 * (height + 3.0))
        };
        for (index, it) in cells.iter().enumerate().take(shown) {
            let id = it.id.map_or_else(|| it.key.clone().unwrap_or_default(), |id| id.to_string());
            let key = format!("{}held/{name}/{id}", self.prefix);
            self.drawing.shapes.push(cell(key, corner(index), it, (width, height)));
        }
        if shown < cells.len() {
            let text = format!("+{}", cells.len() - shown);
            let inset = point((width - width_px(&text, TextStyle::Small)) / 2.0, height / 2.0 + 4.0);
            self.note(&format!("more-{name}"), corner(shown) + inset, &text);
        }
    }
}

const GRID_INSET: f64 = 9.0;

/// Joins the brokers that are in sync.
fn in_sync_bracket(world: &WorldFrame, places: &Places) -> Option<Shape> {
    let members = by_broker(world).zip(&places.brokers).filter(|(logs, _)| logs[0].is_in_sync);
    let heights = Vec::from_iter(members.map(|(_, place)| place.y + CARD_BAND / 2.0));
    let (top, bottom) = (*heights.first()?, *heights.last()?);
    let path = heights
        .iter()
        .fold(Path::at(16.0, top).vertical_to(bottom), |path, y| path.move_to(0.0, *y).horizontal_to(16.0));
    let shape = Shape::new("in-sync".to_owned(), point(places.brokers[0].right(), 0.0), "isr").path(path, "tone-bar");
    // The reader is level with the first broker.
    let y = bottom.max(places.reader_column.bottom() + 16.0) - mark::TAG_HEIGHT / 2.0;
    Some(mark::tag(shape, mark::tag_area(15.0, y, IN_SYNC), IN_SYNC.to_owned()))
}
