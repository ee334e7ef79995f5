//! A badge: a piece of code that a machine runs, or a value that it holds.

use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Shape, TextStyle, grow, label, point, rect};
use crate::paint::text::{elide, width_px};

pub const HEIGHT: f64 = 22.0;
const GAP: f64 = 4.0;
const PADDING: f64 = 6.0;
const ICON: &str = include_str!("../../icons/puzzle.path");

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Custom,
    Standard,
    Faulty,
    Value,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Badge {
    pub text: String,
    pub kind: Kind,
    pub is_lit: bool,
}

impl Badge {
    pub(crate) fn width(&self) -> f64 {
        (self.indent() + width_px(&self.text, self.style()) + PADDING + 0.5).ceil()
    }

    pub(crate) fn shape(&self, key: String, bounds: Bounds) -> Shape {
        let class = match self.kind {
            Kind::Custom => "badge-custom",
            Kind::Standard => "badge-standard",
            Kind::Faulty => "badge-faulty",
            Kind::Value => "badge-value",
        };
        let area = rect(0.0, 0.0, bounds.width, bounds.height);
        let text = elide(&self.text, self.style(), area.width - self.indent() - 2.0);
        let shape = Shape::new(key, point(bounds.x, bounds.y), class)
            .rect(grow(area, -0.5), 6.0, if self.is_lit { "badge-box is-lit" } else { "badge-box" })
            .text(label(self.indent(), 15.0, text, "badge-text").styled(self.style()));
        if self.has_icon() { shape.path(Path::at(3.0, 2.0).glyph(ICON.trim()), "badge-icon") } else { shape }
    }

    fn has_icon(&self) -> bool {
        matches!(self.kind, Kind::Custom | Kind::Faulty)
    }

    fn indent(&self) -> f64 {
        if self.has_icon() { 24.0 } else { PADDING }
    }

    fn style(&self) -> TextStyle {
        match self.kind {
            Kind::Custom | Kind::Faulty => TextStyle::SmallBold,
            Kind::Standard => TextStyle::Small,
            Kind::Value => TextStyle::Offset,
        }
    }
}

/// Places badges like words on lines, the first of which is indented. The area's height doesn't matter.
pub(crate) fn flow<'a>(badges: impl Iterator<Item = &'a Badge>, area: Bounds, indent: f64) -> Vec<Bounds> {
    let mut at = point(area.x + indent, area.y);
    let place = |badge: &Badge| {
        let width = badge.width().min(area.width);
        if at.x + width > area.right() {
            at = point(area.x, at.y + HEIGHT + GAP);
        }
        let bounds = rect(at.x, at.y, width, HEIGHT);
        at.x += width + GAP;
        bounds
    };
    badges.map(place).collect()
}
