//! Finds room for a button on a picture that has already been drawn.

use crate::paint::shape::{Bounds, grow, rect};

const STEP_PX: f64 = 6.0;
const INSET_PX: f64 = 7.0;

/// The first free place for a button of this size: inside its anchor, or else on an edge, or else touching one.
#[must_use]
pub fn place((width, height): (f64, f64), anchor: Bounds, visible: Bounds, taken: &[Bounds]) -> Option<Bounds> {
    let taken: Vec<_> = taken.iter().filter(|area| area.overlaps(grow(anchor, width + INSET_PX))).collect();
    let is_free = |area: &Bounds| {
        let is_visible = visible.x <= area.x
            && area.right() <= visible.right()
            && visible.y <= area.y
            && area.bottom() <= visible.bottom();
        is_visible && taken.iter().all(|other| !other.overlaps(grow(*area, 1.5)))
    };
    let (left, right) = (anchor.x + INSET_PX, anchor.right() - INSET_PX - width);
    let (top, bottom) = (anchor.y + INSET_PX, anchor.bottom() - INSET_PX - height);
    let row = |y| steps(left.min(right), left.max(right)).map(move |x| (x, y));
    let corners = [(left, bottom), (right, top), (right, bottom), (left, top)].into_iter();
    let inside = corners.chain(steps(top, bottom).rev().flat_map(row)).filter(|_| left <= right && top <= bottom);
    // The share of the button that sticks out.
    let edges =
        [0.0, 0.5, 0.8].into_iter().flat_map(|out| [anchor.bottom() - height * (1.0 - out), anchor.y - height * out]);
    let sides = steps(anchor.y - 2.0, bottom.max(anchor.y))
        .flat_map(|y| [(anchor.right() + 2.0, y), (anchor.x - width - 2.0, y)]);
    let outside = [anchor.bottom() + 2.0, anchor.y - height - 2.0].into_iter().flat_map(row);
    inside.chain(edges.flat_map(row)).chain(sides).chain(outside).map(|(x, y)| rect(x, y, width, height)).find(is_free)
}

fn steps(from: f64, to: f64) -> impl DoubleEndedIterator<Item = f64> {
    (0..=((to - from) / STEP_PX).ceil() as i32).map(move |step| (from + f64::from(step) * STEP_PX).min(to))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_button_stays_at_its_anchor_and_covers_nothing() {
        let (size, anchor, visible) = ((60.0, 26.0), rect(20.0, 50.0, 200.0, 80.0), rect(0.0, 0.0, 240.0, 200.0));
        assert_eq!(place(size, anchor, visible, &[]), Some(rect(27.0, 97.0, 60.0, 26.0)));
        assert_eq!(place(size, anchor, visible, &[rect(20.0, 50.0, 50.0, 80.0)]), Some(rect(153.0, 57.0, 60.0, 26.0)));
        assert_eq!(place(size, anchor, visible, &[anchor]), Some(rect(27.0, 132.0, 60.0, 26.0)));
        assert_eq!(place(size, anchor, anchor, &[anchor]), None);
    }
}
