//! Copies the page's pictures into one standalone SVG.
//!
//! It reads the document instead of a frame, so the copy has the reader's theme and scroll position, and any messages
//! in flight. Computed styles become attributes, which drawing programs support better than style sheets.

use leptos::prelude::{document, window};
use wasm_bindgen::JsCast;
use web_sys::{DomRect, Element};

use web_drawing::paint::element::number;
use web_drawing::paint::svg_text::escape;
use web_platform::dom::find_all;

const PICTURES: &str = ".stage-canvas, .cluster-canvas, .design-canvas";
const PANELS: &str = ".player-side, .compare-side";
const HEADINGS: &str = ".player-title, .compare-name";
const CAPTIONS: &str = ".stage-caption, .cluster-caption";
const DESCRIPTIONS: &str = ".stage-words, .cluster-description";

const GEOMETRY: &str = "x y dx dy x1 y1 x2 y2 cx cy r rx ry width height d points transform textLength lengthAdjust";
/// Inherited properties, which are only written where they differ from the parent's.
const INHERITED: &str = "fill fill-opacity stroke stroke-width stroke-opacity stroke-dasharray stroke-linecap \
    stroke-linejoin paint-order font-family font-size font-style font-weight text-anchor dominant-baseline visibility \
    text-rendering";

const MARGIN_PX: f64 = 16.0;
const TEXT_PX: f64 = 18.0;
const LINE_PX: f64 = 25.0;
/// A generous average for the serif, for wrapping lines.
const CHARACTER_PX: f64 = 9.5;

#[derive(Clone, Debug)]
pub(super) struct Picture {
    width: f64,
    height: f64,
    markup: String,
}

struct Panel {
    bounds: DomRect,
    heading: Vec<String>,
    caption: Vec<String>,
    markup: String,
}

impl Picture {
    /// Every picture that is displayed, side by side. `None` if there are none.
    pub(super) fn capture() -> Option<Picture> {
        Picture::of(PICTURES)
    }

    pub(super) fn of(selector: &str) -> Option<Picture> {
        let root = document().document_element()?;
        let panels: Vec<_> = find_all(&root, selector).iter().filter_map(Panel::capture).collect();
        let top = MARGIN_PX + panels.iter().map(|panel| panel.heading.len()).max()? as f64 * LINE_PX;
        let [background, ink, serif] = ["--stage", "--ink", "--serif"].map(|name| escape(&style(&root, name)));
        let mut markup = format!(r#"<rect width="100%" height="100%" fill="{background}"/>"#);
        let (mut width, mut height) = (0.0, 0.0_f64);
        for panel in panels {
            let (x, bottom) = (number(width + panel.bounds.width() / 2.0), top + panel.bounds.height());
            markup += &format!(r#"<g transform="translate({} {})">{}</g>"#, number(width), number(top), panel.markup);
            let font = format!(r#"fill="{ink}" font-family="{serif}" font-size="{}""#, number(TEXT_PX));
            let texts =
                [(&panel.heading, 0.0, r#"font-weight="600""#), (&panel.caption, bottom, r#"font-style="italic""#)];
            for (lines, from, emphasis) in texts {
                for (index, line) in lines.iter().enumerate() {
                    let (y, line) = (number(from + (index + 1) as f64 * LINE_PX), escape(line));
                    markup += &format!(r#"<text x="{x}" y="{y}" text-anchor="middle" {font} {emphasis}>{line}</text>"#);
                }
            }
            width += panel.bounds.width();
            height = height.max(bottom + panel.caption.len() as f64 * LINE_PX + MARGIN_PX);
        }
        Some(Picture { width, height, markup })
    }

    pub(super) fn to_svg(&self, title: &str, font_css: &str) -> String {
        let (width, height) = (number(self.width.ceil()), number(self.height.ceil()));
        let svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
             viewBox=\"0 0 {width} {height}\" role=\"img\"><title>{}</title><style>{}</style>{}</svg>\n",
            escape(title),
            escape(font_css),
            self.markup
        );
        // A record's key may contain characters that XML forbids.
        svg.replace(|c: char| c.is_control() && c != '\n', " ")
    }
}

impl Panel {
    fn capture(picture: &Element) -> Option<Panel> {
        let planes = if picture.tag_name() == "svg" { vec![picture.clone()] } else { find_all(picture, "svg") };
        // The whole picture, even where its box scrolls it.
        let whole = picture.query_selector(".picture").ok()?.or_else(|| planes.last().cloned())?;
        let bounds = Some(whole.get_bounding_client_rect()).filter(|bounds| bounds.width() > 0.0)?;
        let text = |ancestor, selector| {
            let element = picture.closest(ancestor).ok()??.query_selector(selector).ok()??;
            let is_shown = style(&element, "display") != "none" && style(&element, "visibility") == "visible";
            element.text_content().filter(|text| is_shown && !text.trim().is_empty())
        };
        let columns = ((bounds.width() - 2.0 * MARGIN_PX) / CHARACTER_PX) as usize;
        let heading = text(PANELS, HEADINGS);
        let caption = text("figure", CAPTIONS).or_else(|| text(PANELS, ".player-findings li"));
        let [heading, caption] = [heading, caption].map(|text| wrap(&text.unwrap_or_default(), columns));
        let mut markup = format!("<desc>{}</desc>", escape(&text("figure", DESCRIPTIONS).unwrap_or_default()));
        markup.extend(planes.iter().filter_map(|plane| copy_plane(plane, &bounds)));
        Some(Panel { bounds, heading, caption, markup })
    }
}

/// The outer `<svg>` clips the plane as its parent does, and the inner one scrolls and scales it.
fn copy_plane(plane: &Element, panel: &DomRect) -> Option<String> {
    let bounds = Some(plane.get_bounding_client_rect()).filter(|bounds| bounds.height() > 0.0)?;
    let scroller = plane.closest(".stage-scroll").ok()?;
    let (left, right) = scroller.map(|scroller| side_insets(&style(&scroller, "clip-path"))).unwrap_or_default();
    let (view_box, width, height) = match plane.get_attribute("viewBox") {
        Some(view_box) => (view_box, bounds.width(), bounds.height()),
        // A host's plane is one unit wide, and its shapes overflow it.
        None => {
            let (width, height, scale) = (panel.right() - bounds.x(), panel.height(), bounds.width());
            (format!("0 0 {} {}", number(width / scale), number(height / scale)), width, height)
        }
    };
    let [clip_x, clip_width, x, width, height] =
        [left, panel.width() - left - right, bounds.x() - panel.x() - left, width, height].map(number);
    let mut svg = format!(r#"<svg x="{clip_x}" width="{clip_width}" height="{height}">"#);
    svg += &format!(r#"<svg x="{x}" width="{width}" height="{height}" viewBox="{view_box}""#);
    copy_contents(&mut svg, plane, &[]);
    Some(svg + "</svg></svg>")
}

/// Finishes an open tag with the element's styles, and then adds its children.
fn copy_contents(svg: &mut String, element: &Element, inherited: &[String]) {
    let computed = window().get_computed_style(element).ok().flatten();
    let value = |name| computed.as_ref().and_then(|style| style.get_property_value(name).ok()).unwrap_or_default();
    let values: Vec<_> = INHERITED.split(' ').map(value).collect();
    for (index, (name, value)) in INHERITED.split(' ').zip(&values).enumerate() {
        // A whole plane is only hidden while a canvas stands in for it.
        if inherited.get(index) != Some(value) && !(inherited.is_empty() && name == "visibility") {
            attribute(svg, name, portable(value));
        }
    }
    if value("opacity") != "1" {
        attribute(svg, "opacity", &value("opacity"));
    }
    svg.push('>');
    for node in std::iter::successors(element.first_child(), web_sys::Node::next_sibling) {
        if let Some(text) = node.dyn_ref::<web_sys::Text>() {
            *svg += &escape(&text.data());
        } else if let Some(child) = node.dyn_ref::<Element>().filter(|child| style(child, "display") != "none") {
            *svg += &format!("<{}", child.tag_name());
            let names = child.get_attribute_names().into_iter().filter_map(|name| name.as_string());
            for name in names.filter(|name| GEOMETRY.split(' ').any(|known| known == name)) {
                attribute(svg, &name, &child.get_attribute(&name).unwrap_or_default());
            }
            copy_contents(svg, child, &values);
            *svg += &format!("</{}>", child.tag_name());
        }
    }
}

/// Some programs paint transparent black as black.
fn portable(value: &str) -> &str {
    if value.ends_with("(0, 0, 0, 0)") { "none" } else { value }
}

fn attribute(svg: &mut String, name: &str, value: &str) {
    *svg += &format!(" {name}=\"{}\"", escape(value));
}

fn style(element: &Element, property: &str) -> String {
    let computed = window().get_computed_style(element).ok().flatten();
    computed.and_then(|style| style.get_property_value(property).ok()).unwrap_or_default()
}

/// The left and right of a CSS `inset()`, in whole pixels.
fn side_insets(clip_path: &str) -> (f64, f64) {
    let whole = |length: &str| length.split(['.', 'p']).next()?.parse::<i32>().ok().map(f64::from);
    let sides: Vec<_> = clip_path.trim_start_matches("inset(").split(' ').filter_map(whole).collect();
    let right = sides.get(1).or(sides.first()).copied().unwrap_or_default();
    (sides.get(3).copied().unwrap_or(right), right)
}

fn wrap(text: &str, columns: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_ascii_whitespace() {
        match lines.last_mut().filter(|line| line.chars().count() + word.chars().count() < columns) {
            Some(line) => line.extend([" ", word]),
            None => lines.push(word.to_owned()),
        }
    }
    lines
}
