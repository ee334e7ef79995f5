//! A machine as a plain outline, which the cluster view and the close-ups draw.

use kafka_lab_view::cluster::{Entity, Health};

use crate::paint::shape::{Bounds, Ink, Line, Shape, TextStyle, label, point, rect};
use crate::paint::text::{elide, width_px, wrap};

pub const PADDING: f64 = 10.0;
pub(crate) const BASELINE: f64 = 18.0;
pub const SPACE: f64 = 8.0;
pub const LINE: f64 = 16.0;

/// The class that colours a body's outline and name.
pub(crate) fn class(entity: Entity, health: Health) -> &'static str {
    match (health, entity) {
        (Health::Crashed, _) => "cv-crashed",
        (Health::Stopped, _) => "cv-stopped",
        (Health::Frozen, _) => "cv-frozen",
        (_, Entity::Producer(_)) => "cv-producer",
        (_, Entity::Member(_)) => "cv-consumer",
        (_, Entity::Group(_)) => "cv-group",
        _ => "cv-server",
    }
}

/// An empty box.
pub(crate) fn outline(key: String, bounds: Bounds, class: &'static str, entity: Option<Entity>) -> Shape {
    let radius = if matches!(entity, Some(Entity::Controller(_))) { 13.0 } else { 6.0 };
    let area = rect(0.0, 0.0, bounds.width, bounds.height);
    let shape = Shape::new(key, point(bounds.x, bounds.y), class).rect(area, radius, "cv-body");
    if class == "cv-frozen" { shape.ink(Ink::Hatch { bounds: area, radius }) } else { shape }
}

/// Adds a bar that is `value / max` full.
pub fn meter(shape: Shape, track: Bounds, (value, max): (i64, i64), class: &'static str) -> Shape {
    let width = track.width * (value as f64 / max.max(1) as f64).clamp(0.0, 1.0);
    shape.rect(track, track.height / 2.0, "cv-track").rect(Bounds { width, ..track }, track.height / 2.0, class)
}

/// How a body's name and notes are set.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Heading {
    pub width: f64,
    /// Kept free at the end of the first line.
    pub reserved: f64,
    /// The notes start beside the name instead of under it.
    pub is_inline: bool,
}

impl Heading {
    /// The name, then each note with its class, relative to the body's corner. Also returns the last baseline.
    pub(crate) fn lines(self, name: &str, notes: &[(String, &'static str)]) -> (Vec<Line>, f64) {
        let inner = self.width - 2.0 * PADDING;
        let name = elide(name, TextStyle::Bold, inner - self.reserved);
        let (mut x, mut y, mut end) = if self.is_inline {
            (width_px(&name, TextStyle::Bold) + SPACE, BASELINE, inner - self.reserved)
        } else {
            (0.0, BASELINE + LINE, inner)
        };
        let mut lines = vec![Line { style: TextStyle::Bold, ..label(PADDING, BASELINE, name, "cv-name") }];
        for (text, class) in notes {
            for part in wrap(text, TextStyle::Small, inner) {
                let part_width = width_px(&part, TextStyle::Small);
                if x > 0.0 && x + part_width > end {
                    (x, y, end) = (0.0, y + LINE, inner);
                }
                lines.push(label(PADDING + x, y, part, class));
                x += part_width + 2.0 * SPACE;
            }
        }
        (lines, y)
    }
}
