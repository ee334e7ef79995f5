//! One shape's way to its goal.

use kafka_lab_content::pacing::clock::ease;

use super::morph::Morph;
use crate::kit::clearance::{self, Obstacles};
use crate::paint::shape::{Point, Shape};

#[derive(Clone, Copy, Default)]
pub(super) struct Clock {
    elapsed_ms: f64,
    duration_ms: f64,
    /// It took over from another, so it doesn't ease in. Otherwise a goal that keeps changing would stall the shape.
    is_under_way: bool,
}

impl Clock {
    pub(super) fn new(duration_ms: f64) -> Clock {
        Clock { duration_ms, ..Clock::default() }
    }

    /// The eased share of the way, or `None` at its end.
    pub(super) fn advance(&mut self, delta_ms: f64) -> Option<f64> {
        self.elapsed_ms += delta_ms;
        if self.elapsed_ms >= self.duration_ms {
            return None;
        }
        let t = self.elapsed_ms / self.duration_ms;
        Some(if self.is_under_way { t * (2.0 - t) } else { ease(t) })
    }
}

#[derive(Default)]
pub(super) struct Track {
    pub at: Point,
    pub opacity: f64,
    tween: Option<Tween>,
    /// The painter has its place and opacity.
    pub is_placed: bool,
    /// The painter has its form.
    pub is_formed: bool,
}

struct Tween {
    from: Point,
    opacities: [f64; 2],
    /// What a record has to get past, on its own plane.
    obstacles: Option<Obstacles>,
    /// Its form while it has no room for the whole.
    shrunk: Option<Shape>,
    morph: Option<Morph>,
    clock: Clock,
}

impl Track {
    pub(super) fn new(at: Point, opacity: f64) -> Track {
        Track { at, opacity, ..Track::default() }
    }

    pub(super) fn is_moving(&self) -> bool {
        self.tween.is_some()
    }

    pub(super) fn goal_opacity(&self) -> f64 {
        self.tween.as_ref().map_or(self.opacity, |tween| tween.opacities[1])
    }

    /// The form that it has on screen.
    pub(super) fn form<'a>(&'a self, goal: &'a Shape) -> &'a Shape {
        self.tween.as_ref().and_then(|tween| tween.morph.as_ref()).map_or(goal, |morph| &morph.shape)
    }

    /// The same, unless it is getting past something.
    pub(super) fn seen<'a>(&'a self, goal: &'a Shape) -> &'a Shape {
        self.tween.as_ref().and_then(|tween| tween.shrunk.as_ref()).unwrap_or_else(|| self.form(goal))
    }

    /// For the rest of its way.
    pub(super) fn avoid(&mut self, obstacles: Option<Obstacles>) {
        if let Some(tween) = &mut self.tween {
            tween.obstacles = obstacles;
        }
    }

    /// Starts from where it is.
    pub(super) fn aim(&mut self, [old, goal]: [&Shape; 2], opacity: f64, duration_ms: f64) {
        (self.is_placed, self.is_formed) = (false, false);
        if duration_ms <= 0.0 {
            (self.at, self.opacity, self.tween) = (goal.at, opacity, None);
            return;
        }
        let morph = Morph::between(self.form(old), goal);
        let clock = Clock { is_under_way: self.is_moving(), ..Clock::new(duration_ms) };
        let tween =
            Tween { from: self.at, opacities: [self.opacity, opacity], obstacles: None, shrunk: None, morph, clock };
        self.tween = Some(tween).filter(|tween| tween.morph.is_some() || (self.at, self.opacity) != (goal.at, opacity));
    }

    /// What is left of its transition moves with it.
    pub(super) fn shift(&mut self, by: Point) {
        (self.at, self.is_placed) = (self.at + by, false);
        if let Some(tween) = &mut self.tween {
            tween.from = tween.from + by;
        }
    }

    pub(super) fn advance(&mut self, goal: &Shape, delta_ms: f64) {
        let Some(tween) = &mut self.tween else { return };
        let [from, to] = tween.opacities;
        self.is_placed = false;
        self.is_formed &= tween.morph.is_none() && tween.shrunk.is_none();
        let Some(t) = tween.clock.advance(delta_ms) else {
            (self.at, self.opacity, self.tween) = (goal.at, to, None);
            return;
        };
        self.at = tween.from.lerp(goal.at, t);
        // What goes makes room early, so that two labels in one place don't blur.
        self.opacity = from + (to - from) * if to < from { (2.0 * t).min(1.0) } else { t };
        if let Some(morph) = &mut tween.morph {
            morph.advance(goal, t);
        }
    }

    /// Gives a record the size that it has room for.
    pub(super) fn make_way(&mut self, goal: &Shape) {
        let Some(tween) = &mut self.tween else { return };
        let form = tween.morph.as_ref().map_or(goal, |morph| &morph.shape);
        let room = tween.obstacles.as_ref().zip(clearance::record_area(form));
        let scale = room.map_or(1.0, |(obstacles, area)| obstacles.room_for(area.moved(self.at)));
        tween.shrunk = (scale < 1.0).then(|| clearance::shrunk(form, scale));
        self.is_formed &= tween.shrunk.is_none();
    }
}
