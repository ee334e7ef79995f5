//! The component: the picture with its buttons, a caption and a text description.

use std::mem::{discriminant, take};
use std::sync::Arc;

use crate::caption::{caption_links, publish_caption};
use crate::sentence::with_identifiers;
use kafka_lab_picture::close_up::CloseUp;
use kafka_lab_picture::cluster::Target;
use kafka_lab_picture::record_card::RecordLocation;
use kafka_lab_sim::command::Link;
use leptos::prelude::*;

use super::drawing::Drawing;
use super::fit;
use super::tight::Tightness;
use crate::host::{ButtonPress, Host, Picture};
use crate::paint::shape::Bounds;
use crate::paint::viewport::Viewport;

#[derive(Clone, Copy, Debug)]
pub struct Press {
    pub target: Option<Target>,
    pub record: Option<RecordLocation>,
    pub link: Option<Link>,
    /// The button's bounds in the viewport.
    pub anchor: Bounds,
}

/// Whether both are on the way to the same stop, in this order.
fn leads_to(earlier: &CloseUp, later: &CloseUp) -> bool {
    earlier.now <= later.now
        && discriminant(&earlier.content) == discriminant(&later.content)
        && (earlier.subject, &earlier.mentions) == (later.subject, &later.mentions)
}

/// Takes a stage's place on the page.
#[component]
pub fn CloseUpView(
    frame: Memo<Arc<CloseUp>>,
    playing: Signal<bool>,
    selected: Signal<Option<Target>>,
    /// These records light up.
    copies: Memo<Vec<RecordLocation>>,
    on_select: Callback<Press>,
) -> impl IntoView {
    let (host, drawn) = (Host::animated(), StoredValue::new(Drawing::default()));
    let last = StoredValue::new(None::<(Arc<CloseUp>, (f64, Option<f64>))>);
    let draw = move |size| {
        let frame = frame.get();
        // On the way to one stop, a layout only gets tighter, so that it doesn't flicker between two.
        let richest = match &*last.read_value() {
            Some((earlier, box_size)) if *box_size == size && leads_to(earlier, &frame) => drawn.read_value().tightness,
            _ => Tightness::Full,
        };
        let mut drawing = fit(&frame, size, host.has_slots, richest);
        last.set_value(Some((frame, size)));
        let (mut shapes, buttons) = (take(&mut drawing.shapes), take(&mut drawing.buttons));
        shapes.extend(drawing.highlights(&copies.read()));
        let (viewport, focus) = (Viewport::scaled(drawing.width, drawing.height, drawing.scale), drawing.focus);
        drawn.set_value(drawing);
        (Picture { shapes, viewport, buttons }, focus)
    };
    Effect::new(move |_| {
        let selected = selected.get().filter(|_| host.size.read().is_some());
        host.update(|surface| surface.buttons.selected = selected);
    });
    let on_press = Callback::new(move |ButtonPress { button, at, anchor }| {
        let record = drawn.read_value().pressed_record(&button, at);
        on_select.run(Press { target: button.target, record, link: button.link, anchor });
    });
    let caption = Memo::new(move |_| frame.read().caption.clone());
    publish_caption(move || caption.get());
    let second = Memo::new(move |_| frame.read().now.0 / 1_000);
    let description = Memo::new(move |_| {
        second.track();
        if playing.get() { frame.get_untracked() } else { frame.get() }.describe()
    });
    view! {
        <figure class="stage close-up">
            {host.derived_view(CloseUp::LABEL, draw, Some(on_press))}
            <figcaption class="stage-caption">
                {move || with_identifiers(&caption.read())} {caption_links()}
            </figcaption>
            <div class="unseen stage-words">{move || description.get()}</div>
        </figure>
    }
}
