//! Two runs beside each other, in step by virtual time: a fork and what it was forked from.
//!
//! One clock plays both. A step of it is an event of one run or the same event of both
//! (`kafka_lab_sim::timeline::Pair`); each stage shows its own run's frame, which knows what the other shows otherwise
//! (`kafka_lab_picture::frame::beside`).

mod list;
mod outcome;
mod view;

use leptos::prelude::*;

pub(crate) use list::Differences;

use crate::compare::outcome::OutcomeView;
use crate::lesson_close_up::stage_or_close_up;
use crate::lesson_cluster::lesson_cluster;
use crate::report::report_links;
use crate::transport::{Forking, Transport, asked_by};
use web_drawing::caption::CaptionLinks;
use web_drawing::host::stage_area;
use web_platform::events::use_window_event;
use web_platform::late::{Late, chunk};
use web_playback::player::KeyAction;
use web_playback::run::lab::Lab;
use web_playback::run::pair::shown;

/// The stage of a lab with its transport; both stages, while two runs are compared.
#[component]
pub fn Picture(
    lab: Lab,
    forking: Option<Forking>,
    controls: bool,
    #[prop(optional)] beside: ViewFn,
    #[prop(optional)] above: ViewFn,
    /// Laid over the picture.
    #[prop(optional)]
    over: ViewFn,
    /// Goes with the transport.
    #[prop(optional)]
    under: ViewFn,
) -> impl IntoView {
    let shows_cluster = Memo::new(move |_| lab.playback.shows_cluster());
    let stage = move || {
        provide_context(CaptionLinks((move || report_links(lab)).into()));
        match shows_cluster.get() {
            true => view! { <Late class="cluster-late" part=move || lesson_cluster(lab)/> }.into_any(),
            false => stage_or_close_up(lab),
        }
    };
    let comparing = Memo::new(move |_| lab.is_comparing());
    let picture = move || {
        if comparing.get() {
            return view! { <Late class="compare" part=move || of_lab(lab, forking, controls)/> }.into_any();
        }
        let (above, beside, over, under) = (above.clone(), beside.clone(), over.clone(), under.clone());
        view! {
            <div class="stage-top">
                <OutcomeView lab/>
                {move || above.run()}
                <div class="stage-area">{move || beside.run()} {stage_area(over, stage)}</div>
                {move || under.run()}
                {controls.then(|| view! { <Transport playback=lab.playback forking/> })}
            </div>
        }
        .into_any()
    };
    view! { {move || picture()} }
}

chunk! { compare:
fn of_lab(lab: Lab, forking: Option<Forking>, controls: bool) -> AnyView {
    view! { <view::OfLab lab forking controls/> }.into_any()
}
}

/// The key that goes into comparing and out of it.
pub(crate) fn listen(lab: Lab) {
    use_window_event(leptos::ev::keydown, move |event| {
        if asked_by(&event) == Some(KeyAction::Compare) && untrack(|| lab.compared_with()).is_some() {
            event.prevent_default();
            lab.compare(!untrack(|| lab.is_comparing()));
        }
    });
}

/// Stops what is played: the lab's run, or both runs.
pub fn pause(lab: Lab) {
    lab.playback.pause();
    if let Some(both) = shown().filter(|_| untrack(|| lab.is_comparing())) {
        both.pause();
    }
}
