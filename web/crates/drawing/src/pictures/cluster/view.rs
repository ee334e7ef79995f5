//! The component: the picture with its buttons, a caption and a text description.

use kafka_lab_model::ids::Tick;
use std::sync::Arc;

use kafka_lab_picture::cluster::{ClusterFrame, Entity, LABEL, REPLAY_NOTE};
use leptos::prelude::*;
use web_platform::build::IS_BROWSER;

use super::controller::{ClusterController, Selection};
use super::folding::folded;
use super::layout::Pin;
use super::turns::{Turn, Turns};
use crate::caption::{caption_links, publish_caption};
use crate::host::Host;
use crate::sentence::with_identifiers;

const WIDTH_PX_MIN: f64 = 300.0;
/// How often the description changes during playback, in real time.
const DESCRIPTION_INTERVAL_MS: f64 = 1_000.0;

/// Draws `frame` whenever it changes. It fills its parent, which must be a flex column with a definite height.
#[component]
pub fn ClusterView(
    #[prop(into)] frame: Signal<Arc<ClusterFrame>>,
    #[prop(optional, into)] selected: Signal<Option<Entity>>,
    /// Without it, the picture has no buttons.
    #[prop(optional, into)]
    on_select: Option<Callback<Selection>>,
    /// What has a button. By default, everything does.
    #[prop(optional)]
    selects: Option<fn(Entity) -> bool>,
    /// In a small box, whatever the caption isn't about is [`folded`].
    #[prop(optional)]
    folds: bool,
    #[prop(into)] playing: Signal<bool>,
    /// For a run that follows the wall clock. Records then move by this, and all else waits for its [`Turn`].
    #[prop(optional, into)]
    clock: Option<Signal<Tick>>,
    /// A prerendered page gets a still picture in each of these sizes, narrowest first.
    #[prop(optional)]
    still_sizes: Option<[(f64, f64); 3]>,
    #[prop(optional, into)] pins: Signal<Vec<Pin>>,
) -> impl IntoView {
    let turns = if clock.is_some() { Turns::from_context() } else { Turns::default() };
    let is_selectable: fn(Entity) -> bool = match on_select {
        None => |_| false,
        Some(_) => selects.unwrap_or(|_| true),
    };
    let host = Host::animated();
    let has_slots = host.has_slots && !host.is_buttonless;
    let controller = StoredValue::new_local(ClusterController::new(has_slots, is_selectable));
    Effect::new(move |_| {
        let (frame, selected, Some(size)) = (frame.get(), selected.get(), host.size.get()) else { return };
        let (now, mut controller) = (clock.map_or(frame.now, |clock| clock.get()), controller.write_value());
        controller.selected = selected;
        let (pins, size) = (pins.read(), (size.width.max(WIDTH_PX_MIN), size.height));
        let frame = if folds { folded(&frame, &pins, size) } else { frame };
        controller.prepare(&frame, &pins, size, turns);
        host.update(|surface| controller.draw(surface, now, turns));
    });
    let on_press = Callback::new(move |press| {
        let selection = controller.read_value().selection(press);
        if let Some((on_select, selection)) = on_select.zip(selection) {
            on_select.run(selection);
        }
    });
    let stills = |index: usize| {
        still_sizes.map(|sizes| super::picture(&frame.get(), sizes[index].0, sizes[index].1)).unwrap_or_default()
    };
    let caption = Memo::new(move |_| frame.get().caption.clone());
    publish_caption(move || caption.get());
    let described_at = StoredValue::new(0.0);
    let description = Memo::new(move |last: Option<&String>| {
        let (frame, playing) = (frame.get(), playing.get());
        let now = if IS_BROWSER { js_sys::Date::now() } else { 0.0 };
        let is_fresh = playing && (now - described_at.get_value()).abs() < DESCRIPTION_INTERVAL_MS;
        last.filter(|_| is_fresh || !turns.is_due(Turn::Prepare)).cloned().unwrap_or_else(|| {
            described_at.set_value(now);
            frame.describe()
        })
    });
    view! {
        <figure class="cluster">
            <div class="cluster-canvas" role="group" aria-label=LABEL node_ref=host.frame
                tabindex=(on_select.is_none() || selects.is_some()).then_some("0")>
                {host.view(&stills, Some(on_press))}
            </div>
            <div class="unseen cluster-description">{move || with_identifiers(&description.read())}</div>
            <figcaption>
                <p class="cluster-caption" aria-live=(!host.has_slots).then_some("polite")>
                    {move || with_identifiers(&caption.read())} {caption_links()}
                </p>
                <p class="cluster-note">{REPLAY_NOTE}</p>
            </figcaption>
        </figure>
    }
}
