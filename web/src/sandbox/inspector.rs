//! Opens the run so far on a lesson's stage, with its drawer and its comparison.

use std::sync::Arc;

use kafka_lab::ids::{EventId, GroupIndex, PartitionId};
use kafka_lab::summary::Summary;
use kafka_lab::timeline::Run;
use kafka_lab::words::describe_counts;
use leptos::prelude::*;

use super::state::Sandbox;
use super::words;
use crate::app::focus;
use crate::player::Moment;
use crate::route::{Query, Route};
use crate::scene::{Lab, StageColumn};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Inspection {
    /// Every partition's log.
    Overview,
    Group(GroupIndex),
    Partition(PartitionId),
    /// Why an event happened, and the partition that it affected.
    Event(EventId, Option<PartitionId>),
    /// The run with and without the last change.
    Comparison,
}

#[component]
pub(super) fn Inspector(sandbox: Sandbox, inspection: Inspection) -> impl IntoView {
    let session = sandbox.session.read_untracked();
    let baseline = (inspection == Inspection::Comparison).then(|| session.without_last_change()).flatten();
    let run = session.live().to_run();
    let outcomes = baseline.as_ref().map(|(baseline, _)| {
        let outcome = |run: &Run| describe_counts(Summary::of(run, run.len()).counts);
        view! {
            <ul class="live-outcomes">
                <li>{words::WITHOUT_CHANGE}{outcome(baseline)}</li>
                <li>{words::WITH_CHANGE}{outcome(&run)}</li>
            </ul>
        }
    });
    let baseline = baseline.map(|(run, forked_at)| (Arc::new(run), Moment(forked_at)));
    let group = if let Inspection::Group(id) = inspection { Some(id) } else { None };
    let lab = Lab::recorded(Arc::new(run), Moment(session.live().moment()), baseline, group);
    match inspection {
        Inspection::Overview | Inspection::Group(_) | Inspection::Comparison => {}
        Inspection::Partition(id) => lab.playback.unfolded.set(Some(id)),
        Inspection::Event(id, partition) => {
            lab.playback.unfolded.set(partition);
            lab.choose(id);
            lab.ask_why(id);
        }
    }
    request_animation_frame(|| focus(".live-back"));
    let back = move |_| {
        sandbox.inspection.set(None);
        request_animation_frame(|| focus(".live-play"));
    };
    let base = Route::Sandbox { query: Query::default() };
    let route = Signal::stored(base.clone());
    view! {
        <div class="live-inspector">
            <div class="live-toolbar">
                <button class="button primary live-back" type="button" on:click=back>{words::BACK}</button>
                <p class="note">{words::INSPECTOR_NOTE}</p>
                {outcomes}
            </div>
            <div class="scene"><StageColumn lab base route/></div>
        </div>
    }
}
