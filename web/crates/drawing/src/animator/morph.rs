//! A shape's inks on their way from one form to another. Colours come from classes, which the style sheet blends.

use crate::paint::element::path_data;
use crate::paint::shape::{Bounds, Ink, point, rect};

/// One ink's geometry at both ends.
pub(super) struct Morph {
    index: usize,
    template: String,
    from: Vec<f64>,
    to: Vec<f64>,
}

impl Morph {
    /// Inks are paired in order. One without a partner of the same kind takes its new form at once.
    pub(super) fn between(from: &[Ink], to: &[Ink]) -> Vec<Morph> {
        let pairs = from.iter().zip(to).enumerate().filter(|(_, (from, to))| from != to);
        let morphs = pairs.filter_map(|(index, (from, to))| {
            let ((kind, from), (template, to)) = (geometry(from), geometry(to));
            (kind == template && from != to).then_some(Morph { index, template, from, to })
        });
        morphs.collect()
    }

    pub(super) fn apply(&self, inks: &mut [Ink], t: f64) {
        let numbers = Vec::from_iter(self.from.iter().zip(&self.to).map(|(from, to)| from + (to - from) * t));
        match (&mut inks[self.index], &numbers[..]) {
            (Ink::Rect { bounds, radius, .. } | Ink::Hatch { bounds, radius }, &[x, y, width, height, corner]) => {
                (*bounds, *radius) = (rect(x, y, width, height), corner);
            }
            (Ink::Text(line), &[x, y]) => line.at = point(x, y),
            (Ink::Path { d, .. }, _) => *d = path_data(&self.template, &numbers),
            _ => {}
        }
    }
}

/// An ink's numbers, and a text that is equal for inks whose numbers mean the same.
pub(super) fn geometry(ink: &Ink) -> (String, Vec<f64>) {
    match ink {
        Ink::Rect { bounds, radius, .. } | Ink::Hatch { bounds, radius } => {
            let Bounds { x, y, width, height } = *bounds;
            ("rect".to_owned(), vec![x, y, width, height, *radius])
        }
        Ink::Text(line) => (line.anchor.name().to_owned(), vec![line.at.x, line.at.y]),
        // An arc's flags can't be blended.
        Ink::Path { d, .. } if d.contains(['a', 'A']) => (d.clone(), Vec::new()),
        Ink::Path { d, .. } => parse_path(d),
    }
}

/// The inverse of [`path_data`].
fn parse_path(mut data: &str) -> (String, Vec<f64>) {
    let (mut template, mut numbers) = (String::new(), Vec::new());
    let is_digit = |letter: char| letter.is_ascii_digit() || letter == '.';
    while let Some(start) = data.find(is_digit) {
        let (before, rest) = data.split_at(start);
        let digits;
        (digits, data) = rest.split_at(rest.find(|letter| !is_digit(letter)).unwrap_or(rest.len()));
        // Parsing floats would add the standard library's tables to the wasm.
        let whole = digits.chars().filter_map(|it| it.to_digit(10)).fold(0.0, |sum, it| sum * 10.0 + f64::from(it));
        let value = digits.split_once('.').map_or("", |it| it.1).chars().fold(whole, |value, _| value / 10.0);
        numbers.push(if before.ends_with('-') { -value } else { value });
        template.extend([before.trim_end_matches([' ', '-']), " #"]);
    }
    (template + data, numbers)
}
