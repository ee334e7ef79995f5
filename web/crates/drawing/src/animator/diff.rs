//! How the shapes of one picture become those of the next.

use crate::paint::key::index;
use crate::paint::shape::{Origin, Plane, Point, Shape, point};

/// Where a shape of the later picture comes from.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Source {
    /// The shape with its key, at this index in the earlier picture.
    Same(usize),
    /// It is new, and moves in from here.
    From(Point),
    FadesIn,
}

/// What becomes of a shape of the earlier picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Stays,
    /// A new shape has taken over its record, or starts in its place.
    Replaced,
    FadesOut,
}

pub struct Diff {
    /// One for each shape of the later picture.
    pub sources: Vec<Source>,
    /// One for each shape of the earlier picture.
    pub fates: Vec<Fate>,
}

impl Diff {
    /// Only pairs the shapes by their keys.
    pub(super) fn by_key(before: &[Shape], after: &[Shape]) -> Diff {
        let (old, mut fates) = (index(before), vec![Fate::FadesOut; before.len()]);
        let sources = after.iter().map(|shape| {
            let Some(&place) = old.get(&shape.key) else { return Source::FadesIn };
            fates[place] = Fate::Stays;
            Source::Same(place)
        });
        Diff { sources: sources.collect(), fates }
    }

    /// `place_of` says where an earlier shape is on screen, by its index.
    #[must_use]
    pub fn new(before: &[Shape], place_of: &dyn Fn(usize) -> Point, after: &[Shape], scroll_px: f64) -> Diff {
        let Diff { mut sources, mut fates } = Diff::by_key(before, after);
        for (shape, source) in after.iter().zip(&mut sources).filter(|(_, source)| **source == Source::FadesIn) {
            let scroll = |shape: &Shape| if shape.plane == Plane::Scrolled { scroll_px } else { 0.0 };
            let seen_at = |place: usize| place_of(place) + point(scroll(shape) - scroll(&before[place]), 0.0);
            let named = match &shape.origin {
                Some(Origin::Offset(by)) => {
                    *source = Source::From(shape.at + *by);
                    continue;
                }
                Some(Origin::Shape(key)) => before.iter().position(|other| other.key == *key),
                None => None,
            };
            // A record comes from a shape that disappears if there is one. Otherwise it is a copy from the nearest log.
            let holder = || {
                let (record, corner) = shape.records.first()?;
                let holders = before.iter().enumerate().filter_map(|(place, other)| {
                    let (_, was) = other.records.iter().find(|(held, _)| held == record)?;
                    Some((place, seen_at(place) + *was - *corner))
                });
                holders.min_by_key(|(place, from)| {
                    let is_in_log = before[*place].plane == Plane::Scrolled;
                    (fates[*place] == Fate::Stays, !is_in_log, from.distance(shape.at) as i64)
                })
            };
            let Some((place, from)) = named.map(|place| (place, seen_at(place))).or_else(holder) else { continue };
            *source = Source::From(from);
            if fates[place] == Fate::FadesOut {
                fates[place] = Fate::Replaced;
            }
        }
        Diff { sources, fates }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kafka_lab_model::ids::{ProducerIndex, RecordId};

    fn shape(key: &str, x: f64) -> Shape {
        Shape::new(key.to_owned(), point(x, 0.0), "")
    }

    fn diff(before: &[Shape], after: &[Shape], scroll_px: f64) -> (Vec<Source>, Vec<Fate>) {
        let Diff { sources, fates } = Diff::new(before, &|place| before[place].at, after, scroll_px);
        (sources, fates)
    }

    #[test]
    fn a_key_finds_its_shape_and_the_others_fade() {
        let (sources, fates) =
            diff(&[shape("old", 1.0), shape("flag", 10.0)], &[shape("flag", 20.0), shape("new", 1.0)], 0.0);
        assert_eq!(sources, [Source::Same(1), Source::FadesIn]);
        assert_eq!(fates, [Fate::FadesOut, Fate::Stays]);
    }

    #[test]
    fn a_new_shape_moves_in_from_its_origin_which_only_vanishes_if_it_is_gone() {
        let stamp = shape("stamp", 200.0).entering_from("counter".into());
        let (sources, fates) = diff(&[shape("counter", 10.0)], &[shape("counter", 10.0), stamp.clone()], 0.0);
        assert_eq!((sources[1], fates[0]), (Source::From(point(10.0, 0.0)), Fate::Stays));
        assert_eq!(diff(&[shape("counter", 10.0)], &[stamp], 0.0).1, [Fate::Replaced]);
    }

    #[test]
    fn a_record_moves_from_its_message_into_its_cell_without_fading() {
        let record = Some(RecordId { producer: ProducerIndex(1), count: 1 });
        let holding = |key, x, corner| shape(key, x).holding(record, point(corner, 0.0));
        let before = [holding("leader's cell", 10.0, 0.0), holding("message", 500.0, -20.0).fixed()];
        let (sources, fates) = diff(&before, &[before[0].clone(), holding("cell", 200.0, 0.0)], 30.0);
        assert_eq!(sources[1], Source::From(point(510.0, 0.0)));
        assert_eq!(fates, [Fate::Stays, Fate::Replaced]);
    }
}
