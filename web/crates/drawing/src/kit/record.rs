//! A record, which looks the same in a producer, in flight, in a log and in a consumer, and in every picture.

use kafka_lab_picture::cluster::{KeyColours, KeyHash, RecordKind};
use kafka_lab_picture::frame::picture::{Parcel, ParcelState, Tone};

use super::key_fill::{self, Hue};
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

/// What a picture says of a record. How much of that is drawn depends on the room.
#[derive(Clone, Copy, Debug)]
pub struct Record<'a> {
    pub hue: &'static Hue,
    pub face: Face<'a>,
    pub state: State,
    /// It isn't committed, or isn't acknowledged.
    pub is_striped: bool,
}

/// What is written on a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Face<'a> {
    /// A marker's value is its producer epoch.
    Full {
        key: Option<&'a str>,
        value: Option<&'a str>,
    },
    /// Its key's initial.
    Initial(&'a str),
    Line(&'a str),
    /// In the metadata log.
    Metadata {
        about: &'a str,
        says: &'a str,
    },
    Blank,
    /// Only its colour, unless there is room for the initial of a known key. It is a single element, as a picture can
    /// have hundreds.
    Swatch(Option<&'a str>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Plain,
    Tombstone,
    /// Its transaction hasn't ended.
    Open,
    Aborted,
    /// It is there twice, or came too late.
    Wrong,
    Lost,
    /// It ends a transaction.
    Marker {
        aborts: bool,
    },
}

impl From<RecordKind> for State {
    fn from(kind: RecordKind) -> State {
        match kind {
            RecordKind::Plain | RecordKind::InCommittedTransaction => State::Plain,
            RecordKind::InOpenTransaction => State::Open,
            RecordKind::Aborted => State::Aborted,
            RecordKind::CommitMarker => State::Marker { aborts: false },
            RecordKind::AbortMarker => State::Marker { aborts: true },
        }
    }
}

impl<'a> Record<'a> {
    #[must_use]
    pub fn new(colours: &KeyColours, key: Option<&'a str>, value: Option<&'a str>) -> Self {
        Record::coloured(key_fill::hue_in(colours, key), Face::Full { key, value })
    }

    /// With its key's initial at most.
    #[must_use]
    pub fn small(colours: &KeyColours, key: Option<&'a str>) -> Self {
        Record::coloured(key_fill::hue_in(colours, key), Face::Initial(key.unwrap_or_default()))
    }

    /// One that is only known by its key's hash.
    #[must_use]
    pub fn hashed(colours: &KeyColours, key: Option<KeyHash>) -> Self {
        Record::coloured(key_fill::hue_of_hash(colours, key), Face::Swatch(key.and_then(key_fill::name_of_hash)))
    }

    /// One without a key, and so without a colour.
    #[must_use]
    pub fn grey(face: Face<'a>) -> Self {
        Record::coloured(key_fill::hue(None), face)
    }

    #[must_use]
    pub fn coloured(hue: &'static Hue, face: Face<'a>) -> Self {
        Record { hue, face, state: State::Plain, is_striped: false }
    }

    #[must_use]
    pub fn striped(self, is_striped: bool) -> Self {
        Record { is_striped, ..self }
    }

    #[must_use]
    pub fn with_state(self, state: State) -> Self {
        Record { state, ..self }
    }

    /// The classes of its key and its value.
    #[must_use]
    pub fn inks(self) -> [&'static str; 2] {
        match self.state {
            State::Lost => ["lost-word"; 2],
            State::Tombstone => ["cell-key", "cell-value"],
            _ if self.is_striped => ["cell-key on-stripes", "cell-value on-stripes"],
            _ => ["cell-key on-key", "cell-value on-key"],
        }
    }

    /// Adds it to a shape.
    pub fn draw(self, shape: Shape, area: Bounds) -> Shape {
        let face = self.face_in(area);
        let radius = RADIUS.min(area.width.min(area.height) / 4.0);
        let shape = match (self.state, face) {
            (State::Marker { aborts }, _) => return self.marker(shape, area, aborts),
            (State::Tombstone, _) => return self.tombstone(shape, area, face),
            (State::Lost, Face::Swatch(_)) => lost(shape, area, radius).path(cross(area.center(), 3.0), "cv-cross"),
            (State::Lost, _) => lost(shape, area, radius),
            (_, Face::Swatch(_)) if !self.is_striped => shape.rect(area, RADIUS.min(area.width / 5.0), self.hue.swatch),
            _ => self.body(shape, area, radius),
        };
        let shape = self.write(shape, area, face);
        match self.state {
            State::Open => shape.rect(area, radius, "record-open"),
            State::Wrong => shape.rect(area, radius, "record-wrong"),
            State::Aborted => strike(shape, area, "aborted-strike"),
            _ => shape,
        }
    }

    /// As much of its face as this area has room for.
    fn face_in(self, area: Bounds) -> Face<'a> {
        match self.face {
            Face::Full { key, .. } if area.width < FACE_PX_MIN => Face::Initial(key.unwrap_or_default()),
            Face::Swatch(Some(key)) if area.width >= CHIP_PX_MAX => Face::Initial(key),
            face => face,
        }
    }

    fn body(self, shape: Shape, area: Bounds, radius: f64) -> Shape {
        let (top, fill, stripes) = if self.is_striped {
            (grow(area, -1.5), "cell-box is-striped", stripes(grow(area, -3.5)))
        } else {
            (Bounds { height: area.height - EDGE.min(area.height / 10.0), ..area }, self.hue.face, Path::default())
        };
        shape.rect(area, radius, self.hue.edge).rect(top, (radius - 1.0).max(0.0), fill).path(stripes, self.hue.stripes)
    }

    fn write(self, shape: Shape, area: Bounds, face: Face<'_>) -> Shape {
        let line = |y, text: &str, style| {
            label(area.center().x, y, elide(text, style, area.width - 2.0), self.inks()[0]).styled(style).centred()
        };
        match face {
            Face::Full { key, value } => texts(shape, area, key, value, self.inks()),
            Face::Initial(key) => {
                let text = label(area.center().x, area.center().y + 3.5, initial(key, area), self.inks()[0]);
                shape.text(text.centred())
            }
            Face::Line(text) => shape.text(line(area.center().y + 3.5, text, TextStyle::SmallBold)),
            Face::Metadata { about, says } => shape
                .text(line(area.bottom() - 21.0, about, TextStyle::Small))
                .text(line(area.bottom() - 7.0, says, TextStyle::Bold)),
            Face::Blank | Face::Swatch(_) => shape,
        }
    }

    fn tombstone(self, shape: Shape, area: Bounds, face: Face<'_>) -> Shape {
        let (it, arch) = (grow(area, -1.25), (area.height / 2.0).min(18.0));
        let (shoulder, top) = (it.y + arch, it.y - arch / 3.0);
        let arc = [point(it.x, top), point(it.right(), top), point(it.right(), shoulder)];
        let outline = Path::at(it.x, it.bottom()).vertical_to(shoulder).cubic_to(arc).vertical_to(it.bottom());
        let under_arch = (area.height - 32.0).clamp(0.0, 6.0);
        let room = Bounds { y: area.y + under_arch, height: area.height - under_arch, ..area };
        self.write(shape.path(outline.close(), self.hue.tombstone), room, face)
    }

    /// A diamond with C or A, and its producer epoch under it. A tiny one is solid if it commits.
    fn marker(self, shape: Shape, area: Bounds, aborts: bool) -> Shape {
        const EPOCH_PX: f64 = 13.0;
        let epoch = if let Face::Full { value, .. } = self.face { value.filter(|_| area.height >= 32.0) } else { None };
        let area = Bounds { height: area.height - epoch.map_or(0.0, |_| EPOCH_PX), ..area };
        if area.width < CHIP_PX_MAX {
            return shape.path(diamond(area), if aborts { "marker-diamond" } else { "marker-diamond is-solid" });
        }
        let line = |y, text, style| label(area.center().x, y, text, "marker-letter").styled(style).centred();
        let letter = line(area.center().y + 4.5, if aborts { "A" } else { "C" }.to_owned(), TextStyle::SmallBold);
        let epoch = epoch.map(|epoch| line(area.bottom() + EPOCH_PX - 2.0, format!("ep.{epoch}"), TextStyle::Small));
        epoch.into_iter().fold(shape.path(diamond(area), "marker-diamond").text(letter), Shape::text)
    }
}

/// The outline of a control record.
pub(crate) fn diamond(area: Bounds) -> Path {
    let (Point { x, y }, across) = (area.center(), (area.width / 2.0).min(14.0));
    let down = area.height / 2.0 - if area.height > 24.0 { 2.0 } else { 0.0 };
    Path::through(&[point(x, y - down), point(x + across, y), point(x, y + down), point(x - across, y)]).close()
}

pub(crate) fn cross(Point { x, y }: Point, radius: f64) -> Path {
    let falling = Path::at(x - radius, y - radius).line_to(x + radius, y + radius);
    falling.move_to(x + radius, y - radius).line_to(x - radius, y + radius)
}

fn lost(shape: Shape, area: Bounds, radius: f64) -> Shape {
    shape.rect(grow(area, -1.0), radius, "cell-lost")
}

/// Empty if it doesn't fit. Generated keys, such as k7, all have the same initial, so they get none.
fn initial(key: &str, area: Bounds) -> String {
    let is_generated = key.strip_prefix('k').is_some_and(|rest| rest.parse::<u64>().is_ok());
    let initial: String = key.chars().take(1).collect();
    let fits = area.height >= 14.0 && width_px(&initial, TextStyle::Small) <= area.width;
    if fits && !is_generated { initial } else { String::new() }
}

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

fn stripes(area: Bounds) -> Path {
    let Bounds { x, y, width, height } = area;
    let diagonals = (0_u8..).map(|index| 7.0 + f64::from(index) * 11.0).take_while(|at| *at < width + height - 4.0);
    diagonals.fold(Path::default(), |path, at| {
        path.move_to(x + at.min(width), y + (at - width).max(0.0))
            .line_to(x + (at - height).max(0.0), y + at.min(height))
    })
}

fn texts(shape: Shape, area: Bounds, key: Option<&str>, value: Option<&str>, classes: [&'static str; 2]) -> Shape {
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

/// Adds the ring around a selected record, and around each of its copies.
pub fn highlight(shape: Shape, area: Bounds) -> Shape {
    shape.rect(grow(area, 1.0), RADIUS.min(area.width.min(area.height) / 4.0) + 1.0, "record-ring")
}

/// Adds a line through a record.
pub fn strike(shape: Shape, area: Bounds, class: &'static str) -> Shape {
    let it = grow(area, -(area.width.min(area.height) / 5.0).min(4.0));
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
    let record = Record::new(colours, parcel.key.as_deref(), parcel.value.as_deref());
    let shape = record.striped(parcel.state == ParcelState::Waiting).draw(shape, area);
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
