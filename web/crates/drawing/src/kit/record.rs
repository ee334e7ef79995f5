//! A record, which looks the same in a producer, in flight, in a log and in a consumer.

use kafka_lab_picture::cluster::{KeyColours, KeyHash};
use kafka_lab_picture::frame::picture::{Parcel, ParcelState, Tone};

use super::key_fill::Hue;
use crate::kit::key_fill;
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, grow, label, point, rect};
use crate::paint::text::{elide, width_px};

pub(crate) const RADIUS: f64 = 7.0;
/// The darker edge under a record.
const EDGE: f64 = 3.0;
/// A lower record only has its key.
pub(crate) const TWO_LINES: f64 = 30.0;
/// A narrower record only has its key's initial.
pub(crate) const FACE_PX_MIN: f64 = 25.0;
/// From this width on, a record has room for a letter.
const CHIP_PX_MAX: f64 = 19.0;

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
    face_in(KeyColours::USUAL, shape, area, [key, value], is_striped)
}

/// The same in a picture that may have a compacted log.
pub(crate) fn face_in(
    colours: &KeyColours,
    shape: Shape,
    area: Bounds,
    [key, value]: [Option<&str>; 2],
    is_striped: bool,
) -> Shape {
    if area.width < FACE_PX_MIN {
        return small_in(colours, shape, area, key, is_striped);
    }
    texts(blank(shape, area, key_fill::hue_in(colours, key), is_striped), area, key, value, text_classes(is_striped))
}

/// Adds a record's box alone.
pub fn blank(shape: Shape, area: Bounds, hue: &Hue, is_striped: bool) -> Shape {
    let radius = RADIUS.min(area.width.min(area.height) / 4.0);
    let (top, fill, stripes) = match is_striped {
        true => (grow(area, -1.5), "cell-box is-striped", stripes(grow(area, -3.5))),
        false => (Bounds { height: area.height - EDGE.min(area.height / 10.0), ..area }, hue.face, Path::default()),
    };
    shape.rect(area, radius, hue.edge).rect(top, (radius - 1.0).max(0.0), fill).path(stripes, hue.stripes)
}

/// Adds a record that has room for its key's initial at most.
pub(crate) fn small(shape: Shape, area: Bounds, key: Option<&str>, is_striped: bool) -> Shape {
    small_in(KeyColours::USUAL, shape, area, key, is_striped)
}

pub(crate) fn small_in(colours: &KeyColours, shape: Shape, area: Bounds, key: Option<&str>, is_striped: bool) -> Shape {
    // Generated keys, such as k7, all have the same initial.
    let name = key.filter(|key| key.strip_prefix('k').is_none_or(|rest| rest.parse::<u64>().is_err()));
    let initial: String = name.unwrap_or_default().chars().take(1).collect();
    let fits = area.height >= 14.0 && width_px(&initial, TextStyle::Small) <= area.width;
    let text = label(
        area.center().x,
        area.center().y + 3.5,
        if fits { initial } else { String::new() },
        text_classes(is_striped)[0],
    );
    blank(shape, area, key_fill::hue_in(colours, key), is_striped).text(text.centred())
}

/// Adds a record of the metadata log: what it is about, and what it says. It has no key, and so no colour.
pub(crate) fn metadata(shape: Shape, area: Bounds, [about, says]: [&str; 2], is_striped: bool) -> Shape {
    let line = |above, text, style| {
        label(area.center().x, area.bottom() - above, elide(text, style, area.width - 2.0), text_classes(is_striped)[0])
            .styled(style)
            .centred()
    };
    blank(shape, area, key_fill::hue(None), is_striped).text(line(21.0, about, TextStyle::Small)).text(line(
        7.0,
        says,
        TextStyle::Bold,
    ))
}

/// Adds a record that is known by its key's hash. A tiny one is a single element, as a picture can have hundreds.
pub(crate) fn chip(shape: Shape, area: Bounds, key: Option<KeyHash>, is_striped: bool) -> Shape {
    chip_in(KeyColours::USUAL, shape, area, key, is_striped)
}

pub(crate) fn chip_in(
    colours: &KeyColours,
    shape: Shape,
    area: Bounds,
    key: Option<KeyHash>,
    is_striped: bool,
) -> Shape {
    let hue = key_fill::hue_of_hash(colours, key);
    match key.and_then(key_fill::name_of_hash) {
        Some(name) if area.width >= CHIP_PX_MAX => small_in(colours, shape, area, Some(name), is_striped),
        _ if is_striped => blank(shape, area, hue, true),
        _ => shape.rect(area, RADIUS.min(area.width / 5.0), hue.swatch),
    }
}

/// Adds the marker that ends a transaction.
pub(crate) fn marker(shape: Shape, area: Bounds, aborts: bool) -> Shape {
    let (Point { x, y }, r) = (area.center(), area.width / 6.0);
    let sign = match aborts {
        true => Path::at(x - r, y - r).line_to(x + r, y + r).move_to(x + r, y - r).line_to(x - r, y + r),
        false => Path::at(x - 1.2 * r, y).line_to(x - 0.3 * r, y + r).line_to(x + 1.3 * r, y - r),
    };
    shape.rect(area, area.width / 2.0, "cv-marker").path(sign, "cv-marker-sign")
}

/// The classes of a key and a value.
pub(crate) fn text_classes(is_striped: bool) -> [&'static str; 2] {
    if is_striped { ["cell-key on-stripes", "cell-value on-stripes"] } else { ["cell-key on-key", "cell-value on-key"] }
}

fn stripes(area: Bounds) -> Path {
    let Bounds { x, y, width, height } = area;
    let diagonals = (0_u8..).map(|index| 7.0 + f64::from(index) * 11.0).take_while(|at| *at < width + height - 4.0);
    diagonals.fold(Path::default(), |path, at| {
        path.move_to(x + at.min(width), y + (at - width).max(0.0))
            .line_to(x + (at - height).max(0.0), y + at.min(height))
    })
}

pub(crate) fn texts(
    shape: Shape,
    area: Bounds,
    key: Option<&str>,
    value: Option<&str>,
    classes: [&'static str; 2],
) -> Shape {
    let room = area.width - if area.height < 40.0 { 2.0 } else { 4.0 };
    let (Point { x, y }, value) = (area.center(), value.unwrap_or("null"));
    if let Some(key) = key.filter(|_| area.height < TWO_LINES) {
        return shape.text(label(x, y + 3.0, elide(key, TextStyle::Small, room), classes[0]).centred());
    }
    let fits = |style| width_px(value, style) <= room;
    let style = match () {
        () if area.height >= 44.0 && fits(TextStyle::Value) => TextStyle::Value,
        () if !fits(TextStyle::SmallValue) && fits(TextStyle::SmallBold) => TextStyle::SmallBold,
        () => TextStyle::SmallValue,
    };
    let baseline = if key.is_some() { (style.size_px() - 2.0).min(area.height / 2.0 - 6.0) } else { 3.5 };
    shape
        .text(
            label(
                x,
                y - if area.height < 36.0 { 3.5 } else { 4.5 },
                elide(key.unwrap_or_default(), TextStyle::Small, room),
                classes[0],
            )
            .centred(),
        )
        .text(label(x, y + baseline, elide(value, style, room), classes[1]).styled(style).centred())
}

/// Adds a tombstone's outline.
pub fn headstone(shape: Shape, area: Bounds, hue: &Hue) -> Shape {
    let (it, arch) = (grow(area, -1.25), (area.height / 2.0).min(18.0));
    let (shoulder, top) = (it.y + arch, it.y - arch / 3.0);
    let arc = [point(it.x, top), point(it.right(), top), point(it.right(), shoulder)];
    let outline = Path::at(it.x, it.bottom()).vertical_to(shoulder).cubic_to(arc).vertical_to(it.bottom());
    shape.path(outline.close(), hue.tombstone)
}

pub(crate) fn tombstone(colours: &KeyColours, shape: Shape, area: Bounds, key: Option<&str>) -> Shape {
    let shape = headstone(shape, area, key_fill::hue_in(colours, key));
    let arch = (area.height - 32.0).clamp(0.0, 6.0);
    texts(shape, Bounds { y: area.y + arch, height: area.height - arch, ..area }, key, None, ["cell-key", "cell-value"])
}

/// Adds the ring around a selected record, and around each of its copies.
pub fn highlight(shape: Shape, area: Bounds) -> Shape {
    shape.rect(grow(area, 1.0), RADIUS.min(area.width.min(area.height) / 4.0) + 1.0, "record-ring")
}

/// Adds a line through a record.
pub fn strike(shape: Shape, area: Bounds, class: &'static str) -> Shape {
    let it = grow(area, -4.0);
    shape.path(Path::at(it.x, it.bottom()).line_to(it.right(), it.y), class)
}

/// A record outside a log.
pub(crate) fn parcel(colours: &KeyColours, key: String, at: Point, parcel: &Parcel, area: Bounds) -> Shape {
    let class = match parcel.state {
        ParcelState::Normal => "tone-quiet",
        ParcelState::Highlighted(tone) => tone_class(tone),
        ParcelState::Waiting => "tone-quiet uncommitted",
        ParcelState::Doubled | ParcelState::Refused => tone_class(Tone::Danger),
        ParcelState::Missing => "tone-danger loud missing",
        ParcelState::Removed => "tone-quiet missing",
    };
    let shape = Shape::new(key, at, class).holding(parcel.record, Point::default());
    let shape = face_in(
        colours,
        shape,
        area,
        [parcel.key.as_deref(), parcel.value.as_deref()],
        parcel.state == ParcelState::Waiting,
    );
    let badge = if area.height < 40.0 {
        rect(area.width - 9.0, -4.0, 20.0, 15.0)
    } else {
        rect(area.width - 11.0, -6.0, 20.0, 15.0)
    };
    let shape = match parcel.state {
        // A small one has no room for the badge.
        ParcelState::Doubled if area.width < 34.0 => shape.rect(grow(area, 1.0), RADIUS + 1.0, "tone-line"),
        ParcelState::Highlighted(_) => shape.rect(grow(area, 1.0), RADIUS + 1.0, "tone-line"),
        ParcelState::Refused => strike(shape.rect(area, RADIUS, "tone-line"), area, "tone-line"),
        ParcelState::Doubled => {
            let times =
                label(badge.center().x, badge.y + 11.5, "×2".to_owned(), "tag-text").styled(TextStyle::SmallBold);
            shape.rect(badge, 8.0, "tag").text(times.centred())
        }
        _ => shape,
    };
    let note = elide(&parcel.note, TextStyle::Small, 52.0);
    shape.text(label(area.width / 2.0, area.height + 14.0, note, "tone-text").centred())
}
