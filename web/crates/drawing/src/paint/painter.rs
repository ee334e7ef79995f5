//! Writes shapes into the document's SVG: by key, only what differs, and a place without any string.

use std::mem;

use leptos::prelude::document;
use rustc_hash::{FxHashMap, FxHashSet};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, SvgElement, SvgGraphicsElement, SvgTransform, SvgsvgElement};

use super::element;
use super::key::Key;
use super::shape::{Plane, Point, Role, Shape};
use super::subject::Subject;

pub(crate) const SVG: &str = "http://www.w3.org/2000/svg";

/// A shape as it stands in the document.
struct Node {
    group: SvgElement,
    /// The group's translation; writing it needs neither text nor parsing.
    place: SvgTransform,
    /// As it was written last: the browser lays out again what is written to, also where it is the same.
    at: (f32, f32),
    shape: Shape,
    opacity: f64,
    /// As its class says.
    is_selected: bool,
    is_copy: bool,
}

/// Outside the host, it gives access to the elements, the selection and the Tab stop.
pub struct Painter {
    document: Document,
    /// In the order of [`Plane::ALL`].
    planes: [SvgsvgElement; 3],
    nodes: FxHashMap<Key, Node>,
    /// The keys of each plane's groups, as they stand in the document, which is not asked: that is dear.
    order: [Vec<Key>; 3],
    /// The one thing that the Tab key reaches.
    stop: Option<Key>,
    selected: Option<Subject>,
    /// The classes agree with the selection.
    is_marked: bool,
}

/// What the document refused; there is nothing to be done about it but not to draw.
type Written = Result<(), JsValue>;

impl Painter {
    pub(crate) fn new(planes: [SvgsvgElement; 3]) -> Self {
        let (nodes, order) = Default::default();
        Painter { document: document(), planes, nodes, order, stop: None, selected: None, is_marked: true }
    }

    pub(crate) fn plane(&self, plane: Plane) -> &SvgsvgElement {
        &self.planes[plane as usize]
    }

    /// Puts a plane's shapes in order, and makes those that are missing. Others stay until they are pruned.
    pub(crate) fn arrange(&mut self, plane: Plane, shapes: &[Shape]) -> Written {
        let on_plane = || shapes.iter().filter(|shape| shape.plane == plane && !matches!(shape.role, Role::Slot(_)));
        let wanted: FxHashSet<&Key> = on_plane().map(|shape| &shape.key).collect();
        let mut order = Vec::with_capacity(wanted.len());
        let mut stood = mem::take(&mut self.order[plane as usize]).into_iter().peekable();
        // Keys that have been put further to the front than where they stood.
        let mut moved: Vec<Key> = Vec::new();
        for shape in on_plane() {
            while let Some(other) = stood.next_if(|key| !wanted.contains(key) || moved.contains(key)) {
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
            self.plane(plane).insert_before(&group, next.as_ref().map(AsRef::as_ref))?;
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
        let node = make(&self.document, self.plane(shape.plane), shape, self.stop.as_ref() == Some(&shape.key))?;
        let group = node.group.clone();
        if let Some(old) = self.nodes.insert(shape.key.clone(), node) {
            old.group.remove();
            self.order[old.shape.plane as usize].retain(|key| *key != shape.key);
        }
        self.is_marked &= self.selected.is_none();
        Ok(group)
    }

    /// Removes a plane's other shapes.
    pub(crate) fn prune(&mut self, plane: Plane, shapes: &[Shape]) {
        let wanted: FxHashSet<&Key> = shapes.iter().filter(|shape| shape.plane == plane).map(|it| &it.key).collect();
        let unwanted = self.order[plane as usize].extract_if(.., |key| !wanted.contains(key));
        for node in unwanted.filter_map(|key| self.nodes.remove(&key)) {
            node.group.remove();
        }
        self.is_marked &= self.selected.is_none();
    }

    /// Gives a shape its form, and what is said of it.
    pub(crate) fn form(&mut self, shape: &Shape) -> Written {
        let Some(node) = self.nodes.get_mut(&shape.key) else { return Ok(()) };
        node.shape.at = shape.at;
        if node.shape == *shape {
            return Ok(());
        }
        if node.shape.class != shape.class {
            node.group.set_attribute("class", &format!("shape {}", shape.class))?;
            (node.is_selected, node.is_copy) = (false, false);
        }
        if node.shape.target != shape.target || shape.target.is_some() && node.shape.texts().ne(shape.texts()) {
            describe(&node.group, shape, self.stop.as_ref() == Some(&shape.key))?;
        }
        patch(&self.document, node, shape)?;
        node.shape.clone_from(shape);
        self.is_marked &= self.selected.is_none();
        Ok(())
    }

    pub(crate) fn place(&mut self, key: &Key, at: Point, opacity: f64) -> Written {
        let Some(node) = self.nodes.get_mut(key) else { return Ok(()) };
        #[expect(clippy::cast_possible_truncation, reason = "SVG's numbers are single floats")]
        let at = (at.x as f32, at.y as f32);
        if mem::replace(&mut node.at, at) != at {
            node.place.set_translate(at.0, at.1)?;
        }
        if opacity >= 1.0 && node.opacity < 1.0 {
            node.group.remove_attribute("opacity")?;
        } else if opacity < 1.0 && (node.opacity - opacity).abs() >= 0.01 {
            node.group.set_attribute("opacity", &element::number(opacity))?;
        } else {
            return Ok(());
        }
        node.opacity = opacity;
        Ok(())
    }

    pub fn group(&self, key: &Key) -> Option<&SvgElement> {
        self.nodes.get(key).map(|node| &node.group)
    }

    /// Makes one shape the only one that Tab reaches.
    pub fn set_stop(&mut self, key: Option<Key>) {
        let old = mem::replace(&mut self.stop, key);
        for (key, tabindex) in [(&old, "-1"), (&self.stop, "0")] {
            _ = key.as_ref().and_then(|key| self.group(key)).map(|group| group.set_attribute("tabindex", tabindex));
        }
    }

    pub fn stop(&self) -> Option<&Key> {
        self.stop.as_ref()
    }

    /// Returns whether that is a change.
    pub fn select(&mut self, subject: Option<Subject>) -> bool {
        let is_new = mem::replace(&mut self.selected, subject) != self.selected;
        self.is_marked &= !is_new;
        is_new
    }

    pub(crate) fn mark_selected(&mut self) -> Written {
        if mem::replace(&mut self.is_marked, true) {
            return Ok(());
        }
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

fn make(document: &Document, plane: &SvgsvgElement, shape: &Shape, is_stop: bool) -> Result<Node, JsValue> {
    let group: SvgElement = document.create_element_ns(Some(SVG), "g")?.unchecked_into();
    group.set_attribute("data-key", shape.key.as_str())?;
    group.set_attribute("class", &format!("shape {}", shape.class))?;
    describe(&group, shape, is_stop)?;
    element::inside(shape).iter().try_for_each(|part| insert(document, &group, part, None))?;
    let transforms = group.unchecked_ref::<SvgGraphicsElement>().transform().base_val();
    let place = transforms.initialize(&plane.create_svg_transform())?;
    #[expect(clippy::cast_possible_truncation, reason = "SVG's numbers are single floats")]
    let (x, y) = (shape.at.x as f32, shape.at.y as f32);
    place.set_translate(x, y)?;
    Ok(Node { group, place, at: (x, y), shape: shape.clone(), opacity: 1.0, is_selected: false, is_copy: false })
}

/// Writes what assistive technology is told. Tab reaches the shape if it `is_stop`.
fn describe(group: &SvgElement, shape: &Shape, is_stop: bool) -> Written {
    if let Some(target) = &shape.target {
        let is_slider = shape.role == Role::Slider;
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

/// Reuses a shape's elements wherever it can. New ones are costly to style and to lay out, especially text.
fn patch(document: &Document, node: &Node, shape: &Shape) -> Written {
    let (group, old, new) = (&node.group, &node.shape.inks, &shape.inks);
    if node.shape.target.is_some() != shape.target.is_some() {
        group.set_text_content(None);
        return element::inside(shape).iter().try_for_each(|part| insert(document, group, part, None));
    }
    let mut next = group.first_element_child();
    let [old_target, new_target] = [&node.shape, shape].map(|it| it.target.iter().flat_map(element::of_target));
    for (old, new) in old_target.zip(new_target) {
        let Some(child) = next else { break };
        rewrite(&child, &old, &new)?;
        next = child.next_element_sibling();
    }
    let (mut old, mut new) = (&old[..], &new[..]);
    loop {
        match (&next, old, new) {
            (Some(child), [was, old_rest @ ..], [ink, rest @ ..])
                if mem::discriminant(was) == mem::discriminant(ink) =>
            {
                if was != ink {
                    rewrite(child, &element::of_ink(was), &element::of_ink(ink))?;
                }
                (next, old, new) = (child.next_element_sibling(), old_rest, rest);
            }
            (Some(child), [_, old_rest @ ..], _) if old.len() > new.len() => {
                let after = child.next_element_sibling();
                remove(child);
                (next, old) = (after, old_rest);
            }
            (_, _, [ink, rest @ ..]) => {
                insert(document, group, &element::of_ink(ink), next.as_ref())?;
                new = rest;
            }
            (_, _, []) => return Ok(()),
        }
    }
}

/// Writes the differences between two elements of one kind.
fn rewrite(child: &Element, old: &element::Element, new: &element::Element) -> Written {
    for (name, value) in new.attributes.iter().filter(|attribute| !old.attributes.contains(attribute)) {
        child.set_attribute(name, value)?;
    }
    // Only the last ones are optional.
    for (name, _) in old.attributes.iter().skip(new.attributes.len()) {
        child.remove_attribute(name)?;
    }
    if old.text != new.text {
        // A translator may have wrapped the text.
        match child.first_child().filter(|text| text.node_type() == web_sys::Node::TEXT_NODE) {
            Some(text) => text.set_node_value(new.text.as_deref()),
            None => child.set_text_content(new.text.as_deref()),
        }
    }
    Ok(())
}

fn insert(document: &Document, group: &SvgElement, part: &element::Element, next: Option<&Element>) -> Written {
    let (element, next) = (document.create_element_ns(Some(SVG), part.tag)?, next.map(AsRef::as_ref));
    for (name, value) in &part.attributes {
        element.set_attribute(name, value)?;
    }
    if let Some(text) = &part.text {
        element.set_text_content(Some(text));
    }
    group.insert_before(&element, next)?;
    // As in `svg_text`: two texts are two words.
    if part.tag == "text" {
        group.insert_before(&document.create_text_node(" "), next)?;
    }
    Ok(())
}

/// Removes the space after a text too.
fn remove(child: &Element) {
    if let Some(space) = child.next_sibling().and_then(|node| node.dyn_into::<web_sys::Text>().ok()) {
        space.remove();
    }
    child.remove();
}
