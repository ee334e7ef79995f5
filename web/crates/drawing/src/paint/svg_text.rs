//! Shapes as SVG text: what is rendered into the pages at build time, and what the tests compare.

use crate::paint::element::{self, Element};
use crate::paint::shape::{Bounds, Plane, Shape};

/// A picture of the viewport's size, scrolled sideways to its `x`.
pub fn of_shapes(shapes: &[Shape], viewport: Bounds, label: &str) -> String {
    document(shapes, viewport, None, label)
}

/// The scrolled plane is clipped to `window`.
pub(crate) fn document(shapes: &[Shape], viewport: Bounds, window: Option<Bounds>, label: &str) -> String {
    let (height, mut svg) = (element::number(viewport.height), String::new());
    plane(&mut svg, shapes, Plane::Back);
    svg.push_str(&window.map_or_else(
        || "<g>".to_owned(),
        |window| {
            let (x, width) = (element::number(window.x), element::number(window.width));
            let id = format!("logs-{x}-{width}-{height}");
            let clip = format!("<rect x=\"{x}\" width=\"{width}\" height=\"{height}\"/>");
            format!("<clipPath id=\"{id}\">{clip}</clipPath><g clip-path=\"url(#{id})\">")
        },
    ));
    svg.push_str(&format!("<g transform=\"translate(-{} 0)\">", element::number(viewport.x)));
    plane(&mut svg, shapes, Plane::Scrolled);
    svg.push_str("</g></g><g>");
    plane(&mut svg, shapes, Plane::Fixed);
    svg.push_str("</g>");
    around(&svg, viewport.width, viewport.height, label)
}

/// The `<svg>` element with this inside.
pub(crate) fn around(inside: &str, width: f64, height: f64, label: &str) -> String {
    let (width, height) = (element::number(width), element::number(height));
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"stage-svg\" width=\"{width}\" height=\"{height}\" \
         viewBox=\"0 0 {width} {height}\" role=\"img\" aria-label=\"{}\">{inside}</svg>",
        escape(label)
    )
}

fn plane(svg: &mut String, shapes: &[Shape], plane: Plane) {
    for shape in shapes.iter().filter(|shape| shape.plane == plane) {
        svg.push_str(&format!("<g class=\"{}\" transform=\"{}\">", shape.class, element::transform(shape.at)));
        svg.push_str(&inside(shape));
        svg.push_str("</g>");
    }
}

/// What is inside a shape's group.
pub fn inside(shape: &Shape) -> String {
    let mut svg = String::new();
    element::inside(shape).iter().for_each(|element| write(&mut svg, element));
    svg
}

fn write(svg: &mut String, element: &Element) {
    svg.push('<');
    svg.push_str(element.tag);
    for (name, value) in &element.attributes {
        svg.push_str(&format!(" {name}=\"{}\"", escape(value)));
    }
    match &element.text {
        // Two texts are two words, also for who reads them without seeing where they stand.
        Some(text) => svg.push_str(&format!(">{}</{}> ", escape(text), element.tag)),
        None => svg.push_str("/>"),
    }
}

/// For text and for attribute values in double quotes.
pub fn escape(text: &str) -> String {
    html_escape::encode_double_quoted_attribute(text).into_owned()
}
