//! What a picture calls things: by the script's names, and by the lesson's labels.

use std::fmt::Display;

use kafka_lab_analysis::cast::Cast;
use kafka_lab_model::ids::{Endpoint, Names};
use kafka_lab_picture::frame::Frame;
use kafka_lab_picture::frame::picture::Instrument;

use super::labels;

#[derive(Clone, Copy)]
pub(super) struct Naming<'a> {
    pub names: &'a Names,
    pub cast: &'a Cast,
}

impl<'a> Naming<'a> {
    pub(super) fn of(frame: &'a Frame) -> Self {
        Naming { names: &frame.names, cast: &frame.picture.cast }
    }

    pub(super) fn resolve(self, text: impl Display) -> String {
        self.cast.label(self.names.resolve(text))
    }

    pub(super) fn machine(self, node: Endpoint) -> String {
        let (id, name) = (node.to_string(), self.names.resolve(node));
        match self.cast.label_of(&id) {
            Some(label) => label.to_owned(),
            // Beside labels, a script's own name needs no kind either.
            None if name != id && *self.cast != Cast::default() => self.cast.name(&name),
            None => self.resolve(labels::endpoint(node)),
        }
    }

    /// Records keep their own text.
    pub(super) fn instrument(self, instrument: &Instrument) -> Instrument {
        let mut named = instrument.clone();
        let texts = match &mut named {
            Instrument::Counter(counter) => vec![&mut counter.label, &mut counter.value],
            Instrument::Gauge { label, text, .. } => vec![label, text],
            Instrument::Tray { label, .. }
            | Instrument::Pile { label, .. }
            | Instrument::Table { label, .. }
            | Instrument::Note { text: label, .. } => vec![label],
            Instrument::Chips { label, chips } => chips.iter_mut().map(|chip| &mut chip.text).chain([label]).collect(),
            _ => Vec::new(),
        };
        texts.into_iter().for_each(|text| *text = self.resolve(&text));
        named
    }
}
