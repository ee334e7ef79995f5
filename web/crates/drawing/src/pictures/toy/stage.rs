//! One of a toy's worlds on the stage that the scene's steps use, with its controls on its machines.

use kafka_lab_model::ids::{BrokerId, Endpoint};
use kafka_lab_picture::frame::picture::{Host, Instrument};
use kafka_lab_picture::frame::{Frame, Tape, TapeId};
use kafka_lab_picture::record_card::RecordLocation;
use kafka_lab_play::toy::{Control, Site, Toy};
use kafka_lab_sim::command::Link;

use super::{Slot, controls};
use crate::kit::button;
use crate::kit::clearance::Obstacles;
use crate::kit::machine::Band;
use crate::kit::trip::Trip;
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Origin, Point, Role, Shape, point, rect};
use crate::paint::subject::Subject;
use crate::paint::viewport::Viewport;
use crate::pictures::close_up;
use crate::pictures::stage::layers::{self, traffic, wires};
use crate::pictures::stage::layout::Layout;

#[derive(Debug)]
pub struct Stage {
    /// In the toy's box.
    pub area: Bounds,
    pub viewport: Viewport,
    /// What glides to its place.
    pub shapes: Vec<Shape>,
    /// These jump, so that no record changes before one has passed it.
    pub cursors: Vec<Shape>,
    pub(crate) trips: Vec<Trip>,
    /// What they pass under. The stage with logs keeps their way clear instead.
    pub(crate) obstacles: Obstacles,
    /// In the shapes' units.
    pub(crate) slots: Vec<(Slot, Bounds)>,
    pub(crate) close_up: Option<close_up::Fit>,
    /// The records in a close-up.
    pub records: Vec<RecordLocation>,
    /// A control has no room.
    pub(crate) is_cramped: bool,
}

/// Makes room for each of a world's own controls, on what it changes. Beside a flank, a link's control hangs on its
/// wire instead.
pub(super) fn seat_controls(toy: &Toy, is_own: &dyn Fn(usize, &Control) -> bool, frame: &mut Frame, has_flanks: bool) {
    let actor = |is_it: fn(&Endpoint) -> bool| frame.actors.iter().map(|it| it.id).find(is_it).map(Host::Node);
    let (writer, reader) =
        (actor(|id| matches!(id, Endpoint::Producer(_))), actor(|id| matches!(id, Endpoint::Consumer(_))));
    let host_of = |tape: &Tape| match tape.id {
        TapeId::Broker(id) => Host::from(id),
        _ => Host::Log(tape.id.clone()),
    };
    let last = frame.tapes.last().map(host_of);
    let is_replicated = frame.tapes.len() > 1 && !frame.has_lanes();
    // A leader that is down keeps its control until another has been elected.
    let believed = frame.tapes.iter().filter_map(|tape| tape.standing.as_ref()?.belief).max_by_key(|it| it.epoch);
    let leader = believed.map(|belief| Host::from(belief.leader));
    let follower = frame.tapes.iter().map(host_of).find(|host| Some(host) != leader.as_ref());
    for (index, control) in toy.controls.iter().enumerate().filter(|(index, control)| is_own(*index, control)) {
        let host = match control.on {
            Site::Writer => writer.clone(),
            Site::Readers | Site::Service => reader.clone(),
            Site::Link if has_flanks => continue,
            Site::Logs if is_replicated => None,
            Site::Logs | Site::Link => last.clone(),
            Site::Leader => leader.clone(),
            Site::Follower => follower.clone(),
            Site::Broker(id) => Some(BrokerId(id).into()),
        };
        frame.picture.add(host.unwrap_or(Host::Bottom), Instrument::Control { index, sizes: controls::sizes(control) });
    }
}

impl Stage {
    pub(super) fn new(toy: &Toy, frame: &Frame, layout: &Layout, area: Bounds) -> Stage {
        let (mut shapes, mut cursors, mut slots) = (Vec::new(), Vec::new(), Vec::new());
        for mut shape in layers::shapes(layers::STANDARD, frame, layout) {
            let place = shape.first_rect().unwrap_or_default().moved(shape.at);
            match (shape.role, shape.target.take()) {
                (Role::Control(index), _) => slots.push((Slot::Control(index), place)),
                (Role::Cursor, _) => cursors.push(shape),
                (Role::Slot(target), _) => {
                    let broker = machines(layout).map(|(id, _)| id).find(|id| target == (*id).into());
                    let place = Bounds { x: place.right() - button::WIDTH, width: button::WIDTH, ..place };
                    slots.extend(broker.map(|id| (Slot::Crash(id), place)));
                }
                (_, target) => {
                    // In a compact picture, wires are too short to press. They are cut from their machines' menus.
                    if let Some(target) = target.filter(|_| layout.metrics.detail.is_none())
                        && let Subject::Link(link) = target.subject
                    {
                        slots.push((Slot::Wire(link), target.hit.moved(shape.at)));
                    }
                    // A record has been seen on its way here, so it is there at once.
                    if !std::mem::take(&mut shape.records).is_empty() && shape.origin.is_none() {
                        shape.origin = Some(Origin::Offset(Point::default()));
                    }
                    shapes.push(shape);
                }
            }
        }
        let trips = frame.messages.iter().filter_map(|message| traffic::trip(message, frame, layout)).collect();
        let (viewport, obstacles, records) = (layout.viewport(), Obstacles::default(), Vec::new());
        let mut stage = Stage {
            area,
            viewport,
            shapes,
            cursors,
            trips,
            obstacles,
            slots,
            close_up: None,
            records,
            is_cramped: false,
        };
        stage.hang_link_controls(toy, frame, layout);
        stage.add_machine_slots(frame, layout);
        stage
    }

    /// They are in the writer's flank, level with the last broker.
    fn hang_link_controls(&mut self, toy: &Toy, frame: &Frame, layout: &Layout) {
        let Some(writer) = layout.bodies.iter().find(|body| body.is_in_flank) else { return };
        let Some(broker) = layout.bodies.iter().rfind(|body| body.has_logs) else { return };
        let Host::Node(id) = broker.host else { return };
        for (index, control) in toy.controls.iter().enumerate().filter(|(_, control)| control.on == Site::Link) {
            let height = controls::sizes(control).last().map_or(0.0, |size| size.height.into());
            let place = rect(writer.bounds.x, broker.bounds.y - height / 2.0, writer.bounds.width, height);
            let from = point(place.right(), place.center().y);
            let drawn = wires::drawn(frame, layout).into_iter().map(|(wire, route)| (wire.link, route));
            let own = drawn.filter(|(link, _)| wires::is_between_brokers(*link) && [link.from, link.to].contains(&id));
            let points = own.flat_map(|(_, route)| (0..=40_u8).map(move |step| route.at(f64::from(step) / 40.0)));
            let to = points.min_by(|a, b| (a.y - from.y).abs().total_cmp(&(b.y - from.y).abs()));
            let line = Path::at(from.x, from.y).horizontal_to(to.map_or(broker.bounds.x, |to| to.x));
            let shape = Shape::new(format!("control-line/{index}"), Point::default(), "high-watermark");
            self.shapes.insert(0, shape.behind().path(line, "tone-line"));
            self.slots.push((Slot::Control(index), place));
        }
    }

    /// A machine is pressed on its band, as far as nothing else is there.
    fn add_machine_slots(&mut self, frame: &Frame, layout: &Layout) {
        let taken = Vec::from_iter(self.slots.iter().filter(|it| !matches!(it.0, Slot::Wire(_))).map(|it| it.1));
        let machines = machines(layout).map(|(id, mut band)| {
            for other in &taken {
                if other.overlaps(band) {
                    band.width = other.x - band.x - 2.0;
                }
            }
            (Slot::Machine(id, opened_by(id, frame)), band)
        });
        // They come first, so that a wire that comes or goes doesn't take the place of one that has the focus.
        self.slots.splice(..0, machines);
    }

    /// From the shapes' units to the toy's box.
    #[must_use]
    pub fn place(&self, bounds: Bounds) -> Bounds {
        bounds.scaled(self.viewport.scale).moved(point(self.area.x, self.area.y))
    }

    pub(super) fn fits(&self) -> bool {
        !self.is_cramped
            && self.viewport.width <= self.area.width + 0.5
            && self.viewport.height <= self.area.height + 0.5
    }

    /// Each message as far along as this time says. Without a time, it is in the middle of its way.
    #[must_use]
    pub fn traffic(&self, clock_ms: Option<f64>, scroll_px: f64) -> Vec<Shape> {
        let progress = |trip: &Trip| clock_ms.map_or(0.5, |ms| trip.progress(ms));
        self.trips.iter().flat_map(|trip| trip.shapes(progress(trip), scroll_px, &self.obstacles)).collect()
    }
}

/// Each with its band.
fn machines(layout: &Layout) -> impl Iterator<Item = (Endpoint, Bounds)> {
    layout.bodies.iter().filter_map(|body| {
        let Host::Node(id) = body.host else { return None };
        let band = match body.heading {
            Band::Top(height) => Bounds { height: height.min(body.bounds.height), ..body.bounds },
            Band::Side(width) => Bounds { width, ..body.bounds },
        };
        Some((id, band))
    })
}

/// A follower's link to its leader, or a client's to its broker.
fn opened_by(id: Endpoint, frame: &Frame) -> Option<Link> {
    let tape = frame.tapes.iter().find(|tape| matches!(tape.id, TapeId::Broker(own) if id == own.into()));
    let leader = tape.and_then(|tape| Some(Endpoint::from(tape.standing.as_ref()?.belief?.leader)));
    let replication = leader.filter(|leader| *leader != id).map(|to| Link { from: id, to });
    let is_drawn =
        |link: &&Link| !matches!(link.to, Endpoint::Controller(_)) || frame.actors.iter().any(|it| it.id == link.to);
    replication.or_else(|| frame.connections.iter().filter(is_drawn).find(|link| link.from == id).copied())
}
