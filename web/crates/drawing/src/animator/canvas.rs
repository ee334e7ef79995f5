//! A box in the page that moves to each new picture.

use std::sync::atomic::{AtomicU32, Ordering};

use leptos::html::Div;
use leptos::prelude::*;
use web_platform::animation::{use_animation_frames, wants_motion, wants_transitions};
use web_platform::build::IS_PRERENDER;
use web_platform::dom::{height_to_fill, observe_size};
use web_platform::signals::set_if_changed;

use super::{Animator, CHANGE_MS};
use crate::kit::button::SLOT_PREFIX;
use crate::paint::painter::Painter;
use crate::paint::shape::{Bounds, Plane, Shape, rect};
use crate::paint::svg_text;
use crate::paint::viewport::Viewport;

/// A box's width, and its height if the picture has to fill one.
pub(crate) type Size = (f64, Option<f64>);

pub(crate) struct Picture {
    /// Those on the fixed plane follow the simulated clock, and the others glide to their places.
    pub shapes: Vec<Shape>,
    pub viewport: Viewport,
    /// Scrolled into view whenever it changes.
    pub focus: Option<Bounds>,
}

pub(crate) struct Canvas {
    pub label: &'static str,
    /// Runs again when the size or anything that it reads changes.
    pub draw: Box<dyn Fn(Size) -> Picture>,
    pub slots_moved: Option<Trigger>,
    /// Laid over the picture.
    pub overlay: AnyView,
}

impl Canvas {
    pub(crate) fn into_view(self) -> AnyView {
        let Canvas { label, draw, slots_moved, overlay } = self;
        let (canvas, host) = (NodeRef::<Div>::new(), NodeRef::<Div>::new());
        let (size, is_moving) = (RwSignal::new(None), RwSignal::new(false));
        let still = |width| {
            let Picture { shapes, viewport, .. } = untrack(|| draw((width, None)));
            svg_text::of_shapes(&shapes, rect(0.0, 0.0, viewport.width, viewport.height), label)
        };
        let stills = IS_PRERENDER.then(|| svg_text::arrangements(&still));
        // Stages count up from 0, and cluster views down from the maximum.
        static NEXT_ID: AtomicU32 = AtomicU32::new(u32::MAX / 2);
        let surface = StoredValue::new_local(None::<(Painter, Animator)>);
        let paint = move |change: &dyn Fn(&mut Animator)| {
            if let Some((painter, animator)) = surface.write_value().as_mut() {
                change(animator);
                slots_moved.filter(|_| animator.will_move(SLOT_PREFIX)).inspect(|it| it.notify());
                animator.paint(painter).unwrap_or_else(|error| web_sys::console::error_1(&error));
                set_if_changed(is_moving, animator.is_moving());
            }
        };
        let in_view = StoredValue::new(None);
        let reveal = move || canvas.get_untracked().zip(in_view.get_value()).map(|(it, span)| scroll_to(&it, span));
        Effect::new(move |_| {
            let Some((canvas, host)) = canvas.get().zip(host.get()) else { return };
            let painter = Painter::new(&host, NEXT_ID.fetch_add(1, Ordering::Relaxed));
            surface.set_value(painter.ok().zip(Some(Animator::default())));
            let observed = canvas.clone();
            let measure = move || {
                set_if_changed(size, Some((f64::from(canvas.client_width()), height_to_fill(&canvas))));
                // A question takes height from a phone's picture, which isn't drawn again for that.
                reveal();
            };
            measure();
            observe_size(&observed, Box::new(measure));
        });
        Effect::new(move |earlier: Option<Option<(Size, Option<Bounds>)>>| {
            let (size, earlier, has_motion) = (size.get()?, earlier.flatten(), wants_motion());
            let Picture { mut shapes, viewport, focus } = draw(size);
            shapes.retain(|shape| has_motion || shape.plane != Plane::Fixed);
            let has_same_size = earlier.is_some_and(|it| it.0 == size);
            paint(&|animator| {
                shapes.iter().filter(|it| it.plane == Plane::Fixed).for_each(|it| animator.steer(&it.key, it.at));
                match has_same_size && !has_motion {
                    true => animator.fade_to(&shapes, viewport),
                    false => animator.retarget(
                        &shapes,
                        viewport,
                        if has_same_size && wants_transitions() { CHANGE_MS } else { 0.0 },
                    ),
                }
            });
            in_view.set_value(focus.map(|area| [area.y, area.bottom()].map(|y| y * viewport.scale)));
            (earlier != Some((size, focus))).then(reveal);
            Some((size, focus))
        });
        use_animation_frames(is_moving.into(), move |ms| paint(&|animator| animator.advance(ms)));
        view! {
            <div class="stage-canvas" role="group" aria-label=label node_ref=canvas
                on:scroll=move |_| _ = slots_moved.inspect(|it| it.notify())>
                <div node_ref=host inner_html=stills></div>
                {overlay}
            </div>
        }
        .into_any()
    }
}

/// Scrolls no further than it has to.
fn scroll_to(canvas: &web_sys::Element, [top, bottom]: [f64; 2]) {
    let lowest = bottom - f64::from(canvas.client_height());
    canvas.set_scroll_top(f64::from(canvas.scroll_top()).min(top).max(lowest) as i32);
}
