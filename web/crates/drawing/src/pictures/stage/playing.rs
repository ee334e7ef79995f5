//! A stage while its run plays: where its messages are, and the records that are between two places.

use std::collections::BTreeSet;

use kafka_lab_model::ids::{RecordId, Tick};
use kafka_lab_picture::frame::{FlyingMessage, Frame};

use super::layers::messages::{self, Flight};
use super::layers::traffic;
use super::layout::Layout;
use crate::kit::clearance::Obstacles;
use crate::kit::trip::Trip;
use crate::paint::key::Key;
use crate::paint::shape::{Origin, Point, Role, Shape, point};

/// How far a message has come, from 0 to 1.
pub type Progress<'a> = &'a dyn Fn(&FlyingMessage) -> f64;

/// How a frame comes about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// Messages are parked where they can be read.
    Still,
    /// The clock is moving, but has jumped or has just started.
    Moving,
    /// It follows from the frame before it.
    Playing,
}

#[derive(Default)]
pub struct Playing {
    /// The messages that are shapes of the picture. While it moves, those are the ones without records.
    flights: Vec<Flight>,
    /// The others are drawn for each instant, until their records are in a log.
    trips: Vec<Trip>,
    obstacles: Obstacles,
    /// Those of the trips that have ended, at this time.
    arrived: Vec<FlyingMessage>,
    tick: Tick,
    /// Records that have been seen on a wire. They don't come a second time from wherever else they are drawn.
    carried: BTreeSet<RecordId>,
    /// Records that have left a producer's memory, but aren't on its wire yet.
    leaving: Vec<Key>,
}

impl Playing {
    /// Whether anything looks different at rest.
    #[must_use]
    pub fn has_traffic(&self) -> bool {
        !self.flights.is_empty() || !self.trips.is_empty() || !self.leaving.is_empty()
    }

    /// Turns a frame's shapes into the picture that follows `before`.
    pub fn follow(
        &mut self,
        shapes: &mut Vec<Shape>,
        before: &[Shape],
        (frame, layout): (&Frame, &Layout),
        pace: Pace,
        progress: Progress<'_>,
    ) {
        let has_time_passed = std::mem::replace(&mut self.tick, frame.tick) != frame.tick;
        self.find_trips(frame, layout, pace, has_time_passed);
        shapes.retain(|shape| shape.role != Role::Message || shape.records.is_empty() || pace == Pace::Still);
        self.flights = messages::place(shapes, frame, layout, progress);
        if pace == Pace::Still {
            messages::park(shapes, &self.flights, layout);
        }
        let expired = if has_time_passed { std::mem::take(&mut self.leaving) } else { Vec::new() };
        let is_kept =
            |shape: &&Shape| pace == Pace::Playing && is_leaving(shape, shapes, frame) && !expired.contains(&shape.key);
        let kept = Vec::from_iter(before.iter().filter(is_kept).cloned());
        self.leaving = kept.iter().map(|shape| shape.key.clone()).collect();
        shapes.extend(kept);
        for shape in shapes.iter_mut().filter(|shape| shape.origin.is_none()) {
            if shape.records.first().is_some_and(|(record, _)| self.carried.contains(record)) {
                // A record comes down from the lane into its slot.
                let rise = if shape.role == Role::Cell { layout.metrics.cell_height / 2.0 } else { 0.0 };
                shape.origin = Some(Origin::Offset(point(0.0, -rise)));
            }
        }
        if !self.trips.is_empty() {
            self.obstacles = Obstacles::of(shapes.iter().filter(|it| it.role != Role::Message), layout.viewport());
        }
    }

    /// A record arrives in one event, and is appended in another of the same tick. Until then it waits in the lane.
    fn find_trips(&mut self, frame: &Frame, layout: &Layout, pace: Pace, has_time_passed: bool) {
        let is_flying = |message: &FlyingMessage| frame.messages.iter().any(|it| it.id == message.id);
        let is_taken = |message: &FlyingMessage| {
            let first = message.records.first().map(|it| it.record);
            traffic::destination(message, frame).is_none_or(|tape| tape.cells.iter().any(|cell| cell.record == first))
        };
        let expired = if has_time_passed { std::mem::take(&mut self.arrived) } else { Vec::new() };
        let ended = self.trips.drain(..).map(|trip| trip.message).filter(|it| pace == Pace::Playing && !is_flying(it));
        self.arrived = ended.filter(|it| !is_taken(it) && !expired.contains(it)).collect();
        let flying = frame.messages.iter().filter(|it| !it.routine && !it.records.is_empty());
        for trip in flying.chain(&self.arrived).filter_map(|message| traffic::trip(message, frame, layout)) {
            self.carried.extend(trip.message.records.iter().map(|it| it.record));
            self.trips.extend((pace != Pace::Still).then_some(trip));
        }
    }

    /// Where the picture's own messages are now.
    pub fn places<'a>(&'a self, progress: Progress<'a>) -> impl Iterator<Item = (&'a Key, Point)> {
        self.flights.iter().map(move |flight| (&flight.key, flight.at(progress(&flight.message))))
    }

    /// The records that are on their way now.
    #[must_use]
    pub fn travellers(&self, progress: Progress<'_>, scroll_px: f64) -> Vec<Shape> {
        let shapes = |trip: &Trip| trip.shapes(progress(&trip.message), scroll_px, &self.obstacles);
        self.trips.iter().flat_map(shapes).collect()
    }
}

/// Whether it shows a record in a producer that has no other place now.
fn is_leaving(shape: &Shape, after: &[Shape], frame: &Frame) -> bool {
    let Some((record, _)) = shape.records.first().filter(|_| shape.role == Role::Unsent) else { return false };
    after.iter().all(|other| other.key != shape.key && other.records.iter().all(|(held, _)| held != record))
        && frame.messages.iter().flat_map(|it| &it.records).all(|it| it.record != *record)
}
