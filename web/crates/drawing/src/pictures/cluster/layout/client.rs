//! The cards of producers, consumers and groups.

use kafka_lab_picture::cluster::{Backlog, Client, Entity, Health, LagCounter, Node, TREND_LABEL, Tone};

use super::card::{Card, INLINE_PX, PADDING, Room};
use super::{label, rect, tone_class};
use crate::kit::machine::NAME_X;
use crate::paint::shape::{Line, TextStyle};
use crate::paint::text::width_px;

pub(crate) const TRAY_PITCH: f64 = 17.0;
const QUEUE_PX: f64 = 23.0;
const QUEUES_MAX: usize = 8;
/// Room for the longest counter, so that a changing number moves nothing.
const LAG_PX: f64 = 62.0;
const TO_DO_PX: f64 = 74.0;
const BUFFER_PX: f64 = 84.0;
/// How much wider a counter is in a body than in a band.
const LARGE_COUNTER: f64 = 1.28;
/// A client that has had this many records waiting has a backlog worth drawing.
const BACKLOG_RECORDS_MIN: i64 = 6;

#[derive(Clone, Copy)]
pub(super) enum Size {
    /// The waiting records, their trend and a large counter, one below the other.
    Large { trend_px: f64 },
    /// One line, with the counter and either the waiting records or a lagging consumer's trend.
    Medium,
    /// The counter is beside the name.
    Small,
}

fn backlog_tone(backlog: &Backlog) -> Tone {
    if backlog.delayed.is_empty() { Tone::Quiet } else { Tone::Warning }
}

fn counter(Client { node, backlog, .. }: &Client, x: f64, baseline: f64) -> Line {
    let class = if backlog.delayed.is_empty() { "" } else { tone_class(Tone::Warning) };
    label(x, baseline, backlog.label(node.entity), class).styled(TextStyle::Medium)
}

/// Its trend remembers a peak for a while, so that a card doesn't open and close with every batch.
pub(super) fn is_backed_up(backlog: &Backlog) -> bool {
    !backlog.delayed.is_empty() || backlog.trend.iter().any(|records| *records >= BACKLOG_RECORDS_MIN)
}

impl Size {
    /// The most that a client has something to show in.
    fn needed(self, client: &Client, width: f64, counter_px: f64) -> Size {
        let fits_band = NAME_X + width_px(&client.node.name, TextStyle::Name) + counter_px + PADDING <= width;
        match self {
            _ if is_backed_up(&client.backlog) => self,
            _ if fits_band && (client.node.notes.is_empty() || width >= INLINE_PX) => Size::Small,
            Size::Large { .. } => Size::Medium,
            Size::Medium | Size::Small => self,
        }
    }
}

impl Card {
    pub(super) fn group(node: &Node, lag: &Backlog, width: f64) -> Card {
        let mut card = Card::new(
            node,
            Room { width, has_slot: false },
            if lag.counter == LagCounter::Committed(None) { TO_DO_PX } else { LAG_PX },
        );
        card.add_to_band(lag.label(node.entity), backlog_tone(lag));
        card
    }

    pub(super) fn client(client: &Client, room: Room, size: Size, has_trends: bool) -> Card {
        if !client.has_backlog() || client.node.health == Health::Crashed {
            return Card::new(&client.node, room, 0.0);
        }
        let width = room.width;
        let is_producer = matches!(client.node.entity, Entity::Producer(_));
        let counter_px = match client.backlog.counter {
            _ if is_producer => BUFFER_PX,
            LagCounter::ToDo => TO_DO_PX,
            _ => LAG_PX,
        };
        let size = size.needed(client, width, counter_px);
        let inline_trend_px = if has_trends && !is_producer && width >= 328.0 { 44.0 } else { 0.0 };
        let reserved = if matches!(size, Size::Small) { counter_px + inline_trend_px } else { 0.0 };
        let mut card = Card::new(&client.node, room, reserved);
        let inner = width - 2.0 * PADDING;
        match size {
            Size::Small => {
                card.trend = (inline_trend_px > 0.0).then(|| rect(card.band_end() + 6.0 - reserved, 6.0, 38.0, 13.0));
                card.add_to_band(client.backlog.label(card.entity), backlog_tone(&client.backlog));
            }
            Size::Medium => {
                card.bounds.height = card.bounds.height.max(card.nameplate.height + 5.0);
                let (top, indent) = (card.bounds.height, counter_px * LARGE_COUNTER);
                let area = Some(rect(PADDING + indent, top + 2.0, inner - indent, TRAY_PITCH));
                let shows_trend = has_trends && !is_producer && is_backed_up(&client.backlog);
                *(if shows_trend { &mut card.trend } else { &mut card.tray }) = area;
                card.lines.push(counter(client, PADDING, top + 14.0));
                card.bounds.height += 25.0;
            }
            Size::Large { trend_px } => {
                card.bounds.height = card.bounds.height.max(card.nameplate.height + 5.0);
                card.add_waiting_records(client, if is_producer { 3.0 } else { 1.0 });
                if has_trends {
                    card.trend = Some(rect(PADDING, card.bounds.height + 6.0, inner, trend_px));
                    card.bounds.height += trend_px + 8.0;
                }
                let baseline = card.bounds.height + 18.0;
                if has_trends && inner > width_px(TREND_LABEL, TextStyle::Small) + counter_px * LARGE_COUNTER {
                    card.lines.push(label(PADDING, baseline, TREND_LABEL.into(), "quiet"));
                }
                card.lines.push(counter(client, width - PADDING, baseline).right_aligned());
                card.bounds.height = baseline + 12.0;
            }
        }
        card.button = card.bounds;
        card
    }

    fn add_waiting_records(&mut self, client: &Client, tray_rows: f64) {
        const INDEX_PX: f64 = 16.0;
        let inner = self.bounds.width - 2.0 * PADDING;
        // A row is only labelled with one digit, so the queues have to be the partitions of one small topic.
        let are_numbered = (0..).zip(&client.queues).all(|(index, (partition, _))| partition.index == index);
        if !are_numbered || !(2..=QUEUES_MAX).contains(&client.queues.len()) {
            self.tray = Some(rect(PADDING, self.bounds.height, inner, tray_rows * TRAY_PITCH));
            self.bounds.height += tray_rows * TRAY_PITCH;
            return;
        }
        for (partition, _) in &client.queues {
            let top = self.bounds.height + 4.0;
            self.lines.push(label(PADDING, top + 11.0, partition.index.to_string(), "quiet"));
            self.queues.push((*partition, rect(PADDING + INDEX_PX, top, inner - INDEX_PX, TRAY_PITCH)));
            self.bounds.height += QUEUE_PX;
        }
    }
}
