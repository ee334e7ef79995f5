//! A close-up as shapes and buttons, and the parts that all kinds are drawn with.

use std::sync::Arc;

use kafka_lab_analysis::cast::Cast;
use kafka_lab_analysis::mentions::Mentions;
use kafka_lab_model::ids::{BrokerId, Endpoint, PartitionId};
use kafka_lab_picture::close_up::{Body, CloseUp, Wiring};
use kafka_lab_picture::cluster::{Entity, Target, Tone};
use kafka_lab_play::actions;
use kafka_lab_play::toy::Toy;

use super::faults::PlacedWire;
use super::records::PlacedRecord;
use super::tight::Tightness;
use super::ways::{Landing, Way};
use crate::host::Button;
use crate::kit::machine::{self, Band, Duty, Icon, Kind, Machine, NAME_X, SPACE};
use crate::kit::{button, log};
use crate::paint::shape::{Bounds, Origin, Plane, Point, Role, Shape, TextStyle, grow, label, point, rect};
use crate::paint::subject::endpoint;
use crate::paint::text::{elide, width_px};
use crate::pictures::cluster::tone_class;

pub(super) const BAND: f64 = 32.0;
/// The line of a status under a band.
pub(super) const STATUS: f64 = 21.0;
/// A narrower machine has its button at its foot.
const NARROW: f64 = 180.0;
pub(super) const MARGIN: f64 = 8.0;
pub(super) const PADDING: f64 = 9.0;

#[derive(Clone, Debug, Default)]
pub(super) struct Drawing {
    pub width: f64,
    pub height: f64,
    pub scale: f64,
    /// Back to front. Those on the fixed plane follow the simulated clock, and the others glide to their places.
    pub shapes: Vec<Shape>,
    pub buttons: Vec<Button>,
    pub records: Vec<PlacedRecord>,
    pub machines: Vec<(Target, Bounds)>,
    pub wiring: Wiring,
    pub wires: Vec<PlacedWire>,
    /// The keys of the boxes that are parts of a broker.
    pub parts: Vec<(String, BrokerId)>,
    pub partition: Option<PartitionId>,
    /// What has to be in view: the logs, unless a step names a machine.
    pub focus: Option<Bounds>,
    pub cast: Cast,
    pub marks: Vec<(Endpoint, String)>,
    pub subject: Option<Entity>,
    pub mentions: Mentions,
    /// A lesson shows its producer, and outlines its subject.
    pub is_lesson: bool,
    /// A lesson lays a button over each process, if it has the room.
    pub has_slots: bool,
    /// In a toy, traffic flows along the `ways`, and controls sit on the machines.
    pub toy: Option<Arc<Toy>>,
    pub hidden_controls: Vec<usize>,
    pub ways: Vec<Way>,
    /// A control has no room.
    pub is_cramped: bool,
    pub landings: Vec<Landing>,
    pub tightness: Tightness,
    /// The height of the box, which is infinite if the box grows with the picture.
    pub room: f64,
}

/// Where a body's status goes.
#[derive(Clone, Copy)]
pub(super) enum Status {
    /// In the band.
    Beside,
    /// Under the band. The machine has to end in [`Drawing::foot`].
    Below,
    /// In a band of this width at the left.
    Side(f64),
}

impl Drawing {
    /// An empty picture for a box of this size.
    pub(super) fn blank(close_up: &CloseUp, size: Point, tightness: Tightness, is_lesson: bool) -> Self {
        Drawing {
            width: size.x,
            room: size.y,
            scale: 1.0,
            partition: Some(close_up.partition),
            wiring: close_up.wiring.clone(),
            cast: close_up.cast.clone(),
            marks: close_up.marks.clone(),
            subject: close_up.subject,
            mentions: close_up.mentions.clone(),
            is_lesson,
            has_slots: is_lesson && tightness == Tightness::Full,
            tightness,
            ..Drawing::default()
        }
    }

    /// The machine with its mark of harm, if it has one, in place of its status.
    pub(super) fn marked(&self, it: &Body) -> Body {
        match self.marks.iter().find(|(client, _)| it.target == Target::Entity((*client).into())) {
            Some((_, harm)) => Body { status: harm.clone(), tone: Tone::Danger, ..it.clone() },
            None => it.clone(),
        }
    }

    pub(super) fn add(&mut self, shape: Shape) {
        self.shapes
            .push(Shape { plane: if shape.plane == Plane::Back { Plane::Scrolled } else { shape.plane }, ..shape });
    }

    pub(super) fn add_track(&mut self, name: &str, records: Bounds) {
        self.add(log::track(format!("track/{name}"), records));
    }

    /// The height that a machine of this width needs for a button at its foot.
    pub(super) fn foot(&self, width: f64) -> f64 {
        if self.has_slots && width < NARROW { button::HEIGHT + 5.0 } else { 0.0 }
    }

    /// Where traffic flows, what has arrived would be on its way too late, so it appears in place.
    pub(super) fn add_from(&mut self, origin: Option<Point>, shape: Shape) {
        let origin = if self.is_flowing() { Some(shape.at) } else { origin };
        self.add(Shape { origin: origin.map(|at| Origin::Offset(at - shape.at)), ..shape });
    }

    /// Adds a box that is no process of its own. Its note is left out if it doesn't fit.
    pub(super) fn add_machine(
        &mut self,
        key: &str,
        bounds: Bounds,
        (class, icon): (&'static str, Icon),
        [name, note]: [&str; 2],
    ) {
        let shape = machine::chassis(key.to_owned(), bounds, Band::Top(BAND), class);
        let (shape, end) = machine::nameplate(shape, icon, name, (bounds.width - 4.0, BAND));
        let fits = end + 2.0 * SPACE + width_px(note, TextStyle::Small) <= bounds.width;
        self.add(shape.text(label(end + SPACE, 21.0, if fits { note.into() } else { String::new() }, "on-band")));
    }

    /// Adds a machine with its name, status and buttons. `figure` goes at the right of its band.
    pub(super) fn add_body(&mut self, it: &Body, bounds: Bounds, status: Status, figure: &str) {
        let it = &self.marked(it);
        let ((class, icon), name, note) = (style(it), self.cast.name(&it.name), self.cast.label(&it.status));
        let (band, width) = match status {
            Status::Side(width) => (Band::Side(width), width),
            _ => (Band::Top(BAND), bounds.width),
        };
        let has_foot = matches!(status, Status::Below) && width < NARROW;
        let slot = (self.has_slots && owner(it).is_some()).then(|| match status {
            _ if has_foot => rect(6.0, bounds.height - button::HEIGHT - 6.0, width - 12.0, button::HEIGHT),
            Status::Side(_) => rect(width - button::WIDTH - 6.0, BAND - 3.0, button::WIDTH, button::HEIGHT),
            _ => {
                let beside = if matches!(status, Status::Beside) { note.len().min(1) as f64 * 200.0 } else { 0.0 };
                let spare = width - NAME_X - width_px(&name, TextStyle::Name) - beside - 2.0 * SPACE;
                let slot = button::WIDTH * if spare >= 2.0 * button::WIDTH { 2.0 } else { 1.0 };
                rect(width - slot - 5.0, 3.0, slot, button::HEIGHT)
            }
        });
        let right = slot.filter(|it| it.bottom() <= BAND).map_or(width, |it| it.x) - 4.0;
        let room = right - if figure.is_empty() { 0.0 } else { width_px(figure, TextStyle::Bold) + 2.0 * SPACE };
        let (shape, end) =
            machine::nameplate(machine::chassis(it.full_name(), bounds, band, class), icon, &name, (room, BAND));
        let (x, y, room, ink) = match status {
            Status::Below => (PADDING, BAND + 15.0, width - PADDING - 2.0, tone_class(it.tone)),
            Status::Side(_) if width > 150.0 => {
                (PADDING, BAND + 14.0, width - button::WIDTH - 2.0 * PADDING, machine::note_class(it.tone))
            }
            _ => (end + SPACE, 21.0, room - end - SPACE, machine::note_class(it.tone)),
        };
        let note = if room > 30.0 { elide(&note, TextStyle::Small, room) } else { String::new() };
        let figure = label(right - 6.0, 21.0, figure.into(), "on-band").styled(TextStyle::Bold).right_aligned();
        self.add(shape.text(label(x, y, note, ink)).text(figure));
        if let Some((area, node)) = slot.zip(owner(it)) {
            self.add(button::slot(
                node.into(),
                area.moved(point(bounds.x, bounds.y)),
                if has_foot { button::PLAIN } else { class },
            ));
        }
        // A group's members and a partition's records have buttons of their own.
        let height = if matches!(it.target, Target::Entity(Entity::Group(_) | Entity::Partition(_))) {
            BAND
        } else {
            bounds.height
        };
        self.machines.push((it.target, bounds));
        self.add_button(it, Bounds { height, ..bounds });
    }

    pub(super) fn add_button(&mut self, it: &Body, bounds: Bounds) {
        let name = it.full_name();
        if let Some((shape, node)) = self.shapes.iter_mut().rfind(|shape| shape.key == name.as_str()).zip(owner(it)) {
            shape.role = Role::Machine(node.into());
        }
        self.buttons.push(Button::new(Some(it.target), self.cast.label(name), bounds));
    }

    /// Adds a slot outside a band. What isn't a machine has no card with its actions, so it keeps its slot in a tight
    /// box.
    pub(super) fn add_slot(&mut self, target: actions::Target, at: Point, width: f64) {
        if self.has_slots || self.is_lesson && target.node().is_none() {
            self.add(button::slot(target, rect(at.x, at.y, width, button::HEIGHT), button::PLAIN));
        }
    }

    /// Outlines a step's subject. A machine that isn't drawn gets no shape, which the tests notice.
    pub(super) fn with_subject(mut self) -> Self {
        let subject = self.subject;
        let machine = |entity| self.machines.iter().find(|it| it.0 == Target::Entity(entity)).map(|it| grow(it.1, 2.0));
        let Some(area) = subject.map_or(self.focus, machine) else { return self };
        let class = if subject.is_some() { "subject-glow" } else { "cv-whole" };
        // Under the machines, but over a zone.
        let place = self.shapes.iter().position(|it| grow(area, -1.0).contains(it.at)).filter(|_| subject.is_some());
        let shape =
            Shape::new("subject".into(), Point::default(), "is-subject").rect(area, machine::RADIUS + 2.0, class);
        self.shapes.insert(place.unwrap_or(0), shape);
        Drawing { focus: Some(area), ..self }
    }

    pub(super) fn move_by(&mut self, by: Point) {
        self.shapes.iter_mut().for_each(|shape| shape.at = shape.at + by);
        let areas = self.buttons.iter_mut().map(|it| &mut it.bounds).chain(&mut self.focus);
        let areas = areas.chain(self.records.iter_mut().map(|it| &mut it.bounds));
        areas.chain(self.machines.iter_mut().map(|it| &mut it.1)).for_each(|area| *area = area.moved(by));
        self.ways = std::mem::take(&mut self.ways).into_iter().map(|way| way.moved(by)).collect();
        self.landings.iter_mut().for_each(|landing| *landing = landing.moved(by));
        self.height += by.y;
    }

    /// Moves it to the middle of a box, in each direction in which that is larger.
    pub(super) fn centred(mut self, room: Point) -> Self {
        let by = point((room.x - self.width).max(0.0) / 2.0, (room.y - self.height).max(0.0) / 2.0);
        self.move_by(by);
        Drawing { width: self.width.max(room.x), ..self }
    }
}

pub(super) fn owner(it: &Body) -> Option<Endpoint> {
    if let Target::Entity(entity) = it.target { endpoint(entity) } else { None }
}

pub(super) fn style(it: &Body) -> (&'static str, Icon) {
    let Target::Entity(entity) = it.target else { return Machine::new(Kind::Store, it.health).look() };
    let duty = match (entity, it.tone) {
        (Entity::Broker(_), Tone::Notice) | (Entity::Partition(_), Tone::Quiet) => Duty::Leading,
        (Entity::Broker(_), Tone::Quiet) => Duty::Following,
        (Entity::Broker(_), _) => Duty::Lagging,
        (Entity::Controller(_), Tone::Quiet) => Duty::Standby,
        _ => Duty::Usual,
    };
    Machine::new(entity, it.health).on_duty(duty).look()
}

/// Keeps the end of a name that is too long, because that is where members' names differ.
pub(super) fn shorten(name: &str, style: TextStyle, width: f64) -> String {
    elide(&name.chars().rev().collect::<String>(), style, width).chars().rev().collect()
}

/// A square around the origin, which a corner radius makes a circle.
pub(super) fn around(radius: f64) -> Bounds {
    rect(-radius, -radius, 2.0 * radius, 2.0 * radius)
}
