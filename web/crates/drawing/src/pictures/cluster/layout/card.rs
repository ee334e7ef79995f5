//! The box of one node: its name, then its notes, wrapped to its width.

use kafka_lab_model::ids::PartitionId;
use kafka_lab_view::cluster::{Entity, Node, Tone};

use super::{Tile, label, rect};
pub(super) use crate::kit::body::{BASELINE, PADDING};
use crate::kit::body::{Heading, LINE, SPACE};
use crate::paint::shape::{Anchor, Bounds, Line, Point, TextStyle, point};
use crate::paint::text::width_px;

/// A narrower card starts its notes below its name.
const INLINE_PX: f64 = 300.0;

/// Everything except `bounds` is relative to the card's corner.
#[derive(Clone, Debug)]
pub(crate) struct Card {
    pub entity: Entity,
    pub bounds: Bounds,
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

    /// Leaves `reserved` pixels free at the end of the first line.
    pub(super) fn new(node: &Node, width: f64, reserved: f64) -> Card {
        let is_inline = width >= INLINE_PX || matches!(node.entity, Entity::Controller(_) | Entity::Broker(_));
        let notes = node.notes.iter().map(|note| (note.to_string(), tone_class(note.tone())));
        let session = node.session.map(|session| (session.to_string(), tone_class(Tone::Warning)));
        let (lines, y) =
            Heading { width, reserved, is_inline }.lines(&node.name, &notes.chain(session).collect::<Vec<_>>());
        let first_baseline = if is_inline { BASELINE } else { BASELINE + LINE };
        let (bounds, overflow) = (rect(0.0, 0.0, width, y + 9.0), y - first_baseline);
        let (entity, tiles) = (node.entity, Vec::new());
        Card {
            entity,
            bounds,
            lines,
            button: bounds,
            zone_button: None,
            tray: None,
            queues: Vec::new(),
            trend: None,
            tiles,
            bar: None,
            overflow,
        }
    }

    pub(super) fn controller(node: &Node, width_max: f64) -> Card {
        let notes = node.notes.iter().map(|note| width_px(&note.to_string(), TextStyle::Small) + 2.0 * SPACE);
        let width = 2.0 * PADDING + width_px(&node.name, TextStyle::Bold) + notes.sum::<f64>() - SPACE;
        Card::new(node, (width + 0.5).ceil().max(95.0).min(width_max), 0.0)
    }

    pub(super) fn add_right(&mut self, text: String, baseline: f64, tone: Tone) {
        let line = label(self.bounds.width - PADDING, baseline, text, tone_class(tone));
        self.lines.push(Line { anchor: Anchor::End, ..line });
    }
}
