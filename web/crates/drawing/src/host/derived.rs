//! A picture that is a plain function of its box and of signals.

use leptos::prelude::*;
use web_platform::animation::wants_motion;
use web_platform::signals::set_if_changed;

use super::{ButtonPress, Host, Picture, STILL_WIDTHS, Transition};
use crate::paint::shape::{Bounds, Plane, rect};
use crate::paint::svg_text;

impl Host {
    /// The box, which is drawn again whenever its size or anything that `draw` reads changes. `draw` takes its width
    /// and the height to fill, and also returns an area that is scrolled into view whenever it changes.
    pub(crate) fn derived_view(
        self,
        label: &'static str,
        draw: impl Fn((f64, Option<f64>)) -> (Picture, Option<Bounds>) + 'static,
        on_press: Option<Callback<ButtonPress>>,
    ) -> AnyView {
        let stills = |index: usize| {
            let (Picture { shapes, viewport, .. }, _) = draw((STILL_WIDTHS[index], None));
            svg_text::of_shapes(&shapes, rect(0.0, 0.0, viewport.width, viewport.height), label)
        };
        let picture = self.view(&stills, on_press);
        let size = Memo::new(move |_| self.size.get().map(|size| (size.width, size.height_to_fill)));
        let focus = RwSignal::new(None);
        Effect::new(move |earlier: Option<Option<_>>| {
            let size = size.get()?;
            let (mut picture, area) = draw(size);
            set_if_changed(focus, area.map(|area| area.scaled(picture.viewport.scale)));
            // What is on the fixed plane follows the simulated clock.
            let has_motion = wants_motion();
            picture.shapes.retain(|shape| has_motion || shape.plane != Plane::Fixed);
            self.update(|surface| {
                for shape in picture.shapes.iter().filter(|shape| shape.plane == Plane::Fixed) {
                    surface.steer(&shape.key, shape.at);
                }
                surface.show(picture, if earlier == Some(Some(size)) { Transition::Glide } else { Transition::Cut });
            });
            Some(size)
        });
        // A question takes height from a phone's picture, which isn't drawn again for that.
        Effect::new(move |_| {
            self.size.track();
            focus.get().and_then(|area: Bounds| self.update(|surface| surface.reveal(area.y, area.bottom())))
        });
        view! { <div class="stage-canvas" role="group" aria-label=label node_ref=self.frame>{picture}</div> }.into_any()
    }
}
