//! Moves whatever is on screen towards the next picture.
//!
//! The animator doesn't know why the picture changed, so playing, Back, Undo and a new step are all the same to it.
//! Each shape has its own clock and starts from where it is, so a change can interrupt another. A moving frame only
//! blends numbers.

pub mod continuity;
mod diff;
mod morph;
#[cfg(not(target_family = "wasm"))]
pub mod screen;
#[cfg(test)]
mod tests;
mod track;

use std::mem::take;

use wasm_bindgen::JsValue;

use self::diff::{Diff, Fate, Source};
use self::track::{Clock, Track};
use crate::kit::clearance::{self, Obstacles};
use crate::kit::machine;
use crate::paint::key::Key;
use crate::paint::painter::Painter;
use crate::paint::shape::{Plane, Point, Shape};
use crate::paint::viewport::Viewport;

/// How long a change takes at normal speed.
pub(crate) const CHANGE_MS: f64 = 320.0;
const FADE_MS: f64 = 120.0;
/// A fade doesn't start from nothing, so that a picture that has shifted doesn't blink.
const FADE_FROM: f64 = 0.4;
/// With more moving shapes, the whole picture is changing, and nobody follows one record.
const AVOIDING_MAX: usize = 120;

#[derive(Default)]
pub(crate) struct Animator {
    /// The goals: the picture's shapes, back to front, and then those that are fading out.
    shapes: Vec<Shape>,
    /// One for each shape.
    tracks: Vec<Track>,
    /// How many of the shapes are the picture's.
    staying: usize,
    /// A live picture that came during a move.
    waiting: Option<Vec<Shape>>,
    viewport: Viewport,
    camera: Option<(Viewport, Viewport, Clock)>,
    /// For each plane, whether the painter has these shapes and no others, in their order.
    is_arranged: [bool; 3],
    /// How many shapes were going somewhere when the obstacles were found. One that has stopped since is a new one.
    going: Option<usize>,
}

impl Animator {
    /// Sets out for a picture. The first one, or one with a duration of 0, is there at once.
    pub fn retarget(&mut self, picture: Vec<Shape>, viewport: Viewport, duration_ms: f64) {
        let (before, mut tracks) = (take(&mut self.shapes), take(&mut self.tracks));
        let duration_ms = if before.is_empty() { 0.0 } else { duration_ms };
        let is_cut = duration_ms <= 0.0;
        let Diff { sources, fates } = if is_cut {
            Diff::by_key(&before, &picture)
        } else {
            Diff::new(&before, &|place| tracks[place].at, &picture, viewport.scroll / viewport.scale)
        };
        for (index, (goal, source)) in picture.iter().zip(sources).enumerate() {
            let (old, mut track) = match source {
                Source::Same(place) => (Some(&before[place]), take(&mut tracks[place])),
                Source::From(at) => (None, Track::new(at, 1.0)),
                Source::FadesIn => (None, Track::new(goal.at, 0.0)),
            };
            if source != Source::Same(index) || before[index].plane != goal.plane {
                self.is_arranged = [false; 3];
            }
            if old != Some(goal) || track.goal_opacity() < 1.0 || is_cut && track.is_moving() {
                track.aim([old.unwrap_or(goal), goal], 1.0, duration_ms);
            }
            self.tracks.push(track);
        }
        (self.staying, self.shapes, self.waiting) = (picture.len(), picture, None);
        for ((shape, track), fate) in before.into_iter().zip(tracks).zip(fates) {
            match fate {
                Fate::Stays => {}
                Fate::FadesOut if !is_cut => self.fade_out(shape, track, duration_ms),
                Fate::FadesOut | Fate::Replaced => self.is_arranged[shape.plane as usize] = false,
            }
        }
        if is_cut || self.goal_viewport() != viewport {
            self.camera = Some((self.viewport, viewport, Clock::new(duration_ms)));
        }
        self.going = None;
        self.advance(0.0);
    }

    /// Shrinks each record that is going somewhere to the room that it has.
    fn make_way(&mut self) {
        let going = self.shapes.iter().zip(&self.tracks).filter(|(shape, track)| track.at != shape.at).count();
        if self.going.replace(going) != Some(going) && going > 0 {
            self.find_obstacles(going);
        }
        self.tracks.iter_mut().zip(&self.shapes).for_each(|(track, shape)| track.make_way(shape));
    }

    fn find_obstacles(&mut self, going: usize) {
        let (viewport, picture) = (self.viewport, || self.shapes[..self.staying].iter().zip(&self.tracks));
        let is_going = |(shape, track): &(&Shape, &Track)| track.at != shape.at;
        let has_work = going <= AVOIDING_MAX
            && picture().filter(is_going).any(|(shape, _)| clearance::record_area(shape).is_some())
            && !self.is_rearranging();
        let resting = picture().filter(|it| !is_going(it)).map(|(shape, _)| shape);
        let obstacles = has_work.then(|| Obstacles::of(resting, viewport));
        for (shape, track) in self.shapes[..self.staying].iter().zip(&mut self.tracks) {
            let shift = clearance::shift(shape.plane, viewport);
            let way = obstacles.as_ref().zip(clearance::record_area(shape)).filter(|_| track.at != shape.at);
            // It may be changing its size too.
            let from = clearance::record_area(track.form(shape)).unwrap_or_default().moved(track.at);
            track.avoid(way.map(|(all, area)| all.between(from, area.moved(shape.at), shift)));
        }
    }

    /// Whether a machine is on its way to another place, with all that it holds.
    fn is_rearranging(&self) -> bool {
        let is_going = |(shape, track): (&Shape, &Track)| track.at != shape.at && machine::area(shape).is_some();
        self.shapes.iter().zip(&self.tracks).any(is_going)
    }

    fn fade_out(&mut self, mut shape: Shape, mut track: Track, duration_ms: f64) {
        if track.goal_opacity() > 0.0 {
            shape = Shape { at: track.at, target: None, ..track.form(&shape).clone() };
            track.aim([&shape, &shape], 0.0, duration_ms);
        }
        self.shapes.push(shape);
        self.tracks.push(track);
    }

    /// For reduced motion: everything is in its place at once, and what is new or has moved fades in there.
    pub fn fade_to(&mut self, picture: Vec<Shape>, viewport: Viewport) {
        let sources = Diff::by_key(&self.shapes, &picture).sources;
        let stays = |(shape, source): (&Shape, Source)| match source {
            Source::Same(place) => self.tracks[place].at == shape.at,
            Source::From(_) | Source::FadesIn => self.shapes.is_empty(),
        };
        let staying: Vec<bool> = picture.iter().zip(sources).map(stays).collect();
        self.retarget(picture, viewport, 0.0);
        for ((shape, track), _) in self.shapes.iter().zip(&mut self.tracks).zip(staying).filter(|(_, stays)| !stays) {
            track.opacity = FADE_FROM;
            track.aim([shape, shape], 1.0, FADE_MS);
        }
    }

    /// For a live picture, whose logs change too often to be animated. It only moves if `is_rearranged`. Otherwise it
    /// waits for a move that is under way, because its records would slide into each other's places.
    pub fn follow(&mut self, picture: Vec<Shape>, viewport: Viewport, is_rearranged: bool) {
        (self.viewport, self.camera) = (viewport, None);
        if !is_rearranged && self.is_moving() {
            self.waiting = Some(picture);
        } else {
            self.retarget(picture, viewport, if is_rearranged { CHANGE_MS } else { 0.0 });
        }
    }

    /// Moves a shape's goal, for one that follows a clock of its own.
    pub fn steer(&mut self, key: &Key, at: Point) {
        let Some(place) = self.shapes[..self.staying].iter().rposition(|shape| shape.key == *key) else { return };
        self.tracks[place].shift(at - std::mem::replace(&mut self.shapes[place].at, at));
    }

    pub fn advance(&mut self, delta_ms: f64) {
        for (track, shape) in self.tracks.iter_mut().zip(&self.shapes) {
            track.advance(shape, delta_ms);
        }
        for place in (self.staying..self.shapes.len()).rev() {
            if self.tracks[place].opacity <= 0.0 {
                self.tracks.remove(place);
                self.is_arranged[self.shapes.remove(place).plane as usize] = false;
            }
        }
        if let Some((from, to, mut clock)) = self.camera {
            // While the logs scroll, so does what is in a record's way.
            self.going = None;
            let t = clock.advance(delta_ms);
            (self.viewport, self.camera) = (t.map_or(to, |t| from.lerp(to, t)), t.map(|_| (from, to, clock)));
        }
        self.make_way();
        if !self.is_moving()
            && let Some(picture) = self.waiting.take()
        {
            self.retarget(picture, self.viewport, 0.0);
        }
    }

    pub fn is_moving(&self) -> bool {
        self.camera.is_some() || self.tracks.iter().any(Track::is_moving)
    }

    pub fn moving_count(&self) -> usize {
        self.tracks.iter().filter(|track| track.is_moving()).count()
    }

    pub fn viewport(&self) -> Viewport {
        self.viewport
    }

    pub fn scroll_px(&self) -> f64 {
        self.viewport.scroll / self.viewport.scale
    }

    pub fn goal_viewport(&self) -> Viewport {
        self.camera.map_or(self.viewport, |(_, to, _)| to)
    }

    /// What everything is on its way to.
    pub fn picture(&self) -> &[Shape] {
        self.waiting.as_deref().unwrap_or(&self.shapes[..self.staying])
    }

    /// Each shape with the form, the place and the opacity that it has reached.
    pub fn shapes(&self) -> impl Iterator<Item = (&Shape, Point, f64)> {
        self.shapes.iter().zip(&self.tracks).map(|(shape, track)| (track.form(shape), track.at, track.opacity))
    }

    /// Writes what has changed since the last call. What is on the `hidden` plane waits for a later call.
    pub fn paint(&mut self, painter: &mut Painter, hidden: Option<Plane>) -> Result<(), JsValue> {
        for plane in Plane::ALL.into_iter().filter(|plane| Some(*plane) != hidden) {
            if !std::mem::replace(&mut self.is_arranged[plane as usize], true) {
                painter.prune(plane, &self.shapes);
                painter.arrange(plane, &self.shapes[..self.staying])?;
            }
        }
        for (shape, track) in self.shapes.iter().zip(&mut self.tracks).filter(|(shape, _)| Some(shape.plane) != hidden)
        {
            if !std::mem::replace(&mut track.is_formed, true) {
                painter.form(track.seen(shape))?;
            }
            if !std::mem::replace(&mut track.is_placed, true) {
                painter.place(&shape.key, track.at, track.opacity)?;
            }
        }
        painter.mark_selected()
    }
}
