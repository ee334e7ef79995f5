//! Nothing passes over anything: a moving record shrinks to the room that it has, and passes under what leaves it none.

use super::machine;
use crate::paint::shape::{Bounds, Ink, Plane, Point, Role, Shape, point, rect};
use crate::paint::viewport::Viewport;

/// A record that would be narrower isn't drawn.
const VISIBLE_PX_MIN: f64 = 4.0;
/// A record that has shrunk further has no texts.
const TEXT_SCALE_MIN: f64 = 0.85;
/// Above and below its letters, a text's box is empty.
const LEADING_PX: f64 = 2.0;

/// The box of a shape that is a record, from the shape's place.
pub(crate) fn record_area(shape: &Shape) -> Option<Bounds> {
    match shape.inks.first()? {
        Ink::Rect { bounds, class, .. } if class.starts_with("cell-edge") => Some(*bounds),
        _ => None,
    }
}

/// From a shape's plane to the box that the picture is in.
pub(crate) fn shift(plane: Plane, viewport: Viewport) -> Point {
    point(if plane == Plane::Scrolled { -viewport.scroll / viewport.scale } else { 0.0 }, 0.0)
}

/// What can be seen of a shape's record, texts and button.
pub(crate) fn solid_areas(shape: &Shape, viewport: Viewport) -> Vec<Bounds> {
    let is_button = matches!(shape.role, Role::Slot(_) | Role::Control(_));
    let mut areas = match record_area(shape).or(shape.first_rect().filter(|_| is_button)) {
        Some(area) => vec![area.moved(shape.at)],
        None => Vec::new(),
    };
    for (_, area) in shape.text_bounds() {
        areas.push(Bounds { y: area.y + LEADING_PX, height: area.height - 2.0 * LEADING_PX, ..area });
    }
    areas.into_iter().filter_map(|area| in_view(area, shape.plane, viewport)).collect()
}

/// The part of an area on a plane that can be seen, in the picture's box.
pub(crate) fn in_view(area: Bounds, plane: Plane, viewport: Viewport) -> Option<Bounds> {
    if plane != Plane::Scrolled {
        return Some(area);
    }
    let [left, right] = [viewport.insets[0], viewport.width - viewport.insets[1]].map(|px| px / viewport.scale);
    let moved = area.moved(shift(plane, viewport));
    let x = moved.x.max(left);
    Some(Bounds { x, width: moved.right().min(right) - x, ..moved }).filter(|seen| seen.width > 0.0)
}

/// What a moving record must not cover.
#[derive(Clone, Debug, Default)]
pub(crate) struct Obstacles(Vec<Bounds>);

impl Obstacles {
    /// Records, texts, buttons and machines' bands.
    pub(crate) fn of<'a>(resting: impl Iterator<Item = &'a Shape>, viewport: Viewport) -> Obstacles {
        let mut areas = Vec::new();
        for shape in resting {
            areas.extend(solid_areas(shape, viewport));
            areas.extend(machine::band_area(shape));
        }
        Obstacles(areas)
    }

    /// Those that a record comes near between two places, on a plane with this [`shift`]. One that it lies on at rest,
    /// such as its stamp, is none.
    pub(crate) fn between(&self, from: Bounds, rest: Bounds, shift: Point) -> Obstacles {
        let on_plane = self.0.iter().map(|area| area.moved(Point::default() - shift));
        Obstacles(on_plane.filter(|area| area.overlaps(from.union(rest)) && !area.overlaps(rest)).collect())
    }

    /// By how much an area has to be scaled around its centre to touch none of them, from 0 to 1.
    pub(crate) fn room_for(&self, area: Bounds) -> f64 {
        let centre = area.center();
        let room = |other: &Bounds| {
            let across = (other.x - centre.x).max(centre.x - other.right()) / (area.width / 2.0);
            let down = (other.y - centre.y).max(centre.y - other.bottom()) / (area.height / 2.0);
            across.max(down)
        };
        self.0.iter().map(room).fold(1.0, f64::min).max(0.0)
    }
}

/// A record that is scaled around its centre.
pub(crate) fn shrunk(shape: &Shape, scale: f64) -> Shape {
    let mut small = shape.clone();
    let Some(area) = record_area(shape).filter(|_| scale < 1.0) else { return small };
    let centre = area.center();
    let is_visible = area.width * scale >= VISIBLE_PX_MIN;
    let mut boxes = 0;
    small.inks.retain_mut(|ink| match ink {
        // Its edge and its face.
        Ink::Rect { bounds, radius, .. } if is_visible && boxes < 2 => {
            let corner = centre.lerp(point(bounds.x, bounds.y), scale);
            (*bounds, *radius) =
                (rect(corner.x, corner.y, bounds.width * scale, bounds.height * scale), *radius * scale);
            boxes += 1;
            true
        }
        Ink::Text(line) => scale >= TEXT_SCALE_MIN && area.contains(line.at),
        _ => false,
    });
    small
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kit::record::{Face, Record};

    #[test]
    fn a_record_shrinks_as_it_nears_another_and_is_gone_while_it_is_under_it() {
        let at = |x| {
            Record::grey(Face::Line("a"))
                .draw(Shape::new("record".into(), point(x, 0.0), ""), rect(0.0, 0.0, 40.0, 40.0))
        };
        let obstacles = Obstacles::of([at(100.0)].iter(), Viewport::scaled(400.0, 100.0, 1.0));
        let width_at = |x| {
            let scale = obstacles.room_for(rect(x, 0.0, 40.0, 40.0));
            record_area(&shrunk(&at(x), scale)).map(|area| area.width)
        };
        assert_eq!(
            [0.0, 60.0, 70.0, 100.0, 130.0].map(width_at),
            [Some(40.0), Some(40.0), Some(20.0), None, Some(20.0)]
        );
    }
}
