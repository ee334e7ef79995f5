//! A machine: a band with its icon, name and state, and a body for what it holds. It has three densities.

mod look;

use kafka_lab_picture::cluster::Tone;

pub use self::look::{Duty, Kind, Machine};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Ink, Shape, TextStyle, label, point, rect};
use crate::paint::text::{elide, width_px, wrap};

pub const RADIUS: f64 = 11.0;
/// Left and right of what a body holds.
pub const PADDING: f64 = 10.0;
/// Between two notes, and from one line of them to the next.
pub const SPACE: f64 = 8.0;
pub const LINE: f64 = 16.0;
/// Where the name starts, after the icon.
pub const NAME_X: f64 = 35.0;

/// What a chip saves by dropping its icon.
pub const CHIP_ICON: f64 = 22.0;
const CHIP_NAME_X: f64 = SPACE + CHIP_ICON;
/// The class of an outlined chip.
pub const FOLDED: &str = "is-folded";
pub const CHIP_HEIGHT: f64 = 30.0;
/// The width of a row's band, which has room for "broker 1" above "in the ISR".
pub const ROW_BAND: f64 = 70.0;
/// Left of the text in a row's band.
pub const ROW_PADDING: f64 = 7.0;

/// How much of a machine is drawn, from the least to the most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Density {
    /// Only its band: see [`chip`].
    Chip,
    /// Its band is beside what it holds: see [`row_nameplate`].
    Row,
    /// Its band is above what it holds: see [`nameplate`].
    Card,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Band {
    /// With its height. A machine that is no higher is only a band.
    Top(f64),
    /// With its width, in a compact row.
    Side(f64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Icon {
    Producer,
    Consumer,
    Broker,
    Controller,
    Cleaner,
    Stopped,
    Frozen,
    Group,
    Transaction,
    Store,
    Service,
    ServiceDown,
}

impl Icon {
    /// 18 px wide, from tools/icons.py.
    fn path(self) -> &'static str {
        match self {
            Icon::Producer => include_str!("../../icons/send.path"),
            Icon::Consumer => include_str!("../../icons/inbox.path"),
            Icon::Broker => include_str!("../../icons/server.path"),
            Icon::Controller => include_str!("../../icons/network.path"),
            Icon::Cleaner => include_str!("../../icons/brush-cleaning.path"),
            Icon::Stopped => include_str!("../../icons/power-off.path"),
            Icon::Group => include_str!("../../icons/users.path"),
            Icon::Transaction => include_str!("../../icons/link.path"),
            Icon::Store => include_str!("../../icons/database.path"),
            Icon::Service => include_str!("../../icons/cloud.path"),
            Icon::ServiceDown => include_str!("../../icons/cloud-off.path"),
            Icon::Frozen => include_str!("../../icons/snowflake.path"),
        }
    }
}

/// The class of a note in a band.
pub(crate) fn note_class(tone: Tone) -> &'static str {
    if matches!(tone, Tone::Warning | Tone::Danger) { "on-band is-alert" } else { "on-band" }
}

/// The empty machine. Its class gives the band's colour.
pub fn chassis(key: String, bounds: Bounds, band: Band, class: &'static str) -> Shape {
    let area = rect(0.0, 0.0, bounds.width, bounds.height);
    let r = RADIUS;
    let band = match band {
        Band::Top(height) if height + 1.0 >= area.height => rounded(area.width, area.height, [r; 4]),
        Band::Top(height) => rounded(area.width, height, [r, r, 0.0, 0.0]),
        Band::Side(width) => rounded(width, area.height, [r, 0.0, 0.0, r]),
    };
    Shape::new(key, point(bounds.x, bounds.y), class)
        .behind()
        .rect(area.moved(point(0.0, 2.5)), r, "machine-shadow")
        .rect(area, r, "machine-body")
        .path(band, "machine-band")
        .rect(area, r, "machine-outline")
}

/// The box of a shape that [`chassis`] has made.
pub(crate) fn area(shape: &Shape) -> Option<Bounds> {
    match shape.inks.get(1)? {
        Ink::Rect { bounds, class: "machine-body", .. } => Some(bounds.moved(shape.at)),
        _ => None,
    }
}

pub(crate) fn replace_icon(shape: &mut Shape, icon: Icon) {
    for ink in &mut shape.inks {
        if let Ink::Path { path, class: "machine-icon" } = ink
            && let &[x, y] = path.numbers()
        {
            *path = Path::at(x, y).glyph(icon.path().trim_end());
        }
    }
}

/// The band of a shape that [`chassis`] has made.
pub(crate) fn band_area(shape: &Shape) -> Option<Bounds> {
    let Ink::Path { path, class: "machine-band" } = shape.inks.get(2)? else { return None };
    // The control points of the third corner in [`rounded`].
    let [width, _, _, height] = *path.numbers().get(16..)?.first_chunk()?;
    Some(rect(shape.at.x, shape.at.y, width, height))
}

/// The radii go clockwise from the top left.
fn rounded(width: f64, height: f64, [a, b, c, d]: [f64; 4]) -> Path {
    // How far from a corner the control points of a quarter circle are.
    const K: f64 = 0.448;
    let (w, h) = (width, height);
    Path::at(0.0, a)
        .cubic_to([point(0.0, K * a), point(K * a, 0.0), point(a, 0.0)])
        .horizontal_to(w - b)
        .cubic_to([point(w - K * b, 0.0), point(w, K * b), point(w, b)])
        .vertical_to(h - c)
        .cubic_to([point(w, h - K * c), point(w - K * c, h), point(w - c, h)])
        .horizontal_to(d)
        .cubic_to([point(K * d, h), point(0.0, h - K * d), point(0.0, h - d)])
        .close()
}

/// Without its first word, for which the icon stands.
pub(crate) fn short_name(name: &str) -> &str {
    name.split_once(' ').map_or(name, |(_, name)| name)
}

/// Adds the icon and as much of the name as fits to a band of this size, and returns where they end.
pub fn nameplate(shape: Shape, icon: Icon, name: &str, (width, height): (f64, f64)) -> (Shape, f64) {
    let room = width - NAME_X;
    let short = short_name(name);
    let choices = [name, short].into_iter().flat_map(|name| [(name, TextStyle::Name), (name, TextStyle::Bold)]);
    let fitting = { choices }.find(|(name, style)| width_px(name, *style) <= room);
    let (name, style) = fitting.unwrap_or((short, TextStyle::Bold));
    let name = elide_name(name, style, room);
    let end = NAME_X + width_px(&name, style);
    let icon = Path::at(10.0, height / 2.0 - 9.0).glyph(icon.path().trim_end());
    (shape.path(icon, "machine-icon").text(label(NAME_X, height / 2.0 + 5.0, name, "on-band").styled(style)), end)
}

/// Adds the name, and the notes that fit under it, to a row's band of this size. It has no room for an icon.
pub fn row_nameplate(mut shape: Shape, name: &str, notes: &[String], (width, height): (f64, f64)) -> Shape {
    const LINE: f64 = 14.0;
    let room = width - ROW_PADDING - 2.0;
    let lines = notes.iter().flat_map(|note| wrap(note, TextStyle::Small, room));
    let lines: Vec<String> = lines.take((((height - 4.0) / LINE) as usize).saturating_sub(1)).collect();
    let mut baseline = (height - LINE * lines.len() as f64) / 2.0 + 4.5;
    let name = if width_px(name, TextStyle::Bold) <= room { name } else { short_name(name) };
    let name = elide_name(name, TextStyle::Bold, room);
    shape = shape.text(label(ROW_PADDING, baseline, name, "on-band").styled(TextStyle::Bold));
    for line in lines {
        baseline += LINE;
        shape = shape.text(label(ROW_PADDING, baseline, line, "on-band"));
    }
    shape
}

/// The width of a chip that shows all of its name and its note.
#[must_use]
pub fn chip_width(name: &str, note: &str) -> f64 {
    let note = if note.is_empty() { 0.0 } else { SPACE + width_px(note, TextStyle::Small) };
    (CHIP_NAME_X + width_px(name, TextStyle::Bold) + note + SPACE).ceil()
}

/// The width of a chip that only has its icon, and the number that its name ends in.
#[must_use]
pub fn icon_chip_width(name: &str) -> f64 {
    let number = width_px(split_number(name).1, TextStyle::Bold);
    (CHIP_NAME_X + 2.0 + if number > 0.0 { number + 4.0 } else { 0.0 }).ceil()
}

/// [`band_nameplate`] for a chip of this width.
pub fn chip_nameplate(shape: Shape, icon: Icon, texts: [&str; 2], width: f64) -> Shape {
    band_nameplate(shape, icon, texts, (width, CHIP_HEIGHT))
}

/// Adds the icon, the name and a note at the right to a low band of this size. A narrow one drops its icon first, and
/// then its note, so a fault also has to show in its class. With no room for the name, the icon stands for that.
pub fn band_nameplate(shape: Shape, icon: Icon, [name, note]: [&str; 2], (width, height): (f64, f64)) -> Shape {
    let line = |x, text: String| label(x, height / 2.0 + 4.5, text, "on-band");
    let with_icon =
        |shape: Shape| shape.path(Path::at(7.0, height / 2.0 - 9.0).glyph(icon.path().trim_end()), "machine-icon");
    let fits = |note, saved: f64| chip_width(name, note) - saved <= width;
    let note = if fits(note, CHIP_ICON) { note } else { "" };
    let room = width - SPACE - 3.0;
    let (shape, x, name) = if fits(note, 0.0) {
        (with_icon(shape), CHIP_NAME_X, name.to_owned())
    } else if width_px(name, TextStyle::Bold) <= room {
        (shape, SPACE, name.to_owned())
    } else if width < 80.0 {
        (with_icon(shape), CHIP_NAME_X - 1.0, split_number(name).1.to_owned())
    } else {
        (shape, SPACE, elide_name(short_name(name), TextStyle::Bold, room))
    };
    shape.text(line(x, name).styled(TextStyle::Bold)).text(line(width - SPACE, note.to_owned()).right_aligned())
}

fn split_number(name: &str) -> (&str, &str) {
    name.split_at(name.trim_end_matches(|it: char| it.is_ascii_digit()).len())
}

/// A machine that is only its band. One that the stop isn't about has the class [`FOLDED`], unless it has a fault.
pub fn chip(key: String, bounds: Bounds, (class, icon): (&'static str, Icon), texts: [&str; 2]) -> Shape {
    chip_nameplate(chassis(key, bounds, Band::Top(bounds.height), class), icon, texts, bounds.width)
}

/// Keeps a number at the end, because that is where the names of a group's members differ.
fn elide_name(name: &str, style: TextStyle, room: f64) -> String {
    let (stem, number) = split_number(name);
    let rest = room - width_px(number, style);
    if rest < 16.0 { elide(name, style, room) } else { elide(stem, style, rest) + number }
}
