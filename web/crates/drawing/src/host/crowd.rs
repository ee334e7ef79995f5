//! When very much moves at once, a canvas stands in for the scrolled plane: the same shapes, styled by the same sheet.
//!
//! Moving a record in the SVG costs the browser some 30 µs of style, layout and paint in each frame. Beyond
//! [`MOST_IN_SVG`] that is more than a frame has. The SVG catches up when the run stands still, so whatever is clicked,
//! focused and read aloud is always the SVG.

use leptos::prelude::{document, window};
use rustc_hash::FxHashMap;
use wasm_bindgen::{JsCast, JsValue};
use web_platform::dom::window_height;
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlElement, Path2d};

use super::camera::px;
use crate::animator::Animator;
use crate::paint::key::Key;
use crate::paint::painter::SVG;
use crate::paint::shape::{Anchor, Bounds, Ink, Plane, Point, Role, Shape, point, rect};
use crate::paint::viewport::Viewport;

/// Up to here the SVG moves by itself.
pub(super) const MOST_IN_SVG: usize = 120;
const SHEET_PX: u32 = 2_048;
/// The largest cell there is, with its padding.
const SPRITE_WIDTH: f64 = 58.0;
const SPRITE_HEIGHT: f64 = 50.0;
/// Around a cell on the sheet: its hairline, and what antialiasing needs.
const PAD: f64 = 2.0;
/// How far from its place a shape may reach.
const REACH: f64 = 120.0;

/// The plane is hidden for as long as this exists.
pub(super) struct Crowd {
    holder: HtmlElement,
    canvas: HtmlCanvasElement,
    pen: CanvasRenderingContext2d,
    /// The part of the picture that the canvas covers.
    covered: Bounds,
    /// The heights of the window's top and bottom in the picture, until either moves.
    window: Option<(f64, f64)>,
    /// Cells that were drawn once, side by side.
    sheet: HtmlCanvasElement,
    sheet_pen: CanvasRenderingContext2d,
    /// Where the next sprite goes on the sheet, in device pixels.
    next: Point,
    sprites: FxHashMap<Key, Sprite>,
    styles: Styles,
    /// Device pixels a CSS pixel.
    scale: f64,
}

/// A cell on the sheet.
struct Sprite {
    slot: Point,
    class: &'static str,
    inks: Vec<Ink>,
}

/// What the style sheet says of an ink.
struct Style {
    fill: String,
    fill_opacity: f64,
    stroke: String,
    stroke_width: f64,
    dash: Vec<f64>,
    font: String,
    opacity: f64,
}

type Drawn = Result<(), JsValue>;

impl Crowd {
    pub(super) fn new(holder: &HtmlElement, plane: &Element) -> Result<Self, JsValue> {
        let ((canvas, pen), (sheet, sheet_pen)) = (canvas(0)?, canvas(SHEET_PX)?);
        canvas.set_class_name("stage-crowd");
        canvas.set_attribute("aria-hidden", "true")?;
        holder.append_child(&canvas)?;
        plane.class_list().add_1("is-hidden")?;
        Ok(Crowd {
            holder: holder.clone(),
            canvas,
            pen,
            covered: Bounds::default(),
            window: None,
            sheet,
            sheet_pen,
            next: Point::default(),
            sprites: FxHashMap::default(),
            styles: Styles { plane: plane.clone(), known: Vec::new() },
            scale: window().device_pixel_ratio().max(1.0),
        })
    }

    /// Call it when the picture may have moved in the window.
    pub(super) fn forget_window(&mut self) {
        self.window = None;
    }

    fn window(&mut self) -> (f64, f64) {
        *self.window.get_or_insert_with(|| {
            let top = self.holder.get_bounding_client_rect().top();
            (-top, window_height() - top)
        })
    }

    /// The heights of the picture that the window shows, and a little more.
    pub(super) fn heights(&mut self) -> (f64, f64) {
        let (top, bottom) = self.window();
        (top - REACH, bottom + REACH)
    }

    /// Draws what the window shows of the scrolled plane.
    pub(super) fn draw(&mut self, animator: &Animator, viewport: Viewport) -> Drawn {
        let (top, bottom) = self.window();
        let [top, bottom] = [top, bottom].map(|y| y.min(viewport.height).max(0.0));
        let (seen, scale) = (rect(0.0, top, viewport.width, bottom - top), self.scale);
        if std::mem::replace(&mut self.covered, seen) != seen {
            self.canvas.set_width((seen.width * scale).ceil() as u32);
            self.canvas.set_height((seen.height * scale).ceil() as u32);
            for (property, length) in [("width", seen.width), ("height", seen.height), ("top", seen.y)] {
                self.canvas.style().set_property(property, &px(length))?;
            }
        }
        self.pen.set_transform(scale, 0.0, 0.0, scale, 0.0, 0.0)?;
        self.pen.clear_rect(0.0, 0.0, seen.width, seen.height);
        // A call into the canvas for each of a thousand adds up, so the pen is told only what changes.
        let mut alpha = f64::NAN;
        for (shape, at, opacity) in animator.shapes().filter(|(shape, ..)| shape.plane == Plane::Scrolled) {
            // On whole device pixels a sprite is copied, not resampled.
            let [x, y] = [at.x - viewport.scroll, at.y - seen.y].map(|length| (length * scale).round() / scale);
            if x < -REACH || x > seen.width + REACH || y < -REACH || y > seen.height + REACH {
                continue;
            }
            if std::mem::replace(&mut alpha, opacity).total_cmp(&opacity).is_ne() {
                self.pen.set_global_alpha(opacity);
            }
            if let Some(slot) = self.sprite(shape)? {
                self.stamp(slot, x, y)?;
            } else {
                self.pen.set_transform(scale, 0.0, 0.0, scale, x * scale, y * scale)?;
                paint(&self.pen, &mut self.styles, shape)?;
                self.pen.set_transform(scale, 0.0, 0.0, scale, 0.0, 0.0)?;
            }
        }
        Ok(())
    }

    fn stamp(&self, slot: Point, x: f64, y: f64) -> Drawn {
        let (width, height) = (SPRITE_WIDTH, SPRITE_HEIGHT);
        let (sheet_width, sheet_height) = (width * self.scale, height * self.scale);
        self.pen.draw_image_with_html_canvas_element_and_sw_and_sh_and_dx_and_dy_and_dw_and_dh(
            &self.sheet,
            slot.x,
            slot.y,
            sheet_width,
            sheet_height,
            x - PAD,
            y - PAD,
            width,
            height,
        )
    }

    /// A cell's place on the sheet, drawn there if it was not; `None` for what is no cell.
    fn sprite(&mut self, shape: &Shape) -> Result<Option<Point>, JsValue> {
        if shape.role != Role::Cell {
            return Ok(None);
        }
        if let Some(sprite) = self.sprites.get(&shape.key)
            && sprite.class == shape.class
            && sprite.inks == shape.inks
        {
            return Ok(Some(sprite.slot));
        }
        let (width, height) = ((SPRITE_WIDTH * self.scale).ceil(), (SPRITE_HEIGHT * self.scale).ceil());
        if self.next.x + width > f64::from(SHEET_PX) {
            self.next = point(0.0, self.next.y + height);
        }
        if self.next.y + height > f64::from(SHEET_PX) {
            return Ok(None);
        }
        let slot = self.next;
        self.next.x += width;
        let (x, y) = (slot.x + PAD * self.scale, slot.y + PAD * self.scale);
        self.sheet_pen.set_transform(self.scale, 0.0, 0.0, self.scale, x, y)?;
        paint(&self.sheet_pen, &mut self.styles, shape)?;
        let sprite = Sprite { slot, class: shape.class, inks: shape.inks.clone() };
        self.sprites.insert(shape.key.clone(), sprite);
        Ok(Some(slot))
    }
}

impl Drop for Crowd {
    fn drop(&mut self) {
        self.canvas.remove();
        _ = self.styles.plane.class_list().remove_1("is-hidden");
    }
}

fn canvas(size: u32) -> Result<(HtmlCanvasElement, CanvasRenderingContext2d), JsValue> {
    let canvas: HtmlCanvasElement = document().create_element("canvas")?.unchecked_into();
    canvas.set_width(size);
    canvas.set_height(size);
    let pen = canvas.get_context("2d")?.ok_or(JsValue::UNDEFINED)?.unchecked_into();
    Ok((canvas, pen))
}

struct Styles {
    plane: Element,
    /// By the shape's class, the ink's element and its two classes. There are some twenty.
    known: Vec<([&'static str; 4], Style)>,
}

impl Styles {
    /// Asks the style sheet once for each kind of ink.
    fn of(&mut self, shape_class: &'static str, ink: &Ink) -> Result<&Style, JsValue> {
        let names = match ink {
            Ink::Rect { class, .. } => [shape_class, "rect", class, ""],
            Ink::Path { class, .. } => [shape_class, "path", class, ""],
            Ink::Text(line) => [shape_class, "text", line.class, line.style.class()],
        };
        let index = self.known.iter().position(|(known, _)| *known == names).unwrap_or(self.known.len());
        if index == self.known.len() {
            self.known.push((names, probe(&self.plane, names)?));
        }
        Ok(&self.known[index].1)
    }
}

/// Puts an ink of this class into the hidden plane, asks for its style, and takes it away.
fn probe(plane: &Element, [class, tag, ink_class, text_class]: [&str; 4]) -> Result<Style, JsValue> {
    let (window, document) = (window(), document());
    let group = document.create_element_ns(Some(SVG), "g")?;
    group.set_attribute("class", &format!("shape {class}"))?;
    let element = document.create_element_ns(Some(SVG), tag)?;
    element.set_attribute("class", &format!("{text_class} {ink_class}"))?;
    group.append_child(&element)?;
    plane.append_child(&group)?;
    let group_style = window.get_computed_style(&group)?.ok_or(JsValue::UNDEFINED)?;
    let found = window.get_computed_style(&element)?.ok_or(JsValue::UNDEFINED)?;
    // The browser reads numbers already; "px" after them does not disturb it.
    let number = |value: String| Some(js_sys::parse_float(&value)).filter(|number| !number.is_nan());
    let of = |name: &str| found.get_property_value(name);
    let style = Style {
        fill: of("fill")?,
        fill_opacity: number(of("fill-opacity")?).unwrap_or(1.0),
        stroke: of("stroke")?,
        stroke_width: number(of("stroke-width")?).unwrap_or(1.0),
        dash: of("stroke-dasharray")?.split(',').filter_map(|part| number(part.trim().to_owned())).collect(),
        font: format!("{} {} {}", of("font-weight")?, of("font-size")?, of("font-family")?),
        opacity: number(group_style.get_property_value("opacity")?).unwrap_or(1.0),
    };
    group.remove();
    Ok(style)
}

/// Draws inks at the pen's place, back to front.
fn paint(pen: &CanvasRenderingContext2d, styles: &mut Styles, Shape { class, inks, .. }: &Shape) -> Drawn {
    let alpha = pen.global_alpha();
    for ink in inks {
        let style = styles.of(class, ink)?;
        match ink {
            Ink::Rect { bounds, radius, .. } => {
                pen.begin_path();
                pen.round_rect_with_f64(bounds.x, bounds.y, bounds.width, bounds.height, *radius)?;
                fill_and_stroke(pen, style, alpha, None)?;
            }
            Ink::Path { path, .. } => {
                fill_and_stroke(pen, style, alpha, Some(&Path2d::new_with_path_string(&path.data())?))?
            }
            Ink::Text(line) => {
                pen.set_font(&style.font);
                pen.set_text_align(if line.anchor == Anchor::Middle { "center" } else { line.anchor.name() });
                pen.set_fill_style_str(&style.fill);
                pen.set_global_alpha(alpha * style.opacity);
                pen.fill_text(&line.text, line.at.x, line.at.y)?;
            }
        }
        pen.set_global_alpha(alpha);
    }
    Ok(())
}

fn fill_and_stroke(pen: &CanvasRenderingContext2d, style: &Style, alpha: f64, path: Option<&Path2d>) -> Drawn {
    if style.fill != "none" {
        pen.set_fill_style_str(&style.fill);
        pen.set_global_alpha(alpha * style.opacity * style.fill_opacity);
        path.map_or_else(|| pen.fill(), |path| pen.fill_with_path_2d(path));
    }
    if style.stroke != "none" {
        pen.set_stroke_style_str(&style.stroke);
        pen.set_line_width(style.stroke_width);
        let dash: js_sys::Array = style.dash.iter().map(|part| JsValue::from_f64(*part)).collect();
        pen.set_line_dash(&dash)?;
        pen.set_global_alpha(alpha * style.opacity);
        path.map_or_else(|| pen.stroke(), |path| pen.stroke_with_path(path));
    }
    Ok(())
}
