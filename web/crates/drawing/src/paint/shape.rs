//! What a layer returns: shapes as plain data, with a key that stays the same from frame to frame.
//!
//! Shapes are not elements on purpose. Plain data can be compared (so that what moves is a keyed
//! difference), tested natively, printed into a page at build time by the same code, and moved a
//! thousand at a time without a reactive node for each.

use kafka_lab_model::ids::{Names, RecordId};
use kafka_lab_picture::cluster::Entity;
use kafka_lab_play::actions;

use crate::paint::key::Key;
use crate::paint::path::Path;
use crate::paint::subject::Subject;

/// A place on a plane, in CSS pixels; y grows downwards.
#[derive(Clone, Copy, Debug, PartialEq, Default)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

#[must_use]
pub fn point(x: f64, y: f64) -> Point {
    Point { x, y }
}

impl std::ops::Add for Point {
    type Output = Point;

    fn add(self, other: Point) -> Point {
        point(self.x + other.x, self.y + other.y)
    }
}

impl std::ops::Sub for Point {
    type Output = Point;

    fn sub(self, other: Point) -> Point {
        point(self.x - other.x, self.y - other.y)
    }
}

impl Point {
    pub fn distance(self, to: Point) -> f64 {
        ((to.x - self.x).powi(2) + (to.y - self.y).powi(2)).sqrt()
    }

    /// The point at `t` of the way to another.
    #[must_use]
    pub fn lerp(self, to: Point, t: f64) -> Point {
        point(self.x + (to.x - self.x) * t, self.y + (to.y - self.y) * t)
    }
}

/// An axis-parallel box, in CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Bounds {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl Bounds {
    #[must_use]
    pub fn right(self) -> f64 {
        self.x + self.width
    }

    #[must_use]
    pub fn bottom(self) -> f64 {
        self.y + self.height
    }

    #[must_use]
    pub fn center(self) -> Point {
        point(self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    /// True when the two share more than a border.
    #[must_use]
    pub fn overlaps(self, other: Bounds) -> bool {
        self.x < other.right() && other.x < self.right() && self.y < other.bottom() && other.y < self.bottom()
    }

    pub(crate) fn contains(self, at: Point) -> bool {
        (self.x..=self.right()).contains(&at.x) && (self.y..=self.bottom()).contains(&at.y)
    }

    pub(crate) fn union(self, other: Bounds) -> Bounds {
        let (x, y) = (self.x.min(other.x), self.y.min(other.y));
        rect(x, y, self.right().max(other.right()) - x, self.bottom().max(other.bottom()) - y)
    }

    #[must_use]
    pub fn moved(self, by: Point) -> Bounds {
        Bounds { x: self.x + by.x, y: self.y + by.y, ..self }
    }

    #[must_use]
    pub fn scaled(self, by: f64) -> Bounds {
        rect(self.x * by, self.y * by, self.width * by, self.height * by)
    }

    pub(crate) fn lerp(self, to: Bounds, t: f64) -> Bounds {
        let corner = point(self.x, self.y).lerp(point(to.x, to.y), t);
        let size = point(self.width, self.height).lerp(point(to.width, to.height), t);
        rect(corner.x, corner.y, size.x, size.y)
    }
}

/// What a shape is drawn on: the tapes scroll sideways, names and messages stay.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Plane {
    Scrolled,
    Fixed,
    /// Fixed, but behind the logs.
    Back,
}

impl Plane {
    pub(crate) const ALL: [Plane; 3] = [Plane::Scrolled, Plane::Fixed, Plane::Back];
}

/// A line of text is set in one of these; the style sheet names the font, this names its measure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TextStyle {
    /// 12 px: keys, ruler, epochs, notes.
    Small,
    /// 12 px bold: flags, capsules, roles.
    SmallBold,
    /// 13 px: lines of an actor.
    Body,
    /// 13 px bold: values, names.
    Bold,
    /// 16 px bold: long headlines.
    Medium,
    /// 20 px bold: counters and headlines.
    Large,
    /// 15 px bold: a machine's name.
    Name,
    /// 12 px monospace: offsets.
    Offset,
    /// 13 px bold monospace: a small record's value.
    SmallValue,
    /// 15 px bold monospace: a record's value.
    Value,
}

impl TextStyle {
    pub(crate) fn is_monospace(self) -> bool {
        matches!(self, TextStyle::Offset | TextStyle::SmallValue | TextStyle::Value)
    }

    #[must_use]
    pub fn size_px(self) -> f64 {
        match self {
            TextStyle::Small | TextStyle::SmallBold | TextStyle::Offset => 12.0,
            TextStyle::Body | TextStyle::Bold | TextStyle::SmallValue => 13.0,
            TextStyle::Name | TextStyle::Value => 15.0,
            TextStyle::Medium => 16.0,
            TextStyle::Large => 20.0,
        }
    }

    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            TextStyle::Small => "t-small",
            TextStyle::SmallBold => "t-small-bold",
            TextStyle::Body => "t-body",
            TextStyle::Bold => "t-bold",
            TextStyle::Medium => "t-medium",
            TextStyle::Large => "t-large",
            TextStyle::Name => "t-name",
            TextStyle::Offset => "t-offset",
            TextStyle::SmallValue => "t-small-value",
            TextStyle::Value => "t-value",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Anchor {
    Start,
    Middle,
    End,
}

impl Anchor {
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Anchor::Start => "start",
            Anchor::Middle => "middle",
            Anchor::End => "end",
        }
    }
}

/// A line of text. `at` is the place of its anchor on the baseline.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    pub at: Point,
    pub anchor: Anchor,
    pub style: TextStyle,
    pub class: &'static str,
    pub text: String,
}

impl Line {
    pub fn styled(self, style: TextStyle) -> Line {
        Line { style, ..self }
    }

    pub fn anchored(self, anchor: Anchor) -> Line {
        Line { anchor, ..self }
    }

    pub fn centred(self) -> Line {
        Line { anchor: Anchor::Middle, ..self }
    }

    pub fn right_aligned(self) -> Line {
        Line { anchor: Anchor::End, ..self }
    }
}

/// A drawn thing, relative to its shape's place. Colours come from the class alone.
#[derive(Clone, Debug, PartialEq)]
pub enum Ink {
    Rect { bounds: Bounds, radius: f64, class: &'static str },
    Path { path: Path, class: &'static str },
    Text(Line),
}

/// One thing in the picture.
#[derive(Clone, Debug, PartialEq)]
#[must_use]
pub struct Shape {
    /// Unique in a picture; the same thing has the same key in the next one.
    pub key: Key,
    pub role: Role,
    pub plane: Plane,
    pub at: Point,
    pub class: &'static str,
    pub inks: Vec<Ink>,
    /// The records drawn in it, each with its corner. A new shape moves in from where its record was.
    pub records: Vec<(RecordId, Point)>,
    pub origin: Option<Origin>,
    pub target: Option<Target>,
}

/// Where a new shape moves in from.
#[derive(Clone, Debug, PartialEq)]
pub enum Origin {
    /// A shape of the previous picture, by its key.
    Shape(Key),
    /// A point relative to its own place.
    Offset(Point),
}

/// What a shape is, for the code that treats some shapes differently. Its class only decides how it looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Plain,
    /// The box of a machine.
    Machine(Entity),
    Wire,
    /// What a log's records lie on.
    Track,
    /// A place in a log.
    Cell,
    /// A log's end, its high watermark, or a reader's position or committed offset.
    Mark,
    /// A labelled line through a log, such as the cleaner's.
    Cursor,
    /// A record that is still in its producer.
    Unsent,
    Message,
    Table,
    TableRow,
    /// The shape that is dragged to give an answer. Other targets are buttons.
    Slider,
    /// The place for an action's button. It isn't painted.
    Slot(actions::Target),
    /// The place for one of a toy's controls, by its index.
    Control(usize),
}

/// What makes a shape clickable and focusable.
#[derive(Clone, Debug, PartialEq)]
pub struct Target {
    pub subject: Subject,
    /// What a screen reader says, and what a hovering mouse is told: the full text, never elided.
    pub label: String,
    /// Where it is hit, relative to the shape's place: at least 24 px each way.
    pub hit: Bounds,
}

impl Shape {
    /// An empty shape on the scrolled plane.
    pub fn new(key: String, at: Point, class: &'static str) -> Self {
        let (key, inks, records) = (key.into(), Vec::new(), Vec::new());
        Shape { key, role: Role::Plain, plane: Plane::Scrolled, at, class, inks, records, origin: None, target: None }
    }

    pub fn with_role(self, role: Role) -> Self {
        Shape { role, ..self }
    }

    pub fn fixed(mut self) -> Self {
        self.plane = Plane::Fixed;
        self
    }

    pub fn behind(mut self) -> Self {
        self.plane = Plane::Back;
        self
    }

    pub(crate) fn holding(mut self, record: Option<RecordId>, corner: Point) -> Self {
        self.records.extend(record.map(|record| (record, corner)));
        self
    }

    pub(crate) fn entering_from(mut self, origin: String) -> Self {
        self.origin = Some(Origin::Shape(origin.into()));
        self
    }

    pub(crate) fn with_names(mut self, names: &Names) -> Self {
        self.lines_mut().for_each(|line| names.resolve_in(&mut line.text));
        self
    }

    pub(crate) fn texts(&self) -> impl Iterator<Item = &str> {
        self.inks.iter().filter_map(|ink| if let Ink::Text(line) = ink { Some(line.text.as_str()) } else { None })
    }

    pub(crate) fn lines_mut(&mut self) -> impl Iterator<Item = &mut Line> {
        self.inks.iter_mut().filter_map(|ink| if let Ink::Text(line) = ink { Some(line) } else { None })
    }

    #[must_use]
    pub fn first_rect(&self) -> Option<Bounds> {
        self.inks.iter().find_map(|ink| if let Ink::Rect { bounds, .. } = ink { Some(*bounds) } else { None })
    }

    fn ink(mut self, ink: Ink) -> Self {
        self.inks.push(ink);
        self
    }

    pub fn rect(self, bounds: Bounds, radius: f64, class: &'static str) -> Self {
        self.ink(Ink::Rect { bounds, radius, class })
    }

    pub fn path(self, path: impl Into<Path>, class: &'static str) -> Self {
        self.ink(Ink::Path { path: path.into(), class })
    }

    pub fn text(self, line: Line) -> Self {
        if line.text.is_empty() { self } else { self.ink(Ink::Text(line)) }
    }

    /// Makes it a thing that can be pointed at. The hit area grows to 24 px where it is smaller.
    pub fn target(mut self, subject: Subject, label: String, hit: Bounds) -> Self {
        self.target = Some(Target { subject, label, hit: at_least_24_px(hit) });
        self
    }

    /// The boxes of its lines of text, on its plane.
    pub fn text_bounds(&self) -> impl Iterator<Item = (&str, Bounds)> {
        self.inks.iter().filter_map(|ink| match ink {
            Ink::Text(line) => Some((line.text.as_str(), super::text::bounds(line).moved(self.at))),
            _ => None,
        })
    }
}

/// The least size of what a finger or an unsteady hand must hit (WCAG 2.5.8).
const HIT_PX: f64 = 24.0;

pub(crate) fn at_least_24_px(hit: Bounds) -> Bounds {
    let center = hit.center();
    let (width, height) = (hit.width.max(HIT_PX), hit.height.max(HIT_PX));
    Bounds { x: center.x - width / 2.0, y: center.y - height / 2.0, width, height }
}

/// For tests of pictures: each pair of named areas that overlap, in words.
pub fn collisions(things: &[(impl std::fmt::Display, Bounds)]) -> Vec<String> {
    let pairs =
        things.iter().enumerate().flat_map(|(index, one)| things[..index].iter().map(move |other| (one, other)));
    pairs
        .filter(|(one, other)| one.1.overlaps(other.1))
        .map(|(one, other)| format!("{} covers {}", one.0, other.0))
        .collect()
}

pub fn rect(x: f64, y: f64, width: f64, height: f64) -> Bounds {
    Bounds { x, y, width, height }
}

pub fn grow(bounds: Bounds, by: f64) -> Bounds {
    rect(bounds.x - by, bounds.y - by, bounds.width + 2.0 * by, bounds.height + 2.0 * by)
}

pub fn label(x: f64, baseline: f64, text: String, class: &'static str) -> Line {
    Line { at: point(x, baseline), anchor: Anchor::Start, style: TextStyle::Small, class, text }
}
