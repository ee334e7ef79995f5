//! Going back through an experiment, and on to its next timer.

use kafka_lab_view::actions::{Action, Kind};
use leptos::prelude::*;

use super::Handling;
use web_platform::late::chunk;
use web_platform::words::handling as words;
use web_playback::player::Moment;
use web_playback::run::lab::Lab;

chunk! { panels:
pub(super) fn controls(handling: Handling) -> AnyView {
    (rewind(handling.lab), wait(handling)).into_any()
}
}

/// It stops where something can be seen, from the first action on.
fn rewind(lab: Lab) -> impl IntoView {
    let stops = Memo::new(move |_| {
        let (run, from) = (lab.run(), lab.forked_at().map_or(0, |moment| moment.0));
        let seen = (from..run.len()).filter(|index| !run.events()[*index].kind.is_bookkeeping());
        let mut stops =
            Vec::from_iter([from].into_iter().chain(seen.map(|index| run.next_boundary(index + 1))).chain([run.len()]));
        stops.dedup();
        stops
    });
    let place = move || stops.read().partition_point(|stop| *stop < lab.playback.moment.get().0).to_string();
    let seek = move |event| {
        let stop = event_target_value(&event).parse().ok().and_then(|index: usize| stops.read().get(index).copied());
        stop.into_iter().for_each(|moment| lab.playback.seek(Moment(moment)));
    };
    view! {
        <input class="experiment-time" type="range" aria-label=words::REWIND
            max=move || (stops.read().len() - 1).to_string() prop:value=place on:input=seek/>
    }
}

fn wait(handling: Handling) -> impl IntoView {
    let lab = handling.lab;
    let wait = Memo::new(move |_| {
        let timer_ms = lab.report().and_then(|it| it.wait_ms).filter(|_| lab.action_moment().0 == lab.run().len());
        let for_timer = timer_ms.map(|ms| Action::wait(ms).of_kind(Kind::WaitForTimer));
        for_timer.or_else(|| handling.offer(|offer| offer.general().pop())?)
    });
    let press = move |_| wait.get_untracked().iter().for_each(|action| handling.take(action));
    let label = move || wait.get().map(|action| action.label);
    view! { <button class="button" type="button" hidden=move || label().is_none() on:click=press>{label}</button> }
}
