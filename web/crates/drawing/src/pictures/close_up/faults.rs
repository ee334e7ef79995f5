//! Gives the wires and machines of every kind of close-up the look of their faults, and makes them selectable.
//!
//! A kind only says which link a wire is, and which broker a box stands for.

use kafka_lab_analysis::words::endpoint_name;
use kafka_lab_model::ids::{BrokerId, Endpoint};
use kafka_lab_picture::cluster::{Entity, Health, Target};
use kafka_lab_picture::frame::Wire;
use kafka_lab_play::actions;
use kafka_lab_sim::command::Link;

use super::drawing::{BAND, Drawing, around};
use super::tight;
use crate::host::Button;
use crate::kit::machine::{self, Machine};
use crate::kit::wire::{self, Curve, Fault, Route};
use crate::kit::{button, fault};
use crate::paint::key::Key;
use crate::paint::shape::{Bounds, Point, Role, Shape, grow, point, rect};
use crate::paint::subject::endpoint;

/// Where along a wire its sign or its button may go, the best first.
const SPOTS: [f64; 9] = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.12, 0.88];

/// A client or a controller, and the broker at the other end of its wire. Either may be unknown.
pub(super) type Ends = (Option<Endpoint>, Option<BrokerId>);

#[derive(Clone, Debug)]
pub(super) struct PlacedWire {
    key: Key,
    link: Link,
    spots: [Point; SPOTS.len()],
}

impl PlacedWire {
    fn has_end(&self, node: Endpoint) -> bool {
        [self.link.from, self.link.to].contains(&node)
    }
}

impl Drawing {
    /// The broker that has the close-up's own partition.
    pub(super) fn host(&self) -> Option<BrokerId> {
        self.wiring.host(self.partition)
    }

    /// `course` gives the point at each share of its length.
    pub(super) fn add_wire(&mut self, shape: Shape, course: impl Fn(f64) -> Point, ends: Ends) {
        if let (Some(from), Some(broker)) = ends {
            let link = Link { from, to: broker.into() };
            let (key, link) = (shape.key.clone(), link.min(link.back()));
            self.wires.push(PlacedWire { key, link, spots: SPOTS.map(course) });
        }
        self.add(shape.with_role(Role::Wire));
    }

    pub(super) fn add_curve(&mut self, key: &str, curve: Curve, class: &'static str, ends: Ends) {
        self.add_wire(tight::wire(key, curve, class), |t| curve.at(t), ends);
    }

    /// A wire without ports.
    pub(super) fn add_route(&mut self, key: &str, route: &Route, class: &'static str, ends: Ends) {
        self.add_wire(wire::line(key.to_owned(), route, class), |t| route.at(t), ends);
    }

    /// Says that the box with this key, such as a topic or a coordinator, is part of a broker.
    pub(super) fn stand_for(&mut self, key: &str, broker: Option<BrokerId>) {
        self.parts.extend(broker.map(|broker| (key.to_owned(), broker)));
    }

    pub(super) fn with_faults(mut self) -> Self {
        for (key, broker) in std::mem::take(&mut self.parts) {
            self.show_part(&key, broker);
        }
        let (wires, mut taken) = (std::mem::take(&mut self.wires), self.obstacles());
        wires.iter().for_each(|wire| _ = self.show_wire(wire, &mut taken));
        let mut badges = Vec::new();
        for shape in &self.shapes {
            let (Role::Machine(entity), Some(area)) = (shape.role, machine::area(shape)) else { continue };
            let Some(node) = endpoint(entity) else { continue };
            let is_cut = |wire: &PlacedWire| self.fault_on(wire.link).is_some_and(fault::is_cut);
            // A broker's wire to the controllers doesn't reach any one of them.
            let is_shown =
                !matches!(node, Endpoint::Controller(_)) && wires.iter().any(|it| it.has_end(node) && is_cut(it));
            if !is_shown && fault::is_cut_off(node, &self.wiring.faulty) {
                badges.push(fault::cut_off_badge(shape.key.as_str(), area));
            }
            if self.wiring.slow_disks.iter().any(|id| node == Endpoint::Broker(*id)) {
                badges.push(fault::slow_badge(shape.key.as_str(), area));
            }
        }
        self.shapes.append(&mut badges);
        self
    }

    fn fault_on(&self, link: Link) -> Option<&Wire> {
        self.wiring.faulty.iter().find(|wire| wire.link == link)
    }

    fn has_slot_for(&self, target: actions::Target) -> bool {
        self.shapes.iter().any(|shape| shape.role == Role::Slot(target))
    }

    fn texts_and_slots(&self) -> impl Iterator<Item = Bounds> {
        let slots = self.shapes.iter().filter(|shape| matches!(shape.role, Role::Slot(_)));
        let slots = slots.filter_map(|shape| Some(shape.first_rect()?.moved(shape.at)));
        self.shapes.iter().flat_map(Shape::text_bounds).map(|(_, area)| area).chain(slots)
    }

    fn obstacles(&self) -> Vec<Bounds> {
        self.shapes.iter().filter_map(machine::area).chain(self.texts_and_slots()).collect()
    }

    /// Whether a button may go there.
    fn has_room_for(&self, area: Bounds) -> bool {
        let is_inside = area.x >= 0.0 && area.y >= 0.0 && area.right() <= self.width && area.bottom() <= self.height;
        is_inside && area.height >= 24.0 && self.buttons.iter().all(|other| !other.bounds.overlaps(area))
    }

    fn show_part(&mut self, key: &str, broker: BrokerId) -> Option<()> {
        let (entity, health) = (Entity::Broker(broker), self.wiring.health(broker.into()));
        let shape = self.shapes.iter_mut().find(|shape| shape.key == key)?;
        shape.role = Role::Machine(entity);
        if health != Health::Up {
            let machine = Machine::new(entity, health);
            shape.class = machine.class();
            machine::replace_icon(shape, machine.icon());
        }
        let (area, class, name) = (machine::area(shape)?, shape.class, shape.texts().next()?.to_owned());
        if !self.is_lesson {
            return None;
        }
        let slot = rect(area.right() - button::WIDTH - 5.0, area.y + 3.0, button::WIDTH, button::HEIGHT);
        let needs_slot = self.has_slots && health != Health::Up && !self.has_slot_for(Endpoint::from(broker).into());
        if needs_slot && area.height >= BAND && self.texts_and_slots().all(|other| !other.overlaps(slot)) {
            self.add(button::slot(Endpoint::from(broker).into(), slot, class));
        }
        let (target, corner) = (Some(Target::Entity(entity)), point(area.x, area.y));
        if let Some(own) = self.buttons.iter_mut().find(|it| point(it.bounds.x, it.bounds.y) == corner) {
            own.target = target;
            return Some(());
        }
        // Its records may have buttons of their own, under its band or beside it.
        let bands = [BAND, 24.0].map(|height| Bounds { height: height.min(area.height), ..area });
        let mut choices = [area].into_iter().chain(bands).chain([Bounds { width: 56.0, ..area }]);
        let area = choices.find(|area| self.has_room_for(*area))?;
        self.buttons.push(Button::new(target, self.cast.label(format!("{name} on broker {broker}")), area));
        Some(())
    }

    fn show_wire(&mut self, wire: &PlacedWire, taken: &mut Vec<Bounds>) -> Option<()> {
        let (link, fault) = (wire.link, self.fault_on(wire.link).and_then(Fault::of));
        let is_stalled = [link.from, link.to].into_iter().any(|end| self.wiring.health(end) != Health::Up);
        let shape = self.shapes.iter_mut().find(|shape| shape.key == wire.key)?;
        let stall = (is_stalled && shape.class != Fault::Cut.class()).then_some(Fault::Stalled);
        shape.class = fault.or(stall).map_or(shape.class, Fault::class);
        let spots = wire.spots.map(|spot| spot + shape.at);
        let is_free = |area: Bounds, taken: &[Bounds]| taken.iter().all(|other| !other.overlaps(area));
        let at = spots.into_iter().find(|at| is_free(around(8.0).moved(*at), taken)).unwrap_or(spots[0]);
        if let Some(fault) = fault {
            // A wire at the picture's edge has no room for all of its sign.
            let at = point(at.x.max(8.0).min(self.width - 8.0), at.y);
            taken.push(around(8.0).moved(at));
            self.add(fault::sign(format!("sign/{}", wire.key), at, fault));
        }
        // A broker's links to the controllers share a button of their own.
        if !self.is_lesson || [link.from, link.to].iter().any(|end| matches!(end, Endpoint::Controller(_))) {
            return None;
        }
        let target = actions::Target::Link(link);
        if fault.is_some() && self.has_slots && !self.has_slot_for(target) {
            let slot = rect(0.0, -button::HEIGHT / 2.0, button::WIDTH - 6.0, button::HEIGHT);
            let shifts = [point(-slot.width / 2.0, 0.0), point(10.0, 0.0), point(-slot.width - 10.0, 0.0)];
            let mut areas = shifts.into_iter().flat_map(|shift| spots.map(|at| slot.moved(at + shift)));
            if let Some(area) = areas.find(|area| self.has_room_for(*area) && is_free(grow(*area, -0.1), taken)) {
                taken.push(area);
                self.add(button::slot(target, area, button::PLAIN));
            }
        }
        // A wire that is too short for a button is cut from the card of the machine at its end.
        let mut areas = [at].into_iter().chain(spots).map(|at| around(12.0).moved(at));
        let is_first = self.buttons.iter().all(|button| button.link != Some(link));
        let area = areas.find(|area| is_first && self.has_room_for(*area))?;
        let name = format!("link between {} and {}", endpoint_name(link.from), endpoint_name(link.to));
        let mut name = self.cast.label(name);
        // A program's consumer and its producer have one label, but a link each.
        if self.buttons.iter().any(|button| button.name == name) {
            name.push_str(", for its writes");
        }
        self.buttons.push(Button { link: Some(link), ..Button::new(None, name, area) });
        Some(())
    }
}
