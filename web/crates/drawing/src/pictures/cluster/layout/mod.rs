//! Where everything goes. Text never shrinks: when space runs out, replicas and clients show less detail instead.
//!
//! Brokers always form one column, so a wire can reach any of them without crossing another. Clients stand on either
//! side of it, or above and below it on a phone.

mod broker;
mod card;
mod client;
mod pins;
mod rails;

pub(super) use broker::Tile;
pub(super) use card::Card;
use card::Room;
pub(crate) use card::tone_class;
pub(super) use client::TRAY_PITCH;
pub use pins::Pin;
use pins::SharedPins;

use std::collections::BTreeMap;
use std::ops::Range;

use kafka_lab_view::cluster::{ClusterState, Entity};

use crate::paint::shape::{Bounds, point};
pub(super) use crate::paint::shape::{grow, label, rect};
use broker::Detail;
use client::Size;
use rails::Rails;

/// Narrower pictures have a single column.
const THREE_COLUMNS_PX: f64 = 700.0;
const CONTENT_PX_MAX: f64 = 1_840.0;
const MARGIN: f64 = 6.0;
const GAP: f64 = 6.0;
const ZONE_PADDING: f64 = 4.0;
/// Up to this many brokers scroll if their replicas don't fit. More of them become bars, so that none is out of view.
const SCROLLING_BROKERS_MAX: usize = 6;

#[derive(Debug)]
pub(super) struct Layout {
    pub bounds: Bounds,
    pub is_stacked: bool,
    /// In reading order. A group comes before its members.
    pub cards: Vec<Card>,
    pub zones: Vec<Bounds>,
    has_slots: bool,
    pub rails: Rails,
    pub pins: Vec<Pin>,
    pub shared_pins: SharedPins,
}

/// Cards that are stacked from the top, and then moved into place together.
#[derive(Default)]
struct Column {
    cards: Vec<Card>,
    height: f64,
}

impl Column {
    fn push(&mut self, mut card: Card, x: f64, gap: f64) {
        card.bounds = card.bounds.moved(point(x, self.height));
        self.height += card.bounds.height + gap;
        self.cards.push(card);
    }

    /// Faults add lines of text. Ignoring those keeps the level of detail the same while a fault lasts.
    fn usual_height(&self) -> f64 {
        self.height - self.cards.iter().map(|card| card.overflow).sum::<f64>()
    }

    /// Gives a part of any spare height to the gaps.
    fn spread(mut self, height: f64) -> Column {
        let extra = ((height - self.usual_height()) / (2 * self.cards.len() + 2) as f64).clamp(0.0, 3.0 * GAP).floor();
        (1_u8..).zip(&mut self.cards).for_each(|(gaps, card)| card.bounds.y += f64::from(gaps) * extra);
        self.height += self.cards.len() as f64 * extra;
        self
    }

    /// The first candidate that fits, or else the first of the shortest.
    fn fitting(candidates: impl Iterator<Item = Column>, height: f64) -> Column {
        let mut shortest: Option<Column> = None;
        for column in candidates {
            if column.usual_height() <= height {
                return column;
            }
            shortest = shortest.filter(|best| best.usual_height() <= column.usual_height()).or(Some(column));
        }
        shortest.unwrap_or_default()
    }
}

impl Layout {
    pub(super) fn new(state: &ClusterState, width: f64, height: f64) -> Self {
        Layout::with_pins(state, (width, height), false, &[])
    }

    pub(super) fn with_pins(state: &ClusterState, (width, height): (f64, f64), has_slots: bool, pins: &[Pin]) -> Self {
        let (bounds, is_stacked) = (rect(0.0, 0.0, width, 0.0), width < THREE_COLUMNS_PX);
        let mut layout = Layout {
            bounds,
            is_stacked,
            cards: Vec::new(),
            zones: Vec::new(),
            has_slots,
            rails: Rails::default(),
            pins: pins.to_vec(),
            shared_pins: SharedPins::default(),
        };
        if is_stacked {
            layout.one_column(state, height);
        } else {
            layout.three_columns(state, height);
        }
        layout.bounds.height = layout.cards.iter().map(|card| card.bounds.bottom() + MARGIN).fold(0.0, f64::max);
        if state.lesson.is_some() || !is_stacked {
            layout.centre_in(height);
        }
        layout.align_replicas();
        layout.share_ruler();
        let zones = state.brokers.chunk_by(|a, b| a.zone == b.zone).filter_map(|brokers| {
            let first = layout.card(brokers.first().filter(|broker| broker.zone.is_some())?.node.entity)?.bounds;
            let last = layout.card(brokers.last()?.node.entity)?.bounds;
            Some(grow(Bounds { height: last.bottom() - first.y, ..first }, ZONE_PADDING))
        });
        layout.zones = zones.collect();
        layout
    }

    pub(super) fn card(&self, entity: Entity) -> Option<&Card> {
        self.cards.iter().find(|card| card.entity == entity)
    }

    fn room(&self, width: f64) -> Room {
        Room { width, has_slot: self.has_slots }
    }

    /// Whether it only has one partition, with room for the offsets above each replica.
    pub(super) fn has_ruler(&self) -> bool {
        let mut tiles = self.cards.iter().flat_map(|card| &card.tiles).peekable();
        let first = tiles.peek().map(|tile| tile.partition);
        tiles.all(|tile| Some(tile.partition) == first && tile.bounds.height >= 60.0)
    }

    /// A replica that has stopped copying keeps to its leader's offsets, or it would look just as long.
    fn align_replicas(&mut self) {
        let leaders = self.cards.iter().flat_map(|card| &card.tiles).filter(|tile| tile.leads);
        let windows = BTreeMap::from_iter(leaders.map(|tile| (tile.partition, tile.window.clone())));
        for tile in self.cards.iter_mut().flat_map(|card| &mut card.tiles) {
            let is_behind = |it: &&Range<i64>| it.start > tile.window.start && it.end > tile.window.end;
            if let Some(leaders) = windows.get(&tile.partition).filter(is_behind) {
                tile.window = leaders.end - (tile.window.end - tile.window.start)..leaders.end;
            }
        }
    }

    /// All replicas of a lone partition show the same offsets, even if their logs have diverged.
    fn share_ruler(&mut self) {
        let windows = self.cards.iter().flat_map(|card| &card.tiles).map(|tile| tile.window.clone());
        if let Some(window) = windows.max_by_key(|it| it.start).filter(|_| self.has_ruler()) {
            self.cards.iter_mut().flat_map(|card| &mut card.tiles).for_each(|tile| tile.window = window.clone());
        }
    }

    fn centre_in(&mut self, height: f64) {
        let down = ((height - self.bounds.height) / 2.0).max(0.0).floor();
        self.cards.iter_mut().for_each(|card| card.bounds.y += down);
        self.shared_pins.move_down(down);
        self.bounds.height += down;
    }

    fn one_column(&mut self, state: &ClusterState, height: f64) {
        const GUTTER: f64 = 21.0;
        let width = self.bounds.width - 2.0 * GUTTER;
        let top = self.place_controllers(state, MARGIN, self.bounds.width - 2.0 * MARGIN);
        let top = self.place(producers(state, &self.pins, self.room(width), Size::Medium), GUTTER, top) + ZONE_PADDING;
        let top = self.place_shared_pins(rect(GUTTER, top, width, 0.0), state.brokers.len());
        let groups = groups(state, &self.pins, self.room(width), Size::Small);
        let brokers = self.brokers(state, width, height - top - groups.usual_height());
        let top = self.place(brokers, GUTTER, top);
        self.place(groups, GUTTER, top);
    }

    fn three_columns(&mut self, state: &ClusterState, height: f64) {
        let content = (self.bounds.width * 0.968).min(CONTENT_PX_MAX).floor();
        let left = ((self.bounds.width - content) / 2.0).floor();
        let narrowest = if self.pins.is_empty() { 140.0 } else { 156.0 };
        let (producer_width, group_width) =
            ((content * 0.15).max(narrowest).floor(), (content * 0.18).max(212.0).floor());
        let gutter = ((content - 480.0) * 0.115).max(36.0).floor();
        // A lesson keeps no room for consumers that it doesn't have.
        let group_width = if state.lesson.is_some() && state.groups.is_empty() { -gutter } else { group_width };
        let (x, width) = (left + producer_width + gutter, content - producer_width - group_width - 2.0 * gutter);
        let top = self.place_controllers(state, x, width) + ZONE_PADDING;
        if let [only] = &mut self.cards[..] {
            only.stretch(width);
        }
        let top = self.place_shared_pins(rect(x, top, width, 0.0), state.brokers.len());
        let brokers = self.brokers(state, width, height - top).spread(height - top);
        let bottom = (top + brokers.usual_height()).min(height);
        let centred = |column: &Column| {
            ((top + bottom - column.usual_height()) / 2.0).min(height - column.height).max(MARGIN).floor()
        };
        let room = height - MARGIN;
        let sizes = || [64.0, 40.0, 22.0].map(|trend_px| Size::Large { trend_px }).into_iter().chain([Size::Medium]);
        let producers =
            Column::fitting(sizes().map(|size| producers(state, &self.pins, self.room(producer_width), size)), room);
        let groups = Column::fitting(
            sizes().chain([Size::Small]).map(|size| groups(state, &self.pins, self.room(group_width), size)),
            room,
        );
        let (producers_top, groups_top) = (centred(&producers), centred(&groups));
        self.place(producers, left, producers_top);
        self.place(brokers, x, top);
        self.place(groups, x + width + gutter, groups_top);
    }

    /// Returns where the next thing can start.
    fn place(&mut self, column: Column, x: f64, y: f64) -> f64 {
        self.cards.extend(column.cards.into_iter().map(|card| Card { bounds: card.bounds.moved(point(x, y)), ..card }));
        y + column.height
    }

    /// Returns where the next thing can start.
    fn place_controllers(&mut self, state: &ClusterState, left: f64, width: f64) -> f64 {
        let (mut x, mut y, mut bottom) = (0.0, MARGIN, MARGIN);
        for node in &state.controllers {
            let mut card = Card::controller(node, self.room(width)).with_pins_in_band(&self.pins, width);
            if x + card.bounds.width > width {
                (x, y) = (0.0, bottom);
            }
            card.bounds = card.bounds.moved(point(left + x, y));
            (x, bottom) = (x + card.bounds.width + 4.0, bottom.max(card.bounds.bottom() + GAP));
            self.cards.push(card);
        }
        bottom
    }

    fn brokers(&mut self, state: &ClusterState, width: f64, height: f64) -> Column {
        self.rails = Rails::new(state, width);
        let width = width - self.rails.width();
        let stack = |gap: f64, card: &dyn Fn(usize) -> Card| {
            let mut column = Column::default();
            for (index, broker) in state.brokers.iter().enumerate() {
                let shares_zone = state.brokers.get(index + 1).is_some_and(|next| next.zone == broker.zone);
                column.push(card(index), 0.0, if shares_zone { gap } else { gap + GAP });
            }
            column
        };
        let is_complete = state.brokers.iter().all(|broker| broker.counts.total() == broker.replicas.len());
        let is_large = state.brokers.len() > SCROLLING_BROKERS_MAX;
        let headings: Vec<_> = state.brokers.iter().map(|broker| Card::broker(broker, self.room(width))).collect();
        let details = Detail::levels(state, width, height).filter(|_| is_complete || !is_large).map(|detail| {
            stack(GAP, &|index| {
                headings[index].clone().with_replicas(&state.brokers[index].replicas, detail).with_pins(&self.pins)
            })
        });
        let bars = [22.0, 14.0, 8.0, 4.0].into_iter().filter(|_| is_large || !is_complete);
        let bars =
            bars.map(|bar_px| stack(3.0, &|index| Card::summary(&state.brokers[index], self.room(width), bar_px)));
        let mut column = Column::fitting(details.chain(bars), height);
        column.cards.iter_mut().for_each(|card| card.indent(self.rails.width()));
        column
    }
}

fn has_trends(state: &ClusterState) -> bool {
    state.clients().any(|client| !client.backlog.trend.is_empty())
}

fn producers(state: &ClusterState, pins: &[Pin], room: Room, size: Size) -> Column {
    let mut column = Column::default();
    state.producers.iter().for_each(|producer| {
        column.push(Card::client(producer, room, size, has_trends(state)).with_pins(pins), 0.0, GAP)
    });
    column
}

fn groups(state: &ClusterState, pins: &[Pin], room: Room, size: Size) -> Column {
    let (mut column, gap) = (Column::default(), if matches!(size, Size::Small) { 4.0 } else { GAP });
    for group in &state.groups {
        let (first, top) = (column.cards.len(), column.height);
        if let Some(node) = &group.node {
            column.push(Card::group(node, &group.lag, room.width), 0.0, 0.0);
        }
        for member in &group.members {
            column.push(
                Card::client(member, Room { width: room.width - 2.0 * gap, ..room }, size, has_trends(state))
                    .with_pins(pins),
                gap,
                gap,
            );
        }
        if group.node.is_some() {
            column.cards[first].bounds.height = column.height - top;
        }
        column.height += 2.0 * gap;
    }
    column
}
