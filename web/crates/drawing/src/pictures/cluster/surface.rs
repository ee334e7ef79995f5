//! Keeps the document's picture and buttons up to date, writing only what has changed.

use std::mem;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use kafka_lab_model::ids::{BrokerId, Tick};
use kafka_lab_view::cluster::{ClusterFrame, ClusterState, Entity, ReplicaRole, ReplicaRow};
use kafka_lab_view::record_card::RecordLocation;
use leptos::prelude::{Notify, Trigger, document};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::HtmlElement;

use super::buttons::{Button, buttons};
use super::layout::{Layout, Pin};
use super::origins::Origins;
use super::turns::{Turn, Turns};
use super::{changes, layers};
use crate::animator::glide::Glide;
use crate::paint::element::number;
use crate::paint::painter::Painter;
use crate::paint::shape::{Bounds, Plane, Shape};
use web_platform::animation::{wants_motion, wants_transitions};

const SKIP_MS: i64 = 3_000;
const SCROLL_MARGIN: f64 = 10.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Selection {
    pub entity: Entity,
    /// The button that was pressed, in viewport coordinates.
    pub anchor: Bounds,
    /// For a partition: the broker whose replica was pressed, and the offset under the pointer.
    pub replica: Option<(BrokerId, Option<i64>)>,
    /// The id of the badge that was pressed.
    pub pin: Option<usize>,
}

impl Selection {
    /// The record under the pointer, or else the replica's newest.
    #[must_use]
    pub fn record(&self, state: &ClusterState) -> Option<RecordLocation> {
        let Entity::Partition(partition) = self.entity else { return None };
        Some(state.nearest_record(partition, self.replica?))
    }
}

pub(super) struct Surface {
    painter: Painter,
    glide: Glide,
    pub(super) origins: Origins,
    overlay: HtmlElement,
    is_selectable: fn(Entity) -> bool,
    buttons: Vec<ButtonElement>,
    /// Where a lesson lays buttons over the picture: notified when their slots have moved.
    slots_moved: Option<Trigger>,
    selected: Option<Entity>,
    has_motion: bool,
    /// Waits for its turn to be painted.
    next: Option<(Still, Vec<Shape>, Vec<Button>)>,
    drawn: Option<Still>,
}

/// The part of the picture that doesn't move.
struct Still {
    frame: Arc<ClusterFrame>,
    size: (f64, f64),
    layout: Layout,
}

struct ButtonElement {
    button: Button,
    element: HtmlElement,
    is_selected: bool,
}

impl Surface {
    pub(super) fn new(
        canvas: &HtmlElement,
        is_selectable: fn(Entity) -> bool,
        slots_moved: Option<Trigger>,
    ) -> Result<Self, JsValue> {
        // Stages number their painters upwards from 0.
        static NEXT_ID: AtomicU32 = AtomicU32::new(u32::MAX);
        let painter = Painter::new(canvas, NEXT_ID.fetch_sub(1, Ordering::Relaxed))?;
        let overlay: HtmlElement = document().create_element("div")?.unchecked_into();
        overlay.set_class_name("cluster-buttons");
        canvas.append_child(&overlay)?;
        Ok(Surface {
            painter,
            overlay,
            is_selectable,
            buttons: Vec::new(),
            slots_moved,
            selected: None,
            has_motion: true,
            glide: Glide::default(),
            origins: Origins::default(),
            next: None,
            drawn: None,
        })
    }

    /// The moving records come from the same frame as the logs, so that neither is ahead of the other.
    pub(super) fn draw(
        &mut self,
        frame: &Arc<ClusterFrame>,
        pins: &[Pin],
        now: Tick,
        size: (f64, f64),
        turns: Turns,
    ) -> Result<(), JsValue> {
        let is_resized = self.drawn.as_ref().is_none_or(|drawn| drawn.size != size);
        if turns.is_due(Turn::Prepare) || is_resized {
            self.has_motion = wants_motion();
            let is_stale = |drawn: &Still| drawn.frame.state != frame.state || drawn.layout.pins != pins;
            let has_changed = is_resized || self.drawn.as_ref().is_some_and(is_stale);
            if let (Some(drawn), false) = (&mut self.drawn, has_changed) {
                drawn.frame = Arc::clone(frame);
            }
            self.next = has_changed.then(|| {
                let layout = Layout::with_pins(&frame.state, size, self.slots_moved.is_some(), pins);
                let shapes = layers::still(&frame.state, &layout);
                let mut buttons = buttons(&frame.state, &layout);
                buttons.retain(|button| button.pin.is_some() || (self.is_selectable)(button.entity));
                (Still { frame: Arc::clone(frame), size, layout }, shapes, buttons)
            });
        }
        if let Some((still, shapes, buttons)) = self.next.take_if(|_| turns.is_due(Turn::Paint) || is_resized) {
            if self.drawn.as_ref().is_none_or(|drawn| drawn.layout.bounds != still.layout.bounds) {
                self.painter.set_size(size.0, still.layout.bounds.height)?;
            }
            let origins = mem::take(&mut self.origins);
            if !origins.is_empty() {
                self.glide.shapes =
                    origins.picture(&frame.state, Layout::with_slots(&frame.state, size, self.slots_moved.is_some()));
            }
            let moves = self.drawn.as_ref().is_some_and(|old| {
                !is_resized && changes::is_rearranged([(&old.layout, &self.glide.shapes), (&still.layout, &shapes)])
            });
            self.glide.show(&mut self.painter, shapes, (moves || !origins.is_empty()) && wants_transitions())?;
            self.update_buttons(buttons)?;
            self.follow_subject(&still.frame, &still.layout, size);
            self.follow_events(&still);
            let places = |it: &Still| Vec::from_iter(it.layout.cards.iter().map(|card| card.bounds));
            self.slots_moved
                .filter(|_| self.drawn.as_ref().map(places) != Some(places(&still)))
                .inspect(|it| it.notify());
            self.drawn = Some(still);
        }
        let Some(drawn) = &self.drawn else { return Ok(()) };
        self.painter.show(Plane::Fixed, &layers::moving(&drawn.frame, now, &drawn.layout, self.has_motion))
    }

    pub(super) fn is_gliding(&self) -> bool {
        self.glide.is_moving()
    }

    pub(super) fn advance(&mut self, delta_ms: f64) -> Result<(), JsValue> {
        self.slots_moved.inspect(|it| it.notify());
        self.glide.advance(&mut self.painter, delta_ms)
    }

    /// Scrolls a lesson's subject into the middle, whenever it has moved.
    fn follow_subject(&self, frame: &ClusterFrame, layout: &Layout, size: (f64, f64)) {
        let boxes = layers::subject_bounds(&frame.state, layout);
        let is_same = |old: &Still| old.size == size && layers::subject_bounds(&old.frame.state, &old.layout) == boxes;
        if let (Some(first), Some(last), Some(canvas)) = (boxes.first(), boxes.last(), self.overlay.parent_element())
            && !self.drawn.as_ref().is_some_and(is_same)
        {
            canvas.set_scroll_top(((first.y + last.bottom() - size.1) / 2.0).min(first.y) as i32);
        }
    }

    /// Without a subject, it opens on the selection, the worst trouble or the latest badge. A story goes on to follow
    /// what happens, but a live cluster only does so after a skip in time.
    fn follow_events(&self, Still { frame, size, layout }: &Still) -> Option<()> {
        let (state, old) = (&frame.state, self.drawn.as_ref().filter(|old| old.size == *size));
        let trouble = || changes::bounds_of(changes::trouble(old.map(|it| &it.frame.state), state)?, layout);
        let target = match (old, &state.lesson) {
            _ if layout.bounds.height <= size.1 => None,
            (_, Some(lesson)) if !lesson.subjects.is_empty() => None,
            (None, _) if let Some(selected) = self.selected => changes::bounds_of(selected, layout),
            (None, _) => trouble().or_else(|| layout.placed_pins().max_by_key(|(pin, _)| pin.id).map(|it| it.1)),
            (Some(old), Some(_)) => changes::arrival(&old.layout, layout).or_else(trouble),
            (Some(old), None) => (frame.now.0 - old.frame.now.0 > SKIP_MS).then(trouble)?,
        };
        let (target, canvas) = (target?, self.overlay.parent_element()?);
        let least = f64::from(canvas.scroll_top()).max(target.bottom() + SCROLL_MARGIN - size.1);
        let most = target.y - SCROLL_MARGIN;
        canvas.set_scroll_top(if old.is_none() && self.selected.is_some() { most } else { least.min(most) } as i32);
        Some(())
    }

    pub(super) fn select(&mut self, selected: Option<Entity>) -> Result<(), JsValue> {
        self.selected = selected;
        let selected = selected.and_then(|entity| self.visible_entity(entity));
        for shown in &mut self.buttons {
            if shown.is_selected != (selected == Some(shown.button.entity)) {
                shown.is_selected = shown.element.class_list().toggle("is-selected")?;
            }
        }
        Ok(())
    }

    /// `px` is the pointer's distance from the button's left edge.
    pub(super) fn selection(&self, element: &HtmlElement, anchor: Bounds, px: f64) -> Option<Selection> {
        let Button { entity, card, pin, .. } = self.buttons.iter().find(|shown| shown.element == *element)?.button;
        let replica = match (entity, card) {
            (Entity::Partition(partition), Entity::Broker(broker)) => {
                Some((broker, self.drawn.as_ref()?.layout.card(card)?.tile(partition)?.offset_at(px)))
            }
            _ => None,
        };
        Some(Selection { entity, anchor, replica, pin })
    }

    /// A partition that has no button is represented by its leader.
    fn visible_entity(&self, entity: Entity) -> Option<Entity> {
        if self.buttons.iter().any(|shown| shown.button.entity == entity) {
            return Some(entity);
        }
        let leads = |row: &ReplicaRow| row.role == ReplicaRole::Leader && Entity::Partition(row.partition) == entity;
        let brokers = &self.drawn.as_ref()?.frame.state.brokers;
        brokers.iter().find(|broker| broker.replicas.iter().any(leads)).map(|broker| broker.node.entity)
    }

    /// A button keeps its element for as long as it exists, and so keeps the focus.
    fn update_buttons(&mut self, buttons: Vec<Button>) -> Result<(), JsValue> {
        let mut old = mem::take(&mut self.buttons);
        for button in buttons.into_iter().rev() {
            let identity = |it: &Button| (it.card, it.entity, it.pin);
            let is_same = |old: &ButtonElement| identity(&old.button) == identity(&button);
            let shown = if let Some(index) = old.iter().rposition(is_same) {
                let shown = old.remove(index);
                if shown.button != button {
                    write(&shown.element, &button)?;
                }
                ButtonElement { button, ..shown }
            } else {
                let element: HtmlElement = document().create_element("button")?.unchecked_into();
                element.set_class_name("cluster-button");
                element.set_attribute("type", "button")?;
                write(&element, &button)?;
                self.overlay.insert_before(&element, self.buttons.last().map(|next| next.element.as_ref()))?;
                ButtonElement { button, element, is_selected: false }
            };
            self.buttons.push(shown);
        }
        self.buttons.reverse();
        old.iter().for_each(|shown| shown.element.remove());
        Ok(())
    }
}

fn write(element: &HtmlElement, button: &Button) -> Result<(), JsValue> {
    let label = format!("{}{}{}", button.name, if button.status.is_empty() { "" } else { ": " }, button.status);
    element.set_attribute("data-entity", &button.name)?;
    element.set_attribute("data-node", &node_key(button.entity))?;
    element.set_attribute("aria-label", &label)?;
    element.set_attribute("title", &label)?;
    element.set_attribute("tabindex", if button.is_tab_stop { "0" } else { "-1" })?;
    place_button(element, button.bounds)
}

/// Lets other elements find the button of a process. It is empty for anything else.
pub(crate) fn node_key(entity: Entity) -> String {
    match entity {
        Entity::Broker(id) => id.to_string(),
        Entity::Controller(id) => id.to_string(),
        Entity::Producer(id) => id.to_string(),
        Entity::Member(id) => id.to_string(),
        Entity::Zone(_) | Entity::Partition(_) | Entity::Group(_) => String::new(),
    }
}

pub(crate) fn place_button(element: &HtmlElement, Bounds { x, y, width, height }: Bounds) -> Result<(), JsValue> {
    for (property, px) in [("left", x), ("top", y), ("width", width), ("height", height)] {
        element.style().set_property(property, &format!("{}px", number(px)))?;
    }
    Ok(())
}
