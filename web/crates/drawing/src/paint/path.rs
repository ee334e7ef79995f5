//! Outlines as numbers, which can be compared and blended. They only become text when they are painted.

use super::element::write_number;
use super::shape::Point;

/// The commands of an SVG path, in absolute coordinates.
#[derive(Clone, Debug, Default, PartialEq)]
#[must_use]
pub struct Path {
    verbs: Vec<Verb>,
    /// The verbs' arguments, in order.
    numbers: Vec<f64>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Verb {
    /// A command's letter, and how many arguments it takes.
    Command(char, u8),
    Glyph(&'static str),
}

impl Path {
    /// An empty path that starts here.
    pub fn at(x: f64, y: f64) -> Path {
        Path::default().move_to(x, y)
    }

    pub fn through(points: &[Point]) -> Path {
        let Some((first, rest)) = points.split_first() else { return Path::default() };
        rest.iter().fold(Path::at(first.x, first.y), |path, to| path.line_to(to.x, to.y))
    }

    fn command(mut self, letter: char, arguments: &[f64]) -> Path {
        self.verbs.push(Verb::Command(letter, arguments.len() as u8));
        self.numbers.extend_from_slice(arguments);
        self
    }

    pub fn move_to(self, x: f64, y: f64) -> Path {
        self.command('M', &[x, y])
    }

    pub fn line_to(self, x: f64, y: f64) -> Path {
        self.command('L', &[x, y])
    }

    pub fn horizontal_to(self, x: f64) -> Path {
        self.command('H', &[x])
    }

    pub fn vertical_to(self, y: f64) -> Path {
        self.command('V', &[y])
    }

    pub(crate) fn quadratic_to(self, control: Point, to: Point) -> Path {
        self.command('Q', &[control.x, control.y, to.x, to.y])
    }

    pub(crate) fn cubic_to(self, [first, second, to]: [Point; 3]) -> Path {
        self.command('C', &[first.x, first.y, second.x, second.y, to.x, to.y])
    }

    /// Anticlockwise. A large arc is more than half a circle.
    pub(crate) fn arc_to(self, radius: f64, is_large: bool, to: Point) -> Path {
        self.command('A', &[radius, radius, 0.0, f64::from(u8::from(is_large)), 0.0, to.x, to.y])
    }

    pub fn close(self) -> Path {
        self.glyph("z")
    }

    /// Adds an outline that never changes, such as an icon or an arrowhead, as SVG path data.
    pub fn glyph(mut self, data: &'static str) -> Path {
        self.verbs.push(Verb::Glyph(data));
        self
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.verbs.is_empty()
    }

    #[must_use]
    pub fn numbers(&self) -> &[f64] {
        &self.numbers
    }

    /// Whether their numbers mean the same. An arc's flags can't be blended.
    pub(crate) fn can_blend(&self, other: &Path) -> bool {
        self.verbs == other.verbs && !self.verbs.iter().any(|verb| matches!(verb, Verb::Command('A', _)))
    }

    /// Becomes the path at `t` of the way between two that [can be blended](Path::can_blend).
    pub(crate) fn blend(&mut self, from: &Path, to: &Path, t: f64) {
        self.numbers.clear();
        self.numbers.extend(from.numbers.iter().zip(&to.numbers).map(|(from, to)| from + (to - from) * t));
    }

    /// As the value of a `d` attribute.
    pub(crate) fn data(&self) -> String {
        let (mut data, mut numbers) = (String::with_capacity(6 * self.numbers.len()), self.numbers.iter());
        for verb in &self.verbs {
            match *verb {
                Verb::Glyph(glyph) => data.push_str(glyph),
                Verb::Command(letter, count) => {
                    for (index, number) in numbers.by_ref().take(count.into()).enumerate() {
                        data.push(if index == 0 { letter } else { ' ' });
                        write_number(&mut data, *number);
                    }
                }
            }
        }
        data
    }
}

impl From<&'static str> for Path {
    fn from(glyph: &'static str) -> Path {
        Path::default().glyph(glyph)
    }
}

impl FromIterator<Path> for Path {
    fn from_iter<I: IntoIterator<Item = Path>>(parts: I) -> Path {
        let mut whole = Path::default();
        for part in parts {
            whole.verbs.extend(part.verbs);
            whole.numbers.extend(part.numbers);
        }
        whole
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::paint::shape::point;

    #[test]
    fn a_path_prints_its_commands_and_glyphs_in_order() {
        let path = Path::at(0.0, -4.0).vertical_to(2.345).quadratic_to(point(1.0, 2.0), point(3.0, 4.0)).glyph("h6");
        assert_eq!(path.close().data(), "M0 -4V2.35Q1 2 3 4h6z");
    }

    #[test]
    fn only_paths_with_the_same_commands_are_blended() {
        let [short, long] = [10.0, 30.0].map(|y| Path::at(0.0, 0.0).vertical_to(y));
        let mut halfway = long.clone();
        halfway.blend(&short, &long, 0.5);
        assert!(short.can_blend(&long) && halfway.data() == "M0 0V20");
        assert!(!short.can_blend(&Path::at(0.0, 0.0).horizontal_to(30.0)));
        let [small, large] = [false, true].map(|is_large| Path::at(0.0, 0.0).arc_to(5.0, is_large, point(1.0, 1.0)));
        assert!(!small.can_blend(&large));
    }
}
