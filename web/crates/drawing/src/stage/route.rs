//! Paths from one body to another. They keep to the channels between rows of bodies and to the lane at the right.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_sim::command::Link;
use kafka_lab_view::frame::{FlyingMessage, Frame, TapeId};

use super::element::number;
use super::layout::{Body, Layout};
use super::shape::{Point, point};

/// At least two points, joined by horizontal and vertical lines.
#[derive(Clone, Debug, PartialEq)]
pub struct Route(Vec<Point>);

impl Route {
    /// `None` when an end is not on the stage. At a broker, it aims at the end of the log that the message is about.
    #[must_use]
    pub fn of(message: &FlyingMessage, frame: &Frame, layout: &Layout) -> Option<Self> {
        // Requests and responses run side by side.
        let shift = if message.id.kind.is_answer() { 7.0 } else { -7.0 };
        let end = |node: Endpoint| {
            let body = layout.body(node)?;
            let mut aim = body.bounds.center();
            if let (Endpoint::Broker(id), true) = (node, body.has_logs) {
                let log = message.lane.map_or(TapeId::Broker(id), TapeId::Partition);
                let (tape, row) = frame.tapes.iter().find(|tape| tape.id == log).zip(layout.tape_row(&log))?;
                let x = layout.cell_bounds(row, tape.log_end).center().x - layout.scroll_px;
                aim.x = x.min(body.bounds.right() - 30.0).max(layout.metrics.tape_x + 20.0);
                aim.y = row.middle().min(body.bounds.bottom() - 12.0).max(body.bounds.y + 12.0);
            }
            Some((body, point(aim.x + shift, aim.y + shift)))
        };
        let lane_x = layout.width_px - layout.metrics.lane / 2.0 + shift / 2.0;
        Some(Route::between(end(message.id.from)?, end(message.id.to)?, lane_x, layout))
    }

    /// A link runs closer to the brokers than messages do. The further apart its ends are, the further out it is.
    #[must_use]
    pub fn of_link(link: Link, layout: &Layout) -> Option<Self> {
        let (from, to) = (layout.body(link.from)?, layout.body(link.to)?);
        let distance = from.band.abs_diff(to.band).min(3) as f64;
        let lane_x = layout.width_px - layout.metrics.lane * (0.94 - 0.09 * distance);
        let aim = |body: &Body, other: &Body| {
            let x = if body.has_logs {
                other.bounds.center().x.min(body.bounds.right() - 20.0)
            } else {
                body.bounds.center().x
            };
            point(x, body.bounds.center().y + (24.0 - 8.0 * distance) * if other.band > body.band { 1.0 } else { -1.0 })
        };
        Some(Route::between((from, aim(from, to)), (to, aim(to, from)), lane_x, layout))
    }

    fn between(from: (&Body, Point), to: (&Body, Point), lane_x: f64, layout: &Layout) -> Route {
        let is_direct = from.0.band.abs_diff(to.0.band) <= 1 && !(from.0.has_logs && to.0.has_logs);
        let lane_x = (!is_direct).then_some(lane_x);
        // The last row of bodies has no room below it.
        let is_last = from.0.band > 0 && from.0.band + 2 == layout.channels.len();
        let goes_down = |a: &Body, b: &Body| b.band > a.band || b.band == a.band && !is_last;
        let mut points = exit(from, goes_down(from.0, to.0), lane_x, layout);
        points.extend(exit(to, goes_down(to.0, from.0), lane_x, layout).into_iter().rev());
        Route(points)
    }

    /// From a body, along a channel, to a point just above or below that channel.
    pub(super) fn into_channel(from: &Body, channel: usize, end: Point, layout: &Layout) -> Route {
        let is_direct = (from.band..=from.band + 1).contains(&channel);
        let lane_x = (!is_direct).then_some(layout.width_px - layout.metrics.lane * 0.4);
        let x = lane_x.unwrap_or(end.x).min(from.bounds.right() - 14.0).max(from.bounds.x + 14.0);
        let mut points = exit((from, point(x, from.bounds.center().y)), channel > from.band, lane_x, layout);
        let y = layout.channels[channel];
        points.extend([point(lane_x.unwrap_or(x), y), point(end.x, y), end]);
        points.dedup();
        Route(points)
    }

    pub(super) fn reaches(&self, x: f64) -> bool {
        self.0.iter().any(|at| at.x > x)
    }

    /// The part on which a box of this size covers neither end.
    pub(super) fn clear_of_ends(&self, width: f64, height: f64) -> Route {
        let (mut points, last) = (self.0.clone(), self.0.len() - 1);
        for (end, next) in [(0, 1), (last, last - 1)] {
            let size = if (points[end].x - points[next].x).abs() < 0.5 { height } else { width };
            points[end] = towards(points[end], points[next], size / 2.0 + 4.0);
        }
        Route(points)
    }

    /// The point at `t`, which is 0 at the sender and 1 at the receiver.
    #[must_use]
    pub fn at(&self, t: f64) -> Point {
        let length: f64 = self.0.windows(2).map(|pair| distance(pair[0], pair[1])).sum();
        let (mut left, mut at) = (length * t.clamp(0.0, 1.0), self.0[0]);
        for next in &self.0[1..] {
            (at, left) = (towards(at, *next, left), (left - distance(at, *next)).max(0.0));
        }
        at
    }

    fn passes(&self, at: Point) -> bool {
        let spans = |a: f64, b: f64, value: f64| (a.min(b) - 1.0..=a.max(b) + 1.0).contains(&value);
        self.0.windows(2).any(|pair| spans(pair[0].x, pair[1].x, at.x) && spans(pair[0].y, pair[1].y, at.y))
    }

    /// Its longest stretch that none of the others runs along. Crossing them doesn't count.
    pub(super) fn apart_from(&self, others: &[Route]) -> Option<Route> {
        const STEP_PX: f64 = 4.0;
        let mut stretches = vec![Vec::new()];
        for pair in self.0.windows(2) {
            let count = (distance(pair[0], pair[1]) / STEP_PX).ceil();
            for step in (0..count as i32).map(f64::from) {
                let ends = [step, step + 1.0].map(|step| pair[0].lerp(pair[1], step / count));
                match others.iter().any(|other| ends.iter().all(|end| other.passes(*end))) {
                    true => stretches.push(Vec::new()),
                    false => stretches.last_mut()?.extend(ends),
                }
            }
        }
        let mut points = stretches.into_iter().max_by_key(Vec::len)?;
        let ends = [*points.first()?, *points.last()?];
        points.retain(|at| self.0.iter().chain(&ends).any(|corner| distance(*corner, *at) < 0.01));
        points.dedup_by(|a, b| distance(*a, *b) < 0.01);
        (points.len() > 1).then_some(Route(points))
    }

    /// As SVG path data, with rounded corners.
    pub(super) fn path(&self) -> String {
        let mut path = format!("M{}", xy(self.0[0]));
        for corner in self.0.windows(3) {
            let near = |other| xy(towards(corner[1], other, (distance(corner[1], other) / 2.0).min(14.0)));
            path.push_str(&format!("L{}Q{} {}", near(corner[0]), xy(corner[1]), near(corner[2])));
        }
        format!("{path}L{}", xy(self.at(1.0)))
    }

    /// An arrowhead at the receiver.
    pub(super) fn tip(&self) -> String {
        let end = self.0[self.0.len() - 1];
        let base = towards(end, self.0[self.0.len() - 2], 9.0);
        let (dx, dy) = ((end.y - base.y) * 0.55, (end.x - base.x) * 0.55);
        format!("M{}L{}L{}z", xy(end), xy(point(base.x + dx, base.y + dy)), xy(point(base.x - dx, base.y - dy)))
    }
}

/// From a body's edge into the channel next to it, or on into the lane.
fn exit((body, aim): (&Body, Point), downwards: bool, lane_x: Option<f64>, layout: &Layout) -> Vec<Point> {
    if let Some(x) = lane_x.filter(|_| body.has_logs) {
        return vec![point(body.bounds.right(), aim.y), point(x, aim.y)];
    }
    let y = layout.channels[body.band + usize::from(downwards)];
    let mut points = vec![point(aim.x, if downwards { body.bounds.bottom() } else { body.bounds.y }), point(aim.x, y)];
    points.extend(lane_x.map(|x| point(x, y)));
    points
}

fn distance(a: Point, b: Point) -> f64 {
    (a.x - b.x).abs() + (a.y - b.y).abs()
}

/// Never goes past `to`.
fn towards(from: Point, to: Point, by: f64) -> Point {
    from.lerp(to, (by / distance(from, to).max(0.001)).min(1.0))
}

fn xy(at: Point) -> String {
    format!("{} {}", number(at.x), number(at.y))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::shape::{grow, rect};
    use crate::stage::{View, sample};

    #[test]
    fn a_message_leaves_one_body_reaches_another_and_crosses_no_broker() {
        for (frame, width_px) in [(sample::crowded(), 390.0), (sample::crowded(), 928.0), (sample::cluster(), 928.0)] {
            let layout = Layout::of(&frame, &View::of_width(width_px));
            for message in &frame.messages {
                let route = Route::of(message, &frame, &layout).expect("both ends are drawn");
                let dot = |t| rect(route.at(t).x, route.at(t).y, 0.0, 0.0);
                for (node, t) in [(message.id.from, 0.0), (message.id.to, 1.0)] {
                    assert!(grow(layout.body(node).unwrap().bounds, 1.0).overlaps(dot(t)), "{}", message.id);
                }
                for body in layout.bodies.iter().filter(|body| body.has_logs) {
                    assert!((0..50).all(|step| !grow(body.bounds, -1.0).overlaps(dot(f64::from(step) / 50.0))));
                }
            }
        }
    }

    #[test]
    fn a_shared_stretch_belongs_to_neither_route() {
        let route = |points: &[(f64, f64)]| Route(points.iter().map(|(x, y)| point(*x, *y)).collect());
        let own = route(&[(0.0, 0.0), (0.0, 32.0), (128.0, 32.0)]);
        let others = [route(&[(64.0, 0.0), (64.0, 32.0), (128.0, 32.0)]), route(&[(16.0, 0.0), (16.0, 90.0)])];
        assert_eq!(own.apart_from(&others), Some(route(&[(0.0, 0.0), (0.0, 32.0), (64.0, 32.0)])));
        assert_eq!(own.apart_from(std::slice::from_ref(&own)), None);
    }
}
