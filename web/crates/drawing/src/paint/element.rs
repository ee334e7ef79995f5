//! Shapes as SVG elements, still plain data: the writer prints them, the painter makes them.

use crate::paint::shape::{Bounds, Ink, Point, Shape, Target};

/// An SVG element without children.
#[derive(Clone, Debug, PartialEq)]
pub struct Element {
    pub tag: &'static str,
    pub attributes: Vec<(&'static str, String)>,
    pub text: Option<String>,
}

/// The elements inside a shape's group, back to front.
#[must_use]
pub fn inside(shape: &Shape) -> Vec<Element> {
    shape.target.iter().flat_map(of_target).chain(shape.inks.iter().map(of_ink)).collect()
}

pub(super) fn of_target(target: &Target) -> [Element; 2] {
    [Element { tag: "title", attributes: Vec::new(), text: Some(target.label.clone()) }, rect(target.hit, 0.0, "hit")]
}

/// The name of a shape that can be chosen. It has what is written on it, so that it can be asked for by voice, and
/// whatever the label adds to that.
#[must_use]
pub fn spoken(shape: &Shape, label: &str) -> String {
    let written = shape.texts().collect::<Vec<_>>().join(" ");
    let shown = words(&written);
    if shown.is_empty() || words(label).windows(shown.len()).any(|said| said == shown) {
        return label.to_owned();
    }
    // "key ada" adds nothing to "ada +50".
    let is_new = |clause: &&str| match &words(clause)[..] {
        [_, rest @ ..] if !rest.is_empty() => rest.iter().any(|word| !shown.contains(word)),
        _ => !shown.contains(clause),
    };
    let added = label.split(", ").flat_map(|clause| clause.split(": ")).filter(is_new);
    [written.as_str()].into_iter().chain(added).collect::<Vec<_>>().join(", ")
}

fn words(text: &str) -> Vec<&str> {
    let words = text.split_whitespace().map(|word| word.trim_matches([',', ':', '.', '?', '\u{b7}']));
    words.filter(|word| !word.is_empty()).collect()
}

pub(crate) fn of_ink(ink: &Ink) -> Element {
    match ink {
        Ink::Rect { bounds, radius, class } => rect(*bounds, *radius, class),
        Ink::Path { path, class } => {
            Element { tag: "path", attributes: vec![("class", (*class).to_owned()), ("d", path.data())], text: None }
        }
        Ink::Text(line) => Element {
            tag: "text",
            attributes: vec![
                ("class", format!("{} {}", line.style.class(), line.class)),
                ("x", number(line.at.x)),
                ("y", number(line.at.y)),
                ("text-anchor", line.anchor.name().to_owned()),
            ],
            text: Some(line.text.clone()),
        },
    }
}

fn rect(bounds: Bounds, radius: f64, class: &str) -> Element {
    let mut attributes = vec![
        ("class", class.to_owned()),
        ("x", number(bounds.x)),
        ("y", number(bounds.y)),
        ("width", number(bounds.width)),
        ("height", number(bounds.height)),
    ];
    if radius > 0.0 {
        attributes.push(("rx", number(radius)));
    }
    Element { tag: "rect", attributes, text: None }
}

/// The attribute that puts a group at its place.
#[must_use]
pub fn transform(at: Point) -> String {
    format!("translate({} {})", number(at.x), number(at.y))
}

/// At most two decimals, none where none are needed.
#[must_use]
pub fn number(value: f64) -> String {
    let mut text = String::with_capacity(8);
    write_number(&mut text, value);
    text
}

pub(super) fn write_number(out: &mut String, value: f64) {
    // By whole numbers: the wasm needs no printing of floats then.
    #[expect(clippy::cast_possible_truncation, reason = "a place on a screen; `as` saturates")]
    let hundredths = (value * 100.0).round() as i64;
    if hundredths < 0 {
        out.push('-');
    }
    let mut rest = hundredths.unsigned_abs();
    let mut unit = 10_u64.pow(rest.max(100).ilog10());
    while unit >= 100 || rest > 0 {
        if unit == 10 {
            out.push('.');
        }
        out.push(char::from(b'0' + (rest / unit) as u8));
        (rest, unit) = (rest % unit, unit / 10);
    }
}

#[cfg(test)]
mod tests {
    use super::number;

    #[test]
    fn numbers_have_at_most_two_decimals_and_no_needless_zero() {
        let printed = [0.0, -0.0, 1.0, -1.5, 0.25, 12.345, -0.001, 1e3, -7.05].map(number);
        assert_eq!(printed, ["0", "0", "1", "-1.5", "0.25", "12.35", "0", "1000", "-7.05"]);
    }
}
