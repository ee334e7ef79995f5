//! Where everything goes. Text never shrinks: when space runs out, replicas and clients show less detail instead.
//!
//! Brokers always form one column, so a wire can reach any of them without crossing another. Clients stand on either
//! side of it, or above and below it on a phone. A lesson that is too high for its box like that gets the `tight`
//! layout.

mod broker;
mod card;
mod client;
mod pins;
mod rails;
mod tight;

pub(super) use broker::Tile;
pub(super) use card::Card;
use card::Room;
pub(crate) use card::tone_class;
pub(super) use client::TRAY_PITCH;
pub use pins::Pin;
use pins::SharedPins;

use std::collections::BTreeMap;
use std::ops::Range;

use kafka_lab_picture::cluster::{BrokerBox, Client, ClusterState, Entity, Group, Health, Node, controller_label};

use crate::paint::shape::{Bounds, point};
pub(super) use crate::paint::shape::{grow, label, rect};
use broker::Detail;
use client::Size;
use rails::Rails;

/// Narrower pictures have a single column.
const THREE_COLUMNS_PX: f64 = 700.0;
const CONTENT_PX_MAX: f64 = 1_840.0;
const MARGIN: f64 = 6.0;
/// Inside a machine or a group.
const GAP: f64 = 6.0;
/// Between two machines.
const CARD_GAP: f64 = 8.0;
/// On either side of a single column, for the clients' wires.
const GUTTER: f64 = 20.0;
/// A lesson's logs show at least this many records, if any layout can.
const LESSON_CELLS_MIN: i64 = 5;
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
        let with_cards = |room: f64| {
            let mut layout = Layout { has_slots, pins: pins.to_vec(), ..Layout::empty(width) };
            if layout.is_stacked {
                layout.one_column(state, room);
            } else {
                layout.three_columns(state, room);
            }
            layout.enclose_cards();
            layout
        };
        let mut layout = with_cards(height);
        if state.lesson.is_some() && !layout.is_whole_in(height) {
            // A live cluster lets a fault's extra lines scroll, but a lesson makes room for them.
            let overflow: f64 = layout.cards.iter().map(|card| card.overflow).sum();
            let shorter = (overflow > 0.0).then(|| with_cards(height - overflow)).filter(|it| it.is_whole_in(height));
            // Three columns scroll instead, so that each badge stays on its machine.
            let may_be_tight = pins.is_empty() || layout.is_stacked;
            let tight = || if may_be_tight { Layout::tight(state, pins, width, height) } else { None };
            layout = shorter.or_else(tight).unwrap_or(layout);
        }
        if state.lesson.is_some() || !layout.is_stacked {
            layout.centre_in(height);
        }
        layout.align_replicas(state);
        layout.share_ruler();
        let zones = zones(state).filter(|brokers| has_outline(brokers)).filter_map(|brokers| {
            let first = layout.card(brokers.first()?.node.entity)?.bounds;
            let last = layout.card(brokers.last()?.node.entity)?.bounds;
            Some(grow(Bounds { height: last.bottom() - first.y, ..first }, ZONE_PADDING))
        });
        layout.zones = zones.collect();
        layout
    }

    fn empty(width: f64) -> Self {
        Layout {
            bounds: rect(0.0, 0.0, width, 0.0),
            is_stacked: width < THREE_COLUMNS_PX,
            cards: Vec::new(),
            zones: Vec::new(),
            has_slots: false,
            rails: Rails::default(),
            pins: Vec::new(),
            shared_pins: SharedPins::default(),
        }
    }

    fn enclose_cards(&mut self) {
        self.bounds.height = self.cards.iter().map(|card| card.bounds.bottom() + MARGIN).fold(0.0, f64::max);
    }

    /// It fits, with enough of each replica. A step, which has slots, gives them up for its replicas' names and notes.
    fn is_whole_in(&self, height: f64) -> bool {
        let needs_names = self.is_stacked && self.has_slots;
        let shows_enough = |tile: &Tile| {
            tile.window.end - tile.window.start >= LESSON_CELLS_MIN && (tile.has_full_name() || !needs_names)
        };
        self.bounds.height <= height && self.cards.iter().flat_map(|card| &card.tiles).all(shows_enough)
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

    /// A replica that has stopped copying keeps to its leader's offsets, or it would look just as long. A dead one
    /// doesn't, or its disk would seem to empty.
    fn align_replicas(&mut self, state: &ClusterState) {
        let is_dead = |node: &&Node| matches!(node.health, Health::Crashed | Health::Stopped);
        for node in state.brokers.iter().map(|broker| &broker.node).filter(is_dead) {
            let own = self.cards.iter_mut().filter(|card| card.entity == node.entity);
            own.flat_map(|card| &mut card.tiles).for_each(|tile| tile.is_dead = true);
        }
        let leaders = self.cards.iter().flat_map(|card| &card.tiles).filter(|tile| tile.leads);
        let windows = BTreeMap::from_iter(leaders.map(|tile| (tile.partition, tile.window.clone())));
        for tile in self.cards.iter_mut().flat_map(|card| &mut card.tiles).filter(|tile| !tile.is_dead) {
            let is_behind = |it: &&Range<i64>| it.start > tile.window.start && it.end > tile.window.end;
            if let Some(leaders) = windows.get(&tile.partition).filter(is_behind) {
                tile.window = leaders.end - (tile.window.end - tile.window.start)..leaders.end;
            }
        }
    }

    /// All running replicas of a lone partition show the same offsets, even if their logs have diverged.
    fn share_ruler(&mut self) {
        let windows = self.cards.iter().flat_map(|card| &card.tiles).map(|tile| tile.window.clone());
        if let Some(window) = windows.max_by_key(|it| it.start).filter(|_| self.has_ruler()) {
            let tiles = self.cards.iter_mut().flat_map(|card| &mut card.tiles);
            tiles.filter(|tile| !tile.is_dead).for_each(|tile| tile.window = window.clone());
        }
    }

    fn centre_in(&mut self, height: f64) {
        let down = ((height - self.bounds.height) / 2.0).max(0.0).floor();
        self.cards.iter_mut().for_each(|card| card.bounds.y += down);
        self.shared_pins.move_down(down);
        self.bounds.height += down;
    }

    /// The left edge and the width of a single column, which has its rail on the left.
    fn single_column(&mut self, state: &ClusterState) -> (f64, f64) {
        self.rails = Rails::shared(state);
        let x = GUTTER + self.rails.width();
        (x, self.bounds.width - x - GUTTER)
    }

    fn one_column(&mut self, state: &ClusterState, height: f64) {
        let (x, width) = self.single_column(state);
        let top = self.place_controllers(state, x, width);
        let top = self.place(producers(state, &self.pins, self.room(width), Size::Medium), x, top);
        let top = self.place_shared_pins(rect(x, top, width, 0.0), state.brokers.len());
        let groups = groups(state, &self.pins, self.room(width), Size::Small);
        let brokers = self.brokers(state, width, height - top - groups.usual_height());
        let top = self.place(brokers, x, top);
        self.place(groups, x, top);
    }

    fn three_columns(&mut self, state: &ClusterState, height: f64) {
        let content = (self.bounds.width * 0.968).min(CONTENT_PX_MAX).floor();
        let left = ((self.bounds.width - content) / 2.0).floor();
        let narrowest = if self.pins.is_empty() { 140.0 } else { 156.0 };
        let (producer_width, group_width) =
            ((content * 0.15).max(narrowest).floor(), (content * 0.18).max(212.0).floor());
        let gutter = ((content - 480.0) * 0.115).max(36.0).floor();
        // A lesson keeps no room for consumers that it doesn't have.
        let has_groups = state.lesson.is_none() || !state.groups.is_empty();
        let between =
            |gutter: f64| content - producer_width - gutter - if has_groups { gutter + group_width } else { 0.0 };
        self.rails = Rails::new(state, between(gutter));
        // The rails are in the left gutter. The right one is as wide, so that the brokers stay in the middle.
        let gutter = (gutter + self.rails.width() / 2.0).max(self.rails.width() + 28.0).floor();
        let (x, width) = (left + producer_width + gutter, between(gutter));
        let top = self.place_controllers(state, x, width);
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
        for node in controllers(state) {
            let mut card = Card::controller(&node, self.room(width)).with_pins_in_band(&self.pins, width);
            if x + card.bounds.width > width {
                (x, y) = (0.0, bottom);
            }
            card.bounds = card.bounds.moved(point(left + x, y));
            (x, bottom) = (x + card.bounds.width + CARD_GAP, bottom.max(card.bounds.bottom() + CARD_GAP));
            self.cards.push(card);
        }
        if let [only] = &mut self.cards[..] {
            only.stretch(width);
        }
        bottom
    }

    fn brokers(&self, state: &ClusterState, width: f64, height: f64) -> Column {
        let is_complete = state.brokers.iter().all(|broker| broker.counts.total() == broker.replicas.len());
        let is_large = state.brokers.len() > SCROLLING_BROKERS_MAX;
        let headings: Vec<_> = state.brokers.iter().map(|broker| Card::broker(broker, self.room(width))).collect();
        let details = Detail::levels(state, width, height).filter(|_| is_complete || !is_large).map(|detail| {
            let cards = headings.iter().zip(&state.brokers);
            stack(
                state,
                CARD_GAP,
                cards.map(|(it, broker)| {
                    it.clone().with_replicas(state, &broker.replicas, detail).with_pins(&self.pins)
                }),
            )
        });
        let bars = [22.0, 14.0, 8.0, 4.0].into_iter().filter(|_| is_large || !is_complete);
        let bars = bars.map(|bar_px| {
            stack(state, 3.0, state.brokers.iter().map(|it| Card::summary(it, self.room(width), bar_px)))
        });
        Column::fitting(details.chain(bars), height)
    }
}

fn zones(state: &ClusterState) -> impl Iterator<Item = &[BrokerBox]> {
    state.brokers.chunk_by(|a, b| a.zone == b.zone)
}

/// A broker that is alone in its zone only names it.
fn has_outline(zone: &[BrokerBox]) -> bool {
    zone.len() > 1 && zone[0].zone.is_some()
}

/// `cards` has one for each broker. Zones are further apart if they have outlines.
fn stack(state: &ClusterState, gap: f64, mut cards: impl Iterator<Item = Card>) -> Column {
    let mut column = Column::default();
    let between_zones = if zones(state).any(has_outline) { GAP } else { 0.0 };
    for zone in zones(state) {
        cards.by_ref().take(zone.len()).for_each(|card| column.push(card, 0.0, gap));
        column.height += between_zones;
    }
    column
}

/// With the names that the picture gives them.
fn controllers(state: &ClusterState) -> impl Iterator<Item = Node> {
    let count = state.controllers.len();
    state.controllers.iter().map(move |node| Node { name: controller_label(&node.name, count), ..node.clone() })
}

fn has_trends(state: &ClusterState) -> bool {
    state.clients().any(|client| !client.backlog.trend.is_empty())
}

fn producers(state: &ClusterState, pins: &[Pin], room: Room, size: Size) -> Column {
    let mut column = Column::default();
    state.producers.iter().for_each(|producer| {
        column.push(Card::client(producer, room, size, has_trends(state)).with_pins(pins), 0.0, CARD_GAP)
    });
    column
}

fn groups(state: &ClusterState, pins: &[Pin], room: Room, size: Size) -> Column {
    let gap = if matches!(size, Size::Small) { 4.0 } else { GAP };
    let heading = |node: &Node, group: &Group| Card::group(node, &group.lag, room.width);
    let room = Room { width: room.width - 2.0 * gap, ..room };
    framed_groups(state, gap, heading, |member, _| Card::client(member, room, size, has_trends(state)).with_pins(pins))
}

/// Each group's heading becomes a frame, which is `gap` away from its members.
fn framed_groups(
    state: &ClusterState,
    gap: f64,
    heading: impl Fn(&Node, &Group) -> Card,
    member: impl Fn(&Client, &Group) -> Card,
) -> Column {
    let mut column = Column::default();
    for group in &state.groups {
        let (first, top) = (column.cards.len(), column.height);
        if let Some(node) = &group.node {
            column.push(heading(node, group), 0.0, 0.0);
        }
        group.members.iter().for_each(|client| column.push(member(client, group), gap, gap));
        if group.node.is_some() {
            column.cards[first].bounds.height = column.height - top;
        } else {
            column.height -= gap;
        }
        column.height += CARD_GAP;
    }
    column
}
