//! A shape's inks on their way from one form to another. Colours come from classes, which the style sheet blends.

use crate::paint::shape::{Ink, Shape};

pub(super) struct Morph {
    /// The new form, with the geometry that it has reached.
    pub shape: Shape,
    /// The inks that change, by their index.
    from: Vec<(usize, Ink)>,
}

impl Morph {
    /// Inks are paired in order. One without a partner of the same kind takes its new form at once.
    pub(super) fn between(from: &Shape, to: &Shape) -> Option<Morph> {
        let pairs = from.inks.iter().zip(&to.inks).enumerate();
        let changing = pairs.filter(|(_, (from, to))| differ_in_geometry(from, to));
        let from: Vec<_> = changing.map(|(index, (from, _))| (index, from.clone())).collect();
        if from.is_empty() { None } else { Some(Morph { shape: to.clone(), from }) }
    }

    pub(super) fn advance(&mut self, to: &Shape, t: f64) {
        for (index, from) in &self.from {
            match (&mut self.shape.inks[*index], from, &to.inks[*index]) {
                (
                    Ink::Rect { bounds, radius, .. },
                    Ink::Rect { bounds: from, radius: from_radius, .. },
                    Ink::Rect { bounds: to, radius: to_radius, .. },
                ) => (*bounds, *radius) = (from.lerp(*to, t), from_radius + (to_radius - from_radius) * t),
                (Ink::Text(line), Ink::Text(from), Ink::Text(to)) => line.at = from.at.lerp(to.at, t),
                (Ink::Path { path, .. }, Ink::Path { path: from, .. }, Ink::Path { path: to, .. }) => {
                    path.blend(from, to, t);
                }
                _ => {}
            }
        }
    }
}

/// False for inks whose numbers mean different things.
fn differ_in_geometry(from: &Ink, to: &Ink) -> bool {
    match (from, to) {
        (Ink::Rect { bounds, radius, .. }, Ink::Rect { bounds: to, radius: to_radius, .. }) => {
            (bounds, radius) != (to, to_radius)
        }
        (Ink::Text(from), Ink::Text(to)) => from.anchor == to.anchor && from.at != to.at,
        (Ink::Path { path: from, .. }, Ink::Path { path: to, .. }) => {
            from.numbers() != to.numbers() && from.can_blend(to)
        }
        _ => false,
    }
}
