//! A close-up as shapes and buttons, and the parts that all kinds are drawn with.

use kafka_lab_view::actions::menu::Target;
use kafka_lab_view::close_up::Body;
use kafka_lab_view::cluster::{Entity, Health, Tone};

use crate::kit::body::{self, BASELINE, LINE, SPACE};
use crate::paint::element::number;
use crate::paint::shape::{Bounds, Origin, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::{elide, width_px};
use crate::pictures::cluster::tone_class;

pub(super) const MARGIN: f64 = 8.0;
pub(super) const PADDING: f64 = 7.0;

#[derive(Clone, Debug, Default)]
pub(super) struct Drawing {
    pub width: f64,
    pub height: f64,
    pub scale: f64,
    /// Back to front. Those on the fixed plane follow the simulated clock, and the others glide to their places.
    pub shapes: Vec<Shape>,
    pub buttons: Vec<Button>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Button {
    pub target: Target,
    pub name: String,
    pub bounds: Bounds,
}

/// Where a body's status goes.
#[derive(Clone, Copy)]
pub(super) enum Status {
    Beside,
    Below,
    Bottom,
}

impl Drawing {
    pub(super) fn new(width: f64) -> Self {
        Drawing { width, scale: 1.0, ..Drawing::default() }
    }

    pub(super) fn add(&mut self, shape: Shape) {
        self.shapes.push(shape);
    }

    pub(super) fn add_from(&mut self, origin: Option<Point>, shape: Shape) {
        self.add(Shape { origin: origin.map(|at| Origin::Offset(at - shape.at)), ..shape });
    }

    /// Adds a box with its name, status and button. `reserved` stays free at its right.
    pub(super) fn add_body(&mut self, it: &Body, bounds: Bounds, status: Status, reserved: f64) {
        let class = match (it.target, it.health) {
            (Target::Entity(Entity::Broker(_) | Entity::Controller(_)), Health::Up) if it.tone == Tone::Notice => {
                "cv-leading"
            }
            (Target::Entity(entity), health) => body::class(entity, health),
            (_, Health::Up) => "tone-transaction",
            _ => "cv-crashed",
        };
        let room = bounds.width - 2.0 * PADDING - reserved;
        let name = shorten(&it.name, TextStyle::Bold, room);
        let (indent, baseline) = match status {
            Status::Beside => (width_px(&name, TextStyle::Bold) + SPACE, BASELINE),
            Status::Below => (0.0, BASELINE + LINE - 1.0),
            Status::Bottom => (0.0, bounds.height - PADDING),
        };
        let status =
            if room - indent > 45.0 { elide(&it.status, TextStyle::Small, room - indent) } else { String::new() };
        self.add(
            body::outline(it.full_name(), bounds, class, None)
                .text(label(PADDING, BASELINE, name, "cv-name").styled(TextStyle::Bold))
                .text(label(PADDING + indent, baseline, status, tone_class(it.tone))),
        );
        // A group's members have buttons of their own.
        let height = if matches!(it.target, Target::Entity(Entity::Group(_))) { 26.0 } else { bounds.height };
        self.add_button(it, Bounds { height, ..bounds });
    }

    pub(super) fn add_button(&mut self, it: &Body, bounds: Bounds) {
        self.buttons.push(Button { target: it.target, name: it.full_name(), bounds });
    }

    /// Keeps an area for a button that is laid over the picture.
    pub(super) fn add_anchor(&mut self, key: String, area: Bounds) {
        self.add(Shape::new(key, Point::default(), "").rect(area, 0.0, "hit"));
    }

    /// Moves it to the middle of a box, in each direction in which that is larger.
    pub(super) fn centred(mut self, room: Point) -> Self {
        let by = point((room.x - self.width).max(0.0) / 2.0, (room.y - self.height).max(0.0) / 2.0);
        for at in self.shapes.iter_mut().map(|shape| &mut shape.at) {
            *at = point(at.x + by.x, at.y + by.y);
        }
        self.buttons.iter_mut().for_each(|button| button.bounds = button.bounds.moved(by));
        Drawing { width: self.width.max(room.x), height: self.height + by.y, ..self }
    }
}

/// Keeps the end of a name that is too long, because that is where members' names differ.
pub(super) fn shorten(name: &str, style: TextStyle, width: f64) -> String {
    elide(&name.chars().rev().collect::<String>(), style, width).chars().rev().collect()
}

/// A square around the origin, which a corner radius makes a circle.
pub(super) fn around(radius: f64) -> Bounds {
    rect(-radius, -radius, 2.0 * radius, 2.0 * radius)
}

pub(super) fn line(from: Point, to: Point) -> String {
    format!("M{} {}L{} {}", number(from.x), number(from.y), number(to.x), number(to.y))
}

/// Adds the badge of a cut at the origin.
pub(super) fn cross(shape: Shape) -> Shape {
    shape.rect(around(8.0), 8.0, "danger-words").path("M-3 -3l6 6m0 -6l-6 6", "badge-sign")
}

/// A cubic Bézier curve.
#[derive(Clone, Copy)]
pub(super) struct Curve(pub [Point; 4]);

impl Curve {
    /// It leaves and arrives vertically, and is pulled towards this height in between.
    pub(super) fn via(from: Point, y: f64, to: Point) -> Self {
        Curve([from, point(from.x, y), point(to.x, y), to])
    }

    pub(super) fn at(self, t: f64) -> Point {
        let [a, b, c] = [0, 1, 2].map(|index| self.0[index].lerp(self.0[index + 1], t));
        a.lerp(b, t).lerp(b.lerp(c, t), t)
    }

    pub(super) fn path(self) -> String {
        let [a, b, c, d] = self.0.map(|at| format!("{} {}", number(at.x), number(at.y)));
        format!("M{a}C{b} {c} {d}")
    }
}
