//! A record, which looks the same in a producer, in flight, in a log and in a consumer.

use kafka_lab_view::frame::picture::{Parcel, ParcelState, Tone};

use crate::kit::key_fill;
use crate::paint::element::path_data;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, grow, label, rect};
use crate::paint::text::{elide, width_px};

pub(crate) const RADIUS: f64 = 7.0;
/// The darker edge under a record.
const EDGE: f64 = 3.0;

/// The class that sets a shape's colour.
pub(crate) fn tone_class(tone: Tone) -> &'static str {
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

/// Adds a record's box, key and value. A striped one isn't committed, or isn't acknowledged.
pub(crate) fn face(shape: Shape, area: Bounds, key: Option<&str>, value: Option<&str>, is_striped: bool) -> Shape {
    let (hue, top) = (key_fill::hue(key), Bounds { height: area.height - EDGE, ..area });
    let (top, fill, stripes, ink) = match is_striped {
        true => (grow(area, -1.5), "cell-box is-striped", stripes(grow(area, -3.5)), ON_STRIPES),
        false => (top, hue.face, String::new(), ON_KEY),
    };
    let shape = shape.rect(area, RADIUS, hue.edge).rect(top, RADIUS - 1.0, fill).path(stripes, hue.stripes);
    texts(shape, area, key, value, ink)
}

/// The classes of a key and a value.
const ON_KEY: [&str; 2] = ["cell-key on-key", "cell-value on-key"];
const ON_STRIPES: [&str; 2] = ["cell-key on-stripes", "cell-value on-stripes"];

fn stripes(area: Bounds) -> String {
    let Bounds { x, y, width, height } = area;
    let diagonals = (0_u8..).map(|index| 7.0 + f64::from(index) * 11.0).take_while(|at| *at < width + height - 4.0);
    let line = |at: f64| [x + at.min(width), y + (at - width).max(0.0), x + (at - height).max(0.0), y + at.min(height)];
    diagonals.map(|at| path_data("M# #L# #", &line(at))).collect()
}

fn texts(shape: Shape, area: Bounds, key: Option<&str>, value: Option<&str>, classes: [&'static str; 2]) -> Shape {
    let (Point { x, y }, room, value) = (area.center(), area.width - 4.0, value.unwrap_or("null"));
    let is_large = area.height >= 44.0 && width_px(value, TextStyle::Value) <= room;
    let style = if is_large { TextStyle::Value } else { TextStyle::SmallValue };
    let baseline = if key.is_some() { style.size_px() - 2.0 } else { 3.5 };
    shape
        .text(label(x, y - 4.5, elide(key.unwrap_or_default(), TextStyle::Small, room), classes[0]).centred())
        .text(label(x, y + baseline, elide(value, style, room), classes[1]).styled(style).centred())
}

/// A headstone, outlined in its key's colour.
pub(crate) fn tombstone(shape: Shape, area: Bounds, key: Option<&str>) -> Shape {
    let it = grow(area, -1.25);
    let (shoulder, top) = (it.y + 18.0, it.y - 6.0);
    let outline = [it.x, it.bottom(), shoulder, it.x, top, it.right(), top, it.right(), shoulder, it.bottom()];
    let shape = shape.path(path_data("M# #V#C# # # # # #V#z", &outline), key_fill::hue(key).tombstone);
    texts(shape, Bounds { y: area.y + 6.0, height: area.height - 6.0, ..area }, key, None, ["cell-key", "cell-value"])
}

/// Adds a line through a record.
pub(crate) fn strike(shape: Shape, area: Bounds, class: &'static str) -> Shape {
    let it = grow(area, -4.0);
    shape.path(path_data("M# #L# #", &[it.x, it.bottom(), it.right(), it.y]), class)
}

/// A record outside a log.
pub(crate) fn parcel(key: String, at: Point, parcel: &Parcel, area: Bounds) -> Shape {
    let class = match parcel.state {
        ParcelState::Normal => "tone-quiet",
        ParcelState::Highlighted(tone) => tone_class(tone),
        ParcelState::Waiting => "tone-quiet uncommitted",
        ParcelState::Doubled | ParcelState::Refused => tone_class(Tone::Danger),
        ParcelState::Missing => "tone-danger loud missing",
        ParcelState::Removed => "tone-quiet missing",
    };
    let shape = Shape::new(key, at, class).holding(parcel.record, Point::default());
    let shape = face(shape, area, parcel.key.as_deref(), parcel.value.as_deref(), parcel.state == ParcelState::Waiting);
    let badge = rect(area.width - 11.0, -6.0, 20.0, 15.0);
    let shape = match parcel.state {
        ParcelState::Highlighted(_) => shape.rect(grow(area, 1.0), RADIUS + 1.0, "tone-line"),
        ParcelState::Refused => strike(shape.rect(area, RADIUS, "tone-line"), area, "tone-line"),
        ParcelState::Doubled => {
            let times = label(badge.center().x, 5.5, "×2".to_owned(), "tag-text").styled(TextStyle::SmallBold);
            shape.rect(badge, 8.0, "tag").text(times.centred())
        }
        _ => shape,
    };
    let note = elide(&parcel.note, TextStyle::Small, 52.0);
    shape.text(label(area.width / 2.0, area.height + 14.0, note, "tone-text").centred())
}
