//! A wire: a line from port to port. Whatever is sent travels on one.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame;
use kafka_lab_sim::command::Link;

use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Role, Shape, grow, point, rect};

/// Every wire's path has at least this many corners, so that any wire can turn into any other.
const CORNERS: usize = 4;
/// A port's usual radius.
pub(crate) const PORT: f64 = 4.0;
pub(crate) const UNUSED: &str = "wire unused";
const SAMPLES_PER_CORNER: u8 = 6;

/// What is wrong with a wire, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    Cut,
    /// Held or slow, or about to lose a message.
    Amiss,
    /// An end isn't running, or what is sent gets no answer.
    Stalled,
}

impl Fault {
    /// `None` if nothing is wrong with a link, as far as the network knows.
    pub(crate) fn of(wire: &frame::Wire) -> Option<Fault> {
        if wire.there.cut || wire.back.cut {
            Some(Fault::Cut)
        } else if wire.there.is_whole() && wire.back.is_whole() {
            None
        } else {
            Some(Fault::Amiss)
        }
    }

    pub(crate) fn class(self) -> &'static str {
        match self {
            Fault::Cut => "wire cut",
            Fault::Amiss => "wire amiss",
            Fault::Stalled => "wire stalled",
        }
    }
}

/// What a picture says of a wire.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Wire {
    pub link: Link,
    pub fault: Option<Fault>,
    pub is_in_use: bool,
}

impl Wire {
    /// A fault outranks its use. A wire that works has the colour of its client.
    pub(crate) fn class(self) -> &'static str {
        match (self.fault, self.link.from, self.link.to) {
            (Some(fault), ..) => fault.class(),
            _ if !self.is_in_use => UNUSED,
            (_, Endpoint::Producer(_), _) | (_, _, Endpoint::Producer(_)) => "wire cv-producer",
            (_, Endpoint::Consumer(_), _) | (_, _, Endpoint::Consumer(_)) => "wire cv-consumer",
            (_, Endpoint::Broker(_), Endpoint::Broker(_)) => "wire cv-leading",
            _ => "wire control",
        }
    }
}

/// A line of horizontal and vertical legs with rounded corners.
#[derive(Clone, Debug, PartialEq)]
pub struct Route {
    /// Each corner's start, control point and end.
    corners: Vec<[Point; 3]>,
    /// The line as short straight pieces. Invariant: at least two points.
    points: Vec<Point>,
}

impl Route {
    #[must_use]
    pub fn new(start: Point, via: &[Point], end: Point, radius: f64) -> Route {
        let mut all = [&[start], via, &[end]].concat();
        all.dedup_by(|a, b| a.distance(*b) < 0.5);
        // A leg between two corners is shared by them.
        let cut = |corner: Point, next: Point| {
            towards(
                corner,
                next,
                (corner.distance(next) / if next == start || next == end { 1.0 } else { 2.0 }).min(radius),
            )
        };
        let corners = Vec::from_iter(all.windows(3).map(|it| [cut(it[1], it[0]), it[1], cut(it[1], it[2])]));
        let steps = (0..=SAMPLES_PER_CORNER).map(|step| f64::from(step) / f64::from(SAMPLES_PER_CORNER));
        let curves = corners.iter().flat_map(|[a, b, c]| steps.clone().map(|t| a.lerp(*b, t).lerp(b.lerp(*c, t), t)));
        Route { points: [start].into_iter().chain(curves).chain([end]).collect(), corners }
    }

    pub(crate) fn reversed(mut self) -> Route {
        self.points.reverse();
        self.corners.reverse();
        self.corners.iter_mut().for_each(|corner| corner.reverse());
        self
    }

    pub(crate) fn moved(mut self, by: Point) -> Route {
        for at in self.points.iter_mut().chain(self.corners.iter_mut().flatten()) {
            *at = *at + by;
        }
        self
    }

    pub(crate) fn length(&self) -> f64 {
        self.points.windows(2).map(|pair| pair[0].distance(pair[1])).sum()
    }

    pub(crate) fn ends(&self) -> [Point; 2] {
        [self.points[0], self.points[self.points.len() - 1]]
    }

    /// The point at `t`, which is 0 at the start and 1 at the end.
    pub fn at(&self, t: f64) -> Point {
        let mut left = self.length() * t.clamp(0.0, 1.0);
        for pair in self.points.windows(2) {
            if left <= pair[0].distance(pair[1]) {
                return towards(pair[0], pair[1], left);
            }
            left -= pair[0].distance(pair[1]);
        }
        self.ends()[1]
    }

    /// From the nearest point of the line.
    pub fn distance(&self, from: Point) -> f64 {
        let to_piece = |pair: &[Point]| {
            let (along, offset) = (pair[1] - pair[0], from - pair[0]);
            let t = (offset.x * along.x + offset.y * along.y) / (along.x.powi(2) + along.y.powi(2)).max(0.001);
            from.distance(pair[0].lerp(pair[1], t.clamp(0.0, 1.0)))
        };
        self.points.windows(2).map(to_piece).fold(f64::MAX, f64::min)
    }

    pub fn crosses(&self, area: Bounds) -> bool {
        let spanned = |a: Point, b: Point| rect(a.x.min(b.x), a.y.min(b.y), (a.x - b.x).abs(), (a.y - b.y).abs());
        self.points.windows(2).any(|pair| spanned(pair[0], pair[1]).overlaps(area))
    }

    pub fn path(&self) -> Path {
        let [start, end] = self.ends();
        let corners =
            self.corners.iter().copied().chain(std::iter::repeat([end; 3])).take(CORNERS.max(self.corners.len()));
        let path =
            corners.fold(Path::at(start.x, start.y), |path, [a, b, c]| path.line_to(a.x, a.y).quadratic_to(b, c));
        path.line_to(end.x, end.y)
    }

    /// An arrowhead at the end, or a barrier across it.
    pub fn tip(&self, is_barrier: bool) -> Path {
        let [tip, base] = [4.0, 14.0].map(|back| self.at(1.0 - back / self.length().max(1.0)));
        let across = |share: f64| point((tip.y - base.y) * share, (base.x - tip.x) * share);
        let middle = tip.lerp(base, 0.5);
        let corners = match is_barrier {
            true => [tip + across(1.0), middle + across(1.0), middle - across(1.0), tip - across(1.0)],
            false => [tip, base + across(0.65), base - across(0.65), tip],
        };
        Path::through(&corners).close()
    }
}

/// Never goes past `to`.
fn towards(from: Point, to: Point, by: f64) -> Point {
    from.lerp(to, (by / from.distance(to).max(0.001)).min(1.0))
}

pub(crate) fn line(key: String, route: &Route, class: &'static str) -> Shape {
    Shape::new(key, Point::default(), class).with_role(Role::Wire).behind().path(route.path(), "wire-line")
}

/// They lie over the machines, while the line lies under them.
pub(crate) fn ports(key: String, route: &Route, class: &'static str, radius: f64) -> Shape {
    let shape = Shape::new(key, Point::default(), class).behind();
    route.ends().into_iter().fold(shape, |shape, at| sized_port(shape, at, radius))
}

pub(crate) fn port(shape: Shape, at: Point) -> Shape {
    sized_port(shape, at, PORT)
}

fn sized_port(shape: Shape, at: Point, radius: f64) -> Shape {
    shape.rect(grow(rect(at.x, at.y, 0.0, 0.0), radius), radius, "wire-port")
}

/// A cubic Bézier curve, for wires that fan out.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Curve(pub [Point; 4]);

impl Curve {
    /// It leaves and arrives vertically, and is pulled towards this height in between.
    pub(crate) fn via(from: Point, y: f64, to: Point) -> Self {
        Curve([from, point(from.x, y), point(to.x, y), to])
    }

    pub(crate) fn vertical(from: Point, to: Point) -> Self {
        Curve::via(from, from.y.midpoint(to.y), to)
    }

    pub(crate) fn horizontal(from: Point, to: Point) -> Self {
        let x = from.x.midpoint(to.x);
        Curve([from, point(x, from.y), point(x, to.y), to])
    }

    pub(crate) fn at(self, t: f64) -> Point {
        let [a, b, c] = [0, 1, 2].map(|index| self.0[index].lerp(self.0[index + 1], t));
        a.lerp(b, t).lerp(b.lerp(c, t), t)
    }

    /// For what travels on it.
    pub(crate) fn route(self) -> Route {
        Route { corners: Vec::new(), points: (0..=16_u8).map(|step| self.at(f64::from(step) / 16.0)).collect() }
    }

    pub(crate) fn path(self) -> Path {
        let [start, rest @ ..] = self.0;
        Path::at(start.x, start.y).cubic_to(rest)
    }

    /// Its line and its ports.
    pub(crate) fn wire(self, key: String, class: &'static str) -> Shape {
        [self.0[0], self.0[3]]
            .into_iter()
            .fold(Shape::new(key, Point::default(), class).with_role(Role::Wire).path(self.path(), "wire-line"), port)
    }
}
