//! What moves between two pictures: a keyed difference, and where each thing is at a share of the way.

use crate::paint::by_key::index;
use crate::paint::shape::{Origin, Plane, Point, Shape, point};
use kafka_lab_content::pacing::clock::ease;

/// A shape on its way from one picture to the next.
#[derive(Clone, Debug, PartialEq)]
pub struct Move {
    pub key: String,
    pub from: Point,
    pub to: Point,
    pub fade: Fade,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fade {
    /// In both pictures.
    Stays,
    /// Only in the later one.
    In,
    /// Only in the earlier one.
    Out,
    /// Only in the earlier one, and a new shape has taken over its record.
    Replaced,
}

impl Move {
    /// The place at `t` of the way, 0 to 1, eased.
    #[must_use]
    pub fn at(&self, t: f64) -> Point {
        self.from.lerp(self.to, ease(t))
    }

    #[must_use]
    pub fn opacity(&self, t: f64) -> f64 {
        self.fade.opacity(t)
    }
}

impl Fade {
    /// What goes is gone in the first half, what comes is there after the first third.
    #[must_use]
    pub fn opacity(self, t: f64) -> f64 {
        match self {
            Fade::Stays => 1.0,
            Fade::Replaced => 0.0,
            Fade::In => (t * 3.0).clamp(0.0, 1.0),
            Fade::Out => (1.0 - t * 2.0).clamp(0.0, 1.0),
        }
    }
}

/// Everything that is not the same in both pictures. What only changed its form is not a move.
#[must_use]
pub fn moves(before: &[Shape], after: &[Shape], scroll_px: f64) -> Vec<Move> {
    let old = index(before.iter().map(|shape| &shape.key));
    let new = index(after.iter().map(|shape| &shape.key));
    let is_leaving = |shape: &&Shape| !new.contains_key(shape.key.as_str());
    // A record comes from a shape that disappears if there is one. Otherwise it is a copy from the nearest log.
    let sources = Vec::from_iter(before.iter().filter(|shape| !shape.records.is_empty()));
    let source_of = |shape: &Shape| {
        let entries = sources.iter().filter_map(|source| Some((*source, entry(shape, source, scroll_px)?)));
        entries.min_by_key(|(source, from)| {
            (!is_leaving(source), source.plane != Plane::Scrolled, from.distance(shape.at) as i64)
        })
    };
    let (mut moves, mut replaced) = (Vec::new(), Vec::new());
    for shape in after {
        match old.get(shape.key.as_str()).map(|place| &before[*place]) {
            Some(was) if was.at == shape.at => {}
            Some(was) => moves.push(moved(shape, was.at, Fade::Stays)),
            None if let Some(Origin::Offset(by)) = shape.origin => moves.push(moved(shape, shape.at + by, Fade::Stays)),
            None if let Some(Origin::Shape(key)) = &shape.origin
                && let Some(place) = old.get(key.as_str()) =>
            {
                let origin = &before[*place];
                replaced.push(&origin.key);
                let from = point(origin.at.x - scroll(origin, scroll_px) + scroll(shape, scroll_px), origin.at.y);
                moves.push(moved(shape, from, Fade::Stays));
            }
            None => match source_of(shape) {
                Some((source, from)) => {
                    replaced.push(&source.key);
                    moves.push(moved(shape, from, Fade::Stays));
                }
                None => moves.push(moved(shape, shape.at, Fade::In)),
            },
        }
    }
    for shape in before.iter().filter(is_leaving) {
        moves.push(moved(shape, shape.at, if replaced.contains(&&shape.key) { Fade::Replaced } else { Fade::Out }));
    }
    moves
}

fn moved(shape: &Shape, from: Point, fade: Fade) -> Move {
    Move { key: shape.key.clone(), from, to: shape.at, fade }
}

/// Where a new shape starts so that its record covers the same record in `source`.
fn entry(shape: &Shape, source: &Shape, scroll_px: f64) -> Option<Point> {
    let (record, corner) = shape.records.first()?;
    let (_, was) = source.records.iter().find(|(other, _)| other == record)?;
    let x = source.at.x + was.x - scroll(source, scroll_px) + scroll(shape, scroll_px) - corner.x;
    Some(point(x, source.at.y + was.y - corner.y))
}

fn scroll(shape: &Shape, scroll_px: f64) -> f64 {
    if shape.plane == Plane::Scrolled { scroll_px } else { 0.0 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kafka_lab_model::ids::{ProducerIndex, RecordId};

    fn shape(key: &str, x: f64) -> Shape {
        Shape::new(key.to_owned(), point(x, 0.0), "")
    }

    #[test]
    fn what_stands_still_does_not_move() {
        assert_eq!(moves(&[shape("a", 1.0)], &[shape("a", 1.0)], 0.0), []);
    }

    #[test]
    fn a_mark_moves_from_where_it_was() {
        let moves = moves(&[shape("flag", 10.0)], &[shape("flag", 20.0)], 0.0);
        assert_eq!(moves.len(), 1);
        assert_eq!((moves[0].at(0.0).x, moves[0].at(0.5).x, moves[0].at(1.0).x), (10.0, 15.0, 20.0));
        assert_eq!(moves[0].opacity(0.3), 1.0);
    }

    #[test]
    fn what_comes_fades_in_and_what_goes_fades_out() {
        let moves = moves(&[shape("old", 1.0)], &[shape("new", 1.0)], 0.0);
        let of = |key: &str| moves.iter().find(|moved| moved.key == key).expect("it moves");
        assert_eq!((of("new").opacity(0.0), of("new").opacity(1.0)), (0.0, 1.0));
        assert_eq!((of("old").opacity(0.0), of("old").opacity(1.0)), (1.0, 0.0));
    }

    #[test]
    fn a_new_shape_moves_in_from_its_origin_which_only_vanishes_if_it_is_gone() {
        let stamp = shape("stamp", 200.0).entering_from("counter".into());
        let copied = moves(&[shape("counter", 10.0)], &[shape("counter", 10.0), stamp.clone()], 0.0);
        assert_eq!(copied, [moved(&stamp, point(10.0, 0.0), Fade::Stays)]);
        assert_eq!(moves(&[shape("counter", 10.0)], &[stamp], 0.0)[1].fade, Fade::Replaced);
    }

    #[test]
    fn a_record_moves_from_its_message_into_its_cell_without_fading() {
        let record = Some(RecordId { producer: ProducerIndex(1), count: 1 });
        let holding = |key, x, corner| shape(key, x).holding(record, point(corner, 0.0));
        let before = [holding("leader's cell", 10.0, 0.0), holding("message", 500.0, -20.0)];
        let moves = moves(&before, &[before[0].clone(), holding("cell", 200.0, 0.0)], 0.0);
        assert_eq!((moves[0].from.x, moves[0].to.x, moves[0].opacity(0.0)), (480.0, 200.0, 1.0));
        assert_eq!((moves[1].key.as_str(), moves[1].fade), ("message", Fade::Replaced));
    }
}
