//! For tests: what the page shows while pictures follow each other, and what a moving record hides there.

use super::{Animator, CHANGE_MS};
use crate::kit::clearance::{in_view, record_area, shift, solid_areas};
use crate::paint::key::Key;
use crate::paint::shape::{Bounds, Point, Shape, grow};
use crate::paint::viewport::Viewport;

#[derive(Default)]
pub struct Screen(Animator);

impl Screen {
    /// The first picture is there at once.
    pub fn show(&mut self, shapes: Vec<Shape>, viewport: Viewport) {
        self.0.retarget(shapes, viewport, CHANGE_MS);
    }

    pub fn steer(&mut self, key: &Key, at: Point) {
        self.0.steer(key, at);
    }

    pub fn advance(&mut self, ms: f64) {
        self.0.advance(ms);
    }

    pub fn shapes(&self) -> &[Shape] {
        self.0.picture()
    }

    #[must_use]
    pub fn scroll_px(&self) -> f64 {
        self.0.scroll_px()
    }

    /// Each resting record, label or control that is under one of the `travellers`, or under a record of the picture
    /// that is moving. Nothing rests while machines change places. A record that a cut drops is meant to fall.
    #[must_use]
    pub fn covered(&self, travellers: &[Shape], controls: &[(String, Bounds)]) -> Vec<String> {
        let viewport = self.0.viewport();
        let picture = || self.0.shapes.iter().zip(&self.0.tracks).take(self.0.staying);
        let mut moving = Vec::new();
        for shape in travellers {
            moving.extend(shape.first_rect().map(|area| (&shape.key, area.moved(shape.at), None)));
        }
        for (goal, track) in picture().filter(|(goal, track)| track.at != goal.at && !goal.class.contains("dropped")) {
            let by = shift(goal.plane, viewport);
            let rest = record_area(goal).map(|area| area.moved(goal.at + by));
            let seen =
                record_area(track.seen(goal)).and_then(|area| in_view(area.moved(track.at), goal.plane, viewport));
            moving.extend(seen.map(|area| (&goal.key, area, rest)));
        }
        if moving.is_empty() || self.0.is_rearranging() {
            return Vec::new();
        }
        let mut resting = controls.to_vec();
        // A record does take the place of one that is lost.
        for (goal, _) in picture().filter(|(goal, track)| track.at == goal.at && !goal.class.contains("is-lost")) {
            resting.extend(solid_areas(goal, viewport).into_iter().map(|area| (goal.key.to_string(), area)));
        }
        let mut problems = Vec::new();
        for (key, area, rest) in moving {
            // What it lies on at rest belongs to it, as a stamp does.
            let is_hidden =
                |other: Bounds| other.overlaps(grow(area, -1.0)) && rest.is_none_or(|it| !other.overlaps(it));
            problems
                .extend(resting.iter().filter(|it| is_hidden(it.1)).map(|(name, _)| format!("{key} covers {name}")));
        }
        problems
    }
}
