//! Going back through an experiment, and on to its next timer.

use kafka_lab_play::actions::Action;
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

/// Where the experiment began, each later moment at which something can be seen, and its end.
fn stops(lab: Lab) -> Vec<Moment> {
    let (run, from) = (lab.run(), lab.forked_at().unwrap_or(Moment::START));
    let to = if lab.is_forked() { run.len() } else { from.0 };
    let seen = (from.0..to).filter(|index| !run.events()[*index].kind.is_bookkeeping());
    let later = seen.map(|index| run.next_boundary(index + 1).min(to));
    let mut stops = Vec::from_iter([from.0].into_iter().chain(later).chain([to]).map(Moment));
    stops.dedup();
    stops
}

fn rewind(lab: Lab) -> AnyView {
    let stops = Memo::new(move |_| stops(lab));
    let place = move || {
        let shown = lab.playback.moment.get();
        stops.read().partition_point(|stop| *stop < shown).to_string()
    };
    let seek = move |event| {
        let index = event_target_value(&event).parse().unwrap_or(0_usize);
        if let Some(moment) = stops.get_untracked().get(index) {
            lab.playback.seek(*moment);
        }
    };
    view! {
        <input class="experiment-time" type="range" aria-label=words::REWIND
            max=move || stops.read().len().saturating_sub(1).to_string() prop:value=place on:input=seek/>
    }
    .into_any()
}

fn wait(handling: Handling) -> impl IntoView {
    let lab = handling.lab;
    let wait = Memo::new(move |_| {
        let timer_ms = lab.report().and_then(|it| it.wait_ms).filter(|_| lab.action_moment().0 == lab.run().len());
        let for_timer = timer_ms.map(Action::wait_for_timer);
        for_timer.or_else(|| handling.offer(|offer| offer.general().pop())?)
    });
    let press = move |_| wait.get_untracked().iter().for_each(|action| handling.take(action));
    let label = move || wait.get().map(|action| action.label);
    view! { <button class="button" type="button" hidden=move || label().is_none() on:click=press>{label}</button> }
}
