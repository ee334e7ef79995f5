//! A lesson's cluster in a small box. Brokers are rows, everything else is a chip above them, and there are no slots.
//! Any badges come last, because a chip has no room for them.

use kafka_lab_picture::cluster::{
    BrokerBox, Client, ClusterState, Entity, Group, Lesson, Node, Note, Tone, zone_label,
};
use kafka_lab_picture::frame::Term;

use super::broker::{ROW_PX, topic_px};
use super::card::{Card, Room};
use super::client::is_backed_up;
use super::{CARD_GAP, Column, Layout, MARGIN, Pin, Tile, controllers, framed_groups, rect, stack};
use crate::kit::machine::{CHIP_HEIGHT, Density, ROW_BAND, ROW_PADDING, chip_width};
use crate::paint::shape::{TextStyle, point};
use crate::paint::text::wrap;

/// Around the replicas in a row, and the members in a group.
const INSET: f64 = 4.0;
/// Enough for "needs broker 2".
const NOTE_PX: f64 = 86.0;
/// Records shrink to this pitch before there are fewer than [`CELLS`] of them.
const PITCH_MIN: f64 = 12.0;
const CELLS: f64 = 8.0;
/// The least that a named replica needs for its records.
const RECORDS_PX_MIN: f64 = 4.0 * PITCH_MIN;
/// Of a line in a row's band.
const LINE: f64 = 14.0;
/// What a chip saves by dropping its icon.
const ICON_PX: f64 = 22.0;

/// How the replicas are arranged in a row's body.
#[derive(Clone, Copy)]
enum Body {
    /// Each has its full name.
    Grid { columns: u8, height: f64 },
    /// Each has its partition's number, and this many records.
    Numbered { cells: u8 },
}

impl Layout {
    /// `None` if even this doesn't fit.
    pub(super) fn tight(state: &ClusterState, pins: &[Pin], width: f64, height: f64) -> Option<Layout> {
        let (lesson, mut layout) = (state.lesson.as_ref()?, Layout { is_stacked: true, ..Layout::empty(width) });
        let (x, width) = layout.single_column(state);
        let top = layout.place_chips(state, lesson, x, width);
        let topic_px = topic_px(state, width);
        let rows = |(body, folds): (Body, bool)| {
            let cards = state.brokers.iter().map(|broker| match folds && is_idle(broker, lesson) {
                true => Card { is_folded: true, ..chip(&broker.node, String::new(), width) },
                false => row(broker, width).with_body(state, broker, body, topic_px),
            });
            stack(state, CARD_GAP, cards)
        };
        let has_room = |columns: &u8| column_width(width, *columns) >= name_px(topic_px) + 5.0 + RECORDS_PX_MIN;
        let grids = (1..=3).filter(has_room);
        let grids = grids.flat_map(|columns| [38.0, 32.0, 28.0, ROW_PX].map(|height| Body::Grid { columns, height }));
        let numbered = [3, 2, 0].map(|cells| Body::Numbered { cells });
        let candidates = [false, true].into_iter().flat_map(|folds| grids.clone().map(move |body| (body, folds)));
        let candidates = candidates.chain(numbered.into_iter().flat_map(|body| [(body, false), (body, true)]));
        let pins_px = layout.place_all_pins(pins, rect(x, 0.0, width, 0.0));
        let room = height - top - MARGIN + CARD_GAP - pins_px;
        let brokers = candidates.map(rows).find(|column| column.height <= room)?;
        let bottom = layout.place(brokers, x, top);
        layout.shared_pins.move_down(bottom);
        layout.enclose_cards();
        layout.bounds.height += pins_px;
        Some(layout)
    }

    /// Producers are on the left and consumers on the right. Returns where the next thing can start.
    fn place_chips(&mut self, state: &ClusterState, lesson: &Lesson, x: f64, width: f64) -> f64 {
        let left_px = (width * 0.38).floor();
        let right_px = width - left_px - CARD_GAP;
        let left_px = if state.groups.is_empty() { width } else { left_px };
        let heading = |node: &Node, group: &Group| {
            let notes = node.notes.iter().filter(|note| note.tone() != Tone::Quiet).cloned().collect();
            Card::group(&Node { notes, ..node.clone() }, &group.lag, right_px)
        };
        let groups = framed_groups(state, INSET, heading, |member, group| {
            let mut nodes = group.node.iter().chain([&member.node]);
            client(member, nodes.any(|node| lesson.is_about(node.entity, &node.name)), right_px - 2.0 * INSET)
        });
        let mut producers = Column::default();
        for producer in &state.producers {
            let is_subject = lesson.is_about(producer.node.entity, &producer.node.name);
            producers.push(client(producer, is_subject, left_px), 0.0, CARD_GAP);
        }
        // A lone controller takes the room that a group leaves above the producers.
        let count = state.controllers.len() as f64;
        let is_beside_groups = count == 1.0 && groups.height > producers.height;
        let chip_px = if is_beside_groups { left_px } else { ((width + CARD_GAP) / count - CARD_GAP).floor() };
        let mut top = MARGIN;
        for (index, node) in (0_u8..).zip(controllers(state)) {
            let mut card = chip_with_alerts(&node, node.status(), chip_px);
            card.bounds = card.bounds.moved(point(x + f64::from(index) * (chip_px + CARD_GAP), MARGIN));
            top = top.max(card.bounds.bottom() + CARD_GAP);
            self.cards.push(card);
        }
        let bottom = (top + producers.height).max(if is_beside_groups { MARGIN } else { top } + groups.height);
        let [producers_top, groups_top] = [&producers, &groups].map(|column| bottom - column.height);
        self.place(producers, x, producers_top);
        self.place(groups, x + width - right_px, groups_top);
        bottom
    }
}

/// It has no fault, and the stop is about something else.
fn is_idle(broker: &BrokerBox, lesson: &Lesson) -> bool {
    let mut replicas = broker.replicas.iter();
    !lesson.subjects.is_empty()
        && !lesson.is_about(broker.node.entity, &broker.node.name)
        && alerts(&broker.node).is_empty()
        && !replicas.any(|row| lesson.is_about(Entity::Partition(row.partition), &lesson.cast.label(row.partition)))
}

/// What is wrong with it.
fn alerts(node: &Node) -> Vec<String> {
    let notes = node.notes.iter().filter(|note| note.tone() != Tone::Quiet).map(Note::to_string);
    notes.chain(node.session.map(|session| session.short_label())).collect()
}

fn chip(node: &Node, note: String, width: f64) -> Card {
    Card { band_notes: vec![note], ..Card::band(node, Density::Chip, rect(0.0, 0.0, width, CHIP_HEIGHT)) }
}

/// What is wrong takes the place of the usual note. If that is too long for a chip, the machine stays a card.
fn chip_with_alerts(node: &Node, usual_note: String, width: f64) -> Card {
    let alerts = alerts(node).join(", ");
    if alerts.is_empty() {
        chip(node, usual_note, width)
    } else if chip_width(&node.name, &alerts) - ICON_PX <= width {
        chip(node, alerts, width)
    } else {
        let notes = node.notes.iter().filter(|note| note.tone() != Tone::Quiet).cloned().collect();
        Card::new(&Node { notes, ..node.clone() }, Room { width, has_slot: false }, 0.0)
    }
}

/// The subject says what it does, if that fits. Otherwise it counts its backlog, which a producer rarely has.
fn client(client: &Client, is_subject: bool, width: f64) -> Card {
    let Client { node, backlog, .. } = client;
    let has_counter = client.has_backlog() && (matches!(node.entity, Entity::Member(_)) || is_backed_up(backlog));
    let status = node.status();
    let fits = !status.is_empty() && chip_width(&node.name, &status) - ICON_PX <= width;
    let note = if has_counter && !(is_subject && fits) { backlog.label(node.entity) } else { status };
    chip_with_alerts(node, note, width)
}

/// Only the band, which is high enough for whatever is wrong.
fn row(broker: &BrokerBox, width: f64) -> Card {
    let mut notes = alerts(&broker.node);
    let lines: usize = notes.iter().map(|note| wrap(note, TextStyle::Small, ROW_BAND - ROW_PADDING - 2.0).len()).sum();
    let meter_px = if broker.node.session.is_some() { 6.0 } else { 0.0 };
    let height = ((lines + 1) as f64 * LINE + 4.0 + meter_px).max(CHIP_HEIGHT);
    if notes.is_empty() {
        let leads = broker.node.notes.iter().filter(|note| matches!(note, Note::Leads { .. }));
        notes = leads.map(Note::to_string).chain(broker.zone.map(zone_label)).collect();
    }
    let band = Card::band(&broker.node, Density::Row, rect(0.0, 0.0, ROW_BAND, height));
    Card { bounds: rect(0.0, 0.0, width, height), band_notes: notes, ..band }
}

fn name_px(topic_px: f64) -> f64 {
    topic_px + 21.0
}

fn column_width(row_width: f64, columns: u8) -> f64 {
    ((row_width - ROW_BAND - INSET) / f64::from(columns) - INSET).floor()
}

impl Card {
    fn with_body(mut self, state: &ClusterState, broker: &BrokerBox, body: Body, topic_px: f64) -> Card {
        match body {
            Body::Numbered { cells } => {
                self.add_chips(state, &broker.replicas, point(ROW_BAND - INSET, 2.0), cells, topic_px)
            }
            Body::Grid { columns, height } => {
                let (width, name_px) = (column_width(self.bounds.width, columns), name_px(topic_px));
                let room = width - name_px - 5.0;
                let note_px = Some(NOTE_PX).filter(|px| state.shows(Term::Leader) && room - px >= RECORDS_PX_MIN);
                let pitch = ((room - note_px.unwrap_or(0.0)) / CELLS).floor().clamp(PITCH_MIN, height - 6.0);
                for (index, replica) in (0_u16..).zip(&broker.replicas) {
                    let [line, column] = [index / u16::from(columns), index % u16::from(columns)].map(f64::from);
                    let bounds = rect(ROW_BAND + INSET + column * (width + INSET), 2.0 + line * height, width, height);
                    self.tiles.push(Tile::new(replica, bounds, name_px, pitch, note_px));
                }
            }
        }
        let height = self.tiles.last().map_or(0.0, |tile| tile.bounds.bottom() + 2.0).max(self.bounds.height);
        (self.bounds.height, self.nameplate.height, self.button.height) = (height, height, height);
        self
    }
}
