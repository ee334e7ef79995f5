//! Sizes, scales and scrolls a picture's planes.
//!
//! A browser lays out all of an SVG's text again when its size or its `viewBox` changes. So the SVGs never change:
//! they overflow a nominal size, and the camera transforms the elements around them.

use wasm_bindgen::JsValue;
use web_sys::{Element, HtmlElement};

use super::child;
use crate::paint::element::number;
use crate::paint::shape::{Point, point};
use crate::paint::viewport::Viewport;

pub(super) struct Camera {
    /// The box, which scrolls up and down if the picture is higher.
    frame: HtmlElement,
    /// Has everything else in it.
    picture: HtmlElement,
    /// The height that the picture is scaled down to, if it must be.
    pub height_max: Option<f64>,
    shrinkage: f64,
    pub scroller: HtmlElement,
    /// Has the size of the scrolled plane.
    extent: HtmlElement,
    /// The back, the scrolled and the front plane.
    planes: [HtmlElement; 3],
    buttons: HtmlElement,
    /// What was written last, and where it was heading.
    written: [Viewport; 2],
    scroll_left: f64,
    /// The next scroll event comes from the camera's own move.
    expects_scroll: bool,
    pub scroll_top: f64,
    pub wanted_scroll_top: Option<f64>,
}

impl Camera {
    pub(super) fn new(frame: &HtmlElement) -> Option<Camera> {
        let plane = |name| child(frame, name);
        Some(Camera {
            frame: frame.clone(),
            picture: child(frame, ".picture")?,
            height_max: None,
            shrinkage: 1.0,
            scroller: child(frame, ".stage-scroll")?,
            extent: child(frame, ".stage-extent")?,
            planes: [plane(".plane.is-back")?, plane(".plane.is-scrolled")?, plane(".plane.is-front")?],
            buttons: child(frame, ".picture-buttons")?,
            written: [Viewport::default(); 2],
            scroll_left: 0.0,
            expects_scroll: false,
            scroll_top: 0.0,
            wanted_scroll_top: None,
        })
    }

    /// The scroller and the buttons take their final state at once, and transforms make up the difference.
    pub(super) fn apply(&mut self, now: Viewport, goal: Viewport) -> Result<(), JsValue> {
        let [was, old_goal] = std::mem::replace(&mut self.written, [now, goal]);
        if [was, old_goal] != [now, goal] {
            let set = |element: &HtmlElement, name, [old, new]: [String; 2]| {
                if old == new { Ok(()) } else { element.style().set_property(name, &new) }
            };
            let states = [(was, old_goal), (now, goal)];
            set(&self.extent, "width", states.map(|(_, goal)| px(goal.content_width)))?;
            set(&self.extent, "height", states.map(|(now, _)| px(now.height)))?;
            let inset = |[left, right]: [f64; 2]| format!("inset(0 {} 0 {})", px(right), px(left));
            set(&self.scroller, "clip-path", states.map(|(now, _)| inset(now.insets)))?;
            for (plane, scrolls) in self.planes.iter().zip([0.0, 1.0, 0.0]) {
                let transforms = states.map(|(now, goal)| transform(scrolls * (goal.scroll - now.scroll), now.scale));
                set(plane, "transform", transforms)?;
            }
            set(&self.buttons, "transform", states.map(|(now, goal)| transform(0.0, now.scale / goal.scale)))?;
        }
        let shrinkage = self.height_max.map_or(1.0, |height| (height / now.height.max(1.0)).min(1.0));
        if std::mem::replace(&mut self.shrinkage, shrinkage) != shrinkage {
            self.picture.style().set_property("transform", &transform(0.0, shrinkage))?;
        }
        self.expects_scroll &= now != goal;
        if (goal.scroll - self.scroll_left).abs() > 0.5 && goal != old_goal {
            (self.scroll_left, self.expects_scroll) = (goal.scroll.round(), now != goal);
            self.scroller.set_scroll_left(self.scroll_left as i32);
        }
        if let Some(top) = self.wanted_scroll_top.take().filter(|top| (top.max(0.0) - self.scroll_top).abs() >= 1.0) {
            self.frame.set_scroll_top(top as i32);
        }
        Ok(())
    }

    /// Notes that an element has scrolled. If the reader has scrolled sideways, returns how far, in picture units.
    pub(super) fn scrolled(&mut self, element: &Element) -> Option<f64> {
        if *element == *self.frame {
            self.scroll_top = self.frame.scroll_top().into();
        }
        if *element != *self.scroller || std::mem::take(&mut self.expects_scroll) {
            return None;
        }
        let left = f64::from(self.scroller.scroll_left());
        if (left - self.scroll_left).abs() < 1.5 {
            return None;
        }
        self.scroll_left = left;
        Some(left / self.written[1].scale)
    }

    /// From the window's coordinates to those of the planes that don't scroll.
    pub(super) fn locate(&self, client: Point) -> Point {
        let (bounds, scale) = (self.scroller.get_bounding_client_rect(), self.written[0].scale * self.shrinkage);
        point((client.x - bounds.left()) / scale, (client.y - bounds.top()) / scale)
    }
}

pub(super) fn px(length: f64) -> String {
    number(length) + "px"
}

fn transform(shift: f64, scale: f64) -> String {
    if (shift, scale) == (0.0, 1.0) {
        return "none".to_owned();
    }
    format!("translate({}) scale({}e-4)", px(shift), number(scale * 1e4))
}
