//! Turns a cluster's frames into pictures for the host, and decides where a high one scrolls to.

use std::sync::Arc;

use kafka_lab_model::ids::{BrokerId, Tick};
use kafka_lab_picture::cluster::{ClusterFrame, ClusterState, Entity, ReplicaRole, ReplicaRow, Target};
use kafka_lab_picture::record_card::RecordLocation;
use web_platform::animation::wants_motion;

use super::buttons::buttons;
use super::layout::{Layout, Pin};
use super::turns::{Turn, Turns};
use super::{changes, layers};
use crate::host::{ButtonPress, Picture, Surface, Transition};
use crate::paint::shape::{Bounds, grow};
use crate::paint::viewport::Viewport;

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

pub(super) struct ClusterController {
    has_slots: bool,
    is_selectable: fn(Entity) -> bool,
    pub(super) selected: Option<Entity>,
    has_motion: bool,
    /// Waits for its turn to be painted.
    next: Option<(Still, Picture)>,
    drawn: Option<Still>,
}

/// The part of the picture that doesn't move.
struct Still {
    frame: Arc<ClusterFrame>,
    size: (f64, f64),
    layout: Layout,
}

impl ClusterController {
    pub(super) fn new(has_slots: bool, is_selectable: fn(Entity) -> bool) -> Self {
        ClusterController { has_slots, is_selectable, selected: None, has_motion: true, next: None, drawn: None }
    }

    /// Lays out a frame, if it differs from the one that is drawn and it is time for that.
    pub(super) fn prepare(&mut self, frame: &Arc<ClusterFrame>, pins: &[Pin], size: (f64, f64), turns: Turns) {
        let is_resized = self.drawn.as_ref().is_none_or(|drawn| drawn.size != size);
        if !is_resized && !turns.is_due(Turn::Prepare) {
            return;
        }
        (self.has_motion, self.next) = (wants_motion(), None);
        let is_same = |drawn: &&mut Still| !is_resized && drawn.frame.state == frame.state && drawn.layout.pins == pins;
        if let Some(drawn) = self.drawn.as_mut().filter(is_same) {
            drawn.frame = Arc::clone(frame);
            return;
        }
        let layout = Layout::with_pins(&frame.state, size, self.has_slots, pins);
        let mut buttons = buttons(&frame.state, &layout);
        buttons.retain(|button| button.pin.is_some() || button.entity().is_some_and(self.is_selectable));
        let viewport = Viewport::scaled(size.0, layout.bounds.height, 1.0);
        let picture = Picture { shapes: layers::still(&frame.state, &layout), viewport, buttons };
        self.next = Some((Still { frame: Arc::clone(frame), size, layout }, picture));
    }

    /// The moving records come from the same frame as the logs, so that neither is ahead of the other.
    pub(super) fn draw(&mut self, surface: &mut Surface, now: Tick, turns: Turns) {
        let old = self.drawn.as_ref().filter(|old| self.next.as_ref().is_some_and(|(next, _)| next.size == old.size));
        if let Some((still, picture)) = self.next.take_if(|_| old.is_none() || turns.is_due(Turn::Paint)) {
            let new = (&still.layout, &picture.shapes[..]);
            let is_rearranged = old.is_some_and(|old| changes::is_rearranged([(&old.layout, surface.shapes()), new]));
            surface.show(picture, Transition::Live(is_rearranged));
            self.follow(surface, old, &still);
            self.drawn = Some(still);
        }
        let Some(drawn) = &self.drawn else { return };
        surface.show_clocked(layers::moving(&drawn.frame, now, &drawn.layout, self.has_motion));
        let button = self.selected.and_then(|entity| visible_entity(surface, &drawn.frame.state, entity));
        surface.buttons.selected = button.map(Target::Entity);
    }

    /// A lesson's subject is scrolled into the middle whenever it has moved. Without one, the picture opens on the
    /// selection, the worst trouble or the latest badge. A story goes on to follow what happens, but a live cluster
    /// only does so after a skip in time.
    fn follow(&self, surface: &mut Surface, old: Option<&Still>, Still { frame, size, layout }: &Still) {
        let (state, subjects) = (&frame.state, layers::subject_bounds(&frame.state, layout));
        if let Some((first, last)) = subjects.first().zip(subjects.last())
            && old.is_none_or(|old| layers::subject_bounds(&old.frame.state, &old.layout) != subjects)
        {
            surface.scroll_to(((first.y + last.bottom() - size.1) / 2.0).min(first.y));
        }
        let trouble = || changes::bounds_of(changes::trouble(old.map(|it| &it.frame.state), state)?, layout);
        let target = match (old, &state.lesson) {
            _ if layout.bounds.height <= size.1 => None,
            (_, Some(lesson)) if !lesson.subjects.is_empty() => None,
            (None, _) if let Some(selected) = self.selected => changes::bounds_of(selected, layout),
            (None, _) => trouble().or_else(|| layout.placed_pins().max_by_key(|(pin, _)| pin.id).map(|it| it.1)),
            (Some(old), Some(_)) => changes::arrival(&old.layout, layout).or_else(trouble),
            (Some(old), None) if frame.now.0 - old.frame.now.0 > SKIP_MS => trouble(),
            (Some(_), None) => None,
        };
        match target.map(|target| grow(target, SCROLL_MARGIN)) {
            Some(target) if old.is_none() && self.selected.is_some() => surface.scroll_to(target.y),
            Some(target) => surface.reveal(target.y, target.bottom()),
            None => {}
        }
    }

    pub(super) fn selection(&self, ButtonPress { button, at, anchor }: ButtonPress) -> Option<Selection> {
        let entity = button.entity()?;
        let replica = match (entity, button.machine?) {
            (Entity::Partition(partition), machine @ Entity::Broker(broker)) => {
                let tile = self.drawn.as_ref()?.layout.card(machine)?.tile(partition)?;
                Some((broker, at.and_then(|at| tile.offset_at(at.x - button.bounds.x))))
            }
            _ => None,
        };
        Some(Selection { entity, anchor, replica, pin: button.pin })
    }
}

/// A partition that has no button is represented by its leader.
fn visible_entity(surface: &Surface, state: &ClusterState, entity: Entity) -> Option<Entity> {
    if surface.buttons.has(Target::Entity(entity)) {
        return Some(entity);
    }
    let leads = |row: &ReplicaRow| row.role == ReplicaRole::Leader && Entity::Partition(row.partition) == entity;
    state.brokers.iter().find(|broker| broker.replicas.iter().any(leads)).map(|broker| broker.node.entity)
}
