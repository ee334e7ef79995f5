//! What a close-up saves room with when its box is tight: chips, rows, and one rule for which machines matter.
//!
//! `fit` draws a picture at each [`Tightness`] in turn, and takes the first whose height fits. So a picture only has
//! to read `Drawing::tightness` and report its height. It may treat several alike, and may read `Drawing::room` to
//! share out the height itself. To keep it steady, its height should follow from the stop and the machines, and not
//! from what is in flight. A machine has the same key as a card, a row and a chip, so it glides from one to another.

use kafka_lab_picture::close_up::Body;
use kafka_lab_picture::cluster::{Health, Target, Tone};

use super::drawing::{Drawing, shorten, style};
use crate::kit::machine::{self, Band, FOLDED};
use crate::kit::wire::Curve;
use crate::paint::shape::{Bounds, Shape, TextStyle, label, point, rect};
use crate::paint::text::{elide, width_px};
use crate::pictures::cluster::tone_class;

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

    /// Whether a machine may be folded: the stop isn't about it, and it has no fault. In a toy, all are at work.
    pub(super) fn is_idle(&self, it: &Body) -> bool {
        !self.is_flowing() && !self.is_about(it) && it.health == Health::Up && it.tone != Tone::Danger
    }

    /// The name and the note on a machine's chip. A folded one only has its name.
    fn chip_texts(&self, it: &Body, is_folded: bool) -> [String; 2] {
        let note = if is_folded { String::new() } else { self.cast.label(&self.marked(it).status) };
        [self.cast.name(&it.name), note]
    }

    /// Makes a worrying status in a band stand out.
    pub(super) fn with_alert(&self, it: &Body, mut band: Shape) -> Shape {
        for note in band.lines_mut().filter(|line| line.style == TextStyle::Small) {
            note.class = machine::note_class(self.marked(it).tone);
        }
        band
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
        self.add(self.with_alert(it, machine::chip(it.full_name(), bounds, (class, icon), [&name, &note])));
        self.machines.push((it.target, bounds));
        self.add_button(it, bounds);
    }

    /// Adds a machine with a thin band, which has no icon. Its note is at the right, if it fits.
    pub(super) fn add_slim(&mut self, key: &str, (bounds, band): (Bounds, f64), class: &'static str, texts: [&str; 2]) {
        let ([name, note], baseline, room) = (texts, band / 2.0 + 4.5, bounds.width - 2.0 * machine::SPACE);
        let fits = width_px(name, TextStyle::Bold) + machine::SPACE + width_px(note, TextStyle::Small) <= room;
        let note = label(machine::SPACE + room, baseline, if fits { note } else { "" }.into(), "on-band");
        let name = label(machine::SPACE, baseline, shorten(name, TextStyle::Bold, room), "on-band");
        let chassis = machine::chassis(key.to_owned(), bounds, Band::Top(band), class);
        self.add(chassis.text(name.styled(TextStyle::Bold)).text(note.right_aligned()));
    }

    /// Adds a selectable machine with a thin band, and its status in the first [`machine::LINE`] of its body.
    pub(super) fn add_small_card(&mut self, it: &Body, bounds: Bounds, band: f64) {
        let [name, note] = self.chip_texts(it, false);
        self.add_slim(&it.full_name(), (bounds, band), style(it).0, [&name, ""]);
        let note = elide(&note, TextStyle::Small, bounds.width - machine::SPACE - 2.0);
        let note = label(machine::SPACE, band + 13.0, note, tone_class(self.marked(it).tone));
        self.add(Shape::new(format!("status/{}", it.name), point(bounds.x, bounds.y), "").text(note));
        self.machines.push((it.target, bounds));
        self.add_button(it, bounds);
    }

    /// Adds a selectable machine with its name and status in a band at its left, usually [`machine::ROW_BAND`] wide.
    /// Returns its body.
    pub(super) fn add_row(&mut self, it: &Body, bounds: Bounds, band_width: f64) -> Bounds {
        let [name, note] = self.chip_texts(it, false);
        let chassis = machine::chassis(it.full_name(), bounds, Band::Side(band_width), style(it).0);
        self.add(self.with_alert(it, machine::row_nameplate(chassis, &name, &[note], (band_width, bounds.height))));
        self.machines.push((it.target, bounds));
        self.add_button(it, bounds);
        Bounds { x: bounds.x + band_width, width: bounds.width - band_width, ..bounds }
    }
}

/// A wire that is too short for its two ports is only a line.
pub(super) fn wire(key: &str, curve: Curve, class: &'static str) -> Shape {
    let mut shape = curve.wire(key.to_owned(), class);
    if curve.0[0].distance(curve.0[3]) < 16.0 {
        shape.inks.truncate(1);
    }
    shape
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

/// Stretches lengths from their least towards their most, all by the same share, until they have used up `spare`.
pub(super) fn stretch<const N: usize>(spare: f64, lengths: [(f64, f64); N]) -> [f64; N] {
    let share = (spare / lengths.iter().map(|(least, most)| most - least).sum::<f64>()).clamp(0.0, 1.0);
    lengths.map(|(least, most)| (least + share * (most - least)).floor())
}
