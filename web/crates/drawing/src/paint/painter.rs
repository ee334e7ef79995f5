//! Writes shapes into the document's SVG: by key, only what differs, and a place without any string.

use std::cell::Cell;
use std::collections::HashMap;
use std::mem;

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, HtmlElement, SvgElement, SvgGraphicsElement, SvgTransform, SvgsvgElement};

use super::viewport::Viewport;
use crate::paint::by_key::{Index, index};
use crate::paint::element;
use crate::paint::shape::{Plane, Point, SLIDER_KEY, Shape};
use crate::paint::subject::Subject;

const SVG: &str = "http://www.w3.org/2000/svg";

/// A shape as it stands in the document.
struct Node {
    group: SvgElement,
    /// The group's translation; writing it needs neither text nor parsing.
    place: SvgTransform,
    /// As it was written last: the browser lays out again what is written to, also where it is the same.
    at: Cell<(f32, f32)>,
    shape: Shape,
    opacity: f64,
    /// As its class says.
    is_selected: bool,
    is_copy: bool,
}

/// The planes of a stage in the document.
pub struct Painter {
    document: Document,
    /// Holds the scrolled plane; its `scrollLeft` is the stage's scroll.
    pub scroller: HtmlElement,
    pub scrolled: SvgsvgElement,
    fixed: SvgsvgElement,
    back: SvgsvgElement,
    nodes: HashMap<String, Node>,
    /// The keys of each plane's groups, as they stand in the document, which is not asked: that is dear.
    order: [Vec<String>; 3],
    hatch_id: String,
    /// The one thing that the Tab key reaches.
    stop: Option<String>,
    selected: Option<Subject>,
}

/// What the document refused; there is nothing to be done about it but not to draw.
type Written = Result<(), JsValue>;

impl Painter {
    /// Empties `canvas` and puts the planes into it. `id` tells the stages of a page apart.
    pub fn new(canvas: &HtmlElement, id: u32) -> Result<Self, JsValue> {
        let document = canvas.owner_document().ok_or_else(|| JsValue::from_str("a canvas outside of a document"))?;
        canvas.set_text_content(None);
        let scroller: HtmlElement = document.create_element("div")?.unchecked_into();
        scroller.set_class_name("stage-scroll");
        let hatch_id = format!("hatch-of-{id}");
        let scrolled = plane(&document, "stage-svg scrolled")?;
        let fixed = plane(&document, "stage-svg fixed")?;
        let hatching = hatching(&document, &hatch_id)?;
        scrolled.append_child(&hatching)?;
        scroller.append_child(&scrolled)?;
        let back = plane(&document, "stage-back")?;
        back.set_attribute("height", "0")?;
        canvas.append_child(&back)?;
        canvas.append_child(&scroller)?;
        canvas.append_child(&fixed)?;
        let nodes = HashMap::new();
        let order = Default::default();
        Ok(Painter { document, scroller, scrolled, fixed, back, nodes, order, hatch_id, stop: None, selected: None })
    }

    /// Sizes and scales the planes, and clips the logs to the inside of their brokers.
    pub fn resize(&self, viewport: Viewport) -> Written {
        let (number, Viewport { scale, width, height, content_width, .. }) = (element::number, viewport);
        for (plane, width) in [(&self.scrolled, content_width), (&self.fixed, width), (&self.back, width)] {
            plane.set_attribute("viewBox", &format!("0 0 {} {}", number(width / scale), number(height / scale)))?;
            plane.set_attribute("width", &number(width))?;
            plane.set_attribute("height", &number(height))?;
        }
        let [left, right] = viewport.insets.map(number);
        self.scroller.style().set_property("clip-path", &format!("inset(0 {right}px 0 {left}px)"))
    }

    fn plane(&self, plane: Plane) -> &SvgsvgElement {
        match plane {
            Plane::Scrolled => &self.scrolled,
            Plane::Fixed => &self.fixed,
            Plane::Back => &self.back,
        }
    }

    pub fn set_size(&self, width_px: f64, height_px: f64) -> Written {
        for plane in [&self.scrolled, &self.fixed] {
            plane.set_attribute("width", &element::number(width_px))?;
            plane.set_attribute("height", &element::number(height_px))?;
        }
        Ok(())
    }

    pub fn set_scaled_size(&self, width: f64, height: f64, scale: f64) -> Written {
        let view_box = format!("0 0 {} {}", element::number(width), element::number(height));
        [&self.scrolled, &self.fixed].into_iter().try_for_each(|plane| plane.set_attribute("viewBox", &view_box))?;
        self.set_size(width * scale, height * scale)
    }

    /// Makes what is missing, in order. What is no longer wanted stays until [`Painter::forget_others`].
    pub fn add(&mut self, shapes: &[Shape]) -> Written {
        self.add_to(Plane::Back, shapes)?;
        self.add_to(Plane::Scrolled, shapes)?;
        self.add_to(Plane::Fixed, shapes)
    }

    fn add_to(&mut self, plane: Plane, shapes: &[Shape]) -> Written {
        let on_plane = || shapes.iter().filter(|shape| shape.plane == plane);
        let wanted = index(on_plane().map(|shape| &shape.key));
        let mut order = Vec::with_capacity(wanted.len());
        let mut stood = mem::take(&mut self.order[plane as usize]).into_iter().peekable();
        // Keys that have been put further to the front than where they stood.
        let mut moved: Vec<String> = Vec::new();
        for shape in on_plane() {
            while let Some(other) = stood.next_if(|key| !wanted.contains_key(key.as_str()) || moved.contains(key)) {
                if !moved.contains(&other) {
                    order.push(other);
                }
            }
            if let Some(same) = stood.next_if(|key| *key == shape.key) {
                order.push(same);
                continue;
            }
            let next = stood.peek().and_then(|key| self.nodes.get(key)).map(|node| node.group.clone());
            if self.nodes.contains_key(&shape.key) {
                moved.push(shape.key.clone());
            }
            let group = self.group_of(shape)?;
            let element = self.plane(plane);
            element.insert_before(&group, next.as_ref().map(AsRef::as_ref))?;
            order.push(shape.key.clone());
        }
        order.extend(stood.filter(|key| !moved.contains(key)));
        self.order[plane as usize] = order;
        Ok(())
    }

    /// The group of a shape, made if it is not on its plane yet.
    fn group_of(&mut self, shape: &Shape) -> Result<SvgElement, JsValue> {
        if let Some(node) = self.nodes.get(&shape.key).filter(|node| node.shape.plane == shape.plane) {
            return Ok(node.group.clone());
        }
        let plane = self.plane(shape.plane);
        let node = make(&self.document, plane, shape, &self.hatch_id)?;
        let group = node.group.clone();
        if let Some(old) = self.nodes.insert(shape.key.clone(), node) {
            old.group.remove();
            self.order[old.shape.plane as usize].retain(|key| *key != shape.key);
        }
        Ok(group)
    }

    /// Gives every shape its form and what is said of it; places are written by [`Painter::place`].
    pub fn form<'a>(&mut self, shapes: impl IntoIterator<Item = &'a Shape>) -> Written {
        for shape in shapes {
            let Some(node) = self.nodes.get_mut(&shape.key) else { continue };
            node.shape.at = shape.at;
            if node.shape == *shape {
                continue;
            }
            if node.shape.class != shape.class {
                node.group.set_attribute("class", &format!("shape {}", shape.class))?;
                (node.is_selected, node.is_copy) = (false, false);
            }
            if node.shape.target != shape.target || shape.target.is_some() && node.shape.texts().ne(shape.texts()) {
                describe(&node.group, shape, self.stop.as_deref() == Some(&shape.key))?;
            }
            patch(&self.document, node, shape, &self.hatch_id)?;
            node.shape.clone_from(shape);
        }
        self.mark_selected()
    }

    /// Puts a shape at a place.
    pub fn place(&self, key: &str, at: Point) -> Written {
        let Some(node) = self.nodes.get(key) else { return Ok(()) };
        #[expect(clippy::cast_possible_truncation, reason = "SVG's numbers are single floats")]
        let at = (at.x as f32, at.y as f32);
        if node.at.replace(at) == at {
            return Ok(());
        }
        node.place.set_translate(at.0, at.1)
    }

    pub fn fade(&mut self, key: &str, opacity: f64) -> Written {
        let Some(node) = self.nodes.get_mut(key) else { return Ok(()) };
        if (node.opacity - opacity).abs() < 0.01 && opacity < 1.0 {
            return Ok(());
        }
        if opacity >= 1.0 {
            if node.opacity < 1.0 {
                node.group.remove_attribute("opacity")?;
            }
        } else {
            node.group.set_attribute("opacity", &element::number(opacity))?;
        }
        node.opacity = opacity;
        Ok(())
    }

    /// Takes away what is not among these shapes.
    pub fn forget_others(&mut self, shapes: &[Shape]) {
        let wanted = index(shapes.iter().map(|shape| &shape.key));
        for plane in [Plane::Back, Plane::Scrolled, Plane::Fixed] {
            self.keep(plane, &wanted);
        }
    }

    /// Brings the fixed planes up to date, and leaves the scrolled one as it is.
    pub fn renew_fixed(&mut self, shapes: &[Shape]) -> Written {
        self.show(Plane::Back, shapes)?;
        self.show(Plane::Fixed, shapes)
    }

    /// Brings one plane up to date at once, and leaves the others as they are.
    pub fn show(&mut self, plane: Plane, shapes: &[Shape]) -> Written {
        let on_plane = || shapes.iter().filter(|shape| shape.plane == plane);
        if on_plane().map(|shape| &shape.key).ne(&self.order[plane as usize]) {
            self.add_to(plane, shapes)?;
            self.keep(plane, &index(on_plane().map(|shape| &shape.key)));
        }
        self.form(on_plane())?;
        on_plane().try_for_each(|shape| self.place(&shape.key, shape.at))
    }

    /// Removes a plane's other shapes.
    fn keep(&mut self, plane: Plane, wanted: &Index<'_>) {
        let unwanted = self.order[plane as usize].extract_if(.., |key| !wanted.contains_key(key.as_str()));
        unwanted.filter_map(|key| self.nodes.remove(&key)).for_each(|node| node.group.remove());
    }

    /// The shape of a key, as it was last given its form.
    pub fn shape(&self, key: &str) -> Option<&Shape> {
        self.nodes.get(key).map(|node| &node.shape)
    }

    /// The group of a key, to be focused or captured.
    pub fn group(&self, key: &str) -> Option<&SvgElement> {
        self.nodes.get(key).map(|node| &node.group)
    }

    /// Makes one shape the only one that Tab reaches.
    pub fn set_stop(&mut self, key: Option<String>) -> Written {
        if self.stop == key {
            return Ok(());
        }
        if let Some(node) = self.stop.as_ref().and_then(|key| self.nodes.get(key)) {
            node.group.set_attribute("tabindex", "-1")?;
        }
        if let Some(node) = key.as_ref().and_then(|key| self.nodes.get(key)) {
            node.group.set_attribute("tabindex", "0")?;
        }
        self.stop = key;
        Ok(())
    }

    pub fn stop(&self) -> Option<&str> {
        self.stop.as_deref()
    }

    pub fn select(&mut self, subject: Option<Subject>) -> Written {
        self.selected = subject;
        self.mark_selected()
    }

    pub fn selected(&self) -> Option<&Subject> {
        self.selected.as_ref()
    }

    fn mark_selected(&mut self) -> Written {
        let is_chosen =
            |shape: &Shape| shape.target.as_ref().is_some_and(|it| self.selected.as_ref() == Some(&it.subject));
        // A record's copies light up with it.
        let record = self
            .selected
            .as_ref()
            .and_then(|_| Some(self.nodes.values().find(|it| is_chosen(&it.shape))?.shape.records.first()?.0));
        for node in self.nodes.values_mut() {
            let (is_selected, is_copy) =
                (is_chosen(&node.shape), node.shape.records.iter().any(|it| Some(it.0) == record));
            if mem::replace(&mut node.is_copy, is_copy) != is_copy {
                node.group.class_list().toggle_with_force("is-copy", is_copy)?;
            }
            if node.is_selected != is_selected {
                node.group.class_list().toggle_with_force("is-selected", is_selected)?;
                node.is_selected = is_selected;
            }
        }
        Ok(())
    }
}

fn plane(document: &Document, class: &str) -> Result<SvgsvgElement, JsValue> {
    let svg: SvgsvgElement = document.create_element_ns(Some(SVG), "svg")?.unchecked_into();
    svg.set_attribute("class", class)?;
    // Without this, Orca says nothing when Tab moves into the picture. The surrounding element has the label.
    svg.set_attribute("role", "none")?;
    Ok(svg)
}

fn hatching(document: &Document, id: &str) -> Result<Element, JsValue> {
    let defs = document.create_element_ns(Some(SVG), "defs")?;
    let pattern = document.create_element_ns(Some(SVG), "pattern")?;
    for (name, value) in [
        ("id", id),
        ("patternUnits", "userSpaceOnUse"),
        ("width", "8"),
        ("height", "8"),
        ("patternTransform", "rotate(45)"),
    ] {
        pattern.set_attribute(name, value)?;
    }
    let line = document.create_element_ns(Some(SVG), "path")?;
    line.set_attribute("class", "hatch-line")?;
    line.set_attribute("d", "M1.5 0V8")?;
    pattern.append_child(&line)?;
    defs.append_child(&pattern)?;
    Ok(defs)
}

fn make(document: &Document, plane: &SvgsvgElement, shape: &Shape, hatch_id: &str) -> Result<Node, JsValue> {
    let group: SvgElement = document.create_element_ns(Some(SVG), "g")?.unchecked_into();
    group.set_attribute("data-key", &shape.key)?;
    group.set_attribute("class", &format!("shape {}", shape.class))?;
    describe(&group, shape, false)?;
    append(document, &group, &element::inside(shape, hatch_id))?;
    let transforms = group.unchecked_ref::<SvgGraphicsElement>().transform().base_val();
    let place = transforms.initialize(&plane.create_svg_transform())?;
    #[expect(clippy::cast_possible_truncation, reason = "SVG's numbers are single floats")]
    let (x, y) = (shape.at.x as f32, shape.at.y as f32);
    place.set_translate(x, y)?;
    Ok(Node {
        group,
        place,
        at: Cell::new((x, y)),
        shape: shape.clone(),
        opacity: 1.0,
        is_selected: false,
        is_copy: false,
    })
}

/// Writes what assistive technology is told. Tab reaches the shape if it `is_stop`.
fn describe(group: &SvgElement, shape: &Shape, is_stop: bool) -> Written {
    if let Some(target) = &shape.target {
        let is_slider = shape.key == SLIDER_KEY;
        let (role, tabindex) =
            (if is_slider { "slider" } else { "button" }, if is_slider || is_stop { "0" } else { "-1" });
        group.remove_attribute("aria-hidden")?;
        group.set_attribute("role", role)?;
        group.set_attribute("tabindex", tabindex)?;
        group.set_attribute("data-label", &target.label)?;
        group.set_attribute("aria-label", &element::spoken(shape, &target.label))?;
    } else {
        ["tabindex", "role", "aria-label"].into_iter().try_for_each(|name| group.remove_attribute(name))?;
        group.set_attribute("aria-hidden", "true")?;
    }
    Ok(())
}

/// Reuses a shape's elements up to the first one of another kind. New text is especially costly to lay out.
fn patch(document: &Document, node: &Node, shape: &Shape, hatch_id: &str) -> Written {
    if node.shape.target.is_some() != shape.target.is_some() {
        node.group.set_text_content(None);
        return append(document, &node.group, &element::inside(shape, hatch_id));
    }
    let (mut next, mut reused) = (node.group.first_element_child(), 0);
    let [old, new] = [&node.shape, shape].map(|it| it.target.iter().flat_map(element::of_target));
    for (old, new) in old.zip(new) {
        let Some(child) = &next else { break };
        rewrite(child, &old, &new)?;
        next = child.next_element_sibling();
    }
    for (old, new) in node.shape.inks.iter().zip(&shape.inks) {
        let Some(child) = &next else { break };
        if old != new && !rewrite(child, &element::of_ink(old, hatch_id), &element::of_ink(new, hatch_id))? {
            break;
        }
        (next, reused) = (child.next_element_sibling(), reused + 1);
    }
    let mut unused = next.map(web_sys::Node::from);
    while let Some(child) = unused {
        unused = child.next_sibling();
        node.group.remove_child(&child)?;
    }
    let added: Vec<_> = shape.inks[reused..].iter().map(|ink| element::of_ink(ink, hatch_id)).collect();
    append(document, &node.group, &added)
}

/// Writes the differences, or returns false if `new` needs another kind of element.
fn rewrite(child: &Element, old: &element::Element, new: &element::Element) -> Result<bool, JsValue> {
    let same_names = old.attributes.iter().map(|(name, _)| name).eq(new.attributes.iter().map(|(name, _)| name));
    if old.tag != new.tag || !same_names {
        return Ok(false);
    }
    for ((name, value), _) in new.attributes.iter().zip(&old.attributes).filter(|(new, old)| new != old) {
        child.set_attribute(name, value)?;
    }
    if old.text != new.text {
        // A translator may have wrapped the text.
        match child.first_child().filter(|text| text.node_type() == web_sys::Node::TEXT_NODE) {
            Some(text) => text.set_node_value(new.text.as_deref()),
            None => child.set_text_content(new.text.as_deref()),
        }
    }
    Ok(true)
}

fn append(document: &Document, group: &SvgElement, parts: &[element::Element]) -> Written {
    for part in parts {
        let element = document.create_element_ns(Some(SVG), part.tag)?;
        for (name, value) in &part.attributes {
            element.set_attribute(name, value)?;
        }
        if let Some(text) = &part.text {
            element.set_text_content(Some(text));
        }
        group.append_child(&element)?;
        // As in `svg_text`: two texts are two words.
        if part.tag == "text" {
            group.append_child(&document.create_text_node(" "))?;
        }
    }
    Ok(())
}
