//! What a run has come to: shown above the picture, and announced once the run has stopped.

use leptos::html::Div;
use leptos::prelude::*;

use web_platform::dom::find_all;
use web_playback::run::lab::Lab;

/// The paragraphs of an outcome, and its goals without their signs.
const SENTENCES: &str = "p, li > :last-child";

/// The announcement is a single text in a live region of its own. If the outcome itself were one, Orca would read each
/// of its elements separately, in no particular order.
#[component]
pub(crate) fn OutcomeView(lab: Lab) -> impl IntoView {
    let place = NodeRef::<Div>::new();
    let announced = RwSignal::new(String::new());
    let drawn = Trigger::new();
    Effect::new(move |_| {
        drawn.track();
        if lab.playback.playing.get() {
            announced.set(String::new());
        } else {
            request_animation_frame(move || {
                let place = place.try_get_untracked().flatten().filter(|place| place.is_connected());
                let text = place.map(|place| text_of(&place)).unwrap_or_default();
                announced.try_set(text);
            });
        }
    });
    // Its place is there before there is anything to say, so that nothing jumps.
    let shown = move || {
        drawn.notify();
        let said = lab.outcome()?;
        Some(view! { <div class="stage-outcome" tabindex="0" node_ref=place>{said}</div> }.into_any())
    };
    view! { {move || shown()} <p class="unseen outcome-announced" role="status">{move || announced.get()}</p> }
}

fn text_of(outcome: &web_sys::Element) -> String {
    // A goal has no full stop, and would run into the next one.
    let end = |text: String| if text.is_empty() || text.ends_with('.') { text + " " } else { text + ". " };
    find_all(outcome, SENTENCES).iter().filter_map(|sentence| sentence.text_content()).map(end).collect()
}
