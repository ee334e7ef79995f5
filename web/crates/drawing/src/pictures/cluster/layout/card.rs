//! The box of one node: its name, then its notes, wrapped to its width.

use kafka_lab_model::ids::PartitionId;
use kafka_lab_picture::cluster::{Entity, Node, Tone};

use super::{Pin, Tile, label, rect};
use crate::kit::button;
pub(super) use crate::kit::machine::PADDING;
use crate::kit::machine::{Density, LINE, NAME_X, SPACE, note_class};
use crate::paint::shape::{Bounds, Line, Point, TextStyle, point};
use crate::paint::text::{width_px, wrap};

/// What a card is laid out for.
#[derive(Clone, Copy)]
pub(super) struct Room {
    pub width: f64,
    /// A lesson lays a button over each process.
    pub has_slot: bool,
}

/// A narrower card starts its notes below its name.
pub(super) const INLINE_PX: f64 = 300.0;

/// Everything except `bounds` is relative to the card's corner.
#[derive(Clone, Debug)]
pub(crate) struct Card {
    pub entity: Entity,
    pub name: String,
    pub bounds: Bounds,
    pub density: Density,
    /// What the band of a row or a chip says, apart from the name.
    pub band_notes: Vec<String>,
    /// A chip of a machine that the stop isn't about.
    pub is_folded: bool,
    /// The part of its band that the icon and the name have.
    pub nameplate: Bounds,
    pub slot: Option<Bounds>,
    pub lines: Vec<Line>,
    pub button: Bounds,
    pub zone_button: Option<Bounds>,
    /// Where a client's waiting records go.
    pub tray: Option<Bounds>,
    /// Instead of a tray: one row for each of a producer's queues, in the same order.
    pub queues: Vec<(PartitionId, Bounds)>,
    pub trend: Option<Bounds>,
    /// One for each of a broker's replicas, in the same order.
    pub tiles: Vec<Tile>,
    /// Instead of tiles: a bar of a broker's replicas.
    pub bar: Option<Bounds>,
    pub pins: Vec<(Pin, Bounds)>,
    /// The height of the lines that its notes needed beyond their first.
    pub overflow: f64,
}

pub(crate) fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Quiet => "quiet",
        Tone::Notice => "cv-notice",
        Tone::Warning => "cv-warning",
        Tone::Danger => "cv-danger",
    }
}

impl Card {
    pub(crate) fn origin(&self) -> Point {
        point(self.bounds.x, self.bounds.y)
    }

    pub(crate) fn tile(&self, partition: PartitionId) -> Option<&Tile> {
        self.tiles.iter().find(|tile| tile.partition == partition)
    }

    /// The height in the picture at which a partition's wire meets this card.
    pub(crate) fn level(&self, partition: Option<PartitionId>) -> f64 {
        let mut rows = self.tiles.iter().map(|tile| (tile.partition, tile.bounds)).chain(self.queues.iter().copied());
        self.bounds.y + rows.find(|(id, _)| Some(*id) == partition).map_or(self.button, |(_, row)| row).center().y
    }

    /// Where a partition's wires meet its left side. A row has its band there, so they all share one port.
    pub(crate) fn left_port(&self, partition: Option<PartitionId>) -> Point {
        point(self.bounds.x, self.level(partition.filter(|_| self.density == Density::Card)))
    }

    /// A machine that is only a band of this size, so far.
    pub(super) fn band(node: &Node, density: Density, bounds: Bounds) -> Card {
        Card {
            entity: node.entity,
            name: node.name.clone(),
            bounds,
            density,
            band_notes: Vec::new(),
            is_folded: false,
            nameplate: bounds,
            slot: None,
            lines: Vec::new(),
            button: bounds,
            zone_button: None,
            tray: None,
            queues: Vec::new(),
            trend: None,
            tiles: Vec::new(),
            bar: None,
            pins: Vec::new(),
            overflow: 0.0,
        }
    }

    /// Leaves `reserved` pixels free at the end of the first line.
    pub(super) fn new(node: &Node, Room { width, has_slot }: Room, reserved: f64) -> Card {
        let is_inline = width >= INLINE_PX || matches!(node.entity, Entity::Controller(_) | Entity::Broker(_));
        let band = if has_slot { 32.0 } else { 26.0 };
        let slot = has_slot.then(|| match is_inline {
            true => rect(width - button::WIDTH - 4.0, 3.0, button::WIDTH, button::HEIGHT),
            false => rect(PADDING, band + 6.0, width - 2.0 * PADDING, button::HEIGHT),
        });
        let mut end = slot.filter(|_| is_inline).map_or(width, |it| it.x) - PADDING - reserved;
        let nameplate = rect(0.0, 0.0, end.min(NAME_X + width_px(&node.name, TextStyle::Name) + 0.5), band);
        let usual = slot.filter(|_| !is_inline).map_or(band, Bounds::bottom);
        let (mut x, mut bottom, mut lines) =
            (if is_inline { nameplate.width + SPACE } else { width }, usual, Vec::new());
        let notes = node.notes.iter().map(|note| (note.to_string(), note.tone()));
        for (text, tone) in notes.chain(node.session.map(|session| (session.to_string(), Tone::Warning))) {
            for part in wrap(&text, TextStyle::Small, width - 2.0 * PADDING) {
                let part_width = width_px(&part, TextStyle::Small);
                if x + part_width > end {
                    (x, bottom, end) = (PADDING, bottom + LINE, width - PADDING);
                }
                lines.push(match bottom > band {
                    true => label(x, bottom - 1.0, part, tone_class(tone)),
                    false => label(x, band / 2.0 + 5.0, part, note_class(tone)),
                });
                x += part_width + 2.0 * SPACE;
            }
        }
        let usual = match (is_inline, lines.is_empty()) {
            (false, false) => usual + LINE + 7.0,
            (false, true) if has_slot => usual + 6.0,
            _ => usual,
        };
        let has_body = bottom > band && !lines.is_empty() || node.session.is_some();
        let height = usual.max(if has_body { bottom + 7.0 } else { band });
        let card = Card::band(node, Density::Card, rect(0.0, 0.0, width, height));
        Card { nameplate, slot, lines, overflow: height - usual, ..card }
    }

    pub(super) fn controller(node: &Node, room: Room) -> Card {
        let notes = node.notes.iter().map(|note| width_px(&note.to_string(), TextStyle::Small) + 2.0 * SPACE);
        let slot = if room.has_slot { button::WIDTH + 4.0 } else { 0.0 };
        let width = NAME_X + PADDING + width_px(&node.name, TextStyle::Name) + notes.sum::<f64>() - SPACE + slot;
        Card::new(node, Room { width: (width + 1.0).ceil().max(118.0).min(room.width), ..room }, 0.0)
    }

    /// Widens it. Its slot and its badges stay at its right end.
    pub(super) fn stretch(&mut self, width: f64) {
        let px = width - std::mem::replace(&mut self.bounds.width, width);
        self.button.width += px;
        self.slot.iter_mut().chain(self.pins.iter_mut().map(|(_, bounds)| bounds)).for_each(|bounds| bounds.x += px);
    }

    /// Where the text in its band ends.
    pub(super) fn band_end(&self) -> f64 {
        self.slot.filter(|slot| slot.y < self.nameplate.height).map_or(self.bounds.width, |slot| slot.x) - PADDING
    }

    pub(super) fn add_to_band(&mut self, text: String, tone: Tone) {
        self.lines
            .push(label(self.band_end(), self.nameplate.height / 2.0 + 5.0, text, note_class(tone)).right_aligned());
    }
}
