//! Where a close-up's records are, so that they can be selected and their copies can light up.

use kafka_lab_model::ids::{BrokerId, PartitionId};
use kafka_lab_picture::cluster::Target;
use kafka_lab_picture::record_card::RecordLocation;

use super::drawing::Drawing;
use crate::host::Button;
use crate::kit::record;
use crate::paint::shape::{Bounds, Point, Shape, at_least_24_px, grow, point};

/// A record, or a batch that is drawn as one.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct PlacedRecord {
    pub location: RecordLocation,
    pub count: i64,
    pub bounds: Bounds,
}

impl PlacedRecord {
    pub(super) fn new(location: RecordLocation, bounds: Bounds) -> Self {
        PlacedRecord { location, count: 1, bounds }
    }

    fn holds(&self, other: &RecordLocation) -> bool {
        let is_same_log = RecordLocation { offset: other.offset, ..self.location } == *other;
        is_same_log && (0..self.count).contains(&(other.offset - self.location.offset))
    }
}

impl Drawing {
    /// A record of the close-up's own partition.
    pub(super) fn record_at(&self, broker: Option<BrokerId>, offset: i64, bounds: Bounds) -> PlacedRecord {
        PlacedRecord::new(RecordLocation::new(self.partition.unwrap_or(PartitionId::FIRST), broker, offset), bounds)
    }

    /// Notes a record that is drawn outside its log.
    pub(super) fn add_copy(&mut self, partition: Option<PartitionId>, offset: i64, bounds: Bounds) {
        self.records.extend(partition.map(|id| PlacedRecord::new(RecordLocation::new(id, None, offset), bounds)));
    }

    /// Gives a large record a button of its own.
    pub(super) fn add_record_button(
        &mut self,
        partition: Option<PartitionId>,
        offset: i64,
        text: &str,
        bounds: Bounds,
    ) {
        let Some(id) = partition else { return };
        let name = format!("record at offset {offset} of {}: {text}", self.cast.label(id));
        self.add_copy(partition, offset, bounds);
        self.buttons.push(Button::new(None, name, bounds));
    }

    /// Gives a row of records one button, for which their machine's button makes way.
    pub(super) fn add_log_button(&mut self, name: &str, records: Vec<PlacedRecord>) {
        let Some(bounds) = records.iter().map(|it| it.bounds).reduce(Bounds::union).map(at_least_24_px) else { return };
        let machines = self.buttons.iter_mut().filter(|it| it.target.is_some()).map(|it| &mut it.bounds);
        for machine in machines.filter(|it| it.overlaps(bounds)) {
            match bounds.y - machine.y {
                above @ 24.0.. => machine.height = above,
                _ => machine.width = bounds.x - machine.x,
            }
        }
        self.buttons.push(Button::new(None, self.cast.label(name), bounds));
        self.records.extend(records);
    }

    /// The record that a press on a button means. A key means the newest, and a machine has to be hit on a record.
    pub(super) fn pressed_record(&self, button: &Button, pointer: Option<Point>) -> Option<RecordLocation> {
        let inside = self.records.iter().filter(|it| button.bounds.contains(it.bounds.center()));
        let is_machine = matches!(button.target, Some(Target::Entity(_)));
        let candidates = inside.filter(|it| !is_machine || pointer.is_some_and(|at| it.bounds.contains(at)));
        let distance =
            |it: &&PlacedRecord| pointer.map_or(-it.location.offset, |at| at.distance(it.bounds.center()) as i64);
        candidates.min_by_key(distance).map(|it| it.location)
    }

    pub(super) fn highlights(&self, copies: &[RecordLocation]) -> Vec<Shape> {
        let lit = self.records.iter().filter(|it| copies.iter().any(|copy| it.holds(copy)));
        let ring = |(index, it): (usize, &PlacedRecord)| {
            let shape = Shape::new(format!("copy/{index}"), point(it.bounds.x, it.bounds.y), "");
            record::highlight(shape, grow(Bounds { x: 0.0, y: 0.0, ..it.bounds }, 0.5))
        };
        lit.enumerate().map(ring).collect()
    }
}
