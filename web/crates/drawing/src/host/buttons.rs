//! Transparent buttons over the things in a picture, for selecting them.

use kafka_lab_picture::cluster::{Entity, Target};
use kafka_lab_sim::command::Link;
use leptos::prelude::document;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{HtmlElement, MouseEvent};

use super::camera::px;
use crate::paint::shape::{Bounds, Point, point, rect};
use crate::paint::subject::endpoint;

#[derive(Clone, Debug, PartialEq)]
pub struct Button {
    /// `None` if it only selects records.
    pub target: Option<Target>,
    /// The machine that it is on, if its target has a button on several.
    pub machine: Option<Entity>,
    /// The id of the badge that it selects instead of the target.
    pub pin: Option<usize>,
    /// The wire that it selects instead of a target.
    pub link: Option<Link>,
    pub name: String,
    pub status: String,
    pub bounds: Bounds,
    /// Of a target's buttons, Tab only reaches one.
    pub is_tab_stop: bool,
}

impl Button {
    pub(crate) fn new(target: Option<Target>, name: String, bounds: Bounds) -> Button {
        Button { target, machine: None, pin: None, link: None, name, status: String::new(), bounds, is_tab_stop: true }
    }

    pub(crate) fn entity(&self) -> Option<Entity> {
        if let Some(Target::Entity(entity)) = self.target { Some(entity) } else { None }
    }

    fn is_same(&self, other: &Button) -> bool {
        (self.target, self.machine, self.pin) == (other.target, other.machine, other.pin)
            && (self.machine.is_some() || self.name == other.name)
    }
}

#[derive(Clone, Debug)]
pub struct ButtonPress {
    pub button: Button,
    /// In the picture. A key has no place.
    pub at: Option<Point>,
    /// The button's bounds in the window.
    pub anchor: Bounds,
}

pub(crate) struct Buttons {
    pub selected: Option<Target>,
    layer: HtmlElement,
    shown: Vec<Shown>,
    scale: f64,
}

struct Shown {
    button: Button,
    element: HtmlElement,
    is_selected: bool,
    /// In CSS pixels.
    placed: Option<Bounds>,
}

impl Buttons {
    pub(super) fn new(layer: HtmlElement) -> Buttons {
        Buttons { selected: None, layer, shown: Vec::new(), scale: 1.0 }
    }

    /// A button keeps its element for as long as it exists, and so keeps the focus.
    pub(super) fn show(&mut self, buttons: Vec<Button>, scale: f64) -> Result<(), JsValue> {
        self.scale = scale;
        let mut old = std::mem::take(&mut self.shown);
        // The old buttons before this index are still in order.
        let mut ordered = old.len();
        for button in buttons.into_iter().rev() {
            let index = old.iter().rposition(|shown| shown.button.is_same(&button));
            let (was, element, is_selected, placed) = match index.map(|index| old.remove(index)) {
                Some(Shown { button, element, is_selected, placed }) => (Some(button), element, is_selected, placed),
                None => (None, create(&button)?, false, None),
            };
            if was.as_ref().is_none_or(|was| (&was.name, &was.status) != (&button.name, &button.status)) {
                label(&element, &button)?;
            }
            if was.as_ref().is_none_or(|was| was.is_tab_stop != button.is_tab_stop) {
                element.set_attribute("tabindex", if button.is_tab_stop { "0" } else { "-1" })?;
            }
            match index.filter(|index| *index < ordered) {
                Some(index) => ordered = index,
                None => _ = self.layer.insert_before(&element, self.shown.last().map(|next| next.element.as_ref()))?,
            }
            self.shown.push(Shown { button, element, is_selected, placed });
        }
        self.shown.reverse();
        for shown in old {
            shown.element.remove();
        }
        Ok(())
    }

    /// Marks the selection, and puts new buttons in their places. The others move too, unless they should `wait`.
    pub(super) fn paint(&mut self, wait: bool) -> Result<(), JsValue> {
        for shown in &mut self.shown {
            let bounds @ Bounds { x, y, width, height } = shown.button.bounds.scaled(self.scale);
            if (!wait || shown.placed.is_none()) && shown.placed.replace(bounds) != Some(bounds) {
                for (property, length) in [("left", x), ("top", y), ("width", width), ("height", height)] {
                    shown.element.style().set_property(property, &px(length))?;
                }
            }
            if shown.is_selected != (self.selected.is_some() && shown.button.target == self.selected) {
                shown.is_selected = shown.element.class_list().toggle("is-selected")?;
            }
        }
        Ok(())
    }

    pub(crate) fn has(&self, target: Target) -> bool {
        self.shown.iter().any(|shown| shown.button.target == Some(target))
    }

    /// The element that was pressed, and what that means.
    pub(super) fn press(&self, event: &MouseEvent) -> Option<(HtmlElement, ButtonPress)> {
        let target = event.target()?;
        let Shown { button, element, .. } =
            self.shown.iter().find(|shown| *shown.element.unchecked_ref::<JsValue>() == **target)?;
        let (area, Bounds { x, y, width, .. }) = (element.get_bounding_client_rect(), button.bounds);
        let unit = width / area.width();
        let [dx, dy] = [f64::from(event.client_x()) - area.x(), f64::from(event.client_y()) - area.y()];
        let at = (event.detail() > 0).then(|| point(x + dx * unit, y + dy * unit));
        let anchor = rect(area.x(), area.y(), area.width(), area.height());
        Some((element.clone(), ButtonPress { button: button.clone(), at, anchor }))
    }
}

fn create(button: &Button) -> Result<HtmlElement, JsValue> {
    let element = document().create_element("button")?;
    element.set_class_name("cluster-button");
    element.set_attribute("type", "button")?;
    if let Some(node) = button.entity().and_then(endpoint) {
        element.set_attribute("data-node", &node.to_string())?;
    }
    Ok(element.unchecked_into())
}

fn label(element: &HtmlElement, Button { name, status, .. }: &Button) -> Result<(), JsValue> {
    let label = if status.is_empty() { name.clone() } else { format!("{name}: {status}") };
    element.set_attribute("data-entity", name)?;
    element.set_attribute("aria-label", &label)?;
    element.set_attribute("title", &label)
}
