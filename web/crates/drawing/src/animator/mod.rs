//! Moves whatever is on screen towards the next picture.
//!
//! The animator doesn't know why the picture changed, so playing, Back, Undo and a new step are all the same to it.
//! Each shape has its own clock and starts from where it is, so a change can interrupt another. A moving frame only
//! blends numbers.

pub(crate) mod canvas;
pub mod continuity;
pub mod crowd;
pub mod glide;
mod morph;
pub mod motion;
#[cfg(test)]
mod tests;

use std::mem::take;

use kafka_lab_content::pacing::clock::ease;
use wasm_bindgen::JsValue;

use self::morph::Morph;
use self::motion::{Fade, moves};
use crate::paint::by_key::index;
use crate::paint::painter::Painter;
use crate::paint::shape::{Point, Shape};
use crate::paint::viewport::Viewport;

/// How long a change takes at normal speed.
pub const CHANGE_MS: f64 = 320.0;
const FADE_MS: f64 = 120.0;
/// A fade doesn't start from nothing, so that a picture that has shifted doesn't blink.
const FADE_FROM: f64 = 0.4;
const HOP_MAX: f64 = 52.0;

#[derive(Default)]
pub struct Animator {
    /// As they are on screen: the picture's, back to front, and then those that are fading out.
    shapes: Vec<Shape>,
    /// One for each shape.
    tracks: Vec<Track>,
    /// How many of the shapes are the picture's.
    staying: usize,
    viewport: Viewport,
    camera: Option<(Viewport, Viewport, Clock)>,
    /// Shapes have come or gone since the last paint.
    is_recast: bool,
    painted_viewport: Viewport,
}

#[derive(Default)]
struct Track {
    opacity: f64,
    tween: Option<Tween>,
    is_painted: bool,
}

struct Tween {
    from: Point,
    to: Shape,
    opacities: [f64; 2],
    /// How high it arcs on the way.
    lift: f64,
    morphs: Vec<Morph>,
    clock: Clock,
}

#[derive(Clone, Copy, Default)]
struct Clock {
    elapsed_ms: f64,
    duration_ms: f64,
    /// It took over from another, so it doesn't ease in. Otherwise a goal that keeps changing would stall the shape.
    is_under_way: bool,
}

impl Clock {
    /// The eased share of the way, or `None` at its end.
    fn advance(&mut self, delta_ms: f64) -> Option<f64> {
        self.elapsed_ms += delta_ms;
        let t = (self.elapsed_ms < self.duration_ms).then(|| self.elapsed_ms / self.duration_ms)?;
        Some(if self.is_under_way { t * (2.0 - t) } else { ease(t) })
    }
}

impl Track {
    /// Leaves a shape alone if it is there already, or on its way.
    fn aim(&mut self, shape: &mut Shape, to: &Shape, opacity: f64, clock: Clock) {
        let goal = self.tween.as_ref().map_or((&*shape, self.opacity), |it| (&it.to, it.opacities[1]));
        if goal != (to, opacity) || clock.duration_ms <= 0.0 && self.tween.is_some() {
            let morphs = if clock.duration_ms > 0.0 { Morph::between(&shape.inks, &to.inks) } else { Vec::new() };
            let from = std::mem::replace(shape, to.clone()).at;
            let clock = Clock { is_under_way: self.tween.is_some(), ..clock };
            self.tween =
                Some(Tween { from, to: to.clone(), opacities: [self.opacity, opacity], lift: 0.0, morphs, clock });
        }
    }

    fn advance(&mut self, shape: &mut Shape, delta_ms: f64) {
        let Some(tween) = &mut self.tween else { return };
        let [from, to] = tween.opacities;
        self.is_painted = false;
        let Some(t) = tween.clock.advance(delta_ms) else {
            std::mem::swap(shape, &mut tween.to);
            (self.opacity, self.tween) = (to, None);
            return;
        };
        shape.at = tween.from.lerp(tween.to.at, t);
        shape.at.y -= tween.lift * 4.0 * t * (1.0 - t);
        // What goes makes room early, so that two labels in one place don't blur.
        self.opacity = from + (to - from) * if to < from { (2.0 * t).min(1.0) } else { t };
        tween.morphs.iter().for_each(|morph| morph.apply(&mut shape.inks, t));
    }
}

impl Animator {
    /// Sets out for a picture. The first one, or one with a duration of 0, is there at once.
    pub fn retarget(&mut self, picture: &[Shape], viewport: Viewport, duration_ms: f64) {
        let clock = Clock { duration_ms: if self.shapes.is_empty() { 0.0 } else { duration_ms }, ..Clock::default() };
        let (before, is_cut) = (take(&mut self.shapes), clock.duration_ms <= 0.0);
        let moves = if is_cut { Vec::new() } else { moves(&before, picture, viewport.scroll / viewport.scale) };
        let (moved, old) = (index(moves.iter().map(|it| &it.key)), index(before.iter().map(|it| &it.key)));
        let move_of = |shape: &Shape| moved.get(shape.key.as_str()).map(|place| &moves[*place]);
        let places = Vec::from_iter(picture.iter().map(|shape| old.get(shape.key.as_str()).copied()));
        let mut before = Vec::from_iter(before.into_iter().zip(take(&mut self.tracks)).map(Some));
        for (to, place) in picture.iter().zip(places) {
            let (mut shape, mut track) = place.and_then(|place| before[place].take()).unwrap_or_else(|| {
                let (at, opacity) = move_of(to).map_or((to.at, 1.0), |it| (it.from, it.opacity(0.0)));
                (Shape { at, ..to.clone() }, Track { opacity, ..Track::default() })
            });
            track.aim(&mut shape, to, 1.0, clock);
            // A record that enters or leaves a log hops over the others.
            if let Some(tween) = track.tween.as_mut().filter(|_| place.is_none() && !to.records.is_empty()) {
                tween.lift = ((to.at.x - tween.from.x).abs() / 3.0).min(HOP_MAX);
            }
            self.shapes.push(shape);
            self.tracks.push(track);
        }
        let fades = |(shape, _): &(Shape, Track)| move_of(shape).is_some_and(|it| it.fade == Fade::Out);
        for (mut shape, mut track) in before.into_iter().flatten().filter(fades) {
            let to = Shape { target: None, ..shape.clone() };
            track.aim(&mut shape, &to, 0.0, clock);
            self.shapes.push(shape);
            self.tracks.push(track);
        }
        if is_cut || self.camera.map_or(self.viewport, |(_, to, _)| to) != viewport {
            self.camera = Some((self.viewport, viewport, clock));
        }
        (self.staying, self.is_recast) = (picture.len(), true);
        self.advance(0.0);
    }

    /// For reduced motion: everything is in its place at once, and what is new or has moved fades in there.
    pub fn fade_to(&mut self, picture: &[Shape], viewport: Viewport) {
        let old = index(self.shapes.iter().map(|it| &it.key));
        let stays = |shape: &Shape| old.get(shape.key.as_str()).is_some_and(|place| self.shapes[*place].at == shape.at);
        let arrivals = Vec::from_iter((0..picture.len()).filter(|place| !stays(&picture[*place])));
        self.retarget(picture, viewport, 0.0);
        for place in arrivals {
            self.tracks[place].opacity = FADE_FROM;
            self.tracks[place].aim(
                &mut self.shapes[place],
                &picture[place],
                1.0,
                Clock { duration_ms: FADE_MS, ..Clock::default() },
            );
        }
    }

    /// Moves a shape's goal, for one that follows a clock of its own. What is left of its transition moves with it.
    pub fn steer(&mut self, key: &str, at: Point) {
        let Some(place) = self.shapes[..self.staying].iter().rposition(|shape| shape.key == key) else { return };
        let (shape, track) = (&mut self.shapes[place], &mut self.tracks[place]);
        track.is_painted = false;
        let Some(tween) = &mut track.tween else { return shape.at = at };
        let by = at - tween.to.at;
        (tween.from, tween.to.at, shape.at) = (tween.from + by, at, shape.at + by);
    }

    pub fn advance(&mut self, delta_ms: f64) {
        self.tracks.iter_mut().zip(&mut self.shapes).for_each(|(track, shape)| track.advance(shape, delta_ms));
        for place in (self.staying..self.shapes.len()).rev() {
            if self.tracks[place].opacity <= 0.0 {
                self.tracks.remove(place);
                self.shapes.remove(place);
                self.is_recast = true;
            }
        }
        if let Some((from, to, mut clock)) = self.camera {
            let t = clock.advance(delta_ms);
            (self.viewport, self.camera) = (t.map_or(to, |t| from.lerp(to, t)), t.map(|_| (from, to, clock)));
        }
    }

    pub fn is_moving(&self) -> bool {
        self.camera.is_some() || self.tracks.iter().any(|track| track.tween.is_some())
    }

    pub fn viewport(&self) -> Viewport {
        self.viewport
    }

    /// What is on screen, with its opacity.
    pub fn shapes(&self) -> impl Iterator<Item = (&Shape, f64)> {
        self.shapes.iter().zip(self.tracks.iter().map(|track| track.opacity))
    }

    /// Whether the next paint will move a shape whose key starts like this. One that is fading doesn't count.
    pub fn will_move(&self, prefix: &str) -> bool {
        self.viewport != self.painted_viewport
            || self
                .shapes
                .iter()
                .zip(&self.tracks)
                .any(|(it, track)| !track.is_painted && track.opacity >= 1.0 && it.key.starts_with(prefix))
    }

    /// Writes what has changed since the last call.
    pub fn paint(&mut self, painter: &mut Painter) -> Result<(), JsValue> {
        if std::mem::replace(&mut self.painted_viewport, self.viewport) != self.viewport {
            painter.resize(self.viewport)?;
        }
        if take(&mut self.is_recast) {
            painter.add(&self.shapes[..self.staying])?;
            painter.forget_others(&self.shapes);
        }
        painter.form(self.shapes.iter().zip(&self.tracks).filter(|(_, it)| !it.is_painted).map(|(shape, _)| shape))?;
        for (shape, track) in self.shapes.iter().zip(&mut self.tracks).filter(|(_, it)| !it.is_painted) {
            painter.place(&shape.key, shape.at)?;
            painter.fade(&shape.key, track.opacity)?;
            track.is_painted = true;
        }
        Ok(())
    }
}
