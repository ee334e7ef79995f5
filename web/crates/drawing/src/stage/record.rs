//! A record, which looks the same in a producer, in flight, in a log and in a consumer.

use kafka_lab_view::frame::picture::{Parcel, ParcelState, Tone};

use super::element::number;
use super::key_fill;
use super::layout::Metrics;
use super::shape::{Bounds, Ink, Point, Shape, TextStyle, grow, label, point, rect};
use super::text::elide;

pub(crate) const RADIUS: f64 = 2.5;

/// The class that sets a shape's colour.
pub(super) fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Quiet => "tone-quiet",
        Tone::Normal => "tone-normal",
        Tone::Accent => "tone-accent loud",
        Tone::Good => "tone-good loud",
        Tone::Warning => "tone-warning loud",
        Tone::Danger => "tone-danger loud",
        Tone::Transaction => "tone-transaction loud",
    }
}

/// Adds a record's box, key and value.
pub(crate) fn face(shape: Shape, area: Bounds, key: Option<&str>, value: Option<&str>, hatched: bool) -> Shape {
    let mut shape = shape.rect(grow(area, -0.5), RADIUS, key_fill::class(key));
    if hatched {
        shape = shape.ink(Ink::Hatch { bounds: grow(area, -1.0), radius: RADIUS - 0.5 });
    }
    let value = elide(value.unwrap_or("null"), TextStyle::Bold, area.width - 2.0 * padding(area));
    let value = label(area.right() - padding(area), area.center().y + 13.0, value, "cell-value");
    key_text(shape, area, key).text(value.styled(TextStyle::Bold).right_aligned())
}

pub(super) fn key_text(shape: Shape, area: Bounds, key: Option<&str>) -> Shape {
    let Some(key) = key else { return shape };
    let key = elide(key, TextStyle::Small, area.width - 2.0 * padding(area));
    shape.text(label(area.x + padding(area), area.center().y - 5.0, key, "cell-key"))
}

fn padding(area: Bounds) -> f64 {
    if area.width < 50.0 { 4.0 } else { 6.5 }
}

/// A record outside a log, with its top left corner at `at`.
pub(super) fn parcel(key: String, at: Point, parcel: &Parcel, metrics: &Metrics) -> Shape {
    let area = rect(0.0, 0.0, metrics.cell_width, metrics.cell_height);
    let class = match parcel.state {
        ParcelState::Normal => "tone-quiet",
        ParcelState::Highlighted(tone) => tone_class(tone),
        ParcelState::Waiting => "tone-quiet uncommitted",
        ParcelState::Doubled | ParcelState::Refused => tone_class(Tone::Danger),
        ParcelState::Missing => "tone-danger loud missing",
    };
    let mut shape = Shape::new(key, at, class).holding(parcel.record, Point::default());
    if parcel.state == ParcelState::Waiting {
        shape = shape.rect(area, RADIUS, "cv-cover");
    }
    if parcel.state == ParcelState::Doubled {
        let copy = area.moved(point(3.0, -4.0));
        shape = shape.rect(copy, RADIUS, key_fill::class(parcel.key.as_deref())).rect(copy, RADIUS, "tone-line");
    }
    shape = face(shape, area, parcel.key.as_deref(), parcel.value.as_deref(), parcel.state == ParcelState::Waiting);
    if matches!(parcel.state, ParcelState::Highlighted(_) | ParcelState::Doubled | ParcelState::Refused) {
        shape = shape.rect(area, RADIUS, "tone-line");
    }
    if parcel.state == ParcelState::Refused {
        shape = shape.path(format!("M0 {}L{} 0", number(area.height), number(area.width)), "tone-line");
    }
    let note = elide(&parcel.note, TextStyle::Small, 52.0);
    shape.text(label(area.width / 2.0, area.height + 13.0, note, "tone-text").centred())
}
