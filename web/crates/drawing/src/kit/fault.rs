//! How a fault of a link or a disk looks, in every picture. A process that is down or frozen shows in its machine's
//! class and icon.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame::Wire;

use super::wire::Fault;
use crate::paint::shape::{Bounds, Point, Shape, grow, point, rect};

pub(crate) fn is_cut(wire: &Wire) -> bool {
    Fault::of(wire) == Some(Fault::Cut)
}

fn disc(shape: Shape, glyph: &'static str) -> Shape {
    shape.rect(grow(rect(0.0, 0.0, 0.0, 0.0), 8.0), 8.0, "tone-fill").path(glyph, "badge-sign")
}

/// The sign on a wire that is cut or amiss.
pub(crate) fn sign(key: String, at: Point, fault: Fault) -> Shape {
    disc(
        Shape::new(key, at, fault.class()),
        if fault == Fault::Cut { "M-3 -3l6 6m0 -6l-6 6" } else { "M-2 -3v6m4 0v-6" },
    )
}

/// The sign of a cut, for a place where the usual one would cover something.
pub(crate) fn small_cross(key: String, at: Point) -> Shape {
    let disc = Shape::new(key, at, Fault::Cut.class()).rect(grow(Bounds::default(), 6.0), 6.0, "tone-fill");
    disc.path("M-2 -2l4 4m0 -4l-4 4", "badge-sign")
}

/// Whether a machine is to blame for a cut link: it is a client, or has at least as many as the other end. So when a
/// client is cut off from every broker, that doesn't mark the brokers.
pub(crate) fn is_cut_off(node: Endpoint, wires: &[Wire]) -> bool {
    let peers = |node: Endpoint| {
        let links = wires.iter().filter(|wire| is_cut(wire)).flat_map(|wire| [wire.link, wire.link.back()]);
        links.filter(move |link| link.from == node).map(|link| link.to)
    };
    let is_client = matches!(node, Endpoint::Producer(_) | Endpoint::Consumer(_));
    peers(node).any(|peer| is_client || peers(peer).count() <= peers(node).count())
}

/// For a machine whose cut links aren't drawn. `name` is its part in the key.
pub(crate) fn cut_off_badge(name: &str, machine: Bounds) -> Shape {
    sign(format!("cut-off/{name}"), point(machine.x + 2.0, machine.y + 6.0), Fault::Cut)
}

/// A clock, for a machine whose disk or link is slow.
pub(crate) fn slow_badge(name: &str, machine: Bounds) -> Shape {
    disc(
        Shape::new(format!("slow/{name}"), point(machine.x + 2.0, machine.y + 23.0), Fault::Amiss.class()),
        "M0 -4v4l3 2",
    )
}
