//! Where a toy's controls go in a close-up: in the machine that they change, or on a short line beside it.

use kafka_lab_play::toy::{Control, Site};

use super::drawing::{Drawing, MARGIN};
use crate::paint::shape::{Bounds, Point, Role, Shape, rect};
use crate::pictures::toy::controls;

/// Between a machine and the controls that hang on it.
pub(super) const SEAT_GAP: f64 = 6.0;

impl Drawing {
    /// The controls of a site that have no place yet, in rows from the top of an area. `None` means every site.
    fn seats(&self, site: Option<Site>, area: Bounds) -> Vec<(usize, Bounds)> {
        let Some(toy) = &self.toy else { return Vec::new() };
        let is_wanted = |(index, control): &(usize, &Control)| {
            !self.hidden_controls.contains(index)
                && site.is_none_or(|site| control.on == site)
                && self.shapes.iter().all(|it| it.role != Role::Control(*index))
        };
        controls::rows(&Vec::from_iter(toy.controls.iter().enumerate().filter(is_wanted)), area)
    }

    /// The height that a site's controls take in this width, with a gap. It is 0 if there are none.
    pub(super) fn seat_height(&self, site: Site, width: f64) -> f64 {
        let seats = self.seats(Some(site), rect(0.0, 0.0, width, 0.0));
        seats.iter().map(|(_, seat)| seat.bottom() + SEAT_GAP).fold(0.0, f64::max)
    }

    /// Puts a site's controls at the top of an area, as near to their host as they get there.
    pub(super) fn add_seats(&mut self, site: Site, area: Bounds, host: Bounds) {
        let seats = self.seats(Some(site), area);
        let Some(all) = seats.iter().map(|(_, seat)| *seat).reduce(Bounds::union) else { return };
        // A label needs all of its control's width.
        self.is_cramped |= seats.iter().any(|(index, seat)| {
            self.toy.as_ref().is_some_and(|toy| controls::is_cramped(&toy.controls[*index], *seat))
        });
        let x = (host.center().x - all.width / 2.0).min(area.right() - all.width).max(area.x);
        let (by, all) = (Point { x: x - all.x, y: 0.0 }, Bounds { x, ..all });
        for (index, seat) in seats {
            if !host.contains(all.center()) {
                self.shapes.insert(0, controls::tether((index, seat.moved(by)), site, host, all));
            }
            self.add_seat(index, seat.moved(by));
        }
    }

    /// Between a machine that is only a band, and `right`.
    pub(super) fn add_seats_beside(&mut self, site: Site, host: Bounds, right: f64) {
        let (x, y) = (host.right() + SEAT_GAP, host.center().y - f64::from(controls::LINE) / 2.0);
        self.add_seats(site, rect(x, y, right - x, 0.0), host);
    }

    /// Controls whose site isn't in this picture go under it.
    pub(super) fn with_other_seats(mut self) -> Self {
        for (index, seat) in self.seats(None, rect(MARGIN, self.height + SEAT_GAP, self.width - 2.0 * MARGIN, 0.0)) {
            self.add_seat(index, seat);
            self.height = self.height.max(seat.bottom());
        }
        self
    }

    fn add_seat(&mut self, index: usize, seat: Bounds) {
        let shape = Shape::new(format!("control/{index}"), Point { x: seat.x, y: seat.y }, "");
        self.add(shape.with_role(Role::Control(index)).rect(Bounds { x: 0.0, y: 0.0, ..seat }, 0.0, "hit"));
    }
}
