//! A broker's replicas, from full rows down to numbered chips or one bar.

use std::ops::Range;

use kafka_lab_model::ids::PartitionId;
use kafka_lab_picture::cluster::{
    BrokerBox, ClusterState, Health, Node, Note, RECORDS_MAX, ReplicaRole, ReplicaRow, Tone, zone_label,
};
use kafka_lab_picture::frame::Term;

use super::card::{Card, PADDING, Room};
use super::{label, rect};
use crate::paint::shape::{Bounds, Point, TextStyle, point};
use crate::paint::text::{elide, width_px};

/// Each replica is a button, so no row is lower than this.
pub(super) const ROW_PX: f64 = 24.0;
const CHIP_PX: f64 = 26.0;
const NOTE_PX: f64 = 112.0;
/// Records stop growing with their row where fewer than this would fit.
const CELLS_MIN: f64 = 9.0;
const COLUMN_GAP: f64 = 16.0;

#[derive(Clone, Copy, Debug)]
pub(super) enum Detail {
    /// Each replica has its full name, the end of its log and perhaps a note.
    Rows { columns: u8, height: f64, chip_px: f64, note_px: Option<f64> },
    /// Each topic is named once. A replica has its partition's number and a few records, or none.
    Chips { cells: u8, topic_px: f64 },
}

impl Detail {
    /// The levels that a broker of this width has room for, most detailed first.
    pub(super) fn levels(state: &ClusterState, width: f64, room: f64) -> impl Iterator<Item = Detail> {
        let topic_px = topic_px(state, width);
        let chip_px = topic_px + 32.0;
        let heights = [76.0, 60.0, 50.0, 44.0, 41.0, 38.0, 36.0, 34.0, 31.0, 29.0, 26.0, ROW_PX];
        // Until a lesson has explained leaders, replicas have so little to say that their notes go before their names.
        let notes = [Some(NOTE_PX)].into_iter().chain((!state.shows(Term::Leader)).then_some(None));
        let columns = notes.flat_map(move |note_px: Option<f64>| {
            let fits = move |columns: &u8| column_width(width, *columns) >= chip_px + note_px.unwrap_or(0.0) + 100.0;
            (1..=3).filter(fits).map(move |columns| (columns, note_px))
        });
        // Most heights can be ruled out for a large cluster without laying it out.
        let replicas = state.brokers.iter().map(|broker| broker.replicas.len()).sum::<usize>() as f64;
        let rows = columns.flat_map(move |(columns, note_px)| {
            let may_fit = move |height: &f64| *height == ROW_PX || replicas * height <= room * f64::from(columns);
            heights.into_iter().filter(may_fit).map(move |height| Detail::Rows { columns, height, chip_px, note_px })
        });
        rows.chain([9, 7, 5, 4, 3, 2, 0].map(|cells| Detail::Chips { cells, topic_px }))
    }
}

/// The room for a topic's name in a broker of this width.
pub(super) fn topic_px(state: &ClusterState, width: f64) -> f64 {
    let topics = state.brokers.iter().flat_map(|broker| &broker.replicas).map(|row| &row.partition.topic);
    let longest = topics.map(|topic| width_px(state.topic_name(topic), TextStyle::Small)).fold(0.0, f64::max);
    (longest + 0.5).min(width / 4.5).ceil()
}

fn column_width(broker_width: f64, columns: u8) -> f64 {
    ((broker_width - 2.0 * PADDING + COLUMN_GAP) / f64::from(columns) - COLUMN_GAP).floor()
}

/// One replica, relative to its broker's corner.
#[derive(Clone, Debug)]
pub(crate) struct Tile {
    pub partition: PartitionId,
    /// The metadata names it as the leader.
    pub leads: bool,
    /// Its broker is down, so its window stays where it was.
    pub is_dead: bool,
    pub bounds: Bounds,
    pub chip: Bounds,
    /// The room for a note, in a full row.
    pub note_px: Option<f64>,
    /// The offsets that it has room for.
    pub window: Range<i64>,
    pitch: f64,
}

impl Tile {
    pub(super) fn new(row: &ReplicaRow, bounds: Bounds, chip_px: f64, pitch: f64, note_px: Option<f64>) -> Tile {
        let room = bounds.width - chip_px - 5.0 - note_px.unwrap_or(0.0);
        let cells = ((room / pitch) as i64).clamp(0, RECORDS_MAX.into());
        // The window moves several cells at a time, so that a log is seen to grow instead of always being full.
        let step = (cells / 4).max(1);
        let start = ((row.target_end - cells).max(0) + step - 1) / step * step;
        let chip_height = (bounds.height - 5.0).min(24.0);
        let chip = rect(bounds.x, bounds.center().y - chip_height / 2.0, chip_px, chip_height);
        let leads = matches!(row.role, ReplicaRole::Leader | ReplicaRole::DeadLeader);
        Tile {
            partition: row.partition,
            leads,
            is_dead: false,
            bounds,
            chip,
            note_px,
            window: start..start + cells,
            pitch,
        }
    }

    /// Its chip has room for the topic as well as the partition's number.
    pub(crate) fn has_full_name(&self) -> bool {
        self.chip.width > CHIP_PX
    }

    /// Where the gap before this offset is, if it is in view.
    pub(crate) fn boundary(&self, offset: i64) -> Option<f64> {
        let is_visible = !self.window.is_empty() && (self.window.start..=self.window.end).contains(&offset);
        is_visible.then(|| self.chip.right() + 4.0 + (offset - self.window.start) as f64 * self.pitch)
    }

    /// The offset whose cell is at this distance from the tile's left edge.
    pub(crate) fn offset_at(&self, px: f64) -> Option<i64> {
        let cells = (self.bounds.x + px - self.boundary(self.window.start)?) / self.pitch;
        Some(self.window.start + cells.floor() as i64).filter(|offset| self.window.contains(offset))
    }

    /// The area that its records can take.
    pub(crate) fn records(&self) -> Option<Bounds> {
        let (first, last) = (self.cell(self.window.start)?, self.cell(self.window.end - 1)?);
        Some(Bounds { width: last.right() - first.x, ..first })
    }

    pub(crate) fn cell(&self, offset: i64) -> Option<Bounds> {
        let (x, size) = (self.boundary(offset).filter(|_| offset < self.window.end)?, self.pitch - 3.0);
        Some(rect(x + 1.5, self.bounds.center().y - size / 2.0, size, size))
    }
}

impl Card {
    /// Only the heading.
    pub(super) fn broker(broker: &BrokerBox, room: Room) -> Card {
        let zone = broker.zone.map(zone_label);
        let reserved = zone.as_ref().map_or(0.0, |zone| width_px(zone, TextStyle::Small).ceil() + PADDING);
        let mut card = Card::new(&broker.node, room, reserved);
        if let Some(zone) = zone {
            card.add_to_band(zone, Tone::Quiet);
            card.button.width = card.band_end() - reserved;
            card.zone_button = Some(rect(card.button.width, 0.0, reserved + PADDING, card.button.height));
        }
        card
    }

    /// A heading with as many counts as fit on its line, and a bar below it.
    pub(super) fn summary(broker: &BrokerBox, room: Room, bar_px: f64) -> Card {
        let counts = broker.counts;
        let notes = broker.node.notes.iter().filter_map(|note| match *note {
            Note::NotDrawn(_) => None,
            Note::Leads { partitions, .. } => Some(Note::Leads { partitions, internal: 0 }),
            _ => Some(note.clone()),
        });
        let node = Node { notes: notes.collect(), ..broker.node.clone() };
        let mut heading = BrokerBox { node, zone: broker.zone, replicas: Vec::new(), counts };
        let mut card = Card::broker(&heading, room);
        let optional = [
            (counts.offline, Note::Offline as fn(usize) -> Note),
            (counts.under_replicated_leaders, Note::UnderReplicated),
            (counts.out_of_sync, Note::OutOfSync),
            (if broker.node.health == Health::Up { counts.followers } else { 0 }, Note::Follows),
        ];
        for (count, note) in optional.into_iter().filter(|(count, _)| *count > 0) {
            heading.node.notes.push(note(count));
            card = Some(Card::broker(&heading, room)).filter(|longer| longer.overflow == card.overflow).unwrap_or(card);
        }
        let top = card.button.height + 2.0;
        card.bar = Some(rect(PADDING, top, room.width - 2.0 * PADDING, bar_px));
        card.bounds.height = top + bar_px + 2.0;
        card
    }

    pub(super) fn with_replicas(mut self, state: &ClusterState, replicas: &[ReplicaRow], detail: Detail) -> Card {
        self.tiles.reserve(replicas.len());
        match detail {
            Detail::Rows { columns, height, chip_px, note_px } => {
                self.add_rows(replicas, columns, height, chip_px, note_px)
            }
            Detail::Chips { cells, topic_px } => {
                self.add_chips(state, replicas, point(0.0, self.button.height + 2.0), cells, topic_px)
            }
        }
        self.bounds.height = self.tiles.last().map_or(self.button.height, |tile| tile.bounds.bottom() + 4.0);
        self
    }

    fn add_rows(&mut self, replicas: &[ReplicaRow], columns: u8, height: f64, chip_px: f64, note_px: Option<f64>) {
        let width = column_width(self.bounds.width, columns);
        let widest = ((width - chip_px - note_px.unwrap_or(0.0)) / CELLS_MIN).max(18.0);
        let pitch = if width > 400.0 { (height - 4.0).min(height * 0.4 + 13.0).min(widest).floor() } else { 18.0 };
        for (line, rows) in (0u16..).zip(replicas.chunks(columns.into())) {
            for (column, row) in (0u8..).zip(rows) {
                let x = PADDING + f64::from(column) * (width + COLUMN_GAP);
                let bounds = rect(x, self.button.height + 2.0 + f64::from(line) * height, width, height);
                self.tiles.push(Tile::new(row, bounds, chip_px, pitch, note_px));
            }
        }
    }

    /// The body starts at `corner`.
    pub(super) fn add_chips(
        &mut self,
        state: &ClusterState,
        replicas: &[ReplicaRow],
        corner: Point,
        cells: u8,
        topic_px: f64,
    ) {
        let pitch = if cells > 3 { 13.0 } else { 11.0 };
        let width = CHIP_PX + if cells == 0 { 0.0 } else { 6.0 + f64::from(cells) * pitch };
        let (indent, step, end) = (topic_px + 6.0, width + 3.0, self.bounds.width - 4.0);
        let (mut x, mut y) = (corner.x, corner.y);
        for rows in replicas.chunk_by(|a, b| a.partition.topic == b.partition.topic) {
            // Topics only share a line if the later one fits on it whole.
            if x > corner.x && x + PADDING + indent + rows.len() as f64 * step > end {
                (x, y) = (corner.x, y + ROW_PX);
            }
            let topic = elide(state.topic_name(&rows[0].partition.topic), TextStyle::Small, topic_px);
            self.lines.push(label(x + PADDING, y + 16.0, topic, "quiet"));
            x += PADDING + indent;
            for row in rows {
                if x + width > end {
                    (x, y) = (corner.x + PADDING + indent, y + ROW_PX);
                }
                self.tiles.push(Tile::new(row, rect(x, y, width, ROW_PX), CHIP_PX, pitch, None));
                x += step;
            }
        }
    }
}
