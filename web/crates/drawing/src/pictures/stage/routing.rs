//! Where the wire between two machines runs. Replication and writers use the gutter to the left of the brokers, and
//! everything else the one to their right.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame::picture::Host;

use super::layout::{Body, Layout};
use crate::kit::wire::Route;
use crate::paint::shape::point;

const CORNER: f64 = 14.0;

/// `None` if an end isn't in the picture.
pub(super) fn between(from: Endpoint, to: Endpoint, layout: &Layout) -> Option<Route> {
    Some(between_bodies(layout.body(from)?, layout.body(to)?, layout))
}

pub(super) fn between_bodies(from: &Body, to: &Body, layout: &Layout) -> Route {
    // Both directions share one wire.
    if (from.has_logs, from.band) > (to.has_logs, to.band) {
        return between_bodies(to, from, layout).reversed();
    }
    match () {
        () if from.has_logs => replication(from, to, layout),
        () if to.lane_y.is_some() && is_writer(from) => to_side(from, to, layout),
        () if to.has_logs && (from.is_in_flank || from.band.abs_diff(to.band) > 1) => to_side(from, to, layout),
        () => vertical(from, to, layout),
    }
}

/// An arc. The further apart its ends are, the further out it swings.
fn replication(upper: &Body, lower: &Body, layout: &Layout) -> Route {
    let scale = layout.metrics.pick(1.0, 0.7);
    let distance = (lower.band - upper.band).min(4) as f64;
    let (share, leaves, arrives) = if distance < 2.0 { (0.3, 18.0, -3.0) } else { (0.52 + 0.08 * distance, 6.0, 6.0) };
    let x = upper.bounds.x - layout.metrics.gutters[0] * share;
    let port = |(body, by): (&Body, f64)| match body.lane_y {
        Some(y) if !body.is_leading => point(body.bounds.x, y),
        Some(_) => point(body.bounds.x, body.port_y + if distance < 2.0 { 9.0 } else { -3.0 } * scale),
        None => point(body.bounds.x, body.port_y + by * scale),
    };
    let [start, end] = [(upper, leaves), (lower, arrives)].map(port);
    Route::new(start, &[point(x, start.y), point(x, end.y)], end, 110.0)
}

fn is_writer(body: &Body) -> bool {
    matches!(body.host, Host::Node(Endpoint::Producer(_)))
}

/// Where a wire leaves a client's top or bottom.
fn port_x(client: &Body, layout: &Layout) -> f64 {
    let (area, brokers) = (client.bounds, layout.broker_span());
    let wanted = if is_writer(client) { area.x + 44.0 } else { area.center().x };
    // The ISR's tag is at the right.
    let is_near_tag = !is_writer(client) || layout.metrics.detail.is_some();
    let wanted = if is_near_tag { wanted.min(brokers.end - 130.0) } else { wanted };
    let inset = layout.metrics.pick(18.0, 12.0);
    wanted.max(brokers.start + 24.0).min(area.right() - inset).max(area.x + inset)
}

/// From a client to a port in a broker's side.
fn to_side(client: &Body, broker: &Body, layout: &Layout) -> Route {
    let [left, right] = layout.metrics.gutters;
    // Beside a column, wires part halfway, unless replication is in the way.
    let [left, right] = [left, right].map(|it| if client.is_in_flank && it < 60.0 { it * 0.65 } else { it });
    let is_controller = matches!(client.host, Host::Node(Endpoint::Controller(_)));
    let (side, x, rise) = match () {
        () if is_writer(client) => {
            (broker.bounds.x, broker.bounds.x - left * layout.metrics.pick(0.86, 1.0), layout.metrics.pick(14.0, 10.0))
        }
        () if is_controller => (
            broker.bounds.right(),
            broker.bounds.right() + right * layout.metrics.pick(0.58, 0.72),
            layout.metrics.pick(-8.0, -9.0),
        ),
        () => (
            broker.bounds.right(),
            broker.bounds.right() + right * layout.metrics.pick(0.8, 0.95),
            layout.metrics.pick(14.0, -1.0),
        ),
    };
    // In a column, each client has a port of its own, in the same order.
    let is_below =
        |other: &&Body| other.is_in_flank && other.bounds.x == client.bounds.x && other.bounds.y > client.bounds.y;
    let below = layout.bodies.iter().filter(is_below).count().min(2) as f64;
    let x = x + (x - side).signum() * (4.0 * below).min(8.0);
    let (area, end) = (client.bounds, point(side, (broker.port_y - rise - 16.0 * below).max(broker.bounds.y + 10.0)));
    let fixed_y = if is_writer(client) { broker.lane_y } else { client.source_y };
    let end = point(side, fixed_y.unwrap_or(end.y));
    if client.is_in_flank {
        // A slight difference in height would make a kink, so the broker's port gives way.
        let y = end.y.min(area.bottom() - 14.0).max(area.y + 14.0);
        let end = if (y - end.y).abs() < 16.0 && fixed_y.is_none() { point(end.x, y) } else { end };
        let start = point(if is_writer(client) { area.right() } else { area.x }, y);
        return Route::new(start, &[point(x, y), point(x, end.y)], end, CORNER);
    }
    let is_above = client.band < broker.band;
    let start = point(port_x(client, layout), if is_above { area.bottom() } else { area.y });
    let y = layout.channels[client.band + usize::from(is_above)];
    Route::new(start, &[point(start.x, y), point(x, y), point(x, end.y)], end, CORNER)
}

/// Through the channel next to `from`. Two machines in one row meet below it.
fn vertical(from: &Body, to: &Body, layout: &Layout) -> Route {
    let is_down = from.band <= to.band;
    let start = point(port_x(from, layout), if is_down { from.bounds.bottom() } else { from.bounds.y });
    let x = start.x.min(to.bounds.right() - 18.0).max(to.bounds.x + 18.0);
    let end = point(x, if from.band < to.band { to.bounds.y } else { to.bounds.bottom() });
    let y = layout.channels[from.band + usize::from(is_down)];
    Route::new(start, &[point(start.x, y), point(x, y)], end, CORNER)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::paint::shape::{grow, rect};
    use crate::pictures::stage::{View, sample};

    #[test]
    fn a_message_leaves_one_body_reaches_another_and_crosses_no_broker() {
        for (frame, width_px) in [(sample::crowded(), 390.0), (sample::crowded(), 928.0), (sample::cluster(), 928.0)] {
            let layout = Layout::of(&frame, &View::of_width(width_px));
            for id in frame.messages.iter().map(|message| message.id) {
                let route = between(id.from, id.to, &layout).expect("both ends are drawn");
                for (node, at) in [id.from, id.to].into_iter().zip(route.ends()) {
                    assert!(grow(layout.body(node).unwrap().bounds, 1.0).overlaps(rect(at.x, at.y, 0.0, 0.0)), "{id}");
                }
                assert!(layout.bodies.iter().all(|it| !it.has_logs || !route.crosses(grow(it.bounds, -1.0))), "{id}");
            }
        }
    }
}
