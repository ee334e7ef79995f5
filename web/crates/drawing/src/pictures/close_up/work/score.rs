//! The count of orders, above the picture.

use kafka_lab_picture::close_up::Work;
use kafka_lab_picture::cluster::Tone;

use super::super::drawing::Drawing;
use super::super::tight::share;
use crate::paint::shape::{Bounds, Shape, TextStyle, label, point};
use crate::paint::text::width_px;

/// Between a number and its name.
const SPACE: f64 = 6.0;
/// Around a figure on one line: the least, and the most.
const PADDING: [f64; 2] = [14.0, 70.0];

type Figure = (usize, &'static str, Tone);

/// A number stands beside its name if there is room, and else above it. Harm is the last to be left out.
pub(super) fn add(drawing: &mut Drawing, work: &Work, line: Bounds) {
    let is_shown = |(orders, _, tone): &Figure| *orders > 0 || matches!(tone, Tone::Quiet | Tone::Warning);
    let mut figures: Vec<_> = work.figures().into_iter().filter(is_shown).collect();
    let name_px = |figure: &Figure| width_px(figure.1, TextStyle::Small);
    let number_px = |figure: &Figure| width_px(&figure.0.to_string(), TextStyle::Large);
    let inline_px = |figure: &Figure| number_px(figure) + SPACE + width_px(figure.1, TextStyle::Body);
    let is_inline = figures.iter().map(|it| inline_px(it) + PADDING[0]).sum::<f64>() <= line.width;
    for spared in [Tone::Notice, Tone::Warning] {
        if figures.iter().map(|it| name_px(it) + SPACE).sum::<f64>() > line.width {
            figures.retain(|figure| figure.2 != spared);
        }
    }
    let widths: Vec<_> = figures.iter().map(|it| if is_inline { inline_px(it) } else { name_px(it) }).collect();
    let width = widths.iter().map(|width| width + PADDING[1]).sum::<f64>().min(line.width);
    let places = share(Bounds { x: line.center().x - width / 2.0, width, ..line }, &widths);
    for (figure @ &(orders, name, tone), place) in figures.iter().zip(places) {
        let class = match tone {
            Tone::Danger => "tone-danger loud",
            Tone::Warning if orders > 0 => "tone-warning",
            _ => "tone-normal",
        };
        let shape = Shape::new(format!("total/{name}"), point(place.center().x.round(), place.center().y), class);
        let (number, words) = (orders.to_string(), name.to_owned());
        drawing.add(if is_inline {
            let x = number_px(figure) + (SPACE - inline_px(figure)) / 2.0;
            let number = label(x - SPACE / 2.0, 7.0, number, "tone-fill").styled(TextStyle::Large).right_aligned();
            shape.text(number).text(label(x + SPACE / 2.0, 7.0, words, "tone-text").styled(TextStyle::Body))
        } else {
            let number = label(0.0, -1.0, number, "tone-fill").styled(TextStyle::Medium).centred();
            shape.text(number).text(label(0.0, 13.0, words, "tone-text").centred())
        });
    }
}
