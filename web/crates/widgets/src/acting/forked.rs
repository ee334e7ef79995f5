//! The notice under a fork.

use kafka_lab_sim::timeline::first_difference;
use leptos::prelude::*;

use crate::inside::Inside;
use crate::scroll::back_to_lesson;
use web_drawing::sentence::{seconds, sentence};
use web_platform::words::acting as words;
use web_playback::run::lab::{Lab, event_at};

/// Where this run parted from the one it was forked from, what differs first, and the way back.
#[component]
pub(super) fn Forked(lab: Lab, back_label: &'static str) -> impl IntoView {
    let from = move || match lab.forked_at() {
        Some(moment) => format!("{}{}.", words::FORKED, moment.0),
        None => words::OWN_SCRIPT.to_owned(),
    };
    let inside = use_context::<Inside>();
    let differs = move || {
        // The notice is hidden then, and comparing two runs is slow.
        if lab.experiment_caption().is_some() && inside.is_some_and(|inside| !inside.is_open()) {
            return None;
        }
        let (before, at) = (lab.compared_with()?, lab.forked_at()?);
        // A run that ended there says nothing of what would have come. In a challenge, the goals say what matters.
        if before.len() <= at.0 || lab.is_in_challenge() {
            return None;
        }
        let Some(difference) = first_difference(&before, &lab.run()) else { return Some(words::SAME.into_any()) };
        let differing = [(before, difference.left), (lab.run(), difference.right)];
        let differing = differing.map(|(run, id)| event_at(&run, id?).cloned());
        if differing.iter().flatten().any(|event| !lab.can_tell(event)) {
            return None;
        }
        let [left, right] = differing.map(|event| event.map(|event| (lab.story(&event), event.tick)));
        if let (Some((before, was)), Some((yours, is))) = (&left, &right)
            && before.to_string() == yours.to_string()
            && was != is
        {
            let times = format!("{} {}, {} {}.", words::YOURS_AT, seconds(*is), words::BEFORE_AT, seconds(*was));
            return Some(view! { {words::DIFFERS} {yours.to_string()} " " {times} }.into_any());
        }
        let told = |(story, _)| sentence(lab.playback.cast().sentence(story));
        let said = match (left.map(told), right.map(told)) {
            (None, Some(yours)) => view! { {words::DIFFERS} {yours} " " {words::NOT_BEFORE} }.into_any(),
            (Some(before), None) => view! { {words::NOT_YOURS} {before} }.into_any(),
            (before, yours) => view! { {words::DIFFERS} {yours} " " {words::BEFORE} {before} }.into_any(),
        };
        Some(said)
    };
    let compare = move |_| lab.compare(!untrack(|| lab.is_comparing()));
    view! {
        <div class="forked" role="status">
            <p><strong>{move || from()}</strong> " " {move || differs()}</p>
            <p class="forked-ways">
                <Show when=move || lab.compared_with().is_some()>
                    <button class="button" type="button" aria-keyshortcuts="C" on:click=compare
                        aria-pressed=move || lab.is_comparing().to_string()>
                        {words::COMPARE}
                    </button>
                </Show>
                <button class="button-plain" type="button" aria-keyshortcuts="F"
                    on:click=move |_| back_to_lesson(lab)>
                    {back_label}
                </button>
            </p>
        </div>
    }
}
