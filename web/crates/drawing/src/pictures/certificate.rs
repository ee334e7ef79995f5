//! What a cluster has survived: one log for each trial, and the code that it ran on.

use kafka_lab_picture::cluster::KeyColours;

use crate::kit::badge::{self, Badge};
use crate::kit::log;
use crate::kit::machine::{self, Band, Icon};
use crate::kit::record::Record;
use crate::paint::shape::{Shape, TextStyle, label, point, rect};
use crate::paint::svg_text;

const WIDTH: f64 = 380.0;
const MARGIN: f64 = 6.0;
const LEFT: f64 = 20.0;
const BAND: f64 = 44.0;
/// A trial takes one line, so that a phone shows them all at once.
const ROW: f64 = 22.0;
const TITLE_X: f64 = 62.0;
const LOG_X: f64 = 260.0;
const CELL: f64 = 15.0;

#[derive(Clone, Debug)]
pub struct Certificate {
    pub heading: String,
    pub totals: String,
    pub trials: Vec<Trial>,
    pub credit: String,
    pub badges: Vec<Badge>,
}

#[derive(Clone, Debug)]
pub struct Trial {
    pub time: String,
    pub title: String,
    /// Of each record that was sent.
    pub keys: Vec<Option<String>>,
}

impl Certificate {
    #[must_use]
    pub fn to_svg(&self) -> String {
        let top = MARGIN + BAND + 44.0;
        let bottom = top + ROW * self.trials.len() as f64;
        let places = badge::flow(self.badges.iter(), rect(LEFT, bottom + 28.0, WIDTH - 2.0 * LEFT, 0.0), 0.0);
        let card = rect(MARGIN, MARGIN, WIDTH - 2.0 * MARGIN, places.last().map_or(bottom, |it| it.bottom()) + 10.0);
        let chassis = machine::chassis("card".into(), card, Band::Top(BAND), "cv-consumer");
        let (chassis, _) = machine::nameplate(chassis, Icon::Broker, &self.heading, (card.width, BAND));
        let texts = Shape::new("texts".into(), point(LEFT, 0.0), "certificate-text")
            .text(label(0.0, top - 16.0, self.totals.clone(), "").styled(TextStyle::Name))
            .text(label(0.0, bottom + 16.0, self.credit.clone(), "").styled(TextStyle::Name));
        let trials = (0u8..).zip(&self.trials).map(|(index, trial)| trial.shape(top + ROW * f64::from(index)));
        let badges = self.badges.iter().zip(places).map(|(badge, place)| badge.shape(badge.text.clone(), place));
        let shapes: Vec<_> = [chassis, texts].into_iter().chain(trials).chain(badges).collect();
        let description = format!("{}. {}. {}.", self.heading, self.totals, self.credit);
        svg_text::of_shapes(&shapes, rect(0.0, 0.0, WIDTH, card.bottom() + MARGIN), &description)
    }
}

impl Trial {
    fn shape(&self, top: f64) -> Shape {
        let records = rect(LOG_X, 0.0, WIDTH - 2.0 * LEFT - LOG_X, CELL);
        let pitch = (records.width / self.keys.len().max(1) as f64).min(CELL + 2.0);
        let shape = Shape::new(self.time.clone(), point(LEFT, top), "cv-consumer")
            .path("M1 8l4 4l8 -9", "wire-line")
            .text(label(18.0, 12.0, self.time.clone(), "quiet").styled(TextStyle::Offset))
            .text(label(TITLE_X, 12.0, self.title.clone(), "").styled(TextStyle::Body));
        (0u16..).zip(&self.keys).fold(log::narrow_track(shape, records), |shape, (index, key)| {
            let area = rect(LOG_X + pitch * f64::from(index), records.y, pitch * 0.88, CELL);
            Record::small(KeyColours::USUAL, key.as_deref()).draw(shape, area)
        })
    }
}
