//! Badges that are pinned to machines.

use kafka_lab_picture::cluster::Entity;

use super::card::{Card, PADDING};
use super::{CARD_GAP, GAP, Layout, grow, label, rect};
use crate::kit::badge::{self, Badge};
use crate::paint::shape::{Bounds, Line, TextStyle, point};
use crate::paint::text::width_px;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pin {
    /// `None` for every broker. Such badges share a row above the brokers.
    pub host: Option<Entity>,
    pub badge: Badge,
    /// What selecting it reports. Without one, it has no button.
    pub id: Option<usize>,
}

/// The badges that aren't on one machine.
#[derive(Debug, Default)]
pub(crate) struct SharedPins {
    pub label: Option<Line>,
    pins: Vec<(Pin, Bounds)>,
}

impl SharedPins {
    pub(super) fn move_down(&mut self, px: f64) {
        self.label.iter_mut().for_each(|label| label.at.y += px);
        self.pins.iter_mut().for_each(|(_, bounds)| bounds.y += px);
    }
}

fn place(pins: &[Pin], host: Option<Entity>, area: Bounds, indent: f64) -> Vec<(Pin, Bounds)> {
    let own = pins.iter().filter(|pin| pin.host == host);
    own.clone().cloned().zip(badge::flow(own.map(|pin| &pin.badge), area, indent)).collect()
}

impl Card {
    /// Adds its badges below what it has so far.
    pub(super) fn with_pins(mut self, pins: &[Pin]) -> Card {
        let top = self.bounds.height.max(self.nameplate.height + 4.0);
        self.pins = place(pins, Some(self.entity), rect(GAP, top, self.bounds.width - 2.0 * GAP, 0.0), 0.0);
        self.bounds.height = self.pins.last().map_or(self.bounds.height, |(_, last)| last.bottom() + GAP);
        self
    }

    /// Its button stops short of any badge that has one of its own.
    pub(crate) fn button_beside_pins(&self) -> Bounds {
        let (button, first) = (self.button, self.pins.iter().find(|(pin, _)| pin.id.is_some()));
        match first.map(|(_, bounds)| grow(*bounds, 1.0)).filter(|pin| pin.overlaps(button)) {
            None => button,
            Some(pin) if pin.y < self.nameplate.height => Bounds { width: pin.x - button.x, ..button },
            Some(pin) => Bounds { height: pin.y - button.y, ..button },
        }
    }

    /// Widens its band for its badges, if `width` has room for that.
    pub(super) fn with_pins_in_band(mut self, pins: &[Pin], width: f64) -> Card {
        let top = (self.nameplate.height - badge::HEIGHT) / 2.0;
        self.pins = place(pins, Some(self.entity), rect(0.0, top, width - PADDING, 0.0), self.bounds.width);
        match self.pins.last() {
            Some((_, last)) if last.y > top => return self.with_pins(pins),
            Some((_, last)) => self.bounds.width = last.right() + PADDING,
            None => {}
        }
        self
    }
}

impl Layout {
    /// Returns where the next thing can start.
    pub(super) fn place_shared_pins(&mut self, area: Bounds, brokers: usize) -> f64 {
        let text = if brokers == 1 { "the broker runs" } else { "every broker runs" };
        let indent = width_px(text, TextStyle::Small).ceil() + GAP;
        let pins = place(&self.pins, None, area, indent);
        let Some(bottom) = pins.last().map(|(_, last)| last.bottom()) else { return area.y };
        self.shared_pins = SharedPins { label: Some(label(area.x, area.y + 15.0, text.into(), "quiet")), pins };
        bottom + GAP
    }

    /// Places the badges together, whatever their hosts. Returns the height that they take.
    pub(super) fn place_all_pins(&mut self, pins: &[Pin], area: Bounds) -> f64 {
        let places = badge::flow(pins.iter().map(|pin| &pin.badge), area, 0.0);
        let height = places.last().map_or(0.0, |last| last.bottom() - area.y + CARD_GAP);
        self.pins = pins.to_vec();
        self.shared_pins = SharedPins { label: None, pins: pins.iter().cloned().zip(places).collect() };
        height
    }

    /// Each badge, and where it is in the picture.
    pub(crate) fn placed_pins(&self) -> impl Iterator<Item = (&Pin, Bounds)> {
        let lists = self.cards.iter().map(|card| (&card.pins, card.origin()));
        let lists = lists.chain([(&self.shared_pins.pins, point(0.0, 0.0))]);
        lists.flat_map(|(pins, origin)| pins.iter().map(move |(pin, bounds)| (pin, bounds.moved(origin))))
    }
}
