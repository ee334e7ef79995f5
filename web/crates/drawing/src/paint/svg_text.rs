//! Shapes as SVG text: what is rendered into the pages at build time, and what the tests compare.

use crate::paint::element::{self, Element};
use crate::paint::shape::{Bounds, Plane, Shape};

/// A picture of the viewport's size, scrolled sideways to its `x`.
pub fn of_shapes(shapes: &[Shape], viewport: Bounds, label: &str) -> String {
    document(shapes, viewport, None, label)
}

/// The scrolled plane is clipped to `window`.
pub(crate) fn document(shapes: &[Shape], viewport: Bounds, window: Option<Bounds>, label: &str) -> String {
    let (width, height) = (element::number(viewport.width), element::number(viewport.height));
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"stage-svg\" width=\"{width}\" height=\"{height}\" \
         viewBox=\"0 0 {width} {height}\" role=\"img\" aria-label=\"{}\">",
        escape(label)
    );
    let hatch_id = format!("hatch-{width}");
    svg.push_str(&hatch_pattern(&hatch_id));
    plane(&mut svg, shapes, Plane::Back, &hatch_id);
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
    plane(&mut svg, shapes, Plane::Scrolled, &hatch_id);
    svg.push_str("</g></g><g>");
    plane(&mut svg, shapes, Plane::Fixed, &hatch_id);
    svg.push_str("</g></svg>");
    svg
}

/// A picture at three widths, of which the style sheet shows the one that fits.
pub(crate) fn arrangements(draw: &dyn Fn(f64) -> String) -> String {
    let arrangements = [("phone", 360.0), ("middle", 600.0), ("wide", 900.0)];
    let mut html = String::new();
    for (name, width_px) in arrangements {
        let svg = draw(width_px);
        html.push_str(&format!("<div class=\"first-picture {name}\">{svg}</div>"));
    }
    html
}

fn hatch_pattern(id: &str) -> String {
    let mut svg = String::from("<defs>");
    svg.push_str(&format!(
        "<pattern id=\"{id}\" patternUnits=\"userSpaceOnUse\" width=\"8\" height=\"8\" \
         patternTransform=\"rotate(45)\"><path class=\"hatch-line\" d=\"M1.5 0V8\"/></pattern>"
    ));
    svg.push_str("</defs>");
    svg
}

fn plane(svg: &mut String, shapes: &[Shape], plane: Plane, hatch_id: &str) {
    for shape in shapes.iter().filter(|shape| shape.plane == plane) {
        svg.push_str(&format!("<g class=\"{}\" transform=\"{}\">", shape.class, element::transform(shape.at)));
        svg.push_str(&inside(shape, hatch_id));
        svg.push_str("</g>");
    }
}

/// What is inside a shape's group. `hatch_id` names the picture's hatching pattern.
pub fn inside(shape: &Shape, hatch_id: &str) -> String {
    let mut svg = String::new();
    element::inside(shape, hatch_id).iter().for_each(|element| write(&mut svg, element));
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
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            c => escaped.push(c),
        }
    }
    escaped
}
