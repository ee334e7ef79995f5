//! A button's slot. A layout reserves it, and the host lays a real button over it, at its right end.

use kafka_lab_play::actions::Target;

use crate::paint::shape::{Bounds, Role, Shape, TextStyle, point};
use crate::paint::text::width_px;

/// Enough for one verb.
pub const WIDTH: f64 = 70.0;
pub const HEIGHT: f64 = 26.0;
/// The height that a finger can press.
pub const TOUCH_HEIGHT: f64 = 44.0;
const PADDING: f64 = 4.0;

/// The class of a slot in a body or on a wire, which its button fills.
pub(crate) const PLAIN: &str = "is-plain";

/// The button takes the class: in a band, that is the machine's.
pub(crate) fn slot(target: Target, area: Bounds, class: &'static str) -> Shape {
    let shape = Shape::new(format!("slot/{target:?}"), point(area.x, area.y), class).with_role(Role::Slot(target));
    shape.behind().rect(Bounds { x: 0.0, y: 0.0, ..area }, 0.0, "hit")
}

/// As much of a label as fits a slot: all of it, its verb, or nothing. The slot itself says whom the action is for.
pub(crate) fn fitted_label(label: &str, slot_width: f64) -> String {
    let mut words = label.split([' ', ',']);
    // "Let broker 2 fetch" is a fetch.
    let verb = match words.next() {
        Some("Let") => words.skip(1).find(|word| word.starts_with(char::is_alphabetic)),
        // "Give c2 a slow order" is named after what sets the thing apart.
        Some("Give") => words.skip_while(|word| !matches!(*word, "a" | "an")).nth(1),
        // These say nothing without their object.
        Some("Make" | "Use") => None,
        first => first,
    };
    let mut verb = verb.unwrap_or_default().to_owned();
    verb.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
    let fits = |text: &String| width_px(text, TextStyle::Body) + 2.0 * PADDING <= slot_width;
    [label.to_owned(), verb].into_iter().find(fits).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_shrinks_to_its_verb() {
        assert_eq!(fitted_label("Send ada +5", 140.0), "Send ada +5");
        for (label, verb) in [
            ("Unfreeze brokers 2 and 3", "Unfreeze"),
            ("Let broker 2 fetch", "Fetch"),
            ("Let c1 commit", "Commit"),
            ("Give packing 2 a slow order", "Slow"),
        ] {
            assert_eq!(fitted_label(label, WIDTH), verb);
        }
        assert_eq!(fitted_label("Restore link 1–2", HEIGHT), "");
    }
}
