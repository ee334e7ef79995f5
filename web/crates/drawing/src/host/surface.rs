//! Keeps the document equal to what the animator has on screen, without asking the document anything.

use wasm_bindgen::JsValue;
use web_platform::animation::{wants_motion, wants_transitions};
use web_platform::events::closest;
use web_sys::{Event, HtmlElement, MouseEvent};

use super::buttons::{Button, Buttons};
use super::camera::Camera;
use super::crowd::{Crowd, MOST_IN_SVG};
use super::handles::Slot;
use super::origins::Origins;
use super::{BoxSize, child};
use crate::animator::{Animator, CHANGE_MS};
use crate::paint::key::Key;
use crate::paint::painter::Painter;
use crate::paint::shape::{Plane, Point, Role, Shape, point};
use crate::paint::viewport::Viewport;

#[derive(Default)]
pub struct Picture {
    /// Back to front.
    pub shapes: Vec<Shape>,
    pub viewport: Viewport,
    /// In reading order.
    pub buttons: Vec<Button>,
}

/// How the next picture takes over.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Transition {
    Cut,
    /// Each shape moves to its new place. Under reduced motion it fades in there, and while the timeline is dragged
    /// it is there at once.
    Glide,
    /// For the next event of a run that plays with motion, at this speed.
    Play(f64),
    /// The same, but a canvas may stand in for the logs if very much moves.
    Crowd(f64),
    /// For a picture that changes all the time. It only glides with `true`, for machines that come, go or move.
    Live(bool),
}

pub struct Surface {
    pub painter: Painter,
    animator: Animator,
    /// The shapes that are given anew for each frame.
    clocked: (Animator, Painter),
    pub(super) camera: Camera,
    pub(crate) buttons: Buttons,
    /// Where the first picture's machines come from.
    origins: Origins,
    /// How long something has been moving. `None` until a move has had its first frame.
    moving_ms: Option<f64>,
    /// For when very much moves at once.
    pub(super) crowd: Option<Crowd>,
    size: BoxSize,
    /// Of the box in the window, when it was last measured.
    corner: Point,
    /// The box's height follows the picture's, which has changed since the box was measured.
    is_size_stale: bool,
    /// Heights that are to be scrolled into view once the box's size is known.
    revealed: Option<(f64, f64)>,
}

impl Surface {
    pub(super) fn new(frame: &HtmlElement, origins: Origins) -> Option<Surface> {
        let planes = [child(frame, ".scrolled")?, child(frame, ".fixed")?, child(frame, ".stage-back")?];
        let painter = || Painter::new(planes.clone().map(wasm_bindgen::JsCast::unchecked_into));
        Some(Surface {
            painter: painter(),
            animator: Animator::default(),
            clocked: (Animator::default(), painter()),
            camera: Camera::new(frame)?,
            buttons: Buttons::new(child(frame, ".cluster-buttons")?),
            origins,
            moving_ms: None,
            crowd: None,
            size: BoxSize::default(),
            corner: Point::default(),
            is_size_stale: false,
            revealed: None,
        })
    }

    pub fn show(&mut self, Picture { shapes, viewport, buttons }: Picture, transition: Transition) {
        let animator = &mut self.animator;
        self.is_size_stale |= self.size.height_to_fill.is_none()
            && !matches!(transition, Transition::Live(_))
            && animator.goal_viewport().height.total_cmp(&viewport.height).is_ne();
        self.moving_ms.take_if(|_| transition == Transition::Live(true));
        let bodies = std::mem::take(&mut self.origins).bodies(&shapes, viewport, self.corner);
        match transition {
            _ if !bodies.is_empty() && wants_transitions() => {
                animator.retarget(bodies, viewport, 0.0);
                animator.retarget(shapes, viewport, CHANGE_MS);
            }
            Transition::Live(moves) => animator.follow(shapes, viewport, moves && wants_transitions()),
            Transition::Play(speed) | Transition::Crowd(speed) => {
                animator.retarget(shapes, viewport, CHANGE_MS / speed)
            }
            Transition::Glide if wants_transitions() => animator.retarget(shapes, viewport, CHANGE_MS),
            Transition::Glide if !wants_motion() => animator.fade_to(shapes, viewport),
            Transition::Glide | Transition::Cut => animator.retarget(shapes, viewport, 0.0),
        }
        if !matches!(transition, Transition::Crowd(_)) || viewport.scale != 1.0 {
            self.crowd = None;
        } else if self.crowd.is_none() && animator.moving_count() > MOST_IN_SVG {
            self.crowd = Crowd::new(&self.camera.scroller, self.painter.plane(Plane::Scrolled)).ok();
        }
        report(self.buttons.show(buttons, viewport.scale));
    }

    /// Shapes on the fixed plane that are placed by a clock or by the pointer. They are never animated.
    pub fn show_clocked(&mut self, shapes: Vec<Shape>) {
        self.clocked.0.retarget(shapes, Viewport::default(), 0.0);
    }

    /// Moves one of the picture's shapes at once. What is left of its transition moves with it.
    pub fn steer(&mut self, key: &Key, at: Point) {
        self.animator.steer(key, at);
    }

    /// A move's first frame only shows what has changed in place, so that a press is answered sooner.
    pub fn advance(&mut self, delta_ms: f64) {
        self.animator.advance(self.moving_ms.map_or(0.0, |_| delta_ms));
        self.moving_ms = self.is_moving().then(|| self.moving_ms.map_or(0.0, |ms| ms + delta_ms));
    }

    /// Ends every move at once.
    pub fn finish(&mut self) {
        self.animator.advance(f64::INFINITY);
        self.moving_ms = None;
    }

    /// The picture that is shown, or that everything is on its way to.
    pub fn shapes(&self) -> &[Shape] {
        self.animator.picture()
    }

    /// How far the logs are scrolled at this moment, in the picture's units.
    pub fn scroll_px(&self) -> f64 {
        self.animator.scroll_px()
    }

    /// The part of a crowd that has to be drawn, while there is one: the heights that the window shows.
    pub fn crowd_heights(&mut self) -> Option<(f64, f64)> {
        self.crowd.as_mut().map(Crowd::heights)
    }

    /// The shape that an event happened on, if it is a target.
    pub fn shape_at(&self, event: &Event) -> Option<&Shape> {
        let key = key_of(event)?;
        self.shapes().iter().find(|shape| shape.key == key.as_str())
    }

    /// Where the pointer is, on a plane.
    pub fn locate(&self, event: &MouseEvent, plane: Plane) -> Point {
        let at = self.camera.locate(point(event.client_x().into(), event.client_y().into()));
        if plane == Plane::Scrolled { at + point(self.scroll_px(), 0.0) } else { at }
    }

    /// The heights of the picture that its box shows, in CSS pixels.
    pub fn in_view(&self) -> (f64, f64) {
        (self.camera.scroll_top, self.camera.scroll_top + self.size.height)
    }

    pub fn scroll_to(&mut self, top: f64) {
        self.camera.wanted_scroll_top = Some(top);
    }

    /// Scrolls no further than it has to. Of something that is higher than the box, it shows the top.
    pub fn reveal(&mut self, top: f64, bottom: f64) {
        self.revealed = Some((top, bottom));
    }

    pub(super) fn resize(&mut self, size: BoxSize, corner: Point) {
        (self.size, self.corner, self.is_size_stale) = (size, corner, self.is_resizing_box());
        self.camera.height_max = size.shrinks.then_some(size.height);
    }

    /// The box has followed the picture to a new height.
    pub(super) fn needs_measuring(&self) -> bool {
        self.is_size_stale && !self.is_resizing_box()
    }

    pub(super) fn is_moving(&self) -> bool {
        self.animator.is_moving()
    }

    /// Whether the box's height is following the camera.
    pub(super) fn is_resizing_box(&self) -> bool {
        let heights = [self.animator.viewport(), self.animator.goal_viewport()].map(|viewport| viewport.height);
        self.size.height_to_fill.is_none() && heights[0].total_cmp(&heights[1]).is_ne()
    }

    /// The camera goes first, because scrolling makes the browser lay out whatever has changed before it.
    pub(super) fn paint(&mut self) -> Result<(), JsValue> {
        if let Some((top, bottom)) = self.revealed.take_if(|_| !self.is_size_stale) {
            self.scroll_to(self.camera.scroll_top.max(bottom - self.size.height).min(top));
        }
        let viewport = self.animator.viewport();
        self.camera.apply(viewport, self.animator.goal_viewport())?;
        if let Some(crowd) = &mut self.crowd {
            crowd.draw(&self.animator, viewport)?;
        }
        self.animator.paint(&mut self.painter, self.crowd.as_ref().map(|_| Plane::Scrolled))?;
        self.clocked.0.paint(&mut self.clocked.1, None)?;
        // They are transparent, so they don't travel. They change places when their shapes are well on their way.
        self.buttons.paint(self.is_moving() && self.moving_ms < Some(CHANGE_MS / 3.0))
    }

    /// Where the slots are on their way. One that is partly out of view has no button.
    pub(super) fn slots(&self) -> Vec<Slot> {
        let (scale, (top, bottom)) = (self.animator.goal_viewport().scale, self.in_view());
        let slots = self.animator.shapes().take(self.shapes().len()).filter_map(|(shape, at, _)| {
            let Role::Slot(target) = shape.role else { return None };
            Some(Slot { target, bounds: shape.first_rect()?.moved(at).scaled(scale), class: shape.class })
        });
        let is_in_view = |slot: &Slot| slot.bounds.y >= top && slot.bounds.bottom() <= bottom;
        slots.filter(|slot| is_in_view(slot) || self.is_size_stale).collect()
    }

    pub(super) fn origins(&self) -> Origins {
        Origins::of(self.shapes(), self.animator.goal_viewport(), self.camera.scroll_top, self.corner)
    }
}

/// There is nothing to be done about what the document refuses, except not to draw it.
pub(super) fn report(written: Result<(), JsValue>) {
    if let Err(error) = written {
        web_sys::console::error_2(&"a picture could not be drawn".into(), &error);
    }
}

/// The key of the target around an event's element.
#[must_use]
pub fn key_of(event: &Event) -> Option<String> {
    closest(event, "g[data-key][role]")?.get_attribute("data-key")
}
