//! Where one world's machines are, as cards or as rows.

use kafka_lab_play::toy::{Detail, Log, Site, Toy, WorldFrame};

use super::controls::{flow_height, has_any};
use super::{GAP, centred, columns, stack, take_top};
use crate::kit::machine::{Band, CHIP_HEIGHT, PADDING, ROW_BAND, chip_width};
use crate::paint::shape::{Bounds, rect};

pub(super) const CARD_BAND: f64 = 34.0;
/// The band of a compact broker that has several partitions.
const LOW_BAND: f64 = 24.0;
const LOW_CHIP: f64 = 26.0;
const WRITER_WIDTH: f64 = 204.0;
const READER_HEIGHT: f64 = 56.0;
/// Under the logs, a reader's chip and the wire to it.
const READER_ROW: f64 = LOW_CHIP + 12.0;
const TABLE_ROW: f64 = 38.0;

#[derive(Debug, Default)]
pub(super) struct Places {
    pub(super) is_cards: bool,
    pub(super) writer: Bounds,
    /// For the orders that the writer has no reply to.
    pub(super) pending: Bounds,
    pub(super) brokers: Vec<Bounds>,
    /// The part of its broker that each of the frame's logs has.
    pub(super) logs: Vec<Bounds>,
    pub(super) readers: Vec<Bounds>,
    /// The room for all readers, if they are beside the logs and not under them.
    pub(super) reader_column: Bounds,
    /// On cards, the room for the controls of the logs.
    pub(super) log_controls: Bounds,
    pub(super) controllers: Vec<Bounds>,
}

/// Each broker's logs.
pub(super) fn by_broker(world: &WorldFrame) -> impl Iterator<Item = &[Log]> {
    world.logs.chunk_by(|a, b| a.broker.id == b.broker.id)
}

/// How many brokers there are, and how many logs each has room for, so that nothing moves when one is added.
fn counts(toy: &Toy, world: &WorldFrame) -> (usize, usize) {
    let logs = by_broker(world).map(<[Log]>::len).max().unwrap_or(1);
    (by_broker(world).count().max(1), logs.max(toy.picture.partitions as usize))
}

fn has_table(world: &WorldFrame) -> bool {
    world.readers.iter().any(|reader| reader.rows.is_some())
}

/// With that many partitions, each reader is beside those that it reads.
fn has_reader_column(toy: &Toy, world: &WorldFrame) -> bool {
    counts(toy, world).1 > 2
}

fn reader_width(toy: &Toy, world: &WorldFrame) -> f64 {
    match () {
        () if has_any(toy, Site::Readers) => 224.0,
        () if has_table(world) => 184.0,
        () if world.readers.is_empty() => 0.0,
        () => 128.0,
    }
}

fn readers_height(toy: &Toy, world: &WorldFrame) -> f64 {
    let count = world.readers.len().max(toy.picture.partitions as usize);
    if has_table(world) { 190.0 } else { (READER_HEIGHT + GAP) * count as f64 - GAP }
}

/// What the controls of a site take under it.
fn controls_height(toy: &Toy, site: Site, width: f64) -> f64 {
    if has_any(toy, site) { flow_height(toy, Some(site), width) + PADDING } else { 0.0 }
}

/// A single log that is read gets the whole width, under its clients.
fn has_long_log(world: &WorldFrame) -> bool {
    world.logs.len() == 1 && !world.readers.is_empty()
}

fn pending_height(world: &WorldFrame) -> f64 {
    if has_long_log(world) { 32.0 } else { 68.0 }
}

fn writer_height(toy: &Toy, world: &WorldFrame) -> f64 {
    CARD_BAND
        + 24.0
        + pending_height(world)
        + controls_height(toy, Site::Writer, WRITER_WIDTH - 2.0 * PADDING)
        + PADDING
}

impl Places {
    /// The least and the most height that cards can use.
    pub(super) fn card_heights(toy: &Toy, world: &WorldFrame) -> (f64, f64) {
        let (brokers, logs) = counts(toy, world);
        let around = controls_height(toy, Site::Logs, 320.0) + if world.controllers.is_empty() { 0.0 } else { 44.0 };
        let readers = readers_height(toy, world) + controls_height(toy, Site::Readers, reader_width(toy, world));
        let height = |log: f64| {
            let brokers = (CARD_BAND + 6.0 + log * logs as f64 + 12.0) * brokers as f64 - 12.0;
            let clients = writer_height(toy, world).max(readers);
            if has_long_log(world) { clients + 24.0 + brokers } else { clients.max(brokers + around) }
        };
        (height(40.0), height(if logs > 2 { 76.0 } else { 104.0 }))
    }

    pub(super) fn of_cards(toy: &Toy, world: &WorldFrame, area: Bounds) -> Places {
        let (brokers, logs) = counts(toy, world);
        let writer = rect(area.x, area.y, WRITER_WIDTH, writer_height(toy, world));
        let right = reader_width(toy, world);
        let x = writer.right() + if brokers > 1 { 88.0 } else { 48.0 };
        let mut middle = Bounds { x, width: area.right() - x - if right > 0.0 { right + 48.0 } else { 0.0 }, ..area };
        let mut controllers = Vec::new();
        if !world.controllers.is_empty() {
            controllers.extend(columns(take_top(&mut middle, CHIP_HEIGHT, 14.0), world.controllers.len(), GAP));
        }
        let most = (CARD_BAND + 6.0 + 104.0 * logs as f64 + 12.0) * brokers as f64 - 12.0;
        middle.height = (middle.height - controls_height(toy, Site::Logs, middle.width)).min(most);
        let reader_column = rect(area.right() - right, area.y, right, readers_height(toy, world));
        let mut log_controls = Bounds { y: middle.bottom() + PADDING, ..middle };
        if has_long_log(world) {
            let readers = reader_column.height + controls_height(toy, Site::Readers, right);
            let top = area.y + writer.height.max(readers) + 24.0;
            log_controls.y = top - controls_height(toy, Site::Logs, middle.width);
            middle = rect(area.x, top, area.width, area.bottom() - top);
        }
        let count = world.readers.len().max(toy.picture.partitions as usize);
        let places = Places {
            is_cards: true,
            writer,
            pending: rect(
                area.x + PADDING,
                area.y + CARD_BAND + 24.0,
                WRITER_WIDTH - 2.0 * PADDING,
                pending_height(world),
            ),
            brokers: stack(middle, brokers, 12.0).collect(),
            logs: Vec::new(),
            readers: stack(reader_column, count, GAP).collect(),
            reader_column,
            log_controls,
            controllers,
        };
        places.with_logs(toy, world)
    }

    /// The least and the most height that rows can use.
    pub(super) fn row_heights(toy: &Toy, world: &WorldFrame, width: f64) -> (f64, f64) {
        let (brokers, logs) = counts(toy, world);
        let band = if logs > 1 { LOW_BAND + 6.0 } else { 0.0 };
        let height = |log: f64| {
            LOW_CHIP + 6.0 + (band + log * logs as f64 + 4.0) * brokers as f64 - 4.0 + Places::foot(toy, world)
        };
        (height(if logs > 1 { 24.0 } else { 30.0 }), height(if width < 420.0 { 68.0 } else { 100.0 }))
    }

    fn foot(toy: &Toy, world: &WorldFrame) -> f64 {
        match () {
            () if world.readers.is_empty() || has_reader_column(toy, world) => 0.0,
            () if has_table(world) => 12.0 + TABLE_ROW,
            () => READER_ROW,
        }
    }

    pub(super) fn of_rows(toy: &Toy, world: &WorldFrame, mut area: Bounds) -> Places {
        let (brokers, logs) = counts(toy, world);
        let head = take_top(&mut area, LOW_CHIP, 6.0);
        let writer = Bounds { width: chip_width(&world.writer.name, "").max(0.3 * head.width), ..head };
        let quorum = (head.width * 0.62).min(420.0) * world.controllers.len() as f64 / 4.0;
        let pending = rect(writer.right() + GAP, head.y, head.width - writer.width - quorum - 2.0 * GAP, head.height);
        let foot = Places::foot(toy, world);
        let gutter = if brokers > 1 { 26.0 } else { 16.0 };
        let mut middle = rect(area.x + gutter, area.y, area.width - gutter, area.height - foot);
        let (mut reader_column, mut readers) = (Bounds::default(), Vec::new());
        if has_reader_column(toy, world) {
            let width = if area.width < 460.0 { 46.0 } else { 104.0 };
            reader_column = rect(area.right() - width, area.y + LOW_BAND + 3.0, width, area.height - LOW_BAND - 6.0);
            readers
                .extend(stack(reader_column, logs, 0.0).map(|place| centred(place, LOW_CHIP.min(place.height - 2.0))));
            middle.width -= width + 20.0;
        } else if foot > 0.0 {
            middle.width -= if world.logs.len() > 1 { 12.0 } else { 0.0 };
            let row = rect(middle.x, middle.bottom() + 12.0, middle.width, foot - 12.0);
            let count = if has_table(world) { 1 } else { world.readers.len().max(2) };
            readers.extend(columns(row, count, GAP));
        }
        let places = Places {
            is_cards: false,
            writer,
            pending,
            brokers: stack(middle, brokers, 4.0).collect(),
            logs: Vec::new(),
            readers,
            reader_column,
            log_controls: Bounds::default(),
            controllers: columns(
                Bounds { x: head.right() - quorum, width: quorum, ..head },
                world.controllers.len(),
                4.0,
            )
            .collect(),
        };
        places.with_logs(toy, world)
    }

    pub(super) fn broker_band(&self, toy: &Toy, world: &WorldFrame) -> Band {
        match () {
            () if self.is_cards => Band::Top(CARD_BAND),
            () if counts(toy, world).1 > 1 => Band::Top(LOW_BAND),
            () => Band::Side(ROW_BAND),
        }
    }

    fn with_logs(mut self, toy: &Toy, world: &WorldFrame) -> Places {
        let (band, room) = (self.broker_band(toy, world), counts(toy, world).1);
        let button = if toy.shows(Detail::Crashes) { 52.0 } else { 0.0 };
        for (logs, broker) in by_broker(world).zip(&self.brokers) {
            let Bounds { x, y, width, height } = *broker;
            let body = match band {
                Band::Top(band) => rect(x + GAP, y + band + 3.0, width - 2.0 * GAP, height - band - 6.0),
                Band::Side(band) => rect(x + band + 3.0, y, width - band - 7.0 - button, height),
            };
            self.logs.extend(stack(body, room, 0.0).take(logs.len()));
        }
        self
    }
}
