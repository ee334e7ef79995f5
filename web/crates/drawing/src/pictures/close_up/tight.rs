//! What a close-up saves room with when its box is tight: chips, rows, and one rule for which machines matter.
//!
//! `fit` draws a picture at each [`Tightness`] in turn, and takes the first whose height fits. So a picture only has
//! to read `Drawing::tightness` and report its height. It may treat several alike, and may read `Drawing::room` to
//! share out the height itself. To keep it steady, its height should follow from the stop and the machines, and not
//! from what is in flight. A machine has the same key as a card, a row and a chip, so it glides from one to another.

use kafka_lab_view::actions::menu::Target;
use kafka_lab_view::close_up::Body;
use kafka_lab_view::cluster::{Health, Tone};

use super::drawing::{Drawing, style};
use crate::kit::machine::{self, Band, FOLDED};
use crate::paint::shape::{Bounds, rect};

/// Between two chips, or two rows.
pub(super) const GAP: f64 = 5.0;

/// From the richest layout to the tightest. Each also saves what those before it save.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Tightness {
    /// Cards, with a lesson's slots for buttons.
    #[default]
    Full,
    /// Cards without slots. Selecting a machine shows its buttons.
    Bare,
    /// Idle machines are chips.
    Folded,
    /// The other machines are rows.
    Rows,
    /// Only what the stop needs.
    Least,
}

impl Tightness {
    pub(super) const ALL: [Tightness; 5] =
        [Tightness::Full, Tightness::Bare, Tightness::Folded, Tightness::Rows, Tightness::Least];
}

impl Drawing {
    /// Whether the stop is about this machine: it is the subject, the caption or the question names it, or it has a
    /// mark of harm.
    pub(super) fn is_about(&self, it: &Body) -> bool {
        self.subject.is_some_and(|subject| it.target == Target::Entity(subject))
            || self.mentions.includes(&self.cast.name(&it.name))
            || self.marks.iter().any(|(client, _)| it.target == Target::Entity((*client).into()))
    }

    /// Whether a machine may be folded: the stop isn't about it, and it has no fault.
    pub(super) fn is_idle(&self, it: &Body) -> bool {
        !self.is_about(it) && it.health == Health::Up && it.tone != Tone::Danger
    }

    /// The name and the note on a machine's chip. A folded one only has its name.
    fn chip_texts(&self, it: &Body, is_folded: bool) -> [String; 2] {
        let note = if is_folded { String::new() } else { self.cast.label(&self.marked(it).status) };
        [self.cast.name(&it.name), note]
    }

    /// The width at which [`Drawing::add_chip`] leaves nothing out.
    pub(super) fn chip_width(&self, it: &Body, is_folded: bool) -> f64 {
        let [name, note] = self.chip_texts(it, is_folded);
        machine::chip_width(&name, &note)
    }

    /// Adds a selectable machine as only its band, [`machine::CHIP_HEIGHT`] high. A folded one is outlined, and the
    /// others have their colour and their status.
    pub(super) fn add_chip(&mut self, it: &Body, bounds: Bounds, is_folded: bool) {
        let ((class, icon), [name, note]) = (style(it), self.chip_texts(it, is_folded));
        let class = if is_folded { FOLDED } else { class };
        self.add(machine::chip(it.full_name(), bounds, (class, icon), [&name, &note]));
        self.machines.push((it.target, bounds));
        self.add_button(it, bounds);
    }

    /// Adds a selectable machine with its name and status in a band at its left, usually [`machine::ROW_BAND`] wide.
    /// Returns its body.
    pub(super) fn add_row(&mut self, it: &Body, bounds: Bounds, band_width: f64) -> Bounds {
        let [name, note] = self.chip_texts(it, false);
        let chassis = machine::chassis(it.full_name(), bounds, Band::Side(band_width), style(it).0);
        self.add(machine::row_nameplate(chassis, &name, &[note], (band_width, bounds.height)));
        self.machines.push((it.target, bounds));
        self.add_button(it, bounds);
        Bounds { x: bounds.x + band_width, width: bounds.width - band_width, ..bounds }
    }
}

/// Divides a line among chips that want these widths. Each gains or loses the same, so that together they fill it.
pub(super) fn share(line: Bounds, widths: &[f64]) -> Vec<Bounds> {
    let count = widths.len() as f64;
    let extra = (line.width - GAP * (count - 1.0) - widths.iter().sum::<f64>()) / count;
    let mut x = line.x;
    let place = |width: &f64| {
        let bounds = rect(x, line.y, width + extra, line.height);
        x = bounds.right() + GAP;
        bounds
    };
    widths.iter().map(place).collect()
}
