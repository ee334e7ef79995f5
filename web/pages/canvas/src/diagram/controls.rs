//! The faces of a box's knobs and buttons, and a destination's tally. The stage lays real controls over the faces.

use super::Contents;
use super::interior::{Control, Slot};
use super::layout::PlacedNode;
use crate::live_words as words;
use web_drawing::kit::machine::{LINE, PADDING};
use web_drawing::paint::path::Path;
use web_drawing::paint::shape::{Shape, TextStyle, label, point};
use web_drawing::paint::text::{elide, width_px};

pub(super) fn faces(PlacedNode { node, bounds, interior, .. }: &PlacedNode, contents: &Contents) -> Shape {
    let shape = Shape::new(format!("controls-{}", node.id), point(bounds.x, bounds.y), "design-faces");
    let mut shape = interior.slots.iter().fold(shape, |shape, slot| face(shape, slot, contents));
    let tally = contents.tallies.iter().find(|(end, _)| *end == node.id);
    if let Some(((_, tally), y)) = tally.zip(interior.tally_y) {
        for ((text, is_harmed), row) in words::tally(*tally).into_iter().zip([1.0, 2.0]) {
            let (style, ink) = if is_harmed { (TextStyle::SmallBold, "cv-danger") } else { (TextStyle::Small, "") };
            let text = elide(&text, style, bounds.width - 2.0 * PADDING);
            shape = shape.text(label(PADDING, y + row * LINE, text, ink).styled(style));
        }
    }
    shape
}

fn face(shape: Shape, Slot { control, bounds, value }: &Slot, contents: &Contents) -> Shape {
    let baseline = bounds.center().y + 4.0;
    let pair = |shape: Shape, name: String, (left, right, y): (f64, f64, f64)| {
        let value = elide(value, TextStyle::SmallBold, right - left - 24.0);
        let name = elide(&name, TextStyle::Small, right - left - width_px(&value, TextStyle::SmallBold) - 3.0);
        let value = label(right, y, value, "").styled(TextStyle::SmallBold).right_aligned();
        shape.text(label(left, y, name, "quiet")).text(value)
    };
    match *control {
        Control::Knob(_, setting) => {
            let shape = shape.rect(*bounds, bounds.height / 2.0, "design-face");
            let arrow = Path::at(bounds.right() - 17.0, bounds.center().y - 2.0).glyph("h8l-4 5z");
            let line = (bounds.x + 10.0, bounds.right() - 22.0, baseline);
            pair(shape.path(arrow, "design-arrow"), words::knob(setting).to_owned(), line)
        }
        Control::Traffic => {
            let name = words::traffic(contents.traffic_percent.unwrap_or(100));
            pair(shape, name, (bounds.x, bounds.right(), bounds.y - 2.0))
        }
        Control::Crash(target) => {
            let verb = words::verb(contents.down.contains(&target)).to_owned();
            let verb = label(bounds.center().x, baseline, verb, "").styled(TextStyle::Body);
            shape.rect(*bounds, 6.0, "design-face").text(verb.centred())
        }
    }
}
